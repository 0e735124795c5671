package org.tarndb.storage.run;

/**
 * A guard that keeps run files on disk. It covers every version and store that its holder obtains or creates after
 * taking it. Without a pin, a read may fail with VERSION_NOT_AVAILABLE. Thread-safe.
 */
public interface Pin extends AutoCloseable {
    /** A pin that guards nothing. */
    Pin NONE = () -> {};

    /** Returns another pin that covers the same versions. This one must not be closed meanwhile. */
    default Pin copy() {
        return NONE;
    }

    /** Releases the pin. Idempotent and non-blocking. */
    @Override
    void close();
}
