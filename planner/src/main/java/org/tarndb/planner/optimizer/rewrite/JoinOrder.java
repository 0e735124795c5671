package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.error.Cancellation;

/**
 * A rewrite that reorders joins to minimize the total number of intermediate rows.
 *
 * <p>The right input of a left, semi or anti join is a <em>dependent</em> input. It stays a right input, and can be joined
 * to any tree that has the inputs that its condition uses. This covers the first two outer join identities in
 * PostgreSQL's optimizer README.
 */
public final class JoinOrder {
    private final RowEstimator estimator;
    private final Cancellation cancellation;

    public JoinOrder(RowEstimator estimator, Cancellation cancellation) {
        this.cancellation = cancellation;
        this.estimator = estimator;
    }

    public RelNode apply(RelNode rel) {
        cancellation.throwIfCancelled();
        if (rel instanceof Join && isReorderable(rel)) {
            int inputs = countInputs(rel);
            if (inputs > 2 && inputs <= JoinGraph.MAX_INPUTS) {
                return new JoinGraph(estimator, this::apply).reorder(rel);
            }
        }
        return Rels.mapInputs(rel, this::apply);
    }

    /** Returns whether a node is a join that can move, or a filter or a choice of columns above such a join. */
    private static boolean isReorderable(RelNode rel) {
        if (rel instanceof Join join) {
            return join.getJoinType() == JoinRelType.INNER
                    || (join.getJoinType() != JoinRelType.FULL && !Rels.isVolatile(join));
        }
        boolean transparent = rel instanceof Project project
                ? project.getProjects().stream().allMatch(RexInputRef.class::isInstance)
                : rel instanceof Filter && !Rels.isVolatile(rel);
        return transparent && isReorderable(rel.getInput(0));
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

    /**
     * The inputs and conditions of a multiway join, and the search for its best join tree.
     *
     * <p>Small graphs are searched exhaustively with the DPsub algorithm (Moerkotte and Neumann, "Analysis of Two Existing
     * and One New Dynamic Programming Algorithm", VLDB 2006). Larger graphs use a greedy search that repeatedly joins the
     * pair with the smallest result. The rows of a cross join count double.
     */
    private static final class JoinGraph {
        /** The size limit that results from representing sets of inputs as long bit masks. */
        static final int MAX_INPUTS = Long.SIZE;

        private static final int MAX_EXHAUSTIVE_INPUTS = 9;
        private static final double DEFAULT_SELECTIVITY = 0.25;

        private final RowEstimator estimator;
        private final UnaryOperator<RelNode> optimizeInput;
        private final List<Input> inputs = new ArrayList<>();

        /** The input of each field. The graph numbers the fields of all inputs consecutively. */
        private final List<Integer> inputOfField = new ArrayList<>();

        private final Map<Long, List<RexNode>> conjunctsByInputs = new LinkedHashMap<>();
        private final List<Edge> edges = new ArrayList<>();

        private record Input(
                RelNode rel, int firstField, @Nullable Dependency dependency) {}

        /**
         * The join of a dependent input.
         *
         * @param required the bit mask of the inputs that its left side must have
         * @param factor the number of result rows per left row
         */
        private record Dependency(JoinRelType type, RexNode condition, long required, double factor) {}

        /** A join condition, the bit mask of the inputs that it refers to, and its selectivity. */
        private record Edge(RexNode condition, long inputs, double selectivity) {
            boolean within(long set) {
                return (inputs & ~set) == 0;
            }

            /** Returns whether a join is the first to have the inputs. A dependent input is filtered after its join. */
            boolean appliesAt(Tree left, Tree right, boolean dependent) {
                return within(left.inputs | right.inputs)
                        && !within(left.inputs)
                        && (dependent || !within(right.inputs));
            }
        }

        /** A join tree over a bit mask of inputs. A leaf has null children. */
        private record Tree(
                long inputs, @Nullable Tree left, @Nullable Tree right, double rows, double cost) {}

        JoinGraph(RowEstimator estimator, UnaryOperator<RelNode> optimizeInput) {
            this.estimator = estimator;
            this.optimizeInput = optimizeInput;
        }

        RelNode reorder(RelNode rel) {
            List<Integer> outputs = add(rel);
            conjunctsByInputs.forEach(
                    (set, group) -> edges.add(edge(RexUtil.composeConjunction(Rexes.BUILDER, group), set)));
            ReorderedJoin best = build(inputs.size() <= MAX_EXHAUSTIVE_INPUTS ? exhaustive() : greedy());
            List<Edge> remaining = edges.stream()
                    .filter(edge -> Long.bitCount(edge.inputs) < 2 && dependency(edge.inputs) == null)
                    .toList();
            return Rels.select(
                    Rels.filter(best.rel, conditions(remaining, best.fields)),
                    outputs.stream().mapToInt(best.fields::indexOf));
        }

        /** Adds the inputs and conditions of a relation, and returns the numbers of its fields. */
        private List<Integer> add(RelNode rel) {
            if (!isReorderable(rel)) {
                return addInput(rel, null);
            }
            if (rel instanceof Project project) {
                List<Integer> fields = add(project.getInput());
                return project.getProjects().stream()
                        .map(output -> fields.get(((RexInputRef) output).getIndex()))
                        .toList();
            }
            long before = allInputs();
            if (rel instanceof Filter filter) {
                List<Integer> fields = add(filter.getInput());
                for (RexNode conjunct : RelOptUtil.conjunctions(Rels.remapFields(filter.getCondition(), fields::get))) {
                    addConjunct(conjunct, inputsOf(conjunct) | precedingInputs(conjunct, before));
                }
                return fields;
            }
            Join join = (Join) rel;
            if (join.getJoinType() != JoinRelType.INNER) {
                return addDependentJoin(join, before);
            }
            List<Integer> fields = concat(add(join.getLeft()), add(join.getRight()));
            for (RexNode conjunct : RelOptUtil.conjunctions(Rels.remapFields(join.getCondition(), fields::get))) {
                addConjunct(conjunct, inputsOf(conjunct));
            }
            return fields;
        }

        private List<Integer> addDependentJoin(Join join, long before) {
            boolean swap = join.getJoinType() == JoinRelType.RIGHT;
            RelNode left = join.getInput(swap ? 1 : 0);
            RelNode right = join.getInput(swap ? 0 : 1);
            List<Integer> leftFields = add(left);
            List<Integer> rightFields = fields(inputOfField.size(), right);
            List<Integer> fields = swap ? concat(rightFields, leftFields) : concat(leftFields, rightFields);
            RexNode condition = Rels.remapFields(join.getCondition(), fields::get);
            double leftRows = estimator.rows(left);
            addInput(
                    right,
                    new Dependency(
                            swap ? JoinRelType.LEFT : join.getJoinType(),
                            condition,
                            inputsOf(condition) | precedingInputs(condition, before),
                            leftRows > 0 ? estimator.rows(join) / leftRows : 1));
            return join.getJoinType().projectsRight() ? fields : leftFields;
        }

        /** Returns the inputs that must be joined before a condition: all those below it if it can fail, else none. */
        private long precedingInputs(RexNode condition, long before) {
            return Exprs.canFail(Rexes.toExpr(condition)) ? allInputs() & ~before : 0;
        }

        private List<Integer> addInput(RelNode rel, @Nullable Dependency dependency) {
            List<Integer> fields = fields(inputOfField.size(), rel);
            Input input = new Input(optimizeInput.apply(rel), inputOfField.size(), dependency);
            fields.forEach(field -> inputOfField.add(inputs.size()));
            inputs.add(input);
            return fields;
        }

        private void addConjunct(RexNode conjunct, long set) {
            conjunctsByInputs.computeIfAbsent(set, unused -> new ArrayList<>()).add(conjunct);
        }

        private static List<Integer> fields(int first, RelNode rel) {
            return IntStream.range(first, first + Rels.width(rel)).boxed().toList();
        }

        private static List<Integer> concat(List<Integer> left, List<Integer> right) {
            List<Integer> both = new ArrayList<>(left);
            both.addAll(right);
            return both;
        }

        /** Returns the dependency of a set that consists of one dependent input, and otherwise null. */
        private @Nullable Dependency dependency(long set) {
            return Long.bitCount(set) == 1 ? inputs.get(Long.numberOfTrailingZeros(set)).dependency : null;
        }

        /** Returns the inputs that a condition uses, among those added so far. */
        private long inputsOf(RexNode condition) {
            long set = 0;
            for (int field : Rexes.inputFields(List.of(condition))) {
                set |= field < inputOfField.size() ? 1L << inputOfField.get(field) : 0;
            }
            return set;
        }

        private Edge edge(RexNode condition, long set) {
            if (Long.bitCount(set) != 2) {
                return new Edge(condition, set, DEFAULT_SELECTIVITY);
            }
            Input first = inputs.get(Long.numberOfTrailingZeros(set));
            Input second = inputs.get(Long.SIZE - 1 - Long.numberOfLeadingZeros(set));
            RexNode local = Rels.remapFields(
                    condition,
                    field -> field < second.firstField
                            ? field - first.firstField
                            : field - second.firstField + Rels.width(first.rel));
            return new Edge(condition, set, estimator.joinSelectivity(first.rel, second.rel, local));
        }

        private Tree leaf(int input) {
            return new Tree(1L << input, null, null, Math.max(1, estimator.rows(inputs.get(input).rel)), 0);
        }

        /** Returns the join of two trees, or null if it would change the result. */
        private @Nullable Tree join(Tree left, Tree right) {
            Dependency dependency = dependency(right.inputs);
            if (dependency(left.inputs) != null) {
                return dependency == null ? join(right, left) : null;
            }
            if (dependency != null && (dependency.required & ~left.inputs) != 0) {
                return null;
            }
            double rows = left.rows * (dependency == null ? right.rows : dependency.factor);
            boolean connected = dependency != null;
            for (Edge edge : edges) {
                if (edge.appliesAt(left, right, dependency != null)) {
                    rows *= edge.selectivity;
                    connected = true;
                }
            }
            double cost = left.cost + right.cost + rows + (connected ? 0 : rows);
            return new Tree(left.inputs | right.inputs, left, right, Math.max(1, rows), cost);
        }

        private Tree exhaustive() {
            int all = (int) allInputs();
            @Nullable Tree[] best = new @Nullable Tree[all + 1];
            for (int set = 1; set <= all; set++) {
                best[set] = Long.bitCount(set) == 1 ? leaf(Long.numberOfTrailingZeros(set)) : bestOf(set, best);
            }
            return Objects.requireNonNull(best[all]);
        }

        private @Nullable Tree bestOf(int set, @Nullable Tree[] best) {
            Tree result = null;
            int lowest = Integer.lowestOneBit(set);
            for (int part = (set - 1) & set; part > 0; part = (part - 1) & set) {
                Tree left = best[part];
                Tree right = best[set & ~part];
                // A join costs at least as much as its inputs.
                if ((part & lowest) == 0
                        || left == null
                        || right == null
                        || (result != null && left.cost + right.cost > result.cost)) {
                    continue;
                }
                Tree joined = join(left, right);
                // On a tie, dependent inputs keep their written order.
                if (joined != null
                        && (result == null
                                || joined.cost < result.cost
                                || (joined.cost == result.cost && dependency(set & ~part) != null))) {
                    result = joined;
                }
            }
            return result;
        }

        private Tree greedy() {
            List<Tree> trees = new ArrayList<>();
            for (int i = 0; i < inputs.size(); i++) {
                trees.add(leaf(i));
            }
            while (trees.size() > 1) {
                Tree best = null;
                for (int i = 0; i < trees.size(); i++) {
                    for (int j = i + 1; j < trees.size(); j++) {
                        Tree joined = join(trees.get(i), trees.get(j));
                        if (joined != null && (best == null || incrementalCost(joined) < incrementalCost(best))) {
                            best = joined;
                        }
                    }
                }
                Tree cheapest = Objects.requireNonNull(best);
                trees.removeIf(tree -> tree == cheapest.left || tree == cheapest.right);
                trees.add(cheapest);
            }
            return trees.get(0);
        }

        private static double incrementalCost(Tree tree) {
            return tree.cost - (tree.left == null ? 0 : tree.left.cost) - (tree.right == null ? 0 : tree.right.cost);
        }

        /** A reordered join and, for each of its fields, the field index in the original join. */
        private record ReorderedJoin(RelNode rel, List<Integer> fields) {}

        private ReorderedJoin build(Tree tree) {
            Tree leftTree = tree.left;
            Tree rightTree = tree.right;
            if (leftTree == null || rightTree == null) {
                Input input = inputs.get(Long.numberOfTrailingZeros(tree.inputs));
                return new ReorderedJoin(input.rel, fields(input.firstField, input.rel));
            }
            ReorderedJoin left = build(leftTree);
            ReorderedJoin right = build(rightTree);
            List<Integer> fields = concat(left.fields, right.fields);
            Dependency dependency = dependency(rightTree.inputs);
            List<RexNode> conditions = conditions(
                    edges.stream()
                            .filter(edge -> edge.appliesAt(leftTree, rightTree, dependency != null))
                            .toList(),
                    fields);
            if (dependency == null) {
                RexNode condition = RexUtil.composeConjunction(Rexes.BUILDER, conditions);
                return new ReorderedJoin(Rels.join(left.rel, right.rel, condition, JoinRelType.INNER), fields);
            }
            RelNode join = Rels.join(
                    left.rel, right.rel, Rels.remapFields(dependency.condition, fields::indexOf), dependency.type);
            return new ReorderedJoin(
                    Rels.filter(join, conditions), dependency.type.projectsRight() ? fields : left.fields);
        }

        private static List<RexNode> conditions(List<Edge> edges, List<Integer> fields) {
            return edges.stream()
                    .map(edge -> Rels.remapFields(edge.condition, fields::indexOf))
                    .toList();
        }

        private long allInputs() {
            return inputs.isEmpty() ? 0 : -1L >>> (Long.SIZE - inputs.size());
        }
    }
}
