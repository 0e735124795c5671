package org.tarndb.planner.optimizer.statistics;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.RelMap;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.ScanRel;
import org.tarndb.planner.algebra.SnapshotRelation;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.ReadView;

/** Cardinality estimation for relational nodes. Each instance serves one statement and is not thread-safe. */
public final class RowEstimator {
    /** The estimate for a LIMIT or OFFSET that cannot be observed. */
    private static final double DEFAULT_ROWS = 100;

    /** A cap that keeps products of estimates finite. */
    private static final double MAX_ROWS = 1e18;

    private static final double GROUPS_PER_ROW = 0.1;
    private static final double DEFAULT_MATCH_FRACTION = 0.5;

    private final TableStatistics statistics;
    private final KeyRangeEstimator keys;
    private final Selectivity selectivity;
    /** Whether the query justifies a large sample of each table. */
    private final boolean isCostly;

    private final Map<ReadView, RowEstimator> partitionEstimators = new HashMap<>(0);
    private final RelMap<Double> cache = new RelMap<>();

    public RowEstimator(TableStatistics statistics) {
        this(statistics, false);
    }

    /**
     * Creates an estimator.
     *
     * @param joins whether the query has a join. Only the choice of a join order justifies sampling a condition.
     */
    public RowEstimator(TableStatistics statistics, boolean joins) {
        this(statistics, joins, false);
    }

    /** Returns an estimator that samples each table with a condition or a column that no key describes. */
    public static RowEstimator sampling(TableStatistics statistics) {
        return new RowEstimator(statistics, false, true);
    }

    boolean usesLargeSample(TableDef table) {
        return isCostly && statistics.allowsLargeSample(table);
    }

    private RowEstimator(TableStatistics statistics, boolean joins, boolean isCostly) {
        this.isCostly = isCostly;
        this.statistics = statistics;
        this.keys = new KeyRangeEstimator(statistics);
        this.selectivity = new Selectivity(this, statistics, joins);
    }

    /** Returns an estimator for the partitions in a view. See {@link TableStatistics#withoutValues}. */
    public RowEstimator withoutValues(ReadView view) {
        return partitionEstimators.computeIfAbsent(view, same -> new RowEstimator(statistics.withoutValues(view)));
    }

    public KeyRangeEstimator keys() {
        return keys;
    }

    /** See {@link PlanGuards#assumeFewRows}. */
    public boolean assumesFewRows() {
        return statistics.guards().assumesFewRows();
    }

    public double rows(RelNode rel) {
        if (rel instanceof Project project) {
            return rows(project.getInput());
        }
        CatalogTable table = CatalogTable.of(rel);
        if (table != null) {
            return assumesFewRows() && !table.isEarlierVersion()
                    ? PlanGuards.MIN_COUNT
                    : statistics.rows(table.table());
        }
        Double rows = cache.get(rel);
        if (rows == null) {
            rows = Math.min(estimate(rel), MAX_ROWS);
            cache.put(rel, rows);
        }
        return rows;
    }

    /** Estimates the fraction of a relation's rows that satisfy a condition. */
    public double selectivity(RelNode rel, RexNode condition) {
        return selectivity.of(rel, condition);
    }

    /** Estimates the fraction of a table's rows that satisfy some conjuncts. */
    public double selectivity(TableScan scan, TableDef table, List<Expr> conjuncts) {
        return selectivity.ofScan(scan, table, conjuncts);
    }

    private double estimate(RelNode rel) {
        if (rel instanceof Filter filter) {
            return rows(filter.getInput()) * selectivity(filter.getInput(), filter.getCondition());
        }
        return rel instanceof Join join ? join(join) : estimateOther(rel);
    }

    private double estimateOther(RelNode rel) {
        if (rel instanceof TableScan scan) {
            ScanRel.Source source = Objects.requireNonNull(ScanRel.source(scan));
            return source instanceof VirtualTable view ? view.estimatedRows() : ((SnapshotRelation) source).rowCount();
        }
        if (rel instanceof Correlate correlate) {
            return correlate(correlate);
        }
        if (rel instanceof Aggregate aggregate) {
            return groups(aggregate);
        }
        if (rel instanceof Sort sort) {
            double rows = rows(sort.getInput());
            return sort.fetch == null ? rows : Math.min(rows, count(sort.fetch));
        }
        if (rel instanceof OperatorRel operator && operator.getInputs().isEmpty()) {
            return operator.implement(List.of()).estimatedRows();
        }
        if (rel instanceof Union) {
            return rel.getInputs().stream().mapToDouble(this::rows).sum();
        }
        if (rel instanceof Intersect || rel instanceof Minus) {
            return rows(rel.getInput(0)) * DEFAULT_MATCH_FRACTION;
        }
        return rows(rel.getInput(0));
    }

