package org.tarndb.snapshots.table;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The identity and schema of a source table, as recorded in and checked against Iceberg metadata. */
final class TableIdentity {
    private static final int FORMAT_VERSION = 2;
    /** The length of Iceberg's metadata log. Files that drop out of the log are not deleted. */
    private static final String PREVIOUS_VERSIONS = "100";

    private final String databaseId;
    private final TableDef table;
    private final FileSchema schema;

    TableIdentity(String databaseId, TableDef table, FileSchema schema) {
        this.databaseId = databaseId;
        this.table = table;
        this.schema = schema;
    }

    private Map<String, String> properties() {
        return Map.of(
                SnapshotProperties.DATABASE,
                databaseId,
                SnapshotProperties.TABLE,
                String.valueOf(table.id()),
                SnapshotProperties.NAME,
                table.name().toString(),
                SnapshotProperties.ROW_KEY,
                rowKey(),
                SnapshotProperties.TEXT_FORMS,
                textForms(),
                TableProperties.METADATA_PREVIOUS_VERSIONS_MAX,
                PREVIOUS_VERSIONS,
                TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED,
                "false");
    }

    /** Describes the types whose published text can change while the stored rows do not. */
    private String textForms() {
        StringJoiner forms = new StringJoiner(",");
        for (FileColumn column : schema.columns()) {
            SqlType type = column.sqlType().baseType();
            if (type.kind() == TypeKind.ENUM) {
                forms.add(column.fieldId() + "="
                        + SqlType.array(SqlType.TEXT).format(type.enumDef().labels(), ZoneOffset.UTC)
                        + type.enumDef().keys());
            } else if (column.fileType() == FileType.FORMATTED && type.kind() == TypeKind.REAL) {
                forms.add(column.fieldId() + "=" + type);
            }
        }
        return forms.toString();
    }

    String rowKey() {
        return schema.keyFieldIds().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Creates metadata for an empty table. {@code TableMetadata.newTableMetadata} would reassign the field IDs. */
    TableMetadata create(PublishedTableOperations operations) {
        Schema iceberg = IcebergSchemas.of(schema);
        return TableMetadata.buildFromEmpty(FORMAT_VERSION)
                .assignUUID()
                .setLocation(operations.location())
                .setCurrentSchema(iceberg, schema.lastFieldId())
                .setDefaultPartitionSpec(PartitionSpec.unpartitioned())
                .setDefaultSortOrder(SortOrder.unsorted())
                .setProperties(properties())
                .build();
    }

    /** Returns metadata with the current schema and properties, or {@code base} itself if they are unchanged. */
    TableMetadata adapt(TableMetadata base) {
        Schema iceberg = IcebergSchemas.of(schema);
        TableMetadata changed = base.schema().sameSchema(iceberg) ? base : withSchema(base, iceberg);
        return changed.properties().entrySet().containsAll(properties().entrySet())
                ? changed
                : TableMetadata.buildFrom(changed).setProperties(properties()).build();
    }

    /**
     * Replaces the schema. The JSON round trip rebinds partition transforms, which the builder leaves bound to the old
     * types.
     */
    private TableMetadata withSchema(TableMetadata base, Schema iceberg) {
        TableMetadata built = TableMetadata.buildFrom(base)
                .setCurrentSchema(iceberg, Math.max(base.lastColumnId(), schema.lastFieldId()))
                .build();
        return TableMetadataParser.fromJson(TableMetadataParser.toJson(built));
    }

    /** Throws OBJECT_NOT_IN_STATE if the metadata belongs to a different source table. */
    void requireSame(TableMetadata base) {
        requireProperty(base, SnapshotProperties.DATABASE, databaseId);
        requireProperty(base, SnapshotProperties.TABLE, String.valueOf(table.id()));
    }

    private void requireProperty(TableMetadata base, String name, String expected) {
        String found = base.property(name, "none");
        if (!found.equals(expected)) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "location \"" + base.location() + "\" does not belong to table \"" + table.name() + "\"")
                    .withDetail("Property " + name + " is " + found + ", expected " + expected + ".")
                    .withHint("Publish the table to another location.");
        }
    }

    /** Throws PUBLICATION_OUTDATED if a database version newer than {@code csn} is already published. */
    void requireNotOlder(TableMetadata base, long csn) {
        Snapshot current = base.currentSnapshot();
        long published = current == null ? -1 : csnOf(current);
        if (published > csn) {
            throw new TarnException(
                            ErrorCode.PUBLICATION_OUTDATED,
                            "a newer version of table \"" + table.name() + "\" is already published at \""
                                    + base.location() + "\"")
                    .withDetail("The published CSN is " + published + ", but this version has CSN " + csn + ".")
                    .withHint(
                            "Retry. If this database is an outdated copy or has lost commits, publish to another location.");
        }
    }

    static long csnOf(Snapshot snapshot) {
        try {
            return Long.parseLong(snapshot.summary().getOrDefault(SnapshotProperties.CSN, "-1"));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /**
     * Returns whether existing files are unusable: the row key or a text form changed, or existing rows have values in
     * a new field.
     */
    boolean requiresRewrite(TableMetadata base) {
        if (!rowKey().equals(base.property(SnapshotProperties.ROW_KEY, ""))
                || !textForms().equals(base.property(SnapshotProperties.TEXT_FORMS, ""))) {
            return true;
        }
        List<Integer> published =
                base.schema().columns().stream().map(field -> field.fieldId()).toList();
        for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
            int field = schema.valueFieldId(ordinal);
            if (!published.contains(field)
                    && (table.missingValue(ordinal) != null || schema.hasOtherRepresentation(ordinal, published))) {
                return true;
            }
        }
        return false;
    }
}
