package org.tarndb.storage.env;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The threads that an owner starts and joins when it closes. A thread never waits for itself. Thread-safe. */
public final class ThreadScope implements Threads {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Member(Signal ended, AtomicReference<@Nullable Thread> thread) {}

    private final Env env;
    private final Threads factory;
    private final Queue<Member> members = new ConcurrentLinkedQueue<>();

    public ThreadScope(Env env) {
        this(env, env.threads());
    }

    /** Creates a scope whose threads come from a factory, which may be an enclosing scope. */
    public ThreadScope(Env env, Threads factory) {
        this.env = env;
        this.factory = factory;
    }

    @Override
    public Handle start(String name, Runnable body) {
        removeEnded();
        AtomicReference<@Nullable Thread> thread = new AtomicReference<>();
        Handle handle = factory.start(name, () -> {
            thread.set(Thread.currentThread());
            body.run();
        });
        members.add(new Member(handle.ended(), thread));
        return handle;
    }

    /** Returns the number of threads that have not terminated. */
    public int size() {
        removeEnded();
        return members.size();
    }

    private void removeEnded() {
        members.removeIf(member -> member.ended().isSet());
    }

    /** Waits at most five seconds. Use this method for threads that run application or library code, which may block. */
    public void join() {
        if (!members.isEmpty()) {
            join(env.clock().deadlineAfter(TIMEOUT_NANOS));
        }
    }

    /**
     * Waits until all threads except the caller have terminated, including those that they start meanwhile.
     *
     * @return false if the deadline has passed first
     */
    public boolean join(long deadlineNanos) {
        for (Signal ended; (ended = findOther()) != null; ) {
            if (!env.waits().awaitUninterruptibly(ended, deadlineNanos)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Signal findOther() {
        for (Member member : members) {
            if (!member.ended().isSet()
                    && !Thread.currentThread().equals(member.thread().get())) {
                return member.ended();
            }
        }
        return null;
    }
}
