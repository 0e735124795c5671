package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A searched CASE expression. Each condition and result is evaluated only for the rows that reach it. Results are cast
 * to {@code type}.
 */
public record Case(List<When> branches, Expr otherwise, SqlType type) implements Expr {
    /** A {@code WHEN condition THEN result} branch. */
    public record When(Expr condition, Expr result) {}

    public Case {
        branches = List.copyOf(branches);
    }

    @Override
    public boolean nullable() {
        return otherwise.nullable()
                || branches.stream().anyMatch(branch -> branch.result().nullable());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("CASE");
        for (When branch : branches) {
            text.append(" WHEN ").append(branch.condition).append(" THEN ").append(branch.result);
        }
        return text.append(" ELSE ").append(otherwise).append(" END").toString();
    }

    static final class CaseEvaluator extends CompiledExpr {
        private final List<CompiledExpr> conditions;
        private final List<CompiledExpr> results;
        private final CompiledExpr otherwise;

        CaseEvaluator(Case caseExpr) {
            super(caseExpr);
            this.conditions = caseExpr.branches().stream()
                    .map(branch -> ExprCompiler.compile(branch.condition()))
                    .toList();
            this.results = caseExpr.branches().stream()
                    .map(branch -> ExprCompiler.compileAs(branch.result(), caseExpr.type()))
                    .toList();
            this.otherwise = ExprCompiler.compileAs(caseExpr.otherwise(), caseExpr.type());
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            ColumnVector result = ColumnVector.of(source().type().representation(), input.positions());
            Batch undecided = input;
            for (int branch = 0; branch < conditions.size() && undecided.size() > 0; branch++) {
                int[] selection = new int[undecided.positions()];
                int count = conditions.get(branch).select(undecided, context, selection);
                copy(results.get(branch), undecided.select(selection, count), context, result);
                undecided = without(undecided, selection, count);
            }
            copy(otherwise, undecided, context, result);
            return result;
        }

        private static void copy(CompiledExpr from, Batch rows, EvaluationContext context, ColumnVector to) {
            if (rows.size() == 0) {
                return;
            }
            ColumnVector values = from.evaluate(rows, context);
            for (int row = 0; row < rows.size(); row++) {
                int i = rows.position(row);
                to.copy(i, values, i);
            }
        }

        /** Removes positions, listed in ascending order, from the selection of a batch. */
        private static Batch without(Batch rows, int[] selection, int count) {
            int[] rest = new int[rows.size()];
            int kept = 0;
            int next = 0;
            for (int row = 0; row < rows.size(); row++) {
                int i = rows.position(row);
                if (next < count && selection[next] == i) {
                    next++;
                } else {
                    rest[kept++] = i;
                }
            }
            return rows.select(rest, kept);
        }
    }
}
