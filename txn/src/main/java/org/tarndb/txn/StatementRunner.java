package org.tarndb.txn;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.StatementFrame;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.statement.TransactionState;

/** The executor of a transaction's statements, which restarts or undoes a statement that fails. Not thread-safe. */
public final class StatementRunner {
    /** The prefixes of the SQLSTATEs that say nothing about the data, apart from those of the environment. */
    private static final List<String> UNRELATED_TO_DATA = List.of("25", "55006");

    private final Transaction transaction;
    private final TransactionState state;
    /** The current attempt of the innermost statement, or null between statements. */
    private @Nullable StatementScope running;

    StatementRunner(Transaction transaction) {
        this.transaction = transaction;
        this.state = transaction.state();
    }

    /** Runs the body until it needs no restart. A restart keeps the locks that prevent its cause from recurring. */
    <R> R run(String description, Cancellation cancellation, StatementBody<R> body) {
        suspendOuterStatement();
        StatementScope outer = running;
        StatementFrame frame = state.beginStatement(description, cancellation, false);
        boolean inMigration = state.migration().isActive();
        SessionLocks sessionLocks = transaction.sessionLocks;
        int sessionLockCount = sessionLocks == null ? 0 : sessionLocks.transactionLockCount();
        boolean done = false;
        try {
            for (DatabaseVersion version = state.views().versionForAttempt(false); ; ) {
                StatementScope scope = beginAttempt(version, cancellation);
                try {
                    R result = body.run(scope);
                    transaction.requireActive(); // The body may have caught the fatal error of a nested statement.
                    scope.rows().finish();
                    if (hasDdlSince(frame)) {
                        state.protectDdl(frame);
                    }
                    scope.rows().flushCount(); // Nothing may fail once the statement is done.
                    done = true;
                    return result;
                } catch (TarnException e) {
                    version = restartOrThrow(e, scope, frame, sessionLockCount);
                } catch (StatementRestart e) {
                    version = restart(e, scope, frame);
                } finally {
                    if (!done) {
                        scope.rows().flushCount();
                    }
                }
                state.views()
                        .advanceReadVersion(version); // Functions and later statements must not read an older version.
            }
        } catch (TarnException e) {
            if (!inMigration
                    && !(e.code().isTransactionRollback()
                            && transaction.migrations().awaitsReplay())) {
                state.migration().onDdlUndone();
            }
            throw transaction.onError(e, cancellation);
        } finally {
            endStatement(frame, outer, done, cancellation);
        }
    }

    /**
     * Continues a locking query whose {@link Transaction#execute} has returned, and waits until the rows that it has read are
     * confirmed. The action may lock rows in the query's scope, but must not write in it.
     */
    public <R> R resume(String description, StatementScope scope, Supplier<R> action) {
        suspendOuterStatement();
        StatementScope outer = running;
        StatementFrame frame = state.beginStatement(description, Cancellation.never(), true);
        running = scope;
        boolean done = false;
        try {
            R result;
            try {
                result = action.get();
            } catch (TarnException e) {
                awaitReadsBeforeError(e, scope);
                throw e;
            }
            transaction.requireActive();
            scope.awaitReadsConfirmed();
            done = true;
            return result;
        } catch (TarnException e) {
            throw transaction.onError(e, scope.statement().cancellation());
        } catch (StatementRestart e) {
            throw transaction.onError(
                    RunningStatement.concurrentBulkChange(), scope.statement().cancellation());
        } finally {
            endStatement(frame, outer, done, scope.statement().cancellation());
        }
    }

    void suspendOuterStatement() {
        transaction.requireActive();
        if (running != null) {
            Objects.requireNonNull(state.frame()).suspend(running.rows()::uses);
            running.rows().suspend();
        }
    }

    private StatementScope beginAttempt(DatabaseVersion version, Cancellation cancellation) {
        state.abortSignal().throwIfCancelled();
        cancellation.throwIfCancelled();
        StatementScope scope = new StatementScope(state, version, cancellation);
        running = scope;
        return scope;
    }

