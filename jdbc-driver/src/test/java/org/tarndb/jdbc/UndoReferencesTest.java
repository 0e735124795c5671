package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tests that an undo never attaches a row to another parent. Each parent has a name that never changes, and each
 * reference is written with the name of its parent.
 */
class UndoReferencesTest extends UndoSchedules {
    /** In a statement, # stands for a small key, $ for a new one, and ? for either key of the parent. */
    private static final Pattern VARIABLE = Pattern.compile("[#$]");

    private static final List<String> WRITES = List.of(
            "INSERT INTO p VALUES (#, #, $)",
            "DELETE FROM p WHERE id = #",
            "UPDATE p SET ? = # WHERE id = # AND NOT EXISTS (SELECT FROM u WHERE u.? = p.? AND u.name <> p.name)",
            "WITH d AS (DELETE FROM p WHERE id = # RETURNING *), e AS (DELETE FROM u USING d WHERE "
                    + "u.id = d.id OR u.code = d.code) INSERT INTO p SELECT id, code, $ FROM d",
            "INSERT INTO u (n, ?, name) SELECT #, ?, name FROM p WHERE id = #",
            "INSERT INTO u (n, ?, name) SELECT $, ?, name FROM p WHERE id = #",
            "INSERT INTO u (n, ?, name) SELECT $ * 10 + row_number() OVER (), ?, name FROM p",
            "UPDATE u SET ? = p.?, name = p.name FROM p WHERE n = # AND p.id = # AND u.? <> p.?",
            "WITH d AS (DELETE FROM u WHERE ? > 0 RETURNING *)"
                    + " INSERT INTO u (n, ?, name) SELECT n, ?, p.name FROM d JOIN p USING (?)",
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
            "DELETE FROM u WHERE n <= #",
            unchecked("UPDATE p SET ? = -? WHERE ? IN (2, 3); UPDATE p SET ? = 5 + ? WHERE ? < 0"),
            "DELETE FROM p WHERE id = 2; INSERT INTO p VALUES (2 + #, 3, $)",
            unchecked("DELETE FROM p WHERE id = 2; INSERT INTO p VALUES (2, 3, $)"),
            unchecked("ALTER TABLE p RENAME TO r; ALTER TABLE q RENAME TO p"),
            unchecked("ALTER TABLE p RENAME id TO x; ALTER TABLE p RENAME code TO id; ALTER TABLE p RENAME x TO code"),
            unchecked("ALTER TABLE p ALTER ? TYPE bigint USING 5 - ?"),
            unchecked("ALTER TABLE p DETACH PARTITION p1; ALTER TABLE p ATTACH PARTITION q DEFAULT"),
            unchecked("DELETE FROM p WHERE id = 2; CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);"
                    + " INSERT INTO p VALUES (2, 3, $)"));

    private boolean isPartitioned;
    private String actions = "";

    /** Returns a change during which the referencing rows stay as they are. */
    private static String unchecked(String change) {
        return "ALTER TABLE u DROP CONSTRAINT IF EXISTS id, DROP CONSTRAINT IF EXISTS code; " + change + "; @";
    }

    @Override
    void createTables() throws SQLException {
        isPartitioned = random.nextInt(3) == 0;
        actions = random.nextBoolean() ? " ON UPDATE CASCADE ON DELETE CASCADE" : " INITIALLY DEFERRED";
        assertTrue(attempt(fill((isPartitioned
                        ? "CREATE TABLE p (id int PRIMARY KEY, code int, name int) PARTITION BY LIST (id);"
                                + " CREATE TABLE p1 PARTITION OF p DEFAULT;"
                        : "CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE, name int);")
                + """
                CREATE TABLE q (LIKE p INCLUDING ALL);
                CREATE TABLE u (n int PRIMARY KEY, id int, code int, name int, v int); @;
                INSERT INTO p SELECT i, 5 - i, i FROM generate_series(1, 4) i;
                INSERT INTO q SELECT i, 5 - i, -i FROM generate_series(1, 4) i""")));
        for (int n = random.nextInt(5); n > 0; n--) {
            assertTrue(attempt(fill("INSERT INTO u (n, ?, name) SELECT " + n + ", ?, name FROM p WHERE id = #")));
        }
    }

    @Override
    String change() {
        return fill(pick(CHANGES));
    }

    @Override
    String write() {
        return fill(pick(WRITES));
    }

    /** Also replaces @ with the statement that adds the foreign keys. */
    private String fill(String sql) {
        String keys = "ALTER TABLE u ADD CONSTRAINT id FOREIGN KEY (id) REFERENCES p (id)" + actions
                + (isPartitioned ? "" : ", ADD CONSTRAINT code FOREIGN KEY (code) REFERENCES p (code)" + actions);
        return VARIABLE.matcher(
                        sql.replace("@", keys).replace("?", isPartitioned || random.nextBoolean() ? "id" : "code"))
                .replaceAll(match -> Integer.toString(match.group().equals("#") ? 1 + random.nextInt(5) : newValue()));
    }

    @Override
    List<String> violations() throws SQLException {
        return query("SELECT u::text FROM u JOIN p ON u.id = p.id OR u.code = p.code WHERE u.name <> p.name");
    }
}
