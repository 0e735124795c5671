package org.tarndb.storage.env;

/** An exclusive file lock acquired with {@link FileSystem#lock}. */
public interface FileLease extends AutoCloseable {
    /** Releases the lock. Idempotent. */
    @Override
    void close();
}
