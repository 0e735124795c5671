package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.NearestScan;
import org.tarndb.planner.exec.sort.ApproximateTopN;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.optimizer.ScanPlanner.Request;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for {@code ORDER BY distance LIMIT count}. It requests an {@linkplain RequiredProperties#approximate
 * approximate} order, which only a {@link NearestScan} uses.
 */
final class NearestPlanner {
    /** The cost of decoding a vector and computing a distance. The unit is a row that holds a vector. */
    static final double DISTANCE = 4;

    private static final double PREPARE = 100;
    private static final double SKETCH = 0.04;

    /** The cost of each row that a search returns, for which it has to read several. */
    private static final double NEIGHBOR = 5 * (Cost.FETCH + DISTANCE);

    private NearestPlanner() {}

    /** Returns whether an expression is an operator such as {@code <->}. */
    static boolean isDistance(Expr expr) {
        return expr instanceof Call call
                && call.type().equals(SqlType.DOUBLE)
                && call.arguments().size() == 2
                && call.function() instanceof FunctionDefinition function
                && function.routine() == null
                && function.sqlName().startsWith("<");
    }

    /** Returns a plan for a sort with a limit that uses an index, or null if the exact plan is cheaper. */
    static @Nullable Candidate plan(
            PhysicalPlanner planner, Sort sort, List<SortKey> keys, double needed, Candidate exact) {
        RelNode input = sort.getInput();
        SortKey key = keys.get(0);
        if (key.descending() || key.nullsFirst() || !Rels.isRepeatable(input)) {
            return null;
        }
        Candidate nearest = planner.plan(input, new RequiredProperties(List.of(key), needed, true));
        if (!nearest.ordered()
                || !hasNearestScan(nearest.plan())
                || nearest.cost() >= exact.cost() + DISTANCE * nearest.rows()) {
            return null;
        }
        CompiledExpr offset = sort.offset == null ? null : ExprCompiler.compile(Rexes.toExpr(sort.offset));
        CompiledExpr fetch = ExprCompiler.compile(Rexes.toExpr(Objects.requireNonNull(sort.fetch)));
        return new Candidate(
                new ApproximateTopN(nearest.plan(), keys, offset, fetch, exact.plan()),
                nearest.cost(),
                exact.ordered());
    }

    private static boolean hasNearestScan(Plan plan) {
        return plan instanceof NearestScan
                || (!(plan instanceof ApproximateTopN)
                        && Lists.anyMatch(plan.inputs(), NearestPlanner::hasNearestScan));
    }

    /**
     * Moves an output of a projection one step toward the table that it depends on, so that the sort key becomes a
     * column of the input. Returns null if that is not possible.
     */
    static @Nullable RelNode pushDown(Project project, int output) {
        List<Expr> outputs = new ArrayList<>(Rexes.toExpr(project.getProjects()));
        Expr distance = outputs.get(output);
        List<RexNode> conjuncts = new ArrayList<>();
        RelNode source = ProjectFilterPlanner.collectFilters(project.getInput(), conjuncts);
        if (!isDistance(distance)) {
            return null;
        }
        int width = Rels.width(source);
        RelNode extended = null;
        int position = width;
        if (source instanceof Project below) {
            List<Expr> inputs = Rexes.toExpr(below.getProjects());
            extended = Rels.project(
                    below.getInput(),
                    Lists.concat(
                            inputs, List.of(Exprs.replaceColumns(distance, column -> inputs.get(column.index())))));
        } else if (source instanceof OperatorRel operator && operator.isBarrier()) {
            // The plan is used only if an index knows the operator, which then cannot fail for some rows.
            extended = OperatorRel.barrier(append(operator.getInput(0), distance));
        } else if (source instanceof Join join) {
            int leftWidth = Rels.width(join.getLeft());
            BitSet used = new BitSet();
            Exprs.collectColumns(distance, used);
            if (used.length() <= leftWidth && !join.getJoinType().generatesNullsOnLeft()) {
                position = leftWidth;
                extended = Rels.join(
                        append(join.getLeft(), distance),
                        join.getRight(),
                        Rels.remapFields(join.getCondition(), skipping(leftWidth)),
                        join.getJoinType());
            } else if (used.nextSetBit(0) >= leftWidth && !join.getJoinType().generatesNullsOnRight()) {
                RelNode right = append(join.getRight(), Exprs.remapColumns(distance, field -> field - leftWidth));
                extended = Rels.join(join.getLeft(), right, join.getCondition(), join.getJoinType());
            }
        }
        if (extended == null) {
            return null;
        }
        IntUnaryOperator fields = skipping(position);
        outputs.replaceAll(expr -> Exprs.remapColumns(expr, fields));
        outputs.set(output, new ColumnRef(position, distance.type(), true));
        return Rels.project(
                Rels.filter(extended, Lists.map(conjuncts, conjunct -> Rels.remapFields(conjunct, fields))), outputs);
    }

