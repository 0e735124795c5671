package org.tarndb.planner.session;

import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.SharedCatalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.Databases;

/**
 * The engines of a server's databases, and the state that they share. An embedded database has one too. Thread-safe.
 */
public final class DatabaseServer {
    public final Databases databases;
    final RetainedMemory retainedMemory =
            new RetainedMemory(Runtime.getRuntime().maxMemory() / 4);
    final Map<Integer, ClientConnection> connections = new ConcurrentHashMap<>();
    final AtomicInteger lastProcessId = new AtomicInteger();
    final Runnable shutdown;
    final Instant started;
    final StatementStatistics statementStatistics;

    /** The read-only configuration parameters that describe the network server, if there is one. */
    volatile Map<String, String> parameters = Map.of();

    private final SqlEngine main;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, SqlEngine> others = new HashMap<>();
    private final Map<Long, WeakReference<ReadWriteLock>> loginLocks = new HashMap<>();

    DatabaseServer(SqlEngine main, Database database, Runnable shutdown) {
        this.main = main;
        this.databases = new Databases(database);
        this.shutdown = shutdown;
        this.started = database.env().clock().now();
        this.statementStatistics = new StatementStatistics(started);
    }

    private SharedCatalog shared() {
        return main.database().confirmedVersion().catalog().access().shared();
    }

    /** Returns the database that a client requests. The empty name stands for the main database. */
    private DatabaseDef definition(String name) {
        return shared().requireDatabase(name.isEmpty() ? Catalog.SQL_NAME : Identifier.truncate(name));
    }

    /** Runs a login. Waits for a concurrent DROP DATABASE to end first. */
    public <T> T logIn(String name, Function<SqlEngine, T> login) {
        return logIn(name, false, login);
    }

    /** @param isEmbedded whether to ignore ALLOW_CONNECTIONS, as a dump must, unless the database has no files yet */
    public <T> T logIn(String name, boolean isEmbedded, Function<SqlEngine, T> login) {
        DatabaseDef definition = definition(name);
        ReadWriteLock logins = loginLock(definition);
        logins.readLock().lock();
        try {
            DatabaseDef current = definition(name);
            if (current.oid() == definition.oid()) {
                return login.apply(engine(current, isEmbedded));
            }
        } finally {
            logins.readLock().unlock();
        }
        return logIn(name, isEmbedded, login); // Another database now has the name.
    }

    /** Returns the lock whose write mode excludes {@link #logIn}. The holder must keep a reference to it. */
    synchronized ReadWriteLock loginLock(DatabaseDef database) {
        WeakReference<ReadWriteLock> known = loginLocks.get(database.oid());
        ReadWriteLock found = known == null ? null : known.get();
        if (found == null) {
            found = new ReentrantReadWriteLock();
            loginLocks.values().removeIf(unused -> unused.refersTo(null));
            loginLocks.put(database.oid(), new WeakReference<>(found));
        }
        return found;
    }

    private SqlEngine engine(DatabaseDef definition, boolean isEmbedded) {
        if (!definition.allowsConnections() && !(isEmbedded && databases.find(definition.oid()) != null)) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "database \"" + definition.name() + "\" is not currently accepting connections");
        }
        lock.lock();
        try {
            Database database = databases.get(definition);
            return definition.isMain()
                    ? main
                    : others.computeIfAbsent(definition.oid(), oid -> new SqlEngine(database, this));
        } finally {
            lock.unlock();
        }
    }

    List<ClientConnection> connectionsTo(DatabaseDef database) {
        return connections.values().stream()
                .filter(connection -> connection.database().oid() == database.oid())
                .toList();
    }

    /** See {@link Databases#settle}. Ends the embedded sessions of a dropped database. */
    void settle(long oid) {
        lock.lock();
        try {
            if (!shared().databases().containsKey(oid) && others.containsKey(oid)) {
                others.remove(oid).close();
            }
            databases.settle(oid);
        } finally {
            lock.unlock();
        }
    }

    /** Closes all databases but the main one. */
    void close() {
        lock.lock();
        try {
            others.values().forEach(SqlEngine::close);
            others.clear();
            databases.close();
        } finally {
            lock.unlock();
        }
    }
}
