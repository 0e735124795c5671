package org.tarndb.planner.session;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.SlotSession;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.LargeObjects;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.planner.function.SessionSequences;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.SessionServices.Prepared;
import org.tarndb.planner.function.SessionServices.SettingInfo;
import org.tarndb.planner.function.SessionSummary;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingDefinitions;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.txn.Database;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.view.ReadView;

/** The adapter through which SQL functions access their session. Not thread-safe. */
class FunctionServices implements SessionServices {
    private final DefaultSession session;
    private @Nullable Random random;
    private boolean seeded;
    private long lastMicros;

    FunctionServices(DefaultSession session) {
        this.session = session;
    }

    /** Returns services that keep the current settings, users and transaction time, whatever the session does next. */
    SessionServices freeze() {
        return new Frozen(session);
    }

    @Override
    public void notice(Notice notice) {
        SessionMigration migration = session.transaction().migration();
        if (migration == null || !migration.isRepairing()) {
            session.notice(notice);
        }
    }

    @Override
    public void onSideEffect(boolean onlyGaps) {
        session.transaction().onSideEffect(onlyGaps);
    }

    @Override
    public void onCatalogRead() {
        session.views().onCatalogRead();
    }

    @Override
    public void onTableRead(long tableId) {
        if (session.settings().onlineDdl() != OnlineDdl.OFF) {
            SessionTransaction transaction = session.transaction();
            ReadView view = transaction.commitsEachStatement()
                    ? transaction.views().view()
                    : transaction.current().view();
            TableDef table = view.catalog().table(tableId);
            if (table != null && authorizer().has(table, Privilege.SELECT)) {
                view.table(table); // The view reports it to the migration guard.
            }
        }
    }

