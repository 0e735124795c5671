package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.Representation;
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

    private final int[] columns;
    private final Representation[] representations;

    /** Creates a decoder for table columns, numbered as in {@link TableColumns}. */
    RowDecoder(TableDef table, LargeValues largeValues, List<Integer> columns) {
        this(table.layout(), largeValues, new int[columns.size()], new Representation[columns.size()]);
        this.readsLargeValues = largeValues != LargeValues.NONE && largeValues.existIn(table, columns::contains);
        for (int i = 0; i < columns.size(); i++) {
            this.columns[i] = columns.get(i);
            representations[i] = TableColumns.type(table, columns.get(i)).representation();
        }
    }

    /** Creates a decoder for columns of an arbitrary row layout. The two arrays are parallel. */
    RowDecoder(RowLayout layout, int[] columns, Representation[] representations) {
        this(layout, LargeValues.NONE, columns, representations);
    }

    private RowDecoder(RowLayout layout, LargeValues largeValues, int[] columns, Representation[] representations) {
        this.largeValues = largeValues;
        this.layout = layout;
        this.reader = layout;
        this.columns = columns;
        this.representations = representations;
    }

    /** Chooses a reader. If all rows use the current schema version, the reader skips the per-row version check. */
    @Override
    public void begin(byte[][] keys, byte[][] rows, int count) {
        reader = layout.reader(rows, count);
    }

    @Override
    public boolean needsKeys() {
        for (int column : columns) {
            if (column == TableColumns.KEY) {
                return true;
            }
        }
        return false;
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
        return columns.length;
    }

    @Override
    public ColumnVector decode(int output, Batch selected, byte[][] keys, byte[][] rows) {
        SqlType type = columns[output] < 0 ? SqlType.BYTEA : layout.type(columns[output]);
        // Rows of older schemas may store the column differently.
        if (type.kind() == TypeKind.DECIMAL && type.width() == Long.BYTES && reader != layout) {
            DecimalVector decimals = new DecimalVector(selected.positions(), type.scale());
            if (decodeUnscaled(columns[output], selected, rows, decimals)) {
                return decimals;
            }
        }
        ColumnVector destination = ColumnVector.of(representations[output], selected.positions());
        decode(output, selected, keys, rows, destination);
        return destination;
    }

    /** Returns false if a value is NaN, which the vector cannot hold. */
    private boolean decodeUnscaled(int column, Batch selected, byte[][] rows, DecimalVector destination) {
        long[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getLong(rows[i], column);
                if (values[i] == Numbers.UNSCALED_NAN) {
                    return false;
                }
            }
        }
        return true;
    }

    private void decode(int output, Batch selected, byte[][] keys, byte[][] rows, ColumnVector destination) {
        int column = columns[output];
        int tested = TableColumns.ordinalOfPresence(column);
        if (tested >= 0) {
            for (int n = 0; n < selected.size(); n++) {
                int i = selected.position(n);
                destination.set(i, reader.isNull(rows[i], tested) ? null : rows[i]);
            }
            return;
        }
        if (column < 0) {
            copyReferences(selected, column == TableColumns.KEY ? keys : rows, (ObjectVector) destination);
            return;
        }
        switch (representations[output]) {
            case LONG -> decodeLongs(column, selected, rows, (LongVector) destination);
            case DOUBLE -> decodeDoubles(column, selected, rows, (DoubleVector) destination);
            case BOOLEAN -> decodeBooleans(column, selected, rows, (BooleanVector) destination);
            case OBJECT -> decodeObjects(column, selected, rows, (ObjectVector) destination);
        }
    }

    private static void copyReferences(Batch selected, byte[][] from, ObjectVector destination) {
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            destination.values()[i] = from[i];
        }
    }

    private void decodeLongs(int column, Batch selected, byte[][] rows, LongVector destination) {
        long[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getLong(rows[i], column);
            }
        }
    }

    private void decodeDoubles(int column, Batch selected, byte[][] rows, DoubleVector destination) {
        double[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getDouble(rows[i], column);
            }
        }
    }

    private void decodeBooleans(int column, Batch selected, byte[][] rows, BooleanVector destination) {
        boolean[] values = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (reader.isNull(rows[i], column)) {
                destination.setNull(i);
            } else {
                values[i] = reader.getBoolean(rows[i], column);
            }
        }
    }

    private void decodeObjects(int column, Batch selected, byte[][] rows, ObjectVector destination) {
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            if (readsLargeValues) {
                destination.set(i, largeValues.get(layout, rows[i], column));
                continue;
            }
            destination.set(i, reader.isNull(rows[i], column) ? null : reader.getObject(rows[i], column));
        }
    }
}
