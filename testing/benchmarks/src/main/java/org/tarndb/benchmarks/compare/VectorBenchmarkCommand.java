package org.tarndb.benchmarks.compare;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn bench vector} command. The expected neighbors are computed outside both databases. */
@Command(name = "vector", description = "Compare the build, the search time and the recall with pgvector's HNSW.")
public final class VectorBenchmarkCommand extends BaseCommand {
    private static final int QUERIES = 200;
    private static final int NEIGHBORS = 10;
    private static final int GROUPS = 100;
    private static final String INDEX =
            "CREATE INDEX CONCURRENTLY nearest ON item USING hnsw (embedding vector_cosine_ops)";
    private static final String UPSERT = "INSERT INTO item VALUES (?, ?, ?::vector)"
            + " ON CONFLICT (id) DO UPDATE SET embedding = excluded.embedding";

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    @Parameters(paramLabel = "FILE", description = "Embeddings of length 1, in the fvecs format.")
    Path file = Path.of("");

    @Option(names = "--rows", paramLabel = "N", description = "Vectors in the table (default: 100000).")
    int rows = 100_000;

    @Option(names = "--ef-search", split = ",", paramLabel = "N", description = "The settings to measure.")
    List<Integer> efforts = List.of(10, 20, 40, 80, 160, 320);

    @Option(names = "--skip-pgvector", description = "Measure only Tarn.")
    boolean skipPgvector;

    private FloatBuffer stored = FloatBuffer.allocate(0);
    private int dimensions;

    /** A state of the table and a query, with the IDs that each execution should find. */
    private record Workload(String name, String filter, List<TreeMap<Float, Integer>> expected) {}

