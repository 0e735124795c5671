package org.tarndb.storage.journal;

/**
 * The settings of a {@link FileJournal}.
 *
 * @param segmentBytes the size at which a new segment starts; the last record of a segment may extend beyond it
 */
public record JournalOptions(SyncPolicy policy, long segmentBytes) {
    public static final long DEFAULT_SEGMENT_BYTES = 16L << 20;

    private static final long MIN_SEGMENT_BYTES = 64 << 10;

    /** Returns options for a journal that is checkpointed whenever it reaches {@code checkpointBytes}. */
    public static JournalOptions of(SyncPolicy policy, long checkpointBytes) {
        return new JournalOptions(policy, segmentBytes(checkpointBytes));
    }

    /**
     * Chooses a segment size well below the checkpoint threshold. Only whole segments can be deleted, so a large
     * leftover segment would trigger the next checkpoint immediately.
     */
    static long segmentBytes(long checkpointBytes) {
        return Math.max(MIN_SEGMENT_BYTES, Math.min(DEFAULT_SEGMENT_BYTES, checkpointBytes / 4));
    }

    public JournalOptions {
        if (segmentBytes <= 0) {
            throw new IllegalArgumentException("segmentBytes must be positive: " + segmentBytes);
        }
    }
}
