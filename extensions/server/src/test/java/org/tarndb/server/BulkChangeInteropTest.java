package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/**
 * Compares the stream with PostgreSQL's for transactions that insert and remove rows beside bulk changes. PostgreSQL
 * sends no rows for DDL, so each inserted row has a unique tag by which the two streams are matched.
 */
@Tag("interop")
class BulkChangeInteropTest {
    private static final List<String> TABLES = List.of("item", "child", "part", "outbox");
    private static final Pattern CHANGE = Pattern.compile("([IUD]) (\\w+)(?: K\\((-?\\d+).*?\\))?(?: N\\((.*)\\))?");

    private static final String SCHEMA = """
            CREATE TABLE item (id int PRIMARY KEY, tag text, v int UNIQUE, pad text);
            CREATE TABLE child (id int PRIMARY KEY REFERENCES item ON DELETE CASCADE, tag text, v int, pad text);
            CREATE TABLE part (id int PRIMARY KEY, tag text, v int, pad text) PARTITION BY RANGE (id);
            CREATE TABLE low PARTITION OF part FOR VALUES FROM (0) TO (6);
            CREATE TABLE high PARTITION OF part DEFAULT;
            CREATE TABLE outbox (id int PRIMARY KEY, tag text, v int, pad text);
            CREATE FUNCTION relay() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                INSERT INTO outbox VALUES (900000 + NEW.id, 'e' || NEW.tag);
                DELETE FROM outbox WHERE id = 900000 + NEW.id;
                RETURN NULL; END $$;
            CREATE TRIGGER relay AFTER INSERT ON child FOR EACH ROW EXECUTE FUNCTION relay();
            CREATE PUBLICATION p FOR TABLE item, child, part, outbox WITH (publish_via_partition_root)""";

    private static final List<String> WRITES = List.of(
            "INSERT INTO @ VALUES (#, '%', #) ON CONFLICT DO NOTHING",
            "INSERT INTO @ VALUES (#, '%', #) ON CONFLICT DO NOTHING",
            "INSERT INTO @ VALUES (# + 20, '%', #) ON CONFLICT DO NOTHING; DELETE FROM @ WHERE id = # + 20",
            "INSERT INTO @ SELECT i, '%' || i, NULL, repeat('x', 1500) FROM generate_series(100, 129) i"
                    + " ON CONFLICT DO NOTHING; DELETE FROM @ WHERE id BETWEEN 101 AND 129",
            "INSERT INTO child SELECT id, '%' || id FROM item WHERE id < 12 ON CONFLICT DO NOTHING",
            "DELETE FROM @ WHERE id = #",
            "DELETE FROM @ WHERE id NOT BETWEEN 0 AND 11",
            "DELETE FROM @ WHERE mod(id, 3) = mod(#, 3)",
            "UPDATE @ SET v = -v WHERE id = #",
            "UPDATE @ SET id = id + 1 WHERE id = # AND NOT EXISTS (SELECT FROM @ WHERE id = # + 1)",
            "DELETE FROM @ WHERE id = #; INSERT INTO @ VALUES (#, '%', #) ON CONFLICT DO NOTHING",
            "SAVEPOINT a",
            "ROLLBACK TO a");

    private static final List<String> BULK_CHANGES = List.of(
            "ALTER TABLE @ ALTER v TYPE int USING v + 1",
            "ALTER TABLE @ ALTER v TYPE int USING v - 1",
            "ALTER TABLE @ DROP pad, ADD pad text DEFAULT 'd#'",
            "ALTER TABLE outbox ALTER id TYPE int USING 11 - id",
            "TRUNCATE @ CASCADE",
            "TRUNCATE low",
            "ALTER TABLE part DETACH PARTITION low; ALTER TABLE part ATTACH PARTITION low FOR VALUES FROM (0) TO (6)");

    /** The consumer's rows by table and key. */
    private final Map<String, TreeMap<Integer, String>> copy = new HashMap<>();

    @Test
    void sendsEachInsertedRowOrRejectsTransaction(@TempDir Path directory) throws SQLException {
        try (Connection admin = DriverManager.getConnection(PostgresServer.url())) {
            run(admin, "DROP DATABASE IF EXISTS bulk_changes");
            run(admin, "CREATE DATABASE bulk_changes");
        }
        try (Connection tarn = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off;memtable_size=256kB");
                Connection postgres =
                        DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/bulk_changes?"))) {
            for (Connection connection : List.of(tarn, postgres)) {
                run(connection, SCHEMA);
                run(connection, "SELECT 1 FROM pg_create_logical_replication_slot('s', 'pgoutput', true)");
            }
            TABLES.forEach(table -> copy.put(table, new TreeMap<>()));
            Random random = new Random(Sweep.seed());
            int rounds = Integer.getInteger("rounds", 300 / Sweep.nightlyStride(3));
            int rejected = 0;
            for (int round = 0; round < rounds; round++) {
                rejected += runTransaction(tarn, postgres, random, round) ? 0 : 1;
            }
            assertTrue(rejected < rounds / 10, rejected + " transactions were rejected");
        }
    }

