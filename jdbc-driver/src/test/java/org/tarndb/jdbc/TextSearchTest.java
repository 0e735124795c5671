package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the uses of text search that the script {@code functions/text-search.sql} cannot reach. */
class TextSearchTest {
    private static final String URL = "jdbc:tarn:mem:;allowed_locations=*";

    private final Connection connection = DriverManager.getConnection(URL);
    private final Random random = new Random(1);

    TextSearchTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void preservesValuesInParametersDumpsAndCopies(@TempDir Path directory) throws SQLException {
        run(connection, """
                CREATE TABLE t (v tsvector, q tsquery CHECK (q <> 'x'), c regconfig DEFAULT 'german', body text,
                    g tsvector GENERATED ALWAYS AS (to_tsvector('english', body)) STORED, u tsvector)""");
        run(connection, "CREATE INDEX ON t USING gin (to_tsvector(c, body))");
        run(connection, """
                CREATE TRIGGER u BEFORE INSERT ON t FOR EACH ROW
                    EXECUTE FUNCTION tsvector_update_trigger(u, 'pg_catalog.simple', body)""");
        List<?> schema = column(connection, "SHOW CREATE DATABASE");
        List<String> values = List.of("'a\\\\b':1A,3 'it''s'", "'a':*B <2> !'b'", "english", "Mills");
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t (v, q, c, body) VALUES (?, ?, ?, ?)");
        for (int i = 0; i < values.size(); i++) {
            insert.setString(i + 1, values.get(i));
        }
        insert.execute();
        Path file = directory.resolve("rows");
        run(connection, "COPY t TO '" + file + "'");
        try (Connection copy = DriverManager.getConnection(URL)) {
            for (Object sql : schema) {
                run(
                        copy,
                        sql.toString().replaceFirst("(?i)FROM STDIN", Matcher.quoteReplacement("FROM '" + file + "'")));
            }
            assertEquals(schema, column(copy, "SHOW CREATE DATABASE"));
            PreparedStatement select = copy.prepareStatement("SELECT * FROM t WHERE g @@ to_tsquery(?, ?)");
            select.setString(1, "english");
            select.setString(2, "milling");
            ResultSet row = select.executeQuery();
            assertTrue(row.next());
            for (int i = 0; i < values.size(); i++) {
                assertEquals(values.get(i), row.getObject(i + 1));
            }
            assertEquals("'mills':1", row.getString("u"));
            assertEquals(Types.OTHER, row.getMetaData().getColumnType(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gin", "gist"})
    void indexFindsSameRowsAsScan(String method) throws SQLException {
        run(connection, "CREATE TABLE t (id int PRIMARY KEY, v tsvector)");
        run(connection, """
                INSERT INTO t SELECT i, CASE i % 20 WHEN 0 THEN NULL WHEN 1 THEN '' WHEN 2 THEN strip(v) ELSE v END
                FROM generate_series(1, 600) i,
                    LATERAL (SELECT format('w%s:1A w%s:2 w%s:3B', i % 37, i % 31, i % 29)::tsvector v) d""");
        run(connection, "CREATE INDEX words ON t USING " + method + " (v)");
        run(connection, "ANALYZE t");
        String sql = "SELECT id FROM t WHERE v @@ ? ORDER BY id + 0";
        assertTrue(column(connection, "EXPLAIN " + sql.replace("?", "'w1 & w2'"))
                .toString()
                .contains("words"));
        PreparedStatement indexed = connection.prepareStatement(sql);
        PreparedStatement scanned = connection.prepareStatement(sql.replace("v @@", "(v || '') @@"));
        connection.setAutoCommit(false);
        run(connection, "UPDATE t SET v = v || 'w3:1' WHERE id % 9 = 0");
        for (int i = 0; i < 150; i++) {
            String query = i == 0 ? "" : query(random.nextInt(4));
            indexed.setString(1, query);
            scanned.setString(1, query);
            assertEquals(column(scanned.executeQuery(), 1), column(indexed.executeQuery(), 1), query);
        }
    }

    @Test
    void limitsGrowthOfRewrittenQuery() {
        String sql = "SELECT ts_rewrite('a', $$SELECT 'a'::tsquery, (%s)::tsquery FROM generate_series(1, 100)$$)";
        String wide = sql.formatted("repeat('a | ', 20000) || 'a'");
        String deep = sql.formatted("repeat('!', 500) || 'a'");
        assertEquals(
                "54000",
                assertThrows(SQLException.class, () -> column(connection, wide)).getSQLState());
        assertEquals(
                "54001",
                assertThrows(SQLException.class, () -> column(connection, deep)).getSQLState());
    }

    private String query(int depth) {
        return pick("", "", "", "!")
                + (depth == 0
                        ? "w" + random.nextInt(8) + pick("", "", "", ":*", ":A", ":*BD")
                        : "(" + query(depth - 1) + pick("&", "|", "|", "<->", "<2>") + query(depth - 1) + ")");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
