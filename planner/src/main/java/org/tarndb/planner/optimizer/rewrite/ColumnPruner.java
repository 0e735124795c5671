package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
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

    /** Prunes the inputs of a relation, leaving its own output columns unchanged. */
    public static RelNode prune(RelNode root) {
        BitSet all = new BitSet();
        all.set(0, Rels.width(root));
        return ALL_ROWS.prune(root, all);
    }

    /**
     * Returns a relation that has only some of the original fields, in their original order.
     *
     * @param fields the fields that the consumer uses, to which this method adds any others that remain
     */
    private RelNode prune(RelNode rel, BitSet fields) {
        if (ignoresDuplicates
                && (Rels.isVolatile(rel)
                        || rel instanceof Sort
                        || rel instanceof OperatorRel
                        || rel instanceof Correlate)) {
            return ALL_ROWS.prune(rel, fields);
        }
        if (rel instanceof Project project) {
            return project(project, fields);
        }
        if (rel instanceof Filter filter) {
            return filter(filter, fields);
        }
        if (rel instanceof BiRel join) {
            return fields.length() <= Rels.width(join.getLeft()) && keepsLeftRows(join)
                    ? prune(join.getLeft(), fields)
                    : join(join, fields);
        }
        if (rel instanceof Sort sort) {
            return sort(sort, fields);
        }
        return rel instanceof TableScan ? select(rel, fields) : other(rel, fields);
    }

    private RelNode other(RelNode rel, BitSet fields) {
        if (rel instanceof Aggregate aggregate) {
            return aggregate(aggregate, fields);
        }
        if (rel instanceof Union union && union.all) {
            return Rels.mapInputs(union, input -> exactly(input, fields));
        }
        if (rel instanceof OperatorRel operator && operator.readColumns() != null) {
            return operator(operator, operator.readColumns(), fields);
        }
        return select(Rels.mapInputs(rel, ColumnPruner::prune), fields);
    }

    /** Projects some fields in their original order. */
    private static RelNode select(RelNode rel, BitSet fields) {
        RexNode[] nodes = new RexNode[fields.cardinality()];
        if (nodes.length == Rels.width(rel)) {
            return rel;
        }
        List<RelDataTypeField> row = rel.getRowType().getFieldList();
        for (int i = 0, field = -1; i < nodes.length; i++) {
            field = fields.nextSetBit(field + 1);
            nodes[i] = Rexes.reference(field, row.get(field).getType());
        }
        return Rels.newProject(rel, ImmutableList.copyOf(nodes));
    }

    /** Returns the function from each of some fields to its position among them. */
    private static IntUnaryOperator positionsIn(BitSet fields) {
        long[] words = fields.toLongArray();
        return field -> {
            int position = Long.bitCount(words[field / Long.SIZE] & ((1L << field) - 1));
            for (int i = 0; i < field / Long.SIZE; i++) {
                position += Long.bitCount(words[i]);
            }
            return position;
        };
    }

    private RelNode exactly(RelNode rel, BitSet used) {
        BitSet kept = (BitSet) used.clone();
        RelNode pruned = prune(rel, kept);
        return Rels.select(pruned, Lists.map(Lists.of(used), positionsIn(kept)::applyAsInt));
    }

    /** Returns whether a join only adds columns to each left row. */
    private boolean keepsLeftRows(BiRel rel) {
        boolean keepsRows = rel instanceof Join join
                ? join.getJoinType() == JoinRelType.LEFT && (ignoresDuplicates || ColumnFacts.hasSingleMatches(join))
                : ((Correlate) rel).getJoinType().projectsRight() && Rels.hasOneRow(rel.getRight());
        return keepsRows && !Rels.isVolatile(rel) && Rels.isRepeatable(rel.getRight());
    }

    /** Replaces the unused input columns with NULL, because the operator refers to the others by index. */
    private RelNode operator(OperatorRel operator, ImmutableBitSet read, BitSet fields) {
        RelNode input = operator.getInput(0);
        int width = Rels.width(input);
        if (Rels.width(operator) > width && fields.length() <= width && Rels.isRepeatable(operator)) {
            return prune(input, fields);
        }
        BitSet kept = fields.get(0, width);
        read.forEachInt(kept::set);
        RelNode pruned = prune(input, kept);
        IntUnaryOperator positions = positionsIn(kept);
        List<Expr> columns = Rels.columns(input);
        for (int i = 0; i < width; i++) {
            SqlType type = columns.get(i).type();
            columns.set(
                    i,
                    fields.get(i) || read.get(i)
                            ? new ColumnRef(positions.applyAsInt(i), type, true)
                            : Literal.ofNull(type));
        }
        return select(operator.copy(operator.getTraitSet(), List.of(Rels.project(pruned, columns))), fields);
    }

    /** Returns whether a relation is a scan, with at most one filter that is not volatile. */
    private static boolean isFilteredScan(RelNode rel) {
        return (rel instanceof Filter filter && !Rels.isVolatile(filter) ? filter.getInput() : rel)
                instanceof TableScan;
    }

    private RelNode filter(Filter filter, BitSet fields) {
        Rexes.addFields(Rexes.conjuncts(filter.getCondition()), fields);
        if (isFilteredScan(filter)) {
            // The filter stays next to the scan, where it can become key bounds.
            return select(filter, fields);
        }
        RelNode input = prune(filter.getInput(), fields);
        return Rels.filter(input, List.of(Rels.remapFields(filter.getCondition(), positionsIn(fields))));
    }

    private RelNode project(Project project, BitSet fields) {
        List<RexNode> all = project.getProjects();
        for (int field = 0; Rels.isVolatile(project) && field < all.size(); field++) {
            fields.set(field, fields.get(field) || Rexes.isVolatile(all.get(field)));
        }
        List<RexNode> kept = fields.cardinality() == all.size() ? all : Lists.map(Lists.of(fields), all::get);
        if (isFilteredScan(project.getInput())) {
            return Rels.projectNodes(project.getInput(), kept); // The projection itself limits the columns of the scan.
        }
        BitSet read = Rexes.fieldsOf(kept);
        RelNode input = prune(project.getInput(), read);
        IntUnaryOperator positions = positionsIn(read);
        return Rels.projectNodes(input, Lists.map(kept, output -> Rels.remapFields(output, positions)));
    }

    private RelNode join(BiRel rel, BitSet fields) {
        if (rel instanceof Join join) {
            Rexes.addFields(Rexes.conjuncts(join.getCondition()), fields);
        } else {
            // The required columns come first, so they keep the indexes by which the right input reads them.
            ((Correlate) rel).getRequiredColumns().forEachInt(fields::set);
        }
        int leftWidth = Rels.width(rel.getLeft());
        BitSet rightFields = new BitSet();
        for (int field = fields.nextSetBit(leftWidth); field >= 0; field = fields.nextSetBit(field + 1)) {
            rightFields.set(field - leftWidth);
            fields.clear(field);
        }
        RelNode left = prune(rel.getLeft(), fields);
        boolean testsExistence =
                rel instanceof Join join && !join.getJoinType().projectsRight() && !Rels.isVolatile(join);
        RelNode right = (testsExistence ? DISTINCT_ROWS : this).prune(rel.getRight(), rightFields);
        BitSet both = Rels.width(rel) > leftWidth ? fields : (BitSet) fields.clone();
        for (int field = rightFields.nextSetBit(0); field >= 0; field = rightFields.nextSetBit(field + 1)) {
            both.set(leftWidth + field);
        }
        return rel instanceof Join join
                ? Rels.join(left, right, Rels.remapFields(join.getCondition(), positionsIn(both)), join.getJoinType())
                : rel.copy(rel.getTraitSet(), List.of(left, right));
    }

    /** Removes unused aggregate calls, and the whole node if each row is a group and no call remains. */
    private RelNode aggregate(Aggregate aggregate, BitSet fields) {
        int groups = aggregate.getGroupCount();
        List<AggregateCall> calls = new ArrayList<>();
        BitSet read = new BitSet();
        List<Integer> groupColumns = aggregate.getGroupSet().toList();
        groupColumns.forEach(read::set);
        boolean distinct = true;
        for (int field = fields.nextSetBit(groups); field >= 0; field = fields.nextSetBit(field + 1)) {
            AggregateCall call = AggregateRel.calls(aggregate).get(field - groups);
            calls.add(call);
            call.arguments().forEach(read::set);
            for (SortKey key : call.order()) {
                read.set(key.column());
            }
            if (call.filter() != AggregateCall.NO_FILTER) {
                read.set(call.filter());
            }
            distinct &= call.distinct()
                    || call.function() == AggregateFunction.MIN
                    || call.function() == AggregateFunction.MAX;
        }
        RelNode input = (distinct ? DISTINCT_ROWS : ALL_ROWS).prune(aggregate.getInput(), read);
        IntUnaryOperator positions = positionsIn(read);
        List<Integer> keys = Lists.map(groupColumns, positions::applyAsInt);
        if (calls.isEmpty() && groups > 0 && ColumnFacts.isUnique(input, keys) && Rels.isRepeatable(input)) {
            return prune(Rels.select(input, keys), fields);
        }
        fields.set(0, groups);
        return Rels.aggregate(input, ImmutableBitSet.of(keys), Lists.map(calls, call -> remap(call, positions)));
    }

    private static AggregateCall remap(AggregateCall call, IntUnaryOperator positions) {
        return new AggregateCall(
                call.function(),
                Lists.map(call.arguments(), positions::applyAsInt),
                call.distinct(),
                call.filter() == AggregateCall.NO_FILTER ? call.filter() : positions.applyAsInt(call.filter()),
                remap(call.order(), positions),
                call.type(),
                call.transition());
    }

    private static List<SortKey> remap(List<SortKey> order, IntUnaryOperator positions) {
        return Lists.map(
                order, key -> new SortKey(positions.applyAsInt(key.column()), key.descending(), key.nullsFirst()));
    }

    private RelNode sort(Sort sort, BitSet fields) {
        boolean onlyCounted = fields.isEmpty() && Rels.isRepeatable(sort);
        List<SortKey> order = onlyCounted ? List.of() : Rels.sortKeys(sort);
        for (int i = 0; i < order.size(); i++) {
            fields.set(order.get(i).column());
        }
        RelNode input = prune(sort.getInput(), fields);
        if (onlyCounted && sort.offset == null && sort.fetch == null) {
            return input;
        }
        return new Rels.SortRel(input, remap(order, positionsIn(fields)), sort.offset, sort.fetch);
    }
}
