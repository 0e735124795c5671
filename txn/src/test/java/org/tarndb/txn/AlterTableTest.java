package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.ManualBuild;

/** Tests {@code ALTER TABLE} with concurrent writers, readers and index builds. */
@OnBothEngines
class AlterTableTest {
    private static final TableAlteration ADD_C =
            new TableAlteration.AddColumn(new ColumnDef("C", SqlType.INTEGER, false, "7"), 7L);
    private static final TableAlteration DROP_B = new TableAlteration.DropColumn(1, false);
    private static final TableAlteration DROP_B_CASCADE = new TableAlteration.DropColumn(1, true);
    private static final TableAlteration B_NOT_NULL =
            new TableAlteration.ChangeColumn(1, new ColumnDef("B", SqlType.INTEGER, false, null));
    private static final TableAlteration B_TO_BIGINT =
            new TableAlteration.ChangeType(1, SqlType.BIGINT, ZoneOffset.UTC);
    private static final TableAlteration B_TO_NUMERIC =
            new TableAlteration.ChangeType(1, SqlType.NUMERIC, ZoneOffset.UTC);
    private static final TableAlteration A_TO_SMALLINT =
            new TableAlteration.ChangeType(0, SqlType.SMALLINT, ZoneOffset.UTC);

    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT.withStepRows(2));

    @AfterEach
    void checkAndClose() {
        db.checkInvariants();
        db.close();
    }

    private static TableDef alter(Transaction transaction, TableAlteration alteration) {
        return transaction.execute("ALTER TABLE", Cancellation.never(), statement -> {
            TableDef table = statement.view().catalog().table(TestDatabase.T);
            assertNotNull(table);
            return statement.schema().alterTable(table, alteration);
        });
    }

    private void commit(Transaction transaction) {
        db.run("commit", transaction::commit);
    }

    private void commitAlteration(TableAlteration alteration) {
        db.run("alter", () -> alterAndCommit(alteration));
    }

    private void alterAndCommit(TableAlteration alteration) {
        Transaction transaction = db.begin();
        try {
            alter(transaction, alteration);
            transaction.commit();
        } finally {
            transaction.rollback();
        }
    }

    /** Acknowledges journal records until no commit is pending. */
    private void finish() {
        while (!db.journal.pendingCsns().isEmpty()) {
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
    }

    /** Inserts a row using {@code planned}, which may be an outdated table definition. */
    private static void insert(Transaction transaction, TableDef planned, @Nullable Object... values) {
        transaction.execute("INSERT", Cancellation.never(), statement -> {
            statement.rows().insert(planned, planned.layout().encode(values));
            return 0;
        });
    }

    /** Returns the confirmed rows as text. */
    private String rows() {
        TableVersion version = db.database.confirmedVersion().table(db.table().id());
        assertNotNull(version);
        List<List<Object>> rows = new ArrayList<>();
        Cursor<byte[]> cursor = version.rows().cursor(KeyRange.all());
        while (cursor.next()) {
            rows.add(new ArrayList<>(Arrays.asList(db.table().layout().decode(cursor.value()))));
        }
        return rows.toString();
    }

    private static void assertFails(ErrorCode code, Call<?> call) {
        assertEquals(code, call.failure(TarnException.class).code());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void alterationWaitsForOpenWriter(boolean add) {
        db.load(1, 10);
        TableDef before = db.table();
        Transaction writer = db.begin();
        insert(writer, before, 2L, 20L);
        Call<?> alter = db.scheduler.actor("alter").call(() -> alterAndCommit(add ? ADD_C : DROP_B));
        assertTrue(alter.isBlocked());
        insert(writer, before, 3L, 30L);
        commit(writer);
        finish();
        alter.result();
        assertEquals(add ? "[[1, 10, 7], [2, 20, 7], [3, 30, 7]]" : "[[1], [2], [3]]", rows());
    }

    @Test
    void readSnapshotKeepsOldColumns() {
        db.load(1, 10);
        TableDef before = db.table();
        Transaction reader = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        assertEquals(2, columnsIn(reader));
        commitAlteration(DROP_B);
        commitAlteration(ADD_C);
        assertEquals(2, columnsIn(reader));
        assertEquals(10, before.layout().getLong(row(reader, before), 1));
        assertFails(ErrorCode.SCHEMA_CHANGED, db.scheduler.actor("insert").call(() -> insert(reader, before, 2L, 20L)));
        assertEquals("[[1, 7]]", rows());
    }

    private static int columnsIn(Transaction transaction) {
        TableDef table = transaction.view().catalog().table(TestDatabase.T);
        assertNotNull(table);
        return table.columns().size();
    }

    private byte[] row(Transaction reader, TableDef table) {
        byte[] row = reader.view().table(table).get(db.key(1));
        assertNotNull(row);
        return row;
    }

    /** The constraint must also apply to a statement that was planned before it was added. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void setNotNullWaitsForWritersAndConstrainsLaterOnes(boolean readCommitted) {
        db.load(1, 10);
        TableDef before = db.table();
        Transaction snapshot = db.database.begin(
                readCommitted ? IsolationLevel.READ_COMMITTED : IsolationLevel.REPEATABLE_READ, false);
        snapshot.view();
        Transaction writer = db.begin();
        insert(writer, before, 2L, 20L);
        Call<?> alter = db.scheduler.actor("alter").call(() -> alterAndCommit(B_NOT_NULL));
        assertTrue(alter.isBlocked());
        int[] runs = new int[1];
        Call<?> late = db.scheduler
                .actor("late")
                .call(() -> snapshot.execute("INSERT", Cancellation.never(), statement -> {
                    runs[0]++;
                    TableDef seen = statement.view().catalog().table(TestDatabase.T);
                    assertNotNull(seen);
                    boolean mayBeNull = seen.columns().get(1).nullable();
                    statement.rows().insert(seen, seen.layout().encode(new Object[] {3L, mayBeNull ? null : 30L}));
                    return 0;
                }));
        assertTrue(late.isBlocked());
        commit(writer);
        finish();
        alter.result();
        if (readCommitted) {
            late.result();
            assertEquals(2, runs[0]);
            commit(snapshot);
            assertEquals("[[1, 10], [2, 20], [3, 30]]", rows());
        } else {
            assertFails(ErrorCode.SCHEMA_CHANGED, late);
            assertEquals("[[1, 10], [2, 20]]", rows());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"add", "drop", "not null", "type", "key type"})
    void journalRejectionRollsBackAlterationAndDependentWrites(String kind) {
        db.load(1, 10, 2, 20);
        TableAlteration alteration = switch (kind) {
            case "add" -> ADD_C;
            case "drop" -> DROP_B;
            case "not null" -> B_NOT_NULL;
            case "type" -> B_TO_BIGINT;
            default -> A_TO_SMALLINT;
        };
        TableDef before = db.table();
        Transaction transaction = db.begin();
        alter(transaction, alteration);
        Call<?> commit = db.scheduler.actor("commit").call(transaction::commit);
        Transaction other = db.begin();
        TableDef prepared = db.table();
        Object[] row = kind.equals("drop")
                ? new Object[] {3L}
                : kind.equals("add") ? new Object[] {3L, 30L, 3L} : new Object[] {3L, 30L};
        Call<?> cascade = db.scheduler.actor("cascade").call(() -> {
            insert(other, prepared, row);
            other.commit();
        });
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        assertFails(ErrorCode.COMMIT_ROLLED_BACK, commit);
        // After a rewrite, the insert itself waits for the outcome.
        assertFails(kind.equals("key type") ? ErrorCode.DEPENDENCY_ROLLED_BACK : ErrorCode.COMMIT_ROLLED_BACK, cascade);
        assertEquals("[[1, 10], [2, 20]]", rows());
        assertEquals(before.columns(), db.table().columns());
        commitAlteration(alteration);
    }

    @Test
    void serializesAlterationsOfSameTable() {
        db.load(1, 10);
        Transaction first = db.begin();
        alter(first, ADD_C);
        Call<?> second = db.scheduler.actor("second").call(() -> alterAndCommit(DROP_B));
        assertTrue(second.isBlocked());
        commit(first);
        finish();
        second.result();
        assertEquals("[[1, 7]]", rows());
    }

    @Test
    void rejectsAlterationFromStaleSnapshot() {
        db.load(1, 10);
        Transaction late = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        late.view();
        commitAlteration(ADD_C);
        Call<?> drop = db.scheduler.actor("drop").call(() -> alter(late, DROP_B));
        assertFails(ErrorCode.SCHEMA_CHANGED, drop);
        Transaction rewriting = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        rewriting.view();
        db.run("insert", () -> {
            Transaction other = db.begin();
            insert(other, db.table(), 2L, 20L, 2L);
            other.commit();
        });
        assertFails(
                ErrorCode.SERIALIZATION_FAILURE,
                db.scheduler.actor("type").call(() -> alter(rewriting, A_TO_SMALLINT)));
    }

    /** The step must catch up with rows whose layout did not exist when its scan started. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void buildSurvivesAddedAndDroppedColumns(int stepsBefore) {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10, 2, 20, 3, 30, 4, 40, 5, 50, 6, 60);
        Job build = db.startBuild("I", true);
        ManualBuild steps = new ManualBuild(db, new ObjectName("public", "I"), JobOptions.DEFAULT.withStepRows(2));
        for (int i = 0; i < stepsBefore; i++) {
            steps.step();
            db.scheduler.runUntilIdle();
        }
        db.load(7, 70);
        boolean[] done = new boolean[1];
        steps.step(() -> {
            if (!done[0]) {
                done[0] = true;
                commitAlteration(ADD_C);
                insertUpdateAndCommit(db.begin());
                commitAlteration(new TableAlteration.AddColumn(new ColumnDef("D", SqlType.INTEGER, true, null), null));
                commitAlteration(new TableAlteration.DropColumn(2, false));
            }
        });
        if (!done[0]) {
            commitAlteration(ADD_C);
        }
        for (int i = 0; i < 20 && steps.step() != ManualBuild.Outcome.COMPLETE; i++) {
            db.scheduler.runUntilIdle();
            db.checkInvariants();
        }
        db.run("activate", steps::activate);
        assertTrue(db.entries("I").contains("(70, 7)"));
        TableDef table = db.table();
        assertTrue(table.indexes().get(0).isActive());
    }

    private void insertUpdateAndCommit(Transaction transaction) {
        insert(transaction, db.table(), 0L, 5L, 1L);
        transaction.execute("UPDATE", Cancellation.never(), statement -> {
            byte[] old = statement.view().table(db.table()).get(db.key(1));
            assertNotNull(old);
            return TestRows.update(
                    statement.rows(),
                    db.table(),
                    db.key(1),
                    old,
                    db.table().layout().encode(new Object[] {1L, 11L, 1L}));
        });
        commit(transaction);
    }

    /** The write set is large enough to be applied outside the commit latch, and uses a layout that the tip lacks. */
    @Test
    void largeTransactionAltersAndWritesDuringBuild() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10);
        db.startBuild("I", true);
        Transaction large = db.begin();
        TableDef table = alter(large, ADD_C);
        for (long a = 100; a < 300; a++) {
            insert(large, table, a, a, a);
        }
        commit(large);
        assertEquals(3, db.table().columns().size());
        assertEquals(201, db.database.confirmed().table(db.table()).count());
    }

    @Test
    void dropColumnConflictsWithBuildOnThatColumn() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10);
        TableDef before = db.table();
        Transaction drop = db.begin();
        Savepoint start = drop.savepoint();
        alter(drop, DROP_B);
        assertFails(ErrorCode.OBJECT_IN_USE, startBuildOnB());
        drop.rollbackTo(start);
        db.startBuild("I", false);
        commit(drop);

        assertFails(ErrorCode.OBJECT_IN_USE, db.scheduler.actor("type").call(() -> alterAndCommit(B_TO_NUMERIC)));
        commitAlteration(DROP_B_CASCADE);
        assertFalse(db.indexExists("I"));
        assertFails(
                ErrorCode.SCHEMA_CHANGED,
                db.scheduler
                        .actor("register")
                        .call(() -> db.database.jobs().start(before, TestDatabase.indexOnB("J", false))));
    }

    @Test
    void typeChangeConflictsWithBuildOnThatColumn() {
        db.load(1, 10, 2, 20, 3, 30);
        Transaction typeChange = db.begin();
        alter(typeChange, B_TO_NUMERIC);
        assertFails(ErrorCode.OBJECT_IN_USE, startBuildOnB());
        commit(typeChange);
        assertEquals("[[1, 10], [2, 20], [3, 30]]", rows());
    }

    @Test
    void restartsDropColumnIfBuildStartsDuringTheStatement() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10);
        Transaction drop = db.begin();
        List<Job> builds = new ArrayList<>();
        db.run(
                "drop",
                () -> drop.execute("ALTER TABLE", Cancellation.never(), statement -> {
                    statement
                            .schema()
                            .alterTable(
                                    Objects.requireNonNull(
                                            statement.view().catalog().table(TestDatabase.T)),
                                    DROP_B_CASCADE);
                    return builds.isEmpty()
                            && builds.add(db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", false)));
                }));
        commit(drop);
        assertFalse(db.indexExists("I"));
        assertEquals("[[1]]", rows());
    }

    private Call<?> startBuildOnB() {
        return db.scheduler
                .actor("build")
                .call(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", false)));
    }

    @Test
    void droppingTheColumnCancelsTheBuild() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10, 2, 20, 3, 30);
        Job build = db.startBuild("I", false);
        commitAlteration(DROP_B_CASCADE);
        db.scheduler.background("tarn-job-I").proceed();
        db.scheduler.runUntilIdle();
        assertTrue(build.isEnded());
        assertEquals("[[1], [2], [3]]", rows());
    }

    @Test
    void tableRewriteBlocksWritersUntilCommit() {
        db.load(1, 10, 2, 20);
        Transaction typeChange = db.begin();
        alter(typeChange, A_TO_SMALLINT);
        Call<?> insert = db.scheduler.actor("insert").call(() -> {
            Transaction other = db.begin();
            db.insert(other, 3, 30L);
            other.commit();
        });
        assertTrue(insert.isBlocked());
        commit(typeChange);
        finish();
        assertEquals(SqlType.SMALLINT, db.table().columns().get(0).type());
        insert.failure(); // The insert was planned with the old key type, so it may fail or be retried.
        assertTrue(rows().startsWith("[[1, 10], [2, 20]"));
    }

    /** The new BIGINT key encodes to the same bytes as the old INTEGER index entry of row (1, 0). */
    @Test
    void entryFromBeforeRewriteIsNotFalseDuplicate() {
        long sameBytes = 0x8000_0001L;
        db.run("index", () -> {
            Transaction transaction = db.begin();
            transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    statement ->
                            statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
            transaction.commit();
        });
        db.load(1, 0);
        Transaction transaction = db.begin();
        TableDef rewritten = alter(transaction, B_TO_BIGINT);
        insert(transaction, rewritten, 5L, sameBytes);
        commit(transaction);
        assertEquals(2, db.rows().size());
    }
}