    private void endStatement(
            StatementFrame frame, @Nullable StatementScope outer, boolean succeeded, Cancellation cancellation) {
        if (!succeeded && !transaction.hasEnded()) {
            undoStatement(frame);
        }
        running = outer;
        state.endStatement(frame);
        transaction.rollBackIfFailed(cancellation);
    }

    private void undoStatement(StatementFrame frame) {
        for (int attempt = 1; ; attempt++) {
            try {
                state.restore(frame);
                transaction.removeUndoneJobs();
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.releaseOrThrow(e, attempt);
            }
        }
    }

    /** Returns the version for the next attempt if a restart can avoid an error, and otherwise throws the error. */
    private DatabaseVersion restartOrThrow(
            TarnException error, StatementScope scope, StatementFrame frame, int sessionLockCount) {
        RunningStatement statement = scope.statement();
        if (error.code() == ErrorCode.SCHEMA_CHANGED
                && transaction.isolation() == IsolationLevel.READ_COMMITTED
                && hasDdlSince(frame)
                && state.context().pipeline.tip().catalog()
                        != statement.readVersion().catalog()) {
            return restart(StatementRestart.INSTANCE, scope, frame); // An online build has just started.
        }
        if (statement.locks().canRestartAfter(error) && undoAndWait(scope, frame, sessionLockCount)) {
            return state.views().versionForAttempt(true);
        }
        state.migration().onError(statement, error);
        awaitReadsBeforeError(error, scope);
        awaitDefinitions(error, statement);
        throw error;
    }

    /** Delays an error that a prepared commit may explain, because it would be untrue if that commit rolled back. */
    private void awaitReadsBeforeError(TarnException error, StatementScope scope) {
        if (error.code().isKeyConflict()) {
            // Uniqueness checks have already waited for the commits that matter, which may have rolled back.
            state.abortSignal().throwIfCancelled();
        } else if (ErrorCategory.of(error) != ErrorCategory.ENVIRONMENT
                && UNRELATED_TO_DATA.stream().noneMatch(error.code().sqlState()::startsWith)) {
            scope.awaitReadsConfirmed();
        }
    }

    /** Undoes an attempt, and returns the version for the next one. */
    private DatabaseVersion restart(StatementRestart cause, StatementScope scope, StatementFrame frame) {
        if (cause == StatementRestart.FOR_PARTITION
                ? scope.statement().hadLastingSideEffects()
                : scope.statement().hadSideEffects()) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE, "could not complete the statement due to a concurrent change")
                    .withHint("Retry the statement.");
        }
        state.restore(frame);
        DatabaseVersion version = state.views().versionForAttempt(true);
        if (version == scope.statement().readVersion() && cause != StatementRestart.ANY_VERSION) {
            state.abortSignal().throwIfCancelled();
            throw TarnException.internal("statement restarts without a concurrent change");
        }
        return version;
    }

    /** Undoes the changes, jobs and locks of a statement that has lost a conflict. Returns whether it can run again. */
    private boolean undoAndWait(StatementScope scope, StatementFrame frame, int sessionLockCount) {
        Runnable undo = () -> {
            state.restore(frame);
            transaction.removeUndoneJobs();
            if (transaction.sessionLocks != null) {
                transaction.sessionLocks.releaseTransactionLocksAfter(sessionLockCount);
            }
        };
        if (!scope.statement().locks().undoAndWait(undo)) {
            return false;
        }
        transaction.forgetConflict();
        return true;
    }

    /** Prevents prepared DDL, which may still roll back, from rejecting a row permanently (invariant M3). */
    static void awaitDefinitions(TarnException error, RunningStatement statement) {
        TransactionState state = statement.transaction();
        DatabaseContext context = state.context();
        if (RowConversion.isRowError(error)
                && context.exclusiveCommits.isPending(
                        id -> context.locks.holds(state.owner(), LockKey.table(id), LockMode.ACCESS_SHARE))) {
            statement.waits().awaitConfirmed(statement.tip());
        }
    }

    private boolean hasDdlSince(TransactionState.Mark mark) {
        List<CatalogChange> now = state.changes().catalogChanges();
        List<CatalogChange> before = mark.changes().catalogChanges();
        return now != before && now.size() > before.size();
    }
}
