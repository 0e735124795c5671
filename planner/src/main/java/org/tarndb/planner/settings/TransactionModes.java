package org.tarndb.planner.settings;

import static org.tarndb.txn.isolation.IsolationLevel.READ_COMMITTED;
import static org.tarndb.txn.isolation.IsolationLevel.REPEATABLE_READ;
import static org.tarndb.txn.isolation.IsolationLevel.SERIALIZABLE;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.Database;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.statement.RowEvaluator;

/** The modes of a session's transactions: the defaults, and those of the open or next one. Not thread-safe. */
public final class TransactionModes {
    /** The state of the transaction to which the modes apply. */
    public interface State {
        /** Returns the transaction that several statements share, or null. */
        @Nullable
        Transaction open();

        boolean autoCommit();

        /** Returns whether BEGIN has opened a block. */
        boolean hasBegun();

        boolean isInBlock();

        boolean commitsEachStatement();
    }

    private final State state;
    private final BiConsumer<ErrorCode, String> warnings;
    private ReadConsistency consistency = ReadConsistency.LINEARIZABLE;
    private long lockTimeoutNanos;
    private int maxWorkers = Workers.ALL;
    private IsolationLevel sessionIsolation = IsolationLevel.READ_COMMITTED;
    private boolean sessionReadOnly;
    private Durability sessionDurability = Durability.DEFAULT;
    private @Nullable IsolationLevel nextIsolation;
    private @Nullable Boolean nextReadOnly;
    private @Nullable Durability nextDurability;

    /** The level that was requested for the open transaction, which runs READ UNCOMMITTED as READ COMMITTED. */
    private IsolationLevel openIsolation = IsolationLevel.READ_COMMITTED;

    /** Whether the application, rather than a statement, made the session read-only. */
    private boolean readOnlyConnection;

    public TransactionModes(State state, BiConsumer<ErrorCode, String> warnings) {
        this.state = state;
        this.warnings = warnings;
    }

    public boolean autoCommit() {
        return state.autoCommit();
    }

    /** Starts a transaction with the modes of the next one. */
    public Transaction begin(Database database, RowEvaluator rowEvaluator) {
        openIsolation = isolation();
        Transaction transaction = database.begin(
                switch (openIsolation) {
                    case READ_UNCOMMITTED, READ_COMMITTED -> READ_COMMITTED;
                    case REPEATABLE_READ -> REPEATABLE_READ;
                    case SERIALIZABLE -> SERIALIZABLE;
                },
                readOnly(),
                rowEvaluator);
        transaction.setDurability(durability());
        clearNextModes();
        return transaction;
    }

    public int maxWorkers() {
        return maxWorkers;
    }

    /** Sets the limit on the workers of one operation, for this and later transactions. */
    void setMaxWorkers(int limit) {
        Transaction open = state.open();
        maxWorkers = limit;
        if (open != null) {
            open.state().setMaxWorkers(limit);
        }
    }

    public LockWait lockWait() {
        return lockTimeoutNanos == 0 ? LockWait.DEFAULT : LockWait.atMost(lockTimeoutNanos);
    }

    public long lockTimeoutNanos() {
        return lockTimeoutNanos;
    }

    /**
     * Sets the lock timeout of this and later transactions. Zero selects the database's timeout, and
     * {@link Waits#NO_DEADLINE} disables it.
     */
    public void setLockTimeoutNanos(long nanos) {
        Transaction open = state.open();
        lockTimeoutNanos = nanos;
        if (open != null) {
            open.state().owner().setLockTimeoutNanos(nanos);
        }
    }

    public ReadConsistency consistency() {
        return consistency;
    }

    public void setConsistency(ReadConsistency consistency) {
        this.consistency = consistency;
    }

    public IsolationLevel sessionIsolation() {
        return sessionIsolation;
    }

    public boolean sessionReadOnly() {
        return sessionReadOnly;
    }

    public IsolationLevel isolation() {
        return state.open() != null ? openIsolation : nextIsolation != null ? nextIsolation : sessionIsolation;
    }

    /** Returns whether all statements of the transaction share one read snapshot. */
    public boolean usesSnapshot() {
        IsolationLevel level = isolation();
        return level == IsolationLevel.REPEATABLE_READ || level == IsolationLevel.SERIALIZABLE;
    }

