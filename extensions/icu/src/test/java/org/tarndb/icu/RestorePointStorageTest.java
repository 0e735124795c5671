package org.tarndb.icu;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no operation on the files or definitions that a restore point shares changes its rows. */
class RestorePointStorageTest {
    private static final String FIRST_KEY = "11".repeat(32);
    private static final String SECOND_KEY = "22".repeat(32);

    private static final List<String> TABLES = List.of("t", "u", "gone");

    private static final String OBJECTS = """
            CREATE TYPE mood AS ENUM ('odd', 'sad', 'glad');
            CREATE TYPE pair AS (x int, y text);
            CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN 2 * $1;
            CREATE DOMAIN size AS int CHECK (twice(VALUE) > 0);
            CREATE COLLATION folded (provider = icu, locale = 'und-u-ks-level2', deterministic = false)""";

    private static final String TABLE = """
            CREATE TABLE @ (id int PRIMARY KEY, v int, kept text, feeling mood, s text, large text, m mood, p pair,
                d size, c text COLLATE folded, g int GENERATED ALWAYS AS (twice(id)) VIRTUAL);
            CREATE INDEX ON @ (v);
            INSERT INTO @ SELECT i, i, CASE WHEN i % 100 = 1 THEN repeat(md5(i::text), 1500) END, 'glad', md5(i::text),
                CASE WHEN i % 100 = 2 THEN repeat(md5(i::text), 1500) END, 'sad', (i, 'y')::pair, i, 'É' || i
                FROM generate_series(1, 100) i;
            ALTER TABLE @ ADD late int DEFAULT 7""";

    /** One table keeps its stored rows, one is also written, and one is dropped. */
    private static final String MIGRATION = """
            BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on;
            ALTER TABLE t DROP s, DROP large, DROP m, DROP p, DROP d, DROP c, DROP g, DROP late;
            ALTER TABLE u DROP s, DROP large, DROP m, DROP p, DROP d, DROP c, DROP g, DROP late;
            UPDATE u SET kept = 'short' WHERE id < 60; DELETE FROM u WHERE id > 90;
            DROP TABLE gone; COMMIT""";

    /** The operations after which the undo needs no edit. */
    private static final List<String> UNDOABLE = List.of(
            "CHECKPOINT; VACUUM t, u; VACUUM FULL t, u; REINDEX TABLE t; REINDEX TABLE u",
            "DO $$ BEGIN FOR i IN 1..10 LOOP UPDATE t SET v = -v; UPDATE u SET v = -v; COMMIT; END LOOP; END $$");

    private static final List<String> OTHERS = List.of(
            "TRUNCATE t; UPDATE u SET kept = NULL; ALTER TABLE u DROP kept, ADD other int DEFAULT 1 POSITION 5",
            "ALTER TABLE t ALTER v TYPE text; ALTER TABLE u ALTER id TYPE bigint",
            "ALTER TABLE t SET (engine = 'memory'); ALTER TABLE u SET (engine = 'lsm'); CHECKPOINT",
            "DROP TYPE mood, pair CASCADE; DROP DOMAIN size; DROP FUNCTION twice; DROP COLLATION folded",
            "ALTER TYPE mood ADD VALUE 'calm' BEFORE 'glad'; ALTER TYPE mood RENAME VALUE 'odd' TO 'blue';"
                    + " ALTER TYPE pair DROP ATTRIBUTE x, ALTER ATTRIBUTE y TYPE int; ALTER DOMAIN size ADD CHECK (false);"
                    + " CREATE OR REPLACE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN 0",
            "SET online_ddl = prefer; ALTER TABLE t DROP kept; RESET online_ddl;"
                    + " SELECT tarn_purge_restore_points(max(id)) FROM information_schema.tarn_migrations");

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Connection connection;

    /** The expected result of each query of a restore point. */
    private final Map<String, String> expected = new LinkedHashMap<>();

    private void open(String name, String engine, String key, String previousKey) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(Map.of("default_engine", engine, "memtable_size", "32kB", "sync", "off"));
        properties.putAll(Map.of("encryption_key", key, "previous_encryption_key", previousKey));
        properties.put("allowed_locations", directory.toString());
        connection = DriverManager.getConnection("jdbc:tarn:" + directory.resolve(name), properties);
    }

    @AfterEach
    void close() throws SQLException {
        run("SHUTDOWN");
        connection.close();
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String value(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return String.valueOf(rows.getString(1));
        }
    }

    private static String digest(String table) {
        return "SELECT count(*) || ' ' || md5(string_agg(r::text, ',' ORDER BY id)) FROM " + table + " r";
    }

    private void check(String step, String schema) throws SQLException {
        for (Map.Entry<String, String> query : expected.entrySet()) {
            if (query.getKey().contains(schema)) {
                assertEquals(query.getValue(), value(query.getKey()), step + ": " + query.getKey());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"lsm, 1 hour", "memory, 0"})
    @Tag("slow")
    void keepsEarlierRows(String engine, String retention) throws SQLException {
        open("first", engine, FIRST_KEY, FIRST_KEY);
        run("SET DATABASE retention '" + retention + "'; CREATE PUBLICATION everything FOR ALL TABLES");
        run("SELECT pg_create_logical_replication_slot('slot', 'pgoutput')");
        List<String> operations =
                Stream.concat(UNDOABLE.stream(), OTHERS.stream()).toList();
        for (String operation : operations) {
            String schema = "s" + operations.indexOf(operation);
            run("CREATE SCHEMA " + schema + "; SET search_path = " + schema + "; " + OBJECTS);
            for (String table : TABLES) {
                run(TABLE.replace("@", table));
            }
            run("CHECKPOINT");
            String rows = value(digest("t"));
            run(MIGRATION);
            String csn = value("SELECT max(csn_before) FROM information_schema.tarn_migrations");
            TABLES.forEach(table -> expected.put(digest(schema + "." + table + " AS OF CSN " + csn), rows));
            for (String sql : operation.startsWith("DO") ? List.of(operation) : List.of(operation.split(";"))) {
                run(sql);
            }
            check(operation, schema);
            run("VACUUM t, u");
            check("VACUUM after " + operation, schema);
        }
        run("SELECT pg_drop_replication_slot('slot'); DROP PUBLICATION everything");
        run("BACKUP TO '" + directory.resolve("backup") + "'");
        run("RESTORE FROM '" + directory.resolve("backup") + "' TO '" + directory.resolve("restored") + "'");
        close();
        open("first", engine, SECOND_KEY, FIRST_KEY);
        run("VACUUM FULL");
        check("restart with another key", "");
        close();
        open("restored", engine, FIRST_KEY, FIRST_KEY);
        check("restore", "");
        for (int i = 0; i < UNDOABLE.size(); i++) {
            run(value("SELECT tarn_undo(" + (i + 1) + ")"));
            for (String table : TABLES) {
                assertEquals(expected.values().iterator().next(), value(digest("s" + i + "." + table)));
            }
        }
    }
}
