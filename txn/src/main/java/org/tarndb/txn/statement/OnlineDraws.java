package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.sequence.Sequences;

/**
 * The use of sequences by a migration's stages and jobs, which draw values without excluding anyone. Not thread-safe.
 *
 * <p>Concurrent writes leave gaps among these values, so they extend further than in a serial execution. A move of the
 * sequence that would be harmless there must not issue one of them again. Such a migration fails instead.
 */
public final class OnlineDraws {
    /** The positions through which stages or jobs have taken a counter. */
    private final class Range {
        final SequenceDef sequence;
        final SequencePosition start;
        final long startCount;
        SequencePosition end;
        boolean hasGaps;
        /** Whether the range or its gaps have grown since the last cut-over. */
        boolean isOpen;
        /** The number of moves after ALTER SEQUENCE, which a rollback should undo but cannot. */
        long alteredMoves;

        Range(SequenceDef sequence) {
            this.sequence = sequence;
            start = counters().position(sequence);
            startCount = counters().changeCount(sequence);
            end = start;
        }

        /** Returns whether a move would repeat some values. A move to the start repeats them on purpose. */
        boolean isSplitBy(SequencePosition move) {
            SequencePosition current = counters().position(sequence);
            end = end.precedes(current, sequence) ? current : end;
            return hasGaps && start.precedes(move, sequence) && move.precedes(end, sequence);
        }

        void onGaps() {
            hasGaps = true;
            isOpen = true;
        }

        long harmfulMoves() {
            return counters().rewindCount(sequence) + alteredMoves;
        }
    }

    /** The draws of one statement's stages. A rollback to a savepoint discards or revives them with the stages. */
    public final class StageDraws {
        private final long earlierClaims = claims;
        /** The value of {@link Range#harmfulMoves} at the first draw. */
        private final Map<Range, Long> earlierMoves = new HashMap<>();

        private StageDraws() {}

        /**
         * Returns whether the migration has claimed a sequence after the statement. Its stages must not draw from the
         * sequence, so no result depends on the prediction in {@link #onStageMayUse}.
         */
        boolean isClaimed(SequenceDef sequence) {
            return claimed.getOrDefault(sequence.id(), 0L) > earlierClaims;
        }

        /** Reports a draw from a counter that is {@linkplain #tryShareCounter shared}. */
        void beforeDraw(SequenceDef sequence) {
            stageSequenceIds.add(sequence.id());
            earlierMoves.computeIfAbsent(ranges.get(sequence.counterId()), Range::harmfulMoves);
            if (this != running) {
                onGaps();
            }
        }

        /** Reports that some of the values drawn so far may remain unused. */
        public void onGaps() {
            earlierMoves.keySet().forEach(Range::onGaps);
        }

        /** Throws SERIALIZATION_FAILURE if a sequence has been set back since the stages first drew from it. */
        public void validate() {
            earlierMoves.forEach((range, moves) -> {
                if (range.harmfulMoves() != moves) {
                    throw conflict("A backfill has drawn values from " + range.sequence.describe()
                                    + ", which was set by another transaction or an undone statement.")
                            .withHint("Retry the transaction, or run it with online_ddl = off.");
                }
            });
        }
    }

    /** A move to another counter, while stages or jobs may still draw from the old one. */
    private record Restart(Range range, SequenceDef restarted, SequencePosition move) {}

    private final TransactionState transaction;
    /** The ranges by counter ID. */
    private final Map<Long, Range> ranges = new HashMap<>();

    private final List<Restart> restarts = new ArrayList<>();
    /** The sequences from which repairs may draw values. */
    private final Set<Long> stageSequenceIds = new HashSet<>();
    /** The value of {@link #claims} after the latest claim of each sequence, by ID. */
    private final Map<Long, Long> claimed = new HashMap<>();

    /** The draws of the statement whose first round is in progress, or null. */
    private @Nullable StageDraws running;

    private long claims;
    private boolean stagesMayUseAnySequence;

    OnlineDraws(TransactionState transaction) {
        this.transaction = transaction;
    }

    private Sequences counters() {
        return transaction.context().sequences;
    }

    /** Returns the record for the stages of the running statement. */
    public StageDraws newStageDraws() {
        running = new StageDraws();
        return running;
    }

    /** Runs a statement that may add stages. If it has to block instead, the values that they have drawn are lost. */
    void runStep(Runnable work) {
        try {
            work.run();
        } catch (BlockingRequiredException e) {
            if (running != null) {
                running.onGaps();
            }
            throw e;
        } finally {
            running = null;
        }
    }

