package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code DROP TRIGGER [IF EXISTS] name ON table}. Nothing can depend on a trigger, so CASCADE has no effect. */
public record DropTrigger(Identifier name, QualifiedName table, boolean ifExists, Position position)
        implements Statement {}
