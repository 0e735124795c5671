package org.tarndb.planner.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModes.IsolationLevel;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.command.CallPlan;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.ConcurrentDdl;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.statement.StackDepth;
import org.tarndb.txn.view.ReadView;

/**
 * The part of a session that runs prepared statements. {@link #execute} shows the life of a statement. Running
 * statements form a stack of {@link StatementContext}s, of which only the outermost ends the transaction. Not
 * thread-safe.
 */
final class StatementExecutor {
    /** The timeout that also disables {@code statement_timeout}, for callers that apply it themselves. */
    static final long NO_TIMEOUT = -1;

    /** The maximum number of attempts for an auto-commit statement that conflicts with concurrent schema changes. */
    private static final int MAX_ATTEMPTS = 10;

    /** The state of the client's statement. */
    private enum Phase {
        /** None is running, but fetching the rows of a streaming query can run read-only nested statements. */
        IDLE,
        /** It runs in a transaction that it cannot end. */
        ATOMIC,
        /** It has started its transaction, so a procedure may end it. */
        NON_ATOMIC
    }

    /** A method of {@link Transaction} that runs a statement, such as {@link Transaction#execute}. */
    interface TransactionCall<B, R> {
        R run(Transaction transaction, String description, Cancellation cancellation, StatementBody<B> body);
    }

    /**
     * The way in which a statement runs.
     *
     * @param isReadOnly whether it is a query that reads its caller's read snapshot
     * @param isCursor whether its locks and side effects occur only for the fetched rows
     */
    record Mode(boolean isReadOnly, boolean isCursor) {
        static final Mode NORMAL = new Mode(false, false);
    }

    private final DefaultSession session;
    private final SqlEngine engine;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementPreparer preparer;
    private final ExternalAccess access;
    private final ExternalAccess readOnlyAccess;
    private final StatementContext.Host host;

    private boolean isReplaying;

    /** Null unless the connection has named a user. */
    @Nullable
    SessionLogin login;

    // The client's options for its next statements.
    final StatementContext.CopyStreams copyStreams = new StatementContext.CopyStreams();
    long maxRows;

    /** Whether the client reports the end of each auto-commit statement, which can still fail while it sends rows. */
    boolean endsAtSync;

    private Phase phase = Phase.IDLE;
    /** The innermost running statement, or null. */
    private @Nullable StatementContext running;
    /** The number of the newest portal that precedes the running statement. */
    private long lastEarlierPortal;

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

    StatementExecutor(DefaultSession session, ExternalAccess access) {
        this.session = session;
        this.engine = session.engine();
        this.transaction = session.transaction();
        this.settings = session.settings();
        this.preparer = session.preparer();
        this.access = access;
        this.readOnlyAccess = access.asReadOnly();
        this.host = new StatementContext.Host(
                engine.database(),
                settings::info,
                session.memory(),
                transaction::onRowsRead,
                transaction.activity(),
                copyStreams,
                Nested::new);
    }

