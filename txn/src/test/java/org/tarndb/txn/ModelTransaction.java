package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.ModelVersions.ABSENT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.view.ReadView;

/**
 * A real transaction in a {@link ModelRun}, paired with its expected write set and the original value of each row that
 * it changed.
 */
final class ModelTransaction {
    /** The rows that a query returned and the CSN of the version it read. */
    private record QueryResult(long csn, Map<Long, Object> rows) {}

    /** One row written by a statement. */
    private record Write(long a, Object b, Object before, boolean lockOnly) {
        Write(long a, Object b, Object before) {
            this(a, b, before, false);
        }
    }

    /** The body of a statement, which runs again if the statement restarts. */
    @FunctionalInterface
    interface Body {
        void run(Recorder writes);
    }

    private final TestDatabase db;
    private final ModelVersions model;
    private final Actor actor;
    final Transaction transaction;
    private final Map<Long, Object> snapshot;
    private Map<Long, Object> changes = new TreeMap<>();
    private Map<Long, Object> before = new HashMap<>();
    private @Nullable Savepoint savepoint;
    private Map<Long, Object> changesAtSavepoint = Map.of();
    private Map<Long, Object> beforeAtSavepoint = Map.of();

    private Cancellation cancellation = new Cancellation();
    private @Nullable Call<?> statement;
    private @Nullable Call<QueryResult> query;
    private List<Write> writes = List.of();
    private Set<Long> reads = Set.of();
    private @Nullable Call<?> commit;

    /** The tip at the time of a commit that has prepared nothing, and is waiting to report a conflict. */
    private @Nullable Map<Long, Object> conflictingTip;

    private long csn = -1;
    private boolean hasDdl;
    private boolean hasRun;
    private boolean finished;
    private boolean cascadeSeen;
    /** The keys read, which {@code SERIALIZABLE} must validate at prepare time. */
    private final Set<Long> readKeys = new HashSet<>();

    private boolean queried;
    private boolean syncOnCommit;

    private boolean lockTimeoutElapsed;
    private boolean canceled;

    ModelTransaction(TestDatabase db, ModelVersions model, Actor actor, IsolationLevel isolation) {
        this.db = db;
        this.model = model;
        this.actor = actor;
        this.transaction = db.database.begin(isolation, false);
        transaction.view(); // Takes the read snapshot.
        this.snapshot = model.confirmed();
    }

    void setDurability(Durability durability, SyncPolicy policy) {
        transaction.setDurability(durability);
        syncOnCommit = (durability == Durability.DEFAULT ? policy.durability() : durability) == Durability.SYNC;
    }

    /** Returns whether the commit succeeded with a guarantee to survive a power failure. */
    boolean isDurable() {
        return syncOnCommit && Boolean.TRUE.equals(commitSucceeded());
    }

    boolean isFinished() {
        return finished;
    }

    boolean isIdle() {
        return !finished && statement == null && query == null && commit == null;
    }

    /** Returns whether a statement or query is blocked. */
    boolean isWaiting() {
        return statement != null || query != null;
    }

    /** Returns whether the transaction has dropped the index. */
    boolean hasDdl() {
        return hasDdl;
    }

    long csn() {
        return csn;
    }

    void onCascadingRollback() {
        cascadeSeen = true;
    }

    /** Records that the lock timeout has elapsed, so a blocked statement may fail. */
    void onLockTimeoutElapsed() {
        lockTimeoutElapsed |= isWaiting();
    }

