package org.tarndb.storage.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowLayout.OldSchemaReader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The schema history of a table: the current row schema and the old schemas that stored rows may still use.
 *
 * <p>Adding or dropping a column creates a new schema without rewriting rows. Stable column IDs match the columns of
 * different schemas. Immutable.
 */
public final class RowSchemas {
    /** The limit keeps catalogs small and is well below the number of 16-bit schema IDs. */
    static final int MAX_OLD_SCHEMAS = 1024;

    private static final int SCHEMA_IDS = 1 << 16;

    private static final long COLUMN_BYTES = 256;
    private static final long OLD_SCHEMA_BYTES = 256;
    private static final long OLD_COLUMN_BYTES = 96;

    /**
     * A column of the current schema.
     *
     * @param id the column ID, which is never reused within the table
     * @param missingValue the value, in internal form, for rows written before the column was added
     */
    public record Column(int id, SqlType type, @Nullable Object missingValue) {}

    /** A column of an old schema, which may since have been dropped. */
    public record StoredColumn(@Stored(1) int id, @Stored(2) SqlType type) {}

    /** A schema that is no longer used for new rows. */
    public record OldSchema(
            @Stored(1) int schemaId, @Stored(2) List<StoredColumn> columns) {
        public OldSchema {
            columns = List.copyOf(columns);
        }
    }

    private final int schemaId;
    private final int lastColumnId;
    private final List<Column> columns;
    private final List<OldSchema> oldSchemas;
    private final RowLayout layout;

    /**
     * Creates a schema history.
     *
     * @throws IllegalArgumentException if an ID is duplicated or out of range
     */
    public RowSchemas(int schemaId, int lastColumnId, List<Column> columns, List<OldSchema> oldSchemas) {
        this.schemaId = schemaId;
        this.lastColumnId = lastColumnId;
        this.columns = List.copyOf(columns);
        this.oldSchemas = List.copyOf(oldSchemas);
        requireDistinct();
        this.layout = createLayout();
    }

    /** Returns the history of a newly created table. */
    public static RowSchemas initial(List<SqlType> types) {
        List<Column> columns = new ArrayList<>();
        for (SqlType type : types) {
            columns.add(new Column(columns.size(), type, null));
        }
        return new RowSchemas(0, columns.size() - 1, columns, List.of());
    }

    /** Encodes a missing value as a single-column row. */
    public static byte[] encodeValue(SqlType type, Object value) {
        return new RowLayout(List.of(type)).encode(new Object[] {value});
    }

    /** Decodes a missing value, which is null if the row is. Throws IllegalArgumentException for a malformed row. */
    public static @Nullable Object decodeValue(SqlType type, byte @Nullable [] row) {
        RowLayout layout = new RowLayout(List.of(type));
        if (row != null && !layout.isWellFormed(row)) {
            throw new IllegalArgumentException("invalid stored default of type " + type);
        }
        return row == null ? null : layout.get(row, 0);
    }

    private void requireDistinct() {
        Set<Integer> schemas = new HashSet<>();
        requireUniqueId(schemas, schemaId, SCHEMA_IDS);
        for (OldSchema schema : oldSchemas) {
            requireUniqueId(schemas, schema.schemaId(), SCHEMA_IDS);
        }
        Set<Integer> ids = new HashSet<>();
        for (Column column : columns) {
            requireUniqueId(ids, column.id(), lastColumnId + 1);
        }
    }

    private static void requireUniqueId(Set<Integer> seen, int id, int end) {
        if (id < 0 || id >= end || !seen.add(id)) {
            throw new IllegalArgumentException("duplicate or out-of-range ID " + id);
        }
    }

    private RowLayout createLayout() {
        List<SqlType> types = new ArrayList<>(columns.size());
        @Nullable Object[] missingValues = new @Nullable Object[columns.size()];
        Map<Integer, Integer> ordinals = new HashMap<>();
        for (Column column : columns) {
            ordinals.put(column.id(), types.size());
            missingValues[types.size()] = column.missingValue();
            types.add(column.type());
        }
        int ids = 0;
        for (OldSchema schema : oldSchemas) {
            ids = Math.max(ids, schema.schemaId() + 1);
        }
        @Nullable OldSchemaReader[] readers = new @Nullable OldSchemaReader[ids];

        for (OldSchema schema : oldSchemas) {
            readers[schema.schemaId()] = reader(schema, ordinals, missingValues);
        }
        return new RowLayout(new RowFormat(types), schemaId, readers);
    }

    private OldSchemaReader reader(
            OldSchema from, Map<Integer, Integer> ordinalsById, @Nullable Object[] missingValues) {
        int[] sources = new int[columns.size()];
        Arrays.fill(sources, -1);
        List<SqlType> types = new ArrayList<>(from.columns().size());
        for (StoredColumn column : from.columns()) {
            Integer ordinal = ordinalsById.get(column.id());
            if (ordinal != null) {
                sources[ordinal] = types.size();
            }
            types.add(column.type());
        }
        return new OldSchemaReader(new RowFormat(types), sources, missingValues);
    }

