package org.tarndb.storage.tree;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Node.Owner;

/**
 * A mutable view for applying a batch of changes to a tree. Each node is copied on its first change and then modified
 * in place until {@link #build()} freezes it. Not thread-safe.
 */
public final class TreeEditor<V> {
    /** The most extra capacity for a node that grows, so that not every insertion copies its arrays. */
    private static final int MAX_SLACK = 7;

    private final Fanout fanout;
    private final int leafLimit;
    private final TreePath path = new TreePath();
    /** Null until a node is copied. */
    private @Nullable Owner owner;

    /** The extra capacity of a growing node, which increases with each insertion. */
    private int slack;

    /** Whether the last change has appended an entry to the last leaf, to which the path still leads. */
    private boolean appending;

    private Node root;
    private long size;

    /** @param leafLimit the size at which an insertion splits a leaf */
    TreeEditor(Tree<V> tree, int leafLimit) {
        this.leafLimit = leafLimit;
        this.fanout = tree.fanout();
        this.root = tree.root();
        this.size = tree.size();
    }

    public long size() {
        return size;
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    public @Nullable V get(byte[] key) {
        return (V) Tree.get(root, key);
    }

    /**
     * Maps the key to the value without copying either.
     *
     * @return the previous value, or null if the key was absent
     */
    public @Nullable V put(byte[] key, V value) {
        if (appending) {
            LeafNode leaf = path.leaf();
            appending = leaf.compare(leaf.keyCount - 1, key) < 0;
            if (appending && owner != null && leaf.keyCount < leafLimit && leaf.tryAppend(key, value)) {
                path.countInsertion(path.depth());
                slack = Math.min(slack + 1, MAX_SLACK);
                size++;
                return null;
            }
        }
        return putAnywhere(key, value);
    }

    @SuppressWarnings("unchecked")
    private @Nullable V putAnywhere(byte[] key, V value) {
        LeafNode target = appending ? path.leaf() : path.descend(root, key);
        int found = appending ? ~target.size() : target.find(key);
        if (found >= 0) {
            Object previous = target.value(found);
            if (previous != value) {
                makePathEditable(target.size());
                path.leaf().setValue(found, value);
            }
            return (V) previous;
        }
        int index = ~found;
        int leafSize = target.size();
        boolean atEnd = index == leafSize && (appending || path.onRightEdge(path.depth()));
        makePathEditable(grownCapacity(target));
        LeafNode leaf = path.leaf();
        LeafNode right = null;
        if (leafSize >= leafLimit) {
            // An insert at either end of the tree starts a new leaf, so that sequential inserts produce full leaves.
            int splitIndex = atEnd ? leafSize : index == 0 && path.onLeftEdge(path.depth()) ? 0 : leafSize / 2;
            right = leaf.splitOff(splitIndex);
            if (index > splitIndex || atEnd) {
                leaf = right;
                index -= splitIndex;
            }
        }
        leaf.insert(index, key, value, grownCapacity(leaf));
        if (right == null) {
            path.countInsertion(path.depth());
        } else {
            path.countInsertion(addToParents(right));
        }
        appending = atEnd && right == null;
        slack = Math.min(slack + 1, MAX_SLACK);
        size++;
        return null;
    }

    /** Splits the leaf of an existing key, and replaces its value. */
    void splitAndReplace(byte[] key, V value) {
        appending = false;
        makePathEditable(path.descend(root, key).size());
        LeafNode leaf = path.leaf();
        leaf.setValue(leaf.find(key), value);
        addToParents(leaf.splitOff(leaf.size() / 2));
    }

    /** Adds the right half of a split leaf. Returns the depth above which the counts have not been updated. */
    private int addToParents(LeafNode right) {
        int depth = path.depth();
        Split split = new Split(right.key(0), right);
        while (split != null && depth > 0) {
            split = insertChild(--depth, split);
        }
        if (split != null) {
            Node[] children = {root, split.right()};
            int[] counts = {root.entryCount(), split.right().entryCount()};
            root = new InnerNode(owner, root.level() + 1, new byte[][] {split.separator()}, children, counts);
        }
        return depth;
    }

    /**
     * Removes a key.
     *
     * @return the previous value, or null if the key was absent
     */
    @SuppressWarnings("unchecked")
    public @Nullable V remove(byte[] key) {
        appending = false;
        LeafNode target = path.descend(root, key);
        int found = target.find(key);
        if (found < 0) {
            return null;
        }
        Object previous = target.value(found);
        makePathEditable(target.size());
        path.leaf().removeAt(found);
        size--;
        for (int depth = path.depth() - 1; depth >= 0; depth--) {
            path.inner(depth).counts[path.slot(depth)]--;
        }
        rebalance();
        return (V) previous;
    }

    /** Returns the current contents as an immutable tree. Later edits do not affect the result. */
    public Tree<V> build() {
        owner = null;
        return new Tree<>(root, size, fanout);
    }

    private void makePathEditable(int leafCapacity) {
        if (owner == null) {
            owner = new Owner();
        }
        for (int depth = 0; depth <= path.depth(); depth++) {
            Node node = path.node(depth);
            if (node.owner != owner) {
                Node copy = node instanceof LeafNode leaf ? new LeafNode(owner, leaf, leafCapacity) : node.copy(owner);
                path.setNode(depth, copy);
                if (depth == 0) {
                    root = copy;
                } else {
                    path.inner(depth - 1).children[path.slot(depth - 1)] = copy;
                }
            }
        }
    }

    /** Updates an inner node after the split of its child. Returns the node's own split, if any. */
    private @Nullable Split insertChild(int depth, Split childSplit) {
        InnerNode inner = path.inner(depth);
        int slot = path.slot(depth);

        inner.counts[slot] = inner.children[slot].entryCount();
        int index = slot + 1;
        int size = inner.size();
        if (size < fanout.inner()) {
            inner.insertChild(index, childSplit.separator(), childSplit.right(), grownCapacity(inner));
            return null;
        }
        int splitIndex = size / 2;
        if (index == size && path.onRightEdge(depth)) {
            splitIndex = size - 1;
        } else if (index == 1 && path.onLeftEdge(depth)) {
            splitIndex = 1;
        }
        byte[] separator = inner.separator(splitIndex);
        InnerNode right = inner.splitOff(splitIndex);
        InnerNode half = index > splitIndex ? right : inner;
        half.insertChild(
                index > splitIndex ? index - splitIndex : index,
                childSplit.separator(),
                childSplit.right(),
                grownCapacity(half));
        return new Split(separator, right);
    }

    private int grownCapacity(Node node) {
        return appending && slack == MAX_SLACK ? fanout.max(node) : Math.min(fanout.max(node), node.size() + 1 + slack);
    }

    /** Rebalances underfull nodes after a removal and collapses a root that has only one child. */
    private void rebalance() {
        for (int depth = path.depth(); depth > 0; depth--) {
            Node node = path.node(depth);
            boolean onEdge = path.onLeftEdge(depth) || path.onRightEdge(depth);
            if (node.size() >= fanout.min(node, onEdge)) {
                break;
            }
            mergeOrRedistribute(path.inner(depth - 1), Math.max(0, path.slot(depth - 1) - 1));
        }
        while (root instanceof InnerNode inner && inner.size() == 1) {
            root = inner.children[0];
        }
    }

    /** Merges a child with its right sibling, or redistributes their contents evenly if one node cannot hold them. */
    private void mergeOrRedistribute(InnerNode parent, int child) {
        Node left = parent.children[child];
        Node right = parent.children[child + 1];
        if (left.size() == 0) {
            parent.removeChild(child);
            return;
        }
        if (right.size() > 0) {
            Node merged = left.owner == owner ? left : left.copy(Objects.requireNonNull(owner));
            merged.append(parent.keys[child], right);
            int size = merged.size();
            if (size > fanout.max(merged)) {
                byte[] separator = merged.separator(size / 2);
                parent.replaceChild(child + 1, merged.splitOff(size / 2));
                parent.replaceChild(child, merged);
                parent.replaceKey(child, separator);
                return;
            }
            parent.replaceChild(child, merged);
        }
        parent.removeChild(child + 1);
    }

    /** The result of a node split: the new right sibling and its separator key. */
    private record Split(byte[] separator, Node right) {}

    /** The path from the root (depth 0) to a leaf, with the child index taken at each inner node. */
    private static final class TreePath {
        private static final Node[] NO_NODES = {};
        private static final int[] NO_SLOTS = {};

        private Node[] nodes = NO_NODES;
        private int[] slots = NO_SLOTS;
        private int depth;

        LeafNode descend(Node root, byte[] key) {
            depth = root.level();
            if (nodes.length <= depth) {
                nodes = new Node[depth + 1];
                slots = new int[depth + 1];
            }
            Node node = root;
            for (int i = 0; i < depth; i++) {
                InnerNode inner = (InnerNode) node;
                nodes[i] = inner;
                slots[i] = inner.childIndex(key);
                node = inner.children[slots[i]];
            }
            nodes[depth] = node;
            return (LeafNode) node;
        }

        /** Adds an entry to the counts of the nodes above a depth. */
        void countInsertion(int below) {
            for (int i = 0; i < below; i++) {
                int[] counts = ((InnerNode) nodes[i]).counts;
                counts[slots[i]] = Math.incrementExact(counts[slots[i]]);
            }
        }

        /** Returns the depth of the leaf. */
        int depth() {
            return depth;
        }

        Node node(int depth) {
            return nodes[depth];
        }

        void setNode(int depth, Node node) {
            nodes[depth] = node;
        }

        InnerNode inner(int depth) {
            return (InnerNode) nodes[depth];
        }

        LeafNode leaf() {
            return (LeafNode) nodes[depth];
        }

        int slot(int depth) {
            return slots[depth];
        }

        boolean onLeftEdge(int depth) {
            for (int i = 0; i < depth; i++) {
                if (slots[i] != 0) {
                    return false;
                }
            }
            return true;
        }

        boolean onRightEdge(int depth) {
            for (int i = 0; i < depth; i++) {
                if (slots[i] != nodes[i].size() - 1) {
                    return false;
                }
            }
            return true;
        }
    }
}
