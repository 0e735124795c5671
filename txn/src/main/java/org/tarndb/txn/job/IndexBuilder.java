package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.KeyHints;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.index.UncomputableKeyException;
import org.tarndb.txn.job.StepTree.Conflict;

/**
 * The operations that build a group of indexes of one table: step and activate. The indexes share each step's scan, but
 * each has its own build cursor and is installed and activated separately.
 *
 * <p>Each operation is a single attempt that blocks only for pacing; {@link JobWorker} waits for commits and retries.
 * Every attempt reads the build cursor from the tip (the newest prepared version), so a rolled-back step needs no
 * cleanup. Not thread-safe.
 */
final class IndexBuilder {
    /** A table with runs is indexed in about this many steps, each of which survives a crash. */
    private static final int DURABLE_STEPS = 8;

    /** A few seconds of work. Each step costs a checkpoint and, if unique, a pass over the earlier entries. */
    private static final long MIN_DURABLE_STEP_ROWS = 2_000_000;

    /** Sorts with less memory would spend more time on merging than a shared scan saves. */
    private static final long MIN_SORT_BYTES = 1 << 20;

    private final CommitPipeline pipeline;
    private final List<IndexDef> indexes;
    private final JobProgress progress;
    private final JobOptions options;
    private final SortSpace sortSpace;
    private final CatchUpThrottle throttle;
    private final Clock clock;
    private final JobPacer pacer;

    private long stepRows;
    /** The cursor of each index after its latest step, by index ID. */
    private final Map<Long, BuildCursor> expectedCursors = new HashMap<>();

    /** The epoch in which each index was last built from its first row, by index ID. */
    private final Map<Long, Long> startEpochs = new HashMap<>();

    IndexBuilder(
            CommitPipeline pipeline,
            List<IndexDef> indexes,
            JobProgress progress,
            JobOptions options,
            SortSpace sortSpace,
            Clock clock,
            JobPacer pacer) {
        this.pipeline = pipeline;
        this.indexes = indexes;
        this.progress = progress;
        this.options = options;
        this.sortSpace = sortSpace;
        this.throttle = new CatchUpThrottle(
                pipeline, indexes.get(0).tableId(), clock, progress, options.sliceNanos(), pacer::check);
        this.clock = clock;
        this.pacer = pacer;

        this.stepRows = options.stepRows();
    }

    List<IndexDef> indexes() {
        return indexes;
    }

    /**
     * Indexes the next range of rows, and prepares the commits that advance the build cursors past them. Returns the
     * last of these commits, or {@link StepOutcome.Complete} if all indexes are complete.
     */
    StepOutcome step(long sortBytes) {
        Signal ended = new Signal();
        Runnable awaitEnd = pacer.waiterFor(ended);
        try (Pin pin = sortSpace.stores().pin()) {
            indexes.forEach(index -> pipeline.runningSteps().put(index.id(), awaitEnd));
            return pinnedStep(sortBytes);
        } finally {
            ended.set();
            indexes.forEach(index -> pipeline.runningSteps().remove(index.id(), awaitEnd));
        }
    }

    private StepOutcome pinnedStep(long sortBytes) {
        long epoch = pipeline.epoch(); // Read first, so that the tip cannot predate it.
        DatabaseVersion tip = pipeline.tip();
        List<BuildState> states = new ArrayList<>();
        BuildCursor start = BuildCursor.END;
        for (IndexDef index : indexes) {
            BuildState state = BuildState.find(tip, index);
            if (state == null) {
                return new StepOutcome.Dropped();
            }
            states.add(state);
            detectRestart(state);
            if (state.index().cursor() == BuildCursor.START) {
                startEpochs.put(index.id(), epoch);
            }
            start = state.index().cursor().precedes(start) ? state.index().cursor() : start;
        }
        if (start == BuildCursor.END) {
            return new StepOutcome.Complete();
        }
        // The indexes that lag behind are scanned only up to the next cursor, from where they share the scan again.
        BuildCursor limit = BuildCursor.END;
        List<BuildState> lagging = new ArrayList<>();
        long sorts = 0;
        for (BuildState state : states) {
            BuildCursor cursor = state.index().cursor();
            if (start.precedes(cursor)) {
                limit = cursor.precedes(limit) ? cursor : limit;
            } else if (state.entries().isSorted() || ++sorts <= Math.max(1, sortBytes / MIN_SORT_BYTES)) {
                lagging.add(state);
            }
        }
        try {
            return scan(lagging, limit, sortBytes);
        } catch (UncomputableKeyException e) {
            return resolveConflict(
                    Objects.requireNonNull(BuildState.find(tip, e.index())),
                    new Conflict.UncomputableKey(e.rowKey(), e.reason()));
        }
    }

