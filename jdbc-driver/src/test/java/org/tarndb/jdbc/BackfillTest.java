package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/**
 * Runs migrations that move data under {@code online_ddl = require}, with random writes after each statement. The result
 * must equal that of running the same writes first, and then the migration alone.
 */
class BackfillTest {
    private static final long SEED = Long.getLong("tarn.test.seed", 1);
    private static final int WRITES_PER_STATEMENT = 25;
    /** Enough rows for a statement to start a migration, and for a result to need a shadow table. */
    private static final int LARGE = 2_200;

    private static final int SMALL = 60;

    private static final String EMPTY_SCHEMA =
            "DROP SCHEMA IF EXISTS backfill CASCADE; CREATE SCHEMA backfill; SET search_path = backfill";

    /** Replaces the table {@code $} with two levels of partitions, of which one has its columns in another order. */
    private static final String PARTITION = """
        ALTER TABLE $ RENAME TO old; CREATE TABLE $ (LIKE old, CONSTRAINT $_key PRIMARY KEY (id)) PARTITION BY RANGE (id);
        CREATE TABLE $_low PARTITION OF $ FOR VALUES FROM (MINVALUE) TO (12);
        CREATE TABLE $_high PARTITION OF $ DEFAULT PARTITION BY HASH (id);
        CREATE TABLE $_even PARTITION OF $_high FOR VALUES WITH (MODULUS 2, REMAINDER 0);
        CREATE TABLE $_odd (LIKE $); ALTER TABLE $_odd DROP id, ADD id int NOT NULL;
        ALTER TABLE $_high ATTACH PARTITION $_odd FOR VALUES WITH (MODULUS 2, REMAINDER 1);
        INSERT INTO $ TABLE old; DROP TABLE old CASCADE""";

    @TempDir
    Path directory;

    record Migration(List<String> lines) {
        List<String> option(String name) {
            String prefix = "-- " + name + ": ";
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }

        List<String> statements() {
            return lines.stream().filter(line -> !line.startsWith("--")).toList();
        }

        @Override
        public String toString() {
            return lines.get(0).substring(3);
        }
    }

    static Stream<Migration> migrations() throws IOException {
        return Arrays.stream(Files.readString(Path.of("src/test/resources/backfill/migrations.sql"))
                        .split("\n\n"))
                .skip(1)
                .map(text -> new Migration(text.lines().toList()))
                .filter(migration -> migration.toString().matches(System.getProperty("migrations", ".*")));
    }

    @ParameterizedTest
    @MethodSource("migrations")
    @Tag("slow")
    void smallTablesMatchBlockingForm(Migration migration) throws SQLException {
        try (Connection reference = DriverManager.getConnection("jdbc:tarn:mem:reference" + UUID.randomUUID())) {
            // With a tiny memtable, even a small result needs a shadow table.
            String options = (migration.toString().length() + SEED) % 2 == 0 ? ";memtable_size=256B" : "";
            check(migration, "jdbc:tarn:mem:backfill" + UUID.randomUUID() + options, SMALL, reference);
        }
    }

    static List<Migration> sampleOfMigrations() throws IOException {
        return Sweep.sample(migrations().toList(), 4);
    }

    /** After many stages, rounds repeat small statements as a whole. */
    @Tag("both-tiers")
    @ParameterizedTest
    @MethodSource("sampleOfMigrations")
    void longMigrationsMatchBlockingForm(Migration migration) throws SQLException {
        List<String> lines = new ArrayList<>(migration.lines());
        lines.addAll(
                1,
                List.of(
                        "-- before: CREATE TABLE padding (n int)",
                        "UPDATE padding SET n = random() WHERE n < 0;".repeat(4)));
        smallTablesMatchBlockingForm(new Migration(lines));
    }

