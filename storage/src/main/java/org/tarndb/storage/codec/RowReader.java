package org.tarndb.storage.codec;

import org.jspecify.annotations.Nullable;

/**
 * A reader for individual columns of encoded rows. A {@link LargeValue} can be read only if it is attached to the row.
 * Implementations are immutable.
 */
public interface RowReader {
    boolean isNull(byte[] row, int column);

    /**
     * Reads a non-null column whose type is represented as a long, or the unscaled value of a fixed-width NUMERIC in
     * the current schema, which can be {@link org.tarndb.storage.type.Numbers#UNSCALED_NAN}.
     */
    long getLong(byte[] row, int column);

    /** Reads a non-null REAL or DOUBLE PRECISION column. */
    double getDouble(byte[] row, int column);

    /** Reads a non-null BOOLEAN column. */
    boolean getBoolean(byte[] row, int column);

    /** Reads a non-null column whose type is represented as an object. */
    Object getObject(byte[] row, int column);

    /** Reads a column in internal form, or returns null for NULL. */
    @Nullable
    Object get(byte[] row, int column);

    /** Returns a column's value if it is stored outside the row, and otherwise null. */
    @Nullable
    LargeValue largeValue(byte[] row, int column);
}
