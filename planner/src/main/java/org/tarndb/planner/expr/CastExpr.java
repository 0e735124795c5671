package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** {@code CAST(operand AS type)}, with the semantics of {@link org.tarndb.storage.type.Casts#cast}. */
public record CastExpr(Expr operand, SqlType type) implements Expr {
    @Override
    public boolean nullable() {
        return operand.nullable();
    }

    @Override
    public String toString() {
        return "CAST(" + operand + " AS " + type + ")";
    }

    static CompiledExpr compile(CastExpr cast) {
        SqlType from = cast.operand().type();
        CompiledExpr operand = ExprCompiler.compile(cast.operand());
        return isIdentity(from, cast.type())
                ? new IdentityCastEvaluator(cast, operand)
                : new CastEvaluator(cast, operand);
    }

    /** Returns whether a cast leaves the internal representation of every value unchanged. */
    private static boolean isIdentity(SqlType from, SqlType to) {
        if (from.kind() == TypeKind.CHAR || from.kind() == TypeKind.BINARY) {
            return from.equals(to) || (from.kind() == TypeKind.CHAR && to.equals(SqlType.VARCHAR));
        }
        if (from.kind().isInteger() && to.kind().isInteger()) {
            return from.kind().compareTo(to.kind()) <= 0;
        }
        if (from.kind() == TypeKind.REAL && to.kind() == TypeKind.DOUBLE_PRECISION) {
            return true;
        }
        if (from.kind() != to.kind()) {
            return false;
        }
        return switch (to.kind()) {
            case DECIMAL -> from.scale() == to.scale() && from.precision() <= to.precision();
            case VARCHAR, VARBINARY, TIME, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                to.precision() == SqlType.UNSPECIFIED
                        || (from.precision() != SqlType.UNSPECIFIED && from.precision() <= to.precision());
            default -> true;
        };
    }

    /** A cast that converts or checks each value. */
    static final class CastEvaluator extends CompiledExpr {
        private final CompiledExpr operand;
        private final SqlType from;
        private final SqlType to;
        private final boolean usesZone;

        CastEvaluator(CastExpr cast, CompiledExpr operand) {
            super(cast);
            this.operand = operand;
            this.from = cast.operand().type();
            this.to = cast.type();
            this.usesZone =
                    from.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE || to.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            ColumnVector values = operand.evaluate(input, context);
            ColumnVector result = ColumnVector.of(to.representation(), input.positions());
            if (from.kind().isInteger() && to.kind() == TypeKind.DOUBLE_PRECISION) {
                CoercionEvaluator.toDoubles(input, (LongVector) values, (DoubleVector) result);
                return result;
            }
            ZoneId zone = usesZone ? context.session().zone() : ZoneOffset.UTC;
            for (int row = 0; row < input.size(); row++) {
                int i = input.position(row);
                result.set(i, Casts.cast(values.get(i), from, to, zone));
            }
            return result;
        }
    }

    /** A cast that changes only the declared type. */
    private static final class IdentityCastEvaluator extends CompiledExpr {
        private final CompiledExpr operand;

        IdentityCastEvaluator(CastExpr cast, CompiledExpr operand) {
            super(cast);
            this.operand = operand;
        }

        @Override
        boolean isConstant() {
            return operand.isConstant();
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            return operand.evaluate(input, context);
        }
    }
}