    void cancel() {
        canceled = true;
        cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "scheduled event"));
    }

    private Cancellation begin() {
        cancellation = new Cancellation();
        canceled = false;
        lockTimeoutElapsed = false;
        return cancellation;
    }

    /** Checks that the transaction sees its read snapshot with its own changes applied. */
    void checkView() {
        if (!isIdle()
                || transaction.isolation() == IsolationLevel.SERIALIZABLE // A scan would extend its read set.
                || !transaction.isActive()
                || transaction.state().abortSignal().isCancelled()) {
            return;
        }
        ReadView view = transaction.view();
        Map<Long, Object> base = base(view);
        Map<Long, Object> seen = rows(view);
        assertEquals(ModelVersions.apply(base, changes), seen, actor + " sees its snapshot and its own changes");
        BuildFixture.checkIndexScans(view);
    }

    private static Map<Long, Object> rows(ReadView view) {
        Map<Long, Object> rows = new TreeMap<>();
        TableDef table = view.catalog().table(TestDatabase.T);
        assertTrue(table != null);
        BuildFixture.scan(view.table(table), null).forEach(row -> rows.put((Long) row.get(0), row.get(1)));
        assertEquals(rows.size(), view.table(table).count());
        return rows;
    }

    /** Starts a full scan, which waits for any prepared commit that the transaction depends on. */
    void query() {
        Cancellation token = begin();
        query = actor.call(() -> {
            ReadView view = transaction.queryView(token);
            return new QueryResult(view.csn(), rows(view));
        });
    }

    /** Checks that the query returned only confirmed rows and the transaction's own changes. */
    private void checkQueryResult(QueryResult seen) {
        assertTrue(
                seen.csn <= db.database.confirmedVersion().csn(),
                () -> actor + " returned rows of unconfirmed version " + seen.csn);
        Map<Long, Object> base =
                transaction.isolation() == IsolationLevel.READ_COMMITTED ? model.confirmedAt(seen.csn) : snapshot;
        assertEquals(
                ModelVersions.apply(base, changes),
                seen.rows,
                actor + " must return confirmed rows and its own changes");
        requireUntouched(base);
        queried = true;
    }

    /**
     * Returns the rows beneath the write set. Under {@code READ COMMITTED} they can come from a prepared version, which
     * must still have the original value of every row that this transaction changed.
     */
    private Map<Long, Object> base(ReadView view) {
        if (transaction.isolation() != IsolationLevel.READ_COMMITTED) {
            return snapshot;
        }
        Map<Long, Object> base = model.at(view.csn());
        requireUntouched(base);
        if (!hasRun) {
            assertEquals(model.confirmed(), base, () -> actor + " must initially see the confirmed rows");
        }
        return base;
    }

    private void requireUntouched(Map<Long, Object> base) {
        before.forEach((a, original) -> assertEquals(
                original,
                base.getOrDefault(a, ABSENT),
                () -> actor + " sees row " + a + " as it was before its change"));
    }

    /** A statement wrapper that records the reads and writes of one attempt. */
    final class Recorder {
        private final List<Write> list = new ArrayList<>();
        private final Set<Long> keys = new HashSet<>();
        private final StatementScope scope;
        private final TableDef table = db.table();

        Recorder(StatementScope scope) {
            this.scope = scope;
        }

        void insert(long a, Object b) {
            list.add(new Write(a, b, ABSENT));
            scope.rows().insert(table, db.row(a, b instanceof Long number ? number : null));
        }

        @Nullable
        Object read(long a) {
            byte[] row = get(a);
            return row == null ? null : value(row);
        }

        private byte @Nullable [] get(long a) {
            keys.add(a);
            return scope.view().table(table).get(db.key(a));
        }

        void lock(long a, LockMode mode) {
            byte[] row = get(a);
            if (row != null) {
                list.add(new Write(a, value(row), value(row), true));
                if (scope.rows()
                                .lockRow(table, db.key(a), row, mode, LockWait.DEFAULT)
                                .row()
                        != row) {
                    throw StatementRestart.INSTANCE; // The model has no condition to recheck.
                }
            }
        }

        private Object value(byte[] row) {
            Object b = table.layout().get(row, 1);
            return b == null ? ModelVersions.NULL : b;
        }

        void update(long a, Object b) {
            byte[] old = get(a);
            if (old != null) {
                list.add(new Write(a, b, value(old)));
                TestRows.update(
                        scope.rows(), table, db.key(a), old, db.row(a, b instanceof Long number ? number : null));
            }
        }

        void move(long a, long to) {
            byte[] old = get(a);
            if (old != null && a != to) {
                Object b = value(old);
                list.add(new Write(a, ABSENT, b));
                list.add(new Write(to, b, ABSENT));
                TestRows.update(
                        scope.rows(), table, db.key(a), old, db.row(to, b instanceof Long number ? number : null));
            }
        }

        void delete(long a) {
            byte[] old = get(a);
            if (old != null) {
                list.add(new Write(a, ABSENT, value(old)));
                TestRows.delete(scope.rows(), table, db.key(a), old);
            }
        }

        void dropIndex() {
            Drops.index(scope.schema(), BuildFixture.INDEX);
            hasDdl = true;
        }

        void fail() {
            throw new TarnException(ErrorCode.CHECK_VIOLATION, "injected statement failure");
        }
    }

    void execute(String description, Body body) {
        boolean ddlBefore = hasDdl;
        hasRun = true;
        Cancellation token = begin();
        statement = actor.call(() -> {
            transaction.execute(description, token, scope -> {
                hasDdl = ddlBefore;
                Recorder recorder = new Recorder(scope);
                writes = recorder.list;
                reads = recorder.keys;
                body.run(recorder);
                return 0;
            });
        });
    }

    void setSavepoint() {
        savepoint = transaction.savepoint();
        changesAtSavepoint = new TreeMap<>(changes);
        beforeAtSavepoint = new HashMap<>(before);
    }

    void rollbackToSavepoint() {
        Savepoint point = savepoint;
        if (point != null && !hasDdl) {
            transaction.rollbackTo(point);
            changes = new TreeMap<>(changesAtSavepoint);
            before = new HashMap<>(beforeAtSavepoint);
        }
    }

    void rollback() {
        actor.call(transaction::rollback).result();
        finished = true;
    }

    void commit() {
        boolean hasChanges = !changes.isEmpty() || hasDdl;
        Map<Long, Object> tip = model.tip();
        long tipCsn = db.database.pipeline().tip().csn();
        Call<?> call = actor.call(transaction::commit);
        commit = call;
        Throwable failure = call.isDone() ? call.failure() : null;
        if (failure instanceof TarnException e && e.code() != ErrorCode.COMMIT_ROLLED_BACK) {
            checkCommitError(e, tip);
            finished = true;
        } else if (hasChanges && !call.isDone() && db.database.pipeline().tip().csn() == tipCsn) {
            conflictingTip = tip;
        } else if (hasChanges) {
            csn = db.database.pipeline().tip().csn();
            before.forEach((a, original) ->
                    assertEquals(original, tip.getOrDefault(a, ABSENT), "lost update of row " + a + " by " + actor));
            checkSerial(tip);
            model.prepare(csn, changes);
        }
    }

    /** Checks that the rows a {@code SERIALIZABLE} transaction read are unchanged at its commit point. */
    private void checkSerial(Map<Long, Object> tip) {
        if (transaction.isolation() == IsolationLevel.SERIALIZABLE) {
            assertTrue(
                    !queried || tip.equals(snapshot),
                    () -> actor + " committed despite a change to the scanned rows " + snapshot);
            readKeys.forEach(a -> assertEquals(
                    snapshot.getOrDefault(a, ABSENT),
                    tip.getOrDefault(a, ABSENT),
                    () -> actor + " committed despite a stale read of row " + a));
        }
    }

    private void checkCommitError(TarnException e, Map<Long, Object> tip) {
        switch (e.code()) {
            case SERIALIZATION_FAILURE ->
                assertTrue(
                        transaction.isolation() == IsolationLevel.SERIALIZABLE && tip != snapshot,
                        () -> "nothing has changed since " + snapshot + ", but: " + e);
            case UNIQUE_VIOLATION ->
                assertTrue(
                        ModelVersions.hasDuplicate(ModelVersions.apply(tip, changes)),
                        () -> "unique violation without a duplicate: " + e);
            case DEPENDENCY_ROLLED_BACK -> assertTrue(cascadeSeen, () -> "nothing was rolled back, but: " + e);
            case DATABASE_READ_ONLY, DATABASE_CLOSED, OUTCOME_UNKNOWN -> {}
            default -> throw new AssertionError(actor + " failed to commit", e);
        }
    }

    /** Checks the results of finished calls and applies them to the model. */
    void poll() {
        Call<?> running = statement;
        if (running != null && running.isDone()) {
            statement = null;
            Throwable failure = running.failure();
            if (failure == null) {
                writes.forEach(write -> before.putIfAbsent(write.a, write.before));
                writes.stream().filter(write -> !write.lockOnly).forEach(write -> changes.put(write.a, write.b));
                readKeys.addAll(reads);
            } else {
                checkStatementError(failure);
            }
            finished = !transaction.isActive();
        }
        Call<QueryResult> querying = query;
        if (querying != null && querying.isDone()) {
            query = null;
            Throwable failure = querying.failure();
            if (failure == null) {
                checkQueryResult(querying.result());
            } else {
                checkStatementError(failure);
            }
            finished = !transaction.isActive();
        }
        Call<?> committing = commit;
        if (committing != null && committing.isDone()) {
            committing.failure();
            finished = true;
            if (conflictingTip != null) {
                assertEquals(ErrorCode.SERIALIZATION_FAILURE, commitError());
                checkCommitError(committing.failure(TarnException.class), conflictingTip);
            }
        }
    }

    private void checkStatementError(Throwable failure) {
        if (!(failure instanceof TarnException e)) {
            throw new AssertionError(actor + " failed", failure);
        }
        switch (e.code()) {
            case CHECK_VIOLATION, DEADLOCK_DETECTED, DATABASE_READ_ONLY, DATABASE_CLOSED -> {}
            case UNDEFINED_OBJECT, OBJECT_NOT_IN_STATE -> {}
            case LOCK_TIMEOUT -> assertTrue(lockTimeoutElapsed, () -> "no time has passed, but: " + e);
            case QUERY_CANCELED -> assertTrue(canceled, () -> "unexpected cancellation: " + e);
            case UNIQUE_VIOLATION ->
                assertTrue(mayBeDuplicate(), () -> actor + " was rejected without a duplicate: " + e);
            case SERIALIZATION_FAILURE ->
                assertTrue(transaction.isolation() != IsolationLevel.READ_COMMITTED, () -> actor + ": " + e);
            case DEPENDENCY_ROLLED_BACK -> assertTrue(cascadeSeen, () -> "nothing was rolled back, but: " + e);
            default -> throw new AssertionError(actor + " failed", e);
        }
    }

    private boolean mayBeDuplicate() {
        Map<Long, Object> attempted = new TreeMap<>(changes);
        boolean duplicate = false;
        for (Write write : writes) {
            duplicate |= write.before == ABSENT && attempted.getOrDefault(write.a, ABSENT) != ABSENT;
            attempted.put(write.a, write.b);
        }
        for (Map<Long, Object> rows : List.of(model.tip(), model.confirmed())) {
            Map<Long, Object> visible = ModelVersions.apply(rows, changes);
            Map<Long, Object> result = ModelVersions.apply(rows, attempted);
            for (Write write : writes) {
                duplicate |= write.before == ABSENT && visible.containsKey(write.a);
                duplicate |= write.b != ABSENT && ModelVersions.holdsKey(result, write.a, write.b);
            }
        }
        return duplicate;
    }

    /** Returns true if the prepared commit succeeded, false if it failed, and null if there is no result yet. */
    @Nullable
    Boolean commitSucceeded() {
        Call<?> committing = commit;
        return committing == null || csn < 0 || !committing.isDone() ? null : committing.failure() == null;
    }

    @Nullable
    ErrorCode commitError() {
        Call<?> committing = commit;
        return committing != null && committing.isDone() && committing.failure() instanceof TarnException e
                ? e.code()
                : null;
    }

    @Override
    public String toString() {
        return actor + "(" + (finished ? "ended" : isWaiting() ? "waiting" : commit != null ? "committing" : "idle")
                + " " + changes + ")";
    }
}
