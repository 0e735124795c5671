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
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A database with a table of 1,200 rows, a connection for migrations and undos, and one for a concurrent writer. */
abstract class UndoFixture {
    static final String FIRST_ROWS = "SELECT t::text FROM t WHERE id <= 3 OR id > 1200 ORDER BY id";

    @TempDir
    private Path directory;

    Connection session;
    Connection writer;

    @BeforeEach
    void createTable() throws SQLException {
        open();
        run(writer, """
                CREATE TABLE t (id int PRIMARY KEY, a varchar(5) NOT NULL, b numeric(6, 1) DEFAULT 7, c int);
                INSERT INTO t SELECT i, 'a' || i, i + 0.5, i FROM generate_series(1, 1200) i""");
    }

    void open() throws SQLException {
        session = DriverManager.getConnection("jdbc:tarn:" + directory);
        writer = DriverManager.getConnection("jdbc:tarn:" + directory);
        run(writer, "SET lock_timeout = '1min'"); // A lock of the other connection would last forever.
    }

    @AfterEach
    void close() throws SQLException {
        session.close();
        run(writer, "SHUTDOWN");
        writer.close();
    }

    static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<String> query(String sql) throws SQLException {
        return query(session, sql);
    }

    static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    void migrate(String sql) throws SQLException {
        run(session, "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; " + sql + "; COMMIT");
    }

    String script() throws SQLException {
        return query("SELECT tarn_undo()").get(0);
    }

    /** Runs the script, which must not warn, and lets the writer commit a statement just before the script does. */
    void undo(String concurrent) throws SQLException {
        try (Statement statement = session.createStatement()) {
            for (String sql : script().split(";\n", 0)) {
                if (sql.equals("COMMIT")) {
                    run(writer, concurrent);
                }
                statement.execute(sql);
                assertNull(statement.getWarnings(), sql);
            }
        } finally {
            run(session, "ROLLBACK");
        }
    }

    static String withoutStart(String script) {
        return script.replaceFirst("SELECT tarn_undo_start.*", "");
    }

    void assertFails(String sqlState, String text, Executable action) {
        SQLException error = assertThrows(SQLException.class, action);
        assertEquals(sqlState, error.getSQLState(), error.getMessage());
        assertTrue(String.valueOf(error.getMessage()).contains(text), error.getMessage());
    }
}
