package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.JobWait;

/**
 * Applies a shutdown, crash, cancellation or drop at every stage of a build, using simulated files and virtual time.
 * Stages that wait for a prepared commit are tested with both of its outcomes.
 */
class BuildInterruptionTest {
    private static final Duration JOURNAL_RETRY = Duration.ofSeconds(5);
    private static final JobSettings ONE_ROW_PER_SECOND = JobSettings.DEFAULT.withMaxRowsPerSecond(1);
    private static final long ROWS = 3000;
    private static final long CHANGES = 200;
    /** The primary key of the row that the undecided transaction inserts. */
    private static final long NEW_ROW = 100_000;

    private enum Stage {
        REGISTERING,
        NOT_STARTED,
        READING,
        THROTTLED,
        PAUSED,
        CATCHING_UP,
        WAITING_FOR_DUPLICATE,
        ACTIVATING;

        boolean hasUndecided() {
            return this == REGISTERING || this == WAITING_FOR_DUPLICATE || this == ACTIVATING;
        }
    }

    private enum Event {
        CLOSE,
        /** The database closes before the build thread notices the cancellation. */
        CANCEL_AND_CLOSE,
        CRASH,
        KILL,
        CANCEL,
        DROP_INDEX,
        DROP_TABLE
    }

    private SimulatedFileSystem files = new SimulatedFileSystem();

    private @Nullable Call<Job> registration;
    private @Nullable Call<?> undecided;
    private @Nullable Call<?> drop;
    private boolean isRegistered;

    private TestDatabase open(boolean held) {

        return TestDatabase.onFiles(
                1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> held && name.startsWith("tarn-job"));
    }

