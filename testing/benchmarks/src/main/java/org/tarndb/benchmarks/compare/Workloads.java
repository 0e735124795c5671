package org.tarndb.benchmarks.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The workloads on the {@link Items} table. */
final class Workloads {
    private static final int RANGE_ROWS = 100;
    private static final int STATEMENTS = 200;
    private static final int OPENINGS = 21;
    private static final List<String> QUERY_SHAPES = List.of(
            "SELECT sum(%s) FROM item a JOIN item b ON b.id = a.category WHERE a.id = %d",
            "SELECT sum(%s) FROM item a WHERE a.id < 20 AND a.amount > %d GROUP BY a.category",
            "SELECT %s FROM item a WHERE a.id = %d AND EXISTS (SELECT 1 FROM item b WHERE b.id = a.category)");

    private final Trial trial;
    private final Connection connection;
    private final AtomicLong nextId;

    Workloads(Trial trial, Connection connection) {
        this.trial = trial;
        this.connection = connection;
        nextId = new AtomicLong(trial.rows);
    }

    void inMemory() throws SQLException, InterruptedException, ExecutionException {
        Items.load(trial.target, trial.rows);
        scans("memory");
        pointReads("memory");
        updates("memory");
        inserts("memory", 1);
        inserts("memory, 4 threads", 4);
    }

    void cachedFile() throws SQLException, InterruptedException, ExecutionException {
        loadAndCheckpoint();
        scans("file");
        pointReads("file");
        trial.measureRate(
                "Range scan, file",
                1,
                RANGE_ROWS,
                "SELECT code, amount FROM item WHERE id >= ? AND id < ?",
                (select, random) -> {
                    long from = random.nextInt(trial.rows - RANGE_ROWS);
                    select.setLong(1, from);
                    select.setLong(2, from + RANGE_ROWS);
                    expectRows(RANGE_ROWS, read(select));
                });
        inserts("file", 1);
        updates("file");
    }

    void syncedWrites() throws SQLException, InterruptedException, ExecutionException {
        loadAndCheckpoint();
        inserts("fsync", 1);
        commitLatency();
        inserts("fsync, 16 threads", 16);
        batchInserts("Batch insert, fsync", id -> id);
    }

    private void commitLatency() throws SQLException {
        List<Double> micros = new ArrayList<>();
        try (PreparedStatement insert = connection.prepareStatement(Items.INSERT)) {
            long first = System.nanoTime();
            do {
                Items.bind(insert, nextId.getAndIncrement());
                long start = System.nanoTime();
                expectRows(1, insert.executeUpdate());
                micros.add(1000 * Trial.millisSince(start));
            } while (Trial.millisSince(first) < trial.millis);
        }
        trial.report(new Measurement("Median commit, fsync", "microseconds", Trial.median(micros)));
    }

    void uncachedFile() throws SQLException, IOException, InterruptedException, ExecutionException {
        loadAndCheckpoint();
        long loadedBytes = sizeOf(trial.directory.toFile());
        trial.report(new Measurement("Disk use after loading", "MB", loadedBytes / 1e6));
        pointReads("uncached");
        if (trial.engine != Engine.H2) {
            // H2 needs minutes and many gigabytes for this workload.
            sustainedUpdates();
        }
        trial.target.execute("CREATE INDEX item_code ON item (code)");
        trial.target.execute("CREATE INDEX item_amount ON item (amount)");
        batchInserts("Random batch insert, 2 indexes, uncached", id -> Long.reverse(id) >>> 1);
    }

    void fileAccess() throws SQLException, InterruptedException, ExecutionException {
        long start = System.nanoTime();
        loadAndCheckpoint();
        trial.report(new Measurement("Load and checkpoint", "ms", Trial.millisSince(start)).asCold());
        scans("uncached");
        pointReads("uncached");
        inserts("fsync", 1);
        batchInserts("Batch insert, fsync", id -> id);
    }

    /** Updates twice as many random rows as the table has. */
    private void sustainedUpdates() throws SQLException, IOException {
        SplittableRandom random = new SplittableRandom(42);
        long updates = 2L * trial.rows;
        long writtenBefore = bytesWritten();
        long peak = 0;
        connection.setAutoCommit(false);
        try (PreparedStatement update = connection.prepareStatement(Items.UPDATE)) {
            for (long i = 1; i <= updates; i++) {
                bindUpdate(update, random).addBatch();
                if (i % Items.BATCH_SIZE == 0) {
                    update.executeBatch();
                    connection.commit();
                    peak = Math.max(peak, sizeOf(trial.directory.toFile()));
                }
            }
        }
        connection.setAutoCommit(true);
        trial.report(new Measurement("Peak disk use under updates", "MB", peak / 1e6));
        long written = bytesWritten() - writtenBefore;
        if (written > 0) {
            trial.report(new Measurement("Written per updated row", "bytes", (double) written / updates));
        }
    }

