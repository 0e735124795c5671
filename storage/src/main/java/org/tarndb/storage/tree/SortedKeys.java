package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The sorted, distinct keys of a node, stored either as separate arrays or as {@link PackedKeys}.
 *
 * <p>A parallel array caches eight bytes of each key, taken after the bytes that all keys share. A binary search runs
 * on this array and reads a full key only to break a tie. The invariants are:
 *
 * <ul>
 *   <li>All keys share at least their first {@code skip} bytes.
 *   <li>{@code prefixes[i] == KeyPrefix.of(key(i), skip)}.
 *   <li>If {@code uniformLength >= 0}, all keys have that length.
 * </ul>
 */
abstract class SortedKeys {
    private static final int VARIABLE_LENGTH = -1;
    private static final byte[][] NONE = {};

    /** Not used while the keys are packed. */
    byte[][] keys;

    @Nullable
    PackedKeys packed;

    long[] prefixes;
    int keyCount;
    private int skip;
    private int uniformLength = VARIABLE_LENGTH;
    /** Whether the arrays are shared with another node and must be copied before a write. */
    private boolean shared;

    /** Takes ownership of an array of sorted, distinct keys. */
    SortedKeys(byte[][] keys, int keyCount) {
        this.keys = keys;
        this.keyCount = keyCount;
        prefixes = new long[keys.length];
        computePrefixes();
    }

    SortedKeys(PackedKeys packed, int keyCount) {
        this.keys = NONE;
        this.packed = packed;
        this.keyCount = keyCount;
        prefixes = new long[keyCount];
        computePrefixes();
    }

    /** Creates a copy that shares the original's arrays until it is modified. */
    SortedKeys(SortedKeys original) {
        keys = original.keys;
        packed = original.packed;
        prefixes = original.prefixes;
        keyCount = original.keyCount;
        skip = original.skip;
        uniformLength = original.uniformLength;
        shared = true;
    }

    /** Copies the keys starting at index {@code from}. */
    SortedKeys(SortedKeys original, int from) {
        keyCount = original.keyCount - from;
        if (original.packed == null) {
            keys = Arrays.copyOfRange(original.keys, from, original.keyCount);
        } else {
            keys = NONE;
            packed = original.packed.slice(from, original.keyCount);
        }
        prefixes = Arrays.copyOfRange(original.prefixes, from, original.keyCount);
        skip = original.skip;
        uniformLength = original.uniformLength;
        updateSkip();
    }

    /** Returns a key, copying it if the keys are packed. */
    final byte[] key(int index) {
        return packed == null ? keys[index] : packed.key(index);
    }

    /** Returns the array that contains a key between {@link #keyStart} and {@link #keyEnd}. Do not modify it. */
    final byte[] keyBytes(int index) {
        return packed == null ? keys[index] : packed.bytes();
    }

    final int keyStart(int index) {
        return packed == null ? 0 : packed.start(index);
    }

    final int keyEnd(int index) {
        return packed == null ? keys[index].length : packed.end(index);
    }

    /** Returns whether both nodes share their key storage, which implies that their keys are equal. */
    final boolean sharesKeysWith(SortedKeys other) {
        return prefixes == other.prefixes && keyCount == other.keyCount;
    }

    final void copyKeys(int from, byte[][] target, int offset, int count) {
        if (packed == null) {
            System.arraycopy(keys, from, target, offset, count);
        } else {
            for (int i = 0; i < count; i++) {
                target[offset + i] = packed.key(from + i);
            }
        }
    }

    /** Returns the index of the key, or {@code ~insertionPoint} if it is absent. */
    final int find(byte[] key) {
        if (skip > 0) {
            // The first packed key is at the start of the array.
            byte[] first = keyBytes(0);
            int order = Arrays.compareUnsigned(key, 0, Math.min(key.length, skip), first, 0, skip);
            if (order != 0) {
                return order < 0 ? ~0 : ~keyCount;
            }
        }
        long prefix = KeyPrefix.of(key, skip);
        int low = lowerBound(prefix);
        if (low == keyCount || prefixes[low] != prefix) {
            return ~low;
        }
        return isPrefixConclusive(key) ? low : breakTie(key, prefix, low);
    }

    /**
     * Returns the index of the key, or an arbitrary negative number if it is absent. Faster than {@link #find}, because
     * it does not compare the skipped bytes first.
     */
    final int findExact(byte[] key) {
        if (key.length < skip) {
            return -1;
        }
        long prefix = KeyPrefix.of(key, skip);
        int low = lowerBound(prefix);
        if (low == keyCount || prefixes[low] != prefix) {
            return -1;
        }
        return skip == 0 && isPrefixConclusive(key) ? low : breakTie(key, prefix, low);
    }

    /** Returns the number of keys less than the key, or less than or equal if {@code orEqual} is set. */
    final int countBelow(byte[] key, boolean orEqual) {
        int found = find(key);
        if (found < 0) {
            return ~found;
        }
        return orEqual ? found + 1 : found;
    }

    /** Returns whether equal prefixes imply equal keys: all lengths match and the prefix covers the rest of the key. */
    private boolean isPrefixConclusive(byte[] key) {
        return key.length == uniformLength && key.length - skip <= Long.BYTES;
    }

