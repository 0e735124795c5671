package org.tarndb.planner.system;

import static java.util.Objects.requireNonNull;
import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;

/** The standard views that describe constraints (ISO/IEC 9075-11, subclauses 6.20, 6.41, 6.47 and 6.58). */
final class ConstraintViews {
    /** A constraint with its key columns, if any. {@code foreignKey} is null for the other types. */
    private record Constraint(
            TableDef table,
            String name,
            String type,
            List<Integer> key,
            @Nullable ForeignKeyDef foreignKey,
            Deferral deferral) {
        ObjectName qualifiedName() {
            return new ObjectName(table.name().schema(), name);
        }
    }

    private record KeyColumn(Constraint constraint, int position) {}

    private record Reference(Constraint constraint, ForeignKeyDef key, TableDef referenced) {}

    private record UsedColumn(PgConstraint constraint, TableDef table, int ordinal) {}

    private record Check(TableDef table, CheckDef check) {}

    private ConstraintViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(
                tableConstraints(),
                keyColumnUsage(),
                referentialConstraints(),
                constraintColumnUsage(),
                checkConstraints());
    }

    /** Returns the constraints of the visible tables, excluding those that are still being added online. */
    private static Stream<Constraint> constraints(ViewBuilder.Scan scan) {
        return scan.visible(TableDef.class).flatMap(table -> {
            List<Constraint> all = new ArrayList<>();
            if (table.hasPrimaryKey()) {
                all.add(new Constraint(
                        table,
                        table.primaryKeyName(),
                        "PRIMARY KEY",
                        table.primaryKey(),
                        null,
                        Deferral.NOT_DEFERRABLE));
            }
            for (IndexDef index : table.indexes()) {
                if (index.isUniqueConstraint() && index.isActive()) {
                    List<Integer> key =
                            index.columns().stream().map(IndexColumn::ordinal).toList();
                    all.add(new Constraint(
                            table,
                            index.name(),
                            index.shape().primary() ? "PRIMARY KEY" : "UNIQUE",
                            key,
                            null,
                            index.deferral()));
                }
            }
            table.checks()
                    .forEach(check -> all.add(
                            new Constraint(table, check.name(), "CHECK", List.of(), null, Deferral.NOT_DEFERRABLE)));
            table.foreignKeys().stream()
                    .filter(ForeignKeyDef::isActive)
                    .forEach(key -> all.add(
                            new Constraint(table, key.name(), "FOREIGN KEY", key.columns(), key, key.deferral())));
            return all.stream();
        });
    }

    private static ViewBuilder<?> tableConstraints() {
        return view("table_constraints", ConstraintViews::constraints)
                .name("constraint", Constraint::qualifiedName)
                .name("table", c -> c.table.name())
                .text("constraint_type", Constraint::type)
                .yesNo("is_deferrable", c -> c.deferral.isDeferrable())
                .yesNo("initially_deferred", c -> c.deferral.isInitiallyDeferred())
                .key(Key.NAME, "table_name", "constraint_name");
    }

    /** A foreign key column references the column at the same position of the referenced key. */
    private static ViewBuilder<?> keyColumnUsage() {
        return view(
                        "key_column_usage",
                        scan -> constraints(scan)
                                .flatMap(c -> IntStream.range(0, c.key.size()).mapToObj(i -> new KeyColumn(c, i))))
                .name("constraint", k -> k.constraint.qualifiedName())
                .name("table", k -> k.constraint.table.name())
                .text(
                        "column_name",
                        k -> k.constraint
                                .table
                                .columns()
                                .get(k.constraint.key.get(k.position))
                                .name())
                .column("ordinal_position int4", k -> k.position + 1)
                .column(
                        "position_in_unique_constraint int4",
                        k -> k.constraint.foreignKey == null ? null : k.position + 1)
                .key(Key.NAME, "table_name", "constraint_name");
    }

    private static ViewBuilder<?> referentialConstraints() {
        return view(
                        "referential_constraints",
                        scan -> constraints(scan)
                                .flatMap(c -> Stream.ofNullable(c.foreignKey)
                                        .map(key -> new Reference(
                                                c,
                                                key,
                                                requireNonNull(scan.catalog().table(key.referencedTableId()))))))
                .name("constraint", r -> r.constraint.qualifiedName())
                .name("unique_constraint", r -> {
                    IndexDef index = r.referenced.index(r.key.referencedIndexId());
                    return new ObjectName(
                            r.referenced.name().schema(), index == null ? r.referenced.primaryKeyName() : index.name());
                })
                .constants("match_option varchar=NONE")
                .text("update_rule", r -> r.key.onUpdate().sql())
                .text("delete_rule", r -> r.key.onDelete().sql())
                .key(Key.NAME, "constraint_name")
                .key(Key.REFERENCED_NAME, "unique_constraint_name");
    }

    private static ViewBuilder<?> constraintColumnUsage() {
        return view(
                        "constraint_column_usage",
                        scan -> scan.visible(TableDef.class)
                                .flatMap(table -> scan.objects().constraintsOf(table).stream())
                                .flatMap(ConstraintViews::usedColumns))
                .name(
                        "constraint",
                        u -> new ObjectName(u.constraint.table().name().schema(), u.constraint.name()))
                .name("table", u -> u.table.name())
                .text("column_name", u -> u.table.columns().get(u.ordinal).name())
                .key(Key.NAME, "constraint_name")
                .key(Key.REFERENCED_NAME, "table_name");
    }

    /** Returns the columns that a constraint uses. For a foreign key, these are the referenced columns. */
    private static Stream<UsedColumn> usedColumns(PgConstraint constraint) {
        PgRelation index = constraint.index();
        TableDef table = index == null ? constraint.table() : index.table();
        return (index == null ? constraint.columns() : constraint.indexColumns())
                .stream().map(ordinal -> new UsedColumn(constraint, table, ordinal));
    }

    private static ViewBuilder<?> checkConstraints() {
        return view(
                        "check_constraints",
                        scan -> Stream.concat(
                                        scan.visible(TableDef.class),
                                        DomainViews.visible(scan).map(DomainDef::asTable))
                                .flatMap(table -> table.checks().stream().map(check -> new Check(table, check))))
                .name("constraint", c -> new ObjectName(c.table.name().schema(), c.check.name()))
                .text(
                        "check_clause",
                        c -> c.check.condition().equals(DomainDef.NOT_NULL)
                                ? "VALUE IS NOT NULL"
                                : c.check.notNull()
                                        ? c.check.sql().replaceFirst("DISTINCT FROM NULL$", "NOT NULL")
                                        : c.check.sql())
                .key(Key.NAME, "constraint_name");
    }
}
