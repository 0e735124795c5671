package org.tarndb.snapshots.provider;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.table.SnapshotProperties;
import org.tarndb.snapshots.table.TableSnapshotReader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.VersionSelector;

/**
 * The published versions of a table according to its latest metadata. It excludes metadata versions that only change
 * tags or expire snapshots, and snapshots created by other programs.
 */
final class TableHistory {
    /** A snapshot and the metadata version that added it. */
    record Entry(long version, Snapshot snapshot) {
        /** Returns whether both snapshots have a summary property, with the same value. */
        boolean shares(String property, Entry other) {
            String value = snapshot.summary().get(property);
            return value != null && value.equals(other.snapshot.summary().get(property));
        }
    }

    private static final long NO_VERSION = -1;

    private final TableHandle table;
    private final PublishedTableOperations operations;
    private final TableMetadata metadata;
    private final List<Entry> entries;

    private TableHistory(TableHandle table, PublishedTableOperations operations, TableMetadata metadata) {
        this.table = table;
        this.operations = operations;
        this.metadata = metadata;
        this.entries = metadata.snapshots().stream()
                .map(snapshot ->
                        new Entry(number(snapshot.summary().get(SnapshotProperties.VERSION), NO_VERSION), snapshot))
                .filter(entry -> entry.version() != NO_VERSION)
                .sorted(Comparator.comparingLong(Entry::version))
                .toList();
    }

    /** Loads the history. Throws SNAPSHOT_NOT_FOUND if the location has no table. */
    static TableHistory read(TableHandle table) {
        PublishedTableOperations operations = table.operations();
        TableMetadata metadata = operations.current();
        if (metadata == null) {
            throw new TarnException(ErrorCode.SNAPSHOT_NOT_FOUND, "no table is published at \"" + table.uri() + "\"");
        }
        return new TableHistory(table, operations, metadata);
    }

    /** Returns a reader over the same metadata. */
    TableSnapshotReader reader() {
        return TableSnapshotReader.of(table.store(), operations);
    }

    TableMetadata metadata() {
        return metadata;
    }

    /**
     * Durably commits metadata derived from {@link #metadata}, if it differs. May be called only once.
     *
     * @throws CommitFailedException if a concurrent commit won
     * @throws TarnException OBJECT_NOT_IN_STATE if the table requires a manifest store that was not specified
     */
    void commit(TableMetadata changed) {
        if (changed != metadata) {
            operations.commit(metadata, changed);
        }
    }

    void requireWritable() {
        operations.requireWritable();
    }

    /** Returns the retained versions, oldest first. */
    List<Entry> entries() {
        return entries;
    }

