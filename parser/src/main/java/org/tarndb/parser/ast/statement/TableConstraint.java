package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** A table constraint. */
public sealed interface TableConstraint extends Node {

    /** Returns the name in the CONSTRAINT clause, or null if a name must be generated. */
    @Nullable
    Identifier name();

    /** {@code PRIMARY KEY (columns) [INCLUDE (included)]}. */
    record PrimaryKey(
            @Nullable Identifier name,
            List<Identifier> columns,
            List<Identifier> included,
            Deferrability deferrability,
            Position position)
            implements TableConstraint {
        public PrimaryKey {
            columns = List.copyOf(columns);
        }
    }

    /** {@code UNIQUE [NULLS [NOT] DISTINCT] (columns) [INCLUDE (included)]}. Nulls are distinct by default. */
    record Unique(
            @Nullable Identifier name,
            List<Identifier> columns,
            List<Identifier> included,
            boolean nullsDistinct,
            Deferrability deferrability,
            Position position)
            implements TableConstraint {
        public Unique {
            columns = List.copyOf(columns);
        }
    }

    /** {@code EXCLUDE [USING method] (key WITH operator, ...) [INCLUDE (...)] [WITH (...)] [WHERE (...)]}. */
    record Exclusion(
            @Nullable Identifier name,
            @Nullable Identifier method,
            List<CreateIndex.Key> keys,
            List<String> operators,
            List<Identifier> included,
            List<Option> options,
            @Nullable Expression where,
            Deferrability deferrability,
            Position position)
            implements TableConstraint {
        /** Returns the definition of an ordinary index with the same contents, and the keys in a given order. */
        public CreateIndex indexOn(Identifier table, List<CreateIndex.Key> order) {
            return new CreateIndex(
                    null,
                    false,
                    false,
                    new QualifiedName(List.of(table), position),
                    false,
                    method,
                    order,
                    included,
                    true,
                    where,
                    false,
                    false,
                    options,
                    position);
        }
    }

    /** {@code NOT NULL column}, or the NOT NULL clause of a column if it has a name. */
    record NotNull(@Nullable Identifier name, Identifier column, Position position) implements TableConstraint {}

    /** {@code CHECK (condition)}. */
    record Check(@Nullable Identifier name, Expression condition, Position position) implements TableConstraint {}

    /**
     * {@code FOREIGN KEY (columns) REFERENCES table [(referencedColumns)] ...}.
     *
     * @param referencedColumns empty to reference the primary key
     * @param onDeleteColumns the columns that ON DELETE SET NULL or SET DEFAULT assigns, or empty for all
     */
    record ForeignKey(
            @Nullable Identifier name,
            List<Identifier> columns,
            QualifiedName table,
            List<Identifier> referencedColumns,
            ReferentialAction onDelete,
            List<Identifier> onDeleteColumns,
            ReferentialAction onUpdate,
            MatchType match,
            Deferrability deferrability,
            Position position)
            implements TableConstraint {
        public ForeignKey {
            columns = List.copyOf(columns);
            referencedColumns = List.copyOf(referencedColumns);
            onDeleteColumns = List.copyOf(onDeleteColumns);
        }
    }

    /** The DEFERRABLE and INITIALLY clauses of a constraint. */
    enum Deferrability {
        NOT_DEFERRABLE,
        INITIALLY_IMMEDIATE,
        INITIALLY_DEFERRED
    }

    /** The MATCH clause of a foreign key, which determines how nulls are treated. The default is SIMPLE. */
    enum MatchType {
        SIMPLE,
        FULL,
        PARTIAL
    }

    /** The ON DELETE or ON UPDATE action of a foreign key. {@code UNSPECIFIED} behaves like {@code NO_ACTION}. */
    enum ReferentialAction {
        UNSPECIFIED,
        NO_ACTION,
        RESTRICT,
        CASCADE,
        SET_NULL,
        SET_DEFAULT
    }
}
