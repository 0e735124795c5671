package org.tarndb.snapshots.layout;

import java.math.BigDecimal;
import org.apache.iceberg.PartitionField;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergValues;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An underflow check for a numeric truncate transform. Rounding down near the type's minimum makes integers wrap
 * around, which breaks pruning, and makes decimals exceed their precision.
 *
 * @param position the column's position in the file schema
 */
record TruncateCheck(FileColumn column, int position, String transform) {
    /** Returns the check for a field, or null if the field does not truncate a number. */
    static @Nullable TruncateCheck of(PartitionField field, FileSchema schema) {
        int place = schema.indexOf(field.sourceId());
        FileColumn column = schema.columns().get(place);
        String transform = field.transform().toString();
        boolean isNumber = switch (column.fileType()) {
            case INTEGER, BIGINT, DECIMAL -> true;
            default -> false;
        };
        return isNumber && transform.startsWith("truncate") ? new TruncateCheck(column, place, transform) : null;
    }

    /** Throws NUMERIC_OUT_OF_RANGE if truncating the row's value underflowed. */
    void check(@Nullable Object[] row, @Nullable Object truncated) {
        Object value = IcebergValues.toIcebergValue(column, row[position]);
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
