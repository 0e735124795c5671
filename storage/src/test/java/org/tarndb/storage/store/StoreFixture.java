package org.tarndb.storage.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/** Random entries, and assertions that compare stores with sorted maps. */
public final class StoreFixture {
    private StoreFixture() {}

    public static NavigableMap<byte[], byte[]> newMap() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    public static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    public static byte[] randomBytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    public static KeyRange randomRange(Random random, Supplier<byte[]> keys) {
        return new KeyRange(
                random.nextInt(3) == 0 ? null : keys.get(),
                random.nextBoolean(),
                random.nextInt(3) == 0 ? null : keys.get(),
                random.nextBoolean());
    }

    public static NavigableMap<byte[], byte[]> slice(NavigableMap<byte[], byte[]> map, KeyRange range) {
        NavigableMap<byte[], byte[]> tail =
                new TreeMap<>(range.from() == null ? map : map.tailMap(range.from(), range.fromInclusive()));
        return range.to() == null ? tail : new TreeMap<>(tail.headMap(range.to(), range.toInclusive()));
    }

    /** Reads the cursor to its end, mixing single and batched reads. */
    public static void assertEntries(Map<byte[], byte[]> expected, Cursor<byte[]> cursor) {
        Iterator<Map.Entry<byte[], byte[]>> entries = expected.entrySet().iterator();
        byte[][] keys = new byte[50][];
        byte[][] values = new byte[50][];
        for (int batch = 0; cursor.next(); batch = (batch + 7) % keys.length) {
            keys[0] = cursor.key();
            values[0] = cursor.value();
            int count = cursor.read(keys, values, 1, batch);
            if (count == batch) {
                assertArrayEquals(keys[count], cursor.key());
            }
            for (int i = 0; i <= count; i++) {
                assertTrue(entries.hasNext(), "too many entries");
                Map.Entry<byte[], byte[]> entry = entries.next();
                assertArrayEquals(entry.getKey(), keys[i]);
                assertArrayEquals(entry.getValue(), values[i]);
                assertEquals(entry.getValue() == Run.TOMBSTONE, values[i] == Run.TOMBSTONE);
            }
        }
        assertFalse(entries.hasNext(), "too few entries");
    }

    /** Checks a scan of a random range in a random direction, and a seek within it. */
    public static void assertRandomScan(
            NavigableMap<byte[], byte[]> model,
            BiFunction<KeyRange, Boolean, Cursor<byte[]>> cursors,
            Random random,
            Supplier<byte[]> keys) {
        KeyRange range = randomRange(random, keys);
        boolean descending = random.nextBoolean();
        NavigableMap<byte[], byte[]> expected = descending ? slice(model, range).descendingMap() : slice(model, range);
        Cursor<byte[]> cursor = cursors.apply(range, descending);
        if (random.nextBoolean()) {
            assertEntries(expected, cursor);
        }
        byte[] target = keys.get();
        cursor.seek(target);
        assertEntries(expected.tailMap(target, true), cursor);
        assertSkips(
                expected,
                cursors.apply(range, descending),
                descending,
                Stream.generate(keys).limit(random.nextInt(40)));
    }

    private static void assertSkips(
            NavigableMap<byte[], byte[]> expected, Cursor<byte[]> cursor, boolean descending, Stream<byte[]> targets) {
        boolean positioned = cursor.next();
        for (byte[] target : targets.sorted(expected.comparator()).toList()) {
            if (positioned && cursor.isBefore(target, descending)) {
                Map.Entry<byte[], byte[]> next = expected.ceilingEntry(target);
                positioned = cursor.skipTo(target, descending);
                assertArrayEquals(next == null ? null : next.getKey(), positioned ? cursor.key() : null);
                assertArrayEquals(next == null ? null : next.getValue(), positioned ? cursor.value() : null);
            }
        }
        if (positioned) {
            assertEntries(expected.tailMap(cursor.key(), false), cursor);
        }
    }
}