    static List<Arguments> cases() {
        List<Arguments> cases = Stream.of(Stage.values())
                .flatMap(stage -> Stream.of(Event.values())
                        // During registration the index is not visible, so it cannot be dropped.
                        .filter(event -> stage != Stage.REGISTERING || event != Event.DROP_INDEX)
                        .filter(event -> event != Event.CANCEL_AND_CLOSE || !stage.hasUndecided())
                        .flatMap(event -> stage.hasUndecided()
                                ? Stream.of(arguments(stage, event, true), arguments(stage, event, false))
                                : Stream.of(arguments(stage, event, true))))
                .toList();
        return Sweep.sample(cases, 3);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("both-tiers")
    void handlesEventAtEveryStage(Stage stage, Event event, boolean confirmed) {
        TestDatabase db = open(true);
        fill(db);
        advanceTo(db, stage);
        Job build = build(db);
        switch (event) {
            case CLOSE -> close(db);
            case CANCEL_AND_CLOSE -> {
                build.cancel("test request");
                close(db);
                assertEquals(JobPhase.CANCELED, build.status().phase());
            }
            case CRASH, KILL -> {
                undecided = null;
                registration = null;
                db.close();
            }
            default -> {
                cancelOrDrop(db, build, event);
                decide(db, confirmed);
                assertEnded(db, build, stage, event, confirmed);
                close(db);
            }
        }
        if (event == Event.CRASH) {
            files = files.crash(stage.ordinal());
        } else if (event == Event.KILL) {
            files = files.kill();
        }
        TestDatabase reopened = open(false);
        isRegistered = false;
        if (event == Event.CLOSE || event == Event.CRASH || event == Event.KILL) {
            finishResumedBuild(reopened, stage);
        } else {
            assertEquals(0, reopened.database.jobs().statuses().size(), "no build should resume");
            assertEquals(isKept(stage, event, confirmed), reopened.indexExists("I"));
        }
        reopened.checkInvariants();
        close(reopened);
    }

    private static void fill(TestDatabase db) {
        long[] pairs = new long[(int) (2 * ROWS)];
        for (int i = 0; i < ROWS; i++) {
            pairs[2 * i] = 10L * i;
            pairs[2 * i + 1] = i;
        }
        db.load(pairs);
    }

    // Reaching the stage

    private void advanceTo(TestDatabase db, Stage stage) {
        if (stage == Stage.REGISTERING) {
            prepare(db, NEW_ROW, NEW_ROW);
        }
        JobSettings settings = stage == Stage.THROTTLED ? ONE_ROW_PER_SECOND : JobSettings.DEFAULT;
        registration = db.scheduler
                .actor("CREATE INDEX")
                .call(() -> db.database
                        .jobs()
                        .start(db.table(), TestDatabase.indexOnB("I", true).withOptions(settings.toOptions())));
        db.scheduler.runUntilIdle();
        isRegistered = registration.isDone();
        switch (stage) {
            case PAUSED -> {
                Job build = build(db);
                db.run("PAUSE", () -> build.alter(before -> before.withPaused(true), Cancellation.never()));
            }
            case WAITING_FOR_DUPLICATE -> prepare(db, NEW_ROW, 1);
            case ACTIVATING -> prepare(db, NEW_ROW, NEW_ROW);
            case READING -> stopAt(db, status -> status.rowsDone() > 0);
            case CATCHING_UP -> {
                stopAt(db, status -> status.rowsDone() > 0);
                commitBacklog(db);
                stopAt(db, status -> status.phase() == JobPhase.CATCHING_UP);
            }
            default -> {}
        }
        boolean stopped = stage == Stage.READING || stage == Stage.CATCHING_UP;
        if (stage != Stage.REGISTERING && stage != Stage.NOT_STARTED && !stopped) {
            thread(db).release();
            db.scheduler.runUntilIdle();
        }
        assertAt(stage, build(db).status());
    }

    private static void assertAt(Stage stage, JobStatus status) {
        JobPhase expected = switch (stage) {
            case REGISTERING -> JobPhase.REGISTERING;
            case NOT_STARTED, READING, THROTTLED -> JobPhase.SCANNING;
            case PAUSED -> JobPhase.PAUSED;
            case CATCHING_UP -> JobPhase.CATCHING_UP;
            case WAITING_FOR_DUPLICATE -> JobPhase.WAITING_FOR_DUPLICATE;
            case ACTIVATING -> JobPhase.ACTIVATING;
        };
        JobWait.Reason waitReason = switch (stage) {
            case REGISTERING -> JobWait.Reason.REGISTRATION;
            case THROTTLED -> JobWait.Reason.RATE_LIMIT;
            case PAUSED -> JobWait.Reason.RESUME;
            case WAITING_FOR_DUPLICATE -> JobWait.Reason.DUPLICATE;
            case ACTIVATING -> JobWait.Reason.ACTIVATION;
            default -> null;
        };
        assertEquals(expected, status.phase(), status::toString);
        assertEquals(waitReason, status.waitReason(), status::toString);
        if (stage == Stage.READING) {
            assertTrue(status.rowsDone() > 0 && status.rowsDone() < ROWS, status::toString);
        }
    }

    /** Runs the build thread and suspends it at the first clock read at which its status matches. */
    private static void stopAt(TestDatabase db, Predicate<JobStatus> condition) {
        Job build = build(db);
        Actor thread = thread(db);
        boolean[] stopped = {false};
        db.onClock = () -> {
            if (Thread.currentThread().getName().startsWith("tarn-job")
                    && !stopped[0]
                    && condition.test(build.status())) {
                stopped[0] = true;
                thread.hold();
                db.scheduler.yieldTurn();
            }
        };
        thread.release();
        db.scheduler.runUntilIdle();
        db.onClock = () -> {};
        assertTrue(stopped[0], () -> "not reached: " + build.status());
    }

    /** Commits enough changes to force a catch-up round. */
    private static void commitBacklog(TestDatabase db) {
        long[] pairs = new long[(int) (2 * CHANGES)];
        for (int i = 0; i < CHANGES; i++) {
            pairs[2 * i] = 10L * i + 1;
            pairs[2 * i + 1] = ROWS + i;
        }
        db.load(pairs);
    }

    private void prepare(TestDatabase db, long a, long b) {
        Transaction transaction = db.begin();
        db.scheduler.background("tarn journal").hold();
        Actor actor = db.scheduler.actor("writer");
        actor.call(() -> db.insert(transaction, a, b)).result();
        undecided = actor.call(transaction::commit);
        db.scheduler.runUntilIdle();
        assertTrue(undecided.isBlocked(), "the commit must wait for the journal");
    }

    private static Job build(TestDatabase db) {
        Job build = db.database.jobs().find(BuildFixture.INDEX);
        assertNotNull(build);
        return build;
    }

    private static Actor thread(TestDatabase db) {
        return db.scheduler.background("tarn-job");
    }

    // Applying the event

    private void releaseBuildThread(TestDatabase db) {
        db.scheduler.holdFutureActors(name -> false);
        if (isRegistered) {
            thread(db).release();
        }
        db.scheduler.runUntilIdle();
    }

    /** Closes the database, which must finish without time passing. */
    private void close(TestDatabase db) {
        Call<?> closing = db.scheduler.actor("close").call(db.database::close);
        releaseBuildThread(db);
        decide(db, true);
        closing.result();
        Call<Job> creating = registration;
        if (creating != null && creating.failure() != null) {
            creating.failure(TarnException.class);
        }
        undecided = null;
        registration = null;
        db.close();
    }

    private void cancelOrDrop(TestDatabase db, Job build, Event event) {
        if (event == Event.CANCEL) {
            build.cancel("test request");
        } else {
            Transaction ddl = db.begin();
            drop = db.scheduler.actor("drop").call(() -> {
                ddl.execute(event.name(), Cancellation.never(), statement -> {
                    if (event == Event.DROP_INDEX) {
                        Drops.index(statement.schema(), BuildFixture.INDEX);
                    } else {
                        Drops.table(statement.schema(), db.table());
                    }
                    return 0;
                });
                ddl.commit();
            });
        }
        releaseBuildThread(db);
    }

    private void decide(TestDatabase db, boolean confirmed) {
        if (undecided == null) {
            return;
        }
        if (!confirmed) {
            files.fail(SimulatedFileSystem.Operation.WRITE, "**/journal/*", 0, 1, SimulatedFileSystem.Fault.DISK_FULL);
        }
        db.scheduler.background("tarn journal").release();
        releaseBuildThread(db);
        db.scheduler.advance(JOURNAL_RETRY.toNanos());
        db.scheduler.runUntilIdle();
        if (confirmed) {
            undecided.result();
        } else {
            assertEquals(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    undecided.failure(TarnException.class).code());
        }
        undecided = null;
    }

    /** Returns whether the index survives because the drop rolls back with the undecided commit before it. */
    private static boolean isKept(Stage stage, Event event, boolean confirmed) {
        return event != Event.CANCEL && stage.hasUndecided() && !confirmed;
    }

    private void assertEnded(TestDatabase db, Job build, Stage stage, Event event, boolean confirmed) {
        Call<?> dropping = drop;
        Call<Job> creating = registration;
        assertNotNull(creating);
        boolean kept = isKept(stage, event, confirmed);
        if (dropping != null && kept) {
            assertEquals(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    dropping.failure(TarnException.class).code());
        } else if (dropping != null) {
            dropping.result();
        }
        if (stage == Stage.REGISTERING && event == Event.CANCEL) {
            assertEquals(
                    ErrorCode.INDEX_BUILD_CANCELED,
                    creating.failure(TarnException.class).code());
        } else {
            creating.result();
        }
        boolean activated = kept || (stage == Stage.ACTIVATING && event != Event.CANCEL);
        assertEquals(
                activated ? JobPhase.DONE : JobPhase.CANCELED,
                build.status().phase(),
                () -> build.status().toString());
        assertEquals(1, db.database.jobs().statuses().size());
        assertEquals(kept, db.indexExists("I"));
        db.checkNoLeaks();
    }

    // Checking after the restart

    private void finishResumedBuild(TestDatabase db, Stage stage) {
        db.scheduler.runUntilIdle();

        Job build = db.database.jobs().find(BuildFixture.INDEX);
        if (build != null) {
            assertTrue(
                    stage == Stage.THROTTLED || stage == Stage.PAUSED,
                    () -> build.status().toString());
            db.run("ALTER INDEX", () -> build.alter(before -> JobSettings.DEFAULT, Cancellation.never()));
            db.scheduler.runUntilIdle();
        }
        Map<Long, Object> rows = db.rows();
        assertTrue(rows.size() >= ROWS);
        boolean duplicates = new HashSet<>(rows.values()).size() < rows.size();
        if (stage == Stage.REGISTERING && !db.indexExists("I")) {
            assertNull(db.database.jobs().find(BuildFixture.INDEX), "its registration was rolled back");
            return;
        }
        for (JobStatus status : db.database.jobs().statuses()) {
            assertEquals(duplicates ? JobPhase.FAILED : JobPhase.DONE, status.phase(), status::toString);
        }
        assertEquals(!duplicates, db.indexExists("I"));
        if (!duplicates) {
            Set<String> expected = new TreeSet<>();
            rows.forEach((a, b) -> expected.add("(" + b + ", " + a + ")"));
            assertEquals(expected, db.entries("I"));
        }
    }
}
