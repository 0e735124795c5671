package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** A reference to a table or view by name, with an optional AS OF clause. */
public record NamedTable(
        QualifiedName name, @Nullable AsOf asOf, @Nullable TableAlias alias, Position position)
        implements TableReference {

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitNamedTable(this);
    }
}
