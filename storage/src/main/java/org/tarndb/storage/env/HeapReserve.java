package org.tarndb.storage.env;

import org.jspecify.annotations.Nullable;

/**
 * Memory for work that must finish although the application has exhausted the heap, such as confirming a commit or
 * releasing locks. That work consists of idempotent steps, and repeats them after an {@link OutOfMemoryError}. Each
 * caller has its own loop, because passing a lambda would allocate. Thread-safe.
 */
public final class HeapReserve {
    /** At least half a region of G1, which allocates only in empty regions. */
    private static final int BYTES =
            (int) Math.min(16 << 20, Math.max(512 << 10, Runtime.getRuntime().maxMemory() / 2048));

    private static final int MAX_ATTEMPTS = 32;

    private static volatile byte @Nullable [] reserve;

    private HeapReserve() {}

    /** Allocates the reserve if it is missing. Call this where an {@link OutOfMemoryError} is still harmless. */
    public static void restore() {
        if (reserve == null) {
            reserve = new byte[BYTES];
        }
    }

    /** Frees the reserve before a retry. The caller itself may be holding the rest of the heap. */
    public static void release() {
        reserve = null;
        Thread.yield();
    }

    /** Behaves like {@link #release()}, but throws the error after too many attempts, which are counted from 1. */
    public static void releaseOrThrow(OutOfMemoryError error, int attempt) {
        if (attempt >= MAX_ATTEMPTS) {
            throw error;
        }
        release();
    }
}
