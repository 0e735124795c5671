package org.tarndb.storage.index;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A hash set that numbers byte strings in the order of their first occurrence. It has no object for each key. Not
 * thread-safe.
 */
public final class KeyDictionary {
    private static final int INITIAL_KEYS = 16;

    private byte[] bytes = new byte[INITIAL_KEYS * 8];

    /** Key {@code n} lies between elements {@code n} and {@code n + 1}. */
    private int[] offsets = new int[INITIAL_KEYS + 1];

    /** A table with linear probing. A used slot has a hash code in its high half, and a number plus one in the other. */
    private long[] slots = new long[2 * INITIAL_KEYS];

    private int size;

    public int size() {
        return size;
    }

    public long heapBytes() {
        return bytes.length + (long) offsets.length * Integer.BYTES + (long) slots.length * Long.BYTES;
    }

    /** Returns the number of the key {@code key[0, length)}, which is added if it is new. */
    public int add(byte[] key, int length) {
        return add(key, 0, length);
    }

    /** Returns the number of the key {@code key[from, to)}, which is added if it is new. */
    public int add(byte[] key, int from, int to) {
        int length = to - from;
        int hash = hash(key, from, to);
        int slot = find(key, from, to, hash);
        if (slots[slot] != 0) {
            return (int) slots[slot] - 1;
        }
        int end = Math.addExact(offsets[size], length);
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.addExact(end, end / 2));
        }
        System.arraycopy(key, from, bytes, offsets[size], length);
        offsets[++size] = end;
        slots[slot] = (long) hash << Integer.SIZE | size;
        if (size == offsets.length - 1) {
            grow();
        }
        return size - 1;
    }

    private static int hash(byte[] key, int from, int to) {
        long hash = 0;
        for (int i = from; i < to; i++) {
            hash = (hash + key[i]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash >>> Integer.SIZE);
    }

    /** Returns the slot of a key, or the free slot where it belongs. */
    private int find(byte[] key, int from, int to, int hash) {
        for (int slot = hash & (slots.length - 1); ; slot = (slot + 1) & (slots.length - 1)) {
            int number = (int) slots[slot] - 1;
            if (number < 0
                    || ((int) (slots[slot] >> Integer.SIZE) == hash
                            && Arrays.equals(bytes, offsets[number], offsets[number + 1], key, from, to))) {
                return slot;
            }
        }
    }

    private void grow() {
        offsets = Arrays.copyOf(offsets, 2 * size + 1);
        long[] old = slots;
        slots = new long[4 * size];
        for (long used : old) {
            if (used != 0) {
                int slot = (int) (used >> Integer.SIZE) & (slots.length - 1);
                while (slots[slot] != 0) {
                    slot = (slot + 1) & (slots.length - 1);
                }
                slots[slot] = used;
            }
        }
    }

    /** Returns a copy of the key with a number. */
    public byte[] get(int number) {
        return Arrays.copyOfRange(bytes, offsets[number], offsets[number + 1]);
    }

    public boolean contains(byte[] key) {
        return contains(key, 0, key.length);
    }

    private boolean contains(byte[] key, int from, int to) {
        return size > 0 && slots[find(key, from, to, hash(key, from, to))] != 0;
    }

    /** Passes a copy of each key to an action. */
    public void forEach(Consumer<byte[]> action) {
        for (int i = 0; i < size; i++) {
            action.accept(get(i));
        }
    }

    /** Passes a copy of each key that another dictionary lacks to an action. */
    public void forEachNotIn(KeyDictionary other, Consumer<byte[]> action) {
        for (int i = 0; i < size; i++) {
            if (!other.contains(bytes, offsets[i], offsets[i + 1])) {
                action.accept(get(i));
            }
        }
    }
}
