package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;

/** A visitor with one method for each kind of {@link Query}. */
public interface QueryVisitor<R extends @Nullable Object> {

    R visitQueryExpression(QueryExpression node);

    R visitModifyingQuery(ModifyingQuery node);

    R visitSelect(Select node);

    R visitSetOperation(SetOperation node);

    R visitValues(Values node);
}
