package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.replication.TestCluster.assertFails;

import com.zaxxer.hikari.HikariDataSource;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.txn.cluster.ClusterOptions;

/** Tests real Ratis servers through JDBC. Elections take seconds, so each test covers several steps. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class ClusterTest {
    private static final String PATIENT = ";limbo_timeout=60s";

    private static final String ELECTION_TIMEOUT = "4s";
    private static final int ATTEMPTS = 3;

    private Path directory;
    private TestCluster cluster;

    /** The tests address the leader by name. If a stall of the machine deposes it, they start over on new nodes. */
    @RegisterExtension
    final TestExecutionExceptionHandler repeatAfterUnplannedElection = (context, first) -> {
        Throwable failure = first;
        for (int attempt = 1; attempt < ATTEMPTS && cluster.hasLostLeader(); attempt++) {
            cluster.close();
            directory = Files.createTempDirectory(directory, "attempt");
            cluster = new TestCluster(directory, ELECTION_TIMEOUT);
            try {
                context.getRequiredTestMethod().invoke(this);
                return;
            } catch (InvocationTargetException e) {
                e.getCause().addSuppressed(failure);
                failure = e.getCause();
            }
        }
        throw failure;
    };

    ClusterTest(@TempDir Path directory) {
        this.directory = directory;
        this.cluster = new TestCluster(directory, ELECTION_TIMEOUT);
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private static String once(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return TestCluster.run(connection, sql);
        }
    }

    private void awaitBuildOnAllNodes(String observer, String condition) throws Exception {
        cluster.await(() -> cluster.run(
                        observer,
                        "SELECT node FROM information_schema.tarn_job_nodes WHERE " + condition + " ORDER BY node")
                .equals("a,b,c"));
    }

    private void assertRejected(String name, String properties, String message) {
        assertFails("08001", message, () -> once(cluster.url(name) + properties, "SELECT 1"));
    }

    /** Each node has its own key. The founder's data key reaches the others with their first copy. */
    @Test
    @Tag("slow")
    void encryptsLogAndSharesRepository() throws Exception {
        Path backups = directory.resolve("backups");
        String common = PATIENT + ";allowed_locations=" + directory + ";encryption_key=";
        for (String node : List.of("a", "b", "c")) {
            cluster.start(node, "abc", common + node.repeat(64));
        }
        cluster.write("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, v text)");
        cluster.write("INSERT INTO t VALUES (1, 'top secret') ON CONFLICT DO NOTHING");
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("top secret", node, "SELECT v FROM t");
            cluster.run(node, "BACKUP TO '" + backups + "'");
        }
        String check = "CHECK BACKUPS FROM '" + backups + "'";
        assertEquals("OK,OK,OK", cluster.run("c", check));
        assertTrue(cluster.run("b", check).contains("a node with another key"), "a restore needs the key of c");

        String follower = cluster.followers().get(0);
        cluster.stop(follower);
        cluster.write("INSERT INTO t VALUES (2, 'top secret') ON CONFLICT DO NOTHING");
        assertFails("28000", "missing encryption key", () -> cluster.start(follower, "abc", PATIENT));
        cluster.start(follower, "abc", common + follower.repeat(64));
        cluster.assertReads("1,2", follower, "SELECT id FROM t ORDER BY id");
        cluster.close();
        try (Stream<Path> paths = Files.walk(directory)) {
            List<Path> files = paths.filter(Files::isRegularFile).toList();
            assertTrue(files.stream().anyMatch(file -> file.toString().contains("log_")));
            for (Path file : files) {
                assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("top secret"), file::toString);
            }
        }
    }

    @Test
    void rejectsFounderWithOtherDatabases() throws Exception {
        once(cluster.url("a"), "CREATE DATABASE shop");
        assertFails("0A000", "shop", () -> cluster.start("a", "a", ""));
        once(cluster.url("a"), "DROP DATABASE shop");
        cluster.startAll("a", "");
    }

    @Test
    @Tag("slow")
    void replicatesDomainArrayIndexAndReadOnlyReindex() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, """
                CREATE DOMAIN tenth AS numeric(3, 1) CHECK (VALUE > 0);
                CREATE TABLE t (id int, a tenth[]); INSERT INTO t VALUES (1, '{1}'), (2, '{2}');
                CREATE TEMPORARY TABLE scratch (id int)""");
        cluster.run(leader, "CREATE UNIQUE INDEX i ON t (id) WHERE a <> '{1.04}'::tenth[] ONLINE");
        cluster.run(leader, "ALTER DOMAIN tenth RENAME TO renamed");
        cluster.run(leader, "BEGIN READ ONLY; REINDEX TABLE t; INSERT INTO scratch SELECT id FROM t; COMMIT");
        assertEquals("2", cluster.run(leader, "SELECT count(*) FROM scratch"));
        cluster.run(follower, "BEGIN READ ONLY");
        assertFails("25006", cluster.address(leader), () -> cluster.run(follower, "REINDEX TABLE t"));
        cluster.run(follower, "ROLLBACK");

        cluster.stop(leader);
        cluster.write("INSERT INTO t VALUES (1, '{1}'), (2, '{3}') ON CONFLICT DO NOTHING");
        cluster.start(leader, "abc", PATIENT);
        cluster.assertReads("1,1,2", leader, "SELECT id FROM t ORDER BY id");
    }

    @Test
    @Tag("slow")
    void keepsLargeObjectsAcrossFailover() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String follower = cluster.followers().get(0);
        for (String write : List.of("SELECT lo_creat(-1)", "SELECT lo_from_bytea(7, 'x')")) {
            assertFails("25006", "", () -> cluster.run(follower, write));
        }
        String oid = cluster.run(leader, "SELECT lo_from_bytea(0, repeat('a', 5000)::bytea)");
        String read = "SELECT encode(loread(lo_open(" + oid + ", 262144), 9000), 'escape')";
        cluster.assertReads("a".repeat(5000), follower, read);
        assertFails("25006", "", () -> cluster.run(follower, "SELECT lo_put(" + oid + ", 0, 'x')"));

        cluster.stop(leader);
        cluster.write("SELECT lo_put(" + oid + ", 4999, 'bc')");
        cluster.write("SELECT lo_from_bytea(0, 'second') WHERE (SELECT count(*) FROM pg_largeobject_metadata) = 1");
        cluster.start(leader, "abc", PATIENT);
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads(
                    "a".repeat(4999) + "bc,second",
                    node,
                    "SELECT encode(lo_get(oid), 'escape') FROM pg_largeobject_metadata ORDER BY oid");
        }
    }

    @Test
    @Tag("slow")
    void keepsArrayTypeNamesAndDefinitionsAcrossFailover() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
                CREATE DOMAIN d AS int; CREATE TABLE _t (n int); CREATE TABLE t (id int, a d[]);
                INSERT INTO t VALUES (1, '{0,0}'); ALTER DOMAIN d ADD CHECK (VALUE > 0) NOT VALID;
                CREATE VIEW v AS SELECT max(id) FROM t FULL JOIN t u USING (id)""");
        cluster.run(leader, "DROP TABLE _t");
        cluster.run(leader, "CHECKPOINT");

        cluster.stop(leader);
        cluster.write("UPDATE t SET a[1] = 5");
        cluster.start(leader, "abc", PATIENT);
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("{5,0}", node, "SELECT a::text FROM t");
            cluster.assertReads("_t_1", node, "SELECT typname FROM pg_type WHERE oid = 't[]'::regtype");
            cluster.assertReads(
                    "1", node, "SELECT max FROM v WHERE pg_get_viewdef('v') LIKE '%max(COALESCE(t.id, u.id))%'");
        }
    }

    @Test
    @Tag("slow")
    void partitionedJobStartsAgainOnNewLeader() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
                CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY RANGE (id);
                CREATE TABLE a PARTITION OF t FOR VALUES FROM (0) TO (1000); CREATE TABLE b PARTITION OF t DEFAULT;
                INSERT INTO t SELECT id, id FROM generate_series(1, 2000) id""");
        cluster.run(
                leader, "ALTER TABLE t ALTER v TYPE text USING 'v' || v ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        cluster.run(leader, "UPDATE t SET id = 3000, v = 3000 WHERE id = 1");
        awaitBuildOnAllNodes(leader, "name = 't'");

        cluster.stop(leader);
        String next = cluster.leader();
        try {
            cluster.run(next, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
        } catch (SQLException e) {
            throw new AssertionError(cluster.run(next, "SELECT j::text FROM information_schema.tarn_jobs j"), e);
        }
        cluster.run(next, "ALTER JOB t WAIT");
        cluster.start(leader, "abc", PATIENT);
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("1002", node, "SELECT count(*) FROM t WHERE id >= 1000 AND v::text = 'v' || id");
        }
    }

    @Test
    @Tag("slow")
    void followersThrottleAndPauseJobOfPartition() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String restarted = cluster.followers().get(0);
        cluster.run(leader, """
                CREATE TABLE part (id int PRIMARY KEY, v int); CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY RANGE (id);
                ALTER TABLE t ATTACH PARTITION part DEFAULT; INSERT INTO t SELECT id, id FROM generate_series(1, 2000) id""");
        cluster.run(
                leader, "ALTER TABLE t ALTER v TYPE text USING 'v' || v ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        awaitBuildOnAllNodes(leader, "name = 'part' AND rows_done BETWEEN 1 AND 500");
        cluster.run(leader, "ALTER JOB t PAUSE");
        cluster.run(leader, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
        cluster.stop(restarted);
        cluster.run(leader, "UPDATE t SET v = -v WHERE id IN (1, 2000)");
        cluster.start(restarted, "abc", PATIENT);
        awaitBuildOnAllNodes(leader, "name = 'part' AND phase = 'PAUSED' AND rows_done < 500");

        cluster.stop(leader);
        String next = cluster.leader();
        cluster.run(next, "ALTER JOB t RESUME");
        cluster.run(next, "ALTER JOB t WAIT");
        cluster.start(leader, "abc", PATIENT);
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("v-1,v-2000", node, "SELECT v FROM t WHERE v <> 'v' || id ORDER BY id");
        }
    }

    /** The partitions outnumber the threads that a node starts for the jobs that it finds after a restart. */
    @Test
    @Tag("slow")
    void followersEnforcePoliciesCollationsAndExclusionsOfPartitions() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String late = cluster.followers().get(0);
        cluster.run(leader, """
         CREATE EXTENSION btree_gist; CREATE COLLATION ci (provider = icu, locale = 'sv-u-ks-level2', deterministic = false);
         CREATE TABLE t (k int, name text COLLATE ci, r int4range) PARTITION BY LIST (k);
         DO $$BEGIN FOR i IN 1..12 LOOP
             EXECUTE format('CREATE TABLE t%s PARTITION OF t FOR VALUES IN (%s)', i, i); END LOOP; END$$;
         INSERT INTO t VALUES (1, 'Öl', '[1,5)'), (1, 'zon', '[5,9)'), (12, 'äpple', '[1,5)'), (12, 'dold', '[5,9)');
         ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (name <> 'DOLD')""");
        cluster.stop(late);
        cluster.run(leader, "SET online_dml = on; SET online_ddl = require; BEGIN");
        cluster.run(leader, "ALTER TABLE t ADD UNIQUE (k, name), ADD EXCLUDE USING gist (k WITH =, r WITH &&)");
        cluster.start(late, "abc", PATIENT);
        cluster.assertReads("4", late, "SELECT count(*) FROM t");
        cluster.run(leader, "COMMIT");
        for (String node : List.of("a", "b", "c")) {
            cluster.run(node, "SET ROLE pg_read_all_data");
            cluster.assertReads("zon,äpple,Öl", node, "SELECT name FROM t ORDER BY name");
            cluster.run(node, "RESET ROLE");
            cluster.awaitIndexes(node);
        }
        cluster.run(leader, "SELECT tarn_cluster_transfer('" + late + "')");
        cluster.write(
                "INSERT INTO t VALUES (12, 'ÄPPLE', NULL), (1, 'x', '[4,6)'), (1, 'y', '[9,10)') ON CONFLICT DO NOTHING");
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("dold,y,zon,äpple,Öl", node, "SELECT name FROM t ORDER BY name");
        }
    }

    @Test
    void replicatesInsertsThatShareAGenericPlan() throws Exception {
        String leader = cluster.startAll("ab", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, "CREATE TABLE t (id int PRIMARY KEY, v varchar(5))");
        String insert = "INSERT INTO t VALUES (%d, 'v%<d')";
        for (int id = 1; id <= 6; id++) {
            cluster.run(leader, insert.formatted(id));
            cluster.assertReads("v" + id, follower, "SELECT v FROM t WHERE id = " + id);
            String rejected = insert.formatted(id + 10);
            assertFails("25006", "follower", () -> cluster.run(follower, rejected));
        }
        cluster.assertReads("1,2,3,4,5,6", follower, "SELECT id FROM t ORDER BY id");
    }

    @Test
    @Tag("slow")
    void newLeaderHasHistoryAndRestorePoints() throws Exception {
        String history = " FROM information_schema.tarn_migrations";
        String first = "SELECT (ended, csn_before, statements)" + history + " WHERE id = 1";
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, "CREATE TABLE t AS SELECT i AS id, i AS v FROM generate_series(1, 100) i");
        cluster.run(leader, "UPDATE t SET v = 0 ONLINE");
        cluster.runInSecondSession(leader, "SET online_ddl = prefer; BEGIN; ALTER TABLE t DROP v");
        String entry = cluster.run(leader, first);
        cluster.run(
                leader, "SELECT tarn_cluster_transfer('" + cluster.followers().get(0) + "')");
        String successor = cluster.write("DELETE FROM t"); // This commit follows the record of the failure.

        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads(entry, node, first);
            cluster.assertReads(
                    "failed 57P01", node, "SELECT outcome || ' ' || error_code" + history + " WHERE id = 2");
            cluster.assertReads("5050", node, "SELECT sum(v) FROM t AS OF CSN (SELECT min(csn_before)" + history + ")");
        }

        cluster.closeSecondConnection(leader); // Its transaction would keep the old files.
        cluster.run(
                successor, "CREATE TABLE u AS SELECT i AS id, 'Purged!'::text AS s FROM generate_series(1, 1000) i");
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("1000", node, "SELECT count(*) FROM u");
            cluster.replica(node).checkpoint();
            assertTrue(hasRunWith("Purged!", directory.resolve(node)));
        }
        cluster.run(successor, "ALTER TABLE u DROP s ONLINE");
        cluster.run(successor, "SELECT tarn_purge_restore_points()");
        cluster.await(() -> !hasRunWith("Purged!", directory));
    }

    @Test
    @Tag("slow")
    void newLeaderKnowsReusedKeys() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, "CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (7, 1)");
        cluster.run(leader, "UPDATE t SET v = 0 ONLINE");
        cluster.run(leader, "DELETE FROM t; INSERT INTO t VALUES (7, 0)");
        cluster.run(
                leader, "SELECT tarn_cluster_transfer('" + cluster.followers().get(0) + "')");
        String successor = cluster.write("INSERT INTO t VALUES (8, 0)");
        cluster.run(successor, cluster.run(successor, "SELECT tarn_undo()"));
        assertEquals("0", cluster.run(successor, "SELECT v FROM t WHERE id = 7"));
    }

    @Test
    @Tag("slow")
    void newLeaderRejectsAmbiguousUndos() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
                CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE);
                CREATE TABLE c (id int PRIMARY KEY, code int REFERENCES p (code) INITIALLY DEFERRED);
                CREATE TABLE a (id int); CREATE TABLE b (id int); CREATE VIEW v AS TABLE a;
                INSERT INTO p VALUES (1, 1), (2, 2); INSERT INTO c VALUES (7, 1)""");
        cluster.run(leader, "UPDATE p SET code = code - 1 ONLINE");
        cluster.run(leader, "SET online_ddl = prefer");
        cluster.run(leader, "CREATE OR REPLACE VIEW v AS TABLE b");
        cluster.run(leader, "DELETE FROM c; INSERT INTO c VALUES (7, 1); INSERT INTO v VALUES (8)");
        cluster.run(
                leader, "SELECT tarn_cluster_transfer('" + cluster.followers().get(0) + "')");
        String successor = cluster.write("INSERT INTO a VALUES (9)");
        for (int id = 1; id <= 2; id++) {
            String script = cluster.run(successor, "SELECT tarn_undo(" + id + ")");
            String message = String.valueOf(assertThrows(Exception.class, () -> cluster.run(successor, script))
                    .getMessage());
            assertTrue(message.contains("The rows include (" + (6 + id) + ")"), message);
            cluster.run(successor, "ROLLBACK");
        }
    }

    private static boolean hasRunWith(String text, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".run")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException | UncheckedIOException e) {
            return hasRunWith(text, directory); // A node has deleted a file meanwhile.
        }
    }

    @Test
    @Tag("slow")
    void replicatesMigrationThatUpdatesSomePartitions() throws Exception {
        String leader = cluster.startAll("ab", PATIENT);
        cluster.run(leader, """
                CREATE TABLE t (k int, n int) PARTITION BY LIST (k);
                CREATE TABLE t0 PARTITION OF t FOR VALUES IN (0);
                CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1);
                CREATE TABLE t2 PARTITION OF t FOR VALUES IN (2);
                INSERT INTO t SELECT i % 3, 0 FROM generate_series(1, 3300) i""");
        cluster.run(leader, "SET online_dml = on; SET online_ddl = require");
        cluster.run(leader, "BEGIN");
        for (int i = 1; i <= 5; i++) {
            cluster.run(leader, "UPDATE t SET n = n + %d WHERE k = %d".formatted(i, i % 2));
        }
        once(cluster.url(leader), "INSERT INTO t VALUES (0, 0), (1, 0), (2, 0)");
        cluster.run(leader, "COMMIT");
        for (String node : List.of("a", "b")) {
            cluster.assertReads(
                    "0 6 1101,1 9 1101,2 0 1101",
                    node,
                    "SELECT concat_ws(' ', k, n, count(*)) FROM t GROUP BY k, n ORDER BY k");
        }
    }

    @ParameterizedTest
    @CsvSource({"pg_advisory_xact_lock", "pg_advisory_lock"})
    @Tag("slow")
    void nextHolderOfAdvisoryLockWaitsForCommitWithUnknownOutcome(String lock) throws Exception {
        String leader = cluster.startAll("ab", ";limbo_timeout=2s");
        String follower = cluster.followers().get(0);
        cluster.await(() -> cluster.tryRun(leader, "CREATE TABLE IF NOT EXISTS t (i int)") != null);
        cluster.run(leader, "BEGIN; SELECT " + lock + "(1); INSERT INTO t VALUES (1)");
        try (TestDisk.Hang hang = TestDisk.hang(directory.resolve(follower));
                Connection next = DriverManager.getConnection(cluster.url(leader))) {
            assertFails("08007", "limbo_timeout", () -> cluster.run(leader, "COMMIT"));
            cluster.run(leader, "SELECT pg_advisory_unlock_all()");
            TestCluster.run(next, "SET lock_timeout = 100; SELECT " + lock + "(2)");
            assertEquals("0", TestCluster.run(next, "SELECT pg_try_advisory_lock(1)::int"));
            assertFails("55P03", "prepared transaction", () -> TestCluster.run(next, "SELECT " + lock + "(1)"));
        }
        cluster.run(leader, "SELECT " + lock + "(1)");
        assertEquals("1", cluster.run(leader, "TABLE t"));
    }

    /** A former leader remembers such IDs, and would drop the table that has one, as for ON COMMIT DROP. */
    @Test
    @Tag("slow")
    void newLeaderDoesNotReuseIdOfUncommittedObject() throws Exception {
        String first = cluster.startAll("ab", PATIENT);
        String second = cluster.followers().get(0);
        cluster.run(first, "CREATE TABLE t (i int)");
        cluster.run(first, "BEGIN; CREATE TABLE lost (i int)");
        String oid = cluster.run(first, "SELECT 'lost'::regclass::oid");
        cluster.run(first, "ROLLBACK");
        cluster.run(first, "SELECT tarn_cluster_transfer('" + second + "')");
        assertEquals(second, cluster.leader());
        cluster.run(second, "CREATE TABLE kept (i int)");
        assertNotEquals(oid, cluster.run(second, "SELECT 'kept'::regclass::oid"));
        // A follower cannot reserve IDs.
        assertTrue(cluster.run(first, "EXPLAIN ALTER TABLE t ADD UNIQUE (i), ADD n serial")
                .contains("Writers"));
    }

    @Test
    @Tag("slow")
    void sessionDoesNotOutliveItsTemporaryTables() throws Exception {
        String first = cluster.startAll("ab", PATIENT);
        String second = cluster.followers().get(0);
        cluster.run(first, "CREATE TABLE t AS SELECT 1");
        try (Connection embedded = DriverManager.getConnection(cluster.url(first))) {
            TestCluster.run(embedded, "CREATE TEMP TABLE t AS SELECT 2");
            cluster.run(first, "SELECT tarn_cluster_transfer('" + second + "')");
            assertEquals(second, cluster.leader());
            cluster.run(second, "SELECT tarn_cluster_transfer('" + first + "')");
            assertEquals(first, cluster.leader());
            assertFails("57P01", "no longer the leader", () -> TestCluster.run(embedded, "DELETE FROM t"));
        }
        assertEquals("1", cluster.run(first, "TABLE t"));
    }

    @Test
    @Tag("slow")
    void dataMigrationsSurviveHandover() throws Exception {
        interruptDataMigrations((leader, followers, disks) -> {
            disks.forEach(TestDisk.Hang::close);
            cluster.run(leader, "SELECT tarn_cluster_transfer('" + followers.get(0) + "')");
        });
    }

    @Test
    @Tag("slow")
    void dataMigrationsSurviveStoppedLeader() throws Exception {
        interruptDataMigrations(
                (leader, followers, disks) -> cluster.replica(leader).fail(new IOException("injected failure")));
    }

    @Test
    @Tag("slow")
    void dataMigrationsSurviveLostQuorum() throws Exception {
        interruptDataMigrations((leader, followers, disks) -> disks.forEach(TestDisk.Hang::failWrites));
    }

    @Test
    @Tag("slow")
    void onlineUpdateTakesEffectOnceAcrossLeaderChanges() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String second = cluster.followers().get(0);
        cluster.run(leader, "CREATE TABLE t AS SELECT id, 0 AS n FROM generate_series(1, 5000) id");
        cluster.run(leader, "UPDATE t SET n = n + 1 ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        awaitBuildOnAllNodes(second, "name = 't'");
        assertFails("25006", "follower", () -> cluster.run(second, "DELETE FROM t ONLINE"));
        cluster.run(leader, "SELECT tarn_cluster_transfer('" + second + "')");
        assertEquals(second, cluster.leader());
        cluster.run(second, "INSERT INTO t VALUES (0, 0)");
        cluster.run(second, "ALTER JOB t PAUSE");
        cluster.run(second, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
        cluster.stop(second);
        String third = cluster.leader();
        assertEquals("0", cluster.run(third, "SELECT sum(n) FROM t"));
        cluster.run(third, "ALTER JOB t RESUME");
        cluster.run(third, "ALTER JOB t WAIT");
        cluster.start(second, "abc", PATIENT);
        cluster.assertReads("5001", second, "SELECT sum(n) FROM t"); // A transfer fails until the node has rejoined.
        cluster.run(third, "SELECT tarn_cluster_transfer('" + second + "')");
        assertEquals(second, cluster.leader());
        for (String node : List.of("a", "b", "c")) {
            cluster.await(
                    () -> cluster.run(node, "SELECT count(*) FROM information_schema.tarn_jobs WHERE phase <> 'DONE'")
                            .equals("0"));
            cluster.assertReads("1 5001", node, "SELECT n || ' ' || count(*) FROM t GROUP BY n");
        }
    }

    @Test
    @Tag("slow")
    void onlineUpdateKeepsProgressAcrossLeaderChange() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String second = cluster.followers().get(0);
        String rowsDone = "SELECT max(rows_done) FROM information_schema.tarn_jobs WHERE kind = 'UPDATE'";
        cluster.run(leader, "CREATE SEQUENCE calls");
        cluster.run(leader, "CREATE TABLE t AS SELECT id, 0 AS n, 0::bigint AS call FROM generate_series(1, 5000) id");
        cluster.run(
                leader, "UPDATE t SET n = n + 1, call = nextval('calls') ONLINE NOWAIT WITH (max_rows_per_second = 5)");
        awaitBuildOnAllNodes(second, "name = 't'");
        cluster.await(() -> Long.parseLong(cluster.run(leader, rowsDone)) > 2);
        cluster.run(leader, "ALTER JOB t PAUSE");
        cluster.await(() -> cluster.run(leader, "SELECT wait_reason FROM information_schema.tarn_jobs")
                .equals("RESUME"));
        long done = Long.parseLong(cluster.run(leader, rowsDone));
        cluster.await(() -> cluster.run(second, rowsDone).equals(Long.toString(done)));

        cluster.stop(leader);
        String next = cluster.leader();
        cluster.run(next, "UPDATE t SET n = 10 WHERE id = 1");
        cluster.run(next, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
        String before = cluster.run(next, "SELECT nextval('calls')");
        cluster.run(next, "ALTER JOB t RESUME");
        cluster.run(next, "ALTER JOB t WAIT");
        assertEquals(Long.toString(done - 1), cluster.run(next, "SELECT count(*) FROM t WHERE call < " + before));
        cluster.start(leader, "abc", PATIENT);
        cluster.assertReads("5010", leader, "SELECT sum(n) FROM t");
    }

    /** A fault that ends a leadership while the followers' disks hang. */
    private interface Fault {
        void inject(String leader, List<String> followers, List<TestDisk.Hang> disks) throws SQLException;
    }

    private void interruptDataMigrations(Fault fault) throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        List<String> followers = cluster.followers();
        try (DataMigrations migrations = new DataMigrations(cluster)) {
            migrations.pauseAfterEachStatement();
            try (TestDisk.Hang first = TestDisk.hang(directory.resolve(followers.get(0)));
                    TestDisk.Hang second = TestDisk.hang(directory.resolve(followers.get(1)))) {
                migrations.startCommits();
                fault.inject(leader, followers, List.of(first, second));
                cluster.await(cluster::hasLostLeader);
            }
            cluster.leader(); // From here on, only another election repeats the test.
            migrations.endInterrupted();
            if (cluster.replica(leader).failure() != null) {
                cluster.stop(leader);
                cluster.start(leader, "abc", PATIENT);
            }
            migrations.verify();
            migrations.runToEnd();
            migrations.verify();
        }
    }

    @Test
    @Tag("slow")
    void convertedDatabaseSurvivesRollingRestart() throws Exception {
        once(
                cluster.url("a"),
                "CREATE TABLE t (id serial, txn text DEFAULT ''); INSERT INTO t (txn) VALUES (tarn_transaction_id())");
        String leader = cluster.startAll("abc", PATIENT + ";allowed_locations=*");
        String follower = cluster.followers().get(0);
        cluster.runInSecondSession(leader, "CREATE TEMPORARY TABLE scratch AS SELECT 1 AS x");
        cluster.run(leader, "CREATE USER ann; CREATE TABLE m (x int) WITH (engine = memory); INSERT INTO m VALUES (0)");
        for (int i = 1; i <= 20; i++) {
            cluster.run(leader, "UPDATE m SET x = x + 1");
            assertEquals("" + i, cluster.run(follower, "SELECT x FROM m"));
        }
        for (String sql : List.of(
                "DELETE FROM t",
                "SELECT nextval('t_id_seq')",
                "CREATE TEMPORARY TABLE u (x int)",
                "CREATE INDEX i ON t (id) ONLINE",
                "SELECT tarn_cluster_remove('a')")) {
            assertFails("25006", cluster.address(leader), () -> cluster.run(follower, sql));
        }
        assertFails("42P01", "scratch", () -> cluster.run(follower, "TABLE scratch"));
        cluster.run(leader, """
                CREATE TABLE k (id int PRIMARY KEY INITIALLY DEFERRED, n int); INSERT INTO k VALUES (1, 0), (2, 0);
                CREATE FUNCTION bump() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.n := new.n + old.id; RETURN new; END';
                CREATE TRIGGER bump BEFORE UPDATE ON k FOR EACH ROW EXECUTE FUNCTION bump()""");
        cluster.run(leader, "UPDATE k SET id = 2 WHERE id = 1; UPDATE k SET id = 1 WHERE n = 0");
        assertEquals("2 1", cluster.run(follower, "SELECT string_agg(n::text, ' ' ORDER BY id) FROM k"));
        cluster.run(leader, """
                CREATE TYPE pair AS (n int);
                CREATE TABLE pairs AS SELECT ROW(id)::pair AS p FROM k;
                ALTER TYPE pair ADD ATTRIBUTE s text;
                CREATE FUNCTION labeled() RETURNS SETOF pair LANGUAGE plpgsql AS $$ DECLARE v pair; BEGIN
                    FOR v IN SELECT (p).* FROM pairs ORDER BY 1 LOOP
                        BEGIN v.s := 1 / (v.n - 1); EXCEPTION WHEN division_by_zero THEN v.s := 'none'; END;
                        RETURN NEXT v;
                    END LOOP;
                END $$""");
        assertEquals("(1,none) (2,1)", cluster.run(follower, "SELECT string_agg(v::text, ' ') FROM labeled() v"));
        assertFails("25006", cluster.address(leader), () -> cluster.run(follower, "DO 'BEGIN DELETE FROM pairs; END'"));
        cluster.run(leader, """
                CREATE FUNCTION lies(n int) RETURNS float8 IMMUTABLE RETURN n + random();
                CREATE FUNCTION twice(n int) RETURNS int IMMUTABLE RETURN 2 * n;
                CREATE TABLE g (n int, drawn float8 GENERATED ALWAYS AS (lies(n)) STORED UNIQUE CHECK (lies(n) > 0));
                INSERT INTO g VALUES (1)""");
        cluster.run(leader, "CREATE INDEX ON g (twice(n)) ONLINE");
        cluster.run(leader, """
                CREATE TABLE shift AS SELECT 0 AS amount;
                CREATE FUNCTION shifted(n int) RETURNS int IMMUTABLE RETURN n + (SELECT amount FROM shift)""");
        cluster.run(leader, "CREATE UNIQUE INDEX ON g (shifted(n)) ONLINE");
        cluster.run(leader, "CREATE INDEX ON g (lies(n))");
        cluster.run(leader, "CREATE OR REPLACE FUNCTION twice(n int) RETURNS int IMMUTABLE RETURN -2 * n");
        assertFails("0A000", "supports only the database", () -> cluster.run(leader, "CREATE DATABASE other"));
        cluster.run(leader, "INSERT INTO g VALUES (2)");
        String drawn = "SELECT sum(drawn) FROM g WHERE twice(n) IN (-2, -4)";
        assertEquals(cluster.run(leader, "SELECT sum(drawn) FROM g"), cluster.run(follower, drawn));
        cluster.run(leader, "INSERT INTO g SELECT generate_series(3, 200); UPDATE shift SET amount = 1000");
        cluster.run(leader, "UPDATE g SET n = 500 WHERE n = 2");
        // A table scan would call the function again, and return 500.
        String shifted = "SELECT sum(n) FROM g WHERE shifted(n) IN (1, 2, 1500)";
        for (String node : List.of("a", "b", "c")) {
            cluster.awaitIndexes(node);
            assertEquals("501", cluster.run(node, shifted), cluster.run(node, "EXPLAIN " + shifted));
        }
        assertEquals(cluster.run(leader, "CHECK TABLE g"), cluster.run(follower, "CHECK TABLE g"));
        cluster.run(leader, """
                CREATE EXTENSION citext; CREATE EXTENSION hstore; CREATE EXTENSION pg_trgm;
                CREATE TABLE doc (name citext PRIMARY KEY, h hstore, body text);
                CREATE INDEX pairs_idx ON doc USING gin (h);
                INSERT INTO doc SELECT 'N' || i, hstore('k', i::text), md5(i::text) FROM generate_series(1, 500) i""");
        cluster.run(leader, "CREATE INDEX CONCURRENTLY ON doc USING gin (body gin_trgm_ops)");
        cluster.run(
                leader, "ALTER INDEX pairs_idx SET (fastupdate = off); UPDATE doc SET h = 'k=>x' WHERE name = 'n7'");
        String search = "SELECT name FROM doc WHERE h @> 'k=>x' AND body LIKE '%ceea167%'";
        cluster.awaitIndexes(follower);
        assertTrue(cluster.run(follower, "EXPLAIN " + search).contains("InvertedScan"));
        assertEquals("N7", cluster.run(follower, search));
        assertFails("25006", cluster.address(leader), () -> cluster.run(follower, "CREATE EXTENSION unaccent"));
        assertFails("25006", "follower", () -> cluster.run(follower, "LISTEN c"));
        assertFails("25006", cluster.address(leader), () -> cluster.run(follower, "SELECT pg_current_xact_id()"));
        assertFails("55000", "leader", () -> cluster.run(follower, "SELECT pg_current_snapshot()"));
        cluster.run(leader, "CREATE MATERIALIZED VIEW drawn AS SELECT random() WITH NO DATA; NOTIFY c");
        cluster.run(leader, "REFRESH MATERIALIZED VIEW drawn");
        assertEquals(cluster.run(leader, "TABLE drawn"), cluster.run(follower, "TABLE drawn"));
        cluster.run(leader, "CREATE DOMAIN d AS int; CREATE VIEW zero AS SELECT 0::d; ALTER TABLE m ALTER x TYPE d");
        cluster.run(leader, "ALTER DOMAIN d ADD CONSTRAINT positive CHECK (VALUE > 0); ALTER DOMAIN d RENAME TO e");
        assertEquals("e", cluster.run(follower, "SELECT pg_typeof(x) FROM m"));
        assertFails("23514", "positive", () -> cluster.run(follower, "TABLE zero"));
        assertFails(
                "42501", "cluster", () -> once(cluster.url(leader), "SET ROLE ann; SELECT tarn_cluster_transfer('a')"));
        cluster.run(leader, "BEGIN");
        String unchanged = cluster.run(leader, "SELECT tarn_transaction_id()");
        cluster.run(leader, "COMMIT");
        cluster.run(leader, "CREATE TABLE big AS SELECT n FROM generate_series(1, 5000) n");
        cluster.run(leader, "CREATE UNIQUE INDEX slow ON big (n) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        awaitBuildOnAllNodes(follower, "name = 'slow' AND rows_done < rows_total AND is_built = 'NO'");
        cluster.run(
                leader,
                "CREATE MATERIALIZED VIEW mv AS SELECT random() AS r, n FROM big; CREATE UNIQUE INDEX ON mv (n)");
        cluster.run(leader, "REFRESH MATERIALIZED VIEW mv ONLINE");
        String sum = "SELECT sum(r::numeric) FROM mv";
        String refreshed = cluster.run(leader, sum);
        assertFails("25006", "follower", () -> cluster.run(follower, "REFRESH MATERIALIZED VIEW mv ONLINE NOWAIT"));
        cluster.run(leader, "REFRESH MATERIALIZED VIEW mv ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        cluster.run(leader, "ALTER JOB mv PAUSE");
        cluster.run(leader, "SELECT tarn_cluster_transfer('" + follower + "')");
        assertEquals(follower, cluster.leader());
        cluster.await(() -> cluster.run(leader, "SELECT phase FROM information_schema.tarn_jobs WHERE name = 'mv'")
                .equals("DONE,CANCELED"));
        assertEquals(refreshed, cluster.run(follower, sum));
        cluster.run(follower, "REFRESH MATERIALIZED VIEW CONCURRENTLY mv");
        assertEquals(cluster.run(follower, sum), cluster.run(leader, sum));
        assertEquals("committed", cluster.run(follower, "SELECT tarn_transaction_status('" + unchanged + "')"));
        cluster.run(follower, "ALTER JOB slow SET (max_rows_per_second = DEFAULT)");
        awaitBuildOnAllNodes(follower, "name = 'slow' AND is_built = 'YES'");
        assertFails("42710", "ann", () -> cluster.run(follower, "CREATE USER ann"));
        Path backups = directory.resolve("backups");
        cluster.run(follower, "SET DATABASE archive '" + backups + "'");
        cluster.run(leader, "BACKUP TO '" + backups + "'");
        for (String node : List.of("a", "b", "c")) {
            cluster.stop(node);
            assertRejected(node, "", "member of cluster");
            cluster.run(cluster.leader(), "INSERT INTO t (txn) VALUES (tarn_transaction_id())");
            cluster.start(node, "abc", PATIENT + ";allowed_locations=*");
            cluster.run(node, "TABLE t");
        }
        for (String node : List.of("a", "b", "c")) {
            assertEquals(
                    "4 4",
                    cluster.run(
                            node,
                            "SELECT count(DISTINCT id) || ' ' || count(DISTINCT txn) FROM t WHERE tarn_transaction_status(txn) = 'committed'"));
        }
        cluster.stop("a"); // Uploads the remaining records.
        cluster.run("b", "RESTORE FROM '" + backups + "' TO '" + directory.resolve("copy") + "'");
        assertEquals("4", once(cluster.url("copy"), "SELECT count(DISTINCT id) FROM t"));
        assertEquals("N7", once(cluster.url("copy"), search));
        once(cluster.url("copy"), "DELETE FROM t");
    }

    /** Repeats a write and a checkpoint until a stopped node can catch up only by a state transfer. */
    private void discardLog(String leader, String write) throws Exception {
        String id = cluster.local(leader, "cluster_id");
        File segments =
                directory.resolve(Path.of(leader, "raft", id, id, "current")).toFile();
        cluster.await(() -> {
            cluster.run(leader, write);
            cluster.run(leader, "CHECKPOINT");
            return Stream.of(segments.list())
                            .filter(name -> name.startsWith("log_"))
                            .count()
                    == 1;
        });
    }

    @Test
    @Tag("slow")
    void shadowTableSurvivesStateTransferButNotItsLeader() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, """
                CREATE TABLE t (id int PRIMARY KEY, n int UNIQUE, body text);
                INSERT INTO t SELECT i, i, repeat('x', CASE i % 500 WHEN 0 THEN 9000 ELSE 1 END)
                    FROM generate_series(1, 3000) i""");
        // The query causes the cut-over, so that the shadow table exists while the migration is idle.
        String migration = "BEGIN; UPDATE t SET n = -n, body = body || 'y'; SELECT count(*) FROM t";
        try (Connection migrator = DriverManager.getConnection(cluster.url(leader))) {
            cluster.stop(follower);
            TestCluster.run(migrator, "SET online_dml = on; SET online_ddl = prefer");
            TestCluster.run(migrator, migration);
            cluster.run(leader, "CREATE TABLE filler (v text)");
            for (int i = 0; i < 2; i++) {
                cluster.run(leader, "INSERT INTO filler SELECT repeat('x', 10000) FROM generate_series(1, 300)");
                cluster.run(leader, "CHECKPOINT");
            }
            discardLog(leader, "TRUNCATE filler");
            cluster.start(follower, "abc", PATIENT);
            cluster.assertReads("1", follower, "SELECT n FROM t WHERE id = 1");
            TestCluster.run(migrator, "DELETE FROM t WHERE id = 2; COMMIT");

            TestCluster.run(migrator, migration);
            cluster.run(leader, "SELECT tarn_cluster_transfer('" + follower + "')");
            assertThrows(SQLException.class, () -> TestCluster.run(migrator, "COMMIT"));
        }
        cluster.write("INSERT INTO t VALUES (0, -1, '') ON CONFLICT (n) DO NOTHING");
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("2999", node, "SELECT count(*) FROM t WHERE n = -id AND body ~ '^x+y$'");
            cluster.assertReads("2999", node, "SELECT count(*) FROM t WHERE n < 0");
            cluster.await(() -> cluster.run(node, "SELECT 1 FROM information_schema.tarn_jobs WHERE ended IS NULL")
                    .isEmpty());
            cluster.awaitIndexes(node);
            cluster.assertReads("OK,OK", node, "CHECK TABLE t");
        }
    }

    /** The updates find their rows through the new index, and a writer changes each row afterwards. */
    @Test
    @Tag("slow")
    void longMigrationWithOwnIndexReachesFollowers() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
                CREATE TABLE t (id int PRIMARY KEY, k int, n int);
                INSERT INTO t SELECT i, i, 0 FROM generate_series(1, 3000) i""");
        try (Connection migrator = DriverManager.getConnection(cluster.url(leader))) {
            TestCluster.run(migrator, "SET online_dml = on; SET online_ddl = require; BEGIN; CREATE INDEX ON t (k)");
            for (int i = 1; i <= 20; i++) {
                TestCluster.run(migrator, "UPDATE t SET k = -n WHERE k = " + i);
                cluster.run(leader, "UPDATE t SET n = id WHERE id = " + i);
            }
            TestCluster.run(migrator, "COMMIT");
        }
        for (String node : List.of("a", "b", "c")) {
            cluster.assertReads("-210", node, "SELECT sum(k) FROM t WHERE k <= 20");
            cluster.awaitIndexes(node);
            cluster.assertReads("OK,OK", node, "CHECK TABLE t");
        }
    }

    /** Of each pair of results, one goes through the write set and one through a shadow table. */
    @Test
    @Tag("slow")
    void stagedTruncateAndMaterializedViewsReachFollowers() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
        CREATE TABLE t AS SELECT id FROM generate_series(1, 3000) id;
        CREATE TABLE few (id int UNIQUE); CREATE TABLE many (id int UNIQUE)""");
        try (Connection migrator =
                DriverManager.getConnection(cluster.url(leader) + ";online_ddl=require;online_dml=on")) {
            TestCluster.run(migrator, """
        BEGIN; TRUNCATE few, many;
        INSERT INTO few SELECT id FROM t WHERE id < 5; INSERT INTO many SELECT id FROM t;
        CREATE MATERIALIZED VIEW few_view AS TABLE few; CREATE MATERIALIZED VIEW many_view AS TABLE t;
        CREATE UNIQUE INDEX ON many_view (id)""");
            cluster.run(
                    leader,
                    "INSERT INTO few VALUES (-1); INSERT INTO many VALUES (-1); UPDATE t SET id = 0 WHERE id = 4");
            TestCluster.run(migrator, "COMMIT");
        }
        for (String node : List.of("a", "b", "c")) {
            for (String table : List.of("few", "few_view", "many", "many_view")) {
                cluster.assertReads(
                        table.startsWith("few") ? "4 6" : "3000 4501496",
                        node,
                        "SELECT count(*) || ' ' || sum(id) FROM " + table);
            }
            cluster.awaitIndexes(node);
            cluster.assertReads("OK,OK", node, "CHECK TABLE many_view");
        }
    }

    @Test
    @Tag("slow")
    void laggingWipedAndNewNodesCatchUp() throws Exception {
        String options = PATIENT + ";memtable_size=1MB";
        String leader = cluster.startAll("abc", options);
        String follower = cluster.followers().get(0);
        cluster.run(leader, "CREATE TABLE t (id serial PRIMARY KEY, u serial UNIQUE, v text) WITH (engine = lsm)");
        cluster.run(
                leader,
                "CREATE TABLE large AS SELECT string_agg(md5(n::text), '') v FROM generate_series(1, "
                        + PeerService.PIECE_BYTES / 12 + ") n"); // The value is sent in three pieces.
        cluster.stop(follower);
        for (int i = 0; i < 2; i++) {
            cluster.run(leader, "INSERT INTO t (v) SELECT repeat('x', 10000) FROM generate_series(1, 300)");
            cluster.run(leader, "CHECKPOINT");
        }
        discardLog(leader, "UPDATE t SET v = '' WHERE id = 1");
        cluster.start(follower, "abc", options);
        assertEquals("600", cluster.run(follower, "SELECT count(v) FROM t WHERE u > 0"));

        // RATIS-2523: the cluster is idle, so only heartbeats reach the empty node.
        cluster.stop(follower);
        Files.move(directory.resolve(follower), directory.resolve("wiped"));
        cluster.start(follower, "abc", options);
        assertEquals("600", cluster.run(follower, "SELECT count(v) FROM t"));
        String digest = "SELECT md5(v) FROM large";
        assertEquals(cluster.run(leader, digest), cluster.run(follower, digest));

        assertRejected(
                "twin",
                ";node=" + follower + ";peers=" + follower + "=" + cluster.address("twin") + "," + leader + "="
                        + cluster.address(leader),
                "duplicate node name");
        assertFails("42710", "duplicate", () -> cluster.run(leader, "SELECT tarn_cluster_add('b', '127.0.0.1:1')"));
        assertFails("55000", "leader", () -> cluster.run(leader, "SELECT tarn_cluster_remove('" + leader + "')"));
        String other = cluster.followers().get(1);
        cluster.start("d", follower + "d", options);
        cluster.run(leader, "SELECT tarn_cluster_add('d', '" + cluster.address("d") + "')");
        cluster.run(leader, "SELECT tarn_cluster_remove('" + other + "')");
        cluster.awaitLocal(other, "role = 'JOINING'");
        cluster.stop(other);
        cluster.stop(leader);
        cluster.run(cluster.leader(), "DELETE FROM t WHERE id > 7");
        assertEquals("7", cluster.run("d", "SELECT count(v) FROM t"));

        // Two of three members run, so an election among four would depend on the new node.
        String last = cluster.leader();
        cluster.start("e", last + "e", options);
        assertFails(
                "55000",
                "too few members",
                () -> cluster.run(last, "SELECT tarn_cluster_add('e', '" + cluster.address("e") + "')"));
    }

    @Test
    @Tag("slow")
    void poolAndPublicationFollowTheLeader() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        for (String node : List.of("a", "b")) {
            cluster.start(
                    node,
                    "ab",
                    PATIENT + ";allowed_locations=*;password_file=" + password + ";listen="
                            + cluster.address("sql " + node));
        }
        String follower = cluster.followers().get(0);
        String lake = "'" + directory.resolve("lake") + "'";
        String url = "jdbc:postgresql://" + cluster.address("sql a") + "," + cluster.address("sql b")
                + "/tarn?user=tarn&password=secret&targetServerType=primary&hostRecheckSeconds=0";
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            pool.setInitializationFailTimeout(-1);
            cluster.await(() -> tryRun(
                    pool,
                    "CREATE TABLE t AS SELECT 1 AS x; CREATE PUBLICATION p FOR TABLE t TO " + lake
                            + " EVERY INTERVAL '1' SECOND"));
            awaitPublished();
            cluster.await(() -> tryRun(pool, "PUBLISH TABLE t TO " + lake + " WITH (takeover = true)"));
            assertEquals("", cluster.run(follower, "TABLE information_schema.tarn_publications"));
            assertFails(
                    "25006", cluster.address("sql " + cluster.leader()), () -> cluster.run(follower, "DELETE FROM t"));

            assertEquals("t", once(url, "SELECT tarn_cluster_transfer('" + follower + "')"));
            cluster.await(() -> tryRun(pool, "INSERT INTO t VALUES (2)"));
            cluster.await(() -> cluster.run(follower, "SELECT sum(x) FROM snapshot(" + lake + ")")
                    .equals("3"));
        }
    }

    @Test
    @Tag("slow")
    void restartedNodeRejectsRevokedPassword() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "old");
        String leader = cluster.startAll("abc", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, "ALTER USER tarn PASSWORD 'old'");
        cluster.run(follower, "TABLE pg_roles");
        cluster.stop(follower);
        for (int i = 0; i < 20; i++) {
            cluster.write("CREATE TABLE IF NOT EXISTS t" + i + " AS SELECT generate_series(1, 10000)");
        }
        cluster.write("ALTER USER tarn PASSWORD 'new'");
        String address = cluster.address("sql");
        cluster.start(follower, "abc", PATIENT + ";password_file=" + password + ";listen=" + address);
        String url = "jdbc:postgresql://" + address + "/tarn?user=tarn&password=";
        assertFails("28P01", "password", () -> once(url + "old", "SELECT 1"));
        assertEquals("1", once(url + "new", "SELECT 1"));
    }

    @Test
    @Tag("slow")
    void newCounterDoesNotInheritPositionOfRolledBackSequence() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, "CREATE SEQUENCE s; CREATE SEQUENCE other");
        cluster.run(leader, "BEGIN; CREATE SEQUENCE scratch; SELECT nextval('scratch'); ROLLBACK");
        lead(follower);
        lead(leader);
        cluster.run(leader, "SELECT nextval('other')"); // A new leader discards stale positions.
        cluster.stop(leader);
        cluster.start(leader, "abc", PATIENT);
        cluster.awaitLocal(leader, "role IN ('LEADER', 'FOLLOWER')");
        lead(leader);
        cluster.run(leader, "ALTER SEQUENCE s RESTART WITH 1001");
        lead(follower);
        assertEquals("1001", cluster.run(follower, "SELECT nextval('s')"));
    }

    private void lead(String node) throws Exception {
        cluster.await(() -> {
            cluster.tryRun(cluster.leader(), "SELECT tarn_cluster_transfer('" + node + "')");
            return cluster.leader().equals(node);
        });
    }

    private void awaitPublished() throws Exception {
        cluster.await(
                () -> cluster.run(cluster.leader(), "SELECT count(last_csn) FROM information_schema.tarn_publications")
                        .equals("1"));
    }

    /** Returns false if the connection turns out to be closed. */
    private static boolean tryRun(HikariDataSource pool, String sql) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            TestCluster.run(connection, sql);
            return true;
        } catch (SQLException e) {
            if (!Set.of("57P01", "08006").contains(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }

    @Test
    @Tag("slow")
    void emptyNodeDistrustsInitialStateWhileAPeerIsUnreachable() throws Exception {
        try (RaftServer b = startEmptyPeer("b");
                RaftServer c = startEmptyPeer("c")) {
            cluster.start("a", "abc", "");
            cluster.awaitLocal("a", "role IN ('FOLLOWER', 'CANDIDATE')");
        }
        // Node b may have committed together with c and then lost its disk. Electing a would lose those commits.
        cluster.start("b", "abc", ";limbo_timeout=100ms;allowed_locations=*");
        cluster.awaitLocal("b", "cluster_id IS NOT NULL OR coalesce(error, '') LIKE 'could not reach node \"c\"%'");
        assertEquals("0", cluster.local("b", "count(cluster_id)"));
        assertFails("57P03", "quorum", () -> cluster.run("b", "BACKUP TO '" + directory.resolve("copy") + "'"));
    }

    @Test
    @Tag("slow")
    void incompatiblePeerBlocksJoiningButNotRestarting() throws Exception {
        cluster.run(cluster.startAll("a", PATIENT), "CREATE TABLE t AS SELECT 1");
        cluster.stop("a");
        BaseStateMachine newerRelease = new BaseStateMachine() {
            @Override
            public CompletableFuture<Message> query(Message request) {
                return CompletableFuture.completedFuture(Message.valueOf(Character.toString(PeerService.VERSION + 1)));
            }
        };
        RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), new Member("b", cluster.address("b")).toPeer());
        try (RaftServer b = startPeer("b", group, newerRelease)) {
            cluster.start("c", "cb", "");
            cluster.awaitLocal("c", "cluster_id IS NULL AND error LIKE '%incompatible Tarn release%'");
            cluster.start("a", "ab", PATIENT);
            assertEquals("1", cluster.run("a", "TABLE t"));
        }
    }

    @Test
    void closingEndsTheNodesThreads() throws Exception {
        cluster.startAll("z", PATIENT);
        cluster.run("z", "CREATE TABLE t AS SELECT 1");
        Callable<Long> threads = () -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("tarn-replication-z|z[@-].*"))
                .count();
        assertNotEquals(0, threads.call());
        Set<Thread> timers = new HashSet<>();
        for (int i = 0; i < 8; i++) {
            timers.add(nextTimerThread());
        }
        cluster.stop("z");
        cluster.await(() -> threads.call() == 0);
        assertFalse(String.valueOf(Thread.getDefaultUncaughtExceptionHandler()).contains("ratis"));
        assertFalse(timers.contains(nextTimerThread()), "Ratis must forget its timers, so that their threads can end");
    }

    private static Thread nextTimerThread() {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        TimeoutExecutor.getInstance()
                .<RuntimeException>onTimeout(
                        TimeDuration.ZERO,
                        () -> thread.complete(Thread.currentThread()),
                        thread::completeExceptionally);
        return thread.join();
    }

    private RaftServer startEmptyPeer(String name) {
        return startPeer(name, null, new BaseStateMachine());
    }

    private RaftServer startPeer(String name, @Nullable RaftGroup group, BaseStateMachine machine) {
        ClusterOptions options = new ClusterOptions(
                name, name + "=" + cluster.address(name), "", "", Duration.ofSeconds(1), "", "", "", "");
        return new NodeConfig(FileSystem.local(), directory, options)
                .startServer(directory.resolve("peer"), group, machine, null);
    }

    /** Invariant I12: the previous holder of the lock is usually still waiting for its quorum. */
    @Test
    @Tag("slow")
    void rowLockProtectsOtherRows() throws Exception {
        cluster.start("a", "ab", PATIENT);
        cluster.start("b", "ab", PATIENT);
        cluster.write("CREATE TABLE IF NOT EXISTS account AS SELECT 1 AS id");
        cluster.write("CREATE TABLE IF NOT EXISTS invoice (number int)");
        String url = cluster.url(cluster.leader());
        Callable<Void> writer = () -> {
            try (Connection connection = DriverManager.getConnection(url)) {
                connection.setAutoCommit(false);
                for (int i = 0; i < 25; i++) {
                    TestCluster.run(connection, "SELECT id FROM account FOR UPDATE");
                    TestCluster.run(connection, "INSERT INTO invoice SELECT coalesce(max(number), 0) + 1 FROM invoice");
                    connection.commit();
                }
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, writer))) {
                done.get();
            }
        } finally {
            threads.shutdown();
        }
        assertEquals("100", once(url, "SELECT count(DISTINCT number) FROM invoice"));
    }

    @Test
    @Tag("slow")
    void sessionStateAndEnginesAcrossFailover() throws Exception {
        cluster.start("a", "ab", PATIENT + ";default_engine=memory");
        cluster.start("b", "ab", PATIENT + ";default_engine=lsm");
        for (int round = 0; round < 3; round++) {
            String leader = cluster.leader();
            String follower = cluster.followers().get(0);
            cluster.await(() -> "".equals(cluster.tryRun(leader, "SELECT 1 FROM pg_class WHERE relname = 'scratch'")));
            cluster.runInSecondSession(leader, """
                    CREATE TEMPORARY TABLE scratch (id serial PRIMARY KEY, u int UNIQUE);
                    INSERT INTO scratch (u) VALUES (1);
                    CREATE TABLE IF NOT EXISTS on_%s AS TABLE scratch""".formatted(leader));
            cluster.run(leader, "CREATE USER user" + round + "; GRANT SELECT ON on_" + leader + " TO user" + round);
            String update = "UPDATE on_" + leader + " SET u = u WHERE ctid = '"
                    + cluster.run(leader, "SELECT ctid FROM on_" + leader) + "' RETURNING u";
            cluster.run(leader, "SELECT tarn_cluster_transfer('" + follower + "')");
            assertEquals(follower, cluster.leader());
            assertEquals("1", cluster.run(follower, update));
            assertEquals("", cluster.run(follower, update));
            cluster.run(follower, "SET ROLE user" + round);
            assertEquals("1", cluster.run(follower, "TABLE on_" + leader));
            cluster.run(follower, "RESET ROLE; CREATE TABLE round" + round + " (x int)");
        }
        for (String node : List.of("a", "b")) {
            assertEquals(
                    "memory,lsm",
                    cluster.run(
                            node,
                            "SELECT engine FROM information_schema.tarn_storage WHERE table_name LIKE 'on%' ORDER BY table_name"));
        }
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void leaderStepsDownUntilItCanWriteItsLog() throws Exception {
        cluster.startAll("a", PATIENT);
        cluster.run("a", "CREATE TABLE t AS SELECT 'kept' AS v");
        String id = cluster.local("a", "cluster_id");
        // Starting the next segment fails, because the directory has become a file.
        Path storage = directory.resolve(Path.of("a", "raft", id, id));
        Path moved = Files.move(storage, directory.resolve("moved"));
        Files.createFile(storage);
        assertFails(
                "40000",
                "no longer the leader",
                () -> cluster.run("a", "INSERT INTO t SELECT repeat('x', 10000) FROM generate_series(1, 500)"));
        cluster.awaitLocal("a", "role = 'STOPPED'");
        Files.move(Files.createSymbolicLink(directory.resolve("link"), moved), storage, StandardCopyOption.ATOMIC_MOVE);
        cluster.run(cluster.leader(), "INSERT INTO t VALUES ('new')");
        assertEquals("kept,new", cluster.run("a", "SELECT v FROM t ORDER BY v"));
    }

    @Test
    @Tag("slow")
    void survivorReplacesLostCluster() throws Exception {
        String survivor = cluster.startAll("ab", "");
        String lost = cluster.followers().get(0);
        cluster.run(survivor, "CREATE TABLE t AS SELECT 1 AS x");
        String id = cluster.local(survivor, "cluster_id");
        cluster.run(survivor, "BEGIN; INSERT INTO t VALUES (2)");
        String transaction = cluster.run(survivor, "SELECT tarn_transaction_id()");
        // The follower still answers heartbeats, so the leader keeps its role but cannot commit.
        try (TestDisk.Hang hang = TestDisk.hang(directory.resolve(lost))) {
            assertFails("08007", transaction, () -> cluster.run(survivor, "COMMIT"));
            hang.failWrites();
            cluster.stop(lost);
        }
        cluster.awaitLocal(survivor, "role <> 'LEADER'");
        assertFails("57014", "timeout", () -> cluster.run(survivor, "SET LOCAL statement_timeout = 200; TABLE t"));
        cluster.run(survivor, "SET read_consistency = stale");
        assertEquals("1", cluster.run(survivor, "TABLE t"));
        cluster.stop(survivor);

        assertRejected(survivor, cluster.properties(lost, "ab"), "belongs to node");
        assertRejected(survivor, cluster.properties(survivor, "ab") + ";recover_cluster=x", id);
        cluster.start(survivor, "ab", ";recover_cluster=" + id);
        assertEquals("1,2", cluster.run(cluster.leader(), "SELECT x FROM t ORDER BY x"));
        assertEquals("committed", cluster.run(survivor, "SELECT tarn_transaction_status('" + transaction + "')"));
        cluster.run(survivor, "DELETE FROM t");
        assertRejected(lost, cluster.properties(lost, "ab"), "does not belong to cluster");
        once(cluster.url("x"), "CREATE TABLE own AS SELECT 5");
        assertRejected("x", cluster.properties("x", "xab"), "does not belong to cluster");
        assertEquals("5", once(cluster.url("x"), "TABLE own"));
    }

    /** A restarted node has applied only its checkpoint, so only the log shows which survivor has a commit. */
    @Test
    @Tag("slow")
    void lastLogEntryIdentifiesSurvivorWithAllCommits() throws Exception {
        String lost = cluster.startAll("abc", "");
        String behind = cluster.followers().get(0);
        String ahead = cluster.followers().get(1);
        cluster.write("CREATE TABLE t (x int)");
        cluster.assertReads("0", behind, "SELECT count(*) FROM t");
        String id = cluster.local(ahead, "cluster_id");
        cluster.stop(behind);
        cluster.write("INSERT INTO t VALUES (0)");
        // A commit returns just before applied_index advances, so the index is only certain to cover the previous one.
        cluster.write("UPDATE t SET x = 1");
        String applied = cluster.local(cluster.leader(), "applied_index");
        cluster.stop(lost);
        cluster.stop(ahead);

        cluster.start(behind, "abc", "");
        cluster.awaitLocal(behind, "log_index BETWEEN 1 AND " + applied + " - 1");
        cluster.stop(behind);
        cluster.start(ahead, "abc", "");
        cluster.awaitLocal(ahead, "log_term >= 1 AND log_index >= " + applied);
        cluster.stop(ahead);
        cluster.start(ahead, "abc", ";recover_cluster=" + id);
        assertEquals("1", cluster.run(cluster.leader(), "SELECT DISTINCT x FROM t"));
    }

    @Test
    @Tag("slow")
    void followersCallStoredFunctionsAndDeriveTheirIndexes() throws Exception {
        String leader = cluster.startAll("ab", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, """
                CREATE TABLE t (s text);
                CREATE FUNCTION fold(s text) RETURNS text IMMUTABLE RETURN lower(s);
                CREATE FUNCTION found(key text) RETURNS bigint RETURN (SELECT count(*) FROM t WHERE fold(s) = key);
                CREATE FUNCTION total() RETURNS bigint STABLE RETURN (SELECT count(*) FROM t);
                CREATE PROCEDURE add(s text) BEGIN ATOMIC INSERT INTO t VALUES (s); END;
                CREATE UNIQUE INDEX ON t (fold(s));
                CREATE INDEX ON t USING gin ((ARRAY[s, fold(s)]))""");
        for (int i = 1; i <= 20; i++) {
            cluster.run(leader, "CALL add('A" + i + "')");
            assertEquals(Integer.toString(i), cluster.run(follower, "SELECT total()"));
            assertEquals("1", cluster.run(follower, "SELECT found('a" + i + "')"));
        }
        cluster.run(leader, "CREATE INDEX ON t USING gin (to_tsvector('simple', s)) ONLINE");
        cluster.run(leader, "UPDATE t SET s = s || ' x' WHERE s LIKE 'A1_'");
        cluster.awaitIndexes(follower);
        assertEquals("10", cluster.run(follower, "SELECT count(*) FROM t WHERE to_tsvector('simple', s) @@ 'x'"));
        assertEquals("A2", cluster.run(follower, "SELECT s FROM t WHERE ARRAY[s, fold(s)] @> '{a2}'"));
        assertEquals(cluster.run(leader, "CHECK TABLE t"), cluster.run(follower, "CHECK TABLE t"));
        assertFails("25006", "", () -> cluster.run(follower, "CALL add('b')"));
    }

    @Test
    @Tag("slow")
    void newLeaderFinishesVectorIndex() throws Exception {
        String leader = cluster.startAll("abc", PATIENT);
        cluster.run(leader, """
                CREATE EXTENSION vector;
                CREATE TABLE t (id int PRIMARY KEY, v vector(3));
                INSERT INTO t SELECT i, ARRAY[sin(i), cos(3 * i), sin(7 * i)] FROM generate_series(1, 20000) i""");
        // The first index has lists. The second one gets them from the REINDEX.
        String slowly = " ONLINE NOWAIT WITH (max_rows_per_second = 1)";
        finishOnNewLeader("CREATE INDEX i ON t USING ivfflat (v)" + slowly);
        cluster.run(cluster.leader(), """
                BEGIN; DROP INDEX i; ALTER TABLE t RENAME TO old; CREATE TABLE t (LIKE old INCLUDING ALL);
                CREATE INDEX i ON t USING ivfflat (v); INSERT INTO t TABLE old; DROP TABLE old; COMMIT""");
        finishOnNewLeader("REINDEX INDEX i" + slowly);
    }

    private void finishOnNewLeader(String build) throws Exception {
        String leader = cluster.leader();
        cluster.run(leader, build);
        cluster.stop(leader);
        cluster.write("UPDATE t SET v = CASE id WHEN 7 THEN '[2,2,2]' ELSE v * v END WHERE id < 100");
        cluster.write("ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        cluster.start(leader, "abc", PATIENT);
        String search = "SELECT id FROM t ORDER BY v <-> '[2,2,2.1]' LIMIT 1";
        for (String node : List.of("a", "b", "c")) {
            cluster.await(() -> cluster.run(node, "EXPLAIN " + search).contains("by lists"));
            cluster.assertReads("7", node, search);
            cluster.assertReads("OK,OK", node, "CHECK TABLE t");
        }
    }

    @Test
    @Tag("slow")
    void followersPrepareQueriesForAcknowledgedDefinitions() throws Exception {
        String leader = cluster.startAll("ab", PATIENT);
        String follower = cluster.followers().get(0);
        for (int i = 0; i < 10; i++) {
            cluster.run(leader, "CREATE DOMAIN d AS int; CREATE TABLE t AS SELECT 1 AS a");
            assertEquals("1", cluster.run(follower, "SELECT 1::d"));
            cluster.run(leader, "ALTER DOMAIN d ADD CHECK (VALUE > 1)");
            assertFails("23514", "", () -> cluster.run(follower, "SELECT 1::d"));
            cluster.run(leader, "ALTER TABLE t ALTER a TYPE bigint");
            cluster.run(follower, "PREPARE p" + i + " AS SELECT a FROM t WHERE a < $1");
            assertEquals("1", cluster.run(follower, "EXECUTE p" + i + "(5000000000)"));
            cluster.run(leader, "DROP TABLE t; DROP DOMAIN d");
        }
    }

    @Test
    @Tag("slow")
    void peersNeedTrustedCertificate() throws Exception {
        String authority = ";peer_tls_ca=" + directory.resolve("good.crt");
        String leader = cluster.startAll("ab", PATIENT + certificate("good") + authority);
        cluster.run(leader, "CREATE TABLE t AS SELECT 1");
        assertEquals("1", cluster.run(cluster.followers().get(0), "TABLE t"));
        cluster.start("x", "ax", ";limbo_timeout=100ms" + certificate("bad") + authority);
        cluster.start("y", "ay", ";limbo_timeout=100ms");
        for (String node : List.of("x", "y")) {
            cluster.awaitLocal(node, "role = 'JOINING' AND error LIKE 'could not reach%'");
            assertFails("57P03", "quorum", () -> cluster.run(node, "TABLE t"));
            for (String call : List.of("to_regclass('t')", "pg_has_role('tarn', 'usage')", "pg_get_viewdef(1)")) {
                assertFails("57P03", "quorum", () -> cluster.run(node, "SELECT " + call));
            }
            assertEquals("1", cluster.run(node, "SELECT count(concat(now(), pg_is_in_recovery(), current_schema()))"));
            assertFails("57P03", "quorum", () -> cluster.run(node, "DO 'DECLARE r t; BEGIN END'"));
        }
    }

    /** Writes a self-signed certificate and its key, and returns the properties that name them. */
    private String certificate(String name) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        Collections.addAll(
                command,
                ("-genkeypair -keyalg EC -storepass secret -ext san=ip:127.0.0.1 -dname CN=" + name + " -keystore "
                                + name)
                        .split(" ", -1));
        assertEquals(
                0,
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor());
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(directory.resolve(name).toFile(), password);
        return ";peer_tls_certificate="
                + pem(
                        name + ".crt",
                        "CERTIFICATE",
                        store.getCertificate("mykey").getEncoded()) + ";peer_tls_key="
                + pem(
                        name + ".key",
                        "PRIVATE KEY",
                        store.getKey("mykey", password).getEncoded());
    }

    private Path pem(String name, String label, byte[] bytes) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END "
                        + label + "-----\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    node=a                                        | must be set together
    peers=a=localhost:1                           | must be set together
    node=b;peers=a=localhost:1                    | is not among
    node=a;peers=a=localhost                      | invalid node address
    node=a;peers=a=localhost:1,a=localhost:2      | duplicate node
    node=a;peers=a=localhost:1,b=192.0.2.1:1      | mutual TLS
    node=a;peers=a=localhost:1;peer_bind=0.0.0.0:1| mutual TLS
    node=a;peers=a=localhost:1;peer_tls_ca=x      | peer_tls_key
    """)
    void rejectsInvalidProperties(String properties, String message) {
        assertRejected("a", ";" + properties, message);
    }

    @Test
    void reportsPortInUse() throws Exception {
        try (ServerSocket socket = new ServerSocket(0)) {
            assertRejected("a", ";node=a;peers=a=127.0.0.1:" + socket.getLocalPort(), "could not start node");
        }
        assertFails("55000", "not replicated", () -> once(cluster.url("a"), "SELECT tarn_cluster_remove('a')"));
    }

    @Test
    @Tag("slow")
    void replacedClusterCannotWriteToBackupLocation() throws Exception {
        String options = PATIENT + ";allowed_locations=*";
        String location = "'" + directory.resolve("backups") + "'";
        cluster.startAll("abc", options);
        cluster.write("SET DATABASE archive " + location);
        cluster.write("CREATE TABLE t (x int)");
        cluster.write("BACKUP TO " + location);
        cluster.assertReads("0", "c", "SELECT count(*) FROM t");
        String id = cluster.local("c", "cluster_id");
        cluster.stop("c");
        cluster.write("INSERT INTO t VALUES (1)");
        cluster.write("BACKUP TO " + location);
        cluster.stop("a");
        cluster.stop("b");

        cluster.start("c", "abc", options + ";recover_cluster=" + id);
        cluster.write("INSERT INTO t VALUES (2)");
        assertFails("42710", "another copy of this cluster", () -> cluster.write("BACKUP TO " + location));
        Files.move(directory.resolve("backups/nodes"), directory.resolve("deleted"));
        cluster.write("CHECKPOINT");
        cluster.await(() -> cluster.run(
                        "c", "SELECT count(*) FROM information_schema.tarn_database WHERE archived_csn = confirmed_csn")
                .equals("1"));
        // The newest backup has a commit that the survivor never received.
        String report = cluster.run("c", "CHECK BACKUPS FROM " + location);
        assertTrue(report.contains("archive has a gap"), report);
        cluster.write("BACKUP TO " + location);
        assertEquals("OK,OK,OK,OK", cluster.run("c", "CHECK BACKUPS FROM " + location));
        cluster.stop("c");

        cluster.start("a", "abc", options);
        cluster.start("b", "abc", options);
        String backup = "BACKUP TO " + location + " RETAIN 1 VERSIONS";
        assertFails("42710", "another cluster", () -> cluster.write(backup));
    }
}
