package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.ForeignKeyFixture.assertFailed;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitMode;
import org.tarndb.txn.commit.LateForeignKeys;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.indexbuild.BuildPhase;
import org.tarndb.txn.isolation.IsolationLevel;

/**
 * Tests adding a foreign key online: validation of existing rows, transactions that write before the key is enforced
 * and commit afterward, and concurrent DDL. A version in which the key is public must have no orphans.
 */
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
        try (OnlineForeignKeyFixture f = fixture(toUnique)) {
            f.tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 2}});
            f.commit(t -> f.tables.insertChild(t, 12, null));
            f.register();
            f.prepareEnforcement();
            f.finish(BuildPhase.DONE);
            ForeignKeyFixture.Writer late = f.tables.writer(IsolationLevel.READ_COMMITTED);
            assertFailed(
                    ErrorCode.FOREIGN_KEY_VIOLATION, late.submit(() -> f.tables.insertChild(late.transaction, 13, 9L)));
            late.rollback();
        }
    }

    @Test
    void enforcesKeyImmediatelyWithExistingIndex() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            f.commit(t -> t.execute("CREATE INDEX", Cancellation.never(), s -> {
                IndexSpec spec = new IndexSpec("I", List.of(new IndexColumn(1, true, false)), false, false);
                return s.schema().createIndex(f.tables.table(ForeignKeyFixture.CHILD), spec);
            }));
            f.register();
            assertEquals(ForeignKeyState.VALIDATING, f.state(f.db.database.confirmedVersion()));
            assertEquals(1, f.tables.table(ForeignKeyFixture.CHILD).indexes().size());
            f.finish(BuildPhase.DONE);
            f.commit(t -> t.execute("DROP INDEX I", Cancellation.never(), s -> {
                s.schema().dropIndex(new TableName("public", "I"));
                return 0;
            }));
            assertTrue(f.tables.table(ForeignKeyFixture.CHILD).indexes().get(0).isOwnedByForeignKey());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orphanFailsBuild(boolean toUnique) {
        try (OnlineForeignKeyFixture f = fixture(toUnique)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            f.register();
            f.finishWithOrphan(11, toUnique ? "(P) = (107)" : "(P) = (7)");
            assertEquals(Map.of(10L, 1L, 11L, 7L), f.tables.children());
        }
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void waitsForPreparedRepairOfOrphan(Outcome outcome) {
        for (int repair = 0; repair < 3; repair++) {
            try (OnlineForeignKeyFixture f = fixture(false)) {
                f.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
                f.register();
                f.enforce();
                ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
                switch (repair) {
                    case 0 -> t.execute(() -> f.tables.deleteChild(t.transaction, 11));
                    case 1 -> t.execute(() -> f.tables.reparentChild(t.transaction, 11, 1L));
                    default -> t.execute(() -> f.tables.insertParent(t.transaction, 7));
                }
                t.prepare();
                f.run();
                assertEquals(BuildPhase.VALIDATING, f.build().status().phase());
                decide(t, outcome);
                if (outcome == Outcome.CONFIRMED) {
                    f.finish(BuildPhase.DONE);
                } else {
                    f.finishWithOrphan(11, "(P) = (7)");
                }
            }
        }
    }

    @Test
    void doesNotWaitForInProgressRepairOfOrphan() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{11, 7}});
            f.register();
            ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
            t.execute(() -> f.tables.deleteChild(t.transaction, 11));
            f.finishWithOrphan(11, "(P) = (7)");
            t.commitAndConfirm();
        }
    }

    @Test
    void allowsUpdatingExistingOrphan() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            f.register();
            f.enforce();
            f.commit(t -> f.tables.reparentChild(t, 11, 7L));
            f.commit(t -> f.tables.renumberChild(t, 11, 5));
            f.finishWithOrphan(5, "(P) = (7)");
        }
    }

    /** The orphan moves behind the scan position. Validation tracks the missing key rather than the row. */
    @Test
    void findsOrphanThatMovesDuringValidation() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            f.register();
            f.enforce();
            ForeignKeyFixture.Writer repairer = f.tables.writer(IsolationLevel.READ_COMMITTED);
            repairer.execute(() -> f.tables.insertParent(repairer.transaction, 7));
            repairer.prepare();
            f.run();
            ForeignKeyFixture.Writer mover = f.tables.writer(IsolationLevel.READ_COMMITTED);
            mover.execute(() -> f.tables.renumberChild(mover.transaction, 11, 5));
            mover.prepare();
            repairer.failJournalWrite();
            f.confirmAll();
            f.finishWithOrphan(11, "(P) = (7)");
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void checksWritesFromBeforeEnforcementAtCommit(IsolationLevel isolation) {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1, 2}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer orphan = f.tables.writer(isolation);
            orphan.execute(() -> f.tables.insertChild(orphan.transaction, 11, 7L));
            ForeignKeyFixture.Writer deleter = f.tables.writer(isolation);
            deleter.execute(() -> f.tables.deleteParent(deleter.transaction, 1));
            ForeignKeyFixture.Writer good = f.tables.writer(isolation);
            good.execute(() -> f.tables.insertChild(good.transaction, 12, 2L));
            f.register();
            f.enforce();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, orphan.submit(orphan.transaction::commit));
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, deleter.submit(deleter.transaction::commit));
            good.commitAndConfirm();
            f.finish(BuildPhase.DONE);
            assertEquals(Map.of(10L, 1L, 12L, 2L), f.tables.children());
        }
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void validatesRowsPreparedBeforeEnforcement(Outcome outcome) {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            f.register();
            ForeignKeyFixture.Writer orphan = f.tables.writer(IsolationLevel.READ_COMMITTED);
            orphan.execute(() -> f.tables.insertChild(orphan.transaction, 11, 7L));
            orphan.prepare();
            f.run();
            assertEquals(
                    ForeignKeyState.VALIDATING, f.state(f.db.database.pipeline().tip()));
            decide(orphan, outcome);
            if (outcome == Outcome.CONFIRMED) {
                f.finishWithOrphan(11, "(P) = (7)");
            } else {
                f.finish(BuildPhase.DONE); // The index activation also rolled back and is retried.
            }
        }
    }

    /** Neither transaction locked the parent key when it wrote, so both must lock it at commit. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesFromBeforeEnforcementConflictAtCommit(boolean childFirst) {
        for (Outcome outcome : Outcome.values()) {
            try (OnlineForeignKeyFixture f = fixture(false)) {
                f.tables.load(new long[] {1, 2}, new long[][] {{10, 2}});
                ForeignKeyFixture.Writer child = f.tables.writer(IsolationLevel.READ_COMMITTED);
                child.execute(() -> f.tables.insertChild(child.transaction, 11, 1L));
                ForeignKeyFixture.Writer parent = f.tables.writer(IsolationLevel.READ_COMMITTED);
                parent.execute(() -> f.tables.deleteParent(parent.transaction, 1));
                f.register();
                f.enforce();
                ForeignKeyFixture.Writer first = childFirst ? child : parent;
                ForeignKeyFixture.Writer second = childFirst ? parent : child;
                first.prepare();
                Call<?> commit = second.submit(second.transaction::commit);
                assertTrue(commit.isBlocked(), "must wait for the first commit's outcome");
                decide(first, outcome);
                f.confirmAll();
                assertFailed(
                        outcome == Outcome.CONFIRMED
                                ? ErrorCode.FOREIGN_KEY_VIOLATION
                                : ErrorCode.DEPENDENCY_ROLLED_BACK,
                        commit);
                f.finish(BuildPhase.DONE);
            }
        }
    }

    @Test
    void commitTimeCheckHoldsKeyLocksUntilPrepared() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1, 2}, new long[][] {});
            ForeignKeyFixture.Writer children = f.tables.writer(IsolationLevel.READ_COMMITTED);
            children.execute(() -> f.tables.insertChild(children.transaction, 11, 1L));
            children.execute(() -> f.tables.insertChild(children.transaction, 12, 2L));
            ForeignKeyFixture.Writer parent = f.tables.writer(IsolationLevel.READ_COMMITTED);
            parent.execute(() -> f.tables.deleteParent(parent.transaction, 1));
            f.register();
            f.enforce();
            ForeignKeyFixture.Writer other = f.tables.writer(IsolationLevel.READ_COMMITTED);
            other.execute(() -> f.tables.deleteParent(other.transaction, 2));
            Call<?> first = children.submit(children.transaction::commit);
            assertTrue(first.isBlocked(), "holds key 1 and waits for key 2");
            Call<?> second = parent.submit(parent.transaction::commit);
            assertTrue(second.isBlocked(), "waits for key 1");
            other.rollback();
            f.confirmAll();
            first.result();
            f.confirmAll();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, second);
            f.finish(BuildPhase.DONE);
            assertEquals(Map.of(11L, 1L, 12L, 2L), f.tables.children());
        }
    }

    /** Referential actions cannot run at commit time, so the transaction must be retried. */
    @ParameterizedTest
    @EnumSource(
            value = ReferentialAction.class,
            names = {"CASCADE", "SET_NULL"})
    void missedReferentialActionCausesSerializationFailure(ReferentialAction action) {
        try (OnlineForeignKeyFixture f = onDelete(action)) {
            f.tables.load(new long[] {1, 2}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer deleter = f.tables.writer(IsolationLevel.READ_COMMITTED);
            deleter.execute(() -> f.tables.deleteParent(deleter.transaction, 1));
            f.register();
            f.enforce();
            assertFailed(ErrorCode.SERIALIZATION_FAILURE, deleter.submit(deleter.transaction::commit));
            ForeignKeyFixture.Writer again = f.tables.writer(IsolationLevel.READ_COMMITTED);
            again.execute(() -> f.tables.deleteParent(again.transaction, 1));
            again.commitAndConfirm();
            f.finish(BuildPhase.DONE);
            assertEquals(action == ReferentialAction.CASCADE ? Map.of() : Map.of(10L, -1L), f.tables.children());
        }
    }

    @Test
    void actionsRunBeforeTheRowsAreValidated() {
        try (OnlineForeignKeyFixture f = onDelete(ReferentialAction.CASCADE)) {
            f.tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 1}, {12, 2}, {13, 7}});
            f.register();
            f.enforce();
            f.commit(t -> f.tables.deleteParent(t, 1));
            assertEquals(Map.of(12L, 2L, 13L, 7L), f.tables.children());
            f.finishWithOrphan(13, "(P) = (7)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksDeferredKeyAtCommit(boolean wroteBefore) {
        try (OnlineForeignKeyFixture f = new OnlineForeignKeyFixture(new ForeignKeyFixture.KeyOptions(
                true, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, true))) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}, {11, 7}});
            ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
            if (wroteBefore) {
                t.execute(() -> f.tables.insertChild(t.transaction, 12, 5L));
            }
            f.register();
            f.enforce();
            if (!wroteBefore) {
                t.execute(() -> f.tables.insertChild(t.transaction, 12, 5L));
            }
            t.execute(() -> f.tables.reparentChild(t.transaction, 11, 7L));
            t.execute(() -> f.tables.insertParent(t.transaction, 5));
            t.commitAndConfirm();
            f.finishWithOrphan(11, "(P) = (107)");
        }
    }

    @Test
    void prepareDetectsKeyEnforcedAfterChecks() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            f.register();
            var before = f.db.database.pipeline().tip().catalog();
            ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
            t.execute(() -> f.tables.insertChild(t.transaction, 11, 7L));
            Changes changes = t.transaction.state().changes();
            f.enforce();
            assertThrows(
                    LateForeignKeys.AddedException.class,
                    () -> f.db.database.pipeline().prepare(changes, CommitMode.DEFAULT, null, null, before));
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, t.submit(t.transaction::commit));
            f.finish(BuildPhase.DONE);
        }
    }

    @Test
    void retriesActivationAfterCascadingRollback() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            f.register();
            f.enforce();
            ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
            t.execute(() -> f.tables.insertChild(t.transaction, 11, 1L));
            t.prepare();
            f.run();
            assertEquals(
                    ForeignKeyState.PUBLIC, f.state(f.db.database.pipeline().tip()));
            t.failJournalWrite();
            assertEquals(
                    ForeignKeyState.VALIDATING, f.state(f.db.database.pipeline().tip()));
            f.finish(BuildPhase.DONE);
        }
    }

    /** The state of the foreign key when the test intervenes. */
    enum Stage {
        BUILDING,
        ENFORCED_IN_THE_TIP,
        VALIDATING,
        PUBLIC_IN_THE_TIP
    }

    private static OnlineForeignKeyFixture fixtureAt(Stage stage) {
        OnlineForeignKeyFixture f = fixture(false);
        f.tables.load(new long[] {1}, new long[][] {{10, 1}});
        f.register();
        switch (stage) {
            case BUILDING -> {}
            case ENFORCED_IN_THE_TIP -> f.prepareEnforcement();
            case VALIDATING -> f.enforce();
            case PUBLIC_IN_THE_TIP -> {
                f.enforce();
                f.run();
            }
        }
        return f;
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void cancellationRemovesKeyAtEveryStage(Stage stage) {
        try (OnlineForeignKeyFixture f = fixtureAt(stage)) {
            f.build().cancel("injected by test");
            f.run();
            f.finish(BuildPhase.CANCELED);
            f.commit(t -> f.tables.insertChild(t, 11, 7L));
        }
    }

    private static Call<?> dropKey(OnlineForeignKeyFixture f, ForeignKeyFixture.Writer ddl) {
        return ddl.submit(() -> ddl.transaction.execute("DROP CONSTRAINT", Cancellation.never(), s -> {
            s.schema().dropConstraint(f.tables.table(ForeignKeyFixture.CHILD), "FK", false);
            return 0;
        }));
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void dropConstraintCancelsBuildOnlyWhenConfirmed(Stage stage) {
        for (Outcome outcome : Outcome.values()) {
            try (OnlineForeignKeyFixture f = fixtureAt(stage)) {
                ForeignKeyFixture.Writer ddl = f.tables.writer(IsolationLevel.READ_COMMITTED);
                Call<?> drop = dropKey(f, ddl);
                if (drop.isBlocked()) {
                    f.confirmAll(); // The drop waits for earlier prepared commits.
                }
                drop.result();
                Call<?> commit = ddl.submit(ddl.transaction::commit);
                List<Long> pending = f.db.journal.pendingCsns();
                long csn = pending.get(pending.size() - 1);
                f.run();
                assertFalse(f.build().isEnded(), "the drop may still be rolled back");
                if (outcome == Outcome.CONFIRMED) {
                    f.confirmAll();
                    commit.result();
                    f.run();
                    f.run();
                    assertEquals(
                            stage == Stage.PUBLIC_IN_THE_TIP ? BuildPhase.DONE : BuildPhase.CANCELED,
                            f.build().status().phase());
                    f.commit(t -> f.tables.insertChild(t, 11, 7L));
                } else {
                    pending.stream().filter(earlier -> earlier < csn).forEach(f.db.journal::acknowledge);
                    f.db.journal.reject(csn);
                    f.db.scheduler.runUntilIdle();
                    assertFailed(ErrorCode.COMMIT_ROLLED_BACK, commit);
                    f.finish(BuildPhase.DONE);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void dropTableCancelsBuildAndParentRequiresCascade(Stage stage) {
        for (boolean parent : new boolean[] {false, true}) {
            try (OnlineForeignKeyFixture f = fixtureAt(stage)) {
                f.confirmAll();
                TableDef table = f.tables.table(parent ? ForeignKeyFixture.PARENT : ForeignKeyFixture.CHILD);
                if (parent) {
                    f.assertFails(ErrorCode.DEPENDENT_OBJECTS, t -> drop(t, table, false));
                }
                boolean isDone = stage == Stage.PUBLIC_IN_THE_TIP;
                f.commit(t -> drop(t, table, parent));
                f.run();
                f.run();
                assertEquals(
                        isDone ? BuildPhase.DONE : BuildPhase.CANCELED,
                        f.build().status().phase());
                if (parent) {
                    f.commit(t -> f.tables.insertChild(t, 11, 7L));
                }
            }
        }
    }

    private static void drop(Transaction transaction, TableDef table, boolean cascade) {
        transaction.execute("DROP TABLE", Cancellation.never(), s -> {
            s.schema().dropTables(List.of(table), cascade);
            return 0;
        });
    }

    @Test
    void earlierDropOfDependencyFailsAtCommit() {
        try (OnlineForeignKeyFixture f = fixture(true)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer table = f.tables.writer(IsolationLevel.READ_COMMITTED);
            table.execute(() -> drop(table.transaction, f.tables.table(ForeignKeyFixture.PARENT), false));
            f.register();
            assertFailed(ErrorCode.SCHEMA_CHANGED, table.submit(table.transaction::commit));
            f.finish(BuildPhase.DONE);
        }
        try (OnlineForeignKeyFixture f = fixture(true)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer unique = f.tables.writer(IsolationLevel.READ_COMMITTED);
            unique.execute(() -> unique.transaction.execute("DROP CONSTRAINT", Cancellation.never(), s -> {
                s.schema().dropConstraint(f.tables.table(ForeignKeyFixture.PARENT), "U_KEY", false);
                return 0;
            }));
            f.register();
            assertFailed(ErrorCode.SCHEMA_CHANGED, unique.submit(unique.transaction::commit));
            f.finish(BuildPhase.DONE);
        }
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer column = f.tables.writer(IsolationLevel.READ_COMMITTED);
            column.execute(() -> column.transaction.execute("DROP COLUMN", Cancellation.never(), s -> {
                return s.schema()
                        .alterTable(
                                f.tables.table(ForeignKeyFixture.CHILD),
                                new TableAlteration.DropColumn(1, List.of(), false));
            }));
            f.register();
            assertFailed(ErrorCode.SCHEMA_CHANGED, column.submit(column.transaction::commit));
            f.finish(BuildPhase.DONE);
        }
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer key = f.tables.writer(IsolationLevel.READ_COMMITTED);
            key.execute(() -> key.transaction.execute("DROP PRIMARY KEY", Cancellation.never(), s -> {
                return s.schema()
                        .alterTable(
                                f.tables.table(ForeignKeyFixture.PARENT),
                                new TableAlteration.ChangePrimaryKey(List.of(), "PARENT_PKEY"));
            }));
            f.register();
            assertFailed(ErrorCode.SCHEMA_CHANGED, key.submit(key.transaction::commit));
            f.finish(BuildPhase.DONE);
        }
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void allowsAlterationsExceptTableRewrite(Stage stage) {
        try (OnlineForeignKeyFixture f = fixtureAt(stage)) {
            f.confirmAll();
            if (stage != Stage.PUBLIC_IN_THE_TIP) {
                f.assertFails(
                        ErrorCode.OBJECT_IN_USE,
                        t -> alter(
                                t,
                                f.tables.table(ForeignKeyFixture.CHILD),
                                new TableAlteration.ChangePrimaryKey(List.of(), "CHILD_PKEY")));
            }
            ColumnDef added = new ColumnDef("Z", SqlType.INTEGER, true, null);
            f.commit(t -> alter(
                    t, f.tables.table(ForeignKeyFixture.PARENT), new TableAlteration.DropColumn(2, List.of(), false)));
            f.commit(t -> alter(
                    t,
                    f.tables.table(ForeignKeyFixture.PARENT),
                    new TableAlteration.ChangeColumn(0, new ColumnDef("NUMBER", SqlType.INTEGER, false, null))));
            f.commit(t -> t.execute("RENAME", Cancellation.never(), s -> {
                s.schema().renameConstraint(f.tables.table(ForeignKeyFixture.CHILD), "FK", "GK");
                return 0;
            }));
            f.commit(t -> alter(t, f.tables.table(ForeignKeyFixture.CHILD), new TableAlteration.AddColumn(added, 5L)));
            f.finish(BuildPhase.DONE);
            ForeignKeyDef renamed = f.key(f.db.database.confirmedVersion());
            assertTrue(renamed != null && renamed.name().equals("GK"), () -> "renamed: " + renamed);
            assertTrue(f.db.indexExists("GK") && !f.db.indexExists("FK"));
        }
    }

    private static void alter(Transaction transaction, TableDef table, TableAlteration alteration) {
        transaction.execute("ALTER TABLE", Cancellation.never(), s -> s.schema().alterTable(table, alteration));
    }

    @Test
    void rejectsLockedOrDuplicateName() {
        try (OnlineForeignKeyFixture f = fixture(false)) {
            f.tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer t = f.tables.writer(IsolationLevel.READ_COMMITTED);
            t.execute(() -> t.transaction.execute("ADD FOREIGN KEY", Cancellation.never(), s -> {
                s.schema().addForeignKey(f.tables.table(ForeignKeyFixture.CHILD), f.tables.foreignKey());
                return 0;
            }));
            TarnException inUse = assertThrows(TarnException.class, () -> start(f));
            assertEquals(ErrorCode.OBJECT_IN_USE, inUse.code());
            t.rollback();
            f.register();
            TarnException duplicate = assertThrows(TarnException.class, () -> start(f));
            assertEquals(ErrorCode.DUPLICATE_OBJECT, duplicate.code());
            f.finish(BuildPhase.DONE);
        }
    }

    private static void start(OnlineForeignKeyFixture f) {
        f.db.database
                .builds()
                .startForeignKey(
                        f.tables.table(ForeignKeyFixture.CHILD),
                        f.tables.foreignKey(),
                        new TreeMap<>(),
                        Cancellation.never());
    }
}
