package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.mapping.Mapping;
import org.apache.calcite.util.mapping.MappingType;
import org.apache.calcite.util.mapping.Mappings;
import org.tarndb.planner.optimizer.predicate.RexFields;

/**
 * A rewrite that removes unused columns. Calcite's RelFieldTrimmer is not used because it miscounts the columns of semi
 * joins. A correlated join keeps all of its left columns, because its variable refers to them by index.
 */
public final class ColumnPruner {
    private ColumnPruner() {}

    /** A pruned relation and the new index of each original field, or -1 if the field was removed. */
    private record PruneResult(RelNode rel, int[] mapping) {
        int newIndex(int field) {
            return mapping[field];
        }
    }

    /** Prunes the inputs of a relation, leaving its own output columns unchanged. */
    public static RelNode prune(RelNode root) {
        return restoreOrder(root, prune(root, allFields(root)));
    }

    private static ImmutableBitSet allFields(RelNode rel) {
        return ImmutableBitSet.range(rel.getRowType().getFieldCount());
    }

    /** Restores the original column order if pruning changed it. */
    private static RelNode restoreOrder(RelNode original, PruneResult pruned) {
        List<RexNode> fields = new ArrayList<>();
        boolean same = pruned.rel.getRowType().getFieldCount() == pruned.mapping.length;
        for (int i = 0; i < pruned.mapping.length; i++) {
            same &= pruned.newIndex(i) == i;
            fields.add(original.getCluster().getRexBuilder().makeInputRef(pruned.rel, pruned.newIndex(i)));
        }
        return same ? pruned.rel : Rels.project(pruned.rel, fields, original);
    }

    private static PruneResult prune(RelNode rel, ImmutableBitSet used) {
        if (rel instanceof Project project) {
            return project(project, used);
        }
        if (rel instanceof Filter filter) {
            return filter(filter, used);
        }
        if (rel instanceof Join join) {
            return join(join, used);
        }
        if (rel instanceof Aggregate aggregate) {
            return aggregate(aggregate, used);
        }
        if (rel instanceof Sort sort) {
            return sort(sort, used);
        }
        return rel instanceof TableScan ? scan(rel, used) : keepAllColumns(rel);
    }

    private static PruneResult identity(RelNode rel) {
        return new PruneResult(rel, allFields(rel).toArray());
    }

