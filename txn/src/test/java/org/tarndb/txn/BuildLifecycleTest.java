package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.PREPARED;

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
import org.tarndb.txn.indexbuild.BuildPhase;
import org.tarndb.txn.indexbuild.IndexBuild;
import org.tarndb.txn.indexbuild.ManualBuild;

/** Tests how builds fail, pause and get canceled, and that concurrent writers are not affected. */
class BuildLifecycleTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void canceledBuildRemovesIndexWithoutAffectingWriters(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer inProgress = s.writer().insert(3, 3L);
            s.start(true);
            s.runSteps(steps);
            Writer prepared = s.writer().update(1, 10L).prepare();
            Writer rolledBack = s.writer().update(2, 20L).prepare();
            s.build().cancel("test request");
            s.runBuild();
            rolledBack.failJournalWrite();
            prepared.confirm();
            s.finishWith(BuildPhase.CANCELED);
            assertFalse(s.db.indexExists("I"));
            inProgress.prepare().confirm();
            s.assertRows(1, 10, 2, 2, 3, 3);
        }
    }

    @Test
    void failedBuildReportsRowsWithoutAffectingWriters() {
        try (BuildFixture s = new BuildFixture(1, 7, 2, 7)) {
            s.start(true);
            Writer inProgress = s.writer().insert(3, 7L);
            Writer prepared = s.writer().insert(4, 4L).prepare();
            s.runBuild();
            prepared.confirm();
            s.finishWithDuplicate(7);
            inProgress.prepare().confirm();
            s.assertRows(1, 7, 2, 7, 3, 7, 4, 4);
            TarnException e = assertThrows(TarnException.class, () -> s.build().await(Cancellation.never()));
            assertEquals(ErrorCode.UNIQUE_VIOLATION, e.code());
            String message = e.getMessage();
            assertNotNull(message);
            assertTrue(message.contains("(A) = (1)") && message.contains("(A) = (2)"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropTableCancelsBuildOnlyWhenConfirmed(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(1);
            Writer ddl = s.writer();
            ddl.submit(() -> dropTable(s, ddl)).result();
            ddl.prepare();
            s.runBuild();
            assertFalse(s.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                s.runBuild();
                assertEquals(BuildPhase.CANCELED, s.build().status().phase());
            } else {
                ddl.failJournalWrite();
                s.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void canceledBuildWaitsForThePreparedDropOfItsTable(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(1);
            Writer ddl = s.writer();
            ddl.submit(() -> dropTable(s, ddl)).result();
            ddl.prepare();
            s.build().cancel("injected by test");
            s.runBuild();
            assertFalse(s.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                s.runBuild();
                assertEquals(BuildPhase.CANCELED, s.build().status().phase());
            } else {
                ddl.failJournalWrite();
                s.finishWith(BuildPhase.CANCELED);
                assertFalse(s.db.indexExists("I"), "the canceled index must be removed");
            }
        }
    }

    private static void dropTable(BuildFixture s, Writer ddl) {
        TableDef table = s.db.table();
        ddl.transaction.execute("DROP TABLE T", Cancellation.never(), statement -> {
            statement.schema().dropTable(table);
            return 0;
        });
    }

    @Test
    void earlierWriterCommitsAfterIndexIsDropped() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.finishSuccessfully();
            Writer t = s.writer().insert(3, 3L);
            Writer ddl = s.writer();
            ddl.submit(() -> ddl.transaction.execute("DROP INDEX I", Cancellation.never(), statement -> {
                        statement.schema().dropIndex(BuildFixture.INDEX);
                        return 0;
                    }))
                    .result();
            ddl.prepare().confirm();
            t.prepare().confirm();
            assertFalse(s.db.indexExists("I"));
            s.assertRows(1, 1, 2, 2, 3, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropIndexCancelsBuildOnlyWhenConfirmed(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(false);
            s.runSteps(1);
            Writer ddl = s.writer();
            ddl.submit(() -> ddl.transaction.execute("DROP INDEX I", Cancellation.never(), statement -> {
                        statement.schema().dropIndex(BuildFixture.INDEX);
                        return 0;
                    }))
                    .result();
            ddl.prepare();
            s.runBuild();
            assertFalse(s.build().isEnded(), "the drop may still be rolled back");
            if (confirmed) {
                ddl.confirm();
                s.finishWith(BuildPhase.CANCELED);
                assertFalse(s.db.indexExists("I"));
            } else {
                ddl.failJournalWrite();
                s.finishSuccessfully();
            }
        }
    }

    @Test
    void retriesActivationAfterCascadingRollback() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(2);
            Writer t = s.writer().update(1, 5L).prepare();
            s.runBuild();
            assertEquals(BuildPhase.ACTIVATING, s.build().status().phase());
            t.failJournalWrite();
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void rejectsActivationAfterStepRolledBack() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            Writer t = s.writer().update(1, 5L).prepare();
            s.runSteps(2);
            s.step(ManualBuild.Outcome.COMPLETE);
            t.failJournalWrite();
            assertEquals(ManualBuild.Outcome.RETRY, s.activate());
            s.finishSuccessfully();
        }
    }

    @Test
    void cancelDuringActivationRemovesIndex() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            s.start(true);
            Writer t = s.writer().insert(2, 2L).prepare();
            s.runBuild();
            assertEquals(BuildPhase.ACTIVATING, s.build().status().phase());
            s.build().cancel("test request");
            s.runBuild();
            t.confirm();
            s.finishWith(BuildPhase.CANCELED);
            assertFalse(s.db.indexExists("I"));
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
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(unique);
            Writer t = s.writer().insert(3, 3L).prepare();
            s.runBuild();
            assertEquals(BuildPhase.ACTIVATING, s.build().status().phase());
            ForeignKeySpec key = new ForeignKeySpec(
                    "F",
                    List.of(unique ? 0 : 1),
                    s.db.table().name(),
                    List.of(unique ? "B" : "A"),
                    ReferentialAction.NO_ACTION,
                    ReferentialAction.NO_ACTION,
                    false,
                    false);
            Call<IndexBuild> adding = s.db.scheduler
                    .actor("ADD FOREIGN KEY")
                    .call(() -> s.db.database
                            .builds()
                            .startForeignKey(s.db.table(), key, new TreeMap<>(), Cancellation.never()));
            assertTrue(adding.isBlocked(), () -> String.valueOf(adding.failure()));
            s.build().cancel("test request");
            s.runBuild();
            assertFalse(s.build().isEnded(), "the activation is still pending");
            if (keyRejected) {
                List<Long> pending = s.db.journal.pendingCsns();
                s.db.journal.acknowledge(pending.get(pending.size() - 2));
                s.db.journal.reject(pending.get(pending.size() - 1));
                s.db.scheduler.runUntilIdle();
            } else if (confirmed) {
                t.confirm();
            } else {
                t.failJournalWrite();
            }
            Actor thread = s.db.scheduler.background("tarn-build-I");
            for (int i = 0; i < 10 && !s.build().isEnded(); i++) {
                s.confirmAll();
                thread.unhold();
                s.db.scheduler.runUntilIdle();
            }
            boolean stays = confirmed && !keyRejected;
            assertEquals(
                    stays ? BuildPhase.DONE : BuildPhase.CANCELED,
                    s.build().status().phase());
            assertEquals(stays, s.db.indexExists("I"));
            boolean isAdded = stays || (!confirmed && !unique); // The retried registration creates its own index.
            if (isAdded) {
                adding.result();
            } else {
                adding.failure(TarnException.class);
            }
            s.db.scheduler.holdStarted(name -> false);
            s.db.scheduler.background("tarn-build").unhold();
            do {
                s.confirmAll();
            } while (!s.db.journal.pendingCsns().isEmpty());
        }
    }

    @Test
    void retriesRemovalAfterCascadingRollback() {
        try (BuildFixture s = new BuildFixture(1, 7, 2, 7)) {
            s.start(true);
            Writer t = s.writer().insert(3, 3L).prepare();
            s.runBuild();
            t.failJournalWrite();
            s.finishWithDuplicate(7);
        }
    }

    @Test
    void writersMaintainPausedIndex() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            s.start(true);
            s.step(PREPARED);
            s.build().pause();
            s.runBuild();
            assertEquals(BuildPhase.PAUSED, s.build().status().phase());
            s.writer().update(1, 10L).prepare().confirm();
            s.build().resume();
            s.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropTableCancelsPausedBuild(boolean pauseAfterDrop) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.step(PREPARED);
            if (!pauseAfterDrop) {
                s.build().pause();
                s.runBuild();
            }
            Writer ddl = s.writer();
            ddl.submit(() -> dropTable(s, ddl)).result();
            ddl.prepare().confirm();
            assertNull(s.db.database.builds().find(s.build().indexName()), "the dropped index's name must be free");
            if (pauseAfterDrop) {
                s.build().pause();
            }
            s.runBuild();
            assertEquals(BuildPhase.CANCELED, s.build().status().phase());
        }
    }

    @Test
    void pausedBuildStaysPausedWhenADropRollsBack() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.build().pause();
            s.runBuild();
            Writer ddl = s.writer();
            ddl.submit(() -> dropTable(s, ddl)).result();
            ddl.prepare().failJournalWrite();
            assertEquals(BuildPhase.PAUSED, s.build().status().phase());
            s.build().resume();
            s.finishSuccessfully();
        }
    }

    @Test
    void pausedBuildCanBeCanceled() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            s.start(true);
            s.build().pause();
            s.runBuild();
            s.build().cancel("test request");
            s.finishWith(BuildPhase.CANCELED);
        }
    }

    @Test
    void journalFailureFailsBuild() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            s.start(true);
            Writer t = s.writer().insert(2, 2L).prepare();
            s.runBuild();
            s.db.journal.fail(s.db.journal.pendingCsns().get(0));
            s.db.scheduler.runUntilIdle();
            t.assertRolledBack();
            assertEquals(BuildPhase.FAILED, s.build().status().phase());
            String error = s.build().status().error();
            assertTrue(error != null && error.contains("read-only"), error);
        }
    }

    @Test
    void cancelingWaitDoesNotCancelBuild() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            s.start(true);
            IndexBuild build = s.build();
            Cancellation cancellation = new Cancellation();
            Call<?> waiting = s.db.scheduler.actor("session").call(() -> build.await(cancellation));
            assertTrue(waiting.isBlocked());
            cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "test request"));
            s.db.scheduler.runUntilIdle();
            assertEquals(
                    ErrorCode.QUERY_CANCELED,
                    waiting.failure(TarnException.class).code());
            s.finishSuccessfully();
            build.await(Cancellation.never());
        }
    }

    @Test
    void rejectsDuplicateIndexName() {
        try (BuildFixture s = new BuildFixture(1, 1)) {
            s.start(true);
            TarnException e = assertThrows(
                    TarnException.class,
                    () -> s.db.database.builds().start(s.db.table(), TestDatabase.indexOnB("I", false)));
            assertEquals(ErrorCode.DUPLICATE_TABLE, e.code());
            s.finishSuccessfully();
        }
    }
}
