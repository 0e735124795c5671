package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** A subquery in FROM. */
public record DerivedTable(
        boolean lateral, Query query, @Nullable TableAlias alias, Position position) implements TableReference {

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitDerivedTable(this);
    }
}
