package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests that no crash and no single damage locks the owner out. */
class KeyFileTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final Path FILE = DIRECTORY.resolve("tarn.key");
    private static final EncryptionKey OLD = new EncryptionKey("1".repeat(64), null);
    private static final EncryptionKey NEW = new EncryptionKey("2".repeat(64), null);
    private static final EncryptionKey BOTH = new EncryptionKey("2".repeat(64), "1".repeat(64));

    private static UUID open(SimulatedFileSystem files, EncryptionKey key) {
        Env env = KeyFile.unlockOrCreate(files.env(files.changes()), DIRECTORY, key);
        try (DatabaseFiles database = DatabaseFiles.open(env, DIRECTORY)) {
            Objects.requireNonNull(env.files().encryption()).authorize(key, "test");
            return database.databaseId();
        }
    }

    private static boolean opensDespitePowerCut(SimulatedFileSystem files, EncryptionKey key, long cut) {
        files.cutPowerAt(files.changes() + cut);
        try {
            open(files, key);
            return true;
        } catch (TarnException e) {
            assertEquals(ErrorCode.IO_ERROR, e.code());
            return false;
        }
    }

    private static void assertFails(ErrorCode code, Executable action) {
        assertEquals(code, assertThrows(TarnException.class, action).code());
    }

    @Test
    void creationSurvivesPowerFailure() {
        boolean done = false;
        for (long cut = 0; !done; cut++) {
            SimulatedFileSystem files = new SimulatedFileSystem();
            done = opensDespitePowerCut(files, OLD, cut);
            for (SimulatedFileSystem image : List.of(files.crash(cut), files.crash(~cut), files.kill())) {
                assertEquals(open(image, OLD), open(image, OLD));
            }
        }
    }

    @Test
    void keyChangeSurvivesPowerFailure() {
        SimulatedFileSystem original = new SimulatedFileSystem();
        UUID id = open(original, OLD);
        boolean done = false;
        for (long cut = 0; !done; cut++) {
            SimulatedFileSystem files = original.kill();
            done = opensDespitePowerCut(files, BOTH, cut);
            for (SimulatedFileSystem image : List.of(files.crash(cut), files.crash(~cut), files.kill())) {
                assertEquals(id, open(image, done ? NEW : BOTH));
                assertEquals(id, open(image, NEW));
                assertFails(ErrorCode.INVALID_ENCRYPTION_KEY, () -> open(image, OLD));
            }
        }
    }

    /** Salvage accepts a directory without an identity, and would otherwise copy forged files without encryption. */
    @Test
    void keyIsNeverIgnored() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        assertFails(ErrorCode.CANNOT_CONNECT, () -> KeyFile.unlock(files.env(1), DIRECTORY, OLD));
        open(files, OLD);
        files.delete(FILE);
        files.delete(DIRECTORY.resolve(DatabaseIdentity.FILE_NAME));
        assertFails(ErrorCode.INVALID_ENCRYPTION_KEY, () -> KeyFile.unlock(files.env(2), DIRECTORY, OLD));
    }

    @Test
    void eitherCopySuffices() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        UUID id = open(files, OLD);
        KeyFile.verify(files, DIRECTORY);
        byte[] intact = files.contents(FILE);
        for (int offset = 0; offset < 110; offset += 3) {
            for (int copy = 0; copy < 2; copy++) {
                byte[] damaged = intact.clone();
                damaged[copy * intact.length / 2 + offset] ^= 1;
                files.setContents(FILE, damaged);
                assertEquals(id, open(files, OLD));
                assertFails(ErrorCode.FILE_CORRUPTED, () -> KeyFile.verify(files, DIRECTORY));
            }
        }
        files.setContents(FILE, new byte[7]);
        assertFails(ErrorCode.FILE_CORRUPTED, () -> open(files, OLD));
        files.delete(FILE);
        assertFails(ErrorCode.INVALID_ENCRYPTION_KEY, () -> open(files, OLD));
        assertTrue(!files.exists(FILE), "a new key must not replace a lost one");
    }

    @Test
    void reportsLostKeyFile() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        open(files, OLD);
        files.delete(FILE);
        for (Executable action : List.<Executable>of(
                () -> open(files, OLD),
                () -> DatabaseFiles.open(files.env(1), DIRECTORY),
                () -> DatabaseFiles.openDamaged(files, DIRECTORY))) {
            String message = assertThrows(TarnException.class, action).primaryMessage();
            assertTrue(message.endsWith("is encrypted, but its key file is missing"), message);
        }
    }
}
