package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tests that an undo hides no later write from a client that uses names. A written value must stay under the names that
 * showed it, and a deleted row must not return there.
 */
class UndoNamesTest extends UndoSchedules {
    private static final List<String> RELATIONS = List.of("a", "b", "p", "p1", "p2", "v", "w");

    /** In a statement, ? and # stand for two relations, % for a column, and $ for a new value. */
    private static final List<String> CHANGES = List.of(
            "ALTER TABLE ? RENAME TO n",
            "ALTER TABLE n RENAME TO ?",
            "ALTER TABLE ? RENAME TO m; ALTER TABLE # RENAME TO ?; ALTER TABLE m RENAME TO #",
            "ALTER TABLE ? SET SCHEMA s; ALTER TABLE # RENAME TO ?",
            "ALTER TABLE a SET SCHEMA r; ALTER TABLE s.a SET SCHEMA public",
            "DROP TABLE ? CASCADE",
            "DROP TABLE ? CASCADE; ALTER TABLE # RENAME TO ?",
            "DROP VIEW ? CASCADE; ALTER TABLE # RENAME TO ?",
            "CREATE OR REPLACE VIEW v AS TABLE ?",
            "CREATE OR REPLACE VIEW w AS SELECT id, y AS x, x AS y FROM ?",
            "CREATE OR REPLACE VIEW v AS SELECT id, y AS x, x AS y FROM a",
            "CREATE OR REPLACE VIEW v AS SELECT * FROM ? WHERE id NOT IN (SELECT -id FROM a)",
            "ALTER TABLE ? RENAME TO n; CREATE VIEW ? AS TABLE #",
            "ALTER TABLE ? RENAME TO n; CREATE VIEW ? AS TABLE n",
            "ALTER TABLE ? RENAME TO n; CREATE VIEW ? AS SELECT id, y AS x FROM n",
            "ALTER TABLE ? RENAME TO n; CREATE TABLE ? (LIKE n INCLUDING ALL); INSERT INTO ? TABLE n",
            "ALTER TABLE ? RENAME x TO z; ALTER TABLE ? RENAME y TO x; ALTER TABLE ? RENAME z TO y",
            "ALTER TABLE ? DROP x CASCADE; ALTER TABLE ? RENAME y TO x",
            "ALTER TABLE p ATTACH PARTITION ? DEFAULT",
            "ALTER TABLE p DETACH PARTITION p1",
            "INSERT INTO ? TABLE #",
            "INSERT INTO ? TABLE #; DELETE FROM #",
            "UPDATE ? SET % = 0");

    private static final List<String> WRITES = List.of(
            "UPDATE ? SET % = $ WHERE id = (SELECT min(id) FROM ?)",
            "UPDATE ? SET % = $ WHERE id = (SELECT max(id) FROM ?)",
            "INSERT INTO ? (id, %) VALUES (3, $)",
            "INSERT INTO ? (id, %) VALUES ($, $)",
            "DELETE FROM ? WHERE id = (SELECT min(id) FROM ?)",
            "DELETE FROM ? WHERE id = (SELECT max(id) FROM ?)");

    private Map<String, Set<String>> migrated = Map.of();
    private Map<String, Set<String>> written = Map.of();

    @Override
    void createTables() throws SQLException {
        assertTrue(attempt("""
                CREATE TABLE a (id int PRIMARY KEY, x int, y int); CREATE TABLE b (LIKE a INCLUDING ALL);
                CREATE SCHEMA r; CREATE SCHEMA s; CREATE TABLE s.a (LIKE a INCLUDING ALL);
                CREATE TABLE p (LIKE a INCLUDING ALL) PARTITION BY RANGE (id);
                CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
                CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20);
                CREATE VIEW v AS TABLE a; CREATE VIEW w AS TABLE v;
                INSERT INTO p VALUES (1, 1, 2), (11, 3, 4); INSERT INTO a VALUES (21, 5, 6), (22, 7, 8);
                INSERT INTO b VALUES (31, 9, 10); INSERT INTO s.a VALUES (41, 11, 12)"""));
    }

    @Override
    String change() {
        return fill(pick(CHANGES));
    }

    @Override
    String write() {
        return fill(pick(WRITES));
    }

    private String fill(String sql) {
        return sql.replace("?", pick(RELATIONS))
                .replace("#", pick(RELATIONS))
                .replace("%", pick(List.of("x", "y")))
                .replace("$", Integer.toString(newValue()));
    }

    @Override
    void observe(boolean isWritten) throws SQLException {
        try {
            written = values();
        } catch (SQLException e) {
            if (!"55P03".equals(e.getSQLState())) {
                throw e;
            }
        }
        migrated = isWritten ? migrated : written;
    }

    /** Returns the values by the names of their relations and columns. */
    private Map<String, Set<String>> values() throws SQLException {
        Map<String, Set<String>> values = new HashMap<>();
        for (String column : query("SELECT table_schema || '.' || table_name || '.' || column_name"
                + " FROM information_schema.columns WHERE table_schema IN ('public', 's')")) {
            values.put(
                    column, new HashSet<>(query("SELECT " + column + " FROM " + column.replaceFirst("\\.\\w+$", ""))));
        }
        return values;
    }

    @Override
    List<String> violations() throws SQLException {
        List<String> violations = new ArrayList<>();
        values().forEach((column, values) -> {
            Set<String> earlier = migrated.getOrDefault(column, Set.of());
            Set<String> later = written.getOrDefault(column, Set.of());
            later.stream()
                    .filter(value -> value != null && !earlier.contains(value) && !values.contains(value))
                    .forEach(value -> violations.add(column + " has lost " + value));
            earlier.stream()
                    .filter(id -> column.endsWith(".id") && !later.contains(id) && values.contains(id))
                    .forEach(id -> violations.add(column + " has regained " + id));
        });
        return violations;
    }
}
