package org.tarndb.planner.session;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.JobListener;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.NotificationListener;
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
import org.tarndb.planner.api.SlotSession;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionSummary;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.session.Savepoints.TransactionSavepoint;
import org.tarndb.planner.session.StatementExecutor.Mode;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.planner.settings.TransactionModes;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.job.RefreshJob;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.view.ReadView;

/**
 * The implementation of {@link Session}. It owns the parts of a session, and coordinates them when a transaction ends.
 */
public final class DefaultSession implements Session {
    /** The wait of {@link #catchUp} after a failure, which is short so that clients soon try another node. */
    private static final long CUT_OFF_WAIT_NANOS = 500_000_000;

    private final SqlEngine engine;
    private int processId;
    private volatile @Nullable Owner owner;
    private final FunctionServices services = new FunctionServices(this);
    private final Portals portals;
    private final NamedStatements statements;
    private final SessionTransaction transaction;
    /** The modes with which AND CHAIN started the current block, or null. */
    private @Nullable Modes inheritedModes;

    private final SessionSettings settings;
    private final StatementPreparer preparer;
    private final StatementExecutor executor;
    private final DefaultSessionCatalog functionCatalog;
    private final DefaultSessionSequences sequences;
    private final StatementStack stack;
    private final RoutineStatements nested;
    private final PlanValidator validator;
    private final PlanRunner runner;
    private final RowEvaluator rowEvaluator;
    private final SessionTriggers triggers;
    private final SessionIndexes indexes;

    private final SessionIdentity identity;
    private final AccessChecks checks;

    private final RoutineCalls routines;
    private final SentNotices sentNotices = new SentNotices(() -> transaction().onSideEffect(false));
    private final SessionMemory memory;
    private final RetainedMemory.Account retained;
    private final SessionNotifications notifications;

    private final List<String> startupWarnings;
    private final Runnable onClose;
    /** The parent of every statement's cancellation. Canceled when the session ends. */
    private final Cancellation sessionCancellation = new Cancellation();

    private volatile @Nullable SlotSession slots;
    private JobListener jobListener = JobListener.NONE;
    private Consumer<Notice> notices = notice -> {};

    /** The background job that this session exists for, or null. */
    private @Nullable RefreshJob job;

    private boolean closed;
    private volatile boolean clusterConsole;

    /** Whether the latest {@link #catchUp} has failed. */
    private volatile boolean isCutOff;

    DefaultSession(SqlEngine engine, ExternalAccess access, List<String> startupWarnings, Runnable onClose) {
        this.startupWarnings = startupWarnings;
        this.onClose = onClose;
        this.engine = engine;
        this.memory = engine.database().newSessionMemory();
        this.processId = engine.server().lastProcessId.incrementAndGet() & Integer.MAX_VALUE;
        this.notifications = new SessionNotifications(
                engine.database(), this::processId, () -> nested().joinTransaction(), sessionCancellation);
        this.retained = engine.server().retainedMemory.newAccount();
        this.portals = new Portals(retained, memory, engine.database().env().clock());
        this.statements = new NamedStatements(retained, engine.database().env().clock());
        this.transaction = new SessionTransaction(
                engine.database(),
                processId,
                retained,
                this::rowEvaluator,
                this::runDeferredWork,
                () -> afterTransaction(false),
                this::warn);
        this.settings = new SessionSettings(
                engine.database(),
                modes(),
                views()::latestCatalog,
                memory,
                retained,
                new SessionInfo("tarn", SearchPath.DEFAULT, definition().name(), ZoneId.systemDefault(), services),
                this::setAutoCommit);
        engine.server().parameters.forEach(settings::defineReadOnly);
        this.identity = settings.identity();
        this.functionCatalog = new DefaultSessionCatalog(engine, transaction, settings);
        this.checks = new AccessChecks(engine.database(), settings, views(), portals, functionCatalog);
        this.stack = new StatementStack(
                transaction, settings, portals, sentNotices, memory, access, caller -> nested().of(caller));
        this.sequences = new DefaultSessionSequences(transaction, settings, stack, this::migrationInUse);
        this.routines = new RoutineCalls(engine, transaction, settings, stack);
        this.triggers = new SessionTriggers(settings, stack, routines, checks);
        this.indexes = new SessionIndexes(transaction, settings, stack, triggers, routines);
        this.rowEvaluator = new SessionRowEvaluator(transaction, settings, stack, triggers, indexes);
        this.nested = new RoutineStatements(this);
        this.preparer = new StatementPreparer(engine, transaction, settings, stack, statements, portals);
        this.validator = new PlanValidator(transaction, settings, preparer, checks);
        this.runner = new PlanRunner(
                transaction,
                settings,
                stack,
                nested,
                validator,
                checks,
                sentNotices,
                memory,
                (prepared, context) -> new CommandSession(this, prepared, context));
        var statistics = new StatisticsRecorder(engine, identity, processId, () -> job != null);
        this.executor = new StatementExecutor(
                engine, runner, statistics, services, sessionCancellation, this::migrationInUse, this::commitUnit);
    }

