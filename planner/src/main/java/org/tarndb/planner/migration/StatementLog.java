package org.tarndb.planner.migration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.MigrationRunner;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.sequence.Sequences;

/**
 * The client's statements in a transaction under {@code online_ddl}, with a digest of their results. A replay runs them
 * again, and the client notices nothing unless a result differs (invariant M4). Not thread-safe.
 */
final class StatementLog {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 32;
    private static final long RESERVATION_BYTES = 64 << 10;
    private static final long ENTRY_BYTES = 256;
    private static final long BYTES_PER_CHARACTER = 16;
    private static final long DRAW_BYTES = 32;
    private static final int MAX_RETAINED_BYTES = 512;

    /** The number of sequence values or UUIDs that a statement draws again in a replay. Further ones are new. */
    private static final int MAX_DRAWS = 100_000;

    /** The number of statements that a starting migration repeats, so that their locks do not stop writers. */
    private static final int MAX_RESTAGED = 200;

    /** The state of the session and its transaction before an entry. */
    record Position(int index, MigrationRunner.Position transaction, SettingChanges.Snapshot settings, int timeUses) {}

    /**
     * The values that a statement has drawn from a shared counter, and the counter's number of rewinds until then.
     *
     * @param isStaged whether a stage has first drawn them, so that {@link DrawnColumns} has followed them
     */
    private record Draws(SequenceDef sequence, Deque<Long> values, long rewinds, boolean isStaged) {}

    /** A call of {@code setval}. */
    private record Move(Entry entry, long counterId, SequencePosition position) {}

    /** A statement, or another call that has changed the session. */
    static final class Entry {
        final String sql;
        /** The table whose rows the update count describes, or null. */
        @Nullable
        Long tableId;

        /** Whether it may read a setting that a function or routine has computed. */
        boolean readsSetting;

        /** Whether its result may tell the client any time that it reads. */
        boolean returnsTime;

        /** Whether it has an effect that a rollback keeps, or has ended the transaction, so that no replay may pass it. */
        boolean isUnrepeatable;

        /** Whether it has taken or released a session's advisory lock before the migration. */
        boolean locks;

        /** The statement, or null for another change, which {@link #redo} repeats. */
        private final @Nullable ClientCall call;

        private @Nullable Runnable redo;
        /** The {@link DigestedRows} of the client, or an unread duplicate of a small result until the first replay. */
        private @Nullable Rows rows;
        /** The update count, or -1 if the client ignores it. */
        private long count = -1;

        private @Nullable String sqlState;
        /** The actions that undo what a rollback does not, by the ID of their counter, negated for {@code setval}. */
        private Map<Long, Runnable> undo = Map.of();

        private Map<Long, Draws> drawn = Map.of();
        private Map<Long, Draws> reusable = Map.of();

        private List<UUID> uuids = List.of();
        /** The number of {@link #uuids} that the current run has returned. */
        private int usedUuids;

        /** The seed of its random numbers, or 0 until it draws one, and whether the current run has set that. */
        private long seed;

        private boolean isSeeded;

        Entry(String sql, @Nullable ClientCall call) {
            this.sql = sql;
            this.call = call;
        }
    }

    private final MigrationHost host;
    private final List<Entry> entries = new ArrayList<>();
    /** The rollback to each savepoint that the log has set, by ID. The actions exist only during a replay. */
    private final Map<Integer, @Nullable Runnable> savepoints = new HashMap<>();
    /** The moves of shared sequences before the migration, and those of them that a replay has yet to pass. */
    private final Set<Move> lastingMoves = new HashSet<>();

    private final Set<Move> earlierMoves = new HashSet<>();
    /** The shared counters from which statements have drawn. */
    private final Set<Long> drawnIds = new HashSet<>();
    /** The statement that is running or being replayed, or null. */
    private @Nullable Entry running;
    /** The client's statement that waits for a replay, or null. */
    private @Nullable Entry interrupted;

    /** The first position, or null if the log has not started. */
    private @Nullable Position start;

    /** The start of the writes that precede the migration, or null. */
    private @Nullable Position recent;

    /** Whether the next statement continues those writes. */
    boolean continuesWrites;

    /** The shared tables that they have written. */
    private final List<Long> writtenIds = new ArrayList<>();

