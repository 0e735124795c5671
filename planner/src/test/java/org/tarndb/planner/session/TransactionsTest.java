package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests transaction control through SQL statements and through the session API. */
class TransactionsTest {
    private final InMemoryDatabase db = new InMemoryDatabase();
    private final Client a = db.connect();
    private final Client b = db.connect();

    @BeforeEach
    void create() {
        a.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        a.run("INSERT INTO t VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private String allRows(Client client) {
        return client.text("SELECT * FROM t");
    }

    @Test
    void autoCommitCommitsEachStatement() {
        a.run("INSERT INTO t VALUES (3, 30)");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
        assertFalse(a.session().inTransaction());
    }

    @Test
    void firstStatementStartsTransaction() {
        a.session().setAutoCommit(false);
        assertFalse(a.session().inTransaction());
        a.run("INSERT INTO t VALUES (3, 30)");
        assertTrue(a.session().inTransaction());
        assertEquals("[[1, 10], [2, 20]]", allRows(b));
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(a));
        a.session().commit();
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
        a.run("DELETE FROM t WHERE id = 3");
        a.session().rollback();
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void switchingAutoCommitOnCommits() {
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        a.session().setAutoCommit(true);
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void sqlAndApiShareTransaction() {
        a.run("BEGIN");
        a.run("INSERT INTO t VALUES (3, 30)");
        a.session().rollback();
        assertEquals("[[1, 10], [2, 20]]", allRows(a));
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        a.run("COMMIT");
        assertFalse(a.session().inTransaction());
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void nestedBeginContinuesTransaction() {
        a.run("BEGIN");
        a.run("CREATE TABLE undone (id int)");
        a.run("BEGIN");
        a.fails(ErrorCode.ACTIVE_TRANSACTION, "BEGIN ISOLATION LEVEL SERIALIZABLE");
        a.run("ROLLBACK");
        a.fails(ErrorCode.UNDEFINED_TABLE, "TABLE undone");
        a.run("BEGIN");
    }

    @Test
    void errorUndoesOnlyItsStatement() {
        a.run("BEGIN");
        a.run("INSERT INTO t VALUES (3, 30)");
        a.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (4, 40), (1, 0)");
        a.fails(ErrorCode.DIVISION_BY_ZERO, "INSERT INTO t VALUES (5, 50), (6, 1 / 0)");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(a));
        a.run("COMMIT");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void savepointsNest() {
        a.run("BEGIN");
        a.run("INSERT INTO t VALUES (3, 30)");
        a.run("SAVEPOINT one");
        a.run("INSERT INTO t VALUES (4, 40)");
        a.run("SAVEPOINT two");
        a.run("INSERT INTO t VALUES (5, 50)");
        a.run("ROLLBACK TO SAVEPOINT two");
        assertEquals("[[1, 10], [2, 20], [3, 30], [4, 40]]", allRows(a));
        a.run("ROLLBACK TO SAVEPOINT one");
        a.fails(ErrorCode.INVALID_SAVEPOINT, "ROLLBACK TO SAVEPOINT two");
        a.run("INSERT INTO t VALUES (6, 60)");
        a.run("ROLLBACK TO one");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(a));
        a.run("RELEASE SAVEPOINT one");
        a.fails(ErrorCode.INVALID_SAVEPOINT, "ROLLBACK TO SAVEPOINT one");
        a.run("COMMIT");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void savepointsEndWithTheirTransaction() {
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        SessionSavepoint old = a.session().setSavepoint(null);
        a.session().commit();
        a.run("INSERT INTO t VALUES (4, 40)");
        TarnException e = assertThrows(TarnException.class, () -> a.session().rollbackTo(old));
        assertEquals(ErrorCode.INVALID_SAVEPOINT, e.code());
    }

    @Test
    void readCommittedSeesConcurrentCommits() {
        a.run("BEGIN");
        assertEquals("[[1, 10], [2, 20]]", allRows(a));
        b.run("INSERT INTO t VALUES (3, 30)");
        assertEquals("[[1, 10], [2, 20], [3, 30]]", allRows(a));
    }

    @Test
    void repeatableReadSeesOneSnapshot() {
        a.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        assertEquals("[[1, 10], [2, 20]]", allRows(a));
        b.run("INSERT INTO t VALUES (3, 30)");
        b.run("UPDATE t SET v = 11 WHERE id = 1");
        assertEquals("[[1, 10], [2, 20]]", allRows(a));
        a.run("COMMIT");
        assertEquals("[[1, 11], [2, 20], [3, 30]]", allRows(a));
        assertEquals(IsolationLevel.READ_COMMITTED, a.session().modes().isolation());
    }

    @Test
    void serializationFailureEndsTransaction() {
        a.session().modes().setSessionIsolation(IsolationLevel.REPEATABLE_READ);
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        b.run("UPDATE t SET v = 11 WHERE id = 1");
        a.fails(ErrorCode.SERIALIZATION_FAILURE, "UPDATE t SET v = 12 WHERE id = 1");
        assertFalse(a.session().inTransaction());
        assertEquals("[[1, 11], [2, 20]]", allRows(a));
        a.run("UPDATE t SET v = 12 WHERE id = 1");
        a.session().commit();
        assertEquals("[[1, 12], [2, 20]]", allRows(b));
    }

    @Test
    void abortedBlockRejectsStatements() {
        a.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        allRows(a);
        b.run("UPDATE t SET v = 11 WHERE id = 1");
        a.fails(ErrorCode.SERIALIZATION_FAILURE, "UPDATE t SET v = 12 WHERE id = 1");
        a.fails(ErrorCode.TRANSACTION_ABORTED, "INSERT INTO t VALUES (3, 30)");
        a.fails(ErrorCode.TRANSACTION_ABORTED, "SELECT * FROM t");
        a.fails(ErrorCode.TRANSACTION_ABORTED, "COMMIT");
        a.run("INSERT INTO t VALUES (3, 30)");
        assertEquals("[[1, 11], [2, 20], [3, 30]]", allRows(b));
    }

    @Test
    void readOnlyTransactionRejectsWrites() {
        a.run("BEGIN READ ONLY");
        allRows(a);
        a.fails(ErrorCode.READ_ONLY_TRANSACTION, "INSERT INTO t VALUES (3, 30)");
        a.fails(ErrorCode.READ_ONLY_TRANSACTION, "DELETE FROM t WHERE id = 99");
        a.fails(ErrorCode.READ_ONLY_TRANSACTION, "CREATE TABLE u (a INT)");
        a.run("COMMIT");
        a.session().setReadOnly(true);
        a.fails(ErrorCode.READ_ONLY_TRANSACTION, "INSERT INTO t VALUES (3, 30)");
        a.session().setReadOnly(false);
        a.run("INSERT INTO t VALUES (3, 30)");
    }

    @Test
    void modesAreSetBeforeTheFirstStatement() {
        a.run("BEGIN");
        a.run("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
        allRows(a);
        assertEquals(IsolationLevel.REPEATABLE_READ, a.session().modes().isolation());
        assertTrue(a.session().readOnly());
        a.fails(ErrorCode.ACTIVE_TRANSACTION, "SET TRANSACTION READ WRITE");
        assertThrows(TarnException.class, () -> a.session().set("transaction_isolation", "read_committed"));
        a.run("COMMIT");
        assertFalse(a.session().readOnly());
        a.run("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        assertEquals("repeatable read", a.value("SHOW TRANSACTION_ISOLATION"));
    }

    @Test
    void rowsStayReadableAfterCommit() {
        a.session().setAutoCommit(false);
        Rows rows = Objects.requireNonNull(a.execute("SELECT * FROM t").rows());
        assertTrue(rows.next());
        a.run("DELETE FROM t WHERE id = 2");
        a.session().commit();
        b.run("DELETE FROM t WHERE id = 1");
        assertTrue(rows.next());
        assertEquals(20L, rows.getLong(1));
        assertFalse(rows.next());
    }

    @Test
    void closingASessionRollsBack() {
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        a.close();
        assertEquals("[[1, 10], [2, 20]]", allRows(b));
        assertThrows(TarnException.class, () -> allRows(a));
        b.run("INSERT INTO t VALUES (3, 31)");
    }

    @Test
    void closingTheEngineEndsSessions() {
        a.session().setAutoCommit(false);
        a.run("INSERT INTO t VALUES (3, 30)");
        db.engine().close();
        a.fails(ErrorCode.DATABASE_CLOSED, "SELECT * FROM t");
        TarnException e = assertThrows(TarnException.class, () -> db.engine().openSession());
        assertEquals(ErrorCode.DATABASE_CLOSED, e.code());
    }

    @Test
    void schemaChangesAreTransactional() {
        a.run("BEGIN");
        a.run("CREATE TABLE u (a INT PRIMARY KEY)");
        a.run("INSERT INTO u VALUES (1)");
        b.fails(ErrorCode.UNDEFINED_TABLE, "SELECT * FROM u");
        assertEquals("[[1]]", a.text("SELECT * FROM u"));
        a.run("CREATE UNIQUE INDEX tv ON t (v)");
        a.run("ROLLBACK");
        a.fails(ErrorCode.UNDEFINED_TABLE, "SELECT * FROM u");
        a.run("INSERT INTO t VALUES (3, 10)");
    }

    @Test
    void endsLocalSettingsWithScript() {
        Client scripted = db.connect();
        scripted.run("SET application_name = 'kept'; SET LOCAL application_name = 'local'");
        assertEquals("[[kept]]", scripted.text("SHOW application_name"));
    }
}
