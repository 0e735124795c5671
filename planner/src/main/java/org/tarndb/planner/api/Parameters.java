package org.tarndb.planner.api;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.SqlType;

/** The values of a statement's parameters, indexed from 0. Reusable and not thread-safe. */
public final class Parameters {
    /** A value that, like an untyped literal, takes the type that the statement expects. Immutable. */
    public interface Untyped {
        /** Calls {@link Parameters#set} with the value for an expected type. */
        void resolve(SqlType expected, Parameters target, int index);
    }

    private record Resolved(Untyped source, SqlType expected) {}

    private final @Nullable Object[] values;
    private @Nullable SqlType[] types;

    /** Whether a copy uses the same array of types, as the entries of a batch usually do. */
    private boolean sharesTypes;

    /** The sources of the untyped values, or null if there have been none. */
    private @Nullable Resolved @Nullable [] untyped;

    private List<Parameters> batch = List.of();
    private List<ColumnDef> checked = List.of();

    public Parameters(int count) {
        this(new @Nullable Object[count], new @Nullable SqlType[count]);
    }

    private Parameters(@Nullable Object[] values, @Nullable SqlType[] types) {
        this.values = values;
        this.types = types;
    }

    /** Returns parameters that represent a non-empty batch and hold the values of its first entry. */
    public static Parameters ofBatch(List<Parameters> batch) {
        Parameters combined = batch.get(0).copy();
        combined.batch = batch;
        return combined;
    }

    public boolean isBatch() {
        return !batch.isEmpty();
    }

    /** Returns the size of the batch, or 1 if this is none. */
    public int entryCount() {
        return Math.max(1, batch.size());
    }

    /** Runs an action once for each entry of the batch, while this object holds that entry's values. */
    public void forEachEntry(Runnable action) {
        for (Parameters entry : batch) {
            System.arraycopy(entry.values, 0, values, 0, values.length);
            types = entry.types;
            entry.sharesTypes = true;
            sharesTypes = true;
            action.run();
        }
    }

    public int count() {
        return values.length;
    }

    /** Sets a parameter to a value in the type's internal representation, or to null for SQL NULL. */
    public void set(int index, SqlType type, @Nullable Object value) {
        if (types[index] != type) {
            types = sharesTypes ? types.clone() : types;
            sharesTypes = false;
            types[index] = type;
        }
        values[index] = value;
        checked = List.of();
        if (untyped != null) {
            untyped[index] = null;
        }
    }

    /** Sets a parameter to an untyped value, for the type that the statement currently expects. */
    public void setUntyped(int index, Untyped value, SqlType expected) {
        value.resolve(expected, this, index);
        if (untyped == null) {
            untyped = new @Nullable Resolved[values.length];
        }
        untyped[index] = new Resolved(value, expected);
    }

    /** Returns whether a parameter was set to an {@link Untyped} value. */
    public boolean isUntyped(int index) {
        return untyped != null && untyped[index] != null;
    }

    /** Converts the untyped values again if the expected types have changed. */
    public void resolve(List<SqlType> expected) {
        for (int i = 0; untyped != null && i < Math.min(untyped.length, expected.size()); i++) {
            Resolved value = untyped[i];
            if (value != null && !value.expected.equals(expected.get(i))) {
                setUntyped(i, value.source, expected.get(i));
            }
        }
    }

    /** Records that the current values satisfy the domains in their declarations. */
    public void setChecked(List<ColumnDef> declarations) {
        checked = declarations;
    }

    /** Returns the declaration whose domains a value is known to satisfy, or null. */
    public @Nullable ColumnDef checkedAs(int index) {
        return index < checked.size() && !isBatch() ? checked.get(index) : null;
    }

    /** Returns the type of a parameter's value, or null if the parameter is not set. */
    public @Nullable SqlType type(int index) {
        return types[index];
    }

    /** Returns whether every parameter is set. */
    public boolean isComplete() {
        for (SqlType type : types) {
            if (type == null) {
                return false;
            }
        }
        return true;
    }

    public boolean hasSameTypes(Parameters other) {
        return Arrays.equals(types, other.types);
    }

    public @Nullable Object value(int index) {
        return values[index];
    }

    public void clear() {
        Arrays.fill(values, null);
        untyped = null;
        types = sharesTypes ? types.clone() : types;
        sharesTypes = false;
        Arrays.fill(types, null);
    }

    public Parameters copy() {
        Parameters copy = new Parameters(values.clone(), types);
        copy.batch = batch.isEmpty() ? List.of() : List.copyOf(batch);
        copy.untyped = untyped == null ? null : untyped.clone();
        copy.sharesTypes = true;
        sharesTypes = true;
        return copy;
    }

    /** Estimates the heap size of the values, including those of a batch. */
    public long heapBytes() {
        long bytes = 0;
        for (int i = 0; i < values.length; i++) {
            SqlType type = types[i];
            Object value = values[i];
            bytes += Long.BYTES + (type == null || value == null ? 0 : type.heapBytes(value));
        }
        for (Parameters entry : batch) {
            bytes += entry.heapBytes();
        }
        return bytes;
    }

    /** Returns a copy of up to {@code count} parameters, starting at {@code offset}. */
    public Parameters slice(int offset, int count) {
        Parameters copy = new Parameters(Math.min(count, values.length - offset));
        System.arraycopy(values, offset, copy.values, 0, copy.count());
        System.arraycopy(types, offset, copy.types, 0, copy.count());
        copy.untyped = untyped == null ? null : Arrays.copyOfRange(untyped, offset, offset + copy.count());
        return copy;
    }
}
