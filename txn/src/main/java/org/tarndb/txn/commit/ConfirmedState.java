package org.tarndb.txn.commit;

import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionOutcomes;

/**
 * A confirmed version with the state needed to checkpoint it or to start a commit pipeline from it.
 *
 * @param lastCsn the highest CSN assigned so far, at least that of the version
 * @param outcomes the transaction outcomes up to the version
 */
public record ConfirmedState(DatabaseVersion version, long lastCsn, TransactionOutcomes outcomes) {
    public static ConfirmedState of(DatabaseVersion version) {
        return new ConfirmedState(version, version.csn(), new TransactionOutcomes());
    }
}
