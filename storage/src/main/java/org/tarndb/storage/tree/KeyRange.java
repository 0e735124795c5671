package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A range of keys in unsigned byte order. The bounds are not copied and must not be modified.
 *
 * @param from the lower bound, or null if unbounded
 * @param to the upper bound, or null if unbounded
 */
public record KeyRange(byte @Nullable [] from, boolean fromInclusive, byte @Nullable [] to, boolean toInclusive) {
    private static final KeyRange ALL = new KeyRange(null, true, null, true);

    public static KeyRange all() {
        return ALL;
    }

    /** Returns the range of all keys that start with the prefix. */
    public static KeyRange prefix(byte[] prefix) {
        return new KeyRange(prefix, true, successorOfPrefix(prefix), false);
    }

    /** Returns the prefix if this is the range of all keys with a prefix, and otherwise null. */
    public byte @Nullable [] asPrefix() {
        return from != null && fromInclusive && !toInclusive && Arrays.equals(to, successorOfPrefix(from))
                ? from
                : null;
    }

    /** Returns the smallest key greater than all keys with the prefix, or null if the prefix is all 0xFF bytes. */
    public static byte @Nullable [] successorOfPrefix(byte[] prefix) {
        for (int end = prefix.length; end > 0; end--) {
            if (prefix[end - 1] != (byte) 0xFF) {
                byte[] successor = Arrays.copyOf(prefix, end);
                successor[end - 1]++;
                return successor;
            }
        }
        return null;
    }
}
