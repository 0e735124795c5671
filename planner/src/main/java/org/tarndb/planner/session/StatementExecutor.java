package org.tarndb.planner.session;

import java.io.Reader;
import java.io.Writer;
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
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.command.CallPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.txn.Database;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.statement.StackDepth;
import org.tarndb.txn.view.ReadView;

/**
 * The part of a session that runs prepared statements. It applies timeouts and auto-commit, and dispatches each
 * statement by the kind of its plan. Running statements form a stack of {@link StatementContext}s, of which only the
 * outermost ends the transaction. Not thread-safe.
 */
final class StatementExecutor {
    /** The timeout that also disables {@code statement_timeout}, for callers that apply it themselves. */
    static final long NO_TIMEOUT = -1;

    /** The maximum number of attempts for an auto-commit statement that conflicts with concurrent schema changes. */
    private static final int MAX_ATTEMPTS = 10;

    private enum Mode {
        NORMAL,
        /** A query whose locks and side effects occur only for the fetched rows. */
        CURSOR,
        /** A protocol cursor, which may precompute values that do not depend on the session. */
        PORTAL,
        /** A query that reads its caller's read snapshot. */
        READ_ONLY,
        READ_ONLY_CURSOR;

        boolean isCursor() {
            return this == CURSOR || this == PORTAL || this == READ_ONLY_CURSOR;
        }

        boolean isReadOnly() {
            return this == READ_ONLY || this == READ_ONLY_CURSOR;
        }
    }

    private final DefaultSession session;
    private final SqlEngine engine;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementPreparer preparer;
    private final ExternalAccess access;
    private final ExternalAccess readOnlyAccess;
    private final StatementContext.Host host;

    // The client's options for its next statements.
    long maxRows;

    @Nullable
    Reader copyInput;

    @Nullable
    Writer copyOutput;

    @Nullable
    BinaryCopyStream binaryCopy;

    /** Whether the client reports the end of each auto-commit statement, which can still fail while it sends rows. */
    boolean endsAtSync;

    /** The innermost running statement, or null. */
    private @Nullable StatementContext running;
    /** The client's running statement. It is null while the client fetches the rows of a streaming query. */
    private @Nullable StatementContext outermost;
    /** The number of running statements that a function or a DO block has started. */
    private int calls;

    /** The row limit of the nested statement that is about to run. */
    private long nestedMaxRows;

    private boolean autoCommitSuspended;

