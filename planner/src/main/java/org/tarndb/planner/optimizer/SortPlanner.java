package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.FetchValues;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.SortedMerge;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for ORDER BY, OFFSET and FETCH. It omits the sort for ordered input. For a limit, it uses top-N and also
 * considers an incremental sort.
 */
final class SortPlanner {

    /** The longest prefix of the keys that is requested for an incremental sort. */
    private static final int MAX_PRESORTED = 3;

    private final PhysicalPlanner planner;

    SortPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Sort sort, RequiredProperties required) {
        List<SortKey> keys = Rels.sortKeys(sort);
        double offset = sort.offset == null ? 0 : planner.estimator().count(sort.offset);
        double fetch = sort.fetch == null
                ? Double.POSITIVE_INFINITY
                : planner.estimator().count(sort.fetch);
        boolean limited = sort.offset != null || sort.fetch != null;
        List<SortKey> order = keys.isEmpty() && !limited ? required.order() : keys;
        double needed =
                Math.min(fetch, order.equals(required.order()) || isPrefix(required, keys) ? required.rows() : fetch)
                        + offset;
        Sorted input = sorted(sort.getInput(), new RequiredProperties(order, needed), !keys.isEmpty());
        double rows = Math.min(Math.max(input.source.rows() - offset, 0), fetch);
        Expr offsetExpr = sort.offset == null ? null : Rexes.toExpr(sort.offset);
        Expr fetchExpr = sort.fetch == null ? null : Rexes.toExpr(sort.fetch);
        Plan plan = input.source.plan();
        double cost = input.source.cost();
        if (input.presorted < keys.size()) {
            if (fetchExpr != null) {
                BiFunction<Plan, List<SortKey>, TopN> top =
                        (source, by) -> TopN.of(source, by, input.presorted, offsetExpr, fetchExpr, false, rows);
                if (plan.outputTypes().get(keys.get(0).column()).equals(SqlType.DOUBLE)
                        && Rels.contains(sort.getInput(), NearestPlanner::isDistance)) {
                    // All pages must use the same order, so the choice ignores the offset.
                    Candidate firstPages = new Candidate(
                            sortBeforeFetching(plan, keys, top.andThen(TopN::keepingSkipped)),
                            cost + Cost.topN(input.rows, Math.min(input.rows, fetch)),
                            isPrefix(required, keys));
                    Candidate nearest = NearestPlanner.plan(planner, sort, keys, fetch, firstPages);
                    if (nearest != null) {
                        return nearest;
                    }
                }
                return new Candidate(
                        sortBeforeFetching(plan, keys, top::apply),
                        cost + Cost.topN(input.rows, Math.min(input.rows, fetch + offset)),
                        isPrefix(required, keys));
            }
            plan = sortBeforeFetching(
                    plan, keys, (source, by) -> new org.tarndb.planner.exec.sort.Sort(source, by, input.presorted));
            cost += Cost.sort(input.rows);
        }
        if (limited) {
            plan = Limit.of(plan, offsetExpr, fetchExpr, rows);
        }
        boolean ordered = keys.isEmpty() && !limited ? input.source.ordered() : isPrefix(required, keys);
        return new Candidate(plan, cost, ordered);
    }

    /**
     * Applies a sort to a plan. If that is a scan or its projection, the large values that neither the keys nor the
     * conditions need are read after the sort.
     */
    private Plan sortBeforeFetching(Plan input, List<SortKey> keys, BiFunction<Plan, List<SortKey>, Plan> sort) {
        if (!((input instanceof Project project ? project.input() : input) instanceof TableScan scan)
                || scan.indexOnly()
                || !planner.scans().hasLargeValues(scan.table())) {
            return sort.apply(input, keys);
        }
        List<Expr> outputs = input instanceof Project project
                ? Lists.map(project.expressions(), CompiledExpr::source)
                : Exprs.columns(scan.outputTypes(), 0);
        BitSet needed = new BitSet();
        for (SortKey key : keys) {
            Exprs.collectColumns(outputs.get(key.column()), needed);
        }
        if (scan.filter() != null) {
            scan.filter().inputColumns().forEach(needed::set);
        }
        List<Integer> columns = new ArrayList<>(scan.columns());
        SortedMap<Integer, Integer> fetched = new TreeMap<>();
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i) >= 0 && !needed.get(i) && planner.scans().hasLargeValues(scan.table(), columns.get(i))) {
                fetched.put(i, columns.set(i, TableColumns.ROW));
            }
        }
        if (fetched.isEmpty() || Lists.anyMatch(outputs, Exprs::isVolatile)) {
            return sort.apply(input, keys);
        }
        TableScan rows = scan.withColumns(columns);
        List<Expr> sorted = new ArrayList<>(Exprs.columns(rows.outputTypes(), 0));
        List<SortKey> appendedKeys = new ArrayList<>();
        for (SortKey key : keys) {
            appendedKeys.add(new SortKey(sorted.size(), key.descending(), key.nullsFirst()));
            sorted.add(outputs.get(key.column()));
        }
        return Project.of(
                new FetchValues(sort.apply(Project.of(rows, sorted), appendedKeys), scan.table(), fetched), outputs);
    }

    /**
     * The input of a sort.
     *
     * @param presorted the number of leading keys whose order it has
     * @param rows the number of rows that the sort reads
     */
    private record Sorted(Candidate source, int presorted, double rows) {
        double cost(double needed) {
            return source.cost() + Cost.topN(rows, Math.min(rows, needed));
        }
    }

    /** Plans an input with as much of an order as pays off. */
    private Sorted sorted(RelNode rel, RequiredProperties required, boolean sorts) {
        Candidate whole = planner.plan(rel, required);
        return whole.ordered() || !sorts
                ? new Sorted(whole, required.order().size(), whole.rows())
                : withPrefix(rel, required, whole);
    }

    private Sorted withPrefix(RelNode rel, RequiredProperties required, Candidate whole) {
        Sorted best = new Sorted(whole, 0, whole.rows());
        int longest = required.rows() < whole.rows() ? Math.min(required.order().size() - 1, MAX_PRESORTED) : 0;
        for (int count = longest; count > 0 && best.presorted == 0; count--) {
            List<SortKey> prefix = required.order().subList(0, count);
            double groups = planner.estimator().groups(rel, Lists.map(prefix, SortKey::column));
            double rows = Math.min(whole.rows(), required.rows() + whole.rows() / groups);
            Sorted partial = new Sorted(planner.plan(rel, new RequiredProperties(prefix, rows)), count, rows);
            if (partial.source.ordered() && partial.cost(required.rows()) < best.cost(required.rows())) {
                best = partial;
            }
        }
        return best;
    }

    /** Plans a relation in a required order, adding a sort if necessary. */
    Candidate inOrder(RelNode rel, RequiredProperties required) {
        Sorted input = sorted(rel, required, true);
        return input.presorted == required.order().size()
                ? input.source
                : new Candidate(
                        new org.tarndb.planner.exec.sort.Sort(input.source.plan(), required.order(), input.presorted),
                        input.source.cost() + Cost.sort(input.rows),
                        true);
    }

    /** Plans a window over a sorted input, if that lets a limit stop early. Otherwise returns null. */
    @Nullable
    Candidate firstWindowRows(RelNode input, Window window, RequiredProperties required) {
        List<SortKey> keys = new ArrayList<>(required.order().stream()
                .takeWhile(key -> window.partition().contains(key.column()))
                .toList());
        for (int column : window.partition()) {
            if (Lists.noneMatch(keys, key -> key.column() == column)) {
                keys.add(new SortKey(column, false, false));
            }
        }
        keys.addAll(window.order());
        if (keys.isEmpty()
                && window.isIncremental()
                && !required.hasOrder()
                && required.rows() < RequiredProperties.NONE.rows()
                && Rels.withoutCalculations(input) instanceof OperatorRel lock
                && lock.isFilterableLock()) {
            // The window reads ahead, and would lock rows that PostgreSQL does not.
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "LIMIT with an unordered window over a locking subquery is not supported")
                    .withHint("Move LIMIT into the subquery.");
        }
        double all = window.estimatedRows();
        double rows = required.rows()
                + (window.isIncremental() ? 1 : all / planner.estimator().groups(input, window.partition()));
        if (rows >= all || !isPrefix(required, keys)) {
            return null;
        }
        Candidate sorted = inOrder(input, new RequiredProperties(keys, rows));
        return new Candidate(
                new Window(sorted.plan(), window.partition(), window.order(), window.calls(), true),
                sorted.cost() + rows,
                true);
    }

    /** Plans FETCH ... WITH TIES over an input that needs no sort. Returns null if there is none. */
    @Nullable
    Candidate firstTies(RelNode input, TopN ties, RequiredProperties required) {
        double rows = Stream.of(ties.offset(), ties.fetch())
                .mapToDouble(count -> count == null ? 0 : planner.estimator().count(Rexes.toRex(count.source())))
                .sum();
        Candidate sorted = planner.plan(input, new RequiredProperties(ties.keys(), rows + 1));
        Plan plan = new TopN(
                sorted.plan(), ties.keys(), ties.keys().size(), ties.offset(), ties.fetch(), true, false, rows);
        return sorted.ordered() ? new Candidate(plan, sorted.cost() + rows, isPrefix(required, ties.keys())) : null;
    }

    /** Merges inputs in the required order, sorting those that lack it. */
    static Candidate merge(List<Candidate> inputs, RequiredProperties required) {
        List<Plan> plans = new ArrayList<>();
        double cost = 0;
        for (Candidate input : inputs) {
            plans.add(
                    input.ordered()
                            ? input.plan()
                            : new org.tarndb.planner.exec.sort.Sort(input.plan(), required.order()));
            cost += input.cost() + (input.ordered() ? 0 : Cost.sort(input.rows()));
        }
        Plan plan = new SortedMerge(plans, required.order());
        return new Candidate(plan, cost + Math.min(plan.estimatedRows(), required.rows()) * Cost.HASH_PROBE, true);
    }

    private static boolean isPrefix(RequiredProperties required, List<SortKey> keys) {
        return !required.hasOrder()
                || (required.order().size() <= keys.size()
                        && keys.subList(0, required.order().size()).equals(required.order()));
    }
}
