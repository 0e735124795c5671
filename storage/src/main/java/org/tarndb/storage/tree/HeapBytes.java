package org.tarndb.storage.tree;

import org.jspecify.annotations.Nullable;

/**
 * An estimator for the heap memory that one tree does not share with another, assuming compressed references.
 *
 * <p>Each node, key and value is compared by identity with the one that the other tree has for the same key, and shared
 * subtrees are skipped. Committers call it for whole tables, so it builds no set of their rows.
 */
final class HeapBytes {
    private static final int REFERENCE_BYTES = 4;
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final int ALIGNMENT = 8;
    /** The shallow size of a leaf. */
    private static final int LEAF_BYTES = 48;

    private static final int INNER_NODE_BYTES = 48;
    static final int PACKED_KEYS_BYTES = 24;

    private HeapBytes() {}

    /** Returns the size of the nodes, keys and values reachable from a node but not from the root of another tree. */
    static long unsharedBytes(Node node, Node otherRoot) {
        Node twin = node.keyCount == 0 ? otherRoot : nodeAt(otherRoot, node.level(), node.key(0));
        if (twin == node) {
            return 0;
        }
        long bytes = 0;
        // The prefix array is shared whenever the key storage is.
        if (keyStorage(node) != keyStorage(twin)) {
            bytes += node.packed == null ? array(node.keys.length, REFERENCE_BYTES) : node.packed.heapBytes();
            bytes += array(node.prefixes.length, Long.BYTES);
        }
        if (!(node instanceof InnerNode inner)) {
            return bytes + LEAF_BYTES + entryBytes((LeafNode) node, twin, otherRoot);
        }
        bytes += INNER_NODE_BYTES + array(inner.children.length, REFERENCE_BYTES);
        if (!(twin instanceof InnerNode other && other.counts == inner.counts)) {
            bytes += array(inner.counts.length, Integer.BYTES);
        }
        for (int i = 0; i < inner.size(); i++) {
            if (!(twin instanceof InnerNode other && i < other.size() && other.children[i] == inner.children[i])) {
                bytes += unsharedBytes(inner.children[i], otherRoot);
            }
        }
        return bytes;
    }

    /** Returns the size of an array including its header and padding. */
    static long of(byte[] array) {
        return array(array.length, 1);
    }

    /** Returns the highest node, up to a level, whose range contains a key. */
    private static Node nodeAt(Node root, int level, byte[] key) {
        Node node = root;
        while (node instanceof InnerNode inner && inner.level() > level) {
            node = inner.children[inner.childIndex(key)];
        }
        return node;
    }

    private static Object keyStorage(Node node) {
        return node.packed == null ? node.keys : node.packed;
    }

    /** Returns the size of a leaf's values and unpacked keys, given the other tree's node for its first key. */
    private static long entryBytes(LeafNode leaf, Node twin, Node otherRoot) {
        LeafNode other = twin instanceof LeafNode first ? first : LeafNode.EMPTY;
        boolean hasValues = leaf.commonValue() == null;
        long bytes = hasValues ? array(leaf.values().length, REFERENCE_BYTES) : 0;
        boolean sharesKeys = leaf.sharesKeysWith(other);
        int count = hasValues || (!sharesKeys && leaf.packed == null) ? leaf.keyCount : Math.min(1, leaf.keyCount);
        int next = 0;
        for (int i = 0; i < count; i++) {
            int found = next;
            if (!sharesKeys && (next == other.keyCount || leaf.compareKey(i, other, next) != 0)) {
                byte[] key = leaf.key(i);
                found = other.find(key);
                if (found == ~other.keyCount) {
                    other = (LeafNode) nodeAt(otherRoot, 0, key);
                    found = other.find(key);
                }
            }
            if (leaf.packed == null) {
                bytes += unsharedSize(leaf.keys[i], found < 0 ? null : other.keyBytes(found));
            }
            if (hasValues || i == 0) {
                bytes += unsharedSize(leaf.value(i), found < 0 ? null : other.value(found));
            }
            next = found < 0 ? ~found : found + 1;
        }
        return bytes;
    }

    /**
     * Returns the size of an unshared key or value. Empty arrays are shared constants, and values other than byte
     * arrays are not counted.
     */
    private static long unsharedSize(Object part, @Nullable Object counterpart) {
        return part != counterpart && part instanceof byte[] array && array.length > 0 ? of(array) : 0;
    }

    static long array(int length, int elementBytes) {
        long bytes = ARRAY_HEADER_BYTES + (long) length * elementBytes;
        return (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}
