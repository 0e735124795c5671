package org.tarndb.snapshots.dynamodb;

import java.util.Map;
import org.tarndb.snapshots.dynamodb.ManifestReader.Counter;
import org.tarndb.snapshots.manifest.ManifestRow;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionCheck;
import software.amazon.awssdk.services.dynamodb.model.Delete;
import software.amazon.awssdk.services.dynamodb.model.Put;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.Update;

/**
 * Builds transaction items for the manifest table. Attribute names are aliased because DynamoDB reserves many words.
 */
final class WriteItemFactory {
    private final String table;

    WriteItemFactory(String table) {
        this.table = table;
    }

    /** Inserts a row if it does not exist. */
    TransactWriteItem add(ManifestRow row) {
        return TransactWriteItem.builder()
                .put(Put.builder()
                        .tableName(table)
                        .item(ManifestItems.of(row))
                        .conditionExpression("attribute_not_exists(#version)")
                        .expressionAttributeNames(Map.of("#version", ManifestItems.VERSION))
                        .build())
                .build();
    }

    /** Replaces the whole row if it has the expected path. */
    TransactWriteItem replace(ManifestRow row, String expectedPath) {
        return TransactWriteItem.builder()
                .put(Put.builder()
                        .tableName(table)
                        .item(ManifestItems.of(row))
                        .conditionExpression("#path = :path")
                        .expressionAttributeNames(Map.of("#path", ManifestItems.PATH))
                        .expressionAttributeValues(Map.of(":path", AttributeValue.fromS(expectedPath)))
                        .build())
                .build();
    }

    /** Deletes a row if it has the given path. */
    TransactWriteItem delete(String base, long version, String path) {
        return TransactWriteItem.builder()
                .delete(Delete.builder()
                        .tableName(table)
                        .key(ManifestItems.key(base, version))
                        .conditionExpression("#path = :path")
                        .expressionAttributeNames(Map.of("#path", ManifestItems.PATH))
                        .expressionAttributeValues(Map.of(":path", AttributeValue.fromS(path)))
                        .build())
                .build();
    }

    /** Deletes a row unconditionally. */
    TransactWriteItem delete(ManifestRow row) {
        return TransactWriteItem.builder()
                .delete(Delete.builder()
                        .tableName(table)
                        .key(ManifestItems.key(row.base(), row.version()))
                        .build())
                .build();
    }

    /** Checks that the row still exists with the same hash. */
    TransactWriteItem check(ManifestRow row) {
        ConditionCheck.Builder check = ConditionCheck.builder()
                .tableName(table)
                .key(ManifestItems.key(row.base(), row.version()))
                .expressionAttributeNames(Map.of("#version", ManifestItems.VERSION, "#sha256", ManifestItems.SHA256));
        String sha256 = row.sha256();
        if (sha256 == null) {
            check.conditionExpression("attribute_exists(#version) AND attribute_not_exists(#sha256)");
        } else {
            check.conditionExpression("attribute_exists(#version) AND #sha256 = :sha256")
                    .expressionAttributeValues(Map.of(":sha256", AttributeValue.fromS(sha256)));
        }
        return TransactWriteItem.builder().conditionCheck(check.build()).build();
    }

    /** Increments the counter if it still has the observed value. */
    TransactWriteItem increment(Counter counter) {
        Update.Builder update = Update.builder()
                .tableName(table)
                .key(ManifestItems.key(counter.base(), ManifestItems.COUNTER_VERSION))
                .updateExpression("ADD #writes :one")
                .expressionAttributeNames(Map.of("#writes", ManifestItems.WRITES));
        if (counter.writes().isEmpty()) {
            update.conditionExpression("attribute_not_exists(#writes)")
                    .expressionAttributeValues(Map.of(":one", ManifestItems.number(1)));
        } else {
            update.conditionExpression("#writes = :seen")
                    .expressionAttributeValues(Map.of(
                            ":one",
                            ManifestItems.number(1),
                            ":seen",
                            counter.writes().get()));
        }
        return TransactWriteItem.builder().update(update.build()).build();
    }
}
