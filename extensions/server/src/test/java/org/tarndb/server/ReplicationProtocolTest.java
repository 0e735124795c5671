package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/** Tests the life of a replication connection, and of the slot that it reads. */
class ReplicationProtocolTest {
    private static final String REPLICATION = "&replication=database&assumeMinServerVersion=10&preferQueryMode=simple";
    private static final String START =
            "START_REPLICATION SLOT s LOGICAL 0/0 (proto_version '1', publication_names 'p')";
    private static final String ACTIVE = "SELECT active FROM pg_replication_slots";
    private static final String MARKER = "Zq8fKx27wPlmT0vB";

    @TempDir
    Path directory;

    private TestServer tarn;

    @BeforeEach
    void open() throws SQLException {
        tarn = publish(new TestServer());
    }

    @AfterEach
    void close() throws SQLException {
        tarn.close();
    }

    private static TestServer publish(TestServer server) throws SQLException {
        server.run("CREATE TABLE t (id int PRIMARY KEY, v text); CREATE PUBLICATION p FOR TABLE t");
        server.run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
        return server;
    }

    private void reopen(String address) throws SQLException {
        tarn.close();
        tarn = new TestServer(address + ";listen=0;allowed_locations=*");
    }

    private WireClient logIn(String timeout) throws IOException {
        WireClient client = new WireClient(tarn.port);
        client.startup(
                WireClient.VERSION_3_0, "user", "tarn", "replication", "database", "wal_sender_timeout", timeout, "");
        assertEquals("Z(I)", client.authenticate(TestServer.PASSWORD));
        return client;
    }

    private WireClient start(String timeout) throws IOException {
        WireClient client = logIn(timeout);
        assertTrue(client.send('Q', START).until('W').startsWith("W"));
        return client;
    }

    private static PGReplicationStream start(Connection replication, long position) throws SQLException {
        return replication
                .unwrap(PGConnection.class)
                .getReplicationAPI()
                .replicationStream()
                .logical()
                .withSlotName("s")
                .withStartPosition(LogSequenceNumber.valueOf(position))
                .withSlotOption("proto_version", 1)
                .withSlotOption("publication_names", "p")
                .start();
    }

    /** Reads the next transaction that has changes, and returns them. */
    private static String readTransaction(PGReplicationStream stream, PgOutputText decoder) throws SQLException {
        StringBuilder changes = new StringBuilder();
        for (String line; !(line = decoder.decode(stream.read())).equals("C"); ) {
            changes.append(line.matches("[IUDT] .*") ? line : "");
        }
        return changes.toString();
    }

