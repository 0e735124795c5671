package org.tarndb.planner.session;

import static org.tarndb.txn.isolation.IsolationLevel.READ_COMMITTED;
import static org.tarndb.txn.isolation.IsolationLevel.REPEATABLE_READ;
import static org.tarndb.txn.isolation.IsolationLevel.SERIALIZABLE;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.TransactionModes.IsolationLevel;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.planner.command.ddl.TableCommands;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.ConcurrentDdl;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Database;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.view.ReadView;

/**
 * A session's transaction state: the open transaction, its savepoints, and the modes of the next transaction. API calls
 * and SQL statements share this state. Not thread-safe.
 *
 * <p>The state is a {@link Block} and a {@link CommitUnit}, which {@code docs/internals/sessions.md} draws. In every
 * state, the first statement that needs a {@link Transaction} starts it. An error of SQLSTATE class 40 ends it. Outside
 * a block, the next statement then starts a new one (ISO/IEC 9075-2, subclause 4.41.3).
 */
final class SessionTransaction {
    /** The state of the client's transaction block, like PostgreSQL's {@code TBlockState}. */
    private enum Block {
        NONE,
        /** BEGIN has run, and only the client ends the transaction. */
        OPEN,
        /** Statements are rejected, so that the rest of a script does not run outside its intended transaction. */
        FAILED
    }

    /** The statements that auto-commit puts in one transaction. A unit can contain the start and end of a block. */
    enum CommitUnit {
        STATEMENT,
        /** A statement together with the statements that its routines and triggers run. */
        NESTED,
        /** The statements of a JDBC string or batch, of the protocol messages up to Sync, or of a commit's triggers. */
        SCRIPT,
        /** The statements of one query message. Unlike in a script, a procedure cannot end their transaction. */
        QUERY_MESSAGE
    }

    private static final long MAX_SAVEPOINT_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final long BYTES_PER_SAVEPOINT = 128;

    private final Database database;
    private final RetainedMemory.Account retained;
    private final RowEvaluator rowEvaluator;
    private final Consumer<Cancellation> deferredWork;
    private final Runnable onAbort;
    private final SessionLocks locks;
    private final SessionActivity activity;
    private final NewestDefinitions newestDefinitions = new NewestDefinitions();
    private final List<TransactionSavepoint> savepoints = new ArrayList<>();
    /** Null until the session uses {@code online_ddl}. */
    private @Nullable SessionMigration migration;
    /** The ON COMMIT actions of temporary tables, by table ID. */
    private final Map<Long, OnCommit> onCommit = new LinkedHashMap<>();

    /** See {@link #withJobObjects}. The job's transaction, and not this one, protects the routines that run meanwhile. */
    private @Nullable UnaryOperator<Catalog> jobObjects;

    /** The latest comparison of two catalogs, which each call of a routine would otherwise repeat. */
    private @Nullable ConcurrentDdl lastConcurrentDdl;

    private Block block = Block.NONE;
    private CommitUnit unit = CommitUnit.STATEMENT;
    /** The cause of the state {@link Block#FAILED}. */
    private @Nullable TarnException blockFailure;

    /** The transaction that several statements share. */
    private @Nullable Transaction open;
    /** The transaction of the auto-commit statement that is currently running, if it writes. */
    private @Nullable Transaction implicit;
    /** The transaction that holds the read snapshot of an auto-commit query, in case it runs nested statements. */
    private @Nullable Transaction reader;
    /** The level that was requested for {@link #open}, which runs READ UNCOMMITTED as READ COMMITTED. */
    private IsolationLevel openIsolation = IsolationLevel.READ_COMMITTED;

    private @Nullable Instant startTime;
    /** A CSN that was confirmed before that time. */
    private long startCsn;

    /** The job for which the session exists, or null. */
    private @Nullable StatementJob job;

    // The settings of the session, and those that override them for the next transaction
    private boolean autoCommit = true;
    private long commitCount;
    private ReadConsistency consistency = ReadConsistency.LINEARIZABLE;
    private long lockTimeoutNanos;

    private boolean waitsForDdl = true;
    private IsolationLevel sessionIsolation = IsolationLevel.READ_COMMITTED;
    private boolean sessionReadOnly;
    private Durability sessionDurability = Durability.DEFAULT;
    private @Nullable IsolationLevel nextIsolation;
    private @Nullable Boolean nextReadOnly;
    private @Nullable Durability nextDurability;

    /** The newest commit that the open transaction has {@linkplain #reveal revealed}, and so reads without a wait. */
    private long revealedCsn;

    private long rowsRead;
    private long effectCount;
    private int lastSavepointId;

