package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionOutcomes;

/** Shortcuts for tests that use a {@link CommitPipeline} directly. */
public final class Pipelines {
    private Pipelines() {}

    /** Creates the pipeline of an unreplicated database. */
    public static CommitPipeline create(DatabaseVersion start, long lastCsn, @Nullable Journal journal) {
        return new CommitPipeline(
                new ConfirmedState(start, lastCsn, new TransactionOutcomes()),
                journal,
                Clock.system(),
                1,
                0,
                version -> {});
    }
}
