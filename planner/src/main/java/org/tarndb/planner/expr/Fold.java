package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

/**
 * The result of a user-defined aggregate, computed from its last state.
 *
 * @param last a row whose only field is the last state, or NULL if the aggregate has had no input
 * @param finish the result for the last state, which is column 0
 */
public record Fold(Expr last, Transition transition, Expr finish) implements CompositeExpr {
    /**
     * The computation of an aggregate's state.
     *
     * @param name the qualified name of the aggregate
     * @param step the next state. Column 0 is the current state, and the others are the arguments.
     * @param strict whether rows with a NULL are skipped, and the first value replaces an initial NULL
     */
    public record Transition(String name, Expr initial, Expr step, boolean strict) {
        /** Returns the type of {@link Fold#last}. */
        public SqlType resultType() {
            return SqlType.row(List.of(new SqlType.Field("state", initial.type())));
        }
    }

    @Override
    public SqlType type() {
        return finish.type();
    }

    @Override
    public List<Expr> children() {
        return List.of(last, transition.initial);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new Fold(
                children.get(0),
                new Transition(transition.name, children.get(1), transition.step, transition.strict),
                finish);
    }

    @Override
    public Volatility volatility() {
        return Stream.of(transition.step, finish).anyMatch(Exprs::isVolatile) ? Volatility.VOLATILE : Volatility.STABLE;
    }

    @Override
    public CompiledExpr compile() {
        CompiledExpr result = ExprCompiler.compile(finish);
        return new RowWiseEvaluator(this, (values, context) -> {
            Object state =
                    values[0] == null ? values[1] : SqlType.elements(values[0]).get(0);
            ColumnVector[] columns = {
                ColumnVector.constant(transition.initial.type().representation(), state, 1)
            };
            return result.evaluate(Batch.of(columns, 1), context).get(0);
        });
    }

    @Override
    public String toString() {
        return "FINISH(" + last + ")";
    }
}
