package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobStatus;

/** Tests builds whose sort spills to temporary files, including disk failures. */
class SpillingBuildTest {
    private static final int ROWS = 2_000;
    private static final int SORT_MEMORY_BYTES = 4 << 10;
    private static final Path TEMPORARY = TestDatabase.DIRECTORY.resolve("tmp");

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private TestDatabase db = open();

    private TestDatabase open() {
        return TestDatabase.onFiles(
                1,
                files,
                DatabaseOptions.defaults(),
                JobOptions.DEFAULT.withSortMemoryBytes(SORT_MEMORY_BYTES),
                name -> false);
    }

    @AfterEach
    void close() {
        db.run("close", db.database::close);
        db.close();
    }

    /** Inserts rows whose B values are a permutation of their primary keys. */
    private void load() {
        List<Object[]> rows = LongStream.range(0, ROWS)
                .mapToObj(a -> new Object[] {a, a * 7_919 % ROWS})
                .toList();
        db.insert(rows);
    }

    private List<Path> temporaryFiles() {
        return files.allFiles().stream()
                .filter(file -> file.startsWith(TEMPORARY))
                .toList();
    }

    private Job build(boolean unique) {
        Job build = db.startBuild("I", unique);
        db.scheduler.runUntilIdle();
        assertTrue(build.isEnded());
        assertEquals(List.of(), temporaryFiles());
        return build;
    }

    private void assertIndexMatchesRows() {
        assertEquals(ROWS, db.entries("I").size());
        DatabaseVersion version = db.database.confirmedVersion();
        TableCheck.check(version, db.table(), Cancellation.never())
                .forEach(result -> assertTrue(result.isOk(), result::toString));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void buildsCorrectIndexAfterSpilling(boolean unique) {
        load();
        JobStatus ended = build(unique).status();
        assertEquals(JobPhase.DONE, ended.phase());
        assertTrue(ended.metrics().spilledBytes() >= ROWS * Long.BYTES, ended::toString);
        assertIndexMatchesRows();
    }

    @Test
    void detectsDuplicateAmongSpilledEntries() {
        load();
        db.load(ROWS, 1_234L);
        Job build = build(true);
        assertEquals(JobPhase.FAILED, build.status().phase());
        TarnException error = assertThrows(TarnException.class, () -> build.await(Cancellation.never()));
        assertEquals(ErrorCode.UNIQUE_VIOLATION, error.code());
        assertFalse(db.indexExists("I"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 20})
    void fullDiskFailsOnlyTheBuild(int writesBeforeFault) {
        load();
        files.fail(Operation.WRITE, TEMPORARY + "/*", writesBeforeFault, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        Job build = build(true);
        assertEquals(JobPhase.FAILED, build.status().phase());
        TarnException error = assertThrows(TarnException.class, () -> build.await(Cancellation.never()));
        assertEquals(ErrorCode.DISK_FULL, error.code());
        assertFalse(db.indexExists("I"));
        db.run("delete", () -> {
            Transaction transaction = db.begin();
            db.delete(transaction, 0);
            db.insert(transaction, 0, 0L);
            transaction.commit();
        });
        files.clearFaults();
        assertEquals(JobPhase.DONE, build(true).status().phase());
        assertIndexMatchesRows();
    }

    /** Runs a blocking {@code CREATE INDEX} and returns its error, or null if it succeeded. */
    private @Nullable TarnException createIndex(String name) {
        TarnException[] failure = new TarnException[1];
        IndexSpec spec = TestDatabase.indexOnB(name, true)
                .withOptions(new TreeMap<>(Map.of(IndexOption.MEMORY.name(), String.valueOf(SORT_MEMORY_BYTES))));
        db.run("create index", () -> {
            Transaction transaction = db.begin();
            try {
                transaction.execute(
                        "CREATE INDEX",
                        Cancellation.never(),
                        statement -> statement.schema().indexes().createIndex(db.table(), spec));
                transaction.commit();
            } catch (TarnException e) {
                failure[0] = e;
                transaction.rollback();
            }
        });
        return failure[0];
    }

    @Test
    void blockingCreateIndexSpills() {
        load();
        files.fail(Operation.WRITE, TEMPORARY + "/*", 5, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        TarnException error = createIndex("I");
        assertTrue(error != null && error.code() == ErrorCode.DISK_FULL);
        assertEquals(List.of(), temporaryFiles());
        files.clearFaults();
        assertNull(createIndex("I"));
        assertIndexMatchesRows();
        assertEquals(List.of(), temporaryFiles());
    }

    @Test
    void undeletableTemporaryFileOnlyCausesWarning() {
        load();
        files.fail(Operation.DELETE, TEMPORARY + "/*", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        assertEquals(JobPhase.DONE, buildAllowingLeftovers("I").status().phase());
        assertIndexMatchesRows();
        assertNull(createIndex("J"));
        List<Path> leftovers = temporaryFiles();
        assertFalse(leftovers.isEmpty());
        close();
        db = open();
        assertEquals(leftovers, temporaryFiles());
        assertEquals(leftovers.size(), db.database.recoveryWarnings().size());
        assertTrue(
                db.database.recoveryWarnings().get(0).contains(leftovers.get(0).toString()),
                db.database.recoveryWarnings()::toString);
        assertEquals(JobPhase.DONE, buildAllowingLeftovers("K").status().phase());
        files.clearFaults();
        close();
        db = open();
        assertEquals(List.of(), temporaryFiles());
        assertEquals(List.of(), db.database.recoveryWarnings());
        assertIndexMatchesRows();
    }

    private Job buildAllowingLeftovers(String name) {
        Job build = db.startBuild(name, true);
        db.scheduler.runUntilIdle();
        assertTrue(build.isEnded());
        return build;
    }

    @Test
    void openDeletesLeftoverTemporaryFiles() {
        close();
        files.createDirectories(TEMPORARY);
        files.setContents(TEMPORARY.resolve("7.sort"), new byte[10]);
        db = open();
        assertEquals(List.of(), temporaryFiles());
    }
}
