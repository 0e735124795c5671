package org.tarndb.parser.ast.query;

import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/** A sort key in ORDER BY or in an index definition. */
public record SortItem(Expression expression, boolean descending, NullOrder nullOrder, Position position)
        implements Node {
    /** The NULLS FIRST or NULLS LAST clause. */
    public enum NullOrder {
        UNSPECIFIED,
        FIRST,
        LAST
    }
}
