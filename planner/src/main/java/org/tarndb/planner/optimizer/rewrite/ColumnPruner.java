package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.algebra.OpaqueAggregate;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.type.SqlType;

/**
 * A rewrite that removes unused columns, and the joins, windows and sorts that only they need. Calcite's RelFieldTrimmer
 * is not used because it miscounts the columns of semi joins and drops volatile expressions.
 */
public final class ColumnPruner {
    private static final ColumnPruner ALL_ROWS = new ColumnPruner(false);
    private static final ColumnPruner DISTINCT_ROWS = new ColumnPruner(true);

    /** Whether the consumer does not care how often each row occurs. */
    private final boolean ignoresDuplicates;

    private ColumnPruner(boolean ignoresDuplicates) {
        this.ignoresDuplicates = ignoresDuplicates;
    }

    /** A pruned relation and the original fields that it still has, in their original order. */
    private record Pruned(RelNode rel, ImmutableBitSet kept) {}

    /** Prunes the inputs of a relation, leaving its own output columns unchanged. */
    public static RelNode prune(RelNode root) {
        return ALL_ROWS.prune(root, ImmutableBitSet.range(Rels.width(root))).rel;
    }

    private Pruned prune(RelNode rel, ImmutableBitSet used) {
        if (ignoresDuplicates
                && (Rels.isVolatile(rel)
                        || rel instanceof Sort
                        || rel instanceof OperatorRel
                        || rel instanceof Correlate)) {
            return ALL_ROWS.prune(rel, used);
        }
        if (rel instanceof Project project) {
            return project(project, used);
        }
        if (rel instanceof Filter filter) {
            return filter(filter, Rexes.withInputFields(used, filter.getCondition()));
        }
        if (rel instanceof BiRel join && isUnused(join, used)) {
            return prune(join.getLeft(), used);
        }
        if (rel instanceof Join join) {
            return join(join, Rexes.withInputFields(used, join.getCondition()));
        }
        if (rel instanceof Correlate correlate) {
            // The required columns come first, so they keep the indexes by which the right input reads them.
            return join(correlate, used.union(correlate.getRequiredColumns()));
        }
        if (rel instanceof Aggregate aggregate) {
            return aggregate(aggregate, used);
        }
        if (rel instanceof Sort sort) {
            return sort(sort, used);
        }
        if (rel instanceof Union union && union.all) {
            return new Pruned(Rels.mapInputs(union, input -> exactly(input, used)), used);
        }
        if (rel instanceof OperatorRel operator && operator.readColumns() != null) {
            return operator(operator, operator.readColumns(), used);
        }
        return new Pruned(Rels.select(Rels.mapInputs(rel, ColumnPruner::prune), used), used);
    }

    private RelNode exactly(RelNode rel, ImmutableBitSet used) {
        Pruned pruned = prune(rel, used);
        return Rels.select(pruned.rel, Lists.map(used.toList(), Rels.positionsIn(pruned.kept)::applyAsInt));
    }

    /** Returns whether a join only adds unused columns to each left row. */
    private boolean isUnused(BiRel rel, ImmutableBitSet used) {
        if (used.length() > Rels.width(rel.getLeft())) {
            return false;
        }
        boolean keepsRows = rel instanceof Join join
                ? join.getJoinType() == JoinRelType.LEFT && (ignoresDuplicates || ColumnFacts.hasSingleMatches(join))
                : ((Correlate) rel).getJoinType().projectsRight() && Rels.hasOneRow(rel.getRight());
        return keepsRows && !Rels.isVolatile(rel) && Rels.isRepeatable(rel.getRight());
    }

    /** Replaces the unused input columns with NULL, because the operator refers to the others by index. */
    private Pruned operator(OperatorRel operator, ImmutableBitSet read, ImmutableBitSet used) {
        RelNode input = operator.getInput(0);
        int width = Rels.width(input);
        if (Rels.width(operator) > width && used.length() <= width && Rels.isRepeatable(operator)) {
            return prune(input, used);
        }
        ImmutableBitSet needed = used.get(0, width).union(read);
        Pruned pruned = prune(input, needed);
        List<Expr> columns = Rels.columns(input);
        for (int i = 0; i < width; i++) {
            SqlType type = columns.get(i).type();
            columns.set(i, needed.get(i) ? new ColumnRef(pruned.kept.indexOf(i), type, true) : Literal.ofNull(type));
        }
        RelNode rel = operator.copy(operator.getTraitSet(), List.of(Rels.project(pruned.rel, columns)));
        return new Pruned(Rels.select(rel, used), used);
    }

    private Pruned filter(Filter filter, ImmutableBitSet needed) {
        if (filter.getInput() instanceof TableScan && !Rels.isVolatile(filter)) {
            // The filter stays next to the scan, where it can become key bounds.
            return new Pruned(Rels.select(filter, needed), needed);
        }
        Pruned input = prune(filter.getInput(), needed);
        return new Pruned(
                Rels.filter(input.rel, List.of(Rels.remapFields(filter.getCondition(), Rels.positionsIn(input.kept)))),
                input.kept);
    }

