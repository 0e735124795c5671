package org.tarndb.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.util.Properties;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A socket factory that connects the PostgreSQL JDBC driver to an embedded database, without a port. pgjdbc creates it
 * from the properties {@code socketFactory} and {@code socketFactoryArg}; {@link #url} sets both.
 *
 * <p>The database opens and closes as it does with the embedded driver, and connections of both drivers share it. A
 * connection is trusted: it logs in as the requested role without a password. An unknown name stands for the
 * administrator, unless the database has other login roles. Each open connection uses one thread. Thread-safe.
 */
public final class InProcessSocketFactory extends SocketFactory {
    private static final SessionFactory SESSIONS = SessionFactory.load();
    /** Shared, because a cancel request arrives through another socket. */
    private static final BackendGroup BACKENDS = new BackendGroup("in-process", Integer.MAX_VALUE, Long.MAX_VALUE);

    private final Gateway gateway;

    /**
     * Creates a factory for a database.
     *
     * @param properties the properties of a pgjdbc connection. {@code socketFactoryArg} is a URL of the embedded driver
     *     without {@code jdbc:tarn:}, such as {@code mem:app} or {@code /data/app;sync=off}. It is validated when a
     *     client connects. The encryption keys can be separate properties, which keeps them out of the URL.
     */
    public InProcessSocketFactory(Properties properties) {
        String database = properties.getProperty("socketFactoryArg");
        this.gateway = new Gateway() {
            @Override
            public @Nullable Tls tls() {
                return null;
            }

            @Override
            public RemoteSession logIn(
                    Handshake.Startup startup, Transport transport, Consumer<TarnException> onTerminate) {
                if (database == null) {
                    throw new TarnException(ErrorCode.INVALID_URL, "property socketFactoryArg is missing")
                            .withHint("Set it to a directory or to mem:name.");
                }
                ConnectionSettings settings = ConnectionSettings.parse(database).withKeysOf(properties);
                return SESSIONS.openRemote(settings, startup.user(), startup.database(), onTerminate);
            }
        };
    }

    /**
     * Returns a pgjdbc URL for a {@linkplain #InProcessSocketFactory database}. Append properties with {@code &}. Pools
     * and frameworks print the URL, so it has a reference in place of any secret, and is then valid only in this JVM.
     */
    public static String url(String database) {
        return "jdbc:postgresql://localhost/" + Session.CATALOG + "?socketFactory="
                + InProcessSocketFactory.class.getName() + "&socketFactoryArg="
                + URLEncoder.encode(ConnectionSettings.hideSecrets(database), UTF_8);
    }

    /** Returns a connected socket. Closing it waits until the session has released its locks and its database. */
    @Override
    public Socket createSocket() throws IOException {
        MemorySocket.Pipe requests = new MemorySocket.Pipe();
        MemorySocket.Pipe responses = new MemorySocket.Pipe();
        Backend backend = BACKENDS.accept(new MemorySocket(requests, responses), gateway);
        return new MemorySocket(responses, requests) {
            @Override
            public void close() {
                super.close();
                backend.terminate(new TarnException(ErrorCode.CONNECTION_CLOSED, "connection to client lost"));
                backend.awaitEnd(Waits.NO_DEADLINE);
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket();
    }
}
