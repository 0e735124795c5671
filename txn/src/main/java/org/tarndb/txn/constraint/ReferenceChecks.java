package org.tarndb.txn.constraint;

import static org.tarndb.storage.codec.RowLayout.sameVersion;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.constraint.RowLookup.FoundRow;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * Foreign key checks against the tip merged with the write set. Before reporting a violation, a check waits for any
 * prepared commit, or any deletion in progress, that could still resolve it.
 */
final class ReferenceChecks {
    private final RunningStatement statement;
    private final WriteSetIndexes entriesAtStart;

    ReferenceChecks(RunningStatement statement) {
        this.statement = statement;
        this.entriesAtStart = new WriteSetIndexes(statement.transaction().sorts(), statement::throwIfCancelled);
        statement.awaitForeignKeyIndexes();
    }

    /**
     * Checks that a referenced key exists, and locks its row FOR KEY SHARE.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    void requireKeyExists(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsWith(referencedKey);
        byte[] lockedRow = mapping.key().referencesPrimaryKey() ? lockRow(rows, referencedKey) : null;
        while (rows.firstInWriteSet(statement) == null) {
            DatabaseVersion confirmed = statement.confirmed();
            DatabaseVersion tip = statement.tip();
            FoundRow found = rows.firstUnchanged(statement, tip);
            if (found != null && !Arrays.equals(found.key(), lockedRow)) {
                lockedRow = lockRow(rows, found.key());
                continue;
            }
            boolean isConfirmed = rows.firstUnchanged(statement, confirmed) != null;
            if (found != null) {
                if (!isConfirmed) {
                    statement.transaction().advanceReadVersion(tip);
                }
                return;
            }
            FoundRow referencingRow = findOwnReference(mapping, referencedKey);
            if (referencingRow == null) {
                return; // The statement has since removed the reference.
            }
            if (!isConfirmed) {
                throw mapping.missingKeyError(referencedKey, referencingRow);
            }
            statement.awaitConfirmed(tip);
        }
    }

    private byte[] lockRow(RowLookup rows, byte[] rowKey) {
        statement.lockKey(rows.table(), LockKey.row(rows.table().id(), rowKey), LockMode.FOR_KEY_SHARE);
        return rowKey;
    }

    /**
     * Checks every row of the referencing table. The writers of both tables must be excluded.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    void requireAllKeysExist(ForeignKeyMapping mapping) {
        DatabaseVersion tip = statement.tip();
        WriteSet writeSet = statement.changes().writeSet();
        TableView rows = new VersionReadView(
                        tip,
                        statement.catalog(),
                        writeSet,
                        statement.transaction().writeSetIndexes())
                .table(mapping.referencing());
        RowCursor cursor = rows.scan(KeyRange.all(), false);
        while (cursor.next()) {
            statement.throwIfCancelled();
            byte[] key = mapping.referencedBy(cursor.row());
            if (key != null && !exists(mapping, key, tip)) {
                throw mapping.missingKeyError(key, new FoundRow(cursor.key(), cursor.row()));
            }
        }
    }

    private @Nullable FoundRow findOwnReference(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsReferencing(referencedKey);
        return rows == null ? null : rows.firstInWriteSet(statement);
    }

    /**
     * Checks that no row references a removed key. The caller's lock on the referenced row prevents new references.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    void requireUnreferenced(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsReferencing(referencedKey);
        if (rows == null) {
            return;
        }
        byte[] waitedFor = null;
        while (true) {
            DatabaseVersion tip = statement.tip();
            FoundRow own = rows.firstInWriteSet(statement);
            FoundRow other = own == null ? rows.firstUnchanged(statement, tip) : null;
            if (own == null && other == null) {
                DatabaseVersion confirmed = statement.confirmed();
                if (!rows.isCompleteIn(confirmed) || rows.firstUnchanged(statement, confirmed) != null) {
                    statement.transaction().advanceReadVersion(tip);
                }
                return;
            }
            if (exists(mapping, referencedKey, tip)) {
                return; // Another row now has the key.
            }
            if (own != null) {
                throw mapping.stillReferencedError(referencedKey, own, false);
            }
            waitedFor = awaitReferencingRow(rows, mapping, referencedKey, other, tip, waitedFor, false);
        }
    }

    /**
     * Waits for any transaction that is deleting the referencing row, and returns the row's key. Reports a violation if
     * the row is confirmed and has already been waited for.
     */
    private byte[] awaitReferencingRow(
            RowLookup rows,
            ForeignKeyMapping mapping,
            byte[] referencedKey,
            @Nullable FoundRow referencingRow,
            DatabaseVersion tip,
            byte @Nullable [] waitedFor,
            boolean restrict) {
        if (referencingRow == null) {
            throw TarnException.internal("expected a referencing row");
        }
        if (!isConfirmed(rows, referencingRow)) {
            statement.awaitConfirmed(tip);
            return referencingRow.key();
        }
        if (Arrays.equals(waitedFor, referencingRow.key())) {
            throw mapping.stillReferencedError(referencedKey, referencingRow, restrict);
        }
        return lockRow(rows, referencingRow.key());
    }

    private boolean exists(ForeignKeyMapping mapping, byte[] referencedKey, DatabaseVersion tip) {
        RowLookup rows = mapping.rowsWith(referencedKey);
        return rows.firstInWriteSet(statement) != null || rows.firstUnchanged(statement, tip) != null;
    }

    private boolean isConfirmed(RowLookup rows, FoundRow found) {
        TableVersion table = statement.confirmed().table(rows.table().id());
        return table != null && sameVersion(table.rows().get(found.key()), found.row());
    }

    /**
     * Enforces RESTRICT: no row may have referenced the key when the statement began.
     *
     * @param except the row key of the referenced row, which may reference itself
     * @throws TarnException RESTRICT_VIOLATION
     */
    void enforceRestrict(ForeignKeyMapping mapping, byte[] referencedKey, byte[] except) {
        RowLookup rows = mapping.rowsReferencing(referencedKey);
        if (rows == null) {
            return;
        }
        boolean selfReferencing =
                mapping.referencing().id() == mapping.referenced().id();
        byte[] waitedFor = null;
        while (true) {
            DatabaseVersion tip = statement.tip();
            FoundRow referencingRow =
                    rows.firstAtStart(statement, tip, entriesAtStart, selfReferencing ? except : null);
            if (referencingRow == null) {
                return;
            }
            if (statement.writeSetAtStart().changesOf(rows.table().id()).get(referencingRow.key()) != null) {
                throw mapping.stillReferencedError(referencedKey, referencingRow, true);
            }
            waitedFor = awaitReferencingRow(rows, mapping, referencedKey, referencingRow, tip, waitedFor, true);
        }
    }
}
