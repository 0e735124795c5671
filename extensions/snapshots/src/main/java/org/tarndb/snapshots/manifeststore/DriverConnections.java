package org.tarndb.snapshots.manifeststore;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;

/**
 * A connection source that keeps a few idle connections for reuse. It does not limit active connections, so callers
 * never wait. Thread-safe.
 */
final class DriverConnections implements ConnectionSource {
    private static final Logger LOGGER = System.getLogger(DriverConnections.class.getName());

    private static final int MAX_IDLE = 4;
    /** Connections idle for longer than this are validated before reuse. */
    private static final long VALIDATE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Idle(Connection connection, long sinceNanos) {}

    private final String url;
    private final Properties properties;
    private final Driver driver;
    private final Clock clock;

    @GuardedBy("this")
    private final Deque<Idle> idle = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean closed;

    /** Looks up the driver. A failure message omits the URL, which may contain a password. */
    DriverConnections(String url, Properties properties, Clock clock) throws SQLException {
        this.url = url;
        this.properties = properties;
        this.clock = clock;
        this.driver = findDriver(url);
    }

    /** Also finds a driver whose jar was added after {@link DriverManager} was initialized, as in Spark. */
    private static Driver findDriver(String url) throws SQLException {
        try {
            return DriverManager.getDriver(url);
        } catch (SQLException e) {
            for (Driver driver : ServiceLoader.load(Driver.class, DriverConnections.class.getClassLoader())) {
                if (driver.acceptsURL(url)) {
                    return driver;
                }
            }
            throw e;
        }
    }

    @Override
    public Connection acquire() throws SQLException {
        for (Idle candidate; (candidate = pollIdle()) != null; ) {
            if (clock.nanoTime() - candidate.sinceNanos() < VALIDATE_AFTER_NANOS || isValid(candidate.connection())) {
                return candidate.connection();
            }
            closeQuietly(candidate.connection());
        }
        Connection connection = driver.connect(url, properties);
        if (connection == null) {
            throw new SQLException("the driver does not accept the URL", "08001");
        }
        return connection;
    }

    private synchronized @Nullable Idle pollIdle() throws SQLException {
        if (closed) {
            throw new SQLException("the manifest store is closed", "08003");
        }
        return idle.pollLast();
    }

    @Override
    public void release(Connection connection, boolean usable) {
        List<Connection> toClose = new ArrayList<>();
        synchronized (this) {
            if (!usable) {
                // The server probably restarted, so the idle connections are broken too.
                idle.forEach(entry -> toClose.add(entry.connection()));
                idle.clear();
            }
            if (usable && !closed && idle.size() < MAX_IDLE) {
                idle.addLast(new Idle(connection, clock.nanoTime()));
            } else {
                toClose.add(connection);
            }
        }
        toClose.forEach(DriverConnections::closeQuietly);
    }

    @Override
    public void close() {
        List<Idle> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(entry -> closeQuietly(entry.connection()));
    }

    /** Closes a connection. A failure is only logged because it cannot affect committed work. */
    static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, () -> "could not close connection, SQLSTATE " + SqlFailure.state(e));
        }
    }

    /** Pings the server with a five-second timeout. */
    static boolean isValid(Connection connection) {
        try {
            return connection.isValid(5);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Rolls back and returns whether the connection can be reused. */
    static boolean rollBack(Connection connection) {
        try {
            connection.rollback();
            return true;
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, () -> "could not roll back transaction, SQLSTATE " + SqlFailure.state(e));
            return false;
        }
    }
}
