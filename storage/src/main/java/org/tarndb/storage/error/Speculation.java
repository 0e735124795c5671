package org.tarndb.storage.error;

import org.jspecify.annotations.Nullable;

/**
 * The restrictions on a task that runs ahead of its statement, whose own thread repeats the task if it fails. They
 * belong to the current thread, because they apply in code that has no execution context. A violation throws {@link
 * IllegalStateException}, which no SQL function mistakes for invalid input.
 */
public final class Speculation {
    /** Every task may handle values of this size, so smaller ones need no look at the thread. */
    private static final int SMALL_VALUE_BYTES = 64 << 10;

    private static final ThreadLocal<@Nullable Long> MAX_VALUE_BYTES = new ThreadLocal<>();

    private Speculation() {}

    /** Runs a task with a limit on the size of each value. Calls must not nest. */
    public static void run(long maxValueBytes, Runnable task) {
        MAX_VALUE_BYTES.set(maxValueBytes);
        try {
            task.run();
        } finally {
            MAX_VALUE_BYTES.remove();
        }
    }

    /** Fails a task before it loads or computes a value above its limit. */
    public static void checkValueSize(long bytes) {
        Long max = bytes > SMALL_VALUE_BYTES ? MAX_VALUE_BYTES.get() : null;
        if (max != null && bytes > max) {
            throw abandon();
        }
    }

    /** Fails a task before it processes a character or byte string above its limit. */
    public static void checkValue(@Nullable Object value) {
        checkValueSize(value instanceof String text ? text.length() : value instanceof byte[] bytes ? bytes.length : 0);
    }

    /** Fails a task before it does work that is reserved for the statement's thread. */
    public static void forbid() {
        if (MAX_VALUE_BYTES.get() != null) {
            throw abandon();
        }
    }

    /** Returns the exception with which a task leaves its work to the statement's thread. */
    public static IllegalStateException abandon() {
        return new IllegalStateException("a worker needs the statement's thread");
    }
}
