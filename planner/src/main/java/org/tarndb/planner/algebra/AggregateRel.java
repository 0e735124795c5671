package org.tarndb.planner.algebra;

import com.google.common.collect.ImmutableList;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;

/**
 * An aggregation with one grouping set. It is the only kind of aggregation in a tree. Its calls stay in Tarn's form,
 * because no Calcite rule reads them, so callers must use {@link #calls} instead of {@link #getAggCallList}.
 */
public final class AggregateRel extends Aggregate {
    private final List<AggregateCall> calls;

    public AggregateRel(RelNode input, ImmutableBitSet keys, List<AggregateCall> calls) {
        super(input.getCluster(), input.getTraitSet(), ImmutableList.of(), input, keys, null, ImmutableList.of());
        this.calls = List.copyOf(calls);
    }

    /** Returns the calls of an aggregation. */
    public static List<AggregateCall> calls(Aggregate aggregate) {
        return ((AggregateRel) aggregate).calls;
    }

    @Override
    public List<org.apache.calcite.rel.core.AggregateCall> getAggCallList() {
        throw new UnsupportedOperationException("the calls have no Calcite form");
    }

    @Override
    public Aggregate copy(
            RelTraitSet traits,
            RelNode input,
            ImmutableBitSet keys,
            @Nullable List<ImmutableBitSet> sets,
            List<org.apache.calcite.rel.core.AggregateCall> none) {
        return new AggregateRel(input, keys, calls);
    }

    @Override
    protected RelDataType deriveRowType() {
        return TypeMapping.rowType(groupSet.cardinality() + calls.size(), () -> {
            List<RelDataTypeField> row = input.getRowType().getFieldList();
            return Lists.concat(
                    Lists.map(groupSet.toList(), key -> row.get(key).getType()),
                    Lists.map(calls, call -> TypeMapping.toCalcite(call.type())));
        });
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return writer.input("input", input).item("group", groupSet).item("calls", calls);
    }
}
