package org.tarndb.txn.snapshot;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The service provider interface for publishing and reading table snapshots.
 *
 * <p>Locations may be remote, so a call can block for as long as the store timeouts allow. An unreachable store raises
 * OBJECT_STORE_FAILED or MANIFEST_STORE_FAILED and is never reported as a missing snapshot. A canceled call fails
 * promptly with the cancellation reason, or with PUBLICATION_OUTCOME_UNKNOWN if it was committing. Unknown options are
 * rejected. Implementations must be thread-safe.
 */
public interface SnapshotProvider {
    /** The default minimum age at which an unreferenced file is treated as an orphan. */
    Duration ORPHAN_AGE = Duration.ofDays(3);

    /** Creates the publication service of a database that is being opened. Must not contact a store. */
    PublicationService attach(PublicationService.Source source);

    /**
     * Validates the location and its options against the tables without contacting a store.
     *
     * @throws org.tarndb.storage.error.TarnException if they are invalid, for example UNDEFINED_COLUMN or
     *     INVALID_PARAMETER_VALUE
     */
    default void check(ExternalAccess access, List<TableDef> tables, SnapshotLocation location) {}

    /** Throws INSUFFICIENT_PRIVILEGE unless the policy allows the tables' locations and stores. */
    default void authorize(ExternalAccess access, List<TableDef> tables, SnapshotLocation location) {}

    /**
     * Checks that the location's table format supports expiry, without contacting a store.
     *
     * @throws org.tarndb.storage.error.TarnException FEATURE_NOT_SUPPORTED if it does not
     */
    default void checkExpirable(SnapshotLocation location) {}

    /**
     * Returns the published versions of a table, oldest first.
     *
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_NOT_FOUND if the location has no table
     */
    List<SnapshotInfo> list(SnapshotCall call, SnapshotLocation location);

    /**
     * Opens a version for reading. It remains readable until it is closed or expires. Canceling the call also cancels
     * its scans.
     *
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_NOT_FOUND or SNAPSHOT_CORRUPTED
     */
    SnapshotTable open(SnapshotCall call, SnapshotLocation location, VersionSelector version);

    /**
     * Opens a version for a statement that has opened other tables with the same selector. Tables that are published
     * together are read from the same run.
     *
     * @throws org.tarndb.storage.error.TarnException also PUBLICATION_CONFLICT if the table lacks that run
     */
    default SnapshotTable open(
            SnapshotCall call, SnapshotLocation location, VersionSelector version, List<SnapshotTable> others) {
        return open(call, location, version);
    }

    /**
     * Creates or moves a tag. A tagged version does not expire.
     *
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_NOT_FOUND if the version does not exist
     */
    void tag(SnapshotCall call, SnapshotLocation location, String tag, VersionSelector version);

    /**
     * Drops a tag.
     *
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_NOT_FOUND if the location has no table; UNDEFINED_OBJECT
     *     if the tag does not exist and {@code ifExists} is false
     */
    void untag(SnapshotCall call, SnapshotLocation location, String tag, boolean ifExists);

    /**
     * Deletes the versions outside the retention policy, the files that only they use, and orphan files left by crashed
     * runs. The latest version and tagged versions are always retained.
     *
     * @param orphansOlderThan the minimum age of orphans to delete, which must exceed the duration of any run; null to
     *     keep them
     * @throws org.tarndb.storage.error.TarnException SNAPSHOT_NOT_FOUND; INVALID_PARAMETER_VALUE if the age is less
     *     than one hour
     */
    ExpiredSnapshots expire(
            SnapshotCall call, SnapshotLocation location, RetentionPolicy policy, @Nullable Duration orphansOlderThan);

    /**
     * Finalizes versions that are claimed in a manifest store but not yet at their final path, so that readers can find
     * them without that store. Does nothing if the location has no manifest store.
     */
    void finalizePending(SnapshotCall call, SnapshotLocation location, List<TableDef> tables);

    /** Closes the store clients cached for an environment. Called when a database is closed. */
    default void release(Env env) {}
}
