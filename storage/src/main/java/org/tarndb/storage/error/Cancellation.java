package org.tarndb.storage.error;

import com.google.errorprone.annotations.ThreadSafe;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cancellation token that tells running work to stop, for example after a query timeout or a transaction abort.
 *
 * <p>A token is canceled at most once and keeps the first reason. Tokens can be nested: canceling a transaction's token
 * also cancels the tokens of its statements. Thread-safe.
 */
@ThreadSafe
public final class Cancellation {
    private static final Cancellation NEVER = new Cancellation();
    private static final Registration NO_OP = () -> {};

    private final @Nullable Cancellation parent;
    private volatile @Nullable TarnException reason;

    @GuardedBy("this")
    private List<Runnable> listeners = Collections.emptyList();

    /** Creates a token without a parent. */
    public Cancellation() {
        this.parent = null;
    }

    private Cancellation(Cancellation parent) {
        this.parent = parent;
    }

    /** Returns a token that cannot be canceled. */
    public static Cancellation never() {
        return NEVER;
    }

    /** Creates a child token that is canceled whenever this token is. The child needs no cleanup. */
    public Cancellation newChild() {
        return new Cancellation(this);
    }

    /** Propagates cancellation from {@code other} to this token until the registration is closed. */
    public Registration follow(Cancellation other) {
        return other.onCancel(() -> {
            TarnException cause = other.reason();
            if (cause != null) {
                cancel(cause);
            }
        });
    }

    /**
     * Cancels this token and runs its listeners in the calling thread. Later calls have no effect.
     *
     * @param cause the error for {@link #throwIfCancelled()} to report
     */
    public void cancel(TarnException cause) {
        if (this == NEVER) {
            throw new UnsupportedOperationException("Cancellation.never() cannot be canceled");
        }
        List<Runnable> toRun;
        synchronized (this) {
            if (reason != null) {
                return;
            }
            reason = cause;
            toRun = listeners;
            listeners = Collections.emptyList();
        }
        // If an iterator could not be allocated, no later call would run the listeners.
        for (int i = 0; i < toRun.size(); i++) {
            toRun.get(i).run();
        }
    }

    /** Returns whether this token or an ancestor is canceled. Costs one volatile read per nesting level. */
    public boolean isCancelled() {
        return reason() != null;
    }

    /** Returns the reason for cancellation, or null if the token is not canceled. */
    public @Nullable TarnException reason() {
        for (Cancellation token = this; token != null; token = token.parent) {
            if (token.reason != null) {
                return token.reason;
            }
        }
        return null;
    }

    /**
     * Throws if the token is canceled.
     *
     * @throws TarnException a copy of the reason with the calling thread's stack trace
     */
    public void throwIfCancelled() {
        TarnException cause = reason();
        if (cause != null) {
            throw cause.wrap(cause.code(), cause.primaryMessage());
        }
    }

    /**
     * Registers a listener for the cancellation of this token or an ancestor. If that has already happened, the
     * listener runs immediately. It may run once per canceled token, and may run shortly after its registration is
     * closed.
     *
     * @param listener a callback that runs in the canceling thread and must not block or throw
     */
    public Registration onCancel(Runnable listener) {
        if (this == NEVER) {
            return NO_OP;
        }
        Registration parentRegistration = parent == null ? NO_OP : parent.onCancel(listener);
        synchronized (this) {
            if (reason == null) {
                if (listeners.isEmpty()) {
                    listeners = new ArrayList<>(1); // Most tokens never have a listener.
                }
                listeners.add(listener);
                return () -> {
                    remove(listener);
                    parentRegistration.close();
                };
            }
        }
        listener.run();
        return parentRegistration;
    }

    private synchronized void remove(Runnable listener) {
        listeners.remove(listener);
    }

    /** A handle that removes a listener when closed. */
    @FunctionalInterface
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }
}
