package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.ObjectName;

/** Tests that queries of the system views search their keys, and that a search finds the same rows as a scan. */
@Tag("slow")
class CatalogLookupTest {
    private static final Pattern ROWS_READ = Pattern.compile("VirtualScan .*actual rows=(\\d+)");
    private static Connection connection;

    @BeforeAll
    static void createSchema() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:");
        execute("""
                CREATE SCHEMA other;
                CREATE TYPE mood AS ENUM ('sad', 'glad');
                CREATE TYPE pair AS (a int, b mood);
                CREATE DOMAIN positive AS int DEFAULT 1 CONSTRAINT is_positive CHECK (VALUE > 0);
                CREATE DOMAIN small AS positive NOT NULL;
                CREATE TABLE parent (id serial PRIMARY KEY, code text UNIQUE, moods mood[], gone int, n small);
                ALTER TABLE parent DROP COLUMN gone;
                CREATE TABLE child (id int GENERATED ALWAYS AS IDENTITY, parent_id int REFERENCES parent,
                    code text CONSTRAINT shared REFERENCES parent (code), n int DEFAULT nextval('parent_id_seq'));
                CREATE INDEX child_code ON child (lower(code)) WHERE n > 0;
                CREATE TABLE other.parent (id int PRIMARY KEY REFERENCES public.parent, CONSTRAINT shared CHECK (id > 0));
                CREATE TABLE _child (id int PRIMARY KEY);
                CREATE FUNCTION pass() RETURNS trigger AS 'BEGIN RETURN NEW; END' LANGUAGE plpgsql;
                CREATE TRIGGER passes BEFORE UPDATE OF n ON child FOR EACH ROW EXECUTE FUNCTION pass();
                CREATE VIEW codes AS SELECT code, 'sad'::mood AS mood FROM parent, pg_namespace;
                CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM child;
                CREATE TEMPORARY TABLE scratch (id int PRIMARY KEY);
                CREATE TABLE log (id int PRIMARY KEY) PARTITION BY RANGE (id);
                CREATE TABLE log_rest PARTITION OF log DEFAULT;
                CREATE POLICY recent ON log USING (id > 0);
                ALTER TABLE _child RENAME TO _renamed;
                COMMENT ON SCHEMA other IS 'a'; COMMENT ON TABLE parent IS 'b'; COMMENT ON COLUMN parent.code IS 'c';
                COMMENT ON INDEX child_code IS 'd'; COMMENT ON CONSTRAINT shared ON child IS 'e';
                COMMENT ON TYPE mood IS 'f'
                """);
    }

    @AfterAll
    static void close() throws SQLException {
        connection.close();
    }

    @Test
    void searchesFindSameRowsAsScans() throws SQLException {
        InformationSchema views = new InformationSchema(null);
        for (List<Object> name :
                rows("SELECT nspname, relname FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace"
                        + " WHERE nspname IN ('pg_catalog', 'information_schema')")) {
            VirtualTable view =
                    Objects.requireNonNull(views.find(new ObjectName((String) name.get(0), (String) name.get(1))));
            String select = "SELECT * FROM " + view.qualifiedName().schema() + "." + view.name();
            List<List<Object>> all = view.keys().isEmpty() ? List.of() : rows(select);
            for (int key : view.keys()) {
                assertFalse(all.isEmpty(), "the schema has no example for " + view.name());
                String search = select + " WHERE " + view.columns().get(key).name();
                for (Object value :
                        all.stream().map(row -> row.get(key)).distinct().toList()) {
                    assertSameRows(all, row -> value.equals(row.get(key)), search + " = ?", value);
                }
                for (String prefix :
                        all.get(0).get(key) instanceof String ? List.of("_", "p", "sh") : List.<String>of()) {
                    assertSameRows(
                            all,
                            row -> ((String) row.get(key)).startsWith(prefix),
                            search + " LIKE ?",
                            "\\" + prefix + "%");
                }
            }
        }
    }

    private static void assertSameRows(List<List<Object>> all, Predicate<List<Object>> test, String sql, Object value)
            throws SQLException {
        assertEquals(
                all.stream().filter(test).map(List::toString).sorted().toList(),
                rows(sql, value).stream().map(List::toString).sorted().toList(),
                sql + " with " + value);
    }

    /** A full scan of {@code pg_class}, {@code pg_attribute} or {@code pg_type} would read over 60 rows. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT indexdef FROM pg_indexes WHERE tablename = 'child'",
                "SELECT typname, enumlabel FROM pg_type t JOIN pg_enum ON enumtypid = t.oid",
                "SELECT typname, enumlabel FROM pg_type t JOIN pg_enum ON enumtypid = t.oid"
                        + " JOIN pg_namespace n ON n.oid = typnamespace WHERE nspname = 'public'",
                "SELECT oid FROM pg_class WHERE relname ~ '^(child)$' COLLATE pg_catalog.default",
                "SELECT indexrelid FROM pg_index WHERE indrelid::regclass = 'child'::regclass",
                "SELECT conname FROM pg_constraint WHERE conrelid::regclass IN ('child', 'parent')",
                "SELECT oid FROM pg_class WHERE relname LIKE 'child_c%'",
                "SELECT oid FROM pg_class WHERE relname = ANY (ARRAY['child', 'child', 'parent'])",
                "SELECT attname, typname FROM pg_attribute a JOIN pg_type t ON t.oid = atttypid LEFT JOIN pg_attrdef"
                        + " ON adrelid = attrelid AND adnum = attnum WHERE attrelid = 'child'::regclass",
                "SELECT i.relname FROM pg_class t, pg_index, pg_class i, pg_namespace n WHERE t.oid = indrelid"
                        + " AND i.oid = indexrelid AND n.oid = t.relnamespace AND t.relname = 'child' AND nspname = 'public'",
                "SELECT (SELECT attname FROM pg_attribute WHERE attrelid = confrelid AND attnum = confkey[1])"
                        + " FROM pg_constraint JOIN pg_class c ON c.oid = conrelid WHERE relname = 'child'",
                "SELECT relname FROM pg_depend JOIN pg_class c ON c.oid = objid WHERE refobjid = 'child'::regclass",
                "SELECT column_name FROM information_schema.table_constraints JOIN information_schema.key_column_usage k"
                        + " USING (constraint_schema, constraint_name) WHERE k.table_name = 'child'"
            })
    void readsOnlyRowsOfNamedObjects(String sql) throws SQLException {
        String plan = String.join(
                "\n",
                rows("EXPLAIN ANALYZE " + sql).stream().map(List::toString).toList());
        int rowsRead = ROWS_READ
                .matcher(plan)
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .sum();
        assertTrue(rowsRead > 0 && rowsRead <= 30, plan);
        assertFalse(plan.matches("(?s).*VirtualScan \\w+\\.(?!pg_namespace|pg_enum)\\w+( \\w+)?  .*"), plan);
    }

    @Test
    void planSurvivesDdlUntilNameIsHidden() throws SQLException {
        String sql = "SELECT count(*) FROM pg_tables WHERE tablename = ?";
        String misses = "SELECT value FROM information_schema.tarn_metrics WHERE name LIKE '%plan.cache.misses'";
        assertEquals(List.of(List.of(0L)), rows(sql, "added"));
        execute("CREATE TABLE added (id int)");
        List<List<Object>> before = rows(misses);
        assertEquals(List.of(List.of(1L)), rows(sql, "added"));
        assertEquals(before.get(0), rows(misses).get(0));
        execute("CREATE TEMPORARY TABLE pg_tables AS SELECT 'added' AS tablename FROM generate_series(1, 3)");
        assertEquals(List.of(List.of(3L)), rows(sql, "added"));
        execute("DROP TABLE pg_temp.pg_tables, added");
        assertEquals(List.of(List.of(0L)), rows(sql, "added"));
    }

    @Test
    void planWithUserDefinedTypeIsReplaced() throws SQLException {
        String sql = "SELECT 'b'::letter::text FROM pg_tables WHERE tablename = 'child'";
        execute("CREATE DOMAIN letter AS text");
        assertEquals(List.of(List.of("b")), rows(sql));
        execute("DROP DOMAIN letter; CREATE DOMAIN letter AS bytea");
        assertEquals(List.of(List.of("\\x62")), rows(sql));
    }

    private static void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns integers as longs, and all other values as strings. */
    private static List<List<Object>> rows(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<List<Object>> rows = new ArrayList<>();
            ResultSet result = statement.executeQuery();
            while (result.next()) {
                List<Object> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getObject(column) instanceof Long number ? number : result.getString(column));
                }
                rows.add(row);
            }
            return rows;
        }
    }
}
