package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages, cursors and limits of PL/pgSQL. {@code routines/plpgsql.sql} tests the language. */
class PlPgSqlTest {
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect(@TempDir Path directory) throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off;memory_limit=2MB");
        statement = connection.createStatement();
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private List<String> warnings() throws SQLException {
        List<String> texts = new ArrayList<>();
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            texts.add(warning.getSQLState() + " " + warning.getMessage());
        }
        return texts;
    }

    private SQLException failure(String sql) {
        return assertThrows(SQLException.class, () -> statement.execute(sql));
    }

    @Test
    void reportsNoticesFromTheMinimumLevelOn() throws SQLException {
        String block = "DO $$ BEGIN RAISE LOG 'l'; RAISE INFO 'i'; RAISE NOTICE 'n'; RAISE WARNING 'w'; END $$";
        statement.execute(block);
        assertEquals(List.of("00000 i", "00000 n", "01000 w"), warnings());
        statement.execute("SET client_min_messages = warning");
        assertNull(statement.getWarnings());
        statement.execute(block);
        assertEquals(List.of("00000 i", "01000 w"), warnings());
    }

    @Test
    void limitsTheSizeOfNotices() throws SQLException {
        statement.execute("DO $$ DECLARE s text := repeat('x', 100000); BEGIN FOR i IN 1..200 LOOP"
                + " RAISE NOTICE '%', s; END LOOP; END $$");
        List<String> warnings = warnings();
        assertTrue(warnings.size() < 100 && warnings.get(warnings.size() - 1).contains("discarded"));
    }

    @Test
    void keepsNoticesAndReportsTheLineOfAnError() throws SQLException {
        SQLException error = failure("DO $$ BEGIN RAISE NOTICE 'n';\nRAISE unique_violation; END $$");
        assertTrue(error instanceof SQLIntegrityConstraintViolationException);
        assertEquals(
                "unique_violation\n  Where: PL/pgSQL function inline_code_block line 2 at RAISE", error.getMessage());
        assertEquals(List.of("00000 n"), warnings());
    }

    @Test
    void returnsACursorAsAResultSet() throws SQLException {
        statement.execute("CREATE FUNCTION f(OUT c refcursor) LANGUAGE plpgsql AS 'BEGIN OPEN c FOR SELECT 7; END'");
        connection.setAutoCommit(false);
        ResultSet result = statement.executeQuery("SELECT f()");
        assertTrue(result.next());
        ResultSet cursor = (ResultSet) result.getObject(1);
        assertTrue(cursor.next());
        assertEquals(7, cursor.getInt(1));
        assertEquals("34000", failure("CLOSE \"" + result.getString(1) + '"').getSQLState());
    }

    @Test
    void chargesVariablesAndSpillsRows() throws SQLException {
        statement.execute("""
                CREATE FUNCTION hold(n int) RETURNS int LANGUAGE plpgsql AS $$ DECLARE s text := repeat('x', 1000000);
                BEGIN RETURN CASE WHEN n = 0 THEN 0 ELSE hold(n - 1) END; END $$;
                CREATE FUNCTION many() RETURNS SETOF text LANGUAGE plpgsql AS $$
                BEGIN FOR i IN 1..500 LOOP RETURN NEXT repeat('x', 10000); END LOOP; END $$""");
        assertEquals("53200", failure("SELECT hold(100)").getSQLState());
        statement.execute("SELECT hold(3)"); // The failed call has released its memory.
        ResultSet total = statement.executeQuery("SELECT sum(length(many)) FROM many()");
        assertTrue(total.next());
        assertEquals(5_000_000, total.getLong(1));
    }

    @Test
    void rejectsDeepNesting() {
        for (String[] pair : new String[][] {{"BEGIN ", "END; "}, {"IF true THEN ", "END IF; "}}) {
            assertEquals(
                    "54001",
                    failure("DO $$ BEGIN " + pair[0].repeat(2000) + pair[1].repeat(2000) + "END $$")
                            .getSQLState());
        }
    }
}
