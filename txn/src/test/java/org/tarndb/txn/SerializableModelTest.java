package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * Interleaves random {@code SERIALIZABLE} transactions on one thread. Committed transactions must read the same values
 * when replayed serially in commit order. A transaction may fail only if another one changed data that it read or
 * wrote.
 */
class SerializableModelTest {
    private static final int KEYS = 24;
    private static final int VALUES = 6;
    private static final int EVENTS = 80;

    /** A model row. Rows are compared by identity, as in the engine. */
    private static final class Row {
        final long a;
        final long b;

        Row(long a, long b) {
            this.a = a;
            this.b = b;
        }
    }

    /** A range read by primary key or through the index. A scan that hit its limit covers only the part it read. */
    private record Read(
            boolean byIndex, Position from, Position to, boolean descending, int limit, List<String> result) {
        boolean covers(Row row) {
            Position position = Position.of(byIndex, row);
            return position.compareTo(from) >= 0 && position.compareTo(to) <= 0;
        }
    }

    /** A position in scan order. For primary key scans, {@code b} is 0. */
    private record Position(long b, long a) implements Comparable<Position> {
        static Position of(boolean byIndex, Row row) {
            return new Position(byIndex ? row.b : 0, row.a);
        }

        @Override
        public int compareTo(Position other) {
            return b != other.b ? Long.compare(b, other.b) : Long.compare(a, other.a);
        }
    }

    private record Write(long a, @Nullable Row row) {}

    /** A real transaction with its expected snapshot, reads and writes. */
    private final class ActiveTransaction {
        final Transaction transaction = database.begin(IsolationLevel.SERIALIZABLE, false);

        @Nullable
        NavigableMap<Long, Row> snapshot;

        final Map<Long, @Nullable Row> own = new HashMap<>();
        final List<Read> reads = new ArrayList<>();
        final List<Object> history = new ArrayList<>();

        NavigableMap<Long, Row> snapshot() {
            if (snapshot == null) {
                snapshot = new TreeMap<>(committed);
            }
            return snapshot;
        }

        NavigableMap<Long, Row> seen() {
            NavigableMap<Long, Row> seen = new TreeMap<>(snapshot());
            own.forEach((a, row) -> apply(seen, a, row));
            return seen;
        }

        /** Returns whether any range that was read has changed since the snapshot. */
        boolean conflicts() {
            for (long a = 0; a < KEYS; a++) {
                Row before = snapshot().get(a);
                Row now = committed.get(a);
                if (before != now) {
                    for (Read read : reads) {
                        if ((before != null && read.covers(before)) || (now != null && read.covers(now))) {
                            return true;
                        }
                    }
                }
            }
            return false;
        }
    }

    @SuppressWarnings("NullAway.Init")
    private Database database;

    private final NavigableMap<Long, Row> committed = new TreeMap<>();
    /** The result of replaying the committed transactions serially. */
    private final NavigableMap<Long, Row> serial = new TreeMap<>();

    private final List<ActiveTransaction> running = new ArrayList<>();
    private Random random = new Random(0);
    private int commits;

    static Stream<Long> seeds() {
        long count = Long.getLong("tarn.test.seeds", 150);
        return Stream.iterate(1L, seed -> seed + 1).limit(count);
    }

