package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** CREATE MATERIALIZED VIEW, which has the clauses of CREATE TABLE AS. */
public record CreateMaterializedView(CreateTableAs definition, Position position) implements Statement {}