    void newStatements() throws SQLException {
        Items.load(trial.target, 1_000);
        // The bits of the statement number select the terms, so that no two statements have the same shape.
        firstExecutions(
                "New statement",
                number -> query(
                        number,
                        IntStream.range(0, 9)
                                .filter(bit -> (number >> bit & 1) != 0)
                                .mapToObj(bit -> List.of(
                                                " + a.id",
                                                " + a.category",
                                                " + a.amount",
                                                " - a.id",
                                                " - a.category",
                                                " - a.amount",
                                                " + abs(a.id)",
                                                " + abs(a.category)",
                                                " + abs(a.amount)")
                                        .get(bit))
                                .collect(Collectors.joining("", "a.amount", ""))));
        firstExecutions("New literals", number -> query(number, "a.amount"));
        firstExecutions("New join of 9 tables", number -> chain(number, 9, "JOIN", "@.id, @.category", "= " + number));
        firstExecutions(
                "New join of 25 tables",
                number -> chain(number, 25, "LEFT JOIN", "@.id, @.code, @.category, @.amount, @.note", "= " + number));
        firstExecutions("New join of 25 tables, keys only", number -> chain(number, 25, "JOIN", "@.id", "= " + number));
        firstExecutions(
                "New join of 25 tables, one page",
                number -> chain(number, 25, "JOIN", "@.id, @.category", "> " + number + " ORDER BY 1 LIMIT 5"));
    }

    private static String query(int number, String expression) {
        return String.format(Locale.ROOT, QUERY_SHAPES.get(number % QUERY_SHAPES.size()), expression, number);
    }

    /** Returns a query that follows primary keys from one table, as an ORM does. Its aliases make it new. */
    private static String chain(int number, int tables, String join, String columns, String keyCondition) {
        StringJoiner outputs = new StringJoiner(", ", "SELECT ", " FROM ");
        StringJoiner from = new StringJoiner(" " + join + " ");
        String prefix = "t" + number + "_";
        for (int t = 0; t < tables; t++) {
            outputs.add(columns.replace("@", prefix + t));
            from.add("item " + prefix + t
                    + (t == 0 ? "" : " ON " + prefix + t + ".id = " + prefix + (t - 1) + ".category"));
        }
        return outputs + from.toString() + " WHERE " + prefix + "0.id " + keyCondition;
    }

