package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER INDEX [IF EXISTS] name {SET (set) | RESET (reset)}}. */
public record AlterIndex(
        QualifiedName name, boolean ifExists, List<Option> set, List<Identifier> reset, Position position)
        implements Statement {}
