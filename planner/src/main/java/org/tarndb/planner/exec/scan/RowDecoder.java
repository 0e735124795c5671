package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.version.LargeValues;

/** A decoder for table rows. Not thread-safe. */
final class RowDecoder implements ScanDecoder {
    private final RowLayout layout;
    private final LargeValues largeValues;
    private boolean readsLargeValues;
    /** The reader for the current block. */
    private RowReader reader;

    private final List<Integer> columns;

    /** Creates a decoder for table columns, numbered as in {@link TableColumns}. */
    RowDecoder(TableDef table, LargeValues largeValues, List<Integer> columns) {
        this(table.layout(), largeValues, columns);
        this.readsLargeValues = largeValues != LargeValues.NONE && largeValues.existIn(table, columns::contains);
    }

    /** Creates a decoder for columns of an arbitrary row layout. */
    RowDecoder(RowLayout layout, List<Integer> columns) {
        this(layout, LargeValues.NONE, columns);
    }

    private RowDecoder(RowLayout layout, LargeValues largeValues, List<Integer> columns) {
        this.largeValues = largeValues;
        this.layout = layout;
        this.reader = layout;
        this.columns = columns;
    }

    /** Chooses a reader. If all rows use the current schema version, the reader skips the per-row version check. */
    @Override
    public void begin(byte[][] keys, byte[][] rows, int count) {
        reader = layout.reader(rows, count);
    }

    @Override
    public Columns begin(RowBatch rows) {
        if (rows.hasOnlyArrays()) {
            return ScanDecoder.super.begin(rows);
        }
        ColumnDecoder decoder = new ColumnDecoder(layout, rows);
        return (output, selected) -> decoder.decode(columns.get(output), selected);
    }

    /** Returns a test for the blocks with rows whose output columns lie in ranges, or null if it would pass all. */
    @Nullable
    ColumnRanges toColumnRanges(List<ColumnRanges.Range> outputRanges) {
        List<ColumnRanges.Range> ranges = new ArrayList<>();
        for (ColumnRanges.Range range : outputRanges) {
            if (columns.get(range.column()) >= 0) {
                ranges.add(new ColumnRanges.Range(columns.get(range.column()), range.min(), range.max()));
            }
        }
        return ranges.isEmpty() ? null : new ColumnRanges(layout, ranges);
    }

    @Override
    public boolean needsKeys() {
        return columns.contains(TableColumns.KEY);
    }

    @Override
    public boolean readsLargeValues() {
        return readsLargeValues;
    }

    @Override
    public long largeValueBytes(byte[] row) {
        long bytes = 0;
        for (int column : columns) {
            LargeValue value = column < 0 ? null : layout.largeValue(row, column);
            bytes += value == null ? 0 : value.sizeBytes();
        }
        return bytes;
    }

    @Override
    public int columnCount() {
        return columns.size();
    }

    @Override
    public ColumnVector decode(int output, Batch selected, byte[][] keys, byte[][] rows) {
        int column = columns.get(output);
        if (column < 0) {
            byte[][] encoded = column == TableColumns.KEY ? keys : rows;
            return decodePseudocolumn(column, selected, reader, position -> encoded[position]);
        }
        SqlType type = layout.type(column);
        // Rows of older schemas may store the column differently.
        if (type.kind() == TypeKind.DECIMAL && type.width() == Long.BYTES && reader != layout) {
            return decodeUnscaled(column, selected, rows, type.scale());
        }
        return switch (type.representation()) {
            case LONG -> decodeLongs(column, selected, rows);
            case DOUBLE -> decodeDoubles(column, selected, rows);
            case BOOLEAN -> decodeBooleans(column, selected, rows);
            case OBJECT -> decodeObjects(column, selected, rows);
        };
    }

    /** Returns the encoded keys or rows. A presence column is NULL where the column that it tests is. */
    static ColumnVector decodePseudocolumn(int column, Batch selected, RowReader reader, IntFunction<byte[]> source) {
        ObjectVector destination = new ObjectVector(selected.positions());
        int tested = TableColumns.ordinalOfPresence(column);
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            byte[] encoded = source.apply(i);
            if (tested >= 0 && reader.isNull(encoded, tested)) {
                destination.setNull(i);
            } else {
                destination.values()[i] = encoded;
            }
        }
        return destination;
    }

    private ColumnVector decodeUnscaled(int column, Batch selected, byte[][] rows, int scale) {
        DecimalVector destination = new DecimalVector(selected.positions(), scale);
        long[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getLong(rows[i], column);
                if (values[i] == Numbers.UNSCALED_NAN) { // The vector cannot hold NaN.
                    return decodeObjects(column, selected, rows);
                }
            }
        }
        return destination;
    }

    private ColumnVector decodeLongs(int column, Batch selected, byte[][] rows) {
        LongVector destination = new LongVector(selected.positions());
        long[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getLong(rows[i], column);
            }
        }
        return destination;
    }

    private ColumnVector decodeDoubles(int column, Batch selected, byte[][] rows) {
        DoubleVector destination = new DoubleVector(selected.positions());
        double[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getDouble(rows[i], column);
            }
        }
        return destination;
    }

    private ColumnVector decodeBooleans(int column, Batch selected, byte[][] rows) {
        BooleanVector destination = new BooleanVector(selected.positions());
        boolean[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getBoolean(rows[i], column);
            }
        }
        return destination;
    }

    private ColumnVector decodeObjects(int column, Batch selected, byte[][] rows) {
        ObjectVector destination = new ObjectVector(selected.positions());
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            Speculation.checkValueSize(rows[i].length);
            if (readsLargeValues) {
                destination.set(i, largeValues.get(layout, rows[i], column));
                continue;
            }
            destination.set(i, reader.isNull(rows[i], column) ? null : reader.getObject(rows[i], column));
        }
        return destination;
    }
}
