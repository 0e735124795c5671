package org.tarndb.planner.exec.scan;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** A scan of rows that are computed on demand, such as those of a system view. */
public record VirtualScan(String name, List<SqlType> outputTypes, VirtualScan.Source source, double estimatedRows)
        implements Plan {
    /** A supplier of rows. Plans are shared, so implementations must not capture a transaction or session. */
    @FunctionalInterface
    public interface Source {
        /** Returns the rows, with values in the internal representation of the output types. */
        Iterable<@Nullable Object[]> rows(ExecutionContext context);
    }

    public VirtualScan {
        outputTypes = List.copyOf(outputTypes);
    }

    @Override
    public String describe() {
        return "VirtualScan " + name;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Computed computed = context.shared(this, Computed.class, () -> new Computed(source.rows(context)));
        Iterator<@Nullable Object[]> rows = computed.rows.iterator();
        return Operator.of(
                () -> {
                    context.cancellation().throwIfCancelled();
                    BatchBuilder builder = new BatchBuilder(outputTypes);
                    while (rows.hasNext() && !builder.isFull()) {
                        builder.add(rows.next());
                    }
                    return builder.isEmpty() ? null : builder.build();
                },
                () -> {});
    }

    /** The rows of one execution, which a correlated subquery scans many times. */
    private record Computed(Iterable<@Nullable Object[]> rows) {}
}
