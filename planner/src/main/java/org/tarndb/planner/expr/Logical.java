package org.tarndb.planner.expr;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** AND or OR with three-valued logic. Each operand is evaluated only for rows whose result is still undecided. */
public record Logical(Kind kind, List<Expr> operands) implements Expr {
    /** The logical operator. */
    public enum Kind {
        AND,
        OR
    }

    /** Creates the expression, merging operands that have the same operator. */
    public Logical {
        if (Lists.anyMatch(operands, Logical.class::isInstance)) {
            List<Expr> merged = new ArrayList<>(operands.size());
            for (Expr operand : operands) {
                if (operand instanceof Logical inner && inner.kind == kind) {
                    merged.addAll(inner.operands);
                } else {
                    merged.add(operand);
                }
            }
            operands = merged;
        }
        operands = List.copyOf(operands);
    }

    /** Returns the conjunction of the operands, or TRUE if there are none. */
    public static Expr and(List<? extends Expr> operands) {
        return operands.isEmpty()
                ? Literal.TRUE
                : operands.size() == 1 ? operands.get(0) : new Logical(Kind.AND, List.copyOf(operands));
    }

    /** Returns the disjunction of the operands, or FALSE if there are none. */
    public static Expr or(List<? extends Expr> operands) {
        return operands.isEmpty()
                ? Literal.FALSE
                : operands.size() == 1 ? operands.get(0) : new Logical(Kind.OR, List.copyOf(operands));
    }

    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public boolean nullable() {
        return Lists.anyMatch(operands, Expr::nullable);
    }

    /** Returns the same value in every JVM, unlike an enum's hash code. */
    @Override
    public int hashCode() {
        return operands.hashCode();
    }

    @Override
    public String toString() {
        return operands.stream().map(Expr::toString).collect(Collectors.joining(" " + kind + " ", "(", ")"));
    }

    static final class LogicalEvaluator extends CompiledExpr {
        private final List<CompiledExpr> operands;
        /** The value that short-circuits evaluation: FALSE for AND, TRUE for OR. */
        private final boolean shortCircuitValue;

        LogicalEvaluator(Logical logical) {
            super(logical);
            this.operands = ExprCompiler.compileAll(logical.operands());
            this.shortCircuitValue = logical.kind() == Logical.Kind.OR;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            BooleanVector result = new BooleanVector(input.positions());
            boolean[] values = result.values();
            boolean[] unknown = new boolean[input.positions()];
            Batch undecided = input;
            for (CompiledExpr operand : operands) {
                ColumnVector truth = operand.evaluate(undecided, context);
                int[] stillUndecided = new int[undecided.size()];
                int count = 0;
                for (int row = 0; row < undecided.size(); row++) {
                    int i = undecided.position(row);
                    boolean isNull = truth.isNull(i);
                    unknown[i] |= isNull;
                    if (!isNull && ((BooleanVector) truth).values()[i] == shortCircuitValue) {
                        values[i] = shortCircuitValue;
                    } else {
                        stillUndecided[count++] = i;
                    }
                }
                undecided = undecided.select(stillUndecided, count);
                if (count == 0) {
                    return result;
                }
            }
            for (int row = 0; row < undecided.size(); row++) {
                int i = undecided.position(row);
                values[i] = !shortCircuitValue;
                if (unknown[i]) {
                    result.setNull(i);
                }
            }
            return result;
        }

        @Override
        public int select(Batch input, EvaluationContext context, int[] selection) {
            if (shortCircuitValue) {
                return super.select(input, context, selection);
            }
            Batch remaining = input;
            for (CompiledExpr operand : operands) {
                int[] next = new int[remaining.positions()];
                int count = operand.select(remaining, context, next);
                remaining = remaining.select(next, count);
                if (count == 0) {
                    return 0;
                }
            }
            for (int row = 0; row < remaining.size(); row++) {
                selection[row] = remaining.position(row);
            }
            return remaining.size();
        }

        @Override
        public List<CompiledExpr> conjuncts() {
            return shortCircuitValue ? super.conjuncts() : operands;
        }
    }
}
