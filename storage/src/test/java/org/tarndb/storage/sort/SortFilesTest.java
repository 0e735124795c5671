package org.tarndb.storage.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.YieldingFileSystem;

/** Tests the cleanup of spill files after failed deletions and killed processes. */
@Timeout(60)
class SortFilesTest {
    private static final Path SHARED = Path.of("/tmp");
    private static final Path DATABASE_TMP = Path.of("/db/tmp");

    @TempDir
    private Path directory;

    private final Random random = new Random(1);

    private UUID name() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private SortFiles shared(FileSystem files) {
        return SortFiles.inShared(files, SHARED, this::name);
    }

    private static SimulatedFileSystem newFileSystem() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.createDirectories(SHARED);
        return files;
    }

    private static Path spill(SortFiles sortFiles) {
        Path file = sortFiles.reservePath();
        try (FileHandle handle = sortFiles.create(file)) {
            handle.write(0, new byte[10], 0, 10);
        }
        return file;
    }

    /** Returns an open sorter that has spilled to disk. */
    private static EntrySorter newSpilledSorter(SortFiles sortFiles) {
        EntrySorter sorter = new EntrySorter(new SortOptions(2 << 10, sortFiles, () -> {}, bytes -> {}), 1_000, false);
        for (int i = 0; i < 1_000; i++) {
            sorter.add(new byte[] {(byte) (i >> 8), (byte) i}, 0, 2, null);
        }
        return sorter;
    }

    @Test
    void retriesFailedDeletionBeforeNextSpill() {
        SimulatedFileSystem files = newFileSystem();
        for (SortFiles sortFiles : List.of(SortFiles.in(files, DATABASE_TMP), shared(files))) {
            Path first = spill(sortFiles);
            files.fail(Operation.DELETE, "**", 0, 2, Fault.IO_ERROR);
            sortFiles.delete(first);
            assertTrue(files.exists(first));
            Path second = spill(sortFiles);
            assertTrue(files.exists(first));
            sortFiles.delete(second);
            assertFalse(files.exists(second));
            Path third = spill(sortFiles);
            assertFalse(files.exists(first));
            sortFiles.delete(third);
            assertEquals(List.of(), files.allFiles());
        }
        assertEquals(List.of(), files.list(SHARED));
    }

    @Test
    void cleanupAlsoDeletesPublicationFiles() {
        SimulatedFileSystem files = newFileSystem();
        files.createDirectories(DATABASE_TMP);
        Path published = DATABASE_TMP.resolve("tarn-publish-1.tmp");
        Path other = DATABASE_TMP.resolve("notes.txt");
        for (Path file : List.of(published, other)) {
            files.open(file, FileSystem.OpenMode.CREATE).close();
        }
        assertEquals(List.of(), SortFiles.deleteLeftovers(files, DATABASE_TMP));
        assertEquals(List.of(other), files.allFiles());
    }

    @Test
    void cleanupReturnsWarningsForFailures() {
        SimulatedFileSystem files = newFileSystem();
        SortFiles sortFiles = SortFiles.in(files, DATABASE_TMP);
        Path first = spill(sortFiles);
        Path second = spill(sortFiles);
        files.fail(Operation.DELETE, first.toString(), 0, 1, Fault.IO_ERROR);
        List<String> warnings = SortFiles.deleteLeftovers(files, DATABASE_TMP);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains(first.toString()), warnings::toString);
        assertEquals(List.of(first), files.allFiles());
        files.fail(Operation.LIST, "**", 0, 1, Fault.IO_ERROR);
        warnings = SortFiles.deleteLeftovers(files, DATABASE_TMP);
        assertTrue(warnings.get(0).contains(DATABASE_TMP.toString()), warnings::toString);
        assertEquals(List.of(), SortFiles.deleteLeftovers(files, DATABASE_TMP));
        assertFalse(files.exists(first) || files.exists(second));
    }

    @Test
    void removesPrivateDirectoryAfterLastSort() {
        SimulatedFileSystem files = newFileSystem();
        SortFiles sortFiles = shared(files);
        for (int i = 0; i < 2; i++) {
            try (EntrySorter first = newSpilledSorter(sortFiles);
                    EntrySorter other = newSpilledSorter(sortFiles)) {
                assertEquals(1, files.list(SHARED).size());
                assertTrue(first.sort().next() && other.sort().next());
            }
            assertEquals(List.of(), files.list(SHARED));
            assertEquals(0, files.openHandles());
        }
    }

    @Test
    void removesOnlyDirectoriesOfDeadProcesses() {
        SimulatedFileSystem before = newFileSystem();
        newSpilledSorter(shared(before));
        newSpilledSorter(shared(before));
        SimulatedFileSystem files = before.kill();
        files.createPrivateDirectory(SHARED.resolve("tarn-sort-empty"));
        Path other = SHARED.resolve("7.sort");
        files.setContents(other, new byte[1]);
        Path foreign = SHARED.resolve("tarn-sort-unrelated").resolve("notes.txt");
        files.createPrivateDirectory(SHARED.resolve("tarn-sort-unrelated"));
        files.setContents(foreign, new byte[1]);
        SortFiles live = shared(files);
        Path liveFile = spill(live);
        try (EntrySorter sorter = newSpilledSorter(shared(files))) {
            assertTrue(sorter.sort().next());
        }
        assertTrue(files.exists(liveFile), "the file of a live process must remain");
        live.delete(liveFile);
        assertEquals(List.of(other, foreign), files.allFiles());
        assertEquals(List.of(other, foreign.getParent()), files.list(SHARED));
    }

    @Test
    void toleratesFailedCleanupOfStaleDirectories() {
        for (Operation operation : List.of(Operation.LIST, Operation.LOCK, Operation.DELETE)) {
            SimulatedFileSystem before = newFileSystem();
            newSpilledSorter(shared(before));
            SimulatedFileSystem files = before.kill();
            files.fail(operation, SHARED + "{,/**}", 0, 1, Fault.IO_ERROR);
            SortFiles sortFiles = shared(files);
            sortFiles.delete(spill(sortFiles));
            SortFiles next = shared(files);
            next.delete(spill(next));
            assertEquals(List.of(), files.list(SHARED), operation::toString);
        }
    }

    @Test
    void concurrentCleanupNeverRemovesLiveDirectory() {
        for (int seed = 0; seed < 300; seed++) {
            SimulatedFileSystem before = newFileSystem();
            newSpilledSorter(shared(before));
            SimulatedFileSystem files = before.kill();
            try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
                YieldingFileSystem yielding = new YieldingFileSystem(files, scheduler);
                List<Call<?>> calls = new ArrayList<>();
                for (int process = 0; process < 4; process++) {
                    SortFiles sortFiles = shared(yielding);
                    calls.add(scheduler.actor("process " + process).submit(() -> {
                        Path file = spill(sortFiles);
                        scheduler.yieldTurn();
                        assertTrue(files.exists(file), "another process removed " + file);
                        sortFiles.delete(file);
                    }));
                }
                scheduler.runAll();
                calls.forEach(Call::result);
            }
            SortFiles last = shared(files);
            last.delete(spill(last));
            assertEquals(List.of(), files.list(SHARED), "seed " + seed);
        }
    }

    @Test
    void reportsLockFailureWithoutRetrying() {
        SimulatedFileSystem files = newFileSystem();
        List<Path> created = new ArrayList<>();
        SortFiles sortFiles = SortFiles.inShared(files, SHARED, () -> {
            UUID name = name();
            created.add(SHARED.resolve("tarn-sort-" + name));
            return name;
        });
        files.fail(Operation.LOCK, "**", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        TarnException e = assertThrows(TarnException.class, sortFiles::reservePath);
        assertEquals(ErrorCode.IO_ERROR, e.code());
        assertEquals(1, created.size());
        files.clearFaults();
        sortFiles.delete(spill(sortFiles));
        assertEquals(
                created.subList(0, 1),
                files.list(SHARED),
                "the empty directory is left for the next process to remove");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires POSIX permissions")
    void directoryIsAccessibleOnlyToOwner() throws IOException {
        SortFiles sortFiles = SortFiles.inShared(FileSystem.local(), directory, UUID::randomUUID);
        Path file = spill(sortFiles);
        Path parent = file.getParent();
        assertTrue(parent != null);
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(parent)));
        sortFiles.delete(file);
        assertEquals(List.of(), FileSystem.local().list(directory));
    }

    @Test
    void cleansUpAfterRealProcessIsKilled() throws Exception {
        Process child = ChildJvm.of("-Djava.io.tmpdir=" + directory, Child.class.getName())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = child.inputReader(StandardCharsets.UTF_8)) {
            assertEquals(Child.SPILLED, output.readLine());
            SortFiles sortFiles = SortFiles.inShared(FileSystem.local(), directory, UUID::randomUUID);
            sortFiles.delete(spill(sortFiles));
            List<Path> held = FileSystem.local().list(directory);
            assertEquals(1, held.size(), "the directory of the live child must remain");
            assertThrows(
                    TarnException.class,
                    () -> FileSystem.local().lock(held.get(0).resolve("tarn-sort.lock"), "test"));
        } finally {
            child.destroyForcibly().waitFor();
        }
        SortFiles sortFiles = SortFiles.inShared(FileSystem.local(), directory, UUID::randomUUID);
        sortFiles.delete(spill(sortFiles));
        assertEquals(List.of(), FileSystem.local().list(directory));
    }

    /** The process that is killed in the middle of a sort. */
    static final class Child {
        static final String SPILLED = "spilled";

        private Child() {}

        public static void main(String[] arguments) throws InterruptedException {
            newSpilledSorter(SortFiles.inSystemDirectory(FileSystem.local(), UUID::randomUUID));
            System.out.println(SPILLED);
            Thread.currentThread().join();
        }
    }

    @Test
    void releasesLockWhenLockFileDeletionFails() {
        SimulatedFileSystem files = newFileSystem();
        SortFiles sortFiles = shared(files);
        Path file = spill(sortFiles);
        Path parent = file.getParent();
        assertTrue(parent != null);
        Path lock = parent.resolve("tarn-sort.lock");
        assertThrows(TarnException.class, () -> files.lock(lock, "another"));
        files.fail(Operation.DELETE, lock.toString(), 0, 1, Fault.IO_ERROR);
        sortFiles.delete(file);
        try (FileLease lease = files.lock(lock, "another")) {
            assertEquals(List.of(lock), files.allFiles());
        }
    }
}
