package org.tarndb.planner.api;

import java.util.Iterator;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;

/** The entry point of the engine API: opens sessions, and the databases behind them. Thread-safe. */
public interface SessionFactory {
    /** Loads the engine's implementation. All instances from one class loader share their open databases. */
    static SessionFactory load() {
        Iterator<SessionFactory> factories = ServiceLoader.load(
                        SessionFactory.class, SessionFactory.class.getClassLoader())
                .iterator();
        if (factories.hasNext()) {
            return factories.next();
        }
        throw new IllegalStateException(
                "META-INF/services/" + SessionFactory.class.getName() + " is missing from the class path");
    }

    /**
     * Opens a session in auto-commit mode, creating or recovering the database if it is not already open. Blocks while
     * another thread opens or closes the same database.
     *
     * <p>A database closes with its last session. A named in-memory database, or one opened with {@code keep_open},
     * instead stays open until the SHUTDOWN statement.
     *
     * @throws TarnException if a setting is invalid or conflicts with the open database, if
     *     another process has the database open, or if recovery fails
     */
    Session open(ConnectionSettings settings);

    /**
     * Opens a session as {@link #open} does, for a trusted client of the PostgreSQL protocol within this JVM.
     *
     * @param user the role to log in as; the session belongs to the administrator if no such role exists
     * @param database the name of one of the server's databases, or an empty string for the main one
     * @param onTerminate a non-blocking callback that receives the reason when any thread ends the session
     */
    RemoteSession openRemote(
            ConnectionSettings settings, String user, String database, Consumer<TarnException> onTerminate);

    /**
     * Returns the database of an open session, for a server that the caller starts and closes itself.
     *
     * @param sessionDefaults the initial configuration parameters of the clients' sessions
     */
    Server.Host host(Session session, Map<String, String> sessionDefaults);

    /**
     * Returns the metrics of a shared database, or null if it is not open. Never blocks.
     *
     * @param databaseName the result of {@link Session#databaseName}
     */
    @Nullable
    Metrics findMetrics(String databaseName);
}
