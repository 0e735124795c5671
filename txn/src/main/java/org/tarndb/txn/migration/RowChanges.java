package org.tarndb.txn.migration;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.view.WriteSet;

/** A private set of row changes, or of keys, that spills to runs when it grows. Not thread-safe. */
final class RowChanges {
    private final Round round;
    private final StoreSpace space;
    private StoreEditor editor = SortedStore.empty().edit();

    RowChanges(Round round) {
        this.round = round;
        this.space = round.sorts().stores().changeSpace();
    }

    /** Writes a row whose new large values are attached, or deletes the key if the row is null. */
    void put(byte[] key, byte @Nullable [] row) {
        round.countRow();
        editor.put(key, row == null ? WriteSet.DELETED : row);
        editor = round.sorts().spillIfLarge(editor, space, round::throwIfCancelled);
    }

    /** Adds a key to a set. */
    void add(byte[] key) {
        put(key, null);
    }

    /** Copies the row with a key from a version of a table, or deletes the key if that version lacks it. */
    void copy(TableDef table, TableVersion from, byte[] key) {
        put(key, Round.attach(table, from, from.rows().get(key)));
    }

    /** Returns the row or {@link WriteSet#DELETED} that has been written under a key, or null. */
    byte @Nullable [] get(byte[] key) {
        return editor.get(key);
    }

    /** Returns the changes so far. */
    SortedStore build() {
        SortedStore built = editor.build();
        editor = built.edit();
        return built;
    }
}
