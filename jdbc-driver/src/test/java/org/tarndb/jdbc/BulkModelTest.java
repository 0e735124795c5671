package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.Sweep;

/**
 * Runs random bulk statements on a database that spills and escalates after a few dozen rows, and for every other seed
 * stores most strings outside their rows. The model is an in-memory database, which does none of this
 * and runs DELETE in place of TRUNCATE.
 */
class BulkModelTest {
    private static final String SCHEMA = """
        CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE, v int, s text DEFAULT 'none');
            CREATE INDEX ON p (length(s), v);
        CREATE INDEX ON p ((id % 7)) INCLUDE (v) WHERE v > 100;
        CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE, v int,
                s text DEFAULT 'child');
        CREATE TABLE d (u int REFERENCES p (u) DEFERRABLE INITIALLY DEFERRED)""";

    /** Each # stands for a random number. */
    private static final List<String> STATEMENTS = List.of(
            "INSERT INTO p SELECT i, i, i FROM generate_series(1, 200 + #) i ON CONFLICT DO NOTHING",
            "INSERT INTO p SELECT i, -i, 0 FROM generate_series(#, 400) i ON CONFLICT (id) DO UPDATE SET v = p.v + 1",
            "INSERT INTO p SELECT i, 1000 + i % (100 + #), i FROM generate_series(1000, 1200) i",
            "INSERT INTO c SELECT id, id, 0 FROM p ON CONFLICT DO NOTHING",
            "INSERT INTO c SELECT -i, 1 + i % #, 0 FROM generate_series(1, 300) i",
            "INSERT INTO d SELECT u FROM p WHERE id < #",
            "UPDATE p SET id = id + 1",
            "UPDATE p SET u = u - 1",
            "UPDATE p SET u = u % (200 + #)",
            "UPDATE p SET v = v FROM generate_series(1, 2) g",
            "UPDATE p SET v = 1000 / (id - 2 * #)",
            "UPDATE p SET v = # WHERE u > #",
            "UPDATE p SET s = repeat('x', id % 7) || v WHERE id % 3 <> # % 3",
            "UPDATE c SET s = nullif(s || id, s || #)",
            "ALTER TABLE c ALTER s TYPE text USING s || '.'",
            "CREATE UNIQUE INDEX i ON c (s, id)",
            "UPDATE c SET id = -id, v = v + 1",
            "DELETE FROM p WHERE id > #",
            "DELETE FROM p WHERE id = #",
            "DELETE FROM c",
            "TRUNCATE d",
            "TRUNCATE c",
            "TRUNCATE d, c, p",
            "ALTER TABLE p ALTER v TYPE bigint USING v + 1",
            "ALTER TABLE d ADD PRIMARY KEY (u)",
            "ALTER TABLE d DROP CONSTRAINT d_pkey",
            "CREATE UNIQUE INDEX i ON c (p, v)",
            "DROP INDEX i",
            "SAVEPOINT s",
            "ROLLBACK TO s",
            "SELECT count(*), sum(v) FROM p WHERE u BETWEEN # AND 300");

    private static final List<String> CONTENTS =
            List.of("SELECT * FROM p ORDER BY 1", "SELECT * FROM c ORDER BY 1", "SELECT * FROM d ORDER BY 1");