    private static void apply(Map<Long, Row> rows, long a, @Nullable Row row) {
        if (row == null) {
            rows.remove(a);
        } else {
            rows.put(a, row);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void commitsAreSerializableAndFailuresAreJustified(long seed) {
        database = Database.openInMemory(
                "model",
                TestDatabase.withTemporaryDirectory(new SimulatedFileSystem()).env(seed),
                TestStorage.forSeed(seed).options());
        random = new Random(seed);
        createTable();
        try {
            for (int i = 0; i < EVENTS; i++) {
                event();
            }
            running.forEach(transaction -> transaction.transaction.rollback());
            assertTrue(commits > 0);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        } finally {
            database.close();
        }
    }

    private void createTable() {
        Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        transaction.execute("create", Cancellation.never(), scope -> {
            TableDef created = scope.schema()
                    .createTable(new TableSpec(
                            TestDatabase.T,
                            List.of(
                                    new ColumnDef("A", SqlType.INTEGER, false, null),
                                    new ColumnDef("B", SqlType.INTEGER, false, null)),
                            List.of(0),
                            "T_PKEY",
                            List.of()));
            return scope.schema()
                    .indexes()
                    .createIndex(created, new IndexSpec("I", List.of(new IndexColumn(1, false, false)), false, false));
        });
        transaction.commit();
        transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        for (long a = 0; a < KEYS; a += 2) {
            Row row = new Row(a, a % VALUES);
            transaction.execute("load", Cancellation.never(), scope -> {
                scope.rows().insert(table(), encode(row));
                return 0;
            });
            committed.put(a, row);
            serial.put(a, row);
        }
        transaction.commit();
    }

    private TableDef table() {
        return Objects.requireNonNull(database.confirmed().catalog().table(TestDatabase.T));
    }

    private IndexDef index() {
        return Objects.requireNonNull(database.confirmed().catalog().index(new ObjectName("public", "I")));
    }

    private byte[] encode(Row row) {
        return table().layout().encode(new Object[] {row.a, row.b});
    }

    private byte[] key(long a) {
        return table().keyCodec().encode(a);
    }

    private void event() {
        if (running.isEmpty() || (running.size() < 4 && random.nextInt(4) == 0)) {
            running.add(new ActiveTransaction());
            return;
        }
        ActiveTransaction chosen = running.get(random.nextInt(running.size()));
        switch (random.nextInt(10)) {
            case 0 -> end(chosen);
            case 1, 2 -> get(chosen);
            case 3, 4 -> scan(chosen, false);
            case 5, 6 -> scan(chosen, true);
            default -> write(chosen);
        }
    }

    private void get(ActiveTransaction active) {
        long a = random.nextInt(KEYS);
        Row expected = active.seen().get(a);
        byte[] found = active.transaction.view().table(table()).get(key(a));
        assertEquals(text(expected), found == null ? "none" : text(found), "get " + a);
        if (!active.own.containsKey(a)) {
            recordRead(
                    active,
                    new Read(
                            false,
                            new Position(0, a),
                            new Position(0, a),
                            false,
                            1,
                            expected == null ? List.of() : List.of(text(expected))));
        }
    }

    private static void recordRead(ActiveTransaction active, Read read) {
        active.reads.add(read);
        active.history.add(read);
    }

    private void scan(ActiveTransaction active, boolean byIndex) {
        int bound = byIndex ? VALUES : KEYS;
        long low = random.nextInt(bound);
        long high = low + random.nextInt(bound / 2);
        boolean descending = random.nextBoolean();
        int limit = random.nextBoolean() ? Integer.MAX_VALUE : 1 + random.nextInt(3);
        Position from = byIndex ? new Position(low, 0) : new Position(0, low);
        Position to = byIndex ? new Position(high, KEYS) : new Position(0, high);
        Read request = new Read(byIndex, from, to, descending, limit, List.of());
        List<Row> expected = run(request, active.seen());
        assertEquals(
                expected.stream().map(SerializableModelTest::text).toList(),
                scan(active, request, low, high),
                request::toString);
        if (expected.size() == limit) {
            Position last = Position.of(byIndex, expected.get(limit - 1));
            from = descending ? last : from;
            to = descending ? to : last;
        }
        recordRead(
                active,
                new Read(
                        byIndex,
                        from,
                        to,
                        descending,
                        limit,
                        expected.stream().map(SerializableModelTest::text).toList()));
    }

    /** Evaluates a read against model rows. */
    private static List<Row> run(Read read, Map<Long, Row> rows) {
        TreeMap<Position, Row> ordered = new TreeMap<>();
        rows.values().forEach(row -> {
            if (read.covers(row)) {
                ordered.put(Position.of(read.byIndex, row), row);
            }
        });
        return (read.descending ? ordered.descendingMap() : ordered)
                .values().stream().limit(read.limit).toList();
    }

    private List<String> scan(ActiveTransaction active, Read request, long low, long high) {
        TableView view = active.transaction.view().table(table());
        RowCursor cursor;
        if (request.byIndex) {
            byte[] from = table().indexCodec(index()).encode(low);
            byte[] to = KeyRange.successorOfPrefix(table().indexCodec(index()).encode(high));
            cursor = view.scan(index(), new KeyRange(from, true, to, false), request.descending);
        } else {
            cursor = view.scan(new KeyRange(key(low), true, key(high), true), request.descending);
        }
        List<String> rows = new ArrayList<>();
        while (rows.size() < request.limit && cursor.next()) {
            rows.add(text(cursor.row()));
        }
        return rows;
    }

    /** Inserts, updates or deletes a random row unless another transaction has locked it. */
    private void write(ActiveTransaction active) {
        long a = random.nextInt(KEYS);
        if (running.stream().anyMatch(other -> other != active && other.own.containsKey(a))) {
            return;
        }
        Row old = active.seen().get(a);
        boolean changedSince = !active.own.containsKey(a) && active.snapshot().get(a) != committed.get(a);
        if (old != null && !active.own.containsKey(a)) {
            recordRead(active, new Read(false, new Position(0, a), new Position(0, a), false, 1, List.of(text(old))));
        }
        Row row = old != null && random.nextInt(3) == 0 ? null : new Row(a, random.nextInt(VALUES));
        Runnable statement = () -> active.transaction.execute("write " + a, Cancellation.never(), scope -> {
            if (old == null) {
                scope.rows().insert(table(), encode(Objects.requireNonNull(row)));
                return true;
            }
            byte[] oldRow = Objects.requireNonNull(scope.view().table(table()).get(key(a)));
            return row == null
                    ? TestRows.delete(scope.rows(), table(), key(a), oldRow)
                    : TestRows.update(scope.rows(), table(), key(a), oldRow, encode(row));
        });
        if (changedSince && (old != null || committed.containsKey(a))) {
            assertFails(statement);
            running.remove(active);
            return;
        }
        statement.run();
        active.own.put(a, row);
        active.history.add(new Write(a, row));
    }

    private void assertFails(Runnable action) {
        TarnException e = assertThrows(TarnException.class, action::run);
        assertEquals(ErrorCode.SERIALIZATION_FAILURE, e.code(), e::toString);
    }

    private void end(ActiveTransaction active) {
        running.remove(active);
        if (random.nextInt(5) == 0) {
            active.transaction.rollback();
            return;
        }
        boolean conflict = !active.own.isEmpty() && active.conflicts();
        if (conflict) {
            assertFails(active.transaction::commit);
            return;
        }
        active.transaction.commit();
        commits++;
        if (!active.own.isEmpty()) {
            replay(active);
        }
    }

    /** Replays the transaction after all earlier commits and checks that its reads return the same results. */
    private void replay(ActiveTransaction active) {
        for (Object operation : active.history) {
            if (operation instanceof Write write) {
                apply(serial, write.a, write.row);
            } else if (operation instanceof Read read) {
                assertEquals(
                        read.result,
                        run(read, serial).stream()
                                .map(SerializableModelTest::text)
                                .toList(),
                        read::toString);
            } else {
                fail("unknown operation: " + operation);
            }
        }
        active.own.forEach((a, row) -> apply(committed, a, row));
    }

    private static String text(@Nullable Row row) {
        return row == null ? "none" : "(" + row.a + ", " + row.b + ")";
    }

    private String text(byte[] row) {
        Object[] values = table().layout().decode(row);
        return "(" + values[0] + ", " + values[1] + ")";
    }
}
