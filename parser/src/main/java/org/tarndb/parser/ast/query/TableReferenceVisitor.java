package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;

/** A visitor with one method for each kind of {@link TableReference}. */
public interface TableReferenceVisitor<R extends @Nullable Object> {
    R visitDerivedTable(DerivedTable node);

    R visitJoin(Join node);

    R visitJsonTable(JsonTable node);

    R visitNamedTable(NamedTable node);

    R visitTableFunction(TableFunction node);
}
