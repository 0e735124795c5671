package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code COMMENT ON}. For a column or constraint, {@code name} is the table and {@code member} is the column or
 * constraint.
 */
public record Comment(
        ObjectType type,
        QualifiedName name,
        @Nullable Identifier member,
        @Nullable String text,
        Position position) implements Statement {}