    @Override
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        session.views().openDefinition(object, isUsed, cancellation);
    }

    @Override
    public void onLookup(List<String> names) {
        SessionMigration migration = session.transaction().migration();
        if (migration != null) {
            migration.onLookup(names);
        }
    }

    @Override
    public int triggerDepth() {
        return session.triggers().depth();
    }

    @Override
    public void sendNotification(String channel, String payload) {
        session.beforeEffect(false);
        session.notifications().send(channel, payload);
    }

    @Override
    public Collection<String> listeningChannels() {
        return session.notifications().channels();
    }

    @Override
    public int processId() {
        onIdentityRead();
        return session.processId();
    }

    /** Keeps a job from saving a value that its next attempt would not have. */
    private void onIdentityRead() {
        StatementJob job = session.transaction().job();
        if (job != null) {
            job.stopSaving();
        }
    }

    @Override
    public Collection<ClientConnection> connections() {
        return session.engine().server().connections.values();
    }

    @Override
    public Map<Long, SessionSummary> sessions() {
        return session.engine().summarizeSessions();
    }

    @Override
    public Map<Long, Database> openDatabases() {
        Map<Long, Database> open = new TreeMap<>();
        for (long oid :
                session.views().latestCatalog().access().shared().databases().keySet()) {
            Database database = oid == session.definition().oid()
                    ? database()
                    : session.engine().server().databases.find(oid);
            if (database != null) {
                open.put(oid, database);
            }
        }
        return open;
    }

    @Override
    public Database database() {
        return session.engine().database();
    }

    @Override
    public Collection<Prepared> preparedStatements() {
        return session.statements().listStatements();
    }

    @Override
    public Collection<Cursor> cursors() {
        return session.portals().listCursors();
    }

    @Override
    public Instant startTime() {
        onIdentityRead();
        return session.engine().server().started;
    }

    @Override
    public StatementStatistics statementStatistics() {
        return session.engine().server().statementStatistics;
    }

    @Override
    public void requireWritableConnection(String action) {
        session.modes().requireWritableConnection(action);
    }

    @Override
    public SlotSession slots() {
        return session.slots();
    }

    @Override
    public void emitMessage(String prefix, byte[] content) {
        session.nested().joinTransaction();
        session.executor()
                .runInternal(
                        "pg_logical_emit_message",
                        session.stack().currentContext().cancellation(),
                        scope -> scope.emitMessage(prefix, content));
    }

    @Override
    public LargeObjects largeObjects() {
        return new LargeObjectStore(session);
    }

    @Override
    public SessionCatalog catalog() {
        return session.functionCatalog();
    }

    @Override
    public SessionSequences sequences() {
        return session.sequences();
    }

    @Override
    public Authorizer authorizer() {
        return session.identity().authorizer();
    }

    @Override
    public boolean isBuiltInUser() {
        return session.identity().isBuiltIn() || session.identity().current().isBuiltIn();
    }

    @Override
    public UserDef sessionUser() {
        return session.identity().sessionUser();
    }

    @Override
    public @Nullable String transactionId() {
        onIdentityRead();
        return session.transaction().currentId();
    }

    @Override
    public long xid() {
        onIdentityRead();
        Transaction transaction = statementTransaction();
        return transaction != null
                ? transaction.discloseXid()
                : session.transaction().commitEmpty();
    }

    /** Returns the transaction in which the running statement would write, or null while only its rows are read. */
    private @Nullable Transaction statementTransaction() {
        SessionTransaction owner = session.transaction();
        if (owner.writing() == null && session.stack().phase() != StatementStack.Phase.IDLE) {
            owner.beginNested(session.stack().currentContext());
            owner.current();
        }
        return owner.writing();
    }

    @Override
    public boolean hasXid() {
        Transaction transaction = session.transaction().writing();
        return transaction != null && transaction.hasXid();
    }

    @Override
    public TransactionSnapshot transactions(@Nullable ReadView view) {
        Transaction transaction =
                view == null ? statementTransaction() : session.transaction().writing();
        if (transaction != null && transaction.state().isInSandbox()) {
            throw new BlockingRequiredException("It reads the snapshot of running transactions.");
        }
        ReadView read = view != null
                ? view
                : transaction != null
                        ? transaction.queryView(session.stack().currentContext().cancellation())
                        : database().confirmed();
        TransactionSnapshot snapshot = read.transactions();
        if (snapshot == null || !database().isLeader()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "running transactions are known only to the cluster's leader")
                    .withHint("Run the query in a new transaction on the leader.");
        }
        return snapshot;
    }

    @Override
    public String exportSnapshot() {
        return session.transaction().exportSnapshot();
    }

    @Override
    public Instant transactionTime(Instant statementTime) {
        SessionMigration migration = session.transaction().migration();
        if (migration != null) {
            migration.beforeTimeRead(triggerDepth() > 0);
        }
        Instant now = Objects.requireNonNullElse(session.transaction().startTime(), statementTime);
        if (migration == null || !migration.tryRecordTime(now, triggerDepth() > 0)) {
            session.transaction().onUnloggedRead(now);
        } else if (session.routines().isInImmutable()) {
            migration.times().onHiddenRead();
        }
        return now;
    }

    @Override
    public UUID randomUuid(Entropy entropy) {
        SessionMigration migration = session.transaction().migration();
        return migration == null ? entropy.nextUuid() : migration.drawUuid(entropy::nextUuid);
    }

    @Override
    public boolean isMigrating() {
        return session.transaction().isMigration();
    }

    @Override
    public StoredTimes storedTimes() {
        SessionMigration migration = session.transaction().migration();
        return migration == null ? StoredTimes.NONE : migration.times();
    }

    @Override
    public void beforeAdvisoryLock(SessionLocks.Scope scope) {
        SessionMigration migration = session.migrationInUse();
        if (migration != null && scope == SessionLocks.Scope.SESSION) {
            migration.beforeSessionLock(session.stack().currentContext().cancellation());
        } else {
            session.beforeEffect(false);
        }
    }

    @Override
    public @Nullable String setting(String name) {
        return session.setting(name);
    }

    @Override
    public String requireSetting(String name) {
        String value = setting(name);
        if (value == null) {
            throw SettingDefinitions.undefined(name);
        }
        return value;
    }

    @Override
    public void checkSetting(String name, String value) {
        session.settings().changes().with(Map.of(name, value), () -> value);
    }

    @Override
    public List<SettingInfo> settings() {
        return session.settings().describeAll();
    }

    @Override
    public @Nullable String set(String name, @Nullable String value, boolean local) {
        if (name.equals("autocommit")) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "set_config cannot make this change to \"" + name + "\"");
        }
        session.beforeEffect(false);
        session.settings().changes().setInTransaction(name, value, local);
        return setting(name);
    }

    @Override
    public void confirmLeader(Cancellation cancellation) {
        if (session.engine().database().isLeader()) {
            session.engine().database().awaitCurrent(cancellation);
        }
    }

    @Override
    public SessionLocks locks() {
        return session.transaction().locks();
    }

    @Override
    public long lockTimeoutNanos() {
        return session.modes().lockTimeoutNanos();
    }

    @Override
    public Cluster cluster() {
        return session.administerCluster();
    }

    @Override
    public Random random() {
        if (random == null) {
            random = new Random(env().entropy().nextLong());
        }
        SessionMigration migration = session.transaction().migration();
        if (migration != null && !seeded) {
            migration.beforeRandom(random);
        }
        return random;
    }

    @Override
    public void setSeed(long seed) {
        session.beforeEffect(false);
        random().setSeed(seed);
        seeded = true;
    }

    @Override
    public boolean isSeeded() {
        return seeded;
    }

    @Override
    public long ascendingMicros() {
        lastMicros = Math.max(lastMicros + 1, DateTimes.toMicros(env().clock().now()));
        return lastMicros;
    }

    /** The services for the unread rows of a query. A query that changes the session has no such rows. */
    private static final class Frozen extends FunctionServices {
        private final FunctionServices live;
        private final SessionSettings.Frozen settings;
        private final UserDef user;
        private final UserDef sessionUser;
        private final SessionTransaction transaction;
        private final @Nullable Instant transactionStart;

        Frozen(DefaultSession session) {
            super(session);
            this.live = session.services();
            this.settings = session.settings().freeze();
            this.user = session.identity().current();
            this.sessionUser = session.identity().sessionUser();
            this.transaction = session.transaction();
            this.transactionStart = session.transaction().startTime();
        }

        @Override
        public @Nullable String setting(String name) {
            return settings.get(name);
        }

        @Override
        public Authorizer authorizer() {
            return new Authorizer(live.authorizer().catalog(), user.id());
        }

        @Override
        public boolean isBuiltInUser() {
            return user.isBuiltIn();
        }

        @Override
        public UserDef sessionUser() {
            return sessionUser;
        }

        @Override
        public Instant transactionTime(Instant statementTime) {
            Instant now = Objects.requireNonNullElse(transactionStart, statementTime);
            transaction.onUnloggedRead(now);
            return now;
        }

        @Override
        public Random random() {
            return live.random();
        }

        @Override
        public boolean isSeeded() {
            return live.isSeeded();
        }

        @Override
        public long ascendingMicros() {
            return live.ascendingMicros();
        }
    }
}
