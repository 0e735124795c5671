package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.quorum.Quorum;

/**
 * The configuration of synchronous commits.
 *
 * @param quorum the quorum, or null to treat synchronous commits as asynchronous
 * @param timeoutNanos the time after which an undecided synchronous commit is rolled back
 */
public record QuorumOptions(@Nullable Quorum quorum, long timeoutNanos, Clock clock) {}
