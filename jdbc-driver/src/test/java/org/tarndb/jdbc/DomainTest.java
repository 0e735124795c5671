package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the uses of domains that the script {@code domains/domains.sql} cannot reach. */
class DomainTest {
    private final Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=*");
    private final Statement statement = connection.createStatement();

    DomainTest() throws SQLException {
        statement.execute("CREATE DOMAIN positive AS int NOT NULL DEFAULT 7 CHECK (VALUE > 0)");
        statement.execute("CREATE TABLE t (a text, p positive)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void reportsDomainsAsDistinctTypes() throws SQLException {
        ResultSet column = connection.getMetaData().getColumns(null, null, "t", "p");
        assertTrue(column.next());
        assertEquals(Types.DISTINCT, column.getInt("DATA_TYPE"));
        assertEquals("positive", column.getString("TYPE_NAME"));
        assertEquals(Types.INTEGER, column.getInt("SOURCE_DATA_TYPE"));
        assertEquals("NO", column.getString("IS_NULLABLE"));
        ResultSet type = connection.getMetaData().getUDTs(null, "public", "pos%", null);
        assertTrue(type.next());
        assertEquals(Types.INTEGER, type.getInt("BASE_TYPE"));
        assertEquals(
                Types.INTEGER,
                statement.executeQuery("SELECT p FROM t").getMetaData().getColumnType(1));
    }

    @Test
    void checksParametersInRowsAndArrays() throws SQLException {
        statement.execute("CREATE DOMAIN whole AS t");
        statement.execute("CREATE TYPE nested AS (t t)");
        statement.execute("CREATE TABLE u (r t, w whole, n nested, a t[], d whole[])");
        for (String target : List.of(
                "(r) VALUES (?)",
                "(w) VALUES (?)",
                "(w) SELECT ?",
                "(n) VALUES (ROW(?))",
                "(n) VALUES (ROW(?)::nested)",
                "(n.t) VALUES (?)",
                "(a[1]) VALUES (?)",
                "(d[1]) VALUES (?)",
                "(d) VALUES (ARRAY[?]::whole[])")) {
            PreparedStatement insert = connection.prepareStatement("INSERT INTO u " + target);
            for (int type : new int[] {Types.OTHER, Types.VARCHAR}) {
                insert.setObject(1, "(x,1)", type);
                insert.execute();
                insert.setObject(1, "(x,0)", type);
                assertEquals(
                        "23514",
                        assertThrows(SQLException.class, insert::execute, target)
                                .getSQLState());
            }
        }
    }

    @Test
    void comparesArrayOfDomainWithArrayParameter() throws SQLException {
        PreparedStatement query = connection.prepareStatement("SELECT 1 WHERE '{1}'::positive[] = ?");
        query.setArray(1, connection.createArrayOf("int4", new Integer[] {1}));
        assertTrue(query.executeQuery().next());
    }

    @Test
    void checksBatchedParameters() throws SQLException {
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t (p) VALUES (?)");
        for (int value : new int[] {1, 2, 0}) {
            insert.setInt(1, value);
            insert.addBatch();
        }
        assertEquals(
                "23514", assertThrows(SQLException.class, insert::executeBatch).getSQLState());
    }

    @Test
    void checksCopiedValues(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("rows");
        String from = " FROM '" + file + "'";
        Files.writeString(file, "0\n");
        assertEquals("23514", errorOf("COPY t (p)" + from));
        assertEquals(1, statement.executeUpdate("COPY t (a)" + from));
        Files.writeString(file, "\\N\n1\n0\n");
        assertEquals("23502", errorOf("COPY t (p)" + from));
        assertEquals(1, statement.executeUpdate("COPY t (p)" + from + " (ON_ERROR ignore)"));
        assertEquals(List.of("1", "7"), query("SELECT p FROM t ORDER BY p"));
    }

    @Test
    void dumpsNotValidConstraintAfterRows() throws SQLException {
        statement.execute("ALTER DOMAIN positive ADD CONSTRAINT even CHECK (VALUE % 2 = 0) NOT VALID");
        List<String> dump = query("SHOW CREATE DATABASE");
        assertEquals(
                "ALTER DOMAIN public.positive ADD CONSTRAINT even CHECK (value % 2 = 0) NOT VALID;",
                dump.get(dump.indexOf("COPY public.t (a, p) FROM stdin;") + 1));
    }

    @Test
    void hidesUnreadableValuesFromDomainOwner() throws SQLException {
        statement.execute("CREATE USER spy; CREATE DOMAIN word AS text; ALTER DOMAIN word OWNER TO spy");
        statement.execute("CREATE TABLE hidden (w word); INSERT INTO hidden VALUES ('secret'); SET ROLE spy");
        SQLException error = assertThrows(
                SQLException.class, () -> statement.execute("ALTER DOMAIN word ADD CHECK (VALUE::int > 0)"));
        assertEquals("the constraint cannot be evaluated for a stored value", error.getMessage());
        assertEquals("42501", errorOf("ALTER DOMAIN positive DROP NOT NULL"));
    }

    private String errorOf(String sql) {
        return assertThrows(SQLException.class, () -> statement.execute(sql)).getSQLState();
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        for (ResultSet rows = statement.executeQuery(sql); rows.next(); ) {
            values.add(rows.getString(1));
        }
        return values;
    }
}
