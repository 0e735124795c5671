package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code ALTER TYPE name ADD VALUE [IF NOT EXISTS] label [{BEFORE | AFTER} neighbor]}.
 *
 * @param neighbor an existing label, or null to add the label at the end
 */
public record AddEnumValue(
        QualifiedName name,
        boolean ifNotExists,
        String label,
        boolean before,
        @Nullable String neighbor,
        Position position)
        implements Statement {}
