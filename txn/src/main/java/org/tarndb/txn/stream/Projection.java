package org.tarndb.txn.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** One version of a table through all publications of a reader. Immutable. */
final class Projection {
    final StreamedTable source;

    /** One of the routes, which all have the same target and columns. */
    final Route route;

    final StreamEvent.Relation relation;
    private final List<Route> routes;
    private final List<@Nullable RowExpression> filters = new ArrayList<>();
    private final int[] ordinals;

    private Projection(StreamedTable source, List<Route> routes) {
        this.source = source;
        this.routes = routes;
        this.route = routes.get(0);
        TableDef table = source.table();
        for (Route other : routes) {
            if (!other.columns().equals(route.columns())) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot use different column lists for table \"" + route.name()
                                + "\" in different publications");
            }
            filters.add(other.filter().isEmpty() ? null : source.compileFilter(other));
        }
        this.ordinals = route.columns().stream().mapToInt(table::ordinalOf).toArray();
        this.relation = new StreamEvent.Relation(
                route.targetId(),
                route.name(),
                Arrays.stream(ordinals).mapToObj(table.columns()::get).toList(),
                route.key().stream().map(route.columns()::indexOf).toList(),
                route.fullIdentity() || route.key().isEmpty());
    }

    /** Returns null if none of the publications includes the table. The route with the topmost target prevails. */
    static @Nullable Projection of(StreamedTable source, List<String> publications) {
        List<Route> routes = source.routes().stream()
                .filter(route -> publications.contains(route.publication()))
                .toList();
        int height = routes.stream().mapToInt(Route::height).max().orElse(0);
        return routes.isEmpty()
                ? null
                : new Projection(
                        source,
                        routes.stream()
                                .filter(route -> route.height() == height)
                                .toList());
    }

    /** Returns whether the table appears under its own name. */
    boolean isTarget() {
        return route.height() == 0;
    }

    boolean publishes(Action action) {
        for (Route each : routes) {
            if (each.actions().contains(action)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a publication sends an action for a row. */
    boolean matches(Action action, byte[] row) {
        for (int i = 0; i < routes.size(); i++) {
            RowExpression filter = filters.get(i);
            if (routes.get(i).actions().contains(action)
                    && (filter == null
                            || Boolean.TRUE.equals(
                                    filter.evaluate(source.table().layout(), row)))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the same unchanged rows are visible as through an earlier projection, with the same values. */
    boolean hasSameRows(Projection earlier) {
        Set<String> conditions = conditions();
        return conditions.equals(earlier.conditions())
                && routes.stream()
                        .anyMatch(now ->
                                earlier.routes.stream().anyMatch(old -> source.hasSameRows(now, earlier.source, old)));
    }

    private Set<String> conditions() {
        Set<String> all = routes.stream().map(Route::filter).collect(Collectors.toSet());
        return all.contains("") ? Set.of("") : all;
    }

    @Nullable
    Object[] decode(byte[] row) {
        RowReader reader = source.table().layout().reader(row);
        @Nullable Object[] values = new @Nullable Object[ordinals.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = reader.get(row, ordinals[i]);
        }
        return values;
    }
}
