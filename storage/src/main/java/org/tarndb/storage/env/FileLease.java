package org.tarndb.storage.env;

/** An exclusive file lock acquired with {@link FileSystem#lock}. */
public interface FileLease extends AutoCloseable {
    /**
     * Checks the lock for a query, which costs less than {@link FileSystem#requireLock}. A new holder must call this
     * method before it commits; that call waits until a former holder's calls throw DATABASE_IN_USE.
     */
    default void requireHeld() {}

    /** Releases the lock. Idempotent. */
    @Override
    void close();
}
