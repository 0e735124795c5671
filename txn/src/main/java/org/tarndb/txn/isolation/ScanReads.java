package org.tarndb.txn.isolation;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.KeyRange;

/**
 * The part of a range that a scan has consumed. A query that stops early conflicts only with changes up to its last
 * key. Not thread-safe.
 */
public final class ScanReads {
    private final ReadSet reads;
    private final RangeSet ranges;
    private final KeyRange range;
    private final boolean descending;
    private byte @Nullable [] lastKey;
    private boolean markExhausted;
    /** Whether this scan is registered with the read set as having unrecorded progress. */
    private boolean registered;

    ScanReads(ReadSet reads, RangeSet ranges, KeyRange range, boolean descending) {
        this.reads = reads;
        this.ranges = ranges;
        this.range = range;
        this.descending = descending;
    }

    /** Records that the scan has consumed the range up to and including the key. */
    public void advanceTo(byte[] key) {
        lastKey = key;
        if (!registered) {
            registered = reads.registerScan(this);
        }
    }

    /** Records that the scan has consumed the whole range. */
    public void markExhausted() {
        markExhausted = true;
        if (!registered) {
            registered = reads.registerScan(this);
        }
    }

    /** Adds the consumed range to the read set. The scan may continue afterward. */
    void flush() {
        byte[] key = lastKey;
        if (markExhausted) {
            ranges.add(range);
        } else if (key != null) {
            ranges.add(
                    descending
                            ? new KeyRange(key, true, range.to(), range.toInclusive())
                            : new KeyRange(range.from(), range.fromInclusive(), key, true));
        }
        registered = false;
    }
}
