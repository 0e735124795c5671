package org.tarndb.planner.session;

import java.io.Reader;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.IndexBuildListener;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.RowBuffer;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.ScrollableRows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.api.TableInfo;
import org.tarndb.planner.constraint.SessionRowEvaluator;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.UntypedPlan;
import org.tarndb.planner.session.SessionTransaction.TransactionSavepoint;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.view.ReadView;

/**
 * The implementation of {@link Session}. Dispatches each statement by the kind of its plan and applies auto-commit and
 * timeouts.
 */
public final class DefaultSession implements Session {
    /** The maximum number of attempts for an auto-commit statement that conflicts with concurrent schema changes. */
    private static final int MAX_ATTEMPTS = 10;

    /** The timeout that also disables {@code statement_timeout}, for callers that apply it themselves. */
    static final long NO_TIMEOUT = -1;

    private final SqlEngine engine;
    private final int processId;
    private final FunctionServices services = new FunctionServices(this);
    private final SessionObjects objects;
    private final SessionTransaction transaction;
    private final SessionSettings settings;

    private final SessionIdentity identity = new SessionIdentity(this);

    private final SessionMemory memory;

    private final List<String> startupWarnings;
    private final Runnable onClose;
    private final ExternalAccess access;
    private final ExternalAccess readOnlyAccess;

    /** The parent of every statement's cancellation. Canceled when the session ends. */
    private final Cancellation sessionCancellation = new Cancellation();

    private IndexBuildListener buildListener = progress -> {};
    private Consumer<String> warnings = message -> {};
    private @Nullable Reader copyInput;
    private @Nullable Writer copyOutput;
    private @Nullable BinaryCopyStream binaryCopy;

    /** Whether the application, rather than a statement, made the session read-only. */
    private boolean readOnlyConnection;

    private long maxRows;

    private @Nullable StatementContext running;
    /** Whether a cursor is opening a query, whose locks and side effects then occur only for the fetched rows. */
    private boolean fetchesOnDemand;

    private boolean closed;
    private volatile boolean clusterConsole;

    DefaultSession(SqlEngine engine, ExternalAccess access, List<String> startupWarnings, Runnable onClose) {
        this.access = access;
        this.readOnlyAccess = access.asReadOnly();
        this.startupWarnings = startupWarnings;
        this.onClose = onClose;
        this.engine = engine;
        this.memory = engine.database().newSessionMemory();
        this.processId = engine.nextProcessId();
        RetainedMemory.Account retained = engine.retainedMemory().newAccount();
        this.objects = new SessionObjects(retained);
        this.transaction = new SessionTransaction(
                engine.database(),
                retained,
                new SessionRowEvaluator(engine.checks(), this::currentContext),
                () -> afterTransaction(false));
        this.settings = new SessionSettings(
                this,
                retained,
                new SessionInfo("tarn", SearchPath.DEFAULT, Catalog.SQL_NAME, ZoneId.systemDefault(), services));
    }

    // Statements

    @Override
    public PreparedSql prepare(String sql, long timeoutNanos, Cancellation cancellation) {
        requireOpen();
        cancellation.throwIfCancelled();

        PreparedScript script = PreparedScript.of(sql);
        if (script != null) {
            return script;
        }
        long limitNanos = limitNanos(timeoutNanos);
        if (limitNanos == 0) {
            return engine.prepare(this, sql, cancellation);
        }
        Cancellation timed = cancellation.newChild();
        try (Cancellation.Registration timer = engine.timer().schedule(timed, limitNanos)) {
            return engine.prepare(this, sql, timed);
        }
    }

    /** Prepares a statement with a plan for its own literals. */
    DefaultPreparedSql prepareCustom(String sql, Cancellation cancellation) {
        return prepare(engine.parse(sql, searchPath(), cancellation), cancellation);
    }

