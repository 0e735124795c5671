package org.tarndb.storage.codec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.type.SqlType;

/** One schema of a table's rows, as seen from the table's current columns. Immutable. */
public final class StoredSchema {
    final RowFormat format;

    /** The schema ID (2 bytes), and the width of each stored column, which is 0 if it is variable. */
    final byte[] shape;

    final int shapeChecksum;
    private final int @Nullable [] positions;
    private final @Nullable Object[] missingValues;

    /** @param positions the stored position of each current column, or null if this is the current schema */
    StoredSchema(int id, RowFormat format, int @Nullable [] positions, @Nullable Object[] missingValues) {
        this.format = format;
        this.positions = positions;
        this.missingValues = missingValues;
        this.shape = new byte[Short.BYTES + format.columns()];
        BigEndian.putShort(shape, 0, (short) id);
        for (int i = 0; i < format.columns(); i++) {
            assert format.width(i) <= Byte.MAX_VALUE;
            shape[Short.BYTES + i] = (byte) format.width(i);
        }
        this.shapeChecksum = Crc32c.of(shape, 0, shape.length);
    }

    /** Returns the stored position of a current column, or -1 if the column was added later. */
    public int position(int column) {
        return positions == null ? column : positions[column];
    }

    /** Returns the type of the column at a stored position. */
    public SqlType type(int position) {
        return format.type(position);
    }

    /** Returns the value of a current column that was added later. */
    public @Nullable Object missingValue(int column) {
        return missingValues[column];
    }

    /** Returns whether the columns of a group are those of this schema. */
    public boolean describes(ColumnGroup group) {
        return Arrays.equals(shape, group.shape);
    }
}
