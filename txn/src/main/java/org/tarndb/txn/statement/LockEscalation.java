package org.tarndb.txn.statement;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;

/**
 * A transaction's decisions to lock a table instead of more keys. The key locks that it already holds are kept, because
 * savepoints refer to them. Not thread-safe.
 */
final class LockEscalation {
    /** The number of key locks between two decisions about a table. */
    private static final int INTERVAL = 64;

    private static final class TableState {
        private int requests;
        private @Nullable LockMode held;
    }

    private final Map<Long, TableState> tables = new HashMap<>();

    /** Returns whether a lock on the table is known to make key locks of a mode unnecessary. */
    boolean covers(TableDef table, LockMode mode) {
        TableState state = tables.isEmpty() ? null : tables.get(table.id());
        return state != null && state.held != null && state.held.covers(mode);
    }

    /** Counts a request for a key lock, and returns whether the table has been locked instead. */
    boolean escalate(RunningStatement statement, TableDef table, LockMode mode) {
        if (statement.transaction().owner().heldCount() < INTERVAL) {
            return false;
        }
        TableState state = tables.computeIfAbsent(table.id(), id -> new TableState());
        if (++state.requests % INTERVAL != 0 || !lockTable(statement, table, mode)) {
            return false;
        }
        state.held = mode;
        return true;
    }

    private static boolean lockTable(RunningStatement statement, TableDef table, LockMode mode) {
        TransactionState transaction = statement.transaction();
        TransactionContext context = transaction.context();
        LockKey key = LockKey.table(table.id());
        if (context.locks.holds(transaction.owner(), key, mode)) {
            return true;
        }
        // The changes to a memory table cannot spill, so blocking its other writers would gain little.
        boolean spills = context.stores.engineOf(table) == TableEngine.LSM;
        if (spills && context.memory.requiresEscalation(transaction.lockBytes())) {
            statement.lock(key, mode);
            return true;
        }
        boolean isPrivate = context.pipeline.tip().table(table.id()) == null;
        return (isPrivate || (spills && context.memory.suggestsEscalation(transaction.lockBytes())))
                && context.locks.tryAcquire(transaction.owner(), key, mode);
    }

    /** Forgets the table locks, some of which may have been released. */
    void reset() {
        tables.clear();
    }
}
