package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Validates the DynamoDB table when a store is opened, and creates the table if the options ask for it. */
final class TableInitializer {
    private static final String EXPECTED_KEYS =
            ManifestItems.BASE + " (S) as partition key and " + ManifestItems.VERSION + " (N) as sort key";
    private static final int MAX_POLLS = 120;
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final DynamoDbClient client;
    private final DynamoDbOptions options;
    private final Env env;

    TableInitializer(DynamoDbClient client, DynamoDbOptions options, Env env) {
        this.client = client;
        this.options = options;
        this.env = env;
    }

    void run() throws IOException {
        Optional<TableDescription> found = describe();
        if (found.isEmpty() && options.create()) {
            create();
            found = describe();
        }
        for (int poll = 1; isBeingCreated(found) && poll <= MAX_POLLS; poll++) {
            env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(POLL_INTERVAL_NANOS));
            found = describe();
        }
        String problem = found.isEmpty() ? missingTableProblem() : problem(found.get());
        if (problem != null) {
            throw new IOException("cannot use DynamoDB table \"" + options.table() + "\": " + problem);
        }
    }

    /** DescribeTable is eventually consistent, so a table that was just created can still appear to be missing. */
    private boolean isBeingCreated(Optional<TableDescription> found) {
        return found.isEmpty() ? options.create() : found.get().tableStatus() == TableStatus.CREATING;
    }

    private Optional<TableDescription> describe() throws IOException {
        try {
            return Optional.of(client.describeTable(request -> request.tableName(options.table()))
                    .table());
        } catch (ResourceNotFoundException e) {
            return Optional.empty();
        } catch (SdkException e) {
            throw DynamoDbFailures.ofRead("read the schema", options.table(), e);
        }
    }

    private void create() throws IOException {
        CreateTableRequest request = CreateTableRequest.builder()
                .tableName(options.table())
                .keySchema(key(ManifestItems.BASE, KeyType.HASH), key(ManifestItems.VERSION, KeyType.RANGE))
                .attributeDefinitions(
                        attribute(ManifestItems.BASE, ScalarAttributeType.S),
                        attribute(ManifestItems.VERSION, ScalarAttributeType.N))
                .billingMode(BillingMode.PAY_PER_REQUEST)
                .build();
        try {
            client.createTable(request);
        } catch (ResourceInUseException e) {
            // Another client created the table, or an earlier attempt did and its response was lost.
        } catch (SdkException e) {
            throw DynamoDbFailures.ofWrite("create the schema", options.table(), e);
        }
    }

    private static KeySchemaElement key(String name, KeyType type) {
        return KeySchemaElement.builder().attributeName(name).keyType(type).build();
    }

    private static AttributeDefinition attribute(String name, ScalarAttributeType type) {
        return AttributeDefinition.builder()
                .attributeName(name)
                .attributeType(type)
                .build();
    }

    private String missingTableProblem() {
        return options.create()
                ? "timed out waiting for its creation"
                : "it does not exist; create it with " + EXPECTED_KEYS + ", or open the store with create=true";
    }

    private static @Nullable String problem(TableDescription table) {
        if (table.tableStatus() != TableStatus.ACTIVE && table.tableStatus() != TableStatus.UPDATING) {
            return "its status is " + table.tableStatusAsString() + ", not ACTIVE";
        }
        if (!hasKey(table, KeyType.HASH, ManifestItems.BASE, ScalarAttributeType.S)
                || !hasKey(table, KeyType.RANGE, ManifestItems.VERSION, ScalarAttributeType.N)) {
            return "its keys are " + keys(table) + ", not " + EXPECTED_KEYS;
        }
        // Global tables check conditions only in the local region, and their strongly consistent mode has no
        // transactions.
        return table.hasReplicas() && !table.replicas().isEmpty()
                ? "global tables are not supported, because writers in two regions could claim the same version"
                : null;
    }

    private static boolean hasKey(TableDescription table, KeyType keyType, String name, ScalarAttributeType type) {
        return table.keySchema().contains(key(name, keyType))
                && table.attributeDefinitions().contains(attribute(name, type));
    }

    private static String keys(TableDescription table) {
        Map<String, String> types = table.attributeDefinitions().stream()
                .collect(Collectors.toMap(
                        AttributeDefinition::attributeName, AttributeDefinition::attributeTypeAsString));
        return table.keySchema().stream()
                .map(key -> key.attributeName() + " (" + types.get(key.attributeName()) + ")")
                .collect(Collectors.joining(", "));
    }
}
