package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.TypeMapping;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * An analysis that derives the unique keys of a relation, and the constant bounds of its columns. Calcite's
 * metadata is not used, because it assumes that equality is transitive across types and that no condition can fail.
 */
public final class ColumnFacts {
    /** The limit on visited nodes, because each join visits its inputs several times. Reaching it only loses facts. */
    private static final int MAX_STEPS = 256;

    private static final Set<Object> COMPARISONS = Set.of(
            Intrinsic.EQUAL, Intrinsic.LESS, Intrinsic.LESS_OR_EQUAL, Intrinsic.GREATER, Intrinsic.GREATER_OR_EQUAL);

    private int steps;

    private ColumnFacts() {}

    /** An equality between a column of each join input, numbered within that input. */
    public record Equality(int left, SqlType leftType, int right, SqlType rightType) {
        /** Returns whether equal values of the two columns compare alike with any other value. */
        public boolean isTransitive() {
            return leftType.orderType().equals(rightType.orderType())
                    || (leftType.kind().isInteger() && rightType.kind().isInteger());
        }
    }

    /** Returns the equalities between the inputs of a join. The caller must not modify the result. */
    public static List<Equality> equalities(Join join) {
        Rels.JoinRel own = (Rels.JoinRel) join;
        if (own.equalities == null) {
            own.equalities = findEqualities(join);
        }
        return own.equalities;
    }

    private static List<Equality> findEqualities(Join join) {
        int leftWidth = Rels.width(join.getLeft());
        List<Equality> equalities = new ArrayList<>(1);
        List<RexNode> conjuncts = Rexes.conjuncts(join.getCondition());
        for (int i = 0; i < conjuncts.size(); i++) {
            if (conjuncts.get(i) instanceof RexCall call
                    && call.getKind() == SqlKind.EQUALS
                    && call.operands.get(0) instanceof RexInputRef a
                    && call.operands.get(1) instanceof RexInputRef b
                    && (a.getIndex() < leftWidth) != (b.getIndex() < leftWidth)) {
                RexInputRef left = a.getIndex() < leftWidth ? a : b;
                RexInputRef right = a.getIndex() < leftWidth ? b : a;
                equalities.add(new Equality(
                        left.getIndex(),
                        TypeMapping.fromCalcite(left.getType()),
                        right.getIndex() - leftWidth,
                        TypeMapping.fromCalcite(right.getType())));
            }
        }
        return equalities;
    }

    /** Returns whether no two rows have the same values in some columns. NULLs count as the same. */
    public static boolean isUnique(RelNode rel, List<Integer> columns) {
        return new ColumnFacts().isUnique(rel, columns, List.of());
    }

    /** Returns whether each left row of a join has at most one match. */
    static boolean hasSingleMatches(Join join) {
        List<Integer> keys = matchedColumns(join, true);
        return new ColumnFacts().isUnique(join.getRight(), keys, keys);
    }

