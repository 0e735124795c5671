package org.tarndb.txn.constraint;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.constraint.RowLookup.FoundRow;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;

/**
 * Foreign key checks against the tip merged with the write set. Before reporting a violation, a check waits for any
 * prepared commit, or any deletion in progress, that could still resolve it.
 */
final class ReferenceChecks {
    private final RunningStatement statement;

    ReferenceChecks(RunningStatement statement) {
        this.statement = statement;
        statement.waits().awaitForeignKeyIndexes();
    }

    /**
     * Checks that a referenced key exists, and locks its row FOR KEY SHARE.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    void requireKeyExists(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsWith(referencedKey, statement);
        rows.count(statement, 1);
        rows.addToReadSet(statement, true);
        byte[] lockedRow = rows.index() == null ? lockRow(rows, rows.prefixes().get(0)) : null;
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
                    statement.transaction().views().advanceReadVersion(tip);
                }
                return;
            }
            FoundRow referencingRow = findOwnReference(mapping, referencedKey);
            if (referencingRow == null) {
                return; // The statement has since removed the reference.
            }
            if (!isConfirmed && statement.recordViolation(rows.table(), tip)) {
                throw violation(rows, mapping.missingKeyError(referencedKey));
            }
            statement.waits().awaitConfirmed(tip);
        }
    }

    /**
     * Checks a key like {@link #requireKeyExists}, but above READ COMMITTED its row must be in the read snapshot.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION, or SERIALIZATION_FAILURE if that row has since lost the key
     */
    void requireKeyVisible(ForeignKeyMapping mapping, byte[] referencedKey) {
        if (statement.transaction().isolation() != IsolationLevel.READ_COMMITTED) {
            requireKeyInSnapshot(mapping, referencedKey);
        }
        requireKeyExists(mapping, referencedKey);
    }

    private void requireKeyInSnapshot(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsWith(referencedKey, statement);
        if (rows.firstInWriteSet(statement) == null) {
            // After a rewrite, this may find the wrong row, so the key must also exist in the tip.
            FoundRow visible = findInSnapshot(rows);
            if (visible == null || !keepsKey(rows, visible)) {
                FoundRow referencingRow = findOwnReference(mapping, referencedKey);
                if (referencingRow != null && isNewerThanSnapshot(rows.table())) {
                    throw statement.concurrentAlteration(rows.table()); // The table has been replaced or rewritten.
                }
                if (referencingRow != null) {
                    throw visible == null
                            ? violation(rows, mapping.missingKeyError(referencedKey))
                            : RunningStatement.concurrentUpdate(rows.table(), visible.key());
                }
            }
        }
    }

    private boolean isNewerThanSnapshot(TableDef table) {
        DatabaseVersion snapshot = statement.readVersion();
        DatabaseVersion tip = statement.tip();
        return (snapshot.table(table.id()) == null && tip.table(table.id()) != null)
                || tip.isRewrittenSince(snapshot, table.id());
    }

    private @Nullable FoundRow findInSnapshot(RowLookup rows) {
        DatabaseVersion snapshot = statement.readVersion();
        if (rows.isCompleteIn(snapshot)) {
            return rows.firstUnchanged(statement, snapshot);
        }
        FoundRow newest = rows.firstUnchanged(statement, statement.tip()); // The index is newer than the snapshot.
        return newest == null
                ? null
                : new RowLookup(rows.table(), null, newest.key()).firstUnchanged(statement, snapshot);
    }

    /** Locks a referenced row of the read snapshot, and returns whether its newest version still has the key. */
    private boolean keepsKey(RowLookup rows, FoundRow visible) {
        lockRow(rows, visible.key());
        DatabaseVersion tip = statement.tip();
        byte[] newest = statement.keyedRowIn(tip, rows.table(), visible.key());
        boolean keepsKey = rows.table().layout().sameVersion(newest, visible.row())
                || (newest != null
                        && rows.hasKey(newest)
                        && !statement
                                .transaction()
                                .views()
                                .mayHaveMoved(LockKey.row(rows.table().id(), visible.key())));
        if (!keepsKey) {
            statement.waits().awaitConfirmed(tip);
        }
        return keepsKey;
    }

    private byte[] lockRow(RowLookup rows, byte[] rowKey) {
        statement.locks().lockKey(rows.table(), LockKey.row(rows.table().id(), rowKey), LockMode.FOR_KEY_SHARE);
        return rowKey;
    }

