package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A node that evaluates a list of expressions for each input row. */
public record Project(Plan input, List<CompiledExpr> expressions) implements Plan.Unary {
    public Project {
        expressions = List.copyOf(expressions);
    }

    public static Project of(Plan input, List<? extends Expr> expressions) {
        return new Project(input, ExprCompiler.compileAll(expressions));
    }

    @Override
    public List<SqlType> outputTypes() {
        return Lists.map(expressions, expression -> expression.source().type());
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return names.of(expressions);
    }

    @Override
    public String describe(ColumnNames names) {
        return "Project " + names.of(expressions);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new ProjectOperator(input.open(context), expressions, context);
    }

    private static final class ProjectOperator implements Operator {
        private final BatchCursor input;
        private final List<CompiledExpr> expressions;
        private final ExecutionContext context;
        private final ExpressionMemory memory;
        private final int batchRows;

        ProjectOperator(Operator input, List<CompiledExpr> expressions, ExecutionContext context) {
            this.input = new BatchCursor(input);
            this.expressions = expressions;
            this.context = context;
            this.memory = new ExpressionMemory(expressions, context);
            this.batchRows = context.batchRows(expressions);
        }

        @Override
        public @Nullable Batch next() {
            context.cancellation().throwIfCancelled();
            Batch batch = input.next(Math.min(batchRows, memory.maxRows()));
            return batch == null
                    ? null
                    : memory.track(
                            batch.size(),
                            () -> batch.withColumns(CompiledExpr.evaluateAll(expressions, batch, context)));
        }

        @Override
        public long skip(long rows) {
            return Lists.allMatch(expressions, expression -> expression.source() instanceof ColumnRef)
                    ? input.skip(rows)
                    : 0;
        }

        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            if (expressions.get(column).source() instanceof ColumnRef source
                    && Lists.noneMatch(expressions, expression -> Exprs.isVolatile(expression.source()))) {
                input.offerFilter(source.index(), filter);
            }
        }

        @Override
        public @Nullable List<Morsel> split(long rows) {
            return Morsel.above(input.split(rows), (part, worker) -> new ProjectOperator(part, expressions, worker));
        }

        @Override
        public void close() {
            input.close();
            memory.release();
        }
    }
}
