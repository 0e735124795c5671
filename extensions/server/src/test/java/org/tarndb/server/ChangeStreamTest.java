package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.server.TestServer.assertState;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;
import org.postgresql.replication.ReplicationSlotInfo;

/** Tests publications and slots through SQL, and through pgjdbc's replication API. */
class ChangeStreamTest {
    private static final String REPLICATION = "&replication=database&assumeMinServerVersion=10&preferQueryMode=simple";

    private final String name = "mem:streams" + UUID.randomUUID().toString().replace("-", "");
    private final PgOutputText decoder = new PgOutputText();
    private Connection db;

    @BeforeEach
    void open() throws SQLException {
        db = DriverManager.getConnection("jdbc:tarn:" + name);
        run("CREATE TABLE t (id int PRIMARY KEY, v text)");
    }

    @AfterEach
    void close() throws SQLException {
        db.close();
    }

    private String run(String sql) throws SQLException {
        return TestServer.run(db, sql);
    }

    private void publish(String definition) throws SQLException {
        run("CREATE PUBLICATION p " + definition);
        run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
    }

    private void assertStream(String expected, String... statements) throws SQLException {
        for (String sql : statements) {
            run(sql);
        }
        assertEquals(expected, PgOutputText.changes(db, "s", "p"));
    }

    @Test
    void streamsNetChangesOfCommittedTransactions() throws SQLException {
        publish("FOR TABLE t");
        assertStream("B; I t N(1,a); I t N(2,b); C", "INSERT INTO t VALUES (2, 'b'), (1, 'a')");
        assertStream("", "BEGIN; DELETE FROM t; ROLLBACK", "CREATE TABLE other AS SELECT 1 AS a");
        assertStream(
                "B; U t N(1,c); C; B; D t K(2,); I t N(3,b); C",
                "UPDATE t SET v = 'c' WHERE id = 1",
                "UPDATE t SET id = 3 WHERE id = 2");
        assertStream(
                "B; I t N(9,event); D t K(9,); C", "INSERT INTO t VALUES (9, 'event'); DELETE FROM t WHERE id = 9");
        assertStream("B; D t O(1,c); C", "ALTER TABLE t REPLICA IDENTITY FULL", "DELETE FROM t WHERE id = 1");
        assertStream("B; T t; I t N(4,); C", "TRUNCATE t; INSERT INTO t VALUES (4)");
        assertStream(
                "B; M a b; C; M c d",
                "SELECT pg_logical_emit_message(true, 'a', 'b')",
                "BEGIN; SELECT pg_logical_emit_message(true, 'x', 'y'), pg_logical_emit_message(false, 'c', 'd'); ROLLBACK");
    }

    @Test
    void splitsUpdatesThatExchangeUniqueKeys() throws SQLException {
        run("CREATE UNIQUE INDEX ON t (v); INSERT INTO t VALUES (1, 'a'), (2, 'b')");
        publish("FOR TABLE t");
        assertStream(
                "B; D t K(1,); U t N(2,c); I t N(1,b); C",
                "UPDATE t SET v = 'c' WHERE id = 2; UPDATE t SET v = 'b' WHERE id = 1");
    }

    @Test
    void sendsTransientRowBeforeUpdateThatTakesItsKey() throws SQLException {
        run("CREATE UNIQUE INDEX ON t (v); INSERT INTO t VALUES (1, 'a')");
        publish("FOR TABLE t");
        assertStream(
                "B; D t K(1,); I t N(2,b); D t K(2,); I t N(1,b); C",
                "INSERT INTO t VALUES (2, 'b'); DELETE FROM t WHERE id = 2; UPDATE t SET v = 'b'");
    }

    @Test
    void keepsNotesOfOpenTransactionWhileSlotsComeAndGo() throws SQLException {
        run("CREATE PUBLICATION p FOR TABLE t; CREATE TEMP TABLE scratch (a int)");
        try (Connection writer = DriverManager.getConnection("jdbc:tarn:" + name)) {
            String outbox =
                    "BEGIN; INSERT INTO t VALUES (1, 'e'); DELETE FROM t; SELECT pg_logical_emit_message(true, 'a', 'b')";
            TestServer.run(writer, outbox);
            run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            TestServer.run(writer, "COMMIT");
            assertStream("B; I t N(1,e); D t K(1,); M a b; C");
            TestServer.run(writer, outbox);
            run("SELECT pg_drop_replication_slot('s')");
            TestServer.run(writer, "COMMIT");
        }
    }