    /** Keeps all columns of a node and of its direct inputs, and prunes below them. */
    private static PruneResult keepAllColumns(RelNode rel) {
        List<RelNode> inputs = new ArrayList<>();
        rel.getInputs().forEach(input -> inputs.add(prune(input)));
        return identity(inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs));
    }

    private static int[] compactMapping(int count, ImmutableBitSet used) {
        int[] newIndexes = new int[count];
        Arrays.fill(newIndexes, -1);
        int nextIndex = 0;
        for (int field : used) {
            newIndexes[field] = nextIndex++;
        }
        return newIndexes;
    }

    private static PruneResult scan(RelNode scan, ImmutableBitSet used) {
        if (used.equals(allFields(scan))) {
            return identity(scan);
        }
        List<RexNode> fields = new ArrayList<>();
        used.forEach(field -> fields.add(scan.getCluster().getRexBuilder().makeInputRef(scan, field)));
        RelNode projection = Rels.builder(scan.getCluster())
                .push(scan)
                .project(fields, List.of(), true)
                .build();
        return new PruneResult(projection, compactMapping(scan.getRowType().getFieldCount(), used));
    }

    private static PruneResult project(Project project, ImmutableBitSet used) {
        List<RexNode> kept = new ArrayList<>();
        used.forEach(field -> kept.add(project.getProjects().get(field)));
        PruneResult input = prune(project.getInput(), RexFields.inputFields(kept));
        List<RexNode> remapped = new ArrayList<>();
        kept.forEach(expression -> remapped.add(Rels.remapFields(expression, input::newIndex)));
        RelNode pruned = Rels.builder(project.getCluster())
                .push(input.rel)
                .project(remapped, List.of(), true)
                .build();
        return new PruneResult(pruned, compactMapping(project.getProjects().size(), used));
    }

    private static PruneResult filter(Filter filter, ImmutableBitSet used) {
        ImmutableBitSet needed = used.union(RexFields.inputFields(List.of(filter.getCondition())));
        PruneResult input = prune(filter.getInput(), needed);
        RexNode condition = Rels.remapFields(filter.getCondition(), input::newIndex);
        return new PruneResult(Rels.filter(input.rel, List.of(condition)), input.mapping);
    }

    private static PruneResult join(Join join, ImmutableBitSet used) {
        int leftFields = join.getLeft().getRowType().getFieldCount();
        int rightFields = join.getRight().getRowType().getFieldCount();
        ImmutableBitSet needed = used.union(RexFields.inputFields(List.of(join.getCondition())));
        PruneResult left = prune(join.getLeft(), needed.intersect(ImmutableBitSet.range(leftFields)));
        PruneResult right = prune(
                join.getRight(),
                needed.except(ImmutableBitSet.range(leftFields)).shift(-leftFields));
        int newLeftFields = left.rel.getRowType().getFieldCount();
        int[] newIndexes = Arrays.copyOf(left.mapping, leftFields + rightFields);
        for (int i = 0; i < rightFields; i++) {
            newIndexes[leftFields + i] = right.newIndex(i) < 0 ? -1 : newLeftFields + right.newIndex(i);
        }
        RexNode condition = Rels.remapFields(join.getCondition(), field -> newIndexes[field]);
        RelNode pruned = Rels.join(left.rel, right.rel, condition, join.getJoinType());
        return new PruneResult(pruned, join.getJoinType().projectsRight() ? newIndexes : left.mapping);
    }

    /** Removes unused aggregate calls. Grouping columns are always kept. */
    private static PruneResult aggregate(Aggregate aggregate, ImmutableBitSet used) {
        int groups = aggregate.getGroupCount();
        ImmutableBitSet kept = used.union(ImmutableBitSet.range(groups));
        List<AggregateCall> calls = new ArrayList<>();
        ImmutableBitSet.Builder needed = ImmutableBitSet.builder().addAll(aggregate.getGroupSet());
        for (int field : kept.except(ImmutableBitSet.range(groups))) {
            AggregateCall call = aggregate.getAggCallList().get(field - groups);
            calls.add(call);
            needed.addAll(call.getArgList());
            if (call.filterArg >= 0) {
                needed.set(call.filterArg);
            }
            call.getCollation().getFieldCollations().forEach(key -> needed.set(key.getFieldIndex()));
        }
        int inputFields = aggregate.getInput().getRowType().getFieldCount();
        ImmutableBitSet usedInputs = needed.build();
        PruneResult input = prune(aggregate.getInput(), usedInputs);
        Mapping mapping = Mappings.create(
                MappingType.INVERSE_SURJECTION,
                inputFields,
                input.rel.getRowType().getFieldCount());
        usedInputs.forEach(field -> mapping.set(field, input.newIndex(field)));
        List<AggregateCall> remapped = new ArrayList<>();
        calls.forEach(call -> remapped.add(call.transform(mapping)));
        RelNode pruned = aggregate.copy(
                aggregate.getTraitSet(),
                input.rel,
                Mappings.apply(mapping, aggregate.getGroupSet()),
                List.copyOf(Mappings.apply2(mapping, aggregate.getGroupSets())),
                remapped);
        return new PruneResult(pruned, compactMapping(aggregate.getRowType().getFieldCount(), kept));
    }

    private static PruneResult sort(Sort sort, ImmutableBitSet used) {
        ImmutableBitSet.Builder needed = ImmutableBitSet.builder().addAll(used);
        sort.getCollation().getFieldCollations().forEach(key -> needed.set(key.getFieldIndex()));
        PruneResult input = prune(sort.getInput(), needed.build());
        List<RelFieldCollation> keys = new ArrayList<>();
        for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
            keys.add(key.withFieldIndex(input.newIndex(key.getFieldIndex())));
        }
        return new PruneResult(
                LogicalSort.create(input.rel, RelCollations.of(keys), sort.offset, sort.fetch), input.mapping);
    }
}
