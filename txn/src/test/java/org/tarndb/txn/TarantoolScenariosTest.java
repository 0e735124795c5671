package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.COMPLETE;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.job.ManualBuild.Outcome.WAIT;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.job.JobPhase;

/**
 * Replays the schedules that broke online index builds in Tarantool, as collected for its RFC "Index Build 4.x". The
 * numbers in test names are Tarantool issue numbers. The tests of recovery, dumps and clusters have the last seven items.
 *
 * <ul>
 *   <li>10930, 10931: build scans prepared rows that then roll back. Required: old rows indexed.
 *   <li>10929: build starts while a commit waits for its quorum. Required: row indexed only if confirmed.
 *   <li>11119: build starts behind several queued commits. Required: all rows indexed.
 *   <li>12261: other DDL runs, then a prepared insert rolls back. Required: row absent; dependent writers fail.
 *   <li>12284: build finds a prepared duplicate. Required: build waits for the outcome.
 *   <li>12319: update beyond the cursor rolls back. Required: old row indexed.
 *   <li>10170: small commit at any cursor position. Required: both succeed.
 *   <li>5958: writer rolls back fully or to a savepoint. Required: old rows indexed.
 *   <li>10620: writer rolls back after the build ends. Required: old rows indexed.
 *   <li>3458: writer starts before the registration. Required: its rows indexed.
 *   <li>3578: row updated repeatedly with the same key. Required: no duplicate.
 *   <li>6045: row deleted and reinserted. Required: one entry.
 *   <li>11660: key reused after a delete that then rolls back. Required: second writer fails.
 *   <li>6872: index empty at a checkpoint. Required: clean restart.
 *   <li>4066, 8530: crash or checkpoint during the build. Required: build resumes.
 *   <li>10233: build ends during a checkpoint. Required: both finish.
 *   <li>4810: dump during a step. Required: index matches the table.
 *   <li>10766: follower applies a finished build. Required: log is applied at once; copy is built in the background.
 *   <li>10932: leader steps down during the build. Required: no activation by that node.
 *   <li>12517: new leader is asked to build the same index. Required: the one build is adopted.
 * </ul>
 */
