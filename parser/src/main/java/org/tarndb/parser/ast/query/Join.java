package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/**
 * A join of two table references. At most one of {@code natural}, {@code on} and {@code using} is set, and a cross join
 * has none. Chains of joins are left-deep.
 */
public record Join(
        Type type,
        boolean natural,
        TableReference left,
        TableReference right,
        @Nullable Expression on,
        List<Identifier> using,
        Position position)
        implements TableReference {
    public Join {
        using = List.copyOf(using);
    }

    public enum Type {
        INNER,
        LEFT,
        RIGHT,
        FULL,
        CROSS
    }

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitJoin(this);
    }
}
