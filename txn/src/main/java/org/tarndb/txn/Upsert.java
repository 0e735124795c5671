package org.tarndb.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.WriteSet;

/**
 * The row operations of INSERT ... ON CONFLICT for one statement. Not thread-safe.
 *
 * <p>A row is inserted only while its arbiter keys are locked and unused. Otherwise the row that holds a key is locked
 * and examined again. Key locks are released first, because every other writer locks a row before its unique keys.
 *
 * <p>As in PostgreSQL, READ COMMITTED acts on the newest version of the conflicting row, and the higher levels fail if
 * that version is not in the read snapshot.
 */
public final class Upsert {
    /** The unique keys whose conflicts are handled. */
    public record Arbiters(boolean primaryKey, Set<Long> indexIds) {}

    /** The encoded key and contents of the row that prevented an insert. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Conflict(byte[] key, byte[] row) {}

    /** A key value of the proposed row. The index is null for the primary key. */
    private record Key(@Nullable IndexEntries index, LockKey lock) {
        LockMode modeToInsert() {
            return index == null ? LockMode.WRITE : LockMode.EXCLUSIVE;
        }

        /** Returns whether the row that a search for this key has found still conflicts with it. */
        boolean conflictsWith(byte[] row) {
            byte[] other = index == null ? null : index.expectedKey(row);
            return index == null || (other != null && index.conflict(lock.key(), other));
        }
    }

    private final RowWriter writer;
    private final RunningStatement statement;
    private final TransactionState transaction;
    private final TableView snapshot;
    private final @Nullable Arbiters arbiters;
    private final @Nullable LockMode updateMode;
    private final boolean forUpdate;
    private TableDef table;

    Upsert(
            RowWriter writer,
            RunningStatement statement,
            TableView snapshot,
            @Nullable Arbiters arbiters,
            @Nullable LockMode updateMode) {
        this.writer = writer;
        this.statement = statement;
        this.transaction = statement.transaction();
        this.snapshot = snapshot;
        this.arbiters = arbiters;
        this.updateMode = updateMode;
        this.forUpdate = updateMode != null;
        this.table = statement.currentTable(snapshot.table());
        requireActiveArbiter();
    }

    private void requireActiveArbiter() {
        if (arbiters != null && !arbiters.primaryKey && arbiters.indexIds.isEmpty()) {
            throw noArbiter();
        }
        if (!hasActiveArbiter(table)) {
            throw hasActiveArbiter(snapshot.table())
                    ? statement.concurrentAlteration(table)
                    : noArbiter().withDetail("The matching index is still being built.");
        }
    }

    /** Returns whether every conflict can be found. An index that is being built finds only some. */
    private boolean hasActiveArbiter(TableDef definition) {
        return isArbiter(null)
                || definition.entries().stream().anyMatch(index -> index.index().isActive() && isArbiter(index));
    }

    private boolean isArbiter(@Nullable IndexEntries index) {
        if (index == null) {
            return arbiters == null || arbiters.primaryKey;
        }
        long id = index.index().id();
        return arbiters == null ? !index.table().jobs().isProvisional(id) : arbiters.indexIds.contains(id);
    }

    /** Creates the error for a conflict target that matches no usable index. */
    public static TarnException noArbiter() {
        return new TarnException(
                ErrorCode.INVALID_COLUMN_REFERENCE,
                "there is no unique or exclusion constraint matching the ON CONFLICT specification");
    }

    /** Inserts a row and returns null, or returns the row that it conflicts with. */
    public @Nullable Conflict insert(byte[] proposed) {
        byte[] row = writer.fillIndexes(table, proposed, null, true);
        int lockCount = transaction.owner().heldCount();
        List<Key> locked = List.of();
        while (true) {
            statement.throwIfCancelled();
            // An online build can register another unique index during any wait, and DROP INDEX can remove one.
            TableDef current = statement.currentTable(table);
            if (current != table) {
                table = current;
                requireActiveArbiter();
                row = writer.fillIndexes(table, row, null, true);
            }
            List<Key> keys = keysOf(row);
            Conflict conflict = findConflict(keys, lockCount, locked.isEmpty());
            if (conflict != null) {
                writer.check(table, table.hasPrimaryKey() ? keys.get(0).lock.key() : conflict.key, row);
                if (!forUpdate) {
                    transaction.onRowWrite();
                }
                return conflict;
            }
            if (keys.equals(locked) && holdsAll(keys)) {
                writer.insert(table, row);
                return null;
            }
            keys.forEach(key -> statement.locks().lockKey(table, key.lock, key.modeToInsert()));
            locked = keys;
        }
    }