    /** Returns the columns of one join input that have a single value in the matches of any row of the other. */
    private static List<Integer> matchedColumns(Join join, boolean right) {
        List<Equality> keys = equalities(join);
        List<Integer> columns = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            Equality key = keys.get(i);
            if (right
                    ? KeyBounds.isSearchable(key.rightType, key.leftType)
                    : KeyBounds.isSearchable(key.leftType, key.rightType)) {
                columns.add(right ? key.right : key.left);
            }
        }
        return columns;
    }

    /** Tests for uniqueness among the rows without a NULL in the {@code notNull} columns. */
    private boolean isUnique(RelNode rel, List<Integer> columns, List<Integer> notNull) {
        if (++steps > MAX_STEPS) {
            return false;
        }
        if (rel instanceof TableScan scan) {
            CatalogTable table = CatalogTable.of(scan);
            return table != null && hasKey(table.table(), columns, notNull) && table.hasValidKeys();
        }
        if (rel instanceof Filter filter) {
            List<Integer> fixed = fixedColumns(Rels.conjuncts(filter.getCondition()));
            return isUnique(filter.getInput(), union(columns, fixed), union(notNull, fixed));
        }
        if (rel instanceof Project project) {
            return isUnique(project.getInput(), sources(project, columns), sources(project, notNull));
        }
        return rel instanceof Join join ? isUniqueJoin(join, columns, notNull) : isUniqueOther(rel, columns, notNull);
    }

    private boolean isUniqueOther(RelNode rel, List<Integer> columns, List<Integer> notNull) {
        if (rel instanceof OperatorRel operator && operator.isBarrier()) {
            return isUnique(operator.getInput(0), columns, notNull);
        }
        if (rel instanceof Sort sort) {
            return (sort.fetch != null && Rels.constantCount(sort.fetch) == 1)
                    || isUnique(sort.getInput(), columns, notNull);
        }
        return rel instanceof Aggregate aggregate && columns.containsAll(Lists.range(aggregate.getGroupCount()));
    }

    private boolean isUniqueJoin(Join join, List<Integer> columns, List<Integer> notNull) {
        if (!join.getJoinType().projectsRight()) {
            return isUnique(join.getLeft(), columns, notNull);
        }
        int width = Rels.width(join.getLeft());
        List<Integer> left = between(columns, 0, width);
        List<Integer> right = between(columns, width, Integer.MAX_VALUE);
        List<Integer> rightKeys = matchedColumns(join, true);
        if (!join.getJoinType().generatesNullsOnLeft()
                && isUnique(join.getRight(), union(right, rightKeys), rightKeys)
                && isUnique(join.getLeft(), left, between(notNull, 0, width))) {
            return true;
        }
        List<Integer> leftKeys = matchedColumns(join, false);
        return !join.getJoinType().generatesNullsOnRight()
                && isUnique(join.getRight(), right, List.of())
                && isUnique(join.getLeft(), union(left, leftKeys), leftKeys);
    }

    /** Returns the columns in a range, numbered from its start. */
    private static List<Integer> between(List<Integer> columns, int from, int to) {
        return columns.isEmpty()
                ? columns
                : Lists.map(Lists.filter(columns, column -> column >= from && column < to), column -> column - from);
    }

    private static List<Integer> union(List<Integer> first, List<Integer> second) {
        return first.isEmpty() ? second : Lists.concat(first, second);
    }

    private static boolean hasKey(TableDef table, List<Integer> columns, List<Integer> notNull) {
        boolean hasEncodedKey = columns.contains(table.columns().size());
        if (hasEncodedKey || (table.hasPrimaryKey() && columns.containsAll(table.primaryKey()))) {
            return true;
        }
        for (IndexDef index : table.indexes()) {
            if (index.isAlwaysUnique()
                    && index.coversAllRows()
                    && Lists.allMatch(
                            index.columns(),
                            part -> table.orderedColumn(part) >= 0
                                    && columns.contains(part.ordinal())
                                    && (notNull.contains(part.ordinal())
                                            || !table.columns()
                                                    .get(part.ordinal())
                                                    .nullable()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the input columns that a projection passes on as the given outputs. */
    private static List<Integer> sources(Project project, List<Integer> outputs) {
        List<Integer> sources = new ArrayList<>(outputs.size());
        for (int i = 0; i < outputs.size(); i++) {
            if (project.getProjects().get(outputs.get(i)) instanceof RexInputRef input) {
                sources.add(input.getIndex());
            }
        }
        return sources;
    }

    private static List<Integer> fixedColumns(List<Expr> conjuncts) {
        List<Integer> columns = new ArrayList<>(conjuncts.size());
        for (int i = 0; i < conjuncts.size(); i++) {
            int column = fixedColumn(conjuncts.get(i));
            if (column >= 0) {
                columns.add(column);
            }
        }
        return columns;
    }

    /** Returns the column that a condition restricts to one value, or -1. */
    private static int fixedColumn(Expr condition) {
        if (condition instanceof Call call && call.function() == Intrinsic.EQUAL) {
            for (int side = 0; side < 2; side++) {
                Expr value = call.arguments().get(1 - side);
                if (call.arguments().get(side) instanceof ColumnRef column
                        && !Exprs.usesColumns(value)
                        && !Exprs.isVolatile(value)
                        && KeyBounds.isSearchable(column.type(), value.type())) {
                    return column.index();
                }
            }
        }
        return -1;
    }

    /** Returns whether a column has the same value in all rows. */
    static boolean isConstant(RelNode rel, int column) {
        return comparisons(rel, column, Rels.columns(rel).get(column)).stream()
                .anyMatch(test -> fixedColumn(test) >= 0);
    }

    /**
     * Returns comparisons with constants that are TRUE for a column in all rows, cannot fail, and hold for any equal
     * value.
     *
     * @param operand the expression that replaces the column in the results
     */
    public static List<Expr> comparisons(RelNode rel, int column, Expr operand) {
        List<Expr> found = new ArrayList<>();
        new ColumnFacts().collect(rel, column, found);
        return found.isEmpty() ? found : Lists.map(found, test -> Exprs.replaceColumns(test, unused -> operand));
    }

    private void collect(RelNode rel, int column, List<Expr> found) {
        if (++steps > MAX_STEPS) {
            return;
        }
        if (rel instanceof Filter filter) {
            collectFromConjuncts(Rexes.conjuncts(filter.getCondition()), column, found);
            collect(filter.getInput(), column, found);
        } else if (rel instanceof Project project && project.getProjects().get(column) instanceof RexInputRef input) {
            collect(project.getInput(), input.getIndex(), found);
        } else if (rel instanceof Join join) {
            collectFromJoin(join, column, found);
        } else if (rel instanceof OperatorRel lock && lock.isFilterableLock()) {
            collectFromConjuncts(Rexes.toRex(lock.expressions()), column, found);
        } else if (rel instanceof Aggregate aggregate && column < aggregate.getGroupCount()) {
            collect(aggregate.getInput(), aggregate.getGroupSet().nth(column), found);
        } else if (rel instanceof Sort
                || (rel instanceof Correlate && column < Rels.width(rel.getInput(0)))
                || (rel instanceof OperatorRel operator
                        && (operator.isBarrier() || operator.partition().get(column)))) {
            collect(rel.getInput(0), column, found);
        }
    }

    private static void collectFromConjuncts(List<RexNode> conjuncts, int column, List<Expr> found) {
        for (RexNode conjunct : conjuncts) {
            if (Rexes.usesFields(conjunct, column, column + 1)
                    && !Rexes.usesFields(conjunct, 0, column)
                    && !Rexes.usesFields(conjunct, column + 1, Integer.MAX_VALUE)) {
                Expr test = Rexes.toExpr(conjunct);
                if (isComparison(test) && !Exprs.canFail(test)) {
                    found.add(test);
                }
            }
        }
    }

    private void collectFromJoin(Join join, int column, List<Expr> found) {
        JoinRelType joinType = join.getJoinType();
        int width = Rels.width(join.getLeft());
        if (column < width ? joinType.generatesNullsOnLeft() : joinType.generatesNullsOnRight()) {
            return;
        }
        collect(column < width ? join.getLeft() : join.getRight(), column < width ? column : column - width, found);
        if (joinType == JoinRelType.INNER) {
            for (Equality key : equalities(join)) {
                if (key.left == column && key.isTransitive()) {
                    collect(join.getRight(), key.right, found);
                } else if (key.right == column - width && key.isTransitive()) {
                    collect(join.getLeft(), key.left, found);
                }
            }
        }
    }

    /** Returns whether a condition uses its column only as an operand of comparisons that an index can search for. */
    private static boolean isComparison(Expr test) {
        List<Expr> operands = Exprs.children(test);
        if (test instanceof Logical) {
            return Lists.allMatch(operands, ColumnFacts::isComparison);
        }
        boolean compares = test instanceof Call call
                ? COMPARISONS.contains(call.function())
                : test instanceof InSet || test instanceof AnyElement;
        return compares
                && Lists.anyMatch(operands, ColumnRef.class::isInstance)
                && Lists.allMatch(operands, operand -> operand instanceof ColumnRef || !Exprs.usesColumns(operand));
    }
}