    @Test
    void storesUnchangedLargeValueOnce() throws SQLException {
        run("ALTER TABLE t ADD n int, REPLICA IDENTITY FULL; INSERT INTO t VALUES (1, repeat('x', 100000), 1)");
        publish("FOR TABLE t");
        run("UPDATE t SET n = 2");
        assertEquals("t", run("SELECT retained_bytes < 110000 FROM information_schema.tarn_replication_slots"));
        assertStream("B; U t O(1,@,1) N(1,@,2); C".replace("@", "x".repeat(100_000)));
    }

    @Test
    void keepsPublishingAcrossOtherDefinitionChanges() throws SQLException {
        run(
                "INSERT INTO t VALUES (1, 'a'); CREATE FUNCTION f(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1; END'");
        publish("FOR TABLES IN SCHEMA public");
        assertStream("", "CREATE INDEX ON t (f(id))", "ALTER TABLE t SET UNLOGGED");
        assertStream("B; D t K(1,); C", "DELETE FROM t");
        assertState("2BP01", () -> run("ALTER SCHEMA public RENAME TO other"));
    }

    @Test
    void trimsLargeTransactionInSteps() throws SQLException {
        publish("FOR TABLE t");
        run("INSERT INTO t SELECT i, repeat('x', 33000) FROM generate_series(1, 600) i");
        String position = run("SELECT pg_current_wal_lsn()");
        assertStream(
                "B; D t K(1,); C",
                "DELETE FROM t WHERE id = 1",
                "SELECT * FROM pg_replication_slot_advance('s', '" + position + "')");
    }

    @Test
    void appliesRowFiltersAndColumnLists() throws SQLException {
        run("ALTER TABLE t ADD secret text");
        publish("FOR TABLE t (id, v) WHERE (v > 'm')");
        assertEquals("{id,v},(v > 'm'::text)", run("SELECT attnames, rowfilter FROM pg_publication_tables"));
        assertStream("B; I t N(2,x); C", "INSERT INTO t VALUES (1, 'a', 's'), (2, 'x', 's')");
        assertStream("B; D t K(2,); I t N(1,y); C", "UPDATE t SET v = CASE id WHEN 1 THEN 'y' ELSE 'b' END");
        assertStream("B; D t K(1,); I t N(2,b); C", "ALTER PUBLICATION p SET TABLE t (id, v) WHERE (v < 'm')");
        assertStream("B; U t N(2,b); C", "ALTER TABLE t RENAME v TO w");
        assertState("2BP01", () -> run("ALTER TABLE t DROP w"));
        assertState("0A000", () -> run("ALTER TABLE t ALTER w TYPE int USING 1"));
        assertState("42P17", () -> run("ALTER PUBLICATION p SET TABLE t WHERE (random() > 0.5)"));
    }