    @Test
    void cursorFollowsItsRowsAfterEscalation(@TempDir Path directory) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:tarn:" + directory + ";sync=off;default_engine=lsm;memtable_size=32KB;memory_limit=1MB");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t SELECT generate_series(1, 1500)");
            statement.execute("BEGIN; UPDATE t SET id = id; DECLARE c CURSOR FOR TABLE t; MOVE c");
            statement.execute("UPDATE t SET id = 0 WHERE CURRENT OF c; INSERT INTO t VALUES (1)");
            assertEquals(1, statement.executeUpdate("DELETE FROM t WHERE CURRENT OF c"));
            assertEquals(1, statement.executeUpdate("DELETE FROM t WHERE id <= 1"));
            statement.execute("MOVE 1000 FROM c; UPDATE t SET id = -id");
            assertEquals(
                    "0A000",
                    assertThrows(SQLException.class, () -> statement.execute("DELETE FROM t WHERE CURRENT OF c"))
                            .getSQLState());
        }
    }

    @Test
    @Tag("slow")
    void matchesDatabaseThatDoesNotSpill(@TempDir Path directory) throws SQLException {
        for (int seed = 0; seed < Sweep.count(1, 2); seed++) {
            try (Connection model = DriverManager.getConnection("jdbc:tarn:mem:;default_engine=memory");
                    Connection actual = DriverManager.getConnection("jdbc:tarn:" + directory.resolve("db" + seed)
                            + ";sync=off;default_engine=lsm;memtable_size=32KB;memory_limit=1MB;large_value_size="
                            + (seed % 2 == 0 ? "2KB" : "4B"))) {
                assertEquals("0", run(model, SCHEMA));
                run(actual, SCHEMA);
                Random random = new Random(seed);
                for (int i = 0; i < Sweep.count(15, 30); i++) {
                    for (String sql : transaction(random)) {
                        String result = run(actual, sql);
                        // Unlike DELETE, TRUNCATE rejects a table with pending checks.
                        String expected = result.equals("error 55006") ? run(model, sql) : runOnModel(model, sql);
                        assertEquals(expected, result, "seed " + seed + ", transaction " + i + ": " + sql);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DELETE FROM p                          | INSERT INTO c VALUES (1, 2000)
        UPDATE p SET u = -u                    | INSERT INTO d VALUES (2000)
        UPDATE p SET u = -u                    | INSERT INTO p VALUES (0, -2000)
        INSERT INTO c SELECT id, id FROM p     | DELETE FROM p WHERE id = 2000
        SELECT id FROM p ORDER BY 1 FOR SHARE  | UPDATE p SET v = 1 WHERE id = 2000
        TRUNCATE p CASCADE                     | INSERT INTO c VALUES (1, 2000)""")
    void tableLocksExcludeConflictingWrites(String bulk, String conflicting, @TempDir Path directory)
            throws SQLException {
        String url = "jdbc:tarn:" + directory + ";sync=off;default_engine=lsm;memory_limit=1MB;lock_timeout=1ms";
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url)) {
            run(first, SCHEMA + "; INSERT INTO p SELECT i, i FROM generate_series(1, 2000) i");
            run(first, "BEGIN");
            run(first, bulk);
            assertEquals(
                    "55P03",
                    assertThrows(
                                    SQLException.class,
                                    () -> second.createStatement().execute(conflicting))
                            .getSQLState());
            run(first, "ROLLBACK");
            assertEquals("1", run(second, conflicting));
        }
    }

    private static List<String> transaction(Random random) {
        List<String> script = new ArrayList<>(List.of("BEGIN", STATEMENTS.get(random.nextInt(4))));
        for (int i = random.nextInt(8); i >= 0; i--) {
            script.add(STATEMENTS.get(random.nextInt(STATEMENTS.size())));
        }
        script.replaceAll(
                sql -> Pattern.compile("#").matcher(sql).replaceAll(match -> String.valueOf(1 + random.nextInt(300))));
        script.addAll(CONTENTS);
        script.add(random.nextInt(8) == 0 ? "ROLLBACK" : "COMMIT");
        script.addAll(CONTENTS);
        script.addAll(List.of("CHECK TABLE p", "CHECK TABLE c", "CHECK TABLE d"));
        return script;
    }

    private static String runOnModel(Connection model, String sql) {
        if (!sql.startsWith("TRUNCATE")) {
            return run(model, sql);
        }
        run(model, sql.replace("TRUNCATE", "DELETE FROM").replace(",", "; DELETE FROM"));
        if (sql.endsWith("p")) { // TRUNCATE leaves no pending checks.
            run(model, "SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL DEFERRED");
        }
        return "0";
    }

    /** Returns the rows, the update count or the SQLSTATE of an expected error. */
    private static String run(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return String.valueOf(statement.getUpdateCount());
            }
            StringBuilder text = new StringBuilder();
            for (ResultSet rows = statement.getResultSet(); rows.next(); text.append('\n')) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    text.append(rows.getString(i)).append(' ');
                }
            }
            return text.toString();
        } catch (SQLException e) {
            if (!e.getSQLState().matches("22012|2350[35]|3B001|42P07|42P16|42704|55006")) {
                throw new AssertionError(sql, e);
            }
            return "error " + e.getSQLState();
        }
    }
}