    /** Advances indexes that have the same cursor, at most up to {@code limit}. */
    private StepOutcome scan(List<BuildState> states, BuildCursor limit, long sortBytes) {
        BuildState first = states.get(0);
        long scanStartNanos = clock.nanoTime();
        long total = first.rows().size();
        long maxRows = first.rows().hasRuns() && !pacer.isOverdue()
                ? Math.max(MIN_DURABLE_STEP_ROWS, total / DURABLE_STEPS + 1)
                : total;
        progress.setPhase(JobPhase.SCANNING);
        pacer.startScan(first.rowsCovered(), total);
        List<IndexEntries> indexes = states.stream().map(BuildState::entries).toList();
        Map<Long, KeyHints> hints = new HashMap<>();
        for (BuildState state : states) {
            KeyHints table = pipeline.keyHints().get(state.index().indexId());
            if (table != null && table.acceptsScan()) {
                hints.put(state.index().indexId(), table);
            }
        }
        try (IndexLoader.Scan scan = IndexLoader.read(
                indexes,
                hints,
                first.rowsFor(indexes),
                first.rangeUpTo(limit),
                Math.min(Math.min(stepRows, maxRows), total),
                sortSpace,
                sortBytes,
                pacer,
                pacer::check)) {
            BuildCursor end = scan.end();
            StepOutcome outcome = new StepOutcome.Retry();
            if (end == null) {
                return outcome;
            }
            pacer.endScan(scan.rowsRead());
            for (BuildState state : states) {
                KeyHints table = hints.get(state.index().indexId());
                if (table != null) {
                    JobHints.complete(table, state, pacer);
                }
            }
            for (int i = 0; i < states.size() && (i == 0 || outcome instanceof StepOutcome.Prepared); i++) {
                outcome = load(
                        states.get(i), scan.loaders().get(i), end == BuildCursor.END ? limit : end, scanStartNanos);
            }
            return outcome;
        }
    }

    /** Sorts the scanned entries of one index, and installs them. */
    private StepOutcome load(BuildState state, IndexLoader loader, BuildCursor end, long scanStartNanos) {
        IndexEntries entries = state.entries();
        // Only the leader decides uniqueness, and only until the activation.
        boolean unique = state.definition().unique() && pipeline.isLeader() && !state.isActive();
        progress.setPhase(JobPhase.SORTING);
        SortedStore tree = loader.mergeInto(state.index().entries(), unique);
        IndexLoader.Duplicate duplicate = loader.duplicate();
        loader.close();
        pacer.check(); // A very small step may not have reached a cancellation check.
        if (duplicate != null) {
            return resolveConflict(state, conflict(duplicate));
        }
        if (tree == null) {
            throw TarnException.internal("index load returned neither a tree nor a duplicate");
        }
        try {
            return install(
                    state,
                    new StepTree(sortSpace.stores().space(entries), unique, BuildState.upTo(end), state.rows(), tree),
                    end,
                    scanStartNanos);
        } finally {
            throttle.endStep();
        }
    }

    /** Counts a restart if a rollback has moved the cursor back. */
    private void detectRestart(BuildState state) {
        BuildCursor expected =
                expectedCursors.put(state.index().indexId(), state.index().cursor());
        if (expected != null && expected != state.index().cursor()) {
            progress.recordRestart();
        }
    }

    private static Conflict conflict(IndexLoader.Duplicate found) {
        return new Conflict.DuplicateKey(found.entry(), found.next());
    }