    /** Returns an action that opens, on any thread, a session with the current users and settings of this one. */
    Supplier<DefaultSession> copyFor(RefreshJob background) {
        Map<String, SettingChanges.Saved> values = settings.inheritable();
        List<Long> users = identity.userIds();
        ExternalAccess access = stack.access();
        int id = processId;
        return () -> {
            DefaultSession copy = engine.openSession(access, List.of(), () -> {});
            copy.job = background;
            copy.processId = id;
            copy.settings.restore(values);
            copy.identity.assume(users);
            return copy;
        };
    }

    @Nullable
    RefreshJob job() {
        return job;
    }

    // Statements

    @Override
    public PreparedSql prepare(String sql, long timeoutNanos, Cancellation cancellation) {
        requireOpen();
        try {
            return preparer.prepare(sql, timeoutNanos, cancellation);
        } catch (TarnException e) {
            if (transaction.commitsEachStatement() && !nested.isNested()) {
                // PostgreSQL parses a statement within its transaction.
                transaction.activity().beginStatement(true);
                transaction.activity().endTransaction(false);
            }
            throw e;
        }
    }

    @Override
    public Result execute(PreparedSql statement, Parameters parameters, long timeoutNanos, Cancellation cancellation) {
        if (statement instanceof PreparedScript script) {
            requireOpen();
            return script.execute(this, engine.timer(), parameters, timeoutNanos, cancellation);
        }
        if (statement instanceof DefaultPreparedSql prepared && prepared.preparer() == preparer) {
            return executor.execute(prepared, parameters, timeoutNanos, cancellation, Mode.NORMAL, null, 0);
        }
        throw new IllegalArgumentException("the statement was prepared by another session");
    }

    StatementPreparer preparer() {
        return preparer;
    }

    StatementStack stack() {
        return stack;
    }

    RoutineStatements nested() {
        return nested;
    }

    PlanValidator validator() {
        return validator;
    }

    PlanRunner runner() {
        return runner;
    }

    private RowEvaluator rowEvaluator() {
        return rowEvaluator;
    }

    DefaultSessionCatalog functionCatalog() {
        return functionCatalog;
    }

    DefaultSessionSequences sequences() {
        return sequences;
    }

    StatementExecutor executor() {
        return executor;
    }

