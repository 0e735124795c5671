package org.tarndb.storage.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** An immutable map from object IDs, stored as a radix tree. An update copies only the path to one entry. */
public final class IdMap<V> {
    private static final int BITS = 5;
    private static final int MASK = (1 << BITS) - 1;
    private static final Object[] EMPTY_NODE = {};
    private static final IdMap<?> EMPTY = new IdMap<>(EMPTY_NODE, 0);

    /** Nodes have no trailing nulls. */
    private final @Nullable Object[] root;
    /** The position of the ID bits that select a child of the root. */
    private final int shift;

    private IdMap(@Nullable Object[] root, int shift) {
        this.root = root;
        this.shift = shift;
    }

    @SuppressWarnings("unchecked") // The empty map holds no values.
    public static <V> IdMap<V> empty() {
        return (IdMap<V>) EMPTY;
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    public @Nullable V get(long id) {
        if (!covers(id, shift)) {
            return null;
        }
        @Nullable Object[] node = root;
        for (int position = shift; ; position -= BITS) {
            int slot = (int) (id >>> position) & MASK;
            Object found = slot < node.length ? node[slot] : null;
            if (position == 0 || found == null) {
                return (V) found;
            }
            node = (Object[]) found;
        }
    }

    /** Returns a map with an entry set, or removed if the value is null. */
    @SuppressWarnings("ReferenceEquality") // Callers compare the values by identity.
    public IdMap<V> with(long id, @Nullable V value) {
        if (value == get(id)) {
            return this;
        }
        @Nullable Object[] top = root;
        int position = shift;
        for (; !covers(id, position); position += BITS) {
            top = top.length == 0 ? top : new Object[] {top};
        }
        return new IdMap<>(update(top, position, id, value), position);
    }

    /** Returns the value with the lowest ID. The map must not be empty. */
    @SuppressWarnings("unchecked") // All stored values have type V.
    public V first() {
        Object node = root;
        for (int position = shift; position >= 0; position -= BITS) {
            Object child = null;
            for (int slot = 0; child == null; slot++) {
                child = ((Object[]) node)[slot];
            }
            node = child;
        }
        return (V) node;
    }

    /** Returns the IDs in ascending order. */
    public List<Long> ids() {
        return idsNotIn(empty());
    }

    /** Returns the IDs that another map lacks or maps to another object. Skips the nodes that the maps share. */
    public List<Long> idsNotIn(IdMap<V> other) {
        Object theirs = other.root;
        for (int position = other.shift; position != shift; position += position < shift ? BITS : -BITS) {
            theirs = position < shift ? new Object[] {theirs} : theirs == null ? null : child((Object[]) theirs, 0);
        }
        List<Long> ids = new ArrayList<>();
        compare(root, theirs, shift, 0, ids);
        return ids;
    }

    private static void compare(@Nullable Object own, @Nullable Object theirs, int position, long id, List<Long> ids) {
        if (own == null || own == theirs) {
            return;
        }
        if (position < 0) {
            ids.add(id);
            return;
        }
        @Nullable Object[] node = (Object[]) own;
        for (int slot = 0; slot < node.length; slot++) {
            Object other = theirs == null ? null : child((Object[]) theirs, slot);
            compare(node[slot], other, position - BITS, id | (long) slot << position, ids);
        }
    }

    /** Returns a copy with a function applied to each ID and value, in ascending order. */
    public IdMap<V> map(BiFunction<Long, V, V> mapper) {
        return new IdMap<>(map(root, shift, 0, mapper), shift);
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    private @Nullable Object[] map(@Nullable Object[] node, int position, long prefix, BiFunction<Long, V, V> mapper) {
        @Nullable Object[] copy = node.clone();
        for (int slot = 0; slot < copy.length; slot++) {
            Object child = node[slot];
            long id = prefix | (long) slot << position;
            if (child != null) {
                copy[slot] = position == 0
                        ? mapper.apply(id, (V) child)
                        : map((Object[]) child, position - BITS, id, mapper);
            }
        }
        return copy;
    }

    public boolean isEmpty() {
        return root.length == 0;
    }

    /** Returns the values in the order of their IDs. */
    public List<V> values() {
        if (isEmpty()) {
            return List.of();
        }
        List<V> values = new ArrayList<>(1);
        addValues(root, shift, values);
        return values;
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    private void addValues(@Nullable Object[] node, int position, List<V> values) {
        for (Object child : node) {
            if (child != null && position == 0) {
                values.add((V) child);
            } else if (child != null) {
                addValues((Object[]) child, position - BITS, values);
            }
        }
    }

    private static boolean covers(long id, int shift) {
        return (id >>> shift & ~MASK) == 0;
    }

    private static @Nullable Object child(@Nullable Object[] node, int slot) {
        return slot < node.length ? node[slot] : null;
    }

    private static @Nullable Object[] update(@Nullable Object[] node, int position, long id, @Nullable Object value) {
        int slot = (int) (id >>> position) & MASK;
        int length = Math.max(node.length, slot + 1);
        @Nullable Object[] copy = Arrays.copyOf(node, length);
        if (position == 0) {
            copy[slot] = value;
        } else {
            @Nullable
            Object[] child =
                    update(copy[slot] instanceof Object[] existing ? existing : EMPTY_NODE, position - BITS, id, value);
            copy[slot] = child.length == 0 ? null : child;
        }
        while (length > 0 && copy[length - 1] == null) {
            length--;
        }
        return length == copy.length ? copy : Arrays.copyOf(copy, length);
    }
}
