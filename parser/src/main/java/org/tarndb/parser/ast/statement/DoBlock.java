package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code DO [LANGUAGE plpgsql] 'code'}. */
public record DoBlock(String code, Position position) implements Statement {}
