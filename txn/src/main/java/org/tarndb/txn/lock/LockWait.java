package org.tarndb.txn.lock;

import org.tarndb.storage.env.Waits;

/**
 * The policy for a row that another transaction has locked.
 *
 * @param nanos the timeout; used only with {@link Rule#AT_MOST}
 */
public record LockWait(Rule rule, long nanos) {
    public static final LockWait DEFAULT = new LockWait(Rule.DEFAULT, 0);

    public static final LockWait NOWAIT = new LockWait(Rule.NOWAIT, 0);
    public static final LockWait SKIP_LOCKED = new LockWait(Rule.SKIP_LOCKED, 0);

    /** The kind of policy. */
    public enum Rule {
        /** Wait up to the transaction's lock timeout. */
        DEFAULT,
        /** Fail immediately. */
        NOWAIT,
        /** Skip the row. */
        SKIP_LOCKED,
        /** Wait up to an explicit timeout. */
        AT_MOST
    }

    /** Returns a policy with a timeout. Half of {@link Waits#NO_DEADLINE} or more means no limit. */
    public static LockWait atMost(long nanos) {
        return new LockWait(Rule.AT_MOST, nanos);
    }
}
