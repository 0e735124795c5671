package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RowConversion;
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
 * sequence that would be harmless there, by {@code setval} or RESTART, must not issue one of them again. Such a
 * migration fails instead.
 */
public final class OnlineDraws {
    /** The query for the maximum of a column, or for its minimum if the sequence descends. */
    public interface LastValueQuery {
        /** Returns null if the column has no such value, or if the user cannot see all of its values. */
        @Nullable
        Long execute(TableDef table, ColumnDef column, SequenceDef sequence);
    }

    /** The values that stages and jobs have drawn from a counter. */
    private final class Range {
        final SequenceDef sequence;
        final SequencePosition start;
        final long startCount;
        /** The columns in which stages and jobs may have stored the values. */
        final Set<ObjectAddress> columns = new LinkedHashSet<>();
        /** The furthest position that draws had reached when the migration last set the counter. */
        SequencePosition endBeforeMove;

        boolean hasDrawsSinceMove;
        boolean hasGaps;
        boolean hasGapsSinceCutOver;
        /** The number of calls to {@code setval} after ALTER SEQUENCE, which a rollback should undo but cannot. */
        long movesAfterAlter;
        /** The value of {@link #invalidatingMoves} when the oldest running job started. */
        long movesBeforeJob;

        Range(SequenceDef sequence) {
            this.sequence = sequence;
            start = counters().position(sequence);
            startCount = counters().changeCount(sequence);
            endBeforeMove = start;
            movesBeforeJob = invalidatingMoves();
        }

        SequencePosition end() {
            SequencePosition current = counters().position(sequence);
            return hasDrawsSinceMove && endBeforeMove.precedes(current, sequence) ? current : endBeforeMove;
        }

        /** Returns whether a move lands inside a range that has gaps. A move to the start repeats it on purpose. */
        boolean isSplitBy(SequencePosition move) {
            boolean isAtStart = start.called()
                    && !move.called()
                    && move.value() - start.value() == sequence.options().increment();
            return hasGaps && !isAtStart && start.precedes(move, sequence) && move.precedes(end(), sequence);
        }

        void markGaps() {
            hasGaps = true;
            hasGapsSinceCutOver = true;
        }

        long invalidatingMoves() {
            return counters().rewindCount(sequence) + movesAfterAlter;
        }

        void requireNoMoveSince(long earlierMoves) {
            if (invalidatingMoves() != earlierMoves) {
                throw conflict("An online change has drawn values from " + sequence.describe()
                                + ". Another transaction or a rolled-back statement then set the sequence.")
                        .withHint("Retry the transaction, or run it with online_ddl = off.");
            }
        }
    }

    /** The draws of one statement's stages. A rollback to a savepoint discards or revives them with the stages. */
    public final class StageDraws {
        private final long earlierClaims = claims;
        /** The value of {@link Range#invalidatingMoves} at the first draw. */
        private final Map<Range, Long> earlierMoves = new HashMap<>();

        private final List<ObjectAddress> columns;

        private StageDraws(List<ObjectAddress> columns) {
            this.columns = columns;
        }

        /**
         * Returns whether the migration has claimed a sequence after the statement. Its stages must not draw from the
         * sequence, so no result depends on the prediction in {@link #onStageMayUse}.
         */
        boolean isClaimed(SequenceDef sequence) {
            return claimed.getOrDefault(sequence.id(), 0L) > earlierClaims;
        }

        /** Reports a draw from a counter that is {@linkplain #tryShareCounter shared}. */
        void beforeDraw(SequenceDef sequence) {
            Range range = Objects.requireNonNull(ranges.get(sequence.counterId()));
            if (!earlierMoves.containsKey(range)) {
                earlierMoves.put(range, range.invalidatingMoves());
                range.columns.addAll(columns);
                stageSequenceIds.add(sequence.id());
            }
            if (this != running) {
                markGaps();
            }
        }

        /** Reports that some of the values drawn so far may remain unused. */
        public void markGaps() {
            earlierMoves.keySet().forEach(Range::markGaps);
        }

