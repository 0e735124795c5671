package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.FunctionCall;

/** {@code CALL name(argument, ...)}. */
public record CallProcedure(FunctionCall call, Position position) implements Statement {}
