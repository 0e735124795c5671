package org.tarndb.parser.ast.statement;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CREATE COLLATION [IF NOT EXISTS] name {FROM from | (option = value, ...)}}. */
public record CreateCollation(
        QualifiedName name,
        boolean ifNotExists,
        @Nullable QualifiedName from,
        Map<String, String> options,
        Position position)
        implements Statement {}
