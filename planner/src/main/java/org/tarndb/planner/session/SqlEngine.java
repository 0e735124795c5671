package org.tarndb.planner.session;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.SqlTokens;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.error.ParseException;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.SessionSummary;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlanCache;
import org.tarndb.planner.prepare.QueryPlanners;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.txn.Database;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The SQL layer of one open database. Creates sessions and owns the parser, planner and plan cache that they share.
 * Thread-safe.
 */
public final class SqlEngine implements AutoCloseable {
    private static final int PLAN_CACHE_CAPACITY = 512;
    private static final long MAX_PRIVILEGE_AGE_MILLIS = 1000;

    private final Database database;
    private final DatabaseServer shared;
    private final boolean isMain;
    private final SqlParser parser = new SqlParser();
    private final QueryPlanners planners;

    private final PlanCache cache;

    /** The cache that this database's forks share. A fork of a fork uses the same cache. */
    private final PlanCache forkCache;

    private final GenericPlans genericPlans = new GenericPlans();
    private final StatementTimer timer;
    private final LongAdder planHits = new LongAdder();
    private final LongAdder planMisses = new LongAdder();
    private volatile @Nullable Preloader preloader;
    private final Set<DefaultSession> sessions = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Server server;

    /** When this node last knew all commits. Unlike the monotonic clock, the wall clock advances during a suspend. */
    private volatile Instant lastCurrent = Instant.EPOCH;

    private volatile boolean closed;

    /**
     * Creates the SQL layer of a database.
     *
     * @param shutdown the action for the SHUTDOWN statement, which should close this engine and the database
     */
    public SqlEngine(Database database, Runnable shutdown) {
        this(database, shutdown, PlanningPath.SIMPLE_FIRST);
    }

    /** @param template the engine of the database from which this one was forked, or null */
    public SqlEngine(Database database, Runnable shutdown, @Nullable SqlEngine template) {
        this(database, null, shutdown, PlanningPath.SIMPLE_FIRST, template == null ? null : template.forkCache);
    }

    SqlEngine(Database database, Runnable shutdown, PlanningPath path) {
        this(database, null, shutdown, path, null);
    }

    /** Creates the SQL layer of a server's database other than the main one. */
    SqlEngine(Database database, DatabaseServer shared) {
        this(database, shared, shared.shutdown, PlanningPath.SIMPLE_FIRST, null);
    }

    private SqlEngine(
            Database database,
            @Nullable DatabaseServer shared,
            Runnable shutdown,
            PlanningPath path,
            @Nullable PlanCache templateForkCache) {
        this.database = database;
        this.cache = new PlanCache(PLAN_CACHE_CAPACITY, templateForkCache);
        this.forkCache = templateForkCache == null ? new PlanCache(PLAN_CACHE_CAPACITY) : templateForkCache;
        this.isMain = shared == null;
        this.shared = shared == null ? new DatabaseServer(this, database, shutdown) : shared;
        this.planners = new QueryPlanners(database, path == PlanningPath.SIMPLE_FIRST);
        this.timer = new StatementTimer(database.env(), database.name());
        database.metrics().defer(this::registerMetrics);
        database.setIndexEvaluators(
                (caller, cancellations) -> new SessionIndexes.Detached(this, caller, cancellations));
        if (database.isReplicated()) {
            database.onStepDown(this::onStepDown);
        }
        database.jobs().setStatementRunner(job -> StatementJobs.run(this, job));
    }

    public DatabaseServer server() {
        return shared;
    }

    private void registerMetrics() {
        Metrics metrics = database.metrics();
        metrics.gauge("sessions", "sessions", "Open sessions", this::sessionCount);
        metrics.gauge("plan.cache.size", "statements", "Cached statements", cache::size);
        metrics.counter("plan.cache.hits", "lookups", "Lookups that found a valid plan", planHits::sum);
        metrics.counter("plan.cache.misses", "lookups", "Lookups that required planning", planMisses::sum);
    }

    /**
     * Opens a session with default settings.
     *
     * @throws TarnException with {@code DATABASE_CLOSED} if the engine is closed
     */
    public DefaultSession openSession() {
        return openSession(database.externalAccess(), List.of(), () -> {});
    }

    public DefaultSession openSession(ExternalAccess access, List<String> startupWarnings, Runnable onClose) {
        DefaultSession session = new DefaultSession(this, access, startupWarnings, onClose);
        sessions.add(session);
        // Check after adding, so that a concurrent close() either stops this session or is detected here.
        if (closed) {
            sessions.remove(session);
            throw databaseClosed();
        }
        return session;
    }

    /** Takes over a network server, which runs until the engine closes. */
    public void setServer(Server started, ServerSettings settings) {
        server = started;
        shared.parameters = Map.of(
                "listen_addresses",
                started.address().getHostString(),
                "port",
                Integer.toString(started.address().getPort()),
                "max_connections",
                Integer.toString(settings.maxConnections()),
                "ssl",
                settings.certificate() == null ? "off" : "on");
    }

