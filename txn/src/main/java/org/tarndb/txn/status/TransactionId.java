package org.tarndb.txn.status;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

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

    @Override
    public String toString() {
        return epoch + "-" + number;
    }
}
