package org.tarndb.console;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.tarndb.jdbc.TransactionProbe;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/**
 * A web console for one database. It listens on 127.0.0.1, and keeps the database open until it is closed. Its threads
 * do not prevent the JVM from exiting. Thread-safe.
 *
 * <pre>{@code
 * System.out.println(TarnConsole.start(dataSource).address());
 * }</pre>
 *
 * <p>Each browser tab uses up to three connections. SQL can leave any state in them, so the console aborts them instead
 * of returning them to a pool.
 */
public final class TarnConsole implements AutoCloseable {
    /** A source of connections of the embedded driver, all to the same database. It must be thread-safe. */
    @FunctionalInterface
    public interface ConnectionSource {
        /** Returns a connection that the console will close. */
        Connection connect() throws SQLException;
    }

    /** More than statements and unauthorized requests can occupy, so that a request to cancel finds a thread. */
    private static final int THREADS = Sessions.LIMIT + RequestHandler.MAX_UNAUTHORIZED + 4;

    private static final long EXPIRY_CHECK_SECONDS = 30;

    final Sessions sessions;
    private final Connection keepsDatabaseOpen;
    private final HttpServer server;
    private final URI address;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ScheduledExecutorService threads = new ScheduledThreadPoolExecutor(THREADS, task -> {
        Thread thread = new Thread(task, "tarn-console");
        thread.setDaemon(true);
        return thread;
    });

    @SuppressWarnings("FutureReturnValueIgnored") // Shutting down the executor cancels the periodic task.
    private TarnConsole(Connection connection, ConnectionSource source, int port, boolean readOnly) throws IOException {
        this.keepsDatabaseOpen = connection;
        this.sessions = new Sessions(source, readOnly, threads);
        RequestHandler handler = new RequestHandler(sessions);
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/", handler);
        server.setExecutor(request -> threads.execute(() -> handler.serve(request)));
        // The server's thread inherits the daemon status of the thread that starts it.
        CompletableFuture.runAsync(server::start, threads).join();
        threads.scheduleWithFixedDelay(
                () -> sessions.expire(System.nanoTime()), EXPIRY_CHECK_SECONDS, EXPIRY_CHECK_SECONDS, TimeUnit.SECONDS);
        address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/#token=" + handler.token);
    }

    /**
     * Starts a console on a free port. Its users can do whatever SQL can do on a connection of the data source.
     *
     * @param dataSource a source of connections of the embedded driver
     * @throws SQLException if the data source cannot connect or uses another driver
     */
    public static TarnConsole start(DataSource dataSource) throws SQLException {
        return start(dataSource::getConnection, 0, false);
    }

    /**
     * Starts a console.
     *
     * @param source the connections, such as {@code dataSource::getConnection}
     * @param port the TCP port, or 0 for any free one
     * @param readOnly whether to make the connections read-only, which SQL cannot undo
     * @throws SQLException if the source cannot connect or uses another driver, or if the port is in use
     */
    public static TarnConsole start(ConnectionSource source, int port, boolean readOnly) throws SQLException {
        Connection connection = source.connect();
        boolean started = false;
        try {
            // With another driver, SQL could leave the read-only mode.
            if (!connection.isWrapperFor(TransactionProbe.class)) {
                throw SqlErrors.notSupported("a console for a driver other than Tarn's embedded driver");
            }
            TarnConsole console = new TarnConsole(connection, source, port, readOnly);
            started = true;
            return console;
        } catch (IOException e) {
            throw new SQLException(
                    "could not start the console on port " + port + ": " + e.getMessage(),
                    ErrorCode.CANNOT_CONNECT.sqlState(),
                    e);
        } finally {
            if (!started) {
                connection.close();
            }
        }
    }

    /** Returns the address to open in a browser. It contains the random token that grants access, so keep it secret. */
    public URI address() {
        return address;
    }

    /** Stops the server, cancels its statements and rolls back its transactions. Online jobs continue. */
    @Override
    public void close() throws SQLException {
        if (closed.getAndSet(true)) {
            return;
        }
        server.stop(0);
        threads.shutdown();
        try (keepsDatabaseOpen) {
            do {
                sessions.closeAll(); // A request that is still running may open another session.
            } while (!threads.awaitTermination(100, TimeUnit.MILLISECONDS));
            sessions.closeAll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
