package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.TypeSamples;

/** Tests change streams against PostgreSQL as a reference and as a subscriber, and against {@code pg_recvlogical}. */
@Tag("interop")
class ChangeStreamInteropTest {
    /** The common types, which {@link TypeSamples} lacks, and their values. */
    private static final List<String> VALUES = List.of(
            "boolean=t|f",
            "smallint=-32768|7",
            "bigint=-9223372036854775808|0|9223372036854775807",
            "real=-0|1.1|NaN|3.4e38",
            "float8=-Infinity|0.1|1e-320|1e15",
            "char(4)=|a|ü 😀",
            "text=| a |\\N",
            "name=n",
            "\"char\"=x",
            "oid=0|4294967295",
            "bytea=|\\x00ff",
            "date=-infinity|0044-03-15 BC|2026-02-28",
            "time(2)=00:00|24:00|12:00:00.126",
            "timestamp=infinity|1999-12-31 23:59:59.999999",
            "timestamptz=2026-07-01 12:00+02|1800-01-01 00:00+00",
            "interval=0|-1 year 2 days -00:00:00.5",
            "uuid=123e4567-e89b-12d3-a456-426614174000",
            "json={ \"a\" : 1.0 }|null",
            "jsonb={\"b\": [1.0, \"é\"], \"a\": null}|1e3",
            "timestamptz[]={}|{2026-01-01,NULL}");

    private static final String SHOP = """
            CREATE TYPE mood AS ENUM ('sad', 'ok');
            CREATE TABLE customer (id serial PRIMARY KEY, email text UNIQUE, mood mood DEFAULT 'ok', notes text);
            CREATE TABLE orders (
                id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, total int,
                customer int REFERENCES customer ON UPDATE CASCADE ON DELETE CASCADE,
                tag text GENERATED ALWAYS AS ('c' || customer::text) STORED);
            CREATE TABLE "Audit Log" (line text);
            CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql
                AS 'BEGIN INSERT INTO "Audit Log" VALUES (TG_OP); RETURN NULL; END';
            CREATE TRIGGER audit AFTER INSERT OR DELETE ON customer FOR EACH ROW EXECUTE FUNCTION audit();
            CREATE MATERIALIZED VIEW revenue AS SELECT count(*) FROM customer;
            CREATE SEQUENCE unused; CREATE SEQUENCE restarted; ALTER SEQUENCE restarted RESTART WITH 500;
            ALTER TABLE orders ENABLE ROW LEVEL SECURITY;
            INSERT INTO customer (email) SELECT 'c' || i FROM generate_series(1, 1000) i;
            INSERT INTO orders (customer, total) SELECT 1 + i % 1000, i FROM generate_series(1, 3000) i;
            SELECT lo_from_bytea(4711, 'logo')""";

    private TestServer tarn;
    private Connection postgres;

    @BeforeEach
    void open() throws SQLException {
        tarn = new TestServer();
        try (Connection admin = DriverManager.getConnection(PostgresServer.url())) {
            run(admin, "DROP DATABASE IF EXISTS streams");
            run(admin, "CREATE DATABASE streams");
        }
        postgres = DriverManager.getConnection(postgresUrl());
    }

    private static String postgresUrl() {
        return PostgresServer.url().replace("/postgres?", "/streams?");
    }

    @AfterEach
    void close() throws SQLException {
        postgres.close();
        tarn.close();
    }

    private void both(String sql) throws SQLException {
        tarn.run(sql);
        run(postgres, sql);
    }

    private String address() {
        return "host=127.0.0.1 port=" + tarn.port + " user=tarn dbname=tarn password='" + TestServer.PASSWORD + "'";
    }

