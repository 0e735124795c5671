package org.tarndb.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.vector.VectorTest.assertState;
import static org.tarndb.vector.VectorTest.run;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.txn.Database;
import org.tarndb.txn.job.JobOptions;

/** Compares searches with a model that sorts all rows. The data is seeded, so the recall is the same in every run. */
class VectorIndexTest {
    private static final int ROWS = 2000;

    /** The least number of rows for which an index has several lists. */
    private static final int TRAINING_ROWS = 20_000;

    private static final int K = 10;

    private final Random random = new Random(1);
    private Map<Integer, float[]> model = new HashMap<>();
    private String distribution = "gaussian";
    private int dimensions = 16;
    private String type = "vector";
    private String operator = "<->";
    private Connection db;
    private Database database;

    @AfterEach
    void close() throws SQLException {
        if (db != null) {
            db.close();
        }
    }

    private float[] draw() {
        Random cluster = new Random(7919L * random.nextInt(20));
        float[] vector = new float[dimensions];
        double scale = Math.exp(random.nextGaussian());
        for (int i = 0; i < dimensions; i++) {
            vector[i] = (float)
                    switch (distribution) {
                        case "gaussian" -> random.nextGaussian();
                        case "scaled" -> scale * random.nextGaussian();
                        case "positive" -> random.nextDouble();
                        case "far" -> 1000 + random.nextGaussian();
                        case "clustered" -> cluster.nextGaussian() + 0.1 * random.nextGaussian();
                        case "sparse" -> i == 0 || random.nextInt(20) == 0 ? random.nextDouble() : 0;
                        case "small integers" -> random.nextInt(200) - 100;
                        default -> cluster.nextBoolean() ^ random.nextInt(5) == 0 ? 1 : 0;
                    };
        }
        return vector;
    }

    private double distance(float[] a, float[] b) {
        double[] sums = new double[4];
        for (int i = 0; i < a.length; i++) {
            sums[0] += (double) a[i] * b[i];
            sums[1] += (double) a[i] * a[i];
            sums[2] += (double) b[i] * b[i];
            sums[3] += (double) (a[i] - b[i]) * (a[i] - b[i]);
        }
        return switch (operator) {
            case "<->" -> Math.sqrt(sums[3]);
            case "<#>" -> -sums[0];
            case "<=>" -> 1 - sums[0] / Math.sqrt(sums[1] * sums[2]);
            case "<~>" -> sums[3];
            default -> 1 - sums[0] / (sums[0] + sums[3]);
        };
    }

    private String cast(String value) {
        return (type.equals("bit") ? "binary_quantize(" + value + "::vector)" : value) + "::" + type + "(" + dimensions
                + ")";
    }

    private String literal(float[] vector) {
        return cast("'" + Arrays.toString(vector) + "'");
    }

    private void create(String url) throws SQLException {
        db = DriverManager.getConnection(url);
        run(db, "CREATE EXTENSION vector", "CREATE TABLE t (id int PRIMARY KEY, v " + type + "(" + dimensions + "))");
    }

    private void createInMemory() throws SQLException {
        String name = UUID.randomUUID().toString();
        DatabaseRegistry.registerInMemory(
                name, (address, options) -> database = Database.openInMemory(address, Env.system(), options));
        create("jdbc:tarn:mem:" + name + ";keep_open=false");
    }

    private void createIndexed() throws SQLException {
        createInMemory();
        write(IntStream.range(0, ROWS));
        withManyRows("CREATE INDEX i ON t USING hnsw (v vector_l2_ops)");
    }

    /** A repair would search an index with other rows, and could find other neighbors than the first run. */
    @Test
    void backfillThatSearchesIndexBlocks() throws SQLException {
        createIndexed();
        run(db, "CREATE TABLE u AS SELECT v FROM t WHERE id < 3");
        run(db, "SET online_ddl = require", "BEGIN", "ALTER TABLE u ADD nearest int");
        SQLException error = assertThrows(
                SQLException.class,
                () -> run(db, "UPDATE u SET nearest = (SELECT id FROM t ORDER BY t.v <-> u.v LIMIT 1)"));
        assertTrue(error.getMessage().contains("approximate index"), error.getMessage());
    }

    /** Runs statements while the table has enough rows for several lists. */
    private void withManyRows(String sql) throws SQLException {
        run(
                db,
                "INSERT INTO t SELECT -row_number() OVER (), v FROM generate_series(1, 10), t LIMIT "
                        + (TRAINING_ROWS - model.size()));
        run(db, sql.split(";\n"));
        run(db, "DELETE FROM t WHERE id < 0");
    }

