package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code ALTER INDEX [IF EXISTS] name {SET (set) | RESET (reset) | ALTER column SET STATISTICS ... | ATTACH PARTITION
 * partition}}.
 *
 * @param column the number of the column that {@code statistics} applies to
 */
public record AlterIndex(
        QualifiedName name,
        boolean ifExists,
        List<Option> set,
        List<Identifier> reset,
        int column,
        @Nullable ColumnTuning statistics,
        @Nullable QualifiedName partition,
        Position position)
        implements Statement {}
