package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;

/**
 * A SQL statement. {@link StatementVisitor} lists the implementations. The interface is not sealed because queries are
 * in another package.
 */
public interface Statement extends Node {

    <R extends @Nullable Object> R accept(StatementVisitor<R> visitor);
}
