package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/** Tests that {@code REINDEX} repairs a corrupt index despite concurrent writes, DDL and failures. */
@OnBothEngines
class ReindexTest {
    private static final ObjectName INDEX = new ObjectName("public", "I");
    private static final JobOptions ONE_ROW_STEPS = JobOptions.DEFAULT.withStepRows(1);

    private TestDatabase db = new TestDatabase(1, ONE_ROW_STEPS);

    private void createIndexedTable(boolean unique, long... pairs) {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(pairs);
        commit(transaction -> transaction.execute(
                "CREATE INDEX",
                Cancellation.never(),
                statement -> statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", unique))));
    }

    private void commit(Consumer<Transaction> body) {
        db.run("commit", () -> {
            Transaction transaction = db.begin();
            body.accept(transaction);
            transaction.commit();
        });
    }

    private IndexDef index(DatabaseVersion version) {
        IndexDef index = version.catalog().index(INDEX);
        assertTrue(index != null);
        return index;
    }

    /** Commits a change to the index entries without changing the rows. */
    private void corrupt(UnaryOperator<SortedStore> change) {
        db.run(
                "damage",
                () -> db.database
                        .pipeline()
                        .prepare(
                                new Preparation() {
                                    @Override
                                    public DatabaseVersion applyTo(DatabaseVersion tip) {
                                        IndexDef index = index(tip);
                                        TableVersion table = tip.table(index.tableId());
                                        assertTrue(table != null);
                                        IndexVersion before = table.index(index.id());
                                        assertTrue(before != null);
                                        return tip.withTable(
                                                index.tableId(),
                                                table.withIndex(new IndexVersion(
                                                        index.id(), change.apply(before.entries()), BuildCursor.END)));
                                    }

                                    @Override
                                    public JournalRecord record() {
                                        return CommitRecord.encode(Changes.NONE);
                                    }
                                },
                                null)
                        .awaitConfirmed(db.database.env().waits()));
    }

    private byte[] entry(long b, long a) {
        IndexEntries entries = db.table().entries(index(db.database.pipeline().tip()));
        byte[] key = entries.key(db.row(a, b));
        assertTrue(key != null);
        return IndexEntries.join(key, db.key(a));
    }

    private Job start() {
        Job[] build = new Job[1];
        db.run(
                "REINDEX",
                () -> build[0] = db.database
                        .jobs()
                        .startReindex(
                                db.table(),
                                index(db.database.pipeline().tip()),
                                "",
                                new TreeMap<>(),
                                null,
                                Cancellation.never()));
        return build[0];
    }

    /** Runs the build thread until it blocks. */
    private void runBuild() {
        Actor thread = db.scheduler.background("tarn-job");
        thread.proceed();
        db.scheduler.runUntilIdle();
    }

    private void finish(Job build, JobPhase expected) {
        for (int i = 0; i < 50 && !build.isEnded(); i++) {
            runBuild();
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
        assertEquals(
                expected,
                build.status().phase(),
                () -> String.valueOf(build.status().error()));
        assertEquals(1, db.table().indexes().size(), "the replacement is gone");
    }

    private void assertIndexMatchesRows() {
        Set<String> expected = new TreeSet<>();
        db.rows().forEach((a, b) -> expected.add("(" + (b.equals("NULL") ? null : b) + ", " + a + ")"));
        assertEquals(expected, db.entries("I"));
        db.checkInvariants();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairsCorruptIndex(boolean unique) {
        createIndexedTable(unique, 1, 10, 2, 20, 3, 30);
        long id = index(db.database.pipeline().tip()).id();
        corrupt(entries -> entries.remove(entry(20, 2)).put(entry(99, 3), new byte[0]));
        assertNotEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), db.entries("I"));
        Job build = start();
        assertEquals(Set.of("(10, 1)", "(30, 3)", "(99, 3)"), db.entries("I"), "the old entries stay in use");
        commit(transaction -> db.insert(transaction, 4, 40L));
        runBuild();
        db.journal.acknowledgeAll();
        commit(transaction -> db.update(transaction, 1, 11L));
        finish(build, JobPhase.DONE);
        assertEquals(id, index(db.database.confirmedVersion()).id(), "the index keeps its ID");
        assertIndexMatchesRows();
        db.close();
    }

    @Test
    void retriesActivationAfterCascadingRollback() {
        createIndexedTable(false, 1, 10, 2, 20);
        corrupt(entries -> entries.remove(entry(20, 2)));
        Job build = start();
        Transaction transaction = db.begin();
        Call<?> commit = db.scheduler.actor("T").call(() -> {
            db.insert(transaction, 3, 30L);
            transaction.commit();
        });
        runBuild();
        runBuild();
        assertEquals(1, db.table().indexes().size(), "activated in the tip");
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        commit.failure(TarnException.class);
        assertEquals(2, db.table().indexes().size());
        finish(build, JobPhase.DONE);
        assertIndexMatchesRows();
        db.close();
    }

    @Test
    void reportsDuplicateRowsAsCorruption() {
        createIndexedTable(true, 1, 10, 2, 20);
        corrupt(entries -> entries.remove(entry(10, 1)));
        commit(transaction -> db.insert(transaction, 3, 10L));
        corrupt(entries -> entries.put(entry(10, 1), new byte[0]));
        Job build = start();
        for (int i = 0; i < 20 && !build.isEnded(); i++) {
            runBuild();
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
        assertEquals(JobPhase.FAILED, build.status().phase());
        TarnException failure = build.status().failure();
        assertTrue(failure != null && failure.code() == ErrorCode.INDEX_CORRUPTED, String.valueOf(failure));
        String message = String.valueOf(failure.getMessage());
        assertTrue(message.contains("(A)=(1)") && message.contains("(A)=(3)"), message);
        assertTrue(message.contains("(B)=(10)"), message);
        db.close();
    }

    @Test
    void cancelLeavesTheOldEntries() {
        createIndexedTable(false, 1, 10, 2, 20);
        corrupt(entries -> entries.remove(entry(20, 2)));
        Job build = start();
        build.cancel("injected by test");
        finish(build, JobPhase.CANCELED);
        assertEquals(Set.of("(10, 1)"), db.entries("I"));
        db.close();
    }

    @Test
    void cancelHasNoEffectOnceActivationIsPrepared() {
        createIndexedTable(false, 1, 10, 2, 20);
        corrupt(entries -> entries.remove(entry(20, 2)));
        Job build = start();
        runBuild();
        runBuild();
        build.cancel("injected by test");
        finish(build, JobPhase.DONE);
        assertIndexMatchesRows();
        db.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropIndexCancelsRebuildOnlyWhenConfirmed(boolean confirmed) {
        createIndexedTable(false, 1, 10, 2, 20);
        Job build = start();
        Transaction ddl = db.begin();
        Call<?> drop = db.scheduler.actor("DDL").call(() -> {
            ddl.execute("DROP INDEX", Cancellation.never(), statement -> {
                Drops.index(statement.schema(), INDEX);
                return 0;
            });
            ddl.commit();
        });
        runBuild();
        assertFalse(build.isEnded(), "the drop may still be rolled back");
        if (confirmed) {
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
            drop.result();
            runBuild();
            assertEquals(JobPhase.CANCELED, build.status().phase());
            assertEquals(List.of(), db.table().indexes());
        } else {
            db.journal.reject(db.journal.pendingCsns().get(0));
            db.scheduler.runUntilIdle();
            drop.failure(TarnException.class);
            finish(build, JobPhase.DONE);
            assertIndexMatchesRows();
        }
        db.close();
    }

    @Test
    void findsBuildByCurrentIndexName() {
        createIndexedTable(false, 1, 10, 2, 20);
        Job build = start();
        assertEquals(build, db.database.jobs().find(INDEX));
        commit(transaction -> transaction.execute("RENAME", Cancellation.never(), statement -> {
            statement.schema().indexes().renameIndex(INDEX, "J");
            return 0;
        }));
        assertNull(db.database.jobs().find(INDEX));
        assertEquals(build, db.database.jobs().find(new ObjectName("public", "J")));
        finish(build, JobPhase.DONE);
        assertEquals(Set.of("(10, 1)", "(20, 2)"), db.entries("J"));
        db.close();
    }

    @Test
    void rejectsSecondRebuildOfSameIndex() {
        createIndexedTable(false, 1, 10);
        Job build = start();
        TarnException e = assertThrows(
                TarnException.class,
                () -> db.database
                        .jobs()
                        .startReindex(
                                db.table(),
                                index(db.database.pipeline().tip()),
                                "",
                                new TreeMap<>(),
                                null,
                                Cancellation.never()));
        assertEquals(ErrorCode.OBJECT_IN_USE, e.code());
        finish(build, JobPhase.DONE);
        db.close();
    }

    @Test
    void runsConcurrentlyWithAnotherBuildAndWriters() {
        createIndexedTable(true, 1, 10, 2, 20, 3, 30);
        corrupt(entries -> entries.remove(entry(20, 2)));
        Job reindex = start();
        Actor first = db.scheduler.background("tarn-job");
        Job other = db.startBuild("K", false);
        Actor second = db.scheduler.background("tarn-job");
        for (long i = 0; i < 20 && !(reindex.isEnded() && other.isEnded()); i++) {
            (i % 2 == 0 ? first : second).proceed();
            long key = 100 + i;
            commit(transaction -> db.insert(transaction, key, key));
            commit(transaction -> db.update(transaction, 1, key + 1000));
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
        assertEquals(JobPhase.DONE, reindex.status().phase());
        assertEquals(JobPhase.DONE, other.status().phase());
        assertIndexMatchesRows();
        assertEquals(db.entries("I"), db.entries("K"));
        db.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blockingReindexIsTransactional(boolean confirmed) {
        createIndexedTable(true, 1, 10, 2, 20);
        corrupt(entries -> entries.remove(entry(20, 2)).put(entry(77, 1), new byte[0]));
        Transaction transaction = db.begin();
        Call<?> commit = db.scheduler.actor("REINDEX").call(() -> {
            db.insert(transaction, 3, 30L);
            transaction.execute("REINDEX", Cancellation.never(), statement -> {
                statement.schema().indexes().reindex(db.table(), "I", (table, shape) -> "");
                return 0;
            });
            db.update(transaction, 1, 11L);
            transaction.commit();
        });
        if (confirmed) {
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
            commit.result();
            assertIndexMatchesRows();
        } else {
            db.journal.reject(db.journal.pendingCsns().get(0));
            db.scheduler.runUntilIdle();
            commit.failure(TarnException.class);
            assertEquals(Set.of("(10, 1)", "(77, 1)"), db.entries("I"));
        }
        db.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void resumesAfterCrash(int turns) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        db.close();
        db = TestDatabase.onFiles(
                1, files, DatabaseOptions.defaults(), ONE_ROW_STEPS, name -> name.startsWith("tarn-job"));
        createIndexedTable(true, 1, 10, 2, 20);
        start();
        for (int i = 0; i < turns; i++) {
            runBuild();
        }
        db.close();
        db = TestDatabase.onFiles(1, files.crash(7), DatabaseOptions.defaults(), ONE_ROW_STEPS, name -> false);
        db.scheduler.runUntilIdle();
        for (int i = 0; i < 50 && db.table().indexes().size() > 1; i++) {
            db.scheduler.runUntilIdle();
        }
        assertEquals(1, db.table().indexes().size());
        assertIndexMatchesRows();
        db.close();
    }
}
