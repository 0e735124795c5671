package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.QueryExpression.With;

/** An INSERT, UPDATE, DELETE or MERGE that starts with a WITH clause. */
public record WithStatement(With with, Statement body, Position position) implements Statement {}
