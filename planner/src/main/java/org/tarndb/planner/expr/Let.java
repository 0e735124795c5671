package org.tarndb.planner.expr;

import java.util.Arrays;
import java.util.List;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

/**
 * An expression that evaluates a volatile or large operand once per row, so that {@code body} can use it several times.
 */
public record Let(Expr value, Expr body) implements CompositeExpr {
    @Override
    public SqlType type() {
        return body.type();
    }

    @Override
    public List<Expr> children() {
        return List.of(value, body);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new Let(children.get(0), children.get(1));
    }

    @Override
    public CompiledExpr compile() {
        CompiledExpr compiledValue = ExprCompiler.compile(value);
        CompiledExpr compiledBody = ExprCompiler.compile(body);
        return new CompiledExpr(this) {
            @Override
            public ColumnVector evaluate(Batch input, EvaluationContext context) {
                ColumnVector[] columns = Arrays.copyOf(input.columns(), input.columnCount() + 1);
                columns[input.columnCount()] = compiledValue.evaluate(input, context);
                return compiledBody.evaluate(input.withColumns(columns), context);
            }
        };
    }

    @Override
    public String toString() {
        return "LET value = " + value + " IN " + body;
    }

    /** The value of the innermost enclosing {@link Let}. */
    public record Variable(SqlType type) implements CompositeExpr {
        @Override
        public List<Expr> children() {
            return List.of();
        }

        @Override
        public Expr withChildren(List<Expr> children) {
            return this;
        }

        @Override
        public Volatility volatility() {
            return Volatility.VOLATILE;
        }

        @Override
        public CompiledExpr compile() {
            return new CompiledExpr(this) {
                @Override
                public ColumnVector evaluate(Batch input, EvaluationContext context) {
                    return input.column(input.columnCount() - 1);
                }
            };
        }

        @Override
        public String toString() {
            return "value";
        }
    }
}
