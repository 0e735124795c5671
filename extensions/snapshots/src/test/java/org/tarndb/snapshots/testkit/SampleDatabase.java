package org.tarndb.snapshots.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/** A minimal database without transactions, in which every change creates a new version. Not thread-safe. */
public final class SampleDatabase {
    private DatabaseVersion version = DatabaseVersion.empty();
    private long lastRowId;

    public DatabaseVersion version() {
        return version;
    }

    public TableDef table(long id) {
        TableDef table = version.catalog().table(id);
        if (table == null) {
            throw new IllegalArgumentException("no table " + id);
        }
        return table;
    }

    private TableVersion tableVersion(long id) {
        TableVersion found = version.table(id);
        return found == null ? TableVersion.empty() : found;
    }

    public SortedStore rows(long id) {
        return tableVersion(id).rows();
    }

    /** Adds a table, or replaces its definition with one that is compatible with its rows. */
    public void define(TableDef table) {
        Catalog changed = version.catalog().withTable(table);
        version = version.withCatalog(changed).withTable(table.id(), tableVersion(table.id()));
        next();
    }

    private void next() {
        version = version.withCsn(version.csn() + 1);
    }

    /** Advances the CSN without changing any table. */
    public void commitNothing() {
        next();
    }

    private void change(long id, UnaryOperator<SortedStore> change) {
        TableVersion table = tableVersion(id);
        version = version.withTable(id, table.withRows(change.apply(table.rows())));
        next();
    }

    /** Inserts a row, replacing any row with the same primary key. */
    public void put(long id, @Nullable Object... values) {
        TableDef table = table(id);
        byte[] row = table.layout().encode(values);
        byte[] key = table.hasPrimaryKey()
                ? table.keyCodec().keyOf(table.layout(), row)
                : table.keyCodec().encode(++lastRowId);
        change(id, rows -> rows.put(key, row));
    }

    public void remove(long id, byte[] key) {
        change(id, rows -> rows.remove(key));
    }

    public void removeAll(long id) {
        change(id, rows -> SortedStore.empty());
    }

    /** Returns the decoded rows in key order. */
    public List<@Nullable Object[]> decodedRows(long id) {
        List<@Nullable Object[]> all = new ArrayList<>();
        Cursor<byte[]> cursor = rows(id).cursor(KeyRange.all());
        while (cursor.next()) {
            all.add(table(id).layout().decode(cursor.value()));
        }
        return all;
    }

    /** Returns the row keys in order. */
    public List<byte[]> keys(long id) {
        List<byte[]> all = new ArrayList<>();
        Cursor<byte[]> cursor = rows(id).cursor(KeyRange.all());
        while (cursor.next()) {
            all.add(cursor.key());
        }
        return all;
    }
}
