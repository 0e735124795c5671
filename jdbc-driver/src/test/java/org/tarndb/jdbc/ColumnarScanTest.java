package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;

/** Tests scans of columnar blocks through SQL, mostly by comparing an LSM table with a memory table. */
class ColumnarScanTest {
    private static final int ROWS = 2500;

    /** Expressions of a number {@code #}. Most ascend with it, so that the ranges of blocks differ. */
    private static final List<Column> COLUMNS = List.of(
            new Column("i", "int", "# * 3 - 2000"),
            new Column("sm", "smallint", "CASE WHEN # % 5 <> 0 AND # / 500 <> 2 THEN # / 100 END"),
            new Column("big", "bigint", "(# - 1000)::bigint * 1000000000000"),
            new Column("n", "numeric(15, 2)", "CASE WHEN # % 1201 = 7 THEN 'NaN' ELSE # * 0.125 - 50 END"),
            new Column("d", "date", "CASE WHEN # = 9 THEN '-infinity' ELSE date '2020-01-01' + # / 4 END"),
            new Column("r", "real", "(# - 900) / 8.0"),
            new Column("x", "float8", "nullif(# % 7, 0) * -1.5"),
            new Column("b", "boolean", "nullif(# % 3, 0) = 1"),
            new Column("s", "varchar(20)", "chr(97 + # / 300 * 5000) || nullif(# % 4, 0)"),
            new Column("c", "char(4)", "chr(65 + # / 200)"),
            new Column("w", "text", "'prefix' || # / 400 || md5(#::text) || repeat(' word', # % 9)"),
            new Column("u", "uuid", "md5(nullif(# % 11, 0)::text)::uuid"),
            new Column("j", "jsonb", "jsonb_build_object('k', # % 6)"),
            new Column("l", "text", "repeat('long', CASE WHEN # % 400 = 1 THEN 2000 ELSE 1 END)"));

    private static final List<String> CHANGES = List.of(
            "ADD e int DEFAULT 5",
            "ALTER i TYPE bigint",
            "ADD f numeric(9, 3)",
            "ALTER n TYPE numeric",
            "ADD g text DEFAULT 'added'",
            "ALTER r TYPE float8",
            "ALTER s TYPE text",
            "ALTER sm TYPE numeric(7, 1)");

    private static final List<String> OPERATORS = List.of("=", "<", "<=", ">", ">=", "<>");

    private record Column(String name, String type, String expression) {
        String of(String number) {
            return "(" + expression.replace("#", "(" + number + ")") + ")::" + type;
        }
    }

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Connection connection;

