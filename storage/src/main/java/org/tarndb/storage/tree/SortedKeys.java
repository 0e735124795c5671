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
    private static final short VARIABLE_LENGTH = -1;
    private static final byte[][] NONE = {};

    /** Not used while the keys are packed. */
    byte[][] keys;

    @Nullable
    PackedKeys packed;

    long[] prefixes;
    int keyCount;
    // Short fields save eight bytes in each node.
    private short skip;
    private short uniformLength = VARIABLE_LENGTH;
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
        refinePrefixes();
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

    /** Compares a key with one of another node. */
    final int compareKey(int index, SortedKeys other, int otherIndex) {
        byte[] bytes = keyBytes(index);
        byte[] otherBytes = other.keyBytes(otherIndex);
        return bytes == otherBytes && (packed == null || index == otherIndex)
                ? 0
                : Keys.compare(
                        bytes,
                        keyStart(index),
                        keyEnd(index),
                        otherBytes,
                        other.keyStart(otherIndex),
                        other.keyEnd(otherIndex));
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
            int order = Keys.compare(key, 0, Math.min(key.length, skip), keyBytes(0), 0, skip);
            if (order != 0) {
                return order < 0 ? ~0 : ~keyCount;
            }
        }
        long prefix = KeyPrefix.of(key, skip);
        // A branch-free binary search. The JIT compiles the comparison to a conditional move.
        int low = 0;
        int length = keyCount;
        while (length > 1) {
            int half = length >>> 1;
            low += prefixes[low + half - 1] < prefix ? half : 0;
            length -= half;
        }
        low += length == 1 && prefixes[low] < prefix ? 1 : 0;
        if (low == keyCount || prefixes[low] != prefix) {
            return ~low;
        }
        if (key.length == uniformLength && key.length - skip <= Long.BYTES) {
            return low; // The prefix covers the rest of the key.
        }
        int high = low + 1;
        while (high < keyCount && prefixes[high] == prefix) {
            high++;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            int start = keyStart(middle);
            int end = keyEnd(middle);
            int equal = Math.min(skip + Long.BYTES, Math.min(end - start, key.length));
            int order = Keys.compare(keyBytes(middle), start + equal, end, key, equal, key.length);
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

    /** Returns a key minus the one at an index, if all keys are numbers of up to eight bytes. Otherwise returns -1. */
    final long distanceFrom(int index, byte[] key) {
        return index >= 0 && isWholePrefix(key)
                ? (KeyPrefix.of(key, 0) - prefixes[index]) >>> (Long.SIZE - Byte.SIZE * key.length)
                : -1;
    }

    /** Behaves like {@link #find(byte[])}, but is faster if the key is at the guessed index. */
    final int find(byte[] key, long guess) {
        return guess >= 0 && guess < keyCount && isWholePrefix(key) && prefixes[(int) guess] == KeyPrefix.of(key, 0)
                ? (int) guess
                : find(key);
    }

    private boolean isWholePrefix(byte[] key) {
        return skip == 0 && key.length == uniformLength && key.length <= Long.BYTES;
    }

    /** Returns the number of keys less than the key, or less than or equal if {@code orEqual} is set. */
    final int countBelow(byte[] key, boolean orEqual) {
        int found = find(key);
        if (found < 0) {
            return ~found;
        }
        return orEqual ? found + 1 : found;
    }

    final int compare(int index, byte[] key) {
        return Keys.compare(keyBytes(index), keyStart(index), keyEnd(index), key, 0, key.length);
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

        if (key.length != uniformLength) {
            uniformLength = VARIABLE_LENGTH;
        }
        if (keyCount == 1 || (skip > 0 && commonLength(index, index == 0 ? 1 : 0) < skip)) {
            computePrefixes();
        } else {
            prefixes[index] = KeyPrefix.of(key, skip);
        }
    }

    /** Adds a key above all others, unless that requires new arrays or new prefixes. There must already be a key. */
    final boolean tryAppendKey(byte[] key) {
        if (shared
                || packed != null
                || keyCount == prefixes.length
                || (skip > 0 && KeyPrefix.commonLength(keys[0], 0, skip, key, 0, key.length) < skip)) {
            return false;
        }
        if (key.length != uniformLength) {
            uniformLength = VARIABLE_LENGTH;
        }
        keys[keyCount] = key;
        prefixes[keyCount++] = KeyPrefix.of(key, skip);
        return true;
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
        if (count == prefixes.length) {
            return;
        }
        if (packed == null) {
            keys = Arrays.copyOf(keys, count);
        } else {
            packed = packed.slice(0, count);
        }
        prefixes = Arrays.copyOf(prefixes, count);
        shared = false;
        keyCount = count;
        refinePrefixes();
    }

    /** Recomputes the prefixes after a split, if the keys may now have one length or share more leading bytes. */
    private void refinePrefixes() {
        if (uniformLength == VARIABLE_LENGTH || computeSkip() != skip) {
            computePrefixes();
        }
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
                byte[][] copy = new byte[capacity][];
                System.arraycopy(keys, 0, copy, 0, keyCount);
                keys = copy;
            }
            prefixes = Arrays.copyOf(prefixes, capacity);
            shared = false;
        }
    }

    private void computePrefixes() {
        uniformLength = keyCount == 0 || keyLength(0) > Short.MAX_VALUE ? VARIABLE_LENGTH : (short) keyLength(0);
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
    private short computeSkip() {
        if (keyCount == 0 || (uniformLength >= 0 && uniformLength <= Long.BYTES)) {
            return 0;
        }
        return (short) Math.min(Short.MAX_VALUE, commonLength(0, keyCount - 1));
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