    /** Returns the selected version. Throws SNAPSHOT_NOT_FOUND if it does not exist. */
    Entry choose(VersionSelector selector) {
        Entry entry = find(selector)
                .orElseThrow(() -> new TarnException(
                                ErrorCode.SNAPSHOT_NOT_FOUND,
                                "table at \"" + table.uri() + "\" has no " + text(selector))
                        .withDetail(describeAvailable(selector))
                        .withHint("Use SHOW SNAPSHOTS to list the versions."));
        if (selector instanceof VersionSelector.At at && at.time().isAfter(publishedAt(entry)) && precedesGap(entry)) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_NOT_FOUND,
                            "history of table at \"" + table.uri() + "\" has expired for " + at.time())
                    .withHint("Select an earlier version by its number or tag.");
        }
        return entry;
    }

    /** Returns whether the successor of a version has expired, so that the end of its validity is unknown. */
    private boolean precedesGap(Entry entry) {
        Long id = entry.snapshot().snapshotId();
        return !entry.equals(entries.get(entries.size() - 1))
                && metadata.snapshots().stream().noneMatch(next -> id.equals(next.parentId()));
    }

    private String describeAvailable(VersionSelector selector) {
        if (entries.isEmpty()) {
            return "The table has no versions.";
        }
        if (selector instanceof VersionSelector.Number number) {
            return "Tagging and expiry leave gaps in the version numbers. The nearest " + nearest(number.version())
                    + ".";
        }
        Entry oldest = entries.get(0);
        return "The oldest version is " + oldest.version() + ", published at " + publishedAt(oldest)
                + ", and the latest is " + entries.get(entries.size() - 1).version() + ".";
    }

    /** Describes the versions just before and after a missing version number. */
    private String nearest(long number) {
        int before =
                (int) entries.stream().filter(entry -> entry.version() < number).count();
        List<Long> nearest = entries.subList(Math.max(0, before - 1), Math.min(entries.size(), before + 1)).stream()
                .map(Entry::version)
                .toList();
        return nearest.size() == 1
                ? "version is " + nearest.get(0)
                : "versions are " + nearest.get(0) + " and " + nearest.get(1);
    }

    private Optional<Entry> find(VersionSelector selector) {
        Entry found = null;
        for (Entry entry : entries) {
            if (matches(entry, selector)) {
                found = entry;
            }
        }
        return Optional.ofNullable(found);
    }

    private boolean matches(Entry entry, VersionSelector selector) {
        if (selector instanceof VersionSelector.Number number) {
            return entry.version() == number.version();
        }
        if (selector instanceof VersionSelector.At at) {
            return !publishedAt(entry).isAfter(at.time());
        }
        if (selector instanceof VersionSelector.Tag tag) {
            SnapshotRef ref = metadata.refs().get(tag.name());
            return ref != null
                    && ref.isTag()
                    && ref.snapshotId() == entry.snapshot().snapshotId();
        }
        return true;
    }

    private static String text(VersionSelector selector) {
        if (selector instanceof VersionSelector.Number number) {
            return "version " + number.version();
        }
        if (selector instanceof VersionSelector.At at) {
            return "version published at or before " + at.time();
        }
        return selector instanceof VersionSelector.Tag tag ? "tag \"" + tag.name() + "\"" : "version";
    }

    private static Instant publishedAt(Entry entry) {
        return Instant.ofEpochMilli(entry.snapshot().timestampMillis());
    }

    List<SnapshotInfo> infos() {
        return entries.stream().map(this::info).toList();
    }

    private SnapshotInfo info(Entry entry) {
        Map<String, String> summary = entry.snapshot().summary();
        return new SnapshotInfo(
                entry.version(),
                publishedAt(entry),
                number(requireProperty(entry, SnapshotProperties.CSN), 0),
                requireProperty(entry, SnapshotProperties.PUBLICATION),
                number(summary.get(SnapshotSummary.TOTAL_DATA_FILES_PROP), 0)
                        + number(summary.get(SnapshotSummary.TOTAL_DELETE_FILES_PROP), 0),
                rows(entry),
                number(summary.get(SnapshotSummary.TOTAL_FILE_SIZE_PROP), 0),
                metadata.refs().entrySet().stream()
                        .filter(ref -> ref.getValue().isTag()
                                && ref.getValue().snapshotId()
                                        == entry.snapshot().snapshotId())
                        .map(Map.Entry::getKey)
                        .sorted()
                        .collect(Collectors.toList()));
    }

    /** Returns a summary property that Tarn writes to every snapshot. */
    private String requireProperty(Entry entry, String property) {
        String value = entry.snapshot().summary().get(property);
        if (value == null) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "version " + entry.version() + " of table at \"" + table.uri() + "\" lacks property \""
                                    + property + "\"")
                    .withDetail("The table metadata was modified by another program.");
        }
        return value;
    }

    /** Returns the live row count. This is exact because Tarn never deletes a position twice. */
    static long rows(Entry entry) {
        Map<String, String> summary = entry.snapshot().summary();
        return number(summary.get(SnapshotSummary.TOTAL_RECORDS_PROP), 0)
                - number(summary.get(SnapshotSummary.TOTAL_POS_DELETES_PROP), 0);
    }

    private static long number(@Nullable String text, long defaultValue) {
        if (text == null) {
            return defaultValue;
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new TarnException(
                    ErrorCode.SNAPSHOT_CORRUPTED, "invalid number \"" + text + "\" in snapshot summary", e);
        }
    }
}