    /** Replaces a row that {@link #insert} has locked for update. */
    public void update(Conflict conflict, byte[] newRow) {
        writer.upgradeAndUpdate(table, conflict.key, conflict.row, newRow);
        writer.reinsertMovedRows(); // The next proposed row may conflict with the new primary key.
    }

    /** Returns all unique keys of a row, in the order in which an insert locks them. */
    private List<Key> keysOf(byte[] row) {
        List<Key> keys = new ArrayList<>(2);
        if (table.hasPrimaryKey()) {
            keys.add(new Key(null, LockKey.row(table.id(), primaryKey(row))));
        }
        for (IndexEntries index : table.entries()) {
            if (index.index().deferral().isDeferrable() && index.index().isActive() && isArbiter(index)) {
                throw new TarnException(
                                ErrorCode.OBJECT_NOT_IN_STATE,
                                "ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters")
                        .withSubject(
                                table.name().constraintSubject(index.index().name()));
            }
            byte[] key =
                    index.index().unique() && !index.index().deferral().isDeferrable() ? index.expectedKey(row) : null;
            if (key != null && index.mustBeUnique(key)) {
                keys.add(new Key(index, UniqueChecks.lockOf(index, key)));
            }
        }
        return keys;
    }

    private byte[] primaryKey(byte[] row) {
        return table.keyCodec().keyOf(table.layout(), row);
    }

    private boolean holdsAll(List<Key> keys) {
        return keys.stream().allMatch(key -> statement.locks().holdsKey(table, key.lock, key.modeToInsert()));
    }

    private @Nullable Conflict findConflict(List<Key> keys, int lockCount, boolean firstSearch) {
        for (Key key : keys) {
            byte[] holder = isArbiter(key.index) ? findHolder(key) : null;
            if (firstSearch && isArbiter(key.index)) {
                transaction.activity().onLookup(table, key.index == null ? null : key.index.index(), holder != null);
            }
            if (holder == null) {
                continue;
            }
            transaction.owner().releaseLocksAfter(lockCount);
            statement
                    .locks()
                    .lockKey(
                            table,
                            forUpdate ? LockKey.row(table.id(), holder) : key.lock,
                            updateMode != null ? updateMode : key.index == null ? LockMode.KEY_CHECK : LockMode.SHARE);
            byte[] row = newest(holder, key.index);
            if (row != null && key.conflictsWith(row)) {
                if (!forUpdate) {
                    transaction.owner().releaseLocksAfter(lockCount);
                }
                return accept(holder, row);
            }
            transaction.owner().releaseLocksAfter(lockCount);
        }
        return null;
    }

    private byte @Nullable [] findHolder(Key key) {
        if (key.index != null) {
            return writer.uniqueChecks().findHolder(table, key.index, key.lock.key());
        }
        return newest(key.lock.key(), null) == null ? null : key.lock.key();
    }

    /** Returns the newest version of a row, with the large values that an index, if any, reads. */
    private byte @Nullable [] newest(byte[] key, @Nullable IndexEntries index) {
        DatabaseVersion tip = statement.tip();
        byte[] own = written(key);
        byte[] row = own == null ? statement.rowIn(tip, table, key) : own == WriteSet.DELETED ? null : own;
        return index == null ? row : statement.values().in(tip, table).attachIfPresent(index, row);
    }

    private byte @Nullable [] written(byte[] key) {
        return transaction.ownRow(table.id(), key);
    }

    /** Checks that the statement may act on a conflicting row, and records that it has read the row. */
    private Conflict accept(byte[] key, byte[] row) {
        if (written(key) != null) {
            if (forUpdate && writer.isModified(table, key)) {
                throw new TarnException(
                                ErrorCode.MORE_THAN_ONE_ROW,
                                "ON CONFLICT DO UPDATE command cannot affect row a second time")
                        .withHint("Ensure that no two rows of the statement have the same constrained values.");
            }
        } else if (transaction.isolation() != IsolationLevel.READ_COMMITTED) {
            if (!table.layout().sameVersion(snapshot.get(key), row)) {
                throw RunningStatement.concurrentUpdate(table, key);
            }
        } else if (!table.layout().sameVersion(statement.rowIn(statement.confirmed(), table, key), row)) {
            transaction.views().advanceReadVersion(statement.tip());
        }
        if (forUpdate) {
            writer.requireKnownLabels(snapshot.table(), row);
        }
        return new Conflict(key, row);
    }
}
