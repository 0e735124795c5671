package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelFieldCollation.Direction;
import org.apache.calcite.rel.RelFieldCollation.NullDirection;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinInfo;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.ScanRel;
import org.tarndb.planner.algebra.TypeMapping;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.type.SqlType;

/**
 * Factories and accessors for Calcite relational nodes, in terms of Tarn's expressions. Filters and projections are
 * constructed directly, because their {@code create} methods set up Calcite's metadata handlers, which Tarn does not
 * use.
 */
public final class Rels {
    private static final Set<AggregateFunction> ORDER_INDEPENDENT =
            Set.of(AggregateFunction.COUNT_STAR, AggregateFunction.COUNT, AggregateFunction.MIN, AggregateFunction.MAX);

    private Rels() {}

    /** Creates the environment for the nodes of one statement. */
    public static RelOptCluster newCluster() {
        return Clusters.create();
    }

    public static int width(RelNode rel) {
        return rel.getRowType().getFieldCount();
    }

    public static List<SqlType> types(RelNode rel) {
        return Lists.map(rel.getRowType().getFieldList(), field -> TypeMapping.fromCalcite(field.getType()));
    }

    public static SqlType type(RelNode rel, int column) {
        return TypeMapping.fromCalcite(
                rel.getRowType().getFieldList().get(column).getType());
    }

    /** Returns a mutable list with a reference to each column. */
    public static List<Expr> columns(RelNode rel) {
        return new ArrayList<>(Exprs.columns(types(rel), 0));
    }

    /** Adds a projection unless it would return the input unchanged. */
    public static RelNode project(RelNode input, List<Expr> exprs) {
        return Exprs.isIdentity(exprs, width(input)) ? input : newProject(input, Rexes.toRex(exprs));
    }

    /** Adds a projection of Calcite expressions unless it would return the input unchanged. */
    static RelNode projectNodes(RelNode input, List<? extends RexNode> nodes) {
        return isIdentity(nodes, input) ? input : newProject(input, nodes);
    }

    static boolean isIdentity(List<? extends RexNode> nodes, RelNode input) {
        boolean same = nodes.size() == width(input);
        for (int i = 0; same && i < nodes.size(); i++) {
            same = nodes.get(i) instanceof RexInputRef field && field.getIndex() == i;
        }
        return same;
    }

    static RelNode newProject(RelNode input, List<? extends RexNode> nodes) {
        return new ProjectRel(input, ImmutableList.copyOf(nodes));
    }

    /** Projects the columns with the given indexes. */
    public static RelNode select(RelNode input, List<Integer> indexes) {
        if (indexes.size() == width(input) && indexes.equals(Lists.range(indexes.size()))) {
            return input;
        }
        List<RelDataTypeField> row = input.getRowType().getFieldList();
        return newProject(
                input,
                Lists.map(
                        indexes, index -> Rexes.reference(index, row.get(index).getType())));
    }

    /** Sorts rows, and returns the first ones and the peers of the last of those. */
    public static RelNode limitWithTies(RelNode input, List<SortKey> keys, @Nullable Expr offset, Expr fetch) {
        return OperatorRel.blocking(
                        input,
                        types(input),
                        offset == null ? List.of(fetch) : List.of(offset, fetch),
                        plan -> TopN.of(plan, keys, 0, offset, fetch, true, plan.estimatedRows()))
                .withReadColumns(ImmutableBitSet.of(Lists.map(keys, SortKey::column)));
    }

    public static RelNode firstColumns(RelNode input, int count) {
        return count == width(input) ? input : select(input, Lists.range(count));
    }

    /** Adds a filter unless the condition is TRUE. */
    public static RelNode filter(RelNode input, Expr condition) {
        RelOptCluster cluster = input.getCluster();
        return Literal.TRUE.equals(condition)
                ? input
                : new LogicalFilter(cluster, cluster.traitSet(), input, Rexes.toRex(condition), ImmutableSet.of());
    }

    /** Adds a filter. The conversion flattens nested ANDs and ORs, as Calcite requires. */
    public static RelNode filter(RelNode input, List<RexNode> conjuncts) {
        if (conjuncts.size() == 1
                && conjuncts.get(0) instanceof RexCall call
                && !call.getOperands().isEmpty()
                && isFlat(call)) {
            return new LogicalFilter(input.getCluster(), input.getCluster().traitSet(), input, call, ImmutableSet.of());
        }
        return filter(input, Logical.and(Rexes.toExpr(conjuncts)));
    }

