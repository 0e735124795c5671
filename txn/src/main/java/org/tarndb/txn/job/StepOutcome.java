package org.tarndb.txn.job;

import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.PendingCommit;

/** The result of one attempt to advance, activate or remove a job. */
sealed interface StepOutcome {
    /** The commit is prepared but may not be confirmed yet. */
    record Prepared(PendingCommit commit) implements StepOutcome {}

    /** All rows are indexed or validated, so the object can be activated. */
    record Complete() implements StepOutcome {}

    /** The attempt was interrupted by a pause or a concurrent change and should be repeated. */
    record Retry() implements StepOutcome {}

    /** A violation depends on prepared commits. Retry when those up to {@code csn} are confirmed or rolled back. */
    record WaitFor(long csn) implements StepOutcome {}

    /** Confirmed rows have a duplicate key, cause an error in an index expression, or violate the foreign key. */
    record Failed(TarnException error) implements StepOutcome {}

    /** The object being built is no longer in the tip. */
    record Dropped() implements StepOutcome {}
}
