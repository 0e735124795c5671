package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.error.Cancellation;

/** A rewrite that reorders inner joins to minimize the total number of intermediate rows. */
public final class JoinOrder {
    private final RowEstimator estimator;
    private final Cancellation cancellation;

    public JoinOrder(RowEstimator estimator, Cancellation cancellation) {
        this.cancellation = cancellation;
        this.estimator = estimator;
    }

    public RelNode apply(RelNode rel) {
        cancellation.throwIfCancelled();
        if (isInner(rel)) {
            List<RelNode> inputs = new ArrayList<>();
            List<RexNode> conjuncts = new ArrayList<>();
            collect(rel, 0, inputs, conjuncts);
            if (inputs.size() > 2 && inputs.size() <= JoinGraph.MAX_INPUTS) {
                inputs.replaceAll(this::apply);
                return new JoinGraph(inputs, conjuncts, estimator).optimize();
            }
        }
        return Rels.mapInputs(rel, this::apply);
    }

    private static boolean isInner(RelNode rel) {
        return rel instanceof Join join && join.getJoinType() == JoinRelType.INNER;
    }

    /** Flattens nested inner joins. {@code offset} is the index of the relation's first field in the flattened join. */
    private void collect(RelNode rel, int offset, List<RelNode> inputs, List<RexNode> conjuncts) {
        if (!isInner(rel)) {
            inputs.add(rel);
            return;
        }
        Join join = (Join) rel;
        collect(join.getLeft(), offset, inputs, conjuncts);
        collect(join.getRight(), offset + join.getLeft().getRowType().getFieldCount(), inputs, conjuncts);
        for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
            conjuncts.add(RexUtil.shift(conjunct, offset));
        }
    }

    /**
     * The inputs and conditions of a multiway inner join, and the search for its best join tree.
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

        private final List<RelNode> inputs;
        private final RowEstimator estimator;
        private final int[] inputOfField;
        private final int[] offsets;
        private final List<Edge> edges = new ArrayList<>();

        /** A join condition, the bit mask of the inputs that it refers to, and its selectivity. */
        private record Edge(RexNode condition, long inputs, double selectivity) {
            boolean within(long set) {
                return (inputs & ~set) == 0;
            }
        }

        /** A join tree over a bit mask of inputs. A leaf has null children. */
        private record Tree(
                long inputs, @Nullable Tree left, @Nullable Tree right, double rows, double cost) {}

        JoinGraph(List<RelNode> inputs, List<RexNode> conjuncts, RowEstimator estimator) {

            this.inputs = inputs;
            this.estimator = estimator;
            this.offsets = new int[inputs.size() + 1];
            for (int i = 0; i < inputs.size(); i++) {
                offsets[i + 1] = offsets[i] + inputs.get(i).getRowType().getFieldCount();
            }
            this.inputOfField = new int[offsets[inputs.size()]];
            for (int i = 0; i < inputs.size(); i++) {
                Arrays.fill(inputOfField, offsets[i], offsets[i + 1], i);
            }
            Map<Long, List<RexNode>> byInputs = new LinkedHashMap<>();
            conjuncts.forEach(conjunct -> byInputs.computeIfAbsent(inputsOf(conjunct), set -> new ArrayList<>())
                    .add(conjunct));
            byInputs.forEach((set, group) -> edges.add(edge(RexUtil.composeConjunction(Rexes.BUILDER, group), set)));
        }

        private long inputsOf(RexNode condition) {
            long set = 0;
            for (int field : Rexes.inputFields(List.of(condition))) {
                set |= 1L << inputOfField[field];
            }
            return set;
        }

        private Edge edge(RexNode condition, long set) {
            if (Long.bitCount(set) != 2) {
                return new Edge(condition, set, DEFAULT_SELECTIVITY);
            }
            int first = Long.numberOfTrailingZeros(set);
            int second = Long.SIZE - 1 - Long.numberOfLeadingZeros(set);
            int firstFields = offsets[first + 1] - offsets[first];
            RexNode local = Rels.remapFields(condition, field -> {
                int input = inputOfField[field];
                return field - offsets[input] + (input == first ? 0 : firstFields);
            });
            return new Edge(condition, set, estimator.joinSelectivity(inputs.get(first), inputs.get(second), local));
        }

        RelNode optimize() {
            return withOriginalFields(build(inputs.size() <= MAX_EXHAUSTIVE_INPUTS ? exhaustive() : greedy()));
        }

        private Tree leaf(int input) {
            return new Tree(1L << input, null, null, Math.max(1, estimator.rows(inputs.get(input))), 0);
        }

        private Tree join(Tree left, Tree right) {
            long set = left.inputs | right.inputs;
            double rows = left.rows * right.rows;
            boolean connected = false;
            for (Edge edge : edges) {
                if (edge.within(set) && !edge.within(left.inputs) && !edge.within(right.inputs)) {
                    rows *= edge.selectivity;
                    connected = true;
                }
            }
            double cost = left.cost + right.cost + rows + (connected ? 0 : rows);
            return new Tree(set, left, right, Math.max(1, rows), cost);
        }

        private Tree exhaustive() {
            int all = (int) allInputs();
            @Nullable Tree[] best = new @Nullable Tree[all + 1];
            for (int set = 1; set <= all; set++) {
                best[set] = Long.bitCount(set) == 1 ? leaf(Long.numberOfTrailingZeros(set)) : bestOf(set, best);
            }
            return Objects.requireNonNull(best[all]);
        }

        private Tree bestOf(int set, @Nullable Tree[] best) {
            Tree result = null;
            int lowest = Integer.lowestOneBit(set);
            for (int part = (set - 1) & set; part > 0; part = (part - 1) & set) {
                if ((part & lowest) != 0) {
                    Tree joined = join(Objects.requireNonNull(best[part]), Objects.requireNonNull(best[set & ~part]));
                    result = result == null || joined.cost < result.cost ? joined : result;
                }
            }
            return Objects.requireNonNull(result);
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
                        best = best == null || incrementalCost(joined) < incrementalCost(best) ? joined : best;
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
            List<Integer> fields = new ArrayList<>();
            if (tree.left == null || tree.right == null) {
                int input = Long.numberOfTrailingZeros(tree.inputs);
                for (int i = offsets[input]; i < offsets[input + 1]; i++) {
                    fields.add(i);
                }
                return new ReorderedJoin(inputs.get(input), fields);
            }
            ReorderedJoin left = build(tree.left);
            ReorderedJoin right = build(tree.right);
            fields.addAll(left.fields);
            fields.addAll(right.fields);
            List<RexNode> conditions = new ArrayList<>();
            for (Edge edge : edges) {
                boolean appliesHere =
                        edge.within(tree.inputs) && !edge.within(tree.left.inputs) && !edge.within(tree.right.inputs);
                boolean appliesAtRoot = Long.bitCount(edge.inputs) < 2 && tree.inputs == allInputs();
                if (appliesHere || appliesAtRoot) {
                    conditions.add(Rels.remapFields(edge.condition, fields::indexOf));
                }
            }

            RexNode condition = RexUtil.composeConjunction(Rexes.BUILDER, conditions);
            return new ReorderedJoin(Rels.join(left.rel, right.rel, condition, JoinRelType.INNER), fields);
        }

        private long allInputs() {
            return -1L >>> (Long.SIZE - inputs.size());
        }

        private RelNode withOriginalFields(ReorderedJoin reordered) {
            return Rels.select(
                    reordered.rel, IntStream.range(0, inputOfField.length).map(reordered.fields::indexOf));
        }
    }
}
