package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class OpenCounterTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final Path FILE = DIRECTORY.resolve(OpenCounter.FILE_NAME);

    private static SimulatedFileSystem directory() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.createDirectories(DIRECTORY);
        return files;
    }

    @Test
    void incrementsAndRespectsFloor() {
        SimulatedFileSystem files = directory();
        for (long expected = 1; expected <= 9; expected++) {
            assertEquals(expected, OpenCounter.next(files, DIRECTORY, 0));
        }
        assertEquals(21, OpenCounter.next(files, DIRECTORY, 20));
        assertEquals(22, OpenCounter.next(files, DIRECTORY, 20));
        files.delete(FILE);
        assertEquals(1022, OpenCounter.next(files, DIRECTORY, 22), "a missing file resumes well above the floor");
    }

    @Test
    void neverRepeatsNumberAfterPowerLoss() {
        for (long crashPoint = 0; crashPoint < 14; crashPoint++) {
            for (long seed = 0; seed < 8; seed++) {
                SimulatedFileSystem files = directory().kill();
                files.cutPowerAt(crashPoint);
                long lastIssued = 0;
                try {
                    for (int i = 0; i < 5; i++) {
                        lastIssued = OpenCounter.next(files, DIRECTORY, 0);
                    }
                } catch (TarnException e) {
                    assertEquals(ErrorCode.IO_ERROR, e.code());
                }
                SimulatedFileSystem afterCrash = files.crash(seed);
                if (afterCrash.exists(DIRECTORY)) {
                    long next = OpenCounter.next(afterCrash, DIRECTORY, 0);
                    assertTrue(
                            next > lastIssued,
                            "crash point " + crashPoint + ", seed " + seed + ": " + next + " after " + lastIssued);
                }
            }
        }
    }

    @Test
    void failsOnlyWhenBothSlotsAreCorrupted() {
        SimulatedFileSystem files = directory();
        OpenCounter.next(files, DIRECTORY, 0);
        OpenCounter.next(files, DIRECTORY, 0);
        corruptSlot(files, 0);
        assertEquals(3, OpenCounter.next(files, DIRECTORY, 0), "the other slot is intact");
        corruptSlot(files, 0);
        corruptSlot(files, 512);
        TarnException error = assertThrows(TarnException.class, () -> OpenCounter.next(files, DIRECTORY, 0));
        assertEquals(ErrorCode.FILE_CORRUPTED, error.code());
        assertTrue(String.valueOf(error.getMessage()).contains(FILE.toString()), error::toString);
    }

    private static void corruptSlot(SimulatedFileSystem files, long position) {
        try (FileHandle file = files.open(FILE, OpenMode.READ_WRITE)) {
            file.write(position + 18, new byte[] {77}, 0, 1);
        }
    }
}