    private static boolean isFlat(RexCall call) {
        return call.nodeCount() == 1 + call.operands.size() || RexUtil.isFlat(call);
    }

    public static RelNode join(RelNode left, RelNode right, Expr condition, JoinRelType type) {
        return join(
                left,
                right,
                condition instanceof Call ? Rexes.toRex(condition) : Rexes.and(Rexes.toRex(Exprs.conjuncts(condition))),
                type);
    }

    public static RelNode join(RelNode left, RelNode right, RexNode condition, JoinRelType type) {
        return new JoinRel(left, right, condition, type);
    }

    /**
     * Creates a correlated join.
     *
     * @param outerValues expressions over the left row, which the right input reads by their list index from
     *     the variable {@code id}
     */
    public static RelNode correlate(RelNode left, RelNode right, int id, List<Expr> outerValues, JoinRelType type) {
        if (outerValues.isEmpty()) {
            return join(left, right, Literal.TRUE, type);
        }
        // The variable is bound to the whole left row, so the outer values are moved to its front.
        List<Expr> front = Rexes.toExpr(Rexes.toRex(outerValues));
        List<Expr> reordered = new ArrayList<>(front);

        List<Integer> outputs = new ArrayList<>();
        for (Expr column : columns(left)) {
            int position = front.indexOf(column);
            outputs.add(position < 0 ? reordered.size() : position);
            if (position < 0) {
                reordered.add(column);
            }
        }
        RelNode join = new CorrelateRel(
                project(left, reordered),
                right,
                new CorrelationId(id),
                ImmutableBitSet.range(outerValues.size()),
                type);
        for (int column = reordered.size(); column < width(join); column++) {
            outputs.add(column);
        }
        return select(join, outputs);
    }

    public static RelNode aggregate(RelNode input, ImmutableBitSet keys, List<AggregateCall> calls) {
        return new AggregateRel(input, keys, calls);
    }

    /** Adds ORDER BY, OFFSET and LIMIT, or returns the input if all are absent. */
    public static RelNode sort(RelNode input, List<SortKey> keys, @Nullable Expr offset, @Nullable Expr fetch) {
        if (keys.isEmpty() && offset == null && fetch == null) {
            return input;
        }
        return new SortRel(
                input, keys, offset == null ? null : Rexes.toRex(offset), fetch == null ? null : Rexes.toRex(fetch));
    }

    public static List<SortKey> sortKeys(Sort sort) {
        return ((SortRel) sort).keys;
    }

    public static RelNode limit(RelNode input, long rows) {
        return sort(input, List.of(), null, new Literal(SqlType.BIGINT, rows));
    }

    /** A function from a node to its replacement. */
    @FunctionalInterface
    public interface Rewrite {
        RelNode apply(RelNode rel);
    }

    /** Returns a node with a function applied to each input. */
    public static RelNode mapInputs(RelNode rel, Rewrite rewrite) {
        if (rel instanceof SingleRel single) {
            RelNode input = rewrite.apply(single.getInput());
            return input == single.getInput() ? rel : rel.copy(rel.getTraitSet(), List.of(input));
        }
        if (rel instanceof Join join) {
            return withInputs(join, rewrite.apply(join.getLeft()), rewrite.apply(join.getRight()));
        }
        return rel instanceof TableScan ? rel : mapInputList(rel, rewrite);
    }

    private static RelNode mapInputList(RelNode rel, Rewrite rewrite) {
        List<RelNode> inputs = Lists.map(rel.getInputs(), rewrite::apply);
        return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
    }

    /** Returns a join of other inputs, or the same join if they are its own. */
    static Join withInputs(Join join, RelNode left, RelNode right) {
        return left == join.getLeft() && right == join.getRight()
                ? join
                : join.copy(join.getTraitSet(), join.getCondition(), left, right, join.getJoinType(), false);
    }

    /** Returns an expression with its input fields renumbered. */
    public static RexNode remapFields(RexNode node, IntUnaryOperator fields) {
        if (node instanceof RexInputRef input) {
            int index = fields.applyAsInt(input.getIndex());
            return index == input.getIndex() ? input : Rexes.reference(index, input.getType());
        }
        if (!(node instanceof RexCall call)) {
            return node;
        }
        RexNode[] operands = new RexNode[call.operands.size()];
        boolean changed = false;
        for (int i = 0; i < operands.length; i++) {
            operands[i] = remapFields(call.operands.get(i), fields);
            changed |= operands[i] != call.operands.get(i);
        }
        return changed ? call.clone(call.getType(), ImmutableList.copyOf(operands)) : call;
    }

