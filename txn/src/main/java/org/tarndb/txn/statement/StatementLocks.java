package org.tarndb.txn.statement;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockInfo;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.shared.RowWaiters;

/** The acquisition of locks for one attempt of a statement, which restarts if that avoids a long wait or a deadlock. */
public final class StatementLocks {
    private static final int LOCKS_PER_RESERVATION = 16;
    private static final long PARTIAL_LOCK_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final RunningStatement statement;
    private final TransactionState transaction;
    private final TransactionOwner owner;

    private LongPredicate tablesInUse = id -> false;
    private @Nullable Set<Long> tablesLockedAgainstWriters;
    private boolean allowsOuterUse;
    /** Whether the statement is in a table wait that a restart can resolve. Stays true if the wait fails. */
    private boolean isInRestartableWait;
    /** The transaction's number of locks after the statement locked its tables, or -1 if it acquired none. */
    private int lockCountAfterTables = -1;

    StatementLocks(RunningStatement statement) {
        this.statement = statement;
        this.transaction = statement.transaction();
        this.owner = transaction.owner();
    }

    public void lock(LockKey key, LockMode mode) {
        lock(key, mode, LockWait.DEFAULT);
    }

    /** Acquires a lock. Returns false only if the lock is unavailable and the policy is SKIP LOCKED. */
    public boolean lock(LockKey key, LockMode mode, LockWait wait) {
        WorkRecorder recorder = statement.recorder();
        if (transaction.isInSandbox() || (recorder != null && recorder.intercept(key, mode))) {
            return true;
        }
        if ((owner.heldCount() + 1) % LOCKS_PER_RESERVATION == 0) {
            transaction.reserveMemory(0);
        }
        if (statement.keyMovesStart != null) {
            statement.keyMovesStart
                    .get(); // The garbage collector clears a soft reference that has not been used for a while.
        }
        if (key.kind() == LockKey.Kind.TABLE && mode.excludesWriters()) {
            return excludeWriters(key, mode, wait);
        }
        return locks().tryAcquire(owner, key, mode)
                || (wait.rule() != LockWait.Rule.SKIP_LOCKED && awaitRestartably(key, mode, wait));
    }

    /**
     * Locks a table against writers. For a second table, a statement waits only briefly, a little longer each time. It
     * then {@linkplain #backOff backs off} and restarts, so that it neither stalls nor deadlocks with the writers of the
     * first (S2).
     */
    private boolean excludeWriters(LockKey key, LockMode mode, LockWait wait) {
        if (mode == LockMode.ACCESS_EXCLUSIVE) {
            requireNotWrittenByOuter(key.objectId());
        }
        tablesLockedAgainstWriters = tablesLockedAgainstWriters == null ? new HashSet<>() : tablesLockedAgainstWriters;
        tablesLockedAgainstWriters.add(key.objectId());
        if (locks().holds(owner, key, mode)) {
            return true;
        }
        StatementFrame frame = wait.rule() == LockWait.Rule.DEFAULT && canRestartCheaply() ? transaction.frame() : null;
        long briefNanos = 0;
        if (frame != null) {
            frame.wantedTables()
                    .merge(key.objectId(), mode, (earlier, later) -> earlier.covers(later) ? earlier : later);
            briefNanos = frame.hasExcludedWriters ? PARTIAL_LOCK_WAIT_NANOS * (1 + frame.backoffs) : 0;
        }
        if (frame == null
                || briefNanos == 0
                || briefNanos >= transaction.owner().lockTimeoutNanos()) {
            if (!await(owner, key, mode, wait, statement.cancellation())) {
                return false;
            }
        } else if (!awaitBriefly(key, mode, briefNanos)) {
            backOff(frame, key, mode);
            throw StatementRestart.ANY_VERSION;
        }
        transaction.owner().addExclusiveTable(key.objectId());
        return true;
    }

    /** Releases the statement's locks, and waits for the busy table or, after the first back-off, for all tables. */
    private void backOff(StatementFrame frame, LockKey key, LockMode mode) {
        SortedMap<Long, LockMode> wanted = frame.wantedTables();
        boolean locksAll = frame.backoffs++ > 0;
        release();
        if (locksAll) {
            lockTables(wanted);
        } else {
            await(owner, key, mode, LockWait.DEFAULT, statement.cancellation());
            transaction.owner().addExclusiveTable(key.objectId());
        }
        Catalog newest = transaction.context().pipeline.tip().catalog();
        if (wanted.keySet().stream()
                .anyMatch(id -> !Objects.equals(
                        newest.object(id), statement.readVersion().catalog().object(id)))) {
            wanted.clear(); // The next attempt may need other tables.
            if (locksAll) {
                release();
            }
        }
    }

