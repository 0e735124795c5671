package org.tarndb.txn;

import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.statement.StatementRestart;

/**
 * Row changes for tests without the SQL layer. They have no condition to recheck, so a changed row restarts the
 * statement. Each method returns false if the statement has already modified the row.
 */
public final class TestRows {
    private TestRows() {}

    public static boolean update(RowWriter rows, TableDef table, byte[] key, byte[] oldRow, byte[] newRow) {
        boolean locked = lockUnchanged(rows, table, key, oldRow, rows.modeToUpdate(table, oldRow, newRow));
        if (locked) {
            rows.update(table, key, oldRow, newRow);
        }
        return locked;
    }

    public static boolean delete(RowWriter rows, TableDef table, byte[] key, byte[] oldRow) {
        boolean locked = lockUnchanged(rows, table, key, oldRow, LockMode.KEY_WRITE);
        if (locked) {
            rows.delete(table, key, oldRow);
        }
        return locked;
    }

    private static boolean lockUnchanged(RowWriter rows, TableDef table, byte[] key, byte[] row, LockMode mode) {
        RowWriter.LockedRow locked = rows.lockRow(table, key, row, mode, LockWait.DEFAULT);
        if (locked.row() != row && !rows.isModified(table, locked.key())) {
            throw StatementRestart.INSTANCE;
        }
        return locked.row() == row;
    }
}
