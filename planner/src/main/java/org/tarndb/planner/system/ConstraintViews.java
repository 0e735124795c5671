package org.tarndb.planner.system;

import static java.util.Objects.requireNonNull;
import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;

/** The standard views that describe constraints (ISO/IEC 9075-11, subclauses 6.20, 6.41, 6.47 and 6.58). */
final class ConstraintViews {
    private record KeyColumn(PgConstraint constraint, int position) {
        @Nullable
        Integer positionInReferencedKey() {
            ForeignKeyDef key = constraint.foreignKey();
            if (key == null) {
                return null;
            }
            return 1
                    + (key.declaredOrder().isEmpty()
                            ? position
                            : key.declaredOrder().get(position));
        }
    }

    private record UsedColumn(PgConstraint constraint, TableDef table, int ordinal) {}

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
    private static Stream<PgConstraint> constraints(ViewBuilder.Scan scan) {
        return constraints(scan.visible(TableDef.class), scan);
    }

    private static Stream<PgConstraint> constraints(Stream<TableDef> tables, ViewBuilder.Scan scan) {
        return tables.flatMap(table -> scan.objects().constraintsOf(table).stream())
                .filter(c -> c.trigger() == null
                        && c.type() != 'x'
                        && (c.foreignKey() == null || c.foreignKey().isActive()));
    }

    private static ObjectName nameOf(PgConstraint constraint) {
        return new ObjectName(constraint.table().name().schema(), constraint.name());
    }

    private static ViewBuilder<?> tableConstraints() {
        return view("table_constraints", ConstraintViews::constraints)
                .name("constraint", ConstraintViews::nameOf)
                .name("table", c -> c.table().name())
                .column("constraint_type", c -> switch (c.type()) {
                    case 'p' -> "PRIMARY KEY";
                    case 'u' -> "UNIQUE";
                    case 'f' -> "FOREIGN KEY";
                    default -> "CHECK";
                })
                .yesNo("is_deferrable", c -> c.deferral().isDeferrable())
                .yesNo("initially_deferred", c -> c.deferral().isInitiallyDeferred())
                .column(
                        "nulls_distinct",
                        c -> c.type() != 'u'
                                ? null
                                : requireNonNull(c.index())
                                                .requireIndex()
                                                .shape()
                                                .nullsDistinct()
                                        ? "YES"
                                        : "NO")
                .key(Key.NAME, "table_name", "constraint_name");
    }

    private static ViewBuilder<?> keyColumnUsage() {
        return view(
                        "key_column_usage",
                        scan -> constraints(scan)
                                .filter(c -> c.index() != null)
                                .flatMap(c ->
                                        IntStream.range(0, c.columns().size()).mapToObj(i -> new KeyColumn(c, i))))
                .name("constraint", k -> nameOf(k.constraint))
                .name("table", k -> k.constraint.table().name())
                .column(
                        "column_name",
                        k -> k.constraint
                                .table()
                                .columns()
                                .get(k.constraint.columns().get(k.position))
                                .name())
                .column("ordinal_position", k -> k.position + 1)
                .column("position_in_unique_constraint", KeyColumn::positionInReferencedKey)
                .key(Key.NAME, "table_name", "constraint_name");
    }

    private static ViewBuilder<?> referentialConstraints() {
        return view("referential_constraints", scan -> constraints(scan).filter(c -> c.foreignKey() != null))
                .name("constraint", ConstraintViews::nameOf)
                .name(
                        "unique_constraint",
                        c -> requireNonNull(c.index()).requireIndex().constraint()
                                ? c.index().name()
                                : null)
                .column("match_option", c -> requireNonNull(c.foreignKey()).matchFull() ? "FULL" : "NONE")
                .column(
                        "update_rule",
                        c -> requireNonNull(c.foreignKey()).onUpdate().sql())
                .column(
                        "delete_rule",
                        c -> requireNonNull(c.foreignKey()).onDelete().sql())
                .key(Key.NAME, "constraint_name")
                .key(Key.REFERENCED_NAME, "unique_constraint_name");
    }

    private static ViewBuilder<?> constraintColumnUsage() {
        return view(
                        "constraint_column_usage",
                        scan -> constraints(scan.selected(TableDef.class), scan)
                                .flatMap(ConstraintViews::usedColumns)
                                .filter(used -> scan.owns(used.table)))
                .name("constraint", u -> nameOf(u.constraint))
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
                                        constraints(scan.visible(TableDef.class).filter(scan::owns), scan),
                                        DomainViews.visible(scan)
                                                .filter(scan::owns)
                                                .flatMap(domain -> scan.objects().constraintsOf(domain).stream()))
                                .filter(c -> c.check() != null))
                .name("constraint", ConstraintViews::nameOf)
                .column(
                        "check_clause",
                        (c, scan) -> c.type() == 'c'
                                ? c.check(scan.catalog(), scan.definitions(), false)
                                : (c.onDomain()
                                                ? "VALUE"
                                                : c.table()
                                                        .columns()
                                                        .get(c.columns().get(0))
                                                        .name()) + " IS NOT NULL")
                .key(Key.NAME, "constraint_name");
    }
}
