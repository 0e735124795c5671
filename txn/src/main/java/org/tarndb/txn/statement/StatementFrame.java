package org.tarndb.txn.statement;

import java.lang.ref.SoftReference;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.KeyMoves;

/**
 * A statement on its transaction's stack of running statements. It marks the state that a failure or a restart
 * restores, and holds what the statement's attempts share. Not thread-safe.
 */
public final class StatementFrame extends TransactionState.Mark {
    final @Nullable StatementFrame outer;
    final int depth;
    final long number;
    final String sql;
    final Cancellation cancellation;
    /** The changes at the start of the outermost statement, which stay on the heap until it ends. */
    final Changes retained;
    /** The number of locks at the start, or -1 for a cursor, which cannot release its locks and restart. */
    final int lockCount;
    /** Whether the statement takes the read snapshot, so that no earlier result depends on it. */
    final boolean ownsSnapshot;

    /** Whether any attempt has acquired a lock that excludes writers. */
    boolean hasExcludedWriters;

    /** The number of times that the statement has released such locks to wait for another. */
    int backoffs;

    /** The locks that exclude writers, by table ID, that any attempt has requested with the default wait policy. */
    private @Nullable SortedMap<Long, LockMode> wantedTables;

    /** The heap size of the statement's trigger events and transition tables. */
    long eventBytes;

    @Nullable
    SoftReference<KeyMoves.Node> keyMovesStart;

    @Nullable
    WorkRecorder recorder;

    @Nullable
    SortFiles files;
    /** The IDs of the tables that the statement is changing or checking. Null until it runs a nested statement. */
    @Nullable
    LongPredicate tablesInUse;

    StatementFrame(TransactionState state, long number, String sql, Cancellation cancellation, boolean isCursor) {
        super(state);
        this.outer = state.frame();
        this.depth = outer == null ? 1 : outer.depth + 1;
        this.number = number;
        this.sql = sql;
        this.cancellation = cancellation;
        this.retained = outer == null ? changes() : outer.retained;
        this.lockCount = isCursor ? -1 : state.owner().heldCount();
        this.ownsSnapshot = state.snapshot() == null;
        if (outer != null) {
            StackDepth.check(depth);
        }
    }

    /** Records that a nested statement starts, which must not alter the given tables. */
    public void suspend(LongPredicate tables) {
        tablesInUse = tables;
    }

    SortedMap<Long, LockMode> wantedTables() {
        wantedTables = wantedTables == null ? new TreeMap<>() : wantedTables;
        return wantedTables;
    }

    public boolean isOutermost() {
        return outer == null;
    }

    boolean hasRunNestedStatement() {
        return tablesInUse != null;
    }

    /** Returns whether an enclosing statement is changing or checking a table. */
    boolean isUsedByOuter(long tableId) {
        return outer != null
                && ((outer.tablesInUse != null && outer.tablesInUse.test(tableId)) || outer.isUsedByOuter(tableId));
    }
}
