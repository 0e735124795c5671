package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;

/** The views of {@code information_schema} that list what views, routines and expressions use. */
final class UsageViews {
    /** A dependency of an object or one of its parts on another object or one of its columns. */
    private record Use(
            SchemaObject object,
            ObjectAddress part,
            SchemaObject used,
            @Nullable String column) {}

    private UsageViews() {}

    static List<ViewBuilder<?>> all() {
        Predicate<Use> byView = use -> use.part.kind() == ObjectKind.VIEW;
        Predicate<Use> byRoutine = use -> use.object instanceof RoutineDef routine && !routine.isAggregate();
        Predicate<Use> ofTable = use -> use.used.kind().hasRows() && use.used.kind() != ObjectKind.MATERIALIZED_VIEW;
        Predicate<Use> ofRoutine = use -> use.used.kind().isRoutine();
        Predicate<Use> ofColumn = use -> use.column != null;
        return List.of(
                usage("view_table_usage", byView.and(ofTable).and(ofColumn.negate()), "view", "table"),
                usage("view_column_usage", byView.and(ofTable).and(ofColumn), "view", "table"),
                usage("view_routine_usage", byView.and(ofRoutine), "table", "specific"),
                usage("routine_table_usage", byRoutine.and(ofTable).and(ofColumn.negate()), "routine", "table"),
                usage("routine_column_usage", byRoutine.and(ofTable).and(ofColumn), "routine", "table"),
                usage(
                        "routine_sequence_usage",
                        byRoutine.and(use -> use.used.kind() == ObjectKind.SEQUENCE),
                        "routine",
                        "sequence"),
                usage("routine_routine_usage", byRoutine.and(ofRoutine), "specific", "routine"),
                usage(
                                "check_constraint_routine_usage",
                                ofRoutine.and(use -> use.part.kind() == ObjectKind.CONSTRAINT),
                                "constraint",
                                "specific")
                        .column("constraint_name", (use, scan) -> scan.catalog().nameOf(use.part)),
                usage(
                                "column_column_usage",
                                ofColumn.and(use -> use.part.kind() == ObjectKind.DEFAULT),
                                "table",
                                "table")
                        .column(
                                "dependent_column",
                                (use, scan) -> scan.catalog().nameOf(use.part)));
    }

    /** Creates a view whose columns for the two objects start with {@code user} and {@code used}. */
    private static ViewBuilder<Use> usage(String name, Predicate<Use> condition, String user, String used) {
        return view(name, scan -> uses(scan).filter(condition))
                .name(user, use -> use.object.name())
                .name("specific", use -> specificName(use.object))
                .name(used, use -> specificName(use.used))
                .column("column_name", Use::column);
    }

    private static ObjectName specificName(SchemaObject object) {
        return object instanceof RoutineDef routine ? RoutineViews.specificName(routine) : object.name();
    }

    private static Stream<Use> uses(ViewBuilder.Scan scan) {
        Catalog catalog = scan.catalog();
        return scan.selected(SchemaObject.class)
                .flatMap(object -> catalog.dependenciesOf(object).stream().flatMap(dependency -> {
                    ObjectAddress target = dependency.referenced();
                    SchemaObject used = catalog.object(target.id());
                    String column = target.kind() == ObjectKind.COLUMN ? catalog.nameOf(target) : null;
                    return used == null
                                    || !scan.owns(used)
                                    || (target.kind().isPart() && column == null)
                                    || target.equals(dependency.dependent().as(ObjectKind.COLUMN))
                                    || (object instanceof RoutineDef routine
                                            && used.kind().hasRows()
                                            && !routine.body().uses().contains(target))
                            ? Stream.empty()
                            : Stream.of(new Use(object, dependency.dependent(), used, column));
                }))
                .distinct();
    }
}
