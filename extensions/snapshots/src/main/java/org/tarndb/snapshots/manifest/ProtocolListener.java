package org.tarndb.snapshots.manifest;

import org.tarndb.storage.error.TarnException;

/** A receiver of non-fatal protocol failures. It runs in the calling thread and must not block or throw. */
@FunctionalInterface
public interface ProtocolListener {
    /** The step that failed. */
    enum Step {
        /** Pointing a row to the final path. The next reader repairs the row. */
        UPDATE_ROW,
        /** Deleting a staging object. {@link OrphanCollector} deletes it later. */
        DELETE_STAGING,
        /** Updating the version hint. The next commit rewrites it. */
        WRITE_HINT,
        /** Adding the row for an existing manifest. The next reader retries. */
        ADOPT_VERSION,
        /** Deleting an orphan. The next collection retries. */
        COLLECT_ORPHAN
    }

    void warning(ManifestTable table, long version, Step step, TarnException cause);
}
