package org.tarndb.snapshots.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.InternalRecordWrapper;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.data.parquet.GenericParquetReaders;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.hadoop.HadoopTables;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.parquet.Parquet;
import org.apache.iceberg.util.StructLikeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.layout.FileLayout;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Reads partitioned and sorted tables with the Iceberg Java library. */
class IcebergLayoutsTest {
    @TempDir
    Path directory;

    private PublishedDirectory published;

    @BeforeEach
    void setUp() {
        published = new PublishedDirectory(directory);
    }

    private Table load() {
        return new HadoopTables(new Configuration()).load(published.table().toString());
    }

    private void assertRowsMatch(String context) throws IOException {
        IcebergRows.assertSame(IcebergRows.expected(published.database), IcebergRows.of(load()), context);
    }

    /** Asserts that the partition Iceberg computes for each row is the partition recorded for its file. */
    private static void assertPartitions(Table table, String context) throws IOException {
        try (CloseableIterable<FileScanTask> tasks = table.newScan().planFiles()) {
            for (FileScanTask task : tasks) {
                StructLikeSet partitions = StructLikeSet.create(table.spec().partitionType());
                partitions.add(task.file().partition());
                PartitionKey key = new PartitionKey(table.spec(), table.schema());
                InternalRecordWrapper row =
                        new InternalRecordWrapper(table.schema().asStruct());
                try (CloseableIterable<Record> records = Parquet.read(
                                table.io().newInputFile(task.file().location()))
                        .project(table.schema())
                        .createReaderFunc(schema -> GenericParquetReaders.buildReader(table.schema(), schema))
                        .build()) {
                    for (Record record : records) {
                        key.partition(row.wrap(record));
                        assertTrue(
                                partitions.contains(key),
                                context + ": " + key + " in " + task.file().partition());
                    }
                }
            }
        }
    }

    private static boolean isSupported(TableDef table, String partitionBy) {
        try {
            FileLayout.of(new LayoutOptions(partitionBy, null), table, FileSchema.of(table));
            return true;
        } catch (TarnException e) {
            return false;
        }
    }

    @Test
    @Tag("slow")
    void partitionTransformsMatchIcebergForEveryType() throws IOException {
        long seed = Sweep.seed();
        published.fillWithAllTypes(24, new Random(seed));
        TableDef table = published.database.table(1);
        int terms = 0;
        for (ColumnDef column : table.columns()) {
            List<String> supported = new ArrayList<>();
            for (String term :
                    List.of("%s", "bucket(3, %s)", "truncate(2, %s)", "year(%s)", "month(%s)", "day(%s)", "hour(%s)")) {
                // Truncating the minimum decimal (-99...9) to a multiple of 2 overflows its type; it is already a
                // multiple of 3.
                boolean isDecimal = column.type().kind() == TypeKind.DECIMAL;
                String transform = String.format(isDecimal ? term.replace("2", "3") : term, column.name());
                if (isSupported(table, transform)) {
                    supported.add(transform);
                }
            }
            terms += supported.size();
            supported.removeIf(term -> term.startsWith("day") || term.startsWith("month"));
            if (supported.size() > 1) {
                supported.removeIf(
                        term -> term.startsWith("year") && supported.contains("hour(" + column.name() + ")"));
            }
            if (!supported.isEmpty()) {
                String partitionBy = String.join(", ", supported);
                published.publish(new LayoutOptions(partitionBy, null));
                assertRowsMatch(partitionBy + ", seed " + seed);
                assertPartitions(load(), partitionBy + ", seed " + seed);
            }
        }
        assertEquals(80, terms, "number of transforms that the Iceberg specification defines for these types");
    }

    @Test
    @Tag("slow")
    void readsDeletesPartitionMovesAndEarlierSnapshots() throws IOException {
        published.fillWithAllTypes(400, new Random(7));
        LayoutOptions layout = new LayoutOptions("c1, c2", "c17 desc, c15 nulls first");
        published.publish(layout);
        List<String> before = IcebergRows.expected(published.database);
        List<Object[]> rows = new ArrayList<>(published.database.decodedRows(1));
        for (int i = 0; i < 60; i++) {
            if (i % 2 == 0) {
                published.database.remove(
                        1, published.database.table(1).keyCodec().encode((long) i));
            } else {
                Object[] moved = rows.get(i + 60).clone();
                moved[0] = (long) i;
                published.database.put(1, moved);
            }
        }
        published.publish(layout);
        assertRowsMatch("the second snapshot");
        Table table = load();
        assertTrue(Integer.parseInt(table.currentSnapshot().summary().get("total-position-deletes")) > 0);
        assertPartitions(table, "the second snapshot");
        Snapshot first = table.snapshots().iterator().next();
        IcebergRows.assertSame(
                before,
                IcebergRows.of(IcebergGenerics.read(table).useSnapshot(first.snapshotId())),
                "the first snapshot");
        long expected = published.database.decodedRows(1).stream()
                .filter(row -> Boolean.TRUE.equals(row[1]))
                .count();
        assertEquals(
                expected,
                IcebergRows.of(IcebergGenerics.read(table).where(Expressions.equal("c1", true)))
                        .size());
    }

    @Test
    @Tag("slow")
    void readsSnapshotsAfterPartitionColumnsChange() throws IOException {
        published.fillWithAllTypes(60, new Random(8));
        published.publish(new LayoutOptions("c2, bucket(2, c17)", "c4"));
        List<String> first = IcebergRows.expected(published.database);
        TableDef table = TableAlterations.withoutColumn(published.database.table(1), 17);
        table = TableAlterations.withoutColumn(table, 4);
        table = TableAlterations.withChangedColumn(table, 2, new ColumnDef("renamed", SqlType.SMALLINT, true, null));
        published.database.define(table);
        published.publish(new LayoutOptions("renamed", null));
        assertRowsMatch("after dropping a partition column");
        assertPartitions(load(), "after dropping a partition column");
        published.publish(LayoutOptions.NONE);
        assertRowsMatch("without partitions");
        Snapshot earlier = load().snapshots().iterator().next();
        IcebergRows.assertSame(
                first,
                IcebergRows.of(IcebergGenerics.read(load()).useSnapshot(earlier.snapshotId())),
                "the first snapshot");
    }
}
