package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CREATE SCHEMA [IF NOT EXISTS] name [AUTHORIZATION owner]}. */
public record CreateSchema(
        Identifier name, boolean ifNotExists, @Nullable Identifier owner, Position position) implements Statement {}