    private static RelNode append(RelNode input, Expr value) {
        return Rels.project(input, Lists.concat(Rels.columns(input), List.of(value)));
    }

    private static IntUnaryOperator skipping(int position) {
        return field -> field < position ? field : field + 1;
    }

    /** Returns a scan in the order of an expression, or null if no index provides it. */
    static @Nullable Candidate scan(Request request, Expr order, TableStatistics statistics, List<Integer> columns) {
        TableDef table = request.table();
        TableTerms terms = statistics.terms(table);
        for (IndexEntries index : statistics.invertedIndexes(table, request.conjuncts())) {
            Function<Expr, @Nullable Expr> targets = expr -> targetOf(expr, index, terms);
            Expr target = targets.apply(order);
            if (target != null) {
                List<NearestScan.Cutoff> cutoffs = new ArrayList<>();
                List<Expr> others = new ArrayList<>();
                for (Expr conjunct : request.conjuncts()) {
                    if (!addCutoff(conjunct, targets, cutoffs)) {
                        others.add(conjunct);
                    }
                }
                double rows = statistics.rows(table);
                double selectivity =
                        others.isEmpty() ? 1 : request.selectivity().applyAsDouble(others);
                double expected = Math.min(rows, request.required().rows() / Math.max(selectivity, Double.MIN_NORMAL));
                NearestScan scan = new NearestScan(
                        table,
                        index.index(),
                        ExprCompiler.compile(target),
                        columns,
                        ScanPlanner.filter(request, request.conjuncts()),
                        cutoffs,
                        expected,
                        rows * selectivity,
                        request.source().alias());
                return new Candidate(
                        request.source().applyAsOf(scan), PREPARE + rows * SKETCH + expected * NEIGHBOR, true);
            }
        }
        return null;
    }

    /** Returns the other operand if an expression is a distance by which an index can search, and otherwise null. */
    private static @Nullable Expr targetOf(Expr expr, IndexEntries index, TableTerms terms) {
        if (expr instanceof Call call
                && isDistance(call)
                && index.operatorClass(0) instanceof DistanceClass distances
                && distances.ordersBy(call.function().sqlName())) {
            for (int i = 0; i < 2; i++) {
                int term = terms.term(call.arguments().get(i));
                Expr other = call.arguments().get(1 - i);
                if (term != TableTerms.NONE && term == terms.term(index.index(), 0) && !Exprs.usesColumns(other)) {
                    return other;
                }
            }
        }
        return null;
    }

    /** Recognizes a threshold such as {@code 1 - distance > 0.8}. */
    private static boolean addCutoff(
            Expr conjunct, Function<Expr, @Nullable Expr> targets, List<NearestScan.Cutoff> cutoffs) {
        List<Expr> found = new ArrayList<>();
        Expr condition = replaceDistances(conjunct, targets, found);
        if (found.size() != 1 || direction(condition) >= 0) {
            return false;
        }
        Expr distance = new ColumnRef(0, SqlType.DOUBLE, false);
        return cutoffs.add(new NearestScan.Cutoff(
                ExprCompiler.compile(found.get(0)),
                ExprCompiler.compile(Exprs.replaceColumns(condition, column -> distance))));
    }

    private static Expr replaceDistances(Expr expr, Function<Expr, @Nullable Expr> targets, List<Expr> found) {
        Expr target = targets.apply(expr);
        if (target == null) {
            return Exprs.mapChildren(expr, child -> replaceDistances(child, targets, found));
        }
        found.add(target);
        return new ColumnRef(Integer.MAX_VALUE, SqlType.DOUBLE, false);
    }

    /** Returns 1 if an expression never falls as the distance grows, -1 if it never rises, and 0 if that is unknown. */
    private static int direction(Expr expr) {
        if (expr instanceof ColumnRef column) {
            return column.index() == Integer.MAX_VALUE ? 1 : 0;
        } else if (expr instanceof CastExpr cast) {
            return cast.type().kind().isNumeric() ? direction(cast.operand()) : 0;
        } else if (!(expr instanceof Call call) || call.arguments().size() != 2) {
            return 0;
        } else {
            Expr left = call.arguments().get(0);
            Expr right = call.arguments().get(1);
            int ofLeft = Exprs.usesColumns(right) ? 0 : direction(left);
            int ofRight = Exprs.usesColumns(left) ? 0 : direction(right);
            return switch (call.function().sqlName()) {
                case "+" -> ofLeft + ofRight;
                case "-", ">", ">=" -> ofLeft - ofRight;
                case "<", "<=" -> ofRight - ofLeft;
                case "round" -> call.function() instanceof FunctionDefinition f && f.routine() == null ? ofLeft : 0;
                case "*", "/" ->
                    right instanceof Literal factor && factor.value() instanceof Number number
                            ? ofLeft * (int) Math.signum(number.doubleValue())
                            : 0;
                default -> 0;
            };
        }
    }
}
