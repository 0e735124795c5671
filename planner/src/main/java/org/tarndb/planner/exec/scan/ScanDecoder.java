package org.tarndb.planner.exec.scan;

import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.run.RowBatch;

/** A decoder that converts blocks of encoded rows or index entries to column vectors. Not thread-safe. */
interface ScanDecoder {
    /** The columns of one block. */
    interface Columns {
        /** Decodes an output column for the selected rows only. */
        ColumnVector decode(int output, Batch selected);
    }

    /** Returns whether the decoder reads keys. If not, the caller may pass an empty key array. */
    boolean needsKeys();

    /** Returns whether decoding may fetch values that are stored outside their rows. */
    default boolean readsLargeValues() {
        return false;
    }

    /** Returns the size of the values that decoding a row fetches. */
    default long largeValueBytes(byte[] row) {
        return 0;
    }

    /** Prepares to decode a new block. */
    void begin(byte[][] keys, byte[][] rows, int count);

    /** Prepares to decode a new block. Only a {@link RowDecoder} accepts one with stretches. */
    default Columns begin(RowBatch rows) {
        begin(rows.keys(), rows.rows(), rows.size());
        return (output, selected) -> decode(output, selected, rows.keys(), rows.rows());
    }

    int columnCount();

    /** Decodes an output column for the selected rows only. */
    ColumnVector decode(int output, Batch selected, byte[][] keys, byte[][] rows);
}
