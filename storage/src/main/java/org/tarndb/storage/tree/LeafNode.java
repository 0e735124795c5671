package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * A leaf node. Only the root can be empty. If all entries have the same value object, as in most indexes, the value is
 * stored once.
 */
final class LeafNode extends Node {
    private static final Object[] NONE = {};

    static final LeafNode EMPTY = new LeafNode(new byte[0][], NONE, 0);

    /** The value shared by all entries, or null if {@code values} is in use. */
    private @Nullable Object commonValue;
    /** One value per entry. Unused while there is a common value. */
    private Object[] values;

    /** Takes ownership of both arrays. */
    LeafNode(byte[][] keys, Object[] values, int size) {
        super(null, keys, size);
        this.values = values;
        shareCommonValue();
    }

    /** Takes ownership of the value array. */
    LeafNode(PackedKeys keys, Object[] values, int size) {
        super(keys, size);
        this.values = values;
        shareCommonValue();
    }

    /** Creates a copy with room for {@code capacity} values. */
    LeafNode(@Nullable Owner owner, LeafNode original, int capacity) {
        super(owner, original);
        commonValue = original.commonValue;
        values = NONE;
        if (commonValue == null && keyCount > 0) {
            values = new Object[capacity];
            System.arraycopy(original.values, 0, values, 0, keyCount);
        }
    }

    private LeafNode(LeafNode original, int from) {
        super(original.owner, original, from);
        commonValue = original.commonValue;
        values = commonValue == null ? Arrays.copyOfRange(original.values, from, original.keyCount) : NONE;
    }

    private void shareCommonValue() {
        for (int i = 1; i < keyCount; i++) {
            if (values[i] != values[0]) {
                return;
            }
        }
        if (keyCount > 0) {
            commonValue = values[0];
            values = NONE;
        }
    }

    @Override
    int level() {
        return 0;
    }

    @Override
    int size() {
        return keyCount;
    }

    @Override
    int entryCount() {
        return keyCount;
    }

    Object value(int index) {
        Object shared = commonValue;
        return shared == null ? values[index] : shared;
    }

    /** Returns how many consecutive entries, at most {@code max}, have the same key and value in another leaf. */
    int countSameEntries(int from, LeafNode other, int otherFrom, int max) {
        if (from == otherFrom && sharesKeysWith(other)) {
            return firstDifference(other, from, from + max) - from;
        }
        int count = 0;
        while (count < max
                && value(from + count) == other.value(otherFrom + count)
                && compareKey(from + count, other, otherFrom + count) == 0) {
            count++;
        }
        return count;
    }

    /**
     * Returns the first index in {@code [from, to)} at which the values differ, or {@code to} if there is none. Both
     * leaves must have the same keys.
     */
    private int firstDifference(LeafNode other, int from, int to) {
        int index = from;
        if (commonValue == null && other.commonValue == null) {
            Object[] ownValues = values;
            Object[] otherValues = other.values;
            while (index < to && ownValues[index] == otherValues[index]) {
                index++;
            }
        } else {
            while (index < to && value(index) == other.value(index)) {
                index++;
            }
        }
        return index;
    }

    @Nullable
    Object commonValue() {
        return commonValue;
    }

    Object[] values() {
        return values;
    }

    void copyValues(int from, Object[] target, int offset, int count) {
        if (commonValue == null) {
            System.arraycopy(values, from, target, offset, count);
        } else {
            Arrays.fill(target, offset, offset + count, commonValue);
        }
    }

    @Override
    LeafNode copy(Owner owner) {
        return new LeafNode(owner, this, keyCount);
    }

    void setValue(int index, Object value) {
        if (value != commonValue) {
            expandValues(keyCount);
            values[index] = value;
        }
    }

    /** Inserts an entry, growing the arrays to {@code capacity} if they are full. */
    void insert(int index, byte[] key, Object value, int capacity) {
        if (keyCount == 0) {
            commonValue = value;
            values = NONE;
        } else if (value != commonValue) {
            expandValues(capacity);
            if (values.length == keyCount) {
                values = Arrays.copyOf(values, capacity);
            }
            System.arraycopy(values, index, values, index + 1, keyCount - index);
            values[index] = value;
        }
        insertKey(index, key, capacity);
    }

    /** Adds an entry above all others, unless that requires new arrays. The leaf must not be empty. */
    boolean tryAppend(byte[] key, Object value) {
        int index = keyCount;
        if ((commonValue == null ? index == values.length : value != commonValue) || !tryAppendKey(key)) {
            return false;
        }
        if (commonValue == null) {
            values[index] = value;
        }
        return true;
    }

    /** Replaces the common value with an array that has one value per entry. */
    private void expandValues(int capacity) {
        if (commonValue != null) {
            values = new Object[capacity];
            Arrays.fill(values, 0, keyCount, commonValue);
            commonValue = null;
        }
    }

    void removeAt(int index) {
        removeKey(index);
        if (keyCount == 0) {
            commonValue = null;
            values = NONE;
        } else if (commonValue == null) {
            System.arraycopy(values, index + 1, values, index, keyCount - index);
            clear(values, keyCount, keyCount + 1);
        }
    }

    @Override
    byte[] separator(int from) {
        return key(from);
    }

    @Override
    LeafNode splitOff(int from) {
        LeafNode right = new LeafNode(this, from);
        truncateKeys(from);
        values = commonValue == null ? Arrays.copyOf(values, from) : NONE;
        return right;
    }

    @Override
    void append(byte[] separator, Node right) {
        LeafNode other = (LeafNode) right;
        if (keyCount == 0 || other.keyCount == 0) {
            throw TarnException.internal("cannot merge an empty leaf");
        }
        if (commonValue == null || commonValue != other.commonValue) {
            int total = keyCount + other.keyCount;
            expandValues(total);
            values = Arrays.copyOf(values, Math.max(values.length, total));
            other.copyValues(0, values, keyCount, other.keyCount);
        }
        appendKeys(other);
    }
}
