package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.JobWait;

/** Tests monitoring and controlling builds: progress, wait reasons, rate limits, pausing and canceling. */
class BuildControlTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final JobSettings ONE_ROW_PER_SECOND = JobSettings.DEFAULT.withMaxRowsPerSecond(1);
    private static final Predicate<String> BUILD_THREADS = name -> name.contains("tarn-job");

    private SimulatedFileSystem files = new SimulatedFileSystem();

    private TestDatabase open(Predicate<String> held) {
        return TestDatabase.onFiles(1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, held);
    }

    private static IndexSpec spec(boolean unique, JobSettings settings) {
        return TestDatabase.indexOnB("I", unique).withOptions(settings.toOptions());
    }

    private static Job start(TestDatabase db, boolean unique, JobSettings settings) {
        Job[] build = new Job[1];
        db.run("CREATE INDEX", () -> build[0] = db.database.jobs().start(db.table(), spec(unique, settings)));
        return build[0];
    }

    private static void alter(TestDatabase db, Job build, JobSettings settings) {
        db.run("ALTER INDEX", () -> build.alter(before -> settings, Cancellation.never()));
    }

    private static void assertWaits(JobWait.Reason reason, Job build) {
        assertEquals(reason, build.status().waitReason(), () -> build.status().toString());
    }

    private static Job runningBuild(TestDatabase db) {
        Job build = db.database.jobs().find(BuildFixture.INDEX);
        assertNotNull(build);
        return build;
    }

    /** Closes the database without advancing time, reopens it and checks that the resumed build completes. */
    private void closeAndFinish(TestDatabase db, Map<Long, Object> rows) {
        db.scheduler.holdFutureActors(name -> false);
        Call<?> close = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.runUntilIdle();
        close.result();
        db.close();
        try (TestDatabase reopened = open(BUILD_THREADS)) {
            Job build = runningBuild(reopened);
            alter(reopened, build, JobSettings.DEFAULT);
            finish(reopened, build);
            assertEquals(rows, reopened.rows());
            assertEquals(rows.size(), reopened.entries("I").size());
            reopened.checkInvariants();
            reopened.database.close();
        }
    }

    private static void finish(TestDatabase db, Job build) {
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, build.status().phase(), () -> build.status().toString());
    }

    @Test
    void rateLimitedBuildReportsProgress() {
        TestDatabase db = open(name -> false);
        db.load(1, 10, 2, 20, 3, 30, 4, 40);
        Job build = start(db, true, ONE_ROW_PER_SECOND);
        db.scheduler.runUntilIdle();
        assertWaits(JobWait.Reason.RATE_LIMIT, build);
        for (int i = 1; i <= 3; i++) {
            assertEquals(JobPhase.SCANNING, build.status().phase());
            assertEquals(i, build.status().rowsDone());
            db.scheduler.advance(SECOND);
            db.scheduler.runUntilIdle();
        }
        JobStatus done = build.status();
        assertEquals(JobPhase.DONE, done.phase());
        assertEquals(4, done.rowsDone());
        assertEquals(done.metrics().started().plusSeconds(3), done.metrics().ended());
        assertNull(done.metrics().estimatedEnd());
        db.database.close();
        db.close();
    }

    @Test
    void concurrentInsertsDoNotLowerProgress() {
        try (TestDatabase db = open(name -> false)) {
            db.load(1, 10, 2, 20, 3, 30, 4, 40);
            Job build = start(db, true, ONE_ROW_PER_SECOND);
            db.scheduler.runUntilIdle();
            for (long i = 1; i <= 3; i++) {
                db.load(100 + i, 100 + i);
                assertEquals(i, build.status().rowsDone());
                assertEquals(4, build.status().rowsTotal(), "the total is that of the scanned version");
                db.scheduler.advance(SECOND);
                db.scheduler.runUntilIdle();
            }
            assertEquals(JobPhase.DONE, build.status().phase());
            assertEquals(7, build.status().rowsDone());
            assertEquals(7, build.status().rowsTotal());
            db.database.close();
        }
    }

    @Test
    void estimatesEndFromScanRate() {
        TestDatabase db = open(name -> false);
        db.load(1, 10, 2, 20, 3, 30, 4, 40, 5, 50, 6, 60);
        Job build = start(db, true, ONE_ROW_PER_SECOND);
        db.scheduler.runUntilIdle();
        for (int i = 0; i < 2; i++) {
            db.scheduler.advance(SECOND);
            db.scheduler.runUntilIdle();
        }
        JobStatus.Metrics metrics = build.status().metrics();
        assertEquals(3, metrics.rowsDone());
        assertEquals(2, metrics.rowsPerSecond(), "three rows in two seconds, rounded");
        assertEquals(db.scheduler.now().plusMillis(1500), metrics.estimatedEnd());
        alter(db, build, JobSettings.DEFAULT);
        db.scheduler.advance(SECOND);
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, build.status().phase());
        db.database.close();
        db.close();
    }

    @Test
    void pauseStopsScanAndKeepsEntries() {
        TestDatabase db = open(name -> false);
        db.load(1, 10, 2, 20, 3, 30);
        Job build = start(db, true, ONE_ROW_PER_SECOND);
        db.scheduler.runUntilIdle();
        alter(db, build, ONE_ROW_PER_SECOND.withPaused(true));
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.PAUSED, build.status().phase());
        assertWaits(JobWait.Reason.RESUME, build);
        assertEquals(Set.of("(10, 1)"), db.entries("I"), "the scanned row stays indexed");
        db.scheduler.advance(100 * SECOND);
        db.scheduler.runUntilIdle();
        assertEquals(Set.of("(10, 1)"), db.entries("I"));
        db.load(0, 5, 9, 90);
        assertEquals(Set.of("(10, 1)", "(5, 0)"), db.entries("I"), "writers maintain the index up to the cursor");
        alter(db, build, JobSettings.DEFAULT);
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, build.status().phase());
        assertEquals(5, db.entries("I").size());
        db.checkInvariants();
        db.database.close();
        db.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void settingsAndPauseSurviveRestart(boolean crash) {
        TestDatabase db = open(BUILD_THREADS);
        db.load(1, 10, 2, 20);
        Job build = start(db, true, ONE_ROW_PER_SECOND.withMemoryBytes(1 << 20));
        JobSettings settings = new JobSettings(7, 2 << 20, true);
        alter(db, build, settings);
        if (!crash) {
            Call<?> close = db.scheduler.actor("close").submit(db.database::close);
            db.scheduler.background("tarn-job").release();
            db.scheduler.runUntilIdle();
            close.result();
        }
        db.close();
        if (crash) {
            files = files.crash(7);
        }
        TestDatabase reopened = open(name -> false);
        reopened.scheduler.runUntilIdle();
        Job resumed = runningBuild(reopened);
        assertEquals(settings, resumed.status().settings());
        assertEquals(JobPhase.PAUSED, resumed.status().phase());
        assertEquals(Set.of(), reopened.entries("I"));
        alter(reopened, resumed, settings.withPaused(false));
        reopened.scheduler.runUntilIdle();
        reopened.scheduler.advance(SECOND);
        reopened.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, resumed.status().phase());
        IndexDef index = reopened.database.confirmed().catalog().index(BuildFixture.INDEX);
        assertTrue(index != null && index.options().isEmpty(), "settings are cleared when the build ends");
        TarnException e =
                assertThrows(TarnException.class, () -> resumed.alter(before -> settings, Cancellation.never()));
        assertEquals(ErrorCode.OBJECT_NOT_IN_STATE, e.code());
        reopened.database.close();
        reopened.close();
    }

    private enum Stage {
        NOT_STARTED,
        LIMITED,
        PAUSED
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void closingDoesNotWaitForABuild(Stage stage) {
        TestDatabase db = open(stage == Stage.NOT_STARTED ? BUILD_THREADS : name -> false);
        db.load(1, 10, 2, 20, 3, 30);
        Job build = start(db, true, ONE_ROW_PER_SECOND);
        db.scheduler.runUntilIdle();
        if (stage == Stage.PAUSED) {
            alter(db, build, ONE_ROW_PER_SECOND.withPaused(true));
            db.scheduler.runUntilIdle();
        } else if (stage == Stage.NOT_STARTED) {
            db.scheduler.background("tarn-job").release();
        }
        closeAndFinish(db, new TreeMap<>(Map.of(1L, 10L, 2L, 20L, 3L, 30L)));
    }

    @Test
    void statusNamesTransactionWithPendingDuplicate() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1, 2, 2)) {
            Writer writer = fixture.writer().insert(3, 2L);
            fixture.start(true);
            writer.prepare();
            Writer later = fixture.writer().insert(9, 9L).prepare();
            fixture.runBuild();
            JobStatus status = fixture.build().status();
            assertEquals(JobPhase.WAITING_FOR_DUPLICATE, status.phase());
            assertEquals(JobWait.Reason.DUPLICATE, status.waitReason());
            assertEquals(
                    List.of(writer.transaction.id().toString()),
                    status.blockers(),
                    "later transactions are not listed");
            writer.failJournalWrite();
            later.assertRolledBack();
            fixture.finishSuccessfully();
            assertTrue(fixture.build().status().metrics().restarts() > 0);
            assertNull(fixture.build().status().waitReason());
        }
    }

    @Test
    void statusNamesBlockersOfActivation() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            fixture.runBuild();
            JobStatus status = fixture.build().status();
            assertEquals(JobPhase.ACTIVATING, status.phase());
            assertEquals(JobWait.Reason.ACTIVATION, status.waitReason());
            assertEquals(List.of(writer.transaction.id().toString()), status.blockers());
            writer.confirm();
            status = fixture.build().status();
            if (!fixture.build().isEnded()) {
                assertEquals(List.of("JOURNAL"), status.blockers(), "the activation waits for its journal record");
            }
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void registrationCanBeCanceled(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1)) {
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            Cancellation cancellation = new Cancellation();
            Actor session = fixture.db.scheduler.actor("session");
            Call<Job> create = session.call(() -> fixture.db
                    .database
                    .jobs()
                    .start(fixture.db.table(), TestDatabase.indexOnB("I", true), cancellation));
            assertTrue(create.isBlocked());
            List<JobStatus> statuses = fixture.db.database.jobs().statuses();
            assertEquals(JobPhase.REGISTERING, statuses.get(0).phase());
            assertEquals(
                    List.of(writer.transaction.id().toString()), statuses.get(0).blockers());
            Job build = fixture.db.database.jobs().find(BuildFixture.INDEX);
            assertNotNull(build, "a build must be visible while it is registering");
            cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "test request"));
            fixture.db.scheduler.runUntilIdle();
            fixture.db.scheduler.advance(1_000_000_000); // The removal waits for the registration.
            fixture.db.scheduler.runUntilIdle();
            assertEquals(
                    ErrorCode.OUTCOME_UNKNOWN,
                    create.failure(TarnException.class).code());
            if (confirmed) {
                writer.confirm();
            } else {
                writer.failJournalWrite();
            }
            fixture.db.scheduler.background("tarn-job").release();
            fixture.confirmAll();
            fixture.confirmAll();
            assertEquals(
                    JobPhase.CANCELED,
                    build.status().phase(),
                    () -> build.status().toString());
            assertFalse(fixture.db.indexExists("I"));
        }
    }

    @Test
    void registrationRetryFailsWhenTableIsDropped() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1)) {
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            Call<Job> create = fixture.db
                    .scheduler
                    .actor("session")
                    .call(() -> fixture.db.database.jobs().start(fixture.db.table(), TestDatabase.indexOnB("I", true)));
            Job build = fixture.db.database.jobs().find(BuildFixture.INDEX);
            assertNotNull(build);
            Transaction ddl = fixture.db.begin();
            fixture.db.journal.reject(fixture.db.journal.pendingCsns().get(0));
            fixture.db.run("DROP TABLE", () -> {
                ddl.execute("DROP TABLE", Cancellation.never(), statement -> {
                    Drops.table(statement.schema(), fixture.db.table());
                    return 0;
                });
                ddl.commit();
            });
            fixture.db.scheduler.runUntilIdle();
            writer.assertRolledBack();
            assertEquals(
                    ErrorCode.UNDEFINED_TABLE,
                    create.failure(TarnException.class).code());
            assertEquals(JobPhase.FAILED, build.status().phase());
            assertNull(fixture.db.database.jobs().find(BuildFixture.INDEX));
        }
    }

    @Test
    void originalHandleCancelsRetriedRegistration() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1)) {
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            Call<Job> create = fixture.db
                    .scheduler
                    .actor("session")
                    .call(() -> fixture.db.database.jobs().start(fixture.db.table(), TestDatabase.indexOnB("I", true)));
            Job build = fixture.db.database.jobs().find(BuildFixture.INDEX);
            assertNotNull(build);
            writer.failJournalWrite();
            assertTrue(create.isBlocked(), "the registration is retried");
            build.cancel("test request");
            fixture.db.scheduler.runUntilIdle();
            fixture.db.scheduler.advance(1_000_000_000); // The removal waits for the registration.
            fixture.db.scheduler.runUntilIdle();
            assertEquals(
                    ErrorCode.OUTCOME_UNKNOWN,
                    create.failure(TarnException.class).code());
            fixture.db.scheduler.background("tarn-job").release();
            fixture.confirmAll();
            fixture.confirmAll();
            assertEquals(
                    JobPhase.CANCELED,
                    build.status().phase(),
                    () -> build.status().toString());
            assertFalse(fixture.db.indexExists("I"));
        }
    }

    @Test
    void callsListenerOnWaitingThread() {
        TestDatabase db = open(BUILD_THREADS);
        db.load(1, 10, 2, 20, 3, 30, 4, 40);
        Job build = start(db, true, ONE_ROW_PER_SECOND);
        List<String> reports = new ArrayList<>();
        Thread[] waitingThread = new Thread[1];
        Call<?> waiting = db.scheduler.actor("session").call(() -> {
            waitingThread[0] = Thread.currentThread();
            build.await(Cancellation.never(), status -> {
                assertEquals(waitingThread[0], Thread.currentThread());
                reports.add(status.phase() + " " + status.rowsDone());
            });
        });
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        for (int i = 0; i < 3; i++) {
            db.scheduler.advance(SECOND);
            db.scheduler.runUntilIdle();
        }
        waiting.result();
        assertEquals("SCANNING 0", reports.get(0));
        assertTrue(reports.containsAll(List.of("SCANNING 1", "SCANNING 2", "SCANNING 3")), reports::toString);
        assertEquals("DONE 4", reports.get(reports.size() - 1));
        db.database.close();
        db.close();
    }

    @Test
    void listenerExceptionEndsWaitButNotBuild() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT, 1, 1)) {
            fixture.start(true);
            Job build = fixture.build();
            Call<?> waiting = fixture.db
                    .scheduler
                    .actor("session")
                    .call(() -> build.await(Cancellation.never(), status -> {
                        throw new IllegalStateException("test request");
                    }));
            assertEquals(
                    "test request", waiting.failure(IllegalStateException.class).getMessage());
            fixture.finishSuccessfully();
        }
    }

    @Test
    void keepsLastHundredFinishedBuilds() {
        TestDatabase db = open(name -> false);
        db.load(1, 10);
        for (int i = 0; i < 103; i++) {
            Job build = start(db, false, JobSettings.DEFAULT);
            db.scheduler.runUntilIdle();
            assertTrue(build.isEnded());
            Transaction transaction = db.begin();
            transaction.execute("DROP INDEX", Cancellation.never(), statement -> {
                Drops.index(statement.schema(), BuildFixture.INDEX);
                return 0;
            });
            db.run("commit", transaction::commit);
        }
        start(db, false, JobSettings.DEFAULT);
        db.scheduler.runUntilIdle();
        List<JobStatus> statuses = db.database.jobs().statuses();
        assertEquals(101, statuses.size(), "100 finished builds plus the latest one");
        db.database.close();
        db.close();
    }
}
