package org.tarndb.parser.ast;

/** A sort key in ORDER BY or in an index definition. */
public record SortItem(Expression expression, boolean descending, NullOrder nullOrder, Position position)
        implements Node {}
