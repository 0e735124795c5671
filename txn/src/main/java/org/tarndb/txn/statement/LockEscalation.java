package org.tarndb.txn.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * A transaction's decisions to lock a table instead of more keys. The key locks that it already holds are kept, because
 * savepoints refer to them. Not thread-safe.
 */
final class LockEscalation {
    /** The number of key locks between two decisions about a table. */
    static final int INTERVAL = 64;

    private static final IdMap<TableState> NO_TABLES = IdMap.empty();

    private static final class TableState {
        private int requests;
        private @Nullable LockMode held;
        /** The number of locks that the transaction held after it had escalated. */
        private int lockCount;
    }

    private IdMap<TableState> tables = NO_TABLES;

    /** Returns the table lock that blocks every transaction whose locks could conflict with a key lock. */
    static LockMode tableMode(LockMode keyMode) {
        return switch (keyMode) {
            case FOR_UPDATE, KEY_WRITE -> LockMode.ESCALATED_EXCLUSIVE; // Also blocks foreign key checks.
            case FOR_NO_KEY_UPDATE, WRITE, EXCLUSIVE -> LockMode.ESCALATED_WRITE;
            default -> LockMode.ESCALATED_SHARE;
        };
    }

    /** Returns whether a lock on the table is known to be held in a mode. */
    boolean covers(TableDef table, LockMode mode) {
        TableState state = tables == NO_TABLES ? null : tables.get(table.id());
        return state != null && state.held != null && state.held.covers(mode);
    }

    /** Counts a request for a key lock, and returns whether the table has been locked instead. */
    boolean escalate(RunningStatement statement, TableDef table, LockMode mode) {

        if (++stateOf(table).requests % INTERVAL != 0 || !lockTable(statement, table, mode)) {
            return false;
        }
        onLocked(statement, table, mode);
        return true;
    }

    /** See {@link StatementLocks#expectRowLocks}. */
    void anticipate(RunningStatement statement, TableDef table, LockMode mode, long rows) {
        DatabaseContext context = statement.transaction().context();
        if (!covers(table, mode)
                && context.stores.engineOf(table) == TableEngine.LSM
                && context.memory.suggestsEscalation((rows - 2 * INTERVAL) * TransactionState.LOCK_BYTES)
                && statement.locks().lock(LockKey.table(table.id()), mode, LockWait.SKIP_LOCKED)) {
            onLocked(statement, table, mode);
        }
    }

    private TableState stateOf(TableDef table) {
        TableState state = tables.get(table.id());
        if (state == null) {
            state = new TableState();
            tables = tables.with(table.id(), state);
        }
        return state;
    }

    private void onLocked(RunningStatement statement, TableDef table, LockMode mode) {
        TableState state = stateOf(table);
        state.held = mode;
        state.lockCount = statement.transaction().owner().heldCount();
    }

    private static boolean lockTable(RunningStatement statement, TableDef table, LockMode mode) {
        TransactionState transaction = statement.transaction();
        DatabaseContext context = transaction.context();
        LockKey key = LockKey.table(table.id());
        if (context.locks.holds(transaction.owner(), key, mode)) {
            return true;
        }
        // The changes to a memory table cannot spill, so blocking its other writers would gain little.
        boolean spills = context.stores.engineOf(table) == TableEngine.LSM;
        if (spills && context.memory.requiresEscalation(transaction.lockBytes())) {
            context.rowWaiters.escalate(
                    table.id(), context.env.waits(), () -> statement.locks().lock(key, mode));
            return true;
        }
        return spills
                && context.memory.suggestsEscalation(transaction.lockBytes())
                && statement.locks().lock(key, mode, LockWait.SKIP_LOCKED);
    }

    /** Forgets the table locks that may not be among the transaction's first {@code count} locks. */
    void forgetAfter(int count) {
        for (TableState state : tables.values()) {
            state.held = state.lockCount > count ? null : state.held;
        }
    }
}
