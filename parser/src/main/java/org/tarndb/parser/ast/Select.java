package org.tarndb.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A SELECT block. ORDER BY and LIMIT belong to an enclosing {@link QueryExpression}.
 *
 * @param from the comma-separated FROM items, or an empty list if there is no FROM clause
 */
public record Select(
        boolean distinct,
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
        items = List.copyOf(items);
        from = List.copyOf(from);
        windows = List.copyOf(windows);
    }

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitSelect(this);
    }
}
