package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an error means that nothing has changed, unless its SQLSTATE is 08007. */
class LateErrorTest {
    private static final String INSERT = "INSERT INTO t VALUES (1), (2) RETURNING a";
    private static final String INSERT_IN_WITH = "WITH i AS (" + INSERT + ") TABLE i";

    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID() + ";keep_open=false;allowed_locations=*";
    private Connection observer;
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void open() throws SQLException {
        observer = DriverManager.getConnection(url);
        connection = DriverManager.getConnection(url);
        statement = connection.createStatement();
        run(observer, "CREATE TABLE t (a int PRIMARY KEY)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        observer.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                INSERT,
                INSERT_IN_WITH,
                INSERT + "; SELECT 1",
                "EXPLAIN ANALYZE " + INSERT,
                "EXECUTE p",
                "BACKUP TO '%s'"
            })
    void lateCancelKeepsRows(String sql, @TempDir Path directory) throws SQLException {
        run(connection, "PREPARE p AS " + INSERT);
        statement.setQueryTimeout(60);
        statement.execute(sql.replace("%s", directory.toString()));
        statement.cancel();
        assertTrue(column(statement.getResultSet(), 1).size() > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {INSERT, INSERT_IN_WITH, INSERT + "; SELECT 1"})
    void abortAfterCommitReportsUnknownOutcome(String sql) throws SQLException {
        statement.execute(sql);
        ResultSet rows = statement.getResultSet();
        connection.abort(Runnable::run);
        assertState("08007", rows::next);
        assertEquals(List.of(1, 2), column(observer, "TABLE t"));
    }

    @Test
    void closeAfterCommitReportsUnknownOutcome() throws SQLException {
        ResultSet rows = statement.executeQuery(INSERT);
        statement.close();
        assertState("08007", () -> rows.getInt(1));
        rows.close();
        assertState("55000", rows::next);
    }

    @Test
    void abortAfterCommitReportsUnknownOutcomeForKeys() throws SQLException {
        statement.executeUpdate("INSERT INTO t VALUES (1)", Statement.RETURN_GENERATED_KEYS);
        ResultSet keys = statement.getGeneratedKeys();
        connection.abort(Runnable::run);
        assertState("08007", keys::next);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TABLE t", "SHOW ALL", "SHOW TABLES", "EXPLAIN " + INSERT})
    void abortOfQueryReportsClosedConnection(String sql) throws SQLException {
        ResultSet rows = statement.executeQuery(sql);
        connection.abort(Runnable::run);
        assertState("08003", rows::next);
    }

    @Test
    void closeDuringSuccessfulExecutionKeepsUpdateCount() throws SQLException {
        PreparedStatement create = connection.prepareStatement("CREATE INDEX i ON t (a) ONLINE");
        create.unwrap(JobWatcher.class).setJobListener(progress -> {
            try {
                create.close();
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        });
        assertEquals(0, create.executeUpdate());
    }
}
