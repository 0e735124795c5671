package org.tarndb.txn.constraint;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/** A lookup of rows as they were at the start of the statement, which follows primary key changes. */
final class OriginalRows {
    private final RunningStatement statement;
    /** Maps a row's table and current key to its key at the start of the statement. */
    private final Map<Long, StoreEditor> keys = new HashMap<>();

    OriginalRows(RunningStatement statement) {
        this.statement = statement;
    }

    byte[] originalKey(TableDef table, byte[] key) {
        StoreEditor moves = keys.get(table.id());
        return moves == null ? key : Objects.requireNonNullElse(moves.get(key), key);
    }

    void recordMove(TableDef table, byte[] key, byte[] originalKey) {
        StoreEditor moves =
                keys.computeIfAbsent(table.id(), id -> SortedStore.empty().edit());
        moves.put(key, originalKey);
        keys.put(table.id(), statement.spillIfLarge(table, moves));
    }

    /**
     * Returns the row at the start of the statement, or null if the statement inserted it.
     *
     * @param current the current row, which this transaction has locked
     */
    byte @Nullable [] atStart(TableDef table, byte[] key, byte[] current) {
        byte[] originalKey = originalKey(table, key);
        byte[] initial = statement.writeSetAtStart().changesOf(table.id()).get(originalKey);
        byte[] now = statement.changes().writeSet().changesOf(table.id()).get(key);
        if (RowLayout.sameVersion(now, initial) && Arrays.equals(key, originalKey)) {
            return current; // Unchanged by this statement.
        }
        if (initial != null) {
            return initial == WriteSet.DELETED ? null : initial;
        }
        return statement.rowIn(statement.tip(), table, originalKey);
    }
}