    @Test
    void rejectsWritesThatPartialPublicationWouldLose() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a')");
        publish("FOR TABLE t WITH (publish = 'update')");
        assertState("0A000", () -> run("UPDATE t SET id = 2"));
        assertState("0A000", () -> run("DELETE FROM t; INSERT INTO t VALUES (1, 'b')"));
        assertState("0A000", () -> run("INSERT INTO t VALUES (2, 'b'); UPDATE t SET v = 'c'"));
        assertState("0A000", () -> run("UPDATE t SET v = 'c'; DELETE FROM t"));
        assertState("0A000", () -> run("ALTER TABLE t ALTER id TYPE text"));
        assertState("0A000", () -> run("ALTER TABLE t ALTER id TYPE int USING id + 100"));
        assertStream("B; U t N(1,c); C", "UPDATE t SET v = 'c'; INSERT INTO t VALUES (2, 'b')");
    }

    @Test
    void sendsRowsThatEnterPublicationWithoutChanges() throws SQLException {
        run(
                "INSERT INTO t VALUES (1, 'old'); CREATE SCHEMA x; CREATE TABLE x.t (LIKE t INCLUDING ALL); INSERT INTO x.t VALUES (2, 'new')");
        publish("FOR TABLES IN SCHEMA public");
        assertStream("B; T t; I t N(2,new); C", "DROP TABLE t", "ALTER TABLE x.t SET SCHEMA public");
        assertStream("B; T u; I u N(2,new); C", "ALTER TABLE t RENAME TO u");
        assertStream("B; T t; C", "CREATE TABLE t (id int)");
        assertStream("B; I w N(5); C", "CREATE TABLE x.w AS SELECT 5 AS a", "ALTER PUBLICATION p ADD TABLE x.w");
        assertState("0A000", () -> run("DROP TABLE x.w; CREATE TABLE x.w (a int)"));
    }

    @Test
    void sendsRowsThatDefinitionChanges() throws SQLException {
        run("CREATE TYPE mood AS ENUM ('sad'); INSERT INTO t VALUES (1, '7')");
        publish("FOR ALL TABLES");
        assertStream("B; U t N(1,8); C", "ALTER TABLE t ALTER v TYPE int USING v::int + 1 ONLINE");
        assertStream("B; U t N(1,8,sad); C", "ALTER TABLE t ADD m mood DEFAULT 'sad'");
        assertStream("", "ALTER TYPE mood ADD VALUE 'ok'", "CREATE INDEX ON t (v)");
        assertStream("B; U t N(1,8,blue); C", "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'");
        assertStream("B; T t; I t N(k1,8,blue); C", "ALTER TABLE t ALTER id TYPE text USING 'k' || id");
        assertStream(
                "B; T t; I t N(k1,8,blue); C",
                "ALTER TABLE t REPLICA IDENTITY FULL",
                "ALTER TABLE t ALTER v TYPE text");
        assertStream("B; T t; I t N(k1,8,blue); C", "ALTER TABLE t RENAME v TO w");
        assertState(
                "0A000",
                () -> run(
                        "INSERT INTO t VALUES ('x'); DELETE FROM t WHERE id = 'x'; ALTER TABLE t ALTER w TYPE int USING 1"));
    }

    @Test
    void followsPartitionsThroughRoot() throws SQLException {
        run(
                "CREATE TABLE r (v text, id int PRIMARY KEY) PARTITION BY RANGE (id); CREATE TABLE r2 PARTITION OF r FOR VALUES FROM (10) TO (20)");
        run("INSERT INTO t VALUES (1, 'a')");
        publish("FOR TABLE r WITH (publish_via_partition_root)");
        assertStream("B; I r N(a,1); C", "ALTER TABLE r ATTACH PARTITION t FOR VALUES FROM (0) TO (10)");
        assertStream("B; I r N(b,11); C; B; D r K(,11); C", "INSERT INTO r VALUES ('b', 11)", "TRUNCATE r2");
        assertStream("B; D r K(,1); C", "ALTER TABLE r DETACH PARTITION t");
        assertStream("B; T r; C", "TRUNCATE r");
    }

    @Test
    void reportsPublicationThatIsNewerThanPosition() throws SQLException {
        publish("FOR TABLE t");
        run("DROP PUBLICATION p");
        assertState("42704", () -> assertStream(""));
        assertState("55000", () -> assertStream("", "INSERT INTO t VALUES (1)", "CREATE PUBLICATION p FOR TABLE t"));
        assertStream("", "SELECT * FROM pg_replication_slot_advance('s', pg_current_wal_lsn())");
    }

    @Test
    void invalidatesOnlySlotThatExceedsLimit() throws SQLException {
        publish("FOR TABLE t");
        run("SET DATABASE max_slot_wal_keep_size '1MB'");
        run("SELECT * FROM pg_create_logical_replication_slot('idle', 'pgoutput')");
        for (int i = 0; i < 5; i++) {
            assertStream(
                    "B; I t N(" + i + "," + "x".repeat(250_000) + "); C",
                    "INSERT INTO t VALUES (" + i + ", repeat('x', 250000))");
        }
        assertEquals("idle,lost,s,reserved", run("SELECT slot_name, wal_status FROM pg_replication_slots"));
        assertState("55000", () -> PgOutputText.changes(db, "idle", "p"));
        assertState("55000", () -> assertStream("", "UPDATE t SET v = v || 'y'"));
        assertEquals("0", run("SELECT sum(retained_bytes) FROM information_schema.tarn_replication_slots"));
    }

    @Test
    void requiresReplicationAttribute() throws SQLException {
        publish("FOR TABLE t");
        run("CREATE USER reader; CREATE USER relay REPLICATION");
        assertState("42501", () -> assertStream("", "SET ROLE reader"));
        assertState("42501", () -> run("SELECT pg_drop_replication_slot('s')"));
        run("RESET ROLE; ALTER TABLE t ENABLE ROW LEVEL SECURITY; GRANT SELECT ON t TO relay");
        try (Connection relay =
                DriverManager.getConnection(InProcessSocketFactory.url(name) + REPLICATION, "relay", "")) {
            assertState("42501", () -> TestServer.run(relay, "TABLE t"));
        }
        assertStream("", "RESET ROLE", "SET ROLE relay");
        assertState(
                "42501",
                () -> DriverManager.getConnection(InProcessSocketFactory.url(name) + REPLICATION, "reader", ""));
    }

    @Test
    void dumpsPublications() throws SQLException {
        run("CREATE PUBLICATION p FOR TABLE t (id) WHERE (id > 1) WITH (publish = 'insert'); CREATE PUBLICATION q");
        run(
                "ALTER PUBLICATION q ADD TABLES IN SCHEMA public; ALTER PUBLICATION q RENAME TO r; ALTER PUBLICATION r SET (publish = '')");
        assertEquals(
                List.of(
                        "CREATE PUBLICATION p FOR TABLE public.t (id) WHERE (id > 1) WITH (publish = 'insert')",
                        "CREATE PUBLICATION r FOR TABLES IN SCHEMA public WITH (publish = '')"),
                Pattern.compile("CREATE PUBLICATION.*?'\\)")
                        .matcher(run("SHOW CREATE DATABASE"))
                        .results()
                        .map(match -> match.group())
                        .toList());
        run("DROP PUBLICATION p, r");
        assertEquals("", run("TABLE pg_publication"));
    }

    @Test
    void streamsFromExportedSnapshotAndResumes() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a'); CREATE PUBLICATION p FOR TABLE t");
        String url = InProcessSocketFactory.url(name) + REPLICATION;
        try (Connection replication = DriverManager.getConnection(url, "tarn", "");
                Connection open = DriverManager.getConnection("jdbc:tarn:" + name)) {
            TestServer.run(open, "BEGIN; INSERT INTO t VALUES (2, 'b')");
            ReplicationSlotInfo slot = replication
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .createReplicationSlot()
                    .logical()
                    .withSlotName("s")
                    .withOutputPlugin("pgoutput")
                    .make();
            TestServer.run(open, "COMMIT");
            run("BEGIN ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION SNAPSHOT '" + slot.getSnapshotName() + "'");
            assertEquals("1,a", run("TABLE t"));
            run("COMMIT");

            PGReplicationStream stream =
                    start(replication, slot.getConsistentPoint().asLong());
            assertEquals("I t N(2,b)", readChange(stream));
            assertState("55006", () -> run("SELECT pg_drop_replication_slot('s')"));
            LogSequenceNumber first = stream.getLastReceiveLSN();
            stream.setFlushedLSN(first);
            stream.forceUpdateStatus();
            run("DELETE FROM t WHERE id = 1");
            assertEquals("D t K(1,)", readChange(stream));
            stream.close();
            assertEquals(first.asString(), run("SELECT confirmed_flush_lsn FROM pg_replication_slots"));

            assertState("55000", () -> start(replication, first.asLong() + 1));
            assertState("55000", () -> start(replication, 1));
            PGReplicationStream resumed = start(replication, 0);
            assertEquals("D t K(1,)", readChange(resumed));
            run("DROP PUBLICATION p");
            assertState("42704", resumed::read);
        }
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

    /** Reads a transaction, and returns its last change. */
    private String readChange(PGReplicationStream stream) throws SQLException {
        String last = "";
        for (String line; !(line = decoder.decode(stream.read())).equals("C"); ) {
            last = line;
        }
        return last;
    }
}
