package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.store.StoreFixture.key;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.PackedInput;
import org.tarndb.storage.codec.PackedInts;
import org.tarndb.storage.codec.PackedOutput;
import org.tarndb.storage.codec.RandomValues;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.Compaction;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreFixture;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

class ColumnBlockTest {
    private static final Path DIRECTORY = Path.of("/db/checkpoint").toAbsolutePath();
    private static final RowLayout EVENTS = new RowLayout(List.of(SqlType.BIGINT, SqlType.TEXT, SqlType.TEXT));

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final RunDirectory directory = new RunDirectory(files, DIRECTORY, null, new BlockCache(256 << 10));
    private final StoreSpace rowSpace = new StoreSpace(directory, () -> null, 16 << 10);
    private final StoreSpace columnSpace = rowSpace.forRows(EVENTS);

    ColumnBlockTest() {
        files.createDirectories(DIRECTORY);
    }

    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(24, 300)).map(i -> Sweep.seed() + i);
    }

    @Test
    void packsIntegersOfEveryRangeAndPattern() {
        Random random = new Random(1);
        for (int round = 0; round < 3000; round++) {
            long[] values = new long[1 + random.nextInt(70)];
            long base = random.nextLong() >> random.nextInt(64);
            long step = random.nextBoolean() ? 0 : random.nextLong() >> random.nextInt(64);
            long factor = random.nextBoolean() ? 1 : random.nextLong() >> random.nextInt(64);
            int bits = round % 65;
            Arrays.setAll(values, i -> base + i * step + (bits == 0 ? 0 : random.nextLong() >>> (64 - bits)) * factor);
            PackedOutput out = new PackedOutput();
            PackedInts.write(values.clone(), values.length, out);
            out.pad();
            PackedInts packed =
                    new PackedInts(new PackedInput(Arrays.copyOf(out.bytes(), out.length()), 0), values.length);
            long[] read = new long[values.length];
            packed.get(0, null, 0, read.length, read);
            assertArrayEquals(values, read);
            Arrays.setAll(read, packed::get);
            assertArrayEquals(values, read);
        }
    }

    @Test
    void readsVarintsOfEveryLengthUpToTheEndOfAnArray() {
        PackedOutput out = new PackedOutput();
        for (int bits = 0; bits < Long.SIZE; bits++) {
            out.putVarint(-1L >>> bits);
        }
        PackedInput in = new PackedInput(Arrays.copyOf(out.bytes(), out.length()), 0);
        for (int bits = 0; bits < Long.SIZE; bits++) {
            assertEquals((int) (-1L >>> bits), in.getInt());
        }
    }

    /** Mixes rows of several schemas with tombstones, rows of an unknown schema, and rows with a changed byte. */
    @ParameterizedTest
    @MethodSource("seeds")
    void returnsExactlyTheBytesThatItWasGiven(long seed) {
        Random random = new Random(seed);
        List<RowLayout> layouts = randomHistory(random);
        RowLayout known = layouts.get(Math.max(0, layouts.size() - 1 - random.nextInt(2)));
        byte[] prefix = StoreFixture.randomBytes(random, random.nextInt(12));
        int keyLength = 3 + random.nextInt(30);
        int oddness = random.nextBoolean() ? 8 : 1000;
        NavigableMap<byte[], byte[]> model = StoreFixture.newMap();
        for (RowLayout layout : layouts) {
            for (byte[] row : randomRows(random, layout)) {
                if (random.nextInt(oddness) == 0) {
                    row[random.nextInt(row.length)] ^= (byte) (1 << random.nextInt(8));
                }
                byte[] value = random.nextInt(oddness) == 0 ? Arrays.copyOf(row, random.nextInt(5)) : row;
                model.put(randomKey(random, prefix, keyLength), random.nextInt(oddness) == 0 ? Run.TOMBSTONE : value);
            }
        }
        List<Run> runs = write(model, known);
        NavigableMap<byte[], byte[]> journaled = StoreFixture.newMap();
        for (Run run : runs) {
            run.verify(null, () -> {});
            run.forEachStoredBlock(block -> Run.forEachEntry(block, journaled::put));
        }
        assertEquals(model.size(), journaled.size());
        model.forEach((key, value) -> {
            byte[] stored = runs.get(Run.countBefore(runs, key)).get(key);
            assertArrayEquals(value, stored);
            assertEquals(value == Run.TOMBSTONE, stored == Run.TOMBSTONE);
            assertArrayEquals(value, journaled.get(key));
        });
        for (int i = 0; i < 8; i++) {
            StoreFixture.assertRandomScan(
                    model,
                    (range, descending) -> new RunCursor(runs, range, descending, true, Run.TOMBSTONE),
                    random,
                    () -> randomKey(
                            random,
                            Arrays.copyOf(prefix, random.nextInt(prefix.length + 1) | prefix.length / 2),
                            keyLength));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void reassemblesSelectedRowsAndColumns(long seed) {
        Random random = new Random(seed);
        List<RowLayout> layouts = randomHistory(random);
        RowLayout layout = layouts.get(layouts.size() - 1);
        List<byte[]> rows = new ArrayList<>();
        layouts.forEach(written -> rows.addAll(randomRows(random, written)));
        if (random.nextBoolean()) {
            Collections.shuffle(rows, random);
        }
        NavigableMap<byte[], byte[]> model = StoreFixture.newMap();
        rows.forEach(row -> model.put(key(model.size()), row));
        List<Run> runs = write(model, layout);

        RowBatch batch = new RowBatch(rows.size(), Long.MAX_VALUE, false);
        for (RunCursor cursor = new RunCursor(runs, KeyRange.all(), false, true, Run.TOMBSTONE); cursor.next(); ) {
            batch.add(cursor, null);
        }
        int[] selection = IntStream.range(0, rows.size())
                .filter(i -> random.nextInt(3) > 0)
                .toArray();
        byte[][] selected = new byte[rows.size()][];
        batch.rows(selection, selection.length, selected);
        Arrays.stream(selection).forEach(i -> assertArrayEquals(rows.get(i), selected[i]));

        long columns = random.nextLong();
        IntPredicate isNeeded = column -> (columns >> column & 1) != 0;
        RunCursor cursor = new RunCursor(runs, KeyRange.all(), false, false, Run.TOMBSTONE);
        cursor.project(new RowReassembler.Projection(layout, isNeeded));
        for (byte[] row : rows) {
            assertTrue(cursor.next());
            IntStream.range(0, layout.columns())
                    .filter(isNeeded)
                    .forEach(column -> assertTrue(layout.sameValue(row, cursor.value(), column)));
        }
    }

    @Test
    void omitsTheColumnsOutsideAProjection() {
        RunCursor cursor = new RunCursor(write(events(0, 2000), EVENTS), KeyRange.all(), false, false, Run.TOMBSTONE);
        cursor.project(new RowReassembler.Projection(EVENTS, column -> column == 0));
        int omitted = 0;
        for (long i = 0; cursor.next(); i++) {
            assertEquals(i, EVENTS.getLong(cursor.value(), 0));
            omitted += EVENTS.inlineBytes(cursor.value(), 2) == 0 ? 1 : 0;
        }
        assertTrue(omitted > 1900, omitted + " rows");
    }

    private static List<RowLayout> randomHistory(Random random) {
        List<SqlType> types = new ArrayList<>();
        for (int count = random.nextInt(random.nextInt(4) == 0 ? 45 : 9); types.size() < count; ) {
            types.add(randomType(random));
        }
        RowSchemas schemas = RowSchemas.initial(types);
        List<RowLayout> layouts = new ArrayList<>(List.of(schemas.layout()));
        for (int changes = random.nextInt(random.nextInt(4) == 0 ? 12 : 3); changes > 0; changes--) {
            schemas = schemas.columns().isEmpty() || random.nextBoolean()
                    ? schemas.withColumn(schemas.columns().size(), randomType(random), null)
                    : schemas.withoutColumn(random.nextInt(schemas.columns().size()));
            layouts.add(schemas.layout());
        }
        return layouts;
    }

    private static SqlType randomType(Random random) {
        return random.nextInt(4) == 0
                ? SqlType.TEXT
                : RandomValues.TYPES.get(random.nextInt(RandomValues.TYPES.size()));
    }

    /** Returns rows in which each column has its own share of NULLs and of repeated values. */
    private static List<byte[]> randomRows(Random random, RowLayout layout) {
        RandomValues generator = new RandomValues(random);
        @Nullable Object[][] rows = new @Nullable Object[2 + random.nextInt(300)][layout.columns()];
        for (int column = 0; column < layout.columns(); column++) {
            SqlType type = layout.type(column);
            int distinct = 1 << random.nextInt(11);
            int nullPercent = new int[] {0, 0, 20, 100}[random.nextInt(4)];
            String padding = "some words ".repeat(type.equals(SqlType.TEXT) ? random.nextInt(30) : 0);
            for (int row = 0; row < rows.length; row++) {
                Object value = row < distinct ? generator.next(type) : rows[random.nextInt(distinct)][column];
                value = row < distinct && !padding.isEmpty() ? "prefix " + value + padding : value;
                rows[row][column] = random.nextInt(100) < nullPercent ? null : value;
            }
        }
        List<byte[]> encoded = new ArrayList<>();
        for (@Nullable Object[] values : rows) {
            for (int column = 0; column < values.length; column++) {
                if (values[column] != null && layout.type(column).width() <= 0 && random.nextInt(200) == 0) {
                    values[column] = layout.toLargeValue(layout.encode(values), column, column, key(column))
                            .detach();
                }
            }
            byte[] row = layout.stamp(layout.encode(values), 1, 1 + random.nextInt(500), random.nextInt(2));
            encoded.add(random.nextInt(50) == 0 ? RowLayout.withFill(row, 7, new byte[] {1, 2, 3}) : row);
        }
        return encoded;
    }

    private static byte[] randomKey(Random random, byte[] prefix, int maxLength) {
        byte[] key = Arrays.copyOf(prefix, prefix.length + random.nextInt(maxLength));
        for (int i = prefix.length; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(256) : 0);
        }
        return key;
    }

    @Test
    void needsLessSpaceThanCompressedRows() {
        long rowBytes = write(events(0, 5000), null).get(0).sizeBytes();
        long columnBytes = write(events(0, 5000), EVENTS).get(0).sizeBytes();
        assertTrue(columnBytes < rowBytes * 2 / 3, columnBytes + " of " + rowBytes);
    }

    @Test
    void cachesABlockAsRowsOnlyAfterManyLookups() {
        Run run = write(events(0, 2000), EVENTS).get(0);
        Block index = run.index(run.root(), 0, true);
        assertTrue(run.dataForSearch(index, 0, true, true, null) instanceof ColumnBlock);
        for (int i = 0; i < 100; i++) {
            assertArrayEquals(event(i), run.get(key(i)));
        }
        assertTrue(run.dataForSearch(index, 0, true, true, null) instanceof Block);
        assertTrue(run.data(index, 0, true, null) instanceof ColumnBlock);
        assertEquals(1, directory.blockReads());
    }

    @Test
    void cachesTheLastBlockAsRowsAfterManyReadsOfItsLastRow() {
        Run run = write(events(0, 20), EVENTS).get(0);
        for (int i = 0; i < 100; i++) {
            RunCursor cursor = new RunCursor(List.of(run), KeyRange.all(), true, true, Run.TOMBSTONE);
            assertTrue(cursor.next());
            assertArrayEquals(event(19), cursor.value());
        }
        assertTrue(run.dataForSearch(run.index(run.root(), 0, true), 0, true, true, null) instanceof Block);
    }

    @Test
    void reportsDamageAndSalvagesTheOtherBlocks() {
        NavigableMap<byte[], byte[]> model = events(0, 1500);
        Run run = write(model, EVENTS).get(0);
        byte[] original = files.contents(run.path());
        for (int position = 0; position < original.length; position += Sweep.stride(211)) {
            byte[] damaged = original.clone();
            damaged[position] ^= (byte) (1 << (position % 8));
            files.setContents(run.path(), damaged);
            TarnException e = assertThrows(TarnException.class, () -> run.verify(null, () -> {}));
            assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
            NavigableMap<byte[], byte[]> missing = StoreFixture.newMap();
            missing.putAll(model);
            run.salvage(
                    (key, value) -> assertArrayEquals(missing.remove(key), value),
                    lost -> StoreFixture.slice(missing, lost)
                            .keySet()
                            .forEach(key -> assertNotNull(missing.remove(key))));
            assertEquals(Map.of(), missing);
        }
    }

    @Test
    void findsRangesThatMissAValue() {
        ColumnBlockBuilder builder = new ColumnBlockBuilder(EVENTS);
        events(0, 50).forEach((key, row) -> builder.add(key, 0, key.length, row));
        assertTrue(builder.finish(0));
        byte[] ranges = Arrays.copyOf(builder.ranges.bytes(), builder.ranges.length());
        assertTrue(ColumnRanges.areCorrect(ranges, 0, ranges.length, ColumnBlock.read(builder.block.bytes()).groups));
        events(0, 51).forEach((key, row) -> builder.add(key, 0, key.length, row));
        assertTrue(builder.finish(0));
        assertFalse(ColumnRanges.areCorrect(ranges, 0, ranges.length, ColumnBlock.read(builder.block.bytes()).groups));
    }

    @Test
    void skipsBlocksByNumbersAndStrings() {
        SortedStore store = load(columnSpace, events(0, 10_000));
        long unknown = ColumnRanges.summary("unknown".getBytes(StandardCharsets.UTF_8), 0, 7);
        for (boolean descending : new boolean[] {false, true}) {
            List<Long> found = scan(store, new ColumnRanges.Range(0, 5000, 5001), descending);
            assertTrue(found.containsAll(List.of(5000L, 5001L)) && found.size() < 2000, () -> found.size() + " rows");
            assertEquals(List.of(), scan(store, new ColumnRanges.Range(1, unknown, unknown), descending));
        }
    }

    @Test
    void doesNotSkipBlocksThatReplaceOlderRows() {
        SortedStore store = load(columnSpace, events(0, 3000));
        try (StoreLoader loader = columnSpace.loader(0)) {
            for (int i = 0; i < 3000; i++) {
                loader.replace(key(i), event(-1));
            }
            events(3000, 9000).forEach(loader::add);
            store = loader.buildOver(store);
        }
        List<Long> found = scan(store, new ColumnRanges.Range(0, 100, 200), false);
        assertTrue(found.stream().noneMatch(number -> number >= 0 && number < 3000));
        assertFalse(found.contains(8000L), "blocks beyond the older layer hide nothing");
    }

    @Test
    void doesNotRecordSkippedRowsAsDeleted() {
        SortedStore store = load(columnSpace, events(0, 6000));
        for (int i = 0; i < 6000; i += 50) {
            store = store.remove(key(i));
        }
        assertEquals(List.of(), scan(store, new ColumnRanges.Range(0, -9, -1), false));
        for (int i = 0; i < 50; i++) {
            store = store.remove(key(i));
        }
        assertEquals(
                store.size(),
                scan(store, new ColumnRanges.Range(0, 0, 6000), false).size());
    }

    @Test
    void compactionConvertsRunsThatWereWrittenRowByRow() {
        NavigableMap<byte[], byte[]> model = events(0, 3000);
        SortedStore store = load(rowSpace, model);
        assertTrue(store.runs().stream().noneMatch(Run::isColumnar));
        assertNull(Compaction.plan(store, columnSpace, List.of(), false));
        try (Compaction compaction = Objects.requireNonNull(Compaction.plan(store, columnSpace, List.of(), true))) {
            while (!compaction.isFinished()) {
                if (compaction.step()) {
                    compaction.install(List.of(store));
                }
            }
        }
        assertEquals(List.of(), scan(store, new ColumnRanges.Range(0, -9, -1), false));
        assertNull(Compaction.plan(store, columnSpace, List.of(), true));
        StoreFixture.assertEntries(model, store.cursor(KeyRange.all()));
    }

    /** Returns the first column of the rows that a scan does not skip. */
    private static List<Long> scan(SortedStore store, ColumnRanges.Range wanted, boolean descending) {
        Cursor<byte[]> cursor = store.cursor(KeyRange.all(), descending);
        ((BlockCursor) cursor).skipOutside(new ColumnRanges(EVENTS, List.of(wanted)));
        RowBatch rows = new RowBatch(20_000, Long.MAX_VALUE, false);
        while (cursor.next()) {
            rows.add(cursor, null);
        }
        List<Long> numbers = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            numbers.add(EVENTS.getLong(rows.row(i), 0));
        }
        return numbers;
    }

    private static byte[] event(long number) {
        return EVENTS.encode(new Object[] {number, "state " + number % 3, "message " + number * 7919 % 10_007});
    }

    private static NavigableMap<byte[], byte[]> events(int from, int to) {
        NavigableMap<byte[], byte[]> map = StoreFixture.newMap();
        for (int i = from; i < to; i++) {
            map.put(key(i), event(i));
        }
        return map;
    }

    private static SortedStore load(StoreSpace space, Map<byte[], byte[]> entries) {
        try (StoreLoader loader = space.loader(0)) {
            entries.forEach(loader::add);
            return loader.build();
        }
    }

    private List<Run> write(Map<byte[], byte[]> entries, @Nullable RowLayout layout) {
        try (RunWriter writer = new RunWriter(directory, null, layout, Run.TOMBSTONE, () -> Long.MAX_VALUE)) {
            entries.forEach((key, value) -> writer.add(key, 0, key.length, value));
            return writer.finish();
        }
    }
}
