package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.RETRY;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.UNCOMPUTABLE_KEY;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.WAIT;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.indexbuild.BuildPhase;

/**
 * Tests builds and writers that encounter a row for which an index expression fails. The expression divides by column
 * B, so it fails when B is 0.
 */
class UncomputableKeysTest {
    private enum Kind {
        KEY,
        UNIQUE_KEY,
        PREDICATE;

        IndexSpec spec() {
            IndexShape shape = this == PREDICATE
                    ? new IndexShape(List.of(new IndexColumn(1, false, false)), false).withPredicate("10 / B > 0")
                    : new IndexShape(List.of(new IndexColumn("10 / B", false, false)), this == UNIQUE_KEY);
            return new IndexSpec(BuildFixture.INDEX.name(), shape, false, Collections.emptySortedMap());
        }
    }

    private static void assertBuildFails(BuildFixture s, int a) {
        s.finishWith(BuildPhase.FAILED);
        String error = s.build().status().error();
        assertNotNull(error);
        assertTrue(
                error.contains("index \"I\"")
                        && error.contains("(A) = (" + a + ")")
                        && error.contains("division by zero"),
                "names index, row and cause: " + error);
        assertFalse(s.db.indexExists(BuildFixture.INDEX.name()));
    }

    private static void assertRejected(BuildFixture s, Writer w, Runnable statement) {
        TarnException error = w.submit(statement).failure(TarnException.class);
        assertEquals(ErrorCode.DIVISION_BY_ZERO, error.code());
        String message = String.valueOf(error.getMessage());
        assertTrue(
                message.contains("index \"I\"") && message.contains("(A) = (") && message.contains("division by zero"),
                "names index, row and cause: " + message);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void confirmedInvalidRowFailsBuild(Kind kind) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 0)) {
            s.start(kind.spec());
            s.runSteps(2);
            s.step(UNCOMPUTABLE_KEY);
            assertBuildFails(s, 3);
            s.assertRows(1, 1, 2, 2, 3, 0);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void ignoresRowRepairedBeforeScan(Kind kind) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 0, 3, 0)) {
            s.start(kind.spec());
            s.runSteps(1);
            s.writer().update(2, 5L).delete(3).prepare().confirm();
            s.finishWith(BuildPhase.DONE);
            assertEquals(
                    kind == Kind.PREDICATE ? Set.of("(1, 1)", "(5, 2)") : Set.of("(10, 1)", "(2, 2)"),
                    s.db.entries(BuildFixture.INDEX.name()));
        }
    }

    /** The step still scans the old row, because it reads the version in which it started. */
    @Test
    void retriesWhenRowIsRepairedDuringStep() {
        try (BuildFixture s = new BuildFixture(BuildOptions.DEFAULT.withStepRows(2), 1, 1, 2, 0)) {
            s.start(Kind.KEY.spec());
            assertEquals(
                    RETRY, s.stepWhile(() -> s.writer().update(2, 5L).prepare().confirm()));
            s.finishWith(BuildPhase.DONE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForPreparedInvalidRow(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer w = s.writer().update(2, 0L).prepare();
            s.start(Kind.KEY.spec(), w);
            s.runSteps(1);
            s.step(WAIT);
            if (confirmed) {
                w.confirm();
                assertBuildFails(s, 2);
            } else {
                w.failJournalWrite();
                s.finishWith(BuildPhase.DONE);
                assertEquals(Set.of("(10, 1)", "(5, 2)"), s.db.entries(BuildFixture.INDEX.name()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void preparedRepairDecidesBuildOutcome(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 0)) {
            s.start(Kind.UNIQUE_KEY.spec());
            s.runSteps(1);
            Writer w = s.writer().update(2, 2L).prepare();
            s.step(PREPARED);
            if (confirmed) {
                w.confirm();
                s.finishWith(BuildPhase.DONE);
            } else {
                w.failJournalWrite();
                s.step(UNCOMPUTABLE_KEY);
                assertBuildFails(s, 2);
            }
        }
    }

    @Test
    void failsWhenRepairRollsBackDuringStep() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 0)) {
            s.start(Kind.KEY.spec());
            s.runSteps(1);
            s.confirmAll();
            Writer w = s.writer().update(2, 2L).prepare();
            assertEquals(UNCOMPUTABLE_KEY, s.stepWhile(w::failJournalWrite));
            assertBuildFails(s, 2);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void rejectsInvalidRowAtStatement(Kind kind) {
        try (BuildFixture s = new BuildFixture(1, 1, 5, 5)) {
            s.start(kind.spec());
            s.runSteps(1);
            Writer w = s.writer();
            assertRejected(s, w, () -> s.db.insert(w.transaction, 0, 0L));
            assertRejected(s, w, () -> s.db.insert(w.transaction, 9, 0L));
            assertRejected(s, w, () -> s.db.update(w.transaction, 1, 0L));
            assertRejected(s, w, () -> s.db.update(w.transaction, 5, 0L));
            w.insert(3, 3L).prepare().confirm();
            s.finishWith(BuildPhase.DONE);
            s.assertRows(1, 1, 3, 3, 5, 5);
            Writer later = s.writer();
            assertRejected(s, later, () -> s.db.insert(later.transaction, 9, 0L));
            later.insert(9, null).prepare().confirm();
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void rejectsWriteFromBeforeRegistrationAtPrepare(Kind kind) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer left = s.writer().insert(0, 0L);
            Writer right = s.writer().insert(9, 0L);
            Writer resolved = s.writer().insert(8, 0L);
            s.start(kind.spec());
            s.runSteps(1);
            resolved.update(8, 8L).prepare();
            left.assertPrepareFails(ErrorCode.DIVISION_BY_ZERO);
            right.assertPrepareFails(ErrorCode.DIVISION_BY_ZERO);
            resolved.confirm();
            s.finishWith(BuildPhase.DONE);
            s.assertRows(1, 1, 2, 2, 8, 8);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allowsUpdatingAndDeletingUnscannedInvalidRows(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 5, 0, 6, 0)) {
            s.start(Kind.UNIQUE_KEY.spec());
            s.runSteps(1);
            Writer w = s.writer().update(5, 5L).delete(6).prepare();
            if (confirmed) {
                w.confirm();
                s.finishWith(BuildPhase.DONE);
                s.assertRows(1, 1, 5, 5);
            } else {
                w.failJournalWrite();
                s.assertRows(1, 1, 5, 0, 6, 0);
                assertBuildFails(s, 5);
            }
        }
    }

    @Test
    void uniqueCheckIgnoresPreparedInvalidRows() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer old = s.writer().insert(9, 0L).prepare();
            s.start(Kind.UNIQUE_KEY.spec(), old);
            s.writer().insert(8, 5L).prepare();
            old.failJournalWrite();
            s.finishWith(BuildPhase.DONE);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void blockingCreateIndexReportsInvalidRow(Kind kind) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 0)) {
            Writer w = s.writer();
            Call<?> call = w.submit(() -> w.transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    statement -> statement.schema().createIndex(s.db.table(), kind.spec())));
            TarnException failure = call.failure(TarnException.class);
            assertEquals(ErrorCode.DIVISION_BY_ZERO, failure.code());
            assertTrue(String.valueOf(failure.getMessage()).contains("(A) = (2)"), failure::getMessage);
            w.rollback();
        }
    }
}
