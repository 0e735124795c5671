package org.tarndb.storage.tree;

/**
 * The node capacities of a tree. They affect only speed and memory use.
 *
 * <p>A removal keeps nodes at least one-third full, except on the left and right edges of the tree, where one entry or
 * two children suffice. Sequential inserts therefore leave full leaves, and sequential deletes drop whole leaves
 * without rebalancing.
 *
 * @param leaf the maximum number of entries in a leaf
 * @param inner the maximum number of children of an inner node
 */
record Fanout(int leaf, int inner) {
    /** Inner nodes are smaller, because each commit copies one at every level. */
    static final Fanout DEFAULT = new Fanout(64, 32);

    Fanout {
        if (leaf < 4 || inner < 4) {
            throw new IllegalArgumentException("fanout must be at least 4: leaf=" + leaf + ", inner=" + inner);
        }
    }

    /** Returns the size at which a single insertion splits a leaf, because each such insertion copies all of its keys. */
    int singleInsertLeaf() {
        return leaf / 2;
    }

    /** Returns the size above which a single update splits a leaf. It copies only the values. */
    int singleUpdateLeaf() {
        return leaf - leaf / 4;
    }

    int max(Node node) {
        return node instanceof LeafNode ? leaf : inner;
    }

    /** Returns the size below which a node is invalid. The halves of a {@link #singleInsertLeaf} are below {@link #min}. */
    int minValid(Node node, boolean onEdge) {
        return Math.min(min(node, onEdge), node instanceof LeafNode ? singleInsertLeaf() / 2 : inner);
    }

    /** Returns the number of entries or children below which a removal rebalances a node. */
    int min(Node node, boolean onEdge) {
        int edgeMinimum = node instanceof LeafNode ? 1 : 2;
        return onEdge ? edgeMinimum : Math.max(edgeMinimum, max(node) / 3);
    }
}
