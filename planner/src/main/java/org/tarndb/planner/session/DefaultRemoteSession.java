package org.tarndb.planner.session;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Portal;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.portal.DefaultPortal;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.session.SessionTransaction.CommitUnit;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.activity.Counter;
import org.tarndb.txn.activity.DatabaseActivity;
import org.tarndb.txn.snapshot.PublicationStatus.State;

/** The implementation of {@link RemoteSession}. */
public final class DefaultRemoteSession implements RemoteSession, ClientConnection {

    private static final int MAX_SHOWN_QUERY_LENGTH = 1024;

    private final DefaultSession session;
    private final SessionTransaction transaction;
    private final Portals portals;
    private final UserDef user;
    private final DatabaseDef database;
    private final InetSocketAddress client;
    private final InetSocketAddress server;
    private final Clock clock;
    private final Instant connected;
    private final DatabaseActivity counters;
    private final LongSupplier idleTimeoutNanos;
    private final LongSupplier idleInTransactionTimeoutNanos;
    private Cancellation.@Nullable Registration timer;
    /** The time up to which {@link #countTime} has accounted. */
    private Instant countedUntil;

    // The state that other sessions read
    private volatile @Nullable Cancellation running;
    private volatile State lastState = State.IDLE;
    private volatile String query = "";
    private volatile @Nullable Instant transactionStart;
    private volatile @Nullable Instant queryStart;
    private volatile Instant idleStart;
    private volatile @Nullable SSLSession tls;

    /** Whether a cancel request has arrived since the session was last idle. It also cancels later steps. */
    private volatile boolean cancelRequested;

    /** The objects that the transaction's most recently parsed statement reads. */
    private List<SchemaObject> lastSources = List.of();

    private DefaultRemoteSession(DefaultSession session, InetSocketAddress client, InetSocketAddress server) {
        this.session = session;
        this.transaction = session.transaction();
        this.portals = session.portals();
        this.user = session.identity().sessionUser();
        this.database = session.definition();
        this.client = client;
        this.server = server;
        this.clock = session.engine().database().env().clock();
        this.connected = clock.now();
        this.idleStart = connected;
        this.countedUntil = connected;
        this.counters = session.engine().database().activity();
        counters.add(Counter.SESSIONS, 1);
        session.executor().endsAtSync = true;
        this.idleTimeoutNanos = session.settings().defineDuration("idle_session_timeout");
        this.idleInTransactionTimeoutNanos = session.settings().defineDuration("idle_in_transaction_session_timeout");
    }

