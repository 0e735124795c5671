package org.tarndb.planner.session;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Rules for when a statement must be replanned for the actual types of its parameters.
 *
 * <p>A plan converts each parameter to an inferred type, which is only correct if no information is lost. For example,
 * 5.5 must not be rounded to 6 before it is compared with an INTEGER column.
 */
final class ParameterTyping {
    /** A type wide enough for nearly all decimals, so that they share one plan. */
    private static final SqlType WIDE_DECIMAL = SqlType.decimal(60, 20);

    private ParameterTyping() {}

    /** Returns whether a plan for the expected types can be used with these parameter values. */
    static boolean fits(List<SqlType> expected, Parameters parameters) {
        for (int i = 0; i < Math.min(expected.size(), parameters.count()); i++) {
            Object value = parameters.value(i);
            SqlType type = parameters.type(i);
            if (value != null && type != null && !fits(value, type, expected.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(Object value, SqlType from, SqlType to) {
        TypeKind kind = to.kind();
        if (from.kind() == kind && kind != TypeKind.DECIMAL) {
            return true;
        }
        if (kind.isInteger() || kind == TypeKind.DECIMAL) {
            return !from.kind().isNumeric() || fitsExactly(value, to);
        }
        return kind != TypeKind.DATE || from.kind().isCharacter();
    }

    private static boolean fitsExactly(Object value, SqlType to) {
        if (value instanceof Long number && to.kind().isInteger()) {
            return to.kind() == TypeKind.BIGINT || number == (int) (long) number;
        }
        BigDecimal exact = decimal(value);
        if (exact == null) {
            return false;
        }
        int integerDigits = exact.precision() - exact.scale();
        int maxIntegerDigits = to.kind() == TypeKind.DECIMAL ? to.precision() - to.scale() : 18;
        return exact.stripTrailingZeros().scale() <= to.scale() && integerDigits <= maxIntegerDigits;
    }

    /** Converts a number to a decimal. Returns null for NaN and infinity. */
    private static @Nullable BigDecimal decimal(Object value) {
        if (value instanceof Long number) {
            return BigDecimal.valueOf(number);
        }
        if (value instanceof Double number) {
            return Double.isFinite(number) ? new BigDecimal(number) : null;
        }
        return (BigDecimal) value;
    }

    /** Returns the types of the parameters, widened so that similar values can reuse the plan. */
    static List<@Nullable SqlType> typesOf(Parameters parameters) {
        List<@Nullable SqlType> types = new ArrayList<>();
        for (int i = 0; i < parameters.count(); i++) {
            SqlType type = parameters.type(i);
            types.add(type == null || parameters.value(i) == null ? null : widen(type));
        }
        return types;
    }

    private static SqlType widen(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT, INTEGER -> SqlType.BIGINT;
            case REAL -> SqlType.DOUBLE;
            case CHAR, VARCHAR, TEXT -> SqlType.VARCHAR;
            case BYTEA -> SqlType.BYTEA;
            case DECIMAL ->
                type.scale() <= WIDE_DECIMAL.scale() && type.precision() - type.scale() <= 40 ? WIDE_DECIMAL : type;
            default -> type;
        };
    }
}