    /** Each statement changes one row, because the order of a scan can differ. */
    @Test
    void sendsSameMessagesAsPostgres() throws SQLException {
        both("SET TIME ZONE 'UTC'");
        for (String table : List.of("plain", "whole", "filtered")) {
            both(
                    "CREATE TABLE " + table
                            + " (id int PRIMARY KEY, n numeric(8, 2), s varchar(20), a int[], j jsonb, at timestamptz, b bytea, g int GENERATED ALWAYS AS (id + 1) STORED)");
        }
        both("ALTER TABLE whole DROP g; ALTER TABLE whole REPLICA IDENTITY FULL");
        both("CREATE PUBLICATION p FOR TABLE plain, whole, filtered (id, s) WHERE (id % 2 = 0)");
        both("SELECT 1 FROM pg_create_logical_replication_slot('s', 'pgoutput', true)");
        Random random = new Random(Sweep.seed());
        for (int round = 0; round < 150; round++) {
            StringJoiner sql = new StringJoiner("; ", "BEGIN; ", random.nextInt(8) == 0 ? "; ROLLBACK" : "; COMMIT");
            sql.add("SAVEPOINT a");
            for (int count = random.nextInt(10); count >= 0; count--) {
                int id = random.nextInt(6);
                String table = List.of("plain", "whole", "filtered").get(random.nextInt(3));
                int n = random.nextInt(1000);
                sql.add(
                        switch (random.nextInt(12)) {
                            case 4 -> n % 2 == 0 ? "SAVEPOINT a" : "ROLLBACK TO a";
                            case 5 ->
                                "UPDATE " + table + " SET id = " + n % 6 + " WHERE id = " + id
                                        + " AND NOT EXISTS (SELECT FROM " + table + " WHERE id = " + n % 6 + ")";
                            case 6 -> n % 4 == 0 ? "TRUNCATE plain, whole" : "SELECT 1";
                            case 0 -> "DELETE FROM " + table + " WHERE id = " + id;
                            case 1, 2 ->
                                "UPDATE " + table + " SET s = nullif('v" + n % 3 + "', 'v0'), n = n / 3 WHERE id = "
                                        + id;
                            case 3 -> "SELECT 1 FROM pg_logical_emit_message(true, 'p', 'm" + n + "')";
                            default ->
                                "INSERT INTO " + table + " VALUES (" + id + ", " + n + ".5, 'ü" + n + "', '{" + n
                                        + ",NULL}', '{\"k\": " + n + "}', to_timestamp(" + n
                                        + "), '\\x00ff') ON CONFLICT (id) DO UPDATE SET a = excluded.a";
                        });
            }
            both(sql.toString());
            assertEquals(messages(postgres, round % 2 == 0), messages(tarn.embedded, round % 2 == 0), sql.toString());
        }
    }

    /** Returns the changes in their order, followed by the definitions, which PostgreSQL repeats more often. */
    private static List<String> messages(Connection connection, boolean binary) throws SQLException {
        List<String> all = PgOutputText.read(connection, "s", "p", binary);
        List<String> changes = new ArrayList<>();
        for (String line : all) {
            // Tarn sends consecutive truncations as one.
            boolean repeats = line.startsWith("T ") && line.equals(changes.get(changes.size() - 1));
            if (!line.startsWith("Y") && !line.startsWith("R") && !repeats) {
                changes.add(line);
            }
        }
        return Stream.concat(
                        changes.stream(),
                        all.stream()
                                .filter(line -> line.startsWith("R"))
                                .map(line -> line.replaceAll("(citext|hstore):\\d+", "$1"))
                                .distinct())
                .toList();
    }

    /** Changes rows with a value of each type, and compares the messages in both formats. */
    @Test
    void sendsSameValuesAsPostgres() throws SQLException {
        both("SET TIME ZONE 'UTC'");
        for (String sql : TypeSamples.createTable()) {
            both(sql);
        }
        both("CREATE TABLE other (id int PRIMARY KEY)");
        for (int i = 0; i < VALUES.size(); i++) {
            both("ALTER TABLE other ADD c" + i + " " + VALUES.get(i).split("=", 2)[0]);
        }
        both("CREATE TABLE t (LIKE samples INCLUDING ALL); ALTER TABLE t REPLICA IDENTITY FULL");
        both("CREATE PUBLICATION p FOR TABLE t, other");
        both("SELECT 1 FROM pg_create_logical_replication_slot('s', 'pgoutput', true)");
        List<TypeSamples> types = TypeSamples.all();
        Random random = new Random(Sweep.seed());
        for (int round = 0; round < 60; round++) {
            int id = random.nextInt(7);
            TypeSamples type = types.get(random.nextInt(types.size()));
            String values = VALUES.stream()
                    .map(line -> line.split("=", 2)[1].split("\\|", -1))
                    .map(choices -> "$$" + choices[random.nextInt(choices.length)] + "$$")
                    .collect(Collectors.joining(", "));
            String sql = "BEGIN; INSERT INTO other VALUES (" + round + ", " + values + "); "
                    + switch (random.nextInt(4)) {
                        case 0 -> "DELETE FROM t WHERE id = " + id;
                        case 1 ->
                            "UPDATE t SET \"" + type + "\" = " + type.literal(random.nextInt(3)) + " WHERE id = " + id;
                        default -> "INSERT INTO t SELECT * FROM samples WHERE id = " + id + " ON CONFLICT DO NOTHING";
                    }
                    + "; COMMIT";
            both(sql);
            assertEquals(messages(postgres, round % 2 == 0), messages(tarn.embedded, round % 2 == 0), sql);
        }
    }

