package org.tarndb.snapshots.dynamodb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;

/**
 * An in-process DynamoDB server with fault injection, written from the AWS API reference (version 20120810). It
 * supports only the requests that the store sends; any other request fails the test. Requests run serially.
 */
final class FakeDynamoDb implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TARGET = "DynamoDB_20120810.";
    static final String ACCESS_KEY = System.getProperty("aws.accessKeyId");

    /** A fault to inject. BEFORE and AFTER say whether it happens before or after the request is applied. */
    enum Fault {
        THROTTLED,
        /** The transaction is canceled because of a concurrent write to one of its items. */
        CONFLICT,
        ERROR_BEFORE,
        ERROR_AFTER,
        /** The connection is closed without a response. */
        LOST_BEFORE,
        LOST_AFTER
    }

    private final HttpServer server;
    private final ExecutorService threads;
    private final AtomicInteger tableNames = new AtomicInteger();
    private final List<String> unsupportedRequests = Collections.synchronizedList(new ArrayList<>());

    @GuardedBy("this")
    private final Map<String, FakeTable> tables = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, ObjectNode> descriptions = new HashMap<>();

    @GuardedBy("this")
    private final List<String> requests = new ArrayList<>();

    @GuardedBy("this")
    private String faultyOperation = "";

    @GuardedBy("this")
    private Fault fault = Fault.THROTTLED;

    @GuardedBy("this")
    private int faults;

    @GuardedBy("this")
    private String rejection = "";

    @GuardedBy("this")
    private boolean ignoreTokens;

    FakeDynamoDb() {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "fake-dynamodb");
            thread.setDaemon(true);
            return thread;
        });
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the options for a new table. */
    DynamoDbOptions newTable() {
        return DynamoDbOptions.of("manifests-" + tableNames.incrementAndGet() + "?create=true&endpoint=" + endpoint())
                .withRetryDelay(Duration.ofMillis(1));
    }

    static DynamoDbManifestStore open(DynamoDbOptions options) {
        try {
            return DynamoDbManifestStore.open(options, Env.system());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the next {@code count} requests of an operation fail. */
    synchronized void injectFault(String operation, int count, Fault next) {
        faultyOperation = operation;
        faults = count;
        fault = next;
        rejection = "ProvisionedThroughputExceededException";
        requests.clear();
    }

    /** Makes the next {@code count} write transactions fail with an error of status 400. */
    synchronized void rejectWrites(int count, String error) {
        injectFault("TransactWriteItems", count, Fault.THROTTLED);
        rejection = error;
    }

    /** Ignores idempotency tokens from now on, as DynamoDB does for tokens older than ten minutes. */
    synchronized void forgetTokens() {
        ignoreTokens = true;
    }

    /** Counts the requests of an operation since a fault was last configured. */
    synchronized int requests(String operation) {
        return Collections.frequency(requests, operation);
    }

    /** Returns the mutable description that DescribeTable reports. */
    synchronized ObjectNode description(String table) {
        ObjectNode description = descriptions.get(table);
        if (description == null) {
            throw new IllegalStateException("no table " + table);
        }
        return description;
    }

    /** Stores an item directly, as another client would. */
    synchronized void put(String table, ObjectNode item) {
        try {
            table(table).put(item);
        } catch (FakeDynamoDbException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the stored item, or a missing node. */
    synchronized JsonNode item(String table, String base, String version) {
        ObjectNode key = JsonNodeFactory.instance.objectNode();
        key.putObject("base_uri").put("S", base);
        key.putObject("version").put("N", version);
        try {
            ObjectNode item = table(table).find(key);
            return item == null ? MissingNode.getInstance() : item;
        } catch (FakeDynamoDbException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Makes later queries see the current state, while single-item requests continue to see new writes. */
    synchronized void freezeQueries(String table) {
        try {
            table(table).freezeQueries();
        } catch (FakeDynamoDbException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Fails if the server has received an unsupported request. */
    void assertAllRequestsSupported() {
        if (!unsupportedRequests.isEmpty()) {
            throw new AssertionError(unsupportedRequests);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        assertAllRequestsSupported();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String target = String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target"));
        JsonNode request = JSON.readTree(exchange.getRequestBody());
        int status = 200;
        ObjectNode response;
        try {
            checkHeaders(exchange, target);
            response = respond(target.substring(TARGET.length()), request);
        } catch (FakeDynamoDbException e) {
            if (e.code().equals("ValidationException")) {
                unsupportedRequests.add(target + ": " + e.getMessage());
            }
            status = e.status();
            response = body(e);
        }
        if (response == null) {
            exchange.close();
            return;
        }
        byte[] bytes = JSON.writeValueAsBytes(response);
        exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.0");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static void checkHeaders(HttpExchange exchange, String target) throws FakeDynamoDbException {
        String signed = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (!exchange.getRequestMethod().equals("POST")
                || !target.startsWith(TARGET)
                || !signed.startsWith("AWS4-HMAC-SHA256 Credential=" + ACCESS_KEY + "/")
                || !"application/x-amz-json-1.0"
                        .equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
            throw FakeDynamoDbException.unsupported(
                    "request " + exchange.getRequestHeaders().keySet());
        }
    }

    private static ObjectNode body(FakeDynamoDbException e) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("__type", "com.amazonaws.dynamodb.v20120810#" + e.code());
        body.put("message", e.getMessage());
        if (!e.reasons().isEmpty()) {
            ArrayNode reasons = body.putArray("CancellationReasons");
            e.reasons().forEach(reason -> reasons.addObject().put("Code", reason));
        }
        return body;
    }

    /** Returns the response, or null to drop the connection. */
    private synchronized @Nullable ObjectNode respond(String operation, JsonNode request) throws FakeDynamoDbException {
        requests.add(operation);
        if (!operation.equals(faultyOperation) || faults == 0) {
            return perform(operation, request);
        }
        faults--;
        switch (fault) {
            case THROTTLED:
                throw FakeDynamoDbException.badRequest(rejection, "injected failure");
            case CONFLICT:
                int actions = request.path("TransactItems").size();
                List<String> reasons = new ArrayList<>(Collections.nCopies(actions, "None"));
                reasons.set(actions - 1, "TransactionConflict");
                throw FakeDynamoDbException.canceled(reasons);
            case ERROR_BEFORE:
                throw FakeDynamoDbException.of(500, "InternalServerError");
            case ERROR_AFTER:
                perform(operation, request);
                throw FakeDynamoDbException.of(503, "ServiceUnavailable");
            case LOST_BEFORE:
                return null;
            case LOST_AFTER:
                perform(operation, request);
                return null;
        }
        throw new AssertionError(fault);
    }

    @GuardedBy("this")
    private ObjectNode perform(String operation, JsonNode request) throws FakeDynamoDbException {
        switch (operation) {
            case "DescribeTable":
                return describe(request);
            case "CreateTable":
                return create(request);
            case "GetItem":
                return table(request.path("TableName").asText()).getItem(request);
            case "Query":
                return table(request.path("TableName").asText()).query(request);
            case "TransactWriteItems":
                return transact(request);
            default:
                throw FakeDynamoDbException.unsupported("operation " + operation);
        }
    }

    /** Executes a transaction, which must be confined to one table. */
    @GuardedBy("this")
    private ObjectNode transact(JsonNode request) throws FakeDynamoDbException {
        List<String> names = request.path("TransactItems").findValuesAsText("TableName").stream()
                .distinct()
                .toList();
        if (names.size() != 1) {
            throw FakeDynamoDbException.unsupported("transaction on tables " + names);
        }
        FakeTable table = table(names.get(0));
        if (ignoreTokens) {
            table.forgetTokens();
        }
        return table.transactWriteItems(request);
    }

    @GuardedBy("this")
    private FakeTable table(String name) throws FakeDynamoDbException {
        FakeTable table = tables.get(name);
        if (table == null) {
            throw FakeDynamoDbException.badRequest("ResourceNotFoundException", "Requested resource not found");
        }
        return table;
    }

    @GuardedBy("this")
    private ObjectNode describe(JsonNode request) throws FakeDynamoDbException {
        FakeTable.checkFields(request, Set.of("TableName"));
        String name = request.path("TableName").asText();
        table(name);
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.set("Table", description(name).deepCopy());
        String after = description(name).path("NextStatus").asText();
        if (!after.isEmpty()) {
            description(name).put("TableStatus", after);
        }
        return response;
    }

    @GuardedBy("this")
    private ObjectNode create(JsonNode request) throws FakeDynamoDbException {
        FakeTable.checkFields(request, Set.of("TableName", "KeySchema", "AttributeDefinitions", "BillingMode"));
        String name = request.path("TableName").asText();
        if (tables.containsKey(name)) {
            throw FakeDynamoDbException.badRequest("ResourceInUseException", "Table already exists: " + name);
        }
        ObjectNode description = request.deepCopy();
        description.put("TableStatus", "ACTIVE");
        tables.put(name, new FakeTable());
        descriptions.put(name, description);
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.set("TableDescription", description);
        return response;
    }
}