    @Override
    public void onFetchError(TarnException error) {
        if (inTransaction()) {
            stack.afterError(error);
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

    @Override
    public <E extends Exception> void runAsUnit(Unit<E> work, Cancellation cancellation) throws E {
        requireOpen();
        boolean joinsBlock = !autoCommit() || transaction.isInBlock();
        if (!transaction.beginUnit(SessionTransaction.CommitUnit.SCRIPT)) {
            work.run();
            return;
        }
        try {
            work.run();
            commitUnit(cancellation);
        } catch (Exception | Error e) {
            if (!joinsBlock && autoCommit() && transaction.isInBlock()) {
                // The block's COMMIT was skipped. Later statements would succeed, and be lost when the connection
                // closes.
                transaction.failBlock(
                        (e instanceof TarnException ? e : e.getCause()) instanceof TarnException error
                                ? error
                                : TarnException.internal("unexpected " + e));
            }
            transaction.rollBackUnit();
            throw e;
        }
    }

    /** Ends the commit unit, and commits unless the client controls the transaction. */
    void commitUnit(Cancellation cancellation) {
        if (transaction.endUnit()) {
            endTransaction(() -> transaction.commit(cancellation));
        }
    }

    @Override
    public void setMaxRows(long maxRows) {
        executor.maxRows = maxRows;
    }

    @Override
    public boolean catchUp() {
        Database database = engine.database();
        if (!database.isReplicated()) {
            return true;
        }
        for (long applied = -1; applied < database.confirmedVersion().csn(); ) {
            applied = database.confirmedVersion().csn();
            Cancellation cancellation = newCancellation();
            try (Cancellation.Registration timer =
                    isCutOff ? engine.timer().schedule(cancellation, CUT_OFF_WAIT_NANOS) : () -> {}) {
                database.awaitCurrent(cancellation);
                isCutOff = false;
                return true;
            } catch (TarnException e) {
                // A node that has applied commits meanwhile tries again.
            }
        }
        isCutOff = true;
        return false;
    }

    @Override
    public void restrictToClusterStatus() {
        login().markUnconfirmed();
    }

    @Override
    public ScramVerifier decoyVerifier(String name) {
        Database database = engine.database();
        return ScramVerifier.decoy(
                Identifier.truncate(name),
                database.backups().ownerId(),
                database.confirmedVersion().catalog().access().users().stream()
                        .map(user -> user.verifier() == null ? null : ScramVerifier.parse(user.verifier()))
                        .filter(Objects::nonNull)
                        .toList());
    }

    @Override
    public @Nullable ScramVerifier passwordVerifier(String name) {
        UserDef user = engine.database().confirmedVersion().catalog().access().user(Identifier.truncate(name));
        return user == null || user.verifier() == null ? null : ScramVerifier.parse(user.verifier());
    }

    @Override
    public void logIn(String user) {
        identity.logIn(Identifier.truncate(user));
        if (engine.database().isReplicated()) {
            login();
        }
    }

    SessionIndexes indexes() {
        return indexes;
    }

    RoutineCalls routines() {
        return routines;
    }

    SessionIdentity identity() {
        return identity;
    }

    @Override
    public void setJobListener(JobListener listener) {
        jobListener = listener;
    }

    @Override
    public void setNoticeListener(Consumer<Notice> listener) {
        notices = listener;
    }

    @Override
    public void setOwner(Owner owner) {
        this.owner = owner;
    }

    /** Describes this session, given its network connection if it has one. Thread-safe. */
    SessionSummary summarize(@Nullable ClientConnection connection) {
        Owner embedded = owner;
        String user = identity.authenticatedName();
        if (embedded == null) {
            boolean isIdle = connection != null && connection.activity().state().startsWith("idle");
            return new SessionSummary(user, settings.applicationName(), isIdle, null);
        }
        return new SessionSummary(user, settings.applicationName(), embedded.isIdle(), reason -> {
            stop(reason);
            embedded.terminate();
        });
    }

    @Override
    public void setNotificationListener(NotificationListener listener) {
        notifications.setListener(listener);
    }

    @Override
    public void awaitNotificationListener() {
        notifications.awaitListener();
        SlotSession used = slots;
        if (used != null) {
            used.awaitListeners();
        }
    }

    @Override
    public SlotSession slots() {
        SlotSession used = slots;
        if (used == null) {
            used = new SlotSession(
                    engine.database(),
                    processId,
                    () -> identity.authorizer(),
                    name -> new NameResolver(
                                    engine.database().confirmedVersion().catalog(), searchPath())
                            .requireRelation(NameResolver.parse(name)),
                    () -> transaction.open() != null && transaction.open().hasWrittenRows(),
                    transaction.locks().owner(),
                    sessionCancellation);
            slots = used;
        }
        return used;
    }

    @Override
    public SessionNotifications notifications() {
        return notifications;
    }

    @Override
    public void setCopyInput(@Nullable Reader input) {
        stack.copyStreams.input = input;
    }

    @Override
    public void setCopyInputStream(@Nullable InputStream input) {
        stack.copyStreams.inputBytes = input;
    }

    @Override
    public void setCopyOutputStream(@Nullable OutputStream output) {
        stack.copyStreams.outputBytes = output;
    }

    @Override
    public void setCopyOutput(@Nullable Writer output) {
        stack.copyStreams.output = output;
    }

    void warn(ErrorCode code, String message) {
        notice(new Notice(Notice.Severity.WARNING, code.sqlState(), message, null, null));
    }

    void notice(Notice notice) {
        if (!stack.isReplaying() && isSent(notice) && sentNotices.add(notice)) {
            notices.accept(notice);
        }
    }

    /** Sends a notice that belongs to no attempt of a statement. */
    void send(Notice notice) {
        if (isSent(notice)) {
            notices.accept(notice);
        }
    }

    private boolean isSent(Notice notice) {
        return notice.severity().isSent(Objects.requireNonNull(settings.get("client_min_messages")));
    }

    SentNotices sentNotices() {
        return sentNotices;
    }

    JobListener jobListener() {
        return jobListener;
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
        commit(Cancellation.never());
    }

    @Override
    public long commitCount() {
        return transaction.commitCount();
    }

    void commit(Cancellation cancellation) {
        requireOpen();
        endTransaction(() -> transaction.commit(cancellation));
    }

    /** Runs COMMIT or ROLLBACK. With {@code chain}, then starts a transaction that has the same modes. */
    void endTransaction(String command, boolean chain, Runnable end) {
        if (!chain) {
            end.run();
            return;
        }
        if (transaction.autoCommit() && !transaction.isInBlock()) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_TRANSACTION, command + " AND CHAIN can only be used in transaction blocks");
        }
        // As in PostgreSQL, an error undoes the modes that the block set, but not those that it inherited.
        Modes modes = transaction.isAborted()
                ? inheritedModes
                : new Modes(
                        transaction.modes().isolation(),
                        transaction.modes().readOnly(),
                        transaction.modes().durability(),
                        settings.get(SessionSettings.DEFERRABLE));
        end.run();
        transaction.begin(null, null);
        inheritedModes = modes;
        if (modes != null) {
            transaction.modes().setModes(modes.isolation, modes.readOnly);
            transaction.modes().setNextDurability(modes.durability);
            settings.changes().setInTransaction(SessionSettings.DEFERRABLE, modes.deferrable, false);
        }
    }

