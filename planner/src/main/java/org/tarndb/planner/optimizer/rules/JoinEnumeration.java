package org.tarndb.planner.optimizer.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.DpHyp;
import org.apache.calcite.rel.rules.HyperEdge;
import org.apache.calcite.rel.rules.HyperGraph;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.tools.RelBuilder;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.type.SqlType;

/**
 * The search for join orders with Calcite's DPhyp (Moerkotte and Neumann, "Dynamic Programming Strikes Back", SIGMOD
 * 2008). Unlike the first stage, it compares the costs of physical plans, and also joins along implied equalities.
 */
public final class JoinEnumeration implements Rels.Rewrite, RuleRunner.Conversion {
    /** DPhyp visits subsets that it cannot join, so the budget alone does not bound its time. */
    private static final int MAX_INPUTS = 16;

    /** The number of columns of one input for which an equality is repeated. */
    private static final int MAX_EQUAL_COLUMNS = 4;

    private final RowEstimator estimator;
    private final ToDoubleFunction<RelNode> costs;

    /** The costs of inner joins by their inputs. The physical planner considers both directions at once. */
    private final Map<Set<RelNode>, Double> innerJoins = new HashMap<>();

    private int budget;

    /** A tree for Calcite, and its column for each column of the original relation. */
    private record Tree(RelNode rel, List<Integer> columns) {}

    /**
     * Creates a search.
     *
     * @param costs returns the cost of the best physical plan for a relation
     * @param budget the number of joins that may be planned. A search that needs more keeps the given order.
     */
    public JoinEnumeration(RowEstimator estimator, ToDoubleFunction<RelNode> costs, int budget) {
        this.estimator = estimator;
        this.costs = costs;
        this.budget = budget;
    }

    @Override
    public RelNode apply(RelNode rel) {
        int inputs = rel instanceof Join ? countInputs(rel) : 1;
        if (inputs < 3 || inputs > MAX_INPUTS || budget <= 0) {
            return Rels.mapInputs(rel, this);
        }
        RuleRunner runner = new RuleRunner(estimator, this);
        Tree tree = expose(rel);
        RelNode best = search(tree.rel, runner);
        return Rels.select(runner.convert(best == null ? tree.rel : best), tree.columns);
    }

    private @Nullable RelNode search(RelNode joins, RuleRunner runner) {
        if (!(runner.run(RuleRunner.TO_HYPERGRAPH, joins, MAX_INPUTS) instanceof HyperGraph graph)) {
            return null;
        }
        int pairs = countPairs(graph);
        if (pairs > budget) {
            return null;
        }
        budget -= pairs;
        RelBuilder builder = RuleRunner.BUILDERS.create(joins.getCluster(), null);
        DpHyp search = new DpHyp(graph, builder, runner.metadata(), Integer.MAX_VALUE);
        search.startEnumerateJoin();
        return search.getBestPlan();
    }

    /** Returns an upper bound for the number of joins that a search plans. It stops counting beyond the budget. */
    private int countPairs(HyperGraph graph) {
        int[] neighbors = new int[graph.getInputs().size()];
        for (HyperEdge edge : graph.getEdges()) {
            int ends = (int) edge.getEndpoint();
            for (int input = 0; input < neighbors.length; input++) {
                neighbors[input] |= (ends >> input & 1) * ends;
            }
        }
        boolean[] isConnected = new boolean[1 << neighbors.length];
        int pairs = 0;
        for (int set = 1; set < isConnected.length && pairs <= budget; set++) {
            for (int input = 0; input < neighbors.length; input++) {
                int rest = set & ~(1 << input);
                isConnected[set] |= rest == 0 || (isConnected[rest] && (neighbors[input] & rest) != 0);
            }
            for (int part = (set - 1) & set; isConnected[set] && part > (set ^ part); part = (part - 1) & set) {
                pairs += isConnected[part] && isConnected[set ^ part] ? 1 : 0;
            }
        }
        return pairs;
    }

    private static boolean isReorderable(RelNode rel) {
        return rel instanceof Project project
                ? Rels.selectsColumns(project) && isReorderable(project.getInput())
                : rel instanceof Join join && RuleGuards.canReorder(join);
    }

    private static int countInputs(RelNode rel) {
        if (!isReorderable(rel)) {
            return 1;
        }
        if (!(rel instanceof Join join)) {
            return countInputs(rel.getInput(0));
        }
        return switch (join.getJoinType()) {
            case INNER -> countInputs(join.getLeft()) + countInputs(join.getRight());
            case RIGHT -> 1 + countInputs(join.getRight());
            default -> countInputs(join.getLeft()) + 1;
        };
    }

    /** Returns the joins that may move, without the projections between them. */
    private Tree expose(RelNode rel) {
        if (!isReorderable(rel)) {
            return hide(rel);
        }
        if (rel instanceof Project project) {
            Tree input = expose(project.getInput());
            return new Tree(
                    input.rel,
                    Lists.map(project.getProjects(), column -> input.columns.get(((RexInputRef) column).getIndex())));
        }
        Join join = (Join) rel;
        boolean swap = join.getJoinType() == JoinRelType.RIGHT;
        JoinRelType type = swap ? JoinRelType.LEFT : join.getJoinType();
        Tree left = expose(join.getInput(swap ? 1 : 0));
        // No join can move into or out of the right input of an outer, semi or anti join.
        Tree right = type == JoinRelType.INNER ? expose(join.getRight()) : hide(join.getInput(swap ? 0 : 1));
        List<Integer> shifted = Lists.map(right.columns, column -> column + Rels.width(left.rel));
        List<Integer> columns = swap ? Lists.concat(shifted, left.columns) : Lists.concat(left.columns, shifted);
        Join exposed = (Join) Rels.join(left.rel, right.rel, Rels.remapFields(join.getCondition(), columns::get), type);
        return new Tree(
                type == JoinRelType.INNER ? withImpliedKeys(exposed) : exposed, columns.subList(0, Rels.width(join)));
    }

