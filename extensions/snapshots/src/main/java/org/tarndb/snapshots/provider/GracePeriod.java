package org.tarndb.snapshots.provider;

import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A cancellation that fires one second after another, which gives a commit or a cleanup time to finish. Thread-safe.
 */
final class GracePeriod implements AutoCloseable {
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Env env;
    private final Cancellation source;
    private final Cancellation delayed = new Cancellation();
    private final Signal closed = new Signal();
    private final Cancellation.Registration registration;

    GracePeriod(Env env, Cancellation source) {
        this.env = env;
        this.source = source;
        this.registration = source.onCancel(this::begin);
    }

    /** Returns the delayed cancellation. */
    Cancellation cancellation() {
        return delayed;
    }

    private void begin() {
        try {
            env.threads().start("tarn-cancellation-grace", this::run);
        } catch (OutOfMemoryError e) {
            cancel(); // no thread could be started, so skip the delay
        }
    }

    private void run() {
        if (!env.waits().awaitUninterruptibly(closed, env.clock().deadlineAfter(GRACE_NANOS))) {
            cancel();
        }
    }

    private void cancel() {
        TarnException reason = source.reason();
        delayed.cancel(reason != null ? reason : new TarnException(ErrorCode.QUERY_CANCELED, "statement was canceled"));
    }

    /** Stops the timer without canceling. */
    @Override
    public void close() {
        registration.close();
        closed.set();
    }
}
