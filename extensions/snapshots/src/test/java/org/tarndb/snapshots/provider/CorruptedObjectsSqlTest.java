package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.testkit.Sweep;

/**
 * Corrupts or deletes each kind of object. A statement must either return the correct result or fail with XX001 and the
 * object's name.
 *
 * <p>Deleting the latest metadata is tested only with a manifest store. Without one, the previous version simply
 * becomes the latest.
 */
@Tag("slow")
class CorruptedObjectsSqlTest {
    private static final int FLIPS = Integer.getInteger("tarn.test.flips", Sweep.count(1, 2));

    @TempDir
    Path directory;

    private SqlClient sql;
    private String manifestStore = "object_store";
    private Map<Path, byte[]> original = new TreeMap<>();
    private final long seed = Sweep.seed();
    private final Random random = new Random(seed);
    private final List<String> violations = new ArrayList<>();
    private int detected;

    @BeforeEach
    void open() throws SQLException {
        sql = new SqlClient("jdbc:tarn:mem:", SqlClient.directoryStore(directory.resolve("rows")));
    }

    @AfterEach
    void close() throws SQLException {
        sql.close();
    }

    private void publish(String store) throws IOException, SQLException {
        manifestStore = store;
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20), price DECIMAL(10, 2))");
        List<String> rows = new ArrayList<>();
        for (int id = 0; id < 40; id++) {
            rows.add("(" + id + ", " + (id % 7 == 0 ? "NULL" : "'name " + id % 5 + "'") + ", " + id + ".5)");
        }
        sql.run("INSERT INTO t VALUES " + String.join(", ", rows));
        sql.run("PUBLISH TABLE t TO " + location());
        sql.run("DELETE FROM t WHERE id IN (3, 4, 17)");
        sql.run("PUBLISH TABLE t TO " + location());
        sql.run("DELETE FROM t WHERE id = 5");
        sql.run("INSERT INTO t VALUES (100, 'added', 0)");
        sql.run("PUBLISH TABLE t TO " + location());
        sql.run("UPDATE t SET price = price + 1 WHERE id IN (6, 100)");
        original = files();
    }

    private String location() {
        return "'" + directory.resolve("t") + "' WITH (manifest_store = '" + manifestStore + "')";
    }

    private String snapshot(String version) {
        return "snapshot('" + directory.resolve("t").toUri() + "?manifest_store=" + manifestStore + "'" + version + ")";
    }

    private Map<Path, byte[]> files() throws IOException {
        Map<Path, byte[]> found = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                found.put(file, Files.readAllBytes(file));
            }
        }
        return found;
    }

    private byte[] bytesOf(Path object) {
        return Objects.requireNonNull(original.get(object));
    }

    private void restore() throws IOException {
        for (Path file : files().keySet()) {
            if (!original.containsKey(file)) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, byte[]> file : original.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    static List<Arguments> objectKinds() {
        return Sweep.sample(
                List.of(
                        arguments("object_store", "metadata/v3\\.metadata\\.json"),
                        arguments("object_store", "metadata/v[12]\\.metadata\\.json"),
                        arguments("object_store", "metadata/snap-.*\\.avro"),
                        arguments("object_store", "metadata/(?!snap-).*\\.avro"),
                        arguments("object_store", "data/.*-data\\.parquet"),
                        arguments("object_store", "data/.*-deletes\\.parquet"),
                        arguments("directory", "metadata/v3\\.metadata\\.json"),
                        arguments("directory", "metadata/v[12]\\.metadata\\.json")),
                4);
    }

    @ParameterizedTest
    @MethodSource("objectKinds")
    void reportsCorruptionWithObjectName(String store, String kind) throws IOException, SQLException {
        publish(store);
        List<Path> objects = sampleObjects(kind);
        Map<String, List<String>> expected = new LinkedHashMap<>();
        for (String query : queries()) {
            expected.put(query, sql.query(query));
        }
        for (Path object : objects) {
            checkQueries(object, expected);
        }
        checkChanges(objects.get(0));
        assertEquals(List.of(), violations, "seed " + seed);
        assertTrue(detected > 0, "no corruption was detected");
    }

    private List<Path> sampleObjects(String kind) {
        List<Path> all = original.keySet().stream()
                .filter(file ->
                        directory.resolve("t").relativize(file).toString().matches(kind))
                .collect(Collectors.toCollection(ArrayList::new));
        assertTrue(!all.isEmpty(), "no object matches " + kind);
        Collections.shuffle(all, random);
        return all.subList(0, Math.min(2, all.size()));
    }

    private void checkQueries(Path object, Map<String, List<String>> expected) throws IOException {
        List<byte @Nullable []> corruptions = corruptions(bytesOf(object));
        for (byte @Nullable [] corrupted :
                corruptions.subList(isLossUndetectable(object) ? 1 : 0, corruptions.size())) {
            corrupt(object, corrupted);
            expected.forEach((query, rows) -> check(query, rows, object, corrupted));
        }
        restore();
    }

    private void checkChanges(Path object) throws IOException {
        List<byte @Nullable []> corruptions = corruptions(bytesOf(object));
        byte @Nullable [] corrupted = corruptions.get(random.nextInt(corruptions.size() - 1) + 1);
        for (String change : changes()) {
            corrupt(object, corrupted);
            check(change, null, object, corrupted);
            restore();
        }
    }

    private boolean isLossUndetectable(Path object) {
        return manifestStore.equals("object_store") && object.endsWith("v3.metadata.json");
    }

    private static void corrupt(Path object, byte @Nullable [] corrupted) throws IOException {
        if (corrupted == null) {
            Files.delete(object);
        } else {
            Files.write(object, corrupted);
        }
    }

    private List<String> queries() {
        return List.of(
                "SELECT * FROM " + snapshot("") + " ORDER BY id",
                "SELECT * FROM " + snapshot("") + " WHERE id BETWEEN 5 AND 7 AND price > 1 ORDER BY id",
                "SELECT * FROM " + snapshot(", 2") + " WHERE name = 'name 1' ORDER BY id",
                "SHOW SNAPSHOTS FROM " + location());
    }

    private List<String> changes() {
        return List.of(
                "CREATE TAG a ON " + location().replace(" WITH", " VERSION 1 WITH"),
                "PUBLISH TABLE t TO " + location(),
                "EXPIRE SNAPSHOTS FROM " + location().replace(" WITH", " RETAIN 1 VERSIONS WITH"));
    }

    private List<byte @Nullable []> corruptions(byte[] bytes) {
        List<byte @Nullable []> corruptions = new ArrayList<>();
        corruptions.add(null);
        corruptions.add(new byte[0]);
        corruptions.add(new byte[bytes.length]);
        corruptions.add(Arrays.copyOf(bytes, random.nextInt(bytes.length)));
        for (int i = 0; i < FLIPS; i++) {
            int bit = random.nextInt(bytes.length * 8);
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            corruptions.add(flipped);
        }
        return corruptions;
    }

    /** Runs a statement and records any violation. {@code expected} is null if any result is acceptable. */
    private void check(String statement, @Nullable List<String> expected, Path object, byte @Nullable [] corrupted) {
        String name = String.valueOf(object.getFileName());
        String context = name + " with " + difference(bytesOf(object), corrupted) + ": " + statement;
        try {
            if (expected == null) {
                sql.run(statement);
                return;
            }
            List<String> found = sql.query(statement);
            if (!found.equals(expected)) {
                violations.add(context + " returned " + found);
            }
        } catch (SQLException e) {
            detected++;
            String message = String.valueOf(e.getMessage());
            if (!"XX001".equals(e.getSQLState()) || !message.contains(name) || !isWellFormattedMessage(message)) {
                violations.add(context + " raised " + e.getSQLState() + " " + message);
            }
        }
    }

    /** Returns whether the message mentions the location at most once and contains no Java identity hash. */
    private boolean isWellFormattedMessage(String message) {
        return message.split(Pattern.quote(directory.resolve("t").toString()), -1).length <= 2
                && !message.matches("(?s).*@[0-9a-f]{5,}.*");
    }

    private static String difference(byte[] original, byte @Nullable [] corrupted) {
        if (corrupted == null || corrupted.length != original.length) {
            return corrupted == null ? "nothing" : corrupted.length + " of " + original.length + " bytes";
        }
        int offset = Arrays.mismatch(original, corrupted);
        return "byte " + offset + " of " + original.length + " " + corrupted[offset] + " instead of "
                + original[offset];
    }
}
