package org.tarndb.snapshots.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.snapshots.dynamodb.FakeDynamoDb.Fault;
import org.tarndb.snapshots.manifest.CommitLoop;
import org.tarndb.snapshots.manifest.ExternalManifestLog;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;

/** Tests retries and error reporting for lost responses, server errors, throttling and conflicts. */
@Tag("slow")
class DynamoDbFailureTest {
    private static final String WRITE = "TransactWriteItems";
    private static final int ALWAYS = 1000;
    private static final ManifestRow A = new ManifestRow("s3://bucket/a/", 1, "staging", 10, null);
    private static final ManifestRow B = new ManifestRow("s3://bucket/b/", 1, "staging", 10, null);
    private static final ManifestRow FINALIZED = new ManifestRow(A.base(), 1, "final", 10, null);
    private static final List<ManifestClaim> BOTH = List.of(ManifestClaim.next(A, null), ManifestClaim.next(B, null));

    private final FakeDynamoDb server = new FakeDynamoDb();
    private DynamoDbManifestStore store;

    @BeforeEach
    void open() {
        store = FakeDynamoDb.open(server.newTable());
    }

    @AfterEach
    void close() {
        store.close();
        server.close();
    }

    private static String text(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        assertFalse(text.toString().contains(System.getProperty("aws.secretAccessKey")), text.toString());
        return text.toString();
    }

    private static void assertUnknown(IOException failure) {
        assertTrue(String.valueOf(failure.getMessage()).contains("outcome unknown"), text(failure));
    }

