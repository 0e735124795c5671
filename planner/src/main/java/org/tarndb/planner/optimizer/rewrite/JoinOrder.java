package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.sort.SortKey;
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
public final class JoinOrder implements Rels.Rewrite {
    /** The row count up to which a search costs more than a poor order of joins along keys. */
    private static final double FEW_ROWS = 1000;

    private static final int NO_COLUMN = -1;

    private final RowEstimator estimator;
    private final Cancellation cancellation;

    public JoinOrder(RowEstimator estimator, Cancellation cancellation) {
        this.cancellation = cancellation;
        this.estimator = estimator;
    }

    @Override
    public RelNode apply(RelNode rel) {
        cancellation.throwIfCancelled();
        if (!(rel instanceof Join join) || !isReorderable(rel)) {
            return Rels.mapInputs(rel, this);
        }
        return join.getLeft() instanceof Join && (extendsOneRow(join) || keepsRowCount(join))
                ? keepOrder(join)
                : reorder(join);
    }

    private RelNode reorder(Join join) {
        return needsSearch(join) ? new JoinGraph(estimator, this).reorder(join, NO_COLUMN) : Rels.mapInputs(join, this);
    }

    private static boolean needsSearch(Join join) {
        int inputs = countInputs(join);
        return inputs > 2 && inputs <= JoinGraph.MAX_INPUTS;
    }

    /**
     * Returns an alternative in which each join below ORDER BY and LIMIT starts with the input that has the first sort
     * key, and adds one input at a time. Such a join can stop early. Returns the same query if it has no such join.
     */
    public RelNode startWithSortKey(RelNode query) {
        return startWithSortKey(query, false, NO_COLUMN);
    }

    private RelNode startWithSortKey(RelNode rel, boolean isLimited, int column) {
        cancellation.throwIfCancelled();
        if (rel instanceof Sort sort) {
            List<SortKey> keys = Rels.sortKeys(sort);
            int key = keys.isEmpty() ? column : keys.get(0).column();
            return Rels.mapInputs(rel, input -> startWithSortKey(input, isLimited || sort.fetch != null, key));
        }
        if (isLimited && column != NO_COLUMN && rel instanceof Join join && needsSearch(join)) {
            return new JoinGraph(estimator, this::startWithSortKey).reorder(join, column);
        }
        int source = column == NO_COLUMN ? NO_COLUMN : sourceColumn(rel, column);
        boolean passesLimit = isLimited && (source != NO_COLUMN || rel instanceof Project || rel instanceof Filter);
        return Rels.mapInputs(
                rel,
                input -> input == rel.getInput(0)
                        ? startWithSortKey(input, passesLimit, source)
                        : startWithSortKey(input));
    }

    /** Returns the column of a node's first input that can supply the order of an output column, or NO_COLUMN. */
    private static int sourceColumn(RelNode rel, int column) {
        if (rel instanceof Project project) {
            return project.getProjects().get(column) instanceof RexInputRef field ? field.getIndex() : NO_COLUMN;
        }
        if (rel instanceof Aggregate aggregate) {
            return column < aggregate.getGroupCount() ? aggregate.getGroupSet().nth(column) : NO_COLUMN;
        }
        return (rel instanceof Filter || rel instanceof Correlate) && column < Rels.width(rel.getInput(0))
                ? column
                : NO_COLUMN;
    }

    /**
     * Returns whether each join adds one input to a single row that keys identify. No other order has fewer
     * intermediate rows, so none is estimated. MySQL treats its {@code const} tables in the same way.
     */
    private static boolean extendsOneRow(Join join) {
        if (join.getJoinType().generatesNullsOnLeft()
                || isReorderable(join.getRight())
                || ColumnFacts.equalities(join).isEmpty()) {
            return false;
        }
        return join.getLeft() instanceof Join left
                ? extendsOneRow(left) && ColumnFacts.hasSingleMatches(left)
                : !isReorderable(join.getLeft()) && ColumnFacts.isUnique(join.getLeft(), List.of());
    }

