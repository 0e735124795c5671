package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.txn.DatabaseOptions;

/** Tests of migrations with many small data statements, in which {@code $} stands for the statement's number. */
class LongMigrationTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final String UPDATE = "UPDATE t SET x = n WHERE id = $";

    @ParameterizedTest
    @ValueSource(
            strings = {
                UPDATE,
                "INSERT INTO t VALUES (-$, 0) ON CONFLICT DO NOTHING",
                "INSERT INTO child VALUES ($)",
                "INSERT INTO t VALUES (-nextval('runs'), $)"
            })
    void commitIgnoresUnrelatedWrites(String sql) {
        long few = allocatedByCommit(sql, 1);
        long many = allocatedByCommit(sql, 1000);
        assertTrue(many < 2 * few, () -> "the commit allocated " + many + " instead of " + few + " bytes");
    }

    private static long allocatedByCommit(String sql, int writtenRows) {
        try (Node node = begin(DatabaseOptions.defaults())) {
            repeat(node, sql, 200);
            write(node, "UPDATE t SET n = 1 WHERE id > 2000 - " + writtenRows);
            return allocatedBy(node, "COMMIT");
        }
    }

    @Test
    void workIsLinearWithoutWriters() {
        try (Node node = begin(DatabaseOptions.defaults())) {
            repeat(node, UPDATE, 50);
            long early = allocatedBy(node, UPDATE.replace("$", "1"));
            repeat(node, UPDATE, 500);
            long late = allocatedBy(node, UPDATE.replace("$", "1"));
            assertTrue(
                    late - early < 500 * 64, () -> "a statement allocated " + late + " instead of " + early + " bytes");
        }
    }

    private static long allocatedBy(Node node, String sql) {
        return node.call(() -> {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            node.client.run(sql);
            return THREADS.getCurrentThreadAllocatedBytes() - before;
        });
    }

    /** The expected results are those of running the write first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE FROM t WHERE id = 900      | INSERT INTO t VALUES (900, 5)             | 1           | [[5]]
            UPDATE t SET n = 2 WHERE id = 900 | UPDATE t SET n = 10 / n WHERE id = 900    | 1           | [[5]]
            INSERT INTO t VALUES (-1, 0)      | INSERT INTO child VALUES (-1)             | 1           | [[0]]
            INSERT INTO t VALUES (-1, 7)      | UPDATE t SET n = n + 1 WHERE id = -1      | 1           | [[8]]
            INSERT INTO t VALUES (-1, 7)      | INSERT INTO t VALUES (-1, 1)              | error 23505 | [[7]]
            DELETE FROM t WHERE id = 900      | INSERT INTO child VALUES (900)            | error 23503 | [[0]]
            DELETE FROM t WHERE id = 1        | UPDATE t SET n = (SELECT id FROM t WHERE id < 3) WHERE id = 9 | 1 | [[2]]
            """)
    void laterStatementAccountsForWrite(String write, String sql, String outcome, String sum) {
        try (Node node = begin(DatabaseOptions.defaults())) {
            addManyStages(node);
            assertEquals("1", write(node, write));
            node.expect(outcome, sql);
            node.run(outcome.startsWith("error") ? "ROLLBACK" : "COMMIT");
            node.expect(sum, "SELECT sum(n) FROM t");
        }
    }

    @Test
    void resultOfUndoneStatementIsNotReused() {
        try (Node node = begin(DatabaseOptions.defaults())) {
            node.run("UPDATE t SET x = 1 WHERE id = 1", "SAVEPOINT s", "DELETE FROM t", "ROLLBACK TO s");
            node.expect("1", "UPDATE t SET x = x + 1 WHERE id = 1");
            node.run("COMMIT");
            node.expect("[[2000, 2]]", "SELECT count(*), sum(x) FROM t");
        }
    }

    @Test
    void stageReadsTableThatWasWrittenAfterLatestRound() {
        try (Node node = begin(DatabaseOptions.defaults())) {
            addManyStages(node);
            write(node, "INSERT INTO roles (id) VALUES (1), (2)");
            node.run("LOCK TABLE roles", "DELETE FROM roles WHERE id = 1");
            node.expect("1", "UPDATE t SET n = roles.id FROM roles WHERE roles.id = t.id");
            node.run("COMMIT");
            node.expect("[[2]]", "SELECT sum(n) FROM t");
        }
    }

    /** The sequence counts the rows that the large statement has computed. */
    @Test
    void largeStatementIsNotRepeatedForGeneratedValue() {
        try (Node node = begin(DatabaseOptions.defaults())) {
            repeat(node, UPDATE, 40);
            node.run(
                    "INSERT INTO roles (id) VALUES (1)",
                    "UPDATE t SET n = nextval('runs'), x = (SELECT length(token::text) FROM roles WHERE id = 1)");
            assertEquals("1", write(node, "INSERT INTO roles (id) VALUES (2)"));
            node.run("COMMIT");
            node.expect("[[2001]]", "SELECT nextval('runs')");
        }
    }

    @Test
    void tooManyStatementsCauseCutOver() {
        try (Node node = begin(DatabaseOptions.defaults().withMemoryLimitBytes(8 << 20))) {
            repeat(node, UPDATE, 100);
            assertEquals("1", write(node, "UPDATE t SET n = 7 WHERE id = 1"));
            repeat(node, UPDATE + " + 100", 100);
            assertEquals("error 55P03", write(node, "UPDATE t SET n = 8 WHERE id = 1"));
            node.run("COMMIT");
            node.expect("[[200, 7]]", "SELECT count(x), sum(x) FROM t");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET n = nextval('runs') WHERE id = 100",
                "INSERT INTO t SELECT -id, nextval('runs') FROM t WHERE id = 100",
                "INSERT INTO t VALUES (-1, nextval('runs'))"
            })
    void unrelatedWriteKeepsGeneratedValues(String sql) {
        try (Node node = begin(DatabaseOptions.defaults())) {
            repeat(node, UPDATE, 40);
            node.run(sql);
            assertEquals("1", write(node, "DELETE FROM t WHERE id = 900"));
            node.expect("[[1]]", "SELECT currval('runs')");
            node.run("COMMIT");
            node.expect("[[1]]", "SELECT sum(n) FROM t");
        }
    }

    @Test
    void tooManyStatementsFailUnderRequire() {
        try (Node node = begin(DatabaseOptions.defaults().withMemoryLimitBytes(8 << 20))) {
            node.run("SET online_ddl = require", "SET online_dml = on");
            repeat(node, UPDATE, 128);
            node.run("SAVEPOINT s");
            node.expect("error 0A000", "UPDATE t SET x = 1 WHERE id = 900");
            node.run("ROLLBACK TO s");
            assertEquals("1", write(node, "UPDATE t SET n = 7 WHERE id = 1"));
            node.run("COMMIT");
            node.expect("[[128, 7]]", "SELECT count(x), sum(x) FROM t");
        }
    }

    /** The limit is 128 stages, and each statement would need 8 without pruning. */
    @Test
    void prunedPartitionsNeedNoStages() {
        try (Node node = begin(DatabaseOptions.defaults().withMemoryLimitBytes(8 << 20))) {
            node.run("COMMIT", "CREATE TABLE p (id int, n int) PARTITION BY HASH (id)");
            for (int i = 0; i < 8; i++) {
                node.run("CREATE TABLE p" + i + " PARTITION OF p FOR VALUES WITH (MODULUS 8, REMAINDER " + i + ")");
            }
            node.run("SET online_ddl = require", "SET online_dml = on", "BEGIN", "ALTER TABLE t DROP x");
            repeat(node, "UPDATE p SET n = 1 WHERE id = $", 20);
            for (int i = 1; i <= 20; i++) {
                int id = 20 + i;
                node.call(() -> node.client.execute("DELETE FROM p WHERE id = ?", id));
            }
            assertEquals("50", write(node, "INSERT INTO p SELECT generate_series(1, 50)"));
            node.run("COMMIT");
            node.expect("[[30, 20]]", "SELECT count(*), sum(n) FROM p");
        }
    }

    /** All stages share the memtable of their table, and a checkpoint can dump it between any two rounds. */
    @Test
    void stagesShareMemtable() {
        try (Node node = begin(DatabaseOptions.defaults().withMemoryLimitBytes(8 << 20))) {
            for (int i = 0; i < 3; i++) {
                assertEquals("0", write(node, "CHECKPOINT"));
                assertEquals("2000", write(node, "UPDATE t SET n = n + 1"));
                repeat(node, UPDATE + " + " + 40 * i, 40);
            }
            write(node, "CHECKPOINT");
            assertEquals("1", write(node, "UPDATE t SET n = 4 WHERE id = 1"));
            node.run("COMMIT");
            node.expect("[[120, 361, 6001]]", "SELECT count(x), sum(x), sum(n) FROM t");
        }
    }

    /** Adds many stages, and passes a large write through them. */
    private static void addManyStages(Node node) {
        repeat(node, "UPDATE t SET x = random() WHERE id = $", 40);
        write(node, "UPDATE t SET n = 0 WHERE id < 500");
        repeat(node, UPDATE, 1);
    }

    private static void repeat(Node node, String sql, int count) {
        for (int i = 1; i <= count; i++) {
            node.run(sql.replace("$", "" + i));
        }
    }

    private static String write(Node node, String sql) {
        Client writer = new Client(node.engine);
        node.call(() -> writer.run("SET lock_timeout = 1"));
        return node.call(() -> writer.outcome(sql));
    }

    private static Node begin(DatabaseOptions options) {
        Node node = new Node(new SimulatedFileSystem(), options);
        node.run(
                "CREATE TABLE t (id int PRIMARY KEY, n int)",
                "INSERT INTO t SELECT generate_series(1, 2000), 0",
                "CREATE TABLE child (id int REFERENCES t)",
                "CREATE TABLE roles (id int PRIMARY KEY, token uuid DEFAULT gen_random_uuid())",
                "CREATE SEQUENCE runs",
                "SET online_ddl = prefer",
                "SET online_dml = on",
                "BEGIN",
                "ALTER TABLE t ADD x int");
        return node;
    }
}
