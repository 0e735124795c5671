package org.tarndb.planner.command.snapshot;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.SettingText;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;

/**
 * A change to a file layout option of a publication.
 *
 * @param option the option name in lower case
 * @param value the new value, or null to remove the option
 */
record LayoutChange(String option, @Nullable String value) {
    private static final List<String> OPTIONS = List.of("partition_by", "sort_by");

    /** Returns whether an option is a layout option, including the per-table form {@code "sort_by.orders"}. */
    static boolean is(Option option) {
        String name = nameOf(option);
        return OPTIONS.stream().anyMatch(prefix -> name.equals(prefix) || name.startsWith(prefix + "."));
    }

    static LayoutChange of(Option option) {
        return new LayoutChange(nameOf(option), SettingText.of(nameOf(option), option.value()));
    }

    private static String nameOf(Option option) {
        return option.name().text().toLowerCase(Locale.ROOT);
    }

    /** Applies the changes and has the snapshot provider validate the resulting layout. */
    static PublicationDef apply(List<LayoutChange> changes, PublicationDef publication, Catalog catalog) {
        if (changes.isEmpty()) {
            return publication;
        }
        TreeMap<String, String> options = new TreeMap<>(publication.options());
        for (LayoutChange change : changes) {
            if (change.value == null) {
                options.remove(change.option);
            } else {
                options.put(change.option, change.value);
            }
        }
        PublicationDef changed = publication.withOptions(options);
        List<TableDef> tables = changed.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .toList();
        Snapshots.provider().check(tables, SnapshotLocation.of(changed));
        return changed;
    }
}
