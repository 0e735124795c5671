package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.txn.Database;

/**
 * Runs random statements on a table with inverted indexes, on a copy without them and, in the extended tier, on
 * PostgreSQL. The results must agree during builds, in transactions and after crashes. Odd seeds use the LSM engine.
 */
@Tag("slow")
class InvertedIndexTest {
    private static final int ROWS = 300;
    private static final int STEPS = Integer.getInteger("steps", 100);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\w+)");
    private static final Pattern VALUE = Pattern.compile("«(.*?)»");
    private static final List<String> EXTENSIONS = List.of("btree_gin", "pg_trgm", "hstore", "ltree");

    /** Each column's name, type and random value. */
    private static final List<String[]> COLUMNS = table("""
            n; int; $int
            d; numeric; $number
            s; varchar(200); $word
            a; int[]; $ints
            w; text[]; $words
            j; jsonb; $json
            p; jsonb; $json
            v; tsvector; $vector
            t; text; $text
            h; hstore; $pairs
            l; ltree; $ltree
            m; ltree[]; $ltrees
            """);

    /** Each index's definition, followed by conditions that it can answer. */
    private static final List<String[]> INDEXES = table("""
            gin (a); a @> $ints; a && $ints; a <@ $ints; a = $ints; $ints <@ a; a @> ARRAY[$int]
            gin (w, s, d); w @> $words; w && $words; s = $word; s > $word AND s <= $word; d = $number; $number > d
            gin (n) WHERE id % 2 = 0; n = $int AND id % 2 = 0; n = ANY ($ints) AND id % 2 = 0; n >= $int AND id % 2 = 0
            gin (j); j @> $json; j ?? $word; j ??| $words; j ??& $words; j @> ANY (ARRAY[$json, $json])
            gin (p jsonb_path_ops); p @> $json; $json <@ p; p @?? $path; p @@ $test
            gin ((p -> 'ab')); p -> 'ab' @> $json; p -> 'ab' ?? $word; p -> 'ab' @?? $path; p -> 'ab' @@ $test
            gin (v); v @@ $query; $query @@ v
            gist (to_tsvector('simple', t)); to_tsvector('simple', t) @@ $query
            gin (t gin_trgm_ops); t LIKE $pattern; t ILIKE $pattern; t % $text; $word <% t; t %>> $word; t = $text
            gin (h); h @> $pairs; h ?? $word; h ??| $words; h ??& $words
            gist (l); l <@ $ltree; l @> $ltree; $ltree @> l; l ~ $lquery; l ?? ARRAY[$lquery, $lquery]; l @ $labels
            gist (m); m <@ $ltree; m @> $ltree; $lquery ~ m; m @ $labels
            """);

    private final Set<Integer> usedIndexes = new TreeSet<>();
    private final Random random = new Random();
    private SimulatedFileSystem files = new SimulatedFileSystem();
    private DeterministicScheduler scheduler;
    private Connection connection;
    private @Nullable Connection postgres;
    private String url;
    private long seed;
    private int opened;
    private int moves;

    private static List<String[]> table(String text) {
        return text.lines().map(line -> line.split("; ")).toList();
    }

    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(1, 2)).map(i -> Sweep.seed() + i);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void changesNoResult(long testSeed) throws SQLException {
        seed = testSeed;
        random.setSeed(seed);
        open();
        load();
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(12)) {
                case 0 -> rebuild();
                case 1 -> crash();
                case 2, 3 -> transaction();
                case 4, 5, 6 -> writeSkew();
                default -> compare(write());
            }
            advanceJobs();
            compare(query());
        }
        finishBuilds();
        for (int index = 0; index < INDEXES.size(); index++) {
            for (int i = 1; i < INDEXES.get(index).length; i++) {
                for (int repeat = 0; repeat < 3; repeat++) {
                    String sql = expand("SELECT id FROM doc WHERE " + INDEXES.get(index)[i] + " ORDER BY id");
                    compare(sql);
                    if (outcome(connection, "EXPLAIN " + sql, repeat == 0)
                            .matches("(?s).*InvertedScan.*i" + index + ".*")) {
                        usedIndexes.add(index);
                    }
                }
            }
        }
        assertEquals(INDEXES.size(), usedIndexes.size(), usedIndexes::toString);
        checkTable();
    }

    private void open() throws SQLException {
        scheduler = new DeterministicScheduler(seed);
        Env env = new Env(new YieldingFileSystem(files, scheduler), scheduler, scheduler, scheduler, Entropy.system());
        String name = "inverted" + seed + "_" + opened++;
        DatabaseRegistry.registerInMemory(
                name, (address, options) -> Database.open(Path.of("/db").toAbsolutePath(), env, options));
        url = "jdbc:tarn:mem:" + name + ";keep_open=false;default_engine="
                + (seed % 2 == 0 ? "memory" : "lsm;memtable_size=64KB;large_value_size=60B");
        connection = DriverManager.getConnection(url);
        scheduler.runUntilIdle();
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        scheduler.close();
        if (postgres != null) {
            postgres.close();
        }
    }

    private void load() throws SQLException {
        if (ExternalPrograms.ENABLED) {
            postgres = DriverManager.getConnection(SqlScriptTest.createPostgresDatabase("inverted" + seed));
        }
        for (String extension : EXTENSIONS) {
            control("CREATE EXTENSION " + extension);
        }
        compare(COLUMNS.stream()
                .map(column -> column[0] + " " + column[1])
                .collect(Collectors.joining(", ", "CREATE TABLE doc (id int PRIMARY KEY, ", ")")));
        run(connection, "CREATE TABLE counter AS SELECT 0 AS n");
        for (int i = 0; i < INDEXES.size(); i += 2) {
            createIndex(i, "");
        }
        for (int first = 0; first < ROWS; first += 50) {
            compare(expand(IntStream.range(first, first + 50)
                    .mapToObj(this::row)
                    .collect(Collectors.joining(", ", "INSERT INTO doc VALUES ", ""))));
        }
        for (int i = 1; i < INDEXES.size(); i += 2) {
            createIndex(i, " ONLINE NOWAIT WITH (max_rows_per_second = 50)");
        }
    }

    private void createIndex(int index, String form) throws SQLException {
        run(connection, "CREATE INDEX i" + index + " ON doc USING " + INDEXES.get(index)[0] + form);
    }

    private boolean isBuilding() throws SQLException {
        return !column(connection, "SELECT 1 FROM information_schema.tarn_jobs WHERE phase <> 'DONE'")
                .isEmpty();
    }

    /** Runs the jobs for half a second. A pause ends a step, so that writers meet a partly built index. */
    private void advanceJobs() throws SQLException {
        for (int i = 0; i < 10; i++) {
            scheduler.advance(Duration.ofMillis(50).toNanos());
            scheduler.runUntilIdle();
        }
        for (Object job :
                column(connection, "SELECT name FROM information_schema.tarn_jobs WHERE phase = 'SCANNING'")) {
            if (random.nextInt(3) == 0) {
                run(connection, "ALTER JOB " + job + " PAUSE");
                scheduler.runUntilIdle();
                run(connection, "ALTER JOB " + job + " RESUME");
            }
        }
    }

    private void finishBuilds() throws SQLException {
        for (int i = 0; isBuilding(); i++) {
            assertTrue(i < 100, column(connection, "SELECT j::text FROM information_schema.tarn_jobs j")::toString);
            advanceJobs();
        }
    }

    private void rebuild() throws SQLException {
        if (isBuilding()) {
            return;
        }
        int index = random.nextInt(INDEXES.size());
        String online = " ONLINE NOWAIT WITH (max_rows_per_second = 100)";
        switch (random.nextInt(4)) {
            case 0 -> run(connection, "REINDEX INDEX i" + index + pick("", online));
            case 1 -> run(connection, "ALTER TABLE doc ALTER id TYPE int USING id + 0" + pick("", online));
            default -> {
                run(connection, "DROP INDEX i" + index);
                createIndex(index, online);
            }
        }
    }

    private void crash() throws SQLException {
        SimulatedFileSystem crashed = files.crash(random.nextLong());
        connection.close();
        scheduler.close();
        files = crashed;
        open();
        checkTable();
    }

    private void checkTable() throws SQLException {
        assertEquals(Set.of("OK"), Set.copyOf(column(connection, "CHECK TABLE doc")));
    }

    private void transaction() throws SQLException {
        control("BEGIN ISOLATION LEVEL " + pick("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"));
        control("SAVEPOINT s");
        for (int i = 0; i < 4; i++) {
            compare(write());
            compare(query());
            if (random.nextInt(3) == 0) {
                control(pick("SAVEPOINT s", "ROLLBACK TO s"));
                compare(query());
            }
        }
        control(pick("COMMIT", "COMMIT", "ROLLBACK"));
    }

    /** Each of two transactions reads what the other writes, so the later must fail if its search has changed. */
    private void writeSkew() throws SQLException {
        String condition = expand(condition(1));
        String search = "SELECT id FROM doc WHERE " + condition + " ORDER BY id";
        try (Connection reader = DriverManager.getConnection(url)) {
            run(reader, "BEGIN ISOLATION LEVEL SERIALIZABLE");
            String before = outcome(reader, search, true);
            control("BEGIN ISOLATION LEVEL SERIALIZABLE");
            column(connection, "TABLE counter");
            // Copying a matching row creates a phantom.
            compare(
                    random.nextBoolean()
                            ? write()
                            : "INSERT INTO doc SELECT -1 - " + random.nextInt(10_000) + ", "
                                    + COLUMNS.stream().map(column -> column[0]).collect(Collectors.joining(", "))
                                    + " FROM doc WHERE " + condition + " ORDER BY id LIMIT 1 ON CONFLICT DO NOTHING");
            control("COMMIT");
            assertEquals(before, outcome(reader, search, false), search);
            try {
                run(reader, "UPDATE counter SET n = n + 1");
                run(reader, "COMMIT");
                assertEquals(before, outcome(connection, search, false), "missed a conflict: " + search);
            } catch (SQLException e) {
                assertEquals("40001", e.getSQLState(), e::toString);
            }
        }
    }

    private void control(String sql) throws SQLException {
        run(connection, sql);
        if (postgres != null) {
            run(postgres, sql);
        }
    }

    private void compare(String sql) throws SQLException {
        String expected = outcome(connection, sql.replace(" doc ", " plain "), false);
        assertEquals(expected, outcome(connection, sql, random.nextBoolean()), sql);
        if (postgres != null) {
            assertEquals(outcome(postgres, sql, false), expected, "PostgreSQL: " + sql);
        }
    }

    /** Returns the first column or the update count. Passes the marked values as parameters or as literals. */
    private static String outcome(Connection target, String sql, boolean binds) throws SQLException {
        List<String> values = new ArrayList<>();
        String text = VALUE.matcher(sql).replaceAll(value -> {
            values.add(value.group(1));
            return binds ? "?::text" : Matcher.quoteReplacement("'" + value.group(1) + "'");
        });
        try (PreparedStatement statement = target.prepareStatement(text)) {
            for (int i = 0; binds && i < values.size(); i++) {
                statement.setString(i + 1, values.get(i));
            }
            return statement.execute()
                    ? column(statement.getResultSet(), 1).toString()
                    : "count " + statement.getUpdateCount();
        } catch (SQLException e) {
            throw new SQLException(e.getMessage() + " in " + sql, e.getSQLState(), e);
        }
    }

    private String query() {
        return expand(pick(
                        "SELECT id FROM doc WHERE # ORDER BY id",
                        "SELECT id FROM doc WHERE # ORDER BY id DESC LIMIT 5 OFFSET 1",
                        "SELECT count(*) FROM doc WHERE #",
                        "SELECT concat(id, a, t) FROM doc WHERE # ORDER BY n, id")
                .replace("#", condition(2)));
    }

    private String write() {
        String[] column = COLUMNS.get(random.nextInt(COLUMNS.size()));
        String some = " WHERE " + condition(1) + " AND id % 5 = " + random.nextInt(5);
        return expand(
                switch (random.nextInt(6)) {
                    case 0 -> "DELETE FROM doc" + some + " AND id % 7 = " + random.nextInt(7);
                    case 1, 2 -> "INSERT INTO doc VALUES " + row(random.nextInt(3 * ROWS)) + " ON CONFLICT DO NOTHING";
                    case 3 -> "UPDATE doc SET id = id + " + 1000 * ++moves + some + " AND id BETWEEN 0 AND 999";
                    default -> "UPDATE doc SET " + column[0] + " = " + column[2] + some;
                });
    }

    private String row(int id) {
        return COLUMNS.stream()
                .map(column -> random.nextInt(10) == 0 ? "NULL" : column[2])
                .collect(Collectors.joining(", ", "(" + id + ", ", ")"));
    }

    private String condition(int depth) {
        if (depth > 0 && random.nextBoolean()) {
            return "(" + condition(depth - 1) + pick(" AND ", " OR ", " OR ", " AND NOT ") + condition(depth - 1) + ")";
        }
        String[] index = INDEXES.get(random.nextInt(INDEXES.size()));
        return "(" + index[1 + random.nextInt(index.length - 1)] + ")";
    }

    /** Replaces each placeholder with a random value between the marks of {@link #VALUE}, and a cast. */
    private String expand(String sql) {
        return PLACEHOLDER.matcher(sql).replaceAll(match -> Matcher.quoteReplacement("«" + value(match.group(1))));
    }

    private String value(String kind) {
        return switch (kind) {
            case "int" -> number() + "»::int";
            case "number" -> number() + pick("", ".0", ".50", ".5") + "»::numeric";
            case "word" -> word() + "»::text";
            case "text" -> list(5, " ", this::word) + "»::text";
            case "ints" -> "{" + list(4, ",", () -> orNull(number())) + "}»::int[]";
            case "words" -> "{" + list(4, ",", () -> orNull(quoted())) + "}»::text[]";
            case "pairs" -> list(3, ",", () -> quoted() + "=>" + orNull(quoted())) + "»::hstore";
            case "ltree" -> list(4, ".", this::label) + "»::ltree";
            case "ltrees" -> "{" + list(3, ",", () -> '"' + list(3, ".", this::label) + '"') + "}»::ltree[]";
            case "lquery" -> level() + pick("", "." + level(), "." + level() + "." + level()) + "»::lquery";
            case "labels" ->
                pick("", "!") + labelPattern() + pick(" & ", " | ", " & !") + labelPattern() + "»::ltxtquery";
            case "json" -> json(2) + "»::jsonb";
            case "path" -> pick("", "strict ") + "$" + steps() + pick("", " ? (" + test("@", 1) + ")") + "»::jsonpath";
            case "test" -> pick("", "strict ") + test("$", 1) + "»::jsonpath";
            case "vector" ->
                list(6, " ", () -> lexeme() + ":" + (1 + random.nextInt(4)) + pick("", "A")) + "»::tsvector";
            case "query" -> textQuery(2) + "»::tsquery";
            case "pattern" -> pick("%", "%", "") + word() + pick("%", "_%", "% " + word() + "%", "") + "»::text";
            default -> throw new AssertionError(kind);
        };
    }

    /** Returns small numbers much more often than large ones. */
    private String number() {
        return Integer.toString((int) Math.pow(60, random.nextDouble()) - 2);
    }

    private String label() {
        return pick("a", "a", "b", "ab", "a-b", "a_b", "A", "c");
    }

    private String labelPattern() {
        return label() + pick("", "", "", "*", "@", "%");
    }

    private String level() {
        return pick("*", labelPattern(), pick("", "!") + labelPattern() + "|" + label() + pick("", "{,2}", "{2}"));
    }

    /** Includes words that are longer than a key. */
    private String word() {
        return random.nextInt(3) == 0 ? pick("", "AB", "Éa", "abcd", "1") : lexeme();
    }

    private String lexeme() {
        return random.nextBoolean()
                ? pick("ab", "abc", "b", "éa")
                : pick("abc", "abc", "bcd", "x".repeat(63)) + random.nextInt(24);
    }

    private String quoted() {
        return '"' + word() + '"';
    }

    private String name() {
        return pick("\"ab\"", "\"ab\"", "\"b\"", quoted());
    }

    private String scalar() {
        return pick(number(), number() + ".0", quoted(), pick("true", "false", "null"));
    }

    private String json(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> scalar();
            case 1 -> "[" + list(3, ",", () -> json(depth - 1)) + "]";
            default -> "{" + list(3, ",", () -> name() + ":" + json(depth - 1)) + "}";
        };
    }

    private String steps() {
        return list(2, "", () -> pick("." + name(), "." + name(), "[*]", "[0]", ".*", ".**"));
    }

    private String test(String root, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 6)) {
            case 0 -> "exists(" + root + steps() + ")";
            case 1, 2 -> root + steps() + pick(" == ", " == ", " != ", " > ") + scalar();
            case 3 -> "!(" + test(root, 0) + ")";
            default -> test(root, 0) + pick(" && ", " || ") + test(root, 0);
        };
    }

    private String textQuery(int depth) {
        return depth == 0 || random.nextBoolean()
                ? pick("", "", "", "!") + lexeme() + pick("", "", ":*", ":A")
                : "(" + textQuery(depth - 1) + pick(" & ", " | ", " <-> ") + textQuery(depth - 1) + ")";
    }

    private String orNull(String value) {
        return random.nextInt(15) == 0 ? "NULL" : value;
    }

    private String list(int max, String separator, Supplier<String> element) {
        int size = random.nextInt(10) == 0 ? 0 : 1 + random.nextInt(max);
        return Stream.generate(element).limit(size).collect(Collectors.joining(separator));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
