package org.tarndb.snapshots.provider;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * The layout options of a statement, separated from its store options. An option applies to all tables unless it has
 * the form {@code option.table}.
 *
 * @param location the location with the remaining options
 */
record TableOptions(SnapshotLocation location, Map<String, String> options) {
    private static final List<String> NAMES = List.of(LayoutOptions.PARTITION_BY, LayoutOptions.SORT_BY);

    static TableOptions of(SnapshotLocation source) {
        Map<String, String> layoutOptions = new HashMap<>();
        Map<String, String> storeOptions = new HashMap<>();
        source.options()
                .forEach((name, value) -> (isLayoutOption(name) ? layoutOptions : storeOptions).put(name, value));
        return new TableOptions(
                new SnapshotLocation(source.uri(), storeOptions, source.isParent()), Map.copyOf(layoutOptions));
    }

    private static boolean isLayoutOption(String name) {
        return NAMES.stream().anyMatch(option -> name.equals(option) || name.startsWith(option + "."));
    }

    /** Returns the layout options for a lower-case table name. */
    LayoutOptions layoutOf(String table) {
        return new LayoutOptions(option(LayoutOptions.PARTITION_BY, table), option(LayoutOptions.SORT_BY, table));
    }

    private @Nullable String option(String name, String table) {
        String override = options.get(name + "." + table);
        return override != null ? override : options.get(name);
    }

    /** Rejects options qualified with a name that is not among the lower-case table names. */
    void requireKnownTables(List<String> tables) {
        Set<String> known = new HashSet<>(NAMES);
        tables.forEach(table -> NAMES.forEach(name -> known.add(name + "." + table)));
        for (String name : options.keySet()) {
            if (!known.contains(name)) {
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "option \"" + name + "\" refers to a table that is not published to \"" + location
                                        + "\"")
                        .withDetail("Published tables: " + tables + ".");
            }
        }
    }
}