    /** Returns the schema ID of new rows. */
    public int schemaId() {
        return schemaId;
    }

    /** Returns the highest column ID ever assigned, or -1 if there is none. */
    public int lastColumnId() {
        return lastColumnId;
    }

    public List<Column> columns() {
        return columns;
    }

    public List<OldSchema> oldSchemas() {
        return oldSchemas;
    }

    /** Estimates the heap size of the columns and of the old schemas with their readers. */
    public long heapBytes() {
        long bytes = columns.size() * COLUMN_BYTES;
        for (OldSchema schema : oldSchemas) {
            bytes += OLD_SCHEMA_BYTES + schema.columns().size() * OLD_COLUMN_BYTES;
        }
        return bytes;
    }

    public RowLayout layout() {
        return layout;
    }

    /**
     * Returns a copy with a column inserted at an ordinal.
     *
     * @param missingValue the column's value in existing rows, in internal form
     * @throws TarnException LIMIT_EXCEEDED if the table has too many old schemas
     */
    public RowSchemas withColumn(int ordinal, SqlType type, @Nullable Object missingValue) {
        List<Column> changed = new ArrayList<>(columns);
        changed.add(ordinal, new Column(lastColumnId + 1, type, missingValue));
        return next(lastColumnId + 1, changed);
    }

    /** Returns a copy in which user-defined types are replaced by newer versions, which can read the same rows. */
    public RowSchemas withNewerTypes(UnaryOperator<SqlType> mapper) {
        List<Column> changed = new ArrayList<>();
        for (Column column : columns) {
            SqlType type = mapper.apply(column.type());
            changed.add(new Column(column.id(), type, Casts.cast(column.missingValue(), column.type(), type)));
        }
        List<OldSchema> history = oldSchemas.stream()
                .map(schema -> new OldSchema(
                        schema.schemaId(),
                        schema.columns().stream()
                                .map(column -> new StoredColumn(column.id(), mapper.apply(column.type())))
                                .toList()))
                .toList();
        return new RowSchemas(schemaId, lastColumnId, changed, history);
    }

    public RowSchemas withoutColumn(int ordinal) {
        List<Column> changed = new ArrayList<>(columns);
        changed.remove(ordinal);
        return next(lastColumnId, changed);
    }

    /** Returns a copy with a column's type widened. The types must satisfy {@link Casts#isIdentity}. */
    public RowSchemas withType(int ordinal, SqlType type) {
        List<Column> changed = new ArrayList<>(columns);
        Column column = columns.get(ordinal);
        changed.set(ordinal, new Column(column.id(), type, column.missingValue()));
        return next(lastColumnId, changed);
    }

    /**
     * Returns the history after a full table rewrite, which has no old schemas. A column with an incompatible new type
     * gets a new ID, because table snapshots match columns by ID and would otherwise misread old values.
     *
     * @param types the new type of each current column
     */
    public RowSchemas afterRewrite(List<SqlType> types) {
        List<Column> changed = new ArrayList<>();
        int lastId = lastColumnId;
        for (int i = 0; i < types.size(); i++) {
            Column before = columns.get(i);
            boolean same = Casts.isIdentity(before.type(), types.get(i));
            changed.add(new Column(same ? before.id() : ++lastId, types.get(i), null));
        }
        return new RowSchemas((schemaId + 1) % SCHEMA_IDS, lastId, changed, List.of());
    }

    private List<StoredColumn> storedColumns() {
        List<StoredColumn> stored = new ArrayList<>();
        for (var column : columns) {
            stored.add(new StoredColumn(column.id(), column.type()));
        }
        return List.copyOf(stored);
    }

    private RowSchemas next(int lastId, List<Column> changed) {
        if (oldSchemas.size() == MAX_OLD_SCHEMAS) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED, "too many column changes since the table was last rewritten")
                    .withDetail("The maximum is " + MAX_OLD_SCHEMAS + ".")
                    .withHint("Copy the rows into a new table.");
        }
        List<OldSchema> history = new ArrayList<>(oldSchemas);
        history.add(new OldSchema(schemaId, storedColumns()));
        return new RowSchemas(freeSchemaId(), lastId, changed, history);
    }

    private int freeSchemaId() {
        Set<Integer> used = new HashSet<>();
        for (OldSchema schema : oldSchemas) {
            used.add(schema.schemaId());
        }
        int id = schemaId;
        do {
            id = (id + 1) % SCHEMA_IDS;
        } while (used.contains(id));
        return id;
    }
}
