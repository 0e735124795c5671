package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;

/**
 * A primary key, unique, foreign key or check constraint.
 *
 * @param index the index of a key, the referenced index of a foreign key, or null for a check
 */
public record PgConstraint(
        long oid,
        String name,
        TableDef table,
        @Nullable PgRelation index,
        @Nullable ForeignKeyDef foreignKey,
        @Nullable CheckDef check) {
    /** Returns {@code pg_constraint.contype}. */
    public char type() {
        if (index == null) {
            return 'c';
        }
        if (foreignKey != null) {
            return 'f';
        }
        return index.isPrimaryKey() ? 'p' : 'u';
    }

    /** Returns the ordinals of the constrained columns. */
    public List<Integer> columns() {
        if (check != null) {
            return check.condition().uses().stream().filter(used -> used.kind() == ObjectKind.COLUMN).map(column -> table.ordinalOfNumber(column.part())).toList();
        }
        return foreignKey == null ? indexColumns() : foreignKey.columns();
    }

    /** Returns the ordinals of the key columns of {@link #index}. */
    public List<Integer> indexColumns() {
        return Objects.requireNonNull(index).requireIndex().columns().stream()
                .map(IndexColumn::ordinal)
                .toList();
    }

    public boolean isValidated() {
        return (check == null || check.validated()) && (foreignKey == null || foreignKey.isValidated());
    }

    public String definition(PgNames names, boolean pretty) {
        return condition(names, pretty) + (isValidated() ? "" : " NOT VALID");
    }

    private String condition(PgNames names, boolean pretty) {
        if (index == null) {
            return "CHECK (" + PgExpressions.print(Objects.requireNonNull(check).sql(), pretty) + ")";
        }
        String columns = PgRelation.columnList(table, columns());
        if (foreignKey == null) {
            return (index.isPrimaryKey() ? "PRIMARY KEY " : "UNIQUE ")
                    + (index.requireIndex().shape().nullsDistinct() ? "" : "NULLS NOT DISTINCT ")
                    + columns;
        }
        return "FOREIGN KEY " + columns + " REFERENCES "
                + names.printRelation(index.table().name()) + PgRelation.columnList(index.table(), indexColumns())
                + action("UPDATE", foreignKey.onUpdate()) + action("DELETE", foreignKey.onDelete())
                + (foreignKey.deferrable() ? " DEFERRABLE" : "")
                + (foreignKey.initiallyDeferred() ? " INITIALLY DEFERRED" : "");
    }

    private static String action(String event, ReferentialAction action) {
        return action == ReferentialAction.NO_ACTION ? "" : " ON " + event + " " + action.sql();
    }
}
