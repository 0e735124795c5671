package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.ScrollableRows;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests that statements spill when the pool is small, and that they release their memory and files however they end. */
class SpillTest {
    private static final String ROWS = "(SELECT i, lpad(i::text, 500) s FROM generate_series(1, 2000) i)";
    private static final String SORT = "SELECT * FROM " + ROWS + " a ORDER BY s";

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final InMemoryDatabase db = open(files);
    private final Client client = db.connect();

    private static InMemoryDatabase open(SimulatedFileSystem files) {
        return new InMemoryDatabase(
                Database.open(
                        Path.of("/db").toAbsolutePath(),
                        Env.system().withFiles(files),
                        DatabaseOptions.defaults().withMemoryLimitBytes(1 << 20)),
                SqlEngine.PlanningPath.SIMPLE_FIRST);
    }

    private static boolean hasSpillFiles(SimulatedFileSystem files) {
        return files.allFiles().stream().anyMatch(file -> file.toString().endsWith(".sort"));
    }

    private void assertReleased() {
        assertFalse(hasSpillFiles(files));
        assertEquals(0, db.database().memory().queryBytes());
    }

    @AfterEach
    void close() {
        try (db) {
            assertReleased();
        }
    }

    private Rows start(String sql) {
        Rows rows = Objects.requireNonNull(client.execute(sql).rows());
        while (!hasSpillFiles(files)) {
            assertTrue(rows.next(), "the query did not spill");
        }
        return rows;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM % a ORDER BY s DESC LIMIT 1900",
                "SELECT s, count(*) FROM % a GROUP BY s",
                "SELECT i, count(DISTINCT s), array_agg(s) FROM % a GROUP BY i",
                "% UNION %",
                "% INTERSECT %",
                "SELECT * FROM % a FULL JOIN % b USING (s)",
                "SELECT * FROM % a LEFT JOIN % b ON a.i > b.i + 1900",
                "SELECT s IN (SELECT s FROM % b) FROM % a",
                "WITH c AS MATERIALIZED % TABLE c",
                "WITH RECURSIVE r AS (% UNION TABLE r) TABLE r",
                "SELECT s, count(*) OVER () FROM % a"
            })
    void releasesResourcesAfterCloseAndFullDisk(String template) {
        String sql = template.replace("%", ROWS);
        start(sql).close();
        assertReleased();
        files.fail(Operation.WRITE, "/db/tmp/*", 1, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        client.fails(ErrorCode.DISK_FULL, sql);
    }

    @Test
    void fullDiskUndoesStatementWithReturning() {
        client.run("CREATE TABLE t (i int)");
        String insert = "INSERT INTO t SELECT generate_series(1, 200) RETURNING lpad(i::text, 20000)";
        files.fail(Operation.WRITE, "/db/tmp/*", 0, 1, Fault.DISK_FULL);
        client.fails(ErrorCode.DISK_FULL, insert);
        assertEquals(0L, client.value("SELECT count(*) FROM t"));
        assertEquals(200, client.rows(insert).size());
    }

    @Test
    void cancelReleasesResources() {
        Rows rows = start(SORT);
        client.cancel();
        TarnException error = assertThrows(TarnException.class, () -> {
            while (rows.next()) {
                assertFalse(rows.isNull(0));
            }
        });
        assertEquals(ErrorCode.QUERY_CANCELED, error.code());
    }

    @Test
    void closingSessionReleasesOpenResults() {
        start(SORT);
        client.close();
    }

    @Test
    void restartDeletesFiles() {
        SimulatedFileSystem copy = new SimulatedFileSystem();
        open(copy).close();
        copy.createDirectories(Path.of("/db/tmp").toAbsolutePath());
        try (Rows rows = start(SORT)) {
            files.list(Path.of("/db/tmp").toAbsolutePath())
                    .forEach(file -> copy.open(file, FileSystem.OpenMode.CREATE).close());
        }
        assertTrue(hasSpillFiles(copy));
        open(copy).close();
        assertFalse(hasSpillFiles(copy));
    }

    @Test
    void scrollsThroughSpilledResult() {
        try (ScrollableRows rows = client.session()
                .materialize(Objects.requireNonNull(client.execute(SORT).rows()), 0)) {
            assertTrue(hasSpillFiles(files));
            for (int row : new int[] {1999, 0, 1024, 1023}) {
                assertTrue(rows.moveTo(row));
                assertEquals(row + 1, rows.getLong(0));
            }
            assertFalse(rows.moveTo(2000));
        }
    }

    /** Returns the bytes that a query writes to temporary files. Its text has % in place of a row count. */
    private long spilledBytes(String template, int rows, long expected) {
        String metric = "SELECT value FROM information_schema.tarn_metrics WHERE name = 'spill.written'";
        long before = (Long) Objects.requireNonNull(client.value(metric));
        assertEquals(expected, client.value(template.replace("%", Integer.toString(rows))));
        return (Long) Objects.requireNonNull(client.value(metric)) - before;
    }

    @Test
    void joinWithFrequentKeySpillsInProportionToItsInput() {
        String sql = "SELECT count(*) FROM generate_series(1, %) a WHERE NOT EXISTS"
                + " (SELECT FROM (SELECT mod(i, 2) k FROM generate_series(1, %) i) b WHERE k = a)";
        long small = spilledBytes(sql, 25_000, 24_999);
        long large = spilledBytes(sql, 100_000, 99_999);
        assertTrue(large < 5 * small, small + " and " + large + " bytes");
    }

    @Test
    void joinSpillsFewRowsWithoutMatch() {
        String sql =
                "SELECT count(s) FROM (SELECT i, lpad('', 200 + mod(i, 2)) s FROM generate_series(1, %) i OFFSET 0) a"
                        + " WHERE EXISTS (SELECT FROM generate_series(1, 20000) b WHERE b = i)";
        long matching = spilledBytes(sql, 20_000, 20_000);
        long all = spilledBytes(sql, 80_000, 20_000);
        assertTrue(all < 1.5 * matching, matching + " and " + all + " bytes");
    }

    @Test
    void reportsSpills() {
        assertFalse(client.text("EXPLAIN ANALYZE " + SORT + " DESC LIMIT 50").matches(".*spilled=[1-9].*"));
        String plan = client.text("EXPLAIN ANALYZE " + SORT);
        assertTrue(plan.matches(".*Sort [^]]*][^)]*spilled=[1-9].*Memory: peak=[1-9].*"), plan);
        assertEquals(
                1L, client.value("SELECT value FROM information_schema.tarn_metrics WHERE name = 'spill.statements'"));
    }
}