    public boolean readOnly() {
        Transaction open = state.open();
        return open != null ? open.isReadOnlyNow() : nextReadOnly != null ? nextReadOnly : sessionReadOnly;
    }

    /** Returns the durability mode of the open transaction, or else of the next one. */
    public Durability durability() {
        Transaction open = state.open();
        return open != null ? open.durability() : nextDurability != null ? nextDurability : sessionDurability;
    }

    public void setSessionDurability(Durability durability) {
        requireNotStarted("transaction durability");
        sessionDurability = durability;
    }

    public void setNextDurability(Durability durability) {
        requireNotStarted("transaction durability");
        nextDurability = durability;
    }

    public void setSessionIsolation(IsolationLevel isolation) {
        if (state.hasBegun()) {
            nextIsolation = isolation(); // The block keeps its level, even before its first statement.
        }
        sessionIsolation = isolation;
    }

    public void setSessionReadOnly(boolean readOnly) {
        if (state.hasBegun()) {
            nextReadOnly = readOnly();
        }
        sessionReadOnly = readOnly;
    }

    /** Returns whether the open transaction was made read-only after its start. The end of a savepoint restores the value. */
    public boolean becameReadOnly() {
        Transaction open = state.open();
        return open != null && open.state().becameReadOnly();
    }

    public void restoreAccessMode(boolean becameReadOnly) {
        Transaction open = state.open();
        if (open != null) {
            open.state().setBecameReadOnly(becameReadOnly);
        }
    }

    /**
     * Sets modes for the open or next transaction only. A null argument leaves that mode unchanged. The only possible
     * change after the first query is to become read-only.
     */
    public void setModes(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
        Transaction open = state.open();
        if ((isolation != null && isolation != isolation()) || (Boolean.FALSE.equals(readOnly) && readOnly())) {
            requireNotStarted("transaction modes");
        }
        if (open != null) {
            open.state().setBecameReadOnly(open.state().becameReadOnly() || Boolean.TRUE.equals(readOnly));
            return;
        }
        if (isolation != null) {
            nextIsolation = isolation;
        }
        if (readOnly != null) {
            nextReadOnly = readOnly;
        }
    }

    public void requireNotStarted(String setting) {
        if (state.open() != null) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, setting + " must be set before any query")
                    .withHint("Commit or roll back the current transaction first.");
        }
    }

    public void clearNextModes() {
        nextIsolation = null;
        nextReadOnly = null;
        nextDurability = null;
    }

    /** Executes SET TRANSACTION, which has no effect outside a transaction. A null argument keeps that mode. */
    public void setTransactionModes(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly) {
        requireAccessMode(readOnly);
        if (!state.commitsEachStatement()) {
            setModes(isolation, readOnly);
        } else if (isolation != null || readOnly != null) {
            warnings.accept(ErrorCode.NO_ACTIVE_TRANSACTION, "SET TRANSACTION can only be used in transaction blocks");
        }
    }

    /** Returns whether a statement only rebuilds indexes, which a read-only transaction may do on this connection. */
    public boolean ignoresAccessMode(Statement statement) {
        return !readOnlyConnection && (statement instanceof Reindex || statement instanceof ReindexAll);
    }

    /** Sets the default access mode on behalf of a statement. Null restores the mode of the connection. */
    public void setAccessMode(@Nullable Boolean readOnly) {
        requireAccessMode(readOnly);
        setSessionReadOnly(readOnly == null ? readOnlyConnection : readOnly);
    }

    /**
     * Throws READ_ONLY_TRANSACTION if SQL requests write access on a connection that the application made read-only.
     */
    public void requireAccessMode(@Nullable Boolean readOnly) {
        if (readOnlyConnection && Boolean.FALSE.equals(readOnly)) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION,
                    "cannot set transaction read-write mode on a read-only connection");
        }
    }

    /** Throws READ_ONLY_TRANSACTION, naming the action, if the application has made the connection read-only. */
    public void requireWritableConnection(String action) {
        if (readOnlyConnection) {
            throw new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "cannot " + action + " on a read-only connection");
        }
    }

    /** Sets the access mode on behalf of the application. */
    public void setReadOnlyConnection(boolean readOnly) {
        requireNotStarted("transaction read-write mode");
        setSessionReadOnly(readOnly);
        if (state.isInBlock()) {
            setModes(null, readOnly);
        }
        readOnlyConnection = readOnly;
    }
}
