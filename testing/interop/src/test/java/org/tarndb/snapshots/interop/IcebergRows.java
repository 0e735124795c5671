package org.tarndb.snapshots.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.io.CloseableIterable;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.DateTimes;

/** Formats the actual and expected rows of Iceberg's generic reader for comparison. */
final class IcebergRows {
    private IcebergRows() {}

    static List<String> of(IcebergGenerics.ScanBuilder scan) throws IOException {
        List<String> rows = new ArrayList<>();
        try (CloseableIterable<Record> records = scan.build()) {
            for (Record record : records) {
                List<String> values = new ArrayList<>();
                for (int i = 0; i < record.size(); i++) {
                    // With position deletes, a record also contains the row position as a metadata column.
                    if (!MetadataColumns.isMetadataColumn(
                            record.struct().fields().get(i).name())) {
                        values.add(text(record.get(i)));
                    }
                }
                rows.add(String.join("|", values));
            }
        }
        return rows.stream().sorted().toList();
    }

    static List<String> of(Table table) throws IOException {
        return of(IcebergGenerics.read(table));
    }

    /** Computes the expected records from the source table, independently of the Parquet writer. */
    static List<String> expected(SampleDatabase database) {
        TableDef table = database.table(1);
        RowConverter rows = new RowConverter(table);
        List<String> all = new ArrayList<>();
        Cursor<byte[]> cursor = database.rows(1).cursor(KeyRange.all());
        while (cursor.next()) {
            @Nullable Object[] values = rows.convert(cursor.key(), cursor.value());
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < values.length; i++) {
                texts.add(text(generic(values[i], rows.schema().columns().get(i))));
            }
            all.add(String.join("|", texts));
        }
        return all.stream().sorted().toList();
    }

    private static @Nullable Object generic(@Nullable Object value, FileColumn column) {
        if (value == null) {
            return null;
        }
        return switch (column.fileType()) {
            case INTEGER -> (int) (long) (Long) value;
            case FLOAT -> (float) (double) (Double) value;
            case FORMATTED -> column.format(value);
            case DATE -> LocalDate.ofEpochDay((Long) value);
            case TIME -> LocalTime.ofNanoOfDay((Long) value * 1000);
            case TIMESTAMP -> DateTimes.toLocalDateTime((Long) value);
            case INSTANT -> DateTimes.toLocalDateTime((Long) value).atOffset(ZoneOffset.UTC);
            default -> value;
        };
    }

    private static String text(@Nullable Object value) {
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return text(bytes);
        }
        if (value instanceof byte[] bytes) {
            return "bytes " + HexFormat.of().formatHex(bytes);
        }
        return value == null ? "NULL" : value.getClass().getSimpleName() + " " + value;
    }

    /** Compares row by row, so that a failure prints only the first difference. */
    static void assertSame(List<String> expected, List<String> actual, String context) {
        assertEquals(expected.size(), actual.size(), context);
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(expected.get(i), actual.get(i), context);
        }
    }
}
