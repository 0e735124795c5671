package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;

/** A query, used as a statement or as a subquery. */
public sealed interface Query extends Statement permits ModifyingQuery, QueryExpression, Select, SetOperation, Values {

    <R extends @Nullable Object> R accept(QueryVisitor<R> visitor);
}