    /** Returns the number of lists of each index, in creation order. */
    private List<Integer> lists() {
        return database.confirmed().catalog().tables().stream()
                .flatMap(table -> table.indexes().stream())
                .sorted(Comparator.comparing(IndexDef::id))
                .map(index -> Centroids.decode(index.shape().centroids()).size())
                .toList();
    }

    private void write(IntStream ids) throws SQLException {
        write(db, ids);
    }

    private void write(Connection connection, IntStream ids) throws SQLException {
        try (PreparedStatement upsert = connection.prepareStatement(
                "INSERT INTO t VALUES (?, " + cast("?") + ") ON CONFLICT (id) DO UPDATE SET v = excluded.v")) {
            for (int id : ids.toArray()) {
                model.put(id, draw());
                upsert.setInt(1, id);
                upsert.setObject(2, model.get(id));
                upsert.addBatch();
            }
            upsert.executeBatch();
        }
    }

    /** Checks that searches return enough sorted and visible rows with exact distances, and returns the recall. */
    private double recall(Connection connection, int queries, String condition, IntPredicate matches)
            throws SQLException {
        int found = 0;
        int total = 0;
        try (PreparedStatement search = connection.prepareStatement(
                "SELECT id, v " + operator + " " + cast("?") + " FROM t WHERE " + condition + " ORDER BY 2 LIMIT ?")) {
            for (int query = 0; query < queries; query++) {
                float[] target = draw();
                double[] expected = model.keySet().stream()
                        .filter(matches::test)
                        .mapToDouble(id -> distance(model.get(id), target))
                        .sorted()
                        .limit(K)
                        .toArray();
                search.setObject(1, target);
                search.setInt(2, K);
                List<Integer> ids = new ArrayList<>();
                double previous = Double.NEGATIVE_INFINITY;
                for (ResultSet rows = search.executeQuery(); rows.next(); previous = rows.getDouble(2)) {
                    int id = rows.getInt(1);
                    assertTrue(matches.test(id) && !ids.contains(id) && rows.getDouble(2) >= previous);
                    double exact = distance(model.get(id), target);
                    assertEquals(exact, rows.getDouble(2), 1e-4 * Math.max(1, Math.abs(exact)));
                    ids.add(id);
                    found += exact <= expected[expected.length - 1] ? 1 : 0;
                }
                assertEquals(expected.length, ids.size());
                total += expected.length;
            }
        }
        return (double) found / total;
    }

    private void assertRecall(Connection connection, int queries) throws SQLException {
        double recall = recall(connection, queries, "true", id -> true);
        assertTrue(recall >= 0.95, "recall " + recall);
    }

    private String search(String clauses) {
        return "SELECT id FROM t " + clauses.formatted("v " + operator + " " + literal(model.get(7)));
    }

