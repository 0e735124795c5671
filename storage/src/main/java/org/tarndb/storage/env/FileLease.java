package org.tarndb.storage.env;

/** An exclusive file lock acquired with {@link FileSystem#lock}. */
public interface FileLease extends AutoCloseable {
    /**
     * Throws DATABASE_IN_USE if this method may have returned for a process that has taken the lock over. That suffices
     * for reads, and costs less than {@link FileSystem#requireLock}.
     */
    default void requireHeld() {}

    /** Releases the lock. Idempotent. */
    @Override
    void close();
}
