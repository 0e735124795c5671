package org.tarndb.planner.exec.setop;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;

/** A node that concatenates its inputs, which must have the same column types. */
public record UnionAll(List<Plan> inputs) implements Plan.Union {
    public UnionAll {
        inputs = List.copyOf(inputs);
        if (inputs.isEmpty()) {
            throw new IllegalArgumentException("UNION ALL requires at least one input");
        }
    }

    @Override
    public String describe(ColumnNames names) {
        return "UnionAll";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return concatenate(inputs.iterator(), context);
    }

    /** Returns the rows of some plans, each of which is requested only when it is needed. */
    public static Operator concatenate(Iterator<Plan> inputs, ExecutionContext context) {
        return new UnionAllOperator(inputs, context);
    }

    /** An operator that opens each input only after the previous one is exhausted. */
    private static final class UnionAllOperator implements Operator {
        private final Iterator<Plan> inputs;
        private final ExecutionContext context;
        private @Nullable Operator current;

        UnionAllOperator(Iterator<Plan> inputs, ExecutionContext context) {
            this.inputs = inputs;
            this.context = context;
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                if (current == null) {
                    if (!inputs.hasNext()) {
                        return null;
                    }
                    current = inputs.next().open(context);
                }
                Batch batch = current.next();
                if (batch != null) {
                    return batch;
                }
                close();
            }
        }

        @Override
        public void close() {
            if (current != null) {
                current.close();
                current = null;
            }
        }
    }
}
