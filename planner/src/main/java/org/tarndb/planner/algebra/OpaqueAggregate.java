package org.tarndb.planner.algebra;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.Optionality;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Lists;

/** An aggregate call as a Calcite function. Its operands are the arguments, the sort keys and the filter, in that order. */
public final class OpaqueAggregate extends SqlAggFunction {
    private final AggregateCall template;

    private OpaqueAggregate(AggregateCall template) {
        super(
                template.function().name(),
                null,
                SqlKind.OTHER_FUNCTION,
                binding -> TypeMapping.toCalcite(template.type()),
                null,
                null,
                SqlFunctionCategory.USER_DEFINED_FUNCTION,
                false,
                false,
                Optionality.FORBIDDEN);
        this.template = template;
    }

    public static org.apache.calcite.rel.core.AggregateCall toCalcite(AggregateCall call) {
        List<Integer> operands = new ArrayList<>(call.arguments());
        for (SortKey key : call.order()) {
            operands.add(key.column());
        }
        if (call.filter() != AggregateCall.NO_FILTER) {
            operands.add(call.filter());
        }
        return org.apache.calcite.rel.core.AggregateCall.create(
                new OpaqueAggregate(call),
                false,
                false,
                false,
                List.of(),
                operands,
                -1,
                null,
                RelCollations.EMPTY,
                TypeMapping.toCalcite(call.type()),
                null);
    }

    /** Returns the calls of an aggregation, with their current input columns. */
    public static List<AggregateCall> calls(org.apache.calcite.rel.core.Aggregate aggregate) {
        return Lists.map(
                aggregate.getAggCallList(),
                call -> ((OpaqueAggregate) call.getAggregation()).withOperands(call.getArgList()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    private AggregateCall withOperands(List<Integer> operands) {
        int arguments = template.arguments().size();
        List<SortKey> order = new ArrayList<>();
        for (SortKey key : template.order()) {
            order.add(new SortKey(operands.get(arguments + order.size()), key.descending(), key.nullsFirst()));
        }
        int filter = template.filter() == AggregateCall.NO_FILTER
                ? AggregateCall.NO_FILTER
                : operands.get(operands.size() - 1);
        return new AggregateCall(
                template.function(),
                operands.subList(0, arguments),
                template.distinct(),
                filter,
                order,
                template.type(),
                template.transition());
    }
}
