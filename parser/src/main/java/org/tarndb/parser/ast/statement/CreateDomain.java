package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code CREATE DOMAIN}.
 *
 * @param value the base type, default and constraints, in the form of a column named {@code value}
 * @param notNullName the name of the NOT NULL constraint, or null
 */
public record CreateDomain(
        QualifiedName name,
        ColumnDefinition value,
        @Nullable Identifier notNullName,
        Position position) implements Statement {}
