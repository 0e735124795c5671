package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.column.values.dictionary.PlainValuesDictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;

/** A materializer that assembles each row in an array. */
final class RowMaterializer extends RecordMaterializer<@Nullable Object[]> {
    private final ValueConverter[] converters;
    private final GroupConverter root;
    private @Nullable Object[] row;

    /** Creates a materializer that stores {@code columns.get(i)} at array index {@code slotIndexes[i]}. */
    RowMaterializer(int width, MessageType fileColumns, List<FileColumn> columns, int[] slotIndexes) {
        this.row = new @Nullable Object[width];
        this.converters = new ValueConverter[slotIndexes.length];
        for (int i = 0; i < slotIndexes.length; i++) {
            converters[i] = new ValueConverter(
                    this, slotIndexes[i], columns.get(i), fileColumns.getType(i).asPrimitiveType());
        }
        this.root = new Root();
    }

    void set(int slot, @Nullable Object value) {
        row[slot] = value;
    }

    @Override
    public @Nullable Object[] getCurrentRecord() {
        return row;
    }

    @Override
    public GroupConverter getRootConverter() {
        return root;
    }

    private final class Root extends GroupConverter {
        @Override
        public Converter getConverter(int index) {
            return converters[index];
        }

        @Override
        public void start() {
            row = new @Nullable Object[row.length];
        }

        @Override
        public void end() {}
    }

    /**
     * A converter that stores one column's Parquet values in the current row, widening them if the file was written with a
     * narrower type. Not thread-safe.
     */
    private static final class ValueConverter extends PrimitiveConverter {
        private final RowMaterializer materializer;
        private final int slot;
        private final FileColumn column;
        /** The decimal scale used in this file. */
        private final int scale;

        private @Nullable Object[] dictionary = {};

        ValueConverter(RowMaterializer materializer, int slot, FileColumn column, PrimitiveType field) {
            this.materializer = materializer;
            this.slot = slot;
            this.column = column;
            this.scale = field.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal
                    ? decimal.getScale()
                    : 0;
        }

        @Override
        public boolean hasDictionarySupport() {
            return true;
        }

        @Override
        public void setDictionary(Dictionary values) {
            dictionary = new @Nullable Object[values.getMaxId() + 1];
            for (int id = 0; id < dictionary.length; id++) {
                dictionary[id] = switch (column.fileType()) {
                    case STRING, FORMATTED, BINARY, UUID -> convert(values.decodeToBinary(id));
                    case FLOAT, DOUBLE -> decodeFloating(values, id);
                    case DECIMAL -> decimal(values, id);
                    default -> decodeInteger(values, id);
                };
            }
        }

        private Object decodeFloating(Dictionary values, int id) {
            return isFloat(values) ? (double) values.decodeToFloat(id) : values.decodeToDouble(id);
        }

        private static boolean isFloat(Dictionary values) {
            return values instanceof PlainValuesDictionary.PlainFloatDictionary;
        }

        private static boolean isInt(Dictionary values) {
            return values instanceof PlainValuesDictionary.PlainIntegerDictionary;
        }

        private static boolean isLong(Dictionary values) {
            return values instanceof PlainValuesDictionary.PlainLongDictionary;
        }

        private Object decimal(Dictionary values, int id) {
            return isInt(values) || isLong(values) ? decodeInteger(values, id) : convert(values.decodeToBinary(id));
        }

        private Object decodeInteger(Dictionary values, int id) {
            return convert(isInt(values) ? values.decodeToInt(id) : values.decodeToLong(id));
        }

        @Override
        public void addValueFromDictionary(int id) {
            materializer.set(slot, dictionary[id]);
        }

        @Override
        public void addBoolean(boolean value) {
            materializer.set(slot, value);
        }

        @Override
        public void addInt(int value) {
            materializer.set(slot, convert(value));
        }

        @Override
        public void addLong(long value) {
            materializer.set(slot, convert(value));
        }

        @Override
        public void addFloat(float value) {
            materializer.set(slot, (double) value);
        }

        @Override
        public void addDouble(double value) {
            materializer.set(slot, value);
        }

        @Override
        public void addBinary(Binary value) {
            materializer.set(slot, convert(value));
        }

        private Object convert(long value) {
            return column.fileType() == FileType.DECIMAL ? BigDecimal.valueOf(value, scale) : (Object) value;
        }

        private Object convert(Binary value) {
            return switch (column.fileType()) {
                case DECIMAL -> new BigDecimal(new BigInteger(value.getBytes()), scale);
                case FORMATTED -> column.sqlType().parse(value.toStringUsingUTF8(), ZoneOffset.UTC);
                case STRING -> value.toStringUsingUTF8();
                case UUID -> {
                    ByteBuffer bytes = value.toByteBuffer();
                    yield new UUID(bytes.getLong(), bytes.getLong());
                }
                default -> value.getBytes();
            };
        }
    }
}
