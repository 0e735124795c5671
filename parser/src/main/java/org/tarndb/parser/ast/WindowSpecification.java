package org.tarndb.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parenthesized window definition.
 *
 * @param base the named window that this one extends, or null
 */
public record WindowSpecification(
        @Nullable Identifier base,
        List<Expression> partitionBy,
        List<SortItem> orderBy,
        @Nullable WindowFrame frame,
        Position position)
        implements Window {
    public WindowSpecification {
        partitionBy = List.copyOf(partitionBy);
        orderBy = List.copyOf(orderBy);
    }
}
