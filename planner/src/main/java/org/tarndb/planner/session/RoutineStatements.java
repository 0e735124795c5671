package org.tarndb.planner.session;

import static org.tarndb.planner.session.StatementExecutor.NO_TIMEOUT;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.planner.command.CallPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.portal.DefaultPortal;
import org.tarndb.planner.portal.PortalCursor;
import org.tarndb.planner.session.StatementExecutor.Mode;
import org.tarndb.planner.session.StatementStack.Phase;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.statement.StackDepth;

/** The statements, cursors and subtransactions that a session runs on behalf of routines. Not thread-safe. */
final class RoutineStatements {
    private final DefaultSession session;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;

    /** The number of running statements that a function or a DO block has started. */
    private int calls;

    private int subtransactions;

    /** The number of nested statements and subtransactions so far that may have written. */
    private long joins;

    private final Deque<NestedStatements.Activation> activations = new ArrayDeque<>();

    /** The cursors that read-only functions have opened outside a transaction. */
    private final Set<String> statementCursors = new HashSet<>();

    /** The action that undoes the nested statements of an outermost query or command if it fails. */
    private @Nullable Runnable undoNested;

    RoutineStatements(DefaultSession session) {
        this.session = session;
        this.transaction = session.transaction();
        this.settings = session.settings();
        this.stack = session.stack();
    }

    /** Returns the interface for the routines that a statement calls. */
    NestedStatements of(StatementContext caller) {
        return new Nested(caller);
    }

    /** Cleans up after the nested statements of a client's statement, and undoes them if that has failed. */
    void afterOutermost(boolean succeeded) {
        Runnable undo = undoNested;
        undoNested = null;
        if (!statementCursors.isEmpty()) {
            statementCursors.forEach(session.portals()::closePortal);
            statementCursors.clear();
        }
        if (transaction.commitsAfterNested()) {
            transaction.rollBackUnit();
        } else if (!succeeded && undo != null) {
            undo.run();
        }
    }

    /** Records that the nested statements so far have been undone. */
    void forgetUndo() {
        undoNested = null;
    }

    boolean isNested() {
        return calls > 0;
    }

