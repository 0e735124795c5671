package org.tarndb.planner.algebra;

import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * An identity map keyed by relational nodes. It hashes their IDs, because the first identity hash code of each object
 * needs a call into the JVM. Not thread-safe.
 */
public final class RelMap<V> {

    /** Alternating keys and values, with linear probing. The length is a power of two. */
    private @Nullable Object[] slots = new Object[32];

    private int size;

    @SuppressWarnings("unchecked") // Only put stores values.
    public @Nullable V get(RelNode key) {
        return (V) slots[find(key) + 1];
    }

    public void put(RelNode key, V value) {
        size += store(key, value) ? 1 : 0;
        if (3 * size > slots.length) {
            @Nullable Object[] old = slots;
            slots = new Object[4 * old.length];
            for (int i = 0; i < old.length; i += 2) {
                if (old[i] != null) {
                    store((RelNode) old[i], old[i + 1]);
                }
            }
        }
    }

    /** Returns whether the key is new. */
    private boolean store(RelNode key, @Nullable Object value) {
        int slot = find(key);
        boolean isNew = slots[slot] == null;
        slots[slot] = key;
        slots[slot + 1] = value;
        return isNew;
    }

    private int find(RelNode key) {
        int mask = slots.length - 2;
        int slot = key.getId() * 0x9E3779B9 >>> 8 & mask; // Consecutive IDs would form long runs.
        while (slots[slot] != null && slots[slot] != key) {
            slot = (slot + 2) & mask;
        }
        return slot;
    }
}
