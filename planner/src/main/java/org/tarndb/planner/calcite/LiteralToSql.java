package org.tarndb.planner.calcite;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Literal.DateTimeKind;
import org.tarndb.planner.analyzer.IntervalParser;
import org.tarndb.planner.analyzer.LiteralBinder;
import org.tarndb.planner.calcite.operator.TypedLiteral;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The translation of literals. NULL, booleans and exact numbers become Calcite literals. All others are wrapped in
 * {@link TypedLiteral}.
 */
final class LiteralToSql {
    /** Matches a trailing UTC offset, which implies WITH TIME ZONE (ISO/IEC 9075-2, subclause 5.3). */
    private static final Pattern ZONED = Pattern.compile(".*:\\d{2}(\\.\\d+)? ?([+-]\\d{1,2}:\\d{2}|Z)");

    private LiteralToSql() {}

    static SqlNode toSql(Literal literal) {
        SqlParserPos pos = SqlNodes.position(literal);
        if (literal instanceof Literal.NullLiteral) {
            return SqlLiteral.createNull(pos);
        }
        if (literal instanceof Literal.BooleanLiteral bool) {
            return SqlLiteral.createBoolean(bool.value(), pos);
        }
        if (literal instanceof Literal.ExactNumber number) {
            return exact(number, pos);
        }
        return new TypedLiteral(bind(literal)).toSql(pos);
    }

    private static SqlNode exact(Literal.ExactNumber number, SqlParserPos pos) {
        BigDecimal value = number.value();
        if (value.scale() < 0) {
            value = value.setScale(0);
        }
        if (Math.max(value.precision(), value.scale()) > SqlType.MAX_DECIMAL_PRECISION) {
            throw ValidationErrors.error(
                    ErrorCode.NUMERIC_OUT_OF_RANGE,
                    "numeric literal has more than " + SqlType.MAX_DECIMAL_PRECISION + " digits",
                    number);
        }
        return SqlLiteral.createExactNumeric(value.toPlainString(), pos);
    }

    static org.tarndb.planner.expr.Literal bind(Literal literal) {
        org.tarndb.planner.expr.Literal bound = LiteralBinder.bind(literal);
        if (bound != null) {
            return bound;
        }
        // The analyzer does not bind zoned or malformed datetime literals. The cast parses or rejects them.
        if (literal instanceof Literal.DateTimeLiteral dateTime) {
            SqlType type = type(dateTime);
            return new org.tarndb.planner.expr.Literal(type, Casts.cast(dateTime.text(), SqlType.VARCHAR, type));
        }
        return IntervalParser.bind((Literal.IntervalLiteral) literal);
    }

    static org.tarndb.planner.expr.Literal text(String value) {
        return new org.tarndb.planner.expr.Literal(SqlType.VARCHAR, value);
    }

    private static SqlType type(Literal.DateTimeLiteral literal) {
        if (literal.kind() == DateTimeKind.DATE) {
            return SqlType.DATE;
        }
        if (literal.kind() == DateTimeKind.TIME) {
            return LiteralBinder.TIME;
        }
        return literal.withTimeZone() || ZONED.matcher(literal.text()).matches()
                ? SqlType.TIMESTAMP_TZ
                : SqlType.TIMESTAMP;
    }
}