    private record Modes(
            IsolationLevel isolation,
            boolean readOnly,
            Durability durability,
            @Nullable String deferrable) {}

    private void endTransaction(Runnable commit) {
        nested.requireNotNested();
        boolean committed = false;
        try {
            commit.run();
            committed = true;
        } catch (TarnException e) {
            throw checks.redact(e, null);
        } finally {
            afterTransaction(committed);
        }
    }

    /** Fires the deferred triggers and completes the cursors WITH HOLD. Either can create more of the other. */
    private void runDeferredWork(Cancellation cancellation) {
        do {
            if (transaction.hasDeferredTriggers()) {
                executor.runInternal("COMMIT", cancellation, StatementScope::fireDeferredTriggers);
            }
        } while (portals.bufferHeldCursors(cancellation));
    }

    private void afterTransaction(boolean committed) {
        inheritedModes = null;
        transaction.activity().endTransaction(committed);
        portals.endTransaction(committed);
        settings.changes().endTransaction(committed);
    }

    @Override
    public void rollback() {
        requireOpen();
        nested.requireNotNested();
        transaction.rollback();
        afterTransaction(false);
    }

    @Override
    public SessionSavepoint setSavepoint(@Nullable String name) {
        requireOpen();
        nested.requireNotNested();
        SessionMigration migration = migrationInUse();
        TransactionSavepoint savepoint =
                transaction.savepoints().set(name, settings.changes().snapshot(), portals.lastPortalNumber());
        if (migration != null) {
            migration.afterSavepoint(savepoint.id());
        }
        return savepoint;
    }

