package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.planner.api.ChangeListener;
import org.tarndb.planner.api.CommittedTransaction;
import org.tarndb.planner.api.Subscription;
import org.tarndb.storage.error.TarnException;

/** Tests of the Java API for change streams. */
class SubscriptionsTest {
    private static final List<String> TABLES = List.of("t");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<String> received = Collections.synchronizedList(new ArrayList<>());
    private volatile long position;

    @TempDir
    Path directory;

    private Connection open(String name) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + directory.resolve(name) + ";sync=off");
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void receive(CommittedTransaction transaction) {
        transaction.forEach(
                change -> received.add(change.kind() + " " + change.before().values()
                        + change.after().values() + (change.previousNames().isEmpty() ? "" : change.previousNames())));
        position = transaction.position();
    }

    /** Runs the named subscription until it is current, and returns what it has received. */
    private String catchUp(Connection connection, long start) throws Exception {
        received.clear();
        try (Subscription subscription =
                connection.unwrap(Subscriptions.class).subscribe("s", TABLES, start, this::receive)) {
            assertTrue(subscription.awaitCurrent(TIMEOUT));
        }
        return String.join("; ", received);
    }

    private void create(Connection connection) throws Exception {
        run(connection, "CREATE TABLE t (id int PRIMARY KEY, day date); INSERT INTO t VALUES (1, '2020-01-02')");
        assertEquals("TRUNCATE [][]; INSERT [][1, 2020-01-02]", catchUp(connection, 0));
    }

    @Test
    void resumesAfterReopenAndFollowsName() throws Exception {
        try (Connection connection = open("db")) {
            create(connection);
            run(connection, "UPDATE t SET day = NULL");
        }
        try (Connection connection = open("db")) {
            assertEquals("UPDATE [1, 2020-01-02][1, null]", catchUp(connection, position));
            run(connection, "CREATE TABLE u AS SELECT 5 AS n");
            run(connection, "ALTER TABLE t RENAME TO old");
            run(connection, "ALTER TABLE u RENAME TO t");
            run(connection, "ALTER TABLE t ADD note text");
            assertEquals("TRUNCATE [][]; INSERT [][5]; DEFINITION [][]{n=n}", catchUp(connection, 0));
            run(connection, "ALTER TABLE t RENAME n TO m");
            run(connection, "ALTER TABLE t ALTER m TYPE text USING 'x' || m");
            assertEquals(
                    "DEFINITION [][]{m=n, note=note}; DEFINITION [][]{m=m, note=note}; UPDATE [5, null][x5, null]",
                    catchUp(connection, 0));
            run(connection, "BEGIN; ALTER TABLE t RENAME TO z; CREATE VIEW t AS TABLE z; COMMIT");
            run(connection, "DROP VIEW t; ALTER TABLE z RENAME TO t");
            String message = assertThrows(TarnException.class, () -> catchUp(connection, 0))
                    .getMessage();
            assertTrue(message.contains("cannot stream a change of table"), message);
        }
    }

    @Test
    void sqlOfReadOnlyConnectionCannotChangeStreams() throws Exception {
        try (Connection connection = open("db");
                Connection readOnly = open("db")) {
            create(connection);
            run(connection, "CREATE PUBLICATION p FOR TABLE t; UPDATE t SET day = NULL");
            readOnly.setReadOnly(true);
            String changes = "_binary_changes('s', NULL, NULL, 'proto_version', '1', 'publication_names', 'p')";
            for (String call : List.of(
                    "pg_replication_slot_advance('s', pg_current_wal_lsn())",
                    "pg_logical_slot_get" + changes,
                    "pg_drop_replication_slot('s')",
                    "pg_create_logical_replication_slot('other', 'pgoutput')",
                    "pg_logical_emit_message(false, 'prefix', 'text')",
                    "pg_logical_emit_message(true, 'prefix', 'text')")) {
                SQLException error = assertThrows(SQLException.class, () -> run(readOnly, "SELECT " + call), call);
                assertEquals("25006", error.getSQLState(), call);
            }
            run(readOnly, "SELECT pg_logical_slot_peek" + changes);
            assertEquals("UPDATE [1, 2020-01-02][1, null]", catchUp(connection, 0));
            run(connection, "BEGIN READ ONLY; SELECT pg_drop_replication_slot('s'); COMMIT");
        }
    }

    @Test
    void resendsValuesWhoseClassChanges() throws Exception {
        try (Connection connection = open("db")) {
            run(connection, "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 2)");
            Map<Object, Object> cache = new ConcurrentHashMap<>();
            try (Subscription subscription = connection
                    .unwrap(Subscriptions.class)
                    .subscribe(
                            TABLES,
                            transaction -> transaction.forEach(change -> {
                                cache.remove(change.before().getOrDefault("id", ""));
                                if (!change.after().isEmpty()) {
                                    cache.put(
                                            change.after().get("id"),
                                            change.after().get("n"));
                                }
                            }))) {
                run(connection, "ALTER TABLE t ALTER id TYPE bigint");
                run(connection, "ALTER TABLE t ALTER n TYPE bigint");
                assertTrue(subscription.awaitCurrent(TIMEOUT));
            }
            assertEquals(Map.of(1L, 2L), cache);
        }
    }

    @Test
    void rejectsPartitionBesideItsRoot() throws Exception {
        try (Connection connection = open("db")) {
            run(connection, "CREATE TABLE p (id int) PARTITION BY LIST (id); CREATE TABLE t PARTITION OF p DEFAULT");
            Subscriptions subscriptions = connection.unwrap(Subscriptions.class);
            assertEquals(
                    "22023",
                    assertThrows(SQLException.class, () -> subscriptions.subscribe(List.of("p", "t"), this::receive))
                            .getSQLState());
        }
    }

    @Test
    void repeatsTransactionAfterListenerFails() throws Exception {
        try (Connection connection = open("db")) {
            create(connection);
            CountDownLatch committed = new CountDownLatch(1);
            CompletableFuture<Throwable> failure = new CompletableFuture<>();
            Subscription failing = connection.unwrap(Subscriptions.class).subscribe("s", TABLES, new ChangeListener() {
                @Override
                public void onTransaction(CommittedTransaction transaction) throws Exception {
                    committed.await();
                    throw new IOException("unavailable");
                }

                @Override
                public void onError(Throwable error) {
                    failure.complete(error);
                }
            });
            run(connection, "INSERT INTO t VALUES (2)");
            run(connection, "DELETE FROM t WHERE id = 2");
            committed.countDown();
            assertEquals("unavailable", failure.get().getMessage());
            assertThrows(TarnException.class, () -> failing.awaitCurrent(TIMEOUT));
            assertEquals("INSERT [][2, null]; DELETE [2, null][]", catchUp(connection, 0));
        }
    }

    @Test
    void rejectsPositionBeforeAcknowledgedChanges() throws Exception {
        try (Connection connection = open("db")) {
            create(connection);
            long first = position;
            run(connection, "SELECT pg_logical_emit_message(true, 'not', 'delivered')");
            assertEquals("", catchUp(connection, first));
            run(connection, "DELETE FROM t");
            assertEquals("DELETE [1, 2020-01-02][]", catchUp(connection, first));
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> catchUp(connection, first))
                            .getSQLState());
        }
    }

    @Test
    void remembersPositionThatConsumerHasPassed() throws Exception {
        try (Connection connection = open("db")) {
            create(connection);
            long first = position;
            run(connection, "DELETE FROM t");
            ResultSet head =
                    connection.createStatement().executeQuery("SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')");
            assertTrue(head.next());
            assertEquals("", catchUp(connection, head.getLong(1)));
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> catchUp(connection, first))
                            .getSQLState());
        }
    }

    @Test
    void dropsUnnamedSubscriptionWithConnection() throws Exception {
        try (Connection connection = open("db")) {
            run(connection, "CREATE TABLE t (id int)");
            try (Connection other = open("db")) {
                assertTrue(other.unwrap(Subscriptions.class)
                        .subscribe(TABLES, this::receive)
                        .awaitCurrent(TIMEOUT));
            }
            assertFalse(connection
                    .createStatement()
                    .executeQuery("TABLE pg_replication_slots")
                    .next());
        }
    }

    @Test
    void keepsSpilledOperationsAndRetainedTablesAcrossCheckpoint() throws Exception {
        String url =
                "jdbc:tarn:" + directory.resolve("db") + ";sync=off;memtable_size=256kB;allowed_locations=" + directory;
        try (Connection connection = DriverManager.getConnection(url)) {
            create(connection);
            run(connection, "INSERT INTO t SELECT generate_series(2, 10000)");
            run(connection, "ALTER TABLE t ADD n int DEFAULT 7");
            run(connection, "TRUNCATE t");
            run(connection, "VACUUM");
            run(connection, "CHECKPOINT");
            run(connection, "BACKUP TO '" + directory.resolve("backup") + "'");
        }
        try (Connection connection = DriverManager.getConnection(url)) {
            catchUp(connection, 0);
            assertEquals(9999 + 1 + 10000 + 1, received.size());
            assertEquals("UPDATE [10000, null, null][10000, null, 7]", received.get(received.size() - 2));
            ResultSet slot = connection
                    .createStatement()
                    .executeQuery("SELECT retained_bytes FROM information_schema.tarn_replication_slots");
            assertTrue(slot.next());
            assertEquals(0, slot.getLong(1));
            run(
                    connection,
                    "RESTORE FROM '" + directory.resolve("backup") + "' TO '" + directory.resolve("copy") + "'");
        }
        try (Connection connection = open("copy")) {
            assertEquals(
                    "42704",
                    assertThrows(SQLException.class, () -> catchUp(connection, position))
                            .getSQLState());
        }
    }

    @Test
    void rejectsSlotInCopyOfDirectory() throws Exception {
        try (Connection connection = open("db")) {
            create(connection);
        }
        try (Stream<Path> files = Files.walk(directory.resolve("db"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        directory
                                .resolve("copy")
                                .resolve(directory.resolve("db").relativize(file)));
            }
        }
        try (Connection connection = open("copy")) {
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> catchUp(connection, 0))
                            .getSQLState());
        }
    }
}
