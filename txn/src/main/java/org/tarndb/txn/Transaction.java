package org.tarndb.txn;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitMode;
import org.tarndb.txn.commit.LateForeignKeys;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.memory.TransactionMemory;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * A transaction. An error of SQLSTATE class 40 rolls back the whole transaction; any other statement error undoes only
 * that statement. Not thread-safe.
 */
public final class Transaction {
    /** The number of times a READ COMMITTED statement restarts on concurrent changes before it fails. */
    private static final int MAX_RESTARTS = 100;

    /** The estimated heap size of a lock, including its key and its pending constraint check. */
    private static final long LOCK_BYTES = 256;

    private final TransactionContext context;
    private final TransactionOwner owner;
    private final IsolationLevel isolation;
    private final boolean readOnly;
    private final Live dependent;
    private final long startNanos;
    private final WriteSetIndexes deltaIndexes = new WriteSetIndexes();
    private final TransactionMemory memory;
    private Changes changes = Changes.NONE;
    /** The changes at the start of the running statement, which stay on the heap until it ends. */
    private Changes changesBefore = Changes.NONE;

    private @Nullable DatabaseVersion snapshot;
    /** Null unless the transaction is serializable and may write. */
    private @Nullable ReadSet reads;

    /**
     * At READ COMMITTED, the prepared version that this transaction's changes are based on. Statements read it until it
     * is confirmed, because the write set over an older version would expose part of another transaction.
     */
    private @Nullable DatabaseVersion minimumVersion;

    private CommitMode commitMode = CommitMode.DEFAULT;
    /** The tip's catalog at the first row change. Every statement has enforced the foreign keys in it. */
    private @Nullable Catalog firstCatalog;

    private boolean registered;
    private ConstraintModes constraintModes = ConstraintModes.INITIAL;
    private final RowEvaluator rules;
    private boolean writing;
    private boolean active = true;
    private @Nullable Catalog viewBase;
    private List<CatalogChange> viewChanges = List.of();
    private @Nullable Catalog viewCatalog;

    Transaction(TransactionContext context, IsolationLevel isolation, boolean readOnly, RowEvaluator rules) {
        this.rules = rules;
        this.context = context;
        this.owner = new TransactionOwner(context.nextTransactionId());
        this.dependent = new Live(this);
        this.startNanos = context.env.clock().nanoTime();
        this.isolation = isolation;
        this.readOnly = readOnly;
        this.memory = new TransactionMemory(context.memory);
    }

    /** Returns the ID, which is unique within the database across restarts. */
    public TransactionId id() {
        return owner.transactionId();
    }

    /**
     * Makes the transaction visible to status queries and {@link Database#transactions()}. It must then be committed or
     * rolled back. Writing registers a transaction automatically.
     */
    public void register() {
        requireActive();
        if (registered) {
            return;
        }
        try {
            context.pipeline.register(dependent);
            registered = true;
        } finally {
            if (!registered) {
                context.pipeline.unregister(dependent);
            }
        }
    }

