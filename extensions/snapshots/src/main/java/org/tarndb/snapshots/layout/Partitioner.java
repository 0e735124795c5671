package org.tarndb.snapshots.layout;

import java.math.BigDecimal;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergFiles;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A calculator of the partition that each row belongs to. Not thread-safe. */
public final class Partitioner {
    private final PartitionSpec spec;
    private final FileRow row;
    private final PartitionKey key;
    /** Indexed by partition field; null if the field needs no underflow check. */
    private final @Nullable TruncateCheck[] truncateChecks;

    public Partitioner(PartitionSpec spec, FileSchema schema) {
        Schema iceberg = IcebergSchemas.of(schema);
        this.spec = spec;
        this.row = new FileRow(schema.columns().toArray(new FileColumn[0]));
        this.key = new PartitionKey(spec, iceberg);
        this.truncateChecks = spec.fields().stream()
                .map(field -> TruncateCheck.of(field, schema))
                .toArray(TruncateCheck[]::new);
    }

    public PartitionSpec spec() {
        return spec;
    }

    /**
     * Returns the partition of a row. The next call overwrites the returned key.
     *
     * @param values the row in file column order
     * @throws org.tarndb.storage.error.TarnException NUMERIC_OUT_OF_RANGE if a truncate transform underflows
     */
    public PartitionKey of(@Nullable Object[] values) {
        row.values = values;
        key.partition(row);
        for (int i = 0; i < truncateChecks.length; i++) {
            TruncateCheck truncateCheck = truncateChecks[i];
            if (truncateCheck != null) {
                truncateCheck.check(values, key.get(i, Object.class));
            }
        }
        return key;
    }

    private static final class FileRow implements StructLike {
        private final FileColumn[] columns;
        private @Nullable Object[] values = {};

        FileRow(FileColumn[] columns) {
            this.columns = columns;
        }

        @Override
        public int size() {
            return columns.length;
        }

        @Override
        @SuppressWarnings("NullAway") // StructLike is unannotated but permits null
        public <T> T get(int position, Class<T> type) {
            return type.cast(IcebergFiles.toIcebergValue(columns[position], values[position]));
        }

        @Override
        public <T> void set(int position, T value) {
            throw new UnsupportedOperationException("row is read-only");
        }
    }

    /**
     * An underflow check for a numeric truncate transform. Rounding down near the type's minimum makes integers wrap
     * around, which breaks pruning, and makes decimals exceed their precision.
     *
     * @param position the column's position in the file schema
     */
    private record TruncateCheck(FileColumn column, int position, String transform) {
        /** Returns the check for a field, or null if the field does not truncate a number. */
        static @Nullable TruncateCheck of(PartitionField field, FileSchema schema) {
            int position = schema.indexOf(field.sourceId());
            FileColumn column = schema.columns().get(position);
            String transform = field.transform().toString();
            boolean isNumber = switch (column.fileType()) {
                case INTEGER, BIGINT, DECIMAL -> true;
                default -> false;
            };
            return isNumber && transform.startsWith("truncate") ? new TruncateCheck(column, position, transform) : null;
        }

        /** Throws NUMERIC_OUT_OF_RANGE if truncating the row's value underflowed. */
        void check(@Nullable Object[] row, @Nullable Object truncated) {
            Object value = IcebergFiles.toIcebergValue(column, row[position]);
            if (value != null && truncated != null && !isInRange(truncated, value)) {
                throw new TarnException(
                                ErrorCode.NUMERIC_OUT_OF_RANGE,
                                transform + " of value " + value + " in column \"" + column.name()
                                        + "\" is out of range for type " + column.sqlType())
                        .withHint("Use a different partition_by option.");
            }
        }

        private boolean isInRange(Object truncated, Object value) {
            if (truncated instanceof BigDecimal decimal) {
                return decimal.precision() <= column.sqlType().precision();
            }
            return ((Number) truncated).longValue() <= ((Number) value).longValue();
        }
    }
}
