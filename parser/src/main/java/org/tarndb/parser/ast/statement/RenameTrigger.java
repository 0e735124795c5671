package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER TRIGGER name ON table RENAME TO newName}. */
public record RenameTrigger(Identifier name, QualifiedName table, Identifier newName, Position position)
        implements Statement {}
