package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the cost of a statement does not grow with the catalog. Allocation is a repeatable measure of it. */
class ManyTablesTest {
    private static final int TABLES = Integer.getInteger("tables", 600);
    private static final int ROUNDS = 5;
    /** Less than any scan of the catalog allocates, but enough for deeper trees. */
    private static final long SLACK_BYTES = 4096;

    private static final List<String> STATEMENTS = List.of(
            "CREATE TABLE a# (id SERIAL PRIMARY KEY, v INT, w TEXT)",
            "CREATE TABLE b# (id INT REFERENCES a#, u INT UNIQUE, CHECK (u > 0))",
            "INSERT INTO a# (v, w) VALUES (1, 'x')",
            "INSERT INTO b# VALUES (1, 1)",
            "CREATE UNIQUE INDEX i# ON a# (w)",
            "ALTER TABLE a# ADD COLUMN c INT DEFAULT 1",
            "ALTER TABLE a# ALTER c TYPE TEXT",
            "ALTER TABLE a# DROP COLUMN c",
            "CREATE VIEW v# AS SELECT v FROM a#",
            "CREATE SEQUENCE s#",
            "SELECT setval('s#', 9)",
            "COMMENT ON TABLE a# IS 'c'",
            "GRANT SELECT ON a# TO PUBLIC",
            "ALTER TABLE b# RENAME TO c#",
            "TRUNCATE c#",
            "DROP SEQUENCE s#",
            "DROP INDEX i#",
            "DROP TABLE a#, c# CASCADE");

    @TempDir
    Path directory;

    private int rounds;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void statementsCostTheSameInLargeCatalog(boolean autoCommit) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off");
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(autoCommit);
            long[] small = allocatedBytes(statement, STATEMENTS);
            for (int i = 0; i < TABLES; i++) {
                statement.execute("CREATE TABLE t" + i + " (id SERIAL PRIMARY KEY)");
                statement.execute("SELECT setval('t" + i + "_id_seq', 2)");
            }
            long[] large = allocatedBytes(statement, STATEMENTS);
            for (int i = 0; i < small.length; i++) {
                assertTrue(
                        large[i] < small[i] * 1.3 + SLACK_BYTES,
                        STATEMENTS.get(i) + " allocates " + small[i] + " bytes, and then " + large[i]);
            }
        }
    }

    @Test
    void alteringTableCostsTheSameWithDependentViews() throws SQLException {
        List<String> changes = List.of(
                "ALTER TABLE t ADD c# INT",
                "ALTER TABLE t DROP c#",
                "ALTER TABLE t RENAME a TO b",
                "ALTER TABLE t RENAME TO u",
                "ALTER TABLE u RENAME b TO a",
                "ALTER TABLE u RENAME TO t");
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (a INT)");
            long[] without = allocatedBytes(statement, changes);
            statement.execute("DROP TABLE t; CREATE TABLE t (a INT)");
            for (int i = 0; i < 100; i++) {
                statement.execute("CREATE VIEW v" + i + " AS SELECT a FROM t");
            }
            long[] with = allocatedBytes(statement, changes);
            for (int i = 0; i < with.length; i++) {
                assertTrue(
                        with[i] < without[i] * 1.3 + SLACK_BYTES,
                        changes.get(i) + " allocates " + without[i] + " bytes, and then " + with[i]);
            }
        }
    }

    /** Returns the least that each statement allocates in several rounds, which excludes amortized work. */
    private long[] allocatedBytes(Statement statement, List<String> texts) throws SQLException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] least = new long[texts.size()];
        Arrays.fill(least, Long.MAX_VALUE);
        for (int end = rounds + ROUNDS; rounds < end; rounds++) {
            for (int i = 0; i < least.length; i++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                statement.execute(texts.get(i).replace("#", Integer.toString(rounds)));
                least[i] = Math.min(least[i], threads.getCurrentThreadAllocatedBytes() - before);
            }
        }
        return least;
    }
}
