package org.tarndb.planner.optimizer.statistics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.InvertedAccess;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.ReadView;

/** Selectivity estimation. Conditions are assumed to be statistically independent. */
final class Selectivity {
    private static final double EQUALITY = 0.1;
    private static final double RANGE = 1 / 3.0;
    private static final double PATTERN = 0.1;
    private static final double IS_NULL = 0.1;
    private static final double UNKNOWN = 0.25;

    /** The limit for a product of guesses. Applications often combine several flags that almost every row has. */
    private static final double MIN_GUESS = 0.01;

    private final RowEstimator estimator;
    private final TableStatistics statistics;

    private final boolean samples;

    /** @param samples whether to test search conditions on a sample of rows */
    Selectivity(RowEstimator estimator, TableStatistics statistics, boolean samples) {
        this.samples = samples;
        this.estimator = estimator;
        this.statistics = statistics;
    }

    double of(RelNode rel, RexNode condition) {
        CatalogTable table = CatalogTable.of(rel);
        return table == null
                ? withoutIndex(rel, condition)
                : ofScan(rel, table.table(), Rexes.toExpr(Rexes.conjuncts(condition)));
    }

    /** Estimates with the search that uses the most conjuncts, and then continues with the others. */
    double ofScan(RelNode scan, TableDef table, List<Expr> conjuncts) {
        if (table.isPartitioned()) {
            return ofPartitions(scan, table, conjuncts);
        }
        KeyAccess best = statistics.searches(table, conjuncts).all().get(0);
        if (best.unused().size() == conjuncts.size()) {
            return withoutKey(scan, table, conjuncts);
        }
        double fraction = Math.min(1, estimator.keys().rows(best) / Math.max(1, statistics.rows(table)));
        return best.unused().isEmpty() || best.isUniqueLookup()
                ? fraction
                : fraction * withoutSamples().ofScan(scan, table, best.unused());
    }

    private double withoutKey(RelNode scan, TableDef table, List<Expr> conjuncts) {
        InvertedAccess inverted = statistics.invertedSearch(table, conjuncts);
        if (inverted != null) {
            double found = Math.min(1, statistics.rows(table, inverted) / Math.max(1, statistics.rows(table)));
            return inverted.unused().isEmpty()
                    ? found
                    : found * withoutSamples().ofScan(scan, table, inverted.unused());
        }
        List<Expr> testable =
                estimator.usesLargeSample(table) ? Lists.filter(conjuncts, PlanGuards::isObservableForRow) : List.of();
        if (testable.isEmpty()) {
            return guess(scan, table, conjuncts);
        }
        // One test of all conjuncts accounts for their correlation, as between the two ends of a range.
        return statistics.measureSelectivity(table, Logical.and(testable), guess(scan, table, testable))
                * guess(scan, table, Lists.filter(conjuncts, conjunct -> !testable.contains(conjunct)));
    }

    private double guess(RelNode scan, TableDef table, List<Expr> conjuncts) {
        double product = 1;
        double measured = 1;
        TableDef scanned = Objects.requireNonNull(CatalogTable.of(scan)).table();
        for (RexNode conjunct : Rexes.toRex(PartitionPruning.translate(conjuncts, table, scanned))) {
            double factor = withoutIndex(scan, conjunct);
            product *= factor;
            measured *= factor < EQUALITY ? factor : 1; // Only a count or a sample yields so little.
        }
        return Math.max(product, Math.min(MIN_GUESS, measured));
    }

    /** Returns an instance for the rows that an index finds, which may cost less to read than a sample. */
    private Selectivity withoutSamples() {
        return samples ? new Selectivity(estimator, statistics, false) : this;
    }

    private double ofPartitions(RelNode scan, TableDef table, List<Expr> conjuncts) {
        ReadView view = statistics.viewOf(table);
        PartitionPruning pruning = PartitionPruning.of(view.catalog(), table, conjuncts, statistics);
        TableDef sample = pruning.sample();
        return sample == null
                ? 0
                : Math.min(1, pruning.scale() * statistics.rows(sample) / Math.max(1, statistics.rows(table)))
                        * estimator
                                .withoutValues(view)
                                .selectivity(
                                        (TableScan) scan, sample, PartitionPruning.translate(conjuncts, table, sample));
    }

    private double withoutIndex(RelNode rel, RexNode condition) {
        return switch (condition.getKind()) {
            case AND -> {
                double product = 1;
                for (RexNode operand : ((RexCall) condition).getOperands()) {
                    product *= of(rel, operand);
                }
                yield product;
            }
            case OR -> {
                double none = 1;
                for (RexNode operand : ((RexCall) condition).getOperands()) {
                    none *= 1 - of(rel, operand);
                }
                yield 1 - none;
            }
            case NOT -> 1 - of(rel, ((RexCall) condition).getOperands().get(0));

            default -> simple(rel, condition);
        };
    }

    private double simple(RelNode rel, RexNode condition) {
        return switch (condition.getKind()) {
            case EQUALS, IS_NOT_DISTINCT_FROM -> equality(rel, (RexCall) condition);
            case NOT_EQUALS, IS_DISTINCT_FROM -> 1 - equality(rel, (RexCall) condition);
            case LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL -> RANGE;

            case IS_NULL -> IS_NULL;
            case IS_NOT_NULL -> 1 - IS_NULL;
            default -> ofOpaque(rel, Rexes.toExpr(condition));
        };
    }

    private double ofOpaque(RelNode rel, Expr condition) {
        if (condition instanceof Call call && call.function() == Intrinsic.IS_NOT_TRUE) {
            return 1 - EQUALITY;
        }
        if (condition instanceof InSet in) {
            return Math.min(0.9, in.items().size() / distinct(rel, Rexes.toRex(in.operand()), true));
        }
        return condition instanceof Call call && call.function().sqlName().startsWith("~")
                ? sampled(rel, condition, PATTERN)
                : UNKNOWN;
    }

