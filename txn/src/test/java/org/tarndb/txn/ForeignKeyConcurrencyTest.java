package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.ForeignKeyFixture.assertFailed;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.isolation.IsolationLevel;

/**
 * Races a transaction that references a parent key against one that removes it, in both orders, at every isolation
 * level and for each outcome of the first transaction. The first to commit wins, and no version may contain an orphan.
 */
@OnBothEngines
class ForeignKeyConcurrencyTest {
    /** The outcome of the first transaction, for which the second one is waiting. */
    enum Outcome {
        ROLLED_BACK,
        CONFIRMED,
        JOURNAL_ERROR
    }

    /** The statement that removes the parent key. */
    enum Change {
        DELETE,
        UPDATE
    }

    static Stream<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (IsolationLevel isolation : IsolationLevel.values()) {
            for (Change change : Change.values()) {
                for (Outcome outcome : Outcome.values()) {
                    for (boolean toUnique : new boolean[] {false, true}) {
                        cases.add(Arguments.of(isolation, change, outcome, toUnique));
                    }
                }
            }
        }
        return cases.stream();
    }

    private static void removeParentKey(ForeignKeyFixture tables, ForeignKeyFixture.Writer writer, Change change) {
        if (change == Change.DELETE) {
            tables.deleteParent(writer.transaction, 1);
        } else {
            tables.updateParentKey(writer.transaction, 1, 9);
        }
    }

    private static void decide(ForeignKeyFixture.Writer first, Outcome outcome, Call<?> second) {
        assertTrue(second.isBlocked(), "must wait while the first transaction is in progress: " + second.failure());
        if (outcome == Outcome.ROLLED_BACK) {
            first.rollback();
            return;
        }
        first.prepare();
        assertTrue(second.isBlocked(), "must wait while the first transaction is prepared: " + second.failure());
        if (outcome == Outcome.CONFIRMED) {
            first.confirm();
        } else {
            first.failJournalWrite();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void parentRemovalWaitsForChildInsert(IsolationLevel isolation, Change change, Outcome outcome, boolean toUnique) {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(toUnique))) {
            tables.load(new long[] {1, 2}, new long[][] {});
            ForeignKeyFixture.Writer first = tables.writer(isolation);
            ForeignKeyFixture.Writer second = tables.writer(isolation);
            first.execute(() -> tables.insertChild(first.transaction, 10, 1L));
            Call<?> removal = second.submit(() -> removeParentKey(tables, second, change));
            decide(first, outcome, removal);
            switch (outcome) {
                case ROLLED_BACK -> {
                    removal.result();
                    second.commitAndConfirm();
                    assertEquals(Map.of(), tables.children());
                }
                case CONFIRMED -> {
                    assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, removal);
                    second.rollback();
                    assertEquals(Map.of(10L, 1L), tables.children());
                }
                case JOURNAL_ERROR -> {
                    assertFailed(ErrorCode.DEPENDENCY_ROLLED_BACK, removal);
                    assertEquals(Map.of(), tables.children());
                }
            }
            tables.db.checkNoLeaks();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void childInsertWaitsForParentRemoval(IsolationLevel isolation, Change change, Outcome outcome, boolean toUnique) {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(toUnique))) {
            tables.load(new long[] {1, 2}, new long[][] {{5, 2}});
            ForeignKeyFixture.Writer first = tables.writer(isolation);
            ForeignKeyFixture.Writer second = tables.writer(isolation);
            first.execute(() -> removeParentKey(tables, first, change));
            Call<?> childInsert = second.submit(() -> tables.insertChild(second.transaction, 10, 1L));
            decide(first, outcome, childInsert);
            switch (outcome) {
                case ROLLED_BACK -> {
                    childInsert.result();
                    second.commitAndConfirm();
                    assertEquals(Map.of(5L, 2L, 10L, 1L), tables.children());
                }
                case CONFIRMED -> assertFailed(removedParentError(isolation), childInsert);
                case JOURNAL_ERROR -> assertFailed(ErrorCode.DEPENDENCY_ROLLED_BACK, childInsert);
            }
            second.rollback();
            tables.db.checkNoLeaks();
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void parentDeleteWaitsForChildUpdate(IsolationLevel isolation) {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(false))) {
            tables.load(new long[] {1, 2}, new long[][] {{5, 2}});
            ForeignKeyFixture.Writer first = tables.writer(isolation);
            ForeignKeyFixture.Writer second = tables.writer(isolation);
            first.execute(() -> tables.reparentChild(first.transaction, 5, 1L));
            Call<?> removal = second.submit(() -> tables.deleteParent(second.transaction, 1));
            decide(first, Outcome.CONFIRMED, removal);
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, removal);
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void nonKeyParentUpdateDoesNotBlockChildren(IsolationLevel isolation) {
        for (boolean toUnique : new boolean[] {false, true}) {
            try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(toUnique))) {
                tables.load(new long[] {1}, new long[][] {});
                ForeignKeyFixture.Writer first = tables.writer(isolation);
                ForeignKeyFixture.Writer second = tables.writer(isolation);
                ForeignKeyFixture.Writer third = tables.writer(isolation);
                first.execute(() -> tables.updateParentPayload(first.transaction, 1));
                second.execute(() -> tables.insertChild(second.transaction, 10, 1L));
                third.execute(() -> tables.insertChild(third.transaction, 11, 1L));
                second.commitAndConfirm();
                first.commitAndConfirm();
                third.commitAndConfirm();
                assertEquals(Map.of(10L, 1L, 11L, 1L), tables.children());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void parentDeleteWaitsForDeleteOfLastChild(IsolationLevel isolation) {
        for (Outcome outcome : Outcome.values()) {
            try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(false))) {
                tables.load(new long[] {1}, new long[][] {{10, 1}});
                ForeignKeyFixture.Writer first = tables.writer(isolation);
                ForeignKeyFixture.Writer second = tables.writer(isolation);
                first.execute(() -> tables.deleteChild(first.transaction, 10));
                Call<?> removal = second.submit(() -> tables.deleteParent(second.transaction, 1));
                assertTrue(removal.isBlocked());
                if (outcome == Outcome.ROLLED_BACK) {
                    first.rollback();
                    assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, removal);
                    continue;
                }
                first.prepare();
                removal.result(); // The statement now depends on the prepared delete.
                if (outcome == Outcome.CONFIRMED) {
                    first.confirm();
                    second.commitAndConfirm();
                } else {
                    first.failJournalWrite();
                    Call<?> commit = second.submit(second.transaction::commit);
                    assertFailed(ErrorCode.DEPENDENCY_ROLLED_BACK, commit);
                }
            }
        }
    }

    @Test
    void childInsertSeesOnlyPreparedParentInsert() {
        IsolationLevel isolation = IsolationLevel.READ_COMMITTED;
        for (boolean toUnique : new boolean[] {false, true}) {
            for (Outcome outcome : Outcome.values()) {
                try (ForeignKeyFixture tables =
                        new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(toUnique))) {
                    ForeignKeyFixture.Writer first = tables.writer(isolation);
                    ForeignKeyFixture.Writer second = tables.writer(isolation);
                    first.execute(() -> tables.insertParent(first.transaction, 1));
                    assertFailed(
                            ErrorCode.FOREIGN_KEY_VIOLATION,
                            second.submit(() -> tables.insertChild(second.transaction, 10, 1L)));
                    if (outcome == Outcome.ROLLED_BACK) {
                        continue;
                    }
                    first.prepare();
                    second.execute(() -> tables.insertChild(second.transaction, 10, 1L));
                    Call<?> commit = second.submit(second.transaction::commit);
                    if (outcome == Outcome.CONFIRMED) {
                        first.confirm();
                        tables.db.journal.acknowledgeAll();
                        tables.settle();
                        commit.result();
                        assertEquals(Map.of(10L, 1L), tables.children());
                    } else {
                        first.failJournalWrite();
                        assertFailed(ErrorCode.COMMIT_ROLLED_BACK, commit);
                        assertEquals(Map.of(), tables.children());
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void referentialActionDetectsChildNewerThanSnapshot(IsolationLevel isolation) {
        for (ReferentialAction action :
                new ReferentialAction[] {ReferentialAction.CASCADE, ReferentialAction.SET_NULL}) {
            try (ForeignKeyFixture tables =
                    new ForeignKeyFixture(new ForeignKeyFixture.KeyOptions(false, action, action, false))) {
                tables.load(new long[] {1}, new long[][] {{10, 1}});
                ForeignKeyFixture.Writer second = tables.writer(isolation);
                ForeignKeyFixture.Writer first = tables.writer(isolation);
                first.execute(() -> tables.insertChild(first.transaction, 11, 1L))
                        .commitAndConfirm();
                Call<?> removal = second.submit(() -> tables.deleteParent(second.transaction, 1));
                if (isolation == IsolationLevel.READ_COMMITTED) {
                    removal.result();
                    second.commitAndConfirm();
                    assertEquals(
                            action == ReferentialAction.CASCADE ? Map.of() : Map.of(10L, -1L, 11L, -1L),
                            tables.children());
                } else {
                    assertFailed(ErrorCode.SERIALIZATION_FAILURE, removal);
                    assertEquals(Map.of(10L, 1L, 11L, 1L), tables.children());
                }
                tables.db.checkNoLeaks();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void deferredCheckWaitsForKeyLockAtCommit(IsolationLevel isolation) {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(new ForeignKeyFixture.KeyOptions(
                false, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, true))) {
            tables.load(new long[] {1, 2}, new long[][] {{5, 2}});
            ForeignKeyFixture.Writer first = tables.writer(isolation);
            ForeignKeyFixture.Writer second = tables.writer(isolation);
            first.execute(() -> tables.deleteParent(first.transaction, 1));
            second.execute(() -> tables.insertChild(second.transaction, 10, 1L));
            Call<?> commit = second.submit(second.transaction::commit);
            assertTrue(commit.isBlocked(), "the commit must wait for the key lock");
            first.commitAndConfirm();
            assertFailed(removedParentError(isolation), commit);
            assertFalse(second.transaction.isActive());
            assertEquals(Map.of(5L, 2L), tables.children());
            tables.db.checkNoLeaks();
        }
    }

    @Test
    void deferredCheckIgnoresChangesRolledBackToSavepoint() {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(new ForeignKeyFixture.KeyOptions(
                false, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, true))) {
            tables.load(new long[] {1, 2}, new long[][] {{5, 2}});
            ForeignKeyFixture.Writer writer = tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> {
                tables.insertChild(writer.transaction, 10, 1L);
                Savepoint savepoint = writer.transaction.savepoint();
                tables.insertChild(writer.transaction, 11, 77L);
                tables.deleteParent(writer.transaction, 2);
                writer.transaction.rollbackTo(savepoint);
            });
            writer.commitAndConfirm();
            assertEquals(Map.of(5L, 2L, 10L, 1L), tables.children());
        }
    }

    @Test
    void addForeignKeyWaitsForWritersAndValidatesTheirChanges() {
        try (ForeignKeyFixture tables = new ForeignKeyFixture(ForeignKeyFixture.KeyOptions.noAction(false))) {
            tables.load(new long[] {1}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer dropping = tables.writer(IsolationLevel.READ_COMMITTED);
            dropping.execute(() -> dropping.transaction.execute("DROP", Cancellation.never(), statement -> {
                Drops.constraint(statement.schema(), tables.table(ForeignKeyFixture.CHILD), "FK", false);
                return 0;
            }));
            dropping.commitAndConfirm();
            ForeignKeyFixture.Writer removal = tables.writer(IsolationLevel.READ_COMMITTED);
            ForeignKeyFixture.Writer adding = tables.writer(IsolationLevel.READ_COMMITTED);
            removal.execute(() -> tables.deleteParent(removal.transaction, 1));
            Call<?> add = adding.submit(() -> adding.transaction.execute("ADD", Cancellation.never(), statement -> {
                statement
                        .schema()
                        .constraints()
                        .addForeignKey(
                                tables.table(ForeignKeyFixture.CHILD),
                                new ForeignKeySpec(
                                        "FK",
                                        List.of(1),
                                        ForeignKeyFixture.PARENT,
                                        List.of(),
                                        ReferentialAction.NO_ACTION,
                                        ReferentialAction.NO_ACTION,
                                        false,
                                        false,
                                        false,
                                        List.of()));
                return 0;
            }));
            assertTrue(add.isBlocked());
            removal.prepare();
            assertTrue(add.isBlocked(), "the prepared delete can still roll back");
            removal.confirm();
            assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, add);
        }
    }

    /** After the rewrite, the committed parent rows have a different layout from the transaction's own rows. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deferredCheckWorksAfterParentRewrite(boolean deleted) {
        ForeignKeyFixture.KeyOptions deferred =
                new ForeignKeyFixture.KeyOptions(false, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, true);
        try (ForeignKeyFixture tables = new ForeignKeyFixture(deferred)) {
            tables.load(new long[] {1, 2}, new long[][] {{10, 1}});
            ForeignKeyFixture.Writer writer = tables.writer(IsolationLevel.READ_COMMITTED);
            writer.execute(() -> writer.transaction.execute(
                    "ALTER TABLE",
                    Cancellation.never(),
                    statement -> statement
                            .schema()
                            .alterTable(
                                    tables.table(ForeignKeyFixture.PARENT),
                                    new TableAlteration.ChangeType(2, SqlType.SMALLINT, ZoneOffset.UTC))));
            if (deleted) {
                writer.execute(() -> writer.transaction.execute("DELETE", Cancellation.never(), statement -> {
                    TableDef rewritten =
                            Objects.requireNonNull(statement.view().catalog().table(ForeignKeyFixture.PARENT));
                    byte[] key = rewritten.keyCodec().encode(1L);
                    TestRows.delete(
                            statement.rows(),
                            rewritten,
                            key,
                            Objects.requireNonNull(
                                    statement.view().table(rewritten).get(key)));
                    return 0;
                }));
                assertFailed(ErrorCode.FOREIGN_KEY_VIOLATION, writer.submit(writer.transaction::commit));
            } else {
                writer.commitAndConfirm();
            }
            assertEquals(Map.of(10L, 1L), tables.children());
        }
    }

    private static ErrorCode removedParentError(IsolationLevel isolation) {
        return isolation == IsolationLevel.READ_COMMITTED
                ? ErrorCode.FOREIGN_KEY_VIOLATION
                : ErrorCode.SERIALIZATION_FAILURE;
    }
}
