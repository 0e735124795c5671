package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code COMMENT ON}. For a column, constraint, trigger or policy, {@code name} is the table and {@code member} is that
 * part.
 */
public record Comment(
        ObjectType type,
        QualifiedName name,
        @Nullable Identifier member,
        @Nullable String text,
        Position position) implements Statement {}
