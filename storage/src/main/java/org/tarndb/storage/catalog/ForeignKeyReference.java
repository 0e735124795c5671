package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** A foreign key together with the referencing table that declares it. */
public record ForeignKeyReference(TableDef table, ForeignKeyDef key) {
    /** Returns whether a catalog has this foreign key, in any state. */
    public boolean existsIn(Catalog catalog) {
        TableDef declaring = catalog.table(table.id());
        return declaring != null && declaring.foreignKey(key.id()) != null;
    }

    /**
     * Returns whether the referencing columns may denote the rows of another table or column after a migration. If no
     * foreign key has replaced a dropped one, their target is whatever has the earlier names, or unknown if their values
     * have changed.
     *
     * @param before the catalog that has this foreign key
     * @param hasNewValues whether the migration has changed values of the referencing columns
     */
    public boolean isRetargeted(Catalog before, Catalog after, boolean hasNewValues) {
        if (existsIn(after) || !(after.object(table.id()) instanceof TableDef child)) {
            return false;
        }
        TableDef old = before.requireTable(key.referencedTableId());
        List<Integer> earlier = old.referencedColumns(key);
        List<Integer> from = sameColumns(child, table, key.columns());
        List<ForeignKeyDef> successors = child.foreignKeys().stream()
                .filter(other -> table.foreignKey(other.id()) == null && !Collections.disjoint(other.columns(), from))
                .toList();
        if (successors.isEmpty()) {
            TableDef namesake = after.table(old.name());
            return hasNewValues
                    || (namesake != null
                            && (namesake.id() != old.id()
                                    || earlier.stream().anyMatch(ordinal -> isReplaced(namesake, old, ordinal))));
        }
        return !(after.object(old.id()) instanceof TableDef parent)
                || successors.stream()
                        .noneMatch(other -> other.referencedTableId() == old.id()
                                && other.columns().containsAll(from)
                                && from.stream()
                                        .map(ordinal -> parent.referencedColumns(other)
                                                .get(other.columns().indexOf(ordinal)))
                                        .toList()
                                        .equals(sameColumns(parent, old, earlier)));
    }

    /**
     * Returns the partitions of the referenced table that may have got the keys of one that a migration has removed.
     *
     * @param isWritten selects the IDs of the tables whose rows the migration has written
     */
    public List<TableDef> replacingPartitions(Catalog before, Catalog after, LongPredicate isWritten) {
        TableDef old = before.requireTable(key.referencedTableId());
        if (!old.isPartitioned() || !(after.object(old.id()) instanceof TableDef parent)) {
            return List.of();
        }
        Set<Long> earlier = leafIds(before, old);
        return leafIds(after, parent).containsAll(earlier)
                ? List.of()
                : after.leavesOf(parent).stream()
                        .filter(leaf -> !earlier.contains(leaf.id()) || isWritten.test(leaf.id()))
                        .toList();
    }

    private static List<Integer> sameColumns(TableDef later, TableDef earlier, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> later.ordinalOfSameColumn(earlier, ordinal))
                .toList();
    }

    /** Returns whether another column has the name of an earlier one. */
    private static boolean isReplaced(TableDef later, TableDef earlier, int ordinal) {
        int namesake = later.ordinalOf(earlier, ordinal);
        return namesake >= 0 && namesake != later.ordinalOfSameColumn(earlier, ordinal);
    }

    private static Set<Long> leafIds(Catalog catalog, TableDef table) {
        return catalog.leavesOf(table).stream().map(TableDef::id).collect(Collectors.toSet());
    }
}
