package org.tarndb.planner.vector;

import java.math.BigDecimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Representation;

/**
 * The values of one column in a batch. The producer fills the vector, and consumers treat it as read-only. The array
 * element at a NULL position is undefined. Not thread-safe.
 */
public abstract sealed class ColumnVector permits BooleanVector, LongVector, DoubleVector, DecimalVector, ObjectVector {
    private final int capacity;
    /** The null flags, allocated when the first NULL is set. */
    private boolean @Nullable [] nulls;

    ColumnVector(int capacity) {
        this.capacity = capacity;
    }

    public static ColumnVector of(Representation representation, int capacity) {
        return switch (representation) {
            case BOOLEAN -> new BooleanVector(capacity);
            case LONG -> new LongVector(capacity);
            case DOUBLE -> new DoubleVector(capacity);
            case OBJECT -> new ObjectVector(capacity);
        };
    }

    /** Creates a vector with the same value at every position. */
    public static ColumnVector constant(Representation representation, @Nullable Object value, int capacity) {
        ColumnVector vector = value instanceof BigDecimal decimal && DecimalVector.fits(decimal)
                ? new DecimalVector(capacity, decimal.scale())
                : of(representation, capacity);
        if (value == null) {
            vector.setAllNull();
        } else {
            vector.fill(value);
        }
        return vector;
    }

    public abstract Representation representation();

    /** Returns false if the vector is known to contain no NULLs. */
    public final boolean mayHaveNulls() {
        return nulls != null;
    }

    /** Returns the null flags, or null if there are no NULLs. The caller must not modify the array. */
    public final boolean @Nullable [] nulls() {
        return nulls;
    }

    public final boolean isNull(int position) {
        return nulls != null && nulls[position];
    }

    public final void setNull(int position) {
        if (nulls == null) {
            nulls = new boolean[capacity];
        }
        nulls[position] = true;
    }

    public final void setAllNull() {
        nulls = new boolean[capacity];
        Arrays.fill(nulls, true);
    }

    /** Returns the backing array of a vector of longs or unscaled decimals, and otherwise null. */
    public final long @Nullable [] longs() {
        return this instanceof LongVector longs
                ? longs.values()
                : this instanceof DecimalVector decimals ? decimals.values() : null;
    }

    /** Returns the boxed value, or null for SQL NULL. */
    public final @Nullable Object get(int position) {
        return isNull(position) ? null : box(position);
    }

    /** Sets an unwritten position to a value in its internal representation, or to NULL. */
    public final void set(int position, @Nullable Object value) {
        if (value == null) {
            setNull(position);
        } else {
            unbox(position, value);
        }
    }

    /** Copies a value from a vector with the same representation to an unwritten position. */
    public final void copy(int position, ColumnVector source, int sourcePosition) {
        if (source.isNull(sourcePosition)) {
            setNull(position);
        } else {
            copyValue(position, source, sourcePosition);
        }
    }

    /** Behaves like {@link #copy} for consecutive rows of a batch, which go to consecutive positions. */
    public final void copyRows(int position, ColumnVector source, Batch rows, int firstRow, int count) {
        if (source.nulls == null && source.array() instanceof long[] from && array() instanceof long[] to) {
            for (int i = 0; i < count; i++) {
                to[position + i] = from[rows.position(firstRow + i)];
            }
        } else {
            for (int i = 0; i < count; i++) {
                copy(position + i, source, rows.position(firstRow + i));
            }
        }
    }

    /** Returns a copy with a larger capacity. */
    public final ColumnVector grow(int newCapacity) {
        ColumnVector copy = newVector(newCapacity);
        System.arraycopy(array(), 0, copy.array(), 0, capacity);
        copy.nulls = nulls == null ? null : Arrays.copyOf(nulls, newCapacity);
        return copy;
    }
    /** Returns a vector that has the value from {@code sources[p]} at each selected position {@code p} of a batch. */
    public final ColumnVector gather(int[] sources, Batch target) {
        ColumnVector result = newVector(target.positions());
        if (nulls == null && array() instanceof long[] from && result.array() instanceof long[] to) {
            for (int row = 0; row < target.size(); row++) {
                int position = target.position(row);
                to[position] = from[sources[position]];
            }
        } else if (nulls == null && array() instanceof Object[] from && result.array() instanceof Object[] to) {
            for (int row = 0; row < target.size(); row++) {
                int position = target.position(row);
                to[position] = from[sources[position]];
            }
        } else {
            for (int row = 0; row < target.size(); row++) {
                int position = target.position(row);
                result.copy(position, this, sources[position]);
            }
        }
        return result;
    }

    ColumnVector newVector(int newCapacity) {
        return of(representation(), newCapacity);
    }

    abstract Object array();

    abstract Object box(int position);

    abstract void unbox(int position, Object value);

    abstract void copyValue(int position, ColumnVector source, int sourcePosition);

    abstract void fill(Object value);
}
