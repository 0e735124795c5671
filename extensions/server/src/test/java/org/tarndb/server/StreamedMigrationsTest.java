package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tarndb.server.TestServer.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that common migrations and loads commit while a slot exists, that a consumer which checks its keys ends with
 * the rows of the tables, and that it has received each row with the text {@code gone} once.
 */
class StreamedMigrationsTest {
    private static final Pattern CHANGE = Pattern.compile("([IUD]) (\\w+)(?: [KO]\\((\\d+).*?\\))?(?: N\\((.*)\\))?");

    private static final String SETUP = """
            CREATE PUBLICATION p FOR ALL TABLES WITH (publish_via_partition_root);
            CREATE TABLE t (id int PRIMARY KEY, s text UNIQUE);
            CREATE TABLE r (id int PRIMARY KEY, s text) PARTITION BY RANGE (id);
            CREATE TABLE r0 PARTITION OF r FOR VALUES FROM (0) TO (10);
            CREATE TABLE r1 PARTITION OF r FOR VALUES FROM (10) TO (20);
            CREATE TABLE staging (LIKE t INCLUDING ALL)""";

    /** A statement that follows a vertical bar is in another transaction. */
    private static final List<String> TRANSACTIONS = List.of(
            // Truncate and reload.
            "TRUNCATE t; INSERT INTO t VALUES (1, 'gone'), (2, 'x'); DELETE FROM t WHERE id = 1",
            "TRUNCATE r; INSERT INTO r VALUES (1, 'gone'), (11, 'x'); DELETE FROM r WHERE id = 1",
            "TRUNCATE r0; INSERT INTO r VALUES (1, 'gone'), (2, 'x'); DELETE FROM r WHERE id = 1;"
                    + " INSERT INTO r VALUES (1, 'a')",
            "INSERT INTO r VALUES (5, 'gone'); TRUNCATE r; INSERT INTO r VALUES (5, 'x')",
            "TRUNCATE t; ALTER TABLE t ADD n int DEFAULT 1; INSERT INTO t VALUES (1, 'gone'), (2, 'x');"
                    + " DELETE FROM t WHERE id = 1",
            "ALTER TABLE t ADD n int DEFAULT 1; DELETE FROM t; INSERT INTO t VALUES (1, 'gone'), (2, 'x');"
                    + " UPDATE t SET n = 2; DELETE FROM t WHERE id = 1",
            // Staging tables.
            "DROP TABLE staging | CREATE TABLE staging (LIKE t INCLUDING ALL); INSERT INTO staging VALUES (7, 'gone');"
                    + " INSERT INTO t SELECT id, 'x' FROM staging; TRUNCATE staging",
            "DROP TABLE staging; CREATE TABLE staging (LIKE t INCLUDING ALL); INSERT INTO staging VALUES (7, 'gone');"
                    + " TRUNCATE staging; INSERT INTO staging VALUES (7, 'x')",
            "INSERT INTO staging VALUES (7, 'gone'); DROP TABLE staging; CREATE TABLE staging (LIKE t INCLUDING ALL)",
            "CREATE TABLE c (LIKE t); INSERT INTO c TABLE t; DELETE FROM c WHERE id = 1; DELETE FROM t;"
                    + " INSERT INTO t TABLE c; DROP TABLE c",
            // Rebuilt tables.
            "INSERT INTO t VALUES (7, 'gone'); CREATE TABLE c (LIKE t INCLUDING ALL);"
                    + " INSERT INTO c SELECT * FROM t WHERE id < 7; DROP TABLE t; ALTER TABLE c RENAME TO t",
            "ALTER TABLE t ADD n int; INSERT INTO t VALUES (7, 'gone'); CREATE TABLE c (LIKE t INCLUDING ALL);"
                    + " INSERT INTO c SELECT * FROM t WHERE id < 7; DROP TABLE t; ALTER TABLE c RENAME TO t",
            "ALTER TABLE t ADD n int; UPDATE t SET n = id; INSERT INTO staging SELECT n, s FROM t; DROP TABLE t",
            // Seeds and repairs beside a new column.
            "ALTER TABLE t ADD n int DEFAULT 1; UPDATE t SET n = 2; INSERT INTO t VALUES (7, 'gone'), (8, 'x');"
                    + " DELETE FROM t WHERE id = 7",
            "ALTER TABLE t ADD n int DEFAULT 1; UPDATE t SET n = 2; DELETE FROM t WHERE id = 1;"
                    + " INSERT INTO t VALUES (1, 'x'); DELETE FROM t WHERE id = 2",
            "ALTER TABLE t ADD n int DEFAULT 1; UPDATE t SET n = 2; LOCK TABLE t; SELECT id FROM t FOR UPDATE;"
                    + " INSERT INTO t VALUES (7, 'gone'); DELETE FROM t WHERE id = 7",
            "INSERT INTO t VALUES (7, 'gone'); DELETE FROM t WHERE id = 7; ALTER TABLE t ALTER id TYPE bigint",
            "ALTER TABLE t ALTER id TYPE bigint, ADD n int DEFAULT 1; INSERT INTO t VALUES (7, 'gone');"
                    + " DELETE FROM t WHERE id IN (1, 7)",
            "ALTER TABLE t ADD n serial; INSERT INTO t VALUES (7, 'gone'); DELETE FROM t WHERE id IN (1, 7)",
            // A new column with the number of a dropped one.
            "ALTER TABLE t DROP s; ALTER TABLE t ADD s text DEFAULT 'new' POSITION 2",
            // Partitions.
            "CREATE TABLE r2 PARTITION OF r FOR VALUES FROM (20) TO (30); INSERT INTO r VALUES (21, 'gone'), (22, 'x');"
                    + " DELETE FROM r WHERE id = 21; DROP TABLE r0",
            "INSERT INTO r VALUES (12, 'gone'); DELETE FROM r WHERE id = 12; ALTER TABLE r DETACH PARTITION r0",
            "CREATE TABLE r2 (LIKE r INCLUDING ALL); INSERT INTO r2 VALUES (21, 'y'), (22, 'x');"
                    + " DELETE FROM r2 WHERE id = 21; ALTER TABLE r ATTACH PARTITION r2 FOR VALUES FROM (20) TO (30)",
            "CREATE TABLE r2 (LIKE r INCLUDING ALL); INSERT INTO r2 VALUES (11, 'y'), (22, 'x');"
                    + " DELETE FROM r2 WHERE id = 11; ALTER TABLE r ATTACH PARTITION r2 FOR VALUES FROM (20) TO (30);"
                    + " INSERT INTO r VALUES (21, 'gone'); DELETE FROM r WHERE id = 21",
            "ALTER TABLE r DETACH PARTITION r0; TRUNCATE r0;"
                    + " ALTER TABLE r ATTACH PARTITION r0 FOR VALUES FROM (20) TO (30); INSERT INTO r VALUES (21, 'x')");

