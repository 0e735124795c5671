package org.tarndb.snapshots.lance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.lance.Dataset;
import org.lance.namespace.errors.ErrorCode;
import org.lance.namespace.errors.LanceNamespaceException;
import org.lance.namespace.model.CreateTableVersionRequest;
import org.lance.namespace.model.DeclareTableRequest;
import org.lance.namespace.model.DescribeTableRequest;
import org.lance.namespace.model.DescribeTableVersionRequest;
import org.lance.namespace.model.ListTableVersionsRequest;
import org.lance.namespace.model.ListTableVersionsResponse;
import org.lance.namespace.model.TableVersion;
import org.tarndb.snapshots.manifest.ExternalManifestLog;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.objectstore.LocalObjectStore;
import org.tarndb.snapshots.testkit.FaultyManifestStore;
import org.tarndb.snapshots.testkit.FaultyObjectStore;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.TarnException;

/** Tests the Lance library as a client of Tarn's manifest stores. */
@Tag("both-tiers")
class ManifestLogNamespaceTest {
    private static final String NAME = "numbers.lance";

    @TempDir
    Path directory;

    private final SyncRecorder synced = new SyncRecorder();
    private final Env env = Env.system().withFiles(synced.files());
    private final BufferAllocator allocator = new RootAllocator();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
        assertEquals(0, allocator.getAllocatedMemory());
        allocator.close();
    }

    /** A Lance client with its own fault injection. */
    private final class Client {
        final ScriptedFaults faults = new ScriptedFaults();
        final ExternalManifestLog log;
        final ManifestTable table;
        final ManifestLogNamespace namespace;
        final DatasetWriter writer;

        Client(ExternalManifestStore rows) {
            LocalObjectStore objects = new LocalObjectStore(env, directory);
            log = new ExternalManifestLog(
                    new FaultyManifestStore(rows, faults), env.entropy(), (target, number, step, cause) -> {});
            table = new ManifestTable(
                    objects.uriOf(NAME) + "/",
                    new FaultyObjectStore(objects, faults),
                    NAME + "/",
                    ManifestNaming.LANCE_V2);
            namespace = new ManifestLogNamespace(table, log, env);
            writer = new DatasetWriter(allocator, namespace, path());
        }
    }

    private ExternalManifestStore rows(StoreKind kind) throws IOException {
        ExternalManifestStore rows = kind.open(directory);
        opened.add(rows);
        return rows;
    }

    private Client client() throws IOException {
        return new Client(rows(StoreKind.DIRECTORY));
    }

    private String path() {
        return directory.resolve(NAME).toString();
    }

    /** Reads the dataset directly, without a manifest store. */
    private List<Long> plainNumbers() throws IOException {
        try (Dataset dataset = Dataset.open(path(), allocator)) {
            return DatasetWriter.numbers(dataset);
        }
    }

    private List<String> versionFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(path(), "_versions"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /** Returns the manifest names of Lance's V2 naming scheme, and the version hint. */
    private static List<String> expectedFiles(int versions) {
        List<String> names = new ArrayList<>();
        for (int version = versions; version >= 1; version--) {
            names.add(Long.toUnsignedString(-1L - version) + ".manifest");
        }
        names.add("latest_version_hint.json");
        return names;
    }

    @Test
    void syncsFilesOfOtherWriters() throws IOException {
        DatasetWriter writer = client().writer;
        writer.create(0);
        writer.append(1);
        try (Stream<Path> files = Files.walk(Path.of(path(), "data"))) {
            List<Path> written = files.toList();
            assertEquals(3, written.size());
            assertTrue(synced.paths().containsAll(written), synced.paths()::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("org.tarndb.snapshots.lance.StoreKind#inCurrentTier")
    void commitsAllConcurrentAppends(StoreKind kind) throws Exception {
        ExternalManifestStore rows = rows(kind);
        new Client(rows).writer.create(0);
        int threads = 4;
        int appendsPerThread = 2;
        CyclicBarrier barrier = new CyclicBarrier(threads);
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        List<Future<List<Long>>> appends = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            DatasetWriter writer = new Client(rows).writer;
            long first = 1 + (long) thread * appendsPerThread;
            appends.add(pool.submit(() -> {
                List<Long> versions = new ArrayList<>();
                for (long n = first; n < first + appendsPerThread; n++) {
                    barrier.await();
                    versions.add(writer.append(n));
                }
                return versions;
            }));
        }
        List<Long> versions = new ArrayList<>(List.of(1L));
        for (Future<List<Long>> append : appends) {
            versions.addAll(append.get());
        }
        pool.shutdown();
        int last = 1 + threads * appendsPerThread;
        versions.sort(null);
        assertEquals(LongStream.rangeClosed(1, last).boxed().toList(), versions);
        assertEquals(LongStream.range(0, last).boxed().toList(), plainNumbers());
        assertEquals(expectedFiles(last), versionFiles());
        assertRowsAgreeWithFiles(rows, last);
    }

    private void assertRowsAgreeWithFiles(ExternalManifestStore rows, int versions) throws IOException {
        Client reader = new Client(rows);
        List<ManifestRow> all = rows.list(reader.table.base());
        assertEquals(versions, all.size());
        for (ManifestRow row : all) {
            assertEquals(ManifestNaming.LANCE_V2.finalPath(row.version()), row.path());
            // Reading also verifies the content against the row's hash.
            assertEquals(
                    row.sizeBytes(),
                    reader.log
                            .read(
                                    reader.table,
                                    reader.log
                                            .getManifestLocation(reader.table, row.version())
                                            .orElseThrow())
                            .content()
                            .length);
        }
    }

    @Test
    void earlierVersionsStayReadable() throws IOException {
        Client client = client();
        client.writer.create(0);
        client.writer.append(1);
        client.writer.append(2);
        try (Dataset latest = client.writer.open();
                Dataset two = latest.checkoutVersion(2)) {
            assertEquals(List.of(0L, 1L, 2L), DatasetWriter.numbers(latest));
            assertEquals(List.of(0L, 1L), DatasetWriter.numbers(two));
        }
    }

    /** Another writer commits version 2 after Lance has staged its manifest for that version. */
    @ParameterizedTest
    @MethodSource("org.tarndb.snapshots.lance.StoreKind#inCurrentTier")
    void rebasesAndRetriesAfterConflict(StoreKind kind) throws IOException {
        ExternalManifestStore rows = rows(kind);
        Client slow = new Client(rows);
        Client fast = new Client(rows);
        slow.writer.create(0);
        slow.faults.before(Operation.ROW_ADD, "@2", 1, () -> assertEquals(2, fast.writer.append(1)));
        assertEquals(3, slow.writer.append(2));
        assertEquals(2, slow.faults.count(Operation.ROW_ADD) - 1, "attempts");
        assertEquals(List.of(0L, 1L, 2L), plainNumbers());
        assertEquals(expectedFiles(3), versionFiles());
    }

    /** The winner crashes after its claim. The loser must finalize that version so that Lance can find it. */
    @Test
    void rebasesOnClaimedButUnfinalizedVersion() throws IOException {
        ExternalManifestStore rows = rows(StoreKind.DIRECTORY);
        Client slow = new Client(rows);
        Client crashing = new Client(rows);
        slow.writer.create(0);
        slow.faults.before(Operation.ROW_ADD, "@2", 1, () -> appendAndCrashAfterClaim(crashing, 1));
        try (Dataset base = slow.writer.open()) {
            assertEquals(3, slow.writer.append(base, 3, 2));
        }
        assertEquals(List.of(0L, 1L, 2L), plainNumbers());
        assertEquals(expectedFiles(3), versionFiles());
    }

    private static void appendAndCrashAfterClaim(Client crashing, long number) {
        crashing.faults.fail(Operation.PUT_IF_ABSENT, "_versions", ScriptedFaults.ALWAYS);
        try (Dataset base = crashing.writer.open()) {
            assertThrows(RuntimeException.class, () -> crashing.writer.append(base, 1, number));
        }
    }

    @ParameterizedTest
    @MethodSource("org.tarndb.snapshots.lance.StoreKind#inCurrentTier")
    void readerFinalizesClaimedVersion(StoreKind kind) throws IOException {
        ExternalManifestStore rows = rows(kind);
        Client crashing = new Client(rows);
        crashing.writer.create(0);
        appendAndCrashAfterClaim(crashing, 1);
        assertEquals(List.of(0L), plainNumbers(), "version 2 is not finalized yet");
        ManifestRow pending = rows.get(crashing.table.base(), 2).orElseThrow();
        assertTrue(ManifestNaming.LANCE_V2.stagedVersionOf(pending.path()).isPresent(), pending.path());
        assertEquals(List.of(0L, 1L), new Client(rows).writer.numbers());
        assertEquals(List.of(0L, 1L), plainNumbers());
        assertEquals(expectedFiles(2), versionFiles());
        assertEquals(3, new Client(rows).writer.append(2));
        assertRowsAgreeWithFiles(rows, 3);
    }

    /** Lance deletes its staged manifest after an error, so the row must refer to a separate copy. */
    @Test
    void claimedVersionSurvivesLanceCleanup() throws IOException {
        Client crashing = client();
        crashing.writer.create(0);
        appendAndCrashAfterClaim(crashing, 1);
        List<String> staged = versionFiles().stream()
                .filter(name -> name.contains(".manifest-"))
                .toList();
        assertEquals(1, staged.size(), "only Tarn's staged copy remains: " + staged);
        crashing.faults.clear();
        assertEquals(
                2,
                crashing.log
                        .getLatestManifestLocation(crashing.table)
                        .orElseThrow()
                        .version());
    }

    @Test
    void lostResponseIsNotTreatedAsConflict() throws IOException {
        Client client = client();
        client.writer.create(0);
        client.faults.loseResponse(Operation.ROW_ADD, "@2", 1);
        assertEquals(2, client.writer.append(1));
        assertEquals(List.of(0L, 1L), plainNumbers());
        assertEquals(expectedFiles(2), versionFiles());
    }

    /** A retry would append the same rows twice. */
    @Test
    void doesNotRetryAfterUnknownOutcome() throws IOException {
        ExternalManifestStore rows = rows(StoreKind.DIRECTORY);
        Client client = new Client(rows);
        client.writer.create(0);
        client.faults.loseResponse(Operation.ROW_ADD, "@2", 1);
        client.faults.fail(Operation.ROW_GET, "@2", ScriptedFaults.ALWAYS);
        try (Dataset base = client.writer.open()) {
            assertThrows(RuntimeException.class, () -> client.writer.append(base, 3, 1));
            client.faults.clear();
            assertThrows(RuntimeException.class, () -> client.writer.append(base, 1, 1));
        }
        assertEquals("PUBLICATION_OUTCOME_UNKNOWN", failure(client));
        assertEquals(2, new Client(rows).writer.open().version());
        assertEquals(List.of(0L, 1L), plainNumbers());
    }

    @Test
    void retriesAfterFailureBeforeClaim() throws IOException {
        Client client = client();
        client.writer.create(0);
        try (Dataset base = client.writer.open()) {
            AtomicInteger failures = new AtomicInteger();
            client.faults.before(Operation.HEAD, "_versions", 1, () -> {
                failures.incrementAndGet();
                throw new IOException("injected failure");
            });
            assertEquals(2, client.writer.append(base, 5, 1));
            assertEquals(1, failures.get());
        }
        assertEquals(List.of(0L, 1L), plainNumbers());
        assertEquals(expectedFiles(2), versionFiles());
    }

    @Test
    void recreatedDatasetRejectsStaleWriter() throws IOException {
        ExternalManifestStore rows = rows(StoreKind.DIRECTORY);
        Client late = new Client(rows);
        late.writer.create(0);
        try (Dataset base = late.writer.open()) {
            Client other = new Client(rows);
            other.log.delete(other.table);
            other.writer.create(100);
            assertThrows(RuntimeException.class, () -> late.writer.append(base, 1, 1));
        }
        assertEquals("PUBLICATION_TARGET_REPLACED", failure(late));
        assertEquals(List.of(100L), plainNumbers());
    }

    @Test
    void adoptsDatasetCreatedWithoutManifestStore() throws IOException {
        DatasetWriter.createWithoutNamespace(allocator, path(), 0);
        Client client = client();
        assertEquals(List.of(0L), client.writer.numbers());
        assertEquals(2, client.writer.append(1));
        assertEquals(List.of(0L, 1L), plainNumbers());
        assertEquals(expectedFiles(2), versionFiles());
        assertEquals(List.of(1L, 2L), client.log.versions(client.table));
    }

    @Test
    void listsVersionsInPages() throws IOException {
        Client client = client();
        client.writer.create(0);
        for (long n = 1; n <= 4; n++) {
            client.writer.append(n);
        }
        ManifestLogNamespace namespace = client.namespace;
        assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L), versions(namespace.listTableVersions(new ListTableVersionsRequest())));
        ListTableVersionsRequest request =
                new ListTableVersionsRequest().descending(true).limit(2);
        ListTableVersionsResponse page = namespace.listTableVersions(request);
        assertEquals(List.of(5L, 4L), versions(page));
        page = namespace.listTableVersions(request.pageToken(page.getPageToken()));
        assertEquals(List.of(3L, 2L), versions(page));
        page = namespace.listTableVersions(request.pageToken(page.getPageToken()));
        assertEquals(List.of(1L), versions(page));
        assertEquals(null, page.getPageToken());
        TableVersion three = namespace
                .describeTableVersion(new DescribeTableVersionRequest().version(3L))
                .getVersion();
        assertEquals(path().substring(1) + "/" + ManifestNaming.LANCE_V2.finalPath(3), three.getManifestPath());
        assertEquals(Files.size(Path.of("/" + three.getManifestPath())), three.getManifestSize());
        assertEquals(
                5,
                namespace
                        .describeTableVersion(new DescribeTableVersionRequest())
                        .getVersion()
                        .getVersion());
    }

    private static List<Long> versions(ListTableVersionsResponse response) {
        return response.getVersions().stream().map(TableVersion::getVersion).toList();
    }

    @Test
    void distinguishesMissingDatasetFromOutage() throws IOException {
        Client client = client();
        ManifestLogNamespace namespace = client.namespace;
        assertEquals(true, namespace.declareTable(new DeclareTableRequest()).getManagedVersioning());
        assertEquals(ErrorCode.TABLE_NOT_FOUND, code(() -> namespace.describeTable(new DescribeTableRequest())));
        assertEquals(
                List.of(),
                namespace
                        .listTableVersions(
                                new ListTableVersionsRequest().descending(true).limit(1))
                        .getVersions());
        assertEquals(
                ErrorCode.TABLE_VERSION_NOT_FOUND,
                code(() -> namespace.describeTableVersion(new DescribeTableVersionRequest().version(7L))));
        client.writer.create(0);
        client.faults.fail(Operation.ROW_LATEST, "", ScriptedFaults.ALWAYS);
        assertEquals(ErrorCode.INTERNAL, code(() -> namespace.describeTable(new DescribeTableRequest())));
    }

    @Test
    void rejectsInvalidStagingPaths() throws IOException {
        Client client = client();
        client.writer.create(0);
        String base = path().substring(1) + "/";
        for (String staged : List.of(
                base + "tree/b/" + ManifestNaming.LANCE_V2.stagingPath(2, new UUID(1, 2)),
                "elsewhere/" + ManifestNaming.LANCE_V2.stagingPath(2, new UUID(1, 2)),
                base + ManifestNaming.LANCE_V1.stagingPath(2, new UUID(1, 2)),
                base + ManifestNaming.LANCE_V2.stagingPath(3, new UUID(1, 2)),
                base + ManifestNaming.LANCE_V2.finalPath(2))) {
            CreateTableVersionRequest request = new CreateTableVersionRequest()
                    .version(2L)
                    .manifestPath(staged)
                    .manifestSize(1L);
            assertEquals(ErrorCode.INTERNAL, code(() -> client.namespace.createTableVersion(request)), staged);
            assertEquals("FEATURE_NOT_SUPPORTED", failure(client), staged);
        }
        assertEquals(expectedFiles(1), versionFiles());
    }

    /** Returns the Tarn error code of the last commit, which Lance does not propagate. */
    private static @Nullable String failure(Client client) {
        TarnException failure = client.namespace.failure();
        return failure == null ? null : failure.code().name();
    }

    private static ErrorCode code(Callable<?> call) {
        return assertThrows(LanceNamespaceException.class, call::call).getErrorCode();
    }
}
