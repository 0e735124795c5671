package org.tarndb.txn.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.sequence.Sequences;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;

/**
 * The use of sequences by a migration's stages and jobs, which draw values without excluding anyone. Concurrent writes
 * leave gaps among these values. A counter of the migration's own must have none at the cut-over, and no other may be
 * moved into its gaps, where it would issue a stored value again. Not thread-safe.
 */
final class OnlineDraws {
    /** The limit for the values that a counter or a stage keeps on the heap for reuse. */
    static final int MAX_REUSABLE = 100_000;

    /** The values that stages and jobs have drawn from a counter. */
    final class Range {
        final SequenceDef sequence;
        /** Whether the values must be as dense as in a serial execution, because nobody else uses the counter. */
        final boolean isDense;

        private final SequencePosition start;
        private final long startCount;
        /** The {@linkplain #rank ranks} of the values of a dense range that no row holds. */
        private final TreeSet<Long> free = new TreeSet<>();
        /** The furthest position that draws had reached when the migration last set the counter. */
        private SequencePosition endBeforeMove;

        private boolean hasDrawsSinceMove;
        private boolean isUsedByStage;
        /** The expected {@link Sequences#rewindCount}. */
        private long rewinds;
        /** Whether there are unused values besides the {@link #free} ones. */
        boolean hasGaps;
        /** Whether a repair has changed the values since the last cut-over. */
        boolean isRepaired;

        /** The number of stages that have drawn. */
        int stages;
        /** The number of values that they have drawn since the last cut-over, and the ranks of the first and last. */
        private long stageDraws;

        private long firstRank;
        private long lastRank;
        /** Whether one of their values may precede that of a writer, or follow that of a later stage. */
        private boolean isOutOfOrder;

        private Range(SequenceDef sequence) {
            this.sequence = sequence;
            isDense = needsDenseValues(sequence);
            start = counters().position(sequence);
            startCount = counters().changeCount(sequence);
            rewinds = counters().rewindCount(sequence);
            endBeforeMove = start;
        }

        /** Converts a value to a number that grows with each draw, or back. */
        long rank(long value) {
            return sequence.options().increment() > 0 ? value : ~value;
        }

        /** Returns the rank of the first free value, or else of a new one. */
        long take(LongSupplier next, boolean isRepair) {
            Long reused = free.pollFirst();
            long rank = reused == null ? rank(next.getAsLong()) : reused;
            isOutOfOrder |= isRepair && stages > 1;
            firstRank = stageDraws == 0 ? rank : firstRank;
            if (stageDraws == 0 || rank > lastRank) {
                lastRank = rank;
                stageDraws++;
            }
            return rank;
        }

        private boolean isOutOfOrder() {
            return isOutOfOrder
                    || (!isDense
                            && stageDraws > 0
                            && (rank(counters().position(sequence).value()) - firstRank)
                                            / Math.abs(sequence.options().increment())
                                    >= stageDraws);
        }

        /** Receives the rank of a value that no row holds any more. */
        void release(long rank) {
            if (isDense && free.size() < MAX_REUSABLE) {
                free.add(rank);
            } else {
                hasGaps = true;
            }
        }

        /** Returns the rank above which rows must exchange their values for free ones. */
        long lastDenseRank() {
            return free.isEmpty()
                    ? Long.MAX_VALUE
                    : rank(counters().position(sequence).value()
                            - free.size() * sequence.options().increment());
        }

        private boolean lacksDensity() {
            return isDense && (hasGaps || (!free.isEmpty() && free.first() <= lastDenseRank()));
        }

        TarnException gapError() {
            return Migration.mustBlock("The values drawn from " + sequence.describe() + " have gaps.");
        }

        private SequencePosition end() {
            SequencePosition current = counters().position(sequence);
            return hasDrawsSinceMove && endBeforeMove.precedes(current, sequence) ? current : endBeforeMove;
        }