    /** Estimates LIMIT or OFFSET. A parameter is assumed to be small, so that a usual page needs no second plan. */
    public double count(RexNode rows) {
        Expr expr = Rexes.toExpr(rows);
        return statistics
                .guards()
                .size(
                        expr,
                        value -> value instanceof Number count ? Math.max(0, count.doubleValue()) : Double.NaN,
                        PlanGuards.isObservable(expr) ? PlanGuards.MIN_COUNT : DEFAULT_ROWS);
    }

    private double join(Join join) {
        double left = rows(join.getLeft());
        double right = rows(join.getRight());
        double inner = left * right * joinSelectivity(join.getLeft(), join.getRight(), join.getCondition());
        double matchedLeft = Math.min(left, inner);
        return switch (join.getJoinType()) {
            case LEFT -> Math.max(inner, left);
            case RIGHT -> Math.max(inner, right);
            case FULL -> Math.max(inner, left + right);
            case SEMI -> matchedLeft;
            case ANTI -> Math.max(left - matchedLeft, left * 0.1);
            default -> inner;
        };
    }

    /** Estimates the fraction of row pairs that satisfy a join condition. */
    public double joinSelectivity(RelNode left, RelNode right, RexNode condition) {
        return selectivity.ofJoin(left, right, Rexes.conjuncts(condition));
    }

    private double correlate(Correlate correlate) {
        double left = rows(correlate.getLeft());
        double perRow = rows(correlate.getRight());
        return switch (correlate.getJoinType()) {
            case SEMI, ANTI -> left * DEFAULT_MATCH_FRACTION;
            case LEFT -> left * Math.max(1, perRow);
            default -> left * perRow;
        };
    }

    private double groups(Aggregate aggregate) {
        return groups(aggregate.getInput(), aggregate.getGroupSet().toList());
    }

    /** Estimates the number of distinct combinations of some columns. */
    public double groups(RelNode rel, List<Integer> columns) {
        return columns.isEmpty()
                ? 1
                : Math.max(1, Math.min(rows(rel), isCostly ? groupsBelow(rel, columns) : product(rel, columns)));
    }

    private double product(RelNode rel, List<Integer> columns) {
        double groups = 1;
        for (int column : columns) {
            groups *= distinct(rel, column);
        }
        return groups;
    }

    /** Estimates from the inputs of a node. The columns of one input have no more combinations than it has rows. */
    private double groupsBelow(RelNode rel, List<Integer> columns) {
        if (rel instanceof Project project) {
            return groups(
                    project.getInput(),
                    Rexes.inputFields(Lists.map(columns, project.getProjects()::get))
                            .asList());
        }
        if (!(rel instanceof Join join)) {
            return product(rel, columns);
        }
        int width = join.getLeft().getRowType().getFieldCount();
        List<Integer> right = Lists.map(Lists.filter(columns, column -> column >= width), column -> column - width);
        return groups(join.getLeft(), Lists.filter(columns, column -> column < width)) * groups(join.getRight(), right);
    }

    double distinct(RelNode rel, int field) {
        return distinct(rel, field, Math.max(1, rows(rel) * GROUPS_PER_ROW));
    }

    /** Estimates the number of distinct values of a field, or returns {@code fallback} if no index provides statistics. */
    double distinct(RelNode rel, int field, double fallback) {
        Origin origin = origin(rel, field);
        OptionalDouble base = origin == null ? OptionalDouble.empty() : indexedValues(origin);
        base = origin == null || base.isPresent() ? base : sampledValues(origin);
        return base.isPresent() ? Math.min(base.getAsDouble(), Math.max(1, rows(rel))) : fallback;
    }

    /** Estimates the number of distinct values of an expression. See {@link #distinct(RelNode, int, double)}. */
    double distinct(RelNode rel, RexNode expression, double fallback) {
        if (expression instanceof RexInputRef field) {
            return distinct(rel, field.getIndex(), fallback);
        }
        Origin origin = expressionOrigin(rel, expression);
        return origin == null ? fallback : indexedValues(origin).orElse(fallback);
    }

    /** Returns the number of distinct values according to an index, or to the declaration of a system view. */
    OptionalDouble indexedValues(Origin origin) {
        if (origin.table != null) {
            // The sample has more groups of a composite primary key than the first stage looks at.
            List<Integer> key = origin.table.primaryKey();
            OptionalDouble sampled = key.size() > 1 && key.get(0) == origin.term && usesLargeSample(origin.table)
                    ? statistics.sampleKeyValues(origin.table)
                    : OptionalDouble.empty();
            return sampled.isPresent() ? sampled : statistics.distinctValues(origin.table, origin.term);
        }
        return OptionalDouble.of(origin.view().distinctValues(origin.term));
    }

