package org.tarndb.storage.testkit;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A handle to an action submitted to an {@link Actor}, for use by the controller thread. If the test never inspects a
 * failure, the scheduler throws it on close.
 *
 * @param <T> the result type
 */
public final class Call<T extends @Nullable Object> {
    private final Actor actor;
    private final Callable<? extends T> action;

    private boolean done;
    private @Nullable T result;
    private @Nullable Throwable failure;
    private boolean observed;

    Call(Actor actor, Callable<? extends T> action) {
        this.actor = actor;
        this.action = action;
    }

    /** Runs the action in the actor's thread. */
    void run() {
        try {
            result = action.call();
        } catch (ActorStoppedError e) {
            return;
        } catch (Throwable e) {
            failure = e;
        }
        done = true;
    }

    /** Returns whether the action has returned or thrown. */
    public boolean isDone() {
        return done;
    }

    /** Returns whether the action is unfinished and its actor is blocked. */
    public boolean isBlocked() {
        return !done && actor.isBlocked();
    }

    public boolean isFailed() {
        return failure != null;
    }

    /**
     * Returns the action's result.
     *
     * @throws AssertionError if the action is unfinished or failed
     */
    @SuppressWarnings("NullAway") // The result is null only if T is nullable.
    public T result() {
        requireDone();
        if (failure != null) {
            observed = true;
            throw new AssertionError(actor + " failed: " + failure, failure);
        }
        return result;
    }

    /**
     * Returns the exception that the action threw.
     *
     * @throws AssertionError if the action is unfinished, succeeded or threw a different type
     */
    public <E extends Throwable> E failure(Class<E> type) {
        requireDone();
        Throwable thrown = failure;
        if (!type.isInstance(thrown)) {
            observed = true;
            throw new AssertionError(
                    actor + " was expected to throw " + type.getSimpleName() + ", but got "
                            + (thrown == null ? "result " + result : thrown),
                    thrown);
        }
        observed = true;
        return type.cast(thrown);
    }

    /** Returns the exception that the action threw, or null. */
    public @Nullable Throwable failure() {
        observed = true;
        return failure;
    }

    @Nullable
    Throwable unobservedFailure() {
        return observed ? null : failure;
    }

    private void requireDone() {
        if (!done) {
            throw new AssertionError(actor + " has not finished: " + actor.describeState());
        }
    }
}
