package org.tarndb.planner.session;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.command.ddl.TableCommands;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.settings.TransactionModes;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.view.ReadView;

/**
 * The start and the end of a session's transactions, which API calls and SQL statements share. Not thread-safe.
 *
 * <p>The state is a {@link Block} and a {@link CommitUnit}, which {@code docs/internals/sessions.md} draws. In every
 * state, the first statement that needs a {@link Transaction} starts it. An error of SQLSTATE class 40 ends it. Outside
 * a block, the next statement then starts a new one (ISO/IEC 9075-2, subclause 4.41.3).
 */
final class SessionTransaction implements TransactionModes.State {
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

    private final Database database;
    private final Supplier<RowEvaluator> rowEvaluator;
    private final Consumer<Cancellation> deferredWork;
    private final Runnable onRollback;
    private final SessionLocks locks;
    private final SessionActivity activity;
    private final TransactionModes modes;
    private final Savepoints savepoints;
    private final SessionReadViews views;
    private final RelationLocks relationLocks;
    private final MigrationRecorder recorder;
    /** Null until the session uses {@code online_ddl}. */
    private @Nullable SessionMigration migration;
    /** The ON COMMIT actions of temporary tables, by table ID. */
    private final Map<Long, OnCommit> onCommit = new LinkedHashMap<>();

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

    private @Nullable Instant startTime;

    /** That time, if a statement has read it outside the log of a migration. */
    private @Nullable Instant unloggedTime;
    /** A CSN that was confirmed before that time. */
    private long startCsn;

    /** The job for which the session exists, or null. */
    private @Nullable StatementJob job;

    private boolean autoCommit = true;
    private long commitCount;

    private long rowsRead;
    private long effectCount;

    /**
     * Creates the state.
     *
     * @param deferredWork fires the deferred triggers and completes the cursors WITH HOLD before a commit
     * @param onRollback runs when a transaction has ended without the request of a client
     */
    SessionTransaction(
            Database database,
            int processId,
            RetainedMemory.Account retained,
            Supplier<RowEvaluator> rowEvaluator,
            Consumer<Cancellation> deferredWork,
            Runnable onRollback,
            BiConsumer<ErrorCode, String> warnings) {
        this.deferredWork = deferredWork;
        this.onRollback = onRollback;

        this.database = database;
        this.rowEvaluator = rowEvaluator;
        this.locks = database.newSessionLocks(processId);
        this.activity = new SessionActivity(database.activity());
        this.modes = new TransactionModes(this, warnings);
        this.recorder = new MigrationRecorder(database);
        this.savepoints = new Savepoints(this, retained);
        this.views = new SessionReadViews(database, this, modes);
        this.relationLocks = new RelationLocks(database, this, modes, locks);
    }

    Database database() {
        return database;
    }

    TransactionModes modes() {
        return modes;
    }

    Savepoints savepoints() {
        return savepoints;
    }

    SessionReadViews views() {
        return views;
    }

    RelationLocks relationLocks() {
        return relationLocks;
    }

    MigrationRecorder recorder() {
        return recorder;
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

    /** Ends the commit unit, and rolls back unless the client controls the transaction. */
    void rollBackUnit() {
        if (endUnit()) {
            rollback();
            onRollback.run();
        }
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
        modes.setModes(isolation, readOnly);
        moveTo(Block.OPEN, null);
        recordStart();
    }

    /**
     * Aborts the block, as PostgreSQL does after any error. Rolls back to the newest savepoint, or entirely if there is
     * none, which releases the locks.
     */
    void failBlock(TarnException error) {
        recorder.onError(error);
        moveTo(Block.FAILED, hasFailed() ? blockFailure : error);
        if (savepoints.isEmpty()) {
            end(detach());
        } else {
            savepoints.undoNewest();
        }
    }

    /** Lets a failed block continue after a rollback to a savepoint. */
    void reviveBlock() {
        moveTo(hasFailed() ? Block.OPEN : block, null);
    }

    /** Rolls back after a failed replay. A client that controls the transaction must still end it. */
    void abort(TarnException error) {
        recorder.onError(error);
        end(detach());
        if (block != Block.NONE || (!autoCommit && !error.code().isTransactionRollback())) {
            moveTo(Block.FAILED, error);
        } else {
            onRollback.run();
        }
    }

    /** Updates the state if an error has ended the transaction. Must be called after every failed statement. */
    void afterError(TarnException error) {
        recorder.onError(error);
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
            onRollback.run();
        }
    }

