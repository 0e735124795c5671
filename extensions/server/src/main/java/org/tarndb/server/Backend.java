package org.tarndb.server;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.MessageDigest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * One client connection, from the handshake to the final error. Thread-safe.
 */
final class Backend {
    /** How long a terminated connection may block in a write before its socket is closed. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A client may pause longer while it receives, because it may be showing the rows in a pager. */
    private static final int WRITE_TIMEOUT_FACTOR = 10;

    private final Env env;
    private final BackendGroup group;
    private final Gateway gateway;
    private final Transport transport;
    private final RequestQueue.Permit permit;
    private final long connectedNanos;
    private final AtomicReference<@Nullable TarnException> termination = new AtomicReference<>();
    private final ThreadScope thread;
    /** Joined by the connection's thread. The group cannot join them while that thread executes SHUTDOWN. */
    private final ThreadScope helpers;

    private volatile long terminatedNanos;
    private volatile @Nullable RemoteSession session;
    private volatile @Nullable QueryProcessor queries;
    private volatile @Nullable ReplicationCommands replication;
    private volatile byte @Nullable [] cancelKey;

    // Confined to the watchdog thread
    private long lastProgress = -1;
    private long lastProgressNanos;

    Backend(Env env, BackendGroup group, Gateway gateway, Transport transport, RequestQueue.Permit permit) {
        this.env = env;
        this.group = group;
        this.thread = new ThreadScope(env, group::startThread);
        this.helpers = new ThreadScope(env);
        this.gateway = gateway;
        this.transport = transport;
        this.permit = permit;
        this.connectedNanos = group.nanoTime();
    }

    void start(String task) {
        thread.start(task, this::run);
    }

    private void run() {
        try (transport) {
            try {
                TarnException error = serve();
                if (error != null) {
                    transport.out().error("FATAL", error, 0);
                    transport.out().flush();
                }
                transport.finish();
            } finally {
                group.remove(this);
            }
        } catch (TarnException e) {
            Listener.LOG.log(Level.DEBUG, "could not close a session", e);
        } catch (IOException | OutOfMemoryError e) {
            // The error cannot reach the client, which still sees the connection close.
        } finally {
            permit.release();
            transport.in().release();
            transport.out().release();
            helpers.join();
        }
    }

    /** Serves the client, and returns the error that ended the connection, if any. */
    private @Nullable TarnException serve() {
        try {
            Handshake.Startup startup = new Handshake(group, gateway.tls(), transport).run();
            if (startup != null) {
                serve(startup);
            }
            return null;
        } catch (IOException e) {
            return recordFailure(termination.get());
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            TarnException reason = termination.get();
            return recordFailure(reason != null ? reason : QueryProcessor.toError(e));
        } finally {
            RemoteSession opened = session;
            if (opened != null) {
                opened.close();
            }
        }
    }

    /** Counts and returns the error that ends the connection, which is null if the client has disappeared. */
    private @Nullable TarnException recordFailure(@Nullable TarnException error) {
        RemoteSession opened = session;
        if (opened != null) {
            opened.recordFailure(error == null ? ErrorCode.CONNECTION_CLOSED : error.code());
        }
        return error;
    }

    private void serve(Handshake.Startup startup) throws IOException {
        RemoteSession opened = gateway.logIn(startup, transport, this::terminate);
        session = opened;
        transport.out().begin('R').int32(0).end(); // AuthenticationOk
        group.admit(this, "on".equals(opened.session().setting("is_superuser")));
        if (startup.replication()) {
            opened.setDefault("row_security", "off"); // A filtered initial copy must fail instead.
        }
        startup.settings().forEach(opened::setDefault);
        if (startup.replication()) {
            opened.session().slots().authorize();
            replication = new ReplicationCommands(
                    opened, transport, env, task -> helpers.start(group.threadName("feedback"), task));
        }
        byte[] key = Scram.randomBytes(startup.cancelKeyLength());
        cancelKey = key;
        transport.out().begin('K').int32(opened.processId()).bytes(key).end();
        QueryProcessor processor = new QueryProcessor(
                opened,
                transport,
                permit,
                new Notices(opened, transport, group::nanoTime),
                task -> helpers.start(group.threadName("notifications"), task),
                replication);
        queries = processor;
        processor.run();
    }

    void cancel(int processId, byte[] key) {
        RemoteSession current = session;
        if (current != null && current.processId() == processId && MessageDigest.isEqual(cancelKey, key)) {
            current.cancel();
        }
    }

    /** Makes the connection's thread stop its work, report the reason and close. Non-blocking. */
    void terminate(TarnException reason) {
        if (termination.get() == null) {
            terminatedNanos = group.nanoTime();
        }
        if (termination.compareAndSet(null, reason)) {
            transport.shutdownInput();
            RemoteSession current = session;
            if (current != null) {
                current.session().stop();
            }
        }
    }

    /** Enforces the time limits, and notices a client that has disconnected while its statement runs. */
    void check(long nowNanos, long timeoutNanos) {
        QueryProcessor processor = queries;
        if (processor == null && nowNanos - connectedNanos > timeoutNanos) {
            terminate(new TarnException(ErrorCode.QUERY_TIMEOUT, "canceling authentication due to timeout"));
        }
        ReplicationCommands commands = replication;
        if (commands != null && commands.hasTimedOut(nowNanos)) {
            terminate(new TarnException(
                    ErrorCode.CONNECTION_CLOSED, "terminating walsender process due to replication timeout"));
        }
        boolean writing = transport.isWriting();
        boolean reading = transport.isReading();
        boolean partial = reading && transport.in().isPartial();
        // Read after the state, so that an unchanged value proves that the state has lasted since the last check.
        long progress = transport.progress();
        long stalledNanos = nowNanos - lastProgressNanos;
        if (permit.isHeld()) {
            permit.countCheck();
        }
        if (termination.get() != null) {
            if ((writing || reading) && nowNanos - terminatedNanos > GRACE_NANOS) {
                transport.close();
            }
        } else if (progress != lastProgress) {
            lastProgress = progress;
            lastProgressNanos = nowNanos;
        } else if (writing
                ? stalledNanos / WRITE_TIMEOUT_FACTOR > timeoutNanos
                : partial && stalledNanos > timeoutNanos) {
            terminate(new TarnException(
                    ErrorCode.PROTOCOL_VIOLATION, "terminating connection because the client has stalled"));
        } else if (processor != null && reading) {
            processor.checkIdle(stalledNanos, this::terminate);
        } else if (processor != null && !writing) {
            transport.readAhead(
                    task -> helpers.start(group.threadName("read-ahead"), task),
                    () -> terminate(new TarnException(ErrorCode.CONNECTION_CLOSED, "connection to client lost")));
        }
    }

    /** Waits for the connection to end, unless the caller is its own thread, which is then executing SHUTDOWN. */
    void awaitEnd(long deadlineNanos) {
        if (!thread.join(deadlineNanos)) {
            transport.close();
        }
    }
}