    @Override
    public void rollbackTo(SessionSavepoint savepoint) {
        requireOpen();
        transaction.savepoints().rollbackTo(savepoint);
        TransactionSavepoint target = (TransactionSavepoint) savepoint;
        portals.closePortalsAfter(target.lastPortalNumber());
        settings.changes().rollbackTo(target.settings());
    }

    @Override
    public void release(SessionSavepoint savepoint) {
        requireOpen();
        transaction.savepoints().release(savepoint);
    }

    @Override
    public boolean readOnly() {
        return transaction.modes().readOnly();
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        requireOpen();
        modes().setReadOnlyConnection(readOnly);
    }

    /** Returns the session's support for migrations, which the first call creates. */
    SessionMigration migration() {
        SessionMigration migration = transaction.migration();
        if (migration == null) {
            migration = new SessionMigration(new MigrationAdapter(this));
            transaction.setMigration(migration);
        }
        return migration;
    }

    /** Returns {@link #migration} if {@code online_ddl} applies to the current transaction, and otherwise null. */
    @Nullable
    SessionMigration migrationInUse() {
        SessionMigration migration = settings.onlineDdl() == OnlineDdl.OFF ? transaction.migration() : migration();
        return migration != null && migration.isInUse() ? migration : null;
    }

    /** See {@link SessionMigration#beforeEffect}. */
    void beforeEffect(boolean isLasting) {
        SessionMigration migration = migrationInUse();
        if (migration != null) {
            migration.beforeEffect(isLasting, stack.currentContext().cancellation());
        }
    }

    public TransactionModes modes() {
        return transaction.modes();
    }

    SessionReadViews views() {
        return transaction.views();
    }