    /** Makes a session a client connection, which other sessions can see and terminate. */
    public static DefaultRemoteSession attach(
            DefaultSession session,
            InetSocketAddress client,
            InetSocketAddress server,
            Consumer<TarnException> onTerminate) {
        Cancellation end = session.newCancellation();
        end.onCancel(() -> onTerminate.accept(Objects.requireNonNull(end.reason())));
        DefaultRemoteSession remote = new DefaultRemoteSession(session, client, server);
        session.applyDatabaseSettings();
        session.engine().server().connections.put(remote.processId(), remote);
        int limit = remote.database.connectionLimit();
        if (limit >= 0
                && !remote.user.administrator()
                && session.engine().server().connectionsTo(remote.database).size() > limit) {
            TarnException error = new TarnException(
                    ErrorCode.TOO_MANY_CONNECTIONS,
                    "too many connections for database \"" + remote.database.name() + "\"");
            session.stop(error);
            throw error;
        }
        return remote;
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public int processId() {
        return session.processId();
    }

    @Override
    public void setDefault(String name, String value) {
        session.settings().setDefault(name, value, "client");
    }

    @Override
    public int settingsVersion() {
        return session.settings().version();
    }

    @Override
    public long senderTimeoutNanos() {
        return session.settings().durationNanos("wal_sender_timeout");
    }

    @Override
    public long idleTimeoutNanos() {
        return (transaction.isInBlock() ? idleInTransactionTimeoutNanos : idleTimeoutNanos).getAsLong();
    }

    @Override
    public Cancellation beginMemoryWait() {
        return start("<waiting for memory>", session.newCancellation());
    }

    @Override
    public Cancellation beginCommand(String text) {
        return start(text, session.newCancellation(), 0);
    }

    @Override
    public List<StatementText> split(String sql) {
        int semicolon = sql.indexOf(';');
        String stripped = sql.stripLeading();
        if (stripped.isEmpty()) {
            return List.of();
        }
        if (Character.isLetter(stripped.charAt(0))
                && (semicolon < 0 || sql.substring(semicolon + 1).isBlank())) {
            return List.of(new StatementText(sql, 0));
        }
        return ScriptSplitter.split(sql).stream()
                .map(statement ->
                        new StatementText(statement.text(), statement.start().offset()))
                .toList();
    }

    @Override
    public NamedStatement parse(String name, String sql, int[] parameterOids, Admission admission) {
        while (true) {
            try {
                return admission.run(
                        () -> transaction.relationLocks().withoutDdlWaits(() -> parse(name, sql, parameterOids)));
            } catch (RelationLocks.DdlPendingException e) {
                transaction.relationLocks().awaitDdl(e.table, Objects.requireNonNull(running));
            }
        }
    }

    @Override
    public NamedStatement parse(String name, String sql, int[] parameterOids) {
        if (name.isEmpty()) {
            session.statements().closeStatement(name);
        }
        int count = split(sql).size();
        if (count > 1) {
            throw new TarnException(
                    ErrorCode.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
        }
        List<ColumnDef> types = new ArrayList<>(parameterOids.length);
        for (int oid : parameterOids) {
            types.add(declaredType(oid));
        }
        DefaultNamedStatement statement = count == 0
                ? new DefaultNamedStatement(session.executor(), null, new FixedParameters(session.preparer(), types))
                : prepare(sql, types);
        while (awaitsNewParameterTypes(statement)) {
            statement = prepare(sql, types);
        }
        DefaultPreparedSql prepared = statement.prepared();
        // The unnamed statement normally runs at once, so it keeps the shared plan.
        if (prepared != null && !name.isEmpty()) {
            prepared.fixLiterals(Objects.requireNonNull(running));
        } else if (prepared != null) {
            prepared.resultTypeMayChange = statement.copyFormat() == null;
            prepared.watchInference();
        }
        if (prepared != null) {
            requireDescribedTypes(prepared.planned());
        }
        session.statements().add(name, statement, sql, false);
        return statement;
    }

    /**
     * Rejects a binary COPY if its table has changed since the preceding statement of the transaction was parsed. Drivers
     * describe a query to learn the types, and rely on the lock that PostgreSQL takes for it.
     */
    private void requireDescribedTypes(PlannedStatement planned) {
        List<SchemaObject> earlier = lastSources;
        lastSources = planned.sources();
        if (!(planned.plan() instanceof DmlPlan copy) || copy.binaryInput().isEmpty() || !transaction.isInBlock()) {
            return;
        }
        for (SchemaObject source : earlier) {
            if (source.name().equals(copy.table().name())) {
                for (ColumnDef old : source.columns()) {
                    copy.table().columns().stream()
                            .filter(column -> column.name().equals(old.name()))
                            .forEach(column -> DefaultPreparedSql.requireSameEncoding(old.type(), column.type()));
                }
            }
        }
    }

    /** Waits for DDL on the tables of a write, because the parameter types that are inferred from them cannot change. */
    private boolean awaitsNewParameterTypes(DefaultNamedStatement statement) {
        DefaultPreparedSql prepared = statement.prepared();
        Cancellation cancellation = running;
        return prepared != null
                && cancellation != null
                && !prepared.parameterTypes().isEmpty()
                && !prepared.planned().targets().isEmpty()
                && Stream.concat(prepared.planned().targets().stream(), prepared.planned().sources().stream())
                        .anyMatch(used -> used instanceof TableDef table
                                && transaction.relationLocks().awaitDdl(table, cancellation));
    }

    private DefaultNamedStatement prepare(String sql, List<ColumnDef> types) {
        Cancellation cancellation = start(sql, session.newCancellation());
        // Only a statement without parameters can share a generic plan, which infers types by looser rules.
        if (types.isEmpty() && sql.indexOf('$') < 0 && !transaction.hasFailed()) {
            DefaultPreparedSql prepared = session.preparer().prepare(sql, cancellation);
            return new DefaultNamedStatement(session.executor(), prepared.fixTypes(cancellation));
        }
        ParsedStatement parsed = session.engine().parse(sql, session.searchPath(), cancellation);
        transaction.requireRunnable(parsed.statement());
        return new DefaultNamedStatement(
                session.executor(),
                DefaultPreparedSql.withFixedTypes(session.preparer(), parsed, new ArrayList<>(types), cancellation));
    }

    /** Returns the declaration of a parameter, whose type is UNKNOWN if it must be inferred. */
    private ColumnDef declaredType(int oid) {
        SqlType builtIn = oid == 0 ? SqlType.UNKNOWN : oid < TypeOids.FIRST_USER_OID ? TypeOids.builtin(oid) : null;
        if (builtIn != null) {
            return ParameterTypes.declaration(builtIn);
        }
        PgType found =
                session.engine().systemViews().describe(session.catalog()).type(oid);
        if (found != null && found.definition() instanceof DomainDef domain) {
            return ParameterTypes.declaration(found.type())
                    .withDomain(new DomainDef.Use(domain, found.element() != null));
        }
        if (oid > 0 && oid < TypeOids.FIRST_USER_OID) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "parameter type with OID " + oid + " is not supported");
        }
        return found == null ? ParameterTypes.UNKNOWN : ParameterTypes.declaration(found.type());
    }

