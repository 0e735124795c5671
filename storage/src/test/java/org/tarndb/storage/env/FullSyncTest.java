package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.FileSystem.OpenMode;

/** Tests the way in which files are forced on macOS. It works on every platform. */
class FullSyncTest {
    @Test
    void forceIgnoresInterrupts(@TempDir Path directory) {
        try (FileHandle file = LocalFileSystem.open(directory.resolve("a"), OpenMode.CREATE, true)) {
            Thread.currentThread().interrupt();
            for (int i = 0; i < 2; i++) {
                file.write(i, new byte[1], 0, 1);
                file.force();
            }
            assertTrue(Thread.interrupted());
            assertEquals(2, file.size());
        }
    }
}
