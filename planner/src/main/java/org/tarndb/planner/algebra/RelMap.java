package org.tarndb.planner.algebra;

import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * An identity map keyed by relational nodes. It hashes their IDs, because the first identity hash code of each object
 * needs a call into the JVM. Not thread-safe.
 */
public final class RelMap<V> {
    private static final int MAX_LOAD = 4;

    /** Chains that start with their newest entry. The length is a power of two. */
    private @Nullable Entry[] chains = new Entry[16];

    private int size;

    private record Entry(
            RelNode key, Object value, @Nullable Entry next) {}

    @SuppressWarnings("unchecked") // Only put stores values.
    public @Nullable V get(RelNode key) {
        Entry entry = chains[key.getId() & (chains.length - 1)];
        while (entry != null && entry.key != key) {
            entry = entry.next;
        }
        return entry == null ? null : (V) entry.value;
    }

    /** Adds a value, which hides any earlier one of the same key. */
    public void put(RelNode key, V value) {
        if (++size > MAX_LOAD * chains.length) {
            grow();
        }
        int slot = key.getId() & (chains.length - 1);
        chains[slot] = new Entry(key, value, chains[slot]);
    }

    @SuppressWarnings("unchecked") // Only put stores values.
    private void grow() {
        @Nullable Entry[] old = chains;
        chains = new Entry[MAX_LOAD * old.length];
        size = 1;
        for (Entry entry : old) {
            for (; entry != null; entry = entry.next) {
                if (get(entry.key) == null) {
                    put(entry.key, (V) entry.value);
                }
            }
        }
    }
}
