package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** COALESCE: the first non-NULL operand, cast to {@code type}. Later operands are not evaluated. */
public record Coalesce(List<Expr> operands, SqlType type) implements Expr {
    public Coalesce {
        operands = List.copyOf(operands);
    }

    @Override
    public boolean nullable() {
        return operands.stream().allMatch(Expr::nullable);
    }

    @Override
    public String toString() {
        return operands.stream().map(Expr::toString).collect(Collectors.joining(", ", "COALESCE(", ")"));
    }

    static final class CoalesceEvaluator extends CompiledExpr {
        private final List<CompiledExpr> operands;

        CoalesceEvaluator(Coalesce coalesce) {
            super(coalesce);
            this.operands = coalesce.operands().stream()
                    .map(operand -> ExprCompiler.compileAs(operand, coalesce.type()))
                    .toList();
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            ColumnVector first = operands.get(0).evaluate(input, context);
            if (!first.mayHaveNulls()) {
                return first;
            }
            ColumnVector result = ColumnVector.of(source().type().representation(), input.positions());
            Batch undecided = fill(input, first, result);
            for (int i = 1; i < operands.size() && undecided.size() > 0; i++) {
                undecided = fill(undecided, operands.get(i).evaluate(undecided, context), result);
            }
            for (int row = 0; row < undecided.size(); row++) {
                result.setNull(undecided.position(row));
            }
            return result;
        }

        /** Copies the non-NULL values to the result and returns the remaining rows. */
        private static Batch fill(Batch rows, ColumnVector values, ColumnVector result) {
            int[] missing = new int[rows.size()];
            int count = 0;
            for (int row = 0; row < rows.size(); row++) {
                int i = rows.position(row);
                if (values.isNull(i)) {
                    missing[count++] = i;
                } else {
                    result.copy(i, values, i);
                }
            }
            return rows.select(missing, count);
        }
    }
}
