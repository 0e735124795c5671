package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/**
 * An UPDATE or DELETE that is followed by {@code ONLINE}.
 *
 * @param body the statement without that clause, which may be a {@link WithStatement}
 */
public record OnlineDml(Statement body, OnlineClause online, Position position) implements Statement {}
