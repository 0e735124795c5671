package org.tarndb.txn.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.memory.MemoryAccount;

/** Compares bulk-loaded index entries with a sorted map. */
class IndexLoaderTest {
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "t"))
            .columns(List.of(
                    new ColumnDef("a", SqlType.INTEGER, false, null),
                    new ColumnDef("b", SqlType.INTEGER, true, null),
                    new ColumnDef("c", SqlType.BIGINT, true, null)))
            .primaryKey(List.of(0), "t_pkey")
            .build();

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final MemoryAccount memory = new MemoryAccount(64 << 20);
    private final SortSpace space = new SortSpace(SortFiles.in(files, Path.of("/db/tmp")), memory, StoreManager.HEAP);

    private static IndexEntries index(boolean unique, boolean including) {
        IndexShape shape = new IndexShape(List.of(new IndexColumn(1, false, false)), unique);
        IndexDef def = new IndexDef(
                2,
                "i",
                1,
                including ? shape.withIncluded(List.of(2)) : shape,
                false,
                IndexState.BUILDING,
                new TreeMap<>(),
                IndexDef.NO_INDEX);
        Catalog catalog = new CatalogChange.CreateTable(TABLE)
                .applyTo(DatabaseVersion.empty().catalog());
        TableDef table = new CatalogChange.CreateIndex(def).applyTo(catalog).table(TABLE.id());
        assertNotNull(table);
        return table.entries(def);
    }

    private static SortedStore rows(Random random, int count, int keys) {
        StoreEditor editor = SortedStore.empty().edit();
        for (int i = 0; i < count; i++) {
            Object b = random.nextInt(10) == 0 ? null : (Object) (long) random.nextInt(keys);
            editor.put(TABLE.keyCodec().encode((long) i), TABLE.layout().encode(new Object[] {(long) i, b, (long) -i}));
        }
        return editor.build();
    }

    private static NavigableMap<byte[], byte[]> expected(IndexEntries index, SortedStore rows) {
        NavigableMap<byte[], byte[]> expected = new TreeMap<>(Arrays::compareUnsigned);
        Cursor<byte[]> cursor = rows.cursor(KeyRange.all());
        while (cursor.next()) {
            expected.put(index.entry(cursor.value(), cursor.key()), index.value(cursor.value(), cursor.key()));
        }
        return expected;
    }

    private static boolean hasDuplicate(IndexEntries index, Iterable<byte[]> entries) {
        byte[] last = null;
        for (byte[] entry : entries) {
            byte[] key = Arrays.copyOf(entry, index.keyLength(entry));
            if (last != null && Arrays.equals(last, key) && index.mustBeUnique(key)) {
                return true;
            }
            last = key;
        }
        return false;
    }

    private @Nullable SortedStore step(
            IndexEntries index, SortedStore rows, KeyRange range, SortedStore before, long sortBytes) {
        try (IndexLoader.Scan scan = IndexLoader.read(
                List.of(index),
                Map.of(),
                rows,
                range,
                rows.estimate(range),
                space,
                sortBytes,
                RowGate.reporting(read -> {}),
                () -> {})) {
            assertEquals(rows.estimate(range), scan.rowsRead());
            IndexLoader load = scan.loaders().get(0);
            SortedStore tree = load.mergeInto(before, index.index().unique());
            IndexLoader.Duplicate duplicate = load.duplicate();
            assertEquals(tree == null, duplicate != null);
            if (duplicate != null) {
                assertTrue(Arrays.compareUnsigned(duplicate.entry(), duplicate.next()) < 0);
                assertTrue(index.conflict(duplicate.entry(), duplicate.next()));
            }
            return tree;
        }
    }

    @Test
    void loadsAllEntriesInTwoSteps() {
        int duplicates = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            boolean unique = random.nextBoolean();
            IndexEntries index = index(unique, random.nextBoolean());
            SortedStore rows = rows(random, random.nextInt(400), random.nextBoolean() ? 50 : 1 << 30);
            long sortBytes = 1L << (9 + random.nextInt(10));
            byte[] middle = TABLE.keyCodec().encode(rows.size() * random.nextInt(11) / 10);
            NavigableMap<byte[], byte[]> all = expected(index, rows);
            SortedStore tree =
                    step(index, rows, new KeyRange(null, true, middle, false), SortedStore.empty(), sortBytes);
            if (tree != null) {
                tree = step(index, rows, new KeyRange(middle, true, null, true), tree, sortBytes);
            }
            assertEquals(unique && hasDuplicate(index, all.keySet()), tree == null, "seed " + seed);
            if (tree == null) {
                duplicates++;
            } else {
                assertEntries(all, tree);
            }
            assertEquals(List.of(), files.allFiles());
            assertEquals(0, memory.transactionBytes());
        }
        assertTrue(duplicates > 20 && duplicates < 280, duplicates + " duplicates");
    }

    /** The second step is small enough to insert entries individually. Row 1005 duplicates an earlier key. */
    @ParameterizedTest
    @ValueSource(longs = {0, 777, 999})
    void smallStepDetectsDuplicateOfExistingEntry(long duplicatedKey) {
        IndexEntries index = index(true, false);
        StoreEditor editor = SortedStore.empty().edit();
        for (long a = 0; a < 1_010; a++) {
            long b = a == 1_005 ? duplicatedKey : a;
            editor.put(TABLE.keyCodec().encode(a), TABLE.layout().encode(new Object[] {a, b, 0L}));
        }
        SortedStore rows = editor.build();
        byte[] middle = TABLE.keyCodec().encode(1_000L);
        SortedStore firstStep =
                step(index, rows, new KeyRange(null, true, middle, false), SortedStore.empty(), 1 << 20);
        assertNotNull(firstStep);
        assertEquals(1_000, firstStep.size());
        assertNull(step(index, rows, new KeyRange(middle, true, null, true), firstStep, 1 << 20));
        byte[] duplicate = TABLE.keyCodec().encode(1_005L);
        SortedStore secondStep = step(index, rows, new KeyRange(middle, true, duplicate, false), firstStep, 1 << 20);
        assertNotNull(secondStep);
        assertEquals(1_005, secondStep.size());
    }

    private static void assertEntries(Map<byte[], byte[]> expected, SortedStore tree) {
        assertEquals(expected.size(), tree.size());
        Cursor<byte[]> cursor = tree.cursor(KeyRange.all());
        expected.forEach((key, value) -> {
            assertTrue(cursor.next());
            assertArrayEquals(key, cursor.key());
            assertArrayEquals(value, cursor.value());
        });
        assertFalse(cursor.next());
    }

    /** The reservation is capped by the budget in the first load and by the row count in the second. */
    @Test
    void reservesAndReleasesSortMemory() {
        IndexEntries index = index(false, false);
        SortedStore rows = rows(new Random(1), 20_000, 1 << 30);
        long[] held = new long[1];
        Runnable check = () -> held[0] = Math.max(held[0], memory.transactionBytes());
        assertEquals(
                20_000,
                IndexLoader.entries(index, rows, SortedStore.empty(), true, space, 8 << 20, check)
                        .size());
        assertEquals(8 << 20, held[0]);
        assertEquals(
                20_000,
                IndexLoader.entries(index, rows, SortedStore.empty(), true, space, 1L << 40, check)
                        .size());
        assertEquals(20_000L << 10, held[0]);
        assertEquals(0, memory.transactionBytes());
    }

    @Test
    @Tag("both-tiers")
    void cancellationReleasesFilesAndMemory() {
        IndexEntries index = index(false, false);
        SortedStore rows = rows(new Random(1), 20_000, 1 << 30);
        int[] checksLeft = new int[1];
        Runnable check = () -> {
            if (checksLeft[0]-- == 0) {
                throw new TarnException(ErrorCode.QUERY_CANCELED, "canceled");
            }
        };
        SortedStore tree = null;
        for (int cancelAt = 0; tree == null; cancelAt += Sweep.stride(7)) {
            checksLeft[0] = cancelAt;
            try {
                tree = IndexLoader.entries(index, rows, SortedStore.empty(), true, space, 64 << 10, check);
            } catch (TarnException e) {
                assertEquals(ErrorCode.QUERY_CANCELED, e.code());
                assertTrue(cancelAt < 1_000);
            }
            assertEquals(List.of(), files.allFiles());
            assertEquals(0, memory.transactionBytes());
        }
        assertEquals(20_000, tree.size());
    }

    @Test
    void sortsInMemoryWithoutTemporaryFiles() {
        IndexEntries index = index(true, true);
        SortedStore rows = rows(new Random(2), 3_000, 1 << 30);
        assertEntries(
                expected(index, rows),
                IndexLoader.entries(index, rows, SortedStore.empty(), true, SortSpace.HEAP, 1, () -> {}));
    }
}
