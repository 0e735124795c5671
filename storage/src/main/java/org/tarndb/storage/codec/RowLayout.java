package org.tarndb.storage.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.type.SqlType;

/**
 * The encoder and decoder for the rows of a table, across all of its {@link RowSchemas}.
 *
 * <p>New rows use the current schema. Each row stores its schema ID, so rows of older schemas can be read as current
 * rows. Reading a row with an unknown schema throws SCHEMA_CHANGED. {@link RowFormat} describes the bytes. Immutable.
 */
public final class RowLayout implements RowReader {
    /** The placeholder for a value that an update keeps. */
    public static final Object UNCHANGED = new Object();

    private static final OldSchemaReader[] NONE = {};
    private static final int STAMP_FIELDS = 3;

    /**
     * Gives the first 20 statements of 1,000 consecutive transactions different {@linkplain RowAddresses offsets}. It
     * is small enough that multiplying a transaction number rarely overflows, which would disturb that spacing.
     */
    private static final long STAMP_MULTIPLIER = 2_642_577_547L;

    private final RowFormat current;
    private final int schemaId;

    /** Created for the first update. A race only creates it twice. */
    private @Nullable RowCopier updater;
    /** Readers for old schemas, indexed by schema ID. Unused IDs map to null. */
    private final @Nullable OldSchemaReader[] oldReaders;

    private final boolean hasDroppedColumns;

    /** Created on first use. A race only repeats that. */
    private @Nullable StoredSchema currentSchema;

    /** Creates the layout of a table that has never been altered. */
    public RowLayout(List<SqlType> types) {
        this(new RowFormat(types), 0, NONE);
    }

    RowLayout(RowFormat current, int schemaId, @Nullable OldSchemaReader[] oldReaders) {
        this.current = current;
        this.schemaId = schemaId;
        this.oldReaders = oldReaders;
        boolean dropped = false;
        for (OldSchemaReader old : oldReaders) {
            dropped |= old != null && old.dropped.length > 0;
        }
        this.hasDroppedColumns = dropped;
    }

    public int columns() {
        return current.columns();
    }

    public SqlType type(int column) {
        return current.type(column);
    }

    /** Returns the schema ID of new rows. */
    public int schemaId() {
        return schemaId;
    }

    /**
     * Encodes a row in the current schema.
     *
     * @param values one value per column in internal form, already cast to the column's type, a {@link LargeValue}
     *     or a {@link PlainValue}
     * @throws TarnException LIMIT_EXCEEDED if the row exceeds 1 GiB; INVALID_PARAMETER_VALUE if a string is not valid
     *     Unicode
     */
    public byte[] encode(@Nullable Object[] values) {
        return current.encode(schemaId, values, 0);
    }

    /**
     * Encodes a row for a writer, with room in which {@link #stamp} can write a stamp of the specified size.
     *
     * @param oldRow the row of which the values are the changed {@link #valuesToUpdate}, or null
     */
    public byte[] encode(@Nullable Object[] values, byte @Nullable [] oldRow, int stampBytes) {
        return oldRow == null
                ? current.encode(schemaId, values, stampBytes)
                : updater().encode(values, oldRow, stampBytes);
    }

    /** Returns the values of a row like {@link #decodeInline}, but with {@link #UNCHANGED} where that saves decoding. */
    public @Nullable Object[] valuesToUpdate(byte[] row) {
        return updater().values(row);
    }

    private RowCopier updater() {
        RowCopier copier = updater;
        if (copier == null) {
            copier = RowCopier.except(-1, this, this);
            updater = copier;
        }
        return copier;
    }

    RowFormat currentFormat() {
        return current;
    }

    private boolean isUpdatable(byte[] row) {
        return schemaId(row) == schemaId && !LargeValue.isReferencedBy(row);
    }

