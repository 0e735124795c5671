package org.tarndb.txn.migration;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.migration.OnlineDraws.Range;
import org.tarndb.txn.statement.SandboxListener;

/**
 * The values that one stage has drawn from sequences, by the unit that holds them. A repaired unit draws its own values
 * again, and those of a deleted one return to their {@link Range}. A value belongs to the next row that the statement
 * writes, so no plan may draw ahead. Not thread-safe.
 */
final class Numbering implements SandboxListener {
    /** The holder of the values that a statement has drawn for rows that it then skipped. */
    private static final byte[] NO_UNIT = "\0no unit\0".getBytes(StandardCharsets.US_ASCII);

    private record Value(Range range, long rank) {
        byte[] key() {
            return keyOf(range, rank);
        }
    }

    private final OnlineDraws draws;
    private final long earlierClaims;
    /** Whether a unit is the key of an existing row, and so is known before its values are drawn. */
    private final boolean hasRowUnits;
    /** The ranges by counter ID. */
    private final Map<Long, Range> ranges = new HashMap<>();
    /** The unit of each value, by the ID of its counter and its rank. */
    private SortedStore units = SortedStore.empty();
    /** The hash of each unit, followed by its key in {@link #units}. Entries are only added. Null until needed. */
    private @Nullable SortedStore byUnit;

    private boolean hasResult;
    private @Nullable Update update;

    Numbering(OnlineDraws draws, boolean hasRowUnits) {
        this.draws = draws;
        this.earlierClaims = draws.claims();
        this.hasRowUnits = hasRowUnits;
    }

