package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that random migrations, writes and undos never attach a row to another parent. Each parent has a name that never
 * changes, and each reference is written with the name of its parent. {@code -Dschedules} and {@code -Dseed} select
 * the schedules.
 */
class UndoReferencesTest {
    /** In a statement, # stands for a small key, $ for a new one, and ? for either key of the parent. */
    private static final Pattern VARIABLE = Pattern.compile("[#$]");

    private static final List<String> WRITES = List.of(
            "INSERT INTO p VALUES (#, #, $)",
            "DELETE FROM p WHERE id = #",
            "UPDATE p SET ? = # WHERE id = #",
            "WITH d AS (DELETE FROM p WHERE id = # RETURNING *) INSERT INTO p SELECT id, code, $ FROM d",
            "INSERT INTO u (n, ?, name) SELECT #, ?, name FROM p WHERE id = #",
            "INSERT INTO u (n, ?, name) SELECT $, ?, name FROM p WHERE id = #",
            "UPDATE u SET ? = p.?, name = p.name FROM p WHERE n = # AND p.id = # AND u.? IS NOT NULL",
            "WITH d AS (DELETE FROM u WHERE n = # RETURNING *) INSERT INTO u TABLE d",
            "UPDATE u SET v = $ WHERE n = #");

    private static final List<String> CHANGES = List.of(
            "UPDATE p SET ? = ? - 1",
            "UPDATE p SET ? = -? WHERE ? IN (2, 3); UPDATE p SET ? = 5 + ? WHERE ? < 0",
            "UPDATE p SET ? = $ WHERE id = #",
            "UPDATE p SET code = # WHERE id = #",
            "DELETE FROM p WHERE id = #",
            "INSERT INTO p VALUES ($, #, $)",
            "INSERT INTO u (n, ?, name) SELECT $, ?, name FROM p WHERE id = #",
            "UPDATE u SET ? = NULL WHERE n <= #",
            "DELETE FROM u WHERE n <= #");

    private final List<String> log = new ArrayList<>();
    private Random random = new Random(0);
    private int lastKey;

    @Test
    void referencesKeepTheirParents() throws SQLException {
        int schedules = Integer.getInteger("schedules", 60);
        int first = Integer.getInteger("seed", 0);
        int undone = 0;
        for (int seed = first; seed < first + schedules; seed++) {
            random = new Random(new Random(seed).nextLong());
            lastKey = 100;
            log.clear();
            String url = "jdbc:tarn:mem:references" + seed;
            try (Connection session = DriverManager.getConnection(url);
                    Connection writer = DriverManager.getConnection(url);
                    Statement migrating = session.createStatement();
                    Statement writing = writer.createStatement()) {
                undone += tryUndo(migrating, writing) ? 1 : 0;
                try (ResultSet wrong = migrating.executeQuery(
                        "SELECT FROM u JOIN p ON u.id = p.id OR u.code = p.code WHERE u.name <> p.name")) {
                    assertFalse(wrong.next(), "seed " + seed + "\n" + String.join(";\n", log));
                }
            }
        }
        assertTrue(undone > schedules / 4 && undone < schedules, undone + " undos have committed");
    }

    private boolean tryUndo(Statement migrating, Statement writing) throws SQLException {
        writing.execute("""
                CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE, name int);
                CREATE TABLE u (n int PRIMARY KEY, id int REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE,
                    code int REFERENCES p (code) ON UPDATE CASCADE ON DELETE CASCADE, name int, v int);
                INSERT INTO p SELECT i, i, i FROM generate_series(1, 4) i""");
        for (int n = random.nextInt(5); n > 0; n--) {
            tryRun(writing, fill("INSERT INTO u (n, ?, name) SELECT " + n + ", ?, name FROM p WHERE id = #"));
        }
        while (!tryRun(migrating, migration())) {
            migrating.execute("ROLLBACK");
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            tryRun(writing, pick(WRITES));
        }
        String script;
        try (ResultSet result = migrating.executeQuery("SELECT tarn_undo()")) {
            result.next();
            script = result.getString(1).replace("\nCOMMIT;", "");
        }
        boolean isUndone = tryRun(migrating, script);
        if (isUndone) {
            writing.execute("SET lock_timeout = 1"); // Some undos block.
            tryRun(writing, pick(WRITES));
            isUndone = tryRun(migrating, "COMMIT");
        }
        migrating.execute("ROLLBACK");
        return isUndone;
    }

    private String migration() {
        return Stream.generate(() -> pick(CHANGES))
                .limit(1 + random.nextInt(4))
                .collect(Collectors.joining(
                        "; ",
                        "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; COMMENT ON TABLE p IS 'new'; ",
                        "; COMMIT"));
    }

    private String pick(List<String> statements) {
        return fill(statements.get(random.nextInt(statements.size())));
    }

    private String fill(String sql) {
        return VARIABLE.matcher(sql.replace("?", random.nextBoolean() ? "id" : "code"))
                .replaceAll(match -> Integer.toString(match.group().equals("#") ? 1 + random.nextInt(5) : ++lastKey));
    }

    /** Returns false for a violated constraint, a conflict or a lock timeout. */
    private boolean tryRun(Statement statement, String sql) throws SQLException {
        log.add(sql);
        try {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).matches("(23|55)...")) {
                throw new SQLException(String.join(";\n", log), e);
            }
            log.add("-- " + e.getMessage());
            return false;
        }
    }
}
