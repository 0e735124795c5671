package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** Tests which reads cause a {@code SERIALIZABLE} transaction to fail and which do not. */
@OnBothEngines
class SerializableTest {
    /** A row count above the thresholds for row-by-row validation and for applying changes under the commit latch. */
    private static final int MANY = 1000;

    private static final ObjectName INDEX = new ObjectName("public", "I");

    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);

    @AfterEach
    void close() {
        db.checkInvariants();
        db.checkNoLeaks();
        db.close();
    }

    /** Creates an index on B and inserts the rows (0, 0), (10, 1), ..., (90, 9). */
    private void load(boolean unique) {
        execute(scope -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB(INDEX.name(), unique)));
        for (long i = 0; i < 10; i++) {
            db.load(10 * i, i);
        }
    }

    private Transaction serializable() {
        return db.database.begin(IsolationLevel.SERIALIZABLE, false);
    }

    private void execute(StatementBody<?> body) {
        db.run("other", () -> {
            Transaction other = db.begin();
            other.execute("other", Cancellation.never(), body);
            other.commit();
        });
    }

    private void commit(Transaction transaction) {
        db.run("commit", transaction::commit);
    }

    private String assertFails(Transaction transaction) {
        return assertFails(ErrorCode.SERIALIZATION_FAILURE, transaction::commit);
    }

    private static String assertFails(ErrorCode code, Runnable action) {
        TarnException e = assertThrows(TarnException.class, action::run);
        assertEquals(code, e.code(), e::toString);
        String message = e.getMessage();
        assertNotNull(message);
        return message;
    }

    private TableView view(Transaction transaction) {
        return transaction.view().table(db.table());
    }

    private IndexDef index() {
        IndexDef index = db.database.confirmed().catalog().index(INDEX);
        assertNotNull(index);
        return index;
    }

    private KeyRange keys(long low, long high) {
        return new KeyRange(db.key(low), true, db.key(high), true);
    }

    private KeyRange entries(long low, long high) {
        var codec = db.table().indexCodec(index());
        return new KeyRange(codec.encode(low), true, KeyRange.successorOfPrefix(codec.encode(high)), false);
    }

    private static int count(RowCursor cursor) {
        int count = 0;
        while (cursor.next()) {
            count++;
        }
        return count;
    }

    private void update(long a, long b) {
        execute(scope -> {
            byte[] old = scope.view().table(db.table()).get(db.key(a));
            assertNotNull(old);
            return TestRows.update(scope.rows(), db.table(), db.key(a), old, db.row(a, b));
        });
    }

    private void insert(long a, long b) {
        execute(scope -> {
            scope.rows().insert(db.table(), db.row(a, b));
            return 0;
        });
    }

    // Conflicts

    @Test
    void errorNamesRowAndTable() {
        load(false);
        Transaction transaction = serializable();
        view(transaction).get(db.key(10));
        db.insert(transaction, 11, 5L);
        update(10, 7);
        String message = assertFails(transaction);
        assertTrue(message.contains("(A)=(10)") && message.contains("table \"T\""), message);
        assertFalse(transaction.isActive());
    }

    @Test
    void lookupOfMissingRowConflictsWithInsert() {
        load(false);
        Transaction transaction = serializable();
        view(transaction).get(db.key(15));
        db.insert(transaction, 11, 5L);
        insert(15, 1);
        assertFails(transaction);
    }

    @Test
    void indexScanConflictsWithUpdateThatKeepsKey() {
        load(false);
        Transaction transaction = serializable();
        assertEquals(1, count(view(transaction).scan(index(), entries(3, 3), false)));
        db.insert(transaction, 11, 5L);
        update(30, 3); // Rewrites the row without changing its index entry.
        assertFails(transaction);
    }

    @Test
    void countConflictsWithAnyInsert() {
        load(false);
        Transaction transaction = serializable();
        assertEquals(10, view(transaction).count());
        db.insert(transaction, 11, 5L);
        insert(1000, 1);
        assertFails(transaction);
    }

    @Test
    void estimatesDoNotCountAsReads() {
        load(false);
        Transaction transaction = serializable();
        view(transaction).estimate();
        view(transaction).estimate(KeyRange.all());
        view(transaction).estimate(index(), KeyRange.all());
        db.insert(transaction, 11, 5L);
        insert(1000, 1);
        commit(transaction);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partialScanCoversOnlyVisitedRange(boolean descending) {
        load(false);
        long inside = descending ? 85 : 5;
        long outside = descending ? 5 : 85;
        Transaction winner = serializable();
        Transaction loser = serializable();
        for (Transaction transaction : new Transaction[] {winner, loser}) {
            RowCursor cursor = view(transaction).scan(KeyRange.all(), descending);
            assertTrue(cursor.next());
            assertTrue(cursor.next());
            db.insert(transaction, transaction == winner ? 41 : 42, 5L);
        }
        insert(outside, 1);
        commit(winner);
        insert(inside, 1);
        assertFails(loser);
    }

    @Test
    void tracksManyOpenScans() {
        load(false);
        Transaction transaction = serializable();
        RowCursor first = view(transaction).scan(KeyRange.all(), false);
        assertTrue(first.next());
        for (int i = 0; i < 100; i++) {
            RowCursor cursor = view(transaction).scan(keys(20, 30), false);
            assertTrue(cursor.next());
        }
        assertTrue(first.next()); // Continues after the scan's range was merged into the read set.
        db.insert(transaction, 41, 5L);
        insert(5, 1);
        assertFails(transaction);
    }

    @Test
    void readingOwnWritesDoesNotConflict() {
        load(false);
        Transaction transaction = serializable();
        db.insert(transaction, 11, 5L);
        view(transaction).get(db.key(11));
        commit(transaction);
        assertEquals(5L, db.rows().get(11L));
    }

    // Non-conflicts

    @Test
    void disjointRangesDoNotConflict() {
        load(false);
        Transaction transaction = serializable();
        count(view(transaction).scan(keys(0, 20), false));
        count(view(transaction).scan(index(), entries(0, 2), false));
        db.insert(transaction, 21, 5L);
        insert(25, 3);
        update(90, 8);
        commit(transaction);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void transactionWithoutWritesNeverFails(boolean readOnly) {
        load(false);
        Transaction transaction = db.database.begin(IsolationLevel.SERIALIZABLE, readOnly);
        view(transaction).get(db.key(10));
        assertEquals(10, view(transaction).count());
        update(10, 7);
        insert(11, 7);
        assertEquals(10, view(transaction).count());
        commit(transaction);
    }

    @ParameterizedTest
    @EnumSource
    void cascadingRollbackDoesNotAbortReaders(IsolationLevel level) {
        load(false);
        Transaction reader = db.database.begin(level, true);
        byte[] row = view(reader).get(db.key(10));
        Transaction writer = db.begin();
        db.update(writer, 10, 77L);
        Call<?> commit = db.scheduler.actor("writer").call(writer::commit);
        assertTrue(commit.isBlocked());
        assertArrayEquals(
                row, reader.queryView(Cancellation.never()).table(db.table()).get(db.key(10)), "prepared");
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
        assertArrayEquals(
                row, reader.queryView(Cancellation.never()).table(db.table()).get(db.key(10)), "rolled back");
        reader.commit();
    }

    // Large read and write sets

    private void insertMany(long from) {
        execute(scope -> {
            for (long i = 0; i < MANY; i++) {
                scope.rows().insert(db.table(), db.row(from + i, 100 + i));
            }
            return 0;
        });
    }

    @Test
    void manyChangesElsewhereDoNotConflict() {
        load(false);
        Transaction transaction = serializable();
        view(transaction).get(db.key(10));
        count(view(transaction).scan(keys(20, 50), false));
        count(view(transaction).scan(index(), entries(3, 5), false));
        db.insert(transaction, 11, 50L);
        insertMany(1000);
        commit(transaction);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void oneOfManyChangesConflicts(int read) {
        load(false);
        db.load(5000, 77);
        Transaction transaction = serializable();
        switch (read) {
            case 0 -> view(transaction).get(db.key(1500));
            case 1 -> count(view(transaction).scan(keys(1990, 3000), false));
            case 2 -> count(view(transaction).scan(index(), entries(150, 151), false));
            default -> count(view(transaction).scan(index(), entries(77, 77), false));
        }
        db.insert(transaction, 11, 50L);
        insertMany(1000);
        update(5000, 77);
        if (read < 3) {
            String message = assertFails(transaction);
            assertTrue(message.contains("table \"T\""), message);
        } else {
            assertTrue(assertFails(transaction).contains("(B)=(77)"), "the row changed, its entry did not");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void validatesLargeTransaction(boolean conflict) {
        load(false);
        Transaction transaction = serializable();
        count(view(transaction).scan(keys(0, 50), false));
        transaction.execute("many", Cancellation.never(), scope -> {
            for (long i = 0; i < MANY; i++) {
                scope.rows().insert(db.table(), db.row(5000 + i, i));
            }
            return 0;
        });
        insertMany(1000);
        if (conflict) {
            insert(7, 7);
            assertFails(transaction);
        } else {
            commit(transaction);
            assertEquals(10 + 2 * MANY, db.rows().size());
        }
    }

    @Test
    void validatesLargeReadSet() {
        load(false);
        insertMany(1000);
        Transaction transaction = serializable();
        for (long i = 1000; i < 1000 + MANY; i += 2) {
            view(transaction).get(db.key(i));
        }
        db.insert(transaction, 11, 50L);
        update(1500, 3);
        assertFails(transaction);
    }

    // Schema changes

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void droppedIndexConflictsOnlyIfTableChanged(boolean rowChanged) {
        load(false);
        Transaction transaction = serializable();
        count(view(transaction).scan(index(), entries(3, 3), false));
        execute(scope -> {
            Drops.index(scope.schema(), INDEX);
            return 0;
        });
        db.insert(transaction, 11, 50L);
        if (rowChanged) {
            update(90, 50); // Without the index, any changed row counts as a conflict.
            assertFails(transaction);
        } else {
            commit(transaction);
        }
    }

    /** Creates table U with the same columns as T. */
    private TableDef createOther() {
        ObjectName name = new ObjectName("public", "U");
        execute(scope ->
                scope.schema().createTable(new TableSpec(name, db.table().columns(), List.of(0), "U_PKEY", List.of())));
        TableDef other = db.database.confirmed().catalog().table(name);
        assertNotNull(other);
        return other;
    }

    /** The type change re-encodes the primary keys, so keys from the two versions are not comparable. */
    @Test
    void readConflictsWithKeyTypeChange() {
        TableDef other = createOther();
        execute(scope -> {
            scope.rows().insert(other, db.row(-1, 1L)); // The old and new encodings of the key differ.
            return 0;
        });
        Transaction transaction = serializable();
        transaction.view().table(other).get(db.key(-1));
        db.insert(transaction, 11, 50L);
        execute(scope ->
                scope.schema().alterTable(other, new TableAlteration.ChangeType(0, SqlType.NUMERIC, ZoneOffset.UTC)));
        assertTrue(assertFails(transaction).contains("table \"U\""));
    }

    @Test
    void readConflictsWithDropTable() {
        load(false);
        TableDef other = createOther();
        Transaction transaction = serializable();
        transaction.view().table(other).get(db.key(1));
        db.insert(transaction, 11, 50L);
        execute(scope -> {
            Drops.table(scope.schema(), other);
            return 0;
        });
        assertTrue(assertFails(transaction).contains("Table \"U\""));
    }

    // Duplicate keys

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void duplicateNewerThanSnapshotIsSerializationFailure(boolean primary) {
        load(true);
        long lastKey = 200;
        for (IsolationLevel level : IsolationLevel.values()) {
            long key = ++lastKey;
            Transaction transaction = db.database.begin(level, false);
            view(transaction).get(db.key(0));
            insert(key, key);
            assertFails(
                    level == IsolationLevel.SERIALIZABLE ? ErrorCode.SERIALIZATION_FAILURE : ErrorCode.UNIQUE_VIOLATION,
                    () -> db.insert(transaction, primary ? key : 300, primary ? 300 : key));
            transaction.rollback();
        }
    }
}