    /** Throws FEATURE_NOT_SUPPORTED for transaction control in a function or a DO block. */
    void requireNotNested() {
        if (calls > 0) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "transaction commands are not allowed in nested statements");
        }
    }

    boolean isInRoutine() {
        return !activations.isEmpty();
    }

    /** Returns whether a running routine can act on the error or the row count of the running statement. */
    boolean dependsOnOutcome() {
        return subtransactions > 0
                || (!activations.isEmpty() && activations.peek().readsRowCount());
    }

    /** Returns the transaction for an effect of the running statement that is undone like a nested statement. */
    Transaction joinTransaction() {
        joinTransaction(stack.currentContext());
        return transaction.current();
    }

    private void joinTransaction(StatementContext caller) {
        joins++;
        if (stack.phase() == Phase.IDLE && (caller.isInReadOnlyCall() || transaction.commitsEachStatement())) {
            // The query is streaming, so it could neither commit the changes nor undo them.
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "a query without volatile functions cannot run volatile statements");
        }
        transaction.beginNested(caller);
        // A writing statement undoes its nested statements itself.
        if (!transaction.current().isRunningStatement()
                && undoNested == null
                && stack.phase() != Phase.IDLE
                && !transaction.commitsAfterNested()) {
            undoNested = undoPoint(false);
        }
    }

    /**
     * Returns an action that undoes the changes, locks, cursors and settings from now on. For a read-only caller, it
     * needs no transaction, but fails if a volatile statement has run.
     */
    private Runnable undoPoint(boolean readOnly) {
        Transaction current = readOnly ? null : transaction.current();
        Savepoint start = current == null ? null : current.savepoint();
        long joinsBefore = joins;
        int lockCount = transaction.locks().transactionLockCount();
        long lastPortal = session.portals().lastPortalNumber();
        SettingChanges.Snapshot settingsBefore = settings.changes().snapshot();
        return () -> {
            if (current != null) {
                if (!current.isActive()) {
                    return;
                }
                current.rollbackTo(Objects.requireNonNull(start));
                transaction.locks().releaseTransactionLocksAfter(lockCount);
            } else if (joins != joinsBefore) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "a non-volatile function cannot undo the statements of a volatile one");
            }
            session.portals().closePortalsAfter(lastPortal);
            settings.changes().rollbackTo(settingsBefore);
        };
    }

    private final class Nested implements NestedStatements {
        private final StatementContext caller;

        Nested(StatementContext caller) {
            this.caller = caller;
        }

        @Override
        public Result execute(String sql, Parameters parameters) {
            return joinAndRun(() -> session.preparer().prepare(sql, caller.cancellation()), parameters, false, 0);
        }

        @Override
        public Result executeReadOnly(String sql, Parameters parameters) {
            return joinAndRun(() -> session.preparer().prepare(sql, caller.cancellation()), parameters, true, 0);
        }

        @Override
        public PreparedSql prepare(String sql, Variables variables, @Nullable KeptLiterals literals) {
            DefaultPreparedSql prepared = session.preparer()
                    .prepare(
                            session.engine().parse(sql, session.searchPath(), variables, caller.cancellation()),
                            caller.cancellation());
            if (literals instanceof SessionLiterals kept) {
                prepared.fixLiterals(kept, caller.cancellation());
            }
            return prepared;
        }

        @Override
        public Result execute(PreparedSql statement, Parameters values, boolean readOnly, long maxRows) {
            DefaultPreparedSql prepared = (DefaultPreparedSql) statement;
            if (!readOnly && prepared.parsed().statement() instanceof SetTransaction) {
                transaction.beginNested(caller);
                // It must precede the start of the transaction.
                return run(() -> prepared, values, Mode.NORMAL, 0, caller.cancellation());
            }
            Result result = joinAndRun(() -> prepared, values, readOnly, maxRows);
            Rows rows = result.rows();
            return maxRows == ON_DEMAND && rows != null && prepared.isSelect()
                    ? Result.ofRows(session.portals().asLoop(rows, prepared.planned()))
                    : result;
        }

        @Override
        public @Nullable Object call(
                Routine routine, @Nullable Object[] arguments, @Nullable Consumer<@Nullable Object> rows) {
            if (caller.parameters().isBatch() && routine.definition().volatility() != Volatility.IMMUTABLE) {
                // The routine must see the rows of the earlier entries. The driver now runs each entry separately.
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot combine inserts that call a routine");
            }
            return session.routines().call(caller, routine, arguments, rows, null);
        }

        @Override
        public RoutineLanguage.@Nullable PendingRows open(
                Routine routine, @Nullable Object[] arguments, Consumer<@Nullable Object> rows) {
            return session.routines().open(caller, routine, arguments, rows);
        }

        @Override
        public boolean canEndTransaction() {
            return stack.phase() == Phase.NON_ATOMIC
                    && subtransactions == 0
                    && !session.routines().isAtomic();
        }

        @Override
        public void endTransaction(boolean commit, boolean chain) {
            if (!canEndTransaction()) {
                throw new TarnException(ErrorCode.INVALID_TRANSACTION_TERMINATION, "invalid transaction termination")
                        .withDetail(
                                subtransactions > 0
                                        ? "A block with an exception handler is running."
                                        : "Only CALL and DO can end a transaction, and only outside a transaction block.");
            }
            transaction.beginNested(caller);
            List.copyOf(activations).forEach(Activation::beforeTransactionEnd);
            IsolationLevel isolation = transaction.modes().isolation();
            boolean readOnly = transaction.modes().readOnly();
            int outerCalls = calls;
            calls = 0;
            undoNested = null;
            try {
                if (commit) {
                    session.routines().beforeCommit();
                    boolean hasDdl = transaction.transactionWithDdl() != null;
                    session.commit(caller.cancellation());
                    if (hasDdl) {
                        caller.setStartCatalog(
                                transaction.views().sharedCatalog()); // The routine's own DDL is not concurrent.
                    }
                } else {
                    session.rollback();
                }
            } finally {
                calls = outerCalls;
                transaction.recordStart();
            }
            SessionMigration migration = transaction.migration();
            if (migration != null) {
                migration.afterInnerEnd();
            }
            if (chain) {
                transaction.modes().setModes(isolation, readOnly);
            }
        }

        @Override
        public Catalog catalog() {
            return transaction.views().latestCatalog();
        }

        @Override
        public @Nullable ConcurrentDdl concurrentDdl() {
            return transaction.views().concurrentDdl(caller);
        }

        @Override
        public SessionInfo session() {
            return settings.info();
        }

        private Result joinAndRun(
                Supplier<DefaultPreparedSql> statement, Parameters values, boolean readOnly, long maxRows) {
            if (!readOnly) {
                joinTransaction(caller);
            }
            Mode mode = new Mode(readOnly, maxRows == ON_DEMAND);
            return run(statement, values, mode, mode.isCursor() ? 0 : maxRows, caller.cancellation());
        }

        private Result run(
                Supplier<DefaultPreparedSql> statement,
                Parameters values,
                Mode mode,
                long limit,
                Cancellation cancellation) {
            cancellation.throwIfCancelled();
            if (session.routines().depth() > calls + 1) {
                StackDepth.check(session.routines().depth()); // Simple expressions call routines without statements.
            }
            calls++;
            try {
                DefaultPreparedSql prepared = statement.get();
                return session.executor().execute(prepared, values, NO_TIMEOUT, cancellation, mode, caller, limit);
            } catch (StackOverflowError e) {
                throw StackDepth.exceeded(); // A deep expression can need more than the checked reserve.
            } finally {
                calls--;
            }
        }

        @Override
        public <T> T withoutTransactionControl(Supplier<T> action) {
            return session.routines().runAs(null, Map.of(), action);
        }

        @Override
        public Catalog catalogOf(PreparedSql statement) {
            return ((DefaultPreparedSql) statement).planned().catalog(catalog());
        }

        @Override
        public List<Integer> outputArguments(PreparedSql call) {
            DefaultPreparedSql prepared = (DefaultPreparedSql) call;
            if (prepared.isStale()) {
                prepared.replan(caller.cancellation());
            }
            return ((CallPlan) prepared.planned().plan()).outputArguments();
        }

        @Override
        public String openCursor(
                @Nullable String name, PreparedSql query, Parameters values, boolean readOnly, boolean scroll) {
            if (!readOnly) {
                joinTransaction(caller);
            }
            DefaultPreparedSql prepared = ((DefaultPreparedSql) query).forCursor(caller.cancellation());
            DefaultPortal portal = new DefaultPortal(
                    new DefaultNamedStatement(session.executor(), prepared),
                    values,
                    column -> false,
                    session.newCancellation());
            String key = name == null || name.isEmpty() ? session.portals().newPortalName() : name;
            session.portals().add(key, portal, prepared.sql(), true);
            try (Cancellation.Registration link = portal.cancellation().follow(caller.cancellation())) {
                Result result = run(() -> prepared, values, new Mode(readOnly, true), 0, portal.cancellation());
                Rows rows = Objects.requireNonNull(result.rows());
                portal.start(rows, scroll ? session.newBuffer(rows.columns()) : null);
                if (!Objects.requireNonNull(prepared.parsed().variables())
                        .tables()
                        .isEmpty()) {
                    session.portals().buffer(portal); // Transition tables end with their trigger.
                }
            } catch (RuntimeException e) {
                session.portals().closePortal(key);
                throw e;
            }
            if (transaction.commitsEachStatement()) {
                statementCursors.add(key);
            }
            return key;
        }

        @Override
        public Cursor cursor(String name) {
            DefaultPortal portal = session.portals().portal(name);
            return new PortalCursor(session.portals(), name, portal, caller.cancellation(), () -> {
                if (!session.portals().isOpenedAfter(portal, stack.lastEarlierPortal())) {
                    transaction.onSideEffect(false); // A restart would not move the cursor back.
                }
            });
        }

        @Override
        public Deque<Activation> activations() {
            return activations;
        }

        @Override
        public void atomically(Runnable action, boolean readOnly, Consumer<TarnException> handler) {
            if (!readOnly) {
                joinTransaction(caller);
            }
            Runnable undo = undoPoint(readOnly);
            TarnException error;
            boolean becameReadOnly = transaction.modes().becameReadOnly();
            subtransactions++;
            try {
                action.run();
                return;
            } catch (TarnException e) {
                error = e;
            } finally {
                subtransactions--;
                transaction.modes().restoreAccessMode(becameReadOnly);
            }
            undo.run();
            if (!readOnly && transaction.current().isActive()) {
                transaction.current().migrations().onErrorCaught(error, caller.cancellation());
            }
            handler.accept(error);
        }
    }
}