    /**
     * Catches the tree up with the tip and installs it, applying the last few changes under the commit latch. If
     * catching up does not converge, halves the step size for the next attempt.
     */
    private StepOutcome install(BuildState from, StepTree tree, BuildCursor end, long scanStartNanos) {
        IndexDef index = from.definition();
        StepCommit install = new StepCommit(from, tree, end, options, clock, progress);
        progress.setPhase(JobPhase.CATCHING_UP);
        throttle.startStep(scanStartNanos);
        boolean tooFarBehind = false;
        while (throttle.nextRound()) {
            pacer.check(1); // Sleeping here would only increase the backlog.
            BuildState state = BuildState.find(pipeline.tip(), index);
            if (state == null || !state.continues(from)) {
                return new StepOutcome.Retry();
            }
            long installThreshold = installThreshold();
            if (tooFarBehind
                    || !tree.isNear(state.rows())
                    || tree.countChanges(state.rows(), installThreshold) >= installThreshold) {
                tooFarBehind = false;
                Conflict conflict = catchUp(tree, state);
                if (conflict != null) {
                    return resolveConflict(state, conflict);
                }
                continue;
            }
            try {
                PendingCommit prepared = pipeline.prepare(install, null);
                expectedCursors.put(index.id(), end);
                return new StepOutcome.Prepared(prepared);
            } catch (StepCommit.AbandonedException e) {
                if (e.reason() instanceof StepCommit.Cause.Conflicting found) {
                    return resolveConflict(found.state(), found.conflict());
                }
                if (e.reason() instanceof StepCommit.Cause.Stale) {
                    return new StepOutcome.Retry();
                }
                throttle.recordFailedInstall();
                tooFarBehind = true;
            }
        }
        stepRows = Math.max(1, Math.min(stepRows, from.rows().size()) / 2);
        progress.recordRestart();
        return new StepOutcome.Retry();
    }

    /** Returns the number of pending changes below which the step is installed without another round. */
    private long installThreshold() {
        long budget = Math.max(
                StepCommit.MIN_LATCHED_CHANGES,
                throttle.changesPerSlice()
                        / 2); // Halved because more changes arrive while the latch is being acquired.
        return Math.min(budget, options.maxLatchedChanges());
    }

    /** Runs one catch-up round. Returns the first conflict found, or null. */
    private @Nullable Conflict catchUp(StepTree tree, BuildState state) {
        progress.recordRound(throttle.sharePercent());
        throttle.startRound();
        try {
            return tree.catchUp(state.entries(), state.rows(), throttle);
        } finally {
            throttle.endRound();
        }
    }

    /** Prepares the commit that activates an index, provided that it is complete in the tip. */
    StepOutcome activate(IndexDef index) {
        return activate(index, List.of());
    }

    /** Prepares that commit with further changes. */
    StepOutcome activate(IndexDef index, List<CatalogChange> outcomeChanges) {
        long epoch = pipeline.epoch();
        boolean ledThroughout = Objects.equals(startEpochs.get(index.id()), epoch);
        StepOutcome violation =
                pipeline.isReplicated() && index.unique() && !ledThroughout ? verifyUniqueness(index) : null;
        if (violation != null) {
            return violation;
        }
        StepOutcome outcome = CatalogCommit.prepareIf(pipeline, tip -> {
            BuildState state = BuildState.find(tip, index);
            return state != null && state.index().isComplete() && pipeline.epoch() == epoch
                    ? Stream.concat(Stream.of(new CatalogChange.ActivateIndex(index)), outcomeChanges.stream())
                            .toList()
                    : null;
        });
        return outcome instanceof StepOutcome.Dropped && BuildState.find(pipeline.tip(), index) != null
                ? new StepOutcome.Retry()
                : outcome;
    }

