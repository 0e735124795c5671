package org.tarndb.planner.deparse;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.ColumnDef;

/**
 * The columns that joins merge with USING. Such a column is <em>computed</em> if it needs COALESCE or a cast. In the
 * clauses that follow grouping, PostgreSQL prints the computation instead of the name, except within a grouping key.
 */
final class JoinColumns {
    private final ResolvedTree tree;
    private final Set<Expression> expanded = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Expression, Expression> equalKeys = new IdentityHashMap<>();

    JoinColumns(ResolvedTree tree) {
        this.tree = tree;
    }

    private Stream<OutputColumn> find(TableReference item, String label) {
        return tree.of(item).columns.stream().filter(column -> column.label().equals(label));
    }

    ColumnDef typeOf(TableReference item, String label) {
        OutputColumn column = find(item, label).findFirst().orElseThrow();
        return ExpressionDeparser.of(column.expr().type()).withDomain(column.domain());
    }

    /** Returns the labels of the columns that a join merges. */
    List<String> usingOf(Join join) {
        return List.copyOf(tree.of(join).merged.keySet());
    }

    /** Returns the sides that supply the value of a join's column. */
    List<TableReference> inputs(Join join, String label) {
        return tree.of(join)
                .merged
                .getOrDefault(
                        label, List.of(find(join.left(), label).findAny().isPresent() ? join.left() : join.right()));
    }

    /** Returns the join that computes a column of a FROM item, or else the item from which it is copied. */
    TableReference origin(TableReference item, String label) {
        if (!(item instanceof Join join)) {
            return item;
        }
        List<TableReference> inputs = inputs(join, label);
        boolean converts = !ExpressionDeparser.isSameType(typeOf(inputs.get(0), label), typeOf(join, label));
        return inputs.size() > 1 || converts ? join : origin(inputs.get(0), label);
    }

    /** Returns the origin of a column name, or null if it belongs to no FROM item. */
    @Nullable
    TableReference origin(QualifiedName name) {
        TableReference source = tree.of(name).source;
        return source == null || !tree.of(name).isColumn
                ? null
                : origin(source, name.last().text());
    }

    boolean computesColumn(Join join) {
        return usingOf(join).stream().anyMatch(label -> origin(join, label) == join);
    }

    /** Returns whether a node is a computed column that prints as its computation. */
    boolean isExpanded(Expression node) {
        return expanded.contains(node);
    }

    /** Returns the grouping key that is printed in place of a node, or else the node. */
    Expression shown(Expression node) {
        return equalKeys.getOrDefault(node, node);
    }

    /**
     * Decides how the computed columns of a grouped query print.
     *
     * @param keys the grouping keys
     * @param results the expressions that are evaluated after grouping
     */
    void group(Select select, List<FunctionCall> aggregates, List<Expression> keys, List<Expression> results) {
        List<Join> joins = select.from().stream().flatMap(JoinColumns::joinsIn).toList();
        if (joins.stream().noneMatch(this::computesColumn)) {
            return;
        }
        Set<Expression> decided = Collections.newSetFromMap(new IdentityHashMap<>());
        Consumer<Expression> expand = node -> {
            if (decided.add(node)
                    && node instanceof ColumnReference column
                    && origin(column.name()) instanceof Join join
                    && joins.contains(join)) {
                expanded.add(node);
            }
        };
        keys.forEach(key -> visit(key, decided::add));
        for (FunctionCall call : aggregates) {
            // The direct arguments of an ordered-set aggregate are evaluated after grouping.
            Stream.concat(
                            Stream.ofNullable(call.withinGroup().isEmpty() ? call : call.filter()),
                            call.withinGroup().stream().map(SortItem::expression))
                    .forEach(input -> visit(input, expand));
        }
        results.forEach(result -> visit(result, node -> {
            keys.stream()
                    .filter(key -> !decided.contains(node) && isSameValue(key, node))
                    .findFirst()
                    .ifPresent(key -> equalKeys.put(node, key));
            if (equalKeys.containsKey(node)) {
                visit(node, decided::add);
            }
            // In a subquery, the computation of a grouped column would read ungrouped ones.
            Stream.ofNullable(subqueryOf(node))
                    .forEach(query -> visit(new Exists(query, node.position()), inner -> {
                        if (keys.stream().anyMatch(key -> isSameName(key, inner))) {
                            decided.add(inner);
                        }
                        expand.accept(inner);
                    }));
            expand.accept(node);
        }));
    }

    private static boolean isSameName(Expression key, Expression node) {
        return key instanceof ColumnReference a
                && node instanceof ColumnReference b
                && a.name().texts().equals(b.name().texts());
    }

    private boolean isSameValue(Expression key, Expression node) {
        Expr value = tree.of(key).value;
        return value != null
                && Exprs.usesColumns(value)
                && value.equals(tree.of(node).value)
                && Objects.equals(tree.domainOf(key), tree.domainOf(node));
    }

    private static Stream<Join> joinsIn(TableReference item) {
        return item instanceof Join join
                ? Stream.concat(Stream.of(join), Stream.concat(joinsIn(join.left()), joinsIn(join.right())))
                : Stream.empty();
    }

    private static @Nullable Query subqueryOf(Expression node) {
        if (node instanceof ScalarSubquery scalar) {
            return scalar.query();
        } else if (node instanceof ArraySubquery array) {
            return array.query();
        } else if (node instanceof Exists exists) {
            return exists.query();
        } else if (node instanceof InQuery in) {
            return in.query();
        }
        return node instanceof QuantifiedComparison comparison ? comparison.query() : null;
    }

    private static void visit(Expression root, Consumer<Expression> action) {
        SqlPrinter.find(Expression.class, root).forEach(action);
    }
}
