package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of statements that must not read a whole table, as they do not in PostgreSQL. */
class RowsReadTest {
    private static final String ROWS_READ =
            "SELECT seq_tup_read + coalesce(idx_tup_fetch, 0) FROM pg_stat_user_tables WHERE relname = 'item'";

    private Connection connection;

    @BeforeEach
    void load() throws SQLException {
        connection = Sql.connect();
        run(connection, """
                CREATE TABLE shop (id int PRIMARY KEY);
                INSERT INTO shop VALUES (1), (2);
                CREATE TABLE item (id int PRIMARY KEY, shop int REFERENCES shop, sku int, name text);
                CREATE INDEX ON item (sku);
                INSERT INTO item SELECT i, 1, i, 'old' FROM generate_series(1, 40000) i""");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private long rowsRead() throws SQLException {
        return (Long) column(connection, ROWS_READ).get(0);
    }

    private void assertReadsFewRows(String query, Object expected) throws SQLException {
        long before = rowsRead();
        assertEquals(List.of(expected), column(connection, query));
        assertTrue(rowsRead() - before < 100, query);
    }

    @Test
    void lookupCountsUncommittedRows() throws SQLException {
        String query = "SELECT count(name) FROM item WHERE shop = 2 AND sku = 7";
        run(connection, "BEGIN");
        assertReadsFewRows(query, 0L);
        run(connection, "INSERT INTO item SELECT -i, 2, i, 'new' FROM generate_series(1, 5000) i");
        column(connection, query); // This execution may still choose the wrong index.
        assertReadsFewRows(query, 1L);
    }

    @Test
    void unknownLowerBoundUsesIndex() throws SQLException {
        run(connection, "CREATE FUNCTION watermark() RETURNS int STABLE LANGUAGE plpgsql AS 'BEGIN RETURN 39999; END'");
        assertReadsFewRows("SELECT name FROM item WHERE sku > watermark()", "old");
        run(connection, """
                CREATE ROLE ann; GRANT SELECT ON item TO ann; ALTER TABLE item ENABLE ROW LEVEL SECURITY;
                CREATE POLICY named ON item USING (name <> ''); SET ROLE ann""");
        assertReadsFewRows("SELECT name FROM item WHERE sku > 39999", "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lower(b.name || b.id) = lower('OLD' || a.sku + 1)", "b.sku - 1 = a.sku"})
    void subqueryHashesExpressionOfItsRow(String condition) throws SQLException {
        long before = rowsRead();
        assertEquals(
                List.of(40000),
                column(
                        connection,
                        "SELECT id FROM item a WHERE id > 39000 AND NOT EXISTS (SELECT FROM item b WHERE " + condition
                                + ")"));
        assertTrue(rowsRead() - before < 500_000);
    }

    @Test
    void removesDuplicatesWithHashJoin() throws SQLException {
        run(connection, "UPDATE item SET name = CASE id % 2 WHEN 0 THEN 'a' ELSE 'A' END || id / 2 WHERE id <= 3000");
        long before = rowsRead();
        assertEquals(1499, run(connection, """
                DELETE FROM item a WHERE sku <= 3000
                AND EXISTS (SELECT FROM item b WHERE lower(b.name) = lower(a.name) AND b.id < a.id)"""));
        assertTrue(rowsRead() - before < 200_000);
    }

    /** The key fails for the row with ID 5000, which the first condition excludes. */
    @Test
    void hashedExpressionRaisesNoErrorForExcludedRows() throws SQLException {
        String query = """
                SELECT (SELECT b.id FROM item b WHERE abs(b.id - 5000) > 0 AND b.id + 0 / (b.id - 5000) = a.id * 1000)
                FROM item a WHERE id BETWEEN 3 AND 7 ORDER BY a.id""";
        assertEquals(Arrays.asList(3000, 4000, null, 6000, 7000), column(connection, query));
    }

    @Test
    void hashedExpressionRaisesNoErrorOfDomain() throws SQLException {
        run(connection, "CREATE DOMAIN odd AS int CHECK (VALUE % 2 = 1)");
        assertEquals(List.of(3L), column(connection, """
                SELECT count((SELECT b.id FROM item b WHERE b.id % 2 = 1 AND (b.id + 0)::odd = a.id))
                FROM item a WHERE id <= 5"""));
    }

    @Test
    void existsOverJoinUsesExpressionIndex() throws SQLException {
        run(connection, "UPDATE item SET name = 'N' || id; CREATE INDEX ON item (lower(name))");
        assertReadsFewRows("""
                SELECT id FROM item a WHERE id = 5
                AND EXISTS (SELECT FROM item b JOIN item c ON c.sku = b.id WHERE lower(b.name) = lower(a.name))""", 5);
    }

    /** A plan that compares all pairs of rows reads them from memory or a spill file, so only the plan can show it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            item b WHERE b.name::bigint = a.id AND b.name <> 'old'                | 30000
            item b WHERE b.name ~ '^[0-9]+$' AND b.name::bigint = a.id            | 30000
            item b WHERE b.shop = a.shop AND b.id::text = a.name                  | 30000
            item b JOIN item c ON c.name = b.id::text WHERE b.sku + c.sku = a.sku | 10000
            item b WHERE b.name = md5(a.name)                                     | 0""")
    void existsJoinsOnKeyThatCanFail(String subquery, long count) throws SQLException {
        run(connection, "UPDATE item SET name = id WHERE id > 10000; SET work_mem = '256kB'");
        String query = "SELECT count(*) FROM item a WHERE EXISTS (SELECT FROM " + subquery + ")";
        String plan = column(connection, "EXPLAIN " + query).toString();
        assertTrue(plan.contains("on error Correlate"), plan);
        assertEquals(List.of(count), column(connection, query));
        assertEquals(List.of(40000 - count), column(connection, query.replace("EXISTS", "NOT EXISTS")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count((SELECT max(b.id) FROM item b WHERE b.name = a.id::text)) FROM item a                           | 30000
            count(c.id) FROM item a, LATERAL (SELECT b.id FROM item b WHERE b.name = (a.id + 1)::text) c          | 30000
            count(*) FROM item a LEFT JOIN LATERAL (SELECT FROM item b WHERE b.name = md5(a.name)) c ON true      | 40000""")
    void correlatedSubqueryHashesComputedKey(String query, long count) throws SQLException {
        run(connection, "UPDATE item SET name = id WHERE id > 10000");
        String plan = column(connection, "EXPLAIN SELECT " + query).toString();
        assertTrue(plan.contains("HashLookup"), plan);
        assertEquals(List.of(count), column(connection, "SELECT " + query));
    }

    @Test
    void subplanHashesKeyThatFailsOnlyForExcludedRows() throws SQLException {
        run(connection, "UPDATE item SET name = id WHERE id > 10");
        String plan = column(connection, """
                EXPLAIN ANALYZE SELECT EXISTS (SELECT FROM item b WHERE b.name ~ '^[0-9]+$' AND b.name::int = -a.id)
                FROM item a WHERE id <= 20""").toString();
        Matcher rows = Pattern.compile("HashLookup .*?actual rows=(\\d+)").matcher(plan);
        assertTrue(rows.find(), plan);
        assertEquals("40000", rows.group(1), plan); // Only the first run returns the whole table.
    }

    @Test
    void notInSearchesColumnThatCannotBeNull() throws SQLException {
        run(connection, "ALTER TABLE item ALTER sku SET NOT NULL");
        assertReadsFewRows("SELECT id FROM shop WHERE id = 2 AND (id, id) NOT IN (SELECT sku, shop FROM item)", 2);
    }

    /** Comparing 20 billion pairs of rows would take minutes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (sku, name) NOT IN (SELECT sku + 10, name FROM item)                | 10
            (sku, name) NOT IN (SELECT sku + 10, nullif(name, 'new') FROM item) | 10
            id = 1 OR (sku, name) IN (SELECT -sku, name FROM item)              | 1""")
    void inOnSeveralColumnsHashesSubquery(String condition, long count) throws SQLException {
        run(connection, """
                INSERT INTO item SELECT i, 1, i, 'old' FROM generate_series(40001, 150000) i;
                UPDATE item SET name = 'new' WHERE id = 150000; SET statement_timeout = '30s'""");
        assertEquals(
                List.of(count),
                column(connection, "SELECT count(*) FROM item WHERE name = 'old' AND (" + condition + ")"));
    }

    @Test
    void cursorFavorsFirstRows() throws SQLException {
        run(connection, "INSERT INTO item SELECT i, 1, i, 'old' FROM generate_series(40001, 150000) i; BEGIN");
        long before = rowsRead();
        run(connection, "DECLARE c CURSOR FOR SELECT id, name FROM item ORDER BY sku DESC");
        assertEquals(List.of(150000, 149999), column(connection, "FETCH 2 FROM c"));
        run(connection, "COMMIT");
        assertTrue(rowsRead() - before < 100);
    }

    @Test
    void boundOnRankReadsOnlyFirstRowsAndTheirPeers() throws SQLException {
        run(connection, "UPDATE item SET sku = 3 WHERE id IN (4, 5)");
        assertReadsFewRows(
                "SELECT count(name) FROM (SELECT name, rank() OVER (ORDER BY sku) r FROM item) t WHERE r <= 3", 5L);
    }

    private void assertScans(boolean scans, String ddl) throws SQLException {
        long before = rowsRead();
        run(connection, ddl);
        assertEquals(scans ? 40000 : 0, rowsRead() - before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (sku IS NOT NULL)                  | false
            (id > 0 AND NOT sku IS NULL)       | false
            (sku IS NOT NULL) NOT VALID        | true
            (sku > 0)                          | true
            (sku IS NOT NULL OR name IS NULL)  | true""")
    void checkSavesScanOfSetNotNull(String check, boolean scans) throws SQLException {
        run(connection, "ALTER TABLE item ADD CHECK " + check);
        assertScans(scans, "ALTER TABLE item ALTER sku SET NOT NULL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RANGE (id)  | FROM (1) TO (50000)            | (id >= 1 AND id < 50000)                            | false
            RANGE (id)  | FROM (1) TO (MAXVALUE)         | (id BETWEEN 1 AND 40000)                            | false
            RANGE (id)  | FROM (1) TO (50000)            | (id BETWEEN 1 AND 50000)                            | true
            RANGE (id)  | FROM (1) TO (50000)            | (id >= 1 AND id < 50000) NOT VALID                  | true
            RANGE (id)  | FROM (1) TO (50000)            | (id >= 1 AND id < 50000 OR sku = 0)                 | true
            RANGE (sku) | FROM (1) TO (50000)            | (sku >= 1 AND sku < 50000)                          | true
            RANGE (sku) | FROM (1) TO (50000)            | (sku IS NOT NULL AND sku >= 1 AND sku < 50000)      | false
            LIST (name) | IN ('old', 'new')              | (name = 'old')                                      | true
            LIST (name) | IN ('old', NULL)               | (name = 'old')                                      | false
            LIST (name) | IN ('old', NULL)               | (name IN ('old', NULL))                             | true
            HASH (id)   | WITH (MODULUS 1, REMAINDER 0)  | (id > 0)                                            | true""")
    void checkSavesScanOfAttach(String key, String bound, String check, boolean scans) throws SQLException {
        run(connection, "CREATE TABLE items (name text, sku int, shop int, id int) PARTITION BY " + key);
        run(connection, "ALTER TABLE item ADD CHECK " + check);
        assertScans(scans, "ALTER TABLE items ATTACH PARTITION item FOR VALUES " + bound);
    }

    @Test
    void checkSavesScanOfDefaultPartition() throws SQLException {
        run(connection, """
                CREATE TABLE items (LIKE item) PARTITION BY RANGE (sku);
                ALTER TABLE items ATTACH PARTITION item DEFAULT""");
        assertScans(true, "CREATE TABLE a PARTITION OF items FOR VALUES FROM (-9) TO (0)");
        run(connection, "ALTER TABLE item ADD CHECK (sku < 50000 OR sku >= 60000)");
        assertScans(false, "CREATE TABLE b PARTITION OF items FOR VALUES FROM (50000) TO (59000)");
        assertScans(true, "CREATE TABLE c PARTITION OF items FOR VALUES FROM (59000) TO (60001)");
    }

    @Test
    void attachAlsoNeedsProofOfBoundsOfAncestors() throws SQLException {
        run(connection, """
                CREATE TABLE items (LIKE item) PARTITION BY LIST (shop);
                CREATE TABLE second PARTITION OF items FOR VALUES IN (2) PARTITION BY RANGE (id);
                ALTER TABLE item ADD CHECK (id > 0)""");
        assertState(
                "23514",
                () -> run(connection, "ALTER TABLE second ATTACH PARTITION item FOR VALUES FROM (0) TO (MAXVALUE)"));
    }

    @Test
    void attachFollowsUncommittedChangesToChecks() throws SQLException {
        String attach = "ALTER TABLE items ATTACH PARTITION item FOR VALUES FROM (0) TO (MAXVALUE)";
        run(connection, """
                CREATE TABLE items (LIKE item) PARTITION BY RANGE (id);
                BEGIN; ALTER TABLE item ADD CONSTRAINT positive CHECK (id > 0); SAVEPOINT s;
                ALTER TABLE item DROP CONSTRAINT positive; INSERT INTO item VALUES (-1)""");
        assertState("23514", () -> run(connection, attach));
        run(connection, "ROLLBACK TO s");
        assertScans(false, attach);
    }

    @Test
    void planFollowsNumberOfRowsThatCallerReads() throws SQLException {
        run(connection, """
                INSERT INTO item SELECT i, 1, i, 'old' FROM generate_series(40001, 150000) i; -- Sorting is now cheaper.
                CREATE FUNCTION newest() RETURNS text LANGUAGE plpgsql AS $$
                DECLARE result text;
                BEGIN SELECT sku || name INTO result FROM item ORDER BY sku DESC; RETURN result; END $$""");
        assertReadsFewRows("SELECT newest()", "150000old");
        try (PreparedStatement query = connection.prepareStatement("SELECT name FROM item ORDER BY sku")) {
            for (int maxRows : List.of(0, 3, 0, 3)) {
                long before = rowsRead();
                query.setMaxRows(maxRows);
                assertEquals(
                        maxRows == 0 ? 150000 : 3,
                        column(query.executeQuery(), 1).size());
                assertEquals(maxRows == 0, rowsRead() - before >= 150000);
            }
        }
    }

    @Test
    void foreignKeyOnNewColumnIsEnforcedAtOnce() throws SQLException {
        run(connection, "BEGIN; ALTER TABLE item ADD origin int REFERENCES shop");
        assertState("23503", () -> run(connection, "UPDATE item SET origin = 3 WHERE id = 1"));
        run(connection, "UPDATE item SET origin = 2 WHERE id = 1");
        assertState("23503", () -> run(connection, "DELETE FROM shop WHERE id = 2"));
        run(connection, "COMMIT");
        assertState("23503", () -> run(connection, "DELETE FROM shop WHERE id = 2"));
        assertEquals(List.of(true), column(connection, "SELECT bool_and(convalidated) FROM pg_constraint"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE item ADD origin int DEFAULT 3",
                "ALTER TABLE item ADD origin int DEFAULT 3; ALTER TABLE item ALTER origin DROP DEFAULT",
                "ALTER TABLE item ADD origin int GENERATED ALWAYS AS (nullif(id, 1)) STORED",
                "ALTER TABLE item ADD origin int; UPDATE item SET origin = 3 WHERE id = 9",
                "ALTER TABLE item ADD origin int; ALTER TABLE item ALTER origin TYPE int USING nullif(id, 1)",
                "ALTER TABLE item ADD origin int; UPDATE item SET origin = 3 WHERE id = 9; COMMIT; BEGIN"
            })
    void foreignKeyChecksNewColumnThatHasValues(String statements) throws SQLException {
        run(connection, "BEGIN; " + statements);
        assertState("23503", () -> run(connection, "ALTER TABLE item ADD FOREIGN KEY (origin) REFERENCES shop"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"(sku IS NOT NULL) NOT VALID", "(name IS NOT NULL)", "(sku IS NOT NULL OR id = 9)"})
    void onlyValidCheckOfSameColumnProvesNotNull(String check) throws SQLException {
        run(connection, "UPDATE item SET sku = NULL WHERE id = 9; ALTER TABLE item ADD CHECK " + check);
        assertState("23502", () -> run(connection, "ALTER TABLE item ALTER sku SET NOT NULL"));
    }
}