    /** Waits until this node's privileges are at most a second older than the leader's, or throws NO_QUORUM. */
    void awaitRecent(Cancellation cancellation) {
        Instant last = lastCurrent;
        Instant now = database.env().clock().now();
        if (now.isBefore(last) || now.isAfter(last.plusMillis(MAX_PRIVILEGE_AGE_MILLIS))) {
            try {
                database.awaitCurrent(cancellation);
            } catch (TarnException e) {
                throw e.code() == ErrorCode.NO_QUORUM ? e.withHint("Retry, or use another node.") : e;
            }
            lastCurrent = now;
        }
    }

    /**
     * Closes the network connections, so that their pools look for the new leader. Also stops the sessions that listen
     * or have temporary objects or advisory locks, because a failover loses those. Non-blocking.
     */
    private void onStepDown() {
        TarnException reason = new TarnException(
                ErrorCode.ADMIN_SHUTDOWN, "terminating connection because this node is no longer the leader");
        for (DefaultSession session : sessions) {
            ClientConnection connection = shared.connections.get(session.processId());
            if (session.notifications().isListening()
                    || session.settings().hasTemporarySchema()
                    || session.transaction().locks().hasAdvisoryLocks()
                    || (connection != null && !session.isClusterConsole())) {
                session.stop(reason);
            }
        }
    }

    public Database database() {
        return database;
    }

    /**
     * Stops all sessions and closes the server's other databases. This database stays open until the caller closes it.
     */
    @Override
    public void close() {
        closed = true;
        Server running = server;
        if (running != null) {
            running.close();
        }
        for (DefaultSession session : sessions) {
            session.stop(databaseClosed());
        }
        sessions.clear();
        timer.close();
        if (isMain) {
            shared.close();
        }
    }

    private TarnException databaseClosed() {
        return new TarnException(ErrorCode.DATABASE_CLOSED, "database \"" + database.name() + "\" is closed");
    }

    /** Counts a miss of the plan cache, and lets the preloader catch up. */
    void beforePlanning(ParsedStatement parsed) {
        if (!(parsed.statement() instanceof SessionStatement)) {
            planMisses.increment();
        }
        if (preloader != null) {
            preloader.beforePlanning();
        }
    }

    /** Returns the cache entry for a statement, or null. */
    @Nullable
    ParsedStatement cached(String sql, SearchPath searchPath) {
        return cache.get(searchPath, sql, List.of());
    }

    GenericPlans genericPlans() {
        return genericPlans;
    }

    void countPlanHit() {
        planHits.increment();
    }

    /** Returns the cache entry for a statement, parsing it on a miss. */
    ParsedStatement parse(String sql, SearchPath searchPath, Cancellation cancellation) {
        ParsedStatement cached = cached(sql, searchPath);
        return cached != null ? cached : parse(new SqlTokens(sql), searchPath, cancellation);
    }

    /** Parses a statement that is not in the cache, and returns its new entry. */
    ParsedStatement parse(SqlTokens tokens, SearchPath searchPath, Cancellation cancellation) {
        String sql = tokens.text();
        try {
            return cache.add(
                    new ParsedStatement(sql, searchPath, parser.parse(tokens, cancellation::throwIfCancelled)));
        } catch (ParseException e) {
            throw StatementErrors.withoutPassword(e, sql);
        }
    }

    /** Returns the cache entry for a statement with explicit parameter types. */
    ParsedStatement withParameterTypes(ParsedStatement parsed, List<@Nullable ColumnDef> types) {
        ParsedStatement cached = cache.get(parsed.path(), parsed.sql(), types);
        return cached == null ? cache.add(parsed.withParameterTypes(types)) : cached;
    }

    /** Returns the cache entry for a statement of a routine. */
    ParsedStatement parse(String sql, SearchPath path, @Nullable Variables variables, Cancellation cancellation) {
        ParsedStatement parsed = parse(sql, path, cancellation);
        return variables == null ? parsed : cache.add(parsed.withVariables(variables));
    }

    public void setPreloader(Preloader loader) {
        preloader = loader;
    }

    /** Returns the number of open sessions. */
    int sessionCount() {
        return sessions.size();
    }

    InformationSchema systemViews() {
        return planners.systemViews();
    }

    QueryPlanners planners() {
        return planners;
    }

    StatementTimer timer() {
        return timer;
    }

    Map<Long, SessionSummary> summarizeSessions() {
        Map<Long, SessionSummary> summaries = new HashMap<>();
        for (DefaultSession session : sessions) {
            if (session.job() == null) {
                summaries.put(
                        (long) session.processId(), session.summarize(shared.connections.get(session.processId())));
            }
        }
        return summaries;
    }

    void removeSession(DefaultSession session) {
        if (session.job() == null) { // A job has the process ID of the connection that started it.
            shared.connections.remove(session.processId());
        }
        sessions.remove(session);
    }

    /** The choice of planner. Differential tests compare the two paths. */
    enum PlanningPath {
        /** Bypasses the optimizer for simple statements such as key lookups. */
        SIMPLE_FIRST,
        /** Uses the optimizer wherever possible. */
        QUERY_PLANNER_ONLY
    }
}
