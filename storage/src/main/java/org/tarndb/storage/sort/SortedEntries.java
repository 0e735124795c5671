package org.tarndb.storage.sort;

import org.jspecify.annotations.Nullable;

/**
 * A cursor over sorted entries in ascending unsigned byte order. It starts before the first entry. The bytes of an
 * entry must not be modified and are valid only until the next call to {@link #next()}.
 */
public interface SortedEntries {
    /**
     * Advances to the next entry. Returns false at the end.
     *
     * @throws org.tarndb.storage.error.TarnException IO_ERROR if a spill file is unreadable or corrupted, or an error
     *     from the cancellation check
     */
    boolean next();

    /** Returns the array that contains the entry between {@link #start()} and {@link #end()}. */
    byte[] bytes();

    int start();

    int end();

    /** Returns a copy of the entry's value, or null if it has none. */
    byte @Nullable [] value();
}
