package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests generated keys and multiple results. */
class StatementResultsTest {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws SQLException {
        connection = Sql.connect();
        statement = connection.createStatement();
        run(connection, "CREATE TABLE t (id SERIAL PRIMARY KEY, k TEXT UNIQUE, n INT DEFAULT 5)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void failedCommitReleasesResultsOfScript() throws SQLException {
        run(connection, "CREATE TABLE child (id INT REFERENCES t INITIALLY DEFERRED)");
        assertState(
                "23503", () -> statement.execute("SELECT generate_series(1, 100000); INSERT INTO child VALUES (9)"));
        assertEquals(
                List.of(0L),
                column(
                        statement.executeQuery(
                                "SELECT value FROM information_schema.tarn_metrics WHERE name = 'memory.queries'"),
                        1));
    }

    @Test
    void generatedKeysFollowSchemaChanges() throws SQLException {
        statement.execute("CREATE TABLE g (id serial PRIMARY KEY, a int)");
        PreparedStatement insert =
                connection.prepareStatement("INSERT INTO g (a) VALUES (0)", Statement.RETURN_GENERATED_KEYS);
        statement.execute("ALTER TABLE g RENAME id TO k; ALTER TABLE g ADD id int DEFAULT -1");
        assertEquals(1, insert.executeUpdate());
        assertEquals(List.of(1), column(insert.getGeneratedKeys(), 1));
        statement.execute("ALTER TABLE g DROP k");
        assertEquals(1, insert.executeUpdate());
        assertFalse(insert.getGeneratedKeys().next());
    }

    @Test
    void selectsKeysByFlagNameOrIndex() throws SQLException {
        assertEquals(
                2,
                statement.executeUpdate(
                        "INSERT INTO t (k) VALUES ('a'), ('b'); -- two", Statement.RETURN_GENERATED_KEYS));
        assertEquals(List.of(1, 2), column(statement.getGeneratedKeys(), 1));
        assertFalse(statement.execute("INSERT INTO t DEFAULT VALUES -- one", new String[] {"n", "ID"}));
        assertEquals(List.of(3), column(statement.getGeneratedKeys(), 2));
        statement.executeUpdate("UPDATE t x SET n = 6 FROM t WHERE x.id = 1", new int[] {3});
        assertEquals(List.of(6), column(statement.getGeneratedKeys(), 1));
        assertEquals(
                1, statement.executeUpdate("DELETE FROM t WHERE id = 1 RETURNING k", Statement.RETURN_GENERATED_KEYS));
        assertEquals(List.of("a"), column(statement.getGeneratedKeys(), 1));
        assertTrue(statement.execute("SELECT 1", Statement.RETURN_GENERATED_KEYS));
        assertFalse(statement.getGeneratedKeys().next());
        assertState("42703", () -> statement.execute("DELETE FROM t", new String[] {"nope"}));
        assertState("07009", () -> statement.execute("DELETE FROM t", new int[] {4}));
    }

    @Test
    void flagSelectsOnlyKeyAndComputedColumns() throws SQLException {
        statement.execute("""
        CREATE TABLE u (a text DEFAULT 'it''s', b numeric DEFAULT -1.5, c boolean DEFAULT false, d int,
                        id int PRIMARY KEY, created timestamp DEFAULT current_timestamp);
        CREATE TABLE keyless (a int)""");
        statement.execute("INSERT INTO u (id) VALUES (7)", Statement.RETURN_GENERATED_KEYS);
        ResultSet keys = statement.getGeneratedKeys();
        assertEquals(2, keys.getMetaData().getColumnCount());
        assertEquals(List.of(7), column(keys, 1));
        assertEquals(1, statement.executeUpdate("INSERT INTO keyless VALUES (1)", Statement.RETURN_GENERATED_KEYS));
        assertFalse(statement.getGeneratedKeys().next());
    }

    @Test
    void collectsKeysOfBatchedUpserts() throws SQLException {
        try (PreparedStatement upsert = connection.prepareStatement(
                "INSERT INTO t (k) VALUES (?) ON CONFLICT (k) DO UPDATE SET n = 6 WHERE t.n = 5",
                new String[] {"id"})) {
            for (String key : List.of("a", "b", "a", "a", "c")) {
                upsert.setString(1, key);
                upsert.addBatch();
            }
            assertArrayEquals(new int[] {1, 1, 1, 0, 1}, upsert.executeBatch());
            assertEquals(List.of(1, 2, 1, 5), column(upsert.getGeneratedKeys(), 1));
            assertEquals(1, upsert.executeUpdate());
            assertEquals(List.of(5), column(upsert.getGeneratedKeys(), 1));
        }
    }

    @Test
    void mergesUncastParameters() throws SQLException {
        try (PreparedStatement merge = connection.prepareStatement(
                "MERGE INTO t USING (SELECT ? AS id, ? AS k) s ON t.id = s.id WHEN MATCHED THEN UPDATE SET k = s.k WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.k)",
                new String[] {"k"})) {
            for (String key : List.of("a", "b")) {
                merge.setInt(1, 1);
                merge.setString(2, key);
                assertEquals(1, merge.executeUpdate());
                assertEquals(List.of(key), column(merge.getGeneratedKeys(), 1));
            }
        }
        assertEquals(List.of("b"), column(connection, "DELETE FROM t RETURNING k"));
    }

    @Test
    void returnsRowsOfStatementWithUntypedCommonTable() throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "WITH c AS (SELECT ? AS n) INSERT INTO t (n) SELECT n FROM c RETURNING n")) {
            insert.setInt(1, 9);
            assertEquals(List.of(9), column(insert.executeQuery(), 1));
        }
    }

    @Test
    void returnsOneResultPerStatement() throws SQLException {
        try (PreparedStatement script = connection.prepareStatement(
                "CREATE TABLE u (a INT); INSERT INTO u VALUES (?), (?); SELECT a + ? FROM u; DELETE FROM u RETURNING '{}'::jsonb ?? '?'")) {
            for (int i = 1; i <= 3; i++) {
                script.setInt(i, i);
            }
            assertFalse(script.execute());
            assertEquals(0, script.getUpdateCount());
            assertFalse(script.getMoreResults());
            assertEquals(2, script.getUpdateCount());
            assertTrue(script.getMoreResults());
            ResultSet kept = script.getResultSet();
            assertTrue(script.getMoreResults(Statement.KEEP_CURRENT_RESULT));
            assertEquals(List.of(false, false), column(script.getResultSet(), 1));
            assertEquals(List.of(4, 5), column(kept, 1));
            assertFalse(script.getMoreResults());
            assertEquals(-1, script.getUpdateCount());
        }
    }

    @Test
    void reportsErrorPositionRelativeToScript() {
        assertTrue(assertState("42703", () -> statement.execute("SELECT 1;\nSELECT 2; SELECT x"))
                .toString()
                .contains("line 2, column 18"));
    }

    @Test
    void scriptLeavesManualTransactionOpen() throws SQLException {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t DEFAULT VALUES; INSERT INTO t DEFAULT VALUES");
        connection.rollback();
        assertEquals(List.of(), column(connection, "TABLE t"));
    }
}
