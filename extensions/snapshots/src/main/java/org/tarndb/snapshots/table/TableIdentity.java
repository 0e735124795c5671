package org.tarndb.snapshots.table;

import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.publication.TableOwner;
import org.tarndb.snapshots.schema.FieldIds;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The identity and schema of a source table, as recorded in and checked against Iceberg metadata. */
final class TableIdentity {
    private static final int FORMAT_VERSION = 2;
    /** The length of Iceberg's metadata log. Files that drop out of the log are not deleted. */
    private static final String PREVIOUS_VERSIONS = "100";

    private final TableOwner owner;
    private final TableDef table;
    private final FileSchema schema;

    TableIdentity(TableOwner owner, FileSchema schema) {
        this.owner = owner;
        this.table = owner.table();
        this.schema = schema;
    }

    /** Returns the mapping that the owner of a table uses. {@code base} is null for a new table. */
    static FieldIds fieldIds(@Nullable TableMetadata base) {
        String text = base == null ? null : base.properties().get(SnapshotProperties.FIELD_IDS);
        return text == null ? FieldIds.INITIAL : FieldIds.parse(text);
    }

    private Map<String, String> properties(Map<String, String> published) {
        Map<String, String> properties = new HashMap<>(owner.properties(published));
        properties.put(SnapshotProperties.ROW_KEY, rowKey());
        properties.put(SnapshotProperties.TEXT_FORMS, textForms());
        if (schema.columns().stream().anyMatch(column -> column.fileType() == FileType.UUID)) {
            properties.put(SnapshotProperties.UUID_BOUNDS, "none");
        }
        properties.put(TableProperties.METADATA_PREVIOUS_VERSIONS_MAX, PREVIOUS_VERSIONS);
        properties.put(TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, "false");
        return properties;
    }

    /** Describes the types whose published text can change while the stored rows do not. */
    private String textForms() {
        StringJoiner forms = new StringJoiner(",");
        for (FileColumn column : schema.columns()) {
            for (SqlType type : column.sqlType().withNestedTypes().toList()) {
                CompositeDef row = type.compositeDef();
                if (type.kind() == TypeKind.ENUM) {
                    forms.add(column.fieldId() + "="
                            + SqlType.array(SqlType.TEXT).format(type.enumDef().labels(), ZoneOffset.UTC)
                            + type.enumDef().keys());
                } else if (row != null) {
                    forms.add(column.fieldId() + "=" + row.fields().size() + row.droppedNumbers());
                } else if (column.fileType() == FileType.FORMATTED && type.kind() == TypeKind.REAL) {
                    forms.add(column.fieldId() + "=" + type);
                }
            }
        }
        return forms.toString();
    }

    /** Describes the fields of the key, and the collations that order the files. */
    String rowKey() {
        return schema.keyFieldIds().stream().map(String::valueOf).collect(Collectors.joining(","))
                + table.primaryKey().stream()
                        .map(ordinal ->
                                Collation.of(table.columns().get(ordinal).type()))
                        .map(c -> c.isIcu()
                                ? ";" + c.locale() + " " + c.version() + " " + c.nondeterministic() + c.rules()
                                : ";")
                        .collect(Collectors.joining())
                        .replaceFirst(";+$", "");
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
                .setProperties(properties(Map.of()))
                .build();
    }

    /** Returns metadata with the current schema and properties, or {@code base} itself if they are unchanged. */
    TableMetadata adapt(TableMetadata base) {
        Schema iceberg = IcebergSchemas.of(schema);
        iceberg.columns().forEach(field -> requireSameField(base, field));
        TableMetadata changed = base.schema().sameSchema(iceberg) ? base : withSchema(base, iceberg);
        Map<String, String> properties = properties(base.properties());
        return changed.properties().entrySet().containsAll(properties.entrySet())
                ? changed
                : TableMetadata.buildFrom(changed).setProperties(properties).build();
    }