    private long bytes;
    private long reservedBytes;

    StatementLog(MigrationHost host) {
        this.host = host;
    }

    @Nullable
    Position start() {
        return start;
    }

    @Nullable
    Position recent() {
        return recent;
    }

    List<Long> writtenIds() {
        return writtenIds;
    }

    void startAt(@Nullable Position position) {
        start = position;
        recent = position;
    }

    void forgetRecent() {
        recent = null;
    }

    /** Records the position before the next entry, if a replay may have to start there. */
    void markPosition(@Nullable Transaction open, boolean isQuery, int timeUses) {
        if (start != null && open != null && open.migrations().isMigration()) {
            return;
        }
        if (start != null && isQuery) {
            recent = null; // No replay starts at such a query.
        } else if (start == null
                || !continuesWrites
                || recent == null
                || entries.size() - recent.index() >= MAX_RESTAGED) {
            recent = new Position(
                    entries.size(),
                    open == null
                            ? MigrationRunner.Position.START
                            : open.migrations().position(),
                    host.settings().changes().snapshot(),
                    timeUses);
            start = start == null ? recent : start;
            writtenIds.clear();
        }
    }

    /** Returns whether the log ends with the running statement, which cannot be repeated. */
    boolean isEnding() {
        return running != null && running.isUnrepeatable;
    }

    @Nullable
    Entry running() {
        return running;
    }

    void setRunning(@Nullable Entry entry) {
        running = entry;
    }

    /** Returns whether the log has outgrown its memory, and reserves more otherwise. */
    boolean isFull() {
        if (bytes - reservedBytes > RESERVATION_BYTES && bytes <= MAX_BYTES && host.tryResize(reservedBytes, bytes)) {
            reservedBytes = bytes;
        }
        return bytes - reservedBytes > RESERVATION_BYTES;
    }

    void clear() {
        startAt(null);
        entries.clear();
        savepoints.clear();
        lastingMoves.clear();
        earlierMoves.clear();
        drawnIds.clear();
        if (reservedBytes > 0 && host.tryResize(reservedBytes, 0)) {
            reservedBytes = 0;
        }
        bytes = 0;
    }

    /** Adds a statement that has succeeded, and returns the result for the client. */
    Result add(Entry entry, long parameterBytes, Result result, boolean hasCount) {
        Rows rows = result.rows();
        entry.count = hasCount ? result.updateCount() : -1;
        add(entry, parameterBytes);
        if (rows == null) {
            return result;
        }
        entry.rows = rows.tryDuplicate(MAX_RETAINED_BYTES);
        if (entry.rows != null) {
            bytes += MAX_RETAINED_BYTES;
            return result;
        }
        entry.rows = new DigestedRows(rows);
        return new Result(entry.rows, result.updateCount(), result.following(), result.tag());
    }

    /** Adds a statement whose error tells the client something about the data. */
    void addFailure(Entry entry, long parameterBytes, TarnException error) {
        entry.sqlState = error.sqlState();
        add(entry, parameterBytes);
    }

    private void add(Entry entry, long parameterBytes) {
        // The executions of a prepared statement share its text and its plan.
        boolean isRepeated =
                !entries.isEmpty() && entries.get(entries.size() - 1).sql.equals(entry.sql);
        bytes += ENTRY_BYTES + parameterBytes + (isRepeated ? 0 : BYTES_PER_CHARACTER * entry.sql.length());
        entry.reusable = Map.of();
        entries.add(entry);
    }

    /** Adds a change to the session that is not a statement. */
    void addChange(Runnable redo, Runnable undo) {
        Entry entry = new Entry("", null);
        entry.undo = Map.of(0L, undo);
        entry.redo = () -> {
            redo.run();
            entry.undo = Map.of(0L, undo);
        };
        add(entry, 0);
    }

    void addSavepoint(int id) {
        savepoints.put(id, null);
        addChange(() -> savepoints.put(id, host.repeatSavepoint(id)), () -> {});
    }

    /** Adds a rollback to a savepoint, or returns false if that precedes the log. */
    boolean addRollback(int id) {
        addChange(() -> Objects.requireNonNull(savepoints.get(id)).run(), () -> {});
        return savepoints.containsKey(id);
    }

