package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CREATE {USER | ROLE} name options}. The two forms differ only in the default of LOGIN. */
public record CreateUser(Identifier name, UserOptions options, Position position) implements Statement {}