    /** Returns false if Tarn has rejected the transaction because of the stream. */
    private boolean runTransaction(Connection tarn, Connection postgres, Random random, int round) throws SQLException {
        List<String> statements = new ArrayList<>(List.of("BEGIN", "SAVEPOINT a"));
        boolean hasBulkChange = false;
        String table = TABLES.get(random.nextInt(TABLES.size()));
        table = table.equals("child") && random.nextBoolean() ? "outbox" : table;
        for (int i = random.nextInt(6); i >= 0; i--) {
            boolean isBulk = random.nextInt(4) == 0;
            List<String> choices = isBulk ? BULK_CHANGES : WRITES;
            hasBulkChange |= isBulk;
            statements.addAll(List.of(choices.get(random.nextInt(choices.size()))
                    .replace("@", table)
                    .replace("#", Integer.toString(random.nextInt(12)))
                    .replace("%", "t" + round + "_" + i + "_")
                    .split("; ")));
        }
        statements.add("COMMIT");
        boolean isOnline = random.nextBoolean();
        String context = "round " + round + (isOnline ? ", online: " : ": ") + String.join("; ", statements);
        run(tarn, isOnline ? "SET online_ddl = prefer; SET online_dml = on" : "SET online_ddl = off; RESET online_dml");
        try {
            for (String sql : statements) {
                run(tarn, sql);
            }
        } catch (SQLException e) {
            run(tarn, "ROLLBACK");
            boolean isRejected = hasBulkChange && String.valueOf(e.getMessage()).contains("cannot stream rows");
            assertTrue(isRejected || String.valueOf(e.getSQLState()).matches("23...|40001"), e + " in " + context);
            assertEquals("", PgOutputText.changes(tarn, "s", "p"), context);
            return !isRejected;
        }
        for (String sql : statements) {
            run(postgres, sql);
        }
        compare(PgOutputText.read(postgres, "s", "p", false), PgOutputText.read(tarn, "s", "p", false), context);
        for (String name : TABLES) {
            String rows = "SELECT concat(id, ',', tag, ',', v, ',', pad) FROM " + name + " ORDER BY id";
            assertEquals(run(postgres, rows), String.join(",", copy.get(name).values()), name + " in " + context);
        }
        return true;
    }

    private void compare(List<String> expected, List<String> actual, String context) {
        actual.forEach(line -> apply(line, context));
        Set<String> remaining = new HashSet<>();
        copy.forEach((table, rows) -> rows.values().forEach(row -> remaining.add(table + " " + row.split(",")[1])));
        // A remaining row is checked by its table, and may have arrived as an update or been replaced.
        Set<String> removed = new TreeSet<>(insertedTags(expected));
        Set<String> sent = new TreeSet<>(insertedTags(actual));
        removed.removeAll(remaining);
        sent.removeAll(remaining);
        assertEquals(removed, sent, context);
    }

    private static Set<String> insertedTags(List<String> lines) {
        return lines.stream()
                .map(CHANGE::matcher)
                .filter(change -> change.matches() && change.group(1).equals("I"))
                .map(change -> change.group(2) + " " + change.group(4).split(",")[1])
                .collect(Collectors.toSet());
    }

    /** Applies a message, and checks the keys as a PostgreSQL subscriber does. */
    private void apply(String line, String context) {
        if (line.startsWith("T ")) {
            List.of(line.substring(2).split(" "))
                    .forEach(table -> copy.get(table).clear());
        }
        Matcher change = CHANGE.matcher(line);
        if (!change.matches()) {
            return;
        }
        String message = line + " in " + context;
        TreeMap<Integer, String> rows = copy.get(change.group(2));
        String[] row = change.group(4) == null ? new String[0] : change.group(4).split(",", -1);
        if (!change.group(1).equals("I")) {
            assertNotNull(rows.remove(Integer.valueOf(change.group(3) != null ? change.group(3) : row[0])), message);
        }
        if (row.length > 0) {
            boolean isUnique = change.group(2).equals("item") && !row[2].isEmpty();
            assertTrue(
                    !isUnique || rows.values().stream().noneMatch(other -> other.split(",", -1)[2].equals(row[2])),
                    message);
            assertEquals(null, rows.put(Integer.valueOf(row[0]), change.group(4)), message);
        }
    }
}
