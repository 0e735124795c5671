package org.tarndb.planner.expr;

import org.tarndb.storage.catalog.Volatility;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * The result of a user-defined aggregate, computed from the array of its input rows.
 *
 * @param rows the input rows, or NULL if there are none
 * @param step the next state. Column 0 is the current state, and the others are the fields of a row.
 * @param strict whether rows with a NULL are skipped, and the first value replaces an initial NULL
 * @param finish the result for the last state, which is column 0
 */
public record Fold(Expr rows, Expr initial, Expr step, boolean strict, Expr finish) implements CompositeExpr {
    @Override
    public SqlType type() {
        return finish.type();
    }

    @Override
    public List<Expr> children() {
        return List.of(rows, initial);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new Fold(children.get(0), children.get(1), step, strict, finish);
    }

    @Override
    public Volatility volatility() {
        return Stream.of(step, finish).anyMatch(Exprs::isVolatile) ? Volatility.VOLATILE : Volatility.STABLE;
    }

    @Override
    public CompiledExpr compile() {
        CompiledExpr next = ExprCompiler.compile(step);
        CompiledExpr result = ExprCompiler.compile(finish);
        return new RowWiseEvaluator(this, (values, context) -> {
            Object state = values[1];
            boolean awaitsValue = strict && state == null;
            for (Object row : values[0] == null ? List.of() : SqlType.elements(values[0])) {
                context.cancellation().throwIfCancelled();
                List<@Nullable Object> fields = SqlType.elements(Objects.requireNonNull(row));
                if (!strict || fields.stream().allMatch(Objects::nonNull)) {
                    state = awaitsValue ? fields.get(0) : evaluate(next, state, fields, context);
                    awaitsValue = false;
                }
            }
            return evaluate(result, state, List.of(), context);
        });
    }

    private @Nullable Object evaluate(
            CompiledExpr expr, @Nullable Object state, List<@Nullable Object> fields, EvaluationContext context) {
        ColumnVector[] columns = new ColumnVector[1 + fields.size()];
        columns[0] = ColumnVector.constant(initial.type().representation(), state, 1);
        for (int i = 0; i < fields.size(); i++) {
            SqlType type = rows.type().element().fields().get(i).type();
            columns[1 + i] = ColumnVector.constant(type.representation(), fields.get(i), 1);
        }
        return expr.evaluate(Batch.of(columns, 1), context).get(0);
    }

    @Override
    public String toString() {
        return "FOLD(" + rows + ", " + step + ")";
    }
}
