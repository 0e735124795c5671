package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.COMPLETE;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.WAIT;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.indexbuild.BuildPhase;

/**
 * Replays the schedules that broke online index builds in Tarantool, as collected for its RFC "Index Build 4.x". The
 * numbers in test names are Tarantool issue numbers; {@code docs/internals/online-index-build.md} lists them.
 */
class TarantoolScenariosTest {
    private static long[] tenRows() {
        long[] pairs = new long[20];
        for (int i = 0; i < 10; i++) {
            pairs[2 * i] = i + 1;
            pairs[2 * i + 1] = i + 1;
        }
        return pairs;
    }

    private static Object[] tenRowsAsObjects() {
        Object[] pairs = new Object[20];
        for (int i = 0; i < 20; i++) {
            pairs[i] = tenRows()[i];
        }
        return pairs;
    }

    private static Writer replaceAll(BuildFixture s, int from, int to) {
        Writer t = s.writer();
        for (long a = from; a <= to; a++) {
            t.update(a, a + 100);
        }
        return t;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10930BuildStartsOnPreparedRowsThatRollBack(boolean unique) {
        try (BuildFixture s = new BuildFixture(tenRows())) {
            Writer t = replaceAll(s, 1, 10).prepare();
            s.start(unique);
            s.runSteps(10);
            t.failJournalWrite();
            s.finishSuccessfully();
            s.assertRows(tenRowsAsObjects());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10931BuildScansPreparedRowsThatRollBack(boolean unique) {
        try (BuildFixture s = new BuildFixture(tenRows())) {
            s.start(unique);
            s.runSteps(1);
            Writer t = replaceAll(s, 3, 9).prepare();
            s.runSteps(8);
            t.failJournalWrite();
            s.finishSuccessfully();
            s.assertRows(tenRowsAsObjects());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10929BuildStartsWhileATransactionWaitsForItsQuorum(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            Writer t = s.writer().insert(2, 2L).prepare();
            s.start(true);
            if (confirmed) {
                t.confirm();
            } else {
                t.failJournalWrite();
            }
            s.finishSuccessfully();
            assertEquals(confirmed, s.db.entries("I").contains("(2, 2)"));
        }
    }

    @Test
    void issue11119IncludesAllQueuedCommits() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            Writer t1 = s.writer().insert(2, 2L).prepare();
            Writer t2 = s.writer().insert(3, 3L).prepare();
            s.start(true);
            t1.confirm();
            assertFalse(t2.isDecided());
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2, 3, 3);
        }
    }

    @Test
    void issue12261PreparedRowsSurviveAnyDdl() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer t = s.writer().insert(0, 4L).prepare();
            Writer ddl = s.writer();
            ddl.submit(() -> ddl.transaction.execute("CREATE SCHEMA X", Cancellation.never(), statement -> {
                        statement.schema().createSchema("X");
                        return 0;
                    }))
                    .result();
            ddl.rollback();
            s.start(true);
            s.runSteps(3);
            t.failJournalWrite();
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void issue12261DependentWritersFailAfterRollback() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            Writer t = s.writer().insert(0, 4L).prepare();
            s.start(true);
            s.runSteps(1);
            Writer inserting = s.writer();
            Call<?> waiting = inserting.submit(() -> s.db.insert(inserting.transaction, 0, 6L));
            assertTrue(waiting.isBlocked(), "the outcome of {0, 4} decides whether {0, 6} is a duplicate");
            Writer unrelated = s.writer().update(1, 7L);
            t.failJournalWrite();
            waiting.result();
            inserting.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            unrelated.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            s.finishSuccessfully();
            s.assertRows(1, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue12284BuildWaitsForAPreparedDuplicate(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(1);
            Writer t = s.writer().insert(3, 2L).prepare();
            s.step(PREPARED);
            s.step(WAIT);
            s.runBuild();
            assertEquals(BuildPhase.WAITING_FOR_DUPLICATE, s.build().status().phase());
            if (confirmed) {
                t.confirm();
                s.finishWithDuplicate(2);
                s.assertRows(1, 1, 2, 2, 3, 2);
            } else {
                t.failJournalWrite();
                s.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unconfirmedRepairDecidesBuildOutcome(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 2)) {
            s.start(true);
            s.runSteps(1);
            Writer t = s.writer().update(3, 3L).prepare();
            s.runSteps(2);
            s.step(COMPLETE);
            s.activate();
            if (confirmed) {
                t.confirm();
                s.finishSuccessfully();
            } else {
                t.failJournalWrite();
                s.finishWithDuplicate(2);
            }
        }
    }

    /** Runs with the build cursor before, between and after the two rows. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void rejectsConcurrentDuplicateAtStatement(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 3, 3, 5, 4)) {
            s.start(true);
            s.runSteps(steps);
            Writer t1 = s.writer().insert(4, 5L).prepare();
            Writer t2 = s.writer();
            Call<?> second = t2.submit(() -> s.db.insert(t2.transaction, 2, 5L));
            assertTrue(second.isBlocked(), "must wait for the prepared row with the same key");
            t1.confirm();
            assertEquals(ErrorCode.UNIQUE_VIOLATION, failure(second));
            t2.rollback();
            s.finishSuccessfully();
        }
    }

    /** Both statements ran before the index was registered, so only the prepare can detect the duplicate. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void rejectsConcurrentDuplicateAtPrepare(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 3, 3, 5, 4)) {
            Writer t1 = s.writer().insert(4, 5L);
            Writer t2 = s.writer().insert(2, 5L);
            s.start(true);
            s.runSteps(steps);
            t1.prepare();
            t2.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            s.finishSuccessfully();
        }
    }

    @Test
    void issue12319IndexesRowAfterItsUpdateRollsBack() {
        try (BuildFixture s = new BuildFixture(tenRows())) {
            s.start(false);
            s.runSteps(1);
            Writer t = s.writer().update(2, 100L).prepare();
            t.failJournalWrite();
            s.runSteps(9);
            s.finishSuccessfully();
            s.assertRows(tenRowsAsObjects());
            assertTrue(s.db.entries("I").contains("(2, 2)"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7, 10})
    void issue10170SmallTransactionCommitsAnywhere(int steps) {
        try (BuildFixture s = new BuildFixture(tenRows())) {
            s.start(true);
            s.runSteps(steps);
            s.writer().update(4, 40L).prepare().confirm();
            s.writer().insert(11, 11L).prepare().confirm();
            s.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue5958IgnoresRolledBackWriter(boolean unique) {
        for (int steps = 0; steps <= 3; steps++) {
            for (boolean fullRollback : new boolean[] {true, false}) {
                try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
                    s.start(unique);
                    s.runSteps(steps);
                    Writer t = s.writer();
                    Savepoint savepoint = t.transaction.savepoint();
                    t.insert(0, 10L).update(1, 11L).delete(2);
                    if (fullRollback) {
                        t.rollback();
                    } else {
                        t.transaction.rollbackTo(savepoint);
                        t.actor.call(t.transaction::commit).result();
                    }
                    s.finishSuccessfully();
                    s.assertRows(1, 1, 2, 2, 3, 3);
                }
            }
        }
    }

    @Test
    void issue10620WriterRollsBackAfterBuildEnds() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(2);
            Writer t = s.writer().update(1, 10L).prepare();
            assertEquals(PREPARED, s.activate());
            t.failJournalWrite();
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2);
        }
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer t = s.writer().update(1, 10L);
            s.start(true);
            s.finishSuccessfully();
            t.rollback();
            s.assertRows(1, 1, 2, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void issue3458IncludesWritesFromBeforeRegistration(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 3, 3)) {
            Writer t = s.writer().insert(2, 2L).update(1, 10L).delete(3);
            s.start(true);
            s.runSteps(steps);
            t.prepare().confirm();
            s.finishSuccessfully();
            s.assertRows(1, 10, 2, 2);
        }
    }

    @Test
    void issue3578UpdatesWithTheSameKeyAreNeverADuplicate() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            s.start(true);
            for (int i = 0; i < 4; i++) {
                s.writer().update(2, 2L).prepare();
                Writer again = s.writer().update(2, 2L);
                if (i < 3) {
                    s.step(PREPARED);
                }
                again.prepare();
            }
            s.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void issue6045IndexesReinsertedRowOnce(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            s.start(true);
            s.runSteps(steps);
            Writer t = s.writer().delete(2).insert(2, 2L).prepare();
            t.confirm();
            s.finishSuccessfully();
        }
    }

    /** Runs at each cursor position, and on a public index when {@code steps} is -1. */
    @ParameterizedTest
    @CsvSource({"-1, false", "-1, true", "0, false", "0, true", "1, false", "1, true", "2, false", "2, true"})
    void issue11660KeyReuseFailsWhenDeleteRollsBack(int steps, boolean prepared) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            if (steps < 0) {
                s.finishSuccessfully();
            } else {
                s.runSteps(steps);
            }
            Writer t1 = s.writer().delete(2).prepare();
            Writer t2 = s.writer().insert(3, 2L);
            Writer later = s.writer().update(1, 20L);
            if (prepared) {
                t2.prepare();
            }
            t1.failJournalWrite();
            if (prepared) {
                t2.assertRolledBack();
            } else {
                t2.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            }
            later.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void retriesRolledBackSteps() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            Writer t = s.writer().insert(3, 3L).prepare();
            s.runSteps(3);
            t.failJournalWrite();
            s.runSteps(2);
            s.finishSuccessfully();
        }
    }

    private static ErrorCode failure(Call<?> call) {
        return call.failure(TarnException.class).code();
    }
}
