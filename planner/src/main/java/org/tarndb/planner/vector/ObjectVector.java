package org.tarndb.planner.vector;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Representation;

/** A column of objects, used for strings, decimals and other types without a primitive representation. */
public final class ObjectVector extends ColumnVector {
    private final @Nullable Object[] values;

    /** For each position, a number below a count. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    record Codes(byte[] values, int count) {}

    @Nullable
    Codes codes;

    public ObjectVector(int capacity) {
        super(capacity);
        this.values = new @Nullable Object[capacity];
    }

    /** Returns the backing array. Only the producer of the vector may write to it. */
    public @Nullable Object[] values() {
        return values;
    }

    /**
     * Numbers the values, for {@link Batch#firstEqualPositions}. Positions that have the same code must all be NULL or
     * have indistinguishable values, unless they are not selected.
     */
    public void setCodes(byte[] newCodes, int count) {
        codes = new Codes(newCodes, count);
    }

    @Override
    public Representation representation() {
        return Representation.OBJECT;
    }

    @Override
    Object box(int position) {
        return Objects.requireNonNull(values[position]);
    }

    @Override
    void unbox(int position, Object value) {
        values[position] = value;
    }

    @Override
    void copyValue(int position, ColumnVector source, int sourcePosition) {
        values[position] =
                source instanceof ObjectVector objects ? objects.values[sourcePosition] : source.box(sourcePosition);
    }

    @Override
    void fill(Object value) {
        Arrays.fill(values, value);
    }

    @Override
    Object array() {
        return values;
    }
}
