package org.tarndb.snapshots.iceberg;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;

/**
 * Detection of the values that have no usable partition. Pruning relies on transforms that preserve order and on all
 * readers computing the same result, which fails in these cases:
 *
 * <ul>
 *   <li>{@code hour} overflows 32 bits for infinite timestamps and after the year 246,953.
 *   <li>{@code truncate} underflows near the minimum of a numeric type.
 *   <li>Before 1970, Iceberg assigns the last microsecond of a period's first second to the previous period.
 *   <li>The library cannot format the time 24:00 as a partition value.
 * </ul>
 *
 * <p>Rows with such a value are stored in unpartitioned files, and filters do not use it for pruning files.
 */
public final class PartitionValues {
    private static final long HOUR_MICROS = TimeUnit.HOURS.toMicros(1);
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);
    private static final long SECOND_MICROS = TimeUnit.SECONDS.toMicros(1);

    private PartitionValues() {}

    /** Returns a test for the non-null values, in their internal representation, that the field can partition. */
    public static Predicate<Object> supportedBy(PartitionField field, FileColumn column) {
        String transform = field.transform().toString();
        FileType type = column.fileType();
        boolean isTimestamp = type == FileType.TIMESTAMP || type == FileType.INSTANT;
        return switch (transform) {
            case "identity" -> value -> type != FileType.TIME || (Long) value < DAY_MICROS;
            case "hour" -> value -> hasHour((Long) value) && isExact((Long) value, HOUR_MICROS);
            case "day", "month", "year" -> value -> !isTimestamp || isExact((Long) value, DAY_MICROS);
            default -> transform.startsWith("truncate") ? truncatable(field, column) : value -> true;
        };
    }

    /** Returns whether a field's transform wraps around for a value, given as Iceberg's object for the source type. */
    @SuppressWarnings("unchecked") // the transform is bound to the type of its values
    public static boolean wrapsAround(PartitionField field, Type sourceType, Object value) {
        String transform = field.transform().toString();
        if (transform.startsWith("truncate") && (value instanceof Integer || value instanceof Long)) {
            Object truncated = ((Transform<Object, Object>) field.transform())
                    .bind(sourceType)
                    .apply(value);
            return ((Number) truncated).longValue() > ((Number) value).longValue();
        }
        return transform.equals("hour") && !hasHour((Long) value);
    }

    private static boolean hasHour(long micros) {
        return fitsInt(Math.floorDiv(micros, HOUR_MICROS));
    }

    private static boolean isExact(long micros, long periodMicros) {
        return micros >= 0 || Math.floorMod(micros, periodMicros) != SECOND_MICROS - 1;
    }

    @SuppressWarnings("unchecked") // the transform is bound to the type of its values
    private static Predicate<Object> truncatable(PartitionField field, FileColumn column) {
        Function<@Nullable Object, Object> bound =
                ((Transform<Object, Object>) field.transform()).bind(IcebergSchemas.type(column));
        Function<Object, Object> truncate =
                value -> Objects.requireNonNull(bound.apply(IcebergFiles.toIcebergValue(column, value)));
        return switch (column.fileType()) {
            case INTEGER, BIGINT ->
                value -> !wrapsAround(
                        field,
                        IcebergSchemas.type(column),
                        Objects.requireNonNull(IcebergFiles.toIcebergValue(column, value)));
            case DECIMAL ->
                value -> ((BigDecimal) truncate.apply(value)).precision()
                        <= column.sqlType().precision();
            default -> value -> true;
        };
    }

    static boolean fitsInt(long value) {
        return value == (int) value;
    }
}
