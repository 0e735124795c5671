package org.tarndb.txn.job;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.cluster.Peers;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * The services that all online jobs of a database share.
 *
 * @param checkpointer makes the progress of jobs durable; null for a database without files
 */
public record JobContext(
        DatabaseContext transactions,
        JobOptions options,
        @Nullable Checkpointer checkpointer,
        Peers peers) {
    CommitPipeline pipeline() {
        return transactions.pipeline;
    }

    Env env() {
        return transactions.env;
    }

    SortSpace sorts() {
        return transactions.sorts;
    }
}
