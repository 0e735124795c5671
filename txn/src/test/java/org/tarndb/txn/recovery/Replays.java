package org.tarndb.txn.recovery;

import java.util.Map;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionOutcomes;

/** Journal replay for tests that have no files. */
public final class Replays {
    private Replays() {}

    /** Returns the state recovered from records, which must be ordered by CSN. */
    public static ConfirmedState replay(Map<Long, JournalRecord> records) {
        TransactionOutcomes outcomes = new TransactionOutcomes();
        Replay replay = new Replay(DatabaseVersion.empty(), outcomes, SortSpace.HEAP);
        long[] last = {0};
        records.forEach((csn, record) -> {
            replay.add(csn, CommitRecord.decode(record, "the test's record " + csn));
            last[0] = csn;
        });
        return new ConfirmedState(replay.version(), last[0], outcomes);
    }
}
