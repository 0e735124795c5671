package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/**
 * A SQL statement. {@link StatementVisitor} lists the implementations. The interface is not sealed because queries are
 * in another package.
 */
public interface Statement extends Node {

    <R extends @Nullable Object> R accept(StatementVisitor<R> visitor);
}
