package org.tarndb.storage.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * A bulk loader that builds a tree of full nodes from entries in strictly ascending key order. It packs the keys of
 * each leaf unless they are too long. Single-use and not thread-safe.
 */
public final class TreeBuilder<V> {
    private final Fanout fanout;
    private final List<Node> leaves = new ArrayList<>();
    /** The smallest key of each leaf. */
    private final List<byte[]> lowest = new ArrayList<>();

    /** The concatenated keys of the current leaf, delimited by {@code offsets}. */
    private byte[] buffer = new byte[0];

    private final char[] offsets;
    /** The keys of the current leaf if they do not fit in the buffer, otherwise null. */
    private byte @Nullable [][] unpackedKeys;

    private Object[] values;
    private int leafSize;
    private long size;

    /** The array that contains the previous key between {@code lastStart} and {@code lastEnd}. */
    private byte @Nullable [] last;

    private int lastStart;
    private int lastEnd;

    TreeBuilder(Fanout fanout) {
        this.fanout = fanout;
        offsets = new char[fanout.leaf() + 1];
        values = new Object[fanout.leaf()];
    }

    /**
     * Adds an entry, copying the key but not the value.
     *
     * @throws TarnException INTERNAL_ERROR if the key is not greater than the previous key
     */
    public void add(byte[] key, V value) {
        add(key, 0, key.length, value);
    }

    /**
     * Adds an entry whose key is {@code bytes[start, end)}, copying the key but not the value.
     *
     * @throws TarnException INTERNAL_ERROR if the key is not greater than the previous key
     */
    public void add(byte[] bytes, int start, int end, V value) {
        if (last != null && Arrays.compareUnsigned(last, lastStart, lastEnd, bytes, start, end) >= 0) {
            HexFormat hex = HexFormat.of();
            throw TarnException.internal("out-of-order key " + hex.formatHex(bytes, start, end) + " in bulk load after "
                    + hex.formatHex(last, lastStart, lastEnd));
        }
        if (leafSize == fanout.leaf()) {
            flush();
        }
        addKey(bytes, start, end);
        values[leafSize] = value;
        leafSize++;
        size++;
    }

    private void addKey(byte[] bytes, int start, int end) {
        int offset = offsets[leafSize];
        int length = end - start;
        if (unpackedKeys == null && length > PackedKeys.MAX_LOADED_BYTES - offset) {
            unpackedKeys = new PackedKeys(buffer, offsets, -1).unpack(leafSize, fanout.leaf());
        }
        if (unpackedKeys != null) {
            unpackedKeys[leafSize] = Arrays.copyOfRange(bytes, start, end);
            setLast(unpackedKeys[leafSize], 0, length);
        } else {
            if (length > buffer.length - offset) {
                buffer = Arrays.copyOf(buffer, Math.min(PackedKeys.MAX_LOADED_BYTES, 4 * (offset + length)));
            }
            System.arraycopy(bytes, start, buffer, offset, length);
            offsets[leafSize + 1] = (char) (offset + length);
            setLast(buffer, offset, offset + length);
        }
    }

    private void setLast(byte[] array, int start, int end) {
        last = array;
        lastStart = start;
        lastEnd = end;
    }

    public long size() {
        return size;
    }

    /** Returns the tree. The builder must not be used afterward. */
    public Tree<V> build() {
        if (size == 0) {
            return Tree.empty(fanout);
        }
        flush();
        List<Node> nodes = leaves;
        List<byte[]> lowestKeys = lowest;
        for (int level = 1; nodes.size() > 1; level++) {
            List<Node> parents = new ArrayList<>();
            List<byte[]> lowestOfParents = new ArrayList<>();
            for (int from = 0, to; from < nodes.size(); from = to) {
                to = endOfGroup(from, nodes.size());
                parents.add(parent(level, nodes.subList(from, to), lowestKeys.subList(from, to)));
                lowestOfParents.add(lowestKeys.get(from));
            }
            nodes = parents;
            lowestKeys = lowestOfParents;
        }
        return new Tree<>(nodes.get(0), size, fanout);
    }

    private void flush() {
        Object[] leafValues = Arrays.copyOf(values, leafSize);
        if (unpackedKeys == null) {
            PackedKeys keys = PackedKeys.of(buffer, offsets, leafSize);
            leaves.add(new LeafNode(keys, leafValues, leafSize));
            lowest.add(keys.key(0));
        } else {
            leaves.add(new LeafNode(Arrays.copyOf(unpackedKeys, leafSize), leafValues, leafSize));
            lowest.add(unpackedKeys[0]);
            unpackedKeys = null;
        }
        leafSize = 0;
    }

    /**
     * Returns the end of the next group of siblings. Groups are full unless that would leave one child for the last.
     */
    private int endOfGroup(int from, int total) {
        int remaining = total - from;
        if (remaining == fanout.inner() + 1) {
            return from + fanout.inner() - 1;
        }
        return from + Math.min(remaining, fanout.inner());
    }

    private static InnerNode parent(int level, List<Node> children, List<byte[]> lowest) {
        byte[][] separators = lowest.subList(1, lowest.size()).toArray(new byte[0][]);
        int[] counts = new int[children.size()];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = children.get(i).entryCount();
        }
        return new InnerNode(null, level, separators, children.toArray(new Node[0]), counts);
    }
}
