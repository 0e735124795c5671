package org.tarndb.txn.memory;

/** A holder of memory that can be reclaimed under pressure. */
@FunctionalInterface
public interface Evictable {
    /** Tries to free at least {@code bytes}, updates the account, and returns whether anything was freed. */
    boolean evict(long bytes);
}
