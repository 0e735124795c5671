package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.job.ManualBuild.Outcome.RETRY;
import static org.tarndb.txn.job.ManualBuild.Outcome.UNCOMPUTABLE_KEY;
import static org.tarndb.txn.job.ManualBuild.Outcome.WAIT;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/**
 * Tests builds and writers that encounter a row for which an index expression fails. The expression divides by column
 * B, so it fails when B is 0.
 */
@OnBothEngines
class UncomputableKeysTest {
    private enum Kind {
        KEY,
        UNIQUE_KEY,
        INVERTED_KEY,
        PREDICATE;

        IndexSpec spec() {
            IndexShape shape = this == PREDICATE
                    ? new IndexShape(List.of(new IndexColumn(1, false, false)), false)
                            .withPredicate(new StoredSql("10 / B > 0"))
                    : new IndexShape(
                            List.of(new IndexColumn(new StoredSql("10 / B"), false, false)), this == UNIQUE_KEY);
            shape = this == INVERTED_KEY ? shape.withMethod(IndexMethod.GIN, true, List.of()) : shape;
            return new IndexSpec(BuildFixture.INDEX.name(), shape, false, Collections.emptySortedMap());
        }
    }

    private static void assertBuildFails(BuildFixture fixture, int a) {
        fixture.finishWith(JobPhase.FAILED);
        String error = fixture.build().status().error();
        assertNotNull(error);
        assertTrue(
                error.contains("index \"I\"")
                        && error.contains("(A)=(" + a + ")")
                        && error.contains("division by zero"),
                "names index, row and cause: " + error);
        assertFalse(fixture.db.indexExists(BuildFixture.INDEX.name()));
    }

