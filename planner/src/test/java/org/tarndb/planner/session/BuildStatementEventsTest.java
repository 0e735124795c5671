package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/**
 * Tests every way of ending a waiting CREATE INDEX ONLINE statement in every stage of its build. Where the build waits
 * for a prepared commit, both outcomes of that commit are tested.
 */
class BuildStatementEventsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Enough rows that a build throttled to one row per second never finishes during a test. */
    private static final int ROWS = 100;

    private enum Stage {
        REGISTERING,
        THROTTLED,
        PAUSED,
        WAITING_FOR_DUPLICATE,
        ACTIVATING;

        boolean hasUndecided() {
            return this != THROTTLED && this != PAUSED;
        }
    }

    private enum Event {
        CANCEL(ErrorCode.QUERY_CANCELED),
        TIMEOUT(ErrorCode.QUERY_TIMEOUT),
        INTERRUPT(ErrorCode.INTERRUPTED),
        CANCEL_BUILD(ErrorCode.INDEX_BUILD_CANCELED),
        DROP_INDEX(ErrorCode.INDEX_BUILD_CANCELED);

        private final ErrorCode error;

        Event(ErrorCode error) {
            this.error = error;
        }
    }

    private final DeterministicScheduler scheduler = new DeterministicScheduler(5);
    private final ControlledJournal journal = new ControlledJournal();
    private final InMemoryDatabase db = new InMemoryDatabase(
            Database.withJournal(
                    "test", InMemoryDatabase.env(scheduler), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal),
            SqlEngine.PlanningPath.SIMPLE_FIRST);
    private final Client client = db.connect();
    private final Client creator = db.connect();
    private final Actor session = scheduler.actor("creator");
    private @Nullable Call<?> undecided;
    private @Nullable Call<?> removeRateLimit;

    @BeforeEach
    void create() {
        journal.setAutomatic(true);
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        StringBuilder insert = new StringBuilder("INSERT INTO t VALUES (0, 0)");
        for (int i = 1; i < ROWS; i++) {
            insert.append(", (").append(i).append(", ").append(10 * i).append(')');
        }
        client.run(insert.toString());
    }

    @AfterEach
    void close() {
        db.close();
        scheduler.close();
    }

    static Stream<Arguments> cases() {
        return Stream.of(Stage.values())
                .flatMap(stage -> Stream.of(Event.values())
                        .flatMap(event -> stage.hasUndecided()
                                ? Stream.of(arguments(stage, event, true), arguments(stage, event, false))
                                : Stream.of(arguments(stage, event, true))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void handlesEventInEveryStage(Stage stage, Event event, boolean confirmed) {
        if (event == Event.TIMEOUT) {
            creator.run("SET statement_timeout = 10000");
        }
        Call<?> create = advanceTo(stage);
        assertTrue(create.isBlocked(), () -> client.text("SELECT phase FROM information_schema.tarn_jobs"));
        Call<?> other = trigger(event);
        scheduler.runUntilIdle();
        boolean endsStatement = other == null;

        boolean buildContinues = event == Event.INTERRUPT && stage != Stage.REGISTERING;
        boolean removalWaits = endsStatement && !buildContinues && stage.hasUndecided();
        ErrorCode expected = buildContinues || removalWaits ? ErrorCode.OUTCOME_UNKNOWN : event.error;
        if (removalWaits) {
            assertTrue(create.isBlocked(), "removing the index must wait for the undecided commit");
            scheduler.advance(SECOND);
            scheduler.runUntilIdle();
        }
        if (endsStatement) {
            assertEquals(expected, create.failure(TarnException.class).code(), "the wait must be bounded");
        }
        decide(confirmed);
        assertEquals(expected, create.failure(TarnException.class).code());
        if (other != null) {
            other.result();
        }

        if (buildContinues && stage == Stage.PAUSED) {
            client.run("ALTER JOB i RESUME");
        }
        if (buildContinues && !stage.hasUndecided()) {
            client.run("ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        }
        scheduler.runUntilIdle();
        Call<?> altered = removeRateLimit;
        if (altered != null
                && altered.failure()
                        != null) { // The ALTER was rolled back with the prepared commit, and by then the build had
            // ended.
            assertEquals(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    altered.failure(TarnException.class).code());
        }
        boolean fails = stage == Stage.WAITING_FOR_DUPLICATE && confirmed;
        IndexDef index = db.database().confirmed().catalog().index(new ObjectName("public", "i"));
        assertEquals(buildContinues && !fails, index != null && index.isActive());
        assertEquals(buildContinues && !fails, index != null, "no incomplete index may remain");
        assertEquals(
                buildContinues ? (fails ? "[[FAILED]]" : "[[DONE]]") : "[[CANCELED]]",
                client.text("SELECT phase FROM information_schema.tarn_jobs"));
        client.run("INSERT INTO t VALUES (2001, 2)");
        assertEquals("[]", client.text("SELECT * FROM information_schema.tarn_transactions WHERE state = 'PREPARED'"));
    }

    private Call<?> advanceTo(Stage stage) {
        if (stage == Stage.REGISTERING) {
            prepare("INSERT INTO t VALUES (2000, 1)");
        }
        String options = stage == Stage.THROTTLED || stage == Stage.PAUSED ? " WITH (max_rows_per_second = 1)" : "";
        if (stage == Stage.ACTIVATING || stage == Stage.WAITING_FOR_DUPLICATE) {
            return blockBehindUndecidedCommit(stage);
        }
        Call<?> create = create(options);
        if (stage == Stage.PAUSED) {
            client.run("ALTER JOB i PAUSE");
            scheduler.runUntilIdle();
        }
        return create;
    }

    /** Registers the build, then starts a prepared commit that the build has to wait for. */
    private Call<?> blockBehindUndecidedCommit(Stage stage) {
        scheduler.holdFutureActors(name -> name.startsWith("tarn-job")); // Its hints would reject the duplicate.
        Call<?> create = create(" WITH (max_rows_per_second = 1)");
        prepare(stage == Stage.ACTIVATING ? "INSERT INTO t VALUES (2000, 1)" : "INSERT INTO t VALUES (2000, 10)");
        scheduler.background("tarn-job").release();
        removeRateLimit = scheduler
                .actor("alter")
                .submit(() -> db.connect().run("ALTER JOB i SET (max_rows_per_second = DEFAULT)"));
        scheduler.runUntilIdle();
        assertEquals(
                "[[" + stage.name().replace('_', ' ') + "]]",
                client.text("SELECT phase FROM information_schema.tarn_jobs"));
        return create;
    }

    private Call<?> create(String options) {
        Call<?> create = session.call(() -> {
            creator.run("CREATE UNIQUE INDEX i ON t (v) ONLINE" + options);
        });
        scheduler.runUntilIdle();
        return create;
    }

    private void prepare(String sql) {
        journal.setAutomatic(false);
        Client writer = db.connect();
        Call<?> commit = scheduler.actor("writer").submit(() -> {
            writer.run("START TRANSACTION");
            writer.run(sql);
            writer.run("COMMIT");
        });
        scheduler.runUntilIdle();
        assertTrue(commit.isBlocked(), () -> "commit should wait for the journal: " + commit.failure());
        undecided = commit;
    }

    private void decide(boolean confirmed) {
        Call<?> commit = undecided;
        if (commit == null) {
            return;
        }
        undecided = null;
        if (!confirmed) {
            journal.reject(journal.pendingCsns().get(0));
        }
        journal.setAutomatic(true);
        scheduler.runUntilIdle();
        if (confirmed) {
            commit.result();
        } else {
            assertEquals(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    commit.failure(TarnException.class).code());
        }
    }

    /** Triggers the event. Returns the concurrent statement, or null if the event targets the waiting statement. */
    private @Nullable Call<?> trigger(Event event) {
        switch (event) {
            case CANCEL -> creator.cancel();
            case TIMEOUT -> scheduler.advance(10 * SECOND);
            case INTERRUPT -> session.interrupt();
            case CANCEL_BUILD -> {
                return scheduler.actor("other").submit(() -> client.run("ALTER JOB i CANCEL"));
            }
            case DROP_INDEX -> {
                return scheduler.actor("other").submit(() -> client.run("DROP INDEX i"));
            }
        }
        return null;
    }

    /** CREATE INDEX waits for the outcome of a prepared ALTER TABLE and then resolves the table again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForUndecidedAlterTable(boolean confirmed) {
        prepare("ALTER TABLE t ADD COLUMN w INT DEFAULT 7");
        Call<?> create = create("");
        assertTrue(create.isBlocked());
        assertEquals(
                List.of(), db.database().jobs().statuses(), "the build must not start before the ALTER is decided");
        decide(confirmed);
        create.result();
        IndexDef index = db.database().confirmed().catalog().index(new ObjectName("public", "i"));
        assertNotNull(index);
        assertTrue(index.isActive());
        assertEquals("[[2]]", client.text("SELECT id FROM t WHERE v = 20"));
    }
}
