package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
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
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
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

    /**
     * The fields of a relation. The consumer marks those that it uses. Pruning the relation may mark more, and then gives
     * each marked field its new position, in the original order. The inputs of a tree of joins share one array, so
     * that the work is linear in its width.
     *
     * @param slots 0 for each unmarked field, and finally 1 more than the position in the tree of joins for each other
     * @param first the slot of the relation's first field
     * @param base the number of fields that precede the relation in the pruned tree of joins
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Fields(int[] slots, int first, int base) implements IntUnaryOperator {
        static Fields none(int width) {
            return new Fields(new int[width], 0, 0);
        }

        void use(int field) {
            slots[first + field] = 1;
        }

        void use(RexNode node) {
            if (node instanceof RexInputRef input) {
                use(input.getIndex());
            } else if (node instanceof RexCall call) {
                for (int i = 0; i < call.operands.size(); i++) {
                    use(call.operands.get(i));
                }
            }
        }

        boolean isUsed(int field) {
            return slots[first + field] != 0;
        }

        boolean usesAny(int from, int to) {
            int field = from;
            while (field < to && !isUsed(field)) {
                field++;
            }
            return field < to;
        }

        /** Returns separate fields, of which the first {@code count} are marked like these. */
        Fields copy(int count, int width) {
            int[] marks = new int[width];
            System.arraycopy(slots, first, marks, 0, count);
            return new Fields(marks, 0, 0);
        }

        /** Assigns positions to the marked fields, and returns their number. */
        int number(int width) {
            int count = 0;
            for (int slot = first; slot < first + width; slot++) {
                if (slots[slot] != 0) {
                    slots[slot] = base + ++count;
                }
            }
            return count;
        }

        /** Returns the new position of a marked field. */
        @Override
        public int applyAsInt(int field) {
            return slots[first + field] - 1 - base;
        }
    }

    /** Prunes the inputs of a relation, leaving its own output columns unchanged. */
    public static RelNode prune(RelNode root) {
        Fields all = Fields.none(Rels.width(root));
        Arrays.fill(all.slots, 1);
        return ALL_ROWS.prune(root, all);
    }

    private RelNode prune(RelNode rel, Fields fields) {
        if (ignoresDuplicates && dependsOnDuplicates(rel)) {
            return ALL_ROWS.prune(rel, fields);
        }
        if (rel instanceof Project project) {
            return project(project, fields);
        }
        if (rel instanceof Filter filter) {
            return filter(filter, fields);
        }
        if (rel instanceof BiRel join) {
            return !fields.usesAny(Rels.width(join.getLeft()), Rels.width(join)) && keepsLeftRows(join)
                    ? prune(join.getLeft(), fields)
                    : join(join, fields);
        }
        if (rel instanceof Sort sort) {
            return sort(sort, fields);
        }
        return rel instanceof TableScan ? select(rel, fields) : other(rel, fields);
    }

    private static boolean dependsOnDuplicates(RelNode rel) {
        return Rels.isVolatile(rel) || rel instanceof Sort || rel instanceof OperatorRel || rel instanceof Correlate;
    }

    private RelNode other(RelNode rel, Fields fields) {
        if (rel instanceof Aggregate aggregate) {
            return aggregate(aggregate, fields);
        }
        if (rel instanceof Union union && union.all) {
            fields.number(Rels.width(union));
            return Rels.mapInputs(union, input -> exactly(input, fields));
        }
        if (rel instanceof OperatorRel operator && operator.readColumns() != null) {
            return operator(operator, operator.readColumns(), fields);
        }
        return select(Rels.mapInputs(rel, ColumnPruner::prune), fields);
    }

    /** Projects the marked fields of a relation that still has all of them. */
    private static RelNode select(RelNode rel, Fields fields) {
        int width = Rels.width(rel);
        RexNode[] nodes = new RexNode[fields.number(width)];
        if (nodes.length == width) {
            return rel;
        }
        List<RelDataTypeField> row = rel.getRowType().getFieldList();
        for (int field = 0, i = 0; i < nodes.length; field++) {
            if (fields.isUsed(field)) {
                nodes[i++] = Rexes.reference(field, row.get(field).getType());
            }
        }
        return Rels.newProject(rel, ImmutableList.copyOf(nodes));
    }

    private RelNode exactly(RelNode rel, Fields used) {
        int width = Rels.width(rel);
        Fields kept = used.copy(width, width);
        RelNode pruned = prune(rel, kept);
        return Rels.select(pruned, Lists.map(Lists.filter(Lists.range(width), used::isUsed), kept::applyAsInt));
    }

    /** Returns whether a join only adds columns to each left row. */
    private boolean keepsLeftRows(BiRel rel) {
        boolean keepsRows = rel instanceof Join join
                ? join.getJoinType() == JoinRelType.LEFT && (ignoresDuplicates || ColumnFacts.hasSingleMatches(join))
                : ((Correlate) rel).getJoinType().projectsRight() && Rels.hasOneRow(rel.getRight());
        return keepsRows && !Rels.isVolatile(rel) && Rels.isRepeatable(rel.getRight());
    }

    /** Replaces the unused input columns with NULL, because the operator refers to the others by index. */
    private RelNode operator(OperatorRel operator, ImmutableBitSet read, Fields fields) {
        RelNode input = operator.getInput(0);
        int width = Rels.width(input);
        if (Rels.width(operator) > width
                && !fields.usesAny(width, Rels.width(operator))
                && Rels.isRepeatable(operator)) {
            return prune(input, fields);
        }
        Fields kept = fields.copy(width, width);
        read.forEachInt(kept::use);
        RelNode pruned = prune(input, kept);
        List<Expr> columns = Rels.columns(input);
        for (int i = 0; i < width; i++) {
            SqlType type = columns.get(i).type();
            columns.set(
                    i,
                    fields.isUsed(i) || read.get(i)
                            ? new ColumnRef(kept.applyAsInt(i), type, true)
                            : Literal.ofNull(type));
        }
        return select(operator.copy(operator.getTraitSet(), List.of(Rels.project(pruned, columns))), fields);
    }

    private RelNode filter(Filter filter, Fields fields) {
        fields.use(filter.getCondition());
        if (filter.getInput() instanceof TableScan && !Rels.isVolatile(filter)) {
            // The filter stays next to the scan, where it can become key bounds.
            return select(filter, fields);
        }
        RelNode input = prune(filter.getInput(), fields);
        return Rels.filter(input, List.of(Rels.remapFields(filter.getCondition(), fields)));
    }

    private RelNode project(Project project, Fields fields) {
        List<RexNode> all = project.getProjects();
        boolean isVolatile = Rels.isVolatile(project);
        Fields read = Fields.none(Rels.width(project.getInput()));
        for (int field = 0; field < all.size(); field++) {
            if (fields.isUsed(field) || (isVolatile && Rexes.isVolatile(all.get(field)))) {
                fields.use(field);
                read.use(all.get(field));
            }
        }
        RelNode input = prune(project.getInput(), read);
        RexNode[] kept = new RexNode[fields.number(all.size())];
        for (int field = 0, i = 0; i < kept.length; field++) {
            if (fields.isUsed(field)) {
                kept[i++] = Rels.remapFields(all.get(field), read);
            }
        }
        return Rels.projectNodes(input, ImmutableList.copyOf(kept));
    }

    private RelNode join(BiRel rel, Fields outputs) {
        int leftWidth = Rels.width(rel.getLeft());
        int width = leftWidth + Rels.width(rel.getRight());
        if (Rels.width(rel) == width) {
            return joinInputs(rel, outputs);
        }
        Fields both = outputs.copy(leftWidth, width); // A semi or anti join has no slots for its right input.
        RelNode pruned = joinInputs(rel, both);
        for (int field = 0; field < leftWidth; field++) {
            if (both.isUsed(field)) {
                outputs.use(field);
            }
        }
        outputs.number(leftWidth);
        return pruned;
    }

    private RelNode joinInputs(BiRel rel, Fields fields) {
        if (rel instanceof Join join) {
            fields.use(join.getCondition());
        } else {
            // The required columns come first, so they keep the indexes by which the right input reads them.
            ((Correlate) rel).getRequiredColumns().forEachInt(fields::use);
        }
        RelNode left = prune(rel.getLeft(), fields);
        boolean testsExistence =
                rel instanceof Join join && !join.getJoinType().projectsRight() && !Rels.isVolatile(join);
        RelNode right = (testsExistence ? DISTINCT_ROWS : this)
                .prune(
                        rel.getRight(),
                        new Fields(
                                fields.slots,
                                fields.first + Rels.width(rel.getLeft()),
                                fields.base + Rels.width(left)));
        return rel instanceof Join join
                ? Rels.join(left, right, Rels.remapFields(join.getCondition(), fields), join.getJoinType())
                : rel.copy(rel.getTraitSet(), List.of(left, right));
    }

    /** Removes unused aggregate calls, and the whole node if each row is a group and no call remains. */
    private RelNode aggregate(Aggregate aggregate, Fields fields) {
        int groups = aggregate.getGroupCount();
        List<AggregateCall> calls = new ArrayList<>();
        Fields read = Fields.none(Rels.width(aggregate.getInput()));
        List<Integer> groupColumns = aggregate.getGroupSet().toList();
        groupColumns.forEach(read::use);
        List<org.tarndb.planner.exec.aggregate.AggregateCall> functions = OpaqueAggregate.calls(aggregate);
        boolean distinct = true;
        for (int i = 0; i < functions.size(); i++) {
            if (fields.isUsed(groups + i)) {
                calls.add(aggregate.getAggCallList().get(i));
                calls.get(calls.size() - 1).getArgList().forEach(read::use);
                org.tarndb.planner.exec.aggregate.AggregateCall call = functions.get(i);
                distinct &= call.distinct()
                        || call.function() == AggregateFunction.MIN
                        || call.function() == AggregateFunction.MAX;
            }
        }
        RelNode input = (distinct ? DISTINCT_ROWS : ALL_ROWS).prune(aggregate.getInput(), read);
        List<Integer> keys = Lists.map(groupColumns, read::applyAsInt);
        if (calls.isEmpty() && groups > 0 && ColumnFacts.isUnique(input, keys) && Rels.isRepeatable(input)) {
            return prune(Rels.select(input, keys), fields);
        }
        for (int field = 0; field < groups; field++) {
            fields.use(field);
        }
        fields.number(groups + functions.size());
        return aggregate.copy(
                aggregate.getTraitSet(),
                input,
                ImmutableBitSet.of(keys),
                null,
                Lists.map(calls, call -> call.withArgList(Lists.map(call.getArgList(), read::applyAsInt))));
    }

    private RelNode sort(Sort sort, Fields fields) {
        boolean onlyCounted = !fields.usesAny(0, Rels.width(sort)) && Rels.isRepeatable(sort);
        List<SortKey> order = onlyCounted ? List.of() : Rels.sortKeys(sort);
        for (int i = 0; i < order.size(); i++) {
            fields.use(order.get(i).column());
        }
        RelNode input = prune(sort.getInput(), fields);
        if (onlyCounted && sort.offset == null && sort.fetch == null) {
            return input;
        }
        List<SortKey> keys = Lists.map(
                order, key -> new SortKey(fields.applyAsInt(key.column()), key.descending(), key.nullsFirst()));
        return new Rels.SortRel(input, keys, sort.offset, sort.fetch);
    }
}
