package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that unquoted identifiers fold to lower case and quoted identifiers keep their case, as in PostgreSQL. */
class IdentifierFoldingTest {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void createTable() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:" + UUID.randomUUID());
        statement = connection.createStatement();
        statement.execute("CREATE TABLE Orders (ID INT PRIMARY KEY, Note TEXT UNIQUE, \"Note\" TEXT, CHECK (Id > 0))");
        statement.execute("INSERT INTO ORDERS VALUES (1, 'unquoted', 'quoted')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void foldsOnlyUnquotedNames() throws SQLException {
        assertEquals(
                List.of("unquoted", "unquoted", "quoted"),
                values("SELECT NOTE, \"note\", \"Note\" FROM \"public\".\"orders\" ORDER BY ID"));
        assertThrows(SQLException.class, () -> values("SELECT * FROM \"ORDERS\""));
    }

    @Test
    void labelsResultColumnsInLowerCase() throws SQLException {
        assertEquals(List.of("k", "?column?", "Note"), labels("SELECT ID AS K, ID + 1, \"Note\" FROM orders"));
        assertEquals(List.of("k", "max"), labels("SELECT ID AS K, MAX(note) FROM orders GROUP BY id"));
        assertEquals(List.of("status", "object", "entries", "detail"), labels("CHECK TABLE orders"));
        assertEquals(List.of("name", "setting", "description"), labels("SHOW ALL"));
    }

    @Test
    void resolvesGeneratedColumnNames() throws SQLException {
        assertEquals(List.of("2", "1"), values("SELECT COLUMN2, v.column1 FROM (VALUES (1, 2)) v WHERE column1 = 1"));

        statement.execute("CREATE TABLE copy AS VALUES (3)");
        assertEquals(List.of("3"), values("SELECT column1 FROM copy ORDER BY 1"));
    }

    @Test
    void generatesLowerCaseConstraintNames() throws SQLException {
        assertEquals(
                List.of("orders_pkey", "orders_note_key", "orders_id_check", "orders_id_not_null"),
                values("SELECT CONSTRAINT_NAME FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS"));
    }

    @Test
    void resolvesFunctionsAndSettingsInAnyCase() throws SQLException {
        assertEquals(
                List.of("A", "1", "2", "2024", "unquoted", "1", "public"),
                values("SELECT Upper('a'), COALESCE(NULL, 1), nullif(2, 3), EXTRACT(year FROM DATE '2024-01-01'),"
                        + " String_Agg(note, ','), ROW_NUMBER() OVER (), CURRENT_SCHEMA FROM orders"));
        statement.execute("SET TIME ZONE UTC");
        assertEquals(List.of("UTC"), values("SHOW TIMEZONE"));
    }

    @Test
    void reportsFoldingInMetadata() throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        assertTrue(metadata.storesLowerCaseIdentifiers());
        assertFalse(metadata.storesUpperCaseIdentifiers());
        try (ResultSet tables = metadata.getTables(null, "public", "orders", null)) {
            assertTrue(tables.next());
            assertEquals("TABLE_NAME", tables.getMetaData().getColumnLabel(3));
        }
        assertEquals(List.of("quoted"), values("SELECT " + statement.enquoteIdentifier("Note", true) + " FROM orders"));
    }

    private List<String> values(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    values.add(rows.getString(i));
                }
            }
        }
        return values;
    }

    private List<String> labels(String sql) throws SQLException {
        List<String> labels = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(sql)) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                labels.add(rows.getMetaData().getColumnLabel(i));
            }
        }
        return labels;
    }
}
