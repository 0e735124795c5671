package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.checkpoint.CheckpointFixture.newFiles;
import static org.tarndb.storage.checkpoint.CheckpointFixture.open;
import static org.tarndb.storage.checkpoint.CheckpointFixture.recover;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

class CheckpointStoreTest {
    @Test
    void keepsOnlyRunOfUnchangedTableAcrossReopening() {
        SimulatedFileSystem files = firstCheckpoint(1000);
        for (int number = 2; number <= 4; number++) {
            try (CheckpointFixture fixture = open(files)) {
                assertEquals(number - 1, fixture.load());
                List<Path> before = fixture.runs();
                fixture.write(number);
                assertEquals(1, before.stream().filter(files::exists).count());
                assertNoLeftovers(files, fixture);
            }
        }
        assertEquals(0, files.openHandles());
    }

    private static SimulatedFileSystem firstCheckpoint(int valueBytes) {
        SimulatedFileSystem files = newFiles();
        try (CheckpointFixture fixture = new CheckpointFixture(files, CheckpointFixture.DATABASE, valueBytes)) {
            fixture.write(1);
        }
        return files;
    }

    private static void assertNoLeftovers(SimulatedFileSystem files, CheckpointFixture fixture) {
        assertEquals(fixture.runs().size() + 1, files.allFiles().size(), "the runs and a manifest");
    }

    /**
     * Cuts the power at each file operation of a dump, a checkpoint and a compaction, optionally after an earlier
     * manifest was renamed but not synced.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void crashLeavesOldOrNewCheckpoint(boolean uncertainManifest) {
        boolean finished = false;
        for (long crashPoint = 0; !finished; crashPoint++) {
            SimulatedFileSystem files = newFiles();
            try (CheckpointFixture fixture = open(files)) {
                fixture.write(1);
                if (uncertainManifest) {
                    files.fail(Operation.SYNC_DIRECTORY, "**", 1, 1, Fault.IO_ERROR);
                    assertEquals(1, fixture.tryWrite(2));
                }
                long cutAt = files.changes() + crashPoint;
                files.cutPowerAt(cutAt);
                long committed = fixture.tryWrite(3);
                finished = files.changes() <= cutAt;
                for (long seed = 0; seed < 10; seed++) {
                    assertTrue(recover(files.crash(seed)) >= committed, "crash point " + crashPoint + ", seed " + seed);
                }
                continueAfter(files.crash(crashPoint), committed);
                continueAfter(files.kill(), committed);
            }
        }
    }

    private static void continueAfter(SimulatedFileSystem files, long committed) {
        try (CheckpointFixture fixture = open(files)) {
            long recovered = fixture.load();
            assertTrue(recovered >= committed);
            assertEquals(recovered, recover(files.crash(1)));
            fixture.store.removeLeftovers();
            assertNoLeftovers(files, fixture);
            assertEquals(recovered, recover(files.crash(2)));
            fixture.write(4);
            assertEquals(4, recover(files.crash(3)));
        }
    }

    /** Fails each file operation in turn. A crash after the failure must still leave a complete checkpoint. */
    @ParameterizedTest
    @EnumSource(Operation.class)
    @Tag("both-tiers")
    void remainsUsableAfterIoFailure(Operation operation) {
        for (int skipCount = 0; skipCount < 14; skipCount += Sweep.stride(7)) {
            for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.OUT_OF_MEMORY))) {
                SimulatedFileSystem files = newFiles();
                try (CheckpointFixture fixture = open(files)) {
                    fixture.write(1);
                    files.fail(operation, "**", skipCount, 1, fault);
                    long committed = fixture.tryWrite(2);
                    for (long seed = 0; seed < 3; seed++) {
                        assertTrue(recover(files.crash(seed)) >= committed, fault + " after " + skipCount);
                    }
                    files.clearFaults();
                    fixture.write(3);
                    assertEquals(3, recover(files.crash(skipCount)));
                    assertNoLeftovers(files, fixture);
                }
                assertEquals(0, files.openHandles());
            }
        }
    }

    @Test
    void detectsCorruptionAtEveryByte() {
        SimulatedFileSystem files = firstCheckpoint(1);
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
    }

    @Test
    void detectsMissingOrSwappedRun() {
        SimulatedFileSystem files = firstCheckpoint(1000);
        Path run = CheckpointFixture.DIRECTORY.resolve("0000000001.run");
        files.setContents(run, files.contents(run.resolveSibling("0000000002.run")));
        assertCorrupted(files, run);
        files.delete(run);
        assertCorrupted(files, run);
    }

    @Test
    void rejectsManifestWithWrongDatabaseOrSequence() {
        SimulatedFileSystem files = firstCheckpoint(1);
        TarnException e = assertThrows(TarnException.class, () -> new CheckpointFixture(files, new UUID(9, 9), 1));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        Path renamed = CheckpointFixture.DIRECTORY.resolve("0000000012.manifest");
        files.rename(renamed.resolveSibling("0000000001.manifest"), renamed);
        assertCorrupted(files, renamed);
    }

    private static void assertCorrupted(SimulatedFileSystem files, Path path) {
        long changes = files.changes();
        TarnException e = assertThrows(TarnException.class, () -> recover(files));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        assertTrue(e.toString().contains(path.toString()), e::toString);
        assertTrue(files.changes() - changes <= 1, "at most a sync of the directory");
        assertEquals(0, files.openHandles());
    }
}