    /**
     * Executes a statement. Every statement passes through these steps, whether a client or a routine has sent it.
     *
     * @param routine the statement whose function or DO block runs this one, or null
     * @param routineMaxRows the number of rows that the routine reads, or 0 for all
     */
    Result execute(
            DefaultPreparedSql statement,
            Parameters parameters,
            long timeoutNanos,
            Cancellation cancellation,
            Mode mode,
            @Nullable StatementContext routine,
            long routineMaxRows) {
        StatementContext caller = routine != null ? routine : admit(cancellation);
        SlowStatementLog log = caller == null && !isReplaying && settings.slowStatementNanos() >= 0
                ? new SlowStatementLog(engine.database(), statement.sql(), settings.slowStatementNanos())
                : null;
        Cancellation.Registration timer = null;
        Result result = null;
        try {
            // 1. Check the login, bind the parameters and start the timeout.
            if (login != null) {
                login.admit(statement.parsed(), caller == null, cancellation);
            }
            statement.followSearchPath(cancellation);
            if (parameters.count() != statement.parameterTypes().size() || !parameters.isComplete()) {
                requireParameters(statement, parameters);
            }
            long limitNanos = timeoutNanos == 0 ? settings.timeoutNanos() : limitNanos(timeoutNanos);
            if (limitNanos != 0 && !isInstant(statement)) {
                // The timer may fire late, when the caller is already reusing its cancellation for the next execution.
                cancellation = cancellation.newChild();
                timer = engine.timer().schedule(cancellation, limitNanos);
            }
            SessionMigration migration = session.migrationInUse();
            boolean online = migration != null && migration.choice().mayStage();
            if (online && mayBeStage(statement.planned().executable())) {
                // Row estimates decide whether it becomes a stage, and a stage analyzes the syntax tree again.
                statement.useCustomPlan(cancellation);
            }
            DefaultPreparedSql prepared = statement.forValues(parameters, cancellation);

            // 2. Push the statement.
            StatementContext context = newContext(prepared.planArguments(parameters), cancellation);
            if (caller != null) {
                context.enter(caller, mode.isReadOnly());
            }
            long wantedRows = caller == null ? maxRows : routineMaxRows;
            if (wantedRows != 0 && prepared.isSelect()) {
                context.setMaxRows(wantedRows);
            }
            long outerPortal = lastEarlierPortal;
            StatementContext outer = running;
            SettingChanges.Snapshot settingsBefore = settings.changes().snapshot();
            Pin pin = pinFor(prepared, online);
            boolean succeeded = false;
            boolean streamsToClient = false;
            Result outcome;
            try {
                lastEarlierPortal = session.objects().lastPortalNumber();
                running = context;
                if (caller == null) {
                    phase = transaction.isOwnedByNextStatement() ? Phase.NON_ATOMIC : Phase.ATOMIC;
                }
                transaction.beforeStatement(context);

                // 3. Run the plan. Each branch validates it against the data that it reads.
                outcome = migration == null || caller != null
                        ? run(prepared, context, mode, wantedRows, migration)
                        : runLogged(statement, prepared, parameters, context, mode, migration);

                // 4. Commit, if nested statements have postponed the auto-commit.
                if (caller == null && transaction.commitsAfterNested()) {
                    session.commitUnit(cancellation);
                }
                Rows unread = outcome.rows();
                streamsToClient = caller == null && unread != null && unread.isStreaming();
                succeeded = true;
            } finally {
                // 5. Pop the statement, and undo it if it has failed.
                lastEarlierPortal = outerPortal;
                running = outer;
                leave(context, mode, succeeded, streamsToClient);
                if (!succeeded) {
                    cleanUpAfterFailure(context, settingsBefore, pin);
                }
            }

            // 6. Release the resources, now or after the last row.
            result = release(outcome, context, pin);
        } catch (TarnException e) {
            afterError(e);
            throw session.checks().redact(e, statement);
        } finally {
            if (timer != null || log != null) {
                result = closeAfter(closeAfter(result, timer), log);
            }
        }
        return Objects.requireNonNull(result);
    }