    /** Records the sequences from which the repairs of a stage may draw values. Null stands for all sequences. */
    public void onStageMayUse(@Nullable List<SchemaObject> sequences) {
        if (sequences == null) {
            stagesMayUseAnySequence = true;
        } else {
            sequences.forEach(sequence -> stageSequenceIds.add(sequence.id()));
        }
    }

    /**
     * Takes a sequence away from the existing stages, so that the migration can use it without a cut-over. Returns
     * false if one of them is expected to draw from it.
     */
    public boolean tryClaim(SequenceDef sequence) {
        if (transaction.deferred().stages().isEmpty()) {
            return true;
        }
        if (stagesMayUseAnySequence || stageSequenceIds.contains(sequence.id())) {
            return false;
        }
        claimed.put(sequence.id(), ++claims);
        return true;
    }

    /**
     * Lets a stage or job draw from a sequence's counter. Returns false if another stage, job or transaction advances
     * that counter differently, because their draws interleave and could then repeat a value.
     */
    public boolean tryShareCounter(SequenceDef sequence) {
        if (transaction.migration().awaitsOwnCounter(sequence)) {
            return false;
        }
        DdlRecorder recorder = transaction.recorder();
        Range range = recorder != null && recorder.explains()
                ? ranges.get(sequence.counterId())
                : ranges.computeIfAbsent(sequence.counterId(), id -> new Range(sequence));
        return range == null || range.sequence.options().advancesLike(sequence.options());
    }

    /**
     * Reports {@code setval} or a restart. Throws SERIALIZATION_FAILURE if it could repeat a value that a row holds.
     *
     * @param sequence the definition after the move
     * @param lastStored queries the furthest value in the columns that use the sequence, which is null if there is none
     */
    public void beforeMove(SequenceDef sequence, SequencePosition move, Supplier<@Nullable Long> lastStored) {
        for (Range range : List.copyOf(ranges.values())) {
            if (range.sequence.id() != sequence.id()) {
                continue;
            }
            // A query would end the online phase.
            boolean mayQuery = !range.isOpen || transaction.deferred().isEmpty();
            if (range.isSplitBy(move) && !followsStoredValues(range, move, mayQuery ? lastStored.get() : null)) {
                throw repeatsValues(sequence);
            }
            if (range.sequence.counterId() != sequence.counterId()) {
                restarts.add(new Restart(range, sequence, move));
            } else if (!range.sequence.options().equals(sequence.options())) {
                range.alteredMoves++;
            }
        }
    }

    /** Recognizes a move that is computed from {@code max()}, and so releases only values that no row holds. */
    private static boolean followsStoredValues(Range range, SequencePosition move, @Nullable Long lastStored) {
        SequencePosition stored = lastStored == null ? range.start : new SequencePosition(lastStored, true);
        return range.start.precedes(stored, range.sequence) && !move.precedes(stored, range.sequence);
    }

    /** Checks the restarts against the complete ranges. The stages must have finished, and the locks must be held. */
    public void validateRestarts(DatabaseVersion tip) {
        for (TableDef table : tip.catalog().tablesWithJobs()) {
            if (transaction.deferred().covers(table.id())) {
                long rows = Objects.requireNonNull(tip.table(table.id())).rows().size();
                table.jobs().stream()
                        .flatMap(job -> job.conversion().sequences().stream())
                        .flatMap(sequence -> Stream.ofNullable(ranges.get(sequence.counterId())))
                        .filter(range -> counters().changeCount(range.sequence) - range.startCount != rows)
                        .forEach(Range::onGaps);
            }
        }
        for (Restart restart : restarts) {
            if (restart.range.isOpen
                    && restart.range.isSplitBy(restart.move)
                    && transaction.changes().catalogChanges().stream()
                            .anyMatch(change -> change instanceof CatalogChange.PutObject put
                                    && put.object() == restart.restarted)) {
                throw repeatsValues(restart.restarted);
            }
        }
        ranges.values().forEach(range -> range.isOpen = false);
    }

    private static TarnException repeatsValues(SequenceDef sequence) {
        return conflict("The new position of " + sequence.describe()
                        + " precedes values that an online change has drawn from it.")
                .withHint("Omit the statement, set the sequence from max() of its column, or use online_ddl = off.");
    }

    private static TarnException conflict(String detail) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(detail);
    }
}
