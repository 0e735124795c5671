package org.tarndb.txn.capture;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.format.Stored;

/**
 * The names under which a consumer may still have the rows of a table that has been dropped or renamed, or has left the
 * publication. Once the list is full, every name counts as one of them. Immutable.
 */
record VacatedNames(List<Entry> entries) {
    private static final int MAX_ENTRIES = 1000;

    record Entry(@Stored(1) String publication, @Stored(2) ObjectName name) {
        Entry(Route route) {
            this(route.publication(), route.name());
        }
    }

    private boolean isFull() {
        return entries.size() >= MAX_ENTRIES;
    }

    boolean mayContain(Route route) {
        return isFull() || entries.contains(new Entry(route));
    }

    /** Ignores the route of a Java subscription, which receives a truncation at once. */
    VacatedNames with(Route route) {
        return mayContain(route) || ChangeStreams.isPublicationOfSlot(route.publication())
                ? this
                : new VacatedNames(Stream.concat(entries.stream(), Stream.of(new Entry(route)))
                        .toList());
    }

    VacatedNames without(Route route) {
        Entry taken = new Entry(route);
        return isFull()
                ? this
                : new VacatedNames(
                        entries.stream().filter(entry -> !entry.equals(taken)).toList());
    }

    VacatedNames retainPublicationsOf(Catalog catalog) {
        return isFull()
                ? this
                : new VacatedNames(entries.stream()
                        .filter(entry -> catalog.streams().publications().containsKey(entry.publication))
                        .toList());
    }
}
