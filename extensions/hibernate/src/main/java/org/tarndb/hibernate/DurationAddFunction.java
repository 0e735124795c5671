package org.tarndb.hibernate;

import java.time.Duration;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.TimestampaddFunction;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.common.TemporalUnit;
import org.hibernate.query.sqm.function.SelfRenderingFunctionSqlAstExpression;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.UnaryOperation;
import org.hibernate.type.spi.TypeConfiguration;

/** The addition of a duration to a timestamp. Hibernate stores a duration in nanoseconds, but adds it as seconds. */
final class DurationAddFunction extends TimestampaddFunction {
    DurationAddFunction(Dialect dialect, TypeConfiguration types) {
        super(dialect, types);
    }

    @Override
    public SelfRenderingFunctionSqlAstExpression<?> expression(ReturnableType<?> result, SqlAstNode... arguments) {
        if (arguments[0] instanceof DurationUnit unit
                && unit.getUnit() == TemporalUnit.SECOND
                && hasStoredDuration((Expression) arguments[1])) {
            DurationUnit nanoseconds = new DurationUnit(TemporalUnit.NANOSECOND, unit.getExpressionType());
            return super.expression(result, nanoseconds, arguments[1], arguments[2]);
        }
        return super.expression(result, arguments);
    }

    private static boolean hasStoredDuration(Expression amount) {
        if (amount instanceof BinaryArithmeticExpression product) {
            return hasStoredDuration(product.getLeftHandOperand()) || hasStoredDuration(product.getRightHandOperand());
        }
        if (amount instanceof UnaryOperation negation) {
            return hasStoredDuration(negation.getOperand());
        }
        JdbcMapping type = amount.getExpressionType() == null
                ? null
                : amount.getExpressionType().getSingleJdbcMapping();
        return type != null
                && type.getJavaTypeDescriptor().getJavaTypeClass() == Duration.class
                && !type.getJdbcType().isInterval();
    }
}
