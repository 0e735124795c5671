package org.tarndb.snapshots.iceberg;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileColumn.Role;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.snapshot.SnapshotColumn;

/** Conversion between file schemas and Iceberg schemas. Each field's comment stores the exact SQL type. */
public final class IcebergSchemas {

    private static final String ROW_ID_DOC = "row id: the table has no primary key";

    private static final Pattern COMPARISON = Pattern.compile(SnapshotColumn.COLLATE + "|" + SnapshotColumn.AS);

    private IcebergSchemas() {}

    public static Schema of(FileSchema schema) {
        List<NestedField> fields = new ArrayList<>();
        for (FileColumn column : schema.columns()) {
            fields.add(NestedField.builder()
                    .withId(column.fieldId())
                    .isOptional(!column.isRequired())
                    .withName(column.name())
                    .ofType(type(column))
                    .withDoc(comment(column))
                    .build());
        }
        return new Schema(fields, identifiers(schema));
    }

    /** Returns the row key's field IDs, or none if it has a floating-point column, which Iceberg disallows. */
    private static Set<Integer> identifiers(FileSchema schema) {
        boolean hasFloating = schema.keyColumns().stream()
                .anyMatch(column -> column.fileType().isFloating());
        return hasFloating ? Set.of() : new HashSet<>(schema.keyFieldIds());
    }

    /** Replaces user-defined types with text, because a reader does not have their definitions. */
    private static SqlType publishedType(SqlType type) {
        if (type.kind() == TypeKind.ARRAY) {
            return SqlType.array(publishedType(type.element()));
        }
        return type.kind() == TypeKind.ENUM || type.kind() == TypeKind.EXTENSION || type.kind() == TypeKind.ROW
                ? SqlType.TEXT
                : type;
    }

    private static String comment(FileColumn column) {
        return switch (column.role()) {
            case VALUE -> publishedType(column.sqlType()) + column.comparison();

            case ROW_ID -> ROW_ID_DOC;
        };
    }

    /** Returns the Iceberg type that stores a column. */
    public static Type type(FileColumn column) {
        return switch (column.fileType()) {
            case BOOLEAN -> Types.BooleanType.get();
            case INTEGER -> Types.IntegerType.get();
            case BIGINT -> Types.LongType.get();
            case FLOAT -> Types.FloatType.get();
            case DOUBLE -> Types.DoubleType.get();
            case DECIMAL ->
                Types.DecimalType.of(
                        column.sqlType().precision(), column.sqlType().scale());
            case STRING, FORMATTED -> Types.StringType.get();
            case BINARY -> Types.BinaryType.get();
            case DATE -> Types.DateType.get();
            case TIME -> Types.TimeType.get();
            case TIMESTAMP -> Types.TimestampType.withoutZone();
            case INSTANT -> Types.TimestampType.withZone();
            case UUID -> Types.UUIDType.get();
        };
    }

    /**
     * Returns the columns of an Iceberg schema.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if a field has no corresponding SQL type
     */
    public static List<FileColumn> columns(Schema schema) {
        return schema.columns().stream().map(IcebergSchemas::column).toList();
    }

    private static FileColumn column(NestedField field) {
        String comment = field.doc() == null ? "" : field.doc();
        Role role = comment.equals(ROW_ID_DOC) ? Role.ROW_ID : Role.VALUE;
        SqlType plain = plainType(field);
        String typeName = COMPARISON.split(comment, 2)[0];
        SqlType type = parseSqlType(typeName).orElse(null);
        if (type == null) {
            return new FileColumn(field.fieldId(), field.name(), role, plain, FileType.of(plain), field.isRequired());
        }
        FileColumn column = new FileColumn(
                field.fieldId(),
                field.name(),
                role,
                type,
                FileType.of(type),
                field.isRequired(),
                comment.substring(typeName.length()));
        // Ignore a comment that contradicts the field type: another program may have edited it.
        return type(column).equals(field.type())
                ? column
                : new FileColumn(field.fieldId(), field.name(), role, plain, FileType.of(plain), field.isRequired());
    }

    private static SqlType plainType(NestedField field) {
        return switch (field.type().typeId()) {
            case BOOLEAN -> SqlType.BOOLEAN;
            case INTEGER -> SqlType.INTEGER;
            case LONG -> SqlType.BIGINT;
            case FLOAT -> SqlType.REAL;
            case DOUBLE -> SqlType.DOUBLE;
            case DECIMAL -> {
                Types.DecimalType decimal = (Types.DecimalType) field.type();
                yield SqlType.decimal(decimal.precision(), decimal.scale());
            }
            case STRING -> SqlType.TEXT;
            case BINARY -> SqlType.BYTEA;
            case DATE -> SqlType.DATE;
            case TIME -> SqlType.TIME;
            case TIMESTAMP ->
                ((Types.TimestampType) field.type()).shouldAdjustToUTC() ? SqlType.TIMESTAMP_TZ : SqlType.TIMESTAMP;
            case UUID -> SqlType.UUID;
            default ->
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "column \"" + field.name() + "\" has unsupported Iceberg type " + field.type())
                        .withHint("Remove the column with a tool that can rewrite Iceberg tables.");
        };
    }

    /** Parses a field comment. Returns empty unless it names a built-in type. */
    private static Optional<SqlType> parseSqlType(String text) {
        try {
            return Optional.ofNullable(BuiltinTypes.parse(text));
        } catch (TarnException e) {
            return Optional.empty();
        }
    }
}
