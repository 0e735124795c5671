package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import javax.sql.rowset.CachedRowSet;
import javax.sql.rowset.RowSetProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Behavior that JDBC leaves open, but that applications expect of pgjdbc. The extended tier runs on PostgreSQL. */
@Tag("both-tiers")
class PgjdbcAgreementTest {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void open() throws SQLException {
        connection = ExternalPrograms.ENABLED ? DriverManager.getConnection(PostgresServer.url()) : Sql.connect();
        statement = connection.createStatement();
        run(connection, "CREATE TEMP TABLE t (id int PRIMARY KEY)");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SET LOCAL app.tenant = 'a'    | current_setting('app.tenant')                   | COMMIT
            SET app.tenant = 'a'          | current_setting('app.tenant')                   | SET app.tenant = 'b'
            SET app.tenant = 'a'          | current_setting('app.tenant')                   | ROLLBACK
            SET app.tenant = 'a'          | current_setting('app.other', true)              | SET app.other = 'b'
            SET TimeZone = 'UTC'          | current_setting('TimeZone')                     | SET TimeZone = 'CET'
            CREATE ROLE reader            | session_user::text                              | SET SESSION AUTHORIZATION reader
            CREATE ROLE reader            | has_table_privilege('t', 'DELETE')::text        | SET ROLE reader
            SELECT pg_sleep(0.002)        | now()::text                                     | COMMIT""")
    void laterStatementDoesNotChangeUnreadRows(String before, String expression, String after) throws SQLException {
        run(connection, "INSERT INTO t SELECT generate_series(1, 5000)");
        statement.execute(before);
        ResultSet rows = statement.executeQuery("SELECT " + expression + " FROM t");
        run(connection, after);
        assertEquals(1, new HashSet<>(column(rows, 1)).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT pg_temp.add(?)", "{call pg_temp.add(?)}", "INSERT INTO t VALUES (?) RETURNING id"})
    void batchDiscardsRows(String sql) throws SQLException {
        createFunction();
        PreparedStatement batch = sql.startsWith("{") ? connection.prepareCall(sql) : connection.prepareStatement(sql);
        for (int i = 1; i <= 3; i++) {
            batch.setInt(1, i);
            batch.addBatch();
        }
        assertArrayEquals(new int[3], batch.executeBatch());
        assertEquals(List.of(1, 2, 3), column(connection, "SELECT id FROM t ORDER BY id"));
    }

    @Test
    void callRunsAsUpdate() throws SQLException {
        createFunction();
        CallableStatement call = connection.prepareCall("{call pg_temp.add(?)}");
        call.setInt(1, 7);
        call.executeUpdate();
        assertEquals(List.of(7), column(connection, "TABLE t"));
    }

    private void createFunction() throws SQLException {
        run(connection, "CREATE FUNCTION pg_temp.add(int) RETURNS void LANGUAGE sql AS 'INSERT INTO t VALUES ($1)'");
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "3000, 0, 3000", "3000, 2000, 2000"})
    void forwardOnlyResultKnowsItsLastRow(int count, int maxRows, int last) throws SQLException {
        statement.setMaxRows(maxRows);
        ResultSet rows = statement.executeQuery("SELECT generate_series(1, " + count + ")");
        assertFalse(rows.isLast());
        for (int i = 1; i <= last; i++) {
            assertTrue(rows.next());
            if (i > last / 2) {
                assertEquals(i == last, rows.isLast());
            }
            assertEquals(i, rows.getInt(1));
        }
        assertFalse(rows.next());
        assertFalse(rows.isLast());
    }

    @Test
    void timestampKeepsOffsetOfTextAndFitsRowSet() throws SQLException {
        PreparedStatement select = connection.prepareStatement("SELECT ?::timestamptz");
        select.setObject(1, "2021-07-01 10:00:00+09:17", Types.TIMESTAMP);
        CachedRowSet rows = RowSetProvider.newFactory().createCachedRowSet();
        rows.populate(select.executeQuery());
        assertTrue(rows.next());
        assertEquals(Timestamp.from(Instant.parse("2021-07-01T00:43:00Z")), rows.getTimestamp(1));
    }

    @Test
    void emptyArrayHasTypeOfItsClass() throws SQLException {
        PreparedStatement select = connection.prepareStatement("SELECT count(x + 1) FROM unnest(?) x");
        select.setObject(1, new long[0]);
        assertEquals(List.of(0L), column(select.executeQuery(), 1));
        select = connection.prepareStatement("SELECT ?::int[] IS NULL");
        select.setArray(1, connection.createArrayOf("int", null));
        assertEquals(List.of(true), column(select.executeQuery(), 1));
    }

    @Test
    void nullSchemaRestoresSearchPath() throws SQLException {
        connection.setSchema("pg_catalog");
        connection.setSchema(null);
        assertEquals("public", connection.getSchema());
    }

    @Test
    void nestedBeginWarns() throws SQLException {
        run(connection, "INSERT INTO t VALUES (1)");
        statement.execute("BEGIN");
        assertEquals("25001", statement.getWarnings().getSQLState());
        connection.rollback();
        assertEquals(List.of(), column(connection, "TABLE t"));
    }
}