    /**
     * Creates the state.
     *
     * @param deferredWork fires the deferred triggers and completes the cursors WITH HOLD before a commit
     * @param onAbort runs when an error has ended a transaction outside a block
     */
    SessionTransaction(
            Database database,
            int processId,
            RetainedMemory.Account retained,
            RowEvaluator rowEvaluator,
            Consumer<Cancellation> deferredWork,
            Runnable onAbort) {
        this.deferredWork = deferredWork;
        this.onAbort = onAbort;
        this.retained = retained;
        this.database = database;
        this.rowEvaluator = rowEvaluator;
        this.locks = database.newSessionLocks(processId);
        this.activity = new SessionActivity(database.activity());
    }

    // Transitions

    private void moveTo(Block next, @Nullable TarnException cause) {
        assert (next == Block.FAILED) == (cause != null);
        block = next;
        blockFailure = cause;
    }

    /**
     * Starts a unit of several statements. Returns false if one has already started, which continues or becomes a query
     * message.
     */
    boolean beginUnit(CommitUnit next) {
        boolean isNew = unit == CommitUnit.STATEMENT;
        if (isNew || next == CommitUnit.QUERY_MESSAGE) {
            unit = next;
        }
        return isNew;
    }

    /** Keeps the transaction of an auto-commit statement open for its nested statements. */
    void beginNested(StatementContext caller) {
        if (commitsEachStatement()) {
            beginUnit(CommitUnit.NESTED);
            open = implicit != null ? implicit : reader;
            activity.beginStatement(false);
            startTime = startTime == null ? caller.statementTime() : startTime;
        }
    }

    /** Ends the unit, and returns whether its transaction must end too. */
    boolean endUnit() {
        unit = CommitUnit.STATEMENT;
        return commitsEachStatement();
    }

    /** Returns whether a block can be opened. In a script, it takes over the implicit transaction. */
    boolean canBegin() {
        return block == Block.NONE && (open == null || autoCommit);
    }

