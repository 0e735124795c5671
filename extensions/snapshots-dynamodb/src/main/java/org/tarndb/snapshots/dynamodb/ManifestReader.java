package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tarndb.snapshots.manifest.ManifestRow;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;

/** Strongly consistent reads of the manifest table. The SDK client retries failures. Thread-safe. */
final class ManifestReader {
    private static final long FIRST_VERSION = 1;
    private static final Map<String, String> KEY_NAMES =
            Map.of("#base", ManifestItems.BASE, "#version", ManifestItems.VERSION);

    private final DynamoDbClient client;
    private final String table;

    ManifestReader(DynamoDbClient client, String table) {
        this.client = client;
        this.table = table;
    }

    Optional<ManifestRow> get(String base, long version) throws IOException {
        Map<String, AttributeValue> item = item("read " + DynamoDbFailures.version(base, version), base, version);
        return item.isEmpty() ? Optional.empty() : Optional.of(ManifestItems.row(item));
    }

    /** Returns the location's write counter. A writer must read it before the rows that its write depends on. */
    Counter counter(String base) throws IOException {
        AttributeValue writes = item("read the counter of " + base, base, ManifestItems.COUNTER_VERSION)
                .get(ManifestItems.WRITES);
        return new Counter(base, Optional.ofNullable(writes));
    }

    private Map<String, AttributeValue> item(String operation, String base, long version) throws IOException {
        GetItemRequest request = GetItemRequest.builder()
                .tableName(table)
                .key(ManifestItems.key(base, version))
                .consistentRead(true)
                .build();
        return execute(operation, () -> client.getItem(request).item());
    }

    Optional<ManifestRow> latest(String base) throws IOException {
        QueryRequest request = query("#base = :base AND #version BETWEEN :first AND :last")
                .expressionAttributeValues(Map.of(
                        ":base",
                        AttributeValue.fromS(base),
                        ":first",
                        ManifestItems.number(FIRST_VERSION),
                        ":last",
                        ManifestItems.number(Long.MAX_VALUE)))
                .scanIndexForward(false)
                .limit(1)
                .build();
        List<Map<String, AttributeValue>> items = execute(
                "read the latest version of " + base,
                () -> client.query(request).items());
        return rows(items).stream().findFirst();
    }

    /** Returns all rows of a location in ascending unsigned version order. */
    List<ManifestRow> list(String base) throws IOException {
        QueryRequest request = queryAllVersions(base).build();
        return rows(execute(
                "list the versions of " + base,
                () -> client.queryPaginator(request).items().stream().toList()));
    }

    /** Returns at most {@code limit} of the oldest rows of a location. */
    List<ManifestRow> first(int limit, String base) throws IOException {
        QueryRequest request = queryAllVersions(base).limit(limit).build();
        return rows(execute(
                "list the versions of " + base, () -> client.query(request).items()));
    }

    private QueryRequest.Builder queryAllVersions(String base) {
        return query("#base = :base AND #version >= :first")
                .expressionAttributeValues(
                        Map.of(":base", AttributeValue.fromS(base), ":first", ManifestItems.number(FIRST_VERSION)));
    }

    private QueryRequest.Builder query(String keys) {
        return QueryRequest.builder()
                .tableName(table)
                .consistentRead(true)
                .keyConditionExpression(keys)
                .expressionAttributeNames(KEY_NAMES);
    }

    private static List<ManifestRow> rows(List<Map<String, AttributeValue>> items) throws IOException {
        List<ManifestRow> rows = new ArrayList<>();
        for (Map<String, AttributeValue> item : items) {
            rows.add(ManifestItems.row(item));
        }
        return rows;
    }

    private <T> T execute(String operation, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException e) {
            throw DynamoDbFailures.ofRead(operation, table, e);
        }
    }

    /**
     * The observed write counter of a location. The counter is never deleted, because a restarted counter could reach a
     * value that a stale writer expects.
     *
     * @param writes the value, or empty if the location has never been written
     */
    record Counter(String base, Optional<AttributeValue> writes) {}
}
