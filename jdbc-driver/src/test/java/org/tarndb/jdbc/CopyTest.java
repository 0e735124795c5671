package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.TarnException;

class CopyTest {
    @TempDir
    Path directory;

    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("allowed_locations", directory.toString());
        connection = DriverManager.getConnection("jdbc:tarn:mem:", properties);
        statement = connection.createStatement();
        statement.execute("CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(12) DEFAULT 'none')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private int load(String sql, String data) throws SQLException {
        connection.unwrap(CopyStreams.class).setCopyInput(new StringReader(data));
        return statement.executeUpdate(sql);
    }

    private String export(String sql) throws SQLException {
        StringWriter out = new StringWriter();
        statement.unwrap(CopyStreams.class).setCopyOutput(out);
        statement.execute(sql);
        return out.toString();
    }

    /** A transaction may lock 8,192 rows. The file has more, but the statement fails at its second. */
    @Test
    void locksNoTableForRecordsThatItHasNotLoaded() throws Exception {
        String url = "jdbc:tarn:" + directory.resolve("db") + ";memory_limit=16MB;allowed_locations="
                + directory.resolve("files");
        Path file = Files.writeString(
                Files.createDirectory(directory.resolve("files")).resolve("rows.txt"), "1\n".repeat(9000));
        try (Connection loader = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url);
                Statement load = loader.createStatement();
                Statement insert = other.createStatement()) {
            load.execute("CREATE TABLE l (id int PRIMARY KEY)");
            loader.setAutoCommit(false);
            assertEquals(
                    "23505",
                    assertThrows(SQLException.class, () -> load.execute("COPY l FROM '" + file + "'"))
                            .getSQLState());
            assertEquals(1, insert.executeUpdate("INSERT INTO l VALUES (0)"));
        }
    }

    @Test
    void shortFirstLinesDoNotLockTable() throws Exception {
        String url = "jdbc:tarn:" + directory.resolve("db") + ";memory_limit=64MB;allowed_locations="
                + directory.resolve("files");
        Path file = Files.createDirectory(directory.resolve("files")).resolve("rows.txt");
        try (Connection loader = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url);
                Statement load = loader.createStatement();
                Statement insert = other.createStatement()) {
            load.execute("CREATE TABLE l (id int PRIMARY KEY, body text)");
            load.execute("COPY (SELECT i, CASE WHEN i > 1000 THEN repeat('x', 10000) END"
                    + " FROM generate_series(1, 1200) i) TO '" + file + "'");
            load.execute("BEGIN; COPY l FROM '" + file + "'");
            insert.execute("SET lock_timeout = '1ms'");
            assertEquals(1, insert.executeUpdate("INSERT INTO l VALUES (0, 'a')"));
        }
    }

    @Test
    void distinguishesNullFromEmpty() throws SQLException {
        assertEquals(3, load("COPY t FROM STDIN CSV HEADER", "id,s\r\n1,\r\n2,\"\"\r\n3,\"a,\"\"\nb\""));
        assertEquals("1\t\\N\n2\t\n3\ta,\"\\nb\n", export("COPY t TO STDOUT"));
        assertEquals("s\n\n\"\"\n\"a,\"\"\nb\"\n", export("COPY (SELECT s FROM t) TO STDOUT (FORMAT csv, HEADER)"));
    }

    @Test
    void doubledQuoteIsNoEscapeIfAnotherIsSpecified() throws SQLException {
        load("COPY t FROM STDIN CSV ESCAPE '#'", "1,\"a\"\"b\"\n2,\"#\"#\"##\"\n3,\"\"\"\"\n");
        assertEquals("1\tab\n2\t\"\"#\n3\t\n", export("COPY t TO STDOUT"));
    }

    @Test
    void decodesEscapesUpToEndMarker() throws SQLException {
        assertEquals(1, load("COPY t FROM stdin", "1\t\\303\\xa9\\101\\q\\\\N$\n\\.\nignored"));
        assertEquals(1, load("COPY t (id) FROM stdin", "2"));
        assertEquals("1,éAq\\N$\n2,none\n", export("COPY t TO STDOUT CSV"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "CSV",
                "(DELIMITER ',', NULL 'nil', HEADER)",
                "CSV QUOTE '#' DELIMITER ';'",
                "CSV ESCAPE '\\'",
                "(ENCODING 'WIN1252')"
            })
    void roundTripsThroughFile(String options) throws SQLException {
        Random random = new Random(1);
        String alphabet = "aN.é,;#\"\\\t\r\n ";
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
            for (int i = 0; i < 2000; i++) {
                insert.setInt(1, i);
                insert.setString(
                        2,
                        i % 10 == 9
                                ? null
                                : random.ints(i % 10, 0, alphabet.length())
                                        .mapToObj(n -> alphabet.substring(n, n + 1))
                                        .collect(Collectors.joining()));
                insert.execute();
            }
        }
        String before = export("COPY t TO STDOUT");
        String target = " '" + directory.resolve("data") + "' " + options;
        assertEquals(2000, statement.executeUpdate("COPY t TO" + target));
        statement.execute("TRUNCATE TABLE t");
        assertEquals(2000, statement.executeUpdate("COPY t FROM" + target));
        assertEquals(before, export("COPY t TO STDOUT"));
    }

    @Test
    void reportsLocationInContextField() {
        for (String value : List.of("nope", "é".repeat(50), "é".repeat(51))) {
            TarnException error = SqlErrors.unwrap(
                            assertThrows(SQLException.class, () -> load("COPY t FROM STDIN CSV", value + ",a\n")))
                    .orElseThrow();
            String quoted = value.length() > 50 ? "é".repeat(50) + "..." : value;
            assertEquals("COPY t, line 1, column id: \"" + quoted + "\"", error.context());
            assertFalse(error.primaryMessage().contains("COPY"), error::primaryMessage);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2,abcdefghijklm|22001|line 3, column s",
                "2|22P04|line 3",
                "2,a,b|22P04|line 3",
                "2,\"a|22P04|line 3",
                "2,a\"b|22P04|line 3",
                "1,a|23505|line 3",
                ",a|23502|line 3"
            })
    void reportsBadRowAndLoadsNothing(String row, String state, String location) throws SQLException {
        connection.setAutoCommit(false);
        SQLException error =
                assertThrows(SQLException.class, () -> load("COPY t FROM STDIN CSV", "1,\"a\nb\"\n" + row + "\n"));
        assertEquals(state, error.getSQLState());
        assertTrue(error.toString().contains(location), error::toString);
        assertEquals("", export("COPY t TO STDOUT"));
    }

    @Test
    void readsQuotesInsideCsvField() throws SQLException {
        load("COPY t FROM STDIN CSV", "1,a\"b,\"c\n2, \"x\"\"y\" \n");
        assertEquals("1\tab,c\n2\t x\"y \n", export("COPY t TO STDOUT"));
    }

    @Test
    void obeysExternalAccessPolicy() throws SQLException {
        assertFails("42501", "COPY t TO '" + directory + "/../x'");
        assertFails("42501", "COPY t FROM '" + directory + "/../x'");
        assertFails("58P01", "COPY t FROM '" + directory + "/x'");
        assertFails("55000", "COPY t FROM STDIN");
        assertFails("0A000", "COPY t FROM PROGRAM 'ls'");
        connection.setReadOnly(true);
        assertFails("25006", "COPY t TO '" + directory + "/x'");
        assertFails("25006", "COPY t FROM STDIN");
        assertEquals("", export("COPY t TO STDOUT"));
    }

    @Test
    void appliesLoadOptions() throws SQLException {
        assertEquals(
                3,
                load(
                        "COPY t FROM STDIN (FORMAT csv, HEADER match, DEFAULT 'D', FORCE_NULL (s), FORCE_NOT_NULL (s), ON_ERROR ignore) WHERE id < 4",
                        "id,s\n1,D\nx,y\n2,\n3,\"\"\n4,a\n"));
        assertEquals(
                "1 row was skipped due to data type incompatibility",
                statement.getWarnings().getMessage());
        assertEquals("1,\"none\"\n2,\"\"\n3,\n", export("COPY t TO STDOUT CSV FORCE QUOTE s"));
        Sql.assertState("22P04", () -> load("COPY t FROM STDIN (HEADER match)", "s\tid\n"));
        Sql.assertState("22P02", () -> load("COPY t (id) FROM STDIN (ON_ERROR ignore, REJECT_LIMIT 1)", "x\ny\n"));
    }

    @Test
    void convertsFieldsBeforeItMissesOne() throws SQLException {
        assertEquals(2, load("COPY t FROM STDIN (FORMAT csv, ON_ERROR ignore)", "1,tea\n2,salt\n2 rows exported\n"));
        assertEquals(1, load("COPY t FROM STDIN (ON_ERROR ignore)", "3\tjam\n\n(1 row)\n"));
        Sql.assertState("22P02", () -> load("COPY t FROM STDIN CSV", "total\n"));
        Sql.assertState("22P04", () -> load("COPY t FROM STDIN (FORMAT csv, ON_ERROR ignore)", "4\n"));
        Sql.assertState("22P04", () -> load("COPY t FROM STDIN (FORMAT csv, ON_ERROR ignore)", "x,y,z\n"));
    }

    @Test
    void storesNoStringThatItCouldNotLoad() throws SQLException {
        statement.execute("CREATE EXTENSION hstore");
        Connection db = statement.getConnection();
        for (String bad : List.of("a\0b", "a\uD83D", "\uDE00b")) {
            for (String sql : List.of(
                    "INSERT INTO t VALUES (1, '%s')",
                    "CREATE TABLE \"%s\" ()", "COMMENT ON TABLE t IS $$%s$$", "CREATE TYPE e AS ENUM ('%s')")) {
                Sql.assertState("22021", () -> statement.execute(sql.formatted(bad)));
            }
            for (Object value : List.of(
                    bad,
                    new StringReader(bad),
                    new String[][] {{bad}},
                    db.createArrayOf("text", new String[] {bad}),
                    Map.of("key", bad))) {
                try (PreparedStatement insert = db.prepareStatement("INSERT INTO t VALUES (1, ?::text)")) {
                    Sql.assertState("22021", () -> {
                        insert.setObject(1, value);
                        insert.execute();
                    });
                }
            }
            Sql.assertState("22021", () -> load("COPY t FROM STDIN CSV", "1," + bad + "\n"));
        }
        // A statement that differs only in a literal can share a plan without being parsed.
        for (int id = 0; id < 8; id++) {
            statement.execute("INSERT INTO t VALUES (" + id + ", '\uD83D\uDE00')");
        }
        Sql.assertState("22021", () -> statement.execute("INSERT INTO t VALUES (9, 'a\0')"));
    }

    @Test
    void computesNoValueThatItCouldNotLoad() {
        assertFails("22008", "SELECT timestamp '294246-12-31 23:59:59.9'::timestamp(0)");
        assertFails("22009", "SELECT timetz '10:00Z' AT TIME ZONE interval '16 hours'");
        assertFails("54001", "SELECT json_build_array((repeat('[', 500) || repeat(']', 500))::json)");
    }

    @Test
    void keepsIdentityValuesAndComputesGeneratedColumns() throws SQLException {
        statement.execute(
                "CREATE TABLE g (id INT GENERATED ALWAYS AS IDENTITY, n INT GENERATED ALWAYS AS (id * 2) STORED UNIQUE, b BOOL)");
        load("COPY g FROM STDIN", "7\tyes\n");
        load("COPY g (b) FROM STDIN CSV", "\n");
        assertEquals("7,14,t\n1,2,\n", export("COPY (TABLE g) TO STDOUT CSV"));
        assertTrue(Sql.assertState("23505", () -> load("COPY g (id) FROM STDIN", "3\n7\n4\n"))
                .toString()
                .contains("line 2"));
    }

    @Test
    void locatesInvalidBytes() throws Exception {
        Path file = Files.writeString(directory.resolve("data"), "1,a\n2,é\n", StandardCharsets.ISO_8859_1);
        assertTrue(Sql.assertState("22021", () -> statement.execute("COPY t FROM '" + file + "' CSV"))
                .toString()
                .contains("line 2, column s"));
        Sql.assertState("22021", () -> load("COPY t FROM STDIN CSV", "1,a\0b\n"));
        Sql.assertState("22021", () -> load("COPY t FROM STDIN", "1\ta\\000b\n"));
    }

    private void assertFails(String state, String sql) {
        assertEquals(
                state,
                assertThrows(SQLException.class, () -> statement.execute(sql)).getSQLState(),
                sql);
    }
}