    @Override
    public NamedStatement statement(String name) {
        DefaultNamedStatement statement = session.statements().statement(name);
        transaction.requireRunnable(statement.syntax());
        DefaultPreparedSql prepared = statement.prepared();
        FixedParameters fixed = prepared == null ? null : prepared.fixedParameters();
        if (fixed != null && fixed.hasUserTypes() && session.engine().database().isReplicated()) {
            // The caller decodes the arguments with the current definitions of their types.
            transaction.views().awaitCurrent(start(statement.sql(), session.newCancellation()));
        }
        if (prepared != null && prepared.isStale()) {
            PlannedStatement earlier = prepared.planned();
            prepared.replan(start(prepared.sql(), session.newCancellation()));
            // The new plan is already stored, so the client's retry does not fail again.
            DefaultPreparedSql.requireSameEncoding(earlier, prepared.planned());
        }
        return statement;
    }

    @Override
    public void closeStatement(String name) {
        session.statements().closeStatement(name);
    }

    @Override
    public Portal bind(String name, NamedStatement statement, Parameters parameters, IntPredicate binaryColumns) {
        DefaultPortal portal = new DefaultPortal(
                (DefaultNamedStatement) statement, parameters, binaryColumns, session.newCancellation());
        portals.add(name, portal, statement.sql(), false);
        return portal;
    }

    @Override
    public Portal portal(String name) {
        return portals.portal(name);
    }

    @Override
    public void closePortal(String name) {
        portals.closePortal(name);
    }

    @Override
    public void beginStatementList() {
        transaction.beginUnit(CommitUnit.QUERY_MESSAGE);
    }

    @Override
    public void checkSyntax(String sql) {
        session.engine().parse(sql, session.searchPath(), start(sql, session.newCancellation()));
    }

    @Override
    public void execute(Portal target, boolean last, boolean partial) {
        DefaultPortal portal = (DefaultPortal) target;
        Statement statement = portal.statement().syntax();
        transaction.requireRunnable(statement);
        start(portal.statement().sql(), portal.cancellation());
        // An error while the rows are sent must still be able to undo the changes.
        if (!last || portal.statement().mayWriteAndReturnRows()) {
            transaction.beginUnit(CommitUnit.SCRIPT);
        }
        boolean endsBlock =
                statement instanceof Commit || (statement instanceof Rollback rollback && rollback.savepoint() == null);
        boolean chain =
                statement instanceof Commit commit ? commit.chain() : statement instanceof Rollback end && end.chain();
        if (endsBlock && transaction.hasFailed()) {
            session.endTransaction("ROLLBACK", chain, session::rollback);
            portal.skip("ROLLBACK");
        } else {
            if (endsBlock && !chain && !transaction.isInBlock()) {
                session.warn(ErrorCode.NO_ACTIVE_TRANSACTION, "there is no transaction in progress");
            }
            portal.run(partial);
        }
    }

    /** Makes a step visible and cancelable. The timeout applies to each step, so a suspended portal does not expire. */
    private Cancellation start(String sql, Cancellation cancellation) {
        return start(sql, cancellation, session.settings().timeoutNanos());
    }