@OnBothEngines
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

    private static Writer updateRange(BuildFixture fixture, int from, int to) {
        Writer writer = fixture.writer();
        for (long a = from; a <= to; a++) {
            writer.update(a, a + 100);
        }
        return writer;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10930BuildStartsOnPreparedRowsThatRollBack(boolean unique) {
        try (BuildFixture fixture = new BuildFixture(tenRows())) {
            Writer writer = updateRange(fixture, 1, 10).prepare();
            fixture.start(unique);
            fixture.runSteps(10);
            writer.failJournalWrite();
            fixture.finishSuccessfully();
            fixture.assertRows(tenRowsAsObjects());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10931BuildScansPreparedRowsThatRollBack(boolean unique) {
        try (BuildFixture fixture = new BuildFixture(tenRows())) {
            fixture.start(unique);
            fixture.runSteps(1);
            Writer writer = updateRange(fixture, 3, 9).prepare();
            fixture.runSteps(8);
            writer.failJournalWrite();
            fixture.finishSuccessfully();
            fixture.assertRows(tenRowsAsObjects());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue10929BuildStartsWhileATransactionWaitsForItsQuorum(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            fixture.start(true);
            if (confirmed) {
                writer.confirm();
            } else {
                writer.failJournalWrite();
            }
            fixture.finishSuccessfully();
            assertEquals(confirmed, fixture.db.entries("I").contains("(2, 2)"));
        }
    }

    @Test
    void issue11119IncludesAllQueuedCommits() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            Writer t1 = fixture.writer().insert(2, 2L).prepare();
            Writer t2 = fixture.writer().insert(3, 3L).prepare();
            fixture.start(true);
            t1.confirm();
            assertFalse(t2.isDecided());
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2, 3, 3);
        }
    }

    @Test
    void issue12261PreparedRowsSurviveAnyDdl() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer writer = fixture.writer().insert(0, 4L).prepare();
            Writer ddl = fixture.writer();
            ddl.submit(() -> ddl.transaction.execute("CREATE SCHEMA X", Cancellation.never(), statement -> {
                        statement.schema().createSchema("X");
                        return 0;
                    }))
                    .result();
            ddl.rollback();
            fixture.start(true);
            fixture.runSteps(3);
            writer.failJournalWrite();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void issue12261DependentWritersFailAfterRollback() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            Writer writer = fixture.writer().insert(0, 4L).prepare();
            fixture.start(true);
            fixture.runSteps(1);
            Writer inserting = fixture.writer();
            Call<?> waiting = inserting.submit(() -> fixture.db.insert(inserting.transaction, 0, 6L));
            assertTrue(waiting.isBlocked(), "the outcome of {0, 4} decides whether {0, 6} is a duplicate");
            Writer unrelated = fixture.writer().update(1, 7L);
            writer.failJournalWrite();
            waiting.result();
            inserting.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            unrelated.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue12284BuildWaitsForAPreparedDuplicate(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer writer = fixture.writer().insert(3, 2L).prepare();
            fixture.step(PREPARED);
            fixture.step(WAIT);
            fixture.runBuild();
            assertEquals(
                    JobPhase.WAITING_FOR_DUPLICATE, fixture.build().status().phase());
            if (confirmed) {
                writer.confirm();
                fixture.finishWithDuplicate(2);
                fixture.assertRows(1, 1, 2, 2, 3, 2);
            } else {
                writer.failJournalWrite();
                fixture.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unconfirmedRepairDecidesBuildOutcome(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 2)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer writer = fixture.writer().update(3, 3L).prepare();
            fixture.runSteps(2);
            fixture.step(COMPLETE);
            fixture.activate();
            if (confirmed) {
                writer.confirm();
                fixture.finishSuccessfully();
            } else {
                writer.failJournalWrite();
                fixture.finishWithDuplicate(2);
            }
        }
    }

    /** Runs with the build cursor before, between and after the two rows. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void rejectsConcurrentDuplicateAtStatement(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3, 5, 4)) {
            fixture.start(true);
            fixture.runSteps(steps);
            Writer t1 = fixture.writer().insert(4, 5L).prepare();
            Writer t2 = fixture.writer();
            Call<?> second = t2.submit(() -> fixture.db.insert(t2.transaction, 2, 5L));
            assertTrue(second.isBlocked(), "must wait for the prepared row with the same key");
            t1.confirm();
            assertEquals(ErrorCode.UNIQUE_VIOLATION, failure(second));
            t2.rollback();
            fixture.finishSuccessfully();
        }
    }

    /** Both statements ran before the index was registered, so only the prepare can detect the duplicate. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void rejectsConcurrentDuplicateAtPrepare(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3, 5, 4)) {
            Writer t1 = fixture.writer().insert(4, 5L);
            Writer t2 = fixture.writer().insert(2, 5L);
            fixture.start(true);
            fixture.runSteps(steps);
            t1.prepare();
            t2.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            fixture.finishSuccessfully();
        }
    }

    @Test
    void issue12319IndexesRowAfterItsUpdateRollsBack() {
        try (BuildFixture fixture = new BuildFixture(tenRows())) {
            fixture.start(false);
            fixture.runSteps(1);
            Writer writer = fixture.writer().update(2, 100L).prepare();
            writer.failJournalWrite();
            fixture.runSteps(9);
            fixture.finishSuccessfully();
            fixture.assertRows(tenRowsAsObjects());
            assertTrue(fixture.db.entries("I").contains("(2, 2)"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7, 10})
    void issue10170SmallTransactionCommitsAtAnyCursorPosition(int steps) {
        try (BuildFixture fixture = new BuildFixture(tenRows())) {
            fixture.start(true);
            fixture.runSteps(steps);
            fixture.writer().update(4, 40L).prepare().confirm();
            fixture.writer().insert(11, 11L).prepare().confirm();
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void issue5958IgnoresRolledBackWriter(boolean unique) {
        for (int steps = 0; steps <= 3; steps++) {
            for (boolean fullRollback : new boolean[] {true, false}) {
                try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
                    fixture.start(unique);
                    fixture.runSteps(steps);
                    Writer writer = fixture.writer();
                    Savepoint savepoint = writer.transaction.savepoint();
                    writer.insert(0, 10L).update(1, 11L).delete(2);
                    if (fullRollback) {
                        writer.rollback();
                    } else {
                        writer.transaction.rollbackTo(savepoint);
                        writer.actor.call(writer.transaction::commit).result();
                    }
                    fixture.finishSuccessfully();
                    fixture.assertRows(1, 1, 2, 2, 3, 3);
                }
            }
        }
    }

    @Test
    void issue10620WriterRollsBackAfterBuildEnds() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(2);
            Writer writer = fixture.writer().update(1, 10L).prepare();
            assertEquals(PREPARED, fixture.activate());
            writer.failJournalWrite();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2);
        }
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer writer = fixture.writer().update(1, 10L);
            fixture.start(true);
            fixture.finishSuccessfully();
            writer.rollback();
            fixture.assertRows(1, 1, 2, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void issue3458IncludesWritesFromBeforeRegistration(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3)) {
            Writer writer = fixture.writer().insert(2, 2L).update(1, 10L).delete(3);
            fixture.start(true);
            fixture.runSteps(steps);
            writer.prepare().confirm();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 10, 2, 2);
        }
    }

    @Test
    void issue3578UpdatesWithTheSameKeyAreNeverADuplicate() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            fixture.start(true);
            for (int i = 0; i < 4; i++) {
                fixture.writer().update(2, 2L).prepare();
                Writer again = fixture.writer().update(2, 2L);
                if (i < 3) {
                    fixture.step(PREPARED);
                }
                again.prepare();
            }
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void issue6045IndexesReinsertedRowOnce(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            fixture.start(true);
            fixture.runSteps(steps);
            Writer writer = fixture.writer().delete(2).insert(2, 2L).prepare();
            writer.confirm();
            fixture.finishSuccessfully();
        }
    }

    /** Runs at each cursor position, and on an active index when {@code steps} is -1. */
    @ParameterizedTest
    @CsvSource({"-1, false", "-1, true", "0, false", "0, true", "1, false", "1, true", "2, false", "2, true"})
    void issue11660KeyReuseFailsWhenDeleteRollsBack(int steps, boolean prepared) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            if (steps < 0) {
                fixture.finishSuccessfully();
            } else {
                fixture.runSteps(steps);
            }
            Writer t1 = fixture.writer().delete(2).prepare();
            Writer t2 = fixture.writer().insert(3, 2L);
            Writer later = fixture.writer().update(1, 20L);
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
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void retriesRolledBackSteps() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(3, 3L).prepare();
            fixture.runSteps(3);
            writer.failJournalWrite();
            fixture.runSteps(2);
            fixture.finishSuccessfully();
        }
    }

    private static ErrorCode failure(Call<?> call) {
        return call.failure(TarnException.class).code();
    }
}
