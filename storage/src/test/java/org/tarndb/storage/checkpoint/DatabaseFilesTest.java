package org.tarndb.storage.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.testkit.ChildJvm;

@Timeout(60)
class DatabaseFilesTest {
    private static final Path DATABASE = Path.of("/data/db").toAbsolutePath();

    @TempDir
    Path temporary;

    @Test
    void createsAndReopensDatabase() {
        Env env = Env.system();
        Path path = temporary.resolve("a").resolve("b");
        UUID id;
        try (DatabaseFiles files = DatabaseFiles.open(env, path)) {
            id = files.databaseId();
            assertTrue(Files.isDirectory(files.journalDirectory()));
            assertTrue(Files.isDirectory(files.checkpointDirectory()));
            assertEquals(path, files.directory());
        }
        try (DatabaseFiles files = DatabaseFiles.open(env, path)) {
            assertEquals(id, files.databaseId());
        }
    }

    /** The lock must also apply when the directory is reached through a symbolic link. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void rejectsSecondOpenInSameProcess() throws IOException {
        Env env = Env.system();
        Path path = temporary.resolve("db");
        Path link = temporary.resolve("link");
        try (DatabaseFiles files = DatabaseFiles.open(env, path)) {
            Files.createSymbolicLink(link, path);
            for (Path other : List.of(path, link, path)) {
                String message = assertOpenFails(ErrorCode.DATABASE_IN_USE, env, other);
                assertTrue(message.contains(other.toString()), message);
                assertTrue(message.contains("process " + ProcessHandle.current().pid() + " on host "), message);
            }
            assertTrue(Files.exists(files.directory()));
        }
        DatabaseFiles.open(env, link).close();
    }

    /** A second descriptor would release the lock when its class loader is collected. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void otherClassLoaderNeverOpensLockFile() throws Exception {
        Path lock = temporary.toRealPath().resolve("lock");
        URL[] classes = {Env.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader loader = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            Method acquire = loader.loadClass("org.tarndb.storage.env.LocalLease")
                    .getDeclaredMethod("acquire", Path.class, String.class);
            acquire.setAccessible(true);
            try (FileLease lease = Env.system().files().lock(lock, "first")) {
                for (int attempt = 0; attempt < 2; attempt++) {
                    Env.system().files().syncDirectory(temporary);
                    Throwable error =
                            assertThrows(InvocationTargetException.class, () -> acquire.invoke(null, lock, "second"));
                    assertTrue(String.valueOf(error.getCause()).contains("another class loader"));
                }
                int descriptors = 0;
                for (Path descriptor : Env.system().files().list(Path.of("/proc/self/fd"))) {
                    descriptors += descriptor.toFile().getCanonicalFile().equals(lock.toFile()) ? 1 : 0;
                }
                assertEquals(1, descriptors);
            }
            ((AutoCloseable) acquire.invoke(null, lock, "second")).close();
        }
    }

    /** The proc file system answers the sync of a directory with EINVAL. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void toleratesFileSystemThatCannotSyncDirectories() throws IOException {
        try (FileChannel directory = FileChannel.open(Path.of("/proc"))) {
            assertThrows(IOException.class, () -> directory.force(true));
        }
        Env.system().files().syncDirectory(Path.of("/proc"));
        assertThrows(TarnException.class, () -> Env.system().files().syncDirectory(temporary.resolve("missing")));
    }

    @Test
    void otherProcessHoldsLockUntilKilled() throws Exception {
        Path path = temporary.resolve("db");
        Process holder = ChildJvm.of(LockHolder.class.getName(), path.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = holder.inputReader(UTF_8)) {
            String id = String.valueOf(output.readLine()).replace("open ", "");
            for (int attempt = 0; attempt < 3; attempt++) {
                String message = assertOpenFails(ErrorCode.DATABASE_IN_USE, Env.system(), path);
                assertTrue(message.contains("process " + holder.pid() + " on host "), message);
            }
            holder.destroyForcibly();
            holder.waitFor();
            try (DatabaseFiles files = DatabaseFiles.open(Env.system(), path)) {
                assertEquals(UUID.fromString(id), files.databaseId());
            }
        } finally {
            holder.destroyForcibly();
        }
    }

    @Test
    void rejectsFileOrUnrelatedDirectoryWithoutChanges() throws IOException {
        Path file = Files.writeString(temporary.resolve("file"), "text");
        assertTrue(assertOpenFails(ErrorCode.CANNOT_CONNECT, Env.system(), file).contains("not a directory"));
        assertEquals("text", Files.readString(file));

        Path foreign = Files.createDirectory(temporary.resolve("foreign"));
        Files.writeString(foreign.resolve("photo.jpg"), "text");
        String message = assertOpenFails(ErrorCode.CANNOT_CONNECT, Env.system(), foreign);
        assertTrue(message.contains("photo.jpg"), message);
        try (var names = Files.list(foreign)) {
            assertEquals(1, names.count());
        }
        Path below = file.resolve("db");
        assertThrows(TarnException.class, () -> DatabaseFiles.open(Env.system(), below));
    }

    @Test
    void opensOnInterruptedThread() {
        Thread.currentThread().interrupt();
        DatabaseFiles.open(Env.system(), temporary.resolve("db")).close();
        DatabaseFiles.open(Env.system(), temporary.resolve("db")).close();
        assertTrue(Thread.interrupted());
    }

    @Test
    void recoversFromCrashDuringCreation() {
        boolean finished = false;
        for (long crashPoint = 0; !finished; crashPoint++) {
            for (long seed = 0; seed < 20; seed++) {
                String context = "crash point " + crashPoint + ", seed " + seed;
                SimulatedFileSystem files = new SimulatedFileSystem();
                files.cutPowerAt(crashPoint);
                UUID created = null;
                try (DatabaseFiles database = DatabaseFiles.open(files.env(seed), DATABASE)) {
                    created = database.databaseId();
                    finished = files.changes() <= crashPoint;
                } catch (TarnException e) {
                    assertEquals(ErrorCode.IO_ERROR, e.code(), context);
                }
                SimulatedFileSystem after = files.crash(seed);
                UUID found;
                try (DatabaseFiles database = DatabaseFiles.open(after.env(seed + 1), DATABASE)) {
                    found = database.databaseId();
                }
                assertTrue(created == null || created.equals(found), context);
                try (DatabaseFiles database =
                        DatabaseFiles.open(after.crash(seed).env(5), DATABASE)) {
                    assertEquals(found, database.databaseId(), context);
                }
                assertEquals(0, after.openHandles(), context);
            }
        }
    }

    @Test
    void detectsCorruptionAtEveryByteOfIdentityFile() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        DatabaseFiles.open(files.env(1), DATABASE).close();
        Path identity = DATABASE.resolve(DatabaseIdentity.FILE_NAME);
        byte[] original = files.contents(identity);
        for (int offset = 0; offset < original.length; offset++) {
            byte[] corrupted = original.clone();
            corrupted[offset] ^= (byte) (1 << (offset % 8));
            files.setContents(identity, corrupted);
            String message = assertOpenFails(ErrorCode.FILE_CORRUPTED, files.env(1), DATABASE);
            assertTrue(message.contains(identity.toString()), message);
            files.setContents(identity, Arrays.copyOf(original, offset));
            assertOpenFails(ErrorCode.FILE_CORRUPTED, files.env(1), DATABASE);
        }
        files.setContents(identity, original);
        DatabaseFiles.open(files.env(1), DATABASE).close();
    }

    @Test
    void rejectsNewerFormatVersion() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        DatabaseFiles.open(files.env(1), DATABASE).close();
        Path identity = DATABASE.resolve(DatabaseIdentity.FILE_NAME);
        // A newer release may write a longer section.
        byte[] newer = Arrays.copyOf(files.contents(identity), 60);
        ByteBuffer.wrap(newer).putInt(8, 8).putInt(12, 60);
        ByteBuffer.wrap(newer).putInt(56, Crc32c.of(newer, 0, 56));
        files.setContents(identity, newer);
        String message = assertOpenFails(ErrorCode.FILE_FORMAT_UNKNOWN, files.env(1), DATABASE);
        assertTrue(message.contains("version 8") && message.contains("version 7"), message);
    }

    @Test
    void rejectsOlderFormatVersionWithoutModifyingFiles() throws IOException {
        Path path = temporary.resolve("db");
        DatabaseFiles.open(Env.system(), path).close();
        SectionType previous = new SectionType(DatabaseIdentity.SECTION_TYPE.magic(), 2, "database identity");
        Files.write(path.resolve(DatabaseIdentity.FILE_NAME), FileSection.encode(previous, new byte[16]));
        Files.writeString(path.resolve("tarn.lock"), "previous owner");
        Map<Path, String> before = readDirectory(path);

        String message = assertOpenFails(ErrorCode.FILE_FORMAT_UNKNOWN, Env.system(), path);
        TarnException error = assertThrows(TarnException.class, () -> DatabaseFiles.openExisting(Env.system(), path));

        assertTrue(message.contains("has unsupported format version 2"), message);
        assertEquals(ErrorCode.FILE_FORMAT_UNKNOWN, error.code());
        assertEquals("This release of Tarn supports format version 7.", error.detail());
        assertTrue(message.contains("tarn dump DIRECTORY -o FILE"), message);
        assertEquals(before, readDirectory(path));
    }

    private static Map<Path, String> readDirectory(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (var paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                contents.put(path, Files.isDirectory(path) ? "directory" : Arrays.toString(Files.readAllBytes(path)));
            }
        }
        return contents;
    }

    @Test
    void reportsMissingIdentityFileAsCorruption() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        DatabaseFiles.open(files.env(1), DATABASE).close();
        files.setContents(DATABASE.resolve("journal").resolve("0000000001-1.journal"), new byte[10]);
        files.delete(DATABASE.resolve(DatabaseIdentity.FILE_NAME));
        assertOpenFails(ErrorCode.FILE_CORRUPTED, files.env(1), DATABASE);
    }

    private static String assertOpenFails(ErrorCode code, Env env, Path path) {
        TarnException e = assertThrows(TarnException.class, () -> DatabaseFiles.open(env, path));
        assertEquals(code, e.code(), e::toString);
        return e.toString();
    }
}
