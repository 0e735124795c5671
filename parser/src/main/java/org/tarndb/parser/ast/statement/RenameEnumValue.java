package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER TYPE name RENAME VALUE label TO newLabel}. */
public record RenameEnumValue(QualifiedName name, String label, String newLabel, Position position)
        implements Statement {}
