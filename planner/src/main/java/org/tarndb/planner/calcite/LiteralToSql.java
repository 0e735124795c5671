package org.tarndb.planner.calcite;

import java.math.BigDecimal;
import java.util.Objects;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.planner.analyzer.LiteralBinder;
import org.tarndb.planner.calcite.operator.TypedLiteral;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/**
 * The translation of literals. NULL, booleans and exact numbers become Calcite literals. All others are wrapped in
 * {@link TypedLiteral}.
 */
final class LiteralToSql {

    private LiteralToSql() {}

    static SqlNode toSql(Literal literal) {
        SqlParserPos pos = SqlNodes.position(literal);
        if (literal instanceof Literal.NullLiteral) {
            return SqlLiteral.createNull(pos);
        }
        if (literal instanceof Literal.BooleanLiteral bool) {
            return SqlLiteral.createBoolean(bool.value(), pos);
        }
        if (literal instanceof Literal.ExactNumber number
                && (number.integer()
                        || (number.value().scale() > 0 && number.value().scale() <= SqlType.MAX_DECIMAL_PRECISION))) {
            return exact(number, pos);
        }
        return new TypedLiteral(Objects.requireNonNull(LiteralBinder.bind(literal))).toSql(pos);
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

    static org.tarndb.planner.expr.Literal text(String value) {
        return new org.tarndb.planner.expr.Literal(SqlType.VARCHAR, value);
    }
}
