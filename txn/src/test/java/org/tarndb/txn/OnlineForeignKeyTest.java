package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.ForeignKeyFixture.assertFailed;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.ChangesPreparation;
import org.tarndb.txn.commit.ConcurrentRegistrations;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;

/**
 * Tests adding a foreign key online: validation of existing rows, transactions that write before the key is enforced
 * and commit afterward, and concurrent DDL. A version in which the key is active must have no orphans.
 */
@OnBothEngines
class OnlineForeignKeyTest {
    /** The outcome of a prepared transaction. */
    enum Outcome {
        CONFIRMED,
        JOURNAL_ERROR
    }

    private static OnlineForeignKeyFixture fixture(boolean toUnique) {
        return new OnlineForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(toUnique));
    }

    private static OnlineForeignKeyFixture onDelete(ReferentialAction action) {
        return new OnlineForeignKeyFixture(
                new ForeignKeyFixture.KeyOptions(false, action, ReferentialAction.NO_ACTION, false));
    }

    private static void decide(ForeignKeyFixture.Writer writer, Outcome outcome) {
        if (outcome == Outcome.CONFIRMED) {
            writer.confirm();
        } else {
            writer.failJournalWrite();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void activatesKeyWhenAllRowsAreValid(boolean toUnique) {
        try (OnlineForeignKeyFixture fixture = fixture(toUnique)) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 2}});
            fixture.commit(transaction -> fixture.tables.insertChild(transaction, 12, null));
            fixture.register();
            fixture.prepareIndex();
            fixture.finish(JobPhase.DONE);
            ForeignKeyFixture.Writer late = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            assertFailed(
                    ErrorCode.FOREIGN_KEY_VIOLATION,
                    late.submit(() -> fixture.tables.insertChild(late.transaction, 13, 9L)));
            late.rollback();
        }
    }

    @Test
    void enforcesKeyImmediatelyWithExistingIndex() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            fixture.commit(transaction -> transaction.execute("CREATE INDEX", Cancellation.never(), statement -> {
                IndexSpec spec = new IndexSpec("I", List.of(new IndexColumn(1, true, false)), false, false);
                return statement.schema().indexes().createIndex(fixture.tables.table(ForeignKeyFixture.CHILD), spec);
            }));
            fixture.register();
            assertEquals(ForeignKeyState.VALIDATING, fixture.state(fixture.db.database.confirmedVersion()));
            assertEquals(
                    1, fixture.tables.table(ForeignKeyFixture.CHILD).indexes().size());
            fixture.finish(JobPhase.DONE);
            fixture.commit(transaction -> transaction.execute("DROP INDEX I", Cancellation.never(), statement -> {
                Drops.index(statement.schema(), new ObjectName("public", "I"));
                return 0;
            }));
            assertTrue(fixture.tables
                    .table(ForeignKeyFixture.CHILD)
                    .indexes()
                    .get(0)
                    .isOwnedByForeignKey());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orphanFailsBuild(boolean toUnique) {
        try (OnlineForeignKeyFixture fixture = fixture(toUnique)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            fixture.register();
            fixture.finishWithOrphan(11, toUnique ? "(P)=(107)" : "(P)=(7)");
            assertEquals(Map.of(10L, 1L, 11L, 7L), fixture.tables.children());
        }
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void waitsForPreparedRepairOfOrphan(Outcome outcome) {
        for (int repair = 0; repair < 3; repair++) {
            try (OnlineForeignKeyFixture fixture = fixture(false)) {
                fixture.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
                fixture.register();
                fixture.buildIndex();
                ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
                switch (repair) {
                    case 0 -> writer.execute(() -> fixture.tables.deleteChild(writer.transaction, 11));
                    case 1 -> writer.execute(() -> fixture.tables.reparentChild(writer.transaction, 11, 1L));
                    default -> writer.execute(() -> fixture.tables.insertParent(writer.transaction, 7));
                }
                writer.prepare();
                fixture.run();
                assertEquals(JobPhase.VALIDATING, fixture.build().status().phase());
                decide(writer, outcome);
                if (outcome == Outcome.CONFIRMED) {
                    fixture.finish(JobPhase.DONE);
                } else {
                    fixture.finishWithOrphan(11, "(P)=(7)");
                }
            }
        }
    }

    @Test
    void doesNotWaitForInProgressRepairOfOrphan() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{11, 7}});
            fixture.register();
            ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> fixture.tables.deleteChild(writer.transaction, 11));
            fixture.finishWithOrphan(11, "(P)=(7)");
            writer.commitAndConfirm();
        }
    }

    @Test
    void allowsUpdatingExistingOrphan() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            fixture.register();
            fixture.buildIndex();
            fixture.commit(transaction -> fixture.tables.reparentChild(transaction, 11, 7L));
            fixture.commit(transaction -> fixture.tables.renumberChild(transaction, 11, 5));
            fixture.finishWithOrphan(5, "(P)=(7)");
        }
    }

    /** A prepared commit moves the orphan behind the scan position, then rolls back with the repair before it. */
    @Test
    void findsOrphanAfterRepairAndMoveRollBack() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            fixture.register();
            fixture.buildIndex();
            ForeignKeyFixture.Writer repairer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            repairer.execute(() -> fixture.tables.insertParent(repairer.transaction, 7));
            repairer.prepare();
            fixture.run();
            ForeignKeyFixture.Writer mover = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            mover.execute(() -> fixture.tables.renumberChild(mover.transaction, 11, 5));
            mover.prepare();
            repairer.failJournalWrite();
            fixture.confirmAll();
            fixture.finishWithOrphan(11, "(P)=(7)");
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void checksWritesFromBeforeEnforcementAtCommit(IsolationLevel isolation) {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer orphan = fixture.tables.writer(isolation);
            orphan.execute(() -> fixture.tables.insertChild(orphan.transaction, 11, 7L));
            ForeignKeyFixture.Writer deleter = fixture.tables.writer(isolation);
            deleter.execute(() -> fixture.tables.deleteParent(deleter.transaction, 1));
            ForeignKeyFixture.Writer good = fixture.tables.writer(isolation);
            good.execute(() -> fixture.tables.insertChild(good.transaction, 12, 2L));
            fixture.register();
            fixture.buildIndex();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, orphan.submit(orphan.transaction::commit));
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, deleter.submit(deleter.transaction::commit));
            good.commitAndConfirm();
            fixture.finish(JobPhase.DONE);
            assertEquals(Map.of(10L, 1L, 12L, 2L), fixture.tables.children());
        }
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void validatesRowsPreparedBeforeEnforcement(Outcome outcome) {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer orphan = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            orphan.execute(() -> fixture.tables.insertChild(orphan.transaction, 11, 7L));
            orphan.prepare();
            fixture.register();
            decide(orphan, outcome);
            if (outcome == Outcome.CONFIRMED) {
                fixture.finishWithOrphan(11, "(P)=(7)");
            } else {
                fixture.finish(JobPhase.DONE); // The registration also rolled back and is retried.
            }
        }
    }

    /** Neither transaction checked the key when it wrote, so both must check it at commit. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesFromBeforeEnforcementConflictAtCommit(boolean childFirst) {
        for (Outcome outcome : Outcome.values()) {
            try (OnlineForeignKeyFixture fixture = fixture(false)) {
                fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 2}});
                ForeignKeyFixture.Writer child = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
                child.execute(() -> fixture.tables.insertChild(child.transaction, 11, 1L));
                ForeignKeyFixture.Writer parent = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
                parent.execute(() -> fixture.tables.deleteParent(parent.transaction, 1));
                fixture.register();
                fixture.buildIndex();
                Call<?> early = childFirst ? child.submit(child.transaction::commit) : null;
                parent.prepare();
                Call<?> commit = early != null ? early : child.submit(child.transaction::commit);
                assertTrue(commit.isBlocked(), "must wait for the outcome of the deletion");
                decide(parent, outcome);
                fixture.confirmAll();
                assertFailed(
                        outcome == Outcome.CONFIRMED
                                ? ErrorCode.FOREIGN_KEY_VIOLATION
                                : ErrorCode.DEPENDENCY_ROLLED_BACK,
                        commit);
                fixture.finish(JobPhase.DONE);
            }
        }
    }

    @Test
    void commitTimeCheckHoldsKeyLocksUntilPrepared() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {});
            ForeignKeyFixture.Writer children = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            children.execute(() -> fixture.tables.insertChild(children.transaction, 11, 1L));
            children.execute(() -> fixture.tables.insertChild(children.transaction, 12, 2L));
            ForeignKeyFixture.Writer parent = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            fixture.register();
            fixture.buildIndex();
            ForeignKeyFixture.Writer other = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            other.execute(() -> fixture.tables.deleteParent(other.transaction, 2));
            Call<?> first = children.submit(children.transaction::commit);
            assertTrue(first.isBlocked(), "holds key 1 and waits for key 2");
            Call<?> second = parent.submit(() -> fixture.tables.deleteParent(parent.transaction, 1));
            assertTrue(second.isBlocked(), "waits for key 1");
            other.rollback();
            fixture.confirmAll();
            first.result();
            fixture.confirmAll();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, second);
            parent.rollback();
            fixture.finish(JobPhase.DONE);
            assertEquals(Map.of(11L, 1L, 12L, 2L), fixture.tables.children());
        }
    }

    /** Referential actions cannot run at commit time, so the transaction must be retried. */
    @ParameterizedTest
    @EnumSource(
            value = ReferentialAction.class,
            names = {"CASCADE", "SET_NULL"})
    void missedReferentialActionIsViolation(ReferentialAction action) {
        try (OnlineForeignKeyFixture fixture = onDelete(action)) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer deleter = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            deleter.execute(() -> fixture.tables.deleteParent(deleter.transaction, 1));
            fixture.register();
            fixture.buildIndex();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, deleter.submit(deleter.transaction::commit));
            ForeignKeyFixture.Writer again = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            again.execute(() -> fixture.tables.deleteParent(again.transaction, 1));
            again.commitAndConfirm();
            fixture.finish(JobPhase.DONE);
            assertEquals(action == ReferentialAction.CASCADE ? Map.of() : Map.of(10L, -1L), fixture.tables.children());
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void referentialActionAppliesToAllRowsOfRunningStatement(IsolationLevel isolation) {
        try (OnlineForeignKeyFixture fixture = new OnlineForeignKeyFixture(new ForeignKeyFixture.KeyOptions(
                false, ReferentialAction.NO_ACTION, ReferentialAction.CASCADE, false))) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 2}});
            ForeignKeyFixture.Writer blocker = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            blocker.execute(() -> fixture.tables.updateParentPayload(blocker.transaction, 2));
            ForeignKeyFixture.Writer mover = fixture.tables.writer(isolation);
            Call<?> update = mover.submit(() ->
                    fixture.tables.updateParentKeys(mover.transaction, new long[][] {{1, 3}, {2, 1}}));
            assertFalse(update.isDone());
            fixture.register();
            fixture.buildIndex();
            blocker.rollback();
            update.result();
            mover.commitAndConfirm();
            fixture.finish(JobPhase.DONE);
            assertEquals(Map.of(10L, 3L, 11L, 1L), fixture.tables.children());
        }
    }

    /** The children lie on both sides of the build cursor, or all beyond it. */
    @ParameterizedTest
    @EnumSource(
            value = ReferentialAction.class,
            names = {"NO_ACTION", "RESTRICT", "CASCADE", "SET_NULL"})
    void enforcesKeyWhileItsIndexIsBuilt(ReferentialAction action) {
        for (int steps = 0; steps < 3; steps++) {
            JobOptions options = JobOptions.DEFAULT.withStepRows(2);
            try (OnlineForeignKeyFixture fixture = new OnlineForeignKeyFixture(
                    new ForeignKeyFixture.KeyOptions(false, action, ReferentialAction.NO_ACTION, false),
                    new TestDatabase(1, options))) {
                fixture.tables.load(
                        new long[] {1, 2, 3, 4}, new long[][] {{10, 2}, {11, 1}, {12, 1}, {13, 2}, {14, 3}});
                fixture.register();
                for (int i = 0; i < steps; i++) {
                    new ManualBuild(fixture.db, new ObjectName("public", "FK"), options).step();
                }
                fixture.commit(transaction -> fixture.tables.deleteParent(transaction, 4));
                fixture.commit(transaction -> {
                    fixture.tables.deleteChild(transaction, 14);
                    fixture.tables.deleteParent(transaction, 3);
                });
                Consumer<Transaction> delete = transaction -> fixture.tables.deleteParent(transaction, 1);
                switch (action) {
                    case NO_ACTION -> fixture.assertFails(ErrorCode.FOREIGN_KEY_VIOLATION, delete);
                    case RESTRICT -> fixture.assertFails(ErrorCode.RESTRICT_VIOLATION, delete);
                    default -> fixture.commit(delete);
                }
                fixture.finish(JobPhase.DONE);
                long parent = action == ReferentialAction.SET_NULL ? -1 : 1;
                assertEquals(
                        action == ReferentialAction.CASCADE
                                ? Map.of(10L, 2L, 13L, 2L)
                                : Map.of(10L, 2L, 11L, parent, 12L, parent, 13L, 2L),
                        fixture.tables.children());
            }
        }
    }

    @Test
    void actionsRunBeforeTheRowsAreValidated() {
        try (OnlineForeignKeyFixture fixture = onDelete(ReferentialAction.CASCADE)) {
            fixture.tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 1}, {12, 2}, {13, 7}});
            fixture.register();
            fixture.buildIndex();
            fixture.commit(transaction -> fixture.tables.deleteParent(transaction, 1));
            assertEquals(Map.of(12L, 2L, 13L, 7L), fixture.tables.children());
            fixture.finishWithOrphan(13, "(P)=(7)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksDeferredKeyAtCommit(boolean wroteBefore) {
        try (OnlineForeignKeyFixture fixture = new OnlineForeignKeyFixture(new ForeignKeyFixture.KeyOptions(
                true, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, true))) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            if (wroteBefore) {
                writer.execute(() -> fixture.tables.insertChild(writer.transaction, 12, 5L));
            }
            fixture.register();
            fixture.buildIndex();
            if (!wroteBefore) {
                writer.execute(() -> fixture.tables.insertChild(writer.transaction, 12, 5L));
            }
            writer.execute(() -> fixture.tables.reparentChild(writer.transaction, 11, 7L));
            writer.execute(() -> fixture.tables.insertParent(writer.transaction, 5));
            writer.commitAndConfirm();
            fixture.finishWithOrphan(11, "(P)=(107)");
        }
    }

    @Test
    void prepareDetectsKeyEnforcedAfterChecks() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            var before = fixture.db.database.pipeline().tip().catalog();
            ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> fixture.tables.insertChild(writer.transaction, 11, 7L));
            fixture.register();
            Changes changes = writer.transaction.state().changes();
            fixture.buildIndex();
            assertThrows(
                    ConcurrentRegistrations.MissedException.class,
                    () -> ChangesPreparation.prepare(
                            fixture.db.database.pipeline(), changes, Durability.DEFAULT, null, null, before, true));
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, writer.submit(writer.transaction::commit));
            fixture.finish(JobPhase.DONE);
        }
    }

    @Test
    void retriesActivationAfterCascadingRollback() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            fixture.register();
            fixture.buildIndex();
            ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> fixture.tables.insertChild(writer.transaction, 11, 1L));
            writer.prepare();
            fixture.run();
            assertEquals(
                    ForeignKeyState.ACTIVE,
                    fixture.state(fixture.db.database.pipeline().tip()));
            writer.failJournalWrite();
            assertEquals(
                    ForeignKeyState.VALIDATING,
                    fixture.state(fixture.db.database.pipeline().tip()));
            fixture.finish(JobPhase.DONE);
        }
    }

    /** The state of the foreign key when the test intervenes. */
    enum Stage {
        BUILDING,
        INDEXED_IN_THE_TIP,
        VALIDATING,
        PUBLIC_IN_THE_TIP
    }

    private static OnlineForeignKeyFixture fixtureAt(Stage stage) {
        OnlineForeignKeyFixture fixture = fixture(false);
        fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
        fixture.register();
        switch (stage) {
            case BUILDING -> {}
            case INDEXED_IN_THE_TIP -> fixture.prepareIndex();
            case VALIDATING -> fixture.buildIndex();
            case PUBLIC_IN_THE_TIP -> {
                fixture.buildIndex();
                fixture.run();
            }
        }
        return fixture;
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void cancellationRemovesKeyAtEveryStage(Stage stage) {
        try (OnlineForeignKeyFixture fixture = fixtureAt(stage)) {
            fixture.build().cancel("injected by test");
            fixture.run();
            fixture.finish(JobPhase.CANCELED);
            fixture.commit(transaction -> fixture.tables.insertChild(transaction, 11, 7L));
        }
    }

    private static Call<?> dropKey(OnlineForeignKeyFixture fixture, ForeignKeyFixture.Writer ddl) {
        return ddl.submit(() -> ddl.transaction.execute("DROP CONSTRAINT", Cancellation.never(), statement -> {
            Drops.constraint(statement.schema(), fixture.tables.table(ForeignKeyFixture.CHILD), "FK", false);
            return 0;
        }));
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void dropConstraintCancelsBuildOnlyWhenConfirmed(Stage stage) {
        for (Outcome outcome : Outcome.values()) {
            try (OnlineForeignKeyFixture fixture = fixtureAt(stage)) {
                ForeignKeyFixture.Writer ddl = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
                Call<?> drop = dropKey(fixture, ddl);
                if (drop.isBlocked()) {
                    fixture.confirmAll(); // The drop waits for earlier prepared commits.
                }
                drop.result();
                Call<?> commit = ddl.submit(ddl.transaction::commit);
                List<Long> pending = fixture.db.journal.pendingCsns();
                long csn = pending.get(pending.size() - 1);
                fixture.run();
                assertFalse(fixture.build().isEnded(), "the drop may still be rolled back");
                if (outcome == Outcome.CONFIRMED) {
                    fixture.confirmAll();
                    commit.result();
                    fixture.run();
                    fixture.run();
                    assertEquals(
                            stage == Stage.PUBLIC_IN_THE_TIP ? JobPhase.DONE : JobPhase.CANCELED,
                            fixture.build().status().phase());
                    fixture.commit(transaction -> fixture.tables.insertChild(transaction, 11, 7L));
                } else {
                    pending.stream().filter(earlier -> earlier < csn).forEach(fixture.db.journal::acknowledge);
                    fixture.db.journal.reject(csn);
                    fixture.db.scheduler.runUntilIdle();
                    assertFailed(ErrorCode.COMMIT_ROLLED_BACK, commit);
                    fixture.finish(JobPhase.DONE);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void dropTableCancelsBuildAndParentRequiresCascade(Stage stage) {
        for (boolean parent : new boolean[] {false, true}) {
            try (OnlineForeignKeyFixture fixture = fixtureAt(stage)) {
                fixture.confirmAll();
                TableDef table = fixture.tables.table(parent ? ForeignKeyFixture.PARENT : ForeignKeyFixture.CHILD);
                if (parent) {
                    fixture.assertFails(ErrorCode.DEPENDENT_OBJECTS, transaction -> drop(transaction, table, false));
                }
                boolean isDone = stage == Stage.PUBLIC_IN_THE_TIP;
                fixture.commit(transaction -> drop(transaction, table, parent));
                fixture.run();
                fixture.run();
                assertEquals(
                        isDone ? JobPhase.DONE : JobPhase.CANCELED,
                        fixture.build().status().phase());
                if (parent) {
                    fixture.commit(transaction -> fixture.tables.insertChild(transaction, 11, 7L));
                }
            }
        }
    }

    private static void drop(Transaction transaction, TableDef table, boolean cascade) {
        transaction.execute("DROP TABLE", Cancellation.never(), statement -> {
            Drops.tables(statement.schema(), List.of(table), cascade);
            return 0;
        });
    }

    @Test
    void uncommittedDropOfDependencyRejectsRegistration() {
        try (OnlineForeignKeyFixture fixture = fixture(true)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer table = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            table.execute(() -> drop(table.transaction, fixture.tables.table(ForeignKeyFixture.PARENT), false));
            fixture.register();
            assertFailed(ErrorCode.OBJECT_IN_USE, fixture.registration());
            table.commitAndConfirm();
        }
        try (OnlineForeignKeyFixture fixture = fixture(true)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer unique = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            unique.execute(() -> unique.transaction.execute("DROP CONSTRAINT", Cancellation.never(), statement -> {
                Drops.constraint(statement.schema(), fixture.tables.table(ForeignKeyFixture.PARENT), "U_KEY", false);
                return 0;
            }));
            fixture.register();
            assertFailed(ErrorCode.OBJECT_IN_USE, fixture.registration());
            unique.commitAndConfirm();
        }
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer column = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            column.execute(() -> column.transaction.execute("DROP COLUMN", Cancellation.never(), statement -> {
                return statement
                        .schema()
                        .alterTable(
                                fixture.tables.table(ForeignKeyFixture.CHILD),
                                new TableAlteration.DropColumn(1, false));
            }));
            fixture.register();
            assertFailed(ErrorCode.OBJECT_IN_USE, fixture.registration());
            column.commitAndConfirm();
        }
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer key = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            key.execute(() -> key.transaction.execute("DROP PRIMARY KEY", Cancellation.never(), statement -> {
                return statement
                        .schema()
                        .alterTable(
                                fixture.tables.table(ForeignKeyFixture.PARENT),
                                new TableAlteration.ChangePrimaryKey(List.of(), "PARENT_PKEY"));
            }));
            fixture.register();
            assertFailed(ErrorCode.OBJECT_IN_USE, fixture.registration());
            key.commitAndConfirm();
        }
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void allowsAlterationsExceptTableRewrite(Stage stage) {
        try (OnlineForeignKeyFixture fixture = fixtureAt(stage)) {
            fixture.confirmAll();
            if (stage != Stage.PUBLIC_IN_THE_TIP) {
                fixture.assertFails(
                        ErrorCode.OBJECT_IN_USE,
                        transaction -> alter(
                                transaction,
                                fixture.tables.table(ForeignKeyFixture.CHILD),
                                new TableAlteration.ChangePrimaryKey(List.of(), "CHILD_PKEY")));
            }
            ColumnDef added = new ColumnDef("Z", SqlType.INTEGER, true, null);
            fixture.commit(transaction -> alter(
                    transaction,
                    fixture.tables.table(ForeignKeyFixture.PARENT),
                    new TableAlteration.DropColumn(2, false)));
            fixture.commit(transaction -> alter(
                    transaction,
                    fixture.tables.table(ForeignKeyFixture.PARENT),
                    new TableAlteration.ChangeColumn(0, new ColumnDef("NUMBER", SqlType.INTEGER, false, null))));
            fixture.commit(transaction -> transaction.execute("RENAME", Cancellation.never(), statement -> {
                statement
                        .schema()
                        .constraints()
                        .renameConstraint(fixture.tables.table(ForeignKeyFixture.CHILD), "FK", "GK");
                return 0;
            }));
            fixture.commit(transaction -> alter(
                    transaction,
                    fixture.tables.table(ForeignKeyFixture.CHILD),
                    new TableAlteration.AddColumn(added, 5L)));
            fixture.finish(JobPhase.DONE);
            ForeignKeyDef renamed = fixture.key(fixture.db.database.confirmedVersion());
            assertTrue(renamed != null && renamed.name().equals("GK"), () -> "renamed: " + renamed);
            assertTrue(fixture.db.indexExists("GK") && !fixture.db.indexExists("FK"));
        }
    }

    private static void alter(Transaction transaction, TableDef table, TableAlteration alteration) {
        transaction.execute(
                "ALTER TABLE",
                Cancellation.never(),
                statement -> statement.schema().alterTable(table, alteration));
    }

    @Test
    void rejectsLockedOrDuplicateName() {
        try (OnlineForeignKeyFixture fixture = fixture(false)) {
            fixture.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer writer = fixture.tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> writer.transaction.execute("ADD FOREIGN KEY", Cancellation.never(), statement -> {
                statement
                        .schema()
                        .constraints()
                        .addForeignKey(fixture.tables.table(ForeignKeyFixture.CHILD), fixture.tables.foreignKey());
                return 0;
            }));
            TarnException inUse = assertThrows(TarnException.class, () -> start(fixture));
            assertEquals(ErrorCode.OBJECT_IN_USE, inUse.code());
            writer.rollback();
            fixture.register();
            TarnException duplicate = assertThrows(TarnException.class, () -> start(fixture));
            assertEquals(ErrorCode.DUPLICATE_OBJECT, duplicate.code());
            fixture.finish(JobPhase.DONE);
        }
    }

    private static void start(OnlineForeignKeyFixture fixture) {
        fixture.db
                .database
                .jobs()
                .startForeignKey(
                        fixture.tables.table(ForeignKeyFixture.CHILD),
                        fixture.tables.foreignKey(),
                        new TreeMap<>(),
                        Cancellation.never());
    }
}
