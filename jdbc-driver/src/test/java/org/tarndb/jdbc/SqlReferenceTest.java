package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Executes the examples in the SQL reference. */
class SqlReferenceTest {

    @Test
    void syntaxErrorHasPositionDetailAndHint() {
        SQLException error = assertThrows(SQLException.class, () -> queryValue("SELECT * FORM t"));
        assertEquals("42601", error.getSQLState());
        assertEquals("""
                syntax error at or near "FORM" (line 1, column 10)
                  Detail: Expected ",", FROM, WHERE, GROUP or ORDER.
                  Hint: Did you mean FROM?""", error.getMessage());
    }

    private static String queryValue(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:" + UUID.randomUUID());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertTrue(rows.next());
            return Objects.toString(rows.getObject(1), "NULL");
        }
    }

    @Test
    void acceptsNowAsDefault() throws SQLException {
        try (Connection fresh = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement sql = fresh.createStatement()) {
            sql.execute("CREATE TABLE t (created TIMESTAMP DEFAULT now() NOT NULL)");
            assertEquals(1, sql.executeUpdate("INSERT INTO t DEFAULT VALUES"));
        }
    }

    @Test
    void suggestsQuotedTableName() throws SQLException {
        try (Connection fresh = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement sql = fresh.createStatement()) {
            sql.execute("CREATE TABLE \"Orders\" (id INT)");
            SQLException error = assertThrows(SQLException.class, () -> sql.execute("SELECT * FROM Orders"));
            assertEquals(
                    "relation \"orders\" does not exist (line 1, column 15)\n  Hint: Did you mean \"Orders\"?",
                    error.getMessage());
        }
    }
}
