package org.tarndb.planner.exec.setop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Morsel;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.exec.RuntimeFilter.Offer;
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

    /** Opens a plan that was chosen during execution as the only input of a union. */
    public static Operator openOnly(Plan input, ExecutionContext context) {
        UnionAllOperator union = new UnionAllOperator(Collections.emptyIterator(), context);
        union.current = input.open(context);
        union.only = input;
        return union;
    }

    /** An operator that opens each input only after the previous one is exhausted, unless it is split. */
    private static final class UnionAllOperator implements Operator {
        private final Iterator<Plan> inputs;
        private final ExecutionContext context;
        private final long goal;
        private final List<Offer> offers = new ArrayList<>();
        private final List<Operator> splitInputs = new ArrayList<>();
        private @Nullable Plan only;
        private @Nullable Operator current;

        UnionAllOperator(Iterator<Plan> inputs, ExecutionContext context) {
            this.inputs = inputs;
            this.context = context;
            this.goal = context.rowGoal();
        }

        private Operator open(Plan input) {
            Operator rows = input.openFor(goal, context);
            offers.forEach(offer -> rows.offerFilter(offer.column(), offer.filter()));
            return rows;
        }

        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            offers.add(new Offer(column, filter));
            if (current != null) {
                current.offerFilter(column, filter);
            }
        }

        @Override
        public long skip(long rows) {
            return current == null ? 0 : current.skip(rows);
        }

        @Override
        public @Nullable List<Morsel> split(long rows) {
            if (only != null) {
                return current != null && context.canSplitInput(only) ? current.split(rows) : null;
            }
            List<Morsel> morsels = new ArrayList<>();
            inputs.forEachRemaining(input -> morsels.addAll(split(input, rows)));
            return morsels;
        }

        /** An input that cannot be split is left to the statement's thread. */
        private List<Morsel> split(Plan input, long rows) {
            Operator opened = context.canSplitInput(input) ? open(input) : null;
            List<Morsel> parts = null;
            if (opened != null) {
                splitInputs.add(opened);
                parts = opened.split(rows);
            }
            return parts != null
                    ? parts
                    : List.of(leader -> {
                        leader.requireTurn();
                        return opened != null ? opened : open(input);
                    });
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                if (current == null) {
                    if (!inputs.hasNext()) {
                        return null;
                    }
                    current = open(inputs.next());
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
            splitInputs.forEach(Operator::close);
        }
    }
}