    /** Runs the guide's commands on a schema with foreign keys and sequences, beside a writer and a migration. */
    @Test
    void movesToPostgresAsTheGuideDescribes() throws Exception {
        String guide = Files.readString(Path.of("../../docs/guide/change-streams.md"));
        List<String> steps = blocks(guide.split("## Moving to PostgreSQL", 2)[1], "sh");
        assertEquals(7, steps.size());
        tarn.run(SHOP);
        tarn.run(blocks(guide.split("## Using PostgreSQL's clients", 2)[1], "sql")
                .get(0));
        runStep(steps.get(1));
        AtomicBoolean stopped = new AtomicBoolean();
        FutureTask<Integer> writer = new FutureTask<>(() -> write(stopped));
        new Thread(writer).start();
        try {
            try {
                runStep(steps.get(2));
                runStep(steps.get(3));
                run(postgres, "ALTER TABLE customer ADD initial text; ALTER TABLE orders ALTER total TYPE bigint");
                tarn.run("SET online_ddl = require");
                tarn.run("BEGIN; ALTER TABLE customer ADD initial text; UPDATE customer SET initial = left(email, 1);"
                        + " ALTER TABLE orders ALTER total TYPE bigint USING total * 100; COMMIT");
            } finally {
                stopped.set(true);
            }
            assertTrue(writer.get() > 0);
            for (String step : steps.subList(4, 7)) {
                runStep(step);
            }
        } finally {
            run(postgres, "DROP SUBSCRIPTION IF EXISTS move");
        }
        both("REFRESH MATERIALIZED VIEW revenue");
        for (String query : List.of(
                "SELECT * FROM customer ORDER BY id",
                "SELECT * FROM orders ORDER BY id",
                "SELECT * FROM \"Audit Log\" ORDER BY 1",
                "SELECT *, lo_get(4711) FROM revenue",
                "SELECT nextval('restarted'), nextval('unused')",
                "INSERT INTO customer (email) VALUES ('last') RETURNING id",
                "INSERT INTO orders (customer, total) SELECT max(id), 1 FROM customer RETURNING id")) {
            assertEquals(tarn.run(query), run(postgres, query), query);
        }
        TestServer.assertState("23503", () -> run(postgres, "INSERT INTO orders (customer) VALUES (0)"));
        tarn.await("", "SELECT slot_name FROM pg_replication_slots");
    }

    /** The subscriber acknowledges a change of a table that it lacks, but starts before it again. */
    @Test
    void resumesSubscriberAfterIgnoredChangeAndSwap() throws SQLException {
        both("CREATE TABLE t (id int PRIMARY KEY)");
        tarn.run("CREATE PUBLICATION p FOR ALL TABLES");
        run(postgres, "CREATE SUBSCRIPTION s CONNECTION $$" + address() + "$$ PUBLICATION p WITH (copy_data = off)");
        try {
            String isCurrent = "SELECT confirmed_flush_lsn = pg_current_wal_lsn() FROM pg_replication_slots";
            both("CREATE TABLE next (id int PRIMARY KEY)");
            tarn.run("INSERT INTO t VALUES (1)");
            tarn.run("INSERT INTO next VALUES (2)");
            awaitSubscriber("1", "TABLE t");
            run(postgres, "CHECKPOINT");
            tarn.await("t", isCurrent);
            run(postgres, "ALTER SUBSCRIPTION s DISABLE");
            tarn.await("f", "SELECT active FROM pg_replication_slots");
            assertNotEquals(
                    tarn.run("SELECT pg_current_wal_lsn()"),
                    run(postgres, "SELECT remote_lsn FROM pg_replication_origin_status"));
            tarn.run("ALTER TABLE t RENAME TO x; ALTER TABLE next RENAME TO t; ALTER TABLE x RENAME TO next");
            run(postgres, "ALTER SUBSCRIPTION s ENABLE");
            awaitSubscriber("2", "TABLE t");
        } finally {
            run(postgres, "DROP SUBSCRIPTION s");
        }
    }

