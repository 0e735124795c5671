package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/**
 * {@code SET [SESSION CHARACTERISTICS AS] TRANSACTION ...}.
 *
 * @param session whether the modes apply to all later transactions rather than only the current or next one
 */
public record SetTransaction(boolean session, TransactionModes modes, Position position) implements Statement {}
