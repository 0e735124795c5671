package org.tarndb.planner.exec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * The encoding of rows in temporary files. Unlike the format of table rows, it supports every expression type. Not
 * thread-safe.
 */
public final class RowCodec {
    private static final int INITIAL_BYTES = 256;
    private static final int MAX_PRIMITIVE_BYTES = 1 + Long.BYTES;

    private final SqlType[] types;
    private ByteBuffer output = ByteBuffer.allocate(INITIAL_BYTES);

    public RowCodec(List<SqlType> types) {
        this.types = types.stream().map(SqlType::orderType).toArray(SqlType[]::new);
    }
    /** Encodes the rows at {@code count} consecutive positions. */
    public byte[] encode(ColumnVector[] columns, int from, int count) {
        for (int position = from; position < from + count; position++) {
            for (int i = 0; i < types.length; i++) {
                write(types[i], columns[i], position);
            }
        }
        byte[] bytes = Arrays.copyOf(output.array(), output.position());
        output = output.capacity() > Batch.MAX_BYTES ? ByteBuffer.allocate(INITIAL_BYTES) : output.clear();
        return bytes;
    }

    private void write(SqlType type, ColumnVector vector, int position) {
        ensureRemaining(MAX_PRIMITIVE_BYTES);
        output.put((byte) (vector.isNull(position) ? 0 : 1));
        if (vector.isNull(position)) {
            return;
        }
        switch (type.representation()) {
            case LONG -> output.putLong(((LongVector) vector).values()[position]);
            case DOUBLE -> output.putDouble(((DoubleVector) vector).values()[position]);
            case BOOLEAN, OBJECT -> {
                byte[] bytes = type.encode(Objects.requireNonNull(vector.get(position)));
                ensureRemaining(Varint.MAX_INT_BYTES + bytes.length);
                output.position(Varint.put(output.array(), output.position(), bytes.length))
                        .put(bytes);
            }
        }
    }

    private void ensureRemaining(int bytes) {
        if (output.remaining() < bytes) {
            output = ByteBuffer.allocate(output.position() + output.position() / 2 + bytes + INITIAL_BYTES)
                    .put(output.flip());
        }
    }
    /** Decodes {@code count} rows and adds them to a builder. */
    public void decode(byte[] bytes, int count, BatchBuilder rows) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        for (int row = 0; row < count; row++) {
            for (int i = 0; i < types.length; i++) {
                read(input, types[i], rows.columns()[i], rows.size());
            }
            rows.endRow();
        }
    }

    private static void read(ByteBuffer input, SqlType type, ColumnVector vector, int position) {
        if (input.get() == 0) {
            vector.setNull(position);
        } else if (vector instanceof LongVector longs) {
            longs.values()[position] = input.getLong();
        } else if (vector instanceof DoubleVector doubles) {
            doubles.values()[position] = input.getDouble();
        } else {
            int start = Varint.end(input.array(), input.position());
            input.position(start + Varint.getInt(input.array(), input.position()));
            vector.set(position, type.decode(input.array(), start, input.position()));
        }
    }
    /** Returns the key part that {@link #writeKey} needs for a column. */
    public KeyPart keyPart(int column, boolean descending, boolean nullsFirst) {
        return new KeyPart(
                types[column].representation() == Representation.LONG ? SqlType.BIGINT : SqlType.BYTEA,
                true,
                descending,
                nullsFirst);
    }
    /** Appends a value in a form whose byte order is the SQL order. */
    public void writeKey(KeyWriter key, KeyPart part, int column, @Nullable Object value) {
        key.putValue(part, value == null || value instanceof Long ? value : types[column].encodeKey(value));
    }
}
