package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A verifier for the structural invariants of a tree. It visits every node. */
public final class TreeCheck {
    private final Fanout fanout;

    private TreeCheck(Fanout fanout) {
        this.fanout = fanout;
    }

    /** Returns a description of the first violated invariant, or null if the tree is valid. */
    public static @Nullable String firstProblem(Tree<?> tree) {
        TreeCheck check = new TreeCheck(tree.fanout());
        try {
            long entries = check.verify(tree.root(), null, null, true, true);
            require(
                    entries == tree.size(),
                    tree.root(),
                    "holds " + entries + " entries, but the tree size is " + tree.size());
            return null;
        } catch (InvalidTreeException e) {
            return e.getMessage();
        }
    }

    /** Verifies a subtree whose keys must lie in {@code [low, high)} and returns its entry count. */
    private long verify(
            Node node, byte @Nullable [] low, byte @Nullable [] high, boolean onLeftEdge, boolean onRightEdge) {
        verifyKeys(node, low, high);
        boolean isRoot = onLeftEdge && onRightEdge;
        int minSize = isRoot && node instanceof LeafNode ? 0 : fanout.minValid(node, onLeftEdge || onRightEdge);
        require(node.size() >= minSize, node, "has " + node.size() + " elements, fewer than " + minSize);
        require(node.size() <= fanout.max(node), node, "has " + node.size() + " elements, more than the fanout");
        if (node instanceof InnerNode inner) {
            return verifyChildren(inner, low, high, onLeftEdge, onRightEdge);
        }
        LeafNode leaf = (LeafNode) node;
        for (int i = 0; i < leaf.size(); i++) {
            require(hasValue(leaf, i), leaf, "has no value at " + i);
        }
        return leaf.size();
    }

    private long verifyChildren(
            InnerNode inner, byte @Nullable [] low, byte @Nullable [] high, boolean onLeftEdge, boolean onRightEdge) {
        int last = inner.size() - 1;
        long sum = 0;
        for (int i = 0; i <= last; i++) {
            Node child = inner.children[i];
            require(child.level() == inner.level() - 1, child, "has a parent at level " + inner.level());
            byte[] childLow = i == 0 ? low : inner.keys[i - 1];
            byte[] childHigh = i == last ? high : inner.keys[i];
            long entries = verify(child, childLow, childHigh, onLeftEdge && i == 0, onRightEdge && i == last);
            require(
                    entries == inner.counts[i],
                    child,
                    "holds " + entries + " entries, but the count in its parent is " + inner.counts[i]);
            sum += entries;
        }
        return sum;
    }

    /** Checks for null despite the non-null type, because the tree may be corrupted. */
    private static boolean hasValue(LeafNode leaf, int index) {
        @Nullable Object value = leaf.value(index);
        return value != null;
    }

    private static void verifyKeys(Node node, byte @Nullable [] low, byte @Nullable [] high) {
        byte[] previous = null;
        for (int i = 0; i < node.keyCount; i++) {
            byte[] key = node.key(i);
            require(
                    previous == null || Arrays.compareUnsigned(previous, key) < 0,
                    node,
                    "has key " + i + " out of order");
            require(low == null || Arrays.compareUnsigned(low, key) <= 0, node, "has key " + i + " below its range");
            require(high == null || Arrays.compareUnsigned(key, high) < 0, node, "has key " + i + " above its range");
            require(
                    node.commonLength(0, i) >= node.skip(),
                    node,
                    "skips " + node.skip() + " bytes, which key " + i + " does not share");
            require(node.prefixes[i] == KeyPrefix.of(key, node.skip()), node, "has a wrong prefix for key " + i);
            require(
                    node.uniformLength() < 0 || node.uniformLength() == key.length,
                    node,
                    "has key " + i + " with an unexpected length");
            previous = key;
        }
    }

    private static void require(boolean condition, Node node, String problem) {
        if (!condition) {
            String kind = node instanceof LeafNode ? "leaf" : "inner node at level " + node.level();
            String from = node.keyCount == 0 ? "" : " with first key " + Arrays.toString(node.key(0));
            throw new InvalidTreeException(kind + from + " " + problem);
        }
    }

    private static final class InvalidTreeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidTreeException(String problem) {
            super(problem);
        }
    }
}