    /** Waits for a lock. Returns false if the wait times out or would deadlock. */
    private boolean awaitBriefly(LockKey key, LockMode mode, long nanos) {
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(statement.cancellation())) {
            return locks().acquireTableBriefly(owner, key, mode, nanos, combined);
        }
    }

    /** Waits for a lock. A statement that waits for another table resolves a deadlock by restarting, if it can. */
    private boolean awaitRestartably(LockKey key, LockMode mode, LockWait wait) {
        isInRestartableWait = key.kind() == LockKey.Kind.TABLE && holdsAny() && canRestartAfterConflict();
        owner.setRestartable(isInRestartableWait ? transaction.statementLockCount() : LockOwner.NOT_RESTARTABLE);
        try {
            boolean granted = await(owner, key, mode, wait, statement.cancellation());
            isInRestartableWait = false;
            return granted;
        } finally {
            owner.setRestartable(LockOwner.NOT_RESTARTABLE);
        }
    }

    /** Acquires a lock for an owner in the transaction's group. */
    public void lock(LockOwner member, LockKey key, LockMode mode) {
        await(member, key, mode, LockWait.DEFAULT, statement.cancellation());
    }

    private boolean await(LockOwner member, LockKey key, LockMode mode, LockWait wait, Cancellation stop) {
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(stop)) {
            return locks().acquire(member, key, mode, wait, transaction.owner().lockTimeoutNanos(), combined);
        }
    }

    /** Excludes the writers of one or more tables, without making them deadlock with these locks. */
    public void lockTables(SortedMap<Long, LockMode> modes) {
        modes.forEach((id, mode) -> {
            if (mode == LockMode.ACCESS_EXCLUSIVE) {
                requireNotWrittenByOuter(id);
            }
        });
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(statement.cancellation())) {
            locks().acquireTables(
                            owner, modes.firstKey(), modes, transaction.owner().lockTimeoutNanos(), combined);
        }
        modes.keySet().forEach(transaction.owner()::addExclusiveTable);
    }

    /**
     * Locks a table, and ensures that later statements see the commits that excluded its writers. Returns false if this
     * statement's read version may predate such a commit.
     * A mode for writing or checking rows also waits until a prepared rewrite of the table is decided.
     */
    public boolean lockBeforeReading(long tableId, LockMode mode) {
        if (mode != LockMode.ACCESS_SHARE) {
            transaction.migration().beforeRowAccess(tableId, statement.cancellation());
        }
        int lockCount = owner.heldCount();
        lock(LockKey.table(tableId), mode, LockWait.DEFAULT);
        int newCount = owner.heldCount();
        lockCountAfterTables = holdsAny() ? newCount : -1;
        boolean isCurrent = newCount == lockCount || followExclusiveCommits(tableId);
        DatabaseVersion confirmed = statement.confirmed();
        DatabaseVersion tip = transaction.context().pipeline.tip();
        if (tip != confirmed && mode != LockMode.ACCESS_SHARE && tip.isRewrittenSince(confirmed, tableId)) {
            statement
                    .waits()
                    .awaitConfirmed(tip); // Constraint checks read the confirmed version with the tip's definitions.
        }
        return isCurrent;
    }

    /** Makes later attempts read the commits that excluded a table's writers. Returns whether this one already does. */
    private boolean followExclusiveCommits(long tableId) {
        long requiredCsn = transaction
                .context()
                .exclusiveCommits
                .requiredCsn(tableId, statement.readVersion().csn());
        if (requiredCsn <= statement.readVersion().csn()) {
            return true;
        }
        if (requiredCsn > statement.confirmed().csn()) {
            transaction.views().advanceReadVersion(statement.tip());
        }
        return false;
    }

    /**
     * Locks the {@linkplain CatalogLocks#ofDependents dependents} of an object. The holder may still need the object
     * itself, as for its cut-over, so a statement that has to wait releases its locks first and then restarts.
     */
    public void lockDependents(long objectId, LockMode mode) {
        LockKey key = CatalogLocks.ofDependents(objectId);
        if (canRestartCheaply() && !lock(key, mode, LockWait.SKIP_LOCKED)) {
            release();
            lock(key, mode);
            throw StatementRestart.ANY_VERSION;
        }
        lock(key, mode);
    }

    /** Returns whether the transaction has escalated to a lock that excludes the table's other writers. */
    public boolean isOnlyWriter(TableDef table) {
        return isCovered(table, LockMode.ESCALATED_SHARE);
    }

    /** Returns whether a table lock, or the privacy of a sandbox, makes the locks on keys unnecessary. */
    private boolean isCovered(TableDef table, LockMode tableMode) {
        return transaction.isInSandbox()
                || (transaction.owner().escalation != null
                        && transaction.owner().escalation.covers(table, tableMode));
    }

    private boolean escalates(TableDef table, LockMode tableMode) {
        return owner.heldCount() >= LockEscalation.INTERVAL
                && transaction.owner().escalation().escalate(statement, table, tableMode);
    }

    /** Locks a row or a unique key of a table, or the whole table instead if the transaction has too many locks. */
    public void lockKey(TableDef table, LockKey key, LockMode mode) {
        lockKey(table, key, mode, LockWait.DEFAULT);
    }

    /** Locks a key under a wait policy, and returns false if it was skipped. Only the default policy escalates. */
    public boolean lockKey(TableDef table, LockKey key, LockMode mode, LockWait wait) {

        LockMode tableMode = LockEscalation.tableMode(mode);
        return isCovered(table, tableMode)
                || (wait.rule() == LockWait.Rule.DEFAULT && escalates(table, tableMode))
                || lock(key, mode, wait);
    }

    /** Locks a key like {@link #lockKey}, unless that requires a wait for the key. */
    public boolean tryLockKey(TableDef table, LockKey key, LockMode mode) {

        LockMode tableMode = LockEscalation.tableMode(mode);
        return isCovered(table, tableMode) || escalates(table, tableMode) || lock(key, mode, LockWait.SKIP_LOCKED);
    }

    /** Returns whether the transaction holds a lock that {@link #lockKey} has acquired. */
    public boolean holdsKey(TableDef table, LockKey key, LockMode mode) {
        return isCovered(table, LockEscalation.tableMode(mode)) || locks().holds(owner, key, mode);
    }

    /** Escalates at once, if that needs no wait and the statement would do so later, after locking many rows. */
    public void expectRowLocks(TableDef table, long rows, LockMode mode) {
        if (!transaction.isInSandbox()) {
            transaction.owner().escalation().anticipate(statement, table, LockEscalation.tableMode(mode), rows);
        }
    }

    /**
     * Locks a row for an insert after {@link #tryLockKey} has failed. If only locking queries block that, first runs a
     * check for a duplicate.
     */
    public void waitToInsert(LockKey row, Runnable duplicateCheck) {
        int lockCount = owner.heldCount();
        if (lock(row, LockMode.KEY_CHECK, LockWait.SKIP_LOCKED)) {
            transaction.owner().releaseLocksAfter(lockCount);
            duplicateCheck.run();
        }
        lock(row, LockMode.WRITE);
    }

    /**
     * Locks a row like {@link #lockKey}. If the statement has to wait for its first row, and another transaction then
     * needs the whole table, it releases its locks for the rest of the wait and restarts.
     */
    public boolean lockRow(TableDef table, LockKey row, LockMode mode, LockWait wait) {
        if (wait.rule() != LockWait.Rule.DEFAULT
                || owner.heldCount() != lockCountAfterTables
                || isOnlyWriter(table)
                || !canRestartCheaply()) {
            return lockKey(table, row, mode, wait);
        }
        return lock(row, mode, LockWait.SKIP_LOCKED) || awaitFirstRow(table, row, mode, wait);
    }

    private boolean awaitFirstRow(TableDef table, LockKey row, LockMode mode, LockWait wait) {
        RowWaiters.Waiter waiter = transaction.context().rowWaiters.add(table.id());
        try (Cancellation.Registration registration = waiter.dismissal().follow(statement.cancellation())) {
            return await(owner, row, mode, wait, waiter.dismissal());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.LOCK_NOT_AVAILABLE) {
                throw e;
            }
            release();
        } finally {
            transaction.context().rowWaiters.remove(waiter);
        }
        lock(row, mode);
        release();
        throw StatementRestart.ANY_VERSION;
    }

    /** Releases the locks that the statement has taken. It must not have relied on them. */
    public void release() {
        if (transaction.isInStatement()) {
            transaction.owner().releaseLocksAfter(transaction.statementLockCount());
        }
    }

    private boolean holdsAny() {
        return transaction.isInStatement() && owner.heldCount() > transaction.statementLockCount();
    }

    /** Returns whether the statement has neither changed a row, run a nested statement nor had a side effect. */
    private boolean canRestartCheaply() {
        StatementFrame frame = transaction.frame();
        return frame != null
                && transaction.isInStatement()
                && transaction.isCurrent(frame.changes().writeSet())
                && !frame.hasRunNestedStatement()
                && !statement.hadSideEffects();
    }

    /** Returns whether an error is a conflict that {@link #undoAndWait} and a restart may resolve. */
    public boolean canRestartAfter(TarnException error) {
        return error.code() == ErrorCode.MIGRATION_CONFLICT
                ? canRestartAfterConflict()
                : error.code() == ErrorCode.DEADLOCK_DETECTED && isInRestartableWait;
    }

    private boolean canRestartAfterConflict() {
        return statement.mayChangeReadVersion()
                && Objects.requireNonNull(transaction.frame()).isOutermost()
                && !statement.hadLastingSideEffects();
    }

    /**
     * Undoes a statement that has lost a conflict, releases its locks, and waits for the other transaction.
     * Returns whether the statement can now have another outcome, and false after the lock timeout.
     */
    public boolean undoAndWait(Runnable undo) {

        LockInfo lost = owner.takeLostRequest();
        // A migration holds the lock on the dependents of each table for which it has a job.
        List<LockKey> jobs = statement.catalog().tablesWithJobs().stream()
                .filter(table -> locks().holds(owner, LockKey.table(table.id()), LockMode.ACCESS_SHARE))
                .map(table -> CatalogLocks.ofDependents(table.id()))
                .toList();
        undo.run();
        release();
        try {
            if (lost != null) {
                lock(owner, lost.key(), lost.mode());
                return true;
            }
            boolean waits = !jobs.stream().allMatch(key -> locks().tryAcquire(owner, key, LockMode.SHARE));
            jobs.forEach(key -> lock(owner, key, LockMode.SHARE));
            return waits || statement.tip().catalog() != statement.readVersion().catalog();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.LOCK_TIMEOUT || isInRestartableWait) {
                throw e;
            }
            return false;
        } finally {
            release();
        }
    }

    /** Throws OBJECT_IN_USE if an enclosing statement is writing to a table or has checks pending for it (rule N6). */
    public void requireNotWrittenByOuter(long tableId) {
        if (!allowsOuterUse && isWrittenByOuter(tableId)) {
            throw tableInUse();
        }
    }

    /** Acts like {@link #requireNotWrittenByOuter}, and also rejects a table that the session is reading. */
    public void requireUnused(long tableId) {
        if (isInUse(tableId)) {
            throw tableInUse();
        }
    }

    /** Returns whether the statement has locked a table against writers, as it does to alter, index or check it. */
    public boolean excludesWritersOf(long tableId) {
        return tablesLockedAgainstWriters != null && tablesLockedAgainstWriters.contains(tableId);
    }

    public void setTablesInUse(LongPredicate tables) {
        tablesInUse = tables;
    }

    private static TarnException tableInUse() {
        return new TarnException(
                ErrorCode.OBJECT_IN_USE, "cannot alter a table that is being used by active queries in this session");
    }

    boolean isInUse(long tableId) {
        return tablesInUse.test(tableId) || isWrittenByOuter(tableId);
    }

    private boolean isWrittenByOuter(long tableId) {
        StatementFrame frame = transaction.frame();
        return frame != null && frame.isUsedByOuter(tableId);
    }

    /** Takes locks for a change that an enclosing statement can ignore, which is exempt from rule N6. */
    public void despiteOuterUse(Runnable locking) {
        allowsOuterUse = true;
        try {
            locking.run();
        } finally {
            allowsOuterUse = false;
        }
    }

    private LockTable locks() {
        return transaction.context().locks;
    }
}
