package org.tarndb.debezium;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Debezium's PostgreSQL connector in its embedded engine, and applies the events to a copy of a table. */
@Tag("interop")
class DebeziumTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private final Properties settings = new Properties();
    private final Map<Integer, JsonNode> copy = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> operations = new ConcurrentHashMap<>();
    private Connection db;

    /** The ID of a row at whose event the consumer fails once, or 0. */
    private volatile int poison;

    @BeforeEach
    void open() throws SQLException, IOException {
        db = DriverManager.getConnection("jdbc:tarn:" + directory.resolve("db") + ";sync=off;listen=0");
        run("CREATE TABLE t (id int PRIMARY KEY, n int NOT NULL DEFAULT 0, s text); CREATE SEQUENCE markers");
        run("INSERT INTO t SELECT i, i, 's' || i FROM generate_series(1, 2000) i");
        run("CREATE PUBLICATION everything FOR ALL TABLES");
        run("CREATE USER relay REPLICATION BYPASSRLS PASSWORD 'secret'; GRANT pg_read_all_data TO relay");
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/connector.properties"))) {
            settings.load(in);
        }
        settings.setProperty("database.port", run("SHOW port"));
        settings.setProperty(
                "offset.storage.file.filename", directory.resolve("offsets").toString());
    }

    @AfterEach
    void close() throws SQLException {
        db.close();
    }

    /** Debezium creates its own publication. Only the plugin and the address differ from its defaults. */
    @Test
    void followsSnapshotRestartAndOnlineMigrationWithDefaultSettings() throws Exception {
        run("ALTER USER tarn PASSWORD 'secret'");
        settings.setProperty("database.user", "tarn");
        settings.keySet().removeAll(List.of("publication.name", "skipped.operations"));
        Engine first = whileWriting(() -> {
            Engine started = new Engine();
            started.await(() -> operations.containsKey("u"));
            return started;
        });
        try (first) {
            first.assertCopies();
        }
        int snapshotRows = operations.getOrDefault("r", 0);
        assertTrue(snapshotRows > 1000, operations::toString);

        run("UPDATE t SET id = -id WHERE id < 10; DELETE FROM t WHERE id % 100 = 0");
        try (Engine second = new Engine()) {
            second.assertCopies();
            whileWriting(() -> run("SET online_ddl = require; BEGIN; ALTER TABLE t ADD label text, DROP s,"
                    + " ALTER n TYPE bigint; UPDATE t SET label = 'n' || n; COMMIT"));
            second.assertCopies();
            run("ALTER TABLE t ALTER id TYPE bigint USING id - 1");
            run("BEGIN; CREATE TABLE successor (LIKE t INCLUDING ALL);"
                    + " INSERT INTO successor SELECT * FROM t WHERE id % 2 = 0;"
                    + " DROP TABLE t; ALTER TABLE successor RENAME TO t; COMMIT");
            second.assertCopies();
        }
        assertEquals(snapshotRows, operations.get("r"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE t SET n = -n", "ALTER TABLE t ALTER n TYPE text ONLINE"})
    void resumesWithinTransactionAndAppliesTruncationWithSettingsOfGuide(String transaction) throws Exception {
        settings.setProperty("offset.flush.interval.ms", "0");
        settings.setProperty("max.batch.size", "100");
        try (Engine first = new Engine()) {
            first.await(() -> copy.size() == 2000);
            poison = 1500;
            run(transaction);
            assertNotNull(first.ended.get(60, TimeUnit.SECONDS));
        }
        try (Engine second = new Engine()) {
            second.assertCopies();
            run("TRUNCATE t; INSERT INTO t VALUES (1, '1', 'again')");
            second.assertCopies();
            second.await(() -> run("SELECT retained_bytes < 1000 FROM information_schema.tarn_replication_slots")
                    .equals("t"));
        }
        assertEquals(2000, operations.get("r"));
    }

    private <T> T whileWriting(Callable<T> work) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Boolean> writer = new FutureTask<>(() -> {
            Random random = new Random(1);
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory.resolve("db"))) {
                while (!done.get()) {
                    run(connection, "DELETE FROM t WHERE id = " + random.nextInt(2500));
                    run(
                            connection,
                            "INSERT INTO t (id) VALUES (" + (1 + random.nextInt(2500)) + ") ON CONFLICT DO NOTHING");
                    run(connection, "UPDATE t SET n = n + 1 WHERE id = " + random.nextInt(2500));
                    LockSupport.parkNanos(20_000_000);
                }
            }
            return true;
        });
        new Thread(writer).start();
        try {
            return work.call();
        } finally {
            done.set(true);
            writer.get();
        }
    }

    private void apply(ChangeEvent<String, String> event) {
        if (event.value() == null) {
            return; // A tombstone follows each deletion.
        }
        JsonNode change = parse(event.value()).path("payload");
        String operation = change.path("op").asText();
        JsonNode after = change.path("after");
        if (poison != 0 && after.path("id").asInt() == poison) {
            poison = 0;
            throw new IllegalStateException("the consumer has failed");
        }
        switch (operation) {
            case "r", "c", "u" -> copy.put(after.path("id").asInt(), after);
            case "d" -> copy.remove(change.path("before").path("id").asInt());
            case "t" -> copy.clear();
            default -> throw new AssertionError(event.value());
        }
        operations.merge(operation, 1, Integer::sum);
    }

    /** A run of the connector, which continues from the stored offsets. */
    private final class Engine implements AutoCloseable {
        private final CompletableFuture<String> ended = new CompletableFuture<>();
        private final DebeziumEngine<ChangeEvent<String, String>> engine = DebeziumEngine.create(Json.class)
                .using(settings)
                .using((success, message, error) -> ended.complete(message + ": " + error))
                .notifying(DebeziumTest.this::apply)
                .build();
        private final Thread thread = new Thread(engine);

        Engine() {
            thread.start();
        }

        /** Waits for the event of a new row, and then compares the copy with the table. */
        void assertCopies() throws Exception {
            int marker = Integer.parseInt(run("INSERT INTO t (id) SELECT 10000 + nextval('markers') RETURNING id"));
            await(() -> copy.containsKey(marker));
            assertEquals(parse(run("SELECT json_agg(t ORDER BY id) FROM t")), JSON.valueToTree(copy.values()));
        }

        void await(Callable<Boolean> condition) throws Exception {
            for (long start = System.nanoTime(); !condition.call(); LockSupport.parkNanos(10_000_000)) {
                assertEquals("running", ended.getNow("running"));
                assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(60), operations::toString);
            }
        }

        @Override
        public void close() throws IOException, InterruptedException {
            if (!ended.isDone()) {
                engine.close();
            }
            thread.join();
        }
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String run(String sql) throws SQLException {
        return run(db, sql);
    }

    /** Runs statements, and returns the first value of a query. */
    private static String run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            assertTrue(rows.next(), sql);
            return rows.getString(1);
        }
    }
}
