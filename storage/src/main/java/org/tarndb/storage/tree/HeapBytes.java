package org.tarndb.storage.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An estimator for the heap memory that one tree does not share with another, assuming compressed references.
 *
 * <p>The trees are compared by node identity, level by level, and shared subtrees are skipped. This is sufficient
 * because a node has one parent per tree: a shared child of an unshared node also has an unshared parent in the other
 * tree.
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

    /** Returns the size of the nodes, keys and values reachable from {@code root} but not from {@code other}. */
    static long unsharedBytes(Node root, Node other) {
        long bytes = 0;
        List<Node> nodes = List.of(root);
        List<Node> otherNodes = List.of(other);
        while (!nodes.isEmpty()) {
            int level = nodes.get(0).level();
            while (!otherNodes.isEmpty() && otherNodes.get(0).level() > level) {
                otherNodes = children(otherNodes);
            }
            if (!otherNodes.isEmpty() && otherNodes.get(0).level() == level) {
                List<Node> unshared = without(nodes, otherNodes);
                otherNodes = without(otherNodes, nodes);
                nodes = unshared;
            }
            Set<Object> shared = contents(otherNodes, level);
            for (Node node : nodes) {
                bytes += bytes(node, shared);
            }
            nodes = level == 0 ? List.of() : children(nodes);
        }
        return bytes;
    }

    /** Returns the size of an array including its header and padding. */
    static long of(byte[] array) {
        return array(array.length, 1);
    }

    private static List<Node> children(List<Node> nodes) {
        List<Node> children = new ArrayList<>();
        for (Node node : nodes) {
            if (node instanceof InnerNode inner) {
                children.addAll(Arrays.asList(inner.children).subList(0, inner.size()));
            }
        }
        return children;
    }

    private static List<Node> without(List<Node> nodes, List<Node> others) {
        Set<Node> excluded = identitySet();
        excluded.addAll(others);
        List<Node> rest = new ArrayList<>();
        for (Node node : nodes) {
            if (!excluded.contains(node)) {
                rest.add(node);
            }
        }
        return rest;
    }

    /** Collects the key arrays, keys and values, which even distinct nodes can share. */
    private static Set<Object> contents(List<Node> nodes, int level) {
        Set<Object> contents = identitySet();
        for (Node node : nodes) {
            if (node.level() == level) {
                contents.add(keyStorage(node));
                if (node instanceof LeafNode leaf) {
                    contents.addAll(Arrays.asList(leaf.keys).subList(0, unpackedKeyCount(leaf)));
                    contents.addAll(Arrays.asList(leaf.values()).subList(0, storedValueCount(leaf)));
                    contents.add(leaf.commonValue());
                } else {
                    contents.add(((InnerNode) node).counts);
                }
            }
        }
        return contents;
    }

    private static Object keyStorage(Node node) {
        return node.packed == null ? node.keys : node.packed;
    }

    private static int unpackedKeyCount(LeafNode leaf) {
        return leaf.packed == null ? leaf.keyCount : 0;
    }

    private static int storedValueCount(LeafNode leaf) {
        return leaf.commonValue() == null ? leaf.keyCount : 0;
    }

    private static long bytes(Node node, Set<Object> shared) {
        long bytes = 0;
        // The prefix array is shared whenever the key storage is.
        if (!shared.contains(keyStorage(node))) {
            bytes += node.packed == null ? array(node.keys.length, REFERENCE_BYTES) : node.packed.heapBytes();
            bytes += array(node.prefixes.length, Long.BYTES);
        }
        if (node instanceof InnerNode inner) {
            return bytes
                    + INNER_NODE_BYTES
                    + array(inner.children.length, REFERENCE_BYTES)
                    + (shared.contains(inner.counts) ? 0 : array(inner.counts.length, Integer.BYTES));
        }
        LeafNode leaf = (LeafNode) node;
        bytes += LEAF_BYTES;
        for (int i = 0; i < unpackedKeyCount(leaf); i++) {
            bytes += unsharedSize(leaf.keys[i], shared);
        }
        if (leaf.commonValue() != null) {
            return bytes + unsharedSize(leaf.commonValue(), shared);
        }
        bytes += array(leaf.values().length, REFERENCE_BYTES);
        for (int i = 0; i < leaf.keyCount; i++) {
            bytes += unsharedSize(leaf.value(i), shared);
        }
        return bytes;
    }

    /**
     * Returns the size of an unshared key or value. Empty arrays are shared constants, and values other than byte
     * arrays are not counted.
     */
    private static long unsharedSize(@Nullable Object part, Set<Object> shared) {
        return part instanceof byte[] array && array.length > 0 && !shared.contains(part) ? of(array) : 0;
    }

    static long array(int length, int elementBytes) {
        long bytes = ARRAY_HEADER_BYTES + (long) length * elementBytes;
        return (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    private static <T> Set<T> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
