package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.JobProgress;

/** Tests monitoring and controlling online builds through JDBC. A limit of one row per second keeps them running. */
@Timeout(60)
class IndexBuildTest {
    private static final int ROWS = 3000;
    private static final String CREATE = "CREATE INDEX i ON t (v) ONLINE";
    private static final String CREATE_SLOWLY = CREATE + " WITH (max_rows_per_second = 1)";
    private static final String PHASE = "SELECT phase FROM information_schema.tarn_jobs WHERE name = 'i'";

    @TempDir
    Path directory;

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private String url;
    private Connection connection;

    @BeforeEach
    void create(TestInfo test) throws SQLException {
        url = "jdbc:tarn:" + directory;
        connection = DriverManager.getConnection(url);
        fill(connection);
    }

    private static void fill(Connection target) throws SQLException {
        run(target, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        StringBuilder insert = new StringBuilder("INSERT INTO t VALUES (0, 0)");
        for (int i = 1; i < ROWS; i++) {
            insert.append(", (").append(i).append(", ").append(i * 7 % ROWS).append(')');
        }
        run(target, insert.toString());
    }

    @AfterEach
    void close() throws SQLException {
        executor.shutdownNow();
        if (!connection.isClosed()) {
            run(connection, "SHUTDOWN");
            connection.close();
        }
    }

    private void awaitPhase(String phase) throws SQLException {
        Sql.await(() -> column(connection, PHASE).contains(phase));
    }

    private void assertConsistent() throws SQLException {
        assertTrue(column(connection, "CHECK TABLE t").stream().allMatch("OK"::equals));
        assertEquals(
                List.of("ACTIVE"),
                column(connection, "SELECT state FROM information_schema.indexes WHERE index_name = 'i'"));
    }

    private static SQLException failure(Future<?> work) {
        return assertInstanceOf(
                SQLException.class,
                assertThrows(ExecutionException.class, work::get).getCause());
    }

    @Test
    void reportsProgressThroughPool() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:tarn:mem:pooled");
            pool.setMaximumPoolSize(1);
            try (Connection pooled = pool.getConnection();
                    Statement statement = pooled.createStatement()) {
                fill(pooled);
                List<JobProgress> reports = new ArrayList<>();
                Thread caller = Thread.currentThread();
                statement.unwrap(JobWatcher.class).setJobListener(progress -> {
                    assertSame(caller, Thread.currentThread());
                    reports.add(progress);
                });
                assertNull(statement.getWarnings());
                statement.execute("CREATE UNIQUE INDEX i ON t (v) ONLINE");
                JobProgress last = reports.get(reports.size() - 1);
                assertEquals("DONE", last.phase());
                assertEquals(ROWS, last.rowsDone());
                assertEquals(ROWS, last.rowsTotal());
                assertEquals(100, last.percent());
                assertEquals("public.t.i", last.schema() + "." + last.table() + "." + last.name());
                assertNull(statement.getWarnings(), "migration tools log every warning");
                statement.unwrap(JobWatcher.class).setJobListener(null);
                int before = reports.size();
                statement.execute("CREATE INDEX j ON t (v) ONLINE");
                assertEquals(before, reports.size());
            }
        }
    }

    @Test
    void anotherThreadCancels() throws SQLException {
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            Future<Boolean> create = executor.submit(() -> statement.execute(CREATE_SLOWLY));
            awaitPhase("SCANNING");
            statement.cancel();
            assertEquals("57014", failure(create).getSQLState());
            awaitPhase("CANCELED");
            run(other, CREATE);
            assertConsistent();
        }
    }

    @Test
    void listenerCanCancel() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.unwrap(JobWatcher.class).setJobListener(progress -> {
                try {
                    statement.cancel();
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            });
            SQLException e = assertThrows(SQLException.class, () -> statement.execute(CREATE_SLOWLY));
            assertEquals("57014", e.getSQLState());
            awaitPhase("CANCELED");
        }
    }

    @Test
    void buildSurvivesListenerFailure() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.unwrap(JobWatcher.class).setJobListener(progress -> {
                throw new IllegalStateException("listener failure");
            });
            SQLException e = assertThrows(SQLException.class, () -> statement.execute(CREATE_SLOWLY));
            assertEquals("08007", e.getSQLState());
            assertTrue(String.valueOf(e.getMessage()).contains("listener failure"), e.getMessage());
        }
        run(connection, "ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        awaitPhase("DONE");
        assertConsistent();
    }

    @Test
    void buildSurvivesInterrupt() throws Exception {
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            Thread[] runner = new Thread[1];
            Future<Boolean> create = executor.submit(() -> {
                runner[0] = Thread.currentThread();
                return statement.execute(CREATE_SLOWLY);
            });
            awaitPhase("SCANNING");
            runner[0].interrupt();
            assertEquals("08007", failure(create).getSQLState());
            awaitPhase("SCANNING");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER JOB i CANCEL", "DROP INDEX i", "DROP TABLE t"})
    void cancelAndDropEndBuild(String end) throws SQLException {
        for (String pause : List.of("ALTER JOB i RESUME", "ALTER JOB i PAUSE")) {
            run(connection, CREATE_SLOWLY.replace("ONLINE", "ONLINE NOWAIT"));
            run(connection, pause);
            run(connection, end);
            awaitPhase("CANCELED");
            assertFalse(column(connection, PHASE).contains("SCANNING"));
            if (end.startsWith("DROP TABLE")) {
                fill(connection);
            }
            Sql.await(
                    () -> column(connection, "SELECT index_name FROM information_schema.indexes WHERE index_name = 'i'")
                            .isEmpty());
        }
    }

    @Test
    void buildOutlivesConnectionAndPool() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            try (Connection pooled = pool.getConnection()) {
                run(pooled, CREATE_SLOWLY.replace("ONLINE", "ONLINE NOWAIT"));
            }
        }
        awaitPhase("SCANNING");
        run(connection, "ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        awaitPhase("DONE");
        assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void buildResumesAfterReopen(boolean paused) throws SQLException {
        run(connection, CREATE_SLOWLY.replace("ONLINE", "ONLINE NOWAIT"));
        if (paused) {
            run(connection, "ALTER JOB i PAUSE");
        }
        run(connection, "SHUTDOWN");
        connection.close();
        connection = DriverManager.getConnection(url);
        awaitPhase(paused ? "PAUSED" : "SCANNING");
        assertEquals(List.of(1L), column(connection, "SELECT max_rows_per_second FROM information_schema.tarn_jobs"));
        run(connection, "INSERT INTO t VALUES (-1, -1)");
        run(connection, "ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        if (paused) {
            run(connection, "ALTER JOB i RESUME");
        }
        awaitPhase("DONE");
        assertConsistent();
    }
}
