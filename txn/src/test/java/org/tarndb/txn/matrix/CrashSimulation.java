package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** A database on simulated files in which a unique index build and a writer can be stopped at a chosen stage. */
final class CrashSimulation implements AutoCloseable {
    /** The build's stage at the time of the crash. */
    enum BuildStage {
        NOT_STARTED,
        REGISTERED,
        /** The second two-row step is scanning. */
        IN_A_STEP,
        AFTER_A_STEP,
        SCANNED,
        ACTIVATION_PREPARED,
        ACTIVATED
    }

    /** The writer's stage at the time of the crash. */
    enum WriterStage {
        IN_PROGRESS,
        PREPARED,
        RECORD_BEING_WRITTEN,
        CONFIRMED;

        /**
         * Returns whether the combination is reachable. Confirming the activation also flushes an earlier writer's
         * record, so that writer cannot still be pending.
         */
        boolean isReachable(boolean beforeBuild, BuildStage build) {
            boolean settled = this == IN_PROGRESS || this == CONFIRMED;
            return settled || !beforeBuild || build != BuildStage.ACTIVATED;
        }
    }

    private static final Predicate<String> HELD_THREADS =
            name -> name.startsWith("tarn-job") || name.startsWith("tarn journal");
    private static final JobOptions TWO_ROW_STEPS = JobOptions.DEFAULT.withStepRows(2);

    private final long seed;
    private SimulatedFileSystem files;

    private TestDatabase db;
    private BuildStage reached = BuildStage.NOT_STARTED;
    private @Nullable Call<?> commit;
    private @Nullable SimulatedFileSystem crashedInStep;

    CrashSimulation(long seed) {
        this.seed = seed;
        this.files = new SimulatedFileSystem().encrypted(Math.floorMod(seed, 5) == 1);
        db = open();
        List<Object[]> rows = new ArrayList<>();
        for (int i = 0; i < Change.ROWS.size(); i += 2) {
            rows.add(new Row(Change.ROWS.get(i), Change.ROWS.get(i + 1), 0).values());
        }
        db.insert(rows);
    }

    private TestDatabase open() {
        DatabaseOptions options = TestStorage.forSeed(seed).options();
        return TestDatabase.onYieldingFiles(seed, files, options, TWO_ROW_STEPS, HELD_THREADS, Simulation.TABLE);
    }

    private Actor journal() {
        return db.scheduler.background("tarn journal");
    }

    /** Advances the build to the given stage. */
    void build(BuildStage stage) {
        ManualBuild manualBuild = new ManualBuild(db, Simulation.INDEX, TWO_ROW_STEPS);
        while (reached.compareTo(stage) < 0) {
            reached = BuildStage.values()[reached.ordinal() + 1];
            switch (reached) {
                case REGISTERED -> {
                    Call<Job> start = db.scheduler
                            .actor("CREATE INDEX")
                            .call(() -> db.database
                                    .jobs()
                                    .start(db.table(), KeyKind.PLAIN.spec(Simulation.INDEX.name(), true)));
                    journal().proceed();
                    db.scheduler.runUntilIdle();
                    start.result();
                }
                case IN_A_STEP -> {
                    manualBuild.step();
                    manualBuild.step(() -> crashedInStep = stage == BuildStage.IN_A_STEP ? files.crash(seed) : null);
                }
                case AFTER_A_STEP -> crashedInStep = null;
                case SCANNED -> {
                    for (int i = 0; i < 4; i++) {
                        manualBuild.step();
                    }
                }
                case ACTIVATION_PREPARED -> manualBuild.activate();
                case ACTIVATED -> journal().proceed();
                case NOT_STARTED -> throw new IllegalStateException();
            }
            db.scheduler.runUntilIdle();
            db.checkInvariants();
        }
    }

