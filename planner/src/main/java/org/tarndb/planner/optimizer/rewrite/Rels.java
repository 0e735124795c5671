package org.tarndb.planner.optimizer.rewrite;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OpaqueAggregate;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.TypeMapping;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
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

    /** Simplification is disabled because it would evaluate expressions by Calcite's rules. */
    static final RelBuilderFactory FACTORY = RelBuilder.proto(Contexts.of(
            RelBuilder.Config.DEFAULT
                    .withSimplify(false)
                    .withSimplifyValues(false)
                    .withBloat(-1)
                    .withPruneInputOfAggregate(false),
            (RelFactories.ProjectFactory) (input, hints, nodes, names, variables) -> newProject(input, nodes),
            (RelFactories.FilterFactory) (input, condition, variables) -> filter(input, List.of(condition))));

    private Rels() {}

    /** Creates the environment for the nodes of one statement. */
    public static RelOptCluster newCluster() {
        RelOptPlanner planner = new HepPlanner(HepProgram.builder().build());
        // Calcite's default constant folder and metadata provider both generate and compile Java code.
        planner.setExecutor((builder, constants, reduced) -> reduced.addAll(constants));
        RelOptCluster cluster = RelOptCluster.create(planner, Rexes.BUILDER);
        cluster.setMetadataQuerySupplier(
                () -> new RelMetadataQuery(new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)));
        return cluster;
    }

    public static int width(RelNode rel) {
        return rel.getRowType().getFieldCount();
    }

    public static List<SqlType> types(RelNode rel) {
        return rel.getRowType().getFieldList().stream()
                .map(field -> TypeMapping.fromCalcite(field.getType()))
                .toList();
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
        return RexUtil.isIdentity(nodes, input.getRowType()) ? input : newProject(input, nodes);
    }

    private static RelNode newProject(RelNode input, List<? extends RexNode> nodes) {
        RelOptCluster cluster = input.getCluster();
        return new LogicalProject(
                cluster, cluster.traitSet(), List.of(), input, nodes, TypeMapping.rowTypeOf(nodes), Set.of());
    }

    /** Projects the columns with the given indexes. */
    public static RelNode select(RelNode input, IntStream indexes) {
        return projectNodes(
                input,
                indexes.mapToObj(index -> RexInputRef.of(index, input.getRowType()))
                        .toList());
    }

    public static RelNode firstColumns(RelNode input, int count) {
        return select(input, IntStream.range(0, count));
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
        return filter(input, Logical.and(Rexes.toExpr(conjuncts)));
    }

    public static RelNode join(RelNode left, RelNode right, Expr condition, JoinRelType type) {
        return join(
                left, right, RexUtil.composeConjunction(Rexes.BUILDER, Rexes.toRex(Exprs.conjuncts(condition))), type);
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
        List<Expr> reordered = Rexes.toExpr(Rexes.toRex(outerValues));
        List<Expr> columns = columns(left);
        columns.stream().filter(column -> !reordered.contains(column)).forEach(reordered::add);
        RelNode join = LogicalCorrelate.create(
                project(left, reordered),
                right,
                List.of(),
                new CorrelationId(id),
                ImmutableBitSet.range(outerValues.size()),
                type);
        return select(
                join,
                IntStream.concat(
                        columns.stream().mapToInt(reordered::indexOf), IntStream.range(reordered.size(), width(join))));
    }

    public static RelNode aggregate(RelNode input, ImmutableBitSet keys, List<AggregateCall> calls) {
        return LogicalAggregate.create(
                input,
                List.of(),
                keys,
                null,
                calls.stream().map(OpaqueAggregate::toCalcite).toList());
    }

    /** Adds ORDER BY, OFFSET and LIMIT, or returns the input if all are absent. */
    public static RelNode sort(RelNode input, List<SortKey> keys, @Nullable Expr offset, @Nullable Expr fetch) {
        if (keys.isEmpty() && offset == null && fetch == null) {
            return input;
        }
        List<RelFieldCollation> order = keys.stream()
                .map(key -> new RelFieldCollation(
                        key.column(),
                        key.descending()
                                ? RelFieldCollation.Direction.DESCENDING
                                : RelFieldCollation.Direction.ASCENDING,
                        key.nullsFirst()
                                ? RelFieldCollation.NullDirection.FIRST
                                : RelFieldCollation.NullDirection.LAST))
                .toList();
        return LogicalSort.create(
                input,
                RelCollations.of(order),
                offset == null ? null : Rexes.toRex(offset),
                fetch == null ? null : Rexes.toRex(fetch));
    }

    public static RelNode limit(RelNode input, long rows) {
        return sort(input, List.of(), null, new Literal(SqlType.BIGINT, rows));
    }

    /** Returns a node with a function applied to each input. */
    public static RelNode mapInputs(RelNode rel, UnaryOperator<RelNode> operator) {
        List<RelNode> inputs = new ArrayList<>(rel.getInputs());
        inputs.replaceAll(operator);
        return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
    }

    /** Returns a copy of an expression with its input fields renumbered. */
    public static RexNode remapFields(RexNode node, IntUnaryOperator fields) {
        return node.accept(new RexShuttle() {
            @Override
            public RexNode visitInputRef(RexInputRef input) {
                return new RexInputRef(fields.applyAsInt(input.getIndex()), input.getType());
            }
        });
    }

    /** Returns the expressions of one node. */
    public static List<Expr> expressions(RelNode rel) {
        if (rel instanceof OperatorRel operator) {
            return operator.expressions();
        }
        List<Expr> exprs = new ArrayList<>();
        rel.accept(new RexShuttle() {
            @Override
            public RexNode visitCall(RexCall call) {
                exprs.add(Rexes.toExpr(call));
                return call;
            }
        });
        return exprs;
    }

    /** Returns whether one node evaluates a volatile expression. */
    public static boolean isVolatile(RelNode rel) {
        if (rel instanceof LogicalProject project) {
            return !project.getProjects().stream().allMatch(RexUtil::isDeterministic);
        }
        if (rel instanceof Join join) {
            return !RexUtil.isDeterministic(join.getCondition());
        }
        return rel instanceof LogicalFilter filter && !RexUtil.isDeterministic(filter.getCondition());
    }

    /** Returns whether a relation can run any number of times, or only in part, without another visible effect. */
    public static boolean isRepeatable(RelNode rel) {
        boolean repeatable = rel instanceof OperatorRel || rel instanceof LogicalSort
                ? expressions(rel).stream().noneMatch(Exprs::isVolatile)
                : !isVolatile(rel);
        return repeatable
                && !(rel instanceof OperatorRel operator && !operator.isRepeatable())
                && rel.getInputs().stream().allMatch(Rels::isRepeatable);
    }

    /**
     * Returns whether a relation only filters and projects one table or system view with keys, without volatile
     * expressions.
     */
    public static boolean isSingleTable(RelNode rel) {
        if (!(withoutCalculations(rel) instanceof TableScan scan)) {
            return false;
        }
        VirtualTable view = scan.getTable().unwrap(VirtualTable.class);
        return view == null
                ? scan.getTable().unwrap(CatalogTable.class) != null
                : !view.keys().isEmpty();
    }

    /** Returns whether a relation only filters and projects a small catalog with OIDs, such as {@code pg_am}. */
    public static boolean isSmallCatalog(RelNode rel) {
        VirtualTable view = withoutCalculations(rel) instanceof TableScan scan
                ? scan.getTable().unwrap(VirtualTable.class)
                : null;
        return view != null
                && view.keys().isEmpty()
                && view.columns().get(0).name().equals("oid");
    }

    public static RelNode withoutCalculations(RelNode rel) {
        RelNode node = rel;
        while ((node instanceof LogicalFilter || node instanceof LogicalProject) && !isVolatile(node)) {
            node = node.getInput(0);
        }
        return node;
    }

    /** Returns whether two plans for a relation might return different rows, as for a limit without a unique order. */
    public static boolean dependsOnInputOrder(RelNode rel) {
        boolean depends = rel instanceof LogicalAggregate aggregate
                ? !OpaqueAggregate.calls(aggregate).stream()
                        .allMatch(call -> ORDER_INDEPENDENT.contains(call.function()))
                : rel instanceof LogicalSort sort
                        ? sort.offset != null || sort.fetch != null
                        : rel instanceof OperatorRel && !rel.getInputs().isEmpty();
        return depends || rel.getInputs().stream().anyMatch(Rels::dependsOnInputOrder);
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
        return expressions(rel).stream().anyMatch(expr -> Exprs.contains(expr, test))
                || rel.getInputs().stream().anyMatch(input -> contains(input, test));
    }

    public static boolean hasNode(RelNode rel, Class<? extends RelNode> type) {
        return type.isInstance(rel) || rel.getInputs().stream().anyMatch(input -> hasNode(input, type));
    }

    /** Returns whether a relation is an aggregation without GROUP BY, which produces exactly one row. */
    public static boolean hasOneRow(RelNode rel) {
        return rel instanceof LogicalAggregate aggregate
                ? aggregate.getGroupSet().isEmpty()
                : rel instanceof LogicalProject project && hasOneRow(project.getInput());
    }

    /** A join whose row type is cheap to derive. Calcite's own derivation searches for a unique name for each field. */
    private static final class JoinRel extends Join {
        JoinRel(RelNode left, RelNode right, RexNode condition, JoinRelType type) {
            super(left.getCluster(), left.getCluster().traitSet(), List.of(), left, right, condition, Set.of(), type);
        }

        @Override
        public Join copy(
                RelTraitSet traits, RexNode condition, RelNode left, RelNode right, JoinRelType type, boolean done) {
            return new JoinRel(left, right, condition, type);
        }

        @Override
        protected RelDataType deriveRowType() {
            return joinType.projectsRight()
                    ? TypeMapping.concat(left.getRowType(), right.getRowType())
                    : left.getRowType();
        }

        @Override
        public boolean deepEquals(@Nullable Object other) {
            return deepEquals0(other);
        }

        @Override
        public int deepHashCode() {
            return deepHashCode0();
        }
    }
}
