package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.DUPLICATE;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.job.ManualBuild.Outcome.RETRY;
import static org.tarndb.txn.job.ManualBuild.Outcome.WAIT;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.commit.WriteDelay;
import org.tarndb.txn.job.JobOptions;

/** Tests that a build step catches up with changes made during its scan. */
@OnBothEngines
class BuildCatchUpTest {
    private static final long[] ROWS = {2, 20, 4, 40, 6, 60, 8, 80};

    private static JobOptions steps(long rows) {
        return JobOptions.DEFAULT.withStepRows(rows);
    }

    /** Inserts, updates and deletes rows across the whole key range. */
    private static Writer changes(BuildFixture fixture) {
        return fixture.writer()
                .insert(1, 10L)
                .insert(5, 50L)
                .insert(9, 90L)
                .update(2, 21L)
                .update(4, 40L)
                .delete(6)
                .delete(8)
                .insert(8, 81L);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "2, false", "2, true", "3, true", "100, false", "100, true"})
    void appliesChangesMadeDuringAnyStep(long stepRows, boolean unique) {
        for (int stepsBefore = 0; stepsBefore * stepRows < 4; stepsBefore++) {
            for (String outcome : new String[] {"confirmed", "prepared, confirmed", "journal error", "in progress"}) {
                run(stepRows, unique, stepsBefore, outcome);
            }
        }
    }

    private static void run(long stepRows, boolean unique, int stepsBefore, String outcome) {
        try (BuildFixture fixture = new BuildFixture(steps(stepRows), ROWS)) {
            fixture.start(unique);
            fixture.runSteps(stepsBefore);
            Writer[] writer = new Writer[1];
            fixture.stepWhile(() -> {
                writer[0] = changes(fixture);
                if (!outcome.equals("in progress")) {
                    writer[0].prepare();
                }
                if (outcome.equals("confirmed")) {
                    writer[0].confirm();
                }
            });
            switch (outcome) {
                case "confirmed" -> {}
                case "journal error" -> writer[0].failJournalWrite();
                case "in progress" -> {
                    fixture.step();
                    writer[0].prepare().confirm();
                }
                default -> writer[0].confirm();
            }
            fixture.finishSuccessfully();
            if (outcome.equals("journal error")) {
                fixture.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
            } else {
                fixture.assertRows(1, 10, 2, 21, 4, 40, 5, 50, 8, 81, 9, 90);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void catchesUpWhenScannedVersionRollsBack(boolean unique) {
        try (BuildFixture fixture = new BuildFixture(steps(100), ROWS)) {
            fixture.start(unique);
            Writer writer = changes(fixture).prepare();
            assertEquals(PREPARED, fixture.stepWhile(writer::failJournalWrite));
            fixture.finishSuccessfully();
            fixture.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
        }
    }

    @Test
    void retriesWhenPreviousStepRollsBack() {
        try (BuildFixture fixture = new BuildFixture(steps(2), ROWS)) {
            fixture.start(true);
            Writer writer = changes(fixture).prepare();
            fixture.step(PREPARED);
            assertEquals(
                    RETRY, fixture.stepWhile(writer::failJournalWrite), "the step's starting cursor was rolled back");
            fixture.finishSuccessfully();
            fixture.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForDuplicatePreparedDuringStep(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(steps(100), ROWS)) {
            fixture.start(true);
            Writer[] writer = new Writer[1];
            assertEquals(
                    WAIT,
                    fixture.stepWhile(
                            () -> writer[0] = fixture.writer().insert(5, 20L).prepare()));
            if (confirmed) {
                writer[0].confirm();
                fixture.step(DUPLICATE);
                fixture.finishWithDuplicate(20);
            } else {
                writer[0].failJournalWrite();
                fixture.finishSuccessfully();
            }
        }
    }

    @Test
    void failsOnDuplicateConfirmedDuringStep() {
        try (BuildFixture fixture = new BuildFixture(steps(100), ROWS)) {
            fixture.start(true);
            assertEquals(
                    DUPLICATE,
                    fixture.stepWhile(
                            () -> fixture.writer().insert(5, 20L).prepare().confirm()));
            fixture.finishWithDuplicate(20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed", "prepared, confirmed", "journal error"})
    void ignoresDuplicateRepairedDuringStep(String outcome) {
        try (BuildFixture fixture = new BuildFixture(steps(100), 1, 7, 2, 7, 3, 30)) {
            fixture.start(true);
            Writer[] writer = new Writer[1];
            assertNotEquals(DUPLICATE, fixture.stepWhile(() -> {
                writer[0] = fixture.writer().update(2, 8L).prepare();
                if (outcome.equals("confirmed")) {
                    writer[0].confirm();
                }
            }));
            if (outcome.equals("journal error")) {
                writer[0].failJournalWrite();
                fixture.step(DUPLICATE);
                fixture.finishWithDuplicate(7);
            } else {
                fixture.finishSuccessfully();
            }
        }
    }

    @Test
    void allowsKeySwapDuringStep() {
        try (BuildFixture fixture = new BuildFixture(steps(100), ROWS)) {
            fixture.start(true);
            assertEquals(
                    PREPARED,
                    fixture.stepWhile(() -> fixture.writer()
                            .update(2, 1L)
                            .update(4, 20L)
                            .update(2, 40L)
                            .prepare()
                            .confirm()));
            fixture.finishSuccessfully();
            fixture.assertRows(2, 40, 4, 20, 6, 60, 8, 80);
        }
    }

    /** Uses backlog sizes around the threshold at which a catch-up round precedes the installation. */
    @ParameterizedTest
    @ValueSource(ints = {63, 64, 65, 300})
    void catchesUpWithLargeBacklog(int changes) {
        try (BuildFixture fixture = new BuildFixture(steps(1_000), ROWS)) {
            fixture.start(true);
            fixture.stepWhile(() -> {
                Writer writer = fixture.writer();
                writer.submit(() -> {
                            for (long a = 100; a < 100 + changes; a++) {
                                fixture.db.insert(writer.transaction, a, 1_000 + a);
                            }
                        })
                        .result();
                writer.prepare().confirm();
            });
            fixture.finishSuccessfully();
            assertEquals(4 + changes, fixture.db.rows().size());
        }
    }

    @Test
    void writeDelayHoldsUpOnlyTheCommitThatPaysIt() {
        try (TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT)) {
            db.journal.setAutomatic(true);
            WriteDelay delay = new WriteDelay(db.table().id(), 1000, new Signal());
            db.pipeline().writeDelays().add(delay);
            List<Call<?>> commits = new ArrayList<>();
            for (int rows : new int[] {100, 1}) {
                commits.add(db.scheduler.actor("writer").call(() -> {
                    Transaction transaction = db.begin();
                    for (long a = rows; a < 2 * rows; a++) {
                        db.insert(transaction, a, a);
                    }
                    transaction.commit();
                }));
            }
            db.scheduler.advance(1000);
            db.scheduler.runUntilIdle();
            commits.get(1).result();
            assertTrue(commits.get(0).isBlocked());
            delay.lifted().set();
            db.scheduler.runUntilIdle();
            commits.get(0).result();
        }
    }

    @Test
    void closingEndsWriteDelay() {
        try (TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT)) {
            db.journal.setAutomatic(true);
            db.pipeline()
                    .writeDelays()
                    .add(new WriteDelay(db.table().id(), 1000 * WriteDelay.POLL_NANOS, new Signal()));
            Call<?> commit = db.scheduler.actor("writer").call(() -> {
                Transaction transaction = db.begin();
                db.insert(transaction, 1L, 1L);
                transaction.commit();
            });
            assertTrue(commit.isBlocked());
            db.scheduler.actor("closer").call(db.database::close);
            db.scheduler.advance(WriteDelay.POLL_NANOS);
            db.scheduler.runUntilIdle();
            assertFalse(commit.isBlocked());
            commit.failure(TarnException.class);
        }
    }
}
