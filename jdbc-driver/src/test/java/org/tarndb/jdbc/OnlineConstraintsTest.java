package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.JobProgress;

/**
 * Tests ADD CONSTRAINT ... ONLINE and REINDEX ... ONLINE through JDBC. A limit of one row per second keeps a build
 * running.
 */
@Timeout(60)
class OnlineConstraintsTest {
    private static final String THROTTLED = " WITH (max_rows_per_second = 1)";
    private static final String PHASE = "SELECT phase FROM information_schema.tarn_jobs WHERE name = 'c'";

    @TempDir
    Path directory;

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private String url;
    private Connection connection;

    /** The kinds of build. Each creates or rebuilds an object named {@code c}. */
    enum BuildCase {
        UNIQUE("ALTER TABLE t ADD CONSTRAINT c UNIQUE (v) ONLINE", "UNIQUE CONSTRAINT", "[c 1 v]", "[]"),
        FOREIGN_KEY(
                "ALTER TABLE t ADD CONSTRAINT c FOREIGN KEY (v) REFERENCES p ON DELETE CASCADE ONLINE",
                "FOREIGN KEY",
                "[c 1 v]",
                "[p.id t.v c p_pkey " + DatabaseMetaData.importedKeyNoAction + " " + DatabaseMetaData.importedKeyCascade
                        + "]"),
        INDEX("REINDEX INDEX c ONLINE", "REINDEX", "[c 1 v]", "[]");

        private final String sql;
        private final String kind;
        private final String indexes;
        private final String keys;

        BuildCase(String sql, String kind, String indexes, String keys) {
            this.sql = sql;
            this.kind = kind;
            this.indexes = indexes;
            this.keys = keys;
        }

        String nowait() {
            return sql + " NOWAIT" + THROTTLED;
        }
    }

    @BeforeEach
    void create() throws SQLException {
        url = "jdbc:tarn:" + directory;
        connection = DriverManager.getConnection(url);
        run(connection, "CREATE TABLE p (id INT PRIMARY KEY)");
        run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        run(connection, "INSERT INTO p VALUES (1), (2), (3), (4), (5), (6), (7), (8), (9)");
        run(connection, "INSERT INTO t SELECT id + 10, id FROM p");
    }

    @AfterEach
    void close() throws SQLException {
        executor.shutdownNow();
        if (!connection.isClosed()) {
            run(connection, "SHUTDOWN");
            connection.close();
        }
    }

    /** Creates the index that REINDEX rebuilds. */
    private void prepare(BuildCase build) throws SQLException {
        if (build == BuildCase.INDEX) {
            run(connection, "CREATE INDEX c ON t (v)");
        }
    }

    private void awaitPhase(String phase) throws SQLException {
        Sql.await(() -> column(connection, PHASE).contains(phase));
    }

    /** Returns the name, key position and column of each secondary index on {@code t}. */
    private String indexes() throws SQLException {
        List<String> found = new ArrayList<>();
        try (ResultSet rows = connection.getMetaData().getIndexInfo(null, "public", "t", false, false)) {
            while (rows.next()) {
                if (!"t_pkey".equals(rows.getString("INDEX_NAME"))) {
                    found.add(rows.getString("INDEX_NAME") + " " + rows.getInt("ORDINAL_POSITION") + " "
                            + rows.getString("COLUMN_NAME"));
                }
            }
        }
        return found.toString();
    }

