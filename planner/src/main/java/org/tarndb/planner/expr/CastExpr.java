package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/**
 * {@code CAST(operand AS type)}, with the semantics of {@link Casts#cast}.
 *
 * @param assignment whether an overlong string is an error, as in an assignment, instead of being truncated
 */
public record CastExpr(Expr operand, SqlType type, boolean assignment) implements Expr {
    public CastExpr(Expr operand, SqlType type) {
        this(operand, type, false);
    }

    /** Returns whether the cast only relabels a value or widens an integer, and so cannot fail. */
    public boolean preservesValues() {
        boolean widens = type.equals(SqlType.NUMERIC) || type.equals(SqlType.BIGINT);
        return Casts.isIdentity(operand.type(), type) || (operand.type().kind().isInteger() && widens);
    }

    /** Returns whether the cast changes nothing but the collation. */
    public boolean isCollation() {
        return Collation.of(type).applyTo(operand.type()).equals(type);
    }

    @Override
    public boolean nullable() {
        return operand.nullable() || Casts.mayReturnNull(operand.type(), type);
    }

    @Override
    public String toString() {
        return (assignment ? "ASSIGN(" : "CAST(") + operand + " AS " + type + ")";
    }

    static CompiledExpr compile(CastExpr cast) {
        SqlType from = cast.operand().type();
        CompiledExpr operand = ExprCompiler.compile(cast.operand());
        return Casts.isIdentity(from, cast.type())
                ? new IdentityCastEvaluator(cast, operand)
                : new CastEvaluator(cast, operand);
    }

    /** A cast that converts or checks each value. */
    static final class CastEvaluator extends CompiledExpr {
        private final CompiledExpr operand;
        private final SqlType from;
        private final SqlType to;
        private final boolean usesZone;
        private final boolean usesStyle;
        private final boolean assignment;

        CastEvaluator(CastExpr cast, CompiledExpr operand) {
            super(cast);
            this.operand = operand;
            this.from = cast.operand().type();
            this.to = cast.type();
            this.assignment = cast.assignment();
            this.usesStyle = Casts.dependsOnStyle(from, to);
            this.usesZone = from.dependsOnZone() || to.dependsOnZone();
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
            TextStyle style = usesStyle ? context.session().style() : TextStyle.DEFAULT;
            UnaryOperator<Object> parser = parser(context);
            for (int row = 0; row < input.size(); row++) {
                if (row > 0) {
                    context.cancellation().throwIfCancelled(); // One long NUMERIC can take many milliseconds.
                }
                int i = input.position(row);
                Object value = values.get(i);
                Speculation.checkValue(value);
                Object converted = parser != null && value != null
                        ? parser.apply(value)
                        : assignment
                                ? Casts.assign(value, from, to, zone, style)
                                : Casts.cast(value, from, to, zone, style);
                if (value != null && converted instanceof String text) {
                    // Each conversion to text can double the length.
                    ResultSize.check(text.length() - from.heapBytes(value));
                }
                store(result, i, converted, context);
            }
            return result;
        }

        /** Returns a conversion that can be canceled if this cast is the input function of an extension's type. */
        private @Nullable UnaryOperator<Object> parser(EvaluationContext context) {
            if (!(to instanceof ExtensionType added && added.parses(from))) {
                return null;
            }
            Runnable poll = new Arguments(List.of(), to, context)::checkCancelled;
            return text -> added.parse((String) text, poll);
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
        @Nullable
        Object scalar(@Nullable Object[] row, EvaluationContext context) {
            return operand.scalar(row, context);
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
