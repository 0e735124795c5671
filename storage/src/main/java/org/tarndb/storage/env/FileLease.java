package org.tarndb.storage.env;

/** An exclusive file lock acquired with {@link FileSystem#lock}. */
public interface FileLease extends AutoCloseable {
    /** Behaves like {@link FileSystem#requireLock} for the locked directory, without searching for its lock. */
    default void requireHeld() {}

    /** Releases the lock. Idempotent. */
    @Override
    void close();
}
