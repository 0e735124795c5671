package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code START TRANSACTION}, or its synonym {@code BEGIN}, which has another command tag. */
public record StartTransaction(boolean begin, TransactionModeList modes, Position position) implements Statement {}
