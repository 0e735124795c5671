package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/** Tests fill factor, height, node access patterns and {@link TreeCheck}. */
class TreeShapeTest {
    private static final int N = 100_000;

    private static byte[] id(long value) {
        return ByteBuffer.allocate(8).putLong(value).array();
    }

    private static Tree<Object> ascending(int from, int to) {
        TreeEditor<Object> editor = Tree.empty().edit();
        for (int i = from; i < to; i++) {
            editor.put(id(i), i % 2 == 0 ? "v" : "w");
        }
        return editor.build();
    }

    private static long countLeaves(Node node) {
        if (node instanceof InnerNode inner) {
            long sum = 0;
            for (int i = 0; i < inner.size(); i++) {
                sum += countLeaves(inner.children[i]);
            }
            return sum;
        }
        return 1;
    }

    private static double fillFactor(Tree<Object> tree) {
        return (double) tree.size() / countLeaves(tree.root()) / Fanout.DEFAULT.leaf();
    }

    @Test
    void sequentialInsertsFillLeaves() {
        assertTrue(fillFactor(ascending(0, N)) > 0.99);
        TreeEditor<Object> descending = Tree.empty().edit();
        for (int i = N; i > 0; i--) {
            descending.put(id(i), "v");
        }
        assertTrue(fillFactor(descending.build()) > 0.99);
    }

    @Test
    void queueWorkloadKeepsTreeCompact() {
        TreeEditor<Object> editor = Tree.empty().edit();
        int length = 5_000;
        for (int i = 0; i < N; i++) {
            editor.put(id(i), "v");
            if (i >= length) {
                editor.remove(id(i - length));
            }
        }
        Tree<Object> tree = editor.build();
        assertNull(TreeCheck.firstProblem(tree));
        assertTrue(fillFactor(tree) > 0.95, "filled to " + fillFactor(tree));
        assertEquals(2, tree.root().level());
    }

    @Test
    void removalsReduceHeight() {
        Random random = new Random(7);
        TreeEditor<Object> editor = ascending(0, N).edit();
        for (int i = 0; i < N; i++) {
            if (i % 100 != random.nextInt(3)) {
                editor.remove(id(i));
            }
        }
        Tree<Object> tree = editor.build();
        assertNull(TreeCheck.firstProblem(tree));
        assertTrue(fillFactor(tree) > 1.0 / 3, "filled to " + fillFactor(tree));
        assertEquals(2, tree.root().level() + 1);
    }

    @Test
    @Tag("slow")
    void countAndRankVisitOnlyBoundaryPaths() {
        Random random = new Random(3);
        for (int i = 0; i < 50; i++) {
            int low = random.nextInt(N);
            int high = low + random.nextInt(N - low);
            Tree<Object> tree = ascending(0, N);
            poisonAllBut(tree.root(), id(low), id(high));
            assertEquals(high - low, tree.count(new KeyRange(id(low), true, id(high), false)));
            assertEquals(high, tree.count(new KeyRange(null, false, id(high), false)));
        }
    }

    @Test
    @Tag("both-tiers")
    void cursorVisitsOnlyRangeAndAdjacentLeaves() {
        Random random = new Random(5);
        for (int i = 0; i < Sweep.count(10, 50); i++) {
            int low = 1 + random.nextInt(N - 100);
            int length = 1 + random.nextInt(98);
            byte[][] near = new byte[length + 2][];
            Arrays.setAll(near, k -> id(low - 1 + k));
            Tree<Object> tree = ascending(0, N);
            poisonAllBut(tree.root(), near);
            KeyRange range = new KeyRange(id(low), true, id(low + length), false);
            for (boolean descending : new boolean[] {false, true}) {
                Cursor<Object> cursor = tree.cursor(range, descending);
                assertEquals(length, cursor.read(new byte[200][], new Object[200], 0, 200));
                cursor.seek(id(low + length / 2));
                assertTrue(cursor.next());
                assertEquals(low + length / 2, ByteBuffer.wrap(cursor.key()).getLong());
                Cursor<Object> seekFromOutside = tree.cursor(range, descending);
                seekFromOutside.seek(id(descending ? N : 0));
                assertTrue(seekFromOutside.next());
                int first = descending ? low + length - 1 : low;
                assertEquals(first, ByteBuffer.wrap(seekFromOutside.key()).getLong());
            }
        }
    }

    /** Replaces every node that is not on the path to one of the keys with a leaf that throws when searched. */
    private static void poisonAllBut(Node node, byte[]... keys) {
        if (node instanceof InnerNode inner) {
            for (int i = 0; i < inner.size(); i++) {
                int child = i;
                if (Arrays.stream(keys).anyMatch(key -> inner.childIndex(key) == child)) {
                    poisonAllBut(inner.children[i], keys);
                } else {
                    LeafNode poison = new LeafNode(new byte[0][], new Object[0], 0);
                    poison.keyCount = 1;
                    inner.children[i] = poison;
                }
            }
        }
    }

    @Test
    void bulkLoadRejectsKeysOutOfOrder() {
        TreeBuilder<Object> builder = Tree.builder();
        builder.add(id(5), "v");
        for (long key : new long[] {5, 4}) {
            TarnException thrown = assertThrows(TarnException.class, () -> builder.add(id(key), "v"));
            assertEquals(ErrorCode.INTERNAL_ERROR, thrown.code());
        }
    }

    @Test
    void bulkLoadBuildsValidTreesOfEverySize() {
        for (Fanout fanout : new Fanout[] {new Fanout(4, 4), new Fanout(5, 6)}) {
            for (int size = 0; size < 400; size++) {
                TreeBuilder<Object> builder = Tree.builder(fanout);
                for (int i = 0; i < size; i++) {
                    builder.add(id(i), "v");
                }
                Tree<Object> tree = builder.build();
                assertNull(TreeCheck.firstProblem(tree), "size " + size);
                assertEquals(size, tree.size());
            }
        }
    }

    @Test
    void treeCheckDetectsEachKindOfCorruption() {
        assertDetects(
                "order", tree -> someLeaf(tree).replaceKey(3, someLeaf(tree).key(5)));
        assertDetects("below its range", tree -> someLeaf(tree).replaceKey(0, id(0)));
        assertDetects(
                "above its range",
                tree -> someLeaf(tree).replaceKey(someLeaf(tree).size() - 1, id(N)));
        assertDetects("prefix", tree -> someLeaf(tree).prefixes[4]++);
        assertDetects("count in its parent", tree -> someInner(tree).counts[1]++);
        assertDetects("fewer than", tree -> {
            LeafNode leaf = someLeaf(tree);
            someInner(tree).counts[1] -= leaf.size() - 3;
            leaf.keyCount = 3;
        });
        assertDetects("value", tree -> SortedKeys.clear(someLeaf(tree).values(), 2, 3));
        assertDetects("parent at level", tree -> ((InnerNode) tree.root()).children[1] = someLeaf(tree));
    }

    private static InnerNode someInner(Tree<Object> tree) {
        return (InnerNode) ((InnerNode) tree.root()).children[1];
    }

    private static LeafNode someLeaf(Tree<Object> tree) {
        return (LeafNode) someInner(tree).children[1];
    }

    private static void assertDetects(String expectedMessage, Consumer<Tree<Object>> corruption) {
        Tree<Object> tree = ascending(0, 10_000);
        assertNull(TreeCheck.firstProblem(tree));
        corruption.accept(tree);
        String problem = TreeCheck.firstProblem(tree);
        assertNotNull(problem);
        assertTrue(problem.contains(expectedMessage), problem);
    }
}