    private Cancellation start(String sql, Cancellation cancellation, long timeoutNanos) {
        stopTimer();
        cancellation.throwIfCancelled();
        Instant now = clock.now();
        countTime(now);
        transaction.activity().beginStatement(transaction.commitsEachStatement());
        if (transactionStart == null) {
            transactionStart = now;
        }
        queryStart = now;
        if (running == null) {
            cancelRequested = false;
        }
        running = cancellation;
        if (cancelRequested) {
            throw canceled();
        }
        query = sql.length() <= MAX_SHOWN_QUERY_LENGTH
                ? sql
                : sql.substring(0, sql.offsetByCodePoints(MAX_SHOWN_QUERY_LENGTH + 1, -1));
        if (timeoutNanos > 0) {
            timer = session.engine().timer().schedule(cancellation, timeoutNanos);
        }
        return cancellation;
    }

    private void stopTimer() {
        if (timer != null) {
            timer.close();
            timer = null;
        }
    }

    @Override
    public void sync() {
        try {
            if (transaction.isOpen()) {
                session.requireOpen();
            }
            Cancellation cancellation = Cancellation.never();
            if (transaction.hasDeferredTriggers()) {
                cancellation = session.newCancellation();
                running = cancellation; // A cancel request must reach the triggers.
            }
            session.commitUnit(cancellation);
        } finally {
            becomeIdle();
        }
    }

    @Override
    public void abort(TarnException error) {
        portals.closePortal("");
        boolean inBlock = transaction.isInBlock();
        transaction.afterError(error);
        if (inBlock) {
            transaction.failBlock(error);
        }
        session.transaction().rollBackUnit();
        becomeIdle();
    }

    private void becomeIdle() {
        stopTimer();
        if (!transaction.isInBlock()) {
            transactionStart = null;
            lastSources = List.of();
        }
        Instant now = clock.now();
        countTime(now);
        lastState = state();
        idleStart = now;
        running = null;
    }

    /** Counts the time in the state that is about to end. */
    private void countTime(Instant now) {
        long micros = Math.max(0, DateTimes.toMicros(now) - DateTimes.toMicros(countedUntil));
        countedUntil = now;
        counters.add(Counter.SESSION_MICROS, micros);
        if (running != null || lastState != State.IDLE) {
            counters.add(running != null ? Counter.ACTIVE_MICROS : Counter.IDLE_IN_TRANSACTION_MICROS, micros);
        }
    }

    @Override
    public State state() {
        if (transaction.hasFailed()) {
            return State.FAILED;
        }
        return transaction.isInBlock() ? State.IN_TRANSACTION : State.IDLE;
    }

    @Override
    public void setTls(SSLSession encryption) {
        tls = encryption;
    }

    @Override
    public @Nullable SSLSession tls() {
        return tls;
    }

    @Override
    public DatabaseDef database() {
        return database;
    }

    @Override
    public String user() {
        return Objects.requireNonNullElse(
                        session.engine()
                                .database()
                                .confirmedVersion()
                                .catalog()
                                .access()
                                .user(user.id()),
                        user)
                .name();
    }

    @Override
    public long userId() {
        return user.id();
    }

    @Override
    public void setBinaryCopy(@Nullable BinaryCopyStream stream) {
        session.stack().copyStreams.binary = stream;
    }

    @Override
    public Activity activity() {
        String text = query;
        boolean active = running != null;
        Instant started = queryStart;
        String state = switch (lastState) {
            case IDLE -> "idle";
            case IN_TRANSACTION -> "idle in transaction";
            case FAILED -> "idle in transaction (aborted)";
        };
        return new Activity(
                Identifier.truncate(session.settings().applicationName()),
                client,
                server,
                connected,
                transactionStart,
                started,
                active && started != null ? started : idleStart,
                active ? "active" : state,
                text);
    }

    @Override
    public void cancel() {
        cancelRequested = true;
        Cancellation cancellation = running;
        if (cancellation != null) {
            cancellation.cancel(canceled());
        }
    }

    private static TarnException canceled() {
        return new TarnException(ErrorCode.QUERY_CANCELED, "canceling statement due to user request");
    }

    @Override
    public void terminate(TarnException reason) {
        session.stop(reason);
    }

    @Override
    public void recordFailure(ErrorCode cause) {
        counters.add(
                switch (cause) {
                    case CONNECTION_CLOSED -> Counter.SESSIONS_ABANDONED;
                    case ADMIN_SHUTDOWN -> Counter.SESSIONS_KILLED;
                    default -> Counter.SESSIONS_FATAL;
                },
                1);
    }

    @Override
    public void close() {
        countTime(clock.now());
        stopTimer();
        session.close();
    }
}
