package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.GroupingElement.GroupingSet;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/**
 * A bound GROUP BY clause.
 *
 * @param keys the distinct grouping expressions
 * @param sets the grouping sets, as indexes into {@code keys}. A repeated set produces its rows again.
 */
record Grouping(List<Expr> keys, List<ImmutableBitSet> sets) {
    /** The grouping of a query that has aggregates but no GROUP BY. */
    static final Grouping ALL_ROWS = new Grouping(List.of(), List.of(ImmutableBitSet.of()));

    private static final int MAX_SETS = 4096;

    static Grouping bind(Select.GroupBy clause, Function<Expression, Expr> binder) {
        Projection keys = new Projection();
        Function<GroupingSet, ImmutableBitSet> columns =
                set -> ImmutableBitSet.of(keys.addAll(Lists.map(set.expressions(), binder)));
        List<ImmutableBitSet> sets = ALL_ROWS.sets;
        for (GroupingElement element : clause.elements()) {
            sets = product(sets, expand(element, columns));
        }
        return new Grouping(
                keys.expressions(), clause.distinct() ? sets.stream().distinct().toList() : sets);
    }

    static boolean isConstant(Expr key) {
        return !Exprs.usesColumns(key) && !Exprs.dependsOnSession(key);
    }

    /** Returns the expression for a key after grouping. For a constant, it is a cast that no query contains. */
    static Expr output(Expr key) {
        return isConstant(key) ? new CastExpr(key, key.type()) : key;
    }

    /**
     * Rejects an expression over an outer column that some grouping sets omit, because PostgreSQL's result depends on
     * the other keys. Also rejects one that could use either of two keys, because PostgreSQL chooses by the spelling.
     */
    void rejectAmbiguousKeys(List<Expr> exprs, Node query) {
        for (Expr expr : exprs) {
            if (!keys.contains(expr)) {
                for (Expr child : Exprs.children(expr)) {
                    if (child instanceof CorrelationRef && keys.contains(child) && !isAlwaysGrouped(child)) {
                        throw StatementErrors.unsupported(
                                "an expression over an outer column in a grouping set", query);
                    }
                    if (sets.size() > 1 && Lists.anyMatch(keys, key -> isAmbiguous(key, expr, child))) {
                        throw StatementErrors.unsupported(
                                "an expression that could use either of two grouping keys", query);
                    }
                }
                rejectAmbiguousKeys(Exprs.children(expr), query);
            }
        }
    }

    /** Returns whether an operand could denote either of two keys, of which one converts or compares the other. */
    private boolean isAmbiguous(Expr key, Expr parent, Expr operand) {
        Expr other;
        if (key instanceof CastExpr cast && isImplicit(cast)) {
            other = cast.operand();
            // Only PostgreSQL adds a cast between character types.
            boolean omitsCast = operand.equals(other) && other.type().kind().isCharacter();
            if (!operand.equals(key) && !omitsCast) {
                return false;
            }
        } else if (parent instanceof Case
                && operand.equals(key)
                && key instanceof Call test
                && test.function() == Intrinsic.EQUAL) {
            other = test.arguments().get(0);
        } else {
            return false;
        }
        return keys.contains(other) && !(isAlwaysGrouped(key) && isAlwaysGrouped(other));
    }

    private static boolean isImplicit(CastExpr cast) {
        return !cast.isCollation()
                && cast.type().equals(cast.type().unconstrained())
                && Coercions.isAllowed(cast.operand().type(), cast.type(), Coercions.Context.IMPLICIT);
    }

    /** Returns whether an expression uses a key that some grouping set omits. */
    boolean usesOmittedKey(Expr expr) {
        return Exprs.contains(expr, part -> keys.contains(part) && !isConstant(part) && !isAlwaysGrouped(part));
    }

    private static List<ImmutableBitSet> expand(
            GroupingElement element, Function<GroupingSet, ImmutableBitSet> columns) {
        if (element instanceof GroupingSet set) {
            return List.of(columns.apply(set));
        }
        List<ImmutableBitSet> sets = new ArrayList<>(ALL_ROWS.sets);
        if (element instanceof GroupingElement.Rollup rollup) {
            for (GroupingSet set : rollup.sets()) {
                sets.add(0, sets.get(0).union(columns.apply(set)));
            }
        } else if (element instanceof GroupingElement.Cube cube) {
            for (GroupingSet set : cube.sets()) {
                sets = product(sets, List.of(columns.apply(set), ImmutableBitSet.of()));
            }
        } else {
            sets.clear();
            for (GroupingElement nested : ((GroupingElement.GroupingSets) element).elements()) {
                sets.addAll(expand(nested, columns));
                BindContext.checkLimit(sets.size(), MAX_SETS, "grouping sets");
            }
        }
        return sets;
    }

    private static List<ImmutableBitSet> product(List<ImmutableBitSet> left, List<ImmutableBitSet> right) {
        BindContext.checkLimit((long) left.size() * right.size(), MAX_SETS, "grouping sets");
        if (left.size() == 1 && left.get(0).isEmpty()) {
            return right;
        }
        List<ImmutableBitSet> product = new ArrayList<>();
        for (ImmutableBitSet first : left) {
            for (ImmutableBitSet second : right) {
                product.add(first.union(second));
            }
        }
        return product;
    }

    /**
     * Checks that expressions have one value per group. A column of a table whose primary key is grouped has one, and
     * becomes an additional key of the returned grouping.
     */
    Grouping cover(List<Expr> exprs, RowScope row, Node query, ResolvedTree tree) {
        Grouping result = this;
        for (Expr expr : exprs) {
            if (!result.keys.contains(expr)) {
                result = expr instanceof ColumnRef column && column.index() < row.width()
                        ? result.withDependent(column, row, query, tree)
                        : result.cover(Exprs.children(expr), row, query, tree);
            }
        }
        return result;
    }

    private Grouping withDependent(ColumnRef column, RowScope row, Node query, ResolvedTree tree) {
        Relation relation = row.relations().stream()
                .filter(item -> item.hidden().contains(column)
                        || OutputColumn.exprs(item.columns()).contains(column))
                .findFirst()
                .orElseThrow();
        TableDef table = relation.table();
        if (table == null
                || !table.hasPrimaryKey()
                || !table.primaryKey().stream()
                        .allMatch(ordinal ->
                                isAlwaysGrouped(relation.columns().get(ordinal).expr()))) {
            String label = relation.columns().stream()
                    .filter(item -> item.expr().equals(column))
                    .map(OutputColumn::label)
                    .findFirst()
                    .orElse("*");
            throw errorAt(
                    query,
                    ErrorCode.GROUPING_ERROR,
                    "column \"" + (relation.name() == null ? "" : relation.name() + ".") + label
                            + "\" must appear in the GROUP BY clause or be used in an aggregate function");
        }
        tree.use(ObjectAddress.index(table.primaryKeyIndex()).as(ObjectKind.CONSTRAINT));
        return new Grouping(
                Stream.concat(keys.stream(), Stream.of(column)).toList(),
                sets.stream().map(set -> set.set(keys.size())).toList());
    }

    private boolean isAlwaysGrouped(Expr expr) {
        int key = keys.indexOf(expr);
        return key >= 0 && sets.stream().allMatch(set -> set.get(key));
    }
}
