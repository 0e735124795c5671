package org.tarndb.storage.tree;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map from {@code byte[]} to {@code V}, implemented as a copy-on-write B+tree. Keys are compared as
 * unsigned bytes. An update returns a new tree that shares all unmodified nodes.
 *
 * <p>Trees can be shared between threads without synchronization. Keys and values are not copied and must not be
 * modified after insertion.
 */
public final class Tree<V> {
    private static final Tree<?> EMPTY = new Tree<>(LeafNode.EMPTY, 0, Fanout.DEFAULT);

    private final Node root;
    private final long size;
    private final Fanout fanout;

    Tree(Node root, long size, Fanout fanout) {
        this.root = root;
        this.size = size;
        this.fanout = fanout;
    }

    @SuppressWarnings("unchecked") // The empty tree holds no values.
    public static <V> Tree<V> empty() {
        return (Tree<V>) EMPTY;
    }

    static <V> Tree<V> empty(Fanout fanout) {
        return new Tree<>(LeafNode.EMPTY, 0, fanout);
    }

    /** Returns a builder that bulk-loads entries in key order. */
    public static <V> TreeBuilder<V> builder() {
        return new TreeBuilder<>(Fanout.DEFAULT);
    }

    static <V> TreeBuilder<V> builder(Fanout fanout) {
        return new TreeBuilder<>(fanout);
    }

    /** Returns the differences between two trees within a key range, in key order. */
    public static <V> DiffCursor<V> diff(Tree<V> from, Tree<V> to, KeyRange range) {
        return new TreeDiff<>(from.root, to.root, range);
    }

    public long size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    @SuppressWarnings("unchecked") // All stored values have type V.
    public @Nullable V get(byte[] key) {
        return (V) get(root, key);
    }

    static @Nullable Object get(Node root, byte[] key) {
        Node node = root;
        long guess = -1;
        while (node instanceof InnerNode inner) {
            int child = inner.childIndex(key);
            // A separator is usually the first key of its leaf, so the position of a serial key follows from it. That
            // saves the cache misses of a search in the leaf.
            guess = inner.level() == 1 ? inner.distanceFrom(child - 1, key) : -1;
            node = inner.children[child];
        }
        int found = node.find(key, guess);
        return found < 0 ? null : ((LeafNode) node).value(found);
    }

    /** Returns a tree that maps the key to the value, or this tree if the key already maps to the same object. */
    public Tree<V> put(byte[] key, V value) {
        return put(key, get(key), value);
    }

    /** Behaves like {@link #put(byte[], Object)}, given the result of {@link #get} for the key. */
    public Tree<V> put(byte[] key, @Nullable V previous, V value) {
        if (previous == value) {
            return this;
        }
        int added = previous == null ? 1 : 0;
        Node newRoot = null;
        InnerNode parent = null;
        int slot = 0;
        for (Node node = root; ; node = parent.children[slot]) {
            int found = node.find(key);
            int child = found < 0 ? ~found : found + 1;
            Node copy;
            if (node instanceof InnerNode inner) {
                InnerNode changed = new InnerNode(null, inner, added == 0);
                if (added != 0) {
                    changed.counts[child] = Math.incrementExact(changed.counts[child]);
                }
                copy = changed;
            } else if (added == 0
                    && (node.keyCount <= fanout.singleUpdateLeaf()
                            || (parent != null && parent.size() < fanout.inner()))) {
                LeafNode leaf = new LeafNode(null, (LeafNode) node, node.keyCount);
                leaf.setValue(found, value);
                if (parent != null && leaf.keyCount > fanout.singleUpdateLeaf()) {
                    parent.splitLeaf(slot, leaf);
                }
                copy = leaf;
            } else if (node.keyCount < fanout.singleInsertLeaf()) {
                LeafNode leaf = new LeafNode(null, (LeafNode) node, node.keyCount + 1);
                leaf.insert(child, key, value, node.keyCount + 1);
                copy = leaf;
            } else {
                TreeEditor<V> editor = new TreeEditor<>(this, fanout.singleInsertLeaf());
                if (added == 0) {
                    editor.splitAndReplace(key, value);
                } else {
                    editor.put(key, value);
                }
                return editor.build();
            }
            if (parent == null) {
                newRoot = copy;
            } else {
                parent.children[slot] = copy;
            }
            if (!(copy instanceof InnerNode next)) {
                return new Tree<>(Objects.requireNonNull(newRoot), size + added, fanout);
            }
            parent = next;
            slot = child;
        }
    }

    /** Returns a tree without the key, or this tree if the key is absent. */
    public Tree<V> remove(byte[] key) {
        TreeEditor<V> editor = new TreeEditor<>(this, fanout.leaf());
        return editor.remove(key) == null ? this : editor.build();
    }

    /** Returns an editor, which applies a batch of changes with less copying than repeated calls to {@link #put}. */
    public TreeEditor<V> edit() {
        return new TreeEditor<>(this, fanout.leaf());
    }

    /** Returns an ascending cursor over the range. */
    public Cursor<V> cursor(KeyRange range) {
        return cursor(range, false);
    }

    public Cursor<V> cursor(KeyRange range, boolean descending) {
        return new TreeCursor<>(root, range, descending);
    }

    private long rank(byte[] key, boolean orEqual) {
        long rank = 0;
        Node node = root;
        while (node instanceof InnerNode inner) {
            int child = inner.childIndex(key);
            rank += inner.countBefore(child);
            node = inner.children[child];
        }
        return rank + node.countBelow(key, orEqual);
    }

    /** Reports the keys of a range that end a group of {@code n}, except for the last key. Each takes O(log n) time. */
    public void forEveryNthKey(KeyRange range, long n, Consumer<byte[]> action) {
        byte[] from = range.from();
        long first = from == null ? 0 : rank(from, !range.fromInclusive());
        for (long end = first + n, limit = first + count(range); end < limit; end += n) {
            long rank = end - 1;
            Node node = root;
            while (node instanceof InnerNode inner) {
                int child = 0;
                while (rank >= inner.counts[child]) {
                    rank -= inner.counts[child++];
                }
                node = inner.children[child];
            }
            action.accept(node.key((int) rank));
        }
    }

    /** Returns the number of keys in the range. Takes O(log n) time. */
    public long count(KeyRange range) {
        byte[] from = range.from();
        byte[] to = range.to();
        long before = from == null ? 0 : rank(from, !range.fromInclusive());
        long upTo = to == null ? size : rank(to, range.toInclusive());
        return Math.max(0, upTo - before);
    }

    /**
     * Returns the heap bytes that discarding this tree would free while {@code other} remains reachable. Assumes
     * compressed references and takes time proportional to the unshared part.
     */
    public long bytesNotIn(Tree<?> other) {
        return root == other.root ? 0 : HeapBytes.unsharedBytes(root, other.root);
    }

    Node root() {
        return root;
    }

    Fanout fanout() {
        return fanout;
    }
}
