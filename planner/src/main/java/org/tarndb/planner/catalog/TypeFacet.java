package org.tarndb.planner.catalog;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** A property of a data type, named like its column in {@code information_schema}. */
public enum TypeFacet {
    CHARACTER_MAXIMUM_LENGTH,
    CHARACTER_OCTET_LENGTH,
    NUMERIC_PRECISION,
    NUMERIC_PRECISION_RADIX,
    NUMERIC_SCALE,
    DATETIME_PRECISION,
    INTERVAL_TYPE;

    /** Returns a number, a string for {@link #INTERVAL_TYPE}, or null if the property does not apply. */
    public @Nullable Object of(SqlType type) {
        TypeKind kind = type.kind();
        return switch (this) {
            case CHARACTER_MAXIMUM_LENGTH -> kind.isCharacter() || kind.isBitString() ? precision(type) : null;
            case CHARACTER_OCTET_LENGTH ->
                !kind.isCharacter() || !type.unconstrained().equals(SqlType.of(kind))
                        ? null
                        : precision(type) == null ? 1L << 30 : 4L * type.precision();
            case NUMERIC_PRECISION -> numericPrecision(type);
            case NUMERIC_PRECISION_RADIX -> radix(type);
            case NUMERIC_SCALE ->
                (kind.isInteger() && !type.equals(SqlType.OID)) || (kind == TypeKind.DECIMAL && precision(type) != null)
                        ? type.scale()
                        : null;
            case DATETIME_PRECISION -> datetimePrecision(type);
            case INTERVAL_TYPE ->
                kind == TypeKind.INTERVAL && type.scale() != 0
                        ? type.toString().substring("interval ".length()).toUpperCase(Locale.ROOT)
                        : null;
        };
    }

    private static @Nullable Integer precision(SqlType type) {
        return type.precision() == SqlType.UNSPECIFIED || type.kind() == TypeKind.TEXT ? null : type.precision();
    }

    private static @Nullable Integer numericPrecision(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT -> 16;
            case INTEGER -> 32;
            case BIGINT -> type.equals(SqlType.OID) ? null : 64;
            case REAL -> 24;
            case DOUBLE_PRECISION -> 53;
            case DECIMAL -> precision(type);
            default -> null;
        };
    }

    private static @Nullable Integer radix(SqlType type) {
        return type.kind().isNumeric() && !type.equals(SqlType.OID)
                ? Integer.valueOf(type.kind() == TypeKind.DECIMAL ? 10 : 2)
                : null;
    }

    private static @Nullable Long datetimePrecision(SqlType type) {
        if (type.kind().hasFractionalSeconds()) {
            return (long) (type.precision() == SqlType.UNSPECIFIED ? SqlType.MAX_TIME_PRECISION : type.precision());
        }
        return type.kind() == TypeKind.DATE ? Long.valueOf(0) : null;
    }
}