    /** Estimates the number of distinct values of a field from a sample of its table, or returns {@code fallback}. */
    public double sampledDistinct(RelNode rel, int field, double fallback) {
        Origin origin = origin(rel, field);
        if (origin == null || origin.table == null) {
            return fallback;
        }
        TableSample.Size size = usesLargeSample(origin.table) ? TableSample.Size.LARGE : TableSample.Size.SMALL;
        return statistics.sampleDistinctValues(origin.table, origin.term, size).orElse(fallback);
    }

    private OptionalDouble sampledValues(Origin origin) {
        return origin.table != null && usesLargeSample(origin.table)
                ? statistics.sampleDistinctValues(origin.table, origin.term, TableSample.Size.LARGE)
                : OptionalDouble.empty();
    }

    /** Returns the unfiltered row count of the table that a field comes from, or infinity if there is none. */
    public double tableRows(RelNode rel, int field) {
        Origin origin = origin(rel, field);
        return origin == null || origin.table == null ? Double.POSITIVE_INFINITY : rows(origin.rel);
    }

    /** Returns whether a field comes from a column or expression that is part of a key or an index. */
    public boolean isIndexed(RelNode rel, int field) {
        Origin origin = origin(rel, field);
        if (origin == null) {
            return false;
        }
        if (origin.table == null) {
            return origin.view().keys().contains(origin.term);
        }
        TableTerms terms = statistics.terms(origin.table);
        return origin.table.primaryKey().contains(origin.term)
                || Lists.anyMatch(
                        origin.table.indexes(),
                        index -> IntStream.range(0, index.columns().size())
                                .anyMatch(part -> terms.term(index, part) == origin.term));
    }

    /** A column or indexed expression of a scanned table. {@code table} is null for a system view. */
    record Origin(TableScan rel, @Nullable TableDef table, int term) {
        VirtualTable view() {
            return (VirtualTable) Objects.requireNonNull(ScanRel.source(rel));
        }
    }

    /** Traces a field to the table that it comes from. Returns null if there is none. */
    @Nullable
    Origin origin(RelNode rel, int field) {
        if (rel instanceof TableScan scan) {
            CatalogTable table = CatalogTable.of(scan);
            return ScanRel.source(scan) instanceof SnapshotRelation
                    ? null
                    : new Origin(scan, table == null ? null : table.table(), field);
        }
        if (rel instanceof Project project && project.getProjects().get(field) instanceof RexInputRef input) {
            return origin(project.getInput(), input.getIndex());
        }
        if (rel instanceof BiRel join) {
            int left = join.getLeft().getRowType().getFieldCount();
            return field < left ? origin(join.getLeft(), field) : origin(join.getRight(), field - left);
        }
        return rel instanceof Filter filter ? origin(filter.getInput(), field) : otherOrigin(rel, field);
    }

    private @Nullable Origin otherOrigin(RelNode rel, int field) {
        if (rel instanceof Sort
                || (rel instanceof OperatorRel operator
                        && (operator.isStreaming() || operator.partition().get(field)))) {
            return origin(rel.getInput(0), field);
        }
        if (rel instanceof SetOp) { // The largest input determines both the cost and the number of values.
            return origin(Collections.max(rel.getInputs(), Comparator.comparingDouble(this::rows)), field);
        }
        if (rel instanceof Project project) {
            RexNode expression = project.getProjects().get(field);
            if (expression instanceof RexCall call
                    && Rexes.toExpr(call) instanceof CastExpr cast
                    && cast.preservesValues()) {
                expression = call.getOperands().get(0);
            }
            return expression instanceof RexInputRef input
                    ? origin(project.getInput(), input.getIndex())
                    : expressionOrigin(project.getInput(), expression);
        }
        return rel instanceof Aggregate aggregate && field < aggregate.getGroupCount()
                ? origin(aggregate.getInput(), aggregate.getGroupSet().nth(field))
                : null;
    }

    /** Matches an expression over a possibly filtered scan to an indexed expression. Returns null if there is none. */
    private @Nullable Origin expressionOrigin(RelNode input, RexNode expression) {
        RelNode node = input;
        while (node instanceof Filter) {
            node = node.getInput(0);
        }
        CatalogTable table = CatalogTable.of(node);
        if (table == null) {
            return null;
        }
        int term = statistics.terms(table.table()).term(Rexes.toExpr(expression));
        return term == TableTerms.NONE ? null : new Origin((TableScan) node, table.table(), term);
    }
}
