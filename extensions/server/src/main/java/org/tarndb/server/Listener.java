package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A running server: it accepts connections, limits their number and checks them periodically. Thread-safe. */
final class Listener implements Server {
    static final Logger LOG = System.getLogger("org.tarndb.server");

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SHUTDOWN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int BACKLOG = 1024;
    private static final int MIN_UNAUTHENTICATED = 64;
    private static final int MAX_RESERVED_CONNECTIONS = 3;

    private final Env env = Env.system();
    private final ServerSettings options;
    private final Server.Host host;
    private final @Nullable Tls tls;
    private final ServerSocket socket;
    private final Session trusted;
    private final InitialPassword password;
    private final MessageMemory incoming =
            new MessageMemory(Runtime.getRuntime().maxMemory() / 8);
    private final MessageMemory outgoing =
            new MessageMemory(Runtime.getRuntime().maxMemory() / 4);
    private final Set<Backend> backends = ConcurrentHashMap.newKeySet();
    private final List<Threads.Handle> threads = new ArrayList<>();
    private final Signal closing = new Signal();
    private final Signal closed = new Signal();

    /** In order of arrival. */
    @GuardedBy("this")
    private final Set<Backend> unauthenticated = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<Backend> admitted = new HashSet<>();

    private Listener(ServerSettings options, Server.Host host) {
        Path certificate = options.certificate();
        this.options = options;
        this.host = host;
        this.tls = certificate == null
                ? null
                : Tls.load(certificate, Objects.requireNonNullElse(options.key(), certificate));
        this.socket = bind(options.address());
        this.trusted = host.openSession();
        this.password = new InitialPassword(trusted, options.passwordFile());
    }

    static Listener start(ServerSettings options, Server.Host host) {
        Listener listener = new Listener(options, host);
        try {
            if (!listener.password.ensure()) {
                listener.threads.add(listener.startThread("setup", listener::awaitPassword));
            }
            listener.threads.add(listener.startThread("watchdog", listener::watch));
            listener.threads.add(listener.startThread("listener", listener::acceptAll));
            return listener;
        } catch (RuntimeException | Error e) {
            listener.close();
            throw e;
        }
    }

    private static ServerSocket bind(InetSocketAddress address) {
        try {
            return new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.CANNOT_CONNECT,
                    "could not listen on " + address.getHostString() + ":" + address.getPort() + ": " + e.getMessage(),
                    e);
        }
    }

    Threads.Handle startThread(String task, Runnable body) {
        return env.threads().start("tarn server " + socket.getLocalPort() + " " + task, body);
    }

    /** Waits for one interval. Returns false if the signal is set. */
    private boolean pause(Signal stop) {
        return !env.waits().awaitUninterruptibly(stop, env.clock().deadlineAfter(CHECK_INTERVAL_NANOS));
    }

    private void awaitPassword() {
        while (pause(closing)) {
            try {
                if (password.ensure()) {
                    return;
                }
            } catch (TarnException e) {
                LOG.log(Level.DEBUG, "could not set the administrator's password", e);
            }
        }
    }

    private void acceptAll() {
        while (!closing.isSet()) {
            try {
                accept(socket.accept());
            } catch (IOException | OutOfMemoryError e) {
                pause(closing); // File descriptors, threads or memory may become available again.
            }
        }
    }

    private void accept(Socket client) throws IOException {
        Backend backend = null;
        try {
            backend = new Backend(this, new Transport(client, incoming, outgoing));
            register(backend);
            startThread("connection " + client.getPort(), backend::run);
        } catch (IOException | OutOfMemoryError e) {
            client.close();
            if (backend != null) {
                remove(backend);
            }
            throw e;
        }
    }

    /** Evicts the oldest unauthenticated connection if there are too many, so that silent clients cannot lock others out. */
    private synchronized void register(Backend backend) throws IOException {
        if (closing.isSet()) {
            throw new IOException("the server is closed");
        }
        if (unauthenticated.size() >= Math.max(MIN_UNAUTHENTICATED, options.maxConnections())) {
            Backend oldest = unauthenticated.iterator().next();
            unauthenticated.remove(oldest);
            oldest.terminate(tooManyConnections());
        }
        unauthenticated.add(backend);
        backends.add(backend);
    }

    /** Takes a connection slot. The last slots are reserved, so that an administrator can terminate other connections. */
    synchronized void admit(Backend backend, boolean administrator) {
        int reserved = administrator ? 0 : Math.min(MAX_RESERVED_CONNECTIONS, options.maxConnections() / 10);
        if (admitted.size() >= options.maxConnections() - reserved) {
            throw tooManyConnections();
        }
        unauthenticated.remove(backend);
        admitted.add(backend);
    }

    private static TarnException tooManyConnections() {
        return new TarnException(ErrorCode.TOO_MANY_CONNECTIONS, "sorry, too many clients already");
    }

    synchronized void remove(Backend backend) {
        unauthenticated.remove(backend);
        admitted.remove(backend);
        backends.remove(backend);
    }

    void cancel(int processId, byte[] key) {
        backends.forEach(backend -> backend.cancel(processId, key));
    }

    private void watch() {
        while (pause(closed)) {
            try {
                long nowNanos = nanoTime();
                backends.forEach(backend -> backend.check(nowNanos));
            } catch (OutOfMemoryError e) {
                // The next round repeats the checks.
            }
        }
    }

    long nanoTime() {
        return env.clock().nanoTime();
    }

    ServerSettings options() {
        return options;
    }

    @Nullable
    Tls tls() {
        return tls;
    }

    Server.Host host() {
        return host;
    }

    @Nullable
    ScramVerifier passwordVerifier(String user) {
        if (password.isPending()) {
            throw new TarnException(ErrorCode.NO_QUORUM, "this node has not joined its cluster yet")
                    .withHint("A new cluster forms when all of its nodes are running.");
        }
        return trusted.passwordVerifier(user);
    }

    @Override
    public InetSocketAddress address() {
        return new InetSocketAddress(options.address().getAddress(), socket.getLocalPort());
    }

    @Override
    public List<String> startupWarnings() {
        return password.warnings();
    }

    @Override
    public void close() {
        synchronized (this) {
            closing.set();
        }
        try (password) {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "could not release the server's port or password file", e);
        }
        trusted.stop();
        TarnException reason = new TarnException(
                ErrorCode.ADMIN_SHUTDOWN, "terminating connection because the server is shutting down");
        backends.forEach(backend -> backend.terminate(reason));
        long deadlineNanos = env.clock().deadlineAfter(SHUTDOWN_TIMEOUT_NANOS);
        backends.forEach(backend -> backend.awaitEnd(env.waits(), deadlineNanos));
        closed.set();
        threads.forEach(thread -> env.waits().awaitUninterruptibly(thread.ended(), deadlineNanos));
        trusted.close();
    }
}