        /** Returns whether a move lands inside a range that has gaps. A move to the start repeats it on purpose. */
        private boolean isSplitBy(SequencePosition move) {
            boolean isAtStart = start.called()
                    && !move.called()
                    && move.value() - start.value() == sequence.options().increment();
            return hasGaps && !isAtStart && start.precedes(move, sequence) && move.precedes(end(), sequence);
        }
    }

    /** A move to another counter, while stages or jobs may still draw from the old one. */
    private record Restart(Range range, SequenceDef restarted, SequencePosition move) {}

    private final Migration migration;
    private final TransactionState transaction;
    private final SequenceCopies copies;
    /** The ranges by counter ID. */
    private final Map<Long, Range> ranges = new HashMap<>();

    private final List<Restart> restarts = new ArrayList<>();
    /** The value of {@link #claims} after the latest claim of each sequence, by ID. */
    private final Map<Long, Long> claimed = new HashMap<>();

    private long claims;

    OnlineDraws(Migration migration, TransactionState transaction, SequenceCopies copies) {
        this.migration = migration;
        this.transaction = transaction;
        this.copies = copies;
    }

    private Sequences counters() {
        return transaction.context().sequences;
    }

    private boolean needsDenseValues(SequenceDef sequence) {
        return migration.job() == null && !counters().isCommitted(sequence);
    }

    /** Returns a number that grows with each {@linkplain #tryClaim claim}. */
    long claims() {
        return claims;
    }

    /** Takes a sequence away from the existing stages. Returns false if one of them has drawn from it. */
    boolean tryClaim(SequenceDef sequence) {
        if (transaction.deferred().stages().isEmpty()) {
            return true;
        }
        if (ranges.values().stream().anyMatch(range -> range.isUsedByStage && range.sequence.id() == sequence.id())) {
            return false;
        }
        claimed.put(sequence.id(), ++claims);
        return true;
    }

    /** Returns whether nobody advances a counter differently, so that their draws cannot repeat a value. */
    private boolean canShare(SequenceDef sequence) {
        Range range = ranges.get(sequence.counterId());
        return !copies.awaitsCopy(sequence)
                && (range == null || range.sequence.options().advancesLike(sequence.options()));
    }

    private Range track(SequenceDef sequence) {
        Range range = ranges.computeIfAbsent(sequence.counterId(), id -> new Range(sequence));
        range.hasDrawsSinceMove = true;
        return range;
    }

    /** See {@link MigrationHooks#tryFillFrom}. A job cannot close the gaps that writers leave. */
    boolean tryFillFrom(SequenceDef sequence) {
        WorkRecorder recorder = transaction.recorder();
        if (!canShare(sequence) || (recorder != null && recorder.allowsStages() && needsDenseValues(sequence))) {
            return false;
        }
        if (migration.isActive() && recorder != null && !recorder.explains()) {
            track(sequence);
        }
        return true;
    }

    /**
     * Returns the range from which a stage draws. Throws {@link BlockingRequiredException} if it must not.
     *
     * @param earlierClaims the {@link #claims} before the stage's statement
     */
    Range openInStage(SequenceDef sequence, long earlierClaims) {
        if (claimed.getOrDefault(sequence.id(), 0L) > earlierClaims) {
            throw Migration.outdated("a backfill draws from " + sequence.describe() + ", which a later statement uses");
        }
        if (sequence.options().cycle() || !canShare(sequence)) {
            throw new BlockingRequiredException("It draws from " + sequence.describe() + ", which "
                    + (sequence.options().cycle()
                            ? "cycles."
                            : "the migration has altered. Alter the sequence afterward."));
        }
        Range range = track(sequence);
        range.isUsedByStage = true;
        return range;
    }

    /** See {@link MigrationHooks#beforeMove}. */
    SequencePosition beforeMove(SequenceDef sequence, SequencePosition requested) {
        SequencePosition move = requested;
        for (Range range : ranges.values()) {
            move = range.sequence.id() == sequence.id() && range.isSplitBy(move) ? range.end() : move;
        }
        for (Range range : ranges.values()) {
            if (range.sequence.counterId() == sequence.counterId()) {
                range.endBeforeMove = range.end();
                range.hasDrawsSinceMove = false;
                range.rewinds += move.precedes(counters().position(sequence), sequence) ? 1 : 0;
            } else if (range.sequence.id() == sequence.id()) {
                restarts.add(new Restart(range, sequence, move));
            }
        }
        return move;
    }

