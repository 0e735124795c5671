package org.tarndb.txn.migration;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionOwner;
import org.tarndb.txn.statement.TransactionState;

/**
 * The locks that make a migration behave as if it ran alone at its commit (invariant M2). A migration prevents changes
 * to each object that it opens, and one that it has read before its first DDL must not have changed in between.
 *
 * <p>The locks have an owner of their own and outlast a rollback to a savepoint, as the results of the reads do. Not
 * thread-safe.
 */
public final class MigrationGuard {
    public static final String RETRY_HINT =
            "Retry the transaction, and start it with the schema change or with LOCK TABLE ... IN EXCLUSIVE MODE.";

    /**
     * The lock mode for reads. It also excludes other migrations, because two that read and then write a history table
     * would deadlock.
     */
    private static final LockMode READ_MODE = LockMode.SHARE_ROW_EXCLUSIVE;

    private static final long WRITER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Migration migration;
    private final TransactionState transaction;
    private final OpenedObjects opened;
    /** The holder of the locks, or null unless the migration is active. */
    private @Nullable TransactionOwner owner;

    private long startCsn;
    private long lockedReads;
    private int earlierLocks;
    private boolean hadSnapshot;
    private boolean watchesWriters;
    private long nextPollNanos;

    MigrationGuard(Migration migration, TransactionState transaction) {
        this.migration = migration;
        this.transaction = transaction;
        this.opened = transaction.opened();
    }

    boolean isActive() {
        return owner != null;
    }

    /** Locks the objects that the transaction has read. Throws SERIALIZATION_FAILURE if one of them has changed. */
    void begin(Cancellation cancellation) {
        RunningStatement statement = migration.newStatement(cancellation);
        if (owner == null) {
            owner = new TransactionOwner(transaction, transaction.startNanos());
            owner.join(transaction.owner());
            owner.setMigrating(true);
            hadSnapshot |= transaction.isolation() != IsolationLevel.READ_COMMITTED;
            startCsn = statement.tip().csn();
            earlierLocks = transaction.owner().heldCount();
        }
        List<OpenedObjects.Read> reads =
                opened.mark().reads().filter(read -> !read.isLocked).toList();
        try {
            reads.forEach(read -> lock(statement, read.object));
        } catch (RuntimeException | Error e) {
            release();
            throw e;
        }
        for (OpenedObjects.Read read : reads) {
            if (opened.isStale(read, statement.tip()) || migration.session().hasStaleTime()) {
                throw staleError(read.object, "before the first schema change");
            }
            read.isLocked = true;
        }
        transaction.readNewestVersions();
    }