    RetainedMemory.Account retained() {
        return retained;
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
    public TextStyle style() {
        return settings.info().style();
    }

    @Override
    public ZoneId zone() {
        return settings.info().zone();
    }

    /** Returns the newest committed entry of the session's database. */
    DatabaseDef definition() {
        return engine.database().confirmedVersion().catalog().access().database();
    }

    /** Applies a default whose author has the necessary privileges. Only the right to assume a role is checked. */
    public void applyTrustedDefault(String name, String value, String source) {
        identity.runAs(UserDef.BUILT_IN, () -> {
            settings.setDefault(name, value, source);
            return null;
        });
    }

    /** Applies the settings of ALTER DATABASE and ALTER ROLE to a new session. */
    public void applyDatabaseSettings() {
        Map<String, String> defaults = new TreeMap<>(definition().settings());
        UserDef user = Objects.requireNonNullElse(
                transaction
                        .views()
                        .latestCatalog()
                        .access()
                        .user(identity.sessionUser().id()),
                identity.sessionUser());
        Map<String, String> ofUser = user.settingsIn(0);
        Map<String, String> ofBoth = user.settingsIn(definition().oid());
        defaults.putAll(ofUser);
        defaults.putAll(ofBoth);
        for (String name : defaults.keySet()) {
            try {
                applyTrustedDefault(
                        name,
                        defaults.get(name),
                        ofBoth.containsKey(name) ? "database user" : ofUser.containsKey(name) ? "user" : "database");
            } catch (TarnException e) {
                services.warn(
                        e.primaryMessage()); // An error would keep everyone from connecting to correct the setting.
            }
        }
    }

    @Override
    public @Nullable String schema() {
        return searchPath().currentSchema(transaction.views().latestCatalog());
    }

    SearchPath searchPath() {
        return settings.searchPath();
    }

    AccessChecks checks() {
        return checks;
    }

    /** Returns the login, which from now on is checked before each statement. */
    public SessionLogin login() {
        if (executor.login == null) {
            executor.login = new SessionLogin(engine, identity, views(), sessionCancellation);
        }
        return executor.login;
    }

    SessionTriggers triggers() {
        return triggers;
    }

    public SessionSettings settings() {
        return settings;
    }

    @Override
    public void setSchema(String schema) {
        requireOpen();
        if (!Catalog.isSystemSchema(schema)) {
            new NameResolver(catalog(), searchPath()).requireSchema(schema);
        }
        set("search_path", Identifiers.quote(schema));
    }

    @Override
    public @Nullable String setting(String name) {
        return settings.get(name);
    }

    @Override
    public void set(String name, @Nullable String value) {
        requireOpen();
        String before = settings.get(name);
        settings.set(name, value);
        SessionMigration migration = transaction.migration();
        if (migration != null) {
            migration.afterSet(() -> settings.set(name, value), () -> settings.set(name, before));
        }
    }

    @Override
    public SqlType typeWithOid(long oid) {
        PgType type = engine().systemViews().describe(view().catalog()).type(oid);
        return type == null ? SqlType.UNKNOWN : type.type();
    }

    @Override
    public String typeName(SqlType type) {
        Catalog catalog = transaction.views().latestCatalog();
        SchemaObject element =
                type.kind() == TypeKind.ARRAY ? catalog.containerOf(TypeOids.objectIdOf(TypeOids.of(type))) : null;
        return element == null
                ? type.shortName()
                : catalog.arrayTypeOf(new ObjectName(
                                element.name().schema(), type.element().shortName()))
                        .name();
    }

    /** Returns the {@link #view} once a cluster node has caught up as it does for a query. */
    private ReadView currentView() {
        requireOpen();
        if (engine.database().isReplicated()) {
            transaction.views().awaitCurrent(newCancellation());
        }
        return transaction.views().view();
    }

    @Override
    public List<FunctionInfo> functions() {
        Catalog catalog = currentView().catalog();
        Stream<FunctionInfo> stored = catalog.objects(RoutineDef.class).stream()
                .filter(routine -> searchPath().canAccess(routine.name().schema()))
                .map(routine -> FunctionInfo.of(routine, catalog));
        return Stream.of(
                        BuiltinFunctions.REGISTRY.describe().stream(),
                        catalog.extensions().stream()
                                .flatMap(extension -> AvailableExtension.describe(extension).stream()),
                        stored)
                .flatMap(functions -> functions)
                .toList();
    }

    @Override
    public List<FunctionInfo> routines(String name) {
        Catalog catalog = currentView().catalog();
        List<String> parts = Identifiers.split(name, '.');
        return parts == null || parts.isEmpty()
                ? List.of()
                : PgRoutines.visible(parts, searchPath(), catalog).stream()
                        .map(routine -> FunctionInfo.of(routine, catalog))
                        .toList();
    }

    @Override
    public Set<String> reservedWords() {
        return Identifiers.keywords(true);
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
        return transaction.views().view();
    }

    int processId() {
        return processId;
    }

    FunctionServices services() {
        return services;
    }

    NamedStatements statements() {
        return statements;
    }

    Portals portals() {
        return portals;
    }

    /** Returns the cluster to administer. The session then survives a step-down, which it may be about to cause. */
    Cluster administerCluster() {
        modes().requireWritableConnection("administer the cluster");
        clusterConsole = true;
        return engine.database().cluster();
    }

    boolean isClusterConsole() {
        return clusterConsole;
    }

    public SqlEngine engine() {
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
                for (int attempt = 1; !tryRelease(attempt); ) {
                    attempt++;
                }
            } finally {
                onClose.run();
            }
        }
    }

    private boolean tryRelease(int attempt) {
        try {
            stop();
            engine.removeSession(this);
            statements.close();
            portals.close();
            settings.releaseMemory();
            memory.close();
            transaction.rollback();
            transaction.activity().endTransaction(false);
            transaction.locks().releaseSessionLocks();
            SlotSession used = slots;
            if (used != null) {
                used.close();
            }
            settings.dropTemporarySchema();
            return true;
        } catch (OutOfMemoryError e) {
            HeapReserve.releaseOrThrow(e, attempt);
            return false;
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
