package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.error.ErrorCode;

/** A bound select list, to which GROUP BY, ORDER BY and DISTINCT ON can refer by label or position. */
final class SelectList {
    private final QueryScope scope;
    private final List<OutputColumn> columns;
    private final Coercer coercer;
    /** The grouping keys of the constant items that GROUP BY refers to, by index. */
    private final Map<Integer, Expr> constantKeys = new HashMap<>();

    /** The index of the item that each volatile grouping key belongs to. */
    private final Map<Expr, Integer> volatileKeys = new HashMap<>();

    private final Map<Expression, Expr> sortExpressions = new IdentityHashMap<>(2);

    SelectList(QueryScope scope, List<OutputColumn> columns) {
        this.scope = scope;
        this.columns = new ArrayList<>(columns);
        this.coercer = scope.environment().context().coercer();
    }

    List<OutputColumn> columns() {
        return columns;
    }

    /**
     * Binds an item of GROUP BY, in which a FROM column takes precedence over a label. A constant becomes null only in
     * the select item that the clause refers to, which is therefore replaced with {@link Grouping#output}.
     */
    Expr groupingKey(Expression node) {
        int index = node instanceof ColumnReference column && scope.row().column(column.name()) != null
                ? -1
                : referencedItem(node, "GROUP BY");
        Expr key = index < 0 ? expression(node) : key(index, node);
        index = index < 0 ? itemEqualTo(key) : index;
        if (index >= 0 && Exprs.isVolatile(key)) {
            while (volatileKeys.getOrDefault(key, index) != index) {
                key = new CastExpr(key, key.type()); // Equal items are separate keys.
            }
            volatileKeys.put(key, index);
            columns.set(index, columns.get(index).withExpr(key));
        }
        if (index < 0 || !(constantKeys.containsKey(index) || Grouping.isConstant(key))) {
            return key;
        }
        if (!constantKeys.containsKey(index)) {
            while (constantKeys.containsValue(key)) {
                key = Grouping.output(key);
            }
            constantKeys.put(index, key);
            columns.set(index, columns.get(index).withExpr(Grouping.output(key)));
        }
        return Objects.requireNonNull(constantKeys.get(index));
    }

    private Expr asWritten(int index) {
        return constantKeys.getOrDefault(index, columns.get(index).expr());
    }

    /** Returns the index of the first item that was written as the given expression, or -1. */
    private int itemEqualTo(Expr expr) {
        for (int i = 0; i < columns.size(); i++) {
            if (asWritten(i).equals(expr)) {
                return i;
            }
        }
        return -1;
    }

    /** Binds an item of ORDER BY or DISTINCT ON, in which a label takes precedence over a FROM column. */
    Expr sortKey(Expression node, String clause) {
        int index = referencedItem(node, clause);
        if (index >= 0) {
            return key(index, node);
        }
        Expr key = sortExpressions.computeIfAbsent(node, this::expression);
        return constantKeys.containsValue(key) ? Grouping.output(key) : key;
    }

    /** Returns the index of the item that a label or position denotes, or -1. */
    private int referencedItem(Expression node, String clause) {
        int index = node instanceof ColumnReference column && column.name().isSimple()
                ? indexOf(column.name().last(), clause)
                : position(node, clause);
        scope.environment().context().tree().record(node).output = index;
        return index;
    }

    /** Returns an item for use as a key, which fixes its type. */
    Expr key(int index, Node node) {
        Expr key = coercer.comparable(columns.get(index).expr(), node);
        columns.set(index, columns.get(index).withExpr(key));
        return key;
    }

    private Expr expression(Expression node) {
        return coercer.comparable(scope.binder().bind(node), node);
    }

    private int indexOf(Identifier label, String clause) {
        int found = -1;
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).label().equals(label.text())) {
                if (found >= 0 && !asWritten(found).equals(asWritten(i))) {
                    throw errorAt(label, ErrorCode.AMBIGUOUS_COLUMN, clause + " \"" + label + "\" is ambiguous");
                }
                found = found < 0 ? i : found;
            }
        }
        return found;
    }

    /** Returns the index that a constant denotes, or -1 for any other expression. */
    private int position(Expression node, String clause) {
        if (!(node instanceof Literal)) {
            return -1;
        }
        if (!(node instanceof Literal.ExactNumber number) || !number.integer()) {
            throw errorAt(node, ErrorCode.SYNTAX_ERROR, "non-integer constant in " + clause);
        }
        if (number.value().signum() <= 0 || number.value().doubleValue() > columns.size()) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    clause + " position " + number.value() + " is not in select list");
        }
        return number.value().intValue() - 1;
    }
}