    public IsolationLevel isolation() {
        return isolation;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Sets the guarantees that {@link #commit} waits for. */
    public void setCommitMode(CommitMode mode) {
        commitMode = mode;
    }

    public CommitMode commitMode() {
        return commitMode;
    }

    /** Returns whether the transaction has neither committed nor rolled back. */
    public boolean isActive() {
        return active;
    }

    public boolean hasChanges() {
        return !changes.isEmpty();
    }

    /**
     * Returns the read view for a new statement, which stays valid after the transaction ends. It may include
     * unconfirmed commits, so use {@link #queryView} for results that the user sees.
     */
    public ReadView view() {
        requireActive();
        return view(versionToRead());
    }

    /**
     * Returns the read view for a new query, which stays valid after the transaction ends. First waits until the
     * commits that this transaction's changes are based on are confirmed.
     *
     * @throws TarnException DEPENDENCY_ROLLED_BACK, LOCK_TIMEOUT, INTERRUPTED or the cancellation error
     */
    public ReadView queryView(Cancellation cancellation) {
        requireActive();
        DatabaseVersion awaited = minimumVersion;
        try {
            if (awaited != null) {
                new StatementWaits(this, cancellation).awaitDecided(awaited);
            }
            dependent.abortSignal().throwIfCancelled();
        } catch (TarnException e) {
            throw rollBackIfFatal(e);
        }
        return view(versionToRead());
    }

    VersionReadView view(DatabaseVersion version) {
        return new VersionReadView(version, viewCatalog(version.catalog()), changes.writeSet(), deltaIndexes, reads);
    }

    private DatabaseVersion versionToRead() {
        if (isolation == IsolationLevel.READ_COMMITTED) {
            return newestToRead();
        }
        DatabaseVersion version = snapshot;
        if (version == null) {
            version = context.pipeline.confirmed();
            snapshot = version;
            reads = isolation == IsolationLevel.SERIALIZABLE && !readOnly ? new ReadSet(version) : null;
        }
        return version;
    }

    private DatabaseVersion newestToRead() {
        DatabaseVersion confirmed = context.pipeline.confirmed();
        DatabaseVersion prepared = minimumVersion;
        if (prepared != null && prepared.csn() > confirmed.csn()) {
            return prepared;
        }
        minimumVersion = null;
        return confirmed;
    }

    /** Ensures that later READ COMMITTED statements read this version or a newer one, because changes depend on it. */
    void buildOn(DatabaseVersion version) {
        if (isolation == IsolationLevel.READ_COMMITTED
                && version.csn() > newestToRead().csn()) {
            minimumVersion = version;
        }
    }

    /**
     * Returns the catalog with this transaction's changes. Indexes that the transaction creates or rebuilds are marked
     * as building, because the versions that it reads lack their entries.
     */
    private Catalog viewCatalog(Catalog base) {
        List<CatalogChange> own = changes.catalogChanges();
        if (own.isEmpty()) {
            return base;
        }
        Catalog cached = viewCatalog;
        if (cached != null && viewBase == base && viewChanges == own) {
            return cached;
        }
        Catalog catalog = changes.applyTo(base);
        for (CatalogChange change : own) {
            catalog = withoutUnreadableIndexes(catalog, change);
        }
        viewBase = base;
        viewChanges = own;
        viewCatalog = catalog;
        return catalog;
    }

    private static Catalog withoutUnreadableIndexes(Catalog catalog, CatalogChange change) {
        TableDef table =
                change.tableId().isPresent() ? catalog.table(change.tableId().getAsLong()) : null;
        if (table == null) {
            return catalog;
        }
        Catalog changed = catalog;
        for (IndexDef index : table.indexes()) {
            if ((change instanceof CatalogChange.AlterTable alter && alter.isRewrite())
                    || (change instanceof CatalogChange.CreateIndex create
                            && create.index().id() == index.id())
                    || (change instanceof CatalogChange.Reindex reindex && reindex.indexId() == index.id())) {
                changed = changed.withIndex(index.withState(IndexState.BUILDING));
            }
        }
        return changed;
    }

    /**
     * Executes a writing statement atomically. At READ COMMITTED the body is restarted on a newer version if it finds a
     * concurrently changed row.
     *
     * @param description the SQL text, shown in lock errors and monitoring views
     * @param cancellation ends waits; the body should also check it in long loops
     * @throws TarnException the body's error, READ_ONLY_TRANSACTION, a constraint violation or SERIALIZATION_FAILURE
     */
    public <R> R execute(String description, Cancellation cancellation, StatementBody<R> body) {
        requireWritable();
        owner.setStatement(description);
        Changes before = changes;
        ConstraintModes modesBefore = constraintModes;
        changesBefore = before;
        boolean done = false;
        try {
            R result = runWithRestarts(cancellation, body, before);
            done = true;
            return result;
        } catch (TarnException e) {
            throw rollBackIfFatal(e);
        } finally {
            if (!done && active) {
                changes = before;
                constraintModes = modesBefore;
            }
            changesBefore = Changes.NONE;
            memory.shrinkTo(active ? changes.bytes() + lockBytes() : 0);
        }
    }

    /** Rolls back if the error is of SQLSTATE class 40, and returns the error. */
    private TarnException rollBackIfFatal(TarnException error) {
        if (error.code().sqlState().startsWith("40")) {
            rollback();
        }
        return error;
    }

    private <R> R runWithRestarts(Cancellation cancellation, StatementBody<R> body, Changes before) {
        DatabaseVersion version = versionToRead();
        for (int restarts = 0; restarts <= MAX_RESTARTS; restarts++) {
            dependent.abortSignal().throwIfCancelled();
            cancellation.throwIfCancelled();
            StatementRun run = new StatementRun(this, version, cancellation);
            try {
                R result = body.run(run);
                run.finish();
                buildOn(version);
                return result;
            } catch (StatementRestart e) {
                changes = before;
                version = context.pipeline.tipFor(dependent);
            }
        }
        throw new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(
                        "The statement found concurrently changed rows in each of " + (MAX_RESTARTS + 1) + " attempts.")
                .withHint("Retry the transaction.");
    }

    public Savepoint savepoint() {
        requireActive();
        return new Savepoint(this, changes, constraintModes);
    }

    /** Undoes the changes since the savepoint but keeps all locks. Later savepoints must not be used again. */
    public void rollbackTo(Savepoint savepoint) {
        requireActive();
        if (savepoint.transaction() != this) {
            throw new TarnException(ErrorCode.INVALID_SAVEPOINT, "savepoint belongs to another transaction");
        }
        changes = savepoint.changes();
        constraintModes = savepoint.constraintModes();
        memory.shrinkTo(changes.bytes() + lockBytes());
    }

    /**
     * Commits and waits for the durability that the commit mode requires. The transaction ends even on failure.
     *
     * @throws TarnException OUTCOME_UNKNOWN if only recovery can determine the outcome. After any other error, such as
     *     SERIALIZATION_FAILURE, a constraint violation or COMMIT_ROLLED_BACK, the changes are rolled back.
     */
    public void commit() {
        requireActive();
        try {
            PendingCommit commit = prepare();
            boolean own = false;
            if (commit != null) {
                own = commit.transactionId() == dependent.id();
                awaitConfirmed(commit, own);
                context.afterCommit();
            }
            if (registered && !own) {
                context.pipeline.recordEmptyCommit(dependent.id());
            }
        } finally {
            memory.release();
        }
    }

    private void awaitConfirmed(PendingCommit commit, boolean own) {
        if (own) {
            commit.awaitConfirmed(context.env.waits());
        } else {
            commit.awaitConfirmedForReader(context.env.waits());
        }
    }

    private @Nullable PendingCommit prepare() {
        try {
            checkDeferredConstraints();
            return changes.isEmpty() ? lastPendingRead() : prepareChanges();
        } finally {
            end();
        }
    }

    /** Prepares the changes, first checking any foreign keys that were added since the rows were written. */
    private PendingCommit prepareChanges() {
        Catalog known = firstCatalog;
        while (true) {
            Catalog checked = context.pipeline.tipFor(dependent).catalog();
            Set<Long> late = known == null ? Set.of() : LateForeignKeys.between(known, checked, changes.writeSet());
            if (!late.isEmpty()) {
                new StatementRun(this, versionToRead(), Cancellation.never()).checkLateConstraints(late);
            }
            try {
                return context.pipeline.prepare(changes, commitMode, dependent, reads, checked);
            } catch (LateForeignKeys.AddedException e) {
                known = checked;
            }
        }
    }

    /** Remembers the catalog at the first row change; see {@link #firstCatalog}. */
    void noteCatalog(StatementWaits waits) {
        if (firstCatalog == null) {
            firstCatalog = waits.tip().catalog();
        }
    }

    private void checkDeferredConstraints() {
        if (ForeignKeyEnforcer.hasDeferredChecks(
                viewCatalog(context.pipeline.tip().catalog()), changes.writeSet(), constraintModes)) {
            new StatementRun(this, versionToRead(), Cancellation.never()).checkConstraints(constraintModes::isDeferred);
        }
    }

    /**
     * Returns the newest unconfirmed commit that the transaction read, or null. Even without changes, a result such as
     * "0 rows updated" is valid only once that commit is confirmed.
     */
    private @Nullable PendingCommit lastPendingRead() {
        if (!writing) {
            return null;
        }
        PendingCommit last = context.pipeline.lastPendingUpTo(dependent.newestCsn());
        dependent.abortSignal().throwIfCancelled();
        return last;
    }

    /** Rolls back and releases all locks. Does nothing if the transaction has already ended. */
    public void rollback() {
        if (active) {
            end();
            memory.release();
        }
    }

    private void end() {
        active = false;
        changes = Changes.NONE;
        snapshot = null;
        minimumVersion = null;
        if (reads != null) {
            reads.close();
        }
        if (registered) {
            context.pipeline.unregister(dependent);
        }
        if (writing) {
            context.locks.releaseAll(owner);
        }
    }

    private void requireActive() {
        if (!active) {
            throw new TarnException(ErrorCode.NO_ACTIVE_TRANSACTION, "transaction has already ended");
        }
    }

    private void requireWritable() {
        requireActive();
        if (readOnly) {
            throw new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "cannot write in a read-only transaction");
        }
        if (!writing) {
            context.pipeline.requireWritable();
            register(); // Register first, so that a cascading rollback can abort this writer.
            writing = true;
        }
    }

    /** Returns a monitoring snapshot. Callable from any thread; the values may be stale. */
    TransactionInfo info(long nowNanos) {
        DatabaseVersion read = snapshot;
        long awaitedCsn = owner.awaitedCsn();
        return new TransactionInfo(
                id(),
                dependent.abortSignal().isCancelled()
                        ? TransactionInfo.State.ABORTED
                        : TransactionInfo.State.IN_PROGRESS,
                isolation,
                readOnly,
                nowNanos - startNanos,
                owner.statement(),
                changes.writeSet().size(),
                read == null ? null : read.csn(),
                awaitedCsn < 0 ? null : awaitedCsn,
                owner);
    }

    /** The transaction as the pipeline has it among those in progress. */
    static final class Live extends ActiveTransaction {
        private final Transaction transaction;

        Live(Transaction transaction) {
            super(transaction.id());
            this.transaction = transaction;
        }

        Transaction transaction() {
            return transaction;
        }
    }

    TransactionContext context() {
        return context;
    }

    TransactionOwner owner() {
        return owner;
    }

    ActiveTransaction dependent() {
        return dependent;
    }

    WriteSetIndexes deltaIndexes() {
        return deltaIndexes;
    }

    Changes changes() {
        return changes;
    }

    RowEvaluator rules() {
        return rules;
    }

    ConstraintModes constraintModes() {
        return constraintModes;
    }

    void setConstraintModes(ConstraintModes modes) {
        constraintModes = modes;
    }

    /** Replaces the changes. Throws OUT_OF_MEMORY, without any effect, if they exceed the memory limit. */
    void setChanges(Changes changed) {
        memory.ensureReserved(bytesInStatement(changed));
        changes = changed;
    }

    /** Returns the memory in use, including overwritten rows, which are retained until the statement ends. */
    private long bytesInStatement(Changes changed) {
        Changes before = changesBefore;
        long replaced = before.writeSet().bytes()
                - before.writeSet().writtenBytes()
                + changed.writeSet().writtenBytes()
                - changed.writeSet().bytes();
        return changed.bytes() + replaced + lockBytes();
    }

    private long lockBytes() {
        return owner.heldCount() * LOCK_BYTES;
    }

    /** Reserves memory for the current changes and locks plus {@code extraBytes}. Throws OUT_OF_MEMORY. */
    void holdMemory(long extraBytes) {
        memory.ensureReserved(bytesInStatement(changes) + extraBytes);
    }
}
