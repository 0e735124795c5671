package org.tarndb.storage.tree;

import org.jspecify.annotations.Nullable;

/** A cursor over the differences between two sorted maps, in ascending key order. Not thread-safe. */
public interface DiffCursor<V> {
    /** Advances to the next difference. Returns false at the end. */
    boolean next();

    /** Returns the key of the current difference. */
    byte[] key();

    /** Returns the value in the first map, or null if the key was inserted. */
    @Nullable
    V before();

    /** Returns the value in the second map, or null if the key was removed. */
    @Nullable
    V after();
}
