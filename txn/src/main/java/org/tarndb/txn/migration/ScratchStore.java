package org.tarndb.txn.migration;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.view.WriteSet;

/** A private store that a round edits, and that spills to runs when it grows. Not thread-safe. */
final class ScratchStore {
    private final Round round;
    private final StoreSpace space;
    private final Runnable onChange;
    private StoreEditor editor;

    /** Starts an empty set of keys, or of row changes. It does not support {@link #remove}. */
    ScratchStore(Round round) {
        this.round = round;
        this.space = round.sorts().stores().changeSpace();
        this.onChange = round::countRow;
        this.editor = SortedStore.empty().edit();
    }

    /** Continues a map that a stage keeps between rounds. Its changes never pause a job in the middle of a block. */
    ScratchStore(Round round, SortedStore earlier) {
        this.round = round;
        this.space = round.space();
        this.onChange = () -> {};
        this.editor = earlier.edit();
    }

    /** Writes a value. Among row changes, null deletes the row, and any other must have its new large values. */
    void put(byte[] key, byte @Nullable [] value) {
        editor.put(key, value == null ? WriteSet.DELETED : value);
        afterChange();
    }

    /** Adds a key to a set. */
    void add(byte[] key) {
        put(key, SortedStore.NO_VALUE);
    }

    /** Removes a key from a map, and returns its value or null. */
    @CanIgnoreReturnValue
    byte @Nullable [] remove(byte[] key) {
        byte[] value = editor.remove(key);
        afterChange();
        return value;
    }

    private void afterChange() {
        onChange.run();
        editor = round.sorts().spillIfLarge(editor, space, round.statement()::throwIfCancelled);
    }

    /** Copies the row with a key from a version of a table, or deletes the key if that version lacks it. */
    void copy(TableDef table, TableVersion from, byte[] key) {
        put(key, Round.attach(table, from, from.rows().get(key)));
    }

    /** Returns the value or {@link WriteSet#DELETED} that has been written under a key, or null. */
    byte @Nullable [] get(byte[] key) {
        return editor.get(key);
    }

    /** Throws UNIQUE_VIOLATION if a table would have a key once these row changes are applied to it. */
    void requireFree(TableDef table, TableVersion data, byte[] key) {
        byte[] pending = get(key);
        if (pending == null ? data.rows().get(key) != null : pending != WriteSet.DELETED) {
            throw DuplicateKeys.primaryKeyViolation(table, key);
        }
    }

    /** Returns the content so far. */
    SortedStore build() {
        SortedStore built = editor.build();
        editor = built.edit();
        return built;
    }
}
