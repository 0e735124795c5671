package org.tarndb.snapshots.lance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.jspecify.annotations.Nullable;
import org.lance.Dataset;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.snapshots.testkit.Rows;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/** Reads a dataset with the Lance library and converts its values back to SQL values. */
final class DatasetRows {
    private DatasetRows() {}

    /** Returns the rows as text, in dataset order. */
    static List<String> read(BufferAllocator allocator, String path, TableDef table) throws IOException {
        try (Dataset dataset = Dataset.open(path, allocator)) {
            return read(dataset, table);
        }
    }

    static List<String> read(Dataset dataset, TableDef table) throws IOException {
        List<String> rows = new ArrayList<>();
        try (ArrowReader reader = dataset.sql("SELECT * FROM dataset").intoBatchRecords()) {
            while (reader.loadNextBatch()) {
                List<FieldVector> vectors = reader.getVectorSchemaRoot().getFieldVectors();
                for (int row = 0; row < reader.getVectorSchemaRoot().getRowCount(); row++) {
                    rows.add(Rows.text(row(vectors, row, table)));
                }
            }
        }
        return rows;
    }

    private static @Nullable Object[] row(List<FieldVector> vectors, int row, TableDef table) {
        List<@Nullable Object> values = new ArrayList<>();
        int next = table.hasPrimaryKey() ? 0 : 1;
        for (ColumnDef column : table.columns()) {
            FieldVector vector = vectors.get(next++);
            values.add(vector.isNull(row) ? null : value(vector, row, column.type()));
        }
        return values.toArray(new @Nullable Object[0]);
    }

    private static Object value(FieldVector vector, int row, SqlType type) {
        if (FileType.of(type) == FileType.FORMATTED) {
            return type.parse(String.valueOf(vector.getObject(row)), ZoneOffset.UTC);
        }
        return switch (type.kind()) {
            case SMALLINT, INTEGER -> (long) (Integer) vector.getObject(row);

            case REAL -> (double) (Float) vector.getObject(row);
            case CHAR, VARCHAR, TEXT -> String.valueOf(vector.getObject(row));
            case DATE -> (long) ((DateDayVector) vector).get(row);
            case TIME -> ((TimeMicroVector) vector).get(row);
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> ((TimeStampVector) vector).get(row);
            case UUID -> {
                ByteBuffer bytes = ByteBuffer.wrap((byte[]) vector.getObject(row));
                yield new UUID(bytes.getLong(), bytes.getLong());
            }
            default -> vector.getObject(row);
        };
    }

    /** Formats the rows of the source table in the same way. */
    static List<String> expected(List<@Nullable Object[]> rows, TableDef table) {
        return rows.stream().map(Rows::text).toList();
    }
}