    /**
     * Searches the complete index for duplicates that this node accepted as a follower, and returns null if there are
     * none. While the node leads, writers cannot add any.
     */
    private @Nullable StepOutcome verifyUniqueness(IndexDef index) {
        try (Pin pin = sortSpace.stores().pin()) {
            BuildState state = BuildState.find(pipeline.confirmed(), index);
            if (state == null || !state.index().isComplete()) {
                return new StepOutcome.Retry();
            }
            IndexLoader.Duplicate found =
                    IndexLoader.findDuplicate(state.entries(), state.index().entries(), pacer::check);
            StepOutcome outcome = found == null ? null : resolveConflict(state, conflict(found));
            return outcome instanceof StepOutcome.Retry
                    ? new StepOutcome.WaitFor(pipeline.tip().csn())
                    : outcome;
        }
    }

    /**
     * Determines the outcome of a step that found conflicting rows in {@code state}. The job fails only if the rows
     * conflict in both the confirmed version and the tip. If they are merely prepared, the job waits for their outcome.
     */
    private StepOutcome resolveConflict(BuildState state, Conflict conflict) {
        BuildState tip = BuildState.find(pipeline.tip(), state.definition());
        if (tip == null) {
            return new StepOutcome.Dropped();
        }
        if (!containsConflict(tip.version(), state, conflict)) {
            progress.recordRestart();
            return new StepOutcome.Retry();
        }
        if (containsConflict(pipeline.confirmed(), state, conflict)) {
            return failure(state, conflict);
        }
        progress.recordRestart();
        return new StepOutcome.WaitFor(decidingCsn(state, conflict));
    }

    /** Returns the CSN of the first prepared version that contains the conflicting rows. */
    private long decidingCsn(BuildState state, Conflict conflict) {
        for (DatabaseVersion version : pipeline.openVersions()) {
            if (containsConflict(version, state, conflict)) {
                return version.csn();
            }
        }
        return pipeline.tip().csn();
    }

    private StepOutcome failure(BuildState state, Conflict conflict) {
        IndexEntries entries = state.entries();
        if (conflict instanceof Conflict.DuplicateKey duplicate) {

            return new StepOutcome.Failed(
                    state.definition().isReplacement()
                            ? IndexLoader.corruptionError(state.table(), entries, duplicate.entry(), duplicate.other())
                            : IndexLoader.duplicateError(state.table(), entries, duplicate.entry(), duplicate.other()));
        }
        Conflict.UncomputableKey uncomputable = (Conflict.UncomputableKey) conflict;
        return new StepOutcome.Failed(
                UncomputableKeyException.buildError(entries, uncomputable.rowKey(), uncomputable.reason()));
    }

    /** Returns whether the rows that conflict in {@code state} also do so in {@code version}. */
    private boolean containsConflict(DatabaseVersion version, BuildState state, Conflict conflict) {
        if (conflict instanceof Conflict.DuplicateKey duplicate) {
            byte[] first = entryIn(version, state, duplicate.entry());
            byte[] second = entryIn(version, state, duplicate.other());
            return first != null && second != null && state.entries().conflict(first, second);
        }
        // Writers cannot store an uncomputable key, so any new version of the row is a repair.
        return containsRow(version, state, ((Conflict.UncomputableKey) conflict).rowKey());
    }

    /** Returns the entry that the row of an entry in {@code state} has in {@code version}, or null. */
    private byte @Nullable [] entryIn(DatabaseVersion version, BuildState state, byte[] entry) {
        byte[] rowKey = state.entries().rowKey(entry);
        if (containsRow(version, state, rowKey)) {
            return entry; // The version may predate the index.
        }
        BuildState other = BuildState.find(version, state.definition());
        byte[] row = other == null ? null : other.rows().get(rowKey);
        byte[] key = other == null || row == null ? null : other.entries().keyIfComputable(row);
        return key == null ? null : state.entries().entryOf(key, rowKey);
    }

    private boolean containsRow(DatabaseVersion version, BuildState state, byte[] rowKey) {
        TableVersion table = version.table(state.table().id());
        byte[] row = state.rows().get(rowKey);
        TableDef definition = version.catalog().table(state.table().id());
        return table != null
                && definition != null
                && row != null
                && definition.layout().sameVersion(table.rows().get(rowKey), row);
    }
}
