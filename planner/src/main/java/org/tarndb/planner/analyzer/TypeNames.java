package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Locale;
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
        if (name.array()) {
            throw StatementErrors.unsupported("ARRAY", name);
        }
        return switch (name.name().toString()) {
            case "bool" -> SqlType.BOOLEAN;
            case "tinyint" -> SqlType.TINYINT;
            case "int2" -> SqlType.SMALLINT;
            case "int4" -> SqlType.INTEGER;
            case "int8" -> SqlType.BIGINT;
            case "float4" -> SqlType.REAL;
            case "float8", "double" -> SqlType.DOUBLE;
            case "numeric" -> decimal(name);
            case "bpchar" -> new SqlType(TypeKind.CHAR, length(name, 1), 0);
            case "varchar", "text", "string", "clob" ->
                new SqlType(TypeKind.VARCHAR, length(name, SqlType.UNSPECIFIED), 0);
            case "binary" -> new SqlType(TypeKind.BINARY, length(name, 1), 0);
            case "varbinary", "blob", "bytea" -> new SqlType(TypeKind.VARBINARY, length(name, SqlType.UNSPECIFIED), 0);
            case "date" -> SqlType.DATE;
            case "time", "timetz" -> time(name);
            case "timestamp", "timestamptz" -> timestamp(name);
            case "uuid" -> SqlType.UUID;
            case "interval" -> interval(name.interval());
            default -> throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "type \"" + name.name() + "\" does not exist");
        };
    }

    private static SqlType decimal(TypeName name) {
        Integer declared = name.modifiers().isEmpty() ? null : name.modifiers().get(0);
        int precision = declared == null ? SqlType.DEFAULT_DECIMAL_PRECISION : declared;
        int scale = name.modifiers().size() < 2 ? 0 : name.modifiers().get(1);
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
        Integer length = name.modifiers().isEmpty() ? null : name.modifiers().get(0);
        if (length == null) {
            return defaultValue;
        }
        if (length < 1 || length > SqlType.MAX_LENGTH) {
            throw invalid(
                    name.builtinName().toUpperCase(Locale.ROOT) + " length " + length + " must be between 1 and "
                            + SqlType.MAX_LENGTH,
                    name);
        }
        return length;
    }

    private static SqlType time(TypeName name) {
        if (name.builtinName().endsWith("tz")) {
            throw errorAt(name, ErrorCode.FEATURE_NOT_SUPPORTED, "TIME WITH TIME ZONE is not supported")
                    .withHint("Use TIME or TIMESTAMP WITH TIME ZONE.");
        }
        return new SqlType(TypeKind.TIME, fractionalPrecision(name, 0, SqlType.MAX_TIME_PRECISION), 0);
    }

    private static SqlType timestamp(TypeName name) {
        TypeKind kind = name.builtinName().endsWith("tz") ? TypeKind.TIMESTAMP_WITH_TIME_ZONE : TypeKind.TIMESTAMP;
        return new SqlType(
                kind, fractionalPrecision(name, SqlType.TIMESTAMP.precision(), SqlType.MAX_TIMESTAMP_PRECISION), 0);
    }

    private static int fractionalPrecision(TypeName name, int defaultValue, int max) {
        Integer digits = name.modifiers().isEmpty() ? null : name.modifiers().get(0);
        if (digits == null) {
            return defaultValue;
        }
        if (digits < 0 || digits > max) {
            throw invalid(
                    name.builtinName().toUpperCase(Locale.ROOT) + " precision " + digits + " must be between 0 and "
                            + max,
                    name);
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