    /** Returns the migrations that only read some tables, with a first step that partitions those. */
    static List<Migration> migrationsOfPartitions() throws IOException {
        return Sweep.sample(
                migrations()
                        .flatMap(migration -> {
                            String sql = String.join("\n", migration.lines());
                            List<String> steps = Stream.of("users", "orders", "tags")
                                    .filter(table -> sql.matches("(?s).*(FROM|JOIN|USING) " + table + "\\b.*"))
                                    .filter(table -> !sql.matches(
                                            "(?s).*(UPDATE|DELETE FROM|INTO|TABLE|TRUNCATE|REFERENCES|ON|LIKE|VIEW [^\n]*FROM) "
                                                    + table + "\\b.*"))
                                    .map(table -> "-- before: " + PARTITION.replace("$", table))
                                    .toList();
                            List<String> lines = new ArrayList<>(migration.lines());
                            lines.addAll(1, steps);
                            return steps.isEmpty() ? Stream.empty() : Stream.of(new Migration(lines));
                        })
                        .toList(),
                4);
    }

    @Tag("both-tiers")
    @ParameterizedTest
    @MethodSource("migrationsOfPartitions")
    void partitionedSourcesMatchBlockingForm(Migration migration) throws SQLException {
        smallTablesMatchBlockingForm(migration);
    }

    static List<Migration> migrationsForPostgres() throws IOException {
        return Sweep.nightlySample(migrations().toList(), System.getProperty("migrations") == null ? 4 : 1);
    }

    @Tag("interop")
    @ParameterizedTest
    @MethodSource("migrationsForPostgres")
    void largeTablesMatchPostgres(Migration migration) throws SQLException {
        try (Connection reference = DriverManager.getConnection(PostgresServer.url())) {
            run(reference, EMPTY_SCHEMA);
            String engine = (migration.toString().length() + SEED) % 3 == 0 ? "memory" : "lsm";
            check(
                    migration,
                    "jdbc:tarn:" + directory + ";sync=interval;memtable_size=256KB;default_engine=" + engine,
                    LARGE,
                    reference);
        }
    }

    /** Each count must be that of running the earlier writes first, and then the migration up to the statement. */
    @Tag("interop")
    @Test
    void updateCountsOfLongMigrationMatchPostgres() throws SQLException {
        List<String> forms = List.of(
                "UPDATE tags SET owner = owner + 1 WHERE id < $ AND name > 't3'",
                "UPDATE tags SET name = 't$' WHERE owner = $",
                "UPDATE orders SET n = n + 1 WHERE user_id = $",
                "UPDATE users SET age = $ WHERE n = 1",
                "DELETE FROM tags WHERE id = $",
                "INSERT INTO tags VALUES ($, 't4', $) ON CONFLICT DO NOTHING",
                "INSERT INTO orders SELECT -id, 0, id, n FROM users WHERE id = $ ON CONFLICT DO NOTHING");
        String url = "jdbc:tarn:" + directory + ";sync=interval;memtable_size=256KB";
        try (Connection reference = DriverManager.getConnection(PostgresServer.url());
                Connection migrator = DriverManager.getConnection(url);
                Connection writer = DriverManager.getConnection(url);
                Statement expected = reference.createStatement();
                Statement actual = migrator.createStatement()) {
            run(reference, EMPTY_SCHEMA);
            createTables(reference, LARGE);
            createTables(writer, LARGE);
            run(writer, "SET lock_timeout = '1ms'");
            StringBuilder script = new StringBuilder("BEGIN; CREATE INDEX ON tags (owner);");
            run(migrator, "SET online_dml = on; SET online_ddl = require;" + script);
            Random random = new Random(SEED);
            for (int i = 0; i < 100; i++) {
                write(writer, reference, random, LARGE, false);
                String sql = forms.get(random.nextInt(forms.size())).replace("$", "" + random.nextInt(24));
                run(reference, script.toString());
                assertEquals(expected.executeUpdate(sql), actual.executeUpdate(sql), sql);
                run(reference, "ROLLBACK");
                script.append(sql).append(';');
            }
            write(writer, reference, random, LARGE, false);
            run(reference, script + "COMMIT");
            run(migrator, "COMMIT");
            Migration allTables = new Migration(List.of());
            assertSame(contents(reference, allTables), contents(writer, allTables));
            assertConsistent(writer);
        }
    }

