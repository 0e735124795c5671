package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.tarndb.server.TestServer.assertState;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    void streamsOperationsOfCommittedTransactionsInOrder() throws SQLException {
        publish("FOR TABLE t");
        assertStream("B; I t N(2,b); I t N(1,a); C", "INSERT INTO t VALUES (2, 'b'), (1, 'a')");
        assertStream("", "BEGIN; DELETE FROM t; ROLLBACK", "CREATE TABLE other AS SELECT 1 AS a");
        assertStream(
                "B; U t N(1,c); C; B; U t K(2,) N(3,b); C",
                "UPDATE t SET v = 'c' WHERE id = 1",
                "UPDATE t SET id = 3 WHERE id = 2");
        assertStream(
                "B; I t N(9,event); M a b; D t K(9,); C",
                "BEGIN; INSERT INTO t VALUES (9, 'event'); SELECT pg_logical_emit_message(true, 'a', 'b')",
                "SAVEPOINT s; DELETE FROM t; ROLLBACK TO s; DELETE FROM t WHERE id = 9; COMMIT");
        assertStream("B; D t O(1,c); C", "ALTER TABLE t REPLICA IDENTITY FULL", "DELETE FROM t WHERE id = 1");
        assertStream(
                "B; I t N(5,); T t; I t N(4,); C",
                "INSERT INTO t VALUES (5); TRUNCATE t; TRUNCATE t; INSERT INTO t VALUES (4)");
        assertStream(
                "B; M a b; C; M c d",
                "SELECT pg_logical_emit_message(true, 'a', 'b')",
                "BEGIN; SELECT pg_logical_emit_message(true, 'x', 'y'), pg_logical_emit_message(false, 'c', 'd'); ROLLBACK");
    }

    @Test
    void postponesRowsThatTakeKeysWhichAreStillInUse() throws SQLException {
        run("CREATE UNIQUE INDEX ON t (v); INSERT INTO t VALUES (1, 'a'), (2, 'b')");
        publish("FOR TABLE t");
        assertStream(
                "B; D t K(1,); U t N(2,a); I t N(1,b); C", "UPDATE t SET v = CASE v WHEN 'a' THEN 'b' ELSE 'a' END");
        assertStream("B; D t K(1,); U t K(2,) N(3,a); I t N(2,b); C", "UPDATE t SET id = id + 1");
        assertStream(
                "B; D t K(3,); I t N(0,a); C",
                "MERGE INTO t USING (VALUES (0), (2)) s (id) ON t.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (s.id, 'a')"
                        + " WHEN NOT MATCHED BY SOURCE THEN DELETE");
        assertStream(
                "B; U t N(0,x); I t N(7,a); D t K(7,); U t N(0,a); C",
                "UPDATE t SET v = 'x' WHERE id = 0; INSERT INTO t VALUES (7, 'a'); DELETE FROM t WHERE id = 7;"
                        + " UPDATE t SET v = 'a' WHERE id = 0");
        assertStream(
                "B; D t K(0,); U t N(2,c); I t N(0,b); C",
                "ALTER TABLE t ALTER v TYPE text USING chr(ascii(v) + 1) ONLINE");
        String outbox = "INSERT INTO t VALUES (7, 'x'); DELETE FROM t WHERE id = 7";
        assertStream(
                "B; D t K(0,); D t K(2,); I t N(7,b); D t K(7,); I t N(0,b); I t N(2,c); C",
                "UPDATE t SET v = 'y' WHERE id = 0; " + outbox.replace("x", "b")
                        + "; UPDATE t SET v = 'b' WHERE id = 0; ALTER TABLE t ALTER v TYPE text USING lower(v)");
        assertStream(
                "B; D t K(0,); D t K(2,); I t N(7,b); D t K(7,); I t N(0,b); I t N(2,c); C",
                "ALTER TABLE t ALTER v TYPE text USING upper(v); " + outbox.replace("x", "b")
                        + "; ALTER TABLE t ALTER v TYPE text USING lower(v)");
        assertStream(
                "B; D t K(0,); D t K(2,); I t N(7,b); D t K(7,); I t N(0,B); I t N(2,C); C",
                "ALTER TABLE t ALTER v TYPE text USING upper(v); " + outbox.replace("x", "b"));
        assertStream(
                "B; D t K(0,); D t K(2,); I t N(0,1.0); I t N(2,2.0); C; B; D t K(0,); D t K(2,); I t N(0,2.00); I t N(2,3.00); C",
                "ALTER TABLE t ALTER v TYPE numeric(5, 1) USING id / 2 + 1",
                "ALTER TABLE t ALTER v TYPE numeric(6, 2) USING v + 1");
    }

    @Test
    void waitsForOpenWriterBeforeSlotStarts() throws Exception {
        run("CREATE PUBLICATION p FOR TABLE t");
        String create = "SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')";
        String outbox =
                "BEGIN; INSERT INTO t VALUES (1, 'e'); DELETE FROM t; SELECT pg_logical_emit_message(true, 'a', 'b')";
        try (Connection writer = DriverManager.getConnection("jdbc:tarn:" + name)) {
            TestServer.run(writer, outbox);
            run("SET statement_timeout = 50");
            assertState("57014", () -> run(create));
            run("RESET statement_timeout");
            assertEquals("", run("TABLE pg_replication_slots"));
            assertState("25001", () -> TestServer.run(writer, create));
            TestServer.run(writer, "ROLLBACK; BEGIN; TABLE t");
            run(create);
            TestServer.run(writer, outbox + "; COMMIT");
            assertStream("B; I t N(1,e); D t K(1,); M a b; C");

            TestServer.run(writer, outbox);
            run("SET lock_timeout = 50");
            assertState("55P03", () -> run("CREATE PUBLICATION q FOR TABLE t"));
            run("SELECT pg_drop_replication_slot('s')");
            TestServer.run(writer, "COMMIT");
        }
    }

    @Test
    void detectsWriterThatWaitsForCreatorOfSlot() throws Exception {
        try (Connection writer = DriverManager.getConnection("jdbc:tarn:" + name)) {
            run("SET statement_timeout = '30s'; SELECT pg_advisory_lock(1)");
            TestServer.run(writer, "BEGIN; INSERT INTO t VALUES (1)");
            FutureTask<String> waiting =
                    new FutureTask<>(() -> TestServer.run(writer, "SELECT pg_advisory_xact_lock(1); COMMIT"));
            new Thread(waiting).start();
            try {
                assertState("40P01", () -> run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')"));
            } finally {
                run("SELECT pg_advisory_unlock(1)");
                waiting.get();
            }
        }
    }

    @Test
    void recordsUnchangedLargeValueOnlyIfReaderNeedsIt() throws SQLException {
        String large = "x".repeat(100_000);
        String backlog = "SELECT retained_bytes / 100000 FROM information_schema.tarn_replication_slots";
        run("ALTER TABLE t ADD n int; INSERT INTO t VALUES (1, repeat('x', 100000), 1)");
        publish("FOR TABLE t");
        run("UPDATE t SET n = 2; UPDATE t SET id = 2");
        assertEquals("0", run(backlog));
        assertStream("B; U t N(1,unchanged,2); U t K(1,,) N(2,unchanged,2); C");
        assertStream("B; U t N(2,unchanged,2); C", "UPDATE t SET n = 2; ALTER TABLE t REPLICA IDENTITY FULL");
        run("UPDATE t SET n = 3");
        assertEquals("1", run(backlog));
        assertStream("B; U t O(2,@,2) N(2,unchanged,3); C".replace("@", large));
        assertStream(
                "B; I t N(2,@,4); C".replace("@", large),
                "ALTER PUBLICATION p SET TABLE t WHERE (n > 3 AND v > 'a')",
                "UPDATE t SET n = 4");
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
    void skipsLargeTransaction() throws SQLException {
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
        assertStream("B; I t N(1,y); D t K(2,); C", "UPDATE t SET v = CASE id WHEN 1 THEN 'y' ELSE 'b' END");
        assertStream("", "ALTER PUBLICATION p SET TABLE t (id, v) WHERE (v < 'm')");
        assertStream("B; C; B; U t N(2,c); C", "ALTER TABLE t RENAME v TO w", "UPDATE t SET w = 'c' WHERE id = 2");
        assertState("2BP01", () -> run("ALTER TABLE t DROP w"));
        assertState("0A000", () -> run("ALTER TABLE t ALTER w TYPE int USING 1"));
        assertState("42P17", () -> run("ALTER PUBLICATION p SET TABLE t WHERE (random() > 0.5)"));
    }

    @Test
    void sendsOnlyPublishedOperations() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a')");
        publish("FOR TABLE t WITH (publish = 'update')");
        assertStream("B; U t K(1,) N(2,a); C", "UPDATE t SET id = 2");
        assertStream("", "DELETE FROM t; INSERT INTO t VALUES (1, 'b')");
        assertStream(
                "B; U t N(1,c); C", "UPDATE t SET v = 'c'; INSERT INTO t VALUES (2, 'b'); DELETE FROM t WHERE id = 1");
        assertState("55000", () -> assertStream("", "ALTER TABLE t ALTER id TYPE int USING id + 100"));
    }

    @Test
    void neverRepeatsInsertions() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a'); CREATE TABLE k AS SELECT 1 AS a");
        publish("FOR TABLE t, k WITH (publish = 'insert')");
        assertStream("", "ALTER TABLE t ALTER id TYPE int USING id + 100");
        assertStream("", "ALTER PUBLICATION p DROP TABLE t", "ALTER PUBLICATION p ADD TABLE t");
        assertStream("B; C", "ALTER TABLE k ADD z int DEFAULT 1");
        assertStream("B; I t N(2,b); C", "INSERT INTO t VALUES (2, 'b'); ALTER TABLE t ALTER id TYPE text");
    }

    @Test
    void sendsOldRowsOnlyForNameThatConsumerKnows() throws SQLException {
        run(
                "INSERT INTO t VALUES (1, 'old'); CREATE SCHEMA x; CREATE TABLE x.t (LIKE t INCLUDING ALL); INSERT INTO x.t VALUES (2, 'new')");
        publish("FOR TABLES IN SCHEMA public");
        assertStream("B; T t; I t N(2,new); C", "DROP TABLE t", "ALTER TABLE x.t SET SCHEMA public");
        assertStream("B; C; B; D u K(2,); C", "ALTER TABLE t RENAME TO u", "DELETE FROM u");
        assertStream("", "CREATE TABLE x.w AS SELECT 5 AS a", "ALTER PUBLICATION p ADD TABLE x.w");
        assertStream("B; T w; I w N(5); C", "ALTER PUBLICATION p DROP TABLE x.w", "ALTER PUBLICATION p ADD TABLE x.w");
        assertStream("B; I n N(6); C", "CREATE TABLE n AS SELECT 6 AS a");
        assertStream(
                "B; D n O(6); I n N(7); C",
                "CREATE TABLE c AS SELECT a + 1 AS a FROM n; DROP TABLE n; ALTER TABLE c RENAME TO n");
        assertStream("B; T n; C", "DROP TABLE n", "CREATE TABLE n (a int)");
    }

    @Test
    void replacesRowsOfTablesThatSwapNames() throws SQLException {
        run("INSERT INTO t VALUES (1, 'old'); CREATE TABLE u (LIKE t INCLUDING ALL); INSERT INTO u VALUES (2, 'new')");
        run("CREATE TABLE r (id int, v text) PARTITION BY LIST (id); CREATE TABLE r1 PARTITION OF r DEFAULT");
        run("INSERT INTO r VALUES (3, 'part')");
        publish("FOR ALL TABLES WITH (publish_via_partition_root)");
        assertStream(
                "B; T u t; I u N(1,old); I t N(2,new); C",
                "ALTER TABLE t RENAME TO x; ALTER TABLE u RENAME TO t; ALTER TABLE x RENAME TO u");
        assertStream("B; C; B; T t; I t N(3,part); C", "ALTER TABLE t RENAME TO old", "ALTER TABLE r RENAME TO t");
        assertStream("B; D t O(3,part); T r1; I r1 N(3,part); C", "ALTER TABLE t DETACH PARTITION r1");
        run("ALTER PUBLICATION p SET (publish = 'insert, update, delete')");
        assertState("55000", () -> assertStream("", "DROP TABLE u", "ALTER TABLE old RENAME TO u"));
    }

    @Test
    void replacesRowsOnceListedTableHasSuccessor() throws SQLException {
        run("INSERT INTO t VALUES (1, 'old'); CREATE TABLE u AS SELECT 2 AS id");
        publish("FOR TABLE t");
        assertStream("B; C", "ALTER TABLE t RENAME TO old; ALTER TABLE u RENAME TO t");
        assertStream("B; T t; I t N(2); C", "ALTER PUBLICATION p SET TABLE t");
    }

    @Test
    void sendsRowsThatDefinitionChanges() throws SQLException {
        run("CREATE TYPE mood AS ENUM ('sad'); INSERT INTO t VALUES (1, '7')");
        publish("FOR ALL TABLES");
        assertStream("B; U t N(1,8); C", "ALTER TABLE t ALTER v TYPE int USING v::int + 1 ONLINE");
        assertStream("B; U t N(1,8,sad); C", "ALTER TABLE t ADD m mood DEFAULT 'sad'");
        assertStream("", "ALTER TYPE mood ADD VALUE 'ok'", "CREATE INDEX ON t (v)");
        assertStream("B; U t N(1,8,blue); C", "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'");
        assertStream("B; U t N(1,8,); C", "ALTER TABLE t DROP m, ADD m text");
        assertStream("B; D t K(1,,); I t N(k1,8,); C", "ALTER TABLE t ALTER id TYPE text USING 'k' || id");
        assertStream("", "ALTER TABLE t DROP CONSTRAINT t_pkey");
        assertStream("B; D t O(k1,8,); I t N(k1,8,); C", "ALTER TABLE t ALTER v TYPE text");
        assertStream("B; C", "ALTER TABLE t RENAME v TO w");
        assertStream("B; U t O(k1,8,,) N(k1,8,,1); C", "ALTER TABLE t ADD n int DEFAULT 1");
    }

    @Test
    void sendsOutboxRowOfRewrittenTable() throws SQLException {
        publish("FOR TABLE t");
        assertStream(
                "B; I t N(1,e,); D t K(1,,); C",
                "ALTER TABLE t ADD n int; INSERT INTO t VALUES (1, 'e'); DELETE FROM t; ALTER TABLE t ALTER id TYPE text");
    }

    @Test
    void sendsOutboxRowOfOnlineMigration() throws SQLException {
        run("INSERT INTO t VALUES (1, '1'), (2, '2')");
        publish("FOR TABLE t");
        String migration = "BEGIN; ALTER TABLE t ADD n int; UPDATE t SET n = id; INSERT INTO t VALUES (3, 'e');"
                + " DELETE FROM t WHERE id > 1; COMMIT";
        run("SET online_ddl = require");
        assertState("0A000", () -> run(migration));
        assertStream(
                "B; U t N(1,1,1); U t N(2,2,2); I t N(3,e,); D t K(2,,); D t K(3,,); C",
                "ROLLBACK",
                "SET online_ddl = prefer",
                migration,
                "SET online_ddl = require");
        assertStream("", "EXPLAIN TRUNCATE t", "ALTER TABLE t DROP CONSTRAINT t_pkey");
        assertStream(
                "B; D t O(1,1,1); I t N(1,1,2); C", "ALTER TABLE t ALTER n TYPE int USING n + 1, ADD PRIMARY KEY (id)");
    }

    @Test
    void countsRetainedVersionsTowardLimit() throws SQLException {
        String status = "SELECT wal_status FROM pg_replication_slots";
        run("INSERT INTO t SELECT i, repeat('x', 500) FROM generate_series(1, 4000) i");
        publish("FOR TABLE t");
        run("SET DATABASE max_slot_wal_keep_size '1MB'");
        run("ALTER TABLE t ADD n int DEFAULT 1");
        assertEquals("reserved", run(status)); // Both versions share all rows with the table.
        run("ALTER TABLE t ALTER n TYPE text");
        assertEquals("lost", run(status));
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
    void keepsRowsThatChangePartitions() throws SQLException {
        run("CREATE TABLE r (id int PRIMARY KEY) PARTITION BY RANGE (id); CREATE TABLE rd PARTITION OF r DEFAULT");
        run("CREATE TABLE r1 PARTITION OF r FOR VALUES FROM (0) TO (10); INSERT INTO r VALUES (1), (20), (60)");
        publish("FOR ALL TABLES WITH (publish_via_partition_root)");
        assertStream(
                "B; D r K(1); I r N(1); C", "ALTER TABLE r DETACH PARTITION r1; INSERT INTO r TABLE r1; DROP TABLE r1");
        String attach = "ALTER TABLE r ATTACH PARTITION r3 FOR VALUES FROM (50) TO (100)";
        assertStream(
                "B; D r K(60); I r N(60); C",
                "CREATE TABLE r3 (LIKE r INCLUDING ALL); INSERT INTO r3 TABLE rd; DELETE FROM r3 WHERE id < 50;"
                        + " DELETE FROM rd WHERE id >= 50; " + attach);
        String detach = "ALTER TABLE r DETACH PARTITION r3; ";
        assertStream("", detach + "INSERT INTO r3 VALUES (20); DELETE FROM r3 WHERE id = 20; " + attach);
        assertState("0A000", () -> run(detach + "INSERT INTO r VALUES (60); DELETE FROM r WHERE id = 60; " + attach));
        assertState(
                "0A000", () -> run("INSERT INTO r VALUES (61); " + detach + "DELETE FROM r3 WHERE id = 61; " + attach));
        assertState("0A000", () -> run("TRUNCATE r; INSERT INTO r VALUES (61); DROP TABLE r3"));
    }

    @Test
    void rejectsTransientRowsOfPublishedTableThatIsAttached() throws SQLException {
        run("CREATE TABLE r (LIKE t INCLUDING ALL) PARTITION BY RANGE (id)");
        run("CREATE TABLE m (LIKE t INCLUDING ALL) PARTITION BY RANGE (id); CREATE TABLE m1 PARTITION OF m DEFAULT");
        publish("FOR ALL TABLES WITH (publish_via_partition_root)");
        for (String table : List.of("t", "m")) {
            String insert = "INSERT INTO " + table + " VALUES (5, 'event'); ";
            String attach = "ALTER TABLE r ATTACH PARTITION " + table + " DEFAULT";
            assertState("0A000", () -> run(insert + "DELETE FROM " + table + "; " + attach));
            assertState("0A000", () -> run(insert + attach + "; TRUNCATE r"));
        }
        run("CREATE TABLE u (LIKE t INCLUDING ALL)");
        assertStream(
                "B; I r N(5,a); C",
                "INSERT INTO t VALUES (5, 'a'); ALTER TABLE r ATTACH PARTITION t FOR VALUES FROM (0) TO (10)");
        assertStream(
                "B; I r N(15,b); D r K(15,); C",
                "ALTER TABLE r ATTACH PARTITION u DEFAULT; INSERT INTO r VALUES (15, 'b'); DELETE FROM u");
    }

    @Test
    void tracesReinsertedKeysThatSpill(@TempDir Path directory) throws SQLException {
        try (Connection disk = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off;memtable_size=64kB")) {
            String load = "INSERT INTO t SELECT md5(i::text), '@' FROM generate_series(1, 5000) i";
            TestServer.run(disk, "CREATE TABLE t (id text PRIMARY KEY, v text); " + load.replace("@", "old"));
            TestServer.run(disk, "INSERT INTO t VALUES ('last', 'old'); CREATE PUBLICATION p FOR TABLE t");
            TestServer.run(disk, "SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            TestServer.run(
                    disk,
                    "SET online_ddl = off; DELETE FROM t WHERE id <> 'last'; " + load.replace("@", "new")
                            + "; DELETE FROM t; ALTER TABLE t ADD n int DEFAULT 1");
            List<String> inserted = PgOutputText.read(disk, "s", "p", false).stream()
                    .filter(line -> line.startsWith("I "))
                    .toList();
            assertEquals(5000, inserted.size());
            assertEquals(
                    List.of(),
                    inserted.stream().filter(line -> !line.endsWith(",new,1)")).toList());
        }
    }

    @Test
    void rejectsTransactionWhoseInsertionComparisonCouldHide() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd')");
        publish("FOR TABLE t");
        String convert = "; ALTER TABLE t ALTER v TYPE text USING lower(v)";
        for (String sql : List.of(
                "ALTER TABLE t DROP CONSTRAINT t_pkey; INSERT INTO t VALUES (1, 'x'); DELETE FROM t WHERE v = 'x';"
                        + " ALTER TABLE t ADD PRIMARY KEY (id)",
                "ALTER TABLE t ALTER id TYPE text; INSERT INTO t VALUES ('7', 'e'); DELETE FROM t WHERE id = '7'",
                "ALTER TABLE t ALTER id TYPE int USING id + 10; INSERT INTO t VALUES (7); DELETE FROM t WHERE id = 11")) {
            assertState("0A000", () -> run(sql));
        }
        assertStream("B; D t K(4,); C", "UPDATE t SET id = 9 WHERE id = 4; DELETE FROM t WHERE id = 9" + convert);
        assertStream(
                "B; D t K(3,); I t N(7,e); D t K(7,); I t N(8,f); C",
                "INSERT INTO t VALUES (7, 'e'), (8, 'f')" + convert + "; DELETE FROM t WHERE id IN (3, 7)");
        assertStream(
                "B; D t K(1,); D t K(2,); D t K(8,); I t N(1,a); I t N(8,f); C",
                "SET online_ddl = prefer; SET online_dml = on",
                "BEGIN; ALTER TABLE t ALTER id TYPE text; DELETE FROM t WHERE id = '2'; COMMIT");
        run("SELECT pg_drop_replication_slot('s')");
        run("UPDATE t SET id = '2' WHERE id = '1'; INSERT INTO t VALUES ('9', 'x'); DELETE FROM t" + convert);
    }

    @Test
    void sendsInsertionOfMigrationThatDropsTable() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a'); SET online_ddl = prefer; SET online_dml = on");
        publish("FOR TABLE t");
        assertStream(
                "B; I t N(2,e); C",
                "BEGIN; CREATE INDEX ON t (v); INSERT INTO t VALUES (2, 'e'); DROP TABLE t; COMMIT");
    }

    @Test
    void sendsEachInsertionOfMigrationWithoutUpdates() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a'), (2, 'b'); SET online_ddl = prefer; SET online_dml = on");
        publish("FOR TABLE t WITH (publish = 'insert')");
        assertStream(
                "B; I t N(1,c,); C",
                "BEGIN; ALTER TABLE t ADD z int; DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (1, 'c'); COMMIT");
        assertStream("B; C", "BEGIN; ALTER TABLE t DROP z; UPDATE t SET v = 'd'; UPDATE t SET id = id + 10; COMMIT");
        assertStream(
                "B; I t N(5,e); C",
                "BEGIN; ALTER TABLE t ALTER v TYPE text USING upper(v); INSERT INTO t VALUES (5, 'e'); COMMIT");
        assertState("0A000", () -> run("DELETE FROM t ONLINE"));
    }

    @Test
    void failsIfPartialPublicationMayMissKeyChange() throws SQLException {
        run("INSERT INTO t VALUES (1, 'a')");
        publish("FOR TABLE t WITH (publish = 'insert, update')");
        assertStream(
                "B; I t N(2,b); C", "ALTER TABLE t ALTER v TYPE text USING lower(v); INSERT INTO t VALUES (2, 'b')");
        assertState("55000", () -> assertStream("", "UPDATE t SET id = id + 10; ALTER TABLE t ADD n int DEFAULT 1"));
    }

    @Test
    void sendsChangedLargeValueWithEqualChecksum() throws SQLException {
        run("CREATE TABLE b (id int PRIMARY KEY, data bytea)");
        publish("FOR TABLE b");
        assertStream(
                "B; I b N(1," + withChecksum(1) + "); U b N(1," + withChecksum(2) + "); C",
                "INSERT INTO b VALUES (1, '" + withChecksum(1) + "'); UPDATE b SET data = '" + withChecksum(2) + "'");
    }

    /** Returns a value that ends in its CRC32C. All such values have the same checksum. */
    private static String withChecksum(int content) {
        ByteBuffer value =
                ByteBuffer.allocate(40_004).order(ByteOrder.LITTLE_ENDIAN).putInt(content);
        CRC32C checksum = new CRC32C();
        checksum.update(value.array(), 0, 40_000);
        return "\\x"
                + HexFormat.of()
                        .formatHex(
                                value.putInt(40_000, (int) checksum.getValue()).array());
    }

    @Test
    void postponesRowsThatTakeDeferrableKeys() throws SQLException {
        run("CREATE TABLE d (id int PRIMARY KEY DEFERRABLE); INSERT INTO d VALUES (1), (2)");
        publish("FOR TABLE d");
        assertStream("B; D d O(1); U d O(2) N(3); I d N(2); C", "UPDATE d SET id = id + 1");
    }

    @Test
    void countsDefinitionsButNoUnreadVersionsTowardLimit() throws SQLException {
        String backlog = "SELECT retained_bytes / 1000 FROM information_schema.tarn_replication_slots";
        run("INSERT INTO t SELECT i, repeat('x', 500) FROM generate_series(1, 4000) i");
        publish("FOR TABLE t WITH (publish = 'insert')");
        run("ALTER TABLE t ALTER v TYPE text USING upper(v)");
        assertEquals("0", run(backlog));
        for (int i = 0; i < 3; i++) {
            run("ALTER TABLE t ADD " + "c".repeat(60) + i + " int");
        }
        assertNotEquals("0", run(backlog));
    }

    @Test
    void keepsNameOfPublicationWhileSlotExists() throws SQLException {
        publish("FOR TABLE t");
        assertState("55006", () -> run("ALTER PUBLICATION p RENAME TO q"));
    }

    @Test
    void appliesPublicationsAsOfEachCommit() throws SQLException {
        publish("FOR TABLE t");
        run("DROP PUBLICATION p");
        assertState("42704", () -> assertStream(""));
        assertStream(
                "B; D t K(1,); C", "INSERT INTO t VALUES (1)", "CREATE PUBLICATION p FOR TABLE t", "DELETE FROM t");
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
        assertEquals("1MB", run("SHOW max_slot_wal_keep_size"));
        assertEquals("f", run("SELECT bool_or(confirmed_flush_lsn >= pg_current_wal_lsn()) FROM pg_replication_slots"));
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
            TestServer.run(open, "BEGIN; TABLE t");
            ReplicationSlotInfo slot = replication
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .createReplicationSlot()
                    .logical()
                    .withSlotName("s")
                    .withOutputPlugin("pgoutput")
                    .make();
            TestServer.run(open, "INSERT INTO t VALUES (2, 'b'); COMMIT");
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

    @Test
    void rejectsStartBeforeAcknowledgedChange() throws SQLException {
        run("CREATE TABLE other (a int); CREATE PUBLICATION q FOR TABLE other");
        publish("FOR TABLE t");
        long created = position();
        run("INSERT INTO t VALUES (1)");
        long first = position();
        run("INSERT INTO other VALUES (1)");
        long unrelated = position();
        run("INSERT INTO t VALUES (2)");
        long second = position();
        try (Connection replication =
                DriverManager.getConnection(InProcessSocketFactory.url(name) + REPLICATION, "tarn", "")) {
            readAndAcknowledge(start(replication, created), 2, unrelated);
            assertState("55000", () -> start(replication, created));
            // A subscriber acknowledges changes that it ignores, so only its own start positions bind it.
            readAndAcknowledge(start(replication, first, 4), 1, second);
            start(replication, first, 4).close();
            readAndAcknowledge(start(replication, second, 4), 0, second);
            assertState("55000", () -> start(replication, first, 4));
            assertStream("B; I t N(3,); C", "INSERT INTO t VALUES (3)");
            assertState("55000", () -> start(replication, second, 4));
        }
    }

    @Test
    void acceptsSubscriberThatHasLostUnacknowledgedPosition() throws SQLException {
        publish("FOR TABLE t");
        run("INSERT INTO t VALUES (1)");
        long flushed = position();
        run("INSERT INTO t VALUES (2)");
        try (Connection replication =
                DriverManager.getConnection(InProcessSocketFactory.url(name) + REPLICATION, "tarn", "")) {
            readAndAcknowledge(start(replication, position(), 4), 0, flushed);
            assertEquals("I t N(2,)", readChange(start(replication, flushed, 4)));
        }
    }

    private long position() throws SQLException {
        return LogSequenceNumber.valueOf(run("SELECT pg_current_wal_lsn()")).asLong();
    }

    private void readAndAcknowledge(PGReplicationStream stream, int transactions, long position) throws SQLException {
        for (int i = 0; i < transactions; i++) {
            readChange(stream);
        }
        stream.setFlushedLSN(LogSequenceNumber.valueOf(position));
        stream.forceUpdateStatus();
        stream.close();
    }

    private static PGReplicationStream start(Connection replication, long position) throws SQLException {
        return start(replication, position, 1);
    }

    private static PGReplicationStream start(Connection replication, long position, int protocol) throws SQLException {
        return replication
                .unwrap(PGConnection.class)
                .getReplicationAPI()
                .replicationStream()
                .logical()
                .withSlotName("s")
                .withStartPosition(LogSequenceNumber.valueOf(position))
                .withSlotOption("proto_version", protocol)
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
