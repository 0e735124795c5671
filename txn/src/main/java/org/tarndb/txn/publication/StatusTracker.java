package org.tarndb.txn.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.publication.PublicationStatus.LastRun;
import org.tarndb.txn.publication.PublicationStatus.State;

/** The mutable monitoring state of a worker. Thread-safe. */
final class StatusTracker {
    private final Clock clock;

    @GuardedBy("this")
    private PublicationDef definition;

    @GuardedBy("this")
    private State state = State.WAITING;

    @GuardedBy("this")
    private @Nullable Instant due;

    @GuardedBy("this")
    private @Nullable LastRun last;

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private @Nullable TarnException error;

    @GuardedBy("this")
    private long warnings;

    @GuardedBy("this")
    private @Nullable String lastWarning;

    StatusTracker(Clock clock, PublicationDef definition) {
        this.clock = clock;
        this.definition = definition;
        this.due = clock.now();
    }

    synchronized PublicationStatus status() {
        return new PublicationStatus(definition, state, last, failures, error, warnings, lastWarning, due);
    }

    synchronized int failures() {
        return failures;
    }

    /** Sets the state and the time of the next run, which is {@link Waits#NO_DEADLINE} if none is scheduled. */
    synchronized void update(PublicationDef publication, State newState, long dueNanos) {
        if (state == State.DROPPING && newState != State.DROPPING) {
            return; // the worker thread has not noticed the drop yet
        }
        definition = publication;
        state = newState;
        due = dueNanos == Waits.NO_DEADLINE ? null : clock.now().plusNanos(Math.max(0, dueNanos - clock.nanoTime()));
    }

    /** Enters the terminal state. */
    synchronized void markDropped() {
        state = State.DROPPING;
        due = null;
    }

    synchronized void recordSuccess(LastRun published) {
        last = published;
        failures = 0;
        error = null;
    }

    synchronized void recordFailure(TarnException reason) {
        failures++;
        error = reason;
    }

    /** Clears the failures so that the next run starts without backoff. */
    synchronized void resetFailures() {
        failures = 0;
        error = null;
    }

    synchronized void recordWarning(String message) {
        warnings++;
        lastWarning = message;
    }
}
