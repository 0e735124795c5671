package org.tarndb.txn.ddl;

import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A catalog change, as held by a transaction and recorded in the journal. Tables and indexes are identified by ID. */
public sealed interface CatalogChange {
    /**
     * Returns the changed catalog.
     *
     * @throws TarnException SCHEMA_CHANGED if a concurrent change conflicts with this one
     */
    Catalog applyTo(Catalog catalog);

    /** Returns the affected table, if any. */
    default OptionalLong tableId() {
        return OptionalLong.empty();
    }

    record CreateSchema(String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withSchema(name);
        }
    }

    record DropSchema(String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutSchema(name);
        }
    }

    record CreateTable(TableDef table) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withTable(table);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(table.id());
        }
    }

    record DropTable(long droppedId) implements CatalogChange {
        /** Throws SCHEMA_CHANGED if a foreign key still references the dropped table. */
        public void requireUnreferenced(Catalog catalog) {
            ForeignKeyConflicts.requireUnreferenced(catalog, droppedId);
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutTable(droppedId);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(droppedId);
        }
    }

    /** Sets a database property. A null value restores the default. */
    record SetProperty(String name, @Nullable String value) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withProperty(name, value);
        }
    }

    /** Replaces all options of a table. */
    record SetTableOptions(long changedId, SortedMap<String, String> options) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(changedId);
            if (table == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot set options of a dropped table");
            }
            return catalog.withTable(table.withOptions(options));
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    /** Creates an active index, or registers an index for an online build. */
    record CreateIndex(IndexDef index) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withIndex(index);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(index.tableId());
        }
    }

    /** Replaces all options of an online index build. */
    record SetIndexOptions(long changedId, long indexId, SortedMap<String, String> options) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(changedId);
            IndexDef index = table == null ? null : table.index(indexId);
            if (index == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot set options of a dropped index");
            }
            return catalog.withIndex(index.withOptions(options));
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    /**
     * Activates an index at the end of its online build. The index is looked up by ID because it may have been altered.
     * A replacement index is removed, and the original index takes over its entries.
     */
    record ActivateIndex(IndexDef index) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(index.tableId());
            IndexDef current = table == null ? null : table.index(index.id());
            if (current == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "index \"" + index.name() + "\" has been dropped");
            }
            return catalog.withActivatedIndex(current);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(index.tableId());
        }
    }

    /** Drops an index together with any replacement being built for it. Also used to abort an online build. */
    record DropIndex(IndexDef index) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            ForeignKeyConflicts.requireUnused(catalog, index);
            return catalog.withoutIndex(index);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(index.tableId());
        }
    }

    /** Rebuilds an index within a transaction. */
    record Reindex(long changedId, long indexId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(changedId);
            if (table == null || table.index(indexId) == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot rebuild a dropped index");
            }
            return catalog;
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    record AddCheck(long changedId, CheckDef check) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withCheck(changedId, check);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    record DropCheck(long changedId, String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutCheck(changedId, name);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    record AddForeignKey(long changedId, ForeignKeyDef key) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withForeignKey(changedId, key);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    /** Marks a foreign key that was added online as validated. */
    record ActivateForeignKey(long changedId, long keyId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(changedId);
            ForeignKeyDef key = table == null ? null : table.foreignKey(keyId);
            if (key == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot validate a dropped foreign key");
            }
            return catalog.withForeignKey(changedId, key.withState(ForeignKeyState.PUBLIC));
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    record DropForeignKey(long changedId, long keyId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutForeignKey(changedId, keyId);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(changedId);
        }
    }

    /** Creates a publication or replaces the one with the same name. */
    record SetPublication(PublicationDef publication) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            for (long tableId : publication.tableIds()) {
                if (catalog.table(tableId) == null) {
                    throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED,
                            "a table of publication \"" + publication.name() + "\" has been dropped");
                }
            }
            return catalog.withPublication(publication);
        }
    }

    record DropPublication(String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutPublication(name);
        }
    }

    record AlterTable(long alteredId, TableChange change) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(alteredId);
            if (table == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot alter a dropped table");
            }
            TableDef changed = change.applyTo(table);
            if (isRewrite()) {
                ForeignKeyConflicts.requireCompatibleRewrite(catalog, table, changed);
            }
            return catalog.withTable(changed);
        }

        @Override
        public OptionalLong tableId() {
            return OptionalLong.of(alteredId);
        }

        /** Returns whether the table is emptied and then refilled from the transaction's write set. */
        public boolean isRewrite() {
            return change instanceof TableChange.Rewrite;
        }
    }
}
