package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.OutputStream;
import java.sql.BatchUpdateException;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.JDBCType;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DayOfWeek;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts of JDBC that frameworks rely on. */
class FrameworkFeaturesTest {
    private final Connection connection = Sql.connect();

    FrameworkFeaturesTest() throws SQLException {
        run(connection, """
                CREATE TYPE day AS ENUM ('MONDAY', 'FRIDAY');
                CREATE TABLE t (id serial PRIMARY KEY, name national character varying(10) UNIQUE, price numeric(8, 2),
                    d day, body text, data bytea, doc jsonb)""");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void callsFunctionWithResultParameter() throws SQLException {
        try (CallableStatement call = connection.prepareCall("{ ? = call repeat(?, ?) }")) {
            call.registerOutParameter(1, JDBCType.VARCHAR);
            assertState("07009", () -> call.registerOutParameter(2, Types.VARCHAR));
            assertState("07009", () -> call.setInt(1, 0));
            assertState("55000", () -> call.getString(1));
            assertEquals(
                    ParameterMetaData.parameterModeOut,
                    call.getParameterMetaData().getParameterMode(1));
            assertEquals(Types.INTEGER, call.getParameterMetaData().getParameterType(3));
            call.setString(2, "ab");
            call.setInt(3, 2);
            assertFalse(call.execute());
            assertEquals("abab", call.getString(1));
            call.setNull(2, Types.VARCHAR);
            call.executeUpdate();
            assertNull(call.getObject(1));
            assertTrue(call.wasNull());
        }
    }

    @Test
    void callWithoutResultParameterReturnsRows() throws SQLException {
        try (CallableStatement call = connection.prepareCall("{call generate_series(1, ?)}")) {
            call.setInt(1, 3);
            assertEquals(List.of(1, 2, 3), column(call.executeQuery(), 1));
        }
        assertEquals(List.of(Math.PI), column(connection, "{call pi}"));
        assertState("42883", () -> connection.prepareCall("{? = call missing()}"));
    }

    @Test
    void holdabilityDecidesWhetherResultOutlivesTransaction() throws Throwable {
        connection.setAutoCommit(false);
        Statement holding = connection.createStatement();
        connection.setHoldability(ResultSet.CLOSE_CURSORS_AT_COMMIT);
        for (Executable end : List.<Executable>of(
                connection::commit,
                connection::rollback,
                () -> run(connection, "COMMIT"),
                () -> connection.setAutoCommit(true))) {
            ResultSet held = holding.executeQuery("SELECT 1");
            ResultSet unheld = connection.prepareStatement("SELECT 1").executeQuery();
            connection.rollback(connection.setSavepoint());
            assertEquals(ResultSet.CLOSE_CURSORS_AT_COMMIT, unheld.getHoldability());
            end.execute();
            assertTrue(unheld.isClosed());
            assertTrue(held.next());
        }
        assertEquals(List.of(1), column(connection, "SELECT 1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t (name, price, id) VALUES (?, ?, ?)",
                "INSERT INTO t (name, price, id) SELECT ?, ?, ?",
                "UPDATE t SET name = ?, price = ? WHERE id = ?",
                "UPDATE t SET name = ?, price = ? WHERE id IN (?, 1)"
            })
    void parametersHaveTypesOfTheirColumns(String sql) throws SQLException {
        ParameterMetaData types = connection
                .prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)
                .getParameterMetaData();
        assertEquals(
                List.of(10, 8, 2, Types.INTEGER),
                List.of(types.getPrecision(1), types.getPrecision(2), types.getScale(2), types.getParameterType(3)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT '[\"a\"]'::jsonb ? ?, '?'; SELECT upper(?)",
                "SELECT '[\"a\"]'::jsonb ?? ?; SELECT upper(?)",
                "SELECT '[\"a\"]'::jsonb ? $1; SELECT upper($2), $1"
            })
    void bindsParametersOfSeveralStatements(String sql) throws SQLException {
        try (PreparedStatement script = connection.prepareStatement(sql)) {
            assertEquals(2, script.getParameterMetaData().getParameterCount());
            script.setString(1, "a");
            script.setString(2, "b");
            script.execute();
            assertEquals(List.of(true), column(script.getResultSet(), 1));
            script.getMoreResults();
            assertEquals(List.of("B"), column(script.getResultSet(), 1));
        }
    }

    @Test
    void roundTripsLobsNationalStringsEnumsAndJson() throws Exception {
        NClob text = connection.createNClob();
        text.setCharacterStream(1).append("日本語").flush();
        Blob bytes = connection.createBlob();
        OutputStream stream = bytes.setBinaryStream(1);
        stream.write(1);
        stream.flush();
        stream.write(2);
        stream.flush();
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO t (name, d, body, data, doc) VALUES (?, ?, ?, ?, ?) RETURNING *, true yes, to_timestamp(1) at")) {
            insert.setObject(1, "né", Types.NVARCHAR);
            insert.setObject(2, DayOfWeek.FRIDAY, Types.OTHER);
            insert.setNClob(3, text);
            insert.setObject(4, bytes, Types.BLOB);
            insert.setObject(5, "{\"a\":1}", Types.OTHER);
            ResultSet row = insert.executeQuery();
            assertTrue(row.next());
            assertEquals("né", row.getNString("name"));
            assertEquals(DayOfWeek.FRIDAY, row.getObject("d", DayOfWeek.class));
            assertState("22018", () -> row.getObject("name", DayOfWeek.class));
            assertEquals("日本語", row.getNClob("body").getSubString(1, Integer.MAX_VALUE));
            assertArrayEquals(new byte[] {2}, row.getBlob("data").getBytes(2, Integer.MAX_VALUE));
            assertEquals("{\"a\": 1}", row.getString("doc"));
            assertEquals("t", row.getString("yes"));
            assertEquals(new Timestamp(1000), row.getObject("at"));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, a, 23505", "false, a, 23505", "true, much too long, 22001"})
    void failedBatchLeavesEarlierRowsAndTheirKeysOnlyInTransaction(boolean autoCommit, String bad, String state)
            throws SQLException {
        connection.setAutoCommit(autoCommit);
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO t (name) VALUES (?), (?)", new String[] {"ID"})) {
            for (List<String> names : List.of(List.of("a", "b"), List.of("c", bad), List.of("e", "f"))) {
                insert.setString(1, names.get(0));
                insert.setString(2, names.get(1));
                insert.addBatch();
            }
            BatchUpdateException failure = (BatchUpdateException) assertState(state, insert::executeBatch);
            assertArrayEquals(autoCommit ? new int[0] : new int[] {2}, failure.getUpdateCounts());
            assertEquals(autoCommit ? List.of() : List.of(1, 2), column(insert.getGeneratedKeys(), 1));
            assertEquals(autoCommit, connection.getAutoCommit());
            insert.addBatch();
            assertArrayEquals(new int[] {2}, insert.executeBatch());
        }
        assertEquals(
                autoCommit ? List.of("e", "f") : List.of("a", "b", "e", "f"),
                column(connection, "SELECT name FROM t ORDER BY name"));
    }

    @Test
    void describesFunctionsAndKeywords() throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        assertEquals(List.of("md5(bytea)", "md5(text)"), column(metadata.getFunctions(null, "pg_catalog", "md_"), 6));
        assertEquals(List.of(), column(metadata.getFunctions(null, "public", null), 3));
        assertEquals(
                List.of("text", "text", "int4"), column(metadata.getFunctionColumns(null, null, "repeat", null), 7));
        assertEquals(
                List.of("from_json", "key", "value"),
                column(metadata.getFunctionColumns(null, null, "json_each", "%"), 4));
        assertTrue(List.of(metadata.getSQLKeywords().split(",", -1))
                .containsAll(List.of("ANALYSE", "CONCURRENTLY", "ILIKE", "VERBOSE")));
    }
}
