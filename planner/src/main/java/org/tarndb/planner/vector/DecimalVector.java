package org.tarndb.planner.vector;

import java.math.BigDecimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Representation;

/**
 * A column of decimals that have the same scale and whose unscaled values fit in longs. It can stand in for an
 * {@link ObjectVector} of {@link BigDecimal}, and lets arithmetic, comparisons and sums avoid allocation.
 */
public final class DecimalVector extends ColumnVector {
    /** The number of digits that always fit in a long, which is also the largest scale. */
    public static final int MAX_DIGITS = 18;

    private final long[] values;
    private final int scale;

    public DecimalVector(int capacity, int scale) {
        super(capacity);
        this.values = new long[capacity];
        this.scale = scale;
    }
    /**
     * Converts the selected values of a decimal vector. Returns null if their scales differ or a value is too large or
     * not finite.
     */
    public static @Nullable DecimalVector tryConvert(ColumnVector vector, Batch rows) {
        if (vector instanceof DecimalVector decimals) {
            return decimals;
        }
        if (rows.size() == 0 || !(vector.get(rows.position(0)) instanceof BigDecimal first) || !fits(first)) {
            return null;
        }
        DecimalVector result = new DecimalVector(rows.positions(), first.scale());
        for (int row = 0; row < rows.size(); row++) {
            int position = rows.position(row);
            Object value = vector.get(position);
            if (value != null
                    && !(value instanceof BigDecimal number && number.scale() == result.scale && fits(number))) {
                return null;
            }
            result.set(position, value);
        }
        return result;
    }

    static boolean fits(BigDecimal value) {
        return value.scale() >= 0 && value.scale() <= MAX_DIGITS && value.precision() <= MAX_DIGITS;
    }
    /** Returns the backing array of unscaled values. Only the producer of the vector may write to it. */
    public long[] values() {
        return values;
    }

    public int scale() {
        return scale;
    }
    /** Returns the power of ten that converts the unscaled values to a scale, or 1 if that scale is not larger. */
    public long factorTo(int newScale) {
        long factor = 1;
        for (int i = scale; i < newScale; i++) {
            factor *= 10;
        }
        return factor;
    }

    @Override
    public Representation representation() {
        return Representation.OBJECT;
    }

    @Override
    Object box(int position) {
        return BigDecimal.valueOf(values[position], scale);
    }

    @Override
    void unbox(int position, Object value) {
        values[position] = unscaled(value);
    }

    private long unscaled(Object value) {
        return ((BigDecimal) value).scaleByPowerOfTen(scale).longValueExact();
    }

    @Override
    void copyValue(int position, ColumnVector source, int sourcePosition) {
        values[position] = ((DecimalVector) source).values[sourcePosition];
    }

    @Override
    void fill(Object value) {
        Arrays.fill(values, unscaled(value));
    }

    @Override
    ColumnVector newVector(int newCapacity) {
        return new DecimalVector(newCapacity, scale);
    }

    @Override
    Object array() {
        return values;
    }
}
