package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;

class DiffTest {
    private static final int SEEDS = Sweep.count(6, 30);

    static Stream<Arguments> seeds() {
        return Stream.of(TestKeys.values())
                .flatMap(keys ->
                        Stream.iterate(1L, seed -> seed + 1).limit(SEEDS).map(seed -> Arguments.of(keys, seed)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void matchesDiffOfReferenceMaps(TestKeys keys, long seed) {
        Random random = new Random(seed);
        int range = 1 << (1 + random.nextInt(9));
        List<Tree<Object>> trees = new ArrayList<>();
        List<NavigableMap<byte[], Object>> models = new ArrayList<>();
        generateVersions(keys, random, range, trees, models);
        for (int i = 0; i < 40; i++) {
            int a = random.nextInt(trees.size());
            int b = random.nextInt(trees.size());
            assertEquals(
                    ReferenceModel.diff(models.get(a), models.get(b)),
                    ReferenceModel.diff(Tree.diff(trees.get(a), trees.get(b), KeyRange.all())));
            KeyRange bounds = ReferenceModel.randomRange(keys, random, range);
            assertEquals(
                    ReferenceModel.diff(
                            ReferenceModel.subMap(models.get(a), bounds), ReferenceModel.subMap(models.get(b), bounds)),
                    ReferenceModel.diff(Tree.diff(trees.get(a), trees.get(b), bounds)));
        }
    }

    /** Generates successive tree versions through random batches of changes and occasional bulk reloads. */
    private static void generateVersions(
            TestKeys keys,
            Random random,
            int range,
            List<Tree<Object>> trees,
            List<NavigableMap<byte[], Object>> models) {
        Fanout fanout = new Fanout(4 + random.nextInt(5), 4 + random.nextInt(5));
        Tree<Object> tree = Tree.empty(fanout);
        NavigableMap<byte[], Object> model = ReferenceModel.empty();
        for (int version = 0; version < 14; version++) {
            TreeEditor<Object> editor = tree.edit();
            int changes = 1 << random.nextInt(9);
            int putWeight = random.nextInt(11);
            for (int i = 0; i < changes; i++) {
                byte[] key = keys.key(random, range);
                if (random.nextInt(10) < putWeight) {
                    editor.put(key, i);
                    model.put(key, editor.get(key));
                } else {
                    editor.remove(key);
                    model.remove(key);
                }
            }
            tree = editor.build();
            if (random.nextInt(5) == 0) {
                TreeBuilder<Object> builder = Tree.builder(fanout);
                model.forEach(builder::add);
                tree = builder.build();
            }
            NavigableMap<byte[], Object> copy = ReferenceModel.empty();
            copy.putAll(model);
            trees.add(tree);
            models.add(copy);
        }
    }

    private static final int ENTRIES = 60_000;
    private static final Tree<Object> LARGE = load(ENTRIES);
    private static final int HEIGHT = LARGE.root().level() + 1;

    private static Tree<Object> load(int entries) {
        TreeBuilder<Object> builder = Tree.builder(new Fanout(16, 16));
        IntStream.range(0, entries).forEach(i -> builder.add(id(2L * i), i));
        return builder.build();
    }

    private static byte[] id(long value) {
        return ByteBuffer.allocate(8).putLong(value).array();
    }

    private static long nodesOpened(Tree<Object> from, Tree<Object> to, KeyRange range, int differences) {
        TreeDiff<Object> cursor = new TreeDiff<>(from.root(), to.root(), range);
        assertEquals(differences, ReferenceModel.diff(cursor).size());
        return cursor.nodesOpened();
    }

    @Test
    void identicalTreesVisitNoNodes() {
        assertEquals(0, nodesOpened(LARGE, LARGE, KeyRange.all(), 0));
        assertEquals(0, nodesOpened(LARGE, LARGE, new KeyRange(id(7), true, id(40_000), false), 0));
    }

    @Test
    void updateVisitsOnlyItsPath() {
        for (int i = 0; i < ENTRIES; i += 397) {
            // The first update splits a full leaf, and possibly its ancestors.
            Tree<Object> split = LARGE.put(id(2L * i), "new");
            assertTrue(nodesOpened(LARGE, split, KeyRange.all(), 1) <= 4L * HEIGHT);
            Tree<Object> changed = split.put(id(2L * i), "newer");
            assertEquals(2L * (split.root().level() + 1), nodesOpened(split, changed, KeyRange.all(), 1));
        }
    }

    @Test
    void splitsVisitOnlyNearbyNodes() {
        Random random = new Random(42);
        TreeEditor<Object> editor = LARGE.edit();
        int changes = 200;
        for (int i = 0; i < changes; i++) {
            long position = random.nextInt(ENTRIES);
            if (random.nextBoolean()) {
                editor.put(id(2 * position + 1), "new");
            } else {
                editor.put(id(2 * position), "changed");
            }
        }
        Tree<Object> changed = editor.build();
        List<String> differences = ReferenceModel.diff(Tree.diff(LARGE, changed, KeyRange.all()));
        long opened = nodesOpened(LARGE, changed, KeyRange.all(), differences.size());
        assertTrue(opened <= 4L * changes * HEIGHT, "opened " + opened + " nodes for " + changes + " changes");
    }

    @Test
    void skipsSharedNodesWhenHeightsDiffer() {
        TreeEditor<Object> editor = LARGE.edit();
        int added = 0;
        while (editor.build().root().level() == LARGE.root().level()) {
            editor.put(id(2L * ENTRIES + added++), "new");
        }
        Tree<Object> higher = editor.build();
        int newNodes = added / 15;
        long opened = nodesOpened(LARGE, higher, KeyRange.all(), added);
        assertTrue(opened <= 2 * newNodes + 4L * HEIGHT, "opened " + opened + " for " + newNodes + " new nodes");

        TreeEditor<Object> shrinking = LARGE.edit();
        int remaining = 1_000;
        for (int i = remaining; i < ENTRIES; i++) {
            shrinking.remove(id(2L * i));
        }
        Tree<Object> lower = shrinking.build();
        assertTrue(lower.root().level() < LARGE.root().level());
        KeyRange kept = new KeyRange(null, true, id(2L * remaining - 2), true);
        opened = nodesOpened(lower, LARGE, kept, 0);
        assertTrue(opened <= 4L * HEIGHT, "opened " + opened + " nodes");
    }

    @Test
    void skipsNodesOutsideRange() {
        TreeEditor<Object> editor = LARGE.edit();
        for (int i = 0; i < ENTRIES; i++) {
            editor.put(id(2L * i), "new");
        }
        Tree<Object> changed = editor.build();
        for (int i = 0; i < ENTRIES; i += 397) {
            KeyRange point = new KeyRange(id(2L * i), true, id(2L * i), true);
            assertTrue(nodesOpened(LARGE, changed, point, 1) <= 2L * HEIGHT);
        }
    }
}