    private String keys() throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        String imported = keys(metadata.getImportedKeys(null, "public", "t"));
        assertEquals(imported, keys(metadata.getExportedKeys(null, "public", "p")));
        assertEquals(imported, keys(metadata.getCrossReference(null, null, "p", null, null, "t")));
        return imported;
    }

    private static String keys(ResultSet rows) throws SQLException {
        try (rows) {
            List<String> found = new ArrayList<>();
            while (rows.next()) {
                found.add(rows.getString("PKTABLE_NAME") + "." + rows.getString("PKCOLUMN_NAME") + " "
                        + rows.getString("FKTABLE_NAME") + "." + rows.getString("FKCOLUMN_NAME") + " "
                        + rows.getString("FK_NAME") + " " + rows.getString("PK_NAME") + " "
                        + rows.getInt("UPDATE_RULE") + " " + rows.getInt("DELETE_RULE"));
            }
            return found.toString();
        }
    }

    /** Asserts that the schema is unchanged and that the build succeeds when it is retried. */
    private void assertUndoneAndRetryable(BuildCase build) throws SQLException {
        Sql.await(() -> column(connection, "SELECT id FROM information_schema.tarn_jobs WHERE ended IS NULL")
                .isEmpty());
        assertEquals(build == BuildCase.INDEX ? "[c 1 v]" : "[]", indexes());
        assertEquals("[]", keys());
        run(connection, "INSERT INTO t VALUES (100, 1), (101, 1), (102, 1000)");
        run(connection, "DELETE FROM t WHERE id >= 100");
        run(connection, build.sql);
        assertActive(build);
    }

    private void assertActive(BuildCase build) throws SQLException {
        assertEquals(build.indexes, indexes());
        assertEquals(build.keys, keys());
        assertEquals(Set.of("OK"), new HashSet<>(column(connection, "CHECK TABLE t")));
        assertEquals(List.of(13), column(connection, "SELECT id FROM t WHERE v = 3"));
    }

    private static SQLException failure(Future<?> work) {
        return assertInstanceOf(
                SQLException.class,
                assertThrows(ExecutionException.class, work::get).getCause());
    }

    @ParameterizedTest
    @EnumSource
    void metadataShowsObjectOnlyAfterActivation(BuildCase build) throws SQLException {
        prepare(build);
        String before = indexes();
        run(connection, build.nowait());
        assertEquals(
                List.of(build.kind),
                column(
                        connection,
                        "SELECT kind FROM information_schema.tarn_jobs"
                                + " WHERE ended IS NULL AND table_name = 't' AND name = 'c'"));
        assertEquals(before, indexes());
        assertEquals("[]", keys());
        run(connection, "ALTER JOB c SET (max_rows_per_second = DEFAULT)");
        awaitPhase("DONE");
        assertActive(build);
    }

    @ParameterizedTest
    @EnumSource
    void statementWaitsAndReportsProgress(BuildCase build) throws SQLException {
        prepare(build);
        try (Statement statement = connection.createStatement()) {
            List<JobProgress> reports = new ArrayList<>();
            statement.unwrap(JobWatcher.class).setJobListener(reports::add);
            assertEquals(0, statement.executeUpdate(build.sql));
            JobProgress last = reports.get(reports.size() - 1);
            assertEquals(
                    "public.t.c DONE 9 9",
                    last.schema() + "." + last.table() + "." + last.name() + " " + last.phase() + " " + last.rowsDone()
                            + " " + last.rowsTotal());
        }
        assertActive(build);
    }

    @ParameterizedTest
    @EnumSource
    void cancelLeavesSchemaUnchanged(BuildCase build) throws SQLException {
        prepare(build);
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            Future<Boolean> work = executor.submit(() -> statement.execute(build.sql + THROTTLED));
            awaitPhase("SCANNING");
            statement.cancel();
            assertEquals("57014", failure(work).getSQLState());
            assertUndoneAndRetryable(build);
        }
    }

    @ParameterizedTest
    @EnumSource
    void timeoutLeavesSchemaUnchanged(BuildCase build) throws SQLException {
        prepare(build);
        try (Connection timed = DriverManager.getConnection(url)) {
            run(timed, "SET statement_timeout = 1");
            SQLException e = assertState("57014", () -> run(timed, build.sql + THROTTLED));
            assertInstanceOf(SQLTimeoutException.class, e);
        }
        assertUndoneAndRetryable(build);
    }

    @ParameterizedTest
    @EnumSource
    void buildOutlivesConnection(BuildCase build) throws SQLException {
        prepare(build);
        Connection other = DriverManager.getConnection(url);
        Future<Integer> work = executor.submit(() -> run(other, build.sql + THROTTLED));
        awaitPhase("SCANNING");
        other.close();
        assertEquals("08007", failure(work).getSQLState());
        run(connection, "ALTER JOB c SET (max_rows_per_second = DEFAULT)");
        awaitPhase("DONE");
        assertActive(build);
    }

    @ParameterizedTest
    @EnumSource
    void buildResumesAfterReopen(BuildCase build) throws SQLException {
        prepare(build);
        Connection other = DriverManager.getConnection(url);
        Future<Integer> work = executor.submit(() -> run(other, build.sql + THROTTLED));
        awaitPhase("SCANNING");
        run(connection, "SHUTDOWN");
        assertEquals("08007", failure(work).getSQLState());
        other.close();
        connection.close();
        connection = DriverManager.getConnection(url);
        awaitPhase("SCANNING");
        run(connection, "ALTER JOB c SET (max_rows_per_second = DEFAULT)");
        awaitPhase("DONE");
        assertActive(build);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER JOB c CANCEL", "ALTER TABLE t DROP CONSTRAINT c"})
    void cancelingBuildFailsWaitingStatement(String end) throws SQLException {
        for (BuildCase build : BuildCase.values()) {
            if (build == BuildCase.INDEX) {
                continue;
            }
            try (Connection other = DriverManager.getConnection(url)) {
                Future<Integer> work = executor.submit(() -> run(other, build.sql + THROTTLED));
                awaitPhase("SCANNING");
                run(connection, end);
                SQLException e = failure(work);
                assertEquals("57014", e.getSQLState());
                assertTrue(String.valueOf(e.getMessage()).contains("\"c\" was canceled"), e::getMessage);
                assertUndoneAndRetryable(build);
                run(connection, "ALTER TABLE t DROP CONSTRAINT c");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "UNIQUE; INSERT INTO t VALUES (50, 3); 23505; index \"c\", table \"t\", (id)=(50), (id)=(13), (v)=(3)",
                "FOREIGN_KEY; INSERT INTO t VALUES (50, 77); 23503; foreign key constraint \"c\", table \"t\","
                        + " (id)=(50), (v)=(77), table \"p\"",
            })
    void reportsViolatingRowInErrorAndView(BuildCase build, String violation, String state, String parts)
            throws SQLException {
        run(connection, violation);
        SQLException e = assertState(state, () -> run(connection, build.sql));
        assertInstanceOf(SQLIntegrityConstraintViolationException.class, e);
        String message = String.valueOf(e.getMessage());
        for (String part : parts.split(", ", -1)) {
            assertTrue(message.contains(part), message);
        }
        String failed = " FROM information_schema.tarn_jobs WHERE phase = 'FAILED'";
        assertEquals(List.of(message), column(connection, "SELECT error" + failed));
        assertEquals(List.of(state), column(connection, "SELECT sql_state" + failed));
        assertEquals(List.of((long) e.getErrorCode()), column(connection, "SELECT error_code" + failed));
        run(connection, "DELETE FROM t WHERE id = 50");
        assertUndoneAndRetryable(build);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "INSERT INTO t VALUES (50, 77); DELETE FROM t WHERE v = 77; true",
                "INSERT INTO t VALUES (50, 77); INSERT INTO p VALUES (77); true",
                "INSERT INTO t VALUES (50, 77); UPDATE t SET v = NULL WHERE v = 77; true",
                "INSERT INTO t VALUES (50, 77); UPDATE t SET id = 51 WHERE v = 77; false",
                "INSERT INTO t VALUES (50, 5); DELETE FROM p WHERE id = 5; true",
            })
    void validationSeesConcurrentWrites(String before, String during, boolean valid) throws SQLException {
        run(connection, before);
        run(connection, BuildCase.FOREIGN_KEY.nowait());
        run(connection, "ALTER JOB c PAUSE");
        assertState("23503", () -> run(connection, "UPDATE p SET id = 55 WHERE id = 5"));
        run(connection, during);
        run(connection, "ALTER JOB c SET (max_rows_per_second = DEFAULT)");
        run(connection, "ALTER JOB c RESUME");
        awaitPhase(valid ? "DONE" : "FAILED");
        assertEquals(valid ? BuildCase.FOREIGN_KEY.keys : "[]", keys());
        if (valid) {
            assertState("23503", () -> run(connection, "INSERT INTO t VALUES (60, 1000)"));
        } else {
            run(connection, "INSERT INTO t VALUES (60, 1000)");
        }
    }
}
