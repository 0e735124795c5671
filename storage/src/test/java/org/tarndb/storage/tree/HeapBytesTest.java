package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HeapBytesTest {
    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static Tree<byte[]> randomTree(Random random, Fanout fanout, int size) {
        TreeEditor<byte[]> editor = Tree.<byte[]>empty(fanout).edit();
        for (int i = 0; i < size; i++) {
            editor.put(key(random.nextInt(4 * size)), new byte[random.nextInt(20)]);
        }
        return random.nextBoolean() ? editor.build() : bulkLoad(editor.build());
    }

    private static Tree<byte[]> bulkLoad(Tree<byte[]> tree) {
        TreeBuilder<byte[]> builder = Tree.builder(tree.fanout());
        Cursor<byte[]> cursor = tree.cursor(KeyRange.all());
        while (cursor.next()) {
            builder.add(cursor.key(), cursor.value());
        }
        return builder.build();
    }

    private static Tree<byte[]> applyRandomChanges(Random random, Tree<byte[]> tree, int changes) {
        TreeEditor<byte[]> editor = tree.edit();
        for (int i = 0; i < changes; i++) {
            byte[] key = key(random.nextInt((int) (4 * tree.size() + 4)));
            if (random.nextBoolean()) {
                editor.remove(key);
            } else {
                editor.put(key, new byte[random.nextInt(20)]);
            }
        }
        return editor.build();
    }

    /** Collects the nodes, arrays, keys and values of a tree by full traversal. */
    private static Set<Object> reachable(Node root) {
        Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(root, objects);
        return objects;
    }

    private static void collect(Node node, Set<Object> objects) {
        objects.add(node);
        objects.add(node.prefixes);
        if (node.packed == null) {
            objects.add(node.keys);
        } else {
            objects.add(node.packed);
        }
        if (node instanceof InnerNode inner) {
            objects.add(inner.children);
            objects.add(inner.counts);
            for (int i = 0; i < inner.size(); i++) {
                collect(inner.children[i], objects);
            }
        } else if (node instanceof LeafNode leaf) {
            if (leaf.commonValue() == null) {
                objects.add(leaf.values());
            }
            for (int i = 0; i < leaf.keyCount; i++) {
                if (leaf.packed == null) {
                    objects.add(leaf.keys[i]);
                }
                objects.add(leaf.value(i));
            }
        }
    }

    private static long bytes(Object object) {
        if (object instanceof byte[] array) {
            return array.length == 0 ? 0 : aligned(16 + array.length);
        } else if (object instanceof long[] array) {
            return aligned(16 + 8L * array.length);
        } else if (object instanceof int[] array) {
            return aligned(16 + 4L * array.length);
        } else if (object instanceof Object[] array) {
            return aligned(16 + 4L * array.length);
        }
        return object instanceof PackedKeys packed ? packed.heapBytes() : 48;
    }

    private static long aligned(long bytes) {
        return bytes + (8 - bytes % 8) % 8;
    }

    @Test
    void countsOnlyUnsharedObjects() {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            Fanout fanout = new Fanout(4 + random.nextInt(6), 4 + random.nextInt(6));
            Tree<byte[]> before = randomTree(random, fanout, random.nextInt(400));
            Tree<byte[]> after = random.nextInt(10) == 0
                    ? randomTree(random, fanout, random.nextInt(100))
                    : applyRandomChanges(random, before, random.nextInt(30));
            Set<Object> unshared = reachable(before.root());
            unshared.removeAll(reachable(after.root()));
            long expected = unshared.stream().mapToLong(HeapBytesTest::bytes).sum();
            assertEquals(expected, before.bytesNotIn(after), "seed " + seed);
        }
    }

    @Test
    void comparesRewrittenTreeWithoutAllocatingForItsEntries() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        Random random = new Random(1);
        Tree<byte[]> before = randomTree(random, Fanout.DEFAULT, 50_000);
        TreeEditor<byte[]> editor = before.edit();
        for (Cursor<byte[]> cursor = before.cursor(KeyRange.all()); cursor.next(); ) {
            editor.put(cursor.key(), new byte[8]);
        }
        Tree<byte[]> after = editor.build();
        long start = threads.getCurrentThreadAllocatedBytes();
        long bytes = after.bytesNotIn(before);
        long allocated = threads.getCurrentThreadAllocatedBytes() - start;
        assertTrue(bytes > 24 * after.size() && allocated < bytes / 10, allocated + " bytes to measure " + bytes);
    }

    /** A bulk-loaded index leaf needs only its packed keys and an 8-byte prefix per key. */
    @Test
    void bulkLoadedIndexHasLowOverhead() {
        int count = 100_000;
        TreeBuilder<byte[]> builder = Tree.builder();
        byte[] noValue = {};
        for (int i = 0; i < count; i++) {
            builder.add(ByteBuffer.allocate(25).putLong(17, i).array(), noValue);
        }
        long bytes = builder.build().bytesNotIn(Tree.empty());
        assertTrue(bytes < count * (25 + 8 + 3L), bytes + " bytes");
    }

    /** Almost everything that an update allocates is the copied path, which only the new version references. */
    @Test
    void estimateMatchesAllocatedBytes() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        Random random = new Random(1);
        Tree<byte[]> tree = randomTree(random, Fanout.DEFAULT, 50_000);
        long estimated = 0;
        long measured = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] key = key(random.nextInt(200_000));
            long before = threads.getCurrentThreadAllocatedBytes();
            Tree<byte[]> next = tree.put(key, new byte[100]);
            measured += threads.getCurrentThreadAllocatedBytes() - before;
            estimated += next.bytesNotIn(tree);
            tree = next;
        }
        assertTrue(
                estimated > measured * 0.8 && estimated < measured * 1.25,
                "estimated " + estimated + ", measured " + measured);
    }
}
