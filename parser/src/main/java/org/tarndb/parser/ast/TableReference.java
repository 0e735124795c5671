package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** An item of a FROM clause. */
public sealed interface TableReference extends Node permits DerivedTable, Join, NamedTable, TableFunction {

    <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor);
}
