package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.MapEntries;

class CheckpointStoreTest {
    @Test
    void readsLatestCheckpointAndDeletesOlderOnes() {
        SimulatedFileSystem files = CheckpointFixture.newFiles();
        CheckpointStore store = CheckpointFixture.open(files);
        assertEquals(0, CheckpointFixture.verifyLatest(store, "empty"));
        for (int number = 1; number <= 4; number++) {
            CheckpointFixture.write(store, number);
            assertEquals(number, CheckpointFixture.verifyLatest(store, "written"));
            assertEquals(number, CheckpointFixture.verifyLatest(CheckpointFixture.open(files), "opened"));
            assertEquals(4, files.allFiles().size(), "three runs and a manifest");
        }
        assertEquals(0, files.openHandles());
    }

    @Test
    void abortedCheckpointLeavesNoFiles() {
        SimulatedFileSystem files = CheckpointFixture.newFiles();
        CheckpointStore store = CheckpointFixture.open(files);
        CheckpointFixture.write(store, 1);
        List<Path> before = files.allFiles();
        CheckpointWriter writer = store.begin(20, new byte[1], new byte[1]);
        writer.writeTree(CheckpointFixture.ROWS, MapEntries.of(MapEntries.newMap()));
        assertThrows(TarnException.class, () -> store.begin(30, new byte[1], new byte[1]));
        writer.close();
        assertEquals(before, files.allFiles());
        assertThrows(TarnException.class, writer::commit);
        assertThrows(TarnException.class, () -> store.begin(9, new byte[1], new byte[1]));
        CheckpointFixture.write(store, 2);
        assertEquals(2, CheckpointFixture.verifyLatest(store, "after"));
    }

    /** Crashes at each file operation of the second checkpoint, then recovers, checkpoints and crashes again. */
    @Test
    void crashLeavesOldOrNewCheckpoint() {
        boolean finished = false;
        for (long crashPoint = 0; !finished; crashPoint++) {
            for (long seed = 0; seed < 25; seed++) {
                String context = "crash point " + crashPoint + ", seed " + seed;
                SimulatedFileSystem files = CheckpointFixture.newFiles();
                CheckpointStore store = CheckpointFixture.open(files);
                CheckpointFixture.write(store, 1);
                long cutAt = files.changes() + crashPoint;
                files.cutPowerAt(cutAt);
                int committed = tryWrite(store, 2, 1);
                finished = files.changes() <= cutAt;
                recover(files.crash(seed), committed, context + ", crashed");
                recover(files.kill(), committed, context + ", killed");
            }
        }
    }

    private static int tryWrite(CheckpointStore store, int number, int before) {
        try {
            CheckpointFixture.write(store, number);
            return number;
        } catch (TarnException e) {
            return before;
        }
    }

    /** Recovers after a crash and checks that checkpoint {@code committed} or a later one survives further crashes. */
    private static void recover(SimulatedFileSystem files, int committed, String context) {
        CheckpointStore store = CheckpointFixture.open(files);
        int recovered = CheckpointFixture.verifyLatest(store, context);
        assertTrue(
                recovered == committed || recovered == 2, () -> context + ": found " + recovered + " of " + committed);
        for (long seed = 0; seed < 3; seed++) {
            SimulatedFileSystem afterCrash = files.crash(seed);
            assertEquals(
                    recovered,
                    CheckpointFixture.verifyLatest(
                            CheckpointFixture.open(afterCrash), context + ", crash after recovery"));
        }
        store.removeLeftovers();
        assertEquals(4, files.allFiles().size(), context);
        for (long seed = 0; seed < 3; seed++) {
            SimulatedFileSystem afterCrash = files.crash(seed);
            assertEquals(
                    recovered,
                    CheckpointFixture.verifyLatest(
                            CheckpointFixture.open(afterCrash), context + ", crash after cleanup"));
        }
        CheckpointFixture.write(store, 3);
        assertEquals(3, CheckpointFixture.verifyLatest(CheckpointFixture.open(files.crash(1)), context));
        assertEquals(0, files.openHandles(), context);
    }

