package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ByteReader;
import org.tarndb.storage.codec.ByteWriter;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Serialization of catalog objects for checkpoints and journal records. See docs/internals/file-format.md. */
public final class CatalogCodec {
    private static final int VERSION = 6;

    private CatalogCodec() {}

    public static byte[] encode(Catalog catalog) {
        ByteWriter writer = new ByteWriter();
        writer.putByte(VERSION).putVarint(catalog.lastObjectId());
        writer.putVarint(catalog.schemas().size());
        catalog.schemas().forEach(writer::putString);
        writer.putVarint(catalog.objects().size());
        catalog.objects().forEach(object -> writeObject(writer, object));
        writeStringMap(writer, catalog.properties());
        writer.putVarint(catalog.publications().size());
        catalog.publications().values().forEach(publication -> writePublication(writer, publication));
        writer.putVarint(catalog.comments().size());
        catalog.comments()
                .forEach((address, text) -> writeAddress(writer, address).putString(text));
        catalog.access().write(writer);
        return writer.toBytes();
    }

    /**
     * Decodes a catalog.
     *
     * @param source a description of the data for error messages
     */
    public static Catalog decode(byte[] bytes, String source) {
        ByteReader reader = new ByteReader(bytes, source);
        reader.requireVersion(VERSION);
        long lastObjectId = reader.getVarint();
        SortedSet<String> schemas = new TreeSet<>();
        for (int i = reader.getCount(); i > 0; i--) {
            schemas.add(reader.getString());
        }
        Map<Long, SchemaObject> objects = new LinkedHashMap<>();
        readList(reader, CatalogCodec::readObject).forEach(object -> objects.put(object.id(), object));
        SortedMap<String, String> properties = readStringMap(reader);
        SortedMap<String, PublicationDef> publications = new TreeMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            PublicationDef publication = readPublication(reader);
            publications.put(publication.name(), publication);
        }
        Map<ObjectAddress, String> comments = new LinkedHashMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            comments.put(readAddress(reader), reader.getString());
        }
        AccessControl access = AccessControl.read(reader);
        reader.requireEnd();
        return new Catalog(schemas, objects, lastObjectId, properties, publications, comments, access);
    }

    public static void writeObject(ByteWriter writer, SchemaObject object) {
        writer.putByte(object.kind().ordinal());
        if (object instanceof TableDef table) {
            writeTable(writer, table);
        } else if (object instanceof ViewDef view) {
            writeView(writer, view);
        } else if (object instanceof SequenceDef sequence) {
            writeSequence(writer, sequence);
        } else if (object instanceof TypeDef type) {
            writeEnum(writer, type.definition());
        } else {
            throw new IllegalArgumentException("cannot encode " + object.describe());
        }
    }

    public static SchemaObject readObject(ByteReader reader) {
        ObjectKind kind = readConstant(reader, ObjectKind.values());
        return switch (kind) {
            case TABLE -> readTable(reader);
            case VIEW -> readView(reader);
            case TYPE -> new TypeDef(readEnum(reader));
            case SEQUENCE -> readSequence(reader);
            default -> throw reader.corruptionError("unexpected object kind " + kind);
        };
    }

    private static void writeView(ByteWriter writer, ViewDef view) {
        writeName(writer.putVarint(view.id()), view.name());
        writer.putVarint(view.columns().size());
        view.columns().forEach(column -> writeColumn(writer, column));
        writer.putString(view.sql()).putVarint(view.dependencies().size());
        view.dependencies().forEach(address -> writeAddress(writer, address));
    }

    private static ViewDef readView(ByteReader reader) {
        return new ViewDef(
                reader.getVarint(),
                readName(reader),
                readList(reader, CatalogCodec::readColumn),
                reader.getString(),
                new LinkedHashSet<>(readList(reader, CatalogCodec::readAddress)));
    }

    private static void writeSequence(ByteWriter writer, SequenceDef sequence) {
        writeName(writer.putVarint(sequence.id()), sequence.name());
        SequenceOptions options = sequence.options();
        writeType(writer, options.type());
        writer.putLong(options.start())
                .putLong(options.increment())
                .putLong(options.min())
                .putLong(options.max())
                .putLong(options.cache())
                .putBoolean(options.cycle());
        ObjectAddress owner = sequence.owner();
        writer.putBoolean(owner != null);
        if (owner != null) {
            writeAddress(writer, owner);
        }
        writer.putVarint(sequence.counterId()).putLong(sequence.initialValue());
    }

    private static SequenceDef readSequence(ByteReader reader) {
        return new SequenceDef(
                reader.getVarint(),
                readName(reader),
                new SequenceOptions(
                        readType(reader),
                        reader.getLong(),
                        reader.getLong(),
                        reader.getLong(),
                        reader.getLong(),
                        reader.getLong(),
                        reader.getBoolean()),
                reader.getBoolean() ? readAddress(reader) : null,
                reader.getVarint(),
                reader.getLong());
    }

    public static ByteWriter writeAddress(ByteWriter writer, ObjectAddress address) {
        return writer.putByte(address.kind().ordinal()).putVarint(address.id()).putString(address.name());
    }

    public static ObjectAddress readAddress(ByteReader reader) {
        return new ObjectAddress(readConstant(reader, ObjectKind.values()), reader.getVarint(), reader.getString());
    }

    static <E extends Enum<E>> E readConstant(ByteReader reader, E[] constants) {
        int ordinal = reader.getByte();
        if (ordinal >= constants.length) {
            throw reader.corruptionError(
                    "unknown " + constants[0].getDeclaringClass().getSimpleName() + " " + ordinal);
        }
        return constants[ordinal];
    }

    public static void writeTable(ByteWriter writer, TableDef table) {
        writer.putVarint(table.id());
        writeName(writer, table.name());
        writer.putVarint(table.columns().size());
        table.columns().forEach(column -> writeColumn(writer, column));
        writer.putVarint(table.primaryKey().size());
        table.primaryKey().forEach(writer::putVarint);
        writer.putString(table.primaryKeyName());
        writer.putVarint(table.indexes().size());
        table.indexes().forEach(index -> writeIndex(writer, index));
        writeStringMap(writer, table.options());
        writer.putVarint(table.checks().size());
        table.checks().forEach(check -> writeCheck(writer, check));
        writer.putVarint(table.foreignKeys().size());
        table.foreignKeys().forEach(key -> writeForeignKey(writer, key));
        writer.putVarint(table.droppedColumnNumbers().size());
        table.droppedColumnNumbers().forEach(writer::putVarint);
        writeRowSchemas(writer, table.schemas());
    }

    public static TableDef readTable(ByteReader reader) {
        TableDef.Builder table = TableDef.builder(reader.getVarint(), readName(reader));
        List<ColumnDef> columns = readList(reader, CatalogCodec::readColumn);
        table.columns(columns)
                .primaryKey(readList(reader, in -> readOrdinal(in, columns.size())), reader.getString())
                .indexes(readList(reader, in -> readCheckedIndex(in, columns.size())))
                .options(readStringMap(reader))
                .checks(readList(reader, CatalogCodec::readCheck))
                .foreignKeys(readList(reader, in -> readCheckedForeignKey(in, columns.size())))
                .droppedColumnNumbers(readList(reader, ByteReader::getInt));
        try {
            return table.schemas(readRowSchemas(
                            reader, columns.stream().map(ColumnDef::type).toList()))
                    .build();
        } catch (IllegalArgumentException e) {
            throw reader.corruptionError("invalid table definition: " + e.getMessage());
        }
    }

    static <T> List<T> readList(ByteReader reader, Function<ByteReader, T> element) {
        List<T> list = new ArrayList<>();
        for (int i = reader.getCount(); i > 0; i--) {
            list.add(element.apply(reader));
        }
        return list;
    }

    private static IndexDef readCheckedIndex(ByteReader reader, int columns) {
        IndexDef index = readIndex(reader);
        if (index.columns().stream().anyMatch(column -> column.ordinal() >= columns)
                || index.shape().included().stream().anyMatch(ordinal -> ordinal >= columns)) {
            throw reader.corruptionError("index \"" + index.name() + "\" references a nonexistent column");
        }
        return index;
    }

    private static ForeignKeyDef readCheckedForeignKey(ByteReader reader, int columns) {
        ForeignKeyDef key = readForeignKey(reader);
        if (key.columns().stream().anyMatch(ordinal -> ordinal >= columns)) {
            throw reader.corruptionError("foreign key \"" + key.name() + "\" references a nonexistent column");
        }
        return key;
    }

    public static void writeCheck(ByteWriter writer, CheckDef check) {
        writer.putString(check.name()).putString(check.sql()).putBoolean(check.validated());
    }

    public static CheckDef readCheck(ByteReader reader) {
        return new CheckDef(reader.getString(), reader.getString(), reader.getBoolean());
    }

    public static void writeForeignKey(ByteWriter writer, ForeignKeyDef key) {
        writer.putVarint(key.id()).putString(key.name());
        writer.putVarint(key.columns().size());
        key.columns().forEach(writer::putVarint);
        writer.putVarint(key.referencedTableId())
                .putVarint(key.referencedIndexId())
                .putByte(key.onDelete().number())
                .putByte(key.onUpdate().number())
                .putBoolean(key.deferrable())
                .putBoolean(key.initiallyDeferred())
                .putVarint(key.supportingIndexId())
                .putByte(key.state().number());
    }

    public static ForeignKeyDef readForeignKey(ByteReader reader) {
        return new ForeignKeyDef(
                reader.getVarint(),
                reader.getString(),
                readList(reader, ByteReader::getInt),
                reader.getVarint(),
                reader.getVarint(),
                readAction(reader),
                readAction(reader),
                reader.getBoolean(),
                reader.getBoolean(),
                reader.getVarint(),
                readState(reader));
    }

    private static ForeignKeyState readState(ByteReader reader) {
        try {
            return ForeignKeyState.ofNumber(reader.getByte());
        } catch (IllegalArgumentException e) {
            throw reader.corruptionError("invalid foreign key definition: " + e.getMessage());
        }
    }

    private static ReferentialAction readAction(ByteReader reader) {
        try {
            return ReferentialAction.ofNumber(reader.getByte());
        } catch (IllegalArgumentException e) {
            throw reader.corruptionError("invalid foreign key definition: " + e.getMessage());
        }
    }

    public static void writePublication(ByteWriter writer, PublicationDef publication) {
        writer.putVarint(publication.id()).putString(publication.name());
        writer.putVarint(publication.tableIds().size());
        publication.tableIds().forEach(writer::putVarint);
        writeStringMap(
                writer.putString(publication.location()).putBoolean(publication.isParent()), publication.options());
        writer.putVarint(publication.everyMillis())
                .putVarint(publication.keepVersions())
                .putVarint(publication.keepMillis())
                .putBoolean(publication.paused());
    }

    public static PublicationDef readPublication(ByteReader reader) {
        try {
            return new PublicationDef(
                    reader.getVarint(),
                    reader.getString(),
                    readList(reader, ByteReader::getVarint),
                    reader.getString(),
                    reader.getBoolean(),
                    readStringMap(reader),
                    reader.getVarint(),
                    reader.getInt(),
                    reader.getVarint(),
                    reader.getBoolean());
        } catch (IllegalArgumentException e) {
            throw reader.corruptionError("invalid publication definition: " + e.getMessage());
        }
    }

    public static void writeStringMap(ByteWriter writer, SortedMap<String, String> map) {
        writer.putVarint(map.size());
        map.forEach((name, text) -> writer.putString(name).putString(text));
    }

    public static SortedMap<String, String> readStringMap(ByteReader reader) {
        SortedMap<String, String> map = new TreeMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            map.put(reader.getString(), reader.getString());
        }
        return map;
    }

    public static void writeShape(ByteWriter writer, IndexShape shape) {
        writer.putVarint(shape.columns().size());
        for (IndexColumn column : shape.columns()) {
            String expression = column.expression();
            writer.putBoolean(expression != null);
            if (expression != null) {
                writer.putString(expression);
            } else {
                writer.putVarint(column.ordinal());
            }
            writer.putBoolean(column.descending()).putBoolean(column.nullsFirst());
        }
        writer.putBoolean(shape.unique()).putBoolean(shape.nullsDistinct());
        writer.putVarint(shape.included().size());
        shape.included().forEach(writer::putVarint);
        writeOptional(writer, shape.predicate());
    }

    public static IndexShape readShape(ByteReader reader) {
        return new IndexShape(
                readList(reader, CatalogCodec::readIndexColumn),
                reader.getBoolean(),
                reader.getBoolean(),
                readList(reader, ByteReader::getInt),
                readOptional(reader));
    }

    public static void writeIndex(ByteWriter writer, IndexDef index) {
        writer.putVarint(index.id()).putString(index.name()).putVarint(index.tableId());
        writeShape(writer, index.shape());
        writer.putBoolean(index.constraint()).putBoolean(index.isActive());
        writeStringMap(writer, index.options());
        writer.putVarint(index.replaces());
    }

    public static IndexDef readIndex(ByteReader reader) {
        return new IndexDef(
                reader.getVarint(),
                reader.getString(),
                reader.getVarint(),
                readShape(reader),
                reader.getBoolean(),
                reader.getBoolean() ? IndexState.ACTIVE : IndexState.BUILDING,
                readStringMap(reader),
                reader.getVarint());
    }

    private static IndexColumn readIndexColumn(ByteReader reader) {
        return reader.getBoolean()
                ? new IndexColumn(reader.getString(), reader.getBoolean(), reader.getBoolean())
                : new IndexColumn(reader.getInt(), reader.getBoolean(), reader.getBoolean());
    }

    public static void writeOptional(ByteWriter writer, @Nullable String text) {
        writer.putBoolean(text != null);
        if (text != null) {
            writer.putString(text);
        }
    }

    public static @Nullable String readOptional(ByteReader reader) {
        return reader.getBoolean() ? reader.getString() : null;
    }

    public static void writeName(ByteWriter writer, ObjectName name) {
        writer.putString(name.schema()).putString(name.name());
    }

    public static ObjectName readName(ByteReader reader) {
        return new ObjectName(reader.getString(), reader.getString());
    }

    public static void writeColumn(ByteWriter writer, ColumnDef column) {
        writeType(writer.putString(column.name()), column.type());
        writeOptional(writer.putBoolean(column.nullable()), column.defaultSql());
        writer.putByte(column.generation().ordinal());
    }

    public static ColumnDef readColumn(ByteReader reader) {
        String name = reader.getString();
        SqlType type = readType(reader);
        boolean nullable = reader.getBoolean();
        return new ColumnDef(
                name, type, nullable, readOptional(reader), readConstant(reader, ColumnDef.Generation.values()));
    }

    /** Writes a nullable value in internal form, encoded as a single-column row. */
    public static void writeValue(ByteWriter writer, SqlType type, @Nullable Object value) {
        writer.putBoolean(value != null);
        if (value != null) {
            writer.putBytes(new RowLayout(List.of(type)).encode(new Object[] {value}));
        }
    }

    public static @Nullable Object readValue(ByteReader reader, SqlType type) {
        if (!reader.getBoolean()) {
            return null;
        }
        RowLayout layout = new RowLayout(List.of(type));
        byte[] row = reader.getBytes();
        try {
            if (layout.isWellFormed(row)) {
                return layout.get(row, 0);
            }
        } catch (RuntimeException e) {
            throw reader.corruptionError("invalid stored default of type " + type + ": " + e.getMessage());
        }
        throw reader.corruptionError("invalid stored default of type " + type);
    }

    private static void writeType(ByteWriter writer, SqlType type) {
        writer.putByte(type.kind().number());
        switch (type.kind()) {
            case ARRAY -> writeType(writer, type.element());
            case ENUM -> writeEnum(writer, type.enumDef());
            default -> writer.putVarint(type.precision() + 1L).putVarint(type.scale());
        }
    }

    private static void writeEnum(ByteWriter writer, EnumDef definition) {
        writer.putVarint(definition.id()).putString(definition.schema()).putString(definition.name());
        writer.putVarint(definition.labels().size());
        definition.labels().forEach(writer::putString);
        writer.putVarint(definition.keys().size());
        definition.keys().forEach(writer::putVarint);
    }

    private static EnumDef readEnum(ByteReader reader) {
        return new EnumDef(
                reader.getVarint(),
                reader.getString(),
                reader.getString(),
                readList(reader, ByteReader::getString),
                readList(reader, ByteReader::getVarint));
    }

    private static SqlType readType(ByteReader reader) {
        try {
            TypeKind kind = TypeKind.ofNumber(reader.getByte());
            return switch (kind) {
                case ARRAY -> {
                    SqlType element = readType(reader);
                    if (element.kind() == TypeKind.ARRAY) {
                        throw reader.corruptionError("invalid column type: nested array");
                    }
                    yield SqlType.array(element);
                }
                case ENUM -> SqlType.enumOf(readEnum(reader));
                default -> SqlType.of(kind, reader.getInt() - 1, reader.getInt());
            };
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw reader.corruptionError("invalid column type: " + e.getMessage());
        }
    }

    private static int readOrdinal(ByteReader reader, int columns) {
        int ordinal = reader.getInt();
        if (ordinal >= columns) {
            throw reader.corruptionError("key column " + ordinal + " is out of range for " + columns + " columns");
        }
        return ordinal;
    }

    private static void writeRowSchemas(ByteWriter writer, RowSchemas schemas) {
        writer.putVarint(schemas.schemaId()).putVarint(schemas.lastColumnId() + 1L);
        for (RowSchemas.Column column : schemas.columns()) {
            writeValue(writer.putVarint(column.id()), column.type(), column.missingValue());
        }
        writer.putVarint(schemas.oldSchemas().size());
        for (RowSchemas.OldSchema schema : schemas.oldSchemas()) {
            writer.putVarint(schema.schemaId()).putVarint(schema.columns().size());
            for (RowSchemas.StoredColumn column : schema.columns()) {
                writeType(writer.putVarint(column.id()), column.type());
            }
        }
    }

    /**
     * Reads the row schemas of a table whose current columns have the specified types.
     *
     * @throws IllegalArgumentException if the schemas are inconsistent
     */
    private static RowSchemas readRowSchemas(ByteReader reader, List<SqlType> types) {
        int schemaId = reader.getInt();
        int lastColumnId = reader.getInt() - 1;
        List<RowSchemas.Column> columns = new ArrayList<>();
        for (SqlType type : types) {
            columns.add(new RowSchemas.Column(reader.getInt(), type, readValue(reader, type)));
        }
        List<RowSchemas.OldSchema> oldSchemas = new ArrayList<>();
        for (int i = reader.getCount(); i > 0; i--) {
            int oldSchemaId = reader.getInt();
            List<RowSchemas.StoredColumn> stored = new ArrayList<>();
            for (int n = reader.getCount(); n > 0; n--) {
                stored.add(new RowSchemas.StoredColumn(reader.getInt(), readType(reader)));
            }
            oldSchemas.add(new RowSchemas.OldSchema(oldSchemaId, stored));
        }
        return new RowSchemas(schemaId, lastColumnId, columns, oldSchemas);
    }
}