    /** Corrects the guess for a search condition, which often selects hardly any rows. */
    private double sampled(RelNode rel, Expr condition, double guess) {
        CatalogTable table = CatalogTable.of(rel);
        return table == null || !samples ? guess : statistics.sampleSelectivity(table.table(), condition, guess);
    }

    private double equality(RelNode rel, RexCall call) {
        for (RexNode operand : call.getOperands()) {
            if (Rexes.usesFields(operand, 0, Integer.MAX_VALUE)) {
                Expr condition = Rexes.toExpr(call);
                // Each candidate for a lookup join has such a comparison, which does not justify reading rows.
                double guess = 1 / distinct(rel, operand, !Exprs.contains(condition, CorrelationRef.class::isInstance));
                return operand instanceof RexInputRef || guess < EQUALITY ? guess : sampled(rel, condition, guess);
            }
        }
        return EQUALITY;
    }

    /** Estimates the number of distinct values from an index, or else from a sample if that finds many. */
    private double distinct(RelNode rel, RexNode operand, boolean sample) {
        double indexed = estimator.distinct(rel, operand, 0);
        if (indexed > 0) {
            return indexed;
        }
        return sample && operand instanceof RexInputRef column
                ? Math.max(1 / EQUALITY, estimator.sampledDistinct(rel, column.getIndex(), 0))
                : 1 / EQUALITY;
    }

    /** Estimates the selectivity of join conjuncts over the left fields followed by the right fields. */
    double ofJoin(RelNode left, RelNode right, List<RexNode> conjuncts) {
        int leftFields = left.getRowType().getFieldCount();
        Map<List<RelNode>, Double> keyValues = conjuncts.size() == 1 ? Map.of() : new LinkedHashMap<>();
        double result = 1;
        for (RexNode conjunct : conjuncts) {
            if ((conjunct.isA(SqlKind.EQUALS) || conjunct.isA(SqlKind.IS_NOT_DISTINCT_FROM))
                    && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef a
                    && ((RexCall) conjunct).getOperands().get(1) instanceof RexInputRef b
                    && (a.getIndex() < leftFields) != (b.getIndex() < leftFields)) {
                JoinColumn first = new JoinColumn(left, Math.min(a.getIndex(), b.getIndex()));
                JoinColumn second = new JoinColumn(right, Math.max(a.getIndex(), b.getIndex()) - leftFields);
                if (conjuncts.size() == 1) {
                    return 1 / distinctKeys(first, second);
                }
                // Several equalities between two tables usually form one foreign key, so they are not independent.
                double referencedRows = Math.min(estimator.rows(first.source()), estimator.rows(second.source()));
                keyValues.merge(
                        List.of(first.source(), second.source()),
                        distinctKeys(first, second),
                        (x, y) -> Math.max(Math.max(x, y), Math.min(x * y, referencedRows)));
            } else {
                result *= ofOtherJoinConjunct(left, right, conjunct);
            }
        }
        double combinations = 1;
        for (double values : keyValues.values()) {
            combinations *= values;
        }
        return result / combinations;
    }

    private double ofOtherJoinConjunct(RelNode left, RelNode right, RexNode conjunct) {
        int leftFields = left.getRowType().getFieldCount();
        return switch (conjunct.getKind()) {
            case OR ->
                Math.min(
                        UNKNOWN,
                        RelOptUtil.disjunctions(conjunct).stream()
                                .mapToDouble(branch -> ofJoin(left, right, betweenSides(branch, leftFields)))
                                .sum());
            case EQUALS, IS_NOT_DISTINCT_FROM -> EQUALITY;
            case LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL -> RANGE;
            default -> UNKNOWN;
        };
    }

    /** Returns the conjuncts that use both inputs. The others have usually been applied to an input already. */
    private static List<RexNode> betweenSides(RexNode condition, int leftFields) {
        return Lists.filter(Rexes.conjuncts(condition), conjunct -> {
            ImmutableBitSet fields = Rexes.inputFields(List.of(conjunct));
            return fields.length() > leftFields && fields.nextSetBit(0) < leftFields;
        });
    }

    /**
     * Estimates the number of values that two joined columns take before any filter. A column without an index is
     * assumed to reference one that has an index.
     */
    private static double distinctKeys(JoinColumn a, JoinColumn b) {
        JoinColumn larger = a.maxValues > b.maxValues ? a : b;
        JoinColumn smaller = larger == a ? b : a;
        double indexed = larger.indexedValues();
        if (indexed < smaller.maxValues) {
            indexed = Math.max(indexed, smaller.indexedValues());
        }
        return indexed > 0 ? indexed : Math.max(a.sampledValues(), b.sampledValues());
    }

    private final class JoinColumn {
        private final RelNode rel;
        private final int field;
        private final RowEstimator.@Nullable Origin origin;

        /** An upper bound for {@link #indexedValues}, which needs no sample. */
        final double maxValues;

        JoinColumn(RelNode rel, int field) {
            this.rel = rel;
            this.field = field;
            this.origin = estimator.origin(rel, field);
            TableDef table = origin == null ? null : origin.table();
            this.maxValues = table == null ? Double.POSITIVE_INFINITY : Math.max(1, statistics.rows(table));
        }

        RelNode source() {
            return origin == null ? rel : origin.rel();
        }
        /** Returns the number of distinct values according to an index, or 0 if there is none. */
        double indexedValues() {
            return origin == null ? 0 : estimator.indexedValues(origin).orElse(0);
        }

        double sampledValues() {
            return estimator.sampledDistinct(rel, field, estimator.distinct(rel, field));
        }
    }
}