    private Pruned project(Project project, ImmutableBitSet used) {
        List<RexNode> all = project.getProjects();
        ImmutableBitSet fields = used;
        if (Rels.isVolatile(project)) {
            for (int field = 0; field < all.size(); field++) {
                fields = Rexes.isVolatile(all.get(field)) ? fields.set(field) : fields;
            }
        }
        List<RexNode> kept = fields.cardinality() == all.size() ? all : Lists.map(fields.toList(), all::get);
        Pruned input = prune(project.getInput(), Rexes.inputFields(kept));
        IntUnaryOperator positions = Rels.positionsIn(input.kept);
        return new Pruned(
                Rels.projectNodes(input.rel, Lists.map(kept, output -> Rels.remapFields(output, positions))), fields);
    }

    private Pruned join(BiRel rel, ImmutableBitSet needed) {
        int leftWidth = Rels.width(rel.getLeft());
        Pruned left = prune(rel.getLeft(), Rels.leftFields(needed, leftWidth));
        boolean testsExistence =
                rel instanceof Join join && !join.getJoinType().projectsRight() && !Rels.isVolatile(join);
        Pruned right =
                (testsExistence ? DISTINCT_ROWS : this).prune(rel.getRight(), Rels.rightFields(needed, leftWidth));
        ImmutableBitSet.Builder kept = left.kept.rebuild();
        for (int field = right.kept.nextSetBit(0); field >= 0; field = right.kept.nextSetBit(field + 1)) {
            kept.set(leftWidth + field);
        }
        ImmutableBitSet both = kept.build();
        RelNode pruned = rel instanceof Join join
                ? Rels.join(
                        left.rel,
                        right.rel,
                        Rels.remapFields(join.getCondition(), Rels.positionsIn(both)),
                        join.getJoinType())
                : rel.copy(rel.getTraitSet(), List.of(left.rel, right.rel));
        return new Pruned(pruned, Rels.width(rel) > leftWidth ? both : left.kept);
    }

    /** Removes unused aggregate calls, and the whole node if each row is a group and no call remains. */
    private Pruned aggregate(Aggregate aggregate, ImmutableBitSet used) {
        int groups = aggregate.getGroupCount();
        List<AggregateCall> calls = new ArrayList<>();
        ImmutableBitSet.Builder needed = aggregate.getGroupSet().rebuild();
        List<org.tarndb.planner.exec.aggregate.AggregateCall> functions = OpaqueAggregate.calls(aggregate);
        boolean distinct = true;
        for (int field = used.nextSetBit(groups); field >= 0; field = used.nextSetBit(field + 1)) {
            calls.add(aggregate.getAggCallList().get(field - groups));
            needed.addAll(calls.get(calls.size() - 1).getArgList());
            org.tarndb.planner.exec.aggregate.AggregateCall call = functions.get(field - groups);
            distinct &= call.distinct()
                    || call.function() == AggregateFunction.MIN
                    || call.function() == AggregateFunction.MAX;
        }
        Pruned input = (distinct ? DISTINCT_ROWS : ALL_ROWS).prune(aggregate.getInput(), needed.build());
        IntUnaryOperator positions = Rels.positionsIn(input.kept);
        UnaryOperator<List<Integer>> remap = fields -> Lists.map(fields, positions::applyAsInt);
        ImmutableBitSet keys =
                ImmutableBitSet.of(remap.apply(aggregate.getGroupSet().toList()));
        if (calls.isEmpty() && groups > 0 && ColumnFacts.isUnique(input.rel, keys) && Rels.isRepeatable(input.rel)) {
            return prune(Rels.select(input.rel, keys.toList()), used);
        }
        RelNode pruned = aggregate.copy(
                aggregate.getTraitSet(),
                input.rel,
                keys,
                null,
                Lists.map(calls, call -> call.withArgList(remap.apply(call.getArgList()))));
        return new Pruned(pruned, used.union(ImmutableBitSet.range(groups)));
    }

    private Pruned sort(Sort sort, ImmutableBitSet used) {
        if (used.isEmpty() && Rels.isRepeatable(sort)) { // The consumer only counts the rows.
            Pruned rows = prune(sort.getInput(), used);
            return sort.offset == null && sort.fetch == null
                    ? rows
                    : new Pruned(new Rels.SortRel(rows.rel, List.of(), sort.offset, sort.fetch), rows.kept);
        }
        List<SortKey> order = Rels.sortKeys(sort);
        ImmutableBitSet needed = used;
        for (SortKey key : order) {
            needed = needed.get(key.column()) ? needed : needed.set(key.column());
        }
        Pruned input = prune(sort.getInput(), needed);

        List<SortKey> keys = Lists.map(
                order, key -> new SortKey(input.kept.indexOf(key.column()), key.descending(), key.nullsFirst()));
        return new Pruned(new Rels.SortRel(input.rel, keys, sort.offset, sort.fetch), input.kept);
    }
}
