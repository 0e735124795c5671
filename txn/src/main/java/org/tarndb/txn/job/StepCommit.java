package org.tarndb.txn.job;

import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Preparation;

/**
 * The commit that completes a step. Under the commit latch, it applies the last few row changes and then stores the
 * index tree and the new build cursor in the next version. It has no journal record.
 */
final class StepCommit implements Preparation {
    /** A signal that abandons a prepare and leaves the tip unchanged. */
    static final class AbandonedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Cause reason;

        AbandonedException(Cause reason) {
            super(null, null, false, false);
            this.reason = reason;
        }

        Cause reason() {
            return reason;
        }
    }

    /** The reason why a commit cannot be applied to the current tip. */
    sealed interface Cause {
        /** Too many rows have changed; another catch-up round is needed. */
        record TooFarBehind() implements Cause {}

        /** The build cursor was rolled back, or the index was dropped or rebuilt. */
        record Stale() implements Cause {}

        record Conflicting(BuildState state, StepTree.Conflict conflict) implements Cause {}
    }

    /** The number of changes that may take more than one slice, since a retry would face about as many. */
    static final int MIN_LATCHED_CHANGES = 64;

    /** The slices that those changes may take at first. Wide rows and slow expressions can need more. */
    private static final int FIRST_MAX_SLICES = 10;

    /** The number of rows between clock reads, which amounts to a few microseconds of work. */
    private static final int CLOCK_INTERVAL = 4;

    private final BuildState from;
    private final StepTree tree;
    private final BuildCursor end;
    private final JobOptions options;
    private final Clock clock;
    private final JobProgress progress;
    /** Doubles whenever it is exceeded, so that the step is installed in the end. */
    private long maxSlices = FIRST_MAX_SLICES;

    StepCommit(BuildState from, StepTree tree, BuildCursor end, JobOptions options, Clock clock, JobProgress progress) {
        this.from = from;
        this.tree = tree;
        this.end = end;
        this.options = options;
        this.clock = clock;
        this.progress = progress;
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public DatabaseVersion applyTo(DatabaseVersion tip) {
        long start = clock.nanoTime();
        try {
            return install(tip, start);
        } finally {
            progress.recordLatchHold(clock.nanoTime() - start);
        }
    }

    private DatabaseVersion install(DatabaseVersion tip, long startNanos) {
        IndexDef index = from.definition();
        BuildState state = BuildState.find(tip, index);
        if (state == null || !state.continues(from)) {
            throw new AbandonedException(new Cause.Stale());
        }
        if (!tree.isNear(state.rows())) {
            throw new AbandonedException(new Cause.TooFarBehind());
        }
        if (!tree.isAt(state.rows())) {
            StepTree.Conflict conflict = tree.catchUp(state.entries(), state.rows(), new Budget(startNanos));
            if (conflict != null) {
                throw new AbandonedException(new Cause.Conflicting(state, conflict));
            }
        }
        return tip.withTable(
                index.tableId(), state.tableVersion().withIndex(state.index().advance(tree.entries(), end)));
    }

    /** A listener that abandons the installation when it exceeds its row or time budget. */
    private final class Budget implements StepTree.Listener {
        private final long startNanos;
        private int changes;
        private int ticks;

        Budget(long startNanos) {
            this.startNanos = startNanos;
        }

        @Override
        public void onChangeApplied() {
            if (++changes >= options.maxLatchedChanges()) {
                throw new AbandonedException(new Cause.TooFarBehind());
            }
            onRowProcessed();
        }

        @Override
        public void onRowProcessed() {
            if (++ticks % CLOCK_INTERVAL != 0) {
                return;
            }
            long nanos = clock.nanoTime() - startNanos;
            if (changes > MIN_LATCHED_CHANGES && nanos > options.sliceNanos()) {
                throw new AbandonedException(new Cause.TooFarBehind());
            }
            if (nanos / maxSlices > options.sliceNanos()) {
                maxSlices *= 2;
                throw new AbandonedException(new Cause.TooFarBehind());
            }
        }
    }
}
