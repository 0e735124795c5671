package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.session.DefaultSessionCatalog.Draw;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.backfill.ConditionalWrite;
import org.tarndb.txn.statement.MigrationGuard.ReadMark;

/**
 * The latest consecutive small writes of a transaction under {@code online_ddl}. If a migration starts next, they run
 * again as stages. Not thread-safe.
 */
final class RecentWrites {
    private static final int MAX_WRITES = 200;

    /** An execution of a data statement, with the update count that the client has received. */
    private record Write(
            DefaultPreparedSql prepared,
            Parameters parameters,
            Consumer<Runnable> settings,
            List<Draw> draws,
            long count) {}

    /** A position in a transaction. */
    record Mark(Transaction transaction, Savepoint savepoint, ReadMark reads) {
        Mark(Transaction transaction) {
            this(transaction, transaction.savepoint(), transaction.migration().markReads());
        }

        /** Undoes the later statements, and forgets their reads. */
        void undo() {
            transaction.rollbackTo(savepoint);
            reads.forgetLater();
        }
    }

    private final DefaultSession session;
    private final StatementExecutor executor;
    private final StagePlanner stages;
    private final List<Write> latest = new ArrayList<>();

    private @Nullable Transaction owner;
    private @Nullable Mark start;
    /** The transaction's {@link Transaction#progress} after the latest write. */
    private long progress;

    RecentWrites(DefaultSession session, StatementExecutor executor, StagePlanner stages) {
        this.session = session;
        this.executor = executor;
        this.stages = stages;
    }

    /** Runs a statement as usual in the open transaction, and remembers it if it can be repeated. */
    Result write(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        Transaction current = session.transaction().current();
        if (!areLastActivity() || current != owner || latest.size() == MAX_WRITES) {
            latest.clear();
            owner = current;
            start = new Mark(current);
        }
        long effects = current.lastingEffects();
        progress = -1;
        List<Draw> draws = new ArrayList<>();
        Result result = session.services().catalog().recordingDraws(draws, ordinary);
        if (current.lastingEffects() == effects) {
            long count = executor.isInRoutine() ? ConditionalWrite.NOT_REPORTED : result.updateCount();
            latest.add(new Write(prepared, context.parameters().copy(), stages.userAndSettings(), draws, count));
            markLastActivity();
        }
        return result;
    }

    /** Returns the position before the writes, or null unless they can all run as stages. */
    @Nullable
    Mark startIfRepeatable(StatementContext context) {
        for (Write write : latest) {
            // As in PostgreSQL, pending checks must keep DDL from altering their table.
            if (Lists.anyMatch(write.prepared.planned().targets(), Objects.requireNonNull(owner)::hasDeferredReferences)
                    || stages.blockingReason(write.prepared, write.parameters, context) != null) {
                return null;
            }
        }
        return start;
    }

    /** Returns whether the transaction has done nothing since the writes. */
    boolean areLastActivity() {
        return owner != null && owner.isActive() && owner.progress() == progress;
    }

    /** Declares that what the transaction has done since the writes has left no effect. */
    void markLastActivity() {
        progress = Objects.requireNonNull(owner).progress();
    }

    /** Runs an action that has no effects, such as EXPLAIN, without separating the writes from the next DDL. */
    <T> T runIgnored(Supplier<T> action) {
        boolean wereLatest = areLastActivity();
        T result = action.get();
        if (wereLatest && owner != null) {
            markLastActivity();
        }
        return result;
    }

    /**
     * Undoes the writes that immediately precede the start of a migration, and runs them again as stages. Their reads
     * and their locks would otherwise exclude writers until the commit.
     */
    void restage(StatementContext context, BooleanSupplier startsMigration) {
        Transaction current = owner;
        if (current == null
                || latest.isEmpty()
                || !areLastActivity()
                || session.transaction().isMigration()) {
            return;
        }
        List<Write> writes = List.copyOf(latest);
        Mark first = startsMigration.getAsBoolean() ? startIfRepeatable(context) : null;
        latest.clear();
        owner = null;
        if (first == null) {
            return;
        }
        first.undo();
        try {
            current.startMigration(context.cancellation());
            writes.forEach(write -> write.settings.accept(() -> repeat(write, current, context)));
        } catch (TarnException e) {
            // The client believes that these statements have succeeded, so the transaction cannot continue.
            current.rollback();
            throw e.code().sqlState().matches("(40|0A|57)...")
                    ? e
                    : new TarnException(
                                    ErrorCode.SERIALIZATION_FAILURE,
                                    "could not repeat an earlier statement of the migration",
                                    e)
                            .withDetail(e.primaryMessage() + ".")
                            .withHint("Retry the transaction.");
        }
    }

    private void repeat(Write write, Transaction current, StatementContext context) {
        int stagesBefore = current.stageCount();
        Supplier<Result> statement = () -> executor.execute(
                write.prepared,
                write.parameters,
                StatementExecutor.NO_TIMEOUT,
                context.cancellation(),
                StatementExecutor.Mode.NORMAL,
                context,
                0);
        long count = session.services()
                .catalog()
                .reusingDraws(write.draws, statement)
                .updateCount();
        if (write.count == 1 && count == 0) {
            // Migration tools take their lock with such a write, so two of them would otherwise both proceed.
            throw ConditionalWrite.countChanged(
                    write.prepared.planned().targets().get(0), write.count, count);
        }
        current.onCountReported(stagesBefore, write.count);
    }
}
