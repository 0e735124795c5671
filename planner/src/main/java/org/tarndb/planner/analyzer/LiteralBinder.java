package org.tarndb.planner.analyzer;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Literal.BinaryLiteral;
import org.tarndb.parser.ast.expression.Literal.BooleanLiteral;
import org.tarndb.parser.ast.expression.Literal.ExactNumber;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Conversion of syntax-tree literals to typed constants. */
public final class LiteralBinder {
    /** The type of TIME literals. It has the maximum precision so that no digits are lost. */
    public static final SqlType TIME = SqlType.of(TypeKind.TIME, SqlType.MAX_TIME_PRECISION, 0);

    private static final Pattern ZONED = Pattern.compile(".*:\\d{2}(\\.\\d+)? ?([+-]\\d{1,2}:\\d{2}|Z)");

    private LiteralBinder() {}

    /**
     * Returns the typed constant, or null if the Calcite planner must handle the literal. That applies to intervals,
     * values with a time zone and invalid values.
     */
    public static @Nullable Literal bind(org.tarndb.parser.ast.expression.Literal node) {
        if (node instanceof NullLiteral) {
            return Literal.ofNull(SqlType.UNKNOWN);
        }
        if (node instanceof BooleanLiteral literal) {
            return literal.value() ? Literal.TRUE : Literal.FALSE;
        }
        if (node instanceof ExactNumber literal) {
            Literal exact = exact(literal.value());
            return !literal.integer() && (exact == null || literal.value().scale() == 0)
                    ? new Literal(SqlType.DOUBLE, literal.value().doubleValue())
                    : exact;
        }

        if (node instanceof StringLiteral literal) {
            return new Literal(SqlType.VARCHAR, literal.value());
        }
        if (node instanceof BinaryLiteral literal) {
            return new Literal(SqlType.BYTEA, literal.value());
        }

        return null;
    }

    /**
     * Chooses the narrowest of INTEGER, BIGINT and DECIMAL. Returns null if the value exceeds the maximum precision.
     */
    private static @Nullable Literal exact(BigDecimal value) {
        int scale = Math.max(0, value.scale());
        if (scale == 0 && value.precision() - value.scale() <= 19) {
            try {
                long number = value.longValueExact();
                return new Literal(number == (int) number ? SqlType.INTEGER : SqlType.BIGINT, number);
            } catch (ArithmeticException e) {
                // Too large for BIGINT.
                return decimal(value, scale);
            }
        }
        return decimal(value, scale);
    }

    private static @Nullable Literal decimal(BigDecimal value, int scale) {
        int precision = Math.max(value.precision() - Math.min(0, value.scale()), scale);
        return precision > SqlType.MAX_DECIMAL_PRECISION
                ? null
                : new Literal(SqlType.decimal(Math.max(1, precision), scale), value.setScale(scale));
    }

    /** Returns the value of a datetime or interval literal, or null for any other cast. */
    public static @Nullable Literal bindTyped(Cast node) {
        if (!(node.operand() instanceof StringLiteral text)
                || !node.type().modifiers().isEmpty()
                || !node.type().name().toString().matches("date|time|timestamp|timestamptz|interval")) {
            return null;
        }
        
        SqlType type = switch (node.type().builtinName()) {
            case "time" -> TIME;
            case "timestamp" -> ZONED.matcher(text.value()).matches() ? SqlType.TIMESTAMP_TZ : SqlType.TIMESTAMP;
            default -> TypeNames.toSqlType(node.type());
        };
        return new Literal(type, Casts.cast(text.value(), SqlType.VARCHAR, type));
    }
}
