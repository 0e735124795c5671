package org.tarndb.storage.journal;

/**
 * Journal counters since startup. The ratio of records to forces shows the effect of group commit.
 *
 * @param records the number of records written
 * @param bytes the payload size of those records, excluding framing
 * @param batches the number of write batches
 * @param forces the number of fsync calls for records, excluding those for segment creation
 */
public record JournalStatistics(long records, long bytes, long batches, long forces) {
    public static final JournalStatistics NONE = new JournalStatistics(0, 0, 0, 0);

    JournalStatistics withBatch(long moreRecords, long moreBytes) {
        return new JournalStatistics(records + moreRecords, bytes + moreBytes, batches + 1, forces);
    }

    JournalStatistics withForce() {
        return new JournalStatistics(records, bytes, batches, forces + 1);
    }
}
