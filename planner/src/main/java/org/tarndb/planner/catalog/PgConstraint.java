package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.type.SqlType;

/**
 * A primary key, unique, exclusion, foreign key, check or trigger constraint.
 *
 * @param index the index of a key, the referenced index of a foreign key, or null for a check or trigger
 * @param onDomain whether {@code table} stands for a domain
 */
public record PgConstraint(
        long oid,
        String name,
        TableDef table,
        @Nullable PgRelation index,
        @Nullable ForeignKeyDef foreignKey,
        @Nullable CheckDef check,
        boolean onDomain,
        @Nullable TriggerDef trigger) {

    /** Returns {@code pg_constraint.contype}. */
    public char type() {
        if (trigger != null) {
            return 't';
        }
        if (index == null) {
            return Objects.requireNonNull(check).notNull() || check.condition().equals(DomainDef.NOT_NULL) ? 'n' : 'c';
        }
        if (foreignKey != null) {
            return 'f';
        }
        return index.isPrimaryKey() ? 'p' : index.requireIndex().shape().isExclusion() ? 'x' : 'u';
    }

    /** Returns the ordinals of the constrained columns. */
    public List<Integer> columns() {
        if (check != null) {
            return check.condition().columns(table).stream()
                    .map(column -> table.ordinalOf(column.name()))
                    .toList();
        }
        return trigger != null
                ? List.of()
                : foreignKey == null ? indexColumns() : foreignKey.inDeclaredOrder(foreignKey.columns());
    }

    public Deferral deferral() {
        Deferral.Constraint own =
                trigger != null ? trigger : foreignKey != null ? foreignKey : index == null ? null : index.index();
        return own == null ? Deferral.NOT_DEFERRABLE : own.deferral();
    }

    /** Returns the ordinals of the key columns of {@link #index}, in the order of {@link #columns}. */
    public List<Integer> indexColumns() {
        List<Integer> ordinals = Objects.requireNonNull(index).parts().stream()
                .map(IndexColumn::ordinal)
                .toList();
        return foreignKey == null ? ordinals : foreignKey.inDeclaredOrder(ordinals);
    }

    public boolean isValidated() {
        return (check == null || check.validated()) && (foreignKey == null || foreignKey.isValidated());
    }

    public String definition(PgNames names, Definitions definitions, boolean pretty) {
        return (trigger != null ? "TRIGGER" : condition(names, definitions, pretty))
                + deferral().sql()
                + (isValidated() ? "" : " NOT VALID");
    }

    /** Returns the table or the domain. */
    public SchemaObject owner(Catalog catalog) {
        return onDomain
                ? Objects.requireNonNullElseGet(
                        catalog.object(table.id()), () -> Objects.requireNonNull(SystemDomains.find(table.name())))
                : table;
    }

    public String check(Catalog catalog, Definitions definitions, boolean pretty) {
        return definitions.expression(
                Objects.requireNonNull(check).sql(),
                owner(catalog),
                new ColumnDef("", SqlType.BOOLEAN, true, null),
                pretty);
    }

    private String condition(PgNames names, Definitions definitions, boolean pretty) {
        if (index == null) {
            return type() == 'c'
                    ? "CHECK (" + check(names.objects().catalog(), definitions, pretty) + ")"
                    : onDomain
                            ? "NOT NULL"
                            : "NOT NULL "
                                    + names.quote(table.columns()
                                            .get(columns().get(0))
                                            .name());
        }
        if (type() == 'x') {
            return PgRelation.exclusion(
                    table,
                    index.requireIndex().shape(),
                    i -> index.keyPart(i, definitions, pretty),
                    definitions,
                    pretty);
        }
        String columns = PgRelation.columnList(table, columns(), definitions);
        if (foreignKey == null) {
            return (index.isPrimaryKey() ? "PRIMARY KEY " : "UNIQUE ")
                    + (index.requireIndex().shape().nullsDistinct() ? "" : "NULLS NOT DISTINCT ")
                    + columns
                    + PgRelation.included(table, index.requireIndex().shape(), definitions);
        }
        return "FOREIGN KEY " + columns + " REFERENCES "
                + names.printRelation(index.table().name())
                + PgRelation.columnList(index.table(), indexColumns(), definitions)
                + (foreignKey.matchFull() ? " MATCH FULL" : "") + action("UPDATE", foreignKey.onUpdate())
                + action("DELETE", foreignKey.onDelete())
                + (foreignKey.onDeleteColumns().isEmpty()
                        ? ""
                        : " " + PgRelation.columnList(table, foreignKey.onDeleteColumns(), definitions));
    }

    /** Returns the clause for a referential action after a space, or an empty string for the default. */
    public static String action(String event, ReferentialAction action) {
        return action == ReferentialAction.NO_ACTION ? "" : " ON " + event + " " + action.sql();
    }
}
