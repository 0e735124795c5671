package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.codec.PackedInts;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.StoredSchema;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A decoder for one batch of rows of which some lie in columnar blocks. It reads those without reassembling them,
 * unless their values are stored in an unusual way. Not thread-safe.
 */
final class ColumnDecoder {
    private final RowLayout layout;
    private final RowBatch rows;

    /** The schema of each stretch, or null if the layout does not describe it. */
    private final @Nullable StoredSchema[] schemas;

    /** The writer of the current vector, if that holds objects. */
    private @Nullable DictionaryDecoder objects;

    ColumnDecoder(RowLayout layout, RowBatch rows) {
        this.layout = layout;
        this.rows = rows;
        this.schemas = new StoredSchema[rows.stretchCount()];
        for (int i = 0; i < schemas.length; i++) {
            ColumnGroup group = rows.stretch(i).group;
            if (i >= 2 && rows.stretch(i - 2).group == group) {
                schemas[i] = schemas[i - 2];
            } else {
                StoredSchema schema = layout.storedSchema(group.schemaId());
                schemas[i] = schema != null && schema.describes(group) ? schema : null;
            }
        }
    }

    /** Decodes a column, numbered as in {@link TableColumns}, for the selected rows. */
    ColumnVector decode(int column, Batch selected) {
        if (column < 0) {
            return decodePseudocolumn(column, selected);
        }
        SqlType type = layout.type(column);
        if (isUnscaled(type)) {
            DecimalVector decimals = new DecimalVector(selected.positions(), type.scale());
            if (!hasNaN(fill(decimals, column, selected).values(), selected)) {
                return decimals;
            }
        }
        return fill(ColumnVector.of(type.representation(), selected.positions()), column, selected);
    }

    private static boolean isUnscaled(SqlType type) {
        return type.kind() == TypeKind.DECIMAL && type.width() == Long.BYTES;
    }

    private static boolean hasNaN(long[] unscaled, Batch selected) {
        boolean found = false;
        for (int n = 0; n < selected.size(); n++) {
            found |= unscaled[selected.position(n)] == Numbers.UNSCALED_NAN;
        }
        return found;
    }

    private ColumnVector decodePseudocolumn(int column, Batch selected) {
        ObjectVector target = new ObjectVector(selected.positions());
        int tested = TableColumns.ordinalOfPresence(column);
        for (int n = 0; n < selected.size() && column != TableColumns.UNUSED; n++) {
            int position = selected.position(n);
            byte[] encoded = column == TableColumns.KEY ? rows.key(position) : rows.row(position);
            target.set(position, tested >= 0 && layout.isNull(encoded, tested) ? null : encoded);
        }
        return target;
    }

    private <V extends ColumnVector> V fill(V target, int column, Batch selected) {
        objects = target instanceof ObjectVector vector ? new DictionaryDecoder(vector) : null;
        int next = 0;
        for (int i = 0; i < schemas.length && next < selected.size(); i++) {
            RowBatch.Stretch stretch = rows.stretch(i);
            int from = selected.countBefore(stretch.start, next);
            int to = selected.countBefore(stretch.end, from);
            readRows(target, column, selected, next, from);
            if (from < to && !readStretch(target, column, schemas[i], stretch, selected, from, to)) {
                readRows(target, column, selected, from, to);
            }
            next = to;
        }
        readRows(target, column, selected, next, selected.size());
        if (objects != null) {
            objects.finish();
        }
        return target;
    }

    private void readRows(ColumnVector target, int column, Batch selected, int from, int to) {
        for (int n = from; n < to; n++) {
            int position = selected.position(n);
            byte[] row = rows.row(position);
            long[] longs = RowLayout.schemaId(row) == layout.schemaId() ? longsOf(target) : null;
            if (longs != null && !layout.isNull(row, column)) {
                longs[position] = layout.getLong(row, column);
            } else {
                set(target, position, layout.get(row, column));
            }
        }
    }

    private static long @Nullable [] longsOf(ColumnVector vector) {
        return vector instanceof LongVector longs
                ? longs.values()
                : vector instanceof DecimalVector decimals ? decimals.values() : null;
    }

    private void set(ColumnVector target, int position, @Nullable Object value) {
        if (value != null && objects != null) {
            objects.set(position, value);
        } else if (value == NonFinite.NAN && target instanceof DecimalVector decimals) {
            decimals.values()[position] = Numbers.UNSCALED_NAN;
        } else {
            target.set(position, value);
        }
    }

    /** Returns false, and writes at most NULLs, if the rows must be reassembled instead. */
    private boolean readStretch(
            ColumnVector target,
            int column,
            @Nullable StoredSchema schema,
            RowBatch.Stretch stretch,
            Batch selected,
            int from,
            int to) {
        if (schema == null) {
            return false;
        }
        int stored = schema.position(column);
        if (stored < 0) {
            for (int n = from; n < to; n++) {
                set(target, selected.position(n), schema.missingValue(column));
            }
            return true;
        }
        PackedInts states = stretch.group.states(stored);
        for (int n = from; states != null && n < to; n++) {
            long state = states.get(selected.position(n) + stretch.shift);
            if (state == ColumnGroup.NULL) {
                target.setNull(selected.position(n));
            } else if (state == ColumnGroup.REFERENCE) {
                return false;
            }
        }
        PackedInts numbers = stretch.group.numbers(stored);
        SqlType type = schema.type(stored);
        if (numbers != null) {
            return readNumbers(target, numbers, type, stretch.shift, selected, from, to);
        } else if (objects != null) {
            objects.read(stretch.group.strings(stored), type, stretch.shift, selected, from, to);
            return true;
        }
        return false;
    }

    private static boolean readNumbers(
            ColumnVector target, PackedInts numbers, SqlType type, int shift, Batch selected, int from, int to) {
        if (target instanceof LongVector longs) {
            numbers.get(shift, selected.selection(), from, to, longs.values());
        } else if (target instanceof DecimalVector decimals && isUnscaled(type) && type.scale() == decimals.scale()) {
            numbers.get(shift, selected.selection(), from, to, decimals.values());
        } else if (target instanceof DoubleVector doubles) {
            boolean isReal = type.kind() == TypeKind.REAL;
            for (int n = from; n < to; n++) {
                long bits = numbers.get(selected.position(n) + shift);
                doubles.values()[selected.position(n)] =
                        isReal ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
            }
        } else if (target instanceof BooleanVector booleans) {
            for (int n = from; n < to; n++) {
                booleans.values()[selected.position(n)] = numbers.get(selected.position(n) + shift) != 0;
            }
        } else {
            return false;
        }
        return true;
    }
}
