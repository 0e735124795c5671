package org.tarndb.planner.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** The values of a statement's parameters, indexed from 0. Reusable and not thread-safe. */
public final class Parameters {
    private final @Nullable Object[] values;
    private final @Nullable SqlType[] types;

    public Parameters(int count) {
        this.values = new @Nullable Object[count];
        this.types = new @Nullable SqlType[count];
    }

    public int count() {
        return values.length;
    }

    /** Sets a parameter to a value in the type's internal representation, or to null for SQL NULL. */
    public void set(int index, SqlType type, @Nullable Object value) {
        types[index] = type;
        values[index] = value;
    }

    /** Returns the type of a parameter's value, or null if the parameter is not set. */
    public @Nullable SqlType type(int index) {
        return types[index];
    }

    public @Nullable Object value(int index) {
        return values[index];
    }

    public void clear() {
        Arrays.fill(values, null);
        Arrays.fill(types, null);
    }

    public Parameters copy() {
        return slice(0, values.length);
    }

    /** Returns a copy of up to {@code count} parameters, starting at {@code offset}. */
    public Parameters slice(int offset, int count) {
        Parameters copy = new Parameters(Math.min(count, values.length - offset));
        System.arraycopy(values, offset, copy.values, 0, copy.count());
        System.arraycopy(types, offset, copy.types, 0, copy.count());
        return copy;
    }
}