    /** Commits and leaves the block. Fails with {@code TRANSACTION_ABORTED} if the block was already aborted. */
    void commit(Cancellation cancellation) {
        savepoints.restoreOuterAccessMode(); // Deferred triggers run outside the savepoints.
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
            if (e instanceof TarnException error) {
                recorder.onError(error);
            }
            rollback();
            throw e;
        } finally {
            unit = before;
        }
    }

    /** Commits a transaction. After a failure, the caller must roll back. */
    void commit(Transaction transaction, Cancellation cancellation) {
        try {
            beforeCommit(transaction, cancellation);
            transaction.commitCancellable(cancellation);
        } catch (TarnException e) {
            recorder.onError(e);
            throw e;
        }
        if (transaction.isRecorded()) {
            recorder.onCommit();
        }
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
        transaction.migrations().cutOver(cancellation);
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
        recorder.onEnd();
    }

    private @Nullable Transaction detach() {
        savepoints.keep(0); // First, because it can fail if the heap is exhausted.
        Transaction transaction = open;
        open = null;
        startTime = null;
        unloggedTime = null;
        relationLocks.onTransactionEnd();
        if (migration != null) {
            migration.onEnd();
        }
        return transaction;
    }

    private void endBlock() {
        moveTo(Block.NONE, null);
        modes.clearNextModes();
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

    @Override
    public boolean hasBegun() {
        return block != Block.NONE;
    }

    boolean isInScript() {
        return unit == CommitUnit.SCRIPT;
    }

    @Override
    public boolean autoCommit() {
        return autoCommit;
    }

    /** Returns whether the next statement would run in its own transaction. */
    @Override
    public boolean commitsEachStatement() {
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
    @Override
    public boolean isInBlock() {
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

    /** Rejects any statement in a failed block, unless it can end the block. */
    void requireRunnable(@Nullable Statement statement) {
        if (hasFailed() && statement != null && !(statement instanceof Commit) && !(statement instanceof Rollback)) {
            requireNotFailed();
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

    SessionLocks locks() {
        return locks;
    }

    // Reads and effects of statements

    SessionActivity activity() {
        return activity;
    }

    void setOnCommit(long tableId, OnCommit action) {
        onCommit.put(tableId, action);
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
            transaction.state().onSideEffect(onlyGaps);
        }
    }

    /** Returns the transaction that a statement's reads belong to, or null if no DDL can follow them in it. */
    @Nullable
    Transaction readingTransaction() {
        return writing() != null ? writing() : reader;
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
            transaction.migrations().setSession(migration);
            transaction.state().setWriteListener(migration.rules()::onWrite);
        }
    }

    @Nullable
    Transaction implicit() {
        return implicit;
    }

    @Override
    public @Nullable Transaction open() {
        return open;
    }

    boolean isMigration() {
        return open != null && open.migrations().isMigration();
    }

    /** Returns the open transaction if it is a migration or has changed the schema otherwise, and else null. */
    @Nullable
    Transaction transactionWithDdl() {
        return open != null
                        && (open.migrations().hasChangedSchema()
                                || open.migrations().isMigration())
                ? open
                : null;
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

    // Transactions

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
            if (modes.usesSnapshot()) {
                views.awaitCurrent(Cancellation.never()); // Even a statement that reads no table can take the snapshot.
            }
            transaction = beginNew();
            transaction.register();
            open = transaction;
            recorder.attach(transaction);
            recordStart();
        }
        return transaction;
    }

    /**
     * Starts the transaction of an auto-commit statement. The caller must end it and call {@link #endImplicit}.
     *
     * @param failed the previous attempt, whose modes are kept, or null
     */
    Transaction beginImplicit(@Nullable Transaction failed) {
        if (failed == null) {
            implicit = beginNew();
        } else {
            implicit = attach(database.begin(failed.isolation(), failed.isReadOnly(), rowEvaluator.get()));
            implicit.setDurability(failed.durability());
        }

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
        return attach(modes.begin(database, rowEvaluator.get()));
    }

    private Transaction attach(Transaction transaction) {
        locks.attach(transaction);
        transaction.state().setActivity(activity);
        attachMigration(transaction);
        transaction.state().owner().setLockTimeoutNanos(modes.lockTimeoutNanos());
        transaction.state().setMaxWorkers(modes.maxWorkers());
        return transaction;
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
        Instant later = transaction == null ? null : transaction.migrations().migrationTime();
        return later != null ? later : startTime;
    }

    /** Reports a read of a time, which may be that of an earlier transaction, outside the log of a migration. */
    void onUnloggedRead(Instant time) {
        unloggedTime = time.equals(startTime()) ? time : unloggedTime;
    }

    @Nullable
    Instant takeUnloggedTime() {
        Instant time = unloggedTime;
        unloggedTime = null;
        return time;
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
        modes.requireNotStarted("the transaction snapshot");
        if (!modes.usesSnapshot() || commitsEachStatement()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "a snapshot-importing transaction must have isolation level SERIALIZABLE or REPEATABLE READ");
        }
        current().importSnapshot(id);
    }

    /** Commits a transaction without changes, and returns its numeric ID. */
    long commitEmpty() {
        Transaction empty = beginNew();
        try {
            long xid = empty.discloseXid();
            empty.commit();
            return xid;
        } finally {
            empty.rollback();
        }
    }
}
