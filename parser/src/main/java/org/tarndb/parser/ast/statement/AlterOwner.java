package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER type [IF EXISTS] name OWNER TO owner}. */
public record AlterOwner(ObjectType type, QualifiedName name, boolean ifExists, Identifier owner, Position position)
        implements Statement {}