    /** Returns the messages up to a type, without those of the stream. */
    private static String ending(WireClient client, char last) throws IOException {
        return client.until(last).replaceFirst("(?s)^d\\(.*\\) (?=c |E)", "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pgjdbcResumesAfterRestart(boolean inProcess) throws SQLException {
        String database = directory.resolve("db").toString();
        reopen(database);
        publish(tarn).run("INSERT INTO t VALUES (1, 'a')");
        long position = 0;
        for (String expected : List.of("I t N(1,a)", "U t N(1,b)")) {
            String url = inProcess ? InProcessSocketFactory.url(database) : tarn.url("");
            try (Connection replication = DriverManager.getConnection(url + REPLICATION, "tarn", TestServer.PASSWORD);
                    PGReplicationStream stream = start(replication, position)) {
                assertEquals(expected, readTransaction(stream, new PgOutputText()));
                assertEquals("streaming,t", tarn.run("SELECT state, flush_lag >= '0' FROM pg_stat_replication"));
                position = stream.getLastReceiveLSN().asLong();
                stream.setFlushedLSN(stream.getLastReceiveLSN());
                stream.forceUpdateStatus();
                tarn.await("null", "SELECT flush_lag FROM pg_stat_replication");
            }
            tarn.run("UPDATE t SET v = 'b'");
            reopen(database);
        }
    }

    @Test
    void disconnectsSilentClient() throws Exception {
        try (WireClient client = start("200ms")) {
            // The last byte of a keepalive requests a reply.
            assertTrue(client.until('Z').endsWith("\1) E(FATAL 08003) closed"));
            assertEquals("terminating walsender process due to replication timeout", client.error.get('M'));
        }
        tarn.await("f", ACTIVE);
    }

    @Test
    void releasesSlotOfClientThatStopsReading() throws Exception {
        tarn.run("INSERT INTO t SELECT i, repeat('x', 10000) FROM generate_series(1, 2000) i");
        try (WireClient client = start("200ms")) {
            tarn.await("f", ACTIVE);
            assertTrue(client.until('Z').endsWith("closed"));
        }
    }

    @Test
    void answersClientThatRequestsReply() throws Exception {
        try (WireClient client = start("0")) {
            client.until('d');
            client.send('d', 'r', ByteBuffer.allocate(33).put(32, (byte) 1).array());
            assertTrue(client.until('d').startsWith("d("));
            assertEquals("c C(COPY 0) C(START_REPLICATION) Z(I)", ending(client.send('c'), 'Z'));
        }
    }

    @Test
    void shutdownSendsOnlyItsError() throws Exception {
        try (WireClient client = start("0")) {
            client.until('d');
            tarn.run("SHUTDOWN");
            assertEquals("E(FATAL 57P01) closed", client.until('Z'));
        }
    }

    @Test
    void dropWaitsForReaderOnlyOnRequest() throws Exception {
        try (WireClient reader = start("0");
                WireClient other = logIn("0")) {
            assertEquals("E(55006) Z(I)", other.query(START));
            assertEquals("E(55006) Z(I)", other.query("DROP_REPLICATION_SLOT s"));
            other.send('Q', "DROP_REPLICATION_SLOT s WAIT").flush();
            reader.send('c').until('Z');
            assertEquals("C(DROP_REPLICATION_SLOT) Z(I)", other.until('Z'));
        }
    }

    /** A new slot waits for the open writer, and the other commands wait for the reader or for a commit. */
    @Test
    void cancelsCommandsThatWait() throws Exception {
        try (WireClient reader = start("0");
                WireClient other = logIn("0");
                Connection writer = tarn.connect("")) {
            String drop = "DROP_REPLICATION_SLOT s WAIT";
            assertCancels(other.send('Q', drop), drop);
            assertCancels(reader, START);
            tarn.run("SELECT pg_drop_replication_slot('s')");
            TestServer.run(writer, "BEGIN; INSERT INTO t VALUES (1, 'a')");
            String create = "CREATE_REPLICATION_SLOT s LOGICAL pgoutput";
            assertCancels(other.send('Q', create), create);
            assertEquals("", tarn.run("TABLE pg_replication_slots"));
        }
    }

    private void assertCancels(WireClient client, String command) throws Exception {
        client.flush();
        tarn.await(
                "t",
                "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE state = 'active' AND query = $$" + command
                        + "$$");
        assertEquals("E(57014) Z(I)", ending(client, 'Z'), command);
    }

    @Test
    void rejectsWhatIsOutOfScope() throws Exception {
        try (WireClient client = logIn("0")) {
            for (String command : List.of(
                    "BASE_BACKUP",
                    "TIMELINE_HISTORY 1",
                    "READ_REPLICATION_SLOT s",
                    "START_REPLICATION 0/0",
                    "START_REPLICATION SLOT s PHYSICAL 0/0",
                    "CREATE_REPLICATION_SLOT x PHYSICAL",
                    "CREATE_REPLICATION_SLOT x LOGICAL wal2json",
                    "CREATE_REPLICATION_SLOT x LOGICAL pgoutput (TWO_PHASE)",
                    "ALTER_REPLICATION_SLOT s (TWO_PHASE true)",
                    START.replace(")", ", two_phase 'on')"),
                    "SELECT * FROM pg_create_logical_replication_slot('x', 'pgoutput', false, true)",
                    "SELECT * FROM pg_create_physical_replication_slot('x')",
                    "CREATE SUBSCRIPTION x CONNECTION '' PUBLICATION p")) {
                assertEquals("E(0A000) Z(I)", client.query(command).replaceFirst("^T\\(.*?\\) ", ""), command);
            }
            assertEquals("E(22P02) Z(I)", client.query(START.replace("0/0", "0")));
            assertEquals("E(42601) Z(I)", client.query("DROP_REPLICATION_SLOT s NOW"));
        }
        assertState("0A000", () -> tarn.connect(REPLICATION.replace("database", "true")));
        assertEquals("s", tarn.run("SELECT slot_name FROM pg_replication_slots"));
    }

    @Test
    void requiresReplicationAttribute() throws SQLException {
        tarn.run("CREATE USER relay PASSWORD 'x'; GRANT pg_read_all_data TO relay");
        assertState("42501", () -> DriverManager.getConnection(tarn.url(REPLICATION), "relay", "x"));
        tarn.run("ALTER USER relay REPLICATION");
        try (Connection replication = DriverManager.getConnection(tarn.url(REPLICATION), "relay", "x")) {
            start(replication, 0).close();
            tarn.run("ALTER USER relay NOREPLICATION");
            assertState("42501", () -> start(replication, 0));
        }
    }

    @Test
    void readerPastLimitGetsErrorInsteadOfGap() throws SQLException {
        tarn.run("SET DATABASE max_slot_wal_keep_size '1MB'");
        try (Connection replication = tarn.connect(REPLICATION)) {
            PGReplicationStream stream = start(replication, 0);
            PgOutputText decoder = new PgOutputText();
            assertState("55000", () -> {
                for (int id = 0; id < 20; id++) {
                    tarn.run("INSERT INTO t VALUES (" + id + ", repeat('x', 100000))");
                    assertTrue(readTransaction(stream, decoder).startsWith("I t N(" + id + ","));
                }
            });
        }
        tarn.await("lost,f", "SELECT wal_status, active FROM pg_replication_slots");
    }

    @Test
    void restoredDatabaseRejectsOldConsumer() throws SQLException {
        reopen(directory.resolve("db").toString());
        publish(tarn).run("BACKUP TO '" + directory.resolve("backup") + "'");
        tarn.run("INSERT INTO t VALUES (1, 'a')");
        long position = LogSequenceNumber.valueOf(tarn.run("SELECT pg_current_wal_lsn()"))
                .asLong();
        tarn.run("RESTORE FROM '" + directory.resolve("backup") + "' TO '" + directory.resolve("restored") + "'");
        reopen(directory.resolve("restored").toString());
        try (Connection replication = tarn.connect(REPLICATION)) {
            assertState("42704", () -> start(replication, position));
            tarn.run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            tarn.run("INSERT INTO t VALUES (2, 'b')");
            assertState("55000", () -> start(replication, position));
        }
    }

    /** The plain database shows that only the slot retains the deleted row, and that the search can find it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void encryptsRetainedRows(boolean encrypted) throws Exception {
        String database = directory.resolve("db") + (encrypted ? ";encryption_key=" + "5a".repeat(32) : "");
        reopen(database);
        publish(tarn).run("INSERT INTO t VALUES (1, '" + MARKER + "')");
        tarn.run("INSERT INTO t SELECT i, md5(i::text) || '" + MARKER + "' FROM generate_series(2, 20000) i");
        tarn.run("TRUNCATE t");
        tarn.run("CHECKPOINT");
        reopen(database);
        try (Connection replication = tarn.connect(REPLICATION)) {
            assertEquals("I t N(1," + MARKER + ")", readTransaction(start(replication, 0), new PgOutputText()));
        }
        tarn.close();
        boolean found = false;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                found |= Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER);
            }
        }
        assertEquals(!encrypted, found);
    }
}
