package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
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
    public List<Plan> inputs() {
        return List.of();
    }

    @Override
    public List<SqlType> outputTypes() {
        return outputTypes;
    }

    @Override
    public String describe() {
        return "VirtualScan " + name;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new VirtualScanOperator(source.rows(context).iterator(), outputTypes, context);
    }
}