    /** Rejects a field ID that a copy of this database has given to another column. */
    private static void requireSameField(TableMetadata base, NestedField field) {
        Type published = base.schema().findType(field.fieldId());
        if (published != null
                && !published.equals(field.type())
                && !TypeUtil.isPromotionAllowed(published, field.type().asPrimitiveType())) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "column \"" + field.name() + "\" does not match the table at \"" + base.location() + "\"")
                    .withHint("If this database is an outdated copy, run PUBLISH TABLE once with takeover = true.");
        }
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

    /**
     * Returns metadata that names this table as the owner. The snapshots, tags, schema and layout are unchanged.
     *
     * @param base the latest metadata, or null to create the table
     * @param version the metadata version that the result will have
     */
    TableMetadata takeOver(PublishedTableOperations operations, @Nullable TableMetadata base, String id, long version) {
        Map<String, String> properties = new HashMap<>(owner.properties(Map.of()));
        properties.put(TableOwner.TAKEOVER, id);
        properties.put(SnapshotProperties.TAKEOVER_VERSION, String.valueOf(version));
        if (base != null) {
            owner.requireTarnTable(base.location(), base.properties());
            properties.put(SnapshotProperties.FIELD_IDS, matchFields(base).format());
        }
        return TableMetadata.buildFrom(base == null ? create(operations) : base)
                .setProperties(properties)
                .build();
    }

    /** Maps each column to the published field of the same name and type, and all others to unused field IDs. */
    private FieldIds matchFields(TableMetadata base) {
        FieldIds fieldIds = FieldIds.after(base.lastColumnId());
        for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
            FileColumn column = schema.columns().get(schema.indexOf(schema.valueFieldId(ordinal)));
            NestedField field = base.schema().asStruct().field(column.name());
            if (field != null && field.type().equals(IcebergSchemas.type(column))) {
                fieldIds = fieldIds.with(table.columnId(ordinal), column.fileType(), field.fieldId());
            }
        }
        return fieldIds;
    }

    /** Returns whether the current snapshot predates the latest takeover, so that its CSN and files are unrelated. */
    private static boolean isInherited(TableMetadata base) {
        Snapshot current = base.currentSnapshot();
        return current != null
                && !Objects.equals(
                        base.properties().get(TableOwner.TAKEOVER),
                        current.summary().get(TableOwner.TAKEOVER));
    }

    /** Throws OBJECT_NOT_IN_STATE if the metadata belongs to a different source table. */
    void requireSame(TableMetadata base) {
        owner.requireOwns(base.location(), base.properties());
        Snapshot current = base.currentSnapshot();
        if (current != null && !isInherited(base)) {
            owner.requireContinues(base.location(), current.summary());
        }
    }

    /** Returns the properties with which a new snapshot excludes the copies of the database. */
    Map<String, String> newStamp() {
        return owner.newStamp();
    }

    /** Throws PUBLICATION_OUTDATED if a database version newer than {@code csn} is already published. */
    void requireNotOlder(TableMetadata base, long csn) {
        Snapshot current = base.currentSnapshot();
        long published = current == null || isInherited(base) ? -1 : csnOf(current);
        if (published > csn) {
            throw new TarnException(
                            ErrorCode.PUBLICATION_OUTDATED,
                            "a newer version of table \"" + table.name() + "\" is already published at \""
                                    + base.location() + "\"")
                    .withDetail("The published CSN is " + published + ", but this version has CSN " + csn + ".")
                    .withHint("Retry. If this database is an outdated copy or has lost commits, run PUBLISH TABLE once"
                            + " with takeover = true.");
        }
    }

    private static boolean mayHaveUuidBounds(TableMetadata base) {
        return !base.properties().containsKey(SnapshotProperties.UUID_BOUNDS)
                && base.schema().columns().stream()
                        .anyMatch(field -> field.type().equals(Types.UUIDType.get()));
    }

    static long csnOf(Snapshot snapshot) {
        try {
            return Long.parseLong(snapshot.summary().getOrDefault(SnapshotProperties.CSN, "-1"));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /**
     * Returns whether existing files are unusable: the owner, the row key or a text form changed, or existing rows have
     * values in a new field.
     */
    boolean requiresRewrite(TableMetadata base) {
        if (isInherited(base)
                || mayHaveUuidBounds(base)
                || !rowKey().equals(base.property(SnapshotProperties.ROW_KEY, ""))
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
