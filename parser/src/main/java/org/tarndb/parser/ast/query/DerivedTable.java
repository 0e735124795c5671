package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/**
 * A subquery in FROM, or a join with an alias.
 *
 * @param join the aliased join whose columns the query selects, or null. Stored SQL lists those columns in a subquery,
 *     and precedes it with {@link #MARK}. This affects only the printed definition and the dependencies.
 */
public record DerivedTable(
        boolean lateral,
        Query query,
        @Nullable Join join,
        @Nullable TableAlias alias,
        Position position) implements TableReference {
    public static final String MARK = "/* tarn:aliased-join */ ";

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitDerivedTable(this);
    }
}