    private static byte[] keyOf(Range range, long rank) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(range.sequence.counterId())
                .putLong(rank ^ Long.MIN_VALUE)
                .array();
    }

    private Value valueOf(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key);
        return new Value(Objects.requireNonNull(ranges.get(bytes.getLong())), bytes.getLong() ^ Long.MIN_VALUE);
    }

    private Cursor<byte[]> above(Range range, long rank, boolean descending) {
        return units.cursor(new KeyRange(keyOf(range, rank), false, keyOf(range, Long.MAX_VALUE), true), descending);
    }

    /** Returns the index that a repair needs. */
    SortedStore prepareRepair(Round round) {
        if (byUnit == null) {
            byUnit = LinkIndex.entriesOf(round, units, unit -> unit);
        }
        return byUnit;
    }

    /** Returns the units that must draw again, so that they take the values of deleted ones. */
    SortedStore surplusUnits(Round round) {
        ScratchStore found = new ScratchStore(round);
        for (Range range : ranges.values()) {
            for (Cursor<byte[]> entry = above(range, range.lastDenseRank(), false); entry.next(); ) {
                if (!Arrays.equals(entry.value(), NO_UNIT)) {
                    found.add(entry.value());
                }
            }
        }
        return found.build();
    }

    /** Adds the result of {@code currval} after the stage for each sequence whose values a repair has changed. */
    void addCurrentValues(Map<Long, @Nullable Long> bySequenceId) {
        for (Range range : ranges.values()) {
            Cursor<byte[]> last = above(range, Long.MIN_VALUE, true);
            if (range.isRepaired && last.next()) {
                bySequenceId.put(range.sequence.id(), range.rank(valueOf(last.key()).rank));
            } else if (range.isRepaired) {
                bySequenceId.putIfAbsent(range.sequence.id(), null);
            }
        }
    }

    /**
     * Throws if a stage has read a table whose values have gaps, which only the values of the stages after it fill. A
     * repair leaves such gaps if it draws after those stages.
     */
    static void requireDenseReads(List<Stage> stages) {
        Map<Range, Long> lowestRanks = new HashMap<>();
        // The lowest ranks among the stages that follow the next reader of each table.
        Map<Long, Map<Range, Long>> afterReader = new HashMap<>();
        for (int i = stages.size() - 1; i >= 0; i--) {
            Stage stage = stages.get(i);
            Numbering own = stage.numbering();
            Map<Range, Long> unseen = afterReader.getOrDefault(stage.tableId(), Map.of());
            if (stage instanceof DataStage data) {
                data.sources().forEach(source -> afterReader.put(source.table().id(), Map.copyOf(lowestRanks)));
            }
            for (Range range : own == null ? List.<Range>of() : own.ranges.values()) {
                Cursor<byte[]> first = Objects.requireNonNull(own).above(range, Long.MIN_VALUE, false);
                if (range.isDense && first.next()) {
                    if (own.above(range, unseen.getOrDefault(range, Long.MAX_VALUE - 1), false)
                            .next()) {
                        throw range.gapError();
                    }
                    lowestRanks.merge(range, own.valueOf(first.key()).rank, Math::min);
                }
            }
        }
    }

    /** Reports that the statement has to block after all. Returns whether that leaves values unused. */
    boolean abandon() {
        ranges.values().forEach(range -> range.hasGaps = true);
        return !ranges.isEmpty();
    }

    /** Starts work that replaces the stage's result. */
    Update startUpdate(Round round) {
        update = new Update(round);
        return update;
    }

    @Override
    public void beforeRow(byte[] key) {
        if (update != null && hasRowUnits && !units.isEmpty()) {
            update.offer(update.valuesOf(key));
        }
    }

    @Override
    public void afterRow(byte[] key, byte[] row) {
        if (update != null && !update.pending.isEmpty()) {
            update.assignPending(key, row);
        }
    }

    @Override
    public long draw(SequenceDef sequence, LongSupplier next) {
        if (update == null) {
            throw new BlockingRequiredException("A constraint draws from " + sequence.describe() + ".");
        }
        return update.draw(sequence, next);
    }

    /** The changes that one round makes to the values. The units keep their earlier ones unless it is committed. */
    final class Update implements AutoCloseable {
        private final Round round;
        private final ScratchStore editor;
        private final @Nullable ScratchStore index;
        /** The values that may have lost their unit. */
        private final ScratchStore released;

        private final Set<Range> used = new HashSet<>();
        private final Map<Range, Long> lastDenseRanks = new HashMap<>();
        /** The earlier values that the next draws return. */
        private final Map<Range, Deque<Value>> reusable = new HashMap<>();
        /** The values since the last written row. */
        private final List<Value> pending = new ArrayList<>();
        /** The values of the rows that the latest repair has written, by row key. */
        private final Map<byte[], List<Value>> repaired = new TreeMap<>(Arrays::compareUnsigned);

        private @Nullable Set<byte[]> selected;
        private BinaryOperator<byte[]> unitOf = (key, row) -> key;

        private Update(Round round) {
            this.round = round;
            this.released = new ScratchStore(round);
            this.editor = new ScratchStore(round, units);
            this.index = units.isEmpty() && byUnit == null ? null : new ScratchStore(round, prepareRepair(round));
            ranges.values().forEach(range -> lastDenseRanks.put(range, range.lastDenseRank()));
        }

        /**
         * Runs the statement for some units, or for all if {@code selected} is null.
         *
         * @param unitOf returns the unit of a written row, given its key and its content
         */
        void run(@Nullable Set<byte[]> selected, BinaryOperator<byte[]> unitOf, Runnable statement) {
            this.selected = selected;
            this.unitOf = unitOf;
            repaired.clear();
            List<Value> earlier = new ArrayList<>();
            if (selected == null) {
                round.forEach(units, (key, unit) -> {
                    release(valueOf(key));
                    if (earlier.size() < OnlineDraws.MAX_REUSABLE) {
                        earlier.add(valueOf(key));
                    }
                });
            } else if (!units.isEmpty()) {
                selected.forEach(unit -> earlier.addAll(valuesOf(unit)));
                earlier.forEach(this::release);
            }
            // Several inserted units would exchange their values, so they keep their whole rows instead.
            offer(hasRowUnits || (selected != null && selected.size() > 1) ? List.of() : earlier);
            statement.run();
            settlePending(selected == null ? NO_UNIT : null);
        }

        private List<Value> valuesOf(byte[] unit) {
            List<Value> found = new ArrayList<>();
            for (Cursor<byte[]> entry = LinkIndex.candidates(prepareRepair(round), unit); entry.next(); ) {
                byte[] key = LinkIndex.keyIn(entry);
                if (Arrays.equals(unit, units.get(key))) {
                    found.add(valueOf(key));
                }
            }
            return found;
        }

        private boolean isAvailable(Value value) {
            return value.rank <= lastDenseRanks.getOrDefault(value.range, Long.MAX_VALUE)
                    && editor.get(value.key()) == null
                    && !pending.contains(value);
        }

        private void offer(List<Value> values) {
            reusable.clear();
            values.stream()
                    .filter(this::isAvailable)
                    .forEach(value -> reusable.computeIfAbsent(value.range, range -> new ArrayDeque<>())
                            .add(value));
        }

        private long draw(SequenceDef sequence, LongSupplier next) {
            Range range = ranges.get(sequence.counterId());
            if (range == null || !used.contains(range)) {
                range = draws.openInStage(sequence, earlierClaims);
                range.isRepaired |= hasResult;
                range.stages += ranges.put(sequence.counterId(), range) == null ? 1 : 0;
                used.add(range);
            }
            Deque<Value> earlier = reusable.get(range);
            Value value = earlier == null || earlier.isEmpty()
                    ? new Value(range, range.take(next, hasResult))
                    : earlier.remove();
            if (pending.size() == OnlineDraws.MAX_REUSABLE) {
                settlePending(NO_UNIT);
            }
            pending.add(value);
            return range.rank(value.rank);
        }

        private void assignPending(byte[] key, byte[] row) {
            byte[] unit = unitOf.apply(key, row);
            if (selected != null) {
                repaired.put(key, List.copyOf(pending));
            }
            settlePending(selected == null || selected.contains(unit) ? unit : null);
        }

        private void settlePending(byte @Nullable [] unit) {
            for (Value value : pending) {
                if (unit == null) {
                    release(value);
                } else {
                    hold(value, unit);
                }
            }
            pending.clear();
        }

        /** Gives a unit its earlier values in place of those of a new row. Returns false if they are taken. */
        boolean tryKeep(byte[] unit, byte[] newKey) {
            List<Value> drawn = repaired.getOrDefault(newKey, List.of());
            List<Value> earlier = units.isEmpty() ? List.of() : valuesOf(unit);
            if (!earlier.stream().allMatch(value -> drawn.contains(value) || isAvailable(value))) {
                return false;
            }
            drawn.forEach(this::release);
            earlier.forEach(value -> hold(value, unit));
            return true;
        }

        private void hold(Value value, byte[] unit) {
            byte[] key = value.key();
            editor.put(key, unit);
            if (index != null) {
                index.add(LinkIndex.entryOf(unit, key));
            }
        }

        private void release(Value value) {
            editor.remove(value.key());
            released.add(value.key());
        }

        /** Completes the update. It can be canceled, so the stage must install its new result only afterward. */
        void commit() {
            SortedStore changed = editor.build();
            List<Value> unused = new ArrayList<>();
            round.forEach(released.build(), (key, ignored) -> {
                Value value = valueOf(key);
                value.range.isRepaired = true;
                if (changed.get(key) == null) {
                    value.range.hasGaps |= unused.size() == OnlineDraws.MAX_REUSABLE || !unused.add(value);
                }
            });
            byUnit = index == null ? null : index.build();
            units = changed;
            hasResult = true;
            unused.forEach(value -> value.range.release(value.rank));
            used.clear();
        }

        @Override
        public void close() {
            used.forEach(range -> range.hasGaps |= hasResult);
            update = null;
        }
    }
}
