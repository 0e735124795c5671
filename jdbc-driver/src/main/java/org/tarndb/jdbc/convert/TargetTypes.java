package org.tarndb.jdbc.convert;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.type.SqlType;

/** Converts a Java object to the SQL type that {@code setObject(index, value, type)} asks for. */
public final class TargetTypes {
    /** The scale argument that leaves a decimal's scale unchanged. */
    public static final int NO_SCALE = -1;

    private TargetTypes() {}

    /**
     * Converts an object to an explicit target type, by the same rules as the result set getters.
     *
     * @param jdbcType a {@link java.sql.Types} code
     * @param scale the scale to round a DECIMAL or NUMERIC to (half up), or {@link #NO_SCALE}
     */
    public static SqlValue convert(@Nullable Object value, int jdbcType, int scale) throws SQLException {
        SqlType target = JdbcTypes.fromTypeCode(jdbcType);
        if (value == null) {
            return new SqlValue(target, null);
        }
        SqlValue source = JavaValues.of(value);
        if (target.kind() == SqlType.NULL.kind()) {
            return source;
        }
        return convert(ColumnReader.of(source.type()), new OneValue(source.value()), target, scale);
    }

    private static SqlValue convert(ColumnReader source, Rows row, SqlType target, int scale) throws SQLException {
        return switch (target.kind()) {
            case BOOLEAN -> new SqlValue(target, source.readBoolean(row, 0));
            case TINYINT -> new SqlValue(target, (long) Narrow.toByte(source.readLong(row, 0)));
            case SMALLINT -> new SqlValue(target, (long) Narrow.toShort(source.readLong(row, 0)));
            case INTEGER -> new SqlValue(target, (long) Narrow.toInt(source.readLong(row, 0)));
            case BIGINT -> new SqlValue(target, source.readLong(row, 0));
            case REAL -> new SqlValue(target, (double) Narrow.toFloat(source.readDouble(row, 0)));
            case DOUBLE_PRECISION -> new SqlValue(target, source.readDouble(row, 0));
            case DECIMAL -> decimal(source.readDecimal(row, 0), scale);
            case CHAR, VARCHAR -> new SqlValue(target, source.readString(row, 0));
            case BINARY, VARBINARY -> new SqlValue(target, source.readBytes(row, 0));
            case DATE -> new SqlValue(target, source.readDate(row, 0).toEpochDay());
            case TIME -> JavaValues.ofTime(source.readTime(row, 0));
            case TIMESTAMP -> JavaValues.ofTimestamp(source.readTimestamp(row, 0));
            case TIMESTAMP_WITH_TIME_ZONE -> JavaValues.of(source.readOffset(row, 0));
            case UUID -> new SqlValue(target, source.readUuid(row, 0));
            case INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME, NULL -> JavaValues.of(source.readObject(row, 0));
        };
    }

    private static SqlValue decimal(BigDecimal value, int scale) throws SQLException {
        return JavaValues.ofDecimal(scale == NO_SCALE ? value : value.setScale(scale, RoundingMode.HALF_UP));
    }
}
