package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.type.IntervalQualifier;
import org.tarndb.parser.ast.type.IntervalQualifier.IntervalField;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Conversion of syntax-tree type names to SQL types (ISO/IEC 9075-2, subclause 6.1). */
public final class TypeNames {
    private TypeNames() {}

    /**
     * Returns the named type, applying the default length, precision and scale.
     *
     * @throws TarnException INVALID_DEFINITION if a type argument is out of range; FEATURE_NOT_SUPPORTED for TIME WITH
     *     TIME ZONE
     */
    public static SqlType toSqlType(TypeName name) {
        return switch (name.kind()) {
            case BOOLEAN -> SqlType.BOOLEAN;
            case TINYINT -> SqlType.TINYINT;
            case SMALLINT -> SqlType.SMALLINT;
            case INTEGER -> SqlType.INTEGER;
            case BIGINT -> SqlType.BIGINT;
            case REAL -> SqlType.REAL;
            case DOUBLE -> SqlType.DOUBLE;
            case DECIMAL -> decimal(name);
            case CHAR -> new SqlType(TypeKind.CHAR, length(name, 1), 0);
            case VARCHAR -> new SqlType(TypeKind.VARCHAR, length(name, SqlType.UNSPECIFIED), 0);
            case BINARY -> new SqlType(TypeKind.BINARY, length(name, 1), 0);
            case VARBINARY -> new SqlType(TypeKind.VARBINARY, length(name, SqlType.UNSPECIFIED), 0);
            case DATE -> SqlType.DATE;
            case TIME -> time(name);
            case TIMESTAMP -> timestamp(name);
            case UUID -> SqlType.UUID;
            case INTERVAL -> interval(name.interval());
        };
    }

    private static SqlType decimal(TypeName name) {
        Integer declared = name.precision();
        int precision = declared == null ? SqlType.DEFAULT_DECIMAL_PRECISION : declared;
        int scale = name.scale() == null ? 0 : name.scale();
        if (precision < 1 || precision > SqlType.MAX_DECIMAL_PRECISION) {
            throw invalid(
                    "DECIMAL precision " + precision + " must be between 1 and " + SqlType.MAX_DECIMAL_PRECISION, name);
        }
        if (scale < 0 || scale > precision) {
            throw invalid("DECIMAL scale " + scale + " must be between 0 and precision " + precision, name);
        }
        return SqlType.decimal(precision, scale);
    }

    private static int length(TypeName name, int defaultValue) {
        Integer length = name.precision();
        if (length == null) {
            return defaultValue;
        }
        if (length < 1 || length > SqlType.MAX_LENGTH) {
            throw invalid(name.kind() + " length " + length + " must be between 1 and " + SqlType.MAX_LENGTH, name);
        }
        return length;
    }

    private static SqlType time(TypeName name) {
        if (name.withTimeZone()) {
            throw errorAt(name, ErrorCode.FEATURE_NOT_SUPPORTED, "TIME WITH TIME ZONE is not supported")
                    .withHint("Use TIME or TIMESTAMP WITH TIME ZONE.");
        }
        return new SqlType(TypeKind.TIME, fractionalPrecision(name, 0, SqlType.MAX_TIME_PRECISION), 0);
    }

    private static SqlType timestamp(TypeName name) {
        TypeKind kind = name.withTimeZone() ? TypeKind.TIMESTAMP_WITH_TIME_ZONE : TypeKind.TIMESTAMP;
        return new SqlType(
                kind, fractionalPrecision(name, SqlType.TIMESTAMP.precision(), SqlType.MAX_TIMESTAMP_PRECISION), 0);
    }

    private static int fractionalPrecision(TypeName name, int defaultValue, int max) {
        Integer digits = name.precision();
        if (digits == null) {
            return defaultValue;
        }
        if (digits < 0 || digits > max) {
            throw invalid(name.kind() + " precision " + digits + " must be between 0 and " + max, name);
        }
        return digits;
    }

    private static SqlType interval(@Nullable IntervalQualifier qualifier) {
        if (qualifier == null) {
            return SqlType.INTERVAL_DAY_TIME;
        }
        boolean yearMonth = qualifier.start() == IntervalField.YEAR || qualifier.start() == IntervalField.MONTH;
        return yearMonth ? SqlType.INTERVAL_YEAR_MONTH : SqlType.INTERVAL_DAY_TIME;
    }

    private static TarnException invalid(String message, TypeName name) {
        return errorAt(name, ErrorCode.INVALID_DEFINITION, message);
    }
}
