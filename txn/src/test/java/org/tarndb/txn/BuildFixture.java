package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A fixture for scripting writers and an online build of index I on {@code T (B)}. It checks the invariants after every
 * event. The build thread is suspended: the test drives the build with {@link #step} and {@link #activate} until
 * {@link #runBuild} or {@link #finish} releases the thread.
 */
final class BuildFixture implements AutoCloseable {
    static final ObjectName INDEX = new ObjectName("public", "I");
    private static final int MAX_SNAPSHOTS = 16;
    private static final JobOptions ONE_ROW_STEPS = JobOptions.DEFAULT.withStepRows(1);

    /** A read snapshot and the rows that it must always return. */
    private record Snapshot(ReadView view, List<List<Object>> rows) {}

    final TestDatabase db;
    private final ManualBuild manualBuild;
    private final List<Snapshot> snapshots = new ArrayList<>();
    /** Keeps the runs of the snapshots. */
    private final Pin pin;

    private int actors;
    private @Nullable Call<Job> build;

    /** Creates the table with rows given as alternating values of the primary key A and the indexed column B. */
    BuildFixture(long... pairs) {
        this(ONE_ROW_STEPS, pairs);
    }

    BuildFixture(JobOptions options, long... pairs) {
        db = new TestDatabase(1, options);
        pin = db.database.stores().pin();
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        manualBuild = new ManualBuild(db, INDEX, options);
        if (pairs.length > 0) {
            db.load(pairs);
        }
    }

    /** A transaction that runs on its own thread. */
    final class Writer {
        final Actor actor = db.scheduler.actor("T" + ++actors);
        final Transaction transaction;
        private @Nullable Call<?> commit;
        private long csn = -1;

        private Writer(IsolationLevel isolation) {
            transaction = db.database.begin(isolation, false);
        }

        Call<?> submit(Runnable statement) {
            Call<?> call = actor.call(() -> statement.run());
            check();
            return call;
        }

        private Writer execute(Runnable statement) {
            submit(statement).result();
            return this;
        }

        Writer insert(long a, @Nullable Long b) {
            return execute(() -> db.insert(transaction, a, b));
        }

        Writer update(long a, @Nullable Long b) {
            return execute(() -> assertEquals(1, db.update(transaction, a, b)));
        }

        Writer delete(long a) {
            return execute(() -> assertEquals(1, db.delete(transaction, a)));
        }

        /** Asserts that the statement fails with {@code code}. */
        void assertFails(ErrorCode code, Runnable statement) {
            assertEquals(code, submit(statement).failure(TarnException.class).code());
        }

        void rollback() {
            execute(transaction::rollback);
        }

        /** Starts the commit and leaves it waiting for the journal. */
        Writer prepare() {
            Call<?> call = actor.call(transaction::commit);
            commit = call;
            assertTrue(call.isBlocked(), "the commit must be in the limbo: " + call.failure());
            List<Long> pending = db.journal.pendingCsns();
            csn = pending.get(pending.size() - 1);
            check();
            return this;
        }

        void assertPrepareFails(ErrorCode code) {
            Call<?> call = actor.call(transaction::commit);
            assertEquals(code, call.failure(TarnException.class).code());
            check();
        }

        /** Makes the journal durable up to this commit and asserts that the commit succeeds. */
        void confirm() {
            db.journal.acknowledge(csn);
            db.scheduler.runUntilIdle();
            commit().result();
            check();
        }

        /** Makes the journal reject the commit record and asserts that the commit rolls back. */
        void failJournalWrite() {
            db.journal.reject(csn);
            db.scheduler.runUntilIdle();
            assertRolledBack();
        }

        void assertRolledBack() {
            assertEquals(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    commit().failure(TarnException.class).code());
            check();
        }

        boolean isDecided() {
            return commit().isDone();
        }

        private Call<?> commit() {
            Call<?> call = commit;
            assertNotNull(call);
            return call;
        }
    }

    Writer writer() {
        return new Writer(IsolationLevel.READ_COMMITTED);
    }

    /** Starts the registration, and confirms it unless it is queued behind another prepared commit. */
    void start(boolean unique) {
        start(TestDatabase.indexOnB(INDEX.name(), unique));
    }

    /** Starts a build with a custom definition, which must be named {@link #INDEX}. */
    void start(IndexSpec spec) {
        Call<Job> call =
                db.scheduler.actor("CREATE INDEX").call(() -> db.database.jobs().start(db.table(), spec));
        build = call;
        if (db.journal.pendingCsns().size() == 1 && call.isBlocked()) {
            confirmAll();
        }
        check();
    }

    /** Starts the build and asserts that the writer's earlier commit is still waiting. */
    void start(IndexSpec spec, Writer prepared) {
        start(spec);
        assertFalse(prepared.isDecided());
    }

    ManualBuild.Outcome step() {
        ManualBuild.Outcome outcome = manualBuild.step();
        check();
        return outcome;
    }

    /** Runs a step and calls {@code action} once during its scan. */
    ManualBuild.Outcome stepWhile(Runnable action) {
        boolean[] isDone = {false};
        ManualBuild.Outcome outcome = manualBuild.step(() -> {
            if (!isDone[0]) {
                isDone[0] = true;
                action.run();
            }
        });
        assertTrue(isDone[0], "the step has read rows");
        check();
        return outcome;
    }

    void step(ManualBuild.Outcome expected) {
        assertEquals(expected, step());
    }

    /** Runs the given number of steps, each of which must succeed. By default a step covers one row. */
    void runSteps(int count) {
        for (int i = 0; i < count; i++) {
            step(ManualBuild.Outcome.PREPARED);
        }
    }

    ManualBuild.Outcome activate() {
        ManualBuild.Outcome outcome = manualBuild.activate();
        check();
        return outcome;
    }

    void confirmAll() {
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        check();
    }

    Job build() {
        Call<Job> call = build;
        assertNotNull(call);
        return call.result();
    }

    /** Runs the build to its end, confirming all commits. */
    void finish() {
        runBuild();
        for (int i = 0; i < 100 && !(isRegistered() && build().isEnded()); i++) {
            confirmAll();
            runBuild();
        }
        assertTrue(build().isEnded(), "the build must end: " + build().status());
        check();
    }

    private boolean isRegistered() {
        Call<Job> call = build;
        return call != null && call.isDone();
    }

    /** Releases the build thread and runs it until it blocks. */
    void runBuild() {
        db.scheduler.runUntilIdle();
        if (isRegistered()) {
            Actor thread = db.scheduler.background("tarn-job");
            thread.release();
            db.scheduler.runUntilIdle();
        }
        check();
    }

    void finishWith(JobPhase phase) {
        finish();
        assertEquals(phase, build().status().phase(), () -> build().status().toString());
    }

    /** Finishes the build and asserts that it succeeds with an index that matches the table. */
    void finishSuccessfully() {
        finishWith(JobPhase.DONE);
        Set<String> expected = new TreeSet<>();
        db.rows().forEach((a, b) -> expected.add("(" + (b.equals("NULL") ? null : b) + ", " + a + ")"));
        assertEquals(expected, db.entries(INDEX.name()), "the index must match the rows");
    }

    /** Finishes the build and asserts that it reports the duplicate {@code key} and removes the index. */
    void finishWithDuplicate(long key) {
        finishWith(JobPhase.FAILED);
        String error = build().status().error();
        assertTrue(error != null && error.contains("(B)=(" + key + ")"), "names the key: " + error);
        assertFalse(db.indexExists(INDEX.name()));
    }

    void assertRows(Object... pairs) {
        Map<Long, Object> expected = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            expected.put(
                    ((Number) pairs[i]).longValue(), pairs[i + 1] instanceof Integer b ? b.longValue() : pairs[i + 1]);
        }
        assertEquals(expected, db.rows());
    }

    /** Checks the invariants and the recent read snapshots, and adds a snapshot of the current version. */
    void check() {
        db.checkInvariants();
        ReadView now = db.database.confirmed();
        if (snapshots.isEmpty() || snapshots.get(snapshots.size() - 1).view.csn() != now.csn()) {
            snapshots.add(new Snapshot(now, rows(now)));
        }
        if (snapshots.size() > MAX_SNAPSHOTS) {
            snapshots.remove(0);
        }
        for (Snapshot snapshot : snapshots) {
            assertEquals(snapshot.rows, rows(snapshot.view), "a snapshot never changes");
            checkIndexScans(snapshot.view);
        }
    }

    /** Checks that a scan of each active index equals a sorted table scan. */
    static void checkIndexScans(ReadView view) {
        for (TableDef table : view.catalog().tables()) {
            for (IndexDef index : table.indexes()) {
                if (index.shape().isInverted()) {
                    continue; // It has no order, and CHECK TABLE compares its entries.
                }
                if (index.isActive() && index.shape().isComputed()) {
                    assertEquals(
                            computedOrder(view.table(table), index),
                            scan(view.table(table), index),
                            "scan of " + index.name());
                } else if (index.isActive()) {
                    List<List<Object>> expected = scan(view.table(table), null);
                    expected.sort(Comparator.comparing(
                                    (List<Object> row) -> row.get(1).equals("NULL"))
                            .thenComparing(row -> row.get(1).equals("NULL") ? 0L : (Long) row.get(1))
                            .thenComparing(row -> (Long) row.get(0)));
                    assertEquals(expected, scan(view.table(table), index), "scan of " + index.name());
                }
            }
        }
    }

    /** Returns the rows that an expression or partial index should contain, in index order. */
    private static List<List<Object>> computedOrder(TableView table, IndexDef index) {
        Map<byte[], List<Object>> rows = new TreeMap<>(Arrays::compareUnsigned);
        for (RowCursor cursor = table.scan(KeyRange.all(), false); cursor.next(); ) {
            byte[] entry = table.table().entries(index).entry(cursor.row(), cursor.key());
            if (entry != null) {
                rows.put(entry, values(table, cursor));
            }
        }
        return List.copyOf(rows.values());
    }

    private static List<List<Object>> rows(ReadView view) {
        TableDef table = view.catalog().table(TestDatabase.T);
        return table == null ? List.of() : scan(view.table(table), null);
    }

    /** Returns the (A, B) rows in index order, or in primary key order if {@code index} is null. */
    static List<List<Object>> scan(TableView table, @Nullable IndexDef index) {
        RowCursor cursor = index == null ? table.scan(KeyRange.all(), false) : table.scan(index, KeyRange.all(), false);
        List<List<Object>> rows = new ArrayList<>();
        while (cursor.next()) {
            rows.add(values(table, cursor));
        }
        return rows;
    }

    private static List<Object> values(TableView table, RowCursor cursor) {
        Object[] values = table.table().layout().decodeInline(cursor.row());
        return List.of(values[0], values[1] == null ? "NULL" : values[1]);
    }

    @Override
    public void close() {
        confirmAll();
        db.checkNoLeaks();
        pin.close();
        db.close();
    }
}