        /** Throws SERIALIZATION_FAILURE if a sequence has been set back since the stages first drew from it. */
        public void validate() {
            earlierMoves.forEach(Range::requireNoMoveSince);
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

    /** Returns the record for the stages of the running statement, which may store drawn values in some columns. */
    public StageDraws newStageDraws(List<ObjectAddress> columns) {
        running = new StageDraws(columns);
        return running;
    }

    /** Runs a statement that may add stages. If it has to block instead, the values that they have drawn are lost. */
    void runStep(Runnable work) {
        try {
            work.run();
        } catch (BlockingRequiredException e) {
            if (running != null) {
                running.markGaps();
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
     * Lets a stage or job draw from a sequence's counter, and starts to track the values. Returns false if another
     * stage, job or transaction advances that counter differently, because their draws could then repeat a value.
     */
    public boolean tryShareCounter(SequenceDef sequence) {
        if (transaction.migration().awaitsOwnCounter(sequence)) {
            return false;
        }
        DdlRecorder recorder = transaction.recorder();
        Range range = ranges.get(sequence.counterId());
        if (range != null && !range.sequence.options().advancesLike(sequence.options())) {
            return false;
        }
        if (transaction.isInSandbox()
                || (transaction.migration().isActive() && (recorder == null || !recorder.explains()))) {
            range = ranges.computeIfAbsent(sequence.counterId(), id -> new Range(sequence));
            range.hasDrawsSinceMove = true;
            if (!transaction.isInSandbox() && !counters().isUsedByJob(sequence)) {
                range.movesBeforeJob = range.invalidatingMoves();
            }
        }
        return true;
    }

    /**
     * Reports {@code setval} or a restart. Throws SERIALIZATION_FAILURE if it could repeat a value that a row holds.
     *
     * @param sequence the definition after the move
     */
    public void beforeMove(SequenceDef sequence, SequencePosition move, LastValueQuery query) {
        for (Range range : List.copyOf(ranges.values())) {
            if (range.sequence.id() != sequence.id()) {
                continue;
            }
            if (range.isSplitBy(move) && !followsStoredValues(range, sequence, move, query)) {
                throw repeatsValues(sequence);
            }
            if (range.sequence.counterId() != sequence.counterId()) {
                restarts.add(new Restart(range, sequence, move));
            } else {
                range.endBeforeMove = range.end();
                range.hasDrawsSinceMove = false;
                range.movesAfterAlter += range.sequence.options().equals(sequence.options()) ? 0 : 1;
            }
        }
    }

    /** Recognizes a move that is computed from {@code max()}, and so releases only values that no row holds. */
    private boolean followsStoredValues(
            Range range, SequenceDef sequence, SequencePosition move, LastValueQuery query) {
        if (range.hasGapsSinceCutOver && !transaction.deferred().isEmpty()) {
            return false; // The rows are not final, so the migration cannot have read them.
        }
        DatabaseVersion tip = transaction.context().pipeline.tip();
        Catalog catalog = transaction.withOwnChanges(tip.catalog());
        Set<ObjectAddress> columns = new LinkedHashSet<>(range.columns);
        // Other shared tables hold no values of the migration, and a query would block their writers.
        Stream.concat(
                        Stream.ofNullable(sequence.owner()),
                        catalog.dependentsOf(ObjectAddress.of(sequence)).stream()
                                .map(Dependency::dependent)
                                .filter(user -> user.kind() == ObjectKind.DEFAULT))
                .filter(user ->
                        tip.table(user.id()) == null || transaction.migration().hasLocked(user.id()))
                .forEach(user -> columns.add(user.as(ObjectKind.COLUMN)));
        List<SequencePosition> stored = new ArrayList<>();
        for (ObjectAddress column : columns) {
            TableDef table = catalog.table(column.id());
            int ordinal = table == null ? -1 : table.ordinalOfNumber(column.part());
            Long value = table == null || ordinal < 0
                    ? null
                    : query.execute(table, table.columns().get(ordinal), sequence);
            if (value != null) {
                stored.add(new SequencePosition(value, true));
            }
        }
        SequencePosition end = range.end();
        stored.removeIf(value -> value.precedes(range.start, range.sequence) || end.precedes(value, range.sequence));
        return !stored.isEmpty() && stored.stream().noneMatch(value -> move.precedes(value, range.sequence));
    }

    /** Checks the jobs' draws and the earlier restarts. The stages must have finished, and the locks must be held. */
    public void onCutOver(DatabaseVersion tip) {
        Map<Range, Long> filledRows = new HashMap<>();
        for (TableDef table : tip.catalog().tablesWithJobs()) {
            if (transaction.deferred().covers(table.id())) {
                long rows = Objects.requireNonNull(tip.table(table.id())).rows().size();
                table.jobs()
                        .forEach(job -> job.conversion().steps().forEach(step -> recordFill(step, rows, filledRows)));
            }
        }
        filledRows.forEach((range, rows) -> {
            range.requireNoMoveSince(range.movesBeforeJob);
            if (counters().changeCount(range.sequence) - range.startCount != rows) {
                range.markGaps();
            }
        });
        for (Restart restart : restarts) {
            if (restart.range.hasGapsSinceCutOver
                    && restart.range.isSplitBy(restart.move)
                    && transaction.changes().catalogChanges().stream()
                            .anyMatch(change -> change instanceof CatalogChange.PutObject put
                                    && put.object() == restart.restarted)) {
                throw repeatsValues(restart.restarted);
            }
        }
        ranges.values().forEach(range -> range.hasGapsSinceCutOver = false);
    }

    /** Adds the column and the rows of a job's step to the ranges from which the step has drawn. */
    private void recordFill(RowConversion.Step step, long rows, Map<Range, Long> filledRows) {
        for (SequenceDef sequence : step.sequences()) {
            Range range = ranges.get(sequence.counterId());
            if (range != null) {
                range.columns.add(ObjectAddress.column(step.after(), step.ordinal()));
                filledRows.merge(range, rows, Long::sum);
            }
        }
    }

    private static TarnException repeatsValues(SequenceDef sequence) {
        return conflict("The new position of " + sequence.describe()
                        + " precedes values that an online change has drawn from it.")
                .withHint("Set the sequence from max() of its numeric column, or use online_ddl = off.");
    }

    private static TarnException conflict(String detail) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(detail);
    }
}
