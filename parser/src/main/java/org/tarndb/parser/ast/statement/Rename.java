package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER type [IF EXISTS] name {RENAME TO | SET SCHEMA} target}. */
public record Rename(
        ObjectType type, QualifiedName name, boolean ifExists, boolean setSchema, Identifier target, Position position)
        implements Statement {}
