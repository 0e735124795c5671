package org.tarndb.snapshots.manifest;

import java.util.List;
import java.util.Optional;
import org.tarndb.storage.error.Cancellation;

/**
 * A log of table versions, each with one manifest. Versions are numbered consecutively from 1, and all readers see the
 * same sequence. Safe for concurrent use by threads and processes.
 *
 * <p>Methods throw {@link org.tarndb.storage.error.TarnException} with OBJECT_STORE_FAILED or MANIFEST_STORE_FAILED if
 * a store is unavailable, which never implies absence; SNAPSHOT_CORRUPTED if a manifest does not match its recorded
 * size or hash; and SNAPSHOT_NOT_FOUND if a recorded manifest is missing.
 */
public interface ManifestLog {
    /**
     * Locates the latest manifest, finalizing it if it is pending. Returns empty if the table has no versions.
     *
     * @throws org.tarndb.storage.error.TarnException MANIFEST_STORE_BYPASSED if the log has no record of that manifest.
     *     {@link #getManifestLocation} adopts it.
     */
    Optional<ManifestLocation> getLatestManifestLocation(ManifestTable table);

    /** Locates a regular or detached version, finalizing it if it is pending. Returns empty if it does not exist. */
    Optional<ManifestLocation> getManifestLocation(ManifestTable table, long version);

    /** Reads a manifest and verifies its recorded size and hash. */
    Manifest read(ManifestTable table, ManifestLocation location);

    /**
     * Atomically publishes one version per table. The versions are durable if the result is
     * {@link PutResult.Committed}.
     *
     * <p>An exception means that nothing was published, except for SNAPSHOT_CORRUPTED, which can also occur after a
     * successful claim.
     *
     * @param cancellation honored until the versions are claimed
     * @throws org.tarndb.storage.error.TarnException PUBLICATION_TARGET_REPLACED if a predecessor no longer exists;
     *     MANIFEST_STORE_BYPASSED if the version was published without this log; FEATURE_NOT_SUPPORTED for more than
     *     {@link #maxTables} drafts; a store error; or the cancellation reason
     */
    PutResult put(List<ManifestDraft> drafts, Cancellation cancellation);

    /** Returns the maximum number of tables in one {@link #put} call. */
    int maxTables();

    /**
     * Deletes a version's manifest and then its row. The caller must ensure that the version is no longer needed.
     * Idempotent.
     *
     * @throws IllegalArgumentException if it is the latest version
     */
    void deleteVersion(ManifestTable table, long version);

    /**
     * Deletes all manifests and then all rows of a table so that its location can be reused. After a failure the table
     * may be unreadable until the call is retried. The caller must delete the table's other files.
     */
    void delete(ManifestTable table);

    /**
     * Finalizes pending versions and deletes the table's rows, leaving the manifests as the only record. Later writers
     * continue from those manifests. Rows added concurrently may remain. Idempotent, and never exposes an older version
     * as the latest. A row whose manifest no longer exists is deleted too.
     */
    void unregister(ManifestTable table);

    /** Returns the table-relative paths referenced by rows. Orphan collection must preserve them. */
    List<String> recordedPaths(ManifestTable table);

    /** Returns the published and pending versions in ascending order, excluding detached versions. */
    List<Long> versions(ManifestTable table);
}
