package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;

/** Tests how builds fail, pause and get canceled, and that concurrent writers are not affected. */
@OnBothEngines
class BuildLifecycleTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void canceledBuildRemovesIndexWithoutAffectingWriters(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer inProgress = fixture.writer().insert(3, 3L);
            fixture.start(true);
            fixture.runSteps(steps);
            Writer prepared = fixture.writer().update(1, 10L).prepare();
            Writer rolledBack = fixture.writer().update(2, 20L).prepare();
            fixture.build().cancel("test request");
            fixture.runBuild();
            rolledBack.failJournalWrite();
            prepared.confirm();
            fixture.finishWith(JobPhase.CANCELED);
            assertFalse(fixture.db.indexExists("I"));
            inProgress.prepare().confirm();
            fixture.assertRows(1, 10, 2, 2, 3, 3);
        }
    }

    @Test
    void failedBuildReportsRowsWithoutAffectingWriters() {
        try (BuildFixture fixture = new BuildFixture(1, 7, 2, 7)) {
            fixture.start(true);
            Writer inProgress = fixture.writer().insert(3, 7L);
            Writer prepared = fixture.writer().insert(4, 4L).prepare();
            fixture.runBuild();
            prepared.confirm();
            fixture.finishWithDuplicate(7);
            inProgress.prepare().confirm();
            fixture.assertRows(1, 7, 2, 7, 3, 7, 4, 4);
            TarnException e =
                    assertThrows(TarnException.class, () -> fixture.build().await(Cancellation.never()));
            assertEquals(ErrorCode.UNIQUE_VIOLATION, e.code());
            String message = e.getMessage();
            assertNotNull(message);
            assertTrue(message.contains("(A)=(1)") && message.contains("(A)=(2)"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropTableCancelsBuildOnlyWhenConfirmed(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer ddl = fixture.writer();
            ddl.submit(() -> dropTable(fixture, ddl)).result();
            ddl.prepare();
            fixture.runBuild();
            assertFalse(fixture.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                fixture.runBuild();
                assertEquals(JobPhase.CANCELED, fixture.build().status().phase());
            } else {
                ddl.failJournalWrite();
                fixture.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void canceledBuildWaitsForThePreparedDropOfItsTable(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer ddl = fixture.writer();
            ddl.submit(() -> dropTable(fixture, ddl)).result();
            ddl.prepare();
            fixture.build().cancel("injected by test");
            fixture.runBuild();
            assertFalse(fixture.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                fixture.runBuild();
                assertEquals(JobPhase.CANCELED, fixture.build().status().phase());
            } else {
                ddl.failJournalWrite();
                fixture.finishWith(JobPhase.CANCELED);
                assertFalse(fixture.db.indexExists("I"), "the canceled index must be removed");
            }
        }
    }

    private static void dropTable(BuildFixture fixture, Writer ddl) {
        TableDef table = fixture.db.table();
        ddl.transaction.execute("DROP TABLE T", Cancellation.never(), statement -> {
            Drops.table(statement.schema(), table);
            return 0;
        });
    }

    @Test
    void earlierWriterCommitsAfterIndexIsDropped() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.finishSuccessfully();
            Writer writer = fixture.writer().insert(3, 3L);
            Writer ddl = fixture.writer();
            ddl.submit(() -> ddl.transaction.execute("DROP INDEX I", Cancellation.never(), statement -> {
                        Drops.index(statement.schema(), BuildFixture.INDEX);
                        return 0;
                    }))
                    .result();
            ddl.prepare().confirm();
            writer.prepare().confirm();
            assertFalse(fixture.db.indexExists("I"));
            fixture.assertRows(1, 1, 2, 2, 3, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropIndexCancelsBuildOnlyWhenConfirmed(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(false);
            fixture.runSteps(1);
            Writer ddl = fixture.writer();
            ddl.submit(() -> ddl.transaction.execute("DROP INDEX I", Cancellation.never(), statement -> {
                        Drops.index(statement.schema(), BuildFixture.INDEX);
                        return 0;
                    }))
                    .result();
            ddl.prepare();
            fixture.runBuild();
            assertFalse(fixture.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                fixture.finishWith(JobPhase.CANCELED);
                assertFalse(fixture.db.indexExists("I"));
            } else {
                ddl.failJournalWrite();
                fixture.finishSuccessfully();
            }
        }
    }

    @Test
    void retriesActivationAfterCascadingRollback() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(2);
            Writer writer = fixture.writer().update(1, 5L).prepare();
            fixture.runBuild();
            assertEquals(JobPhase.ACTIVATING, fixture.build().status().phase());
            writer.failJournalWrite();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void rejectsActivationAfterStepRolledBack() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            Writer writer = fixture.writer().update(1, 5L).prepare();
            fixture.runSteps(2);
            fixture.step(ManualBuild.Outcome.COMPLETE);
            writer.failJournalWrite();
            assertEquals(ManualBuild.Outcome.RETRY, fixture.activate());
            fixture.finishSuccessfully();
        }
    }

    @Test
    void cancelDuringActivationRemovesIndex() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            fixture.runBuild();
            assertEquals(JobPhase.ACTIVATING, fixture.build().status().phase());
            fixture.build().cancel("test request");
            fixture.runBuild();
            writer.confirm();
            fixture.finishWith(JobPhase.CANCELED);
            assertFalse(fixture.db.indexExists("I"));
        }
    }

    /**
     * A foreign key starts to depend on the index while the activation is prepared. A later cancellation removes the
     * index only if the foreign key's registration rolls back.
     */
    @ParameterizedTest
    @CsvSource({
        "false, false, false",
        "false, true, false",
        "true, false, false",
        "true, true, false",
        "true, true, true"
    })
    void cancelDuringActivationKeepsIndexNeededByForeignKey(boolean unique, boolean confirmed, boolean keyRejected) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(unique);
            Writer writer = fixture.writer().insert(3, 3L).prepare();
            fixture.runBuild();
            assertEquals(JobPhase.ACTIVATING, fixture.build().status().phase());
            ForeignKeySpec key = new ForeignKeySpec(
                    "F",
                    List.of(unique ? 0 : 1),
                    fixture.db.table().name(),
                    List.of(unique ? "B" : "A"),
                    ReferentialAction.NO_ACTION,
                    ReferentialAction.NO_ACTION,
                    false,
                    false,
                    false,
                    List.of());
            Call<Job> adding = fixture.db
                    .scheduler
                    .actor("ADD FOREIGN KEY")
                    .call(() -> fixture.db
                            .database
                            .jobs()
                            .startForeignKey(fixture.db.table(), key, new TreeMap<>(), Cancellation.never()));
            assertTrue(adding.isBlocked(), () -> String.valueOf(adding.failure()));
            fixture.build().cancel("test request");
            fixture.runBuild();
            assertFalse(fixture.build().isEnded(), "the activation is still pending");
            if (keyRejected) {
                List<Long> pending = fixture.db.journal.pendingCsns();
                fixture.db.journal.acknowledge(pending.get(pending.size() - 2));
                fixture.db.journal.reject(pending.get(pending.size() - 1));
                fixture.db.scheduler.runUntilIdle();
            } else if (confirmed) {
                writer.confirm();
            } else {
                writer.failJournalWrite();
            }
            Actor thread = fixture.db.scheduler.background("tarn-job-I");
            for (int i = 0; i < 10 && !fixture.build().isEnded(); i++) {
                fixture.confirmAll();
                thread.release();
                fixture.db.scheduler.runUntilIdle();
            }
            boolean stays = confirmed && !keyRejected;
            assertEquals(
                    stays ? JobPhase.DONE : JobPhase.CANCELED,
                    fixture.build().status().phase());
            assertEquals(stays, fixture.db.indexExists("I"));
            boolean isAdded = stays || (!confirmed && !unique); // The retried registration creates its own index.
            if (isAdded) {
                adding.result();
            } else {
                adding.failure(TarnException.class);
            }
            fixture.db.scheduler.holdFutureActors(name -> false);
            fixture.db.scheduler.background("tarn-job").release();
            do {
                fixture.confirmAll();
            } while (!fixture.db.journal.pendingCsns().isEmpty());
        }
    }

    @Test
    void retriesRemovalAfterCascadingRollback() {
        try (BuildFixture fixture = new BuildFixture(1, 7, 2, 7)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(3, 3L).prepare();
            fixture.runBuild();
            writer.failJournalWrite();
            fixture.finishWithDuplicate(7);
        }
    }

    @Test
    void writersMaintainPausedIndex() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            fixture.start(true);
            fixture.step(PREPARED);
            JobPauses.pause(fixture.build());
            fixture.runBuild();
            assertEquals(JobPhase.PAUSED, fixture.build().status().phase());
            fixture.writer().update(1, 10L).prepare().confirm();
            JobPauses.resume(fixture.build());
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropTableCancelsPausedBuild(boolean pauseAfterDrop) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.step(PREPARED);
            if (!pauseAfterDrop) {
                JobPauses.pause(fixture.build());
                fixture.runBuild();
            }
            Writer ddl = fixture.writer();
            ddl.submit(() -> dropTable(fixture, ddl)).result();
            ddl.prepare().confirm();
            assertNull(
                    fixture.db.database.jobs().find(fixture.build().name()), "the dropped index's name must be free");
            if (pauseAfterDrop) {
                JobPauses.pause(fixture.build());
            }
            fixture.runBuild();
            assertEquals(JobPhase.CANCELED, fixture.build().status().phase());
        }
    }

    @Test
    void pausedBuildStaysPausedWhenADropRollsBack() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            JobPauses.pause(fixture.build());
            fixture.runBuild();
            Writer ddl = fixture.writer();
            ddl.submit(() -> dropTable(fixture, ddl)).result();
            ddl.prepare().failJournalWrite();
            assertEquals(JobPhase.PAUSED, fixture.build().status().phase());
            JobPauses.resume(fixture.build());
            fixture.finishSuccessfully();
        }
    }

    @Test
    void pausedBuildCanBeCanceled() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(true);
            JobPauses.pause(fixture.build());
            fixture.runBuild();
            fixture.build().cancel("test request");
            fixture.finishWith(JobPhase.CANCELED);
        }
    }

    @Test
    void journalFailureFailsBuild() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(2, 2L).prepare();
            fixture.runBuild();
            fixture.db.journal.fail(fixture.db.journal.pendingCsns().get(0));
            fixture.db.scheduler.runUntilIdle();
            writer.assertRolledBack();
            assertEquals(JobPhase.FAILED, fixture.build().status().phase());
            String error = fixture.build().status().error();
            assertTrue(error != null && error.contains("read-only"), error);
        }
    }

    @Test
    void cancelingWaitDoesNotCancelBuild() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(true);
            Job build = fixture.build();
            Cancellation cancellation = new Cancellation();
            Call<?> waiting = fixture.db.scheduler.actor("session").call(() -> build.await(cancellation));
            assertTrue(waiting.isBlocked());
            cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "test request"));
            fixture.db.scheduler.runUntilIdle();
            assertEquals(
                    ErrorCode.QUERY_CANCELED,
                    waiting.failure(TarnException.class).code());
            fixture.finishSuccessfully();
            build.await(Cancellation.never());
        }
    }

    @Test
    void rejectsDuplicateIndexName() {
        try (BuildFixture fixture = new BuildFixture(1, 1)) {
            fixture.start(true);
            TarnException e = assertThrows(
                    TarnException.class,
                    () -> fixture.db.database.jobs().start(fixture.db.table(), TestDatabase.indexOnB("I", false)));
            assertEquals(ErrorCode.DUPLICATE_TABLE, e.code());
            fixture.finishSuccessfully();
        }
    }
}
