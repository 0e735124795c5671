package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests DDL and DML for expression, partial, covering and NULLS NOT DISTINCT indexes. */
class IndexKindsTest {
    private final InMemoryDatabase db = new InMemoryDatabase();
    private final Client client = db.connect();

    @BeforeEach
    void create() {
        client.run("CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20), status VARCHAR(10), n INT)");
        client.run("INSERT INTO t VALUES (1, 'Ann', 'open', 10), (2, 'ben', 'done', 0), (3, NULL, 'open', NULL),"
                + " (4, 'Cid', NULL, 4)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private IndexShape shape(String index) {
        IndexDef def = db.database().confirmed().catalog().index(new ObjectName("public", index));
        assertNotNull(def, index);
        return def.shape();
    }

    /** Asserts that CHECK TABLE passes, and returns the number of entries in an index. */
    private long entries(String index) {
        List<List<@Nullable Object>> checks = client.rows("CHECK TABLE t");
        assertTrue(checks.stream().allMatch(row -> "OK".equals(row.get(0))), checks::toString);
        for (List<@Nullable Object> row : checks) {
            if (index.equals(row.get(1))) {
                Object count = row.get(2);
                assertNotNull(count);
                return (Long) count;
            }
        }
        throw new AssertionError("no index " + index + ": " + checks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ONLINE"})
    void maintainsExpressionIndex(String mode) {
        client.run("CREATE UNIQUE INDEX i ON t (LOWER(name), (n + 1) DESC)" + mode);
        assertEquals("lower(name)", shape("i").columns().get(0).expression());
        assertEquals("n + 1", shape("i").columns().get(1).expression());
        assertTrue(shape("i").columns().get(1).nullsFirst());
        assertEquals(4, entries("i"));
        TarnException e = client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (5, 'ANN', NULL, 10)");
        assertTrue(String.valueOf(e.getMessage()).contains("(lower(name::text), (n + 1))=(ann, 11)"), e::getMessage);
        client.run("INSERT INTO t VALUES (5, 'ANN', NULL, 11), (6, NULL, NULL, NULL)");
        client.run("UPDATE t SET name = 'ann', n = n + 1 WHERE id IN (1, 5)");
        assertEquals(6, entries("i"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t (id) WHERE n IN (SELECT v FROM u)",
                "CREATE INDEX i ON t (id) WHERE EXISTS (SELECT 1 FROM public.u)",
                "CREATE INDEX i ON t (id) WHERE n IN (SELECT n FROM t)",
                "CREATE INDEX i ON t (id) WHERE n = (SELECT MAX(v) FROM nowhere.u)",
                "CREATE INDEX i ON t ((SELECT MAX(v) FROM u))",
                "CREATE INDEX i ON t ((SELECT MAX(table_name) FROM information_schema.tables))",
                "CREATE INDEX i ON t (id) WHERE n IN (SELECT v FROM u) ONLINE",
                "ALTER TABLE t ADD CHECK (n IN (SELECT v FROM u))"
            })
    void rejectsSubqueryInDefinition(String sql) {
        client.run("CREATE TABLE u (v INT)");
        TarnException e = client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, sql);
        assertTrue(String.valueOf(e.getMessage()).contains("cannot use subquery"), e::getMessage);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "CREATE INDEX i ON information_schema.tables (table_name); is not a table",
                "CREATE INDEX i ON information_schema.nothing (x) ONLINE; is not a table",
                "REINDEX TABLE information_schema.tables; is not a table",
                "REINDEX INDEX information_schema.i ONLINE; is not an index",
                "DROP INDEX information_schema.i; is not an index",
                "ALTER INDEX information_schema.i RENAME TO j; is not an index",
            })
    void rejectsIndexDdlOnSystemViews(String sql, String message) {
        TarnException e = client.fails(ErrorCode.WRONG_OBJECT_TYPE, sql);
        assertTrue(String.valueOf(e.getMessage()).contains(message), e::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ONLINE"})
    void enforcesPartialUniqueIndex(String mode) {
        client.run("CREATE UNIQUE INDEX i ON t (name) WHERE status = 'open'" + mode);
        assertEquals("status = 'open'", shape("i").predicate());
        assertEquals(2, entries("i"));
        client.run("INSERT INTO t VALUES (5, 'Ann', 'done', 1), (6, 'Ann', NULL, 1)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (7, 'Ann', 'open', 1)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "UPDATE t SET status = 'open' WHERE id = 5");
        client.run("UPDATE t SET status = CASE id WHEN 1 THEN 'done' ELSE 'open' END WHERE id IN (1, 5)");
        assertEquals(2, entries("i"));
        client.run("DELETE FROM t WHERE id = 5");
        client.run("UPDATE t SET status = 'open' WHERE id IN (1, 4)");
        assertEquals(3, entries("i"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ONLINE"})
    void maintainsIncludedColumns(String mode) {
        client.run("CREATE INDEX i ON t (name) INCLUDE (n, name)" + mode);
        assertEquals(List.of(3, 1), shape("i").included());
        client.run("UPDATE t SET n = 77 WHERE id = 1");
        client.run("UPDATE t SET n = n + 1");
        client.run("UPDATE t SET status = 'x'");
        assertEquals(4, entries("i"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ONLINE"})
    void enforcesNullsNotDistinctIndex(String mode) {
        client.run("CREATE UNIQUE INDEX i ON t (name, status) NULLS NOT DISTINCT" + mode);
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (5, NULL, 'open', 1)");
        client.run("INSERT INTO t VALUES (5, NULL, NULL, 1)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "UPDATE t SET status = NULL WHERE id = 3");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "UPDATE t SET name = NULL WHERE id = 4");
        client.run("UPDATE t SET status = CASE WHEN status IS NULL THEN 'open' END WHERE id IN (3, 5)");
        assertEquals(5, entries("i"));
        client.fails(ErrorCode.UNIQUE_VIOLATION, "CREATE UNIQUE INDEX j ON t (status) NULLS NOT DISTINCT" + mode);
        client.run("CREATE UNIQUE INDEX k ON t (status) NULLS NOT DISTINCT WHERE id = 2" + mode);
    }

    @Test
    void enforcesNullsNotDistinctConstraint() {
        client.run("CREATE TABLE u (a INT UNIQUE NULLS NOT DISTINCT, b INT, UNIQUE NULLS NOT DISTINCT (a, b))");
        client.run("INSERT INTO u VALUES (NULL, NULL)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO u VALUES (NULL, 1)");
        client.run("ALTER TABLE u DROP CONSTRAINT u_a_key");
        client.run("INSERT INTO u VALUES (NULL, 1)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO u VALUES (NULL, 1)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "ALTER TABLE u ADD UNIQUE NULLS NOT DISTINCT (a)");
        client.run("ALTER TABLE u ADD UNIQUE NULLS NOT DISTINCT (b)");
        client.run("ALTER TABLE u ADD UNIQUE NULLS DISTINCT (a)");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO u VALUES (2, NULL)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "CREATE INDEX i ON t (z); UNDEFINED_COLUMN",
                "CREATE INDEX i ON t (u.id); UNDEFINED_COLUMN",
                "CREATE INDEX i ON t (z + 1); UNDEFINED_COLUMN",
                "CREATE INDEX i ON t (id, n, id); FEATURE_NOT_SUPPORTED",
                "CREATE INDEX i ON t (n + 1, t.n + 1 DESC); FEATURE_NOT_SUPPORTED",
                "CREATE INDEX i ON t (id) INCLUDE (z); UNDEFINED_COLUMN",
                "CREATE INDEX i ON t ((SELECT 1)); FEATURE_NOT_SUPPORTED",
                "CREATE INDEX i ON t (COUNT(n)); GROUPING_ERROR",
                "CREATE INDEX i ON t (n + ?); UNDEFINED_PARAMETER",
                "CREATE INDEX i ON t (COALESCE(name, CURRENT_USER)); INVALID_OBJECT_DEFINITION",
                "CREATE INDEX i ON t (RANDOM()); INVALID_OBJECT_DEFINITION",
                "CREATE INDEX i ON t ((NULL)); DATATYPE_MISMATCH",
                "CREATE INDEX i ON t (NO_SUCH(n)); UNDEFINED_FUNCTION",
                "CREATE INDEX i ON t (id) WHERE n; DATATYPE_MISMATCH",
                "CREATE INDEX i ON t (id) WHERE n + 1; DATATYPE_MISMATCH",
                "CREATE INDEX i ON t (id) WHERE NULL; DATATYPE_MISMATCH",
                "CREATE INDEX i ON t (id) WHERE EXISTS (SELECT 1); FEATURE_NOT_SUPPORTED",
                "CREATE INDEX i ON t (id) WHERE n > ?; UNDEFINED_PARAMETER",
                "CREATE INDEX i ON t (id) WHERE CURRENT_DATE > DATE '2020-01-01'; INVALID_OBJECT_DEFINITION",
                "CREATE INDEX i ON t (id) NULLS NOT DISTINCT; FEATURE_NOT_SUPPORTED",
                "CREATE INDEX other.i ON t (id); INVALID_NAME",
                "CREATE INDEX i ON t (10 / n); DIVISION_BY_ZERO",
                "CREATE INDEX i ON t (id) WHERE 10 / n > 1; DIVISION_BY_ZERO",
                "CREATE INDEX i ON t (CAST(name AS INT)); INVALID_TEXT_REPRESENTATION"
            })
    void rejectsInvalidDefinition(String sql, ErrorCode code) {
        for (String mode : List.of("", " ONLINE")) {
            TarnException e = client.fails(code, sql + mode);
            assertNotNull(e.getMessage());
            assertNull(db.database().confirmed().catalog().index(new ObjectName("public", "i")));
        }
    }

    @Test
    void acceptsSchemaQualifiedIndexName() {
        client.run("CREATE SCHEMA s");
        client.run("CREATE TABLE s.u (a INT)");
        client.run("CREATE INDEX s.i ON s.u (a)");
        client.run("CREATE INDEX \"public\".\"ix\" ON t (n)");
        client.run("CREATE INDEX IF NOT EXISTS s.i ON s.u (a)");
        client.fails(ErrorCode.DUPLICATE_TABLE, "CREATE INDEX i ON s.u (a)");
        client.run("DROP INDEX s.i");
        client.run("DROP INDEX \"ix\"");
    }

    /** Stored expressions have no table qualifiers and quote identifiers only where necessary. */
    @Test
    void normalizesExpressionText() {
        client.run("CREATE TABLE q (\"a b\" INT, \"c\" INT, \"select\" INT, \"D\" INT)");
        client.run("CREATE INDEX i ON q ((q.\"c\" + \"D\" * public.q.\"a b\"), (\"select\" % 2))"
                + " WHERE q.\"c\" > 1 AND \"select\" IS NOT NULL");
        assertEquals("c + \"D\" * \"a b\"", shape("i").columns().get(0).expression());
        assertEquals("\"select\" % 2", shape("i").columns().get(1).expression());
        assertEquals("c > 1 AND \"select\" IS NOT NULL", shape("i").predicate());
        client.run("INSERT INTO q VALUES (1, 2, 3, 4), (1, 1, 1, 1)");
        assertTrue(client.text("CHECK TABLE q").contains("[OK, i, 1,"), () -> client.text("CHECK TABLE q"));
    }

    @Test
    void ignoresIndexOnTextInAnotherStyle() {
        client.run("CREATE TABLE q AS SELECT DATE '2020-01-01' + n AS d FROM generate_series(1, 300) n");
        client.run("CREATE FUNCTION printed(date) RETURNS text IMMUTABLE RETURN $1::text");
        client.run("CREATE INDEX by_text ON q ((printed(d)))");
        client.run("CREATE INDEX by_year ON q (d) WHERE printed(d) LIKE '2020%'");
        String search = "SELECT count(*) FROM q WHERE printed(d) = '2020-01-02'";
        assertTrue(client.text("EXPLAIN " + search).contains("by_text"));
        for (String style : List.of("ISO", "German", "ISO, MDY")) {
            client.run("SET datestyle = '" + style + "'");
            boolean iso = style.startsWith("ISO");
            assertEquals(iso ? "[[1]]" : "[[0]]", client.text(search));
            assertEquals(
                    iso ? "[[0]]" : "[[1]]", client.text("SELECT count(*) FROM q WHERE printed(d) = '02.01.2020'"));
            assertEquals(
                    iso ? "[[1]]" : "[[0]]",
                    client.text("SELECT count(*) FROM q WHERE printed(d) LIKE '2020%' AND d = '2020-01-02'"));
        }
    }

    @Test
    void rejectsRowWhoseExpressionFails() {
        client.run("UPDATE t SET n = 1 WHERE n = 0");
        client.run("CREATE INDEX i ON t (100 / n)");
        client.run("CREATE INDEX j ON t (id) WHERE CAST(status AS INT) IS NULL OR n = 5 ONLINE NOWAIT");
        client.run("BEGIN");
        client.run("INSERT INTO t VALUES (7, 'x', NULL, 7)");
        TarnException e = client.fails(ErrorCode.DIVISION_BY_ZERO, "INSERT INTO t VALUES (8, 'x', NULL, 0)");
        String message = String.valueOf(e.getMessage());
        assertTrue(message.contains("index \"i\"") && message.contains("(id)=(8)"), message);
        client.run("COMMIT");
        // The condition keeps index j, whose build may not have failed yet, from raising its own error.
        client.fails(ErrorCode.DIVISION_BY_ZERO, "UPDATE t SET n = n - 7 WHERE status IS NULL");
        assertEquals(5, entries("i"));
    }

    @Test
    void renameColumnRewritesExpressions() {
        client.run("CREATE UNIQUE INDEX i ON t (LOWER(name)) INCLUDE (name) WHERE t.name <> 'x' AND status = 'open'");
        client.run("CREATE INDEX j ON t (n) WHERE status = 'open'");
        client.run("ALTER TABLE t RENAME COLUMN name TO \"Full name\"");
        assertEquals("lower(\"Full name\")", shape("i").columns().get(0).expression());
        assertEquals("\"Full name\" <> 'x' AND status = 'open'", shape("i").predicate());
        assertEquals("status = 'open'", shape("j").predicate());
        client.run("ALTER TABLE t RENAME TO v");
        client.run("ALTER TABLE v RENAME TO t");
        client.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (9, 'ANN', 'open', 1)");
        client.run("INSERT INTO t VALUES (9, 'Eve', 'open', 1)");
        assertEquals(2, entries("i"));
    }

    @Test
    void dropColumnDropsItsIndexes() {
        client.run("CREATE INDEX i ON t (LOWER(name))");
        client.run("CREATE INDEX j ON t (id) WHERE status = 'open'");
        client.run("CREATE INDEX k ON t (id) INCLUDE (n)");
        client.run("CREATE INDEX l ON t (n + id)");
        client.run("ALTER TABLE t DROP COLUMN name");
        assertEquals(4, entries("l"));
        client.run("UPDATE t SET n = 8 WHERE id = 1");
        client.run("ALTER TABLE t DROP COLUMN status");
        assertEquals(4, entries("k"));
        client.run("ALTER TABLE t DROP COLUMN n");
        assertEquals("[]", client.text("SELECT index_name FROM information_schema.indexes WHERE is_primary = 'NO'"));
    }

    @Test
    void alterTypeRebuildsIndexes() {
        client.run("CREATE INDEX i ON t (n * 2) INCLUDE (n)");
        client.run("CREATE INDEX j ON t (id) WHERE LOWER(name) = 'ann'");
        client.run("CREATE INDEX k ON t (status) INCLUDE (name)");
        client.fails(ErrorCode.NUMERIC_OUT_OF_RANGE, "INSERT INTO t VALUES (5, 'x', 'y', 2000000000)");
        client.run("ALTER TABLE t ALTER COLUMN n TYPE BIGINT");
        client.run("INSERT INTO t VALUES (5, 'x', 'y', 2000000000)");
        assertEquals(5, entries("i"));
        client.run("ALTER TABLE t ALTER COLUMN name TYPE VARCHAR(40)");
        client.run("INSERT INTO t VALUES (6, 'a name of more than twenty characters', 'y', 1)");
        assertEquals(6, entries("k"));
        client.run("ALTER TABLE t ALTER COLUMN n TYPE DECIMAL(12, 2)");
        assertEquals(6, entries("i"));
        assertEquals(1, entries("j"));
    }

    @Test
    void rejectsTypeChangeThatBreaksExpression() {
        client.run("CREATE TABLE b (id INT, d DATE)");
        client.run("CREATE INDEX b1 ON b (REPEAT('x', id))");
        client.run("CREATE INDEX b2 ON b (EXTRACT(YEAR FROM d))");
        TarnException e =
                client.fails(ErrorCode.UNDEFINED_FUNCTION, "ALTER TABLE b ALTER COLUMN id TYPE DOUBLE PRECISION");
        assertTrue(String.valueOf(e.getMessage()).contains("index \"b1\""), e::getMessage);
        client.run("ALTER TABLE b ALTER COLUMN d TYPE TIMESTAMP");
    }

    @Test
    void informationSchemaDescribesIndexes() {
        client.run("CREATE UNIQUE INDEX i ON t (LOWER(name) DESC, n) INCLUDE (status) NULLS NOT DISTINCT WHERE id > 1");
        client.run("CREATE INDEX j ON t (n)");
        assertEquals(
                "[[i, NO, id > 1], [j, null, null], [t_pkey, YES, null]]",
                client.text("SELECT index_name, nulls_distinct, filter_condition FROM information_schema.indexes"
                        + " WHERE table_name = 't' ORDER BY index_name"));
        assertEquals(
                "[[1, null, lower(name), DESC, FIRST, NO], [2, n, null, ASC, LAST, NO],"
                        + " [3, status, null, null, null, YES]]",
                client.text("SELECT ordinal_position, column_name, expression, ordering, null_ordering, is_included"
                        + " FROM information_schema.index_columns WHERE index_name = 'i' ORDER BY 1"));
    }

    @Test
    void timeTravelUsesHistoricalExpressions() {
        client.run("SET DATABASE RETENTION INTERVAL '1' HOUR");
        client.run("CREATE INDEX i ON t (LOWER(name)) INCLUDE (n) WHERE status = 'open'");
        client.run("UPDATE t SET n = 1 WHERE id = 1");
        Object csn = client.value("SELECT confirmed_csn FROM information_schema.tarn_database");
        client.run("ALTER TABLE t RENAME COLUMN name TO label");
        client.run("UPDATE t SET label = 'zoe', status = 'done'");
        assertEquals(
                "[[1, Ann, 1]]",
                client.text("SELECT id, name, n FROM t AS OF CSN " + csn
                        + " WHERE LOWER(name) = 'ann' AND status = 'open'"));
        assertEquals(0, entries("i"));
    }
}