    /** Rewrites expressions over a projection to read its input. Returns null if they would grow too much. */
    public static @Nullable List<RexNode> pushPast(List<RexNode> nodes, Project project) {
        if (!selectsColumns(project)) {
            return RelOptUtil.pushPastProjectUnlessBloat(nodes, project, RelOptUtil.DEFAULT_BLOAT);
        }
        IntUnaryOperator sources = field -> ((RexInputRef) project.getProjects().get(field)).getIndex();
        return Lists.map(nodes, node -> remapFields(node, sources));
    }

    /** Returns the expressions of one node. */
    public static List<Expr> expressions(RelNode rel) {
        if (rel instanceof OperatorRel operator) {
            return operator.expressions();
        }
        return Rexes.toExpr(Lists.filter(nodes(rel), node -> node instanceof RexCall));
    }

    private static List<RexNode> nodes(RelNode rel) {
        if (rel instanceof Project project) {
            return project.getProjects();
        }
        if (rel instanceof Join join) {
            return List.of(join.getCondition());
        }
        if (rel instanceof LogicalFilter filter) {
            return List.of(filter.getCondition());
        }
        List<RexNode> counts = new ArrayList<>(0);
        if (rel instanceof Sort sort && sort.offset != null) {
            counts.add(sort.offset);
        }
        if (rel instanceof Sort sort && sort.fetch != null) {
            counts.add(sort.fetch);
        }
        return counts;
    }

    /** Returns whether a projection computes nothing. */
    public static boolean selectsColumns(Project project) {
        return ((ProjectRel) project).selectsColumns;
    }

    /** Returns whether one node evaluates a volatile expression. */
    public static boolean isVolatile(RelNode rel) {
        if (rel instanceof Project) {
            return ((ProjectRel) rel).isVolatile;
        }
        return rel instanceof Join join
                ? Rexes.isVolatile(join.getCondition())
                : rel instanceof LogicalFilter filter && Rexes.isVolatile(filter.getCondition());
    }

    /** Returns whether a relation can run any number of times, or only in part, without another visible effect. */
    public static boolean isRepeatable(RelNode rel) {
        boolean repeatable = rel instanceof OperatorRel || rel instanceof Sort
                ? Lists.noneMatch(expressions(rel), Exprs::isVolatile)
                : !isVolatile(rel);
        return repeatable
                && !(rel instanceof OperatorRel operator && !operator.isRepeatable())
                && Lists.allMatch(rel.getInputs(), Rels::isRepeatable);
    }

    /**
     * Returns whether a relation only filters and projects one table or system view with keys, without volatile
     * expressions.
     */
    public static boolean isSingleTable(RelNode rel) {
        ScanRel.Source source = ScanRel.source(withoutCalculations(rel));
        return source instanceof CatalogTable
                || (source instanceof VirtualTable view && !view.keys().isEmpty());
    }

    /** Returns whether a relation only filters and projects a small catalog with OIDs, such as {@code pg_am}. */
    public static boolean isSmallCatalog(RelNode rel) {
        return ScanRel.source(withoutCalculations(rel)) instanceof VirtualTable view
                && view.keys().isEmpty()
                && view.columns().get(0).name().equals("oid");
    }

    public static RelNode withoutCalculations(RelNode rel) {
        RelNode node = rel;
        while ((node instanceof LogicalFilter || node instanceof Project) && !isVolatile(node)) {
            node = ((SingleRel) node).getInput();
        }
        return node;
    }

    /** Returns whether a query may rely on the order of a relation's rows, as on that of a sort or a function. */
    public static boolean mayBeOrdered(RelNode rel) {
        return (rel instanceof Sort sort && !sortKeys(sort).isEmpty())
                || (rel instanceof OperatorRel operator && !operator.isStreaming())
                || (!(rel instanceof AggregateRel) && Lists.anyMatch(rel.getInputs(), Rels::mayBeOrdered));
    }

    /** Returns whether two plans for a relation might return different rows, as for a limit without a unique order. */
    public static boolean dependsOnInputOrder(RelNode rel) {
        boolean depends = rel instanceof AggregateRel aggregate
                ? !Lists.allMatch(AggregateRel.calls(aggregate), call -> ORDER_INDEPENDENT.contains(call.function()))
                : rel instanceof Sort sort
                        ? sort.offset != null || sort.fetch != null
                        : rel instanceof OperatorRel && !rel.getInputs().isEmpty();
        return depends || Lists.anyMatch(rel.getInputs(), Rels::dependsOnInputOrder);
    }