    /** A statement restarts after some conflicts, which would repeat the failure of an earlier one indefinitely. */
    @Test
    void outdatedBackfillRunsAgain() throws SQLException {
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID();
        try (Connection migrator = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url)) {
            run(other, "CREATE SCHEMA a; CREATE SEQUENCE a.s; CREATE TABLE t (n bigint); INSERT INTO t VALUES (0)");
            run(
                    migrator,
                    "SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ADD m int; UPDATE t SET n = nextval('a.s')");
            run(other, "CREATE SEQUENCE s; INSERT INTO t VALUES (0)");
            run(migrator, "COMMIT");
            assertEquals(List.of("2"), query(other, "SELECT count(DISTINCT n) FROM t"));
        }
    }

    /** The writer reverses the index order of some duplicates, through a column that the statement does not read. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "id NOT IN (SELECT DISTINCT ON (email) id FROM u ORDER BY email)",
                "id NOT IN (SELECT DISTINCT ON (email) id FROM visible)",
                "id IN (WITH c AS (TABLE u) SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY email) n"
                        + " FROM c WHERE email >= 'e') s WHERE n > 1)",
                "id IN (SELECT id FROM (SELECT id, lag(id) OVER (PARTITION BY email) p FROM u WHERE email >= 'e') s"
                        + " WHERE p IS NOT NULL)",
                "other NOT IN (SELECT DISTINCT ON (email) other FROM (SELECT other, email FROM u) s)",
                "id NOT IN (SELECT DISTINCT ON (email) id FROM (VALUES (1)) v (x) JOIN u ON email >= 'e')",
                "id <> (SELECT DISTINCT id FROM u b WHERE b.email = u.email LIMIT 1)",
                "id <> (ARRAY(SELECT id FROM u b WHERE b.email = u.email))[1]",
                "id <> (SELECT id FROM u b WHERE b.email = u.email LIMIT 1)",
                "id <> (SELECT id FROM u b WHERE b.email = u.email ORDER BY length(email) LIMIT 1)",
                "id <> (SELECT (array_agg(id))[1] FROM u b WHERE b.email = u.email)",
                "id <> (SELECT any_value(id) FROM u b WHERE b.email = u.email)"
            })
    void deduplicationKeepsOneRowOfEachGroup(String condition) throws SQLException {
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID();
        try (Connection migrator = DriverManager.getConnection(url);
                Connection writer = DriverManager.getConnection(url)) {
            run(writer, """
                    CREATE TABLE u (id int PRIMARY KEY, email text NOT NULL, seen int, other int NOT NULL);
                    CREATE INDEX ON u (email, seen, other);
                    INSERT INTO u SELECT i, 'e' || i % 1100, i, -i FROM generate_series(1, 2200) i;
                    CREATE VIEW visible AS SELECT email, id FROM u; ANALYZE; SET lock_timeout = '1ms'""");
            run(
                    migrator,
                    "SET online_dml = on; SET online_ddl = require; BEGIN; DROP TABLE IF EXISTS x; DELETE FROM u WHERE "
                            + condition);
            run(writer, "UPDATE u SET seen = 9999 WHERE id <= 40");
            run(migrator, "COMMIT");
            assertEquals(List.of("1100|1100"), query(writer, "SELECT count(*), count(DISTINCT email) FROM u"));
        }
    }

    /** The results are those of PostgreSQL, which passes on the order of a subquery, an array or a union. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT string_agg(id::text, '') FROM (SELECT id FROM c WHERE p = t.id ORDER BY n) s",
                "SELECT string_agg(id::text, '') FROM (SELECT id, row_number() OVER (ORDER BY n) r FROM c"
                        + " WHERE p = t.id) s WHERE r < 3",
                "SELECT array_to_string(ARRAY(SELECT id FROM c WHERE p = t.id ORDER BY n), '')",
                "SELECT string_agg(c.id::text, '') FROM t o CROSS JOIN unnest(ARRAY[o.id + 1, 1]) e JOIN c ON c.id = e",
                "SELECT string_agg(id::text, '') FROM unnest(ARRAY[2, 1]) x JOIN c ON c.id = x AND p = t.id",
                "SELECT '21' FROM c WHERE p = t.id AND id = 2 UNION ALL SELECT '1' FROM c WHERE p = t.id LIMIT 1",
                "SELECT string_agg(r || '', '' ORDER BY id) FROM (SELECT id, rank() OVER (ORDER BY p)"
                        + " + (n > 0)::int r FROM c WHERE p = t.id) s"
            })
    void breakingTiesKeepsIntendedOrder(String value) throws SQLException {
        try (Connection migrator = DriverManager.getConnection("jdbc:tarn:mem:backfill" + UUID.randomUUID())) {
            run(migrator, """
                    CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE c (id int PRIMARY KEY, p int, n int);
                    INSERT INTO t VALUES (1); INSERT INTO c VALUES (1, 1, 9), (2, 1, 0)""");
            run(migrator, "SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x int");
            run(migrator, "UPDATE t SET v = (" + value + "); COMMIT");
            assertEquals(List.of("21"), query(migrator, "SELECT v FROM t"));
        }
    }

    /** A handler that caught these errors would skip its statement, and let the migration commit without it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            55P03 | BEGIN; INSERT INTO t VALUES (2) | UPDATE t SET copy = n
            55P03 | BEGIN; INSERT INTO other VALUES (2) | PERFORM FROM other
            23505 | INSERT INTO t VALUES (1) | INSERT INTO t VALUES (3, 3)
            """)
    void handlerDoesNotCatchErrorOfEarlierStatement(String state, String write, String guarded) throws SQLException {
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID();
        try (Connection migrator = DriverManager.getConnection(url);
                Connection writer = DriverManager.getConnection(url)) {
            run(writer, "CREATE TABLE t AS SELECT 1 AS n; CREATE TABLE other (n int)");
            run(
                    migrator,
                    "SET online_dml = on; SET online_ddl = prefer; SET lock_timeout = '1ms'; BEGIN; ALTER TABLE t ADD copy int");
            run(migrator, "UPDATE t SET copy = n; CREATE UNIQUE INDEX ON t (copy)");
            run(writer, write);
            Sql.assertState(
                    state, () -> run(migrator, "DO 'BEGIN " + guarded + "; EXCEPTION WHEN others THEN NULL; END'"));
        }
    }

    /** A job of another session has checked or indexed only the committed rows. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE orders ADD FOREIGN KEY (n) REFERENCES tags ONLINE",
                "ALTER TABLE tags ADD FOREIGN KEY (id) REFERENCES orders ONLINE",
                "CREATE UNIQUE INDEX CONCURRENTLY ON orders (n)",
                "CREATE UNIQUE INDEX CONCURRENTLY ON orders (opaque(n))"
            })
    void constraintOfAnotherSessionStaysValid(String ddl) throws SQLException {
        for (String next : List.of("SELECT 1", "SELECT count(*) FROM orders")) {
            String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID() + ";memtable_size=256B";
            try (Connection migrator = DriverManager.getConnection(url);
                    Connection other = DriverManager.getConnection(url)) {
                createTables(other, SMALL);
                run(other, """
                        CREATE FUNCTION opaque(x int) RETURNS int IMMUTABLE LANGUAGE plpgsql
                            AS $$BEGIN FOR i IN 1..2 LOOP x := x + 1; END LOOP; RETURN x; END$$;
                        UPDATE orders SET n = id;
                        SET lock_timeout = '1ms'""");
                run(migrator, """
                        SET online_dml = on; SET online_ddl = prefer; BEGIN; DROP TABLE IF EXISTS missing;
                        UPDATE orders SET n = -1; DELETE FROM orders WHERE id < 9;""" + next);
                String rejected = tryRun(other, ddl);
                String error = tryRun(migrator, "COMMIT");
                assertTrue((rejected == null) != (error == null), rejected + ", " + error);
                assertConsistent(other);
            }
        }
    }

    /** The small writes before the first DDL run again, which the client must not be able to notice. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t (who) VALUES (current_user); SELECT set_config('t.id', lastval()::text, false)",
                "DO $$DECLARE x int; BEGIN INSERT INTO t (who) VALUES (current_user); x := currval('t_id_seq');"
                        + " PERFORM set_config('t.id', x::text, false); END$$",
                "SET ROLE definer; INSERT INTO t VALUES (1, current_user); RESET ROLE",
                "RESET ROLE; CALL add()"
            })
    void repeatedWriteKeepsItsKeyAndUser(String writes) throws SQLException {
        try (Connection migrator = DriverManager.getConnection("jdbc:tarn:mem:backfill" + UUID.randomUUID())) {
            run(migrator, """
                    CREATE ROLE definer;
                    GRANT ALL ON SCHEMA public TO definer;
                    SET ROLE definer;
                    CREATE TABLE t (id serial, who text);
                    CREATE PROCEDURE add() SECURITY DEFINER LANGUAGE plpgsql
                        AS $$BEGIN INSERT INTO t VALUES (1, current_user); END$$;
                    SET t.id = 1; SET online_dml = on; SET online_ddl = prefer""");
            run(migrator, "BEGIN;" + writes + "; ALTER TABLE t ADD x int; COMMIT");
            assertEquals(List.of("0|definer"), query(migrator, "SELECT id - current_setting('t.id')::int, who FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE TEMP TABLE scratch (id int)", "CREATE TEMP TABLE scratch AS SELECT 1"})
    void temporaryTableStartsNoMigration(String ddl) throws SQLException {
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID();
        try (Connection client = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url)) {
            run(other, "CREATE TABLE t (id serial); SET lock_timeout = '1ms'");
            run(client, "SET online_dml = on; SET online_ddl = prefer; BEGIN; INSERT INTO t DEFAULT VALUES;" + ddl);
            assertEquals(List.of("1"), query(client, "TABLE t"));
            run(other, "INSERT INTO t DEFAULT VALUES");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "last_value FROM t_id_seq",
                "last_value FROM pg_sequences",
                "last_value FROM pg_get_sequence_data('t_id_seq')",
                "pg_sequence_last_value('t_id_seq')"
            })
    void savedSequencePositionPrecedesLaterValues(String position) throws SQLException {
        try (Connection migrator = DriverManager.getConnection("jdbc:tarn:mem:backfill" + UUID.randomUUID())) {
            run(migrator, "CREATE TABLE t (id serial); INSERT INTO t DEFAULT VALUES; CREATE TABLE saved (n bigint)");
            run(migrator, "SET online_dml = on; SET online_ddl = prefer; BEGIN; INSERT INTO saved SELECT " + position);
            run(migrator, "INSERT INTO t DEFAULT VALUES; ALTER TABLE t ADD x int; COMMIT");
            assertEquals(List.of("1"), query(migrator, "TABLE saved"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "DROP TABLE IF EXISTS scratch"})
    void temporaryCopyIncludesConcurrentWrites(String first) throws SQLException {
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID();
        try (Connection migrator = DriverManager.getConnection(url);
                Connection writer = DriverManager.getConnection(url)) {
            run(writer, "CREATE TABLE t AS SELECT 1 id; SET lock_timeout = '1ms'");
            run(
                    migrator,
                    "SET online_dml = on; SET online_ddl = require; BEGIN;" + first
                            + "; CREATE TEMP TABLE scratch AS TABLE t");
            run(writer, "INSERT INTO t VALUES (2)");
            run(migrator, "CREATE TABLE copy AS TABLE scratch; COMMIT");
            assertEquals(List.of("1", "2"), query(writer, "TABLE copy ORDER BY 1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE t", "CREATE INDEX ON t (id)", "CREATE TABLE other (id int)"})
    void batchAndCopyWriteAllRows(String ddl) throws IOException, SQLException {
        Path file = Files.writeString(directory.resolve("rows"), "1\n2\n");
        String url = "jdbc:tarn:mem:backfill" + UUID.randomUUID() + ";allowed_locations=" + directory;
        try (Connection migrator = DriverManager.getConnection(url)) {
            run(migrator, "CREATE TABLE t (id int); SET online_dml = on; SET online_ddl = require");
            run(migrator, "BEGIN;" + ddl + "; COPY t FROM '" + file + "'");
            assertEquals(List.of("1"), query(migrator, "SELECT id FROM t LIMIT 1"));
            run(migrator, "ROLLBACK; BEGIN;" + ddl);
            try (PreparedStatement insert = migrator.prepareStatement("INSERT INTO t VALUES (?)")) {
                for (int id = 1; id <= 3; id++) {
                    insert.setInt(1, id);
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            run(migrator, "COMMIT");
            assertEquals(List.of("1", "2", "3"), query(migrator, "SELECT id FROM t ORDER BY id"));
        }
    }

    private static void check(Migration migration, String url, int rows, Connection reference) throws SQLException {
        List<String> expected;
        try (Connection migrator = DriverManager.getConnection(url);
                Connection writer = DriverManager.getConnection(url)) {
            for (Connection connection : List.of(writer, reference)) {
                createTables(connection, rows);
                for (String statement : migration.option("before")) {
                    run(connection, statement);
                }
            }
            run(writer, "SET lock_timeout = '1ms'");
            boolean blocks = !migration.option("blocks").isEmpty();
            run(migrator, "SET online_dml = on; SET online_ddl = " + (blocks ? "prefer" : "require") + "; BEGIN");
            List<String> statements = new ArrayList<>(migration.statements());
            if (rows == SMALL) {
                statements.add(0, "DROP TABLE IF EXISTS missing"); // A small statement starts no migration.
            }
            statements.add("COMMIT");
            Random random = new Random(SEED * 31 + migration.toString().hashCode());
            String error = null;
            for (int i = 0; error == null && i < statements.size(); i++) {
                // Small writes hold their row locks until the first DDL.
                if (i > 0 && !(rows == LARGE && i < 3 && migration.toString().startsWith("small writes"))) {
                    write(writer, reference, random, rows, blocks);
                }
                for (String statement : i == 2 ? migration.option("during") : List.<String>of()) {
                    run(writer, statement);
                    run(reference, statement);
                }
                error = tryRun(migrator, statements.get(i));
            }
            run(migrator, "ROLLBACK");

            run(reference, "BEGIN");
            String expectedError = null;
            for (int i = 0; expectedError == null && i < statements.size(); i++) {
                expectedError = tryRun(reference, statements.get(i));
            }
            run(reference, "ROLLBACK");
            assertEquals(
                    migration.option("error"),
                    Stream.ofNullable(error).map(e -> e.substring(0, 5)).toList(),
                    error);
            assertEquals(error == null, expectedError == null, expectedError);
            expected = contents(reference, migration);
            assertSame(expected, contents(writer, migration));
            assertConsistent(writer);
        }
        if (rows == LARGE) {
            try (Connection reopened = DriverManager.getConnection(url)) {
                assertSame(expected, contents(reopened, migration));
                assertConsistent(reopened);
            }
        }
    }

    private static void createTables(Connection connection, int rows) throws SQLException {
        run(connection, """
                CREATE TABLE users (id int PRIMARY KEY, n int, email text, bio text, age int);
                CREATE TABLE orders (id int PRIMARY KEY, n int, user_id int REFERENCES users, total int);
                CREATE INDEX orders_user ON orders (user_id);
                CREATE TABLE tags (id int PRIMARY KEY, name text, owner int);
                INSERT INTO users SELECT i, i % 7, 'U' || i * 7 % (ROWS * 3 / 4) || '@x',
                    repeat('b', CASE WHEN i % 20 = 0 THEN 40000 / i * 20 ELSE 3 END), nullif(i % 90, 5)
                    FROM generate_series(1, ROWS) i;
                INSERT INTO orders SELECT i, 0, nullif(i * 13 % (ROWS / 2), 0), i % 100 FROM generate_series(1, ROWS) i;
                INSERT INTO tags SELECT i, 't' || nullif(i % 5, 0), nullif(i * 3 % (ROWS + 20) / 3 * 4, 0) % (ROWS + 9)
                    FROM generate_series(1, ROWS) i""".replace("ROWS", Integer.toString(rows)));
    }

    /** Runs random writes, which must have the same outcome in both databases unless they may have to wait. */
    private static void write(Connection writer, Connection reference, Random random, int rows, boolean mayWait) {
        for (int i = 0; i < WRITES_PER_STATEMENT; i++) {
            // Most writes meet in a few keys, at both ends of the tables.
            int id = random.nextBoolean() ? 1 + random.nextInt(24) : rows - 8 + random.nextInt(24);
            String user = random.nextInt(8) == 0 ? "NULL" : Integer.toString(1 + random.nextInt(24));
            String email = "'" + (random.nextBoolean() ? "U" : "u") + random.nextInt(30) + "@x'";
            String age = random.nextInt(4) == 0 ? "NULL" : Integer.toString(random.nextInt(100));
            String bio = "repeat('c', " + (random.nextInt(4) == 0 ? 30_000 + id : 2) + ")";
            String name = random.nextInt(6) == 0 ? "NULL" : "'t" + random.nextInt(9) + "'";
            int total = random.nextInt(100);
            String sql = switch (random.nextInt(12)) {
                case 0 -> "INSERT INTO users VALUES (%d, 1, %s, %s, %s)".formatted(id, email, bio, age);
                case 1 -> "UPDATE users SET n = n + 1 WHERE id = " + id;
                case 2 ->
                    "UPDATE users SET email = %s, age = %s, bio = %s WHERE id = %d".formatted(email, age, bio, id);
                case 3 -> "DELETE FROM users WHERE id = " + id;
                case 4 -> "INSERT INTO orders VALUES (%d, 1, %s, %d)".formatted(id, user, total);
                case 5 -> "UPDATE orders SET n = n + 1, total = %d WHERE id = %d".formatted(total, id);
                case 6 -> "UPDATE orders SET user_id = %s WHERE id = %d".formatted(user, id);
                case 7 -> "DELETE FROM orders WHERE " + (random.nextBoolean() ? "id = " : "user_id = ") + id;
                case 8 -> "INSERT INTO tags VALUES (%d, %s, %s)".formatted(id, name, user);
                case 9 -> "UPDATE tags SET name = %s, owner = %s WHERE id = %d".formatted(name, user, id);
                case 10 ->
                    "UPDATE %s SET id = id WHERE id = %d"
                            .formatted(List.of("users", "orders", "tags").get(total % 3), id);
                default -> "DELETE FROM tags WHERE id = " + id;
            };
            String error = tryRun(writer, sql);
            if (mayWait && error != null && error.startsWith("55P03")) {
                continue;
            }
            String expected = tryRun(reference, sql);
            assertEquals(expected == null, error == null, sql + ": " + error + ", expected " + expected);
        }
    }

    private static List<String> contents(Connection connection, Migration migration) throws SQLException {
        List<String> queries = new ArrayList<>(migration.option("compare"));
        if (queries.isEmpty()) {
            query(connection, "SELECT tablename FROM pg_tables WHERE schemaname = current_schema")
                    .forEach(table -> queries.add("SELECT '" + table + "', * FROM " + table));
        }
        List<String> rows = new ArrayList<>();
        for (String query : queries) {
            rows.addAll(query(connection, query));
        }
        return rows.stream().sorted().toList();
    }

    private static void assertSame(List<String> expected, List<String> actual) {
        if (!expected.equals(actual)) {
            List<String> missing = new ArrayList<>(expected);
            List<String> extra = new ArrayList<>(actual);
            missing.removeIf(extra::remove);
            assertEquals(
                    missing.stream().limit(8).toList(), extra.stream().limit(8).toList());
        }
    }

    private static void assertConsistent(Connection connection) throws SQLException {
        for (String table : query(connection, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")) {
            List<String> report = query(connection, "CHECK TABLE " + table);
            assertTrue(report.stream().allMatch(line -> line.matches("(.*\\|)?OK(\\|.*)?")), report::toString);
        }
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                StringJoiner line = new StringJoiner("|");
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    String value = String.valueOf(rows.getString(i));
                    line.add(value.length() > 100 ? value.length() + "#" + value.hashCode() : value);
                }
                lines.add(line.toString());
            }
        }
        return lines;
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the SQLSTATE and message of the error, or null. */
    private static String tryRun(Connection connection, String sql) {
        try {
            run(connection, sql);
            return null;
        } catch (SQLException e) {
            if (e.getSQLState().startsWith("XX")) {
                throw new AssertionError(sql, e);
            }
            return e.getSQLState() + " " + e.getMessage() + " in " + sql;
        }
    }
}