    /** Whether the outermost statement has started its transaction, so that a procedure may end it. */
    private boolean ownsTransaction;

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
                session.memory(),
                session::warn,
                transaction::onRowsRead,
                transaction.activity(),
                Nested::new);
    }

    Result execute(PreparedScript script, Parameters parameters, long timeoutNanos, Cancellation cancellation) {
        session.requireOpen();
        cancellation.throwIfCancelled();
        Cancellation timed = cancellation.newChild();
        try (Cancellation.Registration timer =
                timeoutNanos == 0 ? null : engine.timer().schedule(timed, timeoutNanos)) {
            return script.execute(session, parameters, timed);
        }
    }

    /**
     * Executes a client's statement, or the one that EXECUTE or a cursor stands for.
     *
     * @param onDemand whether locks and side effects occur only for the rows that are fetched
     */
    Result execute(
            DefaultPreparedSql prepared,
            Parameters parameters,
            long timeoutNanos,
            Cancellation cancellation,
            boolean onDemand) {
        session.requireOpen();
        cancellation.throwIfCancelled();
        Mode mode = !onDemand ? Mode.NORMAL : running == null ? Mode.PORTAL : Mode.CURSOR;
        if (running != null && transaction.hasImplicitTransaction()) {
            suspendAutoCommit(running); // A listener or a COPY stream is using the connection.
        }
        long thresholdNanos = running == null ? settings.slowStatementNanos() : -1;
        return thresholdNanos < 0
                ? execute(prepared, parameters, limitNanos(timeoutNanos), cancellation, running, mode)
                : SlowStatementLog.measure(
                        engine.database(),
                        prepared.sql(),
                        thresholdNanos,
                        () -> execute(prepared, parameters, limitNanos(timeoutNanos), cancellation, null, mode));
    }

    private Result execute(
            DefaultPreparedSql prepared,
            Parameters parameters,
            long limitNanos,
            Cancellation cancellation,
            @Nullable StatementContext caller,
            Mode mode) {
        Cancellation.Registration timer = null;
        Rows rows = null;
        try {
            prepared.followSearchPath(cancellation);
            requireParameters(prepared, parameters);
            if (limitNanos == 0 || isInstant(prepared)) {
                return executeInFrame(prepared, parameters, cancellation, caller, mode);
            }
            // The timer may fire late, when the caller is already reusing its cancellation for the next execution.
            Cancellation timed = cancellation.newChild();
            timer = engine.timer().schedule(timed, limitNanos);
            Result result = executeInFrame(prepared, parameters, timed, caller, mode);
            rows = result.rows();
            return rows == null ? result : Result.ofRows(new RowsWithCleanup(rows, timer::close, false));
        } catch (TarnException e) {
            afterError(e);
            throw session.identity().redact(e, prepared);
        } finally {
            if (timer != null && rows == null) {
                timer.close();
            }
        }
    }

    /** Ends the transaction if an error requires it. A nested statement leaves that to the outermost one. */
    void afterError(TarnException error) {
        if (running == null) {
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
                && planned.isValidFor(transaction.view());
    }

    private Result executeInFrame(
            DefaultPreparedSql statement,
            Parameters parameters,
            Cancellation cancellation,
            @Nullable StatementContext caller,
            Mode mode) {
        DefaultPreparedSql prepared =
                statement.accepts(parameters) ? statement : statement.forValues(parameters, cancellation);
        StatementContext context = newContext(prepared.planArguments(parameters), cancellation);
        context.enter(caller, mode.isReadOnly());
        if (caller == null) {
            context.setCopyStreams(copyInput, copyOutput, binaryCopy);
            ownsTransaction = transaction.isOwnedByNextStatement();
        }
        transaction.beforeStatement(context);
        SessionSettings.Snapshot settingsBefore = settings.snapshot();
        Pin pin = pinFor(prepared);
        StatementContext outer = running;
        Result result = null;
        try {
            running = context;
            outermost = caller == null ? context : outermost;
            Result completed =
                    export(run(prepared, context, mode), prepared.planned().plan(), context);
            if (caller == null && autoCommitSuspended) {
                autoCommitSuspended = false;
                session.endScript(true, cancellation);
            }
            result = completed;
        } finally {
            running = outer;
            if (!mode.isCursor()) {
                context.freezeSession(); // A cursor computes each row with the user and settings of its FETCH.
            }
            if (caller == null) {
                endOutermost(result != null);
            }
            if (result == null && (caller != null || !transaction.commitsEachStatement())) {
                settings.rollbackTo(settingsBefore);
            }
            if (result == null || result.rows() == null || !result.rows().isStreaming()) {
                pin.close();
                context.setView(null);
            }
            if (result == null || result.rows() == null) {
                context.close();
            }
        }
        Rows rows = result.rows();
        if (rows != null && pin != Pin.NONE && rows.isStreaming()) {
            context.memory().hold(pin);
            return Result.ofRows(limitRetainedMemtables(new RowsWithCleanup(rows, context::close, true)));
        }
        // Validating the plan has already opened every table snapshot that the rows will read.
        return rows != null && context.holdsResources()
                ? Result.ofRows(new RowsWithCleanup(rows, context::close, true))
                : result;
    }

    private void endOutermost(boolean succeeded) {
        Runnable undo = undoNested;
        outermost = null;
        undoNested = null;
        if (!statementCursors.isEmpty()) {
            statementCursors.forEach(session.objects()::closePortal);
            statementCursors.clear();
        }
        if (autoCommitSuspended) {
            autoCommitSuspended = false;
            session.endScript(false);
        } else if (!succeeded && undo != null) {
            undo.run();
        }
        if (transaction.commitsEachStatement()) {
            if (!endsAtSync) {
                transaction.activity().endTransaction(succeeded);
            }
            settings.endTransaction(succeeded);
            transaction.locks().releaseTransactionLocksAfter(0);
        }
    }

    /** Reads a result to its end, which releases its read snapshot, if older readers already retain too much heap. */
    private Rows limitRetainedMemtables(Rows rows) {
        Database database = engine.database();
        return database.stores().directory().retainedHeapBytes()
                        > database.memory().limitBytes()
                ? session.materialize(rows, 0)
                : rows;
    }

    /**
     * Pins the runs that a statement and its result may read. A command without a result reads only in
     * transactions, which have their own pins. It must not hold disk space while it waits for a build or a compaction.
     */
    private Pin pinFor(DefaultPreparedSql prepared) {
        return prepared.kind() == StatementKind.COMMAND
                ? Pin.NONE
                : engine.database().stores().pin();
    }

    /** Passes the rows of COPY TO to their destination. Returns the result of any other statement unchanged. */
    private static Result export(Result result, StatementPlan plan, StatementContext context) {
        if (!(plan instanceof ExportPlan export)) {
            return result;
        }
        try (Rows rows = Objects.requireNonNull(result.rows())) {
            return Result.ofCount(export.export(rows, context));
        }
    }

    private Result run(DefaultPreparedSql prepared, StatementContext context, Mode mode) {
        StatementPlan plan = prepared.planned().executable();
        boolean exports = plan != prepared.planned().plan();
        if (mode.isReadOnly() && (exports || !(plan instanceof QueryPlan))) {
            throw notReadOnly(prepared);
        }
        if (context.view() == null && needsCurrentState(prepared, plan)) {
            transaction.awaitCurrent(context.cancellation());
        }
        FixedParameters fixed = prepared.fixedParameters();
        if (fixed != null && !fixed.accepts(context.parameters())) {
            fixed.convert(preparer.planningView(prepared.parsed()).catalog(), context);
        }
        applyMigrationRules(prepared, context);
        long limit = exports ? 0 : context == outermost ? maxRows : nestedMaxRows;
        nestedMaxRows = 0;
        if (plan instanceof QueryPlan) {
            return query(prepared, context, mode, limit);
        }
        if (plan instanceof LockingPlan) {
            return lock(prepared, context, mode, limit);
        }
        return plan instanceof CommandPlan ? command(prepared, context) : write(prepared, context);
    }

    private void applyMigrationRules(DefaultPreparedSql prepared, StatementContext context) {
        MigrationRules rules = transaction.migrationRules();
        Statement statement = prepared.parsed().statement();
        rules.beforeStatement(statement, settings.onlineDdl(), context == outermost);
        if (settings.onlineDdl() != OnlineDdl.OFF
                && (statement instanceof DoBlock || statement instanceof CallProcedure)) {
            suspendAutoCommit(context); // The reads before its first DDL must belong to the transaction.
        }
        if (rules.appliesTo(prepared)) {
            try (Pin pin = engine.database().stores().pin()) {
                preparer.revalidate(prepared, transaction.view(), context);
                rules.openTables(prepared.planned(), context.cancellation());
            }
        }
    }

    private static TarnException notReadOnly(DefaultPreparedSql prepared) {
        String name = prepared.parsed().statement() instanceof Query
                ? "a query that locks or changes rows"
                : StatementTable.name(prepared.parsed().statement()).replace(" 0", "");
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, name + " is not allowed in a non-volatile function");
    }

    /** Includes the writes of a leader, because "no rows updated" is a read too. A follower rejects writes at once. */
    private boolean needsCurrentState(DefaultPreparedSql prepared, StatementPlan plan) {
        Database database = engine.database();
        if (!database.isReplicated()) {
            return false;
        }
        if (plan instanceof CallPlan) {
            return true;
        }
        if (plan instanceof CommandPlan) {
            return prepared.parsed().statement() instanceof Backup backup && backup.kind() == Backup.Kind.BACKUP_TO;
        }
        return plan instanceof QueryPlan
                ? prepared.parsed().readsReplicatedData()
                        || prepared.privileges().callsRoutines()
                : database.isLeader();
    }

    private Result query(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        ReadView view = context.view();
        // The result of a query with side effects, or of a query in a DO block or volatile function, can be stored.
        if (view == null && (calls > 0 || prepared.planned().executable() instanceof EagerQueryPlan)) {
            while (transaction.lockSources(prepared.planned().sources(), context.cancellation())) {
                preparer.revalidate(prepared, transaction.view(), context);
            }
        }
        if (view == null
                && prepared.planned().executable() instanceof EagerQueryPlan
                && transaction.commitsEachStatement()
                && (transaction.usesSnapshot() || settings.onlineDdl() != OnlineDdl.OFF)) {
            return transaction.withSnapshot(context.cancellation(), own -> query(prepared, own, context, mode, limit));
        }
        return query(
                prepared, view != null ? view : transaction.viewForQuery(context.cancellation()), context, mode, limit);
    }

    private Result query(DefaultPreparedSql prepared, ReadView view, StatementContext context, Mode mode, long limit) {
        if (!(preparer.currentPlan(prepared, view, context) instanceof QueryPlan plan)) {
            return lock(prepared, context, mode, limit); // A view has been replaced with one that locks rows.
        }
        context.cancellation().throwIfCancelled(); // The cancel may have arrived during planning.
        context.setView(view);
        RowTracker tracker = prepared.tracker();
        if (tracker != null) {
            tracker.setView(view, false);
        }
        boolean eager = plan instanceof EagerQueryPlan;
        Plan operators = plan.operators();
        if ((mode.isCursor() || limit > 0) && operators != null && (eager || calls > 0 || mode == Mode.CURSOR)) {
            Rows rows = PlanRows.onDemand(operators, plan.columns(), context.execution(view));
            return Result.ofRows(eager && !mode.isCursor() ? session.materialize(rows, limit) : rows);
        }
        if (mode == Mode.PORTAL && operators != null) {
            return Result.ofRows(PlanRows.followingSession(operators, plan.columns(), context.execution(view)));
        }
        return Result.ofRows(plan.open(view, context));
    }

    /**
     * Executes a query with a locking clause. It runs as a writing statement and then, like any query, waits until
     * the data that it read is confirmed.
     */
    private Result lock(DefaultPreparedSql prepared, StatementContext context, Mode mode, long limit) {
        if (mode.isReadOnly()) {
            throw notReadOnly(prepared);
        }
        Rows rows = write(prepared, context.cancellation(), scope -> {
            StatementPlan plan = lockedPlan(prepared, scope, context);
            RowTracker tracker = prepared.tracker();
            if (tracker != null) {
                tracker.setView(scope.view(), CursorKeys.locks(prepared.parsed().statement()));
            }
            Rows locked = plan instanceof LockingPlan locking
                    ? open(locking, prepared.sql(), scope, context, mode, limit)
                    : ((QueryPlan) plan).open(scope.view(), context);
            if (!transaction.commitsEachStatement()) {
                scope.awaitReadsConfirmed(); // A failed wait must still be able to undo the changes of a WITH clause.
            }
            return locked;
        });
        return Result.ofRows(rows);
    }

    /** Locks only the rows that the client reads, unless the query also writes. */
    private Rows open(
            LockingPlan plan, String sql, StatementScope scope, StatementContext context, Mode mode, long limit) {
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
                return current.resume(sql, scope, rows::next);
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }

    private Result write(DefaultPreparedSql prepared, StatementContext context) {
        return write(prepared, context.cancellation(), scope -> {
            DmlPlan plan = (DmlPlan) lockedPlan(prepared, scope, context);
            Result result = plan.run(scope, context);
            if (result.rows() != null && !transaction.commitsEachStatement()) {
                scope.awaitReadsConfirmed();
            }
            return result;
        });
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

    private Result command(DefaultPreparedSql prepared, StatementContext context) {
        if (outlastsStatement(prepared.parsed().statement())) {
            session.identity()
                    .requireUnrestricted(
                            "execute " + StatementTable.name(prepared.parsed().statement()));
        }
        if (context != outermost && !(prepared.planned().plan() instanceof CallPlan)) {
            transaction.onSideEffect(false); // A restart of the caller would not undo a change to the session.
        }
        CommandPlan plan;
        try (Pin pin = engine.database().stores().pin()) {
            plan = (CommandPlan) preparer.currentPlan(prepared, preparer.planningView(prepared.parsed()), context);
        }
        return plan.execute(new CommandSession(session, prepared, context));
    }

    private <R> R write(DefaultPreparedSql prepared, Cancellation cancellation, StatementBody<R> body) {
        StatementBody<R> attempt = session.sentNotices().withoutRepeats(body);
        return write(prepared, false, cancellation, current -> current.execute(prepared.sql(), cancellation, attempt));
    }

    /** Runs a writing statement like {@link #inTransaction}. */
    <R> R write(
            DefaultPreparedSql prepared, boolean alone, Cancellation cancellation, Function<Transaction, R> statement) {
        transaction.countEffect();
        session.sentNotices().enter();
        try {
            return inTransaction(alone, cancellation, current -> statement.apply(requireWritable(current, prepared)));
        } finally {
            session.sentNotices().exit();
        }
    }

    /** Runs a statement in the open transaction or, if {@code alone} or in auto-commit mode, in one of its own. */
    <R> R inTransaction(boolean alone, Cancellation cancellation, Function<Transaction, R> statement) {
        if (!alone && !transaction.commitsEachStatement()) {
            return statement.apply(transaction.current());
        }
        try {
            return runAndCommit(cancellation, statement);
        } finally {
            transaction.endStatement();
        }
    }

    private <R> R runAndCommit(Cancellation cancellation, Function<Transaction, R> statement) {
        Transaction implicit = transaction.beginForStatement();
        for (int attempt = 1; ; attempt++) {
            try {
                R result = statement.apply(implicit);
                if (implicit.hasDeferredTriggers()) {
                    suspendAutoCommit(currentContext()); // Their statements need an open transaction.
                }
                if (!autoCommitSuspended) {
                    transaction.commit(implicit, cancellation);
                }
                return result;
            } catch (TarnException e) {
                implicit.rollback();
                if (e.code() != ErrorCode.SCHEMA_CHANGED || attempt == MAX_ATTEMPTS || autoCommitSuspended) {
                    throw e;
                }
                implicit = transaction.beginRetry(implicit);
            } catch (RuntimeException | Error e) {
                implicit.rollback();
                throw e;
            }
        }
    }

    /** Fires the deferred triggers of the open transaction, as part of any running statement that commits it. */
    void fireDeferredTriggers(Cancellation commit) {
        // A trigger can loop forever, even in a commit that is not a statement and so has no cancellation or timeout.
        Cancellation cancellation = session.newCancellation();
        long limitNanos = running == null ? limitNanos(0) : 0;
        StatementContext outer = running;
        StatementContext first = outermost;
        StatementContext context = newContext(new Parameters(0), cancellation);
        context.enter(outer, false);
        running = context;
        outermost = first == null ? context : first;
        try (Cancellation.Registration link = cancellation.follow(commit);
                Cancellation.Registration timer =
                        limitNanos == 0 ? null : engine.timer().schedule(cancellation, limitNanos)) {
            transaction.current().execute("COMMIT", cancellation, scope -> {
                context.setView(scope.view());
                scope.fireDeferredTriggers();
                return true;
            });
        } finally {
            running = outer;
            outermost = first;
            context.close();
        }
    }

    private Transaction requireWritable(Transaction current, DefaultPreparedSql prepared) {
        if (!current.isReadOnly() && !transaction.becameReadOnly()) {
            return current;
        }
        if (!prepared.planned().writesOnlyTemporaryTables()
                && !session.ignoresAccessMode(prepared.parsed().statement())) {
            String command = prepared.planned().plan() instanceof LockingPlan
                    ? "SELECT with locks or changes"
                    : StatementTable.tag(prepared.parsed().statement()).replace("INSERT 0", "INSERT");
            throw new TarnException(
                            ErrorCode.READ_ONLY_TRANSACTION,
                            "cannot execute " + command + " in a read-only transaction")
                    .withHint("Use a read-write connection and a READ WRITE transaction.");
        }
        current.allowPrivateWrites();
        return current;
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
        requireWritable(transaction.running(), prepared); // The new plan may have other targets.
        // The plan may have newer domains than the rows that it copies, so the locks verify the view's definitions.
        Catalog read = scope.view().catalog();
        boolean isSame = read == prepared.planned().catalog();
        lockSources(prepared.planned(), scope, true); // A migration drops a view before it alters the table.
        List<TableDef> targets = prepared.planned().targets();
        for (int i = 0; i < targets.size(); i++) {
            TableDef target = targets.get(i);
            scope.lockTarget(isSame ? target : Objects.requireNonNull(read.table(target.id())), session.searchPath());
        }
        lockSources(prepared.planned(), scope, false);
        transaction.openDefinitions(prepared.planned(), true, context.cancellation());
        context.setView(scope.view());
        return plan;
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
        return new StatementContext(host, settings::info, parameters, cancellation, externalAccess());
    }

    ExternalAccess access() {
        return access;
    }

    private ExternalAccess externalAccess() {
        if (!session.identity().isAdministrator()) {
            return ExternalAccess.NONE;
        }
        return transaction.readOnly() ? readOnlyAccess : access;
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

    /** Leaves the commit to the outermost statement. */
    private void suspendAutoCommit(StatementContext caller) {
        if (transaction.commitsEachStatement()) {
            transaction.beginScriptInStatement();
            transaction.beforeStatement(caller);
            autoCommitSuspended = true;
        }
    }

    /** Returns an action that undoes the changes, locks, cursors and settings from now on. */
    private Runnable undoPoint() {
        Transaction current = transaction.current();
        Savepoint start = current.savepoint();
        int lockCount = transaction.locks().transactionLockCount();
        long lastPortal = session.objects().lastPortalNumber();
        SessionSettings.Snapshot settingsBefore = settings.snapshot();
        return () -> {
            if (current.isActive()) {
                current.rollbackTo(start);
                transaction.locks().releaseTransactionLocksAfter(lockCount);
                session.objects().closePortalsAfter(lastPortal);
                settings.rollbackTo(settingsBefore);
            }
        };
    }

    /** Returns an action like {@link #undoPoint} that fails if a volatile statement has run. */
    private Runnable readOnlyUndoPoint() {
        long joinsBefore = joins;
        long lastPortal = session.objects().lastPortalNumber();
        SessionSettings.Snapshot settingsBefore = settings.snapshot();
        return () -> {
            if (joins != joinsBefore) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "a non-volatile function cannot undo the statements of a volatile one");
            }
            session.objects().closePortalsAfter(lastPortal);
            settings.rollbackTo(settingsBefore);
        };
    }

    private final class Nested implements NestedStatements {
        private final StatementContext caller;

        Nested(StatementContext caller) {
            this.caller = caller;
        }

        @Override
        public Result execute(String sql, Parameters parameters) {
            return call(() -> engine.prepare(session, sql, caller.cancellation()), parameters, false, 0);
        }

        @Override
        public Result executeReadOnly(String sql, Parameters parameters) {
            return call(() -> engine.prepare(session, sql, caller.cancellation()), parameters, true, 0);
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
                suspendAutoCommit(caller);
                return call(() -> prepared, values, Mode.NORMAL, 0); // It must precede the start of the transaction.
            }
            Result result = call(() -> prepared, values, readOnly, maxRows);
            Rows rows = result.rows();
            return maxRows == ON_DEMAND && rows != null && prepared.isSelect()
                    ? Result.ofRows(session.objects().asLoop(rows, prepared.planned()))
                    : result;
        }

        @Override
        public @Nullable Object call(
                Routine routine,
                @Nullable Object[] arguments,
                @Nullable Consumer<@Nullable Object> rows,
                RoutineLanguage.@Nullable TriggerData trigger) {
            return session.routines().call(caller, routine, arguments, rows, trigger);
        }

        @Override
        public RoutineLanguage.@Nullable PendingRows open(
                Routine routine, @Nullable Object[] arguments, Consumer<@Nullable Object> rows) {
            return session.routines().open(caller, routine, arguments, rows);
        }

        @Override
        public boolean canEndTransaction() {
            return ownsTransaction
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
            suspendAutoCommit(caller);
            List.copyOf(activations).forEach(Activation::beforeTransactionEnd);
            IsolationLevel isolation = transaction.isolation();
            boolean readOnly = transaction.readOnly();
            int outerCalls = calls;
            calls = 0;
            undoNested = null;
            try {
                if (commit) {
                    session.routines().beforeCommit();
                    session.commit(caller.cancellation());
                } else {
                    session.rollback();
                }
            } finally {
                calls = outerCalls;
                transaction.recordStart();
            }
            if (chain) {
                transaction.setModes(isolation, readOnly);
            }
        }

        @Override
        public Catalog catalog() {
            return transaction.latestCatalog();
        }

        @Override
        public SessionInfo session() {
            return settings.info();
        }

        private Result call(Supplier<DefaultPreparedSql> statement, Parameters values, boolean readOnly, long maxRows) {
            boolean onDemand = maxRows == ON_DEMAND;
            long limit = onDemand ? 0 : maxRows;
            if (readOnly) {
                return call(statement, values, onDemand ? Mode.READ_ONLY_CURSOR : Mode.READ_ONLY, limit);
            }
            joinTransaction();
            return call(statement, values, onDemand ? Mode.CURSOR : Mode.NORMAL, limit);
        }

        private Result call(Supplier<DefaultPreparedSql> statement, Parameters values, Mode mode, long limit) {
            return call(statement, values, mode, limit, caller.cancellation());
        }

        private Result call(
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
                nestedMaxRows = limit;
                return StatementExecutor.this.execute(prepared, values, 0, cancellation, caller, mode);
            } catch (StackOverflowError e) {
                throw StackDepth.exceeded(); // A deep expression can need more than the checked reserve.
            } finally {
                nestedMaxRows = 0;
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
                Rows rows = Objects.requireNonNull(call(
                                () -> prepared,
                                values,
                                readOnly ? Mode.READ_ONLY_CURSOR : Mode.CURSOR,
                                0,
                                portal.cancellation())
                        .rows());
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
            return new PortalCursor(session.objects(), name, session.objects().portal(name), caller.cancellation());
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
            Runnable undo = readOnly ? readOnlyUndoPoint() : undoPoint();
            TarnException error;
            boolean becameReadOnly = transaction.becameReadOnly();
            subtransactions++;
            try {
                action.run();
                return;
            } catch (TarnException e) {
                error = e;
            } finally {
                subtransactions--;
                transaction.restoreAccessMode(becameReadOnly);
            }
            undo.run();
            handler.accept(error);
        }

        private void joinTransaction() {
            joins++;
            if (outermost == null && (caller.isInReadOnlyCall() || transaction.commitsEachStatement())) {
                // The query is streaming, so it could neither commit the changes nor undo them.
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "a query without volatile functions cannot run volatile statements");
            }
            suspendAutoCommit(caller);
            // A writing statement undoes its nested statements itself.
            if (!transaction.current().isRunningStatement()
                    && undoNested == null
                    && outermost != null
                    && !autoCommitSuspended) {
                undoNested = undoPoint();
            }
        }
    }
}