    /** The idempotency token makes the retry of an applied write succeed. */
    @ParameterizedTest
    @EnumSource
    void retriedWriteIsAppliedOnce(Fault fault) throws IOException {
        server.injectFault(WRITE, 2, fault);
        assertTrue(store.putIfNotExists(BOTH));
        assertEquals(3, server.requests(WRITE));
        assertEquals(List.of(A), store.list(A.base()));
        assertEquals(List.of(B), store.list(B.base()));

        server.injectFault(WRITE, 2, fault);
        assertTrue(store.putIfExists(FINALIZED, "staging"));
        assertEquals(Optional.of(FINALIZED), store.get(A.base(), 1));

        server.injectFault(WRITE, 2, fault);
        store.delete(A.base(), 1, "final");
        assertEquals(List.of(), store.list(A.base()));

        server.injectFault(WRITE, 2, fault);
        store.delete(B.base());
        assertEquals(List.of(), store.list(B.base()));
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR_AFTER", "LOST_AFTER"})
    void appliedWriteWithoutResponseHasUnknownOutcome(Fault fault) throws IOException {
        server.injectFault(WRITE, ALWAYS, fault);
        assertUnknown(assertThrows(IOException.class, () -> store.putIfNotExists(BOTH)));
        assertEquals(5, server.requests(WRITE));
        assertEquals(List.of(A), store.list(A.base()));
        assertUnknown(assertThrows(IOException.class, () -> store.putIfExists(FINALIZED, "staging")));
        assertEquals(List.of(FINALIZED), store.list(A.base()));
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR_BEFORE", "LOST_BEFORE", "THROTTLED"})
    void unappliedWriteWithoutResponseHasUnknownOutcome(Fault fault) throws IOException {
        server.injectFault(WRITE, ALWAYS, fault);
        assertUnknown(assertThrows(IOException.class, () -> store.putIfNotExists(BOTH)));
        assertEquals(List.of(), store.list(A.base()));
    }

    @Test
    void persistentConflictChangesNothing() throws IOException {
        server.injectFault(WRITE, ALWAYS, Fault.CONFLICT);
        IOException error = assertThrows(NotWrittenException.class, () -> store.putIfNotExists(BOTH));
        assertTrue(String.valueOf(error.getMessage()).contains("nothing was changed"), text(error));
        assertEquals(List.of(), store.list(A.base()));
    }

    @Test
    void deniedCommitFailsAndLeavesNoObject() throws IOException {
        ObjectStore objects = new MemoryObjectStore(Env.system().clock());
        ManifestTable table = new ManifestTable(A.base(), objects, "a/", ManifestNaming.ICEBERG_PATHS);
        ManifestLog log =
                new ExternalManifestLog(store, Env.system().entropy(), (location, version, step, cause) -> {});
        CommitLoop loop = new CommitLoop(log, Env.system(), CommitLoop.Limits.DEFAULT);
        server.rejectWrites(ALWAYS, "AccessDeniedException");
        TarnException error = assertThrows(
                TarnException.class,
                () -> loop.commit(List.of(table), latest -> List.of("{}".getBytes(UTF_8)), new Cancellation()));
        assertEquals("58030", error.code().sqlState(), text(error));
        assertEquals(List.of(), objects.list(""));
    }

    @Test
    void resendsTransactionThatOutlastsRetriesOfSdk() throws IOException {
        server.rejectWrites(5, "TransactionInProgressException");
        assertTrue(store.putIfNotExists(BOTH));
        server.rejectWrites(ALWAYS, "TransactionInProgressException");
        assertUnknown(assertThrows(IOException.class, () -> store.putIfExists(FINALIZED, "staging")));
    }

    /** Tokens expire after ten minutes, and some compatible services ignore them. */
    @Test
    void retryWithoutTokenConflictsWithOwnWrite() throws IOException {
        server.forgetTokens();
        server.injectFault(WRITE, 1, Fault.LOST_AFTER);
        assertFalse(store.putIfNotExists(BOTH));
        assertEquals(2, server.requests(WRITE));
        assertEquals(Optional.of(A), store.get(A.base(), 1));
        server.injectFault(WRITE, 1, Fault.LOST_AFTER);
        assertFalse(store.putIfExists(FINALIZED, "staging"));
        assertEquals(Optional.of(FINALIZED), store.get(A.base(), 1));
    }

    @Test
    void commitRecognizesOwnRowByContent() {
        ObjectStore objects = new MemoryObjectStore(Env.system().clock());
        ManifestTable table = new ManifestTable(A.base(), objects, "a/", ManifestNaming.ICEBERG_PATHS);
        ManifestLog log =
                new ExternalManifestLog(store, Env.system().entropy(), (location, version, step, cause) -> {});
        CommitLoop loop = new CommitLoop(log, Env.system(), CommitLoop.Limits.DEFAULT);
        server.forgetTokens();
        for (int version = 1; version <= 3; version++) {
            byte[] manifest = ("{\"version\": " + version + "}").getBytes(UTF_8);
            server.injectFault(WRITE, 1, Fault.LOST_AFTER);
            List<ManifestLocation> published =
                    loop.commit(List.of(table), latest -> List.of(manifest), new Cancellation());
            assertEquals(version, published.get(0).version());
            assertArrayEquals(manifest, log.read(table, published.get(0)).content());
        }
    }

    @ParameterizedTest
    @EnumSource(names = "CONFLICT", mode = EnumSource.Mode.EXCLUDE)
    void retriesFailedRead(Fault fault) throws IOException {
        assertTrue(store.putIfNotExists(BOTH));
        server.injectFault("GetItem", 2, fault);
        assertEquals(Optional.of(A), store.get(A.base(), 1));
        server.injectFault("Query", 2, fault);
        assertEquals(Optional.of(A), store.getLatestVersion(A.base()));
    }

    @ParameterizedTest
    @EnumSource(names = "CONFLICT", mode = EnumSource.Mode.EXCLUDE)
    void failedReadIsNotReportedAsMissingRow(Fault fault) throws IOException {
        assertTrue(store.putIfNotExists(BOTH));
        server.injectFault("GetItem", ALWAYS, fault);
        IOException error = assertThrows(IOException.class, () -> store.get(A.base(), 17));
        for (String part : List.of(A.base(), "version 17", "manifests-")) {
            assertTrue(String.valueOf(error.getMessage()).contains(part), text(error));
        }
        assertThrows(NotWrittenException.class, () -> store.putIfNotExists(BOTH));
        server.injectFault("Query", ALWAYS, fault);
        assertThrows(IOException.class, () -> store.getLatestVersion(A.base()));
        assertThrows(IOException.class, () -> store.list(A.base()));
        assertThrows(IOException.class, () -> store.delete(A.base()));
    }
}
