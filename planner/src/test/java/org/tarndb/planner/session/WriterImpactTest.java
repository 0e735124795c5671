package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.DatabaseOptions;

/** Tests that a running job makes writers neither wait nor scan a table, even if they began before it. */
class WriterImpactTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final String SLOWLY = " ONLINE NOWAIT WITH (max_rows_per_second = 1000)";

    static Stream<Arguments> jobs() {
        return Stream.of(
                        "CREATE INDEX ON c (v)",
                        "CREATE UNIQUE INDEX ON p (v, id)",
                        "ALTER TABLE c ADD FOREIGN KEY (id) REFERENCES p",
                        "ALTER TABLE c ADD FOREIGN KEY (parent) REFERENCES p ON DELETE CASCADE",
                        "ALTER TABLE c DROP CONSTRAINT c_parent_fkey, ADD FOREIGN KEY (parent) REFERENCES p",
                        "ALTER TABLE c ADD other int DEFAULT 9 REFERENCES p",
                        "ALTER TABLE p ADD CHECK (v >= 0)",
                        "ALTER TABLE c ALTER v TYPE numeric",
                        "ALTER TABLE p ADD number bigserial",
                        "ALTER TABLE c DROP CONSTRAINT c_pkey, ADD PRIMARY KEY (id, parent)",
                        "UPDATE c SET v = v + 1")
                .flatMap(sql -> Stream.of(Arguments.of(sql, false), Arguments.of(sql, true)));
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void writersNeitherWaitNorScan(String job, boolean partitioned) {
        writeDuring(job, partitioned, 1000); // Loading classes allocates too.
        long small = writeDuring(job, partitioned, 1000);
        long large = writeDuring(job, partitioned, 11_000);
        assertTrue(large - small < 300_000, () -> "the writers allocated " + large + " instead of " + small + " bytes");
    }

    /** Returns the bytes that two writers allocate during a job, while a third keeps its transaction open. */
    private static long writeDuring(String job, boolean partitioned, int rows) {
        try (Node node = withTables(partitioned, rows)) {
            node.run("ALTER TABLE c ADD FOREIGN KEY (parent) REFERENCES p");
            Client early = node.call(() -> write(node, 1));
            Client idle = node.call(() -> write(node, 3));
            node.run(job + SLOWLY);
            node.pass(100);
            long bytes = node.call(() -> {
                long before = THREADS.getCurrentThreadAllocatedBytes();
                early.run("COMMIT");
                write(node, 5).run("COMMIT");
                return THREADS.getCurrentThreadAllocatedBytes() - before;
            });
            node.expect("[[true]]", "SELECT bool_or(ended IS NULL) FROM information_schema.tarn_jobs");
            node.call(() -> idle.run("COMMIT"));
            return bytes;
        }
    }

    /** The job is a migration, so a violation of its uncommitted key is a conflict. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE FROM p WHERE id = 1                                           | error 40001
            DELETE FROM p_high WHERE id = 700                                    | error 40001
            UPDATE p SET id = -1 WHERE id = 700                                  | error 40001
            UPDATE p SET id = 9000 WHERE id = 700                                | error 40001
            UPDATE p SET v = 9000 WHERE id = 700                                 | 0
            DELETE FROM p WHERE id = 700; INSERT INTO p VALUES (700, 1)          | 0
            DELETE FROM p WHERE id = 700; DELETE FROM c WHERE id = 700           | 0
            DELETE FROM p WHERE id = 700; UPDATE p SET id = 700 WHERE id = 1     | error 40001
            """)
    void earlierWriterOfPartitionIsCheckedAtCommit(String statements, String outcome) {
        try (Node node = withTables(true, 1000)) {
            Client writer = new Client(node.engine);
            for (String sql : ("SET lock_timeout = 1; BEGIN;" + statements).split(";")) {
                node.call(() -> writer.run(sql));
            }
            node.run("ALTER TABLE c ADD FOREIGN KEY (parent) REFERENCES p" + SLOWLY);
            node.pass(10_000);
            assertEquals(outcome, node.call(() -> writer.outcome("COMMIT")));
            node.pass(1000);
            node.expect("[[DONE]]", "SELECT DISTINCT phase FROM information_schema.tarn_jobs");
            node.expect("[]", "SELECT parent FROM c EXCEPT SELECT id FROM p");
        }
    }

    @Test
    void keyDroppedDuringCommitLocksNoTable() {
        try (Node node = withTables(false, 2000)) {
            node.run("CREATE TABLE d AS SELECT * FROM c WHERE id > 2", "DELETE FROM c WHERE id = 2");
            Client writer = new Client(node.engine);
            Client locker = new Client(node.engine);
            Client idle = new Client(node.engine);
            node.call(() -> writer.run("BEGIN; DELETE FROM p WHERE id = 2"));
            node.call(() -> idle.run("BEGIN; INSERT INTO d VALUES (0, 0, NULL)"));
            node.run(
                    "ALTER TABLE c ADD FOREIGN KEY (parent) REFERENCES p" + SLOWLY,
                    "ALTER TABLE d ADD FOREIGN KEY (parent) REFERENCES p" + SLOWLY);
            node.call(() -> locker.run("BEGIN; LOCK TABLE c"));
            Call<String> commit = node.scheduler.actor("writer").call(() -> writer.outcome("COMMIT"));
            assertTrue(commit.isBlocked());
            node.run("ALTER JOB d_parent_fkey CANCEL");
            node.call(() -> locker.run("COMMIT"));
            node.pass(100);
            assertEquals("0", commit.result());
        }
    }

    private static Node withTables(boolean partitioned, int rows) {
        Node node = new Node(new SimulatedFileSystem(), DatabaseOptions.defaults());
        for (String table : List.of("p", "c")) {
            node.run("CREATE TABLE " + table + " (id int PRIMARY KEY, v int, parent int)"
                    + (partitioned ? " PARTITION BY RANGE (id)" : ""));
            if (partitioned) {
                node.run(
                        "CREATE TABLE %s_low PARTITION OF %<s FOR VALUES FROM (MINVALUE) TO (500)".formatted(table),
                        "CREATE TABLE %s_high (v int, parent int, id int NOT NULL)".formatted(table),
                        "ALTER TABLE %s ATTACH PARTITION %<s_high DEFAULT".formatted(table));
            }
            node.run("INSERT INTO " + table + " SELECT i, 0, i FROM generate_series(1, " + rows + ") i");
        }
        return node;
    }

    /** Begins a transaction that fails if it has to wait, and inserts, updates and deletes a row in both tables. */
    private static Client write(Node node, int id) {
        Client writer = new Client(node.engine);
        writer.run("SET lock_timeout = 1");
        writer.run("BEGIN");
        for (String table : List.of("p", "c")) {
            writer.run("INSERT INTO " + table + " VALUES (-" + id + ", 0, 9)");
            writer.run("UPDATE " + table + " SET v = 1 WHERE id = " + id);
        }
        writer.run("DELETE FROM c WHERE id = " + (id + 1));
        writer.run("DELETE FROM p WHERE id = " + (id + 1));
        return writer;
    }
}