    private boolean usesIndex(Connection connection, String query) throws SQLException {
        return run(connection, "EXPLAIN ANALYZE " + query)
                .matches(".*NearestScan.*TopN(?>.*? rows=)\\d+ +\\(never executed.*");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "hnsw, vector, cosine, <=>, gaussian, 384",
        "hnsw, vector, l2, <->, positive, 2",
        "hnsw, vector, l2, <->, positive, 64",
        "hnsw, vector, l2, <->, far, 8",
        "hnsw, vector, l2, <->, scaled, 32",
        "hnsw, vector, ip, <#>, scaled, 32",
        "hnsw, vector, cosine, <=>, sparse, 500",
        "hnsw, vector, cosine, <=>, clustered, 1536",
        "ivfflat, vector, l2, <->, clustered, 100",
        "ivfflat, halfvec, ip, <#>, small integers, 48",
        "ivfflat, bit, hamming, <~>, bits, 200",
        "hnsw, bit, jaccard, <%>, bits, 200"
    })
    void keepsRecallOnAnyData(
            String method, String type, String metric, String operator, String distribution, int dimensions)
            throws SQLException {
        this.type = type;
        this.operator = operator;
        this.distribution = distribution;
        this.dimensions = dimensions;
        create("jdbc:tarn:mem:");
        run(db, "CREATE INDEX ON t USING " + method + " (v " + type + "_" + metric + "_ops)");
        write(IntStream.range(0, ROWS));
        assertTrue(usesIndex(db, search("ORDER BY %s LIMIT 1")));
        assertRecall(db, 40);
        write(IntStream.range(0, ROWS).filter(id -> id % 2 == 0));
        assertRecall(db, 40);
        assertTrue(recall(db, 40, "id % 3 <> 0", id -> id % 3 != 0) >= 0.95);
        assertTrue(recall(db, 20, "id % 100 + 1 > 99", id -> id % 100 == 99) >= 0.95);
    }

    static List<Arguments> changesOfDistribution() {
        return Sweep.nightlySample(
                List.of(
                        Arguments.of("cosine", "<=>", "clustered", "gaussian", 24),
                        Arguments.of("l2", "<->", "positive", "scaled", 2),
                        Arguments.of("l2", "<->", "scaled", "positive", 32),
                        Arguments.of("ip", "<#>", "scaled", "sparse", 32)),
                4);
    }

    /** The centroids are computed for the first distribution, and do not fit the second. */
    @ParameterizedTest
    @Tag("slow")
    @MethodSource("changesOfDistribution")
    void keepsRecallWhenDataMovesAwayFromCentroids(
            String metric, String operator, String first, String second, int dimensions) throws SQLException {
        this.operator = operator;
        this.distribution = first;
        this.dimensions = dimensions;
        createInMemory();
        write(IntStream.range(0, 60_000));
        run(db, "CREATE INDEX ON t USING hnsw (v vector_" + metric + "_ops) ONLINE");
        assertEquals(List.of(150), lists());
        assertRecall(db, 40);
        assertTrue(recall(db, 20, "id % 20 + 1 > 19", id -> id % 20 == 19) >= 0.95);
        distribution = second;
        assertRecall(db, 40);
        write(IntStream.range(0, 60_000).filter(id -> id % 4 != 0));
        assertRecall(db, 40);
        assertEquals("OK OK", run(db, "CHECK TABLE t"));
    }

    @Test
    @Tag("slow")
    void keepsCentroidsOnlyForSameIndex() throws SQLException {
        createIndexed();
        run(db, "ALTER INDEX i SET (m = 8)");
        run(db, "CREATE TABLE copy (LIKE t INCLUDING ALL)");
        assertEquals(List.of(50, 0), lists());
        run(db, "DROP TABLE copy");
        run(db, "ALTER TABLE t ALTER v TYPE vector(500) USING v || array_fill(0, '{484}')::vector ONLINE");
        dimensions = 500;
        model.replaceAll((id, vector) -> Arrays.copyOf(vector, dimensions));
        assertEquals("7", run(db, search("ORDER BY %s LIMIT 1")));
        assertRecall(db, 10);
        withManyRows("""
                BEGIN;
                SET LOCAL online_ddl = require;
                ALTER TABLE t ADD w vector(2);
                UPDATE t SET w = subvector(v, 1, 2);
                CREATE INDEX ON t USING hnsw (w vector_l2_ops);
                CREATE INDEX ON t USING hnsw ((subvector(v, 1, 3)::halfvec(3)) halfvec_l2_ops);
                COMMIT;
                CREATE TABLE parent (LIKE t) PARTITION BY HASH (id);
                ALTER TABLE parent ATTACH PARTITION t FOR VALUES WITH (MODULUS 1, REMAINDER 0);
                CREATE INDEX ON parent USING hnsw (v vector_l2_ops);
                CREATE INDEX ON parent USING hnsw (v vector_ip_ops) ONLINE""");
        assertEquals(List.of(50, 50, 50, 0, 0, 50), lists());
        assertEquals("OK OK OK OK OK OK", run(db, "CHECK TABLE t"));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "REINDEX INDEX i",
                "REINDEX INDEX CONCURRENTLY i",
                "REINDEX TABLE t",
                "REINDEX TABLE t ONLINE",
                "BEGIN READ ONLY; REINDEX INDEX i; REINDEX INDEX i; COMMIT"
            })
    void reindexComputesCentroids(String reindex) throws SQLException {
        createInMemory();
        run(db, "CREATE INDEX i ON t USING hnsw (v vector_l2_ops) WITH (m = 8)", "COMMENT ON INDEX i IS 'kept'");
        run(db, "CREATE ROLE ann", "GRANT MAINTAIN ON t TO ann", "CREATE VIEW dependent AS SELECT 'i'::regclass AS i");
        write(IntStream.range(0, ROWS));
        String definition = "SELECT i::oid || pg_get_indexdef(i) || obj_description(i) FROM dependent";
        String before = run(db, definition);
        try (Connection reader = DriverManager.getConnection(db.getMetaData().getURL())) {
            run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1");
            assertRecall(reader, 5);
            withManyRows("SET ROLE ann;\n" + reindex + ";\nRESET ROLE");
            assertEquals(List.of(50), lists());
            assertRecall(reader, 10);
            write(reader, IntStream.range(0, 100));
            assertRecall(reader, 10);
            run(reader, "COMMIT");
        }
        assertEquals(before, run(db, definition));
        assertTrue(run(db, "EXPLAIN " + search("ORDER BY %s LIMIT 1")).contains("by lists"));
        assertRecall(db, 20);
        assertEquals("OK OK", run(db, "CHECK TABLE t"));
        run(db, "BEGIN", "REINDEX INDEX i", "ROLLBACK");
        assertEquals(List.of(50), lists());
    }

    @Test
    @Tag("slow")
    void writerFindsItsRowsAfterCentroidsChange() throws SQLException {
        createIndexed();
        try (Connection writer = DriverManager.getConnection(db.getMetaData().getURL())) {
            run(writer, "BEGIN");
            write(writer, IntStream.range(0, ROWS));
            assertRecall(writer, 10);
            run(db, "REINDEX INDEX i ONLINE");
            assertEquals(List.of(0), lists());
            assertTrue(usesIndex(writer, search("ORDER BY %s LIMIT 1")));
            assertRecall(writer, 10);
            run(writer, "COMMIT");
        }
        assertEquals("OK OK", run(db, "CHECK TABLE t"));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "ALTER TABLE t ALTER s TYPE varchar(20)",
                "SET LOCAL online_ddl = require; ALTER TABLE t ALTER s TYPE text",
                "ALTER TABLE t RENAME s TO r",
                "ALTER TABLE t DROP s",
                "ALTER TABLE t ADD n int DEFAULT 1",
                "ALTER INDEX i SET (m = 8)",
                "ALTER INDEX i RENAME TO j"
            })
    void uncommittedDdlKeepsNewCentroids(String ddl) throws SQLException {
        createIndexed();
        run(db, "ALTER TABLE t ADD s varchar(10)");
        try (Connection other = DriverManager.getConnection(db.getMetaData().getURL())) {
            run(other, "BEGIN", ddl);
            run(db, "REINDEX INDEX i ONLINE");
            run(other, "COMMIT");
        }
        assertEquals(List.of(0), lists());
        assertEquals("OK OK", run(db, "CHECK TABLE t"));
    }

    @Test
    @Tag("slow")
    void reindexComputesCentroidsOfPartitions() throws SQLException {
        createInMemory();
        write(IntStream.range(0, ROWS));
        run(db, "CREATE TABLE parent (LIKE t) PARTITION BY HASH (id)");
        run(db, "ALTER TABLE parent ATTACH PARTITION t FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
        run(db, "CREATE INDEX i ON parent USING hnsw (v vector_l2_ops)");
        withManyRows("REINDEX INDEX i ONLINE");
        assertEquals(List.of(0, 50), lists());
        assertRecall(db, 10);
        assertEquals("OK OK OK", run(db, "CHECK TABLE t"));
    }

    /** A large commit writes its index entries to a run before it takes the commit latch. */
    @Test
    @Tag("slow")
    void largeCommitOverlapsChangeOfCentroids() throws SQLException {
        dimensions = 2;
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1)) {
            String url = register(new SimulatedFileSystem(), scheduler) + "lsm;memtable_size=64KB";
            create(url);
            write(IntStream.range(0, TRAINING_ROWS));
            run(db, "CREATE INDEX i ON t USING hnsw (v vector_l2_ops)");
            try (Connection writer = DriverManager.getConnection(url)) {
                for (int turns : new int[] {1, 4, 16}) {
                    run(writer, "BEGIN", "UPDATE t SET v = v + '[1,2]' WHERE id < 5000");
                    Actor commit = scheduler.actor("writer", () -> run(writer, "COMMIT"));
                    for (int turn = 0; turn < turns; turn++) {
                        commit.proceedOnce();
                    }
                    commit.hold();
                    run(db, "REINDEX INDEX i ONLINE");
                    commit.release();
                    scheduler.runUntilIdle();
                    assertEquals("", commit.result());
                    assertEquals("OK OK", run(db, "CHECK TABLE t"));
                }
            }
            db.close();
        }
    }

    /** Registers a database with simulated files. Returns its URL, to which the caller appends the storage engine. */
    private String register(SimulatedFileSystem files, DeterministicScheduler scheduler) {
        Env env = new Env(new YieldingFileSystem(files, scheduler), scheduler, scheduler, scheduler, Entropy.system());
        String name = UUID.randomUUID().toString();
        DatabaseRegistry.registerInMemory(
                name,
                (address, options) -> database = Database.open(Path.of("/db").toAbsolutePath(), env, options));
        return "jdbc:tarn:mem:" + name + ";keep_open=false;default_engine=";
    }

    @Test
    @Tag("slow")
    void createsIndexAfterRewriteInSameStatement() throws SQLException {
        createInMemory();
        run(
                db,
                "CREATE TABLE pair AS SELECT i AS a, i % 100 AS b FROM generate_series(1, " + TRAINING_ROWS + ") i",
                "CREATE INDEX ON pair USING hnsw ((ARRAY[a, b]::vector(2)) vector_l2_ops)",
                "ALTER TABLE pair ALTER a TYPE float8, ALTER b TYPE float8, ALTER a SET NOT NULL",
                "CREATE TABLE parent (a float8 PRIMARY KEY, b float8) PARTITION BY HASH (a)",
                "CREATE INDEX ON parent USING hnsw ((ARRAY[b, a]::vector(2)) vector_l2_ops)",
                "ALTER TABLE parent ATTACH PARTITION pair FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
        assertEquals("OK OK OK OK", run(db, "CHECK TABLE pair"));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"ip, <#>, 1000, 1", "l2, <->, 0.001, 0.2"})
    void findsVectorOfUnusualLengthInAnyDirection(String metric, String operator, float rowScale, float targetScale)
            throws SQLException {
        this.operator = operator;
        distribution = "clustered";
        createInMemory();
        write(IntStream.range(0, ROWS));
        withManyRows("CREATE INDEX ON t USING hnsw (v vector_" + metric + "_ops)");
        run(
                db,
                "UPDATE t SET v = v * array_fill(" + rowScale + ", '{16}')::vector WHERE id < 2",
                "SET hnsw.ef_search = 10");
        for (int id = 10; id < 50; id++) {
            float[] target = model.get(id);
            for (int i = 0; i < dimensions; i++) {
                target[i] *= targetScale;
            }
            model.put(7, target);
            assertEquals(run(db, search("ORDER BY (%s) + 0 LIMIT 1")), run(db, search("ORDER BY %s LIMIT 1")));
        }
        assertTrue(run(db, "EXPLAIN " + search("ORDER BY %s LIMIT 1")).contains("by lists"));
    }

    @Test
    void settingTradesTimeForRecall() throws SQLException {
        createIndexed();
        assertRecall(db, 20);
        run(db, "SET hnsw.ef_search = 1");
        assertTrue(recall(db, 20, "true", id -> true) < 0.95);
        run(db, "SET hnsw.ef_search = 1000");
        assertEquals(1, recall(db, 20, "true", id -> true));
        assertEquals(1, recall(db, 2, "id % 400 <> id % 800 + 1 AND id % 400 + 1 > 399", id -> id % 400 == 399));
    }

    @Test
    void pagesNeitherRepeatNorOmitRows() throws SQLException {
        createIndexed();
        run(db, "INSERT INTO t SELECT -1 - id, v FROM t", "SET hnsw.ef_search = 1");
        for (String order : List.of("ORDER BY %s", "ORDER BY %s, id DESC")) {
            List<String> pages = new ArrayList<>();
            for (int page = 0; page < 8; page++) {
                String query = search(order + " LIMIT 3 OFFSET " + page * 3);
                assertTrue(usesIndex(db, query));
                pages.addAll(List.of(run(db, query).split(" ")));
            }
            String all = run(db, search(order + " LIMIT " + pages.size()));
            assertEquals(Set.of(all.split(" ")), Set.copyOf(pages));
        }
    }

    @Test
    void pagesContinueWhereTheExactPlanTakesOver() throws SQLException {
        createIndexed();
        run(db, "SET hnsw.ef_search = 1");
        for (int size : List.of(7, 25)) {
            String query = search("WHERE id + 0 < 300 ORDER BY %s LIMIT " + size + " OFFSET ");
            assertTrue(usesIndex(db, query + 0));
            List<Integer> ids = new ArrayList<>();
            for (int offset = 0; offset < 300; offset += size) {
                for (String row : run(db, query + offset).split(" ")) {
                    ids.add(Integer.valueOf(row.replaceFirst("\\D.*", "")));
                }
            }
            assertEquals(
                    IntStream.range(0, 300).boxed().toList(),
                    ids.stream().sorted().toList());
        }
    }

    @Test
    void searchesThroughJoinsThresholdsAndPolicies() throws SQLException {
        createIndexed();
        run(
                db,
                "SET hnsw.ef_search = 1000",
                "CREATE TABLE tag AS SELECT id, id % 3 AS n FROM t",
                "ALTER TABLE tag ADD PRIMARY KEY (id)",
                "INSERT INTO t SELECT -i, v FROM t, generate_series(1, 5) i WHERE id = 7");
        for (String clauses : List.of(
                "ORDER BY %s, id DESC LIMIT 3",
                "ORDER BY %s, id LIMIT 5 OFFSET 4",
                "JOIN tag USING (id) WHERE n <> 0 ORDER BY %s LIMIT 5",
                "LEFT JOIN tag USING (id) ORDER BY %s, id LIMIT 8",
                "WHERE id IN (SELECT id FROM tag WHERE n > 0) ORDER BY %s LIMIT 5",
                "WHERE %1$s < 1 ORDER BY %1$s, id LIMIT 10",
                "WHERE 1 - (%1$s) / 2 > 0.5 ORDER BY %1$s, id LIMIT 10",
                "WHERE round((%1$s)::numeric, 8) <= 1 ORDER BY %1$s, id LIMIT 10",
                "WHERE %1$s > 1 ORDER BY %1$s LIMIT 5",
                "WHERE (%1$s) * -1 < -1 ORDER BY %1$s LIMIT 5",
                "WHERE v <-> " + literal(new float[dimensions]) + " < 4.5 ORDER BY %s, id LIMIT 8")) {
            assertTrue(usesIndex(db, search(clauses)), clauses);
            assertEquals(exact(search(clauses)), run(db, search(clauses)), clauses);
        }
        for (String clauses : List.of("ORDER BY %s", "ORDER BY %s DESC LIMIT 5", "ORDER BY %s NULLS FIRST LIMIT 5")) {
            assertFalse(usesIndex(db, search(clauses)), clauses);
        }
        run(
                db,
                "CREATE ROLE ann; GRANT SELECT ON t TO ann; ALTER TABLE t ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY p ON t USING (id > 7); SET ROLE ann");
        // The cast fails only for the hidden rows, whose distance is 0.
        String probe = search("WHERE (2147483648 - (%1$s))::int > 0 ORDER BY %1$s LIMIT 5");
        assertEquals(exact(probe), run(db, probe));
        assertTrue(run(db, "EXPLAIN " + probe).contains("NearestScan"));
    }

    @Test
    void findsAllRowsWithinThreshold() throws SQLException {
        createIndexed();
        run(db, "SET hnsw.ef_search = 1");
        for (int query = 0; query < 10; query++) {
            model.put(7, draw());
            String within = search("WHERE %1$s < 3.2 ORDER BY %1$s LIMIT 50");
            assertEquals(exact(within), run(db, within));
        }
        assertTrue(usesIndex(db, search("WHERE %1$s < 3.2 ORDER BY %1$s LIMIT 50")));
    }

    @Test
    void mergesPartitions() throws SQLException {
        db = DriverManager.getConnection("jdbc:tarn:mem:");
        run(db, """
                CREATE EXTENSION vector;
                CREATE TABLE t (id int PRIMARY KEY, v vector(16)) PARTITION BY RANGE (id);
                CREATE TABLE empty PARTITION OF t DEFAULT;
                CREATE TABLE small PARTITION OF t FOR VALUES FROM (0) TO (8);
                CREATE TABLE large (v vector(16), id int NOT NULL) PARTITION BY HASH (id);
                CREATE TABLE large0 PARTITION OF large FOR VALUES WITH (MODULUS 2, REMAINDER 0);
                CREATE TABLE large1 PARTITION OF large FOR VALUES WITH (MODULUS 2, REMAINDER 1);
                ALTER TABLE t ATTACH PARTITION large FOR VALUES FROM (8) TO (MAXVALUE)""");
        write(IntStream.range(0, 2 * ROWS));
        run(db, "CREATE INDEX ON t USING hnsw (v vector_l2_ops) ONLINE");
        assertTrue(usesIndex(db, search("ORDER BY %s LIMIT 10")));
        assertEquals("7", run(db, search("ORDER BY %s LIMIT 1")));
        assertRecall(db, 20);
        assertTrue(recall(db, 10, "id > 100", id -> id > 100) >= 0.95);
    }

    /** Runs a search with the function in place of the operator, which rules out the index. */
    private String exact(String query) throws SQLException {
        return run(db, query.replaceAll("v <-> ('[^']*'::vector\\(\\d+\\))", "l2_distance(v, $1)"));
    }

    @Test
    void returnsRowsWithoutSketchLast() throws SQLException {
        createIndexed();
        run(db, "UPDATE t SET v = NULL WHERE id > 2", "SET hnsw.ef_search = 1");
        String query = search("ORDER BY %s, id LIMIT 5");
        assertTrue(run(db, "EXPLAIN " + query).contains("NearestScan"));
        assertEquals(exact(query), run(db, query));
        assertEquals("0 1", run(db, "SELECT id FROM t ORDER BY v <-> (SELECT v FROM t WHERE id = 9), id LIMIT 2"));
        assertState("22000", () -> run(db, "SELECT id FROM t ORDER BY v <-> '[1]' LIMIT 1"));
    }

    @Test
    void readsSnapshotAndOwnWrites() throws SQLException {
        createIndexed();
        String nearest = search("ORDER BY %s LIMIT 1");
        String moved = literal(model.get(7));
        try (Connection other = DriverManager.getConnection(db.getMetaData().getURL())) {
            run(other, "BEGIN ISOLATION LEVEL SERIALIZABLE", nearest);
            run(db, "BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT v FROM t WHERE id = 1", "SAVEPOINT s");
            assertEquals("-1", run(db, "UPDATE t SET id = -1 WHERE id = 7", nearest));
            assertEquals("7", run(db, "ROLLBACK TO s", nearest));
            assertEquals(
                    "8", run(db, "DELETE FROM t WHERE id = 7", "UPDATE t SET v = " + moved + " WHERE id = 8", nearest));
            assertTrue(usesIndex(db, nearest));
            run(db, "ROLLBACK TO s", "INSERT INTO t VALUES (-2, " + moved + ")", "COMMIT");
            assertEquals("7", run(other, search("ORDER BY %s, id LIMIT 1")));
            assertState("40001", () -> run(other, "DELETE FROM t WHERE id = 1", "COMMIT"));
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {ROWS, TRAINING_ROWS})
    void forgetsPreparedRowsThatBuildHasScanned(int count) throws SQLException {
        ControlledJournal journal = new ControlledJournal();
        String name = UUID.randomUUID().toString();
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1)) {
            Env env = new Env(new SimulatedFileSystem(), scheduler, scheduler, scheduler, Entropy.system());
            DatabaseRegistry.registerInMemory(
                    name,
                    (address, options) -> Database.withJournal(address, env, options, JobOptions.DEFAULT, journal));
            journal.setAutomatic(true);
            create("jdbc:tarn:mem:" + name + ";keep_open=false");
            write(IntStream.range(0, count));
            run(db, "CREATE INDEX i ON t USING ivfflat (v) ONLINE NOWAIT");
            journal.setAutomatic(false);
            try (Connection other = DriverManager.getConnection("jdbc:tarn:mem:" + name)) {
                scheduler.runUntilBlocked(scheduler.actor(
                        "writer", () -> assertThrows(SQLException.class, () -> run(other, "UPDATE t SET v = v * v"))));
                scheduler.runUntilIdle();
                assertEquals(String.valueOf(count), run(db, "SELECT rows_done FROM information_schema.tarn_jobs"));
                journal.reject(journal.pendingCsns().get(0));
                journal.setAutomatic(true);
                for (int step = 0; isBuilding(); step++) {
                    assertTrue(step < 500);
                    scheduler.advance(Duration.ofMillis(100).toNanos());
                    scheduler.runUntilIdle();
                }
            }
            assertEquals("OK OK", run(db, "CHECK TABLE t"));
            assertTrue(usesIndex(db, search("ORDER BY %s LIMIT 5")));
            assertRecall(db, 10);
            db.close();
        }
    }

    static List<String> enginesForPowerLoss() {
        return Sweep.nightlySample(
                List.of("lsm;memtable_size=64KB;large_value_size=60B", "lsm;memtable_size=64KB", "memory"), 3);
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("enginesForPowerLoss")
    void resumesBuildsAfterPowerLoss(String engine) throws SQLException {
        SimulatedFileSystem files = new SimulatedFileSystem();
        for (int round = 0; round < 10; round++) {
            SimulatedFileSystem current = files;
            try (DeterministicScheduler scheduler = new DeterministicScheduler(round)) {
                String url = register(current, scheduler) + engine;
                String online = " ONLINE NOWAIT WITH (max_rows_per_second = 1000)";
                if (round == 0) {
                    create(url);
                    write(IntStream.range(0, ROWS));
                    withManyRows("CREATE INDEX i ON t USING hnsw (v vector_l2_ops)" + online);
                } else {
                    db = DriverManager.getConnection(url);
                }
                if (round == 3) {
                    withManyRows("REINDEX INDEX i" + online);
                } else if (round == 6) {
                    run(db, "ALTER TABLE t ALTER id TYPE bigint USING id + 0" + online);
                } else if (round == 8) {
                    withManyRows("REINDEX INDEX i");
                }
                boolean finishes = round % 3 == 2 || round == 7;
                for (int step = 0; step < 12 || (finishes && isBuilding()); step++) {
                    assertTrue(step < 500);
                    write(random.ints(10, 0, ROWS + 100).distinct());
                    int deleted = 8 + random.nextInt(ROWS);
                    run(db, "DELETE FROM t WHERE id = " + deleted);
                    model.remove(deleted);
                    scheduler.advance(Duration.ofMillis(100).toNanos());
                    scheduler.runUntilIdle();
                }
                assertTrue(!Set.of(0, 3).contains(round) || isBuilding());
                assertEquals(50, lists().get(0));
                assertTrue(round < 2 || usesIndex(db, search("ORDER BY %s LIMIT 5")));
                assertRecall(db, 20);
                assertEquals(
                        Set.of("OK"),
                        Set.copyOf(List.of(run(db, "CHECK TABLE t").split(" "))));
                files = current.crash(round);
                db.close();
            }
        }
    }

    private boolean isBuilding() throws SQLException {
        return !run(db, "SELECT 1 FROM information_schema.tarn_jobs WHERE phase NOT IN ('DONE', 'FAILED')")
                .isEmpty();
    }

    @Test
    void isCopiedByForksAndBackups(@TempDir Path directory) throws SQLException {
        String name = UUID.randomUUID().toString();
        create("jdbc:tarn:mem:" + name + ";keep_open=false;allowed_locations=*");
        run(db, "CREATE INDEX i ON t USING hnsw (v vector_l2_ops) WHERE id >= 0");
        write(IntStream.range(0, ROWS));
        String backups = "'" + directory.resolve("backups") + "'";
        run(db, "BACKUP TO " + backups, "RESTORE FROM " + backups + " TO '" + directory.resolve("copy") + "'");
        try (Connection fork = DriverManager.getConnection("jdbc:tarn:mem:;template=" + name);
                Connection restored = DriverManager.getConnection("jdbc:tarn:" + directory.resolve("copy"))) {
            run(db, "TRUNCATE t");
            for (Connection copy : List.of(fork, restored)) {
                assertTrue(usesIndex(copy, search("WHERE id >= 0 ORDER BY %s LIMIT 5")));
                assertFalse(usesIndex(copy, search("ORDER BY %s LIMIT 5")));
                assertTrue(recall(copy, 10, "id >= 0", id -> true) >= 0.95);
                assertEquals("OK OK", run(copy, "CHECK TABLE t"));
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {384, 1000})
    void boundHoldsAtEveryAngle(int length) {
        dimensions = length;
        operator = "<=>";
        for (double spread : new double[] {0, 0.003, 0.01, 0.03, 0.1, 0.2, 0.4, 1, 3, 100}) {
            int failures = 0;
            for (int trial = 0; trial < 2000; trial++) {
                float[] target = draw();
                float[] value = draw();
                for (int i = 0; i < length; i++) {
                    value[i] = (float) (target[i] + spread * value[i]);
                }
                Sketch search = new Sketch(Metric.COSINE, target, SketchClass.DEFAULT_DEVIATIONS, Centroids.NONE, 1);
                double bound = search.lowerBound(Sketch.of(value, Distances.norm(value)), 0);
                failures += bound > distance(value, target) + 1e-12 ? 1 : 0;
            }
            assertTrue(failures <= 100, failures + " failures at " + spread);
        }
    }

    /** Recovery and replicas derive the sketches again, so any change would corrupt existing indexes. */
    @Test
    void sketchesNeverChange() {
        CRC32 checksum = new CRC32();
        for (int length : new int[] {1, 384, 385, 2000}) {
            float[] vector = new float[length];
            for (int i = 0; i < length; i++) {
                vector[i] = random.nextInt(2001) / 1000f - 1;
            }
            byte[] sketch = Sketch.of(vector, Distances.norm(vector));
            assertTrue(IntStream.range(0, sketch.length).allMatch(i -> sketch[i] != 0));
            checksum.update(sketch);
        }
        assertEquals(67481275, checksum.getValue());
        byte[] encoded = new byte[(1 + 300 * Centroids.WORDS) * Long.BYTES];
        random.nextBytes(encoded);
        ByteBuffer.wrap(encoded).putFloat(10).putFloat(90);
        Centroids centroids = Centroids.decode(Base64.getEncoder().encodeToString(encoded));
        for (int norm = 1; norm <= 100; norm++) {
            checksum.update(centroids.keyOf(Sketch.of(draw(), norm)));
        }
        assertEquals(241927754, checksum.getValue());
    }
}
