package org.tarndb.snapshots.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests lost responses and error responses from S3. */
@Tag("slow")
class S3FailureTest {
    private static final byte[] CONTENT = "content".getBytes(UTF_8);

    private FaultInjectingProxy proxy;
    private ObjectStore store;

    @BeforeEach
    void open() throws IOException {
        URI location = S3Server.INSTANCE.newLocation();
        proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
        store = new S3ObjectStoreProvider().open(location, S3Server.optionsAt(proxy.port()), Env.system());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        proxy.close();
    }

    /** A retry in any layer would report that the object already exists. */
    @ParameterizedTest
    @ValueSource(ints = {0, 7, 100_000})
    void lostConditionalPutResponseIsUnknownAndNotRetried(int sizeBytes) throws IOException {
        byte[] content = new byte[sizeBytes];
        proxy.dropResponses(1, "PUT");
        IOException unknown = assertThrows(IOException.class, () -> store.putIfAbsent("k", content));
        assertTrue(String.valueOf(unknown.getMessage()).contains("outcome unknown"), unknown::toString);
        assertTrue(
                String.valueOf(unknown.getMessage()).contains(store.uriOf("k").toString()), unknown::toString);
        assertEquals(1, proxy.requests("PUT"));
        assertArrayEquals(content, store.get("k"));
        try (ObjectStore direct = S3Server.INSTANCE.open(store.location())) {
            assertTrue(direct.putIfAbsent("k", content).isEmpty());
        }
    }