    /**
     * Reports that the running statement is about to advance or set a sequence.
     *
     * @param markSession returns an action that restores the result of {@code currval}
     */
    void beforeChange(SequenceDef sequence, boolean sets, Supplier<Runnable> markSession) {
        Entry entry = running;
        long key = sets ? -sequence.counterId() : sequence.counterId();
        if (entry != null && !entry.undo.containsKey(key)) {
            Sequences counters = host.database().sequences();
            // A migration has locked a shared sequence that it sets.
            SequencePosition position = sets || !counters.isCommitted(sequence) ? counters.position(sequence) : null;
            Runnable restoreSession = markSession.get();
            entry.undo = entry.undo.isEmpty() ? new LinkedHashMap<>(2) : entry.undo;
            entry.undo.put(key, () -> {
                restoreSession.run();
                if (position != null && counters.exists(sequence)) {
                    counters.set(sequence, position, Cancellation.never());
                }
            });
        }
        if (sets) { // Later draws and moves must follow the new position.
            earlierMoves.removeIf(move -> move.counterId == sequence.counterId());
            Stream.concat(entries.stream(), Stream.of(entry, interrupted).filter(Objects::nonNull))
                    .filter(later -> !later.reusable.isEmpty())
                    .forEach(later -> later.reusable.remove(sequence.counterId()));
        }
    }

    /**
     * Adds a move that stays in effect, and that a replay therefore skips if it has the same position. Returns false if
     * no replay may pass the move, for example because it would have to draw from the earlier position.
     */
    boolean tryAddLastingMove(SequenceDef sequence, SequencePosition position) {
        if (running == null || isFull() || drawnIds.contains(sequence.counterId())) {
            return false;
        }
        bytes += ENTRY_BYTES;
        return lastingMoves.add(new Move(running, sequence.counterId(), position));
    }

    /** Returns whether the running statement repeats a lasting move. */
    boolean takeEarlierMove(SequenceDef sequence, SequencePosition position) {
        return running != null && earlierMoves.remove(new Move(running, sequence.counterId(), position));
    }

    /** Returns the next value of a sequence. A replay draws the same ones from a counter that it cannot set back. */
    long draw(SequenceDef sequence, boolean isInStage, LongSupplier next) {
        Entry entry = running;
        Sequences counters = host.database().sequences();
        if (entry == null || !counters.isCommitted(sequence)) {
            return next.getAsLong();
        }

        drawnIds.add(sequence.counterId());
        Draws earlier = entry.reusable.get(sequence.counterId());
        long value = earlier != null && !earlier.values.isEmpty() ? earlier.values.remove() : next.getAsLong();
        entry.drawn = entry.drawn.isEmpty() ? new HashMap<>(2) : entry.drawn;
        Deque<Long> values = entry.drawn.computeIfAbsent(
                        sequence.counterId(),
                        id -> new Draws(
                                sequence,
                                new ArrayDeque<>(1),
                                counters.rewindCount(sequence),
                                earlier == null ? isInStage : earlier.isStaged))
                .values;
        if (values.size() < MAX_DRAWS) {
            values.add(value);
            bytes += DRAW_BYTES;
        }
        return value;
    }

    /** Returns whether statements have drawn from a counter that other sessions use. */
    boolean hasSharedDraws() {
        return !drawnIds.isEmpty();
    }

    /** Makes the next replay draw new values, from those of a stage on, and after the last result that may show any. */
    void forgetDraws() {
        List<Entry> all =
                Stream.concat(entries.stream(), Stream.ofNullable(running)).toList();
        Set<Long> stagedIds = new HashSet<>();
        for (Entry entry : all) {
            entry.drawn.values().stream()
                    .filter(Draws::isStaged)
                    .forEach(draws -> stagedIds.add(draws.sequence.counterId()));
            if (!entry.drawn.isEmpty()) {
                entry.drawn.keySet().removeAll(stagedIds);
            }
        }
        for (int i = all.size() - 1; i >= 0 && all.get(i).rows == null; i--) {
            all.get(i).drawn = Map.of();
        }
    }