    /**
     * Returns whether each join is expected to keep the row count of the first input, so that the written order can
     * stay. An inner join with the key of a whole table is assumed to find a row. Because that may be wrong, inner joins
     * qualify only if the first input has at most {@link #FEW_ROWS} rows, and no more than any of their tables.
     */
    private boolean keepsRowCount(Join last) {
        List<RelNode> innerTables = new ArrayList<>();
        RelNode first = last;
        for (; first instanceof Join join; first = join.getLeft()) {
            if (join.getJoinType() == JoinRelType.INNER
                    && CatalogTable.of(join.getRight()) != null
                    && LogicalRules.onlyEquatesInputs(join)) {
                innerTables.add(join.getRight());
            } else if (join.getJoinType() != JoinRelType.LEFT || !innerTables.isEmpty()) {
                return false; // An inner join may remove rows after all, so it belongs before the left joins.
            }
            if (!ColumnFacts.hasSingleMatches(join)) {
                return false;
            }
        }
        if (isReorderable(first)) {
            return false;
        }
        if (innerTables.isEmpty()) {
            return true;
        }
        double rows = estimator.rows(first);
        return rows <= FEW_ROWS && Lists.allMatch(innerTables, table -> rows <= estimator.rows(table));
    }

    private RelNode keepOrder(Join join) {
        return Rels.withInputs(
                join,
                join.getLeft() instanceof Join left ? keepOrder(left) : apply(join.getLeft()),
                apply(join.getRight()));
    }