    /** Last-Modified is optional. An object of unknown age must not be garbage-collected. */
    @Test
    void treatsObjectWithoutModificationTimeAsNew() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Length", "7");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        try (ObjectStore other = new S3ObjectStoreProvider()
                .open(store.location(), S3Server.optionsAt(server.getAddress().getPort()), Env.system())) {
            ObjectInfo info = other.head("k").orElseThrow();
            assertFalse(info.modified().isBefore(before), info::toString);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void retriesInterruptedListing(int sentBytes) throws IOException {
        byte[] listing = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>".getBytes(UTF_8);
        AtomicInteger failures = new AtomicInteger(1);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, listing.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(listing, 0, failures.getAndDecrement() > 0 ? sentBytes : listing.length);
                body.flush();
            }
        });
        server.start();
        try (ObjectStore other = new S3ObjectStoreProvider()
                .open(store.location(), S3Server.optionsAt(server.getAddress().getPort()), Env.system())) {
            assertEquals(List.of(), other.list(""));
            failures.set(1000);
            assertThrows(IOException.class, () -> other.list(""));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void missingRegionErrorOmitsSdkClassNames() {
        String property = "aws.disableEc2Metadata";
        String earlier = System.getProperty(property);
        System.setProperty(property, "true");
        try {
            TarnException e = assertThrows(
                    TarnException.class,
                    () -> new S3ObjectStoreProvider().open(URI.create("s3://bucket/t/"), Map.of(), Env.system()));
            assertEquals(ErrorCode.INVALID_PARAMETER_VALUE, e.code());
            assertTrue(String.valueOf(e.getMessage()).contains("AWS_REGION"), e::toString);
            assertFalse(String.valueOf(e.getMessage()).contains("@"), e::toString);
        } finally {
            if (earlier == null) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, earlier);
            }
        }
    }

    /** The server responds and closes the connection before it reads the request body. */
    @Test
    void receivesEarlyRejectionOfLargeUpload() throws IOException {
        try (ObjectStore direct = S3Server.INSTANCE.open(store.location())) {
            byte[] content = new byte[3_000_000];
            direct.put("k", content);
            for (int i = 0; i < 20; i++) {
                assertTrue(direct.putIfAbsent("k", content).isEmpty());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"500, InternalError", "502, BadGateway", "504, GatewayTimeout", "503, ServiceUnavailable"})
    void retriesPutAfterServerError(int status, String code) throws IOException {
        proxy.failRequests(1, "PUT", status, code);
        assertTrue(store.putIfAbsent("k", CONTENT).isPresent());
        assertEquals(2, proxy.requests("PUT"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void abortsUploadsThatCrashesLeftBehind(boolean mayList, @TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("large"), new byte[(5 << 20) + 1]);
        String upload = "<Upload><Key>t/data/%s</Key><UploadId>7</UploadId><Initiated>%s</Initiated></Upload>";
        String uploads = upload.formatted("old", Instant.EPOCH)
                + upload.formatted("running", Instant.now().minus(1, ChronoUnit.DAYS))
                + upload.formatted("other/table", Instant.EPOCH);
        List<String> aborted = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            boolean lists = exchange.getRequestMethod().equals("GET");
            if (exchange.getRequestMethod().equals("DELETE")) {
                aborted.add(exchange.getRequestURI().getPath());
            }
            exchange.getResponseHeaders().add("ETag", "\"part\"");
            exchange.sendResponseHeaders(lists && !mayList ? 403 : 200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                String content = lists ? uploads : "<UploadId>1</UploadId><ETag>whole</ETag>";
                body.write(("<Result>" + content + "</Result>").getBytes(UTF_8));
            }
        });
        server.start();
        Map<String, String> options = S3Server.optionsAt(server.getAddress().getPort());
        options.put("part_size", String.valueOf(5 << 20));
        try (ObjectStore mock = new S3ObjectStoreProvider().open(URI.create("s3://bucket/t/"), options, Env.system())) {
            assertEquals("whole", mock.putFile("data/new", file).eTag());
            assertEquals(mayList ? List.of("/bucket/t/data/old") : List.of(), aborted);
        } finally {
            server.stop(0);
        }
    }

    /** The server completes the upload after twice the request timeout, and sends white space meanwhile. */
    @Test
    void waitsForSlowCompletionOfUpload(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("large"), new byte[(5 << 20) + 1]);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            boolean completes = exchange.getRequestMethod().equals("POST")
                    && exchange.getRequestURI().getQuery().contains("uploadId");
            exchange.getResponseHeaders().add("ETag", "\"part\"");
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                for (int i = 0; completes && i < 40; i++) {
                    body.write(' ');
                    body.flush();
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
                body.write("<Result><UploadId>1</UploadId><ETag>whole</ETag></Result>".getBytes(UTF_8));
            }
        });
        server.start();
        Map<String, String> options = S3Server.optionsAt(server.getAddress().getPort());
        options.putAll(Map.of("request_timeout", "2", "part_size", String.valueOf(5 << 20)));
        try (ObjectStore slow = new S3ObjectStoreProvider().open(store.location(), options, Env.system())) {
            assertEquals("whole", slow.putFile("k", file).eTag());
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "301, PermanentRedirect",
        "307, TemporaryRedirect",
        "400, InvalidRequest",
        "401, Unauthorized",
        "403, AccessDenied",
        "404, NoSuchBucket",
        "405, MethodNotAllowed"
    })
    void rejectedPutIsReportedAsNotWritten(int status, String code) throws IOException {
        proxy.failRequests(1, "PUT", status, code);
        assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> store.putIfAbsent("k", CONTENT)));
        proxy.failRequests(1, "PUT", status, code);
        assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> store.put("k", CONTENT)));
        assertEquals(1, proxy.requests("PUT"));
        assertTrue(store.head("k").isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"408, RequestTimeout", "409, OperationAborted", "499, ClientClosedRequest", "500, InternalError"})
    void ambiguousStatusHasUnknownOutcome(int status, String code) {
        proxy.failRequests(1000, "PUT", status, code);
        assertUnknown(assertThrows(IOException.class, () -> store.putIfAbsent("k", CONTENT)));
    }

    /** The first attempt may have succeeded, regardless of the response to the retry. */
    @Test
    void lostResponseFollowedByRejectionHasUnknownOutcome() throws IOException {
        proxy.dropResponseThenFail("PUT", 403, "AccessDenied");
        assertUnknown(assertThrows(IOException.class, () -> store.put("k", CONTENT)));
        assertEquals(2, proxy.requests("PUT"));
        assertArrayEquals(CONTENT, store.get("k"));
    }

    @Test
    void sendsNothingWithoutCredentials() {
        String id = System.clearProperty("aws.accessKeyId");
        System.setProperty("aws.disableEc2Metadata", "true");
        try (ObjectStore anonymous =
                new S3ObjectStoreProvider().open(store.location(), S3Server.optionsAt(proxy.port()), Env.system())) {
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> anonymous.putIfAbsent("k", CONTENT)));
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> anonymous.put("k", CONTENT)));
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> anonymous.delete("k")));
            assertEquals(0, proxy.requests("PUT"));
        } finally {
            System.setProperty("aws.accessKeyId", id);
            System.clearProperty("aws.disableEc2Metadata");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "no-such-host.invalid"})
    void connectionFailureIsReportedAsNotWritten(String host) throws IOException {
        Map<String, String> options = S3Server.optionsAt(0);
        options.put("endpoint", "http://" + host + ":" + closedPort());
        try (ObjectStore unreachable = new S3ObjectStoreProvider().open(store.location(), options, Env.system())) {
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> unreachable.putIfAbsent("k", CONTENT)));
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> unreachable.put("k", CONTENT)));
            assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> unreachable.delete("k")));
        }
    }

    private static int closedPort() throws IOException {
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return closed.getLocalPort();
        }
    }

    private static void assertOutcomeKnown(IOException failure) {
        assertFalse(String.valueOf(failure.getMessage()).contains("outcome unknown"), failure::toString);
    }

    private static void assertUnknown(IOException failure) {
        assertFalse(failure instanceof NotWrittenException, failure::toString);
        assertTrue(String.valueOf(failure.getMessage()).contains("outcome unknown"), failure::toString);
    }

    @ParameterizedTest
    @CsvSource({"409, ConditionalRequestConflict", "503, SlowDown"})
    void retriesPutAfterConflictOrThrottling(int status, String code) throws IOException {
        proxy.failRequests(3, "PUT", status, code);
        assertTrue(store.putIfAbsent("k", CONTENT).isPresent());
        assertEquals(4, proxy.requests("PUT"));
    }

    @Test
    void persistentThrottlingHasUnknownOutcome() throws IOException {
        proxy.failRequests(1000, "PUT", 503, "SlowDown");
        IOException unknown = assertThrows(IOException.class, () -> store.putIfAbsent("k", CONTENT));
        assertFalse(unknown instanceof NotWrittenException, unknown::toString);
        assertEquals(6, proxy.requests("PUT"));
    }

    @Test
    void persistentConflictIsReportedAsNotWritten() throws IOException {
        proxy.failRequests(1000, "PUT", 409, "ConditionalRequestConflict");
        assertOutcomeKnown(assertThrows(NotWrittenException.class, () -> store.putIfAbsent("k", CONTENT)));
        assertEquals(6, proxy.requests("PUT"));
        assertTrue(store.head("k").isEmpty());
    }

    @Test
    void retriesIdempotentRequests() throws IOException {
        proxy.dropResponses(1, "PUT");
        store.put("k", CONTENT);
        proxy.dropResponses(1, "GET");
        assertArrayEquals(CONTENT, store.get("k"));
        proxy.dropResponses(1, "HEAD");
        assertTrue(store.head("k").isPresent());
        proxy.dropResponses(1, "DELETE");
        store.delete("k");
        assertTrue(store.head("k").isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"403, AccessDenied", "404, NoSuchBucket", "400, InvalidRequest"})
    void failedGetIsNotReportedAsMissingObject(int status, String code) {
        proxy.failRequests(1000, "GET", status, code);
        IOException error = assertThrows(IOException.class, () -> store.get("k"));
        assertFalse(error instanceof ObjectNotFoundException, error::toString);
        assertThrows(IOException.class, () -> store.list(""));
    }

    @Test
    void failedHeadIsNotReportedAsMissingObject() {
        proxy.failRequests(1000, "HEAD", 403, "AccessDenied");
        assertThrows(IOException.class, () -> store.head("k"));
    }

    @Test
    void connectionErrorNamesObject() throws IOException {
        try (ObjectStore unreachable =
                new S3ObjectStoreProvider().open(store.location(), S3Server.optionsAt(closedPort()), Env.system())) {
            IOException error = assertThrows(IOException.class, () -> unreachable.head("a/b"));
            assertTrue(
                    String.valueOf(error.getMessage())
                            .contains(store.uriOf("a/b").toString()),
                    error::toString);
            assertThrows(IOException.class, () -> unreachable.list(""));
        }
    }

    @Test
    void authenticationErrorOmitsSecretKey() throws Exception {
        S3Proxy other = S3Proxy.builder()
                .blobStore(new TransientNio2BlobStore())
                .endpoint(URI.create("http://127.0.0.1:0"))
                .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, S3Server.ACCESS_KEY, "another secret")
                .build();
        other.start();
        try {
            Map<String, String> options = S3Server.optionsAt(other.getPort());
            try (ObjectStore unauthorized =
                    new S3ObjectStoreProvider().open(S3Server.INSTANCE.newLocation(), options, Env.system())) {
                IOException error = assertThrows(IOException.class, () -> unauthorized.put("k", CONTENT));
                StringWriter text = new StringWriter();
                error.printStackTrace(new PrintWriter(text));
                assertTrue(text.toString().contains("403"), text.toString());
                assertFalse(text.toString().contains(S3Server.SECRET_KEY), text.toString());
            }
        } finally {
            other.stop();
        }
    }
}
