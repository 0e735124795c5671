package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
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
    private static final Batch NO_ROWS = Batch.of(new ColumnVector[0], 0);

    private final RowLayout layout;
    private final RowBatch rows;

    /** The selection that was last split into {@link #inStretches} and {@link #singles}. */
    private @Nullable Batch split;

    private Batch inStretches = NO_ROWS;
    private Batch singles = NO_ROWS;

    /** The group that was last read, and its schema, which is null if the layout does not describe it. */
    private @Nullable ColumnGroup group;

    private @Nullable StoredSchema groupSchema;

    /** The writer of the current vector, if that holds objects. */
    private @Nullable DictionaryDecoder objects;

    ColumnDecoder(RowLayout layout, RowBatch rows) {
        this.layout = layout;
        this.rows = rows;
    }

    /** Decodes a column, numbered as in {@link TableColumns}, for the selected rows. */
    ColumnVector decode(int column, Batch selected) {
        if (column == TableColumns.KEY) {
            return RowDecoder.decodePseudocolumn(column, selected, layout, rows::key);
        } else if (column < 0) {
            byte[][] whole = new byte[selected.positions()][];
            rows.rows(selected.selection(), selected.size(), whole);
            return RowDecoder.decodePseudocolumn(column, selected, layout, position -> whole[position]);
        }
        SqlType type = layout.type(column);
        ColumnVector vector = isUnscaled(type)
                ? new DecimalVector(selected.positions(), type.scale())
                : ColumnVector.of(type.representation(), selected.positions());
        fill(vector, column, selected);
        if (vector instanceof DecimalVector decimals && hasNaN(decimals.values(), selected)) {
            vector = new ObjectVector(selected.positions());
            fill(vector, column, selected);
        }
        return vector;
    }

    static boolean isUnscaled(SqlType type) {
        return type.kind() == TypeKind.DECIMAL && type.width() == Long.BYTES;
    }

    private static boolean hasNaN(long[] unscaled, Batch selected) {
        boolean found = false;
        for (int n = 0; n < selected.size(); n++) {
            found |= unscaled[selected.position(n)] == Numbers.UNSCALED_NAN;
        }
        return found;
    }

    private void fill(ColumnVector target, int column, Batch selected) {
        objects = target instanceof ObjectVector vector ? new DictionaryDecoder(vector, selected.size()) : null;
        StretchReader reader = objects != null ? objects : StretchReader.ofPrimitives(target);
        split(selected);
        readStretches(target, reader, column);
        if (singles.size() > 0) {
            readSingles(target, reader, column);
        }
        if (objects != null) {
            objects.finish();
        }
    }

    private void readStretches(ColumnVector target, StretchReader reader, int column) {
        for (int i = 0, from = 0; i < rows.stretchCount() && from < inStretches.size(); i++) {
            RowBatch.Stretch stretch = rows.stretch(i);
            int to = inStretches.countBefore(stretch.end(), from);
            if (from < to && !readStretch(target, reader, column, stretch, inStretches, from, to)) {
                readRows(target, column, inStretches, from, to);
            }
            from = to;
        }
    }

    private void readSingles(ColumnVector target, StretchReader reader, int column) {
        for (int n = 0; n < singles.size(); n++) {
            RowBatch.Stretch single = rows.single(singles.position(n));
            if (single == null || !readStretch(target, reader, column, single, singles, n, n + 1)) {
                readRows(target, column, singles, n, n + 1);
            }
        }
    }

    private void split(Batch selected) {
        if (!rows.hasSingles()) {
            inStretches = selected;
        } else if (split != selected) {
            int[] adjacent = new int[selected.size()];
            int[] single = new int[selected.size()];
            int singleCount = 0;
            for (int n = 0; n < selected.size(); n++) {
                int position = selected.position(n);
                if (rows.isSingle(position)) {
                    single[singleCount++] = position;
                } else {
                    adjacent[n - singleCount] = position;
                }
            }
            split = selected;
            inStretches = selected.select(adjacent, selected.size() - singleCount);
            singles = selected.select(single, singleCount);
        }
    }

    private @Nullable StoredSchema schemaOf(ColumnGroup next) {
        if (next != group) {
            StoredSchema schema = layout.storedSchema(next.schemaId());
            group = next;
            groupSchema = schema != null && schema.describes(next) ? schema : null;
        }
        return groupSchema;
    }

    private void readRows(ColumnVector target, int column, Batch selected, int from, int to) {
        for (int n = from; n < to; n++) {
            int position = selected.position(n);
            byte[] row = rows.row(position);
            long[] longs = RowLayout.schemaId(row) == layout.schemaId() ? target.longs() : null;
            if (longs != null && !layout.isNull(row, column)) {
                longs[position] = layout.getLong(row, column);
            } else {
                set(target, position, layout.get(row, column));
            }
        }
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
            StretchReader reader,
            int column,
            RowBatch.Stretch stretch,
            Batch selected,
            int from,
            int to) {
        StoredSchema schema = schemaOf(stretch.group);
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
        return (states == null || readNulls(target, states, stretch.shift, selected, from, to))
                && reader.read(stretch, stored, schema.type(stored), selected, from, to);
    }

    /** Returns false if a value is stored outside its row. */
    private static boolean readNulls(
            ColumnVector target, PackedInts states, int shift, Batch selected, int from, int to) {
        for (int n = from; n < to; n++) {
            long state = states.get(selected.position(n) + shift);
            if (state == ColumnGroup.NULL) {
                target.setNull(selected.position(n));
            } else if (state == ColumnGroup.REFERENCE) {
                return false;
            }
        }
        return true;
    }
}
