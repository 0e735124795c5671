package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.job.JobOptions;

/**
 * Cuts the power at every file modification in a workload of commits, DDL, online builds and checkpoints. After
 * recovery, acknowledged commits must be present, rolled-back commits absent, and the commit in flight atomic.
 * Unfinished builds must resume and complete.
 */
class CrashTest {
    private static final int CRASH_SEEDS = Sweep.BUDGET;
    private static final JobOptions BUILD_OPTIONS = JobOptions.DEFAULT.withStepRows(2);

    @FunctionalInterface
    private interface Action {
        void run(TestDatabase db);
    }

    /** The actions, each of which must be atomic in a crash. */
    private static final List<Action> WORKLOAD = List.of(
            db -> write(db, transaction -> {
                db.insert(transaction, 1, 10L);
                db.insert(transaction, 2, 20L);
                db.insert(transaction, 3, 30L);
            }),
            db -> write(db, transaction -> db.update(transaction, 2, 21L)),
            db -> db.database.checkpoint(),
            db -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", true)),
            db -> write(db, transaction -> {
                db.delete(transaction, 1);
                db.insert(transaction, 4, 10L);
            }),
            // These rows have no large values, so the table adopts their runs as they are.
            db -> writeMany(db, transaction -> a -> db.insert(transaction, a, 8 * a)),
            db -> writeMany(db, transaction -> a -> db.delete(transaction, a)),
            db -> write(db, transaction -> createTable(transaction, "U")),
            db -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("J", false)),
            db -> db.database.checkpoint(),
            db -> write(db, transaction -> {
                db.update(transaction, 3, 33L);
                transaction.execute(
                        "CREATE INDEX",
                        Cancellation.never(),
                        statement ->
                                statement.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("K", true)));
                db.insert(transaction, 5, 50L);
            }),
            db -> write(
                    db,
                    transaction -> transaction.execute("DROP", Cancellation.never(), statement -> {
                        TableDef table = db.database.confirmed().catalog().table(new ObjectName("public", "U"));
                        if (table != null) {
                            Drops.table(statement.schema(), table);
                        }
                        return 0;
                    })),
            db -> db.database.checkpoint(),
            db -> write(db, transaction -> {
                db.insert(transaction, 7, 70L);
                createTable(transaction, "V");
                transaction.execute("DDL", Cancellation.never(), statement -> {
                    statement.schema().createSchema("S");
                    statement.schema().setProperty(DatabaseProperty.RETENTION, "1 hour");
                    if (statement.view().catalog().index(new ObjectName("public", "K")) != null) {
                        Drops.index(statement.schema(), new ObjectName("public", "K"));
                    }
                    return 0;
                });
            }),
            db -> write(db, db::startConvertingLargeValues),
            db -> write(db, transaction -> db.insert(transaction, 6, 60L)),
            db -> db.database.close());

    private static void write(TestDatabase db, Consumer<Transaction> changes) {
        Transaction transaction = db.begin();
        try {
            changes.accept(transaction);
            transaction.commit();
        } finally {
            transaction.rollback();
        }
    }

    /** Changes enough rows to spill the write set of an LSM table. */
    private static void writeMany(TestDatabase db, Function<Transaction, LongConsumer> change) {
        write(db, transaction -> {
            LongStream.range(200, 300).forEach(change.apply(transaction));
            assertEquals(db.table().engine() == TableEngine.LSM, TestDatabase.isSpilled(transaction));
        });
    }

    private static void createTable(Transaction transaction, String name) {
        transaction.execute(
                "CREATE TABLE",
                Cancellation.never(),
                statement -> statement
                        .schema()
                        .createTable(new TableSpec(
                                new ObjectName("public", name),
                                List.of(new ColumnDef("X", SqlType.INTEGER, false, null)),
                                List.of(),
                                name + "_PKEY",
                                List.of())));
    }

    /** The rows of table T, the database properties, and the names of all schemas, tables and indexes. */
    private record State(Map<Long, Object> rows, TreeSet<String> names) {
        static State of(TestDatabase db) {
            DatabaseVersion version = db.database.confirmedVersion();
            TreeSet<String> names = new TreeSet<>(version.catalog().schemas());
            names.add(version.catalog().properties().toString());
            for (TableDef table : version.catalog().tables()) {
                names.add(table.name().name());
                table.indexes().forEach(index -> names.add(index.name()));
            }
            return new State(new TreeMap<>(db.rows()), names);
        }
    }

    private TestStorage storage = TestStorage.MEMORY;

    /** Returns whether the databases have a key. */
    boolean encrypted() {
        return false;
    }

    private TestDatabase open(SimulatedFileSystem files) {
        return TestDatabase.onFiles(
                1,
                files,
                TestDatabase.withLargeValues(storage.options()),
                BUILD_OPTIONS,
                name -> false,
                TestDatabase.WITH_LARGE_VALUES);
    }

    /** Runs an action and returns its exception, or null if it succeeded. */
    private static @Nullable Throwable perform(TestDatabase db, Action action) {
        Call<?> call = db.scheduler.actor("action").submit(() -> action.run(db));
        db.scheduler.runUntilIdle();
        assertTrue(call.isDone(), "the action must not hang");
        return call.failure();
    }

    private SimulatedFileSystem newDatabase() {
        SimulatedFileSystem files = new SimulatedFileSystem().encrypted(encrypted());
        TestDatabase db = open(files);
        assertNull(perform(db, opened -> opened.database.close()));
        db.close();
        return files;
    }

    @ParameterizedTest
    @EnumSource(TestStorage.class)
    @Tag("both-tiers")
    void recoversFromPowerFailureAtEveryFileChange(TestStorage configuration) {
        storage = configuration;
        SimulatedFileSystem empty = newDatabase();
        List<State> states = new ArrayList<>();
        SimulatedFileSystem files = empty.kill();
        TestDatabase reference = open(files);
        states.add(State.of(reference));
        for (Action action : WORKLOAD) {
            assertNull(perform(reference, action));
            boolean closed = reference.database.writeError() != null;
            states.add(closed ? states.get(states.size() - 1) : State.of(reference));
        }
        long changes = files.changes();
        reference.close();
        assertTrue(changes > 60, "file modifications: " + changes);
        for (long cut = 0; cut < changes; cut += encrypted() ? Sweep.nightlyStride(5) : Sweep.stride(7)) {
            for (long crashSeed = 0; crashSeed < CRASH_SEEDS; crashSeed++) {
                run(empty.kill(), cut, cut + crashSeed, states);
            }
        }
    }

    private void run(SimulatedFileSystem files, long cut, long crashSeed, List<State> states) {
        String name = "power cut at change " + cut + ", crash seed " + crashSeed;
        try {
            files.cutPowerAt(cut);
            int done = 0;
            boolean mayBeCommitted = true;
            try {
                TestDatabase db = open(files);
                Throwable failure = null;
                while (done < WORKLOAD.size() && failure == null) {
                    failure = perform(db, WORKLOAD.get(done));
                    done += failure == null ? 1 : 0;
                }
                mayBeCommitted = !(failure instanceof TarnException e && e.code() == ErrorCode.COMMIT_ROLLED_BACK);
                db.close();
            } catch (TarnException e) {
                assertTrue(done == 0, () -> "opening failed: " + e);
            }
            SimulatedFileSystem crashImage = files.crash(crashSeed);
            check(crashImage, states, done, mayBeCommitted);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e, e);
        }
    }

    private void check(SimulatedFileSystem crashImage, List<State> states, int done, boolean nextMayBeCommitted) {
        TestDatabase db = open(crashImage);
        State state = State.of(db);
        State before = states.get(done);
        State after = states.get(Math.min(done + 1, states.size() - 1));
        assertTrue(
                state.equals(before) || (nextMayBeCommitted && state.equals(after)),
                () -> "found " + state + ", acknowledged " + before + ", in flight " + after);
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        for (TableDef table : db.database.confirmedVersion().catalog().tables()) {
            assertTrue(table.indexes().stream().allMatch(index -> index.isActive()), "builds have ended");
        }
        db.load(100, 1_000);
        assertNull(perform(db, opened -> opened.database.checkpoint()));
        assertNull(perform(db, opened -> opened.database.close()));
        db.close();
        TestDatabase reopened = open(crashImage);
        assertEquals(state.rows().size() + 1, reopened.rows().size());
        reopened.checkInvariants();
        reopened.close();
    }
}
