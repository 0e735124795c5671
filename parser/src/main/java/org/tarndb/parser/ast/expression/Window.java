package org.tarndb.parser.ast.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.SortItem;

/** The window of an OVER clause: a name or an inline specification. */
public sealed interface Window extends Node {
    /** {@code OVER name}. */
    record WindowName(Identifier name, Position position) implements Window {}

    /**
     * A parenthesized window definition.
     *
     * @param base the named window that this one extends, or null
     */
    record WindowSpecification(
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
}