    /** The consumer's rows by table and key. */
    private final Map<String, TreeMap<Integer, String>> copy = new HashMap<>();

    static Stream<Arguments> transactions() {
        return TRANSACTIONS.stream().flatMap(sql -> Stream.of(Arguments.of(sql, "off"), Arguments.of(sql, "prefer")));
    }

    @ParameterizedTest
    @MethodSource("transactions")
    void commitsAndStreams(String transactions, String onlineDdl) throws SQLException {
        try (Connection db = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(db, SETUP);
            run(db, "SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            run(db, "INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c'); INSERT INTO r VALUES (1, 'a'), (11, 'b')");
            run(db, "SET online_ddl = " + onlineDdl + "; SET online_dml = " + onlineDdl.equals("prefer"));
            for (String transaction : transactions.split(" \\| ")) {
                for (String sql : ("BEGIN; " + transaction + "; COMMIT").split("; ")) {
                    run(db, sql);
                }
            }
            List<String> lines = PgOutputText.read(db, "s", "p", false);
            String context = transactions + ": " + lines;
            lines.forEach(line -> apply(line, line + " in " + context));
            for (String table : run(db, "SELECT DISTINCT tablename FROM pg_publication_tables")
                    .split(",")) {
                assertEquals(
                        run(db, "SELECT id, s FROM " + table + " ORDER BY id"),
                        String.join(",", rows(table).values()),
                        context);
            }
            assertEquals(
                    transactions.contains("gone") ? 1 : 0,
                    lines.stream()
                            .filter(line -> line.matches("I .*,gone\\b.*"))
                            .count(),
                    context);
        }
    }

    private TreeMap<Integer, String> rows(String table) {
        return copy.computeIfAbsent(table, same -> new TreeMap<>());
    }

    private void apply(String line, String message) {
        if (line.startsWith("T ")) {
            Stream.of(line.substring(2).split(" ")).forEach(copy::remove);
        }
        Matcher change = CHANGE.matcher(line);
        if (change.matches()) {
            TreeMap<Integer, String> rows = rows(change.group(2));
            String[] row = change.group(4) == null ? null : change.group(4).split(",");
            if (!change.group(1).equals("I")) {
                assertNotNull(
                        rows.remove(Integer.valueOf(change.group(3) != null ? change.group(3) : row[0])), message);
            }
            if (row != null) {
                assertNull(rows.put(Integer.valueOf(row[0]), row[0] + "," + row[1]), message);
            }
        }
    }
}
