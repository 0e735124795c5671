package org.tarndb.parser.ast.query;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;

/**
 * A SELECT block. ORDER BY and LIMIT belong to an enclosing {@link QueryExpression}.
 *
 * @param distinct whether DISTINCT is specified without ON
 * @param from the comma-separated FROM items, or an empty list if there is no FROM clause
 */
public record Select(
        boolean distinct,
        List<Expression> distinctOn,
        List<SelectItem> items,
        List<TableReference> from,
        @Nullable Expression where,
        @Nullable GroupBy groupBy,
        @Nullable Expression having,
        List<NamedWindow> windows,
        @Nullable Expression qualify,
        Position position)
        implements Query {
    public Select {
        distinctOn = List.copyOf(distinctOn);
        items = List.copyOf(items);
        from = List.copyOf(from);
        windows = List.copyOf(windows);
    }

    /** Creates {@code SELECT values FROM from WHERE where}. */
    public static Select of(
            List<Expression> values, List<TableReference> from, @Nullable Expression where, Position position) {
        List<SelectItem> items = new ArrayList<>();
        for (Expression value : values) {
            items.add(new SelectItem.SelectExpression(value, null, position));
        }
        return ofItems(items, from, where, position);
    }

    public static Select ofItems(
            List<SelectItem> items, List<TableReference> from, @Nullable Expression where, Position position) {
        return new Select(false, List.of(), items, from, where, null, null, List.of(), null, position);
    }

    /** Creates {@code SELECT * FROM table}. */
    public static Select allFrom(TableReference table) {
        return ofItems(
                List.of(new SelectItem.AllColumns(null, table.position())), List.of(table), null, table.position());
    }

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitSelect(this);
    }

    /** {@code GROUP BY [DISTINCT] ...}. */
    public record GroupBy(boolean distinct, List<GroupingElement> elements, Position position) implements Node {
        public GroupBy {
            elements = List.copyOf(elements);
        }
    }

    /** An entry of the WINDOW clause: {@code name AS (specification)}. */
    public record NamedWindow(Identifier name, WindowSpecification specification, Position position) implements Node {}
}