    /** Returns whether an expression in a relation might raise an error for some rows but not for others. */
    public static boolean canFailForSomeRows(RelNode rel) {
        return contains(
                rel,
                node -> (Exprs.nodeCanFail(node) && Exprs.usesColumns(node))
                        || (node instanceof Subquery subquery && subquery.body().canFail()));
    }

    /** Returns the value of LIMIT or OFFSET if it is a literal, and otherwise -1. */
    public static long constantCount(RexNode count) {
        return Rexes.toExpr(count) instanceof Literal literal && literal.value() instanceof Long value ? value : -1;
    }

    public static List<Expr> conjuncts(RexNode condition) {
        return Exprs.conjuncts(Rexes.toExpr(condition));
    }

    /** Returns whether a test holds for any part of any expression in a tree. */
    public static boolean contains(RelNode rel, Predicate<Expr> test) {
        return Lists.anyMatch(expressions(rel), expr -> Exprs.contains(expr, test))
                || Lists.anyMatch(rel.getInputs(), input -> contains(input, test));
    }

    public static int countLeaves(RelNode rel) {
        if (rel instanceof JoinRel join) {
            if (join.leaves == 0) {
                join.leaves = countLeaves(join.getLeft()) + countLeaves(join.getRight());
            }
            return join.leaves;
        }
        if (rel instanceof SingleRel single) {
            return countLeaves(single.getInput());
        }
        int leaves = 0;
        if (!(rel instanceof ScanRel)) {
            for (RelNode input : rel.getInputs()) {
                leaves += countLeaves(input);
            }
        }
        return Math.max(1, leaves);
    }

    public static boolean hasNode(RelNode rel, Class<? extends RelNode> type) {
        return type.isInstance(rel) || Lists.anyMatch(rel.getInputs(), input -> hasNode(input, type));
    }

    /** Returns whether a relation is an aggregation without GROUP BY, which produces exactly one row. */
    public static boolean hasOneRow(RelNode rel) {
        return rel instanceof AggregateRel aggregate
                ? aggregate.getGroupSet().isEmpty()
                : rel instanceof Project project && hasOneRow(project.getInput());
    }

    /** A projection that examines its expressions only once. */
    static final class ProjectRel extends Project {

        final boolean isVolatile;
        final boolean selectsColumns;

        ProjectRel(RelNode input, ImmutableList<RexNode> nodes) {
            super(
                    input.getCluster(),
                    input.getTraitSet(),
                    ImmutableList.of(),
                    input,
                    nodes,
                    TypeMapping.rowTypeOf(nodes),
                    ImmutableSet.of());
            int columns = 0;
            while (columns < nodes.size() && nodes.get(columns) instanceof RexInputRef) {
                columns++;
            }
            this.selectsColumns = columns == nodes.size();
            this.isVolatile = !selectsColumns && Lists.anyMatch(nodes, Rexes::isVolatile);
        }

        @Override
        public Project copy(RelTraitSet traits, RelNode input, List<RexNode> nodes, RelDataType rowType) {
            return new ProjectRel(input, ImmutableList.copyOf(nodes));
        }
    }

    /**
     * A join that is cheap to create. Calcite's constructor would analyze the condition, and so does not get it. Its row
     * type would have a unique name for each field.
     */
    static final class JoinRel extends Join {
        /** A placeholder that is not a call, so that Calcite finds nothing to analyze. */
        private static final RexNode NO_CONDITION = new RexInputRef(0, Rexes.TRUE.getType()) {
            @Override
            public boolean isAlwaysTrue() {
                return true;
            }
        };

        private final RexNode test;

        /** The result of {@link #countLeaves}, or 0 until it is needed. */
        private int leaves;

        /** The result of {@link ColumnFacts#equalities}, or null until it is needed. */
        @Nullable
        List<ColumnFacts.Equality> equalities;

        JoinRel(RelNode left, RelNode right, RexNode condition, JoinRelType type) {
            super(
                    left.getCluster(),
                    left.getTraitSet(),
                    ImmutableList.of(),
                    left,
                    right,
                    NO_CONDITION,
                    ImmutableSet.of(),
                    type);
            this.test = condition;
        }

        @Override
        public List<RelNode> getInputs() {
            return List.of(left, right);
        }

        @Override
        public RexNode getCondition() {
            return test;
        }

