package org.tarndb.storage.type;

import java.util.Collections;
import java.util.List;

/**
 * A value of {@code pg_snapshot}: the transactions that had ended in a database version. The IDs are unsigned.
 *
 * @param xmin the ID below which all transactions had ended
 * @param xmax the ID from which on no transaction had ended
 * @param running the IDs in between that had not ended, in ascending order
 */
public record TransactionSnapshot(long xmin, long xmax, List<Long> running) {
    /** Returns whether a transaction had committed or rolled back. The ID is unsigned. */
    public boolean hasEnded(long id) {
        return Long.compareUnsigned(id, xmax) < 0 && Collections.binarySearch(running, id, Long::compareUnsigned) < 0;
    }
}
