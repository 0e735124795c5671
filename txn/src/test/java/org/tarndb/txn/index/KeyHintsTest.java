package org.tarndb.txn.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.txn.memory.MemoryAccount;

class KeyHintsTest {
    private static final int ROWS = 20_000;
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "t"))
            .columns(List.of(
                    new ColumnDef("a", SqlType.BIGINT, false, null), new ColumnDef("b", SqlType.BIGINT, true, null)))
            .primaryKey(List.of(0), "t_pkey")
            .indexes(List.of(new IndexDef(
                    2, "i", 1, List.of(new IndexColumn(1, false, false)), true, false, IndexState.BUILDING)))
            .build();
    private static final IndexEntries INDEX = TABLE.entries(TABLE.indexes().get(0));

    private final MemoryAccount memory = new MemoryAccount(64 << 20);

    private static byte[] row(long a, @Nullable Long b) {
        return TABLE.layout().encode(new Object[] {a, b});
    }

    private static SortedStore rows(LongFunction<@Nullable Long> keyOfRow) {
        StoreEditor rows = SortedStore.empty().edit();
        LongStream.range(0, ROWS).forEach(a -> rows.insert(TABLE.keyCodec().encode(a), row(a, keyOfRow.apply(a))));
        return rows.build();
    }

    private static byte @Nullable [] find(KeyHints hints, SortedStore rows, long b) {
        return hints.findHolder(INDEX, rows, INDEX.key(row(0, b)), rowKey -> false);
    }

    @Test
    void findsEveryKeyAfterInterruptedPasses() {
        SortedStore rows = rows(a -> -a);
        try (KeyHints hints = new KeyHints(ROWS, 1 << 20, memory)) {
            AtomicInteger ranges = new AtomicInteger();
            for (int pass = 0; pass < ROWS / 128; pass++) {
                hints.collect(INDEX, rows, BuildCursor.START, () -> ranges.incrementAndGet() % 3 != 0);
            }
            for (long a = 0; a < ROWS; a++) {
                assertArrayEquals(TABLE.keyCodec().encode(a), find(hints, rows, -a));
                assertNull(find(hints, rows, a + 1));
            }
        }
    }

    @Test
    void coversLastRowsWithinMemoryLimit() {
        SortedStore rows = rows(a -> a);
        try (KeyHints hints = new KeyHints(ROWS, 6 * ROWS / 4, memory)) {
            hints.collect(INDEX, rows, BuildCursor.START, () -> true);
            assertTrue(hints.bytes() <= 6 * ROWS / 4);
            assertEquals(
                    LongStream.range(ROWS * 3 / 4, ROWS).boxed().toList(),
                    LongStream.range(0, ROWS)
                            .filter(b -> find(hints, rows, b) != null)
                            .boxed()
                            .toList());
        }
    }

    @Test
    void completesScanThatEndsAnywhere() {
        SortedStore rows = rows(a -> a);
        for (int scanned : new int[] {1, 128, 7001, ROWS}) {
            try (KeyHints hints = new KeyHints(ROWS, 1 << 20, memory)) {
                IndexLoader.read(
                                List.of(INDEX),
                                Map.of(INDEX.index().id(), hints),
                                rows,
                                KeyRange.all(),
                                scanned,
                                SortSpace.HEAP,
                                1 << 20,
                                RowGate.reporting(read -> {}),
                                () -> {})
                        .close();
                AtomicInteger ranges = new AtomicInteger();
                hints.collect(INDEX, rows, BuildCursor.START, () -> ranges.incrementAndGet() > 0);
                assertEquals((ROWS - scanned + 127) / 128, ranges.get());
                for (long a = 0; a < ROWS; a++) {
                    assertArrayEquals(TABLE.keyCodec().encode(a), find(hints, rows, a));
                }
            }
        }
    }

    @Test
    void ignoresStaleHints() {
        try (KeyHints hints = new KeyHints(ROWS, 1 << 20, memory)) {
            hints.collect(INDEX, rows(a -> a % 2), BuildCursor.START, () -> true);
            assertNotNull(find(hints, rows(a -> a % 2), 1));
            assertNull(find(hints, rows(a -> null), 1));
        }
    }
}
