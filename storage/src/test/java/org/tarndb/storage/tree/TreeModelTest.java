package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;

/** Applies the same random operations to a tree, an editor and a {@link TreeMap} and compares the results. */
class TreeModelTest {
    private static final int SEEDS = Sweep.count(3, 12);
    private static final int OPERATIONS = 1_500;
    private static final List<Fanout> FANOUTS =
            List.of(new Fanout(4, 4), new Fanout(5, 7), new Fanout(16, 4), new Fanout(4, 12), Fanout.DEFAULT);

    static Stream<Arguments> seeds() {
        return Stream.of(TestKeys.values())
                .flatMap(keys ->
                        Stream.iterate(1L, seed -> seed + 1).limit(SEEDS).map(seed -> Arguments.of(keys, seed)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void matchesTreeMapForEveryFanout(TestKeys keys, long seed) {
        for (Fanout fanout : FANOUTS) {
            new Scenario(keys, seed, fanout).run();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void matchesTreeMapForAscendingKeys(TestKeys keys, long seed) {
        for (Fanout fanout : FANOUTS) {
            new Scenario(keys, seed, fanout).append();
        }
    }

    /** One random operation sequence. Old versions are saved and rechecked at the end to verify immutability. */
    private static final class Scenario {
        private final TestKeys keys;
        private final Random random;
        private final int range;
        /** Whether all keys map to the same value, as in an index. */
        private final boolean sharedValue;

        private final NavigableMap<byte[], Object> model = ReferenceModel.empty();
        private final List<Tree<Object>> trees = new ArrayList<>();
        private final List<NavigableMap<byte[], Object>> models = new ArrayList<>();
        private Tree<Object> tree;
        private TreeEditor<Object> editor;

        Scenario(TestKeys keys, long seed, Fanout fanout) {
            this.keys = keys;
            random = new Random(seed);
            range = 1 << (1 + random.nextInt(11));
            sharedValue = random.nextInt(3) == 0;
            tree = Tree.empty(fanout);
            editor = tree.edit();
        }

        void run() {
            boolean growing = true;
            for (int i = 0; i < OPERATIONS; i++) {
                if (random.nextInt(300) == 0) {
                    growing = !growing;
                }
                byte[] key = keys.key(random, range);
                if (random.nextInt(10) < (growing ? 7 : 2)) {
                    put(key, sharedValue ? "value" : i);
                } else {
                    remove(key);
                }
                byte[] other = keys.key(random, range);
                assertSame(model.get(other), tree.get(other));
                assertSame(model.get(other), editor.get(other));
                if (random.nextInt(100) == 0) {
                    saveVersion();
                }
            }
            checkVersions();
        }

        void append() {
            NavigableMap<byte[], Object> input = ReferenceModel.empty();
            for (int i = 0; i < OPERATIONS / 2; i++) {
                input.put(keys.key(random, range), sharedValue && i % 100 != 0 ? "value" : i);
            }
            input.forEach((key, value) -> {
                put(key, value);
                if (random.nextInt(100) == 0) {
                    saveVersion();
                }
            });
            checkVersions();
        }

        private void checkVersions() {
            saveVersion();
            for (int i = 0; i < trees.size(); i++) {
                ReferenceModel.assertSameEntries(models.get(i), trees.get(i));
            }
        }

        private void put(byte[] key, Object value) {
            Object previous = model.put(key, value);
            assertSame(previous, editor.put(key, value));
            tree = tree.put(key, value);
            assertSame(tree, tree.put(key, value));
        }

        private void remove(byte[] key) {
            Object previous = model.remove(key);
            assertSame(previous, editor.remove(key));
            Tree<Object> next = tree.remove(key);
            assertEquals(previous == null, next == tree);
            tree = next;
        }

        private static Tree<Object> load(NavigableMap<byte[], Object> entries, Fanout fanout) {
            TreeBuilder<Object> builder = Tree.builder(fanout);
            entries.forEach(builder::add);
            return builder.build();
        }

        private void saveVersion() {
            Tree<Object> built = editor.build();
            assertNull(TreeCheck.firstProblem(tree));
            ReferenceModel.assertSameEntries(model, built);
            assertEquals(model.size(), editor.size());
            NavigableMap<byte[], Object> copy = ReferenceModel.empty();
            copy.putAll(model);
            trees.add(built);
            models.add(copy);
            trees.add(tree);
            models.add(copy);
            if (random.nextInt(3) == 0) {
                tree = load(copy, tree.fanout());
            }
            if (random.nextBoolean()) {
                editor = (random.nextBoolean() ? tree : built).edit();
            }
        }
    }
}