    @Override
    public Integer call() throws Exception {
        require(skipPgvector || postgres.areInstalled(), "PostgreSQL not found; run testing/install-programs");
        require(rows >= GROUPS * NEIGHBORS, "--rows must be at least " + GROUPS * NEIGHBORS);
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        dimensions = bytes.getInt(0);
        stored = bytes.asFloatBuffer();
        List<Workload> workloads = List.of(
                new Workload("new", "", neighbors(1, id -> id)),
                new Workload("1% filter", "WHERE category = 0", neighbors(GROUPS, id -> id)),
                new Workload("half replaced", "", neighbors(1, id -> id % 2 == 0 ? rows + id / 2 : id)));
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Target tarn = Target.tarn("jdbc:tarn:" + directory.path().resolve("tarn") + ";sync=off");
            measure(tarn, workloads);
            measureIndexBeforeRows(tarn, workloads.get(0).expected);
            if (!skipPgvector) {
                try (RunningServer server = postgres.startPrimary(
                        directory.path().resolve("postgres"),
                        "--shared_buffers=2GB",
                        "--maintenance_work_mem=2GB",
                        "--hnsw.iterative_scan=strict_order")) {
                    measure(server.target(false), workloads);
                }
            }
        }
        return 0;
    }

    /** Returns a vector for the table, or one of the queries, which have negative numbers. */
    private float[] vector(int number) {
        int count = stored.capacity() / (dimensions + 1);
        float[] vector = new float[dimensions];
        if (number + QUERIES < count) {
            stored.get((number + QUERIES) * (dimensions + 1) + 1, vector);
            return vector;
        }
        // Beyond the file, a vector stands for a text that consists of two others.
        SplittableRandom random = new SplittableRandom(number);
        float[] first = vector(random.nextInt(count - QUERIES));
        float[] second = vector(random.nextInt(count - QUERIES));
        float length = (float) Math.sqrt(2 + 2 * product(first, second));
        for (int i = 0; i < dimensions; i++) {
            vector[i] = (first[i] + second[i]) / length;
        }
        return vector;
    }

    private static float product(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }

    private List<TreeMap<Float, Integer>> neighbors(int idStep, IntUnaryOperator numbers) {
        List<TreeMap<Float, Integer>> nearest = new ArrayList<>();
        float[][] queries = new float[dimensions][QUERIES]; // Transposed, so that the JVM vectorizes the products.
        for (int query = 0; query < QUERIES; query++) {
            nearest.add(new TreeMap<>(Map.of(-2f, -1)));
            float[] elements = vector(-1 - query);
            for (int i = 0; i < dimensions; i++) {
                queries[i][query] = elements[i];
            }
        }
        for (int id = 0; id < rows; id += idStep) {
            float[] row = vector(numbers.applyAsInt(id));
            float[] products = new float[QUERIES];
            for (int i = 0; i < dimensions; i++) {
                addScaled(products, queries[i], row[i]);
            }
            for (int query = 0; query < QUERIES; query++) {
                TreeMap<Float, Integer> best = nearest.get(query);
                if (products[query] > best.firstKey()
                        && best.put(products[query], id) == null
                        && best.size() > NEIGHBORS) {
                    best.pollFirstEntry();
                }
            }
        }
        return nearest;
    }

    private static void addScaled(float[] sums, float[] values, float factor) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] += values[i] * factor;
        }
    }

    private void measure(Target target, List<Workload> workloads) throws Exception {
        try (Connection connection = target.connect()) {
            target.execute("CREATE EXTENSION vector");
            target.execute(
                    "CREATE TABLE item (id int PRIMARY KEY, category int, embedding vector(" + dimensions + "))");
            write(connection, 1, 0);
            target.execute("CHECKPOINT");
            FixedRateWriters.Result build = new FixedRateWriters(
                            target,
                            200,
                            UPSERT,
                            (upsert, random) -> bind(upsert, -1 - random.nextInt(1000), random.nextInt(rows))
                                    .executeUpdate())
                    .measure(2000, () -> target.execute(INDEX));
            target.execute("DELETE FROM item WHERE id < 0");
            try (PreparedStatement size = connection.prepareStatement("SELECT pg_relation_size('nearest')");
                    ResultSet row = size.executeQuery()) {
                row.next();
                console()
                        .println(
                                "%s: built %.1f MB in %.1f s; writers kept %.1f%% of their rate",
                                target.name(), row.getLong(1) / 1e6, build.seconds(), build.percent());
            }
            search(target, connection, workloads.get(0));
            search(target, connection, workloads.get(1));
            write(connection, 2, rows);
            search(target, connection, workloads.get(2));
        }
    }

    /** Measures an index that has no centroids, because it was created on the empty table. */
    private void measureIndexBeforeRows(Target target, List<TreeMap<Float, Integer>> expected) throws SQLException {
        try (Connection connection = target.connect()) {
            target.execute("TRUNCATE item; DROP INDEX nearest");
            target.execute(INDEX);
            write(connection, 1, 0);
            search(target, connection, new Workload("index first", "", expected));
            target.execute("REINDEX INDEX CONCURRENTLY nearest");
            search(target, connection, new Workload("after REINDEX", "", expected));
        }
    }

    private PreparedStatement bind(PreparedStatement upsert, int id, int number) throws SQLException {
        upsert.setInt(1, id);
        upsert.setInt(2, id % GROUPS);
        upsert.setObject(3, vector(number));
        return upsert;
    }

    private void write(Connection connection, int idStep, int firstNumber) throws SQLException {
        try (PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
            for (int id = 0; id < rows; id += idStep) {
                bind(upsert, id, firstNumber + id / idStep).addBatch();
                if (id % 1000 == 0 || id + idStep >= rows) {
                    upsert.executeBatch();
                }
            }
        }
    }

    /** Prints the recall, and the mean time of the fastest of several series of queries. */
    private void search(Target target, Connection connection, Workload workload) throws SQLException {
        target.execute("VACUUM ANALYZE item");
        try (PreparedStatement set = connection.prepareStatement("SELECT set_config('hnsw.ef_search', ?, false)");
                PreparedStatement search = connection.prepareStatement("SELECT id FROM item " + workload.filter
                        + " ORDER BY embedding <=> ?::vector LIMIT " + NEIGHBORS)) {
            for (long start = System.nanoTime(); Trial.millisSince(start) < 4000; ) {
                countFound(search, workload); // Warms up the caches and the JIT compiler.
            }
            for (int effort : efforts) {
                set.setString(1, String.valueOf(effort));
                set.execute();
                double bestMillis = Double.MAX_VALUE;
                int found = 0;
                for (long start = System.nanoTime(); Trial.millisSince(start) < 2000; ) {
                    long seriesStart = System.nanoTime();
                    found = countFound(search, workload);
                    bestMillis = Math.min(bestMillis, Trial.millisSince(seriesStart));
                }
                console()
                        .println(
                                "  %-13s ef_search %3d: recall %.3f, %6.2f ms",
                                workload.name, effort, (double) found / QUERIES / NEIGHBORS, bestMillis / QUERIES);
            }
        }
    }

    private int countFound(PreparedStatement search, Workload workload) throws SQLException {
        int found = 0;
        for (int query = 0; query < QUERIES; query++) {
            search.setObject(1, vector(-1 - query));
            try (ResultSet result = search.executeQuery()) {
                while (result.next()) {
                    found += workload.expected.get(query).containsValue(result.getInt(1)) ? 1 : 0;
                }
            }
        }
        return found;
    }
}
