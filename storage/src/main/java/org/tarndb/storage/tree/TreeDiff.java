package org.tarndb.storage.tree;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * A cursor over the differences between two trees, in ascending key order. Values are compared by reference. Shared
 * subtrees are skipped, so the cost is roughly the number of changed nodes times the tree height. Not thread-safe.
 */
final class TreeDiff<V> implements DiffCursor<V> {
    private final DiffSide from;
    private final DiffSide to;
    private byte @Nullable [] key;
    private @Nullable Object before;
    private @Nullable Object after;

    TreeDiff(Node from, Node to, KeyRange range) {
        this.from = new DiffSide(from, range);
        this.to = new DiffSide(to, range);
    }

    @Override
    public boolean next() {
        while (!from.atEnd() || !to.atEnd()) {
            if (from.isAtSameNodeAs(to)) {
                from.passSharedSiblings(to);
                from.advance();
                to.advance();
            } else if (from.level() >= 0 || to.level() >= 0) {
                openHigher();
            } else if (compareEntries()) {
                return true;
            }
        }
        return false;
    }

    /** Descends on the side with the higher node, so that both sides reach a shared node together. */
    private void openHigher() {
        if (from.level() >= to.level()) {
            from.open();
        } else {
            to.open();
        }
    }

    private boolean compareEntries() {
        if (from.skipSameEntries(to)) {
            return false;
        }
        int order = compareKeys();
        before = order <= 0 ? from.value() : null;
        after = order >= 0 ? to.value() : null;
        if (before != after) {
            key = order <= 0 ? from.key() : to.key();
        }
        if (order <= 0) {
            from.advance();
        }
        if (order >= 0) {
            to.advance();
        }
        return before != after;
    }

    private int compareKeys() {
        if (from.atEnd() || to.atEnd()) {
            return from.atEnd() ? 1 : -1;
        }
        return from.compareKey(to);
    }

    @Override
    public byte[] key() {
        if (key == null) {
            throw TarnException.internal("cursor is not positioned on a difference");
        }
        return key;
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    @Override
    public @Nullable V before() {
        return (V) before;
    }

    @SuppressWarnings("unchecked")
    @Override
    public @Nullable V after() {
        return (V) after;
    }

    /** Returns the number of nodes visited, which tests use to measure the cost. */
    long nodesOpened() {
        return from.nodesOpened() + to.nodesOpened();
    }

    /**
     * The traversal state of one tree. The position is an unopened node, an entry or the end, and all earlier entries
     * have been processed.
     */
    private static final class DiffSide {
        private static final int ENTRY = -1;
        private static final int END = -2;

        private final KeyRange range;
        private final InnerNode[] path;
        private final int[] slots;
        /** The number of inner nodes on the path. */
        private int depth;

        private int level;
        private @Nullable Node unopened;
        private LeafNode leaf = LeafNode.EMPTY;
        private int index;
        private int limit;
        /** Whether the traversal is still descending to the start of the range. */
        private boolean seeking;

        private long nodesOpened;

        DiffSide(Node root, KeyRange range) {
            this.range = range;
            path = new InnerNode[root.level()];
            slots = new int[root.level()];
            seeking = range.from() != null;
            moveTo(root);
        }

        /** Returns the level of the unopened node, or {@link #ENTRY} or {@link #END}. */
        int level() {
            return level;
        }

        boolean atEnd() {
            return level == END;
        }

        boolean isAtSameNodeAs(DiffSide other) {
            return unopened != null && unopened == other.unopened;
        }

        /** Moves both sides from a shared node to the last of the shared siblings that follow it. */
        void passSharedSiblings(DiffSide other) {
            if (depth == 0 || other.depth == 0) {
                return;
            }
            InnerNode parent = path[depth - 1];
            InnerNode otherParent = other.path[other.depth - 1];
            int slot = slots[depth - 1];
            int otherSlot = other.slots[other.depth - 1];
            while (slot < parent.keyCount
                    && otherSlot < otherParent.keyCount
                    && parent.children[slot + 1] == otherParent.children[otherSlot + 1]) {
                slot++;
                otherSlot++;
            }
            slots[depth - 1] = slot;
            other.slots[other.depth - 1] = otherSlot;
        }

        byte[] key() {
            return leaf.key(index);
        }

        /**
         * Advances both sides past the identical entries in their leaves.
         *
         * @return whether either side moved past its leaf
         */
        boolean skipSameEntries(DiffSide other) {
            if (level != ENTRY || other.level != ENTRY) {
                return false;
            }
            int count = leaf.countSameEntries(
                    index, other.leaf, other.index, Math.min(limit - index, other.limit - other.index));
            index += count;
            other.index += count;
            if (index < limit && other.index < other.limit) {
                return false;
            }
            advanceIfLeafExhausted();
            other.advanceIfLeafExhausted();
            return true;
        }

        int compareKey(DiffSide other) {
            return leaf.compareKey(index, other.leaf, other.index);
        }

        Object value() {
            return leaf.value(index);
        }

        long nodesOpened() {
            return nodesOpened;
        }

        /** Descends into the unopened node, to the first child or entry that can be in the range. */
        void open() {
            nodesOpened++;
            Node node = unopened;
            byte[] start = seeking ? range.from() : null;
            if (node instanceof InnerNode inner) {
                int slot = start == null ? 0 : inner.childIndex(start);
                path[depth] = inner;
                slots[depth++] = slot;
                moveTo(inner.children[slot]);
            } else if (node instanceof LeafNode opened) {
                byte[] end = range.to();
                leaf = opened;
                index = start == null ? 0 : opened.countBelow(start, !range.fromInclusive());
                limit = end == null || isBefore(end) ? opened.size() : opened.countBelow(end, range.toInclusive());
                level = ENTRY;
                unopened = null;
                seeking = false;
                advanceIfLeafExhausted();
            }
        }

        /**
         * Returns whether the parent's separator proves that all keys in the current child are less than {@code end}.
         */
        private boolean isBefore(byte[] end) {
            if (depth == 0) {
                return false;
            }
            InnerNode inner = path[depth - 1];
            int slot = slots[depth - 1];
            return slot < inner.size() - 1 && Keys.compare(inner.keys[slot], end) <= 0;
        }

        /** Skips the current entry or unopened subtree. */
        void advance() {
            if (level == ENTRY) {
                index++;
                advanceIfLeafExhausted();
            } else if (level != END) {
                seeking = false;
                nextNode();
            }
        }

        private void advanceIfLeafExhausted() {
            if (index < limit) {
                return;
            }
            if (limit < leaf.size()) {
                end();
            } else {
                nextNode();
            }
        }

        private void nextNode() {
            while (depth > 0) {
                InnerNode inner = path[depth - 1];
                int slot = ++slots[depth - 1];
                if (slot < inner.size()) {
                    if (isPastRange(inner.keys[slot - 1])) {
                        end();
                    } else {
                        moveTo(inner.children[slot]);
                    }
                    return;
                }
                depth--;
            }
            end();
        }

        private boolean isPastRange(byte[] lowest) {
            byte[] to = range.to();
            return to != null && Keys.compare(lowest, to) > 0;
        }

        private void moveTo(Node node) {
            unopened = node;
            level = node.level();
        }

        private void end() {
            unopened = null;
            level = END;
        }
    }
}
