package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;

/** A foreign key together with the referencing table that declares it. */
public record ForeignKeyReference(TableDef table, ForeignKeyDef key) {
    /** Returns whether a catalog has this foreign key, in any state. */
    public boolean existsIn(Catalog catalog) {
        TableDef declaring = catalog.table(table.id());
        return declaring != null && declaring.foreignKey(key.id()) != null;
    }

    /**
     * Returns whether the referencing columns certainly denote the same columns of the same table after a migration. A
     * foreign key on them must say so. Without one, they must keep their values, and the target must keep its place.
     *
     * @param before the catalog that has this foreign key
     * @param hasNewValues whether the migration has changed values of the referencing columns
     */
    public boolean keepsTarget(Catalog before, Catalog after, boolean hasNewValues) {
        if (existsIn(after) || !(after.object(table.id()) instanceof TableDef child)) {
            return true;
        }
        TableDef old = before.requireTable(key.referencedTableId());
        List<Integer> earlier = old.referencedColumns(key);
        List<Integer> from = sameColumns(child, table, key.columns());
        List<ForeignKeyDef> successors = child.foreignKeys().stream()
                .filter(other -> table.foreignKey(other.id()) == null && !Collections.disjoint(other.columns(), from))
                .toList();
        if (successors.isEmpty()) {
            return !hasNewValues && Substitutes.keepsPlace(old, earlier, before, after);
        }
        return after.object(old.id()) instanceof TableDef parent
                && successors.stream()
                        .anyMatch(other -> other.referencedTableId() == old.id()
                                && other.columns().containsAll(from)
                                && from.stream()
                                        .map(ordinal -> parent.referencedColumns(other)
                                                .get(other.columns().indexOf(ordinal)))
                                        .toList()
                                        .equals(sameColumns(parent, old, earlier)));
    }

    private static List<Integer> sameColumns(TableDef later, TableDef earlier, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> later.ordinalOfSameColumn(earlier, ordinal))
                .toList();
    }
}