    /** Reports the mean time of 200 distinct statements, after 200 others. */
    private void firstExecutions(String workload, IntFunction<String> query) throws SQLException {
        List<Double> answer = new ArrayList<>();
        double millis = 0;
        for (int i = 0; i < 2 * STATEMENTS; i++) {
            String sql = query.apply(i);
            long start = System.nanoTime();
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(sql)) {
                answer.addAll(Measurement.digest(rows));
            }
            millis += i < STATEMENTS ? 0 : Trial.millisSince(start);
        }
        trial.report(new Measurement(workload, "ms", millis / STATEMENTS, false, answer).asCold());
    }

    /** Each workload is one statement, so that the network does not count. */
    void routines() throws SQLException {
        trial.target.execute("""
                CREATE FUNCTION count_up(n int) RETURNS bigint LANGUAGE plpgsql AS $$
                DECLARE total bigint := 0;
                BEGIN
                    FOR i IN 1..n LOOP
                        IF i % 3 = 0 THEN total := total + i; ELSE total := total - 1; END IF;
                    END LOOP;
                    RETURN total;
                END $$;
                CREATE FUNCTION fibonacci(n int) RETURNS int LANGUAGE plpgsql AS $$
                BEGIN
                    RETURN CASE WHEN n < 2 THEN n ELSE fibonacci(n - 1) + fibonacci(n - 2) END;
                END $$;
                CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN
                    NEW.updated_at := now();
                    RETURN NEW;
                END $$;
                CREATE TABLE plain (id int PRIMARY KEY, n int, updated_at timestamptz);
                CREATE TABLE touched (id int PRIMARY KEY, n int, updated_at timestamptz);
                INSERT INTO plain SELECT id, 0, now() FROM generate_series(1, 10000) id;
                INSERT INTO touched TABLE plain;
                CREATE TRIGGER touch BEFORE UPDATE ON touched FOR EACH ROW EXECUTE FUNCTION touch()""");
        trial.measureQuery("PL/pgSQL loop", connection, "SELECT count_up(" + trial.rows + ")", 2);
        trial.measureQuery("Recursive calls", connection, "SELECT fibonacci(20)", 2);
        for (String table : List.of("plain", "touched")) {
            trial.measureQuery(
                    table.equals("plain") ? "Update without a trigger" : "Update with an updated_at trigger",
                    connection,
                    "WITH changed AS (UPDATE " + table + " SET n = n + 1 RETURNING id) SELECT count(*) FROM changed",
                    2);
        }
    }

    void startup() throws SQLException, IOException, InterruptedException {
        loadAndCheckpoint();
        trial.engine.shutDown(trial.target);
        connection.close();
        String url = trial.target.url() + (trial.engine == Engine.HSQLDB ? ";shutdown=true" : "");
        trial.report(new Measurement(
                        "JVM start to first row", "ms", FirstRow.measure(url, "SELECT code FROM item WHERE id = 7", 5))
                .asCold());
        String join = "SELECT b.code FROM item a JOIN item b ON b.id = a.category WHERE a.id = 7";
        trial.report(new Measurement("JVM start to first join", "ms", FirstRow.measure(url, join, 5)).asCold());
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < OPENINGS; i++) {
            long start = System.nanoTime();
            try (Connection opened = trial.target.connect()) {
                millis.add(Trial.millisSince(start));
                trial.engine.shutDown(trial.target);
            }
        }
        trial.report(new Measurement("Open the database", "ms", Trial.median(millis)));
    }

    private void loadAndCheckpoint() throws SQLException {
        Items.load(trial.target, trial.rows);
        trial.target.execute(trial.engine == Engine.SQLITE ? "PRAGMA wal_checkpoint(TRUNCATE)" : "CHECKPOINT");
    }

    private void scans(String setting) throws SQLException {
        trial.measureQuery(
                "Scan and aggregate, " + setting,
                connection,
                "SELECT count(*), sum(amount), max(amount) FROM item WHERE category < 50",
                2);
        trial.measureQuery(
                "Top 100, " + setting, connection, "SELECT * FROM item ORDER BY amount DESC, id LIMIT 100", 2);
    }

    private void pointReads(String setting) throws SQLException, InterruptedException, ExecutionException {
        trial.measureRate("Read by key, " + setting, 1, 1, Items.SELECT, (select, random) -> {
            select.setLong(1, random.nextInt(trial.rows));
            expectRows(1, read(select));
        });
    }

    private void inserts(String setting, int threads) throws SQLException, InterruptedException, ExecutionException {
        trial.measureRate(
                "Insert, " + setting,
                threads,
                1,
                Items.INSERT,
                (insert, random) -> expectRows(
                        1, Items.bind(insert, nextId.getAndIncrement()).executeUpdate()));
    }

    private void updates(String setting) throws SQLException, InterruptedException, ExecutionException {
        trial.measureRate(
                "Update by key, " + setting,
                1,
                1,
                Items.UPDATE,
                (update, random) -> expectRows(1, bindUpdate(update, random).executeUpdate()));
    }

    private void batchInserts(String workload, LongUnaryOperator key)
            throws SQLException, InterruptedException, ExecutionException {
        trial.measureRate(workload, 1, Items.BATCH_SIZE, Items.INSERT, (insert, random) -> {
            insert.getConnection().setAutoCommit(false);
            for (int i = 0; i < Items.BATCH_SIZE; i++) {
                Items.bind(insert, key.applyAsLong(nextId.getAndIncrement())).addBatch();
            }
            expectRows(Items.BATCH_SIZE, insert.executeBatch().length);
            insert.getConnection().commit();
        });
    }

    private PreparedStatement bindUpdate(PreparedStatement update, SplittableRandom random) throws SQLException {
        update.setLong(1, random.nextInt(1_000_000_000));
        update.setLong(2, random.nextInt(trial.rows));
        return update;
    }

    /** Reads both columns of every row and returns the number of valid rows. */
    static int read(PreparedStatement select) throws SQLException {
        int count = 0;
        try (ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                count += rows.getString(1).length() == 16 && rows.getLong(2) >= 0 ? 1 : 0;
            }
        }
        return count;
    }

    static void expectRows(long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException("expected " + expected + " rows, but found " + actual);
        }
    }

    /** Returns the total size of a directory. Unlike Files.walk, it tolerates files that are deleted meanwhile. */
    static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(Workloads::sizeOf).sum();
    }

    /** Returns the bytes that this process has passed to write calls, or 0 on systems other than Linux. */
    private static long bytesWritten() throws IOException {
        Path counters = Path.of("/proc/self/io");
        return Files.exists(counters)
                ? Long.parseLong(Files.readString(counters).replaceAll("(?s).*wchar: (\\d+).*", "$1"))
                : 0;
    }
}
