package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code ALTER {USER | ROLE} name {options | RENAME TO newName}}. */
public record AlterUser(
        Identifier name, UserOptions options, @Nullable Identifier newName, Position position) implements Statement {}