    /**
     * Returns a row without attachments that ends with the transaction ID and the number of its statement.
     * Like PostgreSQL's {@code xmin} and {@code cmin}, the stamp distinguishes versions of a row that have the same
     * values. The result is a copy, unless the row was encoded with room for this stamp and has none yet.
     */
    public byte[] stamp(byte[] row, long epoch, long number, long statement) {
        int end = valuesEnd(row);
        int length = end + stampBytes(epoch, number, statement);
        // No stamp starts with zero, because epochs are positive.
        byte[] stamped = row.length == length && row[end] == 0 ? row : Arrays.copyOf(row, length);
        int position = Varint.put(stamped, Varint.put(stamped, end, epoch), number);
        if (statement != 0) {
            Varint.put(stamped, position, statement);
        }
        return stamped;
    }

    public static int stampBytes(long epoch, long number, long statement) {
        return Varint.size(epoch) + Varint.size(number) + (statement == 0 ? 0 : Varint.size(statement));
    }

    /**
     * Returns a hash of a row's {@linkplain #stamp stamp}. A row from a table rewrite has none, so its schema ID takes
     * the place of the epoch.
     */
    long version(byte[] stored) {
        byte[] row = LargeValue.detachAll(stored);
        int position = valuesEnd(row);
        int end = RowFormat.stampEnd(row, position);
        long hash = position == end ? ~schemaId(row) : 0;
        for (int field = 0; field < STAMP_FIELDS; field++) {
            hash *= STAMP_MULTIPLIER;
            if (position < end) {
                hash += Varint.getLong(row, position);
                position = Varint.end(row, position);
            }
        }
        return hash;
    }

    /** Returns whether two rows are equal apart from their stamps. Rows of an unknown schema must be the same version. */
    public boolean sameValues(byte @Nullable [] row, byte @Nullable [] other) {
        if (row == null || other == null || !canRead(row) || !canRead(other)) {
            return sameVersion(row, other);
        }
        byte[] left = trim(row);
        byte[] right = trim(other);
        return Arrays.equals(left, 0, valuesEnd(left), right, 0, valuesEnd(right));
    }

    private int valuesEnd(byte[] row) {
        return format(row).valuesEnd(row);
    }

    /**
     * Returns whether two reads of one row key found the same version of the row, or both found no row. A {@linkplain
     * #withFill fill} or an attachment does not create a new version, and neither does {@link #trim}.
     */
    public boolean sameVersion(byte @Nullable [] row, byte @Nullable [] other) {
        if (row == other || row == null || other == null) {
            return row == other;
        }
        if (LargeValue.hasAttachments(row) || LargeValue.hasAttachments(other)) {
            return sameVersion(LargeValue.detachAll(row), LargeValue.detachAll(other));
        }
        return sameApartFromFills(row, other) || (hasDroppedColumns && sameApartFromFills(trim(row), trim(other)));
    }

    private boolean sameApartFromFills(byte[] row, byte[] other) {
        int common = Arrays.mismatch(row, other);
        if (common < RowFormat.NULLS_OFFSET) {
            return common < 0;
        }
        if (!canRead(row)) {
            return common == Math.min(row.length, other.length)
                    && RowFormat.isFill(row.length > common ? row : other, common);
        }
        int valuesEnd = valuesEnd(row);
        int end = common < valuesEnd ? valuesEnd : RowFormat.stampEnd(row, valuesEnd);
        return common >= end && RowFormat.stampEnd(other, valuesEnd) == end;
    }

    /** Returns whether stored rows may have values of dropped columns. */
    public boolean hasDroppedColumns() {
        return hasDroppedColumns;
    }

    /** Returns a row without attachments and the values of dropped columns, in the same schema, or the row itself. */
    public byte[] trim(byte[] row) {
        if (row.length == 0) {
            return row;
        }
        byte[] stored = LargeValue.detachAll(row);
        OldSchemaReader reader = find(schemaId(stored));
        return reader == null ? stored : reader.stored.withNulls(stored, reader.dropped);
    }

    /** Returns a copy of a row, followed by a value that only a job's conversion or an index reads. */
    public static byte[] withFill(byte[] row, long fillId, byte[] value) {
        return withFills(row, LargeValue.attachmentsStart(row), Map.of(fillId, value));
    }