    void write(WriterStage stage, List<Op> ops) {
        Transaction transaction = db.begin();

        Actor actor = db.scheduler.actor("T");
        Call<?> statements = actor.call(() -> {
            for (Op op : ops) {
                transaction.execute(op.toString(), Cancellation.never(), scope -> {
                    WriterDriver.run(db, scope, op);
                    return 0;
                });
            }
        });
        Throwable error = statements.failure();
        if (error == null && seed % 2 == 0) {
            actor.call(() -> spill(transaction)).result();
        }
        if (stage == WriterStage.IN_PROGRESS || error != null) {
            return;
        }
        Call<?> committing = actor.call(transaction::commit);
        commit = committing;
        if (committing.isDone()) { // The commit was rejected.
            committing.failure();
            return;
        }
        if (stage == WriterStage.RECORD_BEING_WRITTEN) {
            for (int turns = (int) Math.floorMod(seed, 4L); turns >= 0; turns--) {
                journal().proceedOnce();
            }
        } else if (stage != WriterStage.PREPARED) {
            journal().proceed();
        }

        db.scheduler.runUntilIdle();
        if (stage == WriterStage.CONFIRMED) {
            committing.result();
        }
        db.checkInvariants();
    }

    /** Inserts and deletes enough rows for the commit to install runs in an LSM table. */
    private void spill(Transaction transaction) {
        for (long a = 1000; a < 1100; a++) {
            for (Op op : List.of(new Op.Insert(a, a), new Op.Delete(a))) {
                transaction.execute(op.toString(), Cancellation.never(), scope -> {
                    WriterDriver.run(db, scope, op);
                    return 0;
                });
            }
        }
        assertEquals(db.table().engine() == TableEngine.LSM, TestDatabase.isSpilled(transaction));
    }

    /** Returns whether the writer never prepared its commit. */
    boolean isRejected() {
        Call<?> committing = commit;
        return committing == null || (committing.isDone() && committing.failure() != null);
    }

    /**
     * Crashes and reopens the database. If {@code useStepImage} is set, uses any crash image taken during a step.
     */
    void crashAndOpen(boolean useStepImage) {
        SimulatedFileSystem inStep = crashedInStep;
        SimulatedFileSystem crashed = inStep != null && useStepImage ? inStep : files.crash(seed);
        Call<?> committing = commit;
        if (committing != null) {
            committing.failure();
        }
        db.close();
        files = crashed;
        db = open();
        db.checkInvariants();
    }

    Map<Long, @Nullable Long> rows() {
        Map<Long, @Nullable Long> rows = new TreeMap<>();
        scan(null).forEach(row -> rows.put(row.a, row.b));
        return rows;
    }

    private List<Row> scan(@Nullable IndexDef index) {
        ReadView view = db.database.confirmed();
        TableDef table = view.catalog().table(TestDatabase.T);
        assertNotNull(table);
        TableView rows = view.table(table);
        List<Row> found = new ArrayList<>();
        RowCursor cursor = index == null ? rows.scan(KeyRange.all(), false) : rows.scan(index, KeyRange.all(), false);
        while (cursor.next()) {
            found.add(WriterDriver.decode(table, cursor.row()));
        }
        return found;
    }

    /** Finishes the resumed build, verifies the index and returns the final phase, or null if there was no build. */
    @Nullable
    JobPhase finish() {
        Job build = db.database.jobs().find(Simulation.INDEX);
        journal().release();
        if (build != null) {
            db.scheduler.background("tarn-job").release();
        }
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        IndexDef index = db.database.confirmedVersion().catalog().index(Simulation.INDEX);
        if (index != null) {
            assertTrue(index.isActive(), "the index is active");
            List<String> expected = scan(null).stream()
                    .sorted(KeyKind.PLAIN.order())
                    .map(Row::toString)
                    .toList();
            assertEquals(
                    expected, scan(index).stream().map(Row::toString).toList(), "index scan must match table scan");
        }
        db.checkNoLeaks();
        return build == null
                ? (index == null ? null : JobPhase.DONE)
                : build.status().phase();
    }

    @Override
    public void close() {
        db.close();
    }
}
