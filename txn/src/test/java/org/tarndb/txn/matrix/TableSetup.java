package org.tarndb.txn.matrix;

import java.util.List;

/**
 * The initial table contents and the index definition for a schedule.
 *
 * @param rows alternating values of columns A and B; a negative B means null
 * @param stepRows the number of rows per build step
 */
record TableSetup(List<Long> rows, KeyKind kind, boolean unique, long stepRows) {
    static final long WHOLE_TABLE = Long.MAX_VALUE;

    TableSetup {
        unique &= kind != KeyKind.INVERTED;
    }

    @Override
    public String toString() {
        return rows + ", " + kind + (unique ? " unique" : "") + ", steps of "
                + (stepRows == WHOLE_TABLE ? "the table" : stepRows + " rows");
    }
}