    /** Returns a copy of a row with its fills replaced. */
    public byte[] withFills(byte[] row, Map<Long, byte[]> fills) {
        return withFills(row, RowFormat.stampEnd(LargeValue.detachAll(row), valuesEnd(row)), fills);
    }

    private static byte[] withFills(byte[] row, int keptBytes, Map<Long, byte[]> fills) {
        int start = LargeValue.attachmentsStart(row);
        int end = keptBytes;
        for (byte[] value : fills.values()) {
            end = Math.addExact(end, RowFormat.FILL_HEADER_BYTES + value.length);
        }
        ByteBuffer filled = ByteBuffer.allocate(end + row.length - start).put(row, 0, keptBytes);
        fills.forEach((id, value) -> filled.putShort(RowFormat.FILL_MARKER)
                .putLong(id)
                .putInt(value.length)
                .put(value));
        if (start < row.length) {
            filled.put(row, start, row.length - start - Integer.BYTES).putInt(end);
        }
        return filled.array();
    }

    /** Returns a modifiable copy of a row's fills, by ID. */
    public Map<Long, byte[]> fills(byte[] stored) {
        Map<Long, byte[]> fills = new LinkedHashMap<>();
        byte[] row = LargeValue.detachAll(stored);
        for (int start = RowFormat.stampEnd(row, valuesEnd(row)), end; start < row.length; start = end) {
            end = (int) RowFormat.fillEnd(row, start);
            fills.put(
                    (long) RowFormat.LONG.get(row, start + Short.BYTES),
                    Arrays.copyOfRange(row, start + RowFormat.FILL_HEADER_BYTES, end));
        }
        return fills;
    }

    /** Returns the value that {@link #withFill} has appended to a row under an ID, or null. */
    public byte @Nullable [] fill(byte[] stored, long fillId) {
        byte[] row = LargeValue.detachAll(stored);
        int start = RowFormat.stampEnd(row, valuesEnd(row));
        for (int end; start < row.length; start = end) {
            end = (int) RowFormat.fillEnd(row, start);
            if ((long) RowFormat.LONG.get(row, start + Short.BYTES) == fillId) {
                return Arrays.copyOfRange(row, start + RowFormat.FILL_HEADER_BYTES, end);
            }
        }
        return null;
    }

    /** Returns whether this layout knows the row's schema. A table rewrite discards all older schemas. */
    public boolean canRead(byte[] row) {
        return canRead(schemaId(row));
    }

    /** Returns whether this layout knows the schema with an ID. */
    public boolean canRead(int id) {
        return id == schemaId || find(id) != null;
    }

    /** Returns the schema with an ID, or null if this layout does not know it. */
    public @Nullable StoredSchema storedSchema(int id) {
        if (id != schemaId) {
            OldSchemaReader old = find(id);
            return old == null ? null : old.schema(id);
        }
        StoredSchema known = currentSchema;
        if (known == null) {
            known = new StoredSchema(id, current, null, new Object[0]);
            currentSchema = known;
        }
        return known;
    }

    /** Returns the reader for the row's schema, which avoids a schema lookup for every column. */
    public RowReader reader(byte[] row) {
        return schemaId(row) == schemaId ? current : oldSchemaReader(row);
    }

    /** Returns a reader for a batch. If all rows use the current schema, the reader skips per-row schema checks. */
    public RowReader reader(byte[][] rows, int count) {
        for (int i = 0; i < count; i++) {
            if (schemaId(rows[i]) != schemaId) {
                return this;
            }
        }
        return current;
    }

