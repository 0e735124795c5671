package org.tarndb.planner.catalog;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;

/** A row of {@code pg_publication_tables}: a table under whose name a publication sends rows. */
public record PgPublishedTable(LogicalPublication publication, TableDef table, StreamedTable.Route route) {
    /** Returns the tables of some publications, except for those that one of them publishes through an ancestor. */
    public static Stream<PgPublishedTable> of(Catalog catalog, Collection<String> publications) {
        return catalog.tables().stream().flatMap(table -> {
            StreamedTable streamed = catalog.published(table.id());
            List<StreamedTable.Route> routes = streamed == null
                    ? List.of()
                    : streamed.routes().stream()
                            .filter(route -> publications.contains(route.publication()))
                            .toList();
            return routes.stream().anyMatch(route -> route.height() > 0)
                    ? Stream.empty()
                    : routes.stream()
                            .map(route -> new PgPublishedTable(
                                    Objects.requireNonNull(
                                            catalog.streams().publications().get(route.publication())),
                                    table,
                                    route));
        });
    }

    public List<Long> columnNumbers() {
        return route.columns().stream()
                .map(name -> (long) table.columnNumber(table.ordinalOf(name)))
                .toList();
    }

    /** Returns the row filter as a {@code pg_node_tree}, or null. */
    public @Nullable String filterTree() {
        return route.filter().isEmpty() ? null : PgExpressions.tree(table, List.of(route.filter()));
    }
}