    /** Performs a branch-free binary search. The JIT compiles the comparison to a conditional move. */
    private int lowerBound(long prefix) {
        long[] sorted = prefixes;
        int base = 0;
        int length = keyCount;
        while (length > 1) {
            int half = length >>> 1;
            base += sorted[base + half - 1] < prefix ? half : 0;
            length -= half;
        }
        return length == 1 && sorted[base] < prefix ? base + 1 : base;
    }

    private int breakTie(byte[] key, long prefix, int first) {
        int low = first;
        int high = first + 1;
        while (high < keyCount && prefixes[high] == prefix) {
            high++;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, key);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return ~low;
    }

    final int compare(int index, byte[] key) {
        return packed == null
                ? Arrays.compareUnsigned(keys[index], key)
                : Arrays.compareUnsigned(packed.bytes(), packed.start(index), packed.end(index), key, 0, key.length);
    }

    /** Inserts a key, growing the arrays to {@code capacity} if they are full. */
    final void insertKey(int index, byte[] key, int capacity) {
        ensureWritable(!shared && keyCount < prefixes.length ? prefixes.length : capacity);
        setPacked(packed == null ? null : packed.with(keyCount, index, key));
        if (packed == null) {
            System.arraycopy(keys, index, keys, index + 1, keyCount - index);
            keys[index] = key;
        }
        System.arraycopy(prefixes, index, prefixes, index + 1, keyCount - index);
        keyCount++;
        if (keyCount == 1) {
            computePrefixes();
            return;
        }
        if (key.length != uniformLength) {
            uniformLength = VARIABLE_LENGTH;
        }
        if (skip > 0 && commonLength(index, index == 0 ? 1 : 0) < skip) {
            computePrefixes();
        } else {
            prefixes[index] = KeyPrefix.of(key, skip);
        }
    }

    final void removeKey(int index) {
        ensureWritable(prefixes.length);
        setPacked(packed == null || keyCount == 1 ? null : packed.without(keyCount, index));
        keyCount--;
        if (packed == null) {
            System.arraycopy(keys, index + 1, keys, index, keyCount - index);
            clear(keys, keyCount, keyCount + 1);
        }
        System.arraycopy(prefixes, index + 1, prefixes, index, keyCount - index);
        if (keyCount == 0) {
            skip = 0;
        }
    }

    /** Replaces the packed keys. A null argument switches to the unpacked representation. */
    private void setPacked(@Nullable PackedKeys changed) {
        if (packed != null && changed == null) {
            keys = packed.unpack(keyCount, prefixes.length);
        }
        packed = changed;
    }

    /** Replaces a key. The new key must preserve the sort order. */
    final void replaceKey(int index, byte[] key) {
        removeKey(index);
        insertKey(index, key, prefixes.length);
    }

    final void truncateKeys(int count) {
        if (packed == null) {
            keys = Arrays.copyOf(keys, count);
        } else {
            packed = packed.slice(0, count);
        }
        prefixes = Arrays.copyOf(prefixes, count);
        shared = false;
        keyCount = count;
        updateSkip();
    }

    /** Appends the keys of another node, which must all be greater than this node's keys. */
    final void appendKeys(SortedKeys other) {
        int total = keyCount + other.keyCount;
        ensureWritable(Math.max(prefixes.length, total));
        setPacked(null);
        other.copyKeys(0, keys, keyCount, other.keyCount);
        keyCount = total;
        computePrefixes();
    }

    private void ensureWritable(int capacity) {
        if (shared || prefixes.length != capacity) {
            if (packed == null) {
                keys = Arrays.copyOf(keys, capacity);
            }
            prefixes = Arrays.copyOf(prefixes, capacity);
            shared = false;
        }
    }

    /** Recomputes the prefixes after a split if the remaining keys share more leading bytes. */
    private void updateSkip() {
        if (skip != computeSkip()) {
            computePrefixes();
        }
    }

    private void computePrefixes() {
        uniformLength = keyCount == 0 ? VARIABLE_LENGTH : keyLength(0);
        for (int i = 1; i < keyCount; i++) {
            if (keyLength(i) != uniformLength) {
                uniformLength = VARIABLE_LENGTH;
            }
        }
        skip = computeSkip();
        for (int i = 0; i < keyCount; i++) {
            prefixes[i] = KeyPrefix.of(keyBytes(i), keyStart(i) + skip, keyEnd(i));
        }
    }

    private int keyLength(int index) {
        return keyEnd(index) - keyStart(index);
    }

    /** Returns the length of the common prefix of two keys. */
    final int commonLength(int first, int second) {
        return KeyPrefix.commonLength(
                keyBytes(first), keyStart(first), keyEnd(first), keyBytes(second), keyStart(second), keyEnd(second));
    }

    /**
     * Returns the number of bytes to skip. Short fixed-length keys skip none, so searches need only the prefix array.
     */
    private int computeSkip() {
        if (keyCount == 0 || (uniformLength >= 0 && uniformLength <= Long.BYTES)) {
            return 0;
        }
        return commonLength(0, keyCount - 1);
    }

    /** Nulls unused slots so that their contents can be garbage collected. */
    @SuppressWarnings("NullAway")
    static void clear(Object[] array, int from, int to) {
        Arrays.fill(array, from, to, null);
    }

    final int skip() {
        return skip;
    }

    final int uniformLength() {
        return uniformLength;
    }
}
