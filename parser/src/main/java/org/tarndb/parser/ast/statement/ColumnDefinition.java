package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.type.TypeName;

/**
 * A column definition in CREATE TABLE or ALTER TABLE ADD COLUMN.
 *
 * @param generatedAs the expression of {@code GENERATED ALWAYS AS (...)}, or null
 * @param stored whether a generated column is declared STORED
 * @param constraints the column constraints, converted to table constraints on this column
 * @param tuning the STORAGE and COMPRESSION clauses
 */
public record ColumnDefinition(
        Identifier name,
        TypeName type,
        @Nullable Expression defaultValue,
        Nullability nullability,
        @Nullable Identity identity,
        @Nullable Expression generatedAs,
        boolean stored,
        List<TableConstraint> constraints,
        List<ColumnTuning> tuning,
        Position position)
        implements TableElement {
    public ColumnDefinition {
        constraints = List.copyOf(constraints);
    }

    /** {@code GENERATED {ALWAYS | BY DEFAULT} AS IDENTITY [(options)]}. */
    public record Identity(boolean always, List<SequenceOption> options, Position position) implements Node {
        public Identity {
            options = List.copyOf(options);
        }
    }

    /** The NULL or NOT NULL clause. */
    public enum Nullability {
        UNSPECIFIED,
        NULLABLE,
        NOT_NULL
    }
}