    /** Fails each file operation in turn. A crash after the failure must still leave a complete checkpoint. */
    @Test
    void remainsUsableAfterIoFailure() {
        for (Operation operation : Operation.values()) {
            for (int skipCount = 0; skipCount < 14; skipCount++) {
                for (Fault fault : Fault.values()) {
                    String context = fault + " of " + operation + " after " + skipCount;
                    SimulatedFileSystem files = CheckpointFixture.newFiles();
                    CheckpointStore store = CheckpointFixture.open(files);
                    CheckpointFixture.write(store, 1);
                    files.fail(operation, "**", skipCount, 1, fault);
                    int committed = tryWrite(store, 2, 1);
                    for (long seed = 0; seed < 4; seed++) {
                        int recovered =
                                CheckpointFixture.verifyLatest(CheckpointFixture.open(files.crash(seed)), context);
                        assertTrue(recovered == committed || recovered == 2, context);
                    }
                    files.clearFaults();
                    CheckpointFixture.write(store, 3);
                    for (long seed = 0; seed < 4; seed++) {
                        assertEquals(
                                3, CheckpointFixture.verifyLatest(CheckpointFixture.open(files.crash(seed)), context));
                    }
                    assertEquals(4, files.allFiles().size(), context);
                    assertEquals(0, files.openHandles(), context);
                }
            }
        }
    }

    /**
     * The directory sync fails after the manifest is renamed, so the next checkpoint must delete that manifest first.
     */
    @Test
    void uncommittedManifestDoesNotOutliveItsRuns() {
        boolean finished = false;
        for (long crashPoint = 0; !finished; crashPoint++) {
            for (long seed = 0; seed < 25; seed++) {
                SimulatedFileSystem files = CheckpointFixture.newFiles();
                CheckpointStore store = CheckpointFixture.open(files);
                CheckpointFixture.write(store, 1);
                files.fail(Operation.SYNC_DIRECTORY, "**", 1, 1, Fault.IO_ERROR);
                assertEquals(1, tryWrite(store, 2, 1));
                long cutAt = files.changes() + crashPoint;
                files.cutPowerAt(cutAt);
                int committed = tryWrite(store, 3, 1);
                finished = files.changes() <= cutAt;
                String context = "crash point " + crashPoint + ", seed " + seed;
                int recovered = CheckpointFixture.verifyLatest(CheckpointFixture.open(files.crash(seed)), context);
                assertTrue(recovered >= committed, context);
            }
        }
    }

    @Test
    void detectsCorruptionAtEveryByte() {
        SimulatedFileSystem files = CheckpointFixture.newFiles();
        CheckpointFixture.write(CheckpointFixture.open(files), 1);
        CheckpointFixture.write(CheckpointFixture.open(files), 2);
        for (Path path : files.allFiles()) {
            byte[] original = files.contents(path);
            for (int offset = 0; offset < original.length; offset++) {
                byte[] corrupted = original.clone();
                corrupted[offset] ^= (byte) (1 << (offset % 8));
                files.setContents(path, corrupted);
                assertCorrupted(files, path);
                files.setContents(path, Arrays.copyOf(original, offset));
                assertCorrupted(files, path);
            }
            files.setContents(path, original);
        }
        assertEquals(2, CheckpointFixture.verifyLatest(CheckpointFixture.open(files), "restored"));
    }

    @Test
    void detectsMissingOrSwappedRun() {
        SimulatedFileSystem files = CheckpointFixture.newFiles();
        CheckpointFixture.write(CheckpointFixture.open(files), 1);
        List<Path> all = files.allFiles();
        Path run = all.get(0);
        byte[] original = files.contents(run);
        files.setContents(run, files.contents(all.get(1)));
        assertCorrupted(files, run);
        files.setContents(run, original);
        files.delete(run);
        assertCorrupted(files, run);
    }

    @Test
    void rejectsManifestWithWrongDatabaseOrSequence() {
        SimulatedFileSystem files = CheckpointFixture.newFiles();
        CheckpointFixture.write(CheckpointFixture.open(files), 1);
        TarnException e = assertThrows(
                TarnException.class,
                () -> CheckpointStore.open(files.env(1), CheckpointFixture.DIRECTORY, new UUID(9, 9)));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        Path manifest = CheckpointFixture.DIRECTORY.resolve(CheckpointNames.manifest(1));
        Path renamed = CheckpointFixture.DIRECTORY.resolve(CheckpointNames.manifest(12));
        files.rename(manifest, renamed);
        assertCorrupted(files, renamed);
    }

    private static void assertCorrupted(SimulatedFileSystem files, Path path) {
        long changes = files.changes();
        List<Path> before = files.allFiles();
        TarnException e = assertThrows(
                TarnException.class, () -> CheckpointFixture.verifyLatest(CheckpointFixture.open(files), "damaged"));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        assertTrue(e.toString().contains(path.toString()), e::toString);
        assertTrue(files.changes() - changes <= 1, "at most a sync of the directory");
        assertEquals(before, files.allFiles());
        assertEquals(0, files.openHandles());
    }
}
