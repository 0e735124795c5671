package org.tarndb.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column definition in CREATE TABLE or ALTER TABLE ADD COLUMN.
 *
 * @param generatedAs the expression of {@code GENERATED ALWAYS AS (...)}, or null
 * @param constraints the column constraints, converted to table constraints on this column
 */
public record ColumnDefinition(
        Identifier name,
        TypeName type,
        @Nullable Expression defaultValue,
        Nullability nullability,
        @Nullable Identity identity,
        @Nullable Expression generatedAs,
        List<TableConstraint> constraints,
        Position position)
        implements Node {
    public ColumnDefinition {
        constraints = List.copyOf(constraints);
    }
}
