package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.testkit.Call;

/** Tests that a migration omits only the stages of partitions that cannot have a matching row at its commit. */
class StagePruningTest {
    private final ScheduledDatabase database = new ScheduledDatabase();
    private final Connection migration = database.connect();
    private final Connection writer = database.connect();

    @BeforeEach
    void begin() {
        """
        CREATE TABLE t (k int, j int, n int) PARTITION BY RANGE (k)
        CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (10)
        CREATE TABLE high (n int, k int, j int) PARTITION BY LIST (abs(j))
        CREATE TABLE one (j int, n int, k int)
        ALTER TABLE high ATTACH PARTITION one FOR VALUES IN (1)
        CREATE TABLE rest PARTITION OF high DEFAULT
        ALTER TABLE t ATTACH PARTITION high FOR VALUES FROM (10) TO (20)
        INSERT INTO t SELECT k, nullif(j, 0), 0 FROM generate_series(0, 19) k, generate_series(0, 2) j
        CREATE TABLE u AS SELECT 25 AS k, 1 AS j, 0 AS n
        SET online_dml = on; SET online_ddl = require
        BEGIN
        DROP TABLE IF EXISTS missing""".lines().forEach(migration::run);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k = $1",
                "k = $1 + 10 AND abs(j) = 1",
                "k > $1 AND abs(j) IS NULL",
                "k = $1 OR j = 2",
                "k = $1 + 100",
                "n < $1",
                "k = $1 + length(current_schema)",
                "NOT EXISTS (SELECT FROM u WHERE t.k = $1)",
                "j = 2 OR EXISTS (SELECT FROM u WHERE t.k = $1)",
                "j IN (SELECT j FROM u WHERE k = $1 + 20)"
            })
    void updatesRowsThatWriterMovesBetweenPartitions(String condition) {
        migration.run("UPDATE t SET n = n + 1 WHERE " + condition, 5);
        assertEquals("60", writer.run("UPDATE t SET k = 19 - k, j = 3 - j"));
        String expected = writer.run("SELECT k, j, ((" + condition + ") IS TRUE)::int FROM t ORDER BY 1, 2", 5);
        migration.run("COMMIT");
        assertEquals(expected, writer.run("TABLE t ORDER BY 1, 2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ATTACH PARTITION u DEFAULT",
                "ALTER TABLE t DETACH PARTITION low",
                "ALTER TABLE high DETACH PARTITION one CONCURRENTLY"
            })
    void statementWithoutStagesReservesPartitions(String sql) {
        writer.run("DROP TABLE rest");
        assertEquals("0", migration.run("DELETE FROM t WHERE k = 25"));
        Call<String> ddl = writer.startBlocked(sql);
        migration.run("COMMIT");
        database.advanceSeconds(1);
        assertEquals("0", ddl.result());
    }

    @Test
    void statementSeesPartitionThatIsAttachedWhileItWaits() {
        writer.run("BEGIN");
        writer.run("ALTER TABLE t ATTACH PARTITION u DEFAULT");
        Call<String> delete = migration.startBlocked("DELETE FROM t WHERE k = 25");
        writer.run("COMMIT");
        database.scheduler.runUntilIdle();
        assertEquals("1", delete.result());
        migration.run("COMMIT");
        assertEquals("[]", writer.run("TABLE u"));
    }

    @Test
    void jobSkipsPartitions() {
        migration.run("COMMIT");
        assertEquals("3", migration.run("DELETE FROM t WHERE k = 15 ONLINE"));
        assertEquals("0", migration.run("DELETE FROM t WHERE k = 25 ONLINE"));
        assertEquals("[[57]]", writer.run("SELECT count(*) FROM t"));
    }
}
