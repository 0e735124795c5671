package org.tarndb.storage.catalog;

/** A foreign key together with the referencing table that declares it. */
public record ForeignKeyReference(TableDef table, ForeignKeyDef key) {
    /** Returns whether a catalog has this foreign key, in any state. */
    public boolean existsIn(Catalog catalog) {
        TableDef declaring = catalog.table(table.id());
        return declaring != null && declaring.foreignKey(key.id()) != null;
    }
}
