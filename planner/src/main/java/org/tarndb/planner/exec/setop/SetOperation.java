package org.tarndb.planner.exec.setop;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A hash-based UNION, INTERSECT or EXCEPT. The inputs must have the same column types and are combined from left to
 * right. NULLs compare as equal.
 *
 * @param all whether to preserve duplicates, as in INTERSECT ALL
 */
public record SetOperation(SetKind kind, boolean all, List<Plan> inputs, double estimatedRows) implements Plan {
    public SetOperation {
        inputs = List.copyOf(inputs);
        if (inputs.size() < 2) {
            throw new IllegalArgumentException("set operation requires at least two inputs");
        }
    }

    @Override
    public List<SqlType> outputTypes() {
        return inputs.get(0).outputTypes();
    }

    @Override
    public String describe() {
        return kind + (all ? " ALL" : "");
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        if (kind == SetKind.UNION && all) {
            return new UnionAll.UnionAllOperator(inputs, context);
        }
        return kind == SetKind.UNION
                ? new DistinctOperator(new UnionAll.UnionAllOperator(inputs, context), outputTypes(), context)
                : new IntersectExceptOperator(this, context);
    }

    /** An operator that removes duplicate rows. */
    private static final class DistinctOperator implements Operator {
        private final Operator input;
        private final KeyTable seen;
        private final ExecutionContext context;

        DistinctOperator(Operator input, List<SqlType> types, ExecutionContext context) {
            this.input = input;
            this.seen = KeyTable.of(KeyTable.comparisonTypes(types), context.memory(), "Distinct");
            this.context = context;
        }

        @Override
        public @Nullable Batch next() {
            Batch batch;
            while ((batch = input.next()) != null) {
                context.cancellation().throwIfCancelled();
                Batch newRows = seen.addAll(batch);
                if (newRows.size() > 0) {
                    return newRows;
                }
            }
            return null;
        }

        @Override
        public void close() {
            input.close();
            seen.close();
        }
    }

    /** The operator for INTERSECT and EXCEPT. It filters the first input using row counts from the other inputs. */
    private static final class IntersectExceptOperator implements Operator {
        private final boolean intersect;
        private final boolean all;
        private final List<Plan> others;
        private final Operator first;
        private final KeyTable keys;
        private final ExecutionContext context;
        /** For each key number, how many more copies INTERSECT may emit or EXCEPT must drop. */
        private int[] counts = new int[16];
        /** The rows emitted so far, for duplicate elimination. */
        private final KeyTable emitted;

        private boolean counted;

        IntersectExceptOperator(SetOperation operation, ExecutionContext context) {
            this.intersect = operation.kind() == SetKind.INTERSECT;
            this.all = operation.all();
            this.others = operation.inputs().subList(1, operation.inputs().size());
            this.context = context;
            String name = operation.kind().name();
            this.keys = KeyTable.of(KeyTable.comparisonTypes(operation.outputTypes()), context.memory(), name);
            this.emitted = KeyTable.of(KeyTable.comparisonTypes(operation.outputTypes()), context.memory(), name);
            this.first = operation.inputs().get(0).open(context);
        }

        @Override
        public @Nullable Batch next() {
            if (!counted) {
                counted = true;
                countOthers();
            }
            Batch batch;
            while ((batch = first.next()) != null) {
                context.cancellation().throwIfCancelled();
                int[] selection = new int[batch.size()];
                int count = 0;
                for (int row = 0; row < batch.size(); row++) {
                    if (accept(batch.columns(), batch.position(row))) {
                        selection[count++] = batch.position(row);
                    }
                }
                if (count > 0) {
                    return batch.select(selection, count);
                }
            }
            return null;
        }

        private boolean accept(ColumnVector[] columns, int position) {
            int key = keys.find(columns, position);
            boolean inOthers = key >= 0 && this.counts[key] > 0;
            if (!all) {
                int previousSize = emitted.size();
                return inOthers == intersect && emitted.add(columns, position) == previousSize;
            }
            if (inOthers) {
                this.counts[key]--;
            }
            return inOthers == intersect;
        }

        private void countOthers() {
            for (int i = 0; i < others.size(); i++) {
                int[] before = i > 0 && intersect ? counts.clone() : null;
                if (before != null) {
                    Arrays.fill(counts, 0);
                }
                count(others.get(i));
                for (int key = 0; before != null && key < counts.length; key++) {
                    counts[key] = Math.min(counts[key], key < before.length ? before[key] : 0);
                }
            }
        }

        private void count(Plan plan) {
            try (Operator input = plan.open(context)) {
                Batch batch;
                while ((batch = input.next()) != null) {
                    context.cancellation().throwIfCancelled();
                    for (int row = 0; row < batch.size(); row++) {
                        int key = keys.add(batch.columns(), batch.position(row));
                        if (key >= counts.length) {
                            counts = Arrays.copyOf(counts, counts.length * 2);
                        }
                        counts[key]++;
                    }
                }
            }
        }

        @Override
        public void close() {
            first.close();
            keys.close();
            emitted.close();
        }
    }
}
