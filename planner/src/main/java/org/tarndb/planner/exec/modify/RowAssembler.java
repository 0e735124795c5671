package org.tarndb.planner.exec.modify;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Converter from values to a table's row format. It applies store assignment and enforces NOT NULL. Immutable and
 * thread-safe.
 */
public final class RowAssembler {
    private final TableDef table;
    private final ColumnDef[] columns;
    private final String[] labels;

    public RowAssembler(TableDef table) {
        this.table = table;
        List<ColumnDef> defs = table.columns();
        this.columns = defs.toArray(new ColumnDef[0]);
        this.labels =
                defs.stream().map(column -> table.name() + "." + column.name()).toArray(String[]::new);
    }

    public TableDef table() {
        return table;
    }

    /**
     * Converts a value to the type of a column.
     *
     * @param zone the session time zone
     * @throws TarnException NOT_NULL_VIOLATION, or a conversion error such as STRING_TOO_LONG, NUMERIC_OUT_OF_RANGE or
     *     INVALID_CAST
     */
    public @Nullable Object assign(int ordinal, @Nullable Object value, SqlType from, ZoneId zone) {
        ColumnDef column = columns[ordinal];
        if (value == null) {
            if (!column.nullable()) {
                throw notNull(ordinal);
            }
            return null;
        }
        return fits(value, from, column.type())
                ? value
                : Casts.assign(value, from, column.type(), labels[ordinal], zone);
    }

    /**
     * Returns whether the conversion is independent of the session time zone, so that a constant can be converted at
     * planning time.
     */
    public boolean isIndependentOfZone(int ordinal, SqlType from) {
        return (from.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE)
                == (columns[ordinal].type().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE);
    }

    /**
     * Returns whether the value can be stored without conversion. This is a fast path and may return false negatives.
     */
    private static boolean fits(Object value, SqlType from, SqlType to) {
        return from.kind() == to.kind()
                && switch (to.kind()) {
                    case BOOLEAN, SMALLINT, INTEGER, BIGINT, DOUBLE_PRECISION, REAL, DATE, UUID -> true;
                    case VARCHAR, TEXT ->
                        to.precision() == SqlType.UNSPECIFIED || ((String) value).length() <= to.precision();
                    default -> false;
                };
    }

    /** Encodes a row whose values have already been converted with {@link #assign}. */
    public byte[] encode(@Nullable Object[] values) {
        return table.layout().encode(values);
    }

    TarnException notNull(int ordinal) {
        return new TarnException(
                ErrorCode.NOT_NULL_VIOLATION,
                "null value in column \"" + columns[ordinal].name() + "\" of table \"" + table.name()
                        + "\" violates not-null constraint");
    }
}