    /** Returns whether a row may have another value than in a serial execution, and so fail a check. */
    boolean hasUnusedValues() {
        return ranges.values().stream().anyMatch(Range::lacksDensity);
    }

    /** Returns whether a stage's values may precede those of a writer, or follow those of a later stage. */
    boolean areOutOfOrder() {
        return ranges.values().stream().anyMatch(Range::isOutOfOrder);
    }

    /** Throws if a counter of the migration's own has gaps that no repair can close. */
    void requireDense() {
        for (Range range : ranges.values()) {
            if (range.lacksDensity()) {
                throw range.gapError();
            }
        }
    }

    /** Closes the ranges. The stages must have finished, and the locks must be held. */
    void cutOver(RunningStatement statement) {
        requireDense();
        findGapsOfJobs(statement.tip());
        for (Range range : ranges.values()) {
            if (!range.isDense && counters().rewindCount(range.sequence) != range.rewinds) {
                // Other sessions cannot see the new values, so their max() is too low.
                throw Migration.outdated("another transaction has set back " + range.sequence.describe());
            }
            if (!range.free.isEmpty()) {
                SequencePosition last = new SequencePosition(range.rank(range.lastDenseRank()), true);
                counters()
                        .set(
                                range.sequence,
                                last.precedes(range.start, range.sequence) ? range.start : last,
                                statement.cancellation());
                range.free.clear();
            }
            range.isRepaired = false;
            range.isOutOfOrder = range.isOutOfOrder();
            range.stageDraws = 0; // Whoever draws next follows the stages.
        }
        for (Restart restart : restarts) {
            if (restart.range.isSplitBy(restart.move)
                    && transaction.changes().catalogChanges().stream()
                            .anyMatch(change -> change instanceof CatalogChange.PutObject put
                                    && put.object() instanceof SequenceDef sequence
                                    && sequence.counterId() == restart.restarted.counterId())
                    && !restart.range.end().equals(counters().position(restart.restarted))) {
                if (!restart.move.equals(counters().position(restart.restarted))
                        || !(statement.catalog().object(restart.restarted.id()) instanceof SequenceDef current)
                        || current.counterId() != restart.restarted.counterId()) {
                    throw Migration.mustBlock("A restart of " + restart.restarted.describe() + " would repeat values.");
                }
                counters().set(current, restart.range.end(), statement.cancellation());
            }
        }
    }

    /** Marks the ranges from which jobs have drawn more values than their tables have rows. */
    private void findGapsOfJobs(DatabaseVersion tip) {
        Map<Long, Long> rowsByCounter = new HashMap<>();
        for (TableDef table : tip.catalog().tablesWithJobs()) {
            if (transaction.deferred().covers(table.id())) {
                long rows = Objects.requireNonNull(tip.table(table.id())).rows().size();
                table.jobs().stream()
                        .flatMap(job -> job.conversion().sequences().stream())
                        .forEach(sequence -> rowsByCounter.merge(sequence.counterId(), rows, Long::sum));
            }
        }
        rowsByCounter.forEach((id, rows) -> {
            Range range = ranges.get(id);
            if (range != null) {
                range.hasGaps |= counters().changeCount(range.sequence) - range.startCount != rows;
            }
        });
    }

    /** Gives up the drawn values. The caller sets back the counters of the migration's own. */
    void rewind() {
        ranges.values().removeIf(range -> range.isDense);
        for (Range range : ranges.values()) {
            range.hasGaps = true;
            range.isUsedByStage = false;
            range.isOutOfOrder = false;
            range.stageDraws = 0;
            range.stages = 0;
            range.rewinds = counters().rewindCount(range.sequence);
        }
        restarts.clear();
        claimed.clear();
    }
}
