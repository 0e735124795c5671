package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code EXPLAIN [(options)] statement}. Options that have no effect in Tarn are not recorded. */
public record Explain(
        boolean analyze, boolean costs, boolean timing, boolean json, Statement statement, Position position)
        implements Statement {}
