package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage.PendingRows;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.SetReturningFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/**
 * A node that streams the rows of set-returning functions. Several calls advance together, and the shorter results are
 * padded with NULL.
 *
 * @param arguments the compiled arguments of each call
 * @param ordinality whether to append a column that numbers the rows from 1
 * @param inSelectList whether the calls are in a select list, where even a volatile SQL function yields row by row
 * @param labels the names of the output columns for EXPLAIN, or none to use those that the functions declare
 */
public record FunctionScan(
        List<ResolvedCall> functions,
        List<List<CompiledExpr>> arguments,
        boolean ordinality,
        boolean inSelectList,
        List<String> labels)
        implements Plan {
    private static final int DEFAULT_ROWS = 100;

    /** Batches start small, because a lateral call runs once per outer row and often returns few rows. */
    private static final int FIRST_BATCH_ROWS = 16;

    /** A call whose arguments do not refer to input columns. */
    public record SetCall(ResolvedCall function, List<Expr> arguments) {}

    public static FunctionScan of(List<SetCall> calls, boolean ordinality, boolean inSelectList, List<String> labels) {
        return new FunctionScan(
                calls.stream().map(SetCall::function).toList(),
                calls.stream()
                        .map(call -> ExprCompiler.compileAll(
                                Call.of(call.function(), call.arguments()).arguments()))
                        .toList(),
                ordinality,
                inSelectList,
                labels);
    }

    @Override
    public List<SqlType> outputTypes() {
        List<SqlType> types = new ArrayList<>();
        functions.forEach(function -> function.columns().forEach(column -> types.add(column.type())));
        if (ordinality) {
            types.add(SqlType.BIGINT);
        }
        return types;
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        if (!labels.isEmpty()) {
            return labels;
        }
        List<String> output = new ArrayList<>();
        for (ResolvedCall function : functions) {
            function.columns()
                    .forEach(column -> output.add(
                            column.name().isEmpty() ? function.definition().sqlName() : column.name()));
        }
        return ordinality ? Lists.concat(output, List.of("ordinality")) : output;
    }

    @Override
    public String describe(ColumnNames names) {
        return IntStream.range(0, functions.size())
                .mapToObj(i -> functions.get(i).definition().sqlName() + names.of(arguments.get(i)))
                .collect(Collectors.joining(", ", "FunctionScan ", ordinality ? " with ordinality" : ""));
    }

    @Override
    public double estimatedRows() {
        double[] constants = arguments.get(0).stream()
                .mapToDouble(argument ->
                        argument.source() instanceof Literal literal && literal.value() instanceof Number number
                                ? number.doubleValue()
                                : Double.NaN)
                .toArray();
        Routine routine = functions.get(0).definition().routine();
        if (routine != null) {
            return Math.max(
                    1, Double.parseDouble(routine.definition().attributes().rows()));
        }
        boolean series = functions.get(0).definition().sqlName().equals("generate_series");
        double rows = series ? (constants[1] - constants[0]) / constants[2] + 1 : Double.NaN;
        return Double.isFinite(rows) ? Math.max(1, rows) : DEFAULT_ROWS;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        List<Iterator<@Nullable Object[]>> results = new ArrayList<>();
        for (int i = 0; i < functions.size(); i++) {
            results.add(invoke(functions.get(i), arguments.get(i), context));
        }
        return new FunctionScanOperator(this, results, context);
    }

    private Iterator<@Nullable Object[]> invoke(
            ResolvedCall function, List<CompiledExpr> expressions, ExecutionContext context) {
        List<SqlType> types = expressions.stream()
                .map(expression -> expression.source().type())
                .toList();
        Arguments values = new Arguments(types, function.resultType(), context);
        FunctionDefinition definition = function.definition();
        boolean skipped = false;
        for (int i = 0; i < values.count(); i++) {
            values.set(i, expressions.get(i).value(context));
            skipped |= values.isNull(i) && definition.nullPolicy().isStrict();
        }
        if (definition.kind() == FunctionDefinition.Kind.SCALAR) {
            Object value = skipped
                    ? null
                    : definition.implementation(ScalarFunction.class).apply(values);
            return Collections.singletonList(new @Nullable Object[] {value}).iterator();
        }
        if (skipped) {
            return Collections.emptyIterator();
        }
        Routine routine = definition.routine();
        return routine == null
                ? definition.implementation(SetReturningFunction.class).apply(values)
                : new StoredRows(routine, values, isOnDemand(routine, context), context);
    }

    /** Returns whether a function must skip the rows that are not read. In FROM, PostgreSQL would inline such a function. */
    private boolean isOnDemand(Routine routine, ExecutionContext context) {
        boolean mayStop = context.isOnDemand() || context.rowGoal() < Long.MAX_VALUE;
        return inSelectList ? mayStop || !routine.isReadOnly() : mayStop && !ordinality && routine.isInlinableSet();
    }

    /** The result of a stored function. */
    private static final class StoredRows implements Iterator<@Nullable Object[]> {
        private final RowSpool spool;
        private @Nullable PendingRows pending;
        private long row;

        StoredRows(Routine routine, Arguments arguments, boolean onDemand, ExecutionContext context) {
            RowSpool rows = new RowSpool(List.of(routine.result().type()), context.memory());
            this.spool = rows;
            Consumer<@Nullable Object> add = value -> rows.add(new @Nullable Object[] {value});
            try {
                if (onDemand) {
                    pending = context.statements().open(routine, arguments.toArray(), add);
                } else {
                    context.statements().call(routine, arguments.toArray(), add);
                }
            } catch (RuntimeException e) {
                rows.close();
                throw e;
            }
            if (pending != null) {
                context.setOrderSensitive();
            }
        }

        @Override
        public boolean hasNext() {
            if (pending != null && row == spool.size()) {
                spool.clear();
                row = 0;
                return pending.advance();
            }
            return row < spool.size();
        }

        void close() {
            spool.close();
            if (pending != null) {
                pending.close().run();
            }
        }

        @Override
        public @Nullable Object[] next() {
            RowSpool.Page page = spool.page(row);
            return new @Nullable Object[] {page.rows().column(0).get(page.position(row++))};
        }
    }

    private static final class FunctionScanOperator implements Operator {
        private final FunctionScan plan;
        private final List<Iterator<@Nullable Object[]>> results;
        private final ExecutionContext context;
        private final boolean rowByRow;
        private long rowCount;

        FunctionScanOperator(FunctionScan plan, List<Iterator<@Nullable Object[]>> results, ExecutionContext context) {
            this.plan = plan;
            this.results = results;
            this.rowByRow =
                    results.stream().anyMatch(rows -> rows instanceof StoredRows stored && stored.pending != null);
            this.context = context;
        }

        @Override
        public @Nullable Batch next() {
            context.cancellation().throwIfCancelled();
            if (!hasNext()) {
                return null;
            }
            BatchBuilder batch = new BatchBuilder(plan.outputTypes());
            long maxRows = rowByRow ? 1 : FIRST_BATCH_ROWS + rowCount;
            while (batch.size() < maxRows && !batch.isFull() && hasNext()) {
                addRow(batch);
            }
            return batch.build();
        }

        private boolean hasNext() {
            for (Iterator<?> result : results) {
                if (result.hasNext()) {
                    return true;
                }
            }
            return false;
        }

        private void addRow(BatchBuilder batch) {
            int column = 0;
            for (int i = 0; i < results.size(); i++) {
                @Nullable
                Object[] row = results.get(i).hasNext()
                        ? results.get(i).next()
                        : new @Nullable Object[plan.functions.get(i).columns().size()];
                for (Object value : row) {
                    batch.set(column++, value);
                }
            }
            rowCount++;
            if (plan.ordinality) {
                batch.set(column, rowCount);
            }
            batch.endRow();
        }

        @Override
        public void close() {
            for (Iterator<?> result : results) {
                if (result instanceof StoredRows stored) {
                    stored.close();
                }
            }
            results.clear();
        }
    }
}
