package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.StatementVisitor;

/** A query, used as a statement or as a subquery. */
public sealed interface Query extends Statement permits ModifyingQuery, QueryExpression, Select, SetOperation, Values {

    @Override
    default <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitQuery(this);
    }

    <R extends @Nullable Object> R accept(QueryVisitor<R> visitor);
}
