package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.shared.KeyMoves;

/** A transaction's primary key changes and deletions, in batches of simultaneous moves. Not thread-safe. */
public final class OwnKeyMoves {
    private static final long MOVE_BYTES = 64;

    private final List<Map<LockKey, byte[]>> batches = new ArrayList<>();

    /** The position in {@link #batches} of the entry for a whole table, by table ID. A rollback can remove it. */
    private IdMap<Integer> bulkMoves = IdMap.empty();

    private long heapBytes;
    private boolean isTracked;
    private @Nullable ChangedKeys changedKeys;

    /** Records simultaneous primary key changes, as a map from each row to its new key. */
    public void add(Map<LockKey, byte[]> newKeys) {
        boolean isNew = false;
        for (LockKey key : newKeys.keySet()) {
            if (key.kind() != LockKey.Kind.TABLE) {
                isNew = true;
                break;
            }
            if (!isBulkMoveLogged(key)) {
                bulkMoves = bulkMoves.with(key.objectId(), batches.size());
                isNew = true;
            }
        }
        if (isNew) {
            batches.add(newKeys);
            heapBytes += bytesOf(newKeys);
        }
    }

    private static long bytesOf(Map<LockKey, byte[]> batch) {
        return MOVE_BYTES * (batch.size() + 2);
    }

    private boolean isBulkMoveLogged(LockKey table) {
        Integer position = bulkMoves.get(table.objectId());
        return position != null
                && position < batches.size()
                && batches.get(position).containsKey(table);
    }

    /** Returns the batches, including later ones, for a cursor that follows its rows. */
    List<Map<LockKey, byte[]>> track() {
        isTracked = true;
        return batches;
    }

    /** Returns whether a cursor of the transaction follows its rows. */
    public boolean isTracked() {
        return isTracked;
    }

    int batchCount() {
        return batches.size();
    }

    long heapBytes() {
        return heapBytes;
    }

    ChangedKeys changedKeys() {
        if (changedKeys == null) {
            changedKeys = new ChangedKeys(this::addEmptyBatch);
        }
        return changedKeys;
    }

    private int addEmptyBatch() {
        batches.add(Map.of());
        heapBytes += bytesOf(Map.of());
        return batches.size() - 1;
    }

    Changes withChangedKeys(Changes changes) {
        return changedKeys == null ? changes : changedKeys.addTo(changes);
    }

    /** Rolls back all batches after the first {@code count}. */
    void truncate(int count) {
        if (changedKeys != null) {
            changedKeys.truncate(count);
        }
        while (batches.size() > count) {
            heapBytes -= bytesOf(batches.remove(batches.size() - 1));
        }
    }

    void appendTo(KeyMoves log, PendingCommit commit) {
        if (!batches.isEmpty()) {
            log.append(batches, commit);
        }
    }

    /** Drops the batches of a transaction that has ended, and lets the log shrink. */
    void release(KeyMoves log) {
        if (!batches.isEmpty()) {
            batches.clear();
            log.trim();
        }
    }
}
