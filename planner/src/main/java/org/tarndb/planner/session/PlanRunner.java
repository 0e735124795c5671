package org.tarndb.planner.session;

import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.command.CallPlan;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.session.StatementExecutor.Mode;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.view.ReadView;

/** The execution of a plan as a query, a write or a command, in the read snapshot or transaction that it needs. */
record PlanRunner(
        SessionTransaction transaction,
        SessionSettings settings,
        StatementStack stack,
        RoutineStatements nested,
        PlanValidator validator,
        AccessChecks checks,
        SentNotices sentNotices,
        SessionMemory memory,
        BiFunction<DefaultPreparedSql, StatementContext, CommandSession> commands) {
    /** The maximum number of attempts for an auto-commit statement that conflicts with concurrent schema changes. */
    private static final int MAX_ATTEMPTS = 10;

    /** A method of {@link Transaction} that runs a statement, such as {@link Transaction#execute}. */
    interface TransactionCall<B, R> {
        R run(Transaction transaction, String description, Cancellation cancellation, StatementBody<B> body);
    }

    Result run(
            DefaultPreparedSql prepared,
            StatementContext context,
            Mode mode,
            long wantedRows,
            @Nullable SessionMigration migration) {
        StatementPlan plan = beforeRun(prepared, context, mode, migration);
        long limit = wantedRows == 0 || prepared.planned().plan() instanceof ExportPlan ? 0 : wantedRows;
        Result outcome;
        if (plan instanceof QueryPlan) {
            outcome = query(prepared, context, mode, limit);
        } else if (plan instanceof CommandPlan) {
            outcome = command(prepared, context, migration);
        } else {
            StatementBody<Result> body = writeBody(prepared, context, mode, limit);
            outcome = migration != null && mayBeStage(plan)
                    ? migration.choice().write(prepared, context, () -> write(prepared, context, body))
                    : inTransaction(
                            prepared, false, prepared.sql(), context.cancellation(), body, Transaction::execute);
        }
        return prepared.planned().plan() instanceof ExportPlan export ? export(export, outcome, context) : outcome;
    }

    /** Takes the steps that must precede the choice of a read snapshot, and returns the plan to dispatch on. */
    private StatementPlan beforeRun(
            DefaultPreparedSql prepared, StatementContext context, Mode mode, @Nullable SessionMigration migration) {
        StatementPlan plan = prepared.planned().executable();
        if (mode.isReadOnly() && (plan != prepared.planned().plan() || !(plan instanceof QueryPlan))) {
            throw notReadOnly(prepared);
        }
        if (context.view() == null && needsCurrentState(prepared, plan)) {
            transaction.views().awaitCurrent(context.cancellation());
        }
        if (context.view() == null && !(plan instanceof CommandPlan)) {
            transaction.relationLocks().awaitRevealedCommits(prepared, context.cancellation());
        }
        FixedParameters fixed = prepared.fixedParameters();
        if (fixed != null && !fixed.accepts(context.parameters())) {
            fixed.convert(transaction.views().planningView(prepared.parsed()).catalog(), context);
        }
        if (migration != null) {
            Statement statement = prepared.parsed().statement();
            migration.rules().beforeStatement(statement, context.isOutermost());
            if (statement instanceof DoBlock || statement instanceof CallProcedure) {
                transaction.beginNested(context); // The reads before its first DDL must belong to the transaction.
            }
            if (plan instanceof DmlPlan || (plan instanceof LockingPlan query && query.writes())) {
                migration.beforeData(prepared.privileges());
            }
            if (!mayBeStage(plan)) {
                migration.beforeOrdinary(prepared, context);
            }
        }
        return plan;
    }

    static boolean mayBeStage(StatementPlan plan) {
        return plan instanceof TableModify || plan instanceof CreateTableAsPlan;
    }

    /** Includes the writes of a leader, because "no rows updated" is a read too. A follower rejects writes at once. */
    private boolean needsCurrentState(DefaultPreparedSql prepared, StatementPlan plan) {
        if (plan instanceof CallPlan || prepared.parsed().statement() instanceof DoBlock) {
            return true;
        }
        if (plan instanceof CommandPlan) {
            return prepared.parsed().statement() instanceof Backup backup && backup.kind() == Backup.Kind.BACKUP_TO;
        }
        return plan instanceof QueryPlan
                ? prepared.parsed().readsReplicatedData()
                        || prepared.privileges().callsRoutines()
                : transaction.database().isLeader();
    }

    private static Result export(ExportPlan plan, Result result, StatementContext context) {
        try (Rows rows = Objects.requireNonNull(result.rows())) {
            return Result.ofCount(plan.export(rows, context));
        }
    }

    /** Chooses the read snapshot of a query and runs it. */
    private Result query(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        if (context.view() != null) {
            return query(prepared, context.view(), context, mode, limit);
        }
        transaction.relationLocks().awaitReadable(prepared.planned().sources(), context.cancellation());
        // The result of a query with side effects, or of a query in a DO block or volatile function, can be stored.
        if (nested.isNested() || prepared.planned().executable() instanceof EagerQueryPlan) {
            return storableQuery(prepared, context, mode, limit);
        }
        return query(prepared, transaction.views().viewForQuery(context.cancellation()), context, mode, limit);
    }

    /** Runs a query whose result can be stored, which must first lock its sources. */
    private Result storableQuery(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        while (transaction.relationLocks().lockSources(prepared.planned().sources(), context.cancellation())) {
            validator.revalidate(prepared, transaction.views().view(), context);
        }
        if (prepared.planned().executable() instanceof EagerQueryPlan
                && transaction.commitsEachStatement()
                && (transaction.modes().usesSnapshot() || settings.onlineDdl() != OnlineDdl.OFF)) {
            return transaction.withSnapshot(context.cancellation(), own -> query(prepared, own, context, mode, limit));
        }
        return query(prepared, transaction.views().viewForQuery(context.cancellation()), context, mode, limit);
    }

    private Result query(DefaultPreparedSql prepared, ReadView view, StatementContext context, Mode mode, long limit) {
        if (!(validator.currentPlan(prepared, view, context) instanceof QueryPlan plan)) {
            // A view has been replaced with one that locks rows.
            return write(prepared, context, writeBody(prepared, context, mode, limit));
        }
        context.cancellation().throwIfCancelled(); // The cancel may have arrived during planning.
        context.setView(view);
        RowTracker tracker = prepared.tracker();
        if (tracker != null) {
            tracker.setView(view, false);
        }
        boolean eager = plan instanceof EagerQueryPlan;
        Plan operators = plan.operators();
        if ((mode.isCursor() || limit > 0) && operators != null && (eager || !context.isOutermost())) {
            Rows rows = PlanRows.onDemand(operators, plan.columns(), context.execution(view));
            return Result.ofRows(eager && !mode.isCursor() ? ResultBuffer.copyOf(rows, limit, memory) : rows);
        }
        if (mode.isCursor() && operators != null) {
            // A protocol cursor may precompute values that do not depend on the session.
            return Result.ofRows(PlanRows.followingSession(operators, plan.columns(), context.execution(view)));
        }
        Rows rows = plan.open(view, context);
        // A result can outlive its transaction, whose commit must validate all of its reads.
        boolean isValidated = transaction.modes().isolation() == IsolationLevel.SERIALIZABLE
                && !transaction.commitsEachStatement()
                && !transaction.modes().readOnly();
        return Result.ofRows(
                isValidated && context.isOutermost() && rows.isStreaming()
                        ? ResultBuffer.copyOf(rows, limit, memory)
                        : rows);
    }

    private Result write(DefaultPreparedSql prepared, StatementContext context, StatementBody<Result> body) {
        return inTransaction(prepared, false, prepared.sql(), context.cancellation(), body, Transaction::execute);
    }

    /** Returns the work of DML or of a query with a locking clause, which the transaction may restart. */
    private StatementBody<Result> writeBody(
            DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        if (mode.isReadOnly()) {
            throw notReadOnly(prepared);
        }
        int notices = sentNotices.position();
        return scope -> {
            stack.beforeAttempt(notices);
            StatementPlan plan = validator.lockedPlan(prepared, scope, context);
            Result result = plan instanceof DmlPlan dml
                    ? dml.run(scope, context)
                    : Result.ofRows(lockRows(prepared, scope, context, mode, limit));
            // A count of zero also reveals another commit, which the client expects to read after a rollback.
            if ((result.rows() != null || result.updateCount() == 0) && !transaction.commitsEachStatement()) {
                scope.awaitReadsConfirmed(); // A failed wait must still be able to undo the changes.
            } else if (transaction.isInBlock()) {
                transaction.relationLocks().reveal(scope);
            }
            return result;
        };
    }

    private static TarnException notReadOnly(DefaultPreparedSql prepared) {
        String name = prepared.parsed().statement() instanceof Query
                ? "a query that locks or changes rows"
                : StatementTable.name(prepared.parsed().statement()).replace(" 0", "");
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, name + " is not allowed in a non-volatile function");
    }

    /** Locks only the rows that the client reads, unless the query also writes. */
    private Rows lockRows(
            DefaultPreparedSql prepared, StatementScope scope, StatementContext context, Mode mode, long limit) {
        RowTracker tracker = prepared.tracker();
        if (tracker != null) {
            tracker.setView(scope.view(), CursorKeys.locks(prepared.parsed().statement()));
        }
        if (!(prepared.planned().executable() instanceof LockingPlan plan)) {
            return ((QueryPlan) prepared.planned().executable()).open(scope.view(), context);
        }
        boolean onDemand = mode.isCursor();
        if ((!onDemand && limit == 0) || plan.writes()) {
            return plan.open(scope, context);
        }
        Rows rows = PlanRows.onDemand(plan.operators(), plan.columns(), context.execution(scope));
        if (!onDemand) {
            return ResultBuffer.copyOf(rows, limit, memory);
        }
        Transaction current = transaction.current();
        return new ForwardingRows(rows) {
            @Override
            public boolean next() {
                return current.statements().resume(prepared.sql(), scope, rows::next);
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }

    private Result command(
            DefaultPreparedSql prepared, StatementContext context, @Nullable SessionMigration migration) {
        Statement statement = prepared.parsed().statement();
        if (outlastsStatement(statement)) {
            checks.requireUnrestricted("execute " + StatementTable.name(statement));
        }
        if (!context.isOutermost() && !(prepared.planned().plan() instanceof CallPlan)) {
            transaction.onSideEffect(false); // A restart of the caller would not undo a change to the session.
        }
        CommandPlan plan;
        try (Pin pin = transaction.database().stores().pin()) {
            plan = (CommandPlan)
                    validator.currentPlan(prepared, transaction.views().planningView(prepared.parsed()), context);
        }
        StatementJob job = transaction.job();
        if (job == null
                && plan instanceof OnlineDmlPlan starting
                && !plan.parameterTypes().isEmpty()
                && transaction.relationLocks().awaitDdl(starting.dml().table(), context.cancellation())
                && prepared.isStale()) {
            return command(prepared, context, migration); // The job stores its arguments with the types of the plan.
        }
        if (job != null && plan instanceof OnlineDmlPlan online && context.isOutermost()) {
            commands.apply(prepared, context).jobs().runDml(job, online);
            return Result.ofCount(0);
        }
        if (job != null && plan instanceof DdlCommand ddl && context.isOutermost()) {
            transaction.current().migrations().executeJob(job, context.cancellation(), () -> {
                CommandSession control = commands.apply(prepared, context);
                control.jobs().requireSameObjects(job);
                ddl.runInJob(control, job.tableId());
                return 0;
            });
            return Result.ofCount(0);
        }
        if (migration != null && plan instanceof CreateTableAsPlan copy) {
            Result staged = migration.choice().createTableAs(prepared, context, copy);
            if (staged != null) {
                return staged;
            }
            migration.beforeOrdinary(prepared, context);
        } else if (migration != null
                && plan instanceof ExplainPlan explain
                && !explain.options().analyze()) {
            return migration.choice().explain(explain, prepared, context);
        }
        return plan.execute(commands.apply(prepared, context));
    }

    /** Returns whether a command changes the session in a way that affects statements of other users. */
    private static boolean outlastsStatement(Statement command) {
        return command instanceof SessionStatement.Declare cursor
                ? cursor.hold()
                : command instanceof SessionStatement.Prepare
                        || command instanceof SessionStatement.Deallocate
                        || command instanceof SessionStatement.Discard
                        || command instanceof SessionStatement.Listen
                        || command instanceof SessionStatement.Unlisten;
    }

    /**
     * Runs a statement in the open transaction or, if {@code alone} or in auto-commit mode, in one of its own. That one
     * is committed, and retried after a concurrent schema change.
     *
     * @param writer the statement, or null if it changes nothing
     */
    <B, R> R inTransaction(
            @Nullable DefaultPreparedSql writer,
            boolean alone,
            String description,
            Cancellation cancellation,
            StatementBody<B> body,
            TransactionCall<B, R> call) {
        boolean isImplicit = alone || transaction.commitsEachStatement();
        Transaction current = isImplicit ? transaction.beginImplicit(null) : transaction.current();
        sentNotices.enter();
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    if (writer != null) {
                        transaction.recorder().attach(current);
                        transaction.countEffect();
                        if (current.isReadOnlyNow()
                                || (isImplicit && transaction.modes().becameReadOnly())) {
                            validator.requireWritable(current, writer);
                        }
                    }
                    R result = call.run(current, description, cancellation, body);
                    if (isImplicit && current.hasDeferredTriggers()) {
                        transaction.beginNested(stack.currentContext()); // Their statements need an open transaction.
                    }
                    if (isImplicit && !transaction.commitsAfterNested()) {
                        transaction.commit(current, cancellation);
                    }
                    return result;
                } catch (RuntimeException | Error e) {
                    if (!isImplicit || !rollBackForRetry(current, e) || attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                    current = transaction.beginImplicit(current);
                }
            }
        } finally {
            sentNotices.exit();
            if (isImplicit) {
                transaction.endImplicit();
            }
        }
    }

    /** Rolls back the transaction of an auto-commit statement, and returns whether the statement may run again. */
    private boolean rollBackForRetry(Transaction failed, Throwable cause) {
        failed.rollback();
        if (cause instanceof BlockingRequiredException && transaction.commitsAfterNested()) {
            transaction.rollBackUnit(); // The blocking form starts with a new transaction.
        }
        return cause instanceof TarnException error
                && error.code() == ErrorCode.SCHEMA_CHANGED
                && !failed.isConflictPending()
                && !transaction.commitsAfterNested();
    }
}
