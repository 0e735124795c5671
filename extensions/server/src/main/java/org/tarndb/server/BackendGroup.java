package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.Socket;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A set of connections that share limits, message memory and a watchdog thread. Thread-safe. */
final class BackendGroup {
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MIN_UNAUTHENTICATED = 64;
    private static final int MAX_RESERVED_CONNECTIONS = 3;

    private final Env env = Env.system();
    private final ThreadScope threads = new ThreadScope(env);
    private final String name;
    private final int maxConnections;
    private final long timeoutNanos;
    private final MessageMemory incoming =
            new MessageMemory(Runtime.getRuntime().maxMemory() / 8);
    private final MessageMemory outgoing =
            new MessageMemory(Runtime.getRuntime().maxMemory() / 4);
    private final RequestQueue requests =
            new RequestQueue(env, Runtime.getRuntime().maxMemory() / 64, TimeUnit.SECONDS.toNanos(30));
    private final Set<Backend> backends = ConcurrentHashMap.newKeySet();
    private final Signal closed = new Signal();

    /** In order of arrival. */
    @GuardedBy("this")
    private final Set<Backend> unauthenticated = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<Backend> admitted = new HashSet<>();

    /** Runs only while there are connections, so that a group that is never closed leaves no thread behind. */
    @GuardedBy("this")
    private Threads.@Nullable Handle watchdog;

    @GuardedBy("this")
    private boolean closing;

    /** Creates a group. {@code timeoutNanos} limits authentication, and a pause within a message. */
    BackendGroup(String name, int maxConnections, long timeoutNanos) {
        this.name = name;
        this.maxConnections = maxConnections;
        this.timeoutNanos = timeoutNanos;
    }

    Threads.Handle startThread(String task, Runnable body) {
        return threads.start(threadName(task), body);
    }

    String threadName(String task) {
        return "tarn server " + name + " " + task;
    }

    /** Waits for one interval. Returns false if the signal is set. */
    boolean pause(Signal stop) {
        return !env.waits().awaitUninterruptibly(stop, env.clock().deadlineAfter(CHECK_INTERVAL_NANOS));
    }

    /** Starts a thread that serves a client and closes its socket. */
    Backend accept(Socket client, Gateway gateway) throws IOException {
        Backend backend = null;
        try {
            backend = new Backend(env, this, gateway, new Transport(client, incoming, outgoing), requests.new Permit());
            start(backend, "connection " + client.getPort());
            return backend;
        } catch (IOException | OutOfMemoryError e) {
            client.close();
            if (backend != null) {
                remove(backend);
            }
            throw e;
        }
    }

    /** Evicts the oldest unauthenticated connection if there are too many, so that silent clients cannot lock others out. */
    private synchronized void start(Backend backend, String task) throws IOException {
        if (closing) {
            throw new IOException("the server is closed");
        }
        if (unauthenticated.size() >= Math.max(MIN_UNAUTHENTICATED, maxConnections)) {
            Backend oldest = unauthenticated.iterator().next();
            unauthenticated.remove(oldest);
            oldest.terminate(tooManyConnections());
        }
        if (watchdog == null) {
            watchdog = startThread("watchdog", this::watch);
        }
        unauthenticated.add(backend);
        backends.add(backend);
        backend.start(task); // Within the lock, so that close finds a thread to wait for.
    }

    /** Takes a connection slot. The last slots are reserved, so that an administrator can terminate other connections. */
    synchronized void admit(Backend backend, boolean administrator) {
        int reserved = administrator ? 0 : Math.min(MAX_RESERVED_CONNECTIONS, maxConnections / 10);
        if (admitted.size() >= maxConnections - reserved) {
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
        while (pause(closed) && !retireWatchdog()) {
            try {
                long nowNanos = nanoTime();
                backends.forEach(backend -> backend.check(nowNanos, timeoutNanos));
            } catch (OutOfMemoryError e) {
                // The next round repeats the checks.
            }
        }
    }

    private synchronized boolean retireWatchdog() {
        if (backends.isEmpty()) {
            watchdog = null;
        }
        return watchdog == null;
    }

    long nanoTime() {
        return env.clock().nanoTime();
    }

    /** Terminates all connections, and waits for the threads until a deadline. */
    void close(long deadlineNanos) {
        synchronized (this) {
            closing = true;
        }
        TarnException reason = new TarnException(
                ErrorCode.ADMIN_SHUTDOWN, "terminating connection because the server is shutting down");
        backends.forEach(backend -> backend.terminate(reason));
        backends.forEach(backend -> backend.awaitEnd(deadlineNanos));
        closed.set();
        threads.join(deadlineNanos);
    }
}