    private void open(String properties) throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:" + directory
                + ";sync=off;keep_open=false;memtable_size=512KB;cache_size=512KB" + properties);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(2, 12)).map(i -> Sweep.seed() + i);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void agreesWithMemoryTable(long seed) throws SQLException {
        Random random = new Random(seed);
        open(seed % 2 == 0 ? "" : ";encryption_key=" + "ab".repeat(32));
        StringJoiner definitions = new StringJoiner(", ");
        COLUMNS.forEach(column -> definitions.add(column.name + " " + column.type));
        run("CREATE TABLE disk (id int PRIMARY KEY, dropped text DEFAULT 'x', " + definitions + ")");
        run("CREATE TABLE heap (id int PRIMARY KEY, dropped text DEFAULT 'x', " + definitions
                + ") WITH (engine = memory)");
        onBoth(insert("0, " + 2 * ROWS + ", 2"));
        run("CHECKPOINT");
        List<String> changes = new ArrayList<>(CHANGES);
        changes.add(random.nextInt(3), "DROP dropped");
        for (int round = 0; round < 6; round++) {
            connection.setAutoCommit(round % 2 == 0);
            for (int i = 0; i < 3; i++) {
                onBoth(randomWrite(random));
            }
            for (int i = 0; i < 25; i++) {
                onBoth(randomQuery(random));
            }
            connection.setAutoCommit(true);
            onBoth("ALTER TABLE $ " + changes.remove(random.nextInt(changes.size())));
            run(round == 3 ? "VACUUM disk" : round % 3 == 1 ? "SELECT 1" : "CHECKPOINT");
            onBoth("SELECT * FROM $ ORDER BY id");
        }
        List<String> check = run("CHECK TABLE disk");
        assertTrue(check.stream().allMatch(line -> line.startsWith("|OK|")), check::toString);
    }

    private static String insert(String series) {
        StringJoiner names = new StringJoiner(", ");
        StringJoiner values = new StringJoiner(", ");
        for (Column column : COLUMNS) {
            names.add(column.name);
            values.add(column.of("v / 2"));
        }
        return "INSERT INTO $ (id, " + names + ") SELECT v, " + values + " FROM generate_series(" + series
                + ") v ON CONFLICT DO NOTHING";
    }

    private static String randomWrite(Random random) {
        int from = random.nextInt(2 * ROWS);
        String rows = random.nextBoolean()
                ? "id % " + (7 + random.nextInt(40)) + " = 2"
                : "id BETWEEN " + from + " AND " + (from + random.nextInt(900));
        Column column = pick(random, COLUMNS);
        return switch (random.nextInt(4)) {
            case 0 -> "DELETE FROM $ WHERE " + rows;
            case 1 -> insert(from + ", " + (from + random.nextInt(1500)) + ", " + (1 + random.nextInt(5)));
            default -> "UPDATE $ SET " + column.name + " = " + column.of("id * 7 % " + ROWS) + " WHERE " + rows;
        };
    }

    private static String randomQuery(Random random) {
        String columns = pick(random, COLUMNS).name + ", " + pick(random, COLUMNS).name;
        String filter = randomCondition(random) + (random.nextBoolean() ? "" : " AND " + randomCondition(random));
        int from = random.nextInt(2 * ROWS);
        return switch (random.nextInt(6)) {
            case 0 -> "SELECT id, " + columns + " FROM $ WHERE " + filter + " ORDER BY id DESC";
            case 1 ->
                "SELECT id, " + columns + " FROM $ WHERE id > " + from + " AND id <= " + (from + 2000) + " AND "
                        + filter + " ORDER BY id LIMIT 700";
            case 2 -> "SELECT id FROM $ JOIN generate_series(" + from + ", " + (from + 90) + ") v ON i = v ORDER BY id";
            case 3 ->
                "SELECT " + columns + ", count(*), sum(n) FROM $ WHERE " + filter + " GROUP BY 1, 2 ORDER BY 1, 2";
            default -> "SELECT id, " + columns + " FROM $ WHERE " + filter + " ORDER BY id";
        };
    }

    private static String randomCondition(Random random) {
        Column column = pick(random, COLUMNS);
        String value = column.of(String.valueOf(random.nextInt(ROWS)));
        String operator = pick(random, OPERATORS);
        return switch (random.nextInt(7)) {
            case 0 -> column.name + " IS " + (random.nextBoolean() ? "NULL" : "NOT NULL");
            case 1 -> value + " " + operator + " " + column.name;
            case 2 -> "sm IN (" + random.nextInt(25) + ", " + random.nextInt(25) + ")";
            case 3 -> "n " + operator + " " + (random.nextInt(ROWS) * 0.125 - 50);
            default -> column.name + " " + operator + " " + value;
        };
    }

    private static <T> T pick(Random random, List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private void onBoth(String sql) throws SQLException {
        // The memory table has neither blocks nor a fast path for comparisons inside CASE.
        String plain = sql.replaceAll(
                "^(SELECT .* FROM \\$ WHERE )(.*?)( (GROUP|ORDER) BY)", "$1CASE WHEN $2 THEN true END$3");
        assertEquals(run(plain.replace("$", "heap")), run(sql.replace("$", "disk")), sql);
    }

    private void createEvents() throws SQLException {
        open("");
        run("CREATE TABLE events (id int PRIMARY KEY, at date, amount numeric(9, 2), day text)");
        run("INSERT INTO events SELECT v, date '2020-01-01' + v / 100, v / 8.0, 'd' || 1000 + v / 100"
                + " FROM generate_series(1, 12000) v");
        run("CHECKPOINT");
    }

    /** A build decodes only the columns of its index, whereas CHECK TABLE derives the entries from whole rows. */
    @Test
    void buildsIndexesFromSomeColumns() throws SQLException {
        open("");
        StringJoiner definitions = new StringJoiner(", ");
        COLUMNS.forEach(column -> definitions.add(column.name + " " + column.type));
        run("CREATE TABLE disk (id int PRIMARY KEY, dropped text DEFAULT 'x', " + definitions + ")");
        run(insert("0, 3000, 2").replace("$", "disk"));
        run("ALTER TABLE disk DROP dropped, ADD e int DEFAULT 5, ALTER i TYPE bigint");
        run(insert("2001, 4000, 2").replace("$", "disk"));
        run("VACUUM disk");
        List<String> indexes = List.of(
                "(i DESC, e)",
                "(u, s) INCLUDE (w, x)",
                "((length(w) + sm), n) WHERE b",
                "(length(l))",
                "USING gin (j)");
        for (int i = 0; i < indexes.size(); i++) {
            run("CREATE INDEX ON disk " + indexes.get(i) + (i % 2 == 0 ? " ONLINE" : ""));
        }
        List<String> checks = run("CHECK TABLE disk");
        assertTrue(checks.size() > indexes.size(), checks::toString);
        assertTrue(checks.stream().allMatch(check -> check.startsWith("|OK|")), checks::toString);
    }

    @Test
    void explainReportsSkippedBlocks() throws SQLException {
        createEvents();
        for (String filter : List.of(
                "at = date '2020-02-01'",
                "at > current_date - 1",
                "amount BETWEEN 700 AND 701.005",
                "day IN ('d1030', 'd1031')",
                "day >= 'd1119'")) {
            assertTrue(explain(filter).contains(" skipped="), filter);
        }
        assertFalse(explain("id % 2 = 0").contains("skipped"));
        run("ALTER TABLE events ADD note int");
        assertTrue(explain("note = 1").contains(" skipped="));
    }

    private String explain(String filter) throws SQLException {
        return run("EXPLAIN ANALYZE SELECT sum(id) FROM events WHERE " + filter).toString();
    }

    @Test
    void comparesDecimalsWithTheCurrentParameter() throws SQLException {
        createEvents();
        try (PreparedStatement query = connection.prepareStatement("SELECT count(*) FROM events WHERE amount <= ?")) {
            for (int bound = 100; bound <= 1000; bound += 100) {
                query.setBigDecimal(1, BigDecimal.valueOf(bound));
                try (ResultSet result = query.executeQuery()) {
                    assertTrue(result.next());
                    assertEquals(8 * bound, result.getInt(1));
                }
            }
        }
    }

    @Test
    void skipsBlocksOutsideTheKeysOfAHashJoin() throws SQLException {
        createEvents();
        run("CREATE TABLE holidays AS SELECT date '2020-02-01' + v AS at FROM generate_series(0, 9) v");
        assertEquals(List.of("|1000|"), run("SELECT count(*) FROM events JOIN holidays USING (at)"));
        assertEquals(
                List.of("|t|"),
                run("SELECT seq_tup_read BETWEEN 1000 AND 4000 FROM pg_stat_user_tables WHERE relname = 'events'"));
        assertTrue(run("EXPLAIN ANALYZE SELECT count(*) FROM events JOIN holidays USING (at)")
                .toString()
                .contains(" skipped="));
    }

    @Test
    void skippingHidesNoErrorOfAnEarlierCondition() throws SQLException {
        createEvents();
        String query = "SELECT count(*) FROM events WHERE 1 / (id - 9000) < 5 AND at < date '2020-01-01' + 1 / 1";
        run("CREATE TABLE copy WITH (engine = memory) AS TABLE events");
        assertEquals(outcome(query.replace("events", "copy")), outcome(query));
        assertEquals(List.of("|0|"), run("SELECT count(*) FROM events WHERE amount < 0 AND id > 1 / 0 + amount"));
        assertThrows(
                SQLException.class,
                () -> run("SELECT count(*) FROM events WHERE amount > 1400 AND at > current_date + 1 / 0"));
    }

    private String outcome(String query) {
        try {
            return run(query).toString();
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    @Test
    void serializableScanConflictsWithWritesToSkippedBlocks() throws SQLException {
        createEvents();
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        connection.setAutoCommit(false);
        assertEquals(List.of("|0|"), run("SELECT count(*) FROM events WHERE amount < 0"));
        try (Connection other = DriverManager.getConnection("jdbc:tarn:" + directory);
                Statement statement = other.createStatement()) {
            statement.execute("UPDATE events SET amount = -1 WHERE id = 7000");
        }
        run("INSERT INTO events VALUES (0)");
        assertEquals(
                "40001", assertThrows(SQLException.class, connection::commit).getSQLState());
    }

    /** Returns the rows of a statement, or its update count. */
    private List<String> run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return List.of("count " + statement.getUpdateCount());
            }
            List<String> rows = new ArrayList<>();
            for (ResultSet result = statement.getResultSet(); result.next(); ) {
                StringJoiner row = new StringJoiner("|", "|", "|");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
            return rows;
        }
    }
}
