package org.tarndb.planner.exec;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A limit on the estimated memory held by the operators of one execution. Not thread-safe. */
public final class MemoryBudget {
    public static final long DEFAULT_BYTES = 256L << 20;

    private final long limitBytes;
    private long usedBytes;

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public static MemoryBudget ofDefault() {
        return new MemoryBudget(DEFAULT_BYTES);
    }

    public long usedBytes() {
        return usedBytes;
    }

    /**
     * Reserves memory.
     *
     * @param operatorName the operator name to report in the error
     * @throws TarnException OUT_OF_MEMORY if the limit would be exceeded
     */
    public void reserve(long bytes, String operatorName) {
        if (usedBytes + bytes > limitBytes) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "query memory limit exceeded")
                    .withDetail(operatorName + " needs more than the limit of " + (limitBytes >> 20) + " MiB.")
                    .withHint("Select fewer rows or columns, or add an index that supports the sort or join.");
        }
        usedBytes += bytes;
    }

    public void release(long bytes) {
        usedBytes -= bytes;
    }
}
