package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.run;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/** Tests change streams against PostgreSQL as a reference and as a subscriber, and against {@code pg_recvlogical}. */
@Tag("interop")
class ChangeStreamInteropTest {
    private TestServer tarn;
    private Connection postgres;

    @BeforeEach
    void open() throws SQLException {
        tarn = new TestServer();
        try (Connection admin = DriverManager.getConnection(PostgresServer.url())) {
            run(admin, "DROP DATABASE IF EXISTS streams");
            run(admin, "CREATE DATABASE streams");
        }
        postgres = DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/streams?"));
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

    /** Each transaction changes a row at most once. Only the order within a transaction may then differ. */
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
            for (int id = random.nextInt(8); id < 20; id += 1 + random.nextInt(8)) {
                String table = List.of("plain", "whole", "filtered").get(random.nextInt(3));
                int n = random.nextInt(1000);
                sql.add(
                        switch (random.nextInt(8)) {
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
            both(round % 50 == 49 ? "TRUNCATE plain, whole" : sql.toString());
            assertEquals(sorted(postgres, round % 2 == 0), sorted(tarn.embedded, round % 2 == 0), sql.toString());
        }
    }

    private static List<String> sorted(Connection connection, boolean binary) throws SQLException {
        List<String> messages = PgOutputText.read(connection, "s", "p", binary);
        return messages.stream().sorted().distinct().toList();
    }

    /** The move that the guide describes: an initial copy under load, a migration, and the sequences. */
    @Test
    void movesToPostgresSubscriber() throws Exception {
        both(
                "CREATE TYPE mood AS ENUM ('sad', 'ok'); CREATE TABLE t (id serial PRIMARY KEY, u int UNIQUE, m mood, big text); CREATE TABLE log (line text)");
        tarn.run(
                "INSERT INTO t (u, m) SELECT i, 'ok' FROM generate_series(1, 2000) i; INSERT INTO log VALUES ('a'), ('a')");
        tarn.run("CREATE PUBLICATION p FOR ALL TABLES");
        run(postgres, "CREATE SUBSCRIPTION s CONNECTION $$" + address() + "$$ PUBLICATION p");
        try {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            for (int i = 0;
                    !run(postgres, "SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel")
                            .equals("t");
                    i++) {
                assertTrue(System.nanoTime() < deadline, "the initial copy has not ended");
                tarn.run("INSERT INTO t (m) VALUES ('sad'); UPDATE t SET u = -u WHERE id = " + i
                        + "; INSERT INTO log VALUES ('" + i + "')");
                LockSupport.parkNanos(2_000_000);
            }
            tarn.run(
                    "UPDATE t SET u = NULL WHERE id = 1999; UPDATE t SET u = 1999, big = repeat('x', 100000) WHERE id = 1998");
            tarn.run("UPDATE t SET id = -id WHERE id < 10; DELETE FROM log WHERE line = 'a'");
            run(postgres, "ALTER TABLE t ADD twice bigint");
            tarn.run("SET online_ddl = prefer");
            tarn.run("BEGIN; ALTER TABLE t ADD twice bigint; UPDATE t SET twice = 2 * id; COMMIT");
            tarn.await(
                    "t",
                    "SELECT confirmed_flush_lsn >= pg_current_wal_lsn() FROM pg_replication_slots WHERE slot_name = 's'");
            for (String query : List.of("SELECT * FROM t ORDER BY id", "SELECT * FROM log ORDER BY 1")) {
                assertEquals(tarn.run(query), run(postgres, query));
            }
            run(
                    postgres,
                    tarn.run(
                            "SELECT string_agg(format('SELECT setval(%L, %s);', format('%I.%I', schemaname, sequencename), last_value), ' ') FROM pg_sequences WHERE last_value IS NOT NULL"));
            assertEquals(
                    tarn.run("SELECT max(id) + 1 FROM t"), run(postgres, "INSERT INTO t DEFAULT VALUES RETURNING id"));
        } finally {
            run(postgres, "DROP SUBSCRIPTION s");
        }
        tarn.await("", "SELECT slot_name FROM pg_replication_slots");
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
