package org.tarndb.txn.recovery;

/**
 * The policy for starting checkpoints. A checkpoint is due when the journal reaches half the estimated cost of a
 * checkpoint, which keeps disk use below three times the live data for memory tables and twice for LSM tables.
 * The threshold is at least
 * {@link #FLOOR_BYTES} and at most the configured limit. Updated by one thread and readable by any.
 */
final class CheckpointTrigger {
    /** The minimum threshold, unless the configured limit is lower. */
    static final long FLOOR_BYTES = 1 << 20;

    /** The minimum threshold while commits keep arriving. Each checkpoint costs several syncs, and moves hot rows to runs. */
    static final long BUSY_FLOOR_BYTES = 16 << 20;

    private final long limitBytes;
    private final long busyFloorBytes;
    private volatile long quietBytes;
    private volatile long intervalBytes;
    private volatile long dueAtBytes;

    /**
     * @param limitBytes the journal size at which a checkpoint is always due
     * @param checkpointBytes the estimated cost of the next checkpoint
     * @param postpones whether {@link #BUSY_FLOOR_BYTES} applies
     */
    CheckpointTrigger(long limitBytes, long checkpointBytes, boolean postpones) {
        this.busyFloorBytes = postpones ? Math.min(limitBytes, BUSY_FLOOR_BYTES) : 0;
        this.limitBytes = limitBytes;
        onSuccess(checkpointBytes);
    }

    boolean isDue(long journalBytes) {
        return journalBytes > dueAtBytes;
    }

    /** Returns whether a checkpoint is due once commits pause, or have postponed it for some seconds. */
    boolean isDueWhenQuiet(long journalBytes) {
        return journalBytes > quietBytes;
    }

    /** Returns the journal size at which the next checkpoint is due. */
    long dueAtBytes() {
        return dueAtBytes;
    }

    void onSuccess(long checkpointBytes) {
        quietBytes = Math.min(limitBytes, Math.max(FLOOR_BYTES, checkpointBytes / 2));
        intervalBytes = Math.max(busyFloorBytes, quietBytes);
        dueAtBytes = intervalBytes;
    }

    /** Postpones the next attempt until the journal has grown by another interval. */
    void onFailure(long journalBytes) {
        dueAtBytes = journalBytes + intervalBytes;
        quietBytes = dueAtBytes;
    }
}
