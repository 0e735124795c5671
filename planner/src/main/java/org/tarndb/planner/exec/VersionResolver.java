package org.tarndb.planner.exec;

import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.view.ReadView;

/** A resolver for data outside a statement's read snapshot: earlier database versions and table snapshots. */
public interface VersionResolver {
    /**
     * Returns the database version at a point in time. Repeated calls in one execution return the same version.
     *
     * @param current the statement's read snapshot, which is returned if the point depends on unset parameters
     * @throws TarnException VERSION_NOT_AVAILABLE or INVALID_PARAMETER_VALUE
     */
    ReadView at(PointInTime point, ReadView current);

    /**
     * Returns a table snapshot, which is opened on first use and closed when the execution ends. Repeated calls return
     * the same version even if a newer one has been published.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if no snapshot provider is installed; SNAPSHOT_NOT_FOUND;
     *     SNAPSHOT_CORRUPTED; or an error for an unreachable store or a canceled statement
     */
    SnapshotTable tableSnapshot(SnapshotSource source);
}