    private void awaitSubscriber(String expected, String query) throws SQLException {
        for (long start = System.nanoTime();
                !expected.equals(run(postgres, query));
                LockSupport.parkNanos(10_000_000)) {
            assertTrue(System.nanoTime() - start < Duration.ofMinutes(1).toNanos(), query);
        }
    }

    private static List<String> blocks(String markdown, String language) {
        return Pattern.compile("```" + language + "\\R(.*?)```", Pattern.DOTALL)
                .matcher(markdown)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private void runStep(String commands) throws IOException {
        String programs = Objects.requireNonNull(
                        Path.of(ExternalPrograms.command("psql").get(0)).getParent())
                .toString();
        ExternalPrograms.run(
                List.of(
                        "env",
                        "PATH=" + programs + ":" + System.getenv("PATH"),
                        "TARN=" + address(),
                        "RELAY=host=127.0.0.1 port=" + tarn.port + " dbname=tarn user=relay password=secret",
                        "POSTGRES=" + postgresUrl().substring("jdbc:".length()),
                        "bash",
                        "-eo",
                        "pipefail",
                        "-c",
                        commands),
                Duration.ofMinutes(1));
    }

    /** Changes the shop until it is stopped, and returns the number of rounds. */
    private int write(AtomicBoolean stopped) throws SQLException {
        Random random = new Random(Sweep.seed());
        int round = 0;
        try (Connection connection = tarn.connect("")) {
            for (; !stopped.get(); round++) {
                int id = 2 + random.nextInt(1000);
                run(
                        connection,
                        "WITH c AS (INSERT INTO customer (email) VALUES ('n" + round + "') RETURNING id)"
                                + " INSERT INTO orders (customer, total) SELECT id, 7 FROM c");
                run(
                        connection,
                        switch (round % 4) {
                            case 0 -> "DELETE FROM customer WHERE id = " + id;
                            case 1 -> "UPDATE customer SET id = -id WHERE id = " + id;
                            case 2 -> "UPDATE customer SET mood = 'sad', notes = repeat('x', 50000) WHERE id = " + id;
                            default ->
                                "BEGIN; UPDATE customer SET email = 'old" + round + "' WHERE id = 1;"
                                        + " UPDATE customer SET email = 'first' WHERE email = 'n" + round + "';"
                                        + " UPDATE customer SET email = 'n" + round + "' WHERE id = 1;"
                                        + " UPDATE customer SET email = 'm" + round + "' WHERE email = 'first'; COMMIT";
                        });
                LockSupport.parkNanos(10_000_000);
            }
        }
        return round;
    }

    @Test
    void servesPgRecvlogical(@TempDir Path directory) throws Exception {
        tarn.run("CREATE TABLE t (v text); CREATE PUBLICATION p FOR TABLE t");
        ExternalPrograms.run("pg_recvlogical", "-d", address(), "-S", "s", "--create-slot", "-P", "pgoutput");
        tarn.run("INSERT INTO t VALUES ('hello')");
        String end = tarn.run("SELECT pg_current_wal_lsn()");
        Path file = directory.resolve("stream");
        ExternalPrograms.run(
                "pg_recvlogical",
                "-d",
                address(),
                "-S",
                "s",
                "--start",
                "--no-loop",
                "-E",
                end,
                "-f",
                file.toString(),
                "-o",
                "proto_version=1",
                "-o",
                "publication_names=p");
        assertTrue(Files.readString(file, StandardCharsets.ISO_8859_1).contains("hello"));
        tarn.await(end + ",f", "SELECT confirmed_flush_lsn, active FROM pg_replication_slots");
        ExternalPrograms.run("pg_recvlogical", "-d", address(), "-S", "s", "--drop-slot");
        assertEquals("", tarn.run("TABLE pg_replication_slots"));
    }
}
