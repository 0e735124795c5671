package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER EXTENSION name UPDATE [TO version]}. */
public record UpdateExtension(QualifiedName name, @Nullable String version, Position position) implements Statement {}