    /** Opens a transaction block. */
    void begin(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
        if (!canBegin()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, "there is already a transaction in progress");
        }
        setModes(isolation, readOnly);
        moveTo(Block.OPEN, null);
        recordStart();
    }

    /**
     * Aborts the block, as PostgreSQL does after any error. Rolls back to the newest savepoint, or entirely if there is
     * none, which releases the locks.
     */
    void failBlock(TarnException error) {
        moveTo(Block.FAILED, hasFailed() ? blockFailure : error);
        if (savepoints.isEmpty()) {
            end(detach());
        } else {
            undoTo(savepoints.get(savepoints.size() - 1));
        }
    }

    /** Rolls back after a failed replay. A client that controls the transaction must still end it. */
    void abort(TarnException error) {
        end(detach());
        if (block != Block.NONE || (!autoCommit && !error.code().isTransactionRollback())) {
            moveTo(Block.FAILED, error);
        } else {
            onAbort.run();
        }
    }

    /** Updates the state if an error has ended the transaction. Must be called after every failed statement. */
    void afterError(TarnException error) {
        Transaction transaction = open;
        // Such an error can arise outside the transaction, from an explicit lock, planning or a query.
        boolean fatal = error.code().isTransactionRollback() && isOpen();
        if (!fatal && (transaction == null || transaction.isActive())) {
            return;
        }
        end(detach());
        if (block != Block.NONE) {
            moveTo(Block.FAILED, error);
        } else {
            onAbort.run();
        }
    }

    /** Commits and leaves the block. Fails with {@code TRANSACTION_ABORTED} if the block was already aborted. */
    void commit(Cancellation cancellation) {
        if (!savepoints.isEmpty()) {
            restoreAccessMode(savepoints.get(0).becameReadOnly()); // Deferred triggers run outside the savepoints.
        }
        if (!hasFailed()) {
            runDeferredWork(cancellation);
        }
        TarnException failure = blockFailure;
        Transaction transaction = detach();
        endBlock();
        if (failure != null) {
            throw abortedError(failure);
        }
        try {
            if (transaction != null) {
                commit(transaction, cancellation);
            }
        } finally {
            end(transaction);
        }
    }

    /** Runs the work while the transaction is still open for its statements. Rolls back if it fails. */
    private void runDeferredWork(Cancellation cancellation) {
        CommitUnit before = unit;
        beginUnit(CommitUnit.SCRIPT);
        try {
            if (migration == null) {
                deferredWork.accept(cancellation);
            } else {
                migration.beforeCommit(() -> deferredWork.accept(cancellation), cancellation);
            }
        } catch (RuntimeException | Error e) {
            rollback();
            throw e;
        } finally {
            unit = before;
        }
    }

    /** Commits a transaction. After a failure, the caller must roll back. */
    void commit(Transaction transaction, Cancellation cancellation) {
        beforeCommit(transaction, cancellation);
        transaction.commitCancellable(cancellation);
        commitCount++;
    }

    long commitCount() {
        return commitCount;
    }

    /** Cuts over and runs the ON COMMIT actions. */
    private void beforeCommit(Transaction transaction, Cancellation cancellation) {
        if (onCommit.isEmpty() || !transaction.hasChanges()) {
            return;
        }
        transaction.cutOver(cancellation);
        onCommit.keySet()
                .removeIf(id -> database.confirmedVersion().table(id) == null
                        && transaction.catalog().table(id) == null);
        if (!onCommit.isEmpty()) {
            transaction.execute("COMMIT", Cancellation.never(), scope -> {
                TableCommands.runOnCommit(onCommit, scope);
                return true;
            });
        }
    }

    void rollback() {
        endBlock();
        end(detach());
    }

    /** Rolls back a detached transaction unless it has committed, and releases the explicit locks. */
    private void end(@Nullable Transaction transaction) {
        if (transaction != null) {
            transaction.rollback();
        }
        locks.releaseTransactionLocksAfter(0);
    }

    private @Nullable Transaction detach() {
        keepSavepoints(0); // First, because it can fail if the heap is exhausted.
        Transaction transaction = open;
        open = null;
        startTime = null;
        revealedCsn = 0;
        if (migration != null) {
            migration.onEnd();
        }
        return transaction;
    }

    private void endBlock() {
        moveTo(Block.NONE, null);
        clearNextModes();
    }

    void setAutoCommit(boolean on) {
        try {
            if (isOpen()) {
                commit(Cancellation.never());
            }
        } finally {
            startTime = null;
            autoCommit = on; // A failed commit also ends the transaction, so the mode still changes.
        }
    }

    // State

    boolean autoCommit() {
        return autoCommit;
    }

    /** Returns whether the next statement would run in its own transaction. */
    boolean commitsEachStatement() {
        return autoCommit && block == Block.NONE && unit == CommitUnit.STATEMENT;
    }

    /** Returns whether the outermost statement must commit for its nested statements. */
    boolean commitsAfterNested() {
        return unit == CommitUnit.NESTED;
    }

    /** Returns whether the next statement starts its own transaction, which a procedure may end. */
    boolean isOwnedByNextStatement() {
        return startTime == null && isAlone();
    }

    /** Returns whether the running statement is in auto-commit mode and the only one of its query message. */
    boolean isAlone() {
        return autoCommit && unit != CommitUnit.QUERY_MESSAGE;
    }

    boolean isOpen() {
        return block != Block.NONE || open != null || locks.transactionLockCount() > 0;
    }

    /** Returns whether the client must end the current transaction. */
    boolean isInBlock() {
        return block != Block.NONE || (!autoCommit && isOpen());
    }

    /** Returns whether a commit would fire triggers. */
    boolean hasDeferredTriggers() {
        return open != null && !hasFailed() && open.hasDeferredTriggers();
    }

    boolean hasFailed() {
        return block == Block.FAILED;
    }

    /** Returns whether the block has failed, and no savepoint can revive it. */
    boolean isAborted() {
        return hasFailed() && savepoints.isEmpty();
    }

    void requireNotFailed() {
        if (blockFailure != null) {
            throw abortedError(blockFailure);
        }
    }

    private static TarnException abortedError(TarnException failure) {
        return new TarnException(
                        ErrorCode.TRANSACTION_ABORTED,
                        "current transaction is aborted, commands ignored until end of transaction block",
                        failure)
                .withDetail("The transaction failed with: " + failure.primaryMessage() + ".")
                .withHint("Issue ROLLBACK and retry the transaction.");
    }

    // Locks

    SessionLocks locks() {
        return locks;
    }

    /** Executes LOCK TABLE without starting the transaction, which would take its read snapshot. */
    void lockTable(long tableId, LockMode mode, boolean nowait, Cancellation cancellation) {
        if (commitsEachStatement()) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_TRANSACTION, "LOCK TABLE can only be used in transaction blocks");
        }
        requireNotFailed();
        int before = locks.transactionLockCount();
        try {
            lock(tableId, mode, nowait ? LockWait.NOWAIT : lockWait(), cancellation);
            locks.awaitPreparedCommits(lockWait(), cancellation);
        } catch (TarnException e) {
            locks.releaseTransactionLocksAfter(before);
            throw e;
        }
    }

    /** Excludes DDL on a sequence until the transaction ends (rule S4). Returns false if it is no longer current. */
    boolean lockSequence(SequenceDef sequence, Cancellation cancellation) {
        int before = locks.transactionLockCount();
        // A lock of an auto-commit statement's own transaction is cheaper than a session's.
        if (implicit == null || !implicit.tryLock(LockKey.table(sequence.id()), LockMode.ROW_EXCLUSIVE)) {
            lock(sequence.id(), LockMode.ROW_EXCLUSIVE, lockWait(), cancellation);
            if (locks.transactionLockCount() == before) {
                return true;
            }
        }
        boolean isCurrent = false;
        try {
            locks.awaitPreparedDdl(sequence.id(), lockWait(), cancellation);
            isCurrent = sequence.equals(latestCatalog().object(sequence.id()));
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
        relations.forEach(relation -> lock(relation.id(), LockMode.ACCESS_SHARE, lockWait(), cancellation));
        if (locks.transactionLockCount() == before) {
            return false;
        }
        locks.awaitPreparedCommits(lockWait(), cancellation);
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
        Transaction started = writing();
        if (usesSnapshot()
                ? started == null || started.snapshot() == null
                : prepared.privileges().callsRoutines()
                        || prepared.planned().sources().stream().anyMatch(mayHaveChanged)
                        || prepared.planned().targets().stream().anyMatch(mayHaveChanged)) {
            locks.awaitCommitsUpTo(csn, lockWait(), cancellation);
        }
    }

    /** Waits while LOCK TABLE keeps queries from reading a relation or its partitions. Keeps no lock. */
    void awaitReadable(List<? extends SchemaObject> relations, Cancellation cancellation) {
        for (int i = 0; i < relations.size() && !locks.closedRelations().isEmpty(); i++) {
            SchemaObject relation = relations.get(i);
            if (locks.closedRelations().contains(relation.id())) {
                int before = locks.transactionLockCount();
                lock(relation.id(), LockMode.ACCESS_SHARE, lockWait(), cancellation);
                locks.releaseTransactionLocksAfter(before);
            }
            if (relation instanceof TableDef table) {
                awaitReadable(sharedCatalog().partitionsOf(table), cancellation);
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
            lock(table.id(), LockMode.ACCESS_SHARE, waitsForDdl ? lockWait() : LockWait.NOWAIT, cancellation);
            locks.awaitPreparedDdl(table.id(), lockWait(), cancellation);
        } catch (TarnException e) {
            throw !waitsForDdl && e.code() == ErrorCode.LOCK_NOT_AVAILABLE ? new DdlPendingException(table) : e;
        } finally {
            locks.releaseTransactionLocksAfter(before);
        }
        TableDef current = forPlanning(view()).catalog().table(table.id());
        return current == null || !current.hasSameDefinition(table);
    }

    private void lock(long objectId, LockMode mode, LockWait wait, Cancellation cancellation) {
        locks.lock(SessionLocks.Scope.TRANSACTION, LockKey.table(objectId), mode, wait, cancellation);
    }

    private LockWait lockWait() {
        return lockTimeoutNanos == 0 ? LockWait.DEFAULT : LockWait.atMost(lockTimeoutNanos);
    }

    long lockTimeoutNanos() {
        return lockTimeoutNanos;
    }

    /**
     * Sets the lock timeout of this and later transactions. Zero selects the database's timeout, and
     * {@link Waits#NO_DEADLINE} disables it.
     */
    void setLockTimeoutNanos(long nanos) {
        lockTimeoutNanos = nanos;
        if (open != null) {
            open.setLockTimeoutNanos(nanos);
        }
    }

    // Reads and effects of statements

    SessionActivity activity() {
        return activity;
    }

    void setOnCommit(long tableId, OnCommit action) {
        onCommit.put(tableId, action);
    }

    /** Returns the newest committed catalog with the changes of the running transaction. */
    Catalog latestCatalog() {
        Transaction transaction = writing();
        Catalog latest = transaction == null ? database.confirmedVersion().catalog() : transaction.catalog();
        return jobObjects == null ? latest : jobObjects.apply(latest);
    }

    /** Returns the newest committed catalog, without the transaction's own changes. */
    Catalog sharedCatalog() {
        Transaction transaction = writing();
        return transaction == null ? database.confirmedVersion().catalog() : transaction.sharedCatalog();
    }

    /** See {@link NestedStatements#concurrentDdl}. */
    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    @Nullable
    ConcurrentDdl concurrentDdl(StatementContext context) {
        Transaction transaction = writing();
        Catalog snapshot = transaction == null ? null : transaction.sharedSnapshotCatalog();
        Catalog before = snapshot != null ? snapshot : context.startCatalog();
        Catalog after = sharedCatalog();
        if (before == null || before == after) {
            return null;
        }
        ConcurrentDdl ddl = lastConcurrentDdl;
        if (ddl == null || ddl.before() != before || ddl.after() != after || ddl.readsBefore() != (snapshot != null)) {
            ddl = ConcurrentDdl.between(before, after, snapshot != null);
            lastConcurrentDdl = ddl;
        }
        return ddl.mayChangeTypes() ? ddl : null;
    }

    /** Runs an action that sees the uncommitted definitions of a job, which a function adds to each catalog. */
    void withJobObjects(UnaryOperator<Catalog> addition, Runnable action) {
        UnaryOperator<Catalog> outer = jobObjects;
        jobObjects = addition;
        try {
            action.run();
        } finally {
            jobObjects = outer;
        }
    }

    /** Returns a number that increases with each writing statement and each other side effect. */
    long effectCount() {
        return effectCount;
    }

    void countEffect() {
        effectCount++;
    }

    void onSideEffect(boolean onlyGaps) {
        countEffect();
        Transaction transaction = writing();
        if (transaction != null) {
            transaction.onSideEffect(onlyGaps);
        }
    }

    /** Returns the transaction that a statement's reads belong to, or null if no DDL can follow them in it. */
    private @Nullable Transaction readingTransaction() {
        return writing() != null ? writing() : reader;
    }

    /** See {@link Transaction#open(SequenceDef, SequenceAccess, Cancellation)}. */
    SequenceDef open(SequenceDef sequence, SequenceAccess access, Cancellation cancellation) {
        Transaction transaction = commitsEachStatement() ? readingTransaction() : current();
        return transaction == null ? sequence : transaction.open(sequence, access, cancellation);
    }

    /** See {@link Transaction#openDefinition}. */
    void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        Transaction transaction = readingTransaction();
        if (transaction != null && transaction.isActive() && jobObjects == null) {
            transaction.openDefinition(object, isUsed, cancellation);
            DatabaseVersion snapshot = isUsed ? transaction.snapshot() : null;
            if (snapshot != null && object instanceof RoutineDef routine) {
                newestDefinitions.requireUsable(routine, snapshot.catalog(), transaction.catalog());
            }
        }
    }

    /** Opens the views and routines of a plan, except those that AS OF has found in another catalog. */
    void openDefinitions(PlannedStatement planned, boolean isUsed, Cancellation cancellation) {
        if (!planned.privileges().usesOnlyPlainTables()) {
            planned.privileges().requirements().forEach(used -> {
                SchemaObject object = used.object();
                if (!(object instanceof TableDef)
                        && (planned.asOfNodes().isEmpty()
                                || object.equals(planned.catalog().object(object.id())))) {
                    openDefinition(object, isUsed, cancellation);
                }
            });
        }
    }

    /** See {@link Transaction#afterCall}. */
    void afterCall(RoutineDef routine, @Nullable TarnException failure) {
        Transaction transaction = readingTransaction();
        if (transaction != null && transaction.isActive() && jobObjects == null) {
            transaction.afterCall(routine, failure);
        }
    }

    @Nullable
    SessionMigration migration() {
        return migration;
    }

    void setMigration(SessionMigration created) {
        migration = created;
        Stream.of(open, implicit, reader).filter(Objects::nonNull).forEach(this::attachMigration);
    }

    private void attachMigration(Transaction transaction) {
        if (migration != null) {
            transaction.setSession(migration);
            transaction.setWriteListener(migration.rules()::onWrite);
        }
    }

    @Nullable
    Transaction open() {
        return open;
    }

    boolean isMigration() {
        return open != null && open.isMigration();
    }

    void onCatalogRead() {
        Transaction transaction = readingTransaction();
        if (transaction != null) {
            transaction.opened().onCatalogRead();
        }
    }

    /** Returns the open transaction if it is a migration or has changed the schema otherwise, and else null. */
    @Nullable
    Transaction transactionWithDdl() {
        return open != null && (open.hasChangedSchema() || open.isMigration()) ? open : null;
    }

    /** Returns the IDs of the committed tables whose writers wait for the open transaction or its explicit locks. */
    Set<Long> blockedTableIds() {
        Catalog committed = database.confirmedVersion().catalog();
        return Stream.concat(locks.exclusiveObjectIds(), open == null ? Stream.empty() : open.exclusiveObjectIds())
                .filter(id -> committed.object(id) instanceof TableDef table
                        && table.query() == null
                        && !table.name().isTemporary())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the number of rows that the session's operators have read from tables, before any filter. */
    long rowsRead() {
        return rowsRead;
    }

    void onRowsRead(int rows) {
        rowsRead += rows;
        if (migration != null) {
            migration.rules().onRead(rows);
        }
        if (job != null) {
            job.afterRead(rows);
        }
    }

    /** Makes the transaction do the work of a job, with the specified value of {@code now()}. */
    void setJob(StatementJob work, Instant start) {
        job = work;
        startTime = start;
        startCsn = 0;
    }

    @Nullable
    StatementJob job() {
        return job;
    }

    boolean hasChanges() {
        return open != null && open.hasChanges();
    }

    // Modes

    ReadConsistency consistency() {
        return consistency;
    }

    void setConsistency(ReadConsistency consistency) {
        this.consistency = consistency;
    }

    IsolationLevel sessionIsolation() {
        return sessionIsolation;
    }

    boolean sessionReadOnly() {
        return sessionReadOnly;
    }

    IsolationLevel isolation() {
        return open != null ? openIsolation : nextIsolation != null ? nextIsolation : sessionIsolation;
    }

    /** Returns whether all statements of the transaction share one read snapshot. */
    boolean usesSnapshot() {
        IsolationLevel level = open != null ? openIsolation : isolation();
        return level == IsolationLevel.REPEATABLE_READ || level == IsolationLevel.SERIALIZABLE;
    }

    boolean readOnly() {
        return open != null ? open.isReadOnlyNow() : nextReadOnly != null ? nextReadOnly : sessionReadOnly;
    }

    /** Returns the durability mode of the open transaction, or else of the next one. */
    Durability durability() {
        return open != null ? open.durability() : nextDurability != null ? nextDurability : sessionDurability;
    }

    void setSessionDurability(Durability durability) {
        requireNotStarted("transaction durability");
        sessionDurability = durability;
    }

    void setNextDurability(Durability durability) {
        requireNotStarted("transaction durability");
        nextDurability = durability;
    }

    void setSessionIsolation(IsolationLevel isolation) {
        if (block != Block.NONE) {
            nextIsolation = isolation(); // The block keeps its level, even before its first statement.
        }
        sessionIsolation = isolation;
    }

    void setSessionReadOnly(boolean readOnly) {
        if (block != Block.NONE) {
            nextReadOnly = readOnly();
        }
        sessionReadOnly = readOnly;
    }

    /** Returns whether {@link #open} was made read-only after its start. The end of a savepoint restores the value. */
    boolean becameReadOnly() {
        return open != null && open.becameReadOnly();
    }

    void restoreAccessMode(boolean becameReadOnly) {
        if (open != null) {
            open.setBecameReadOnly(becameReadOnly);
        }
    }

    /**
     * Sets modes for the open or next transaction only. A null argument leaves that mode unchanged. The only possible
     * change after the first query is to become read-only.
     */
    void setModes(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
        if ((isolation != null && isolation != isolation()) || (Boolean.FALSE.equals(readOnly) && readOnly())) {
            requireNotStarted("transaction modes");
        }
        if (open != null) {
            open.setBecameReadOnly(open.becameReadOnly() || Boolean.TRUE.equals(readOnly));
            return;
        }
        if (isolation != null) {
            nextIsolation = isolation;
        }
        if (readOnly != null) {
            nextReadOnly = readOnly;
        }
    }

    void requireNotStarted(String setting) {
        if (open != null) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, setting + " must be set before any query")
                    .withHint("Commit or roll back the current transaction first.");
        }
    }

    // Views and transactions

    /**
     * Brings a cluster node up to date, unless the next statement would read an existing snapshot or accepts stale
     * data.
     */
    void awaitCurrent(Cancellation cancellation) {
        if (consistency == ReadConsistency.LINEARIZABLE && (open == null || !usesSnapshot())) {
            database.awaitCurrent(cancellation);
        }
    }

    /** Returns the open transaction's view, or else the newest confirmed version. Never starts a transaction. */
    ReadView view() {
        if (commitsEachStatement()) {
            // A statement that has waited for DDL reads a prepared version, and so must its triggers and functions.
            return implicit != null && implicit.isActive() ? implicit.view() : database.confirmed();
        }
        return open == null ? database.confirmed() : open.view();
    }

    /** Returns a planning view with the newest catalog if that of the read snapshot differs, and otherwise null. */
    @Nullable
    ReadView newerDefinitions(ReadView view) {
        return open != null && open.isActive() && usesSnapshot() && view.catalog() != latestCatalog()
                ? new NewestDefinitions.View(database.confirmed(), latestCatalog())
                : null;
    }

    /** Returns the view with which to plan a statement that reads another one. See {@link NewestDefinitions}. */
    ReadView forPlanning(ReadView view) {
        ReadView newest = open != null && usesSnapshot() ? newestDefinitions.addTo(view, open.catalog()) : view;
        return jobObjects == null ? newest : new NewestDefinitions.View(newest, jobObjects.apply(newest.catalog()));
    }

    /** Waits until the catalog of {@link #view} is confirmed, and throws DEPENDENCY_ROLLED_BACK if it never will be. */
    void awaitDependencies(Cancellation cancellation) {
        if (open != null && open.isActive()) {
            open.awaitDependencies(cancellation);
        }
    }

    /** Returns the view for a query, starting a transaction unless the query auto-commits. */
    ReadView viewForQuery(Cancellation cancellation) {
        return commitsEachStatement() ? database.confirmed() : current().queryView(cancellation);
    }

    /** Runs an auto-commit query on a read snapshot that its nested statements can continue with. */
    Result withSnapshot(Cancellation cancellation, Function<ReadView, Result> query) {
        Transaction transaction = beginNew();
        reader = transaction;
        try {
            transaction.register();
            return query.apply(transaction.queryView(cancellation));
        } finally {
            reader = null;
            if (transaction != open) {
                transaction.rollback();
            }
        }
    }

    /**
     * Returns the open transaction, starting one if necessary.
     *
     * @throws TarnException with {@code TRANSACTION_ABORTED} inside an aborted transaction block
     */
    Transaction current() {
        Transaction transaction = open;
        if (transaction == null) {
            if (usesSnapshot()) {
                awaitCurrent(Cancellation.never()); // Even a statement that reads no table can take the snapshot.
            }
            transaction = beginNew();
            transaction.register();
            open = transaction;
            recordStart();
        }
        return transaction;
    }

    /** Rejects a nested statement that would see the incomplete rows of a table that its caller is rewriting. */
    void requireNoRewrite(PlannedStatement statement) {
        Transaction transaction = writing();
        if (transaction != null && transaction.hidesTables()) {
            requireNoHiddenTable(statement, transaction);
        }
    }

    private static void requireNoHiddenTable(PlannedStatement statement, Transaction transaction) {
        if (transaction.isInSandbox()
                && (statement.plan() instanceof CommandPlan
                        || !statement.sizes().isEmpty()
                        || !statement.sources().isEmpty()
                        || !statement.targets().isEmpty())) {
            throw new BlockingRequiredException("A function or trigger uses a table or runs a command.");
        }
        TableDef table = transaction.rewrittenTable();
        if (table != null && statement.usesTable(table.id())) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot use " + table.describe() + " while ALTER TABLE is rewriting it")
                    .withHint("Add the column first, and then fill it with UPDATE.");
        }
    }

    /**
     * Starts the transaction of an auto-commit statement. The caller must end it and call {@link #endImplicit}.
     *
     * @param failed the previous attempt, whose modes are kept, or null
     */
    Transaction beginImplicit(@Nullable Transaction failed) {
        implicit = failed == null
                ? beginNew()
                : attach(database.begin(failed.isolation(), failed.isReadOnly(), rowEvaluator), failed.durability());
        return implicit;
    }

    void endImplicit() {
        implicit = null;
    }

    /** Returns the transaction that the running statement would write in, if it has started. */
    @Nullable
    Transaction writing() {
        return open != null ? open : implicit;
    }

    boolean hasImplicitTransaction() {
        return implicit != null || reader != null;
    }

    private Transaction beginNew() {
        requireNotFailed();
        openIsolation = isolation();
        Transaction transaction = database.begin(
                switch (openIsolation) {
                    case READ_UNCOMMITTED, READ_COMMITTED -> READ_COMMITTED;
                    case REPEATABLE_READ -> REPEATABLE_READ;
                    case SERIALIZABLE -> SERIALIZABLE;
                },
                readOnly(),
                rowEvaluator);
        attach(transaction, durability());
        clearNextModes();
        return transaction;
    }

    private Transaction attach(Transaction transaction, Durability durability) {
        locks.attach(transaction);
        transaction.setActivity(activity);
        attachMigration(transaction);
        transaction.setLockTimeoutNanos(lockTimeoutNanos);
        transaction.setDurability(durability);
        return transaction;
    }

    private void clearNextModes() {
        nextIsolation = null;
        nextReadOnly = null;
        nextDurability = null;
    }

    void recordStart() {
        if (startTime == null) {
            startCsn = database.confirmedVersion().csn();
            startTime = database.env().clock().now();
        }
    }

    /** Takes the start time of the transaction from its first statement, even if that statement accesses no data. */
    void beforeStatement(StatementContext context) {
        boolean autoCommits = commitsEachStatement();
        activity.beginStatement(autoCommits);
        if (startTime == null && context.isOutermost()) {
            startCsn = database.confirmedVersion().csn();
        }
        if (startTime == null && !autoCommits) {
            startTime = context.statementTime();
        }
    }

    /** Returns the value of {@code now()}, or null if each statement is its own transaction. */
    @Nullable
    Instant startTime() {
        Transaction transaction = migration == null ? null : writing();
        Instant later = transaction == null ? null : transaction.migrationTime();
        return later != null ? later : startTime;
    }

    long startCsn() {
        return startCsn;
    }

    @Nullable
    String currentId() {
        Transaction transaction = writing();
        return transaction == null ? null : transaction.discloseId().toString();
    }

    /** Exports the read snapshot. That of an auto-commit statement cannot be imported, because it ends at once. */
    String exportSnapshot() {
        if (!savepoints.isEmpty()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, "cannot export a snapshot from a subtransaction");
        }
        return commitsEachStatement() ? "0-0-0" : current().exportSnapshot();
    }

    void importSnapshot(String id) {
        requireNotStarted("the transaction snapshot");
        if (!usesSnapshot() || commitsEachStatement()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "a snapshot-importing transaction must have isolation level SERIALIZABLE or REPEATABLE READ");
        }
        current().importSnapshot(id);
    }

    String requireId() {
        String id = currentId();
        if (id == null) {
            Transaction empty = beginNew();
            id = empty.discloseId().toString();
            empty.commit();
        }
        return id;
    }

    // Savepoints

    /** Discards all but the oldest {@code count} savepoints. */
    private void keepSavepoints(int count) {
        if (count < savepoints.size()) {
            long before = savepointBytes();
            savepoints.subList(count, savepoints.size()).clear();
            retained.resize(before, savepointBytes());
        }
    }

    private long savepointBytes() {
        return savepoints.isEmpty() ? 0 : savepoints.get(savepoints.size() - 1).totalBytes();
    }

    private void requireBlock() {
        if (autoCommit && block == Block.NONE) {
            throw new TarnException(
                            ErrorCode.NO_ACTIVE_TRANSACTION, "savepoints can only be used in transaction blocks")
                    .withHint("Use BEGIN or disable auto-commit.");
        }
    }

    TransactionSavepoint setSavepoint(@Nullable String name, SessionSettings.Snapshot settings, long lastPortalNumber) {
        if (name != null || unit != CommitUnit.SCRIPT) { // The driver uses unnamed savepoints within a batch.
            requireBlock();
        }
        Savepoint undoPoint = current().savepoint();
        long totalBytes = BYTES_PER_SAVEPOINT + (name == null ? 0 : 2L * name.length());
        if (!savepoints.isEmpty()) {
            TransactionSavepoint previous = savepoints.get(savepoints.size() - 1);
            totalBytes += previous.totalBytes() + previous.target().bytesNotIn(undoPoint);
            if (!previous.settings().equals(settings)) {
                totalBytes += previous.settings().sizeBytes();
            }
        }
        if (totalBytes > MAX_SAVEPOINT_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "savepoints of this transaction use too much memory")
                    .withHint("Release some with RELEASE SAVEPOINT.");
        }
        TransactionSavepoint savepoint = new TransactionSavepoint(
                ++lastSavepointId,
                name,
                new AtomicReference<>(undoPoint),
                locks.transactionLockCount(),
                settings,
                lastPortalNumber,
                becameReadOnly(),
                totalBytes);

        retained.resize(savepointBytes(), totalBytes);
        savepoints.add(savepoint);
        return savepoint;
    }

    /** Finds the newest savepoint with a name, or fails with {@code INVALID_SAVEPOINT}. */
    TransactionSavepoint savepoint(String name) {
        requireBlock();
        for (int i = savepoints.size() - 1; i >= 0; i--) {
            TransactionSavepoint savepoint = savepoints.get(i);
            if (name.equals(savepoint.name())) {
                return savepoint;
            }
        }
        throw undefinedSavepoint(name);
    }

    void rollbackTo(SessionSavepoint savepoint) {
        int index = indexOf(savepoint);
        undoTo(savepoints.get(index));
        restoreAccessMode(savepoints.get(index).becameReadOnly());
        keepSavepoints(index + 1);
        moveTo(hasFailed() ? Block.OPEN : block, null);
    }

    private void undoTo(TransactionSavepoint savepoint) {
        current().rollbackTo(savepoint.target());
        locks.releaseTransactionLocksAfter(savepoint.lockCount());
        if (migration != null) {
            migration.afterRollback(savepoint.id());
        }
    }

    /** Sets a savepoint again in a replay, and returns the action that rolls back to it. */
    Runnable repeatSavepoint(int id) {
        Savepoint undoPoint = current().savepoint();
        int lockCount = locks.transactionLockCount();
        savepoints.stream()
                .filter(kept -> kept.id() == id)
                .forEach(kept -> kept.undoPoint().set(undoPoint));
        return () -> {
            current().rollbackTo(undoPoint);
            locks.releaseTransactionLocksAfter(lockCount);
        };
    }

    /** Changes a reservation of the session's memory, or returns false if that exceeds the limit. */
    boolean tryResize(long fromBytes, long toBytes) {
        try {
            retained.resize(fromBytes, toBytes);
            return true;
        } catch (TarnException e) {
            return false;
        }
    }

    void release(SessionSavepoint savepoint) {
        int index = indexOf(savepoint);
        restoreAccessMode(savepoints.get(index).becameReadOnly());
        keepSavepoints(index);
    }

    private int indexOf(SessionSavepoint savepoint) {
        for (int i = savepoints.size() - 1; i >= 0; i--) {
            if (savepoints.get(i) == savepoint) {
                return i;
            }
        }
        String name = savepoint.name();
        throw undefinedSavepoint(name == null ? Integer.toString(savepoint.id()) : name);
    }

    private static TarnException undefinedSavepoint(String name) {
        return new TarnException(ErrorCode.INVALID_SAVEPOINT, "savepoint \"" + name + "\" does not exist");
    }

    /** A savepoint. {@code totalBytes} estimates its size together with all earlier ones. */
    record TransactionSavepoint(
            int id,
            @Nullable String name,
            AtomicReference<Savepoint> undoPoint,
            int lockCount,
            SessionSettings.Snapshot settings,
            long lastPortalNumber,
            boolean becameReadOnly,
            long totalBytes)
            implements SessionSavepoint {
        Savepoint target() {
            return Objects.requireNonNull(undoPoint.get());
        }
    }
}
