package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;

/** Tests the rules for nested statements. {@code nested-statements.sql} compares them with PostgreSQL. */
@OnBothEngines
class NestedStatementTest {
    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);
    private Transaction transaction = db.begin();

    @BeforeEach
    void load() {
        db.load(1, 10, 2, 20);
    }

    @AfterEach
    void close() {
        transaction.rollback();
        db.checkInvariants();
        db.checkNoLeaks();
        db.close();
    }

    private void run(Consumer<StatementScope> body) {
        transaction.execute("outer", Cancellation.never(), scope -> {
            body.accept(scope);
            return true;
        });
    }

    private Map<Long, Long> rows(ReadView view) {
        Map<Long, Long> rows = new HashMap<>();
        for (RowCursor row = view.table(db.table()).scan(KeyRange.all(), false); row.next(); ) {
            rows.put(
                    db.table().layout().getLong(row.row(), 0),
                    db.table().layout().getLong(row.row(), 1));
        }
        return rows;
    }

    private Map<Long, Long> query() {
        return rows(transaction.queryView(Cancellation.never()));
    }

    private void insert(StatementScope scope, long a, long b) {
        scope.rows().insert(db.table(), db.row(a, b));
    }

    private boolean update(StatementScope scope, long a, long newA, long b) {
        return TestRows.update(scope.rows(), db.table(), db.key(a), read(scope, a), db.row(newA, b));
    }

    private byte[] read(StatementScope scope, long a) {
        return Objects.requireNonNull(scope.view().table(db.table()).get(db.key(a)));
    }

    private static TarnException assertFails(ErrorCode code, Runnable action) {
        TarnException error = assertThrows(TarnException.class, action::run);
        assertEquals(code, error.code(), error::toString);
        return error;
    }

    @Test
    void seesOuterRowsWhileOuterKeepsItsView() {
        run(outer -> {
            update(outer, 1, 7, 70);
            insert(outer, 3, 30);
            assertEquals(Map.of(2L, 20L, 3L, 30L, 7L, 70L), query());
            db.update(transaction, 3, 31L);
            insert(outer, 4, 40);
            assertEquals(Map.of(1L, 10L, 2L, 20L), rows(outer.view()));
        });
        db.run("commit", transaction::commit);
        assertEquals(Map.of(2L, 20L, 3L, 31L, 4L, 40L, 7L, 70L), db.rows());
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void takesNewSnapshotOnlyAtReadCommitted(IsolationLevel isolation) {
        transaction.rollback();
        transaction = db.database.begin(isolation, false);
        run(outer -> {
            db.load(3, 30);
            assertEquals(isolation == IsolationLevel.READ_COMMITTED ? 3 : 2, query().size());
            assertEquals(2, rows(outer.view()).size());
        });
    }

    @Test
    void outerCannotOverwriteNestedChange() {
        run(outer -> {
            assertTrue(update(outer, 1, 1, 11));
            db.update(transaction, 1, 12L);
            db.update(transaction, 2, 20L);
            assertFalse(update(outer, 1, 1, 13), "the outer statement changed the row first");
            byte[] old = read(outer, 2);
            assertFails(ErrorCode.TRIGGERED_DATA_CHANGE, () -> update(outer, 2, 2, 21));
            assertFails(ErrorCode.TRIGGERED_DATA_CHANGE, () -> outer.rows().delete(db.table(), db.key(2), old));
        });
        assertEquals(Map.of(1L, 12L, 2L, 20L), query());
    }

    @Test
    void failureUndoesOnlyItsOwnAndDeeperStatements() {
        run(outer -> {
            insert(outer, 3, 30);
            assertFails(
                    ErrorCode.UNIQUE_VIOLATION,
                    () -> run(nested -> {
                        db.insert(transaction, 4, 40L);
                        insert(nested, 3, 31);
                    }));
            assertEquals("outer", transaction.state().owner().statement());
            db.insert(transaction, 5, 50L);
            assertEquals("outer", transaction.state().owner().statement());
        });
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L, 5L, 50L), query());
    }

    @Test
    void savepointBelongsToItsStatement() {
        Savepoint before = transaction.savepoint();
        run(outer -> {
            insert(outer, 3, 30);
            long locks = db.database.locks().heldCount();
            Savepoint inner = transaction.savepoint();
            db.delete(transaction, 1);
            transaction.rollbackTo(inner);
            assertEquals(locks, db.database.locks().heldCount());
            assertFails(ErrorCode.INVALID_SAVEPOINT, () -> transaction.rollbackTo(before));
            assertFails(ErrorCode.ACTIVE_TRANSACTION, transaction::commit);
        });
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L), query());
    }

    @Test
    void fatalErrorRollsBackEvenIfCaught() {
        TarnException fatal = new TarnException(ErrorCode.DEADLOCK_DETECTED, "deadlock");
        assertSame(
                fatal,
                assertFails(
                        ErrorCode.DEADLOCK_DETECTED,
                        () -> run(outer -> {
                            assertFails(
                                    ErrorCode.DEADLOCK_DETECTED,
                                    () -> run(nested -> {
                                        throw fatal;
                                    }));
                            assertFails(ErrorCode.DEADLOCK_DETECTED, this::query);
                            insert(outer, 3, 30);
                        })));
        assertFalse(transaction.isActive());
        db.checkNoLeaks();
    }

    @Test
    void nestedRestartKeepsOuterRows() {
        AtomicInteger attempts = new AtomicInteger();
        run(outer -> {
            insert(outer, 3, 30);
            transaction.state().onSideEffect(false);
            run(nested -> {
                insert(nested, 4, 40);
                if (attempts.incrementAndGet() == 1) {
                    db.load(5, 50);
                    throw StatementRestart.INSTANCE;
                }
            });
        });
        assertEquals(2, attempts.get());
        assertEquals(Set.of(1L, 2L, 3L, 4L, 5L), query().keySet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outerRestartUndoesNestedRowsAndNeverRepeatsSideEffect(boolean sideEffect) {
        AtomicInteger attempts = new AtomicInteger();
        Runnable statement = () -> run(outer -> {
            db.insert(transaction, 3, 30L);
            if (sideEffect) {
                run(nested -> transaction.state().onSideEffect(false));
            }
            if (attempts.incrementAndGet() == 1) {
                db.load(5, 50);
                throw StatementRestart.INSTANCE;
            }
        });
        if (sideEffect) {
            assertFails(ErrorCode.OBJECT_IN_USE, statement);
        } else {
            statement.run();
        }
        assertEquals(sideEffect ? 1 : 2, attempts.get());
        assertEquals(!sideEffect, query().containsKey(3L));
    }

    @Test
    void nestedStatementKeepsOuterTemporaryFiles() {
        int count = 100_000;
        run(outer -> {
            TransactionState state = transaction.state();
            SpillQueue<String> queue = new RunningStatement(state, state.views().versionToRead(), Cancellation.never())
                    .writes()
                    .newQueue();
            for (int i = 0; i < count; i++) {
                queue.add("tag", new byte[200]);
            }
            db.insert(transaction, 3, 30L);
            AtomicInteger read = new AtomicInteger();
            queue.drain(item -> read.incrementAndGet());
            assertEquals(count, read.get());
        });
    }

    @Test
    void recursionFailsBeforeStackOverflows() {
        assertFails(ErrorCode.STATEMENT_TOO_COMPLEX, () -> recurse(3));
        assertEquals(2, query().size());
    }

    private void recurse(long a) {
        run(scope -> {
            insert(scope, a, a);
            recurse(a + 1);
        });
    }
}