    private static void assertRejected(BuildFixture fixture, Writer writer, Runnable statement) {
        TarnException error = writer.submit(statement).failure(TarnException.class);
        assertEquals(ErrorCode.DIVISION_BY_ZERO, error.code());
        String message = String.valueOf(error.getMessage());
        assertTrue(
                message.contains("index \"I\"") && message.contains("(A)=(") && message.contains("division by zero"),
                "names index, row and cause: " + message);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void confirmedInvalidRowFailsBuild(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 0)) {
            fixture.start(kind.spec());
            fixture.runSteps(2);
            fixture.step(UNCOMPUTABLE_KEY);
            assertBuildFails(fixture, 3);
            fixture.assertRows(1, 1, 2, 2, 3, 0);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void tableCheckReportsInvalidRow(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(kind.spec());
            fixture.finishWith(JobPhase.DONE);
            TestDatabase db = fixture.db;
            DatabaseVersion version = db.database.confirmedVersion();
            TableVersion data = Objects.requireNonNull(version.table(db.table().id()));
            DatabaseVersion damaged =
                    version.withTable(db.table().id(), data.withRows(data.rows().put(db.key(1), db.row(1, 0L))));

            assertEquals(
                    List.of("OK", "could not evaluate index expression: division by zero"),
                    TableCheck.check(damaged, db.table(), Cancellation.never()).stream()
                            .map(CheckResult::status)
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void ignoresRowRepairedBeforeScan(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 0, 3, 0)) {
            fixture.start(kind.spec());
            fixture.runSteps(1);
            fixture.writer().update(2, 5L).delete(3).prepare().confirm();
            fixture.finishWith(JobPhase.DONE);
            Set<String> entries = fixture.db.entries(BuildFixture.INDEX.name());
            if (kind == Kind.INVERTED_KEY) {
                assertEquals(Long.bitCount(10) + Long.bitCount(2), entries.size());
            } else {
                assertEquals(
                        kind == Kind.PREDICATE ? Set.of("(1, 1)", "(5, 2)") : Set.of("(10, 1)", "(2, 2)"), entries);
            }
        }
    }

    /** The step still scans the old row, because it reads the version in which it started. */
    @Test
    void retriesWhenRowIsRepairedDuringStep() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT.withStepRows(2), 1, 1, 2, 0)) {
            fixture.start(Kind.KEY.spec());
            assertEquals(
                    RETRY,
                    fixture.stepWhile(
                            () -> fixture.writer().update(2, 5L).prepare().confirm()));
            fixture.finishWith(JobPhase.DONE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForPreparedInvalidRow(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer writer = fixture.writer().update(2, 0L).prepare();
            fixture.start(Kind.KEY.spec(), writer);
            fixture.runSteps(1);
            fixture.step(WAIT);
            if (confirmed) {
                writer.confirm();
                assertBuildFails(fixture, 2);
            } else {
                writer.failJournalWrite();
                fixture.finishWith(JobPhase.DONE);
                assertEquals(Set.of("(10, 1)", "(5, 2)"), fixture.db.entries(BuildFixture.INDEX.name()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void preparedRepairDecidesBuildOutcome(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 0)) {
            fixture.start(Kind.UNIQUE_KEY.spec());
            fixture.runSteps(1);
            Writer writer = fixture.writer().update(2, 2L).prepare();
            fixture.step(PREPARED);
            if (confirmed) {
                writer.confirm();
                fixture.finishWith(JobPhase.DONE);
            } else {
                writer.failJournalWrite();
                fixture.step(UNCOMPUTABLE_KEY);
                assertBuildFails(fixture, 2);
            }
        }
    }

    @Test
    void failsWhenRepairRollsBackDuringStep() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 0)) {
            fixture.start(Kind.KEY.spec());
            fixture.runSteps(1);
            fixture.confirmAll();
            Writer writer = fixture.writer().update(2, 2L).prepare();
            assertEquals(UNCOMPUTABLE_KEY, fixture.stepWhile(writer::failJournalWrite));
            assertBuildFails(fixture, 2);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void rejectsInvalidRowAtStatement(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 5, 5)) {
            fixture.start(kind.spec());
            fixture.runSteps(1);
            Writer writer = fixture.writer();
            assertRejected(fixture, writer, () -> fixture.db.insert(writer.transaction, 0, 0L));
            assertRejected(fixture, writer, () -> fixture.db.insert(writer.transaction, 9, 0L));
            assertRejected(fixture, writer, () -> fixture.db.update(writer.transaction, 1, 0L));
            assertRejected(fixture, writer, () -> fixture.db.update(writer.transaction, 5, 0L));
            writer.insert(3, 3L).prepare().confirm();
            fixture.finishWith(JobPhase.DONE);
            fixture.assertRows(1, 1, 3, 3, 5, 5);
            Writer later = fixture.writer();
            assertRejected(fixture, later, () -> fixture.db.insert(later.transaction, 9, 0L));
            later.insert(9, null).prepare().confirm();
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void rejectsWriteFromBeforeRegistrationAtPrepare(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer left = fixture.writer().insert(0, 0L);
            Writer right = fixture.writer().insert(9, 0L);
            Writer resolved = fixture.writer().insert(8, 0L);
            fixture.start(kind.spec());
            fixture.runSteps(1);
            resolved.update(8, 8L).prepare();
            left.assertPrepareFails(ErrorCode.DIVISION_BY_ZERO);
            right.assertPrepareFails(ErrorCode.DIVISION_BY_ZERO);
            resolved.confirm();
            fixture.finishWith(JobPhase.DONE);
            fixture.assertRows(1, 1, 2, 2, 8, 8);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allowsUpdatingAndDeletingUnscannedInvalidRows(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 5, 0, 6, 0)) {
            fixture.start(Kind.UNIQUE_KEY.spec());
            fixture.runSteps(1);
            Writer writer = fixture.writer().update(5, 5L).delete(6).prepare();
            if (confirmed) {
                writer.confirm();
                fixture.finishWith(JobPhase.DONE);
                fixture.assertRows(1, 1, 5, 5);
            } else {
                writer.failJournalWrite();
                fixture.assertRows(1, 1, 5, 0, 6, 0);
                assertBuildFails(fixture, 5);
            }
        }
    }

    @Test
    void uniqueCheckIgnoresPreparedInvalidRows() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer old = fixture.writer().insert(9, 0L).prepare();
            fixture.start(Kind.UNIQUE_KEY.spec(), old);
            fixture.writer().insert(8, 5L).prepare();
            old.failJournalWrite();
            fixture.finishWith(JobPhase.DONE);
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void blockingCreateIndexReportsInvalidRow(Kind kind) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 0)) {
            Writer writer = fixture.writer();
            Call<?> call = writer.submit(() -> writer.transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    statement -> statement.schema().indexes().createIndex(fixture.db.table(), kind.spec())));
            TarnException failure = call.failure(TarnException.class);
            assertEquals(ErrorCode.DIVISION_BY_ZERO, failure.code());
            assertTrue(String.valueOf(failure.getMessage()).contains("(A)=(2)"), failure::getMessage);
            writer.rollback();
        }
    }
}