        @Override
        public JoinInfo analyzeCondition() {
            return JoinInfo.of(left, right, test);
        }

        @Override
        public RelWriter explainTerms(RelWriter writer) {
            return writer.input("left", left)
                    .input("right", right)
                    .item("condition", test)
                    .item("joinType", joinType);
        }

        @Override
        public RelNode accept(RexShuttle shuttle) {
            return new JoinRel(left, right, shuttle.apply(test), joinType);
        }

        @Override
        public Join copy(
                RelTraitSet traits, RexNode condition, RelNode left, RelNode right, JoinRelType type, boolean done) {
            JoinRel copy = new JoinRel(left, right, condition, type);
            copy.equalities = condition == test && width(left) == width(this.left) ? equalities : null;
            return copy;
        }

        @Override
        protected RelDataType deriveRowType() {
            return rowTypeOf(this, joinType);
        }

        @Override
        public boolean deepEquals(@Nullable Object other) {
            return other instanceof JoinRel that && test.equals(that.test) && deepEquals0(other);
        }

        @Override
        public int deepHashCode() {
            return deepHashCode0();
        }
    }

    /** A correlated join that derives its row type like {@link JoinRel}. */
    private static final class CorrelateRel extends Correlate {
        CorrelateRel(RelNode left, RelNode right, CorrelationId id, ImmutableBitSet columns, JoinRelType type) {
            super(left.getCluster(), left.getCluster().traitSet(), List.of(), left, right, id, columns, type);
        }

        @Override
        public List<RelNode> getInputs() {
            return List.of(left, right);
        }

        @Override
        public Correlate copy(
                RelTraitSet traits,
                RelNode left,
                RelNode right,
                CorrelationId id,
                ImmutableBitSet columns,
                JoinRelType type) {
            return new CorrelateRel(left, right, id, columns, type);
        }

        @Override
        protected RelDataType deriveRowType() {
            return rowTypeOf(this, joinType);
        }

        /** Calcite's assertion looks for a RexCorrelVariable, which Tarn never creates. */
        @Override
        public boolean isValid(Litmus litmus, @Nullable Context context) {
            return litmus.succeed();
        }
    }

    /**
     * A sort that creates Calcite's form of its order only on demand, because Calcite interns each one. It is the only
     * kind of sort in a tree.
     */
    static final class SortRel extends Sort {
        /** Calcite's constructor rejects an empty order. */
        private static final RelCollation PLACEHOLDER = RelCollations.of(0);

        private final List<SortKey> keys;

        SortRel(RelNode input, List<SortKey> order, @Nullable RexNode offset, @Nullable RexNode fetch) {
            super(input.getCluster(), input.getTraitSet(), ImmutableList.of(), input, PLACEHOLDER, offset, fetch);
            this.keys = order.size() < 2 ? List.copyOf(order) : firstOfEachColumn(order);
        }

        private static List<SortKey> firstOfEachColumn(List<SortKey> order) {
            Set<Integer> columns = new HashSet<>();
            return List.copyOf(Lists.filter(order, key -> columns.add(key.column())));
        }

        @Override
        public List<RexNode> getSortExps() {
            return Lists.map(keys, key -> RexInputRef.of(key.column(), input.getRowType()));
        }

        @Override
        public RelCollation getCollation() {
            return RelCollations.of(Lists.map(
                    keys,
                    key -> new RelFieldCollation(
                            key.column(),
                            key.descending() ? Direction.DESCENDING : Direction.ASCENDING,
                            key.nullsFirst() ? NullDirection.FIRST : NullDirection.LAST)));
        }

        @Override
        public Sort copy(
                RelTraitSet traits,
                RelNode input,
                RelCollation order,
                @Nullable RexNode offset,
                @Nullable RexNode fetch) {
            if (order != collation && !order.equals(getCollation())) {
                throw new UnsupportedOperationException("a copy cannot change the order");
            }
            return new SortRel(input, keys, offset, fetch);
        }

        @Override
        public RelWriter explainTerms(RelWriter writer) {
            return writer.input("input", input)
                    .item("keys", keys)
                    .itemIf("offset", offset, offset != null)
                    .itemIf("fetch", fetch, fetch != null);
        }
    }

    private static RelDataType rowTypeOf(BiRel join, JoinRelType type) {
        RelDataType left = join.getLeft().getRowType();
        return type.projectsRight() ? TypeMapping.concat(left, join.getRight().getRowType()) : left;
    }
}
