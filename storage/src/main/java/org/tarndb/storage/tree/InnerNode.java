package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node. Adjacent children have a separator key: keys in the left child are less than the separator, and keys
 * in the right child are greater or equal.
 */
final class InnerNode extends Node {
    private final byte level;
    Node[] children;
    /** The number of entries in each child's subtree. */
    int[] counts;

    /** Takes ownership of the arrays. There must be one separator fewer than children. */
    InnerNode(@Nullable Owner owner, int level, byte[][] separators, Node[] children, int[] counts) {
        super(owner, separators, separators.length);
        this.level = (byte) level;
        this.children = children;
        this.counts = counts;
    }

    /** Creates a copy, which may share the counts if they will not change. */
    InnerNode(@Nullable Owner owner, InnerNode original, boolean sharesCounts) {
        super(owner, original);
        level = original.level;
        children = Arrays.copyOf(original.children, keyCount + 1);
        counts = sharesCounts ? original.counts : Arrays.copyOf(original.counts, children.length);
    }

    private InnerNode(InnerNode original, int from) {
        super(original.owner, original, from);
        level = original.level;
        children = Arrays.copyOfRange(original.children, from, original.size());
        counts = Arrays.copyOfRange(original.counts, from, original.size());
    }

    @Override
    int level() {
        return level;
    }

    @Override
    int size() {
        return keyCount + 1;
    }

    @Override
    int entryCount() {
        return Math.toIntExact(countBefore(size()));
    }

    /** Returns the number of entries in the subtrees to the left of a child. */
    long countBefore(int child) {
        long sum = 0;
        for (int i = 0; i < child; i++) {
            sum += counts[i];
        }
        return sum;
    }

    /** Returns the index of the child whose range contains the key. */
    int childIndex(byte[] key) {
        int found = find(key);
        return found < 0 ? ~found : found + 1;
    }

    @Override
    InnerNode copy(Owner owner) {
        return new InnerNode(owner, this, false);
    }

    /**
     * Inserts a child.
     *
     * @param index the new child's index, at least 1
     * @param separator the key that separates the new child from its left sibling
     * @param capacity the new array capacity if the arrays are full
     */
    void insertChild(int index, byte[] separator, Node child, int capacity) {
        int size = size();
        if (children.length == size) {
            children = Arrays.copyOf(children, capacity);
            counts = Arrays.copyOf(counts, capacity);
        }
        System.arraycopy(children, index, children, index + 1, size - index);
        System.arraycopy(counts, index, counts, index + 1, size - index);
        children[index] = child;
        counts[index] = child.entryCount();
        insertKey(index - 1, separator, capacity - 1);
    }

    /** Splits a child in half. Both nodes must be copies that no tree has yet, and this node must not be full. */
    void splitLeaf(int slot, LeafNode leaf) {
        LeafNode right = leaf.splitOff(leaf.size() / 2);
        insertChild(slot + 1, right.key(0), right, size() + 1); // Growing the arrays also unshares the counts.
        counts[slot] = leaf.size();
    }

    /** Removes a child. A sibling takes over its key range. */
    void removeChild(int index) {
        removeKey(Math.max(0, index - 1));
        int size = size();
        System.arraycopy(children, index + 1, children, index, size - index);
        System.arraycopy(counts, index + 1, counts, index, size - index);
        clear(children, size, size + 1);
    }

    void replaceChild(int index, Node child) {
        children[index] = child;
        counts[index] = child.entryCount();
    }

    @Override
    byte[] separator(int from) {
        return keys[from - 1];
    }

    @Override
    InnerNode splitOff(int from) {
        InnerNode right = new InnerNode(this, from);
        truncateKeys(from - 1);
        children = Arrays.copyOf(children, from);
        counts = Arrays.copyOf(counts, from);
        return right;
    }

    @Override
    void append(byte[] separator, Node right) {
        InnerNode other = (InnerNode) right;
        int size = size();
        int total = size + other.size();
        children = Arrays.copyOf(children, Math.max(children.length, total));
        counts = Arrays.copyOf(counts, Math.max(counts.length, total));
        System.arraycopy(other.children, 0, children, size, other.size());
        System.arraycopy(other.counts, 0, counts, size, other.size());
        insertKey(keyCount, separator, total - 1);
        appendKeys(other);
    }
}