    /**
     * Checks every row of the referencing table in the tip.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    void requireAllKeysExist(ForeignKeyMapping mapping) {
        DatabaseVersion tip = statement.tip();
        TableView rows = rowsOf(mapping.referencing(), tip);
        RowCursor cursor = rows.scan(KeyRange.all(), false);
        while (cursor.next()) {
            statement.throwIfCancelled();
            byte[] key = mapping.referencedByStored(rows.largeValues()
                    .attach(rows.table(), cursor.row(), mapping.key().columns()::contains));
            if (key != null && !exists(mapping, key, tip)) {
                throw mapping.missingKeyError(key, new FoundRow(cursor.key(), cursor.row()));
            }
        }
    }

    /** Checks that no row references a key of some former partitions. Reads the smaller of the two sides. */
    void requireNoKeyReferenced(ForeignKeyMapping mapping, List<TableDef> partitions) {
        DatabaseVersion tip = statement.tip();
        long keyCount = partitions.stream()
                .mapToLong(partition -> rowsOf(partition, tip).estimate())
                .sum();
        if (mapping.key().isValidated() && rowsOf(mapping.referencing(), tip).estimate() < keyCount) {
            requireAllKeysExist(mapping);
            return;
        }
        TableDef referenced = mapping.referenced();
        for (TableDef partition : partitions) {
            TableView rows = rowsOf(partition, tip);
            for (RowCursor cursor = rows.scan(KeyRange.all(), false); cursor.next(); ) {
                statement.throwIfCancelled();
                byte[] row = statement.values().attachKeys(partition, cursor.row());
                byte[] key =
                        mapping.keyOf(statement.values().convert(partition, row, referenced, referenced::isKeyColumn));
                RowLookup lookup = key == null ? null : mapping.rowsReferencing(key);
                if (key != null && lookup != null) {
                    FoundRow own = lookup.firstInWriteSet(statement);
                    FoundRow found = own != null ? own : lookup.firstUnchanged(statement, tip);
                    if (found != null) {
                        throw mapping.missingKeyError(key, found);
                    }
                }
            }
        }
    }

    private TableView rowsOf(TableDef table, DatabaseVersion tip) {
        return new VersionReadView(
                        tip,
                        statement.catalog(),
                        statement.changes().writeSet(),
                        statement.transaction().writeSetIndexes())
                .table(table);
    }

    private @Nullable FoundRow findOwnReference(ForeignKeyMapping mapping, byte[] referencedKey) {
        RowLookup rows = mapping.rowsReferencing(referencedKey);
        return rows == null ? null : rows.firstInWriteSet(statement);
    }

    /**
     * Checks that no row references a removed key. The caller's lock on the referenced row prevents new references.
     *
     * @param restrict whether a reference is a violation even if another row now has the key
     * @throws TarnException FOREIGN_KEY_VIOLATION or RESTRICT_VIOLATION, or SERIALIZATION_FAILURE if the reference
     *     is newer than the read snapshot and the read set is outdated
     */
    void requireUnreferenced(ForeignKeyMapping mapping, byte[] referencedKey, boolean restrict) {
        RowLookup rows = mapping.rowsReferencing(referencedKey);
        if (rows == null) {
            return;
        }
        rows.count(statement, 0);
        rows.addToReadSet(statement, true);
        byte[] waitedFor = null;
        byte[] confirmedKey = null;
        while (true) {
            DatabaseVersion tip = statement.tip();
            FoundRow own = rows.firstInWriteSet(statement);
            FoundRow other = own == null ? rows.firstUnchanged(statement, tip) : null;
            if (own == null && other == null) {
                DatabaseVersion confirmed = statement.confirmed();
                if (!rows.isCompleteIn(confirmed) || rows.firstUnchanged(statement, confirmed) != null) {
                    statement.transaction().views().advanceReadVersion(tip);
                }
                if (tip.catalog().isParentInRestorePoint(mapping.referenced().id())) {
                    statement
                            .transaction()
                            .changedKeys()
                            .onUnreferenced(
                                    tip,
                                    mapping.referenced(),
                                    mapping.key(),
                                    referencedKey,
                                    statement.transaction().isInSandbox());
                }
                return;
            }
            if (!restrict && exists(mapping, referencedKey, tip)) {
                statement
                        .transaction()
                        .changedKeys()
                        .onRenumbered(mapping.referenced().id());
                return; // Another row now has the key.
            }
            // Another transaction may be deleting the referencing row, so wait for it once.
            FoundRow found = Objects.requireNonNullElse(own, other);
            if (own == null && !Arrays.equals(confirmedKey, found.key()) && !isConfirmed(rows, found)) {
                statement.waits().awaitConfirmed(tip);
                confirmedKey = found.key();
                waitedFor = found.key();
            } else if (own == null && !Arrays.equals(waitedFor, found.key())) {
                waitedFor = lockRow(rows, found.key());
            } else if (statement.recordViolation(rows.table(), tip)) {
                ReadSet reads = statement.transaction().views().reads();
                if (own == null
                        && reads != null
                        && (isNewerThanSnapshot(rows.table()) || findInSnapshot(rows) == null)) {
                    reads.validateSoFar(tip); // The error places this transaction after the one that added the row.
                }
                throw violation(rows, mapping.stillReferencedError(referencedKey, restrict));
            }
        }
    }

    /** Records a failed check as a read, because the transaction can catch the error and act on it. */
    private TarnException violation(RowLookup rows, TarnException error) {
        rows.addToReadSet(statement, false);
        return error;
    }

    private boolean exists(ForeignKeyMapping mapping, byte[] referencedKey, DatabaseVersion tip) {
        RowLookup rows = mapping.rowsWith(referencedKey);
        return rows.firstInWriteSet(statement) != null || rows.firstUnchanged(statement, tip) != null;
    }

    private boolean isConfirmed(RowLookup rows, FoundRow found) {
        return rows.table()
                .layout()
                .sameVersion(statement.rowIn(statement.confirmed(), rows.table(), found.key()), found.row());
    }
}
