package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * An ascending or descending cursor over a key range of a tree. It starts before the first entry and does not need to
 * be closed. Not thread-safe.
 */
final class TreeCursor<V> implements Cursor<V> {
    private static final InnerNode[] NO_NODES = {};
    private static final int[] NO_SLOTS = {};

    private final Node root;
    private final KeyRange range;
    private final boolean descending;
    /** The ancestors of the current leaf, indexed by level from 1. {@code slots} holds the child index in each. */
    private final InnerNode[] path;

    private final int[] slots;
    private @Nullable LeafNode leaf;
    /** The unread entries of the current leaf are the window {@code [low, high)}. */
    private int low;

    private int high;
    /** Whether the range ends in the current leaf. */
    private boolean lastLeaf;

    /** The leaf that holds the current entry, or null before the first entry. */
    private @Nullable LeafNode entryLeaf;

    private int entry;
    /** The current key, cached by {@link #key()}. */
    private byte @Nullable [] key;

    TreeCursor(Node root, KeyRange range, boolean descending) {
        this.root = root;
        this.range = range;
        this.descending = descending;
        path = root.level() == 0 ? NO_NODES : new InnerNode[root.level() + 1];
        slots = root.level() == 0 ? NO_SLOTS : new int[root.level() + 1];
    }

    @Override
    public boolean next() {
        if (low >= high && !nextWindow()) {
            return false;
        }
        moveTo(leaf(), descending ? --high : low++);
        return true;
    }

    @Override
    public boolean next(KeyTest isWanted) {
        LeafNode current = leaf;
        if (!descending && current != null) {
            int first = low;
            while (first < high && !isWanted.test(current.keyBytes(first), current.keyStart(first))) {
                first++;
            }
            low = first;
        }
        return next();
    }

    private void moveTo(LeafNode leaf, int index) {
        entryLeaf = leaf;
        entry = index;
        key = null;
    }

    @Override
    public byte[] key() {
        if (key == null) {
            key = entryLeaf().key(entry);
        }
        return key;
    }

    @Override
    public byte[] keyBytes() {
        return entryLeaf().keyBytes(entry);
    }

    @Override
    public int keyStart() {
        return entryLeaf().keyStart(entry);
    }

    @Override
    public int keyEnd() {
        return entryLeaf().keyEnd(entry);
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    @Override
    public V value() {
        return (V) entryLeaf().value(entry);
    }

    private LeafNode entryLeaf() {
        LeafNode current = entryLeaf;
        if (current == null) {
            throw TarnException.internal("cursor is not positioned on an entry");
        }
        return current;
    }

    @Override
    public void seek(byte[] target) {
        LeafNode current = leaf;
        if (current == null || !isWithin(current, target)) {
            current = descend(clampToStart(target));
        }
        setWindow(current);
        if (descending) {
            high = Math.min(high, current.countBelow(target, true));
        } else {
            low = Math.max(low, current.countBelow(target, false));
        }
    }

    @Override
    public int read(byte @Nullable [][] keys, Object[] values, int offset, int max) {
        int count = 0;
        while (count < max && (low < high || nextWindow())) {
            int n = Math.min(max - count, high - low);
            copy(leaf(), keys, values, offset + count, n);
            count += n;
        }
        return count;
    }

    /** Copies the next {@code n} entries of the leaf and leaves the cursor on the last one. */
    private void copy(LeafNode from, byte @Nullable [][] keys, Object[] values, int offset, int n) {
        if (descending) {
            for (int i = 0; i < n; i++) {
                high--;
                if (keys != null) {
                    keys[offset + i] = from.key(high);
                }
                values[offset + i] = from.value(high);
            }
            moveTo(from, high);
        } else {
            if (keys != null) {
                from.copyKeys(low, keys, offset, n);
            }
            from.copyValues(low, values, offset, n);
            low += n;
            moveTo(from, low - 1);
        }
        if (keys != null) {
            key = keys[offset + n - 1];
        }
    }

    private LeafNode leaf() {
        if (leaf == null) {
            throw TarnException.internal("cursor is not positioned on a leaf");
        }
        return leaf;
    }

    /** Returns whether the key lies between the leaf's first and last keys, inclusive. */
    private static boolean isWithin(LeafNode leaf, byte[] key) {
        int found = leaf.find(key);
        return found >= 0 || (~found > 0 && ~found < leaf.size());
    }

    private byte[] clampToStart(byte[] target) {
        byte[] start = descending ? range.to() : range.from();
        if (start == null) {
            return target;
        }
        int order = Arrays.compareUnsigned(start, target);
        return (descending ? order < 0 : order > 0) ? start : target;
    }

    private boolean nextWindow() {
        LeafNode next = leaf == null ? descend(descending ? range.to() : range.from()) : nextLeaf();
        while (next != null) {
            setWindow(next);
            if (low < high) {
                return true;
            }
            next = nextLeaf();
        }
        return false;
    }

    private void setWindow(LeafNode leaf) {
        this.leaf = leaf;
        byte[] from = range.from();
        byte[] to = range.to();
        low = from == null ? 0 : leaf.countBelow(from, !range.fromInclusive());
        high = to == null ? leaf.size() : leaf.countBelow(to, range.toInclusive());
        lastLeaf = descending ? low > 0 : high < leaf.size();
    }

    /** Descends to the leaf for the target, or to the first leaf in scan order if the target is null. */
    private LeafNode descend(byte @Nullable [] target) {
        Node node = root;
        while (node instanceof InnerNode inner) {
            node = push(inner, target == null ? firstSlot(inner) : inner.childIndex(target));
        }
        return (LeafNode) node;
    }

    private @Nullable LeafNode nextLeaf() {
        if (lastLeaf) {
            return null;
        }
        for (int level = 1; level < path.length; level++) {
            InnerNode inner = path[level];
            int slot = slots[level] + (descending ? -1 : 1);
            if (slot >= 0 && slot < inner.size()) {
                Node node = push(inner, slot);
                while (node instanceof InnerNode child) {
                    node = push(child, firstSlot(child));
                }
                return (LeafNode) node;
            }
        }
        return null;
    }

    private Node push(InnerNode inner, int slot) {
        path[inner.level()] = inner;
        slots[inner.level()] = slot;
        return inner.children[slot];
    }

    private int firstSlot(InnerNode inner) {
        return descending ? inner.size() - 1 : 0;
    }
}
