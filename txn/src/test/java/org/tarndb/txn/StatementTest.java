package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.view.RowCursor;

/** Tests statement atomicity, end-of-statement uniqueness checks, savepoints and transactional DDL. */
@OnBothEngines
class StatementTest {
    private static final ObjectName U = new ObjectName("public", "U");

    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);

    @AfterEach
    void close() {
        acknowledge();
        db.checkInvariants();
        db.checkNoLeaks();
        db.close();
    }

    private void acknowledge() {
        for (int i = 0; i < 10; i++) {
            db.scheduler.runUntilIdle();
            db.journal.acknowledgeAll();
        }
        db.scheduler.runUntilIdle();
    }

    private void createUniqueIndex() {
        db.startBuild("I", true);
        acknowledge();
        assertTrue(db.indexExists("I"));
    }

    private void commit(Transaction transaction) {
        db.run("commit", transaction::commit);
    }

    private static <R> R run(Transaction transaction, StatementBody<R> body) {
        return transaction.execute("statement", Cancellation.never(), body);
    }

    private static TarnException assertFails(ErrorCode code, Runnable action) {
        TarnException e = assertThrows(TarnException.class, action::run);
        assertEquals(code, e.code(), e::toString);
        return e;
    }

    /** Updates all rows in primary key order in a single statement and returns the row count. */
    private int updateAll(Transaction transaction, LongUnaryOperator newA, LongUnaryOperator newB) {
        return run(transaction, statement -> {
            RowCursor rows = statement.view().table(db.table()).scan(KeyRange.all(), false);
            int count = 0;
            while (rows.next()) {
                long a = db.table().layout().getLong(rows.row(), 0);
                long b = db.table().layout().getLong(rows.row(), 1);
                byte[] row = db.row(newA.applyAsLong(a), newB.applyAsLong(b));
                count += TestRows.update(statement.rows(), db.table(), rows.key(), rows.row(), row) ? 1 : 0;
            }
            return count;
        });
    }

    // Statements

    @Test
    void failureAtLastRowUndoesWholeStatement() {
        db.load(5, 50);
        Transaction transaction = db.begin();
        db.insert(transaction, 1, 10L);
        assertFails(
                ErrorCode.UNIQUE_VIOLATION,
                () -> run(transaction, statement -> {
                    for (long a = 2; a <= 5; a++) {
                        statement.rows().insert(db.table(), db.row(a, a));
                    }
                    return 0;
                }));
        commit(transaction);
        assertEquals(Map.of(1L, 10L, 5L, 50L), db.rows());
    }

    @Test
    void rejectsDuplicateKeyWithinStatement() {
        Transaction transaction = db.begin();
        assertFails(
                ErrorCode.UNIQUE_VIOLATION,
                () -> run(transaction, statement -> {
                    statement.rows().insert(db.table(), db.row(1, 1L));
                    statement.rows().insert(db.table(), db.row(1, 2L));
                    return 0;
                }));
        assertFalse(transaction.hasChanges());
        transaction.rollback();
    }

    @Test
    void checksUniqueIndexAtEndOfStatement() {
        db.load(1, 1, 2, 2, 3, 3);
        createUniqueIndex();
        Transaction transaction = db.begin();
        assertEquals(3, updateAll(transaction, a -> a, b -> b + 1));
        assertEquals(3, updateAll(transaction, a -> a, b -> 6 - b));
        commit(transaction);
        assertEquals(Map.of(1L, 4L, 2L, 3L, 3L, 2L), db.rows());
        assertEquals(Set.of("(4, 1)", "(3, 2)", "(2, 3)"), db.entries("I"));
    }

    @Test
    void uniqueViolationWithinStatementNamesIndexAndKey() {
        db.load(1, 1, 2, 2);
        createUniqueIndex();
        Transaction transaction = db.begin();
        TarnException e = assertFails(ErrorCode.UNIQUE_VIOLATION, () -> updateAll(transaction, a -> a, b -> 7));
        String message = e.getMessage();
        assertNotNull(message);
        assertTrue(message.contains("constraint \"I\"") && message.contains("(B)=(7)"), message);
        assertFalse(transaction.hasChanges());
        transaction.rollback();
    }

    @Test
    void shiftsPrimaryKeysInOneStatement() {
        db.load(1, 10, 2, 20, 3, 30);
        createUniqueIndex();
        Transaction transaction = db.begin();
        assertEquals(3, updateAll(transaction, a -> a + 1, b -> b));
        commit(transaction);
        assertEquals(Map.of(2L, 10L, 3L, 20L, 4L, 30L), db.rows());
        assertEquals(Set.of("(10, 2)", "(20, 3)", "(30, 4)"), db.entries("I"));
        Transaction clash = db.begin();
        assertFails(ErrorCode.UNIQUE_VIOLATION, () -> updateAll(clash, a -> Math.max(a, 3), b -> b));
        clash.rollback();
    }

    @Test
    void statementDoesNotChangeARowTwice() {
        db.load(1, 10);
        Transaction transaction = db.begin();
        run(transaction, statement -> {
            byte[] old = statement.view().table(db.table()).get(db.key(1));
            assertNotNull(old);
            assertTrue(TestRows.update(statement.rows(), db.table(), db.key(1), old, db.row(1, 11L)));
            assertFalse(TestRows.update(statement.rows(), db.table(), db.key(1), old, db.row(1, 12L)));
            assertFalse(TestRows.delete(statement.rows(), db.table(), db.key(1), old));
            return 0;
        });
        commit(transaction);
        assertEquals(Map.of(1L, 11L), db.rows());
    }

    @Test
    void rollbackToSavepointFreesUniqueKeysButKeepsLocks() {
        db.load(1, 1);
        createUniqueIndex();
        Transaction transaction = db.begin();
        Savepoint savepoint = transaction.savepoint();
        db.insert(transaction, 2, 2L);
        db.delete(transaction, 1);
        transaction.rollbackTo(savepoint);
        assertFails(ErrorCode.UNIQUE_VIOLATION, () -> db.insert(transaction, 3, 1L));
        db.insert(transaction, 3, 2L);
        transaction.rollbackTo(savepoint);
        db.insert(transaction, 2, 2L);
        Transaction other = db.begin();
        Call<?> blockedInsert = db.scheduler.actor("other").call(() -> db.insert(other, 9, 2L));
        assertTrue(blockedInsert.isBlocked(), "the key's lock is held");
        commit(transaction);
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                blockedInsert.failure(TarnException.class).code());
        other.rollback();
        assertEquals(Map.of(1L, 1L, 2L, 2L), db.rows());
    }

    @Test
    void rejectsSavepointOfAnotherTransaction() {
        Savepoint foreign = db.begin().savepoint();
        assertFails(ErrorCode.INVALID_SAVEPOINT, () -> db.begin().rollbackTo(foreign));
    }

    @Test
    void insertWaitsForConcurrentInsertOfSameKey() {
        Transaction first = db.begin();
        db.insert(first, 1, 1L);
        Transaction second = db.begin();
        Call<?> call = db.scheduler.actor("second").call(() -> db.insert(second, 1, 2L));
        assertTrue(call.isBlocked());
        first.rollback();
        db.scheduler.runUntilIdle();
        call.result();
        commit(second);
        assertEquals(Map.of(1L, 2L), db.rows());
    }

    @Test
    void readOnlyTransactionRejectsWrites() {
        Transaction transaction = db.database.begin(IsolationLevel.READ_COMMITTED, true);
        assertFails(ErrorCode.READ_ONLY_TRANSACTION, () -> db.insert(transaction, 1, 1L));
        transaction.commit();
        assertFails(ErrorCode.NO_ACTIVE_TRANSACTION, transaction::commit);
    }

    // DDL

    private static TableDef createTable(Transaction transaction, ObjectName name, List<Integer> primaryKey) {
        return run(
                transaction,
                statement -> statement
                        .schema()
                        .createTable(new TableSpec(
                                name,
                                List.of(new ColumnDef("X", SqlType.INTEGER, false, null)),
                                primaryKey,
                                name.name() + "_PKEY",
                                List.of())));
    }

    @Test
    void tableWithoutPrimaryKeyKeepsIdenticalRows() {
        Transaction transaction = db.begin();
        TableDef table = createTable(transaction, U, List.of());
        byte[] row = table.layout().encode(new Object[] {7L});
        run(transaction, statement -> {
            statement.rows().insert(table, row);
            statement.rows().insert(table, row);
            return 0;
        });
        Savepoint savepoint = transaction.savepoint();
        run(transaction, statement -> {
            statement.rows().insert(table, row);
            return 0;
        });
        transaction.rollbackTo(savepoint);
        commit(transaction);
        Transaction second = db.begin();
        run(second, statement -> {
            statement.rows().insert(table, row);
            return 0;
        });
        commit(second);
        assertEquals(3, db.database.confirmed().table(table).count());
    }

    @Test
    void schemaChangesAreUndoneByRollback() {
        Transaction transaction = db.begin();
        createTable(transaction, U, List.of(0));
        run(
                transaction,
                statement -> statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
        run(transaction, statement -> {
            statement.schema().createSchema("S");
            return 0;
        });
        assertNotNull(transaction.view().catalog().table(U));
        transaction.rollback();
        assertFalse(db.indexExists("I"));
        Transaction again = db.begin();
        createTable(again, U, List.of(0));
        commit(again);
        assertNotNull(db.database.confirmed().catalog().table(U));
    }

    @Test
    void createTableBlocksOnlyOnSameName() {
        Transaction t1 = db.begin();
        Transaction t2 = db.begin();
        createTable(t1, U, List.of(0));
        createTable(t2, new ObjectName("public", "V"), List.of(0));
        Call<?> same = db.scheduler.actor("T3").submit(() -> {
            Transaction t3 = db.begin();
            try {
                createTable(t3, U, List.of(0));
            } finally {
                t3.rollback();
            }
        });
        db.scheduler.runUntilIdle();
        assertTrue(same.isBlocked(), "the name is locked");
        commit(t2);
        commit(t1);
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.DUPLICATE_TABLE, same.failure(TarnException.class).code());
    }

    @Test
    void dropTableWaitsForWritersAndRejectsLaterOnes() {
        db.load(1, 10);
        TableDef table = db.table();
        Transaction writer = db.begin();
        db.insert(writer, 2, 20L);
        Transaction ddl = db.begin();
        Call<?> drop = db.scheduler
                .actor("DDL")
                .call(() -> run(ddl, statement -> {
                    Drops.table(statement.schema(), table);
                    return 0;
                }));
        assertTrue(drop.isBlocked());
        commit(writer);
        db.scheduler.runUntilIdle();
        drop.result();
        Transaction late = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        Call<?> insert = db.scheduler
                .actor("late")
                .call(() -> run(late, statement -> {
                    statement.rows().insert(table, table.layout().encode(new Object[] {3L, 30L}));
                    return 0;
                }));
        assertTrue(insert.isBlocked());
        commit(ddl);
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.SCHEMA_CHANGED, insert.failure(TarnException.class).code());
        assertFalse(late.isActive());
    }

    @Test
    void createIndexIncludesOwnChanges() {
        db.load(1, 1, 2, 2);
        Transaction transaction = db.begin();
        db.update(transaction, 1, 10L);
        db.insert(transaction, 3, 3L);
        run(
                transaction,
                statement -> statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
        db.delete(transaction, 2);
        db.insert(transaction, 4, 2L);
        assertFails(ErrorCode.UNIQUE_VIOLATION, () -> db.insert(transaction, 5, 10L));
        commit(transaction);
        assertEquals(Set.of("(10, 1)", "(3, 3)", "(2, 4)"), db.entries("I"));
    }

    @Test
    void createUniqueIndexDetectsOwnDuplicates() {
        db.load(1, 1, 2, 2);
        Transaction transaction = db.begin();
        db.insert(transaction, 3, 1L);
        assertFails(
                ErrorCode.UNIQUE_VIOLATION,
                () -> run(
                        transaction,
                        statement -> statement
                                .schema()
                                .indexes()
                                .createIndex(db.table(), TestDatabase.indexOnB("I", true))));
        db.update(transaction, 1, 9L);
        run(
                transaction,
                statement -> statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
        commit(transaction);
        assertEquals(Set.of("(9, 1)", "(2, 2)", "(1, 3)"), db.entries("I"));
    }

    @Test
    void createUniqueIndexIgnoresDuplicateDeletedInSameTransaction() {
        db.load(1, 7, 2, 7);
        Transaction transaction = db.begin();
        db.delete(transaction, 2);
        run(
                transaction,
                statement -> statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
        commit(transaction);
        assertEquals(Set.of("(7, 1)"), db.entries("I"));
    }

    @Test
    void createIndexWaitsForWritersAndPreparedCommits() {
        db.load(1, 1);
        Transaction writer = db.begin();
        db.insert(writer, 2, 1L);
        Transaction ddl = db.begin();
        Call<?> create = db.scheduler
                .actor("DDL")
                .call(() -> run(
                        ddl,
                        statement -> statement
                                .schema()
                                .indexes()
                                .createIndex(db.table(), TestDatabase.indexOnB("I", true))));
        assertTrue(create.isBlocked());
        Call<?> commit = db.scheduler.actor("writer").call(writer::commit);
        db.scheduler.runUntilIdle();
        assertTrue(create.isBlocked(), "the duplicate is not confirmed yet");
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        commit.failure(TarnException.class);
        // The transaction depends on the rolled-back version, so the statement or the commit must fail.
        Throwable failure = create.failure();
        if (failure == null) {
            assertFails(ErrorCode.DEPENDENCY_ROLLED_BACK, ddl::commit);
        }
        ddl.rollback();
    }
}
