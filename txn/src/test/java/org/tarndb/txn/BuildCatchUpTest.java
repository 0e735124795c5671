package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.DUPLICATE;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.RETRY;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.WAIT;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.indexbuild.BuildOptions;

/** Tests that a build step catches up with changes made during its scan. */
class BuildCatchUpTest {
    private static final long[] ROWS = {2, 20, 4, 40, 6, 60, 8, 80};

    private static BuildOptions steps(long rows) {
        return BuildOptions.DEFAULT.withStepRows(rows);
    }

    /** Inserts, updates and deletes rows across the whole key range. */
    private static Writer changes(BuildFixture s) {
        return s.writer()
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
        try (BuildFixture s = new BuildFixture(steps(stepRows), ROWS)) {
            s.start(unique);
            s.runSteps(stepsBefore);
            Writer[] writer = new Writer[1];
            s.stepWhile(() -> {
                writer[0] = changes(s);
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
                    s.step();
                    writer[0].prepare().confirm();
                }
                default -> writer[0].confirm();
            }
            s.finishSuccessfully();
            if (outcome.equals("journal error")) {
                s.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
            } else {
                s.assertRows(1, 10, 2, 21, 4, 40, 5, 50, 8, 81, 9, 90);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void catchesUpWhenScannedVersionRollsBack(boolean unique) {
        try (BuildFixture s = new BuildFixture(steps(100), ROWS)) {
            s.start(unique);
            Writer t = changes(s).prepare();
            assertEquals(PREPARED, s.stepWhile(t::failJournalWrite));
            s.finishSuccessfully();
            s.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
        }
    }

    @Test
    void retriesWhenPreviousStepRollsBack() {
        try (BuildFixture s = new BuildFixture(steps(2), ROWS)) {
            s.start(true);
            Writer t = changes(s).prepare();
            s.step(PREPARED);
            assertEquals(RETRY, s.stepWhile(t::failJournalWrite), "the step's starting cursor was rolled back");
            s.finishSuccessfully();
            s.assertRows(2, 20, 4, 40, 6, 60, 8, 80);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForDuplicatePreparedDuringStep(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(steps(100), ROWS)) {
            s.start(true);
            Writer[] t = new Writer[1];
            assertEquals(
                    WAIT, s.stepWhile(() -> t[0] = s.writer().insert(5, 20L).prepare()));
            if (confirmed) {
                t[0].confirm();
                s.step(DUPLICATE);
                s.finishWithDuplicate(20);
            } else {
                t[0].failJournalWrite();
                s.finishSuccessfully();
            }
        }
    }

    @Test
    void failsOnDuplicateConfirmedDuringStep() {
        try (BuildFixture s = new BuildFixture(steps(100), ROWS)) {
            s.start(true);
            assertEquals(
                    DUPLICATE,
                    s.stepWhile(() -> s.writer().insert(5, 20L).prepare().confirm()));
            s.finishWithDuplicate(20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed", "prepared, confirmed", "journal error"})
    void ignoresDuplicateRepairedDuringStep(String outcome) {
        try (BuildFixture s = new BuildFixture(steps(100), 1, 7, 2, 7, 3, 30)) {
            s.start(true);
            Writer[] t = new Writer[1];
            assertNotEquals(DUPLICATE, s.stepWhile(() -> {
                t[0] = s.writer().update(2, 8L).prepare();
                if (outcome.equals("confirmed")) {
                    t[0].confirm();
                }
            }));
            if (outcome.equals("journal error")) {
                t[0].failJournalWrite();
                s.step(DUPLICATE);
                s.finishWithDuplicate(7);
            } else {
                s.finishSuccessfully();
            }
        }
    }

    @Test
    void allowsKeySwapDuringStep() {
        try (BuildFixture s = new BuildFixture(steps(100), ROWS)) {
            s.start(true);
            assertEquals(
                    PREPARED,
                    s.stepWhile(() -> s.writer()
                            .update(2, 1L)
                            .update(4, 20L)
                            .update(2, 40L)
                            .prepare()
                            .confirm()));
            s.finishSuccessfully();
            s.assertRows(2, 40, 4, 20, 6, 60, 8, 80);
        }
    }

    /** Uses backlog sizes around the threshold at which a catch-up round precedes the installation. */
    @ParameterizedTest
    @ValueSource(ints = {63, 64, 65, 300})
    void catchesUpWithLargeBacklog(int changes) {
        try (BuildFixture s = new BuildFixture(steps(1_000), ROWS)) {
            s.start(true);
            s.stepWhile(() -> {
                Writer t = s.writer();
                t.submit(() -> {
                            for (long a = 100; a < 100 + changes; a++) {
                                s.db.insert(t.transaction, a, 1_000 + a);
                            }
                        })
                        .result();
                t.prepare().confirm();
            });
            s.finishSuccessfully();
            assertEquals(4 + changes, s.db.rows().size());
        }
    }
}