    private Tree hide(RelNode rel) {
        return new Tree(RuleRunner.input(apply(rel)), Lists.range(Rels.width(rel)));
    }

    /** Adds {@code a = c} for {@code a = b AND b = c}, so that the tables of {@code a} and {@code c} can join first. */
    private static RelNode withImpliedKeys(Join join) {
        Set<Expr> conjuncts = new LinkedHashSet<>(Rels.conjuncts(join.getCondition()));
        for (ColumnFacts.Equality key : RuleGuards.exactKeys(join)) {
            for (int left : first(equalColumns(join.getLeft(), key.left()))) {
                for (int right : first(equalColumns(join.getRight(), key.right()))) {
                    if (left != key.left() || right != key.right()) {
                        conjuncts.add(equality(join, left, right));
                    }
                }
            }
        }
        return Rels.join(join.getLeft(), join.getRight(), Logical.and(List.copyOf(conjuncts)), JoinRelType.INNER);
    }

    private static List<Integer> first(Set<Integer> columns) {
        return List.copyOf(columns).subList(0, Math.min(columns.size(), MAX_EQUAL_COLUMNS));
    }

    private static Expr equality(Join join, int left, int right) {
        int second = Rels.width(join.getLeft()) + right;
        return Call.of(
                Intrinsic.EQUAL,
                SqlType.BOOLEAN,
                new ColumnRef(left, Rels.type(join.getLeft(), left), true),
                new ColumnRef(second, Rels.type(join.getRight(), right), true));
    }

    /** Returns a column, followed by those that inner joins make equal to it in all rows. */
    private static Set<Integer> equalColumns(RelNode rel, int column) {
        List<int[]> pairs = new ArrayList<>();
        collectKeys(rel, 0, pairs);
        Set<Integer> equal = new LinkedHashSet<>(List.of(column));
        for (int known = 0; known < equal.size(); ) {
            known = equal.size();
            for (int[] pair : pairs) {
                if (equal.contains(pair[0]) || equal.contains(pair[1])) {
                    equal.addAll(List.of(pair[0], pair[1]));
                }
            }
        }
        return equal;
    }

    private static void collectKeys(RelNode rel, int offset, List<int[]> pairs) {
        if (rel instanceof Join join && !join.getJoinType().generatesNullsOnLeft()) {
            collectKeys(join.getLeft(), offset, pairs);
            if (join.getJoinType() == JoinRelType.INNER) {
                int right = offset + Rels.width(join.getLeft());
                collectKeys(join.getRight(), right, pairs);
                RuleGuards.exactKeys(join)
                        .forEach(key -> pairs.add(new int[] {offset + key.left(), right + key.right()}));
            }
        }
    }

    /**
     * Omits the equalities that others imply, because estimates would count them twice. It prefers those between the
     * same two tables, which the estimates treat as one foreign key.
     */
    @Override
    public RelNode join(RelNode left, RelNode right, Expr condition, JoinRelType type) {
        Join join = (Join) Rels.join(left, right, condition, type);
        List<ColumnFacts.Equality> keys = new ArrayList<>(RuleGuards.exactKeys(join));
        if (type != JoinRelType.INNER || keys.size() < 2) {
            return join;
        }
        List<List<RelNode>> links = Lists.map(keys, key -> link(join, key));
        keys.sort(Comparator.comparingInt(key -> -Collections.frequency(links, link(join, key))));
        List<ColumnFacts.Equality> kept = new ArrayList<>();
        for (ColumnFacts.Equality key : keys) {
            Set<Integer> lefts = equalColumns(left, key.left());
            Set<Integer> rights = equalColumns(right, key.right());
            if (Lists.noneMatch(kept, other -> lefts.contains(other.left()) && rights.contains(other.right()))) {
                kept.add(key);
            }
        }
        List<Expr> others = Lists.filter(
                Exprs.conjuncts(condition),
                conjunct -> RuleGuards.exactKeys((Join) Rels.join(left, right, conjunct, type))
                        .isEmpty());
        List<Expr> conjuncts = Lists.concat(Lists.map(kept, key -> equality(join, key.left(), key.right())), others);
        return Rels.join(left, right, Logical.and(conjuncts), type);
    }

    private static List<RelNode> link(Join join, ColumnFacts.Equality key) {
        return List.of(source(join.getLeft(), key.left()), source(join.getRight(), key.right()));
    }

    private static RelNode source(RelNode rel, int column) {
        if (!(rel instanceof Join join)) {
            return rel;
        }
        int width = Rels.width(join.getLeft());
        return column < width ? source(join.getLeft(), column) : source(join.getRight(), column - width);
    }

    @Override
    public double cost(RelNode rel) {
        if (!(rel instanceof Join join)) {
            return costs.applyAsDouble(rel);
        }
        Set<RelNode> inputs = Set.copyOf(join.getInputs());
        boolean isInner = join.getJoinType() == JoinRelType.INNER;
        Double cost = isInner ? innerJoins.get(inputs) : null;
        if (cost == null) {
            cost = costs.applyAsDouble(join);
            if (isInner) {
                innerJoins.put(inputs, cost);
            }
        }
        return cost;
    }
}
