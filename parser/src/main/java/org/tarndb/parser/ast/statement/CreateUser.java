package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CREATE {USER | ROLE} name options [IN ROLE inRoles] [ROLE members]}. The forms differ in the default of LOGIN. */
public record CreateUser(
        Identifier name, UserOptions options, List<Identifier> inRoles, List<Identifier> members, Position position)
        implements Statement {}
