package org.tarndb.planner.system;

import static org.tarndb.planner.system.InformationSchema.number;
import static org.tarndb.planner.system.InformationSchema.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;

/** The standard views that describe constraints (ISO/IEC 9075-11, subclauses 6.20, 6.41, 6.47 and 6.58). */
final class ConstraintViews {
    /** A function that appends the view rows for one table. */
    private interface TableRows {
        void add(TableDef table, ExecutionContext context, List<@Nullable Object[]> rows);
    }

    private ConstraintViews() {}

    static List<VirtualTable> all() {
        return List.of(
                view(
                        "table_constraints",
                        ConstraintViews::tableConstraints,
                        text("table_catalog"),
                        text("table_schema"),
                        text("table_name"),
                        text("constraint_type"),
                        text("is_deferrable"),
                        text("initially_deferred")),
                view(
                        "key_column_usage",
                        ConstraintViews::keyColumnUsage,
                        text("table_catalog"),
                        text("table_schema"),
                        text("table_name"),
                        text("column_name"),
                        number("ordinal_position"),
                        number("position_in_unique_constraint")),
                view(
                        "referential_constraints",
                        ConstraintViews::referentialConstraints,
                        text("unique_constraint_catalog"),
                        text("unique_constraint_schema"),
                        text("unique_constraint_name"),
                        text("match_option"),
                        text("update_rule"),
                        text("delete_rule")),
                view(
                        "constraint_column_usage",
                        ConstraintViews::constraintColumnUsage,
                        text("table_catalog"),
                        text("table_schema"),
                        text("table_name"),
                        text("column_name")),
                view("check_constraints", ConstraintViews::checkConstraints, text("check_clause")));
    }

    private static VirtualTable view(String name, TableRows source, Column... rest) {
        List<Column> columns = new ArrayList<>(
                List.of(text("constraint_catalog"), text("constraint_schema"), text("constraint_name")));
        columns.addAll(List.of(rest));
        return new VirtualTable(name, columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (TableDef table : InformationSchema.objects(context, TableDef.class)) {
                source.add(table, context, rows);
            }
            if (name.equals("check_constraints")) {
                DomainViews.visible(context).forEach(domain -> source.add(domain.asTable(), context, rows));
            }
            return rows;
        });
    }

    /** Creates a row that starts with the constraint's catalog, schema and name. */
    private static @Nullable Object[] row(
            ExecutionContext context, TableDef table, String constraint, @Nullable Object... rest) {
        @Nullable Object[] row = new @Nullable Object[rest.length + 3];
        row[0] = context.session().catalog();
        row[1] = table.name().schema();
        row[2] = constraint;
        System.arraycopy(rest, 0, row, 3, rest.length);
        return row;
    }

    private static void tableConstraints(TableDef table, ExecutionContext context, List<@Nullable Object[]> rows) {
        BiConsumer<String, String> add = (name, type) -> rows.add(row(
                context,
                table,
                name,
                context.session().catalog(),
                table.name().schema(),
                table.name().name(),
                type,
                "NO",
                "NO"));
        if (table.hasPrimaryKey()) {
            add.accept(table.primaryKeyName(), "PRIMARY KEY");
        }
        for (IndexDef index : table.indexes()) {
            if (index.isUniqueConstraint() && index.isActive()) {
                add.accept(index.name(), "UNIQUE");
            }
        }
        for (CheckDef check : table.checks()) {
            add.accept(check.name(), "CHECK");
        }
        for (ForeignKeyDef key : activeForeignKeys(table)) {
            rows.add(row(
                    context,
                    table,
                    key.name(),
                    context.session().catalog(),
                    table.name().schema(),
                    table.name().name(),
                    "FOREIGN KEY",
                    key.deferrable() ? "YES" : "NO",
                    key.initiallyDeferred() ? "YES" : "NO"));
        }
    }

    private static void keyColumnUsage(TableDef table, ExecutionContext context, List<@Nullable Object[]> rows) {
        addKeyColumnRows(context, table, table.primaryKeyName(), table.primaryKey(), false, rows);
        for (IndexDef index : table.indexes()) {
            if (index.isUniqueConstraint() && index.isActive()) {
                addKeyColumnRows(context, table, index.name(), ordinals(index), false, rows);
            }
        }
        for (ForeignKeyDef key : activeForeignKeys(table)) {
            addKeyColumnRows(context, table, key.name(), key.columns(), true, rows);
        }
    }

    /** Returns a table's foreign keys, excluding those that are still being added online. */
    private static List<ForeignKeyDef> activeForeignKeys(TableDef table) {
        return table.foreignKeys().stream().filter(ForeignKeyDef::isActive).toList();
    }

    private static List<Integer> ordinals(IndexDef index) {
        return index.columns().stream().map(IndexColumn::ordinal).toList();
    }

    /**
     * Appends one row per key column. A foreign key column references the column at the same position of the referenced
     * key.
     */
    private static void addKeyColumnRows(
            ExecutionContext context,
            TableDef table,
            String constraint,
            List<Integer> ordinals,
            boolean isForeignKey,
            List<@Nullable Object[]> rows) {
        for (int i = 0; i < ordinals.size(); i++) {
            rows.add(row(
                    context,
                    table,
                    constraint,
                    context.session().catalog(),
                    table.name().schema(),
                    table.name().name(),
                    table.columns().get(ordinals.get(i)).name(),
                    (long) i + 1,
                    isForeignKey ? Long.valueOf((long) i + 1) : null));
        }
    }

    private static void referentialConstraints(
            TableDef table, ExecutionContext context, List<@Nullable Object[]> rows) {
        Catalog catalog = context.view().catalog();
        for (ForeignKeyDef key : activeForeignKeys(table)) {
            TableDef referenced = catalog.table(key.referencedTableId());
            if (referenced == null) {
                throw TarnException.internal("foreign key \"" + key.name() + "\" references a missing table");
            }
            IndexDef index = referenced.index(key.referencedIndexId());
            rows.add(row(
                    context,
                    table,
                    key.name(),
                    context.session().catalog(),
                    referenced.name().schema(),
                    index == null ? referenced.primaryKeyName() : index.name(),
                    "NONE",
                    key.onUpdate().sql(),
                    key.onDelete().sql()));
        }
    }

    /** Appends the columns that each constraint uses. For a foreign key, these are the referenced columns. */
    private static void constraintColumnUsage(TableDef table, ExecutionContext context, List<@Nullable Object[]> rows) {
        PgObjects objects =
                context.session().services().catalog().describe(context.view().catalog());
        for (PgConstraint constraint : objects.constraints()
                .filter(candidate -> candidate.table().id() == table.id())
                .toList()) {
            TableDef used =
                    constraint.index() == null ? table : constraint.index().table();
            for (int ordinal : constraint.index() == null ? constraint.columns() : constraint.indexColumns()) {
                rows.add(row(
                        context,
                        table,
                        constraint.name(),
                        context.session().catalog(),
                        used.name().schema(),
                        used.name().name(),
                        used.columns().get(ordinal).name()));
            }
        }
    }

    private static void checkConstraints(TableDef table, ExecutionContext context, List<@Nullable Object[]> rows) {
        for (CheckDef check : table.checks()) {
            rows.add(row(
                    context,
                    table,
                    check.name(),
                    check.condition().equals(DomainDef.NOT_NULL) ? "VALUE IS NOT NULL" : check.sql()));
        }
    }
}
