package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.jdbc.RouteExtension.Route;
import org.tarndb.planner.function.Extension;

/** Tests the uses of extensions that the scripts {@code extension-*.sql} cannot reach. */
class ExtensionTest {
    private static final String TRIPS = """
            CREATE EXTENSION routes CASCADE;
            CREATE TABLE trip (id int PRIMARY KEY, r route CHECK (stop(r, 1) <> 'X'));
            CREATE INDEX by_stop ON trip USING gin (r);
            CREATE INDEX ON trip (stop(r, 1));
            INSERT INTO trip SELECT g, ('s' || g || '>end')::route FROM generate_series(1, 2000) g""";

    /** A follower, or recovery with less memory, could not apply a commit that had accepted the row. */
    @Test
    void operatorClassRejectsRowBeyondBuildCursor() throws SQLException {
        try (Connection connection = Sql.connect();
                Statement statement = connection.createStatement()) {
            run(connection, TRIPS + "; DROP INDEX by_stop");
            statement.execute("CREATE INDEX ON trip USING gin (r) WITH (max_rows_per_second = 1) ONLINE NOWAIT");
            assertState("38000", () -> run(connection, "INSERT INTO trip VALUES (5000, 'nowhere')"));
        }
    }

    @Test
    void thirdPartyAddsTypeOperatorAndOperatorClass() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:routes;keep_open=false")) {
            assertState("42704", () -> run(connection, "CREATE EXTENSION routes"));
            run(
                    connection,
                    "CREATE USER eve; GRANT CREATE ON DATABASE \""
                            + column(connection, "SELECT current_database()").get(0) + "\" TO eve; SET ROLE eve");
            run(connection, "CREATE EXTENSION hstore; DROP EXTENSION hstore");
            assertState("42501", () -> run(connection, "CREATE EXTENSION routes CASCADE"));
            run(connection, "RESET ROLE;" + TRIPS);
            assertState("2BP01", () -> run(connection, "DROP EXTENSION citext"));
            assertState("22P02", () -> column(connection, "SELECT ''::route"));
            assertState("38000", () -> column(connection, "SELECT stop('a', 2)"));
            assertState("23514", () -> run(connection, "INSERT INTO trip VALUES (0, 'x>y')"));
            Route route = new Route(List.of("a", "s7"));
            assertEquals(List.of(route), query(connection, "INSERT INTO trip VALUES (0, ?) RETURNING r", route));
            String search = "SELECT id FROM trip WHERE r @> 's7' ORDER BY id + 0";
            assertTrue(column(connection, "EXPLAIN " + search).toString().contains("by_stop"));
            try (Connection fork = DriverManager.getConnection("jdbc:tarn:mem:;template=routes")) {
                run(connection, "DROP EXTENSION citext CASCADE");
                assertEquals(List.of("plpgsql"), column(connection, "SELECT extname FROM pg_extension"));
                assertEquals(List.of(0, 7), column(fork, search));
            }
        }
    }

    @Test
    void timeoutStopsInputOfExtensionType() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(connection, "CREATE EXTENSION routes CASCADE; SET statement_timeout = 100");
            assertEquals(
                    "57014",
                    assertThrows(SQLException.class, () -> column(connection, "SELECT lower('ENDLESS')::route"))
                            .getSQLState());
        }
    }

    @Test
    void convertsParametersAndResults() throws SQLException {
        try (Connection connection = Sql.connect()) {
            run(
                    connection,
                    "CREATE EXTENSION citext; CREATE EXTENSION hstore; CREATE TABLE t (c citext UNIQUE, h hstore)");
            Map<String, String> pairs = Map.of("a\"", "=>");
            assertEquals(List.of(pairs), query(connection, "INSERT INTO t VALUES (?, ?) RETURNING h", "Ab", pairs));
            assertEquals(
                    List.of("Ab"), query(connection, "SELECT c FROM t WHERE h @> ? AND c = ?::citext", pairs, "aB"));
            // As with pgjdbc, a string parameter is a varchar unless it is sent as OTHER.
            assertEquals(List.of(), query(connection, "SELECT c FROM t WHERE c = ?", "aB"));
            try (PreparedStatement statement = connection.prepareStatement("SELECT h FROM t WHERE c = ?")) {
                statement.setObject(1, "aB", Types.OTHER);
                ResultSet rows = statement.executeQuery();
                assertTrue(rows.next());
                assertEquals("\"a\\\"\"=>\"=>\"", rows.getString(1));
                assertEquals("hstore", rows.getMetaData().getColumnTypeName(1));
            }
        }
    }

    @Test
    void dumpRecreatesExtensionsAndTheirUsers(@TempDir Path directory) throws SQLException {
        String url = "jdbc:tarn:mem:;allowed_locations=" + directory;
        try (Connection original = DriverManager.getConnection(url);
                Connection copy = DriverManager.getConnection(url)) {
            run(original, """
                    CREATE SCHEMA x; CREATE EXTENSION hstore SCHEMA x; CREATE EXTENSION pg_trgm SCHEMA x;
                    CREATE EXTENSION routes CASCADE; CREATE EXTENSION btree_gin SCHEMA pg_catalog;
                    COMMENT ON EXTENSION plpgsql IS 'built in'; SET search_path = public, x;
                    CREATE DOMAIN label AS citext;
                    CREATE TABLE t (c label PRIMARY KEY, h hstore CHECK (h ? 'a'), r route[], s text, n int);
                    CREATE INDEX ON t USING gin (s gin_trgm_ops, h, n);
                    CREATE VIEW v AS SELECT c, h -> 'a' AS a, akeys(h), r FROM t WHERE s % 'word';
                    INSERT INTO t VALUES ('A', 'a=>"\t"', '{a>b}', 'words', 1); RESET search_path""");
            List<?> dump = column(original, "SHOW CREATE DATABASE");
            for (Object statement : dump) {
                if (!statement.toString().startsWith("COPY ")) {
                    run(copy, statement.toString());
                }
            }
            run(original, "COPY t TO '" + directory.resolve("t") + "'");
            run(copy, "COPY t FROM '" + directory.resolve("t") + "'");
            assertEquals(dump, column(copy, "SHOW CREATE DATABASE"));
            assertEquals(List.of("(A,\"\t\",{a},{a>b})"), column(copy, "SELECT v::text FROM v WHERE c = 'a'"));
        }
    }

    @Test
    void dropWaitsForTransactionThatStartsToUseExtension() throws SQLException {
        String url = "jdbc:tarn:mem:extension_locks;keep_open=false";
        try (Connection user = DriverManager.getConnection(url);
                Connection dropper = DriverManager.getConnection(url)) {
            run(user, "CREATE EXTENSION pg_trgm; CREATE EXTENSION citext; CREATE TABLE t (s text)");
            run(dropper, "SET lock_timeout = 1");
            for (String use : List.of(
                    "CREATE INDEX ON t USING gin (s gin_trgm_ops)",
                    "CREATE VIEW v AS SELECT s % 'a' AS b FROM t",
                    "ALTER TABLE t ADD CHECK (similarity(s, 'a') > 0)",
                    "CREATE TABLE u (c citext[])")) {
                run(user, "BEGIN; " + use);
                assertState("55P03", () -> run(dropper, "DROP EXTENSION pg_trgm, citext"));
                run(user, "ROLLBACK");
            }
        }
    }

    @Test
    @Tag("slow")
    void missingProviderPreventsOpeningAndLosesNothing(@TempDir Path directory) throws Exception {
        Path closed = directory.resolve("closed");
        Path crashed = directory.resolve("crashed");
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + closed)) {
            run(connection, TRIPS);
            try (Stream<Path> files = Files.walk(closed)) {
                for (Path file : files.toList()) {
                    try {
                        Files.copy(file, crashed.resolve(closed.relativize(file)));
                    } catch (NoSuchFileException e) {
                        // A background thread has deleted an unused run.
                    }
                }
            }
        }
        try (URLClassLoader loader = loaderWithoutRoutes()) {
            Driver driver = (Driver) loader.loadClass(TarnDriver.class.getName())
                    .getConstructor()
                    .newInstance();
            for (Path database : List.of(closed, crashed)) {
                String url = "jdbc:tarn:" + database;
                SQLException e = assertState("58P01", () -> driver.connect(url, new Properties()));
                assertTrue(String.valueOf(e.getMessage()).contains("needs extension \"routes\""), e.getMessage());
                try (Connection connection = DriverManager.getConnection(url)) {
                    assertEquals(List.of(2000L), column(connection, "SELECT count(*) FROM trip WHERE r @> 'end'"));
                    run(connection, "ALTER TABLE trip ADD late route DEFAULT 'a>b'");
                    run(connection, "SET online_ddl = prefer; DROP EXTENSION routes CASCADE");
                    run(connection, "CHECKPOINT");
                }
                try (Connection connection = driver.connect(url, new Properties())) {
                    run(connection, "UPDATE trip SET id = id");
                    run(connection, "VACUUM FULL; CHECKPOINT");
                    assertEquals(List.of(2000L), column(connection, "SELECT count(trip.*) FROM trip"));
                    for (String sql : List.of(
                            "SELECT tarn_undo()",
                            "SELECT id FROM trip AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations)")) {
                        e = assertState("58P01", () -> column(connection, sql));
                        assertTrue(
                                String.valueOf(e.getMessage()).contains("restore point needs extension \"routes\""),
                                e.getMessage());
                    }
                }
                try (Connection connection = DriverManager.getConnection(url)) {
                    run(connection, (String)
                            column(connection, "SELECT tarn_undo()").get(0));
                    assertEquals(
                            List.of(2000L),
                            column(connection, "SELECT count(*) FROM trip WHERE r @> 'end' AND late @> 'b'"));
                }
            }
        }
    }

    private static URLClassLoader loaderWithoutRoutes() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(new File(entry).toURI().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                List<URL> found = new ArrayList<>();
                for (URL url : Collections.list(super.getResources(name))) {
                    try (InputStream in = url.openStream()) {
                        if (!name.endsWith(Extension.class.getName())
                                || !new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                        .contains(RouteExtension.class.getName())) {
                            found.add(url);
                        }
                    }
                }
                return Collections.enumeration(found);
            }
        };
    }

    @Test
    @Tag("slow")
    void trigramIndexChangesNoResult() throws SQLException {
        Random random = new Random(32);
        try (Connection connection = Sql.connect()) {
            run(connection, """
                    CREATE EXTENSION pg_trgm; CREATE EXTENSION citext;
                    CREATE TABLE plain (id int PRIMARY KEY, s text, c citext); CREATE TABLE indexed (LIKE plain);
                    CREATE INDEX trigrams ON indexed USING gin (s gin_trgm_ops, c gin_trgm_ops)""");
            List<String> texts =
                    Stream.generate(() -> randomText(random)).limit(600).toList();
            query(
                    connection,
                    "INSERT INTO plain SELECT n, s, s FROM unnest(?::text[]) WITH ORDINALITY u (s, n) RETURNING 1",
                    (Object) texts.toArray(String[]::new));
            run(connection, "INSERT INTO indexed TABLE plain");
            List<String> conditions = List.of(
                    "s LIKE ?",
                    "s ILIKE ?",
                    "c LIKE ?",
                    "s LIKE ? ESCAPE 'b'",
                    "s = ?",
                    "c = ?",
                    "s % ?",
                    "? % c",
                    "? <% s",
                    "s %> ?",
                    "s <% ?",
                    "? <<% s",
                    "c %>> ?");
            int searches = 0;
            for (int i = 0; i < 260; i++) {
                for (String measure : List.of("", "word_", "strict_word_")) {
                    run(connection, "SET pg_trgm." + measure + "similarity_threshold = " + random.nextInt(11) / 10.0);
                }
                StringBuilder pattern = new StringBuilder(texts.get(random.nextInt(texts.size())));
                for (int edits = random.nextInt(3); edits > 0 && !pattern.isEmpty(); edits--) {
                    int at = random.nextInt(pattern.length());
                    pattern.replace(
                            at,
                            at + 1,
                            List.of("%", "_", "\\" + pattern.charAt(at), "A").get(random.nextInt(4)));
                }
                String where = " WHERE "
                        + conditions
                                .get(i % conditions.size())
                                .replace("?", "'" + pattern + (random.nextBoolean() ? "%" : " ") + "'")
                        + " ORDER BY id + 0";
                assertEquals(
                        column(connection, "SELECT id FROM plain" + where),
                        column(connection, "SELECT id FROM indexed" + where),
                        where);
                searches += column(connection, "EXPLAIN SELECT id FROM indexed" + where)
                                .toString()
                                .contains("trigrams")
                        ? 1
                        : 0;
            }
            assertTrue(searches > 80, "searches: " + searches);
        }
    }

    private static String randomText(Random random) {
        String alphabet = "aaAbBcdéÉİiΣς日1   -%_";
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(14), 0, alphabet.length()).forEach(i -> text.append(alphabet.charAt(i)));
        return text + (random.nextBoolean() ? " " : "");
    }

    private static List<?> query(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return column(statement.executeQuery(), 1);
        }
    }
}
