package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.Sweep;

/** Tests queries that exhaust the heap of a separate JVM while another connection commits. */
class SmallHeapTest {
    @Test
    @Tag("slow")
    void outOfMemoryInReaderLeavesDatabaseUsable(@TempDir Path directory) throws Exception {
        runChild(Child.class, "-XX:-ExitOnOutOfMemoryError", directory);
    }

    private static void runChild(Class<?> program, String option, Path directory) throws Exception {
        Process process = ChildJvm.of(
                        "-Xmx64m",
                        option,
                        "-Dtarn.test.extended=" + ExternalPrograms.ENABLED,
                        program.getName(),
                        "jdbc:tarn:" + directory.resolve("db") + ";sync=off")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        boolean ended = process.waitFor(1, TimeUnit.MINUTES);
        assertEquals("done", ended ? output.strip() : "not ended: " + output);
    }

    @Test
    @Tag("slow")
    void largeRowsAndSavepointsNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(LargeRows.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    @Test
    @Tag("slow")
    void openCursorsNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(OpenCursors.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that keeps opening cursors on wide rows, even after it has reached the limit. */
    static final class OpenCursors {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0]);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE t AS SELECT repeat(md5(i::text), 120) v FROM generate_series(1, 99) i");
                statement.execute("BEGIN");
                for (int i = 0; i < 50; i++) { // An exhausted cursor holds no rows.
                    statement.execute("DECLARE done" + i + " CURSOR FOR TABLE t; MOVE ALL done" + i);
                }
                int opened = 0;
                for (int i = 0; i < 1000; i++) {
                    try {
                        statement.execute("DECLARE c" + i + " NO SCROLL CURSOR FOR SELECT v || 1, v || 2 FROM t");
                        statement.execute("FETCH c" + i);
                        opened++;
                    } catch (SQLException e) {
                        assertEquals("54000", e.getSQLState());
                    }
                }
                statement.execute("FETCH c0");
                System.out.println(opened >= 10 ? "done" : opened + " cursors");
            }
        }
    }

    /** A program whose single rows and savepoints need more memory than its heap has. */
    static final class LargeRows {
        private static final String VALUE = "greatest(" + "repeat(v, 1900000), ".repeat(40) + "'')";
        private static final String CONSTANT = VALUE.replace("v,", "'x',");

        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0]);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE t (v text, b bytea); INSERT INTO t VALUES ('x')");
                assertFails("53200", () -> statement.execute("UPDATE t SET v = v RETURNING " + VALUE));
                assertFails("53200", () -> statement.execute("INSERT INTO t VALUES (" + CONSTANT + ")"));
                assertFails("53200", () -> statement.execute("SELECT 1 LIMIT length(" + CONSTANT + ")"));
                assertFails("54000", () -> statement.execute("CREATE INDEX ON t (length(" + VALUE + "))"));
                connection.setAutoCommit(false);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t (b) VALUES (?)");
                insert.setBytes(1, new byte[9_000_000]);
                assertFails("54000", insert::execute);
                insert.setBytes(1, new byte[100_000]);
                assertFails("54000", () -> {
                    for (int i = 0; i < 1000; i++) {
                        connection.setSavepoint();
                        insert.execute();
                    }
                });
                connection.commit();
            }
            System.out.println("done");
        }

        private static void assertFails(String state, Executable action) {
            SQLException e = assertThrows(SQLException.class, action);
            assertEquals(state, e.getSQLState(), e::toString);
        }
    }

    @Test
    @Tag("slow")
    void memoryTablesNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(MemoryTables.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that inserts into an in-memory database until a commit fails. */
    static final class MemoryTables {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
                run(connection, "CREATE TABLE t (id serial PRIMARY KEY, v text); CREATE INDEX ON t (left(v, 30))");
                String insert = "INSERT INTO t (v) SELECT rpad(i::text, 500) FROM generate_series(1, 500) i";
                long[] rows = {0};
                assertState("53200", () -> {
                    for (int i = 0; i < 1000; i++) {
                        run(connection, insert);
                        rows[0] += 500;
                    }
                });
                assertTrue(rows[0] > 50_000, "the rows should fill at least half of the heap");
                assertEquals(List.of(rows[0]), column(connection, "SELECT count(*) FROM t"));
                run(connection, "UPDATE t SET v = v WHERE id = 1");
                run(connection, "DELETE FROM t WHERE id <= 2000");
                run(connection, insert);
            }
            System.out.println("done");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {CrashAfterIndexBuilds.class, CrashDuringBackfill.class})
    @Tag("slow")
    void recoveryFitsIntoSameHeap(Class<?> crash, @TempDir Path directory) throws Exception {
        runChild(crash, "-XX:+ExitOnOutOfMemoryError", directory);
        runChild(Reopen.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    private static Connection withMemoryTable(String url, int thousands) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        run(connection, "CREATE TABLE m (id serial PRIMARY KEY, v text) WITH (engine = 'memory')");
        for (int i = 0; i < thousands; i++) {
            run(connection, "INSERT INTO m (v) SELECT rpad(i::text, 640) FROM generate_series(1, 1000) i");
        }
        return connection;
    }

    private static void crash() {
        System.out.println("done");
        Runtime.getRuntime().halt(0);
    }

    /** A program whose memory table makes it dump its new indexes without a checkpoint. */
    static final class CrashAfterIndexBuilds {
        public static void main(String[] args) throws Exception {
            Connection connection = withMemoryTable(args[0], 20);
            run(connection, "CREATE TABLE t AS SELECT repeat(md5(i::text), 4) v FROM generate_series(1, 3000) i");
            run(connection, "CHECKPOINT");
            for (int i = 0; i < 130; i++) {
                run(connection, "CREATE INDEX ON t ((v || " + i + "))");
            }
            crash();
        }
    }

    /** A program whose checkpoint contains a shadow table, which shares most of its rows with a memory table. */
    static final class CrashDuringBackfill {
        private static final Logger MIGRATIONS = Logger.getLogger("org.tarndb.migration");

        public static void main(String[] args) throws Exception {
            MIGRATIONS.setLevel(Level.OFF); // The query blocks writers, which is logged.
            Connection migration = withMemoryTable(args[0], 44);
            run(migration, "SET online_dml = on; SET online_ddl = prefer");
            migration.setAutoCommit(false);
            run(migration, "ALTER TABLE m ADD c int; UPDATE m SET c = 1 WHERE id % 12 = 0");
            column(migration, "SELECT count(c) FROM m");
            run(DriverManager.getConnection(args[0]), "CHECKPOINT");
            crash();
        }
    }

    static final class Reopen {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0])) {
                assertEquals(List.of(true), column(connection, "SELECT count(*) = max(id) FROM m"));
            }
            System.out.println("done");
        }
    }

    @Test
    @Tag("slow")
    void cachedPlansNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(CachedPlans.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program whose connections each compile more routines than the shared plan cache holds. */
    static final class CachedPlans {
        public static void main(String[] args) throws Exception {
            List<Connection> pool = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                pool.add(DriverManager.getConnection(args[0]));
            }
            Sql.run(pool.get(0), "CREATE TABLE t (id int PRIMARY KEY, v int)");
            for (int f = 0; f < 60; f++) {
                StringBuilder body = new StringBuilder();
                for (int i = 20 * f; i < 20 * f + 20; i++) {
                    body.append("UPDATE t SET v = v + 1 WHERE id = x + ")
                            .append(i)
                            .append(';');
                }
                Sql.run(pool.get(0), "CREATE PROCEDURE p" + f + "(x int) LANGUAGE plpgsql AS 'BEGIN " + body + " END'");
            }
            for (Connection connection : pool) {
                for (int f = 0; f < 60; f++) {
                    Sql.run(connection, "CALL p" + f + "(1)");
                }
            }
            for (Connection connection : pool) {
                connection.close();
            }
            System.out.println("done");
        }
    }

    @Test
    @Tag("slow")
    void backfillsOfFewLargeRowsNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(LargeBackfills.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that migrates a few hundred rows whose large values exceed its heap. */
    static final class LargeBackfills {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0]);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE t (id int PRIMARY KEY, v text)");
                for (int i = 0; i < 500; i++) {
                    statement.execute("INSERT INTO t VALUES (" + i + ", repeat('x', 150000))");
                }
                statement.execute("SET online_dml = on; SET online_ddl = require");
                statement.execute("BEGIN; ALTER TABLE t ADD a int; UPDATE t SET a = 1; CREATE INDEX ON t (a); COMMIT");
                statement.execute("BEGIN; ALTER TABLE t ADD b int; UPDATE t SET v = v || 'y'; COMMIT");
                assertEquals(List.of(500L), column(connection, "SELECT sum(a) FROM t WHERE length(v) = 150001"));
            }
            System.out.println("done");
        }
    }

    @Test
    @Tag("slow")
    void largeDocumentsNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(LargeDocuments.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that searches texts with a million tokens. */
    static final class LargeDocuments {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0])) {
                String repeated = "repeat('x y ', 500000)";
                assertEquals(List.of(2), column(connection, "SELECT length(to_tsvector(" + repeated + "))"));
                for (String value : List.of(
                        "to_tsvector(string_agg(i::text, ' ')) FROM generate_series(1, 200000) i",
                        "plainto_tsquery(" + repeated + ")",
                        "ts_headline(" + repeated + ", to_tsquery('x & y'))")) {
                    assertState("54000", () -> column(connection, "SELECT " + value));
                }
                assertState("54001", () -> column(connection, "SELECT phraseto_tsquery(" + repeated + ")"));
                assertState("54001", () -> column(connection, "SELECT repeat('!(', 500000)::tsquery"));
            }
            System.out.println("done");
        }
    }

    @Test
    @Tag("slow")
    void largeQueriesNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(LargeQueries.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }
    /** A program that runs queries much larger than its heap, all at once. */
    static final class LargeQueries {
        private static final String ROWS = "(SELECT i, i || repeat('x', 4000) s FROM generate_series(1, 10000) i)";
        private static final List<String> SPILLING = List.of(
                "SELECT * FROM % a ORDER BY -i",
                "SELECT DISTINCT s FROM % a",
                "SELECT a.s, b.s FROM % a JOIN % b USING (i)",
                "SELECT lag(s) OVER () FROM % a",
                "SELECT string_agg(s, '') FROM % a GROUP BY i",
                "SELECT i FROM % a WHERE repeat(s, CASE WHEN i < 500 THEN 100 ELSE 1 END) <> ''");
        private static final List<String> TOO_LARGE = List.of(
                "repeat('x', 1000000000)",
                "lpad('x', 60000000)",
                "replace(s, 'x', s)",
                "string_agg(s, '')",
                "array_agg(s)",
                "to_json(repeat(chr(1), 1500000))",
                "array_fill(s, ARRAY[100])::char(1000000)[]",
                "('{' || repeat('1,', 900000) || '1}')::text[]",
                "json_agg(s)",
                "ARRAY(SELECT generate_series(1, 100000000))",
                "array_fill(i, ARRAY[50000000])",
                "string_to_array(repeat(s, 400), NULL)",
                "('[' || repeat('1,', 900000) || '1]')::jsonb");

        private LargeQueries() {}

        public static void main(String[] arguments) throws Exception {
            try (Connection connection = DriverManager.getConnection(arguments[0])) {
                List<FutureTask<Integer>> counts = Sweep.sample(SPILLING, 3).stream()
                        .map(sql -> new FutureTask<>(() -> count(arguments[0], sql)))
                        .toList();
                counts.forEach(task -> new Thread(task).start());
                for (FutureTask<Integer> count : counts) {
                    assertEquals(10000, count.get());
                }
                for (String value : Sweep.sample(TOO_LARGE, 3)) {
                    assertEquals(
                            "54000",
                            assertThrows(
                                            SQLException.class,
                                            () -> column(connection, "SELECT " + value + " FROM " + ROWS + " a"))
                                    .getSQLState(),
                            value);
                }
            }
            System.out.println("done");
        }

        private static int count(String url, String sql) throws SQLException {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement =
                            connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
                    ResultSet rows = statement.executeQuery(sql.replace("%", ROWS))) {
                rows.last();
                return rows.getRow();
            }
        }
    }

    /** The program that runs with a small heap. Prints "done" on success. */
    static final class Child {
        private static final int ROUNDS = 3;

        private Child() {}

        public static void main(String[] arguments) throws Exception {
            AtomicLong committed = new AtomicLong();
            boolean[] stop = {false};
            try (Connection reader = DriverManager.getConnection(arguments[0])) {
                run(reader, "CREATE TABLE t (id BIGINT PRIMARY KEY, v VARCHAR)");
                run(reader, "CREATE INDEX by_v ON t (v)");
                Thread writer = new Thread(() -> write(arguments[0], committed, stop));
                writer.start();
                for (int i = 0; i < ROUNDS; i++) {
                    exhaustHeap(reader, i);
                }
                synchronized (stop) {
                    stop[0] = true;
                }
                writer.join();
                verify(reader, committed.get());
            }
            try (Connection reopened = DriverManager.getConnection(arguments[0])) {
                verify(reopened, committed.get());
            }
            System.out.println("done");
        }

        /** Inserts rows until stopped. Each insert must either commit or fail cleanly with out-of-memory. */
        private static void write(String url, AtomicLong committed, boolean[] stop) {
            try (Connection connection = DriverManager.getConnection(url);
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
                for (long id = 1; ; id++) {
                    synchronized (stop) {
                        if (stop[0]) {
                            return;
                        }
                    }
                    insert.setLong(1, id);
                    insert.setString(2, "row " + id);
                    try {
                        insert.executeUpdate();
                        committed.incrementAndGet();
                    } catch (SQLException e) {
                        requireOutOfMemory(e);
                    }
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        /** Fills the heap by retaining every row, which the memory pool cannot prevent. */
        private static void exhaustHeap(Connection connection, int round) throws SQLException {
            connection.setAutoCommit(round % 2 == 0);
            List<Object> retained = new ArrayList<>();
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(
                            "WITH RECURSIVE r(n) AS (VALUES (1) UNION ALL SELECT n + 1 FROM r WHERE n < 100)"
                                    + " SELECT REPEAT('x', 1000000 + n) FROM r")) {
                while (rows.next()) {
                    retained.add(rows.getString(1));
                }
                throw new IllegalStateException("expected out-of-memory but read " + retained.size() + " rows");
            } catch (SQLException e) {
                retained.clear();
                requireOutOfMemory(e);
            } finally {
                connection.setAutoCommit(true);
            }
        }

        private static void requireOutOfMemory(SQLException e) {
            if (!"53200".equals(e.getSQLState())) {
                throw new IllegalStateException(e);
            }
        }

        private static void verify(Connection connection, long committed) throws SQLException {
            List<?> status = column(connection, "CHECK TABLE t");
            Object rows = column(connection, "SELECT count(*) FROM t").get(0);
            run(connection, "CREATE TABLE later (id INT)");
            run(connection, "DROP TABLE later");
            if (!status.equals(List.of("OK", "OK")) || !rows.equals(committed) || committed == 0) {
                throw new IllegalStateException(status + ", " + committed + " committed, " + rows + " found");
            }
        }
    }

    @Test
    @Tag("slow")
    void bulkStatementsAndTheirRecoveryNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(BulkStatements.class, "-XX:+ExitOnOutOfMemoryError", directory);
        runChild(BulkRecovery.class, "-XX:+ExitOnOutOfMemoryError", directory);
        try (Stream<Path> segments = Files.list(directory.resolve("db/journal"))) {
            assertTrue(segments.allMatch(segment -> segment.toFile().length() < 1024), "the large record is deleted");
        }
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory.resolve("db"))) {
            assertEquals(1, connection.createStatement().executeUpdate("INSERT INTO c VALUES (-1)"));
        }
    }

    /** A program that changes tables larger than its heap, and halts immediately after its last commit. */
    static final class BulkStatements {
        static final int ROWS = 60_000;

        public static void main(String[] args) throws Exception {
            Path directory = Path.of(args[0].substring("jdbc:tarn:".length(), args[0].indexOf(';')));
            Path file = directory.resolveSibling("rows");
            Statement statement = DriverManager.getConnection(args[0] + ";allowed_locations=" + file.getParent())
                    .createStatement();
            for (String sql : List.of(
                    "CREATE TABLE p AS SELECT i id, rpad(i::text, 1200) s FROM generate_series(1, " + ROWS + ") i",
                    "ALTER TABLE p ADD PRIMARY KEY (id)",
                    "CREATE TABLE c (id int UNIQUE REFERENCES p ON DELETE CASCADE, s text)",
                    "COPY p TO '" + file + "'",
                    "COPY c FROM '" + file + "'",
                    "BEGIN",
                    "DELETE FROM p",
                    "ROLLBACK",
                    "BEGIN",
                    "TRUNCATE c",
                    "UPDATE p SET id = -id",
                    "COMMIT")) {
                statement.execute(sql);
            }
            System.out.println("done");
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    @Tag("slow")
    void bulkStatementsAreArchivedAndRestoredToAnyCommit(@TempDir Path directory) throws Exception {
        runChild(BulkArchive.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that changes a table as large as its heap, with triggers, savepoints and a job, and restores it. */
    static final class BulkArchive {
        private static final String TOTALS =
                "SELECT count(*) || ' ' || sum(n) || ' ' || (SELECT count(*) FROM log) FROM t";

        public static void main(String[] args) throws Exception {
            Path root = Path.of(args[0].substring("jdbc:tarn:".length(), args[0].indexOf(';')))
                    .getParent();
            String backups = "'" + root.resolve("backups") + "'";
            try (Connection connection = DriverManager.getConnection(args[0] + ";allowed_locations=" + root)) {
                run(connection, """
                    CREATE TABLE p (id int PRIMARY KEY);
                    CREATE TABLE t (id int PRIMARY KEY REFERENCES p DEFERRABLE INITIALLY DEFERRED, n int, s text);
                    CREATE TABLE log (id int);
                    CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql
                        AS 'BEGIN INSERT INTO log VALUES (OLD.id); RETURN NULL; END';
                    CREATE TRIGGER log AFTER DELETE ON t FOR EACH ROW EXECUTE FUNCTION log()""");
                run(connection, "SET DATABASE archive " + backups);
                column(connection, "BACKUP TO " + backups);
                connection.setAutoCommit(false);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, 1, rpad('x', 2000))");
                for (int id = 1; id <= 30_000; id++) {
                    insert.setInt(1, id);
                    insert.addBatch();
                }
                insert.executeBatch();
                run(connection, "INSERT INTO p SELECT id FROM t");
                connection.setAutoCommit(true);
                Object loadedCsn = column(connection, "SELECT confirmed_csn FROM information_schema.tarn_database")
                        .get(0);

                connection.createStatement().execute("ALTER TABLE t ALTER n TYPE numeric ONLINE NOWAIT");
                run(connection, """
                    BEGIN;
                    SAVEPOINT s; UPDATE t SET n = 100; ROLLBACK TO s;
                    UPDATE t SET n = n + 1;
                    DELETE FROM t WHERE id % 3 = 0;
                    COMMIT""");
                run(connection, "CREATE TABLE last ()");
                while (column(
                                connection,
                                "SELECT 1 FROM information_schema.tarn_database WHERE archived_csn = confirmed_csn")
                        .isEmpty()) {
                    Thread.sleep(20);
                }
                column(
                        connection,
                        "RESTORE FROM " + backups + " TO '" + root.resolve("loaded") + "' WITH (csn = " + loadedCsn
                                + ")");
                column(connection, "RESTORE FROM " + backups + " TO '" + root.resolve("latest") + "'");
            }
            assertRestored(root.resolve("loaded"), "30000 30000 0");
            assertRestored(root.resolve("latest"), "20000 40000 10000");
            System.out.println("done");
        }

        private static void assertRestored(Path directory, String totals) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory)) {
                assertEquals(List.of(totals), column(connection, TOTALS));
                assertEquals(Set.of("OK"), Set.copyOf(column(connection, "CHECK TABLE t")));
            }
        }
    }

    @Test
    @Tag("slow")
    void largeValuesAndTheirRecoveryNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(LargeValues.class, "-XX:+ExitOnOutOfMemoryError", directory);
        runChild(LargeValues.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program that uses large values of twice its heap size. A second run recovers and changes them. */
    static final class LargeValues {
        public static void main(String[] args) throws Exception {
            Connection connection = DriverManager.getConnection(args[0]);
            Statement statement = connection.createStatement();
            boolean exists =
                    connection.getMetaData().getTables(null, null, "t", null).next();
            for (String sql : exists
                    ? List.of(
                            "CREATE INDEX ON t (length(body))",
                            "ALTER TABLE t ADD PRIMARY KEY (id)",
                            "UPDATE t SET id = -id WHERE id % 2 = 0",
                            "CHECK TABLE t")
                    : List.of(
                            "CREATE TABLE t (id int, n int, body text)",
                            "INSERT INTO t SELECT i, 0, repeat(md5(i::text), 31250) FROM generate_series(1, 130) i",
                            "UPDATE t SET n = n + 1")) {
                statement.execute(sql);
            }
            long characters = 0;
            for (ResultSet rows = statement.executeQuery("SELECT body FROM t WHERE n = 1"); rows.next(); ) {
                characters += rows.getString(1).length();
            }
            assertEquals(130_000_000, characters);
            System.out.println("done");
            Runtime.getRuntime().halt(0);
        }
    }

    /** A program that checks the result of {@link BulkStatements}. */
    static final class BulkRecovery {
        public static void main(String[] args) throws Exception {
            try (Connection connection = DriverManager.getConnection(args[0]);
                    ResultSet rows = connection
                            .createStatement()
                            .executeQuery("SELECT count(*), (SELECT count(*) FROM c) FROM p WHERE id = -s::int")) {
                rows.next();
                assertEquals(BulkStatements.ROWS, rows.getInt(1));
                assertEquals(0, rows.getInt(2));
                connection.createStatement().execute("CHECKPOINT");
            }
            System.out.println("done");
        }
    }

    @Test
    @Tag("slow")
    void manyDatabasesNeverExhaustHeap(@TempDir Path directory) throws Exception {
        runChild(ManyDatabases.class, "-XX:+ExitOnOutOfMemoryError", directory);
    }

    /** A program whose databases each keep a sorted result open that fits the default memory limit. */
    static final class ManyDatabases {
        public static void main(String[] args) throws Exception {
            List<ResultSet> results = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                ResultSet rows = DriverManager.getConnection("jdbc:tarn:mem:" + i)
                        .createStatement()
                        .executeQuery("SELECT i, rpad(i::text, 200) FROM generate_series(1, 12000) i ORDER BY -i, 2");
                assertTrue(rows.next());
                results.add(rows);
            }
            Connection other = DriverManager.getConnection("jdbc:tarn:mem:");
            String sort = "EXPLAIN ANALYZE SELECT i FROM generate_series(1, 100000) i ORDER BY -i";
            assertFalse(column(other, sort).toString().contains("spilled=0 KB"));
            for (int i = 0; i < 10; i++) {
                run(DriverManager.getConnection("jdbc:tarn:mem:" + i), "SHUTDOWN");
            }
            assertTrue(column(other, sort).toString().contains("spilled=0 KB"));
            for (ResultSet rows : results.subList(10, results.size())) {
                for (int i = 12000; i > 0; i--) {
                    assertEquals(i, rows.getInt(1));
                    assertEquals(i > 1, rows.next());
                }
            }
            System.out.println("done");
        }
    }
}