    private Result run(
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
                    : write(prepared, context, body);
        }
        return prepared.planned().plan() instanceof ExportPlan export ? export(export, outcome, context) : outcome;
    }

    /** Runs a client's statement, which a migration may attempt several times, and repeat later. */
    private Result runLogged(
            DefaultPreparedSql statement,
            DefaultPreparedSql prepared,
            Parameters parameters,
            StatementContext context,
            Mode mode,
            SessionMigration migration) {
        long wantedRows = maxRows;
        int notices = session.sentNotices().position();
        Supplier<Result> attempt = () -> {
            beforeAttempt(notices);
            context.setView(null);
            context.setStartCatalog(transaction.views().sharedCatalog());
            return run(prepared, context, mode, wantedRows, migration);
        };
        session.sentNotices().enter();
        try {
            return migration.run(prepared, context, attempt, () -> {
                Parameters values = parameters.copy();
                return cancellation -> {
                    maxRows = wantedRows;
                    return execute(statement, values, NO_TIMEOUT, cancellation, mode, null, 0);
                };
            });
        } finally {
            session.sentNotices().exit();
        }
    }

    /** See {@link MigrationHost#replay}. The running statement, if any, has been undone. */
    void replay(Runnable statements) {
        StatementContext outer = running;
        Phase outerPhase = phase;
        long outerRows = maxRows;
        boolean becameReadOnly = transaction.modes().becameReadOnly();
        running = null;
        undoNested = null;
        isReplaying = true;
        transaction.modes().restoreAccessMode(false);
        try {
            statements.run();
        } finally {
            running = outer;
            phase = outerPhase;
            maxRows = outerRows;
            isReplaying = false;
            transaction.modes().restoreAccessMode(becameReadOnly);
        }
    }

    boolean isReplaying() {
        return isReplaying;
    }

    private static Result export(ExportPlan plan, Result result, StatementContext context) {
        try (Rows rows = Objects.requireNonNull(result.rows())) {
            return Result.ofCount(plan.export(rows, context));
        }
    }

    /** Accepts a statement that no routine has sent, and returns its caller, such as EXECUTE, if it has one. */
    private @Nullable StatementContext admit(Cancellation cancellation) {
        session.requireOpen();
        cancellation.throwIfCancelled();
        if (running != null && transaction.hasImplicitTransaction()) {
            transaction.beginNested(running); // A listener or a COPY stream is using the connection.
        }
        return running;
    }

    private void cleanUpAfterFailure(StatementContext failed, SettingChanges.Snapshot settingsBefore, Pin pin) {
        if (!failed.isOutermost() || !transaction.commitsEachStatement()) {
            settings.changes().rollbackTo(settingsBefore);
        }
        release(Result.ofCount(0), failed, pin);
    }

    /** Detaches a statement from the session, and ends the auto-commit transaction of an outermost one. */
    private void leave(StatementContext context, Mode mode, boolean succeeded, boolean streamsToClient) {
        if (!mode.isCursor()) {
            // A cursor instead computes each row with the user and settings of its FETCH.
            context.freezeSession(streamsToClient ? session.services().freeze() : null);
        }
        if (!context.isOutermost()) {
            return;
        }
        Runnable undo = undoNested;
        phase = Phase.IDLE;
        undoNested = null;
        if (!statementCursors.isEmpty()) {
            statementCursors.forEach(session.objects()::closePortal);
            statementCursors.clear();
        }
        if (transaction.commitsAfterNested()) {
            session.transaction().rollBackUnit();
        } else if (!succeeded && undo != null) {
            undo.run();
        }
        if (transaction.commitsEachStatement()) {
            if (!endsAtSync) {
                transaction.activity().endTransaction(succeeded);
            }
            settings.changes().endTransaction(succeeded);
            transaction.locks().releaseTransactionLocksAfter(0);
        }
    }

    /** Releases the resources that a result does not need, and returns a result that releases the others. */
    private Result release(Result result, StatementContext context, Pin pin) {
        Rows rows = result.rows();
        if (rows == null || !rows.isStreaming()) {
            pin.close();
            context.setView(null);
        } else if (pin != Pin.NONE) {
            return holdUntilLastRow(rows, context, pin);
        }
        if (rows == null) {
            context.close();
            return result;
        }
        // Validating the plan has already opened every table snapshot that the rows will read.
        return context.holdsResources() ? Result.ofRows(new RowsWithCleanup(rows, context::close, true)) : result;
    }

    private Result holdUntilLastRow(Rows rows, StatementContext context, Pin pin) {
        context.memory().hold(pin);
        Rows pinned = new RowsWithCleanup(rows, context::close, true);
        // If older readers already retain too much heap, reading to the end releases the read snapshot.
        long retainedBytes = engine.database().stores().directory().retainedHeapBytes();
        return Result.ofRows(
                retainedBytes > engine.database().memory().limitBytes() ? session.materialize(pinned, 0) : pinned);
    }

    /** Stops a timer after the last row of a result, or now if there are no rows. */
    private static @Nullable Result closeAfter(@Nullable Result result, Cancellation.@Nullable Registration timer) {
        if (timer != null) {
            if (result != null && result.rows() != null) {
                return Result.ofRows(new RowsWithCleanup(result.rows(), timer::close, false));
            }
            timer.close();
        }
        return result;
    }

    /** Ends the transaction if an error requires it. A nested statement leaves that to the outermost one. */
    void afterError(TarnException error) {
        if (running == null && !isReplaying) {
            transaction.afterError(error);
        }
    }

    private static void requireParameters(DefaultPreparedSql prepared, Parameters parameters) {
        if (!prepared.planned().plan().needsParameters()
                || prepared.parsed().variables() != null
                || prepared.fixedParameters() != null) {
            return;
        }
        int expected = prepared.parameterTypes().size();
        if (parameters.count() != expected) {
            throw new TarnException(ErrorCode.PARAMETER_COUNT, "wrong number of parameters for prepared statement")
                    .withDetail("Expected " + expected + " parameters but got " + parameters.count() + ".");
        }
        for (int i = 0; i < expected; i++) {
            if (parameters.type(i) == null) {
                throw new TarnException(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + (i + 1));
            }
        }
    }

    /** Returns the shorter of the caller's timeout and {@code statement_timeout}, or 0 for none. */
    long limitNanos(long timeoutNanos) {
        if (timeoutNanos == NO_TIMEOUT) {
            return 0;
        }
        long setting = settings.timeoutNanos();
        return timeoutNanos == 0 || setting == 0 ? Math.max(timeoutNanos, setting) : Math.min(timeoutNanos, setting);
    }

    /** Returns whether the cached plan is valid and so cheap that scheduling a timeout is not worthwhile. */
    private boolean isInstant(DefaultPreparedSql prepared) {
        PlannedStatement planned = prepared.planned();
        return planned.plan() instanceof QueryPlan plan
                && plan.isPointLookup()
                && planned.guards().isEmpty()
                && !engine.database().isReplicated()
                && planned.isValidFor(transaction.views().view());
    }

    /**
     * Pins the runs that a statement and its result may read. A command or an ordinary write without a result reads
     * only in transactions, which have their own pins. A command must not hold disk space while it waits for a build or
     * a compaction.
     */
    private Pin pinFor(DefaultPreparedSql prepared, boolean online) {
        return prepared.kind() == StatementKind.COMMAND
                        || (!online
                                && prepared.planned().plan() instanceof TableModify modify
                                && modify.columns().isEmpty())
                ? Pin.NONE
                : engine.database().stores().pin();
    }

    /** Takes the steps that must precede the choice of a read snapshot, and returns the plan to dispatch on. */
    private StatementPlan beforeRun(
            DefaultPreparedSql prepared, StatementContext context, Mode mode, @Nullable SessionMigration migration) {
        StatementPlan plan = prepared.planned().executable();
        if (mode.isReadOnly() && (plan != prepared.planned().plan() || !(plan instanceof QueryPlan))) {
            throw notReadOnly(prepared);
        }
        if (engine.database().isReplicated() && context.view() == null && needsCurrentState(prepared, plan)) {
            transaction.views().awaitCurrent(context.cancellation());
        }
        if (context.view() == null && !(plan instanceof CommandPlan)) {
            transaction.relationLocks().awaitRevealedCommits(prepared, context.cancellation());
        }
        FixedParameters fixed = prepared.fixedParameters();
        if (fixed != null && !fixed.accepts(context.parameters())) {
            fixed.convert(preparer.planningView(prepared.parsed()).catalog(), context);
        }
        if (migration != null) {
            Statement statement = prepared.parsed().statement();
            migration.rules().beforeStatement(statement, context.isOutermost());
            if (statement instanceof DoBlock || statement instanceof CallProcedure) {
                transaction.beginNested(context); // The reads before its first DDL must belong to the transaction.
            }
            if (!mayBeStage(plan)) {
                migration.beforeOrdinary(prepared, context);
            }
        }
        return plan;
    }

    private static boolean mayBeStage(StatementPlan plan) {
        return plan instanceof TableModify || plan instanceof CreateTableAsPlan;
    }

    boolean isInRoutine() {
        return !activations.isEmpty();
    }

    /** Returns whether a running routine can act on the error or the row count of the running statement. */
    boolean dependsOnOutcome() {
        return subtransactions > 0
                || (!activations.isEmpty() && activations.peek().readsRowCount());
    }

    private Result write(DefaultPreparedSql prepared, StatementContext context, StatementBody<Result> body) {
        return inTransaction(prepared, false, prepared.sql(), context.cancellation(), body, Transaction::execute);
    }

    private static TarnException notReadOnly(DefaultPreparedSql prepared) {
        String name = prepared.parsed().statement() instanceof Query
                ? "a query that locks or changes rows"
                : StatementTable.name(prepared.parsed().statement()).replace(" 0", "");
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, name + " is not allowed in a non-volatile function");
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
                : engine.database().isLeader();
    }

    /** Chooses the read snapshot of a query and runs it. */
    private Result query(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        if (context.view() != null) {
            return query(prepared, context.view(), context, mode, limit);
        }
        transaction.relationLocks().awaitReadable(prepared.planned().sources(), context.cancellation());
        // The result of a query with side effects, or of a query in a DO block or volatile function, can be stored.
        if (calls > 0 || prepared.planned().executable() instanceof EagerQueryPlan) {
            return storableQuery(prepared, context, mode, limit);
        }
        return query(prepared, transaction.views().viewForQuery(context.cancellation()), context, mode, limit);
    }

    /** Runs a query whose result can be stored, which must first lock its sources. */
    private Result storableQuery(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        while (transaction.relationLocks().lockSources(prepared.planned().sources(), context.cancellation())) {
            preparer.revalidate(prepared, transaction.views().view(), context);
        }
        if (prepared.planned().executable() instanceof EagerQueryPlan
                && transaction.commitsEachStatement()
                && (transaction.modes().usesSnapshot() || settings.onlineDdl() != OnlineDdl.OFF)) {
            return transaction.withSnapshot(context.cancellation(), own -> query(prepared, own, context, mode, limit));
        }
        return query(prepared, transaction.views().viewForQuery(context.cancellation()), context, mode, limit);
    }

    private Result query(DefaultPreparedSql prepared, ReadView view, StatementContext context, Mode mode, long limit) {
        if (!(preparer.currentPlan(prepared, view, context) instanceof QueryPlan plan)) {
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
            return Result.ofRows(eager && !mode.isCursor() ? session.materialize(rows, limit) : rows);
        }
        if (mode.isCursor() && operators != null) {
            // A protocol cursor may precompute values that do not depend on the session.
            return Result.ofRows(PlanRows.followingSession(operators, plan.columns(), context.execution(view)));
        }
        return Result.ofRows(plan.open(view, context));
    }

    /** Returns the work of DML or of a query with a locking clause, which the transaction may restart. */
    private StatementBody<Result> writeBody(
            DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        if (mode.isReadOnly()) {
            throw notReadOnly(prepared);
        }
        int notices = session.sentNotices().position();
        return scope -> {
            beforeAttempt(notices);
            StatementPlan plan = lockedPlan(prepared, scope, context);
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

    /** Rewinds the notices to a position, and closes the cursors that earlier attempts of the statement have opened. */
    void beforeAttempt(int notices) {
        session.sentNotices().rewind(notices);
        if (session.objects().lastPortalNumber() != lastEarlierPortal) {
            session.objects().closePortalsAfter(lastEarlierPortal);
        }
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
            return session.materialize(rows, limit);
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

    private Result command(
            DefaultPreparedSql prepared, StatementContext context, @Nullable SessionMigration migration) {
        Statement statement = prepared.parsed().statement();
        if (outlastsStatement(statement)) {
            session.checks().requireUnrestricted("execute " + StatementTable.name(statement));
        }
        if (!context.isOutermost() && !(prepared.planned().plan() instanceof CallPlan)) {
            transaction.onSideEffect(false); // A restart of the caller would not undo a change to the session.
        }
        CommandPlan plan;
        try (Pin pin = engine.database().stores().pin()) {
            plan = (CommandPlan) preparer.currentPlan(prepared, preparer.planningView(prepared.parsed()), context);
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
            StatementJobs.runDml(job, online, prepared, context);
            return Result.ofCount(0);
        }
        if (job != null && plan instanceof DdlCommand ddl && context.isOutermost()) {
            transaction.current().migrations().executeJob(job, context.cancellation(), () -> {
                StatementJobs.requireSameObjects(job, prepared, context);
                ddl.runInJob(new CommandSession(session, prepared, context), job.tableId());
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
        return plan.execute(new CommandSession(session, prepared, context));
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
        session.sentNotices().enter();
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    if (writer != null) {
                        transaction.countEffect();
                        if (current.isReadOnlyNow()
                                || (isImplicit && transaction.modes().becameReadOnly())) {
                            requireWritable(current, writer);
                        }
                    }
                    R result = call.run(current, description, cancellation, body);
                    if (isImplicit && current.hasDeferredTriggers()) {
                        transaction.beginNested(currentContext()); // Their statements need an open transaction.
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
            session.sentNotices().exit();
            if (isImplicit) {
                transaction.endImplicit();
            }
        }
    }

    /** Rolls back the transaction of an auto-commit statement, and returns whether the statement may run again. */
    private boolean rollBackForRetry(Transaction failed, Throwable cause) {
        failed.rollback();
        if (cause instanceof BlockingRequiredException && transaction.commitsAfterNested()) {
            session.transaction().rollBackUnit(); // The blocking form starts with a new transaction.
        }
        return cause instanceof TarnException error
                && error.code() == ErrorCode.SCHEMA_CHANGED
                && !failed.isConflictPending()
                && !transaction.commitsAfterNested();
    }

    /** Runs an action that may call routines as a statement of the open transaction. */
    void runInternal(String description, Cancellation parent, Consumer<StatementScope> action) {
        runInternal(description, parent, new Parameters(0), action);
    }

    void runInternal(String description, Cancellation parent, Parameters parameters, Consumer<StatementScope> action) {
        // A routine can loop forever, even in a commit that is not a statement and so has no cancellation or timeout.
        Cancellation cancellation = session.newCancellation();
        long limitNanos = running == null ? limitNanos(0) : 0;
        StatementContext outer = running;
        Phase before = phase;
        StatementContext context = newContext(parameters, cancellation);
        context.enter(outer, false);
        running = context;
        phase = before == Phase.IDLE ? Phase.ATOMIC : before;
        try (Cancellation.Registration link = cancellation.follow(parent);
                Cancellation.Registration timer =
                        limitNanos == 0 ? null : engine.timer().schedule(cancellation, limitNanos)) {
            transaction.current().execute(description, cancellation, scope -> {
                context.setView(scope.view());
                action.accept(scope);
                return true;
            });
        } finally {
            running = outer;
            phase = before;
            context.close();
        }
    }

    /** Rejects a write in a read-only transaction, unless other sessions cannot see its changes. */
    private void requireWritable(Transaction current, DefaultPreparedSql prepared) {
        if (!prepared.planned().writesOnlyTemporaryTables()
                && !session.modes().ignoresAccessMode(prepared.parsed().statement())) {
            String command = prepared.planned().plan() instanceof LockingPlan
                    ? "SELECT with locks or changes"
                    : StatementTable.tag(prepared.parsed().statement()).replace("INSERT 0", "INSERT");
            throw new TarnException(
                            ErrorCode.READ_ONLY_TRANSACTION,
                            "cannot execute " + command + " in a read-only transaction")
                    .withHint("Use a read-write connection and a READ WRITE transaction.");
        }
        current.allowPrivateWrites();
    }

    /** Returns a writing statement's plan after locking its tables, which may restart it (rule S3). */
    StatementPlan lockedPlan(DefaultPreparedSql prepared, StatementScope scope, StatementContext context) {
        StatementPlan plan;
        try {
            plan = preparer.revalidate(prepared, scope.view(), context).executable();
        } catch (TarnException e) {
            TableDef target = StatementPreparer.targetOf(prepared.parsed(), scope::view, e);
            if (target != null) {
                scope.lockTarget(target, session.searchPath());
            }
            throw e;
        }
        Transaction current = Objects.requireNonNull(transaction.writing());
        if (current.isReadOnlyNow()) {
            requireWritable(current, prepared); // The new plan may have other targets.
        }
        // The plan may have newer domains than the rows that it copies, so the locks verify the view's definitions.
        PlannedStatement planned = prepared.planned();
        Catalog read = scope.view().catalog();
        boolean hasSources = !planned.sources().isEmpty();
        if (hasSources) {
            lockSources(planned, scope, true); // A migration drops a view before it alters the table.
        }
        List<TableDef> targets = planned.targets();
        for (int i = 0, count = targets.size(); i < count; i++) {
            TableDef target = targets.get(i);
            scope.lockTarget(
                    read == planned.catalog() ? target : Objects.requireNonNull(read.table(target.id())),
                    session.searchPath());
        }
        if (hasSources) {
            lockSources(planned, scope, false);
        }
        transaction.views().openDefinitions(planned, true, context.cancellation());
        context.setView(scope.view());
        ConcurrentDdl ddl = context.isOutermost() ? null : transaction.views().concurrentDdl(context);
        if (ddl != null) {
            requireCurrentArguments(context.parameters(), ddl);
        }
        return plan;
    }

    /** Throws SCHEMA_CHANGED if a nested statement has received a row of an outdated type. */
    private static void requireCurrentArguments(Parameters arguments, ConcurrentDdl ddl) {
        try {
            for (int i = 0; i < arguments.count(); i++) {
                ddl.requireCurrent(Objects.requireNonNullElse(arguments.type(i), SqlType.UNKNOWN), null);
            }
        } catch (TarnException e) {
            // A conflict would restart this statement with the same arguments.
            throw e.wrap(ErrorCode.SCHEMA_CHANGED, e.primaryMessage());
        }
    }

    /** Locks either the views or the tables that a plan reads. */
    private void lockSources(PlannedStatement planned, StatementScope scope, boolean views) {
        Catalog read = scope.view().catalog();
        for (int i = 0; i < planned.sources().size(); i++) {
            SchemaObject source = planned.sources().get(i);
            if ((source instanceof ViewDef) == views) {
                scope.lockSource(
                        read == planned.catalog() ? source : Objects.requireNonNull(read.object(source.id())),
                        session.searchPath());
            }
        }
    }

    /** Returns the context of the running statement, or one without parameter values outside a statement. */
    StatementContext currentContext() {
        return running != null ? running : newContext(new Parameters(0), Cancellation.never());
    }

    /** Runs a part of a statement in a context of its own, which has the current user and settings. */
    <T extends @Nullable Object> T inNewContext(
            StatementContext caller, Cancellation cancellation, Function<StatementContext, T> part) {
        StatementContext own = newContext(caller.parameters(), cancellation);
        own.enter(caller, false);
        own.setView(caller.view());
        try {
            return part.apply(own);
        } finally {
            own.close();
        }
    }

    StatementContext newContext(Parameters parameters, Cancellation cancellation) {
        StatementContext context = new StatementContext(host, parameters, cancellation, externalAccess());
        context.setStartCatalog(transaction.views().sharedCatalog());
        return context;
    }

    ExternalAccess access() {
        return access;
    }

    private ExternalAccess externalAccess() {
        if (!session.identity().isAdministrator()) {
            return ExternalAccess.NONE;
        }
        return transaction.modes().readOnly() ? readOnlyAccess : access;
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

    /** Returns the transaction for an effect of the running statement that is undone like a nested statement. */
    Transaction joinTransaction() {
        new Nested(currentContext()).joinTransaction();
        return transaction.current();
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
        long lastPortal = session.objects().lastPortalNumber();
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
            session.objects().closePortalsAfter(lastPortal);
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
            return joinAndRun(() -> engine.prepare(session, sql, caller.cancellation()), parameters, false, 0);
        }

        @Override
        public Result executeReadOnly(String sql, Parameters parameters) {
            return joinAndRun(() -> engine.prepare(session, sql, caller.cancellation()), parameters, true, 0);
        }

        @Override
        public PreparedSql prepare(String sql, Variables variables, @Nullable KeptLiterals literals) {
            DefaultPreparedSql prepared = preparer.prepare(
                    engine.parse(sql, session.searchPath(), variables, caller.cancellation()), caller.cancellation());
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
                    ? Result.ofRows(session.objects().asLoop(rows, prepared.planned()))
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
            return phase == Phase.NON_ATOMIC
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
                joinTransaction();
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
                return StatementExecutor.this.execute(prepared, values, NO_TIMEOUT, cancellation, mode, caller, limit);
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
                joinTransaction();
            }
            DefaultPreparedSql prepared = ((DefaultPreparedSql) query).forCursor(caller.cancellation());
            DefaultPortal portal = new DefaultPortal(
                    new DefaultNamedStatement(prepared), values, column -> false, session.newCancellation());
            String key = name == null || name.isEmpty() ? session.objects().newPortalName() : name;
            session.objects().add(key, portal, prepared.sql(), true);
            try (Cancellation.Registration link = portal.cancellation().follow(caller.cancellation())) {
                Result result = run(() -> prepared, values, new Mode(readOnly, true), 0, portal.cancellation());
                Rows rows = Objects.requireNonNull(result.rows());
                portal.start(rows, scroll ? session.newBuffer(rows.columns()) : null);
                if (!Objects.requireNonNull(prepared.parsed().variables())
                        .tables()
                        .isEmpty()) {
                    portal.buffer(rest -> session.materialize(rest, 0)); // Transition tables end with their trigger.
                }
            } catch (RuntimeException e) {
                session.objects().closePortal(key);
                throw e;
            }
            if (transaction.commitsEachStatement()) {
                statementCursors.add(key);
            }
            return key;
        }

        @Override
        public Cursor cursor(String name) {
            DefaultPortal portal = session.objects().portal(name);
            return new PortalCursor(session.objects(), name, portal, caller.cancellation(), () -> {
                if (!session.objects().isOpenedAfter(portal, lastEarlierPortal)) {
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
                joinTransaction();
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

        private void joinTransaction() {
            joins++;
            if (phase == Phase.IDLE && (caller.isInReadOnlyCall() || transaction.commitsEachStatement())) {
                // The query is streaming, so it could neither commit the changes nor undo them.
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "a query without volatile functions cannot run volatile statements");
            }
            transaction.beginNested(caller);
            // A writing statement undoes its nested statements itself.
            if (!transaction.current().isRunningStatement()
                    && undoNested == null
                    && phase != Phase.IDLE
                    && !transaction.commitsAfterNested()) {
                undoNested = undoPoint(false);
            }
        }
    }
}
