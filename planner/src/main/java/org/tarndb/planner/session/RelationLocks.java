package org.tarndb.planner.session;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.planner.settings.TransactionModes;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;

/** The locks on relations that a session takes or waits for outside a {@link Transaction}. Not thread-safe. */
final class RelationLocks {
    private final Database database;
    private final SessionTransaction transaction;
    private final TransactionModes modes;
    private final SessionLocks locks;
    private boolean waitsForDdl = true;

    /** The newest commit that the open transaction has {@linkplain #reveal revealed}, and so reads without a wait. */
    private long revealedCsn;

    RelationLocks(Database database, SessionTransaction transaction, TransactionModes modes, SessionLocks locks) {
        this.database = database;
        this.transaction = transaction;
        this.modes = modes;
        this.locks = locks;
    }

    void onTransactionEnd() {
        revealedCsn = 0;
    }

    /** Executes LOCK TABLE without starting the transaction, which would take its read snapshot. */
    void lockTable(long tableId, LockMode mode, boolean nowait, Cancellation cancellation) {
        if (transaction.commitsEachStatement()) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_TRANSACTION, "LOCK TABLE can only be used in transaction blocks");
        }
        transaction.requireNotFailed();
        int before = locks.transactionLockCount();
        try {
            lock(tableId, mode, nowait ? LockWait.NOWAIT : modes.lockWait(), cancellation);
            locks.awaitPreparedCommits(modes.lockWait(), cancellation);
        } catch (TarnException e) {
            locks.releaseTransactionLocksAfter(before);
            throw e;
        }
    }

    /** Excludes DDL on a sequence until the transaction ends (rule S4). Returns false if it is no longer current. */
    boolean lockSequence(SequenceDef sequence, Cancellation cancellation) {
        int before = locks.transactionLockCount();
        Transaction implicit = transaction.implicit();
        // A lock of an auto-commit statement's own transaction is cheaper than a session's.
        if (implicit == null || !implicit.tryLock(LockKey.table(sequence.id()), LockMode.ROW_EXCLUSIVE)) {
            lock(sequence.id(), LockMode.ROW_EXCLUSIVE, modes.lockWait(), cancellation);
            if (locks.transactionLockCount() == before) {
                return true;
            }
        }
        boolean isCurrent = false;
        try {
            locks.awaitPreparedDdl(sequence.id(), modes.lockWait(), cancellation);
            isCurrent = sequence.equals(transaction.views().latestCatalog().object(sequence.id()));
            return isCurrent;
        } finally {
            if (!isCurrent) {
                locks.releaseTransactionLocksAfter(before);
            }
        }
    }

    /**
     * Locks tables and views in ACCESS SHARE mode until the transaction ends, so that the next read snapshot includes
     * the changes of all exclusive holders. Returns false if they were already locked.
     */
    boolean lockSources(List<SchemaObject> relations, Cancellation cancellation) {
        int before = locks.transactionLockCount();
        relations.forEach(relation -> lock(relation.id(), LockMode.ACCESS_SHARE, modes.lockWait(), cancellation));
        if (locks.transactionLockCount() == before) {
            return false;
        }
        locks.awaitPreparedCommits(modes.lockWait(), cancellation);
        return true;
    }

    /** Records that the client learns of a commit that may be unconfirmed, because a write has followed it. */
    void reveal(StatementScope scope) {
        revealedCsn = locks.reveal(scope);
    }

    /** Waits for the commits that any client has learned of, unless they cannot affect a statement (invariant I12). */
    void awaitRevealedCommits(DefaultPreparedSql prepared, Cancellation cancellation) {
        long csn = locks.revealedCsn();
        if (csn <= revealedCsn) {
            return;
        }
        Predicate<SchemaObject> mayHaveChanged = relation ->
                relation instanceof TableDef table && (table.isPartitioned() || locks.hasPreparedChanges(table.id()));
        Transaction started = transaction.writing();
        if (modes.usesSnapshot()
                ? started == null || started.snapshot() == null
                : prepared.privileges().callsRoutines()
                        || prepared.planned().sources().stream().anyMatch(mayHaveChanged)
                        || prepared.planned().targets().stream().anyMatch(mayHaveChanged)) {
            locks.awaitCommitsUpTo(csn, modes.lockWait(), cancellation);
        }
    }

    /** Waits while LOCK TABLE keeps queries from reading a relation or its partitions. Keeps no lock. */
    void awaitReadable(List<? extends SchemaObject> relations, Cancellation cancellation) {
        for (int i = 0; i < relations.size() && !locks.closedRelations().isEmpty(); i++) {
            SchemaObject relation = relations.get(i);
            if (locks.closedRelations().contains(relation.id())) {
                int before = locks.transactionLockCount();
                lock(relation.id(), LockMode.ACCESS_SHARE, modes.lockWait(), cancellation);
                locks.releaseTransactionLocksAfter(before);
            }
            if (relation instanceof TableDef table) {
                awaitReadable(transaction.views().sharedCatalog().partitionsOf(table), cancellation);
            }
        }
    }

    /** The signal that an action of {@link #withoutDdlWaits} needs a table that is being altered. */
    static final class DdlPendingException extends RuntimeException {
        final TableDef table;

        DdlPendingException(TableDef table) {
            super(null, null, false, false);
            this.table = table;
        }
    }

    /** Runs an action in which {@link #awaitDdl} throws {@link DdlPendingException} instead of waiting for a lock. */
    <T> T withoutDdlWaits(Supplier<T> action) {
        waitsForDdl = false;
        try {
            return action.get();
        } finally {
            waitsForDdl = true;
        }
    }

    /** Waits for any transaction that is altering a table, and returns whether the table has changed. */
    boolean awaitDdl(TableDef table, Cancellation cancellation) {
        int before = locks.transactionLockCount();
        try {
            lock(table.id(), LockMode.ACCESS_SHARE, waitsForDdl ? modes.lockWait() : LockWait.NOWAIT, cancellation);
            locks.awaitPreparedDdl(table.id(), modes.lockWait(), cancellation);
        } catch (TarnException e) {
            throw !waitsForDdl && e.code() == ErrorCode.LOCK_NOT_AVAILABLE ? new DdlPendingException(table) : e;
        } finally {
            locks.releaseTransactionLocksAfter(before);
        }
        TableDef current = transaction
                .views()
                .forPlanning(transaction.views().view())
                .catalog()
                .table(table.id());
        return current == null || !current.hasSameDefinition(table);
    }

    /** Returns the IDs of the committed tables whose writers wait for the open transaction or its explicit locks. */
    Set<Long> blockedTableIds() {
        Catalog committed = database.confirmedVersion().catalog();
        Transaction open = transaction.open();
        return Stream.concat(
                        locks.exclusiveObjectIds(),
                        open == null ? Stream.empty() : open.state().owner().exclusiveObjectIds())
                .filter(id -> committed.object(id) instanceof TableDef table
                        && table.query() == null
                        && !table.name().isTemporary())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void lock(long objectId, LockMode mode, LockWait wait, Cancellation cancellation) {
        locks.lock(SessionLocks.Scope.TRANSACTION, LockKey.table(objectId), mode, wait, cancellation);
    }
}
