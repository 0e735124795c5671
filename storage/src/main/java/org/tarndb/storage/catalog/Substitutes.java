package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The existing tables and columns that a migration has put in the place of others. An undo returns that place, and would
 * thereby hide the later writes to them from the application.
 */
public final class Substitutes {
    private Substitutes() {}

    /**
     * Returns the IDs of the tables that have been attached or have got another relation's name, directly or through a
     * view. Partitions stand for their parents.
     */
    public static Set<Long> tableIds(Catalog before, Catalog after) {
        Set<Long> ids = new TreeSet<>();
        for (long id : after.idsNotSharedWith(before)) {
            SchemaObject place = after.object(id);
            if (place instanceof TableDef table) {
                for (TableDef level : after.withAncestors(table)) {
                    add(ids, table, before.object(level.id()), before, after);
                    add(ids, table, before.object(level.name()), before, after);
                }
            } else if (place instanceof ViewDef view && before.object(view.name()) instanceof TableDef old) {
                List<TableDef> bases = after.dependenciesOf(view).stream()
                        .flatMap(edge ->
                                Stream.ofNullable(after.table(edge.referenced().id())))
                        .distinct()
                        .toList();
                if (bases.stream().noneMatch(base -> base.id() == old.id())) {
                    bases.forEach(base -> add(ids, base, old, before, after));
                }
            }
        }
        return ids;
    }

    /** Adds the partitions of a table that were not part of the relation whose place it has. */
    private static void add(
            Set<Long> ids, TableDef table, @Nullable SchemaObject replaced, Catalog before, Catalog after) {
        if (replaced == null || replaced.id() == table.id()) {
            return;
        }
        for (TableDef leaf : after.leavesOf(table)) {
            if (before.object(leaf.id()) instanceof TableDef old
                    && before.withAncestors(old).stream().noneMatch(level -> level.id() == replaced.id())
                    && !(replaced instanceof ViewDef view
                            && before.dependenciesOf(view).stream()
                                    .anyMatch(edge -> edge.referenced().id() == table.id()))) {
                ids.add(leaf.id());
            }
        }
    }

    /** Returns whether a column of a table's later definition is an earlier one that has got another column's name. */
    public static boolean isSubstitute(TableDef old, TableDef table, int ordinal) {
        int own = old.ordinalOfSameColumn(table, ordinal);
        int namesake = old.ordinalOf(table, ordinal);
        return own >= 0 && namesake >= 0 && own != namesake;
    }
}
