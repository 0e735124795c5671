package org.tarndb.txn.constraint;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/** A lookup of rows as they were at the start of the statement, which follows primary key changes. */
final class OriginalRows {
    private final RunningStatement statement;
    /** Maps a row's table and current key to its key at the start of the statement. */
    private final Map<LockKey, byte[]> keys = new HashMap<>();

    OriginalRows(RunningStatement statement) {
        this.statement = statement;
    }

    byte[] originalKey(TableDef table, byte[] key) {
        return keys.isEmpty() ? key : keys.getOrDefault(LockKey.row(table.id(), key), key);
    }

    void recordMove(TableDef table, byte[] key, byte[] originalKey) {
        keys.put(LockKey.row(table.id(), key), originalKey);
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
        if (now == initial && Arrays.equals(key, originalKey)) {
            return current; // Unchanged by this statement.
        }
        if (initial != null) {
            return initial == WriteSet.DELETED ? null : initial;
        }
        TableVersion version = statement.tip().table(table.id());
        return version == null ? null : version.rows().get(originalKey);
    }
}
