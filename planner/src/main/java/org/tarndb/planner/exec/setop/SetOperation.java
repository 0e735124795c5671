package org.tarndb.planner.exec.setop;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.Deduplicator;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/**
 * A hash-based UNION, INTERSECT or EXCEPT. The inputs must have the same column types and are combined from left to
 * right. NULLs compare as equal. UNION returns rows as it reads them, and with one input it only removes duplicates.
 *
 * @param all whether to preserve duplicates, as in INTERSECT ALL
 */
public record SetOperation(SetKind kind, boolean all, List<Plan> inputs, double estimatedRows) implements Plan {
    public SetOperation {
        inputs = List.copyOf(inputs);
        if (inputs.size() < (kind == SetKind.UNION ? 1 : 2)) {
            throw new IllegalArgumentException("set operation requires at least two inputs");
        }
    }

    @Override
    public List<SqlType> outputTypes() {
        return inputs.get(0).outputTypes();
    }

    @Override
    public String describe(ColumnNames names) {
        return inputs.size() == 1 ? "Distinct" : kind + (all ? " ALL" : "");
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        if (kind != SetKind.UNION) {
            BatchCursor counted = new BatchCursor(countByInput().open(context));
            return new IntersectExceptOperator(this, counted, context);
        }
        Operator rows = UnionAll.concatenate(inputs.iterator(), context);
        if (all) {
            return rows;
        }
        Deduplicator distinct = new Deduplicator(
                outputTypes(), IntStream.range(0, outputTypes().size()).toArray(), context);
        BatchCursor immediate = new BatchCursor(rows.map(distinct::filter));
        return Operator.of(() -> immediate.hasRow() ? immediate.next() : distinct.nextDeferred(), () -> {
            rows.close();
            distinct.close();
        });
    }
    /** Returns a plan for each distinct row followed by its number of occurrences in each input. */
    private Plan countByInput() {
        int width = outputTypes().size();
        List<Plan> marked = new ArrayList<>();
        List<AggregateCall> counts = new ArrayList<>();
        for (int input = 0; input < inputs.size(); input++) {
            List<Expr> columns = new ArrayList<>(Exprs.columns(outputTypes(), 0));
            columns.addAll(Collections.nCopies(inputs.size(), Literal.ofNull(SqlType.BOOLEAN)));
            columns.set(width + input, Literal.TRUE);
            marked.add(Project.of(inputs.get(input), columns));
            counts.add(AggregateCall.of(AggregateFunction.COUNT, SqlType.BIGINT, width + input));
        }
        return Aggregate.of(new UnionAll(marked), Lists.range(width), counts, estimatedRows);
    }
    /** An operator that emits each distinct row as often as its counts require. */
    private static final class IntersectExceptOperator implements Operator {
        private final SetOperation plan;
        private final BatchCursor counted;
        private final ExecutionContext context;
        private final BatchBuilder output;
        private long emitted;

        IntersectExceptOperator(SetOperation plan, BatchCursor counted, ExecutionContext context) {
            this.plan = plan;
            this.counted = counted;
            this.context = context;
            this.output = new BatchBuilder(plan.outputTypes());
        }

        @Override
        public @Nullable Batch next() {
            context.cancellation().throwIfCancelled();
            while (!output.isFull() && counted.hasRow()) {
                if (emitted++ < copies()) {
                    output.add(Arrays.copyOf(counted.batch().columns(), output.columns().length), counted.position());
                } else {
                    counted.advance();
                    emitted = 0;
                }
            }
            return output.buildOrNull();
        }

        private long copies() {
            long copies = plan.all ? count(0) : Math.min(1, count(0));
            for (int input = 1; input < plan.inputs.size(); input++) {
                copies = plan.kind == SetKind.INTERSECT ? Math.min(copies, count(input)) : copies - count(input);
            }
            return copies;
        }

        private long count(int input) {
            return ((LongVector) counted.batch().column(output.columns().length + input)).values()[counted.position()];
        }

        @Override
        public void close() {
            counted.close();
        }
    }
}