    /** Returns whether a node is a join that can move, or a filter or a choice of columns above such a join. */
    private static boolean isReorderable(RelNode rel) {
        if (rel instanceof Join join) {
            return join.getJoinType() == JoinRelType.INNER
                    || (join.getJoinType() != JoinRelType.FULL && !Rels.isVolatile(join));
        }
        boolean transparent = rel instanceof Project project
                ? Rels.selectsColumns(project)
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
     * <p>The search is greedy: it repeatedly joins the pair with the smallest result. A query that this leaves costly
     * gets an exhaustive search in the second stage. A cross join comes last, unless both of its sides have a single row.
     */
    private static final class JoinGraph {
        /** The size limit that results from representing sets of inputs as long bit masks. */
        static final int MAX_INPUTS = Long.SIZE;

        private static final double DEFAULT_SELECTIVITY = 0.25;

        /** Breaks ties in favor of an inner join, which may remove rows after all. */
        private static final double DEPENDENT_FACTOR = 1 + 1e-9;

        /** A small cross join would look cheap, but multiplies the rows of later joins. */
        private static final double CROSS_FACTOR = 1e30;

        private final RowEstimator estimator;
        private final Rels.Rewrite optimizeInput;
        private final List<Input> inputs = new ArrayList<>();
        private long dependentInputs;

        /** The input of each field. The graph numbers the fields of all inputs consecutively. */
        private final List<Integer> inputOfField = new ArrayList<>();

        private final Map<Long, List<RexNode>> conjunctsByInputs = new LinkedHashMap<>();
        private final List<Edge> edges = new ArrayList<>();

        /** The joins as they were written, by their left input. One that the best tree contains is not built again. */
        private final Map<RelNode, Join> written = new HashMap<>();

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

        /**
         * A join tree over a bit mask of inputs. A leaf has null children.
         *
         * @param neighbors the bit mask of the inputs that share an edge with any of its inputs
         * @param cost the cost of its last join
         */
        private record Tree(
                long inputs,
                long neighbors,
                @Nullable Tree left,
                @Nullable Tree right,
                double rows,
                double cost) {}

        JoinGraph(RowEstimator estimator, Rels.Rewrite optimizeInput) {
            this.estimator = estimator;
            this.optimizeInput = optimizeInput;
        }

        /** Returns the best join tree. It starts with the input of a column, unless that is NO_COLUMN or dependent. */
        RelNode reorder(RelNode rel, int firstColumn) {
            List<Integer> outputs = add(rel);
            conjunctsByInputs.forEach((set, group) -> edges.add(edge(Rexes.and(group), set)));
            long first = firstColumn == NO_COLUMN ? 0 : 1L << inputOfField.get(outputs.get(firstColumn));
            if ((first & dependentInputs) != 0) {
                return rel;
            }
            ReorderedJoin best = build(greedy(first));
            List<Edge> remaining =
                    Lists.filter(edges, edge -> Long.bitCount(edge.inputs) < 2 && dependency(edge.inputs) == null);
            int[] positions = new int[inputOfField.size()];
            for (int i = 0; i < best.fields.size(); i++) {
                positions[best.fields.get(i)] = i;
            }
            return Rels.select(
                    Rels.filter(best.rel, conditions(remaining, best.fields)),
                    Lists.map(outputs, field -> positions[field]));
        }

        /** Adds the inputs and conditions of a relation, and returns a new list with the numbers of its fields. */
        private List<Integer> add(RelNode rel) {
            if (!isReorderable(rel)) {
                return addInput(rel, null);
            }
            if (rel instanceof Project project) {
                List<Integer> fields = add(project.getInput());
                return new ArrayList<>(
                        Lists.map(project.getProjects(), output -> fields.get(((RexInputRef) output).getIndex())));
            }
            long before = allInputs();
            if (rel instanceof Filter filter) {
                List<Integer> fields = add(filter.getInput());
                for (RexNode conjunct : Rexes.conjuncts(Rels.remapFields(filter.getCondition(), fields::get))) {
                    addConjunct(conjunct, inputsOf(conjunct) | precedingInputs(conjunct, before));
                }
                return fields;
            }
            Join join = (Join) rel;
            written.put(join.getLeft(), join);
            if (join.getJoinType() != JoinRelType.INNER) {
                return addDependentJoin(join, before);
            }
            List<Integer> fields = append(add(join.getLeft()), add(join.getRight()));
            for (RexNode conjunct : Rexes.conjuncts(Rels.remapFields(join.getCondition(), fields::get))) {
                addConjunct(conjunct, inputsOf(conjunct));
            }
            return fields;
        }

        private List<Integer> addDependentJoin(Join join, long before) {
            boolean swap = join.getJoinType() == JoinRelType.RIGHT;
            RelNode left = swap ? join.getRight() : join.getLeft();
            RelNode right = swap ? join.getLeft() : join.getRight();
            List<Integer> leftFields = add(left);
            List<Integer> rightFields = fields(inputOfField.size(), right);
            List<Integer> fields = swap ? append(rightFields, leftFields) : append(leftFields, rightFields);
            RexNode condition = Rels.remapFields(join.getCondition(), fields::get);
            double leftRows = estimator.rows(left);
            addInput(
                    right,
                    new Dependency(
                            swap ? JoinRelType.LEFT : join.getJoinType(),
                            condition,
                            inputsOf(condition) | precedingInputs(condition, before),
                            leftRows > 0 ? estimator.rows(join) / leftRows : 1));
            return truncate(fields, join);
        }

        /** Returns the inputs that must be joined before a condition: all those below it if it can fail, else none. */
        private long precedingInputs(RexNode condition, long before) {
            return Exprs.canFail(Rexes.toExpr(condition)) ? allInputs() & ~before : 0;
        }

        private List<Integer> addInput(RelNode rel, @Nullable Dependency dependency) {
            List<Integer> fields = fields(inputOfField.size(), rel);
            Input input = new Input(optimizeInput.apply(rel), inputOfField.size(), dependency);
            for (int i = 0; i < fields.size(); i++) {
                inputOfField.add(inputs.size());
            }
            dependentInputs |= dependency == null ? 0 : 1L << inputs.size();
            inputs.add(input);
            return fields;
        }

        private void addConjunct(RexNode conjunct, long set) {
            conjunctsByInputs.computeIfAbsent(set, unused -> new ArrayList<>()).add(conjunct);
        }

        private static List<Integer> fields(int first, RelNode rel) {
            List<Integer> fields = new ArrayList<>(Rels.width(rel));
            for (int i = 0; i < Rels.width(rel); i++) {
                fields.add(first + i);
            }
            return fields;
        }

        private static List<Integer> append(List<Integer> left, List<Integer> right) {
            left.addAll(right);
            return left;
        }

        /** Removes the fields that a semi or anti join does not return. */
        private static List<Integer> truncate(List<Integer> fields, RelNode join) {
            fields.subList(Rels.width(join), fields.size()).clear();
            return fields;
        }

        /** Returns the dependency of a set that consists of one dependent input, and otherwise null. */
        private @Nullable Dependency dependency(long set) {
            return (set & dependentInputs) != 0 && Long.bitCount(set) == 1
                    ? inputs.get(Long.numberOfTrailingZeros(set)).dependency
                    : null;
        }

        /** Returns the inputs that a condition uses, among those added so far. */
        private long inputsOf(RexNode condition) {
            long set = 0;
            BitSet fields = Rexes.fieldsOf(List.of(condition));
            for (int field = fields.nextSetBit(0); field >= 0; field = fields.nextSetBit(field + 1)) {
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
            long set = 1L << input;
            long neighbors = 0;
            for (int i = 0; i < edges.size(); i++) {
                long ends = edges.get(i).inputs;
                neighbors |= (ends & set) == 0 ? 0 : ends;
            }
            return new Tree(set, neighbors, null, null, Math.max(1, estimator.rows(inputs.get(input).rel)), 0);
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
            boolean mayHaveEdges = connected || (left.neighbors & right.inputs) != 0;
            for (int i = 0; mayHaveEdges && i < edges.size(); i++) {
                Edge edge = edges.get(i);
                if (edge.appliesAt(left, right, dependency != null)) {
                    rows *= edge.selectivity;
                    connected = true;
                }
            }
            double cost = connected
                    ? rows * (dependency == null ? 1 : DEPENDENT_FACTOR)
                    : rows * (Math.max(left.rows, right.rows) <= 1 ? 2 : CROSS_FACTOR);
            return new Tree(
                    left.inputs | right.inputs, left.neighbors | right.neighbors, left, right, Math.max(1, rows), cost);
        }

        /** Returns a tree whose joins all contain the inputs in a bit mask. */
        private Tree greedy(long first) {
            List<Tree> trees = new ArrayList<>();
            List<Tree> joins = new ArrayList<>();
            for (int i = 0; i < inputs.size(); i++) {
                addTree(leaf(i), trees, joins);
            }
            while (trees.size() > 1) {
                if (first != 0) {
                    joins.removeIf(join -> (join.inputs & first) == 0);
                }
                Tree best = joins.get(0);
                for (int i = 1; i < joins.size(); i++) {
                    best = isBetter(joins.get(i), best, trees) ? joins.get(i) : best;
                }
                long joined = best.inputs;
                trees.removeIf(tree -> (tree.inputs & joined) != 0);
                joins.removeIf(join -> (join.inputs & joined) != 0);
                addTree(best, trees, joins);
            }
            return trees.get(0);
        }

        /** Adds a tree, and its possible join with each earlier one. */
        private void addTree(Tree tree, List<Tree> trees, List<Tree> joins) {
            for (int i = 0; i < trees.size(); i++) {
                // A new join stays on the left, so that a lookup in the next table needs no reordering of columns.
                Tree joined = tree.left == null ? join(trees.get(i), tree) : join(tree, trees.get(i));
                if (joined != null) {
                    joins.add(joined);
                }
            }
            trees.add(tree);
        }

        /** Compares a join with an earlier one. On a tie, the one with the oldest tree is better. */
        private static boolean isBetter(Tree join, Tree earlier, List<Tree> trees) {
            if (join.cost != earlier.cost) {
                return join.cost < earlier.cost;
            }
            int oldest = 0;
            while ((trees.get(oldest).inputs & (join.inputs | earlier.inputs)) == 0) {
                oldest++;
            }
            return (trees.get(oldest).inputs & earlier.inputs) == 0;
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
            List<Integer> fields = append(left.fields, right.fields);
            Dependency dependency = dependency(rightTree.inputs);
            List<RexNode> conditions = conditions(
                    Lists.filter(edges, edge -> edge.appliesAt(leftTree, rightTree, dependency != null)), fields);
            if (dependency == null) {
                RexNode condition = Rexes.and(conditions);
                return new ReorderedJoin(newJoin(left.rel, right.rel, condition, JoinRelType.INNER), fields);
            }
            RelNode join = newJoin(
                    left.rel, right.rel, Rels.remapFields(dependency.condition, fields::indexOf), dependency.type);
            return new ReorderedJoin(Rels.filter(join, conditions), truncate(fields, join));
        }

        private RelNode newJoin(RelNode left, RelNode right, RexNode condition, JoinRelType type) {
            Join same = written.get(left);
            return same != null
                            && same.getRight() == right
                            && same.getJoinType() == type
                            && same.getCondition() == condition
                    ? same
                    : Rels.join(left, right, condition, type);
        }

        private static List<RexNode> conditions(List<Edge> edges, List<Integer> fields) {
            return Lists.map(edges, edge -> Rels.remapFields(edge.condition, fields::indexOf));
        }

        private long allInputs() {
            return inputs.isEmpty() ? 0 : -1L >>> (Long.SIZE - inputs.size());
        }
    }
}
