package org.tarndb.cli.snapshots;

/**
 * The points at which the demo can kill a publisher, in protocol order (see docs/internals/manifest-protocol.md). Each
 * is identified by an object store request. Manifest store updates happen between two such requests.
 */
enum KillPoint {
    BEFORE_DATA(Event.BEFORE_PUT, "account" + Keys.DATA, "before the first data file"),
    BEFORE_DELETES(Event.BEFORE_PUT, "account/data/.*-deletes\\.parquet", "before the delete file"),
    BEFORE_SECOND_DATA(Event.BEFORE_PUT, "batch" + Keys.DATA, "before the second table's data file"),
    BEFORE_FILE_LIST(Event.BEFORE_PUT, "account/metadata/(?!snap-).*\\.avro", "before the Iceberg file list"),
    BEFORE_SECOND_SNAPSHOT(
            Event.BEFORE_PUT, "batch/metadata/snap-.*\\.avro", "before the second table's snapshot file"),
    BEFORE_STAGING(Event.BEFORE_PUT, "account" + Keys.STAGED, "before staging the manifests"),
    DURING_STAGING(Event.BEFORE_PUT, "batch" + Keys.STAGED, "after staging one of two manifests"),
    BEFORE_CLAIM(Event.AFTER_PUT, "batch" + Keys.STAGED, "just before claiming the version"),
    AFTER_CLAIM(Event.BEFORE_PUT, "account" + Keys.FINAL, "just after claiming the version"),
    AFTER_MANIFEST(Event.AFTER_PUT, "account" + Keys.FINAL, "after writing the first final manifest"),
    BEFORE_CLEANUP(Event.BEFORE_DELETE, "account" + Keys.STAGED, "before deleting the first staged manifest"),
    BETWEEN_TABLES(Event.BEFORE_PUT, "batch" + Keys.FINAL, "after finalizing one of two tables"),
    AFTER_SECOND_MANIFEST(Event.AFTER_PUT, "batch" + Keys.FINAL, "after writing the second final manifest"),
    BEFORE_SECOND_CLEANUP(Event.BEFORE_DELETE, "batch" + Keys.STAGED, "before deleting the second staged manifest"),
    BEFORE_HINTS(Event.BEFORE_PUT, "account" + Keys.HINT, "before updating the version hints"),
    BETWEEN_HINTS(Event.BEFORE_PUT, "batch" + Keys.HINT, "after updating one of two version hints"),
    AFTER_HINTS(Event.AFTER_PUT, "batch" + Keys.HINT, "just before returning to the caller");

    enum Event {
        BEFORE_PUT,
        AFTER_PUT,
        BEFORE_DELETE
    }

    /** Regular expressions for the part of an object key that follows the table name. */
    static final class Keys {
        static final String DATA = "/data/.*-data\\.parquet";
        static final String FINAL = "/metadata/v\\d+\\.metadata\\.json";
        static final String STAGED = FINAL + "-.+";
        static final String HINT = "/metadata/version-hint\\.text";

        private Keys() {}
    }

    private final Event event;
    private final String keyPattern;
    private final String description;

    KillPoint(Event event, String keyPattern, String description) {
        this.event = event;
        this.keyPattern = keyPattern;
        this.description = description;
    }

    boolean matches(Event currentEvent, String key) {
        return event == currentEvent && key.matches(keyPattern);
    }

    /** Returns whether the version is already claimed in the manifest store, and therefore survives the crash. */
    boolean isClaimed() {
        return compareTo(AFTER_CLAIM) >= 0;
    }

    String description() {
        return description;
    }
}
