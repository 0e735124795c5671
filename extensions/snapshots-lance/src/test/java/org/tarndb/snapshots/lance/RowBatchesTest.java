package org.tarndb.snapshots.lance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.Test;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;

class RowBatchesTest {
    private static final int ROWS = 1000;

    /** Creates a table with rows of 10 KB. */
    private static SampleDatabase database() {
        SampleDatabase database = new SampleDatabase();
        database.define(TableDef.builder(1, new ObjectName("public", "t"))
                .columns(List.of(
                        new ColumnDef("id", SqlType.BIGINT, false, null),
                        new ColumnDef("text", SqlType.VARCHAR, true, null)))
                .primaryKey(List.of(0), "t_pkey")
                .build());
        for (long id = 0; id < ROWS; id++) {
            database.put(1, id, "x".repeat(10_000));
        }
        return database;
    }

    private static List<Integer> sizes(BufferAllocator allocator, RowBatches.Limits limits) throws IOException {
        SampleDatabase database = database();
        RowConverter rows = new RowConverter(database.table(1));
        Schema schema = ArrowSchemas.of(rows.schema().columns(), Map.of());
        List<Integer> sizes = new ArrayList<>();
        try (RowBatches batches =
                new RowBatches(allocator, schema, rows, database.rows(1), limits, done -> {}, Cancellation.never())) {
            while (batches.loadNextBatch()) {
                sizes.add(batches.getVectorSchemaRoot().getRowCount());
            }
            assertFalse(batches.loadNextBatch());
        }
        return sizes;
    }

    @Test
    void limitsRowsPerBatch() throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            List<Integer> sizes = sizes(allocator, new RowBatches.Limits(300, Long.MAX_VALUE));
            assertEquals(List.of(300, 300, 300, 100), sizes);
        }
    }

    @Test
    void limitsMemoryForWideRows() throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            List<Integer> sizes = sizes(allocator, new RowBatches.Limits(4096, 100_000));
            assertEquals(ROWS, sizes.stream().mapToInt(Integer::intValue).sum());
            assertTrue(sizes.stream().allMatch(size -> size <= 10), sizes::toString);
            long peak = allocator.getPeakMemoryAllocation();
            assertTrue(peak < 1 << 20, "peak allocation: " + peak);
        }
    }
}
