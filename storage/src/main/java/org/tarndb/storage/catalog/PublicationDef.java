package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.format.Stored;

/**
 * A publication: a set of tables whose table snapshots are published on a schedule.
 *
 * @param tableIds the tables in declaration order; not empty
 * @param location the destination URL or path
 * @param isParent whether each table is stored in a subdirectory of the location; remains true if only one table is
 *     left
 * @param options the location options by lower-case name; a key {@code option.table} applies to one table
 * @param everyMillis the positive interval between the starts of consecutive runs
 * @param keepVersions the number of recent versions to retain, or 0 for all
 * @param keepMillis the age up to which additional versions are retained, or 0 for no age-based retention
 * @param paused whether publishing is suspended
 */
public record PublicationDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) List<Long> tableIds,
        @Stored(4) String location,
        @Stored(5) boolean isParent,
        @Stored(6) SortedMap<String, String> options,
        @Stored(7) long everyMillis,
        @Stored(8) int keepVersions,
        @Stored(9) long keepMillis,
        @Stored(10) boolean paused) {
    public PublicationDef {
        tableIds = List.copyOf(tableIds);
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        if (tableIds.isEmpty() || everyMillis < 1 || keepVersions < 0 || keepMillis < 0) {
            throw new IllegalArgumentException("invalid publication \"" + name + "\": tables=" + tableIds
                    + ", everyMillis=" + everyMillis + ", keepVersions=" + keepVersions + ", keepMillis=" + keepMillis);
        }
    }

    public PublicationDef withPaused(boolean isPaused) {
        return new PublicationDef(
                id, name, tableIds, location, isParent, options, everyMillis, keepVersions, keepMillis, isPaused);
    }

    /** Returns a copy with a new interval and retention policy. */
    public PublicationDef withSchedule(long newEveryMillis, int newKeepVersions, long newKeepMillis) {
        return new PublicationDef(
                id,
                name,
                tableIds,
                location,
                isParent,
                options,
                newEveryMillis,
                newKeepVersions,
                newKeepMillis,
                paused);
    }

    public PublicationDef withOptions(SortedMap<String, String> changed) {
        return new PublicationDef(
                id, name, tableIds, location, isParent, changed, everyMillis, keepVersions, keepMillis, paused);
    }

    /** Returns a copy without the table and its table-specific options. At least one table must remain. */
    public PublicationDef withoutTable(TableDef table) {
        List<Long> remainingIds = new ArrayList<>(tableIds);
        remainingIds.remove(table.id());
        SortedMap<String, String> remainingOptions = new TreeMap<>(options);
        remainingOptions
                .keySet()
                .removeIf(option -> option.endsWith("." + table.name().name().toLowerCase(Locale.ROOT)));
        return new PublicationDef(
                id,
                name,
                remainingIds,
                location,
                isParent,
                remainingOptions,
                everyMillis,
                keepVersions,
                keepMillis,
                paused);
    }
}
