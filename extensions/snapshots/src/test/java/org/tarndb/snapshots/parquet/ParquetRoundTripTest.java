package org.tarndb.snapshots.parquet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.testkit.CountingObjectStore;
import org.tarndb.snapshots.testkit.SampleTables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;

class ParquetRoundTripTest {
    private static final ParquetOptions SMALL = new ParquetOptions(64 << 10, 4 << 10, 100);

    @TempDir
    Path directory;

    private final CountingObjectStore store = new CountingObjectStore();
    private int written;

    private FileSummary write(FileSchema schema, List<@Nullable Object[]> rows) throws IOException {
        Path path = newPath();
        try (ParquetTableWriter writer =
                ParquetTableWriter.create(FileSystem.local(), path, schema.columns(), SMALL, () -> {})) {
            rows.forEach(writer::write);
            FileSummary summary = writer.finish();
            assertEquals(summary.sizeBytes(), store.putFile("file", path).sizeBytes());
            return summary;
        }
    }

    private List<@Nullable Object[]> read(
            List<FileColumn> projection, List<ColumnPredicate> predicates, FileSchema schema) throws IOException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        try (ParquetTableReader reader =
                ParquetTableReader.open("file", store.open("file"), projection, predicates, schema.columns())) {
            while (reader.next()) {
                rows.add(reader.row());
            }
        }
        return rows;
    }

    private static List<@Nullable Object[]> fileRows(TableDef table, int count, Random random) {
        RowConverter rows = new RowConverter(table);
        List<@Nullable Object[]> all = new ArrayList<>();
        for (long id = 0; id < count; id++) {
            @Nullable Object[] values = new @Nullable Object[table.columns().size()];
            values[0] = id;
            for (int i = 1; i < values.length; i++) {
                values[i] = SampleTables.value(table.columns().get(i).type(), random);
            }
            byte[] row = table.layout().encode(values);
            all.add(rows.convert(table.keyCodec().keyOf(table.layout(), row), row));
        }
        return all;
    }

    private static void assertRows(List<@Nullable Object[]> expected, List<@Nullable Object[]> actual) {
        assertEquals(expected.size(), actual.size());
        for (int i = 0; i < expected.size(); i++) {
            for (int column = 0; column < expected.get(i).length; column++) {
                Object value = expected.get(i)[column];
                Object actualValue = actual.get(i)[column];
                if (value instanceof byte[] bytes) {
                    assertArrayEquals(bytes, (byte[]) actualValue);

                } else {
                    assertEquals(value, actualValue, "column " + column + " of row " + i);
                }
            }
        }
    }

    @Test
    void roundTripsAllTypes() throws IOException {
        long seed = Sweep.seed();
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        List<@Nullable Object[]> rows = fileRows(table, 800, new Random(seed));
        FileSummary summary = write(schema, rows);
        assertEquals(800, summary.rows());
        assertTrue(summary.rowGroupOffsets().size() > 1, "several row groups");
        assertRows(rows, read(schema.columns(), List.of(), schema));
    }

    @Test
    void returnsColumnsInProjectionOrder() throws IOException {
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        List<@Nullable Object[]> rows = fileRows(table, 300, new Random(1));
        write(schema, rows);
        List<FileColumn> projection =
                List.of(schema.columns().get(17), schema.columns().get(0));
        assertRows(
                rows.stream()
                        .map(row -> new @Nullable Object[] {row[17], row[0]})
                        .toList(),
                read(projection, List.of(), schema));
        assertEquals(300, read(List.of(), List.of(), schema).size());
    }

    @Test
    @Tag("slow")
    void pruningNeverDropsMatchingRows() throws IOException {
        long seed = Sweep.seed();
        Random random = new Random(seed);
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        List<@Nullable Object[]> rows = fileRows(table, 200, random);
        for (int position = 0; position < schema.columns().size(); position++) {
            int column = position;
            rows.sort((a, b) -> a[column] == null || b[column] == null
                    ? Boolean.compare(a[column] != null, b[column] != null)
                    : schema.columns().get(column).sqlType().compare(a[column], b[column]));
            write(schema, rows);
            FileColumn tested = schema.columns().get(position);
            for (int i = 0; i < 2; i++) {
                Object low = rows.get(random.nextInt(200))[position];
                Object high = random.nextBoolean() ? null : rows.get(random.nextInt(200))[position];
                ColumnPredicate range =
                        new ColumnPredicate(tested.fieldId(), low, random.nextBoolean(), high, random.nextBoolean());
                assertRows(
                        rows.stream()
                                .filter(row -> range.test(tested.sqlType(), row[column]))
                                .toList(),
                        read(schema.columns(), List.of(range), schema));
            }
        }
    }

    @Test
    void statisticsSkipPagesAndRowGroups() throws IOException {
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        write(schema, fileRows(table, 1_000, new Random(2)));
        long before = store.bytesRead();
        assertEquals(1_000, read(schema.columns(), List.of(), schema).size());
        long all = store.bytesRead() - before;
        ColumnPredicate point = new ColumnPredicate(schema.columns().get(0).fieldId(), 999L, true, 999L, true);
        assertEquals(1, read(schema.columns(), List.of(point), schema).size());
        long pruned = store.bytesRead() - before - all;
        assertTrue(pruned < all / 2, pruned + " of " + all + " bytes");
    }

    @Test
    void reportsFilePositionsWhenPagesAreSkipped() throws IOException {
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        write(schema, fileRows(table, 2_000, new Random(3)));
        ColumnPredicate range = new ColumnPredicate(schema.columns().get(0).fieldId(), 777L, true, 1_333L, false);
        try (ParquetTableReader reader = ParquetTableReader.open(
                "file", store.open("file"), schema.columns().subList(0, 1), List.of(range), schema.columns())) {
            for (long id = 777; id < 1_333; id++) {
                assertTrue(reader.next());
                assertEquals(id, reader.position());
                assertEquals(id, reader.row()[0]);
            }
            assertFalse(reader.next());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INTEGER", "BIGINT"})
    void integerReaderReportsPositions(String type) throws IOException {
        long seed = Sweep.seed();
        Random random = new Random(seed);
        SqlType written = type.equals("INTEGER") ? SqlType.INTEGER : SqlType.BIGINT;
        FileSchema schema = FileSchema.of(numbers(written));
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            rows.add(new @Nullable Object[] {(long) i * 3 - 7_000, "v" + random.nextInt(50)});
        }
        write(schema, rows);
        FileColumn column = FileSchema.of(numbers(SqlType.BIGINT)).columns().get(0);
        for (int i = 0; i < 20; i++) {
            long low = random.nextInt(16_000) - 8_000;
            long high = low + random.nextInt(8_000);
            BitSet unseen = new BitSet();
            for (int row = 0; row < rows.size(); row++) {
                long value = row * 3L - 7_000;
                unseen.set(row, low <= value && value <= high);
            }
            int returned = 0;
            ColumnPredicate range = new ColumnPredicate(column.fieldId(), low, true, high, true);
            try (IntegerColumnReader reader = IntegerColumnReader.open("file", store.open("file"), column, range)
                    .orElseThrow()) {
                while (reader.next()) {
                    returned++;
                    assertEquals(reader.position() * 3 - 7_000, reader.value(), "seed " + seed);
                    unseen.clear((int) reader.position());
                }
            }
            assertEquals(new BitSet(), unseen, "seed " + seed);
            assertTrue(returned <= (high - low) / 3 + 300, returned + " for " + low + " to " + high + ", seed " + seed);
        }
    }

    @Test
    void integerReaderSeeksAcrossPagesAndRowGroups() throws IOException {
        FileSchema schema = FileSchema.of(numbers(SqlType.BIGINT));
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            NavigableMap<Long, Long> positions = new TreeMap<>();
            List<@Nullable Object[]> rows = new ArrayList<>();
            long number = -500;
            int count = 1 + random.nextInt(6_000);
            for (long i = 0; i < count; i++) {
                number += 1 + random.nextInt(4);
                positions.put(number, i);
                rows.add(new @Nullable Object[] {number, "v" + i});
            }
            write(schema, rows);
            FileColumn column = schema.columns().get(0);
            long low = -600 + random.nextInt((int) number + 700);
            long high = low + random.nextInt(3_000);
            int step = 1 << random.nextInt(11);
            ColumnPredicate range = new ColumnPredicate(column.fieldId(), low, true, high, true);
            try (IntegerColumnReader reader = IntegerColumnReader.open("file", store.open("file"), column, range)
                    .orElseThrow()) {
                for (long target = low; target <= high; target += 1 + random.nextInt(step)) {
                    Map.Entry<Long, Long> next = positions.ceilingEntry(target);
                    boolean found = reader.seek(target);
                    if (next != null && next.getKey() <= high) {
                        String context = "seed " + seed + ", " + target;
                        assertTrue(found, context);
                        assertEquals(next.getKey(), reader.value(), context);
                        assertEquals(next.getValue(), reader.position(), context);
                    }
                }
            }
        }
    }

    private static TableDef numbers(SqlType type) {
        return TableDef.builder(1, new ObjectName("public", "t"))
                .columns(
                        List.of(new ColumnDef("a", type, false, null), new ColumnDef("b", SqlType.VARCHAR, true, null)))
                .primaryKey(List.of(0), "t_pkey")
                .build();
    }

    @Test
    void integerReaderRequiresPlainRequiredColumn() throws IOException {
        FileSchema schema = FileSchema.of(numbers(SqlType.BIGINT));
        write(schema, List.<@Nullable Object[]>of(new @Nullable Object[] {1L, "a"}));
        assertTrue(opensWithIntegerReader(schema.columns().get(0)));
        assertFalse(opensWithIntegerReader(schema.columns().get(1)), "text");
        FileSchema twoKeys = FileSchema.of(TableDef.builder(1, new ObjectName("public", "t"))
                .columns(List.of(
                        new ColumnDef("a", SqlType.BIGINT, false, null),
                        new ColumnDef("b", SqlType.BIGINT, false, null),
                        new ColumnDef("c", SqlType.BIGINT, true, null)))
                .primaryKey(List.of(0, 1), "t_pkey")
                .build());
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (long i = 0; i < 1_000; i++) {
            rows.add(new @Nullable Object[] {i / 500, i, i / 500});
        }
        write(twoKeys, rows);
        assertFalse(opensWithIntegerReader(twoKeys.columns().get(0)), "written as a dictionary");
        assertFalse(opensWithIntegerReader(twoKeys.columns().get(2)), "may be NULL");
    }

    private boolean opensWithIntegerReader(FileColumn column) throws IOException {
        ColumnPredicate all = new ColumnPredicate(column.fieldId(), null, false, null, false);
        Optional<IntegerColumnReader> reader = IntegerColumnReader.open("file", store.open("file"), column, all);
        reader.ifPresent(IntegerColumnReader::close);
        return reader.isPresent();
    }

    @Test
    void readsOldFileWithEvolvedSchema() throws IOException {
        TableDef before = TableDef.builder(1, new ObjectName("public", "t"))
                .columns(List.of(
                        new ColumnDef("a", SqlType.INTEGER, false, null),
                        new ColumnDef("b", SqlType.REAL, true, null),
                        new ColumnDef("c", SqlType.decimal(5, 2), true, null),
                        new ColumnDef("d", SqlType.VARCHAR, true, null)))
                .primaryKey(List.of(0), "t_pkey")
                .build();
        write(FileSchema.of(before), fileRows(before, 500, new Random(4)));
        List<@Nullable Object[]> rows = read(FileSchema.of(before).columns(), List.of(), FileSchema.of(before));
        TableDef after = TableAlterations.withoutColumn(before, 3);
        after = TableAlterations.withChangedColumn(after, 1, new ColumnDef("d", SqlType.DOUBLE, true, null));
        after = TableAlterations.withChangedColumn(after, 2, new ColumnDef("c", SqlType.decimal(30, 2), true, null));
        after = TableAlterations.withColumn(after, new ColumnDef("e", SqlType.VARCHAR, true, null), null);
        FileSchema schema = FileSchema.of(after);
        assertRows(
                rows.stream()
                        .map(row -> new @Nullable Object[] {row[0], row[1], row[2], null})
                        .toList(),
                read(schema.columns(), List.of(), schema));
        FileColumn added = schema.columns().get(3);
        assertEquals(
                0,
                read(List.of(), List.of(new ColumnPredicate(added.fieldId(), null, false, null, false)), schema)
                        .size());
    }

    @Test
    void incompatibleTypeChangeAssignsNewFieldId() {
        TableDef table = SampleTables.ofAllTypes();
        int decimal = 1 + SampleTables.allTypes().indexOf(SqlType.decimal(4, 2));
        int before = FileSchema.of(table).columns().get(decimal).fieldId();
        TableDef wider = TableAlterations.withChangedColumn(
                table, decimal, table.columns().get(decimal).withType(SqlType.NUMERIC));
        assertEquals(-1, FileSchema.of(wider).indexOf(before));
        assertEquals(table.columnId(decimal), wider.columnId(decimal));
    }

    /** Compares the cached estimate of a writer that is polled after each row with a freshly computed one. */
    @Test
    @Tag("slow")
    void sizeEstimateStaysAccurate() throws IOException {
        TableDef table = SampleTables.ofAllTypes();
        List<@Nullable Object[]> rows = fileRows(table, 3_000, new Random(7));
        List<FileColumn> columns = FileSchema.of(table).columns();
        ParquetOptions options = ParquetOptions.defaults(); // too large to trigger compression
        for (int count : new int[] {1, 50, 101, 1_000, 3_000}) {
            List<@Nullable Object[]> prefix = rows.subList(0, count);
            try (ParquetTableWriter polled =
                            ParquetTableWriter.create(FileSystem.local(), newPath(), columns, options, () -> {});
                    ParquetTableWriter unpolled =
                            ParquetTableWriter.create(FileSystem.local(), newPath(), columns, options, () -> {})) {
                prefix.forEach(row -> {
                    polled.write(row);
                    polled.sizeBytes();
                });
                prefix.forEach(unpolled::write);
                double size = unpolled.sizeBytes();
                assertEquals(size, polled.sizeBytes(), 0.03 * size, "after " + count + " rows");
            }
        }
    }

    private Path newPath() {
        return directory.resolve("file-" + written++ + ".parquet");
    }

    @Test
    void reportsCorruptionWithFileName() throws IOException {
        TableDef table = SampleTables.ofAllTypes();
        FileSchema schema = FileSchema.of(table);
        write(schema, fileRows(table, 500, new Random(5)));
        byte[] content = store.get("file");
        content[content.length / 3] ^= 0x55;
        store.put("file", content);
        TarnException error = assertThrows(TarnException.class, () -> read(schema.columns(), List.of(), schema));
        assertEquals(ErrorCode.SNAPSHOT_CORRUPTED, error.code());
        assertTrue(String.valueOf(error.getMessage()).contains("file"), error.getMessage());
        store.put("file", new byte[20]);
        assertEquals(
                ErrorCode.SNAPSHOT_CORRUPTED,
                assertThrows(TarnException.class, () -> read(schema.columns(), List.of(), schema))
                        .code());
    }

    @ParameterizedTest
    @EnumSource
    void readsFileFromAnotherWriter(WriterVersion version) throws IOException {
        FileSchema schema = FileSchema.of(numbers(SqlType.BIGINT));
        MessageType type = ParquetSchemas.message(schema.columns());
        Path path = newPath();
        List<@Nullable Object[]> rows = new ArrayList<>();
        try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(new LocalOutput(FileSystem.local(), path))
                .withConf(new PlainParquetConfiguration())
                .withType(type)
                .withWriterVersion(version)
                .withCodecFactory(new ZstdCodec(() -> {}))
                .withCompressionCodec(CompressionCodecName.ZSTD)
                .withPageRowCountLimit(100)
                .build()) {
            for (long id = 0; id < 1_000; id++) {
                String text = id < 200 ? null : "v" + id / 100 % 3;
                Group group = new SimpleGroup(type).append("a", id);
                writer.write(text == null ? group : group.append("b", text));
                rows.add(new @Nullable Object[] {id, text});
            }
        }
        store.putFile("file", path);
        assertRows(rows, read(schema.columns(), List.of(), schema));
        ColumnPredicate ids = new ColumnPredicate(schema.valueFieldId(0), 250L, true, null, false);
        ColumnPredicate text =
                new ColumnPredicate(schema.valueFieldId(1), "v2", true, "v2", true); // matches non-adjacent pages
        assertRows(
                rows.stream()
                        .filter(row -> ids.test(SqlType.BIGINT, row[0]) && text.test(SqlType.TEXT, row[1]))
                        .toList(),
                read(schema.columns(), List.of(ids, text), schema));
    }
}
