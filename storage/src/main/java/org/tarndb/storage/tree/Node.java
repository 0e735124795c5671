package org.tarndb.storage.tree;

import org.jspecify.annotations.Nullable;

/** A B+tree node. Only the editor that holds the node's {@link Owner} token may modify it. */
abstract sealed class Node extends SortedKeys permits LeafNode, InnerNode {
    final @Nullable Owner owner;

    Node(@Nullable Owner owner, byte[][] keys, int keyCount) {
        super(keys, keyCount);
        this.owner = owner;
    }

    Node(PackedKeys packed, int keyCount) {
        super(packed, keyCount);
        this.owner = null;
    }

    Node(@Nullable Owner owner, Node original) {
        super(original);
        this.owner = owner;
    }

    Node(@Nullable Owner owner, Node original, int fromKey) {
        super(original, fromKey);
        this.owner = owner;
    }

    /** Returns the height above the leaves, which is 0 for a leaf. */
    abstract int level();

    /** Returns the number of entries in a leaf or children in an inner node. */
    abstract int size();

    /** Returns the number of entries in this subtree. */
    abstract int entryCount();

    /** Returns a copy that the specified owner may modify. */
    abstract Node copy(Owner owner);

    /** Returns the separator key for a {@link #splitOff} at the index. */
    abstract byte[] separator(int from);

    /** Moves the entries or children starting at the index into a new node with the same owner. */
    abstract Node splitOff(int from);

    /**
     * Appends the contents of the right sibling.
     *
     * @param separator the parent's key between the two nodes
     */
    abstract void append(byte[] separator, Node right);

    /** A token that marks the nodes an editor has created since its last build and may modify in place. */
    static final class Owner {}
}
