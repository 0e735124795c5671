package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.column;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;

/**
 * Replays migrations from the journal. A commit installs the results that its transaction has built, whereas recovery
 * derives them again. Both must equal the result of the blocking form.
 */
class MigrationRecoveryTest {
    private static final String SETUP = """
            CREATE TABLE t (id int, v int, s text);
            INSERT INTO t SELECT i, i % 100, repeat(md5(i::text), CASE WHEN i % 400 = 0 THEN 400 ELSE 1 END)
                FROM generate_series(1, 2300) i;
            CREATE TABLE u AS TABLE t;
            CREATE TEMPORARY TABLE scratch ()""";

    /** The steps of a random migration, in which {@code #} stands for the position. */
    private static final List<String> STEPS = List.of(
            "UPDATE t SET v = v::int + 1",
            "UPDATE t SET s = s || 'x' WHERE id % 50 = 0",
            "DELETE FROM t WHERE id % 2 = 0",
            "DELETE FROM t WHERE v::int = 0; CREATE INDEX ON t ((100 / v::bigint))",
            "INSERT INTO t (id, v, s) SELECT id + #0000, u.v + 1, s FROM u",
            "TRUNCATE t",
            "SELECT count(*) FROM t",
            "SAVEPOINT p; UPDATE t SET s = 'q'; SELECT count(*) FROM t; ROLLBACK TO p",
            "CREATE INDEX ON t (v)",
            "CREATE UNIQUE INDEX ON t (id)",
            "CREATE INDEX i# ON t (length(s)); UPDATE t SET s = left(s, -1); DROP INDEX i#",
            "REINDEX TABLE t",
            "ALTER TABLE t ADD c# int DEFAULT 5; CREATE INDEX ON t (c#)",
            "ALTER TABLE t ADD c# int GENERATED ALWAYS AS (id * 2) STORED",
            "ALTER TABLE t ALTER v TYPE text",
            "ALTER TABLE t ALTER s TYPE text USING s || 'y'",
            "ALTER TABLE t DROP v; ALTER TABLE t ADD v int DEFAULT 7",
            "ALTER TABLE t DROP CONSTRAINT IF EXISTS k; ALTER TABLE t ADD CONSTRAINT k PRIMARY KEY (id)",
            "CREATE TABLE n AS SELECT id, v, s FROM t; DROP TABLE t; ALTER TABLE n RENAME TO t");

    /** These commits discard rows that do not suit an index of the same commit. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE n AS TABLE t; SELECT count(*) FROM n; ALTER TABLE n ADD PRIMARY KEY (id);"
                        + " CREATE INDEX ON n (v); INSERT INTO n SELECT -id, v, s FROM u",
                "LOCK TABLE t; DELETE FROM t WHERE v = 0; CREATE INDEX ON t ((100 / v)); DROP TABLE t",
                "UPDATE t SET v = v + 1; CREATE INDEX ON t ((100 / v)); DROP TABLE t",
                "UPDATE t SET v = v + 1; ALTER TABLE t ALTER v TYPE text; CREATE INDEX ON t (v); DROP TABLE t",
                "LOCK TABLE t; DELETE FROM t WHERE v = 0; CREATE INDEX ON t ((100 / v));"
                        + " UPDATE u SET v = t.v + 1 FROM t WHERE t.id = u.id"
            })
    void recoversMigration(String statements) throws SQLException {
        String script = SETUP + "; CHECKPOINT; BEGIN; " + statements + "; COMMIT";
        List<Object> expected;
        try (Connection reference = Sql.connect()) {
            runEach(reference, script);
            expected = contents(reference);
        }
        SimulatedFileSystem files = new SimulatedFileSystem();
        try (Connection live = open(files, "")) {
            runEach(live, "SET online_dml = on; SET online_ddl = prefer; " + script);
            assertRecovers(expected, live, files, statements);
        }
    }

    /** The fills of a job are committed for rows that the job later rejects. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            22012 | ALTER TABLE t ADD u uuid DEFAULT gen_random_uuid(), ALTER v TYPE int USING 1 / v ONLINE
            23505 | CREATE UNIQUE INDEX ON t (half(id)) ONLINE""")
    void recoversFailedJob(String state, String job) throws SQLException {
        SimulatedFileSystem files = new SimulatedFileSystem();
        try (Connection live = open(files, "")) {
            Sql.run(
                    live,
                    "CREATE FUNCTION half(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN n / 2; END'");
            runEach(live, SETUP + "; UPDATE t SET s = repeat('x', 500); CHECKPOINT");
            List<Object> expected = contents(live);
            Sql.assertState(state, () -> runEach(live, job));
            assertRecovers(expected, live, files, job);
        }
    }

    /** With a small memtable, recovery spills the commits that the database has applied on the heap. */
    private static void assertRecovers(
            List<Object> expected, Connection live, SimulatedFileSystem files, String message) throws SQLException {
        SimulatedFileSystem crashed = files.kill();
        assertEquals(expected, contents(live), message);
        for (String options : List.of("", ";memtable_size=32KB")) {
            try (Connection recovered = open(crashed.kill(), options)) {
                assertEquals(expected, contents(recovered), message + options);
            }
        }
    }

    static List<String> randomMigrations() {
        Random random = new Random(Sweep.seed());
        return IntStream.range(0, Sweep.count(3, 25))
                .mapToObj(migration -> String.join(
                        "; ",
                        IntStream.rangeClosed(1, 3 + random.nextInt(6))
                                .mapToObj(i ->
                                        STEPS.get(random.nextInt(STEPS.size())).replace("#", "" + i))
                                .toList()))
                .toList();
    }

    @Tag("both-tiers")
    @ParameterizedTest
    @MethodSource("randomMigrations")
    void recoversRandomMigration(String statements) throws SQLException {
        recoversMigration(statements);
    }

    private static Connection open(SimulatedFileSystem files, String options) throws SQLException {
        String name = UUID.randomUUID().toString();
        Env env = Env.system().withFiles(files);
        DatabaseRegistry.registerInMemory(
                name, (address, parsed) -> Database.open(Path.of("/db").toAbsolutePath(), env, parsed));
        return DriverManager.getConnection("jdbc:tarn:mem:" + name + ";keep_open=false" + options);
    }

    private static void runEach(Connection connection, String script) throws SQLException {
        for (String sql : script.split(";")) {
            try (var statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    /** Returns a digest of each table and the index definitions, and checks the indexes. */
    private static List<Object> contents(Connection connection) throws SQLException {
        List<Object> found = new ArrayList<>(
                column(connection, "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1"));
        for (Object table :
                column(connection, "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1")) {
            found.addAll(
                    column(connection, "SELECT md5(string_agg(r::text, '' ORDER BY r::text)) FROM " + table + " r"));
            assertEquals(Set.of("OK"), Set.copyOf(column(connection, "CHECK TABLE " + table)));
        }
        return found;
    }
}
