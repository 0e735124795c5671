package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionOutcomes;

/**
 * A confirmed version with the state needed to checkpoint it or to start a commit pipeline from it.
 *
 * @param lastCsn the highest CSN assigned so far, at least that of the version
 * @param outcomes the transaction outcomes up to the version
 * @param position the version's position in the replicated log, or null if the database is not a cluster member
 */
public record ConfirmedState(
        DatabaseVersion version,
        long lastCsn,
        TransactionOutcomes outcomes,
        @Nullable LogPosition position) {
    public ConfirmedState(DatabaseVersion version, long lastCsn, TransactionOutcomes outcomes) {
        this(version, lastCsn, outcomes, null);
    }

    /** Returns this state for the start of an epoch, when the transactions of all earlier ones have ended. */
    public ConfirmedState atStartOf(long epoch) {
        return new ConfirmedState(
                version.withTransactions(TransactionId.snapshotAtStart(epoch)), lastCsn, outcomes, position);
    }

    public static ConfirmedState of(DatabaseVersion version) {
        return new ConfirmedState(version, version.csn(), new TransactionOutcomes());
    }
}
