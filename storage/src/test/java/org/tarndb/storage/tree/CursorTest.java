package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

class CursorTest {
    private static final int SEEDS = 30 * Sweep.BUDGET;
    private static final int RANGES = 60;

    static Stream<Arguments> seeds() {
        return Stream.of(TestKeys.values())
                .flatMap(keys ->
                        Stream.iterate(1L, seed -> seed + 1).limit(SEEDS).map(seed -> Arguments.of(keys, seed)));
    }

    private static NavigableMap<byte[], Object> randomMap(TestKeys keys, Random random, int range) {
        NavigableMap<byte[], Object> map = ReferenceModel.empty();
        for (int i = random.nextInt(range); i > 0; i--) {
            map.put(keys.key(random, range), i);
        }
        return map;
    }

    /** Builds a tree by bulk load, batch edit or individual puts, which produce different node layouts. */
    private static Tree<Object> treeOf(NavigableMap<byte[], Object> map, Random random) {
        Fanout fanout = random.nextBoolean() ? new Fanout(4, 4) : new Fanout(8, 5);
        int method = random.nextInt(3);
        if (method == 0) {
            TreeBuilder<Object> builder = Tree.builder(fanout);
            map.forEach(builder::add);
            return builder.build();
        } else if (method == 1) {
            TreeEditor<Object> editor = Tree.empty(fanout).edit();
            map.descendingMap().forEach(editor::put);
            return editor.build();
        }
        Tree<Object> tree = Tree.empty(fanout);
        for (Map.Entry<byte[], Object> entry : map.entrySet()) {
            tree = tree.put(entry.getKey(), entry.getValue());
        }
        return tree;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void scansRangeInBothDirections(TestKeys keys, long seed) {
        Random random = new Random(seed);
        int range = 1 << (1 + random.nextInt(9));
        NavigableMap<byte[], Object> map = randomMap(keys, random, range);
        Tree<Object> tree = treeOf(map, random);
        for (int i = 0; i < RANGES; i++) {
            KeyRange bounds = ReferenceModel.randomRange(keys, random, range);
            NavigableMap<byte[], Object> inRange = ReferenceModel.subMap(map, bounds);
            ReferenceModel.assertSameEntries(inRange.entrySet(), tree.cursor(bounds));
            ReferenceModel.assertSameEntries(inRange.descendingMap().entrySet(), tree.cursor(bounds, true));
            assertEquals(inRange.size(), tree.count(bounds));
            byte[] key = keys.key(random, range);
            assertEquals(map.headMap(key, false).size(), tree.count(new KeyRange(null, false, key, false)));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void supportsMixedSeekReadAndNext(TestKeys keys, long seed) {
        Random random = new Random(seed);
        int range = 1 << (1 + random.nextInt(9));
        NavigableMap<byte[], Object> map = randomMap(keys, random, range);
        Tree<Object> tree = treeOf(map, random);
        for (int i = 0; i < RANGES; i++) {
            KeyRange bounds = ReferenceModel.randomRange(keys, random, range);
            boolean descending = random.nextBoolean();
            NavigableMap<byte[], Object> inRange = ReferenceModel.subMap(map, bounds);
            walk(descending ? inRange.descendingMap() : inRange, tree.cursor(bounds, descending), keys, random, range);
        }
    }

    /** Applies random cursor operations. {@code remaining} tracks the entries that the cursor has yet to return. */
    private static void walk(
            NavigableMap<byte[], Object> inRange, Cursor<Object> cursor, TestKeys keys, Random random, int range) {
        NavigableMap<byte[], Object> remaining = inRange;
        for (int step = 0; step < 20; step++) {
            int kind = random.nextInt(3);
            if (kind == 0) {
                byte[] target = keys.key(random, range);
                cursor.seek(target);
                remaining = inRange.tailMap(target, true);
            } else if (kind == 1) {
                remaining = readBlock(remaining, cursor, random.nextInt(12));
            } else {
                assertEquals(!remaining.isEmpty(), cursor.next());
                remaining = dropFirst(remaining, cursor);
            }
        }
        ReferenceModel.assertSameEntries(remaining.entrySet(), cursor);
    }

    private static NavigableMap<byte[], Object> dropFirst(
            NavigableMap<byte[], Object> remaining, Cursor<Object> cursor) {
        if (remaining.isEmpty()) {
            return remaining;
        }
        assertSame(remaining.firstEntry().getValue(), cursor.value());
        assertArrayEquals(remaining.firstKey(), cursor.key());
        return remaining.tailMap(remaining.firstKey(), false);
    }

    private static NavigableMap<byte[], Object> readBlock(
            NavigableMap<byte[], Object> remaining, Cursor<Object> cursor, int max) {
        byte[][] blockKeys = max % 3 == 0 ? null : new byte[max + 3][];
        Object[] blockValues = new Object[max + 3];
        int n = cursor.read(blockKeys, blockValues, 2, max);
        assertEquals(Math.min(max, remaining.size()), n);
        NavigableMap<byte[], Object> after = remaining;
        for (int i = 0; i < n; i++) {
            if (blockKeys != null) {
                assertArrayEquals(after.firstKey(), blockKeys[2 + i]);
            }
            assertSame(after.firstEntry().getValue(), blockValues[2 + i]);
            if (i == n - 1) {
                assertArrayEquals(after.firstKey(), cursor.key());
                assertSame(after.firstEntry().getValue(), cursor.value());
            }
            after = after.tailMap(after.firstKey(), false);
        }
        return after;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void compareKeyMatchesUnsignedOrder(TestKeys keys, long seed) {
        Random random = new Random(seed);
        int range = 1 << (1 + random.nextInt(7));
        NavigableMap<byte[], Object> map = randomMap(keys, random, range);
        Cursor<Object> cursor = treeOf(map, random).cursor(KeyRange.all());
        while (cursor.next()) {
            Cursor<Object> other = treeOf(map, random)
                    .cursor(new KeyRange(List.copyOf(map.keySet()).get(random.nextInt(map.size())), true, null, false));
            assertTrue(other.next());
            assertEquals(
                    Integer.signum(Arrays.compareUnsigned(cursor.key(), other.key())),
                    Integer.signum(cursor.compareKey(other)));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rankCountsSmallerKeys(TestKeys keys, long seed) {
        Random random = new Random(seed);
        int range = 1 << (1 + random.nextInt(9));
        NavigableMap<byte[], Object> map = randomMap(keys, random, range);
        Tree<Object> tree = treeOf(map, random);
        NavigableMap<byte[], Object> remaining = map;
        for (int i = 0; i < map.size(); i++) {
            assertEquals(i, tree.count(new KeyRange(null, false, remaining.firstKey(), false)));
            remaining = remaining.tailMap(remaining.firstKey(), false);
        }
    }

    @Test
    void rejectsInvalidPosition() {
        Cursor<Object> cursor = Tree.empty().put(new byte[0], "x").cursor(KeyRange.all());
        assertThrows(TarnException.class, cursor::key);
        assertThrows(TarnException.class, cursor::value);
    }
}
