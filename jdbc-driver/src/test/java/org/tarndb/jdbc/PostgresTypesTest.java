package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests arrays, JSON, enums, time zones and infinities through JDBC. */
class PostgresTypesTest {
    private Connection connection;

    @BeforeEach
    void open(@TempDir Path directory) throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:" + directory);
        run(connection, "CREATE TYPE weekday AS ENUM ('MONDAY', 'FRIDAY')");
        run(
                connection,
                "CREATE TABLE t (id int PRIMARY KEY, a int[], j jsonb, e weekday, es weekday[], at timestamptz, d date)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void transfersCompositeValuesAsText() throws SQLException {
        run(connection, "CREATE DOMAIN positive AS int CHECK (VALUE > 0)");
        run(connection, "CREATE TYPE pair AS (n positive, day weekday)");
        run(connection, "ALTER TABLE t ADD p pair, ADD ps pair[]");
        ResultSet rows = store("p", "(1,MONDAY)");
        assertEquals("(1,MONDAY)", rows.getObject(1));
        assertEquals("pair", rows.getMetaData().getColumnTypeName(1));
        assertEquals(
                "(2,)",
                ((Object[]) store("ps", new String[] {"(2,)"}).getArray(1).getArray())[0]);
        assertEquals(
                "23514",
                assertThrows(SQLException.class, () -> store("p", "(0,)")).getSQLState());
    }

    private ResultSet query(String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        ResultSet rows = statement.executeQuery();
        assertTrue(rows.next());
        return rows;
    }

    private ResultSet store(String column, Object value) throws SQLException {
        run(connection, "DELETE FROM t");
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO t (id, " + column + ") VALUES (1, ?)")) {
            insert.setObject(1, value);
            insert.executeUpdate();
        }
        return query("SELECT " + column + " FROM t WHERE " + column + " = ?", value);
    }

    @Test
    void roundTripsJdbcArray() throws SQLException {
        ResultSet rows = store("a", connection.createArrayOf("INTEGER", new Object[] {1, null, "3"}));
        assertEquals(Types.ARRAY, rows.getMetaData().getColumnType(1));
        assertEquals("_int4", rows.getMetaData().getColumnTypeName(1));
        Array array = rows.getArray(1);
        assertEquals(Types.INTEGER, array.getBaseType());
        assertArrayEquals(new Integer[] {1, null, 3}, (Integer[]) array.getArray());
        ResultSet elements = array.getResultSet(3, 5);
        assertTrue(elements.next());
        assertEquals(List.of(3, 3), List.of(elements.getInt(1), elements.getInt(2)));
        assertFalse(elements.next());
        assertState("22018", () -> rows.getObject(1, int[].class));
        array.free();
        assertState("55000", array::getArray);
    }

    @Test
    void acceptsJavaArrays() throws SQLException {
        assertArrayEquals(new int[] {1, 2}, store("a", new long[] {1, 2}).getObject(1, int[].class));
        assertEquals("{}", store("a", new int[0]).getString(1));
        String count = "SELECT count(*) FROM t WHERE id = ANY (?)";
        assertEquals(1, query(count, (Object) new long[] {1, Long.MAX_VALUE}).getInt(1));
        assertEquals(0, query(count, (Object) new double[] {1.2}).getInt(1));
        assertEquals(0, query(count, (Object) new int[0]).getInt(1));
        assertEquals(
                3,
                query("SELECT sum(n) FROM unnest(?) n", (Object) new int[] {1, 2})
                        .getInt(1));
    }

    @Test
    void mapsDimensionsToNestedArrays() throws SQLException {
        int[][] matrix = {{1, 2}, {3, 4}, {5, 6}};
        ResultSet rows = store("a", matrix);
        assertEquals("{{1,2},{3,4},{5,6}}", rows.getString(1));
        assertArrayEquals(matrix, rows.getObject(1, int[][].class));
        assertArrayEquals(
                new Integer[][] {{3, 4}}, (Integer[][]) rows.getArray(1).getArray(2, 1));
        ResultSet items = rows.getArray(1).getResultSet(3, 1);
        assertTrue(items.next());
        assertArrayEquals(new Integer[] {5, 6}, (Integer[]) items.getArray(2).getArray());
        assertState("22018", () -> rows.getObject(1, int[].class));
        Array created = connection.createArrayOf("int4", new String[][] {{null}, {"7"}});
        assertEquals("{{NULL},{7}}", store("a", created).getString(1));
        Array shifted = store("a", "[0:1]={8,9}").getArray(1);
        assertArrayEquals(new Integer[] {8, 9}, (Integer[]) shifted.getArray());
        assertEquals("[0:1]={8,9}", store("a", shifted).getString(1));
    }

    @Test
    void readsNonFiniteNumericsAsDoubles() throws SQLException {
        run(connection, "ALTER TABLE t ADD n numeric");
        for (double value : new double[] {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY}) {
            ResultSet rows = store("n", value);
            assertEquals(value, rows.getObject(1));
            assertEquals(value, rows.getDouble(1));
            assertEquals(Double.toString(value), rows.getString(1));
            assertState("22003", () -> rows.getBigDecimal(1));
            assertState("22003", () -> rows.getLong(1));
        }
    }

    @Test
    void convertsStringsToJsonAndEnums() throws SQLException {
        assertEquals("{\"a\": 1}", store("j", "{\"a\":1}").getObject(1));
        assertEquals("FRIDAY", store("e", DayOfWeek.FRIDAY).getObject(1));
        assertEquals(
                "{MONDAY}",
                store("es", connection.createArrayOf("weekday", new String[] {"MONDAY"}))
                        .getString(1));
        assertState("22P02", () -> store("e", "SUNDAY"));
    }

    @Test
    void timestampKeepsItsInstantInAnySessionZone() throws SQLException {
        run(connection, "SET TIME ZONE 'Asia/Kathmandu'");
        Timestamp noon = Timestamp.from(Instant.parse("2024-01-15T12:00:00Z"));
        ResultSet rows = store("at", noon);
        assertEquals(noon, rows.getTimestamp(1));
        assertEquals("2024-01-15 17:45:00+05:45", rows.getString(1));
    }

    @Test
    void roundTripsInfinities() throws SQLException {
        assertEquals(
                "infinity",
                store("at", store("at", OffsetDateTime.MAX).getTimestamp(1)).getString(1));
        assertEquals(
                LocalDate.MIN, store("d", store("d", "-infinity").getDate(1)).getObject(1, LocalDate.class));
    }

    @Test
    void addingLabelDoesNotDisturbOpenTransactions() throws SQLException {
        try (Connection other =
                DriverManager.getConnection(connection.getMetaData().getURL())) {
            other.setAutoCommit(false);
            run(other, "INSERT INTO t (id, e) VALUES (1, 'FRIDAY')");
            run(connection, "ALTER TYPE weekday ADD VALUE 'TUESDAY' AFTER 'MONDAY'");
            run(other, "INSERT INTO t (id, e) VALUES (2, 'TUESDAY')");
            other.commit();
        }
        assertEquals(
                "{TUESDAY,FRIDAY}",
                query("SELECT array_agg(e ORDER BY e) FROM t").getString(1));
    }
}
