package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.TarnException;

class StatementTest {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void open() throws Exception {
        connection = Sql.connect();
        run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(5) NOT NULL)");
        run(connection, "INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c')");
        statement = connection.createStatement();
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
    }

    @Test
    void executesTextWithoutStatements() throws SQLException {
        for (String sql : List.of("", " \n", ";", "-- only a comment", "/* a; b */ ; ; -- c")) {
            assertFalse(statement.execute(sql));
            assertEquals(0, statement.getUpdateCount());
            assertFalse(statement.getMoreResults());
            assertEquals(-1, statement.getUpdateCount());
            try (PreparedStatement prepared = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
                assertEquals(0, prepared.executeUpdate());
                prepared.addBatch();
                assertArrayEquals(new int[] {0}, prepared.executeBatch());
            }
        }
        assertTrue(statement.execute("-- a comment\nSELECT 1"));
        assertEquals(
                "42601",
                assertThrows(SQLException.class, () -> statement.execute("/* open"))
                        .getSQLState());
    }

    @Test
    void executeReportsResultKind() throws Exception {
        assertTrue(statement.execute("SELECT id FROM t"));
        assertEquals(-1, statement.getUpdateCount());
        assertNotNull(statement.getResultSet());
        assertFalse(statement.getMoreResults());
        assertEquals(-1, statement.getUpdateCount());
        assertNull(statement.getResultSet());

        assertFalse(statement.execute("UPDATE t SET v = 'x' WHERE id < 3"));
        assertEquals(2, statement.getUpdateCount());
        assertEquals(2, statement.getLargeUpdateCount());
        assertNull(statement.getResultSet());
        assertFalse(statement.getMoreResults());
        assertEquals(-1, statement.getUpdateCount());

        assertFalse(statement.execute("CREATE TABLE u (id INT PRIMARY KEY)"));
        assertEquals(0, statement.getUpdateCount());
    }

    @Test
    void rejectsWrongExecuteMethod() {
        assertState("07005", () -> statement.executeUpdate("SELECT id FROM t"));
        assertState("07005", () -> statement.executeQuery("DELETE FROM t"));
        assertState("07005", () -> statement.executeQuery("CREATE TABLE u (id INT)"));
    }

    @Test
    void rejectedStatementHasNoEffect() throws Exception {
        assertThrows(SQLException.class, () -> statement.executeQuery("DELETE FROM t"));
        assertEquals(3, column(connection, "SELECT id FROM t").size());
    }

    @Test
    void runningAgainClosesTheResultSet() throws Exception {
        ResultSet first = statement.executeQuery("SELECT id FROM t");
        ResultSet second = statement.executeQuery("SELECT v FROM t");
        assertTrue(first.isClosed());
        assertState("55000", first::next);
        assertFalse(second.isClosed());
        assertSame(second, statement.getResultSet());
        assertThrows(SQLException.class, () -> statement.executeUpdate("no SQL"));
    }

    @Test
    void keepCurrentResultLeavesResultSetOpen() throws Exception {
        ResultSet kept = statement.executeQuery("SELECT id FROM t");
        assertFalse(statement.getMoreResults(Statement.KEEP_CURRENT_RESULT));
        statement.executeQuery("SELECT v FROM t");
        assertTrue(kept.next());
    }

    @Test
    void maxRowsLimitsResult() throws Exception {
        statement.setMaxRows(2);
        assertEquals(2, statement.getMaxRows());
        assertEquals(2, column(statement.executeQuery("SELECT id FROM t"), 1).size());
        statement.setLargeMaxRows(0);
        assertEquals(3, column(statement.executeQuery("SELECT id FROM t"), 1).size());
        assertState("22023", () -> statement.setMaxRows(-1));
    }

    @Test
    void closedStatementRejectsCalls() throws Exception {
        ResultSet rows = statement.executeQuery("SELECT id FROM t");
        statement.close();
        statement.close();
        assertTrue(statement.isClosed());
        assertTrue(rows.isClosed());
        assertState("55000", () -> statement.executeQuery("SELECT id FROM t"));
        assertState("55000", statement::getResultSet);
        assertState("55000", statement::cancel);
        assertState("55000", () -> statement.setMaxRows(1));
    }

    @Test
    void closesOnCompletion() throws Exception {
        statement.closeOnCompletion();
        assertTrue(statement.isCloseOnCompletion());
        statement.executeQuery("SELECT id FROM t");
        ResultSet rows = statement.executeQuery("SELECT v FROM t");
        assertFalse(statement.isClosed());
        rows.close();
        assertTrue(statement.isClosed());
    }

    @Test
    void validatesAndStoresSettings() throws Exception {
        statement.setQueryTimeout(7);
        assertEquals(7, statement.getQueryTimeout());
        assertState("22023", () -> statement.setQueryTimeout(-1));
        statement.setFetchSize(100);
        assertEquals(100, statement.getFetchSize());
        assertState("22023", () -> statement.setFetchSize(-1));
        statement.setMaxFieldSize(0);
        assertState("0A000", () -> statement.setMaxFieldSize(10));
        assertState("0A000", () -> statement.setFetchDirection(ResultSet.FETCH_REVERSE));
        assertSame(connection, statement.getConnection());
    }

    @Test
    void returnsNoGeneratedKeysUnlessRequested() throws Exception {
        statement.executeUpdate("INSERT INTO t VALUES (4, 'd')", Statement.NO_GENERATED_KEYS);
        try (ResultSet keys = statement.getGeneratedKeys()) {
            assertEquals(1, keys.getMetaData().getColumnCount());
            assertFalse(keys.next());
        }
    }

    @Test
    void executesBatch() throws Exception {
        statement.addBatch("INSERT INTO t VALUES (4, 'd')");
        statement.addBatch("UPDATE t SET v = 'x' WHERE id > 2");
        statement.addBatch("CREATE TABLE u (id INT PRIMARY KEY)");
        assertArrayEquals(new int[] {1, 2, 0}, statement.executeBatch());
        assertArrayEquals(new int[0], statement.executeBatch());
        statement.addBatch("DELETE FROM t");
        statement.clearBatch();
        assertArrayEquals(new int[0], statement.executeBatch());
    }

    @Test
    void batchStopsAtFirstError() throws Exception {
        statement.addBatch("INSERT INTO t VALUES (4, 'd')");
        statement.addBatch("INSERT INTO t VALUES (4, 'e')");
        statement.addBatch("INSERT INTO t VALUES (5, 'f')");
        BatchUpdateException e = assertThrows(BatchUpdateException.class, statement::executeBatch);
        assertArrayEquals(new int[0], e.getUpdateCounts());
        assertEquals("23505", e.getSQLState());
        assertEquals("23505", e.getNextException().getSQLState());
        assertTrue(String.valueOf(e.getMessage()).contains("batch entry 2 of 3"), e.getMessage());
        assertEquals(List.of(1, 2, 3), column(connection, "SELECT id FROM t ORDER BY id"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT add(5)                               | 0 | 3
            CALL plain(5)                               | 0 | 3
            INSERT INTO t VALUES (5, 0); SELECT add(6)     | 0 | 3
            CREATE TABLE u ()                           | 0 | 3
            COMMIT                                      | 2 | 4
            CREATE INDEX ON t (id) ONLINE               | 2 | 4
            REINDEX SCHEMA public                       | 2 | 4
            CALL committing(5)                          | 1 | 5
            """)
    void failedBatchCommitsOnlyWhatAnEntryRequires(String entry, int counts, long rows) throws Exception {
        statement.execute("""
                CREATE FUNCTION add(i int) RETURNS void LANGUAGE sql AS 'INSERT INTO t VALUES (i, 0)';
                CREATE PROCEDURE plain(i int) LANGUAGE sql AS 'INSERT INTO t VALUES (i, 0)';
                CREATE PROCEDURE committing(i int) LANGUAGE plpgsql AS 'BEGIN PERFORM add(i); COMMIT; END'""");
        for (String sql :
                List.of("INSERT INTO t VALUES (4, 0)", entry, "SELECT add(7)", "INSERT INTO t VALUES (1, 0)")) {
            statement.addBatch(sql);
        }
        BatchUpdateException e = (BatchUpdateException) assertState("23505", statement::executeBatch);
        assertEquals(counts, e.getUpdateCounts().length);
        assertEquals(List.of(rows), column(connection, "SELECT count(*) FROM t"));
        assertState("42P01", () -> statement.execute("TABLE u"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void skippedCommitAbortsBlock(boolean batch) throws Exception {
        List<String> script = List.of("BEGIN", "INSERT INTO t VALUES (4, 0)", "INSERT INTO t VALUES (1, 0)", "COMMIT");
        for (String sql : script) {
            statement.addBatch(sql);
        }
        assertState("23505", batch ? statement::executeBatch : () -> statement.execute(String.join(";", script)));
        assertState("25P02", () -> statement.execute("INSERT INTO t VALUES (5, 0)"));
        statement.execute("ROLLBACK");
        assertEquals(List.of(1, 2, 3), column(connection, "SELECT id FROM t ORDER BY id"));
    }

    @Test
    void batchDiscardsRowsButReportsTheirErrors() throws Exception {
        statement.addBatch("SELECT id FROM t");
        assertArrayEquals(new int[] {0}, statement.executeBatch());
        statement.addBatch("SELECT 1 / (i - 5000) FROM generate_series(1, 9000) i");
        assertState("22012", statement::executeBatch);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "SELEC id FROM t | 42601",
                "SELECT id FROM | 42601",
                "SELECT id FROM nowhere | 42P01",
                "SELECT nothing FROM t | 42703",
                "INSERT INTO t (id, nothing) VALUES (9, 'x') | 42703",
                "SELECT nofunction(id) FROM t | 42883",
                "INSERT INTO t VALUES (1, 'again') | 23505",
                "INSERT INTO t VALUES (9, NULL) | 23502",
                "INSERT INTO t VALUES (9, 'too long') | 22001",
                "INSERT INTO t VALUES (3000000000, 'x') | 22003",
                "INSERT INTO t VALUES ('nine', 'x') | 22P02",
                "UPDATE t SET id = id + 2147483647 WHERE id = 3 | 22003",
                "UPDATE t SET id = id / 0 WHERE id = 3 | 22012",
                "CREATE TABLE t (id INT) | 42P07",
                "DROP TABLE nowhere | 42P01",
                "CREATE TABLE u (id INT, id INT) | 42701",
                "DELETE FROM t; SELEC 2 | 42601",
            })
    void invalidStatementReportsSqlStateAndChangesNothing(String sql, String state) throws Exception {
        SQLException e = assertState(state, () -> statement.execute(sql));
        assertTrue(e.getErrorCode() > 1000 && e.getErrorCode() < 1900, "expected a user error, not an internal error");
        assertNotNull(e.getCause());
        assertEquals(List.of(1, 2, 3), column(connection, "SELECT id FROM t ORDER BY id"));
    }

    @Test
    void errorsIncludePositionAndKey() {
        String syntax = String.valueOf(assertState("42601", () -> statement.execute("SELECT id\nFROM t WERE id = 1"))
                .getMessage());
        assertTrue(syntax.contains("line 2"), syntax);
        String duplicate = String.valueOf(assertState("23505", () -> statement.execute("INSERT INTO t VALUES (2, 'x')"))
                .getMessage());
        assertTrue(duplicate.contains("2") && duplicate.contains("\"t_pkey\""), duplicate);
    }

    @Test
    void rejectsExcessiveNesting() {
        String deep = "SELECT " + "(".repeat(20_000) + "1" + ")".repeat(20_000);
        SQLException e = assertThrows(SQLException.class, () -> statement.execute(deep));
        assertEquals("54001", e.getSQLState());
    }

    @Test
    void closeAlsoClosesRetainedResultSets() throws Exception {
        ResultSet first = statement.executeQuery("SELECT id FROM t");
        assertFalse(statement.getMoreResults(Statement.KEEP_CURRENT_RESULT));
        ResultSet second = statement.executeQuery("SELECT id FROM t");
        assertFalse(statement.getMoreResults(Statement.KEEP_CURRENT_RESULT));
        assertTrue(first.next());
        assertTrue(second.next());
        statement.closeOnCompletion();
        second.close();
        assertFalse(statement.isClosed(), "should stay open until the first result set is closed");
        statement.close();
        assertTrue(first.isClosed());
    }

    @Test
    void closeOnCompletionWaitsForRetainedResultSets() throws Exception {
        ResultSet first = statement.executeQuery("SELECT id FROM t");
        statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
        ResultSet second = statement.executeQuery("SELECT id FROM t");
        statement.closeOnCompletion();
        second.close();
        assertFalse(statement.isClosed());
        first.close();
        assertTrue(statement.isClosed());
    }

    @Test
    void closesAllResults() throws Exception {
        ResultSet first = statement.executeQuery("SELECT id FROM t");
        statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
        ResultSet second = statement.executeQuery("SELECT id FROM t");
        statement.getMoreResults(Statement.CLOSE_ALL_RESULTS);
        assertTrue(first.isClosed());
        assertTrue(second.isClosed());
    }

    @Test
    void exposesStructuredErrorFields() {
        SQLException e = assertState("42601", () -> statement.execute("SELECT id\nFROM )"));
        assertEquals(
                new TarnException.Position(2, 6),
                SqlErrors.unwrap(e).orElseThrow().position());

        e = assertState("07005", () -> statement.executeUpdate("SELECT 1"));
        TarnException error = SqlErrors.unwrap(e).orElseThrow();
        assertEquals("statement returns rows", error.primaryMessage());
        assertEquals("Use execute() or executeQuery().", error.hint());
    }
}