    /** Returns a random UUID. A replay returns the same ones. */
    UUID drawUuid(Supplier<UUID> next) {
        Entry entry = running;
        if (entry == null || entry.usedUuids == MAX_DRAWS) {
            return next.get();
        }
        if (entry.usedUuids == entry.uuids.size()) {
            entry.uuids = entry.uuids.isEmpty() ? new ArrayList<>(1) : entry.uuids;
            entry.uuids.add(next.get());
            bytes += DRAW_BYTES;
        }
        return entry.uuids.get(entry.usedUuids++);
    }

    /** Makes the session's generator return the same numbers in each run of the running statement. */
    void seed(Random generator) {
        Entry entry = running;
        if (entry != null && !entry.isSeeded) {
            entry.seed = entry.seed == 0 ? generator.nextLong() : entry.seed;
            entry.isSeeded = true;
            generator.setSeed(entry.seed);
        }
    }

    /** Undoes the effects from a position on that a rollback does not undo. The locks must still be held. */
    void rewind(Position from) {
        recent = from == recent ? recent : null;
        Sequences counters = host.database().sequences();
        List<Runnable> undo = new ArrayList<>();
        for (Entry entry : Stream.concat(entries.stream().skip(from.index), Stream.ofNullable(running))
                .toList()) {
            undo.addAll(entry.undo.values());
            entry.undo = Map.of();
            entry.usedUuids = 0;
            entry.isSeeded = false;
            if (!entry.drawn.isEmpty()) {
                entry.drawn
                        .values()
                        .removeIf(draws -> !counters.exists(draws.sequence)
                                || counters.rewindCount(draws.sequence) != draws.rewinds);
                entry.reusable = entry.drawn;
                entry.drawn = Map.of();
            }
        }
        earlierMoves.addAll(lastingMoves);
        Collections.reverse(undo);
        undo.forEach(Runnable::run);
    }

    /**
     * Runs the entries from a position on again. The transaction must have been rewound to it.
     *
     * @param toleratesCount tests whether the update count for a table may differ
     * @return the first statement whose result differs, or null
     */
    @Nullable
    String replay(Position from, Transaction transaction, LongPredicate toleratesCount, Cancellation cancellation) {
        interrupted = running;
        try {
            host.settings().changes().rollbackTo(from.settings);
            for (Entry entry : entries.subList(from.index, entries.size())) {
                running = entry;
                if (!repeat(entry, transaction, toleratesCount, cancellation)) {
                    return entry.sql;
                }
            }
            return null;
        } finally {
            running = interrupted;
            interrupted = null;
            savepoints.replaceAll((id, rollback) -> null);
        }
    }

    /** Runs an entry, and returns whether the client would have received the same result. */
    private boolean repeat(
            Entry entry, Transaction transaction, LongPredicate toleratesCount, Cancellation cancellation) {
        if (entry.call == null) {
            Objects.requireNonNull(entry.redo).run();
            return true;
        }
        long progress = transaction.migrations().progress();
        DigestedRows received = entry.rows == null ? null : DigestedRows.of(entry.rows);
        entry.rows = received;
        String sqlState = received == null ? entry.sqlState : received.failure;
        Result result;
        try {
            result = entry.call.repeat(cancellation);
            // A query fails in its execution or in a fetch, depending on whether it is streamed.
            try (Rows unread = sqlState == null ? null : result.rows()) {
                while (unread != null && unread.next()) {}
            }
        } catch (TarnException e) {
            // A client that sets savepoints might have recovered from the error.
            if ((sqlState == null && savepoints.isEmpty())
                    || e.isDeferred()
                    || e.code() == ErrorCode.FEATURE_NOT_SUPPORTED
                    || !DataStatement.dependsOnRow(e)) {
                throw e;
            }
            return e.sqlState().equals(sqlState);
        }
        Rows rows = result.rows();
        if (rows != null && received != null && sqlState == null) {
            // A query that uses no table, such as SELECT now(), sees the rows of others only through a setting.
            return received.continueWith(rows)
                    || (transaction.migrations().progress() == progress && !entry.readsSetting);
        }
        result.discard();
        return sqlState == null
                && (entry.count < 0
                        || entry.count == result.updateCount()
                        || (entry.tableId != null && toleratesCount.test(entry.tableId)));
    }
}
