package org.tarndb.planner.analyzer;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Literal.ApproximateNumber;
import org.tarndb.parser.ast.expression.Literal.BinaryLiteral;
import org.tarndb.parser.ast.expression.Literal.BooleanLiteral;
import org.tarndb.parser.ast.expression.Literal.DateTimeLiteral;
import org.tarndb.parser.ast.expression.Literal.ExactNumber;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Conversion of syntax-tree literals to typed constants. */
public final class LiteralBinder {
    /** The type of TIME literals. It has the maximum precision so that no digits are lost. */
    public static final SqlType TIME = new SqlType(TypeKind.TIME, SqlType.MAX_TIME_PRECISION, 0);

    private static final Pattern PLAIN_TIMESTAMP =
            Pattern.compile("\\d{4}-\\d{2}-\\d{2} \\d{2}:\\d{2}:\\d{2}(\\.\\d{1,6})?");

    private LiteralBinder() {}

    /**
     * Returns the typed constant, or null if the Calcite planner must handle the literal. That applies to intervals,
     * values with a time zone and invalid values.
     */
    public static @Nullable Literal bind(org.tarndb.parser.ast.expression.Literal node) {
        if (node instanceof NullLiteral) {
            return Literal.ofNull(SqlType.NULL);
        }
        if (node instanceof BooleanLiteral literal) {
            return literal.value() ? Literal.TRUE : Literal.FALSE;
        }
        if (node instanceof ExactNumber literal) {
            return exact(literal.value());
        }
        if (node instanceof ApproximateNumber literal) {
            return new Literal(SqlType.DOUBLE, literal.value());
        }
        if (node instanceof StringLiteral literal) {
            return new Literal(SqlType.VARCHAR, literal.value());
        }
        if (node instanceof BinaryLiteral literal) {
            return new Literal(SqlType.VARBINARY, literal.value());
        }
        if (node instanceof DateTimeLiteral literal) {
            return dateTime(literal);
        }
        return null;
    }

    /** Returns the negated constant, or null if the literal is not a number. */
    static @Nullable Literal bindNegated(org.tarndb.parser.ast.expression.Literal node) {
        if (node instanceof ExactNumber literal) {
            return exact(literal.value().negate());
        }
        if (node instanceof ApproximateNumber literal) {
            return new Literal(SqlType.DOUBLE, -literal.value());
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

    private static @Nullable Literal dateTime(DateTimeLiteral node) {
        SqlType type = switch (node.kind()) {
            case DATE -> SqlType.DATE;
            case TIME -> TIME;
            case TIMESTAMP -> SqlType.TIMESTAMP;
        };
        // A time zone inside the string would change the type, so accept only the plain format.
        if (node.withTimeZone()
                || (type == SqlType.TIMESTAMP
                        && !PLAIN_TIMESTAMP.matcher(node.text()).matches())) {
            return null;
        }
        try {
            return new Literal(type, Casts.cast(node.text(), SqlType.VARCHAR, type));
        } catch (TarnException e) {
            return null;
        }
    }
}
