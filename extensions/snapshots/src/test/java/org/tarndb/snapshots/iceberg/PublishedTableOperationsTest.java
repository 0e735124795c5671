package org.tarndb.snapshots.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.testkit.CountingObjectStore;
import org.tarndb.snapshots.testkit.SampleTables;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests that standard Iceberg operations, including their retries, work on published tables. */
class PublishedTableOperationsTest {
    private final CountingObjectStore store = new CountingObjectStore();
    private final MetadataLog log = ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {
        throw new AssertionError(cause);
    });

    private PublishedTableOperations operations(MetadataLog metadataLog) {
        return new PublishedTableOperations(store, metadataLog, "t/");
    }

    private static TableMetadata metadata(PublishedTableOperations operations) {
        return TableMetadata.newTableMetadata(
                new Schema(Types.NestedField.required(1, "id", Types.LongType.get())),
                PartitionSpec.unpartitioned(),
                SortOrder.unsorted(),
                operations.location(),
                Map.of());
    }

    private TableMetadata current() {
        return Objects.requireNonNull(operations(log).current());
    }

    @BeforeEach
    void create() {
        PublishedTableOperations operations = operations(log);
        operations.commit(null, metadata(operations));
    }

    @Test
    void commitCreatesNextVersion() {
        PublishedTableOperations operations = operations(log);
        new BaseTable(operations, "t").updateProperties().set("a", "1").commit();
        assertEquals(List.of(1L, 2L), log.versions("t/"));
        assertEquals("1", current().property("a", ""));
        assertTrue(current().metadataFileLocation().endsWith("t/metadata/v2.metadata.json"));
    }

    @Test
    void rejectsCreatingExistingTable() {
        PublishedTableOperations operations = operations(log);
        assertThrows(CommitFailedException.class, () -> operations.commit(null, metadata(operations)));
    }

    @Test
    void staleCommitFailsAndIcebergRetries() {
        PublishedTableOperations first = operations(log);
        PublishedTableOperations second = operations(log);
        TableMetadata before = Objects.requireNonNull(second.current());
        new BaseTable(first, "t").updateProperties().set("a", "1").commit();
        TableMetadata changed =
                TableMetadata.buildFrom(before).setProperties(Map.of("b", "2")).build();
        assertThrows(CommitFailedException.class, () -> second.commit(before, changed));
        new BaseTable(second, "t").updateProperties().set("c", "3").commit();
        Map<String, String> properties = current().properties();
        assertEquals("1", properties.get("a"));
        assertEquals("3", properties.get("c"));
        assertFalse(properties.containsKey("b"));
    }

    @Test
    void doesNotRetryUnknownOutcome() {
        MetadataLog unresponsive = new UnresponsiveLog(log);
        BaseTable table = new BaseTable(operations(unresponsive), "t");
        assertThrows(
                CommitStateUnknownException.class,
                () -> table.updateProperties().set("a", "1").commit());
        assertEquals(List.of(1L), log.versions("t/"), "the dropped commit was not retried");
    }

    @Test
    void schemaRoundTripPreservesSqlTypes() {
        FileSchema schema = FileSchema.of(SampleTables.ofAllTypes());
        assertEquals(schema.columns(), IcebergSchemas.columns(IcebergSchemas.of(schema)));
    }

    @Test
    void ignoresCommentThatContradictsFieldType() {
        Schema schema = new Schema(
                Types.NestedField.optional(1, "a", Types.IntegerType.get(), "CHARACTER VARYING"),
                Types.NestedField.optional(2, "b", Types.LongType.get(), "free text"),
                Types.NestedField.optional(3, "c", Types.DecimalType.of(9, 2), "DECIMAL(9, 3)"));
        assertEquals(
                List.of("integer", "bigint", "numeric(9,2)"),
                IcebergSchemas.columns(schema).stream()
                        .map(FileColumn::sqlType)
                        .map(Object::toString)
                        .toList());
    }

    /** A log that drops every commit and reports an unknown outcome. */
    private record UnresponsiveLog(MetadataLog log) implements MetadataLog {
        @Override
        public void repairHint(Version latest) {}

        @Override
        public Optional<Version> latest(String table) {
            return log.latest(table);
        }

        @Override
        public Optional<Version> version(String table, long version) {
            return log.version(table, version);
        }

        @Override
        public List<Long> versions(String table) {
            return log.versions(table);
        }

        @Override
        public byte[] read(Version version) {
            return log.read(version);
        }

        @Override
        public List<Outcome> commit(List<Claim> claims) {
            TarnException failure = new TarnException(ErrorCode.PUBLICATION_OUTCOME_UNKNOWN, "no response");
            return Collections.nCopies(claims.size(), new Outcome.Unknown(failure));
        }

        @Override
        public int maxTables() {
            return log.maxTables();
        }

        @Override
        public CommitAuthority authority() {
            return log.authority();
        }
    }
}