    static TarnException staleError(SchemaObject object, String when) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(
                        "Another transaction has changed " + object.describe() + ", which this one read " + when + ".")
                .withHint(RETRY_HINT);
    }

    /** Throws SERIALIZATION_FAILURE if an object has changed since the migration read the system views. */
    void requireDefinitionAsRead(long objectId) {
        Catalog read = opened.mark().catalogRead();
        Catalog committed = transaction.context().pipeline.tip().catalog();
        SchemaObject newest = committed.object(objectId);
        if (read != null && newest != null && !isUnchanged(read, committed, newest)) {
            opened.onCatalogReadOutdated();
            throw staleError(newest, "in the system catalogs").withHint("Retry the transaction.");
        }
    }

    private static boolean isUnchanged(Catalog before, Catalog after, SchemaObject object) {
        SchemaObject read = before.object(object.id());
        ObjectAddress address = ObjectAddress.of(object);
        if (read == null
                || !before.access().acl(address).equals(after.access().acl(address))
                || !before.commentsOf(object.id()).equals(after.commentsOf(object.id()))) {
            return false;
        }
        if (!(object instanceof TableDef table)) {
            return object.equals(read);
        }
        TableDef old = ((TableDef) read).jobs().complete(0);
        TableDef now = table.jobs().complete(0);
        return now.hasSameDefinition(old)
                && now.indexes().equals(old.indexes())
                && now.foreignKeys().equals(old.foreignKeys());
    }

    /** See {@link MigrationHooks#open(TableDef, DatabaseVersion)}. */
    DatabaseVersion open(TableDef table, DatabaseVersion version) {
        long id = table.id();
        if (!OpenedObjects.isShared(table, version)) {
            migration.beforeRowAccess(id, transaction.cancellation());
            return version;
        }
        lockToRead(table, transaction.cancellation());
        DatabaseVersion newest = transaction.views().newestToRead();
        if (newest.rowsCsn(id) <= version.csn()) {
            return version;
        }
        TableDef before = Objects.requireNonNull(version.catalog().table(id));
        TableDef after = newest.catalog().table(id);
        if (after == null
                || !after.hasSameDefinition(before)
                || !after.indexes().containsAll(before.indexes())) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, table.describe() + " was altered concurrently")
                    .withHint("Retry the transaction.");
        }
        return newest;
    }

    /** Takes the locks that a migration needs to read a table. */
    public void lockToRead(TableDef table, Cancellation cancellation) {
        transaction.checkSandbox(table, false);
        migration.beforeRowAccess(table.id(), cancellation);
        if (owner == null || !OpenedObjects.isShared(table, transaction.views().newestToRead())) {
            return;
        }
        lockedReads++;
        if (!opened.contains(table.id())) {
            RunningStatement statement = migration.newStatement(cancellation);
            lockOrCutOver(statement, table, statement.tip().rowsCsn(table.id()) > startCsn);
            opened.addTable(table.id(), transaction.views().newestToRead());
        }
    }

    /**
     * Counts the tables that a cut-over has locked as read. The client may now see the results of the stages, which
     * depend on these tables, and then roll back to a savepoint that precedes the cut-over.
     */
    void onStagesFinished(RunningStatement statement) {
        DatabaseVersion tip = statement.tip();
        for (long id : transaction.deferred().locks().keySet()) {
            TableDef table = tip.catalog().table(id);
            if (owner != null && table != null && OpenedObjects.isShared(table, tip) && !opened.contains(id)) {
                statement.locks().lock(owner, LockKey.table(id), READ_MODE);
                opened.addTable(id, tip);
            }
        }
    }

    /**
     * Locks an object that the migration is about to read. If other transactions are writing it, the migration cuts
     * over at the same time: they would otherwise wait with locks that the cut-over needs, and have to yield. An idle
     * object, such as a tool's history table, does not end the online phase.
     */
    void lockOrCutOver(RunningStatement statement, SchemaObject object, boolean isInUse) {
        LockTable locks = transaction.context().locks;
        LockKey key = LockKey.table(object.id());
        if (!transaction.deferred().isEmpty()
                && transaction.recorder() == null
                && !locks.holds(transaction.owner(), key, LockMode.SHARE)
                && !locks.holds(Objects.requireNonNull(owner), key, READ_MODE)
                && (isInUse || !locks.tryAcquire(owner, key, READ_MODE))) {
            try {
                statement
                        .locks()
                        .lockTables(transaction
                                .deferred()
                                .withLock(object.id(), READ_MODE)
                                .locks());
            } catch (TarnException e) {
                throw e.asDeferred();
            }
            migration.cutOverToRead(statement.cancellation());
        }
        lock(statement, object);
    }

    /** Prevents changes to an object, and waits for the outcome of those that have prepared. */
    void lock(RunningStatement statement, SchemaObject object) {
        LockMode mode = OpenedObjects.hasData(object) ? READ_MODE : LockMode.ACCESS_SHARE;
        statement.locks().lock(Objects.requireNonNull(owner), LockKey.table(object.id()), mode);
        if (mode.excludesWriters()) {
            transaction.owner().addExclusiveTable(object.id());
        }
        statement.waits().awaitConfirmed(transaction.context().pipeline.tip());
        requireDefinitionAsRead(object.id());
    }

    /** Returns whether the migration has read a table, and so excludes its writers. */
    public boolean hasLocked(long tableId) {
        return owner != null && opened.contains(tableId);
    }

    /** Returns the number of locks that the transaction held when the migration started. */
    public int earlierLocks() {
        return earlierLocks;
    }

    /** Returns how often the migration has opened a table whose writers it therefore excludes. */
    public long lockedReads() {
        return lockedReads;
    }

    /** Throws FEATURE_NOT_SUPPORTED if another transaction waits for a table or sequence that the migration has read. */
    public void requireNoWaitingWriter() {
        TransactionOwner holder = owner;
        LockTable locks = transaction.context().locks;
        if (holder != null
                && opened.mark()
                        .tablesAndSequences()
                        .anyMatch(read -> locks.isAwaited(holder, LockKey.table(read.id())))) {
            throw BlockingRequiredException.wouldBlock(
                    "A writer is waiting for a table or sequence that the transaction has read.");
        }
    }

    /** Enables or disables {@link #pollWriters}. */
    void watchWriters(boolean watches) {
        watchesWriters = watches;
        nextPollNanos = transaction.context().env.clock().nanoTime();
    }

    /** Calls {@link #requireNoWaitingWriter} at intervals, because a writer can time out before long work ends. */
    public void pollWriters() {
        Clock clock = transaction.context().env.clock();
        if (watchesWriters && clock.nanoTime() - nextPollNanos >= 0) {
            requireNoWaitingWriter();
            nextPollNanos = clock.deadlineAfter(WRITER_POLL_NANOS);
        }
    }

    /** Ends a migration whose DDL has all been rolled back, unless it would have to return to a read snapshot. */
    public void onDdlUndone() {
        if (!hadSnapshot) {
            release();
        }
    }

    /** Releases the locks, if any. */
    public void release() {
        TransactionOwner holder = owner;
        if (holder != null) {
            owner = null;
            transaction.context().locks.releaseAll(holder);
            holder.setMigrating(false);
            opened.mark().reads().forEach(read -> read.isLocked = false);
        }
    }
}
