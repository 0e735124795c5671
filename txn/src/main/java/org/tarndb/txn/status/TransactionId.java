package org.tarndb.txn.status;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TransactionSnapshot;

/**
 * A transaction ID such as {@code 3-1042}. A database never reuses the ID of a transaction that may write, even after a
 * crash.
 *
 * @param epoch the epoch, which starts at 1 and increases each time the database is opened or a leader is elected
 * @param number the sequence number within the epoch, starting at 1
 */
public record TransactionId(long epoch, long number) {
    /** The epoch of transactions that began on a follower. They cannot write, and their outcomes are not tracked. */
    public static final long FOLLOWER_EPOCH = 0;

    /** The bits of an {@link #xid} that hold the number. */
    private static final int NUMBER_BITS = 40;

    public TransactionId {
        if (epoch < 0 || number <= 0) {
            throw new IllegalArgumentException("invalid transaction ID " + epoch + "-" + number);
        }
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE
     */
    public static TransactionId parse(String text) {
        int dash = text.indexOf('-');
        try {
            return new TransactionId(
                    Long.parseLong(text.substring(0, Math.max(dash, 0))), Long.parseLong(text.substring(dash + 1)));
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid transaction ID \"" + text + "\"", e)
                    .withHint("Transaction IDs have the form '3-1042'.");
        }
    }

    /** Returns the ID that has a numeric form, or null if there is none. */
    public static @Nullable TransactionId ofXid(long xid) {
        long number = xid % (1L << NUMBER_BITS);
        return number <= 0 ? null : new TransactionId(xid >> NUMBER_BITS, number);
    }

    /** Returns the numeric form, which sorts by epoch and then by number. Throws LIMIT_EXCEEDED if it would overflow. */
    public long xid() {
        if (number >> NUMBER_BITS != 0 || epoch >> (Long.SIZE - 1 - NUMBER_BITS) != 0) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED, "transaction ID " + this + " is out of range for type xid8");
        }
        return epoch << NUMBER_BITS | number;
    }

    /** Returns the snapshot at the start of an epoch, or null for a follower or an epoch without numeric IDs. */
    public static @Nullable TransactionSnapshot snapshotAtStart(long epoch) {
        long first = epoch << NUMBER_BITS | 1;
        return epoch == FOLLOWER_EPOCH || first >> NUMBER_BITS != epoch
                ? null
                : new TransactionSnapshot(first, first, List.of());
    }

    @Override
    public String toString() {
        return epoch + "-" + number;
    }
}