    /** Plans a statement. An error does not affect the transaction. */
    PlannedStatement plan(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return planOnLocalState(parsed, cancellation);
        } catch (TarnException e) {
            transaction.awaitDependencies(cancellation); // The error may rest on DDL that is about to roll back.
            // The statement may be valid for the definition that a running migration is about to commit.
            TableDef target = targetOf(parsed, transaction::view, e);
            if (target != null && transaction.awaitDdl(target, cancellation)) {
                return plan(parsed, cancellation);
            }
            if (!engine.database().isReplicated() || !parsed.readsReplicatedData()) {
                throw e;
            }
            // The statement may use an object whose creation has not reached this node yet.
            transaction.awaitCurrent(cancellation);
            return planOnLocalState(parsed, cancellation);
        }
    }

    /** Returns the table that a statement writes to, if another definition of it could avoid a planning error. */
    private static @Nullable TableDef targetOf(ParsedStatement parsed, Supplier<ReadView> view, TarnException error) {
        Statement body = parsed.statement() instanceof WithStatement with ? with.body() : parsed.statement();
        QualifiedName name = body instanceof DmlStatement dml ? dml.table() : null;
        return name != null
                        && name.parts().size() <= 2
                        && error.code().sqlState().matches("(22|42)...")
                        && error.code() != ErrorCode.INSUFFICIENT_PRIVILEGE
                        && new NameResolver(view.get().catalog(), parsed.path()).find(name) instanceof TableDef table
                ? table
                : null;
    }

    private PlannedStatement planOnLocalState(ParsedStatement parsed, Cancellation cancellation) {
        StatementContext context = context(new Parameters(0), cancellation);
        try (Pin pin = engine.database().stores().pin()) {
            return engine.plan(this, parsed, planningView(parsed), context);
        } finally {
            context.close();
        }
    }

    /** Keeps COMMIT and ROLLBACK runnable if the transaction's catalog changes conflict with another commit. */
    ReadView planningView(ParsedStatement parsed) {
        return parsed.statement() instanceof Commit || parsed.statement() instanceof Rollback
                ? engine.database().confirmed()
                : transaction.view();
    }

    /** Returns whether a plan is valid for the next statement. */
    boolean canUse(PlannedStatement planned) {
        StatementContext context = context(new Parameters(0), Cancellation.never());
        try {
            return planned.isValidFor(transaction.view());
        } catch (TarnException e) {
            transaction.afterError(e);
            throw e;
        } finally {
            context.close();
        }
    }

    DefaultPreparedSql prepare(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return new DefaultPreparedSql(this, parsed, plan(parsed, cancellation));
        } catch (TarnException e) {
            transaction.afterError(e);
            return new DefaultPreparedSql(
                    this,
                    parsed,
                    PlannedStatement.of(
                            UntypedPlan.orThrow(parsed, e),
                            Map.of(),
                            transaction.view(),
                            List.of(),
                            RequiredPrivileges.NONE));
        }
    }

    /** Returns the context of the running statement, or one without parameter values outside a statement. */
    private StatementContext currentContext() {
        return running != null ? running : context(new Parameters(0), Cancellation.never());
    }

    @Override
    public Result execute(PreparedSql statement, Parameters parameters, long timeoutNanos, Cancellation cancellation) {
        requireOpen();
        cancellation.throwIfCancelled();
        if (statement instanceof PreparedScript script) {
            return executeScript(script, parameters, timeoutNanos, cancellation);
        }
        DefaultPreparedSql prepared = requireOwned(statement);
        long thresholdNanos = settings.slowStatementNanos();
        return thresholdNanos < 0
                ? executeSingle(prepared, parameters, timeoutNanos, cancellation)
                : SlowStatementLog.measure(
                        engine.database(),
                        prepared.sql(),
                        thresholdNanos,
                        () -> executeSingle(prepared, parameters, timeoutNanos, cancellation));
    }

    private Result executeSingle(
            DefaultPreparedSql prepared, Parameters parameters, long timeoutNanos, Cancellation cancellation) {
        try {

            prepared.followSearchPath(cancellation);
            requireParameters(prepared, parameters);
            long limitNanos = limitNanos(timeoutNanos);
            return limitNanos == 0 || isInstant(prepared)
                    ? execute(prepared, parameters, cancellation)
                    : executeTimed(prepared, parameters, cancellation, limitNanos);
        } catch (TarnException e) {
            transaction.afterError(e);
            throw identity.redact(e, prepared);
        }
    }

    private Result executeScript(
            PreparedScript script, Parameters parameters, long timeoutNanos, Cancellation cancellation) {
        Cancellation timed = cancellation.newChild();
        try (Cancellation.Registration timer =
                timeoutNanos == 0 ? null : engine.timer().schedule(timed, timeoutNanos)) {
            return script.execute(this, parameters, timed);
        }
    }

    @Override
    public ScrollableRows materialize(Rows source, long maxRows) {
        return ResultBuffer.copyOf(source, maxRows, memory);
    }

    @Override
    public RowBuffer newBuffer(List<ResultColumn> columns) {
        return ResultBuffer.inSession(columns, memory);
    }

    SessionMemory memory() {
        return memory;
    }

    /** Ends the implicit transaction of a script, unless the client controls the transaction. */
    void endScript(boolean succeeded) {
        transaction.endScript();
        if (!transaction.commitsEachStatement()) {
            return;
        }
        if (succeeded) {
            endTransaction(transaction::commit);
        } else {
            transaction.rollback();
            afterTransaction(false);
        }
    }

    /** Returns the shorter of the caller's timeout and {@code statement_timeout}, or 0 for none. */
    private long limitNanos(long timeoutNanos) {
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
                && !engine.database().isReplicated()
                && planned.isValidFor(transaction.view());
    }

    /**
     * Executes a statement with a timeout. The timer gets a nested cancellation because it may fire late, when the
     * caller is already reusing its own cancellation for the next execution.
     */
    private Result executeTimed(
            DefaultPreparedSql prepared, Parameters parameters, Cancellation cancellation, long limitNanos) {
        Cancellation timed = cancellation.newChild();
        Cancellation.Registration timer = engine.timer().schedule(timed, limitNanos);
        Rows rows = null;
        try {
            Result result = execute(prepared, parameters, timed);
            rows = result.rows();
            return rows == null ? result : Result.ofRows(new RowsWithCleanup(rows, timer::close, false));
        } finally {
            if (rows == null) {
                timer.close();
            }
        }
    }

    private Result execute(DefaultPreparedSql statement, Parameters parameters, Cancellation cancellation) {
        DefaultPreparedSql prepared =
                statement.accepts(parameters) ? statement : statement.forValues(parameters, cancellation);
        StatementContext context = context(prepared.planArguments(parameters), cancellation);
        context.setCopyStreams(copyInput, copyOutput, binaryCopy);
        transaction.beforeStatement(context);
        SessionSettings.Snapshot settingsBefore = settings.snapshot();
        Pin pin = pinFor(prepared);
        Result result = null;
        try {
            running = context;
            result = export(run(prepared, context), prepared.planned().plan(), context);
        } finally {
            running = null;
            if (transaction.commitsEachStatement()) {
                settings.endTransaction(result != null);
                transaction.locks().releaseTransactionLocksAfter(0);
            } else if (result == null) {
                settings.rollbackTo(settingsBefore);
            }
            if (result == null || result.rows() == null || !result.rows().isStreaming()) {
                pin.close();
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

    /** Reads a result to its end, which releases its read snapshot, if older readers already retain too much heap. */
    private Rows limitRetainedMemtables(Rows rows) {
        Database database = engine.database();
        return database.stores().directory().retainedHeapBytes()
                        > database.memory().limitBytes()
                ? materialize(rows, 0)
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

    private Result run(DefaultPreparedSql prepared, StatementContext context) {
        StatementPlan plan = prepared.planned().executable();
        if (plan instanceof CommandPlan || plan != prepared.planned().plan()) {
            maxRows = 0; // The client's row limit does not apply to a nested query, such as that of COPY TO.
        }
        if (needsCurrentState(prepared, plan)) {
            transaction.awaitCurrent(context.cancellation());
        }
        if (plan instanceof QueryPlan) {
            return query(prepared, context);
        }
        if (plan instanceof LockingPlan) {
            return lock(prepared, context);
        }
        return plan instanceof CommandPlan ? command(prepared, context) : write(prepared, context);
    }

    /** Includes the writes of a leader, because "no rows updated" is a read too. A follower rejects writes at once. */
    private boolean needsCurrentState(DefaultPreparedSql prepared, StatementPlan plan) {
        Database database = engine.database();
        if (!database.isReplicated()) {
            return false;
        }
        if (plan instanceof CommandPlan) {
            return prepared.parsed().statement() instanceof Backup backup && backup.kind() == Backup.Kind.BACKUP_TO;
        }
        return plan instanceof QueryPlan ? prepared.parsed().readsReplicatedData() : database.isLeader();
    }

    private Result query(DefaultPreparedSql prepared, StatementContext context) {
        ReadView view = transaction.viewForQuery(context.cancellation());
        if (!(currentPlan(prepared, view, context) instanceof QueryPlan plan)) {
            return lock(prepared, context); // A view has been replaced with one that locks rows.
        }
        context.cancellation().throwIfCancelled(); // The cancel may have arrived during planning.
        if (plan instanceof EagerQueryPlan eager && (fetchesOnDemand || maxRows > 0)) {
            Rows rows = eager.openLazily(view, context);
            return Result.ofRows(fetchesOnDemand ? rows : materialize(rows, maxRows));
        }
        return Result.ofRows(plan.open(view, context));
    }

    /**
     * Executes a query with a locking clause. It runs as a writing statement and then, like any query, waits until
     * the data that it read is confirmed.
     */
    private Result lock(DefaultPreparedSql prepared, StatementContext context) {
        Rows rows = run(prepared.sql(), context.cancellation(), scope -> {
            StatementPlan plan = lockedPlan(prepared, scope, context);
            Rows locked = plan instanceof LockingPlan locking
                    ? open(locking, prepared.sql(), scope, context)
                    : ((QueryPlan) plan).open(scope.view(), context);
            if (!transaction.commitsEachStatement()) {
                scope.awaitReadsConfirmed(); // A failed wait must still be able to undo the changes of a WITH clause.
            }
            return locked;
        });
        return Result.ofRows(rows);
    }

    /** Locks only the rows that the client reads, unless the query also writes. */
    private Rows open(LockingPlan plan, String sql, StatementScope scope, StatementContext context) {
        if ((!fetchesOnDemand && maxRows == 0) || plan.writes()) {
            return plan.open(scope, context);
        }
        Rows rows = new PlanRows(plan.operators(), plan.columns(), context.execution(scope));
        if (!fetchesOnDemand) {
            return materialize(rows, maxRows);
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

    @Override
    public void setMaxRows(long maxRows) {
        this.maxRows = maxRows;
    }

    private Result write(DefaultPreparedSql prepared, StatementContext context) {
        return run(prepared.sql(), context.cancellation(), scope -> {
            DmlPlan plan = (DmlPlan) lockedPlan(prepared, scope, context);
            Result result = plan.run(scope, context);
            if (result.rows() != null && !transaction.commitsEachStatement()) {
                scope.awaitReadsConfirmed();
            }
            return result;
        });
    }

    private Result command(DefaultPreparedSql prepared, StatementContext context) {
        CommandPlan plan;
        try (Pin pin = engine.database().stores().pin()) {
            plan = (CommandPlan) currentPlan(prepared, planningView(prepared.parsed()), context);
        }
        return plan.execute(new CommandSession(this, prepared, context));
    }

    /** Runs a writing statement in the open transaction or, in auto-commit mode, in its own transaction. */
    <R> R run(String sql, Cancellation cancellation, StatementBody<R> body) {
        if (!transaction.commitsEachStatement()) {
            Transaction current = transaction.current();
            requireWritable(current);
            return current.execute(sql, cancellation, body);
        }
        try {
            return runAndCommit(sql, cancellation, body);
        } finally {
            transaction.endStatement();
        }
    }

    private <R> R runAndCommit(String sql, Cancellation cancellation, StatementBody<R> body) {
        Transaction implicit = transaction.beginForStatement();
        for (int attempt = 1; ; attempt++) {
            try {
                requireWritable(implicit);
                R result = implicit.execute(sql, cancellation, body);
                transaction.commit(implicit);
                return result;
            } catch (TarnException e) {
                implicit.rollback();
                if (e.code() != ErrorCode.SCHEMA_CHANGED || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                implicit = transaction.beginRetry(implicit);
            } catch (RuntimeException | Error e) {
                implicit.rollback();
                throw e;
            }
        }
    }

    private static void requireWritable(Transaction current) {
        if (current.isReadOnly()) {
            throw new TarnException(
                            ErrorCode.READ_ONLY_TRANSACTION, "cannot modify or lock data in a read-only transaction")
                    .withHint("Use a read-write connection and a READ WRITE transaction.");
        }
    }

    /** Returns a writing statement's plan after locking its target tables, which may restart it (rule S3). */
    StatementPlan lockedPlan(DefaultPreparedSql prepared, StatementScope scope, StatementContext context) {
        StatementPlan plan;
        try {
            plan = currentPlan(prepared, scope.view(), context);
        } catch (TarnException e) {
            TableDef target = targetOf(prepared.parsed(), scope::view, e);
            if (target != null) {
                scope.lockTarget(target, searchPath());
            }
            throw e;
        }
        List<TableDef> targets = prepared.planned().targets();
        for (int i = 0; i < targets.size(); i++) {
            scope.lockTarget(targets.get(i), searchPath());
        }
        return plan;
    }

    /** Returns a plan that is valid for the view, replanning the statement if necessary. */
    private StatementPlan currentPlan(DefaultPreparedSql prepared, ReadView view, StatementContext context) {
        PlannedStatement planned = prepared.planned();
        if (!planned.isValidFor(view, context) || prepared.parsed().statement() instanceof SessionStatement) {
            ParsedStatement parsed = prepared.parsedForReplanning(context.cancellation());
            planned = engine.plan(this, parsed, view, context);
            prepared.setPlanned(parsed, planned);
        }
        identity.authorize(prepared.parsed().statement(), view);
        identity.authorize(planned.privileges());
        return planned.executable();
    }

    private StatementContext context(Parameters parameters, Cancellation cancellation) {
        return new StatementContext(
                engine.database(), memory, settings.info(), parameters, cancellation, warnings, externalAccess());
    }

    private ExternalAccess externalAccess() {
        if (!identity.isAdministrator()) {
            return ExternalAccess.NONE;
        }
        return readOnly() ? readOnlyAccess : access;
    }

    @Override
    public @Nullable ScramVerifier passwordVerifier(String name) {
        UserDef user = engine.database().confirmedVersion().catalog().access().user(Identifier.truncate(name));
        return user == null || user.verifier() == null ? null : ScramVerifier.parse(user.verifier());
    }

    @Override
    public void logIn(String user) {
        identity.logIn(Identifier.truncate(user));
    }

    SessionIdentity identity() {
        return identity;
    }

    private DefaultPreparedSql requireOwned(PreparedSql statement) {
        if (statement instanceof DefaultPreparedSql prepared && prepared.session() == this) {
            return prepared;
        }
        throw new IllegalArgumentException("the statement was prepared by another session");
    }

    private static void requireParameters(DefaultPreparedSql prepared, Parameters parameters) {
        if (!prepared.planned().plan().needsParameters()) {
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

    @Override
    public void setBuildListener(IndexBuildListener listener) {
        buildListener = listener;
    }

    @Override
    public void setWarningListener(Consumer<String> listener) {
        warnings = listener;
    }

    @Override
    public void setCopyInput(@Nullable Reader input) {
        copyInput = input;
    }

    @Override
    public void setCopyOutput(@Nullable Writer output) {
        copyOutput = output;
    }

    void setFetchesOnDemand(boolean onDemand) {
        fetchesOnDemand = onDemand;
    }

    void setBinaryCopy(@Nullable BinaryCopyStream stream) {
        binaryCopy = stream;
    }

    void warn(String message) {
        warnings.accept(message);
    }

    IndexBuildListener buildListener() {
        return buildListener;
    }

    @Override
    public Cancellation newCancellation() {
        return sessionCancellation.newChild();
    }

    // Transactions

    @Override
    public boolean autoCommit() {
        return transaction.autoCommit();
    }

    @Override
    public void setAutoCommit(boolean autoCommit) {
        requireOpen();
        if (autoCommit != autoCommit()) {
            endTransaction(() -> transaction.setAutoCommit(autoCommit));
        }
    }

    @Override
    public boolean inTransaction() {
        return transaction.isOpen();
    }

    @Override
    public void commit() {
        requireOpen();
        endTransaction(transaction::commit);
    }

    private void endTransaction(Runnable commit) {
        boolean committed = false;
        try {
            bufferHeldCursors();
            commit.run();
            committed = true;
        } catch (TarnException e) {
            throw identity.redact(e, null);
        } finally {
            afterTransaction(committed);
        }
    }

    /** Completes the queries of cursors that outlive the transaction. An error in one rolls the transaction back. */
    private void bufferHeldCursors() {
        try {
            if (!transaction.hasFailed()) {
                objects.bufferHeldCursors(rows -> materialize(rows, 0));
            }
        } catch (RuntimeException | Error e) {
            transaction.rollback();
            throw e;
        }
    }

    private void afterTransaction(boolean committed) {
        objects.endTransaction(committed);
        settings.endTransaction(committed);
    }

    @Override
    public void rollback() {
        requireOpen();
        transaction.rollback();
        afterTransaction(false);
    }

    @Override
    public SessionSavepoint setSavepoint(@Nullable String name) {
        requireOpen();
        return transaction.setSavepoint(name, settings.snapshot(), objects.lastPortalNumber());
    }

    @Override
    public void rollbackTo(SessionSavepoint savepoint) {
        requireOpen();
        transaction.rollbackTo(savepoint);
        TransactionSavepoint target = (TransactionSavepoint) savepoint;
        objects.closePortalsAfter(target.lastPortalNumber());
        settings.rollbackTo(target.settings());
    }

    @Override
    public void release(SessionSavepoint savepoint) {
        requireOpen();
        transaction.release(savepoint);
    }

    IsolationLevel isolation() {
        return transaction.isolation();
    }

    void setIsolation(IsolationLevel isolation) {
        requireOpen();
        transaction.setSessionIsolation(isolation);
    }

    @Override
    public boolean readOnly() {
        return transaction.readOnly();
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        requireOpen();
        transaction.requireNotStarted("transaction read-write mode");
        transaction.setSessionReadOnly(readOnly);
        if (transaction.isInBlock()) {
            transaction.setNext(null, readOnly);
        }
        readOnlyConnection = readOnly;
    }

    /** Executes SET TRANSACTION, which has no effect outside a transaction. A null argument keeps that mode. */
    void setTransactionModes(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
        requireAccessMode(readOnly);
        if (!transaction.commitsEachStatement()) {
            transaction.setNext(isolation, readOnly);
        } else if (isolation != null || readOnly != null) {
            warn("SET TRANSACTION can only be used in transaction blocks");
        }
    }

    /** Sets the default access mode on behalf of a statement. Null restores the mode of the connection. */
    void setAccessMode(@Nullable Boolean readOnly) {
        requireAccessMode(readOnly);
        transaction.setSessionReadOnly(readOnly == null ? readOnlyConnection : readOnly);
    }

    /**
     * Throws READ_ONLY_TRANSACTION if SQL requests write access on a connection that the application made read-only.
     */
    void requireAccessMode(@Nullable Boolean readOnly) {
        if (readOnlyConnection && Boolean.FALSE.equals(readOnly)) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION,
                    "cannot set transaction read-write mode on a read-only connection");
        }
    }

    SessionTransaction transaction() {
        return transaction;
    }

    // Settings and metadata

    @Override
    public String databaseName() {
        return engine.database().name();
    }

    @Override
    public ZoneId zone() {
        return settings.info().zone();
    }

    @Override
    public @Nullable String schema() {
        return searchPath().currentSchema(transaction.latestCatalog());
    }

    SearchPath searchPath() {
        return settings.info().searchPath();
    }

    SessionSettings settings() {
        return settings;
    }

    @Override
    public void setSchema(String schema) {
        requireOpen();
        if (!Catalog.isSystemSchema(schema)) {
            new NameResolver(catalog(), searchPath()).requireSchema(schema);
        }
        settings.set("search_path", Identifiers.quote(schema));
    }

    @Override
    public @Nullable String setting(String name) {
        return settings.get(name);
    }

    @Override
    public void set(String name, @Nullable String value) {
        requireOpen();
        settings.set(name, value);
    }

    @Override
    public List<String> schemas() {
        Set<String> names = new TreeSet<>(catalog().schemas());
        names.removeIf(name -> !searchPath().canAccess(name));
        names.add(TableInfo.SYSTEM_SCHEMA);
        return List.copyOf(names);
    }

    @Override
    public List<TableInfo> tables(BiPredicate<String, String> filter) {
        ReadView view = view();
        return view.catalog().objects().stream()
                .filter(object -> object.kind() != ObjectKind.TYPE
                        && searchPath().canAccess(object.name().schema()))
                .filter(table -> filter.test(table.name().schema(), table.name().name()))
                .map(table -> TableDescriptions.describe(view, table))
                .toList();
    }

    @Override
    public List<FunctionInfo> functions() {
        return BuiltinFunctions.REGISTRY.describe();
    }

    @Override
    public Set<String> reservedWords() {
        return Identifiers.reservedWords();
    }

    @Override
    public List<TableInfo> systemViews() {
        return TableDescriptions.describeSystemViews(this);
    }

    @Override
    public List<String> startupWarnings() {
        return startupWarnings;
    }

    Catalog catalog() {
        return view().catalog();
    }

    /** Returns the data and catalog that the next query would read. */
    public ReadView view() {
        requireOpen();
        return transaction.view();
    }

    int processId() {
        return processId;
    }

    FunctionServices services() {
        return services;
    }

    SessionObjects objects() {
        return objects;
    }

    /** Returns the cluster to administer. The session then survives a step-down, which it may be about to cause. */
    Cluster administerCluster() {
        clusterConsole = true;
        return engine.database().cluster();
    }

    boolean isClusterConsole() {
        return clusterConsole;
    }

    SqlEngine engine() {
        return engine;
    }

    // Closing

    @Override
    public boolean isOpen() {
        return !sessionCancellation.isCancelled();
    }

    void requireOpen() {
        sessionCancellation.throwIfCancelled();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            try {
                stop();
                engine.removeSession(this);
                objects.close();
                settings.releaseMemory();
                memory.close();
                transaction.rollback();
                transaction.locks().releaseSessionLocks();

                settings.dropTemporarySchema();
            } finally {
                onClose.run();
            }
        }
    }

    @Override
    public void stop() {
        stop(new TarnException(ErrorCode.CONNECTION_CLOSED, "connection is closed"));
    }

    /**
     * Fails running and future statements with {@code reason}, unless the session is already stopped. The open
     * transaction is rolled back later, when the session or the database closes. Thread-safe.
     */
    void stop(TarnException reason) {
        sessionCancellation.cancel(reason);
    }
}