    private OldSchemaReader oldSchemaReader(byte[] row) {
        OldSchemaReader reader = find(schemaId(row));
        if (reader == null) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "table was altered concurrently")
                    .withDetail("The statement uses row schema " + schemaId + " but read a row with schema "
                            + schemaId(row) + ".")
                    .withHint("Retry the transaction.");
        }
        return reader;
    }

    private @Nullable OldSchemaReader find(int id) {
        return id < oldReaders.length ? oldReaders[id] : null;
    }

    @Override
    public boolean isNull(byte[] row, int column) {
        return reader(row).isNull(row, column);
    }

    @Override
    public long getLong(byte[] row, int column) {
        return reader(row).getLong(row, column);
    }

    @Override
    public double getDouble(byte[] row, int column) {
        return reader(row).getDouble(row, column);
    }

    @Override
    public boolean getBoolean(byte[] row, int column) {
        return reader(row).getBoolean(row, column);
    }

    @Override
    public Object getObject(byte[] row, int column) {
        return reader(row).getObject(row, column);
    }

    @Override
    public @Nullable Object get(byte[] row, int column) {
        return reader(row).get(row, column);
    }

    @Override
    public @Nullable LargeValue largeValue(byte[] row, int column) {
        return LargeValue.isReferencedBy(row) ? reader(row).largeValue(row, column) : null;
    }

    /** Returns the large values in a row's current columns. */
    public List<LargeValue> largeValues(byte[] row) {
        return LargeValue.isReferencedBy(row)
                ? IntStream.range(0, columns())
                        .mapToObj(column -> largeValue(row, column))
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    /** Returns the total size of the large values in the selected columns of a row. */
    public long largeValueBytes(byte[] row, IntPredicate selected) {
        long bytes = 0;
        for (int i = 0; LargeValue.isReferencedBy(row) && i < columns(); i++) {
            LargeValue value = selected.test(i) ? largeValue(row, i) : null;
            bytes += value == null ? 0 : value.sizeBytes();
        }
        return bytes;
    }

    /** Returns the size of a variable-width value that the row itself contains, and otherwise 0. */
    public int inlineBytes(byte[] row, int column) {
        int stored = storedColumn(row, column);
        return stored < 0 ? 0 : format(row).inlineBytes(row, stored);
    }

    /** Behaves like {@link #sameValue}, but also compares rows that were written with different schemas. */
    public boolean sameValueAcrossSchemas(byte[] row, byte[] other, int column) {
        return sameValue(row, other, column)
                || sameValue(encode(decodeInline(row)), encode(decodeInline(other)), column);
    }

    /** Returns true if two rows certainly have the same value in a column. Reads no large value. */
    public boolean sameValue(byte[] row, byte[] other, int column) {
        int id = schemaId(row);
        if (id != schemaId(other)) {
            return false;
        }
        OldSchemaReader old = id == schemaId ? null : oldSchemaReader(row);
        return old == null
                ? current.sameValue(row, other, column)
                : old.sources[column] < 0 || old.stored().sameValue(row, other, old.sources[column]);
    }

    int storedColumn(byte[] row, int column) {
        return schemaId(row) == schemaId ? column : oldSchemaReader(row).sources[column];
    }

    RowFormat format(byte[] row) {
        return schemaId(row) == schemaId ? current : oldSchemaReader(row).stored();
    }

    /** Returns a value that has {@link #inlineBytes} as an attached large value with a key. */
    public LargeValue toLargeValue(byte[] row, int column, int columnId, byte[] key) {
        int stored = storedColumn(row, column);
        RowFormat format = format(row);
        return LargeValue.of(columnId, key, row, format.variableStart(row, stored), format.variableEnd(row, stored));
    }

    /** Decodes a row like {@link #decode}, but returns each {@link LargeValue} as such, for {@link #encode} to keep. */
    public @Nullable Object[] decodeInline(byte[] row) {
        if (!LargeValue.isReferencedBy(row)) {
            return decode(row);
        }
        @Nullable Object[] values = new @Nullable Object[columns()];
        for (int i = 0; i < values.length; i++) {
            LargeValue large = largeValue(row, i);
            values[i] = large != null ? large : get(row, i);
        }
        return values;
    }

    /** Decodes all columns of a row into internal form. */
    public @Nullable Object[] decode(byte[] row) {
        RowReader reader = reader(row);
        @Nullable Object[] values = new @Nullable Object[columns()];
        for (int i = 0; i < values.length; i++) {
            values[i] = reader.get(row, i);
        }
        return values;
    }

    /**
     * Returns a function that copies a row, without its stamp, to a layout with the same number of columns.
     *
     * @param column the column that gets the function's second argument, or -1
     */
    public BiFunction<byte[], @Nullable Object, byte[]> copierTo(RowLayout target, int column) {
        boolean splices = column >= 0 && target.current.canSplice(current, column);
        RowCopier copier = RowCopier.except(column, this, target);
        return (row, value) -> {
            if (splices && value != null && isUpdatable(row)) {
                return target.current.splice(target.schemaId, current, row, column, value);
            }
            @Nullable Object[] values = copier.values(row);
            if (column >= 0) {
                values[column] = value;
            }
            return copier.encode(values, row, 0);
        };
    }

    /**
     * Returns whether the row has a known schema and consistent offsets. Rows loaded from files are checked with this
     * method so that later reads stay in bounds.
     */
    public boolean isWellFormed(byte[] row) {
        if (row.length < RowFormat.NULLS_OFFSET) {
            return false;
        }
        if (schemaId(row) == schemaId) {
            return current.isWellFormed(row);
        }
        OldSchemaReader reader = find(schemaId(row));
        return reader != null && reader.stored().isWellFormed(row);
    }

    /** Returns the ID of the schema in which the row was written. */
    public static int schemaId(byte[] row) {
        return schemaId(row[RowFormat.SCHEMA_OFFSET], row[RowFormat.SCHEMA_OFFSET + 1]);
    }

    static int schemaId(byte high, byte low) {
        return (high & 0xFF) << 8 | (low & 0xFF);
    }

    /**
     * A reader that presents rows of an old schema as rows of the current schema. It skips dropped columns and supplies
     * the recorded value for added columns. Immutable.
     */
    static final class OldSchemaReader implements RowReader {
        private final RowFormat stored;
        /** The stored position of each current column, or -1 if the column was added later. */
        private final int[] sources;

        /** The stored positions of the columns that were dropped later. */
        private final int[] dropped;
        /** The value of each current column in rows that do not contain it. */
        private final @Nullable Object[] missingValues;

        /** Created on first use. A race only repeats that. */
        private @Nullable StoredSchema schema;

        OldSchemaReader(RowFormat stored, int[] sources, @Nullable Object[] missingValues) {
            this.stored = stored;
            this.sources = sources;
            BitSet unused = new BitSet();
            unused.set(0, stored.columns());
            for (int source : sources) {
                if (source >= 0) {
                    unused.clear(source);
                }
            }
            this.dropped = unused.isEmpty() ? new int[0] : unused.stream().toArray();
            this.missingValues = missingValues;
        }

        StoredSchema schema(int id) {
            StoredSchema known = schema;
            if (known == null) {
                known = new StoredSchema(id, stored, sources, missingValues);
                schema = known;
            }
            return known;
        }

        RowFormat stored() {
            return stored;
        }

        @Override
        public boolean isNull(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? missingValues[column] == null : stored.isNull(row, source);
        }

        @Override
        public long getLong(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? (Long) missingValue(column) : stored.getLong(row, source);
        }

        @Override
        public double getDouble(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? (Double) missingValue(column) : stored.getDouble(row, source);
        }

        @Override
        public boolean getBoolean(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? (Boolean) missingValue(column) : stored.getBoolean(row, source);
        }

        @Override
        public Object getObject(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? missingValue(column) : stored.getObject(row, source);
        }

        @Override
        public @Nullable Object get(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? missingValues[column] : stored.get(row, source);
        }

        @Override
        public @Nullable LargeValue largeValue(byte[] row, int column) {
            int source = sources[column];
            return source < 0 ? null : stored.largeValue(row, source);
        }

        private Object missingValue(int column) {
            Object value = missingValues[column];
            if (value == null) {
                throw new IllegalArgumentException("column " + column + " is NULL");
            }
            return value;
        }
    }
}
