package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the {@link FileSystem} contract against the local and the simulated implementation. */
class FileSystemContractTest {
    @TempDir
    Path directory;

    static Stream<FileSystem> fileSystems() {
        return Stream.of(FileSystem.local(), new SimulatedFileSystem());
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void readsAndWritesByPosition(FileSystem files) {
        Path path = newDirectory(files).resolve("file");
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            file.write(0, bytes("hello"), 0, 5);
            file.write(8, bytes("-world-"), 1, 5);
            file.force();
            assertEquals(13, file.size());
            assertEquals("hello\0\0\0world", read(file, 0, 20));
            assertEquals("lo\0", read(file, 3, 3));
            assertEquals("", read(file, 13, 1));
            assertEquals("", read(file, 99, 1));
            file.truncate(4);
            file.truncate(9);
            assertEquals(4, file.size());
            file.write(6, bytes("x"), 0, 1);
            assertEquals("hell\0\0x", read(file, 0, 20));
        }
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            assertEquals("hell\0\0x", read(file, 0, 20));
        }
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void listsRenamesAndDeletesFiles(FileSystem files) {
        Path parent = newDirectory(files);
        create(files, parent.resolve("b"), "old");
        create(files, parent.resolve("a"), "new");
        files.createDirectories(parent.resolve("c").resolve("d"));
        assertEquals(List.of(parent.resolve("a"), parent.resolve("b"), parent.resolve("c")), files.list(parent));
        files.rename(parent.resolve("a"), parent.resolve("b"));
        files.syncDirectory(parent);
        assertFalse(files.exists(parent.resolve("a")));
        try (FileHandle file = files.open(parent.resolve("b"), OpenMode.READ)) {
            assertEquals("new", read(file, 0, 9));
        }
        files.delete(parent.resolve("b"));
        assertEquals(List.of(parent.resolve("c")), files.list(parent));
        assertTrue(files.isDirectory(parent.resolve("c")));
        assertEquals(List.of(), files.list(parent.resolve("nowhere")));
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void linkSharesContentsAndNeverOverwrites(FileSystem files) {
        Path parent = newDirectory(files);
        Path subdirectory = parent.resolve("below");
        files.createDirectories(subdirectory);
        create(files, parent.resolve("a"), "first");
        create(files, parent.resolve("b"), "second");
        assertTrue(files.link(parent.resolve("a"), subdirectory.resolve("c")));
        assertFalse(files.link(parent.resolve("b"), subdirectory.resolve("c")));
        assertFalse(files.link(parent.resolve("a"), subdirectory));
        files.delete(parent.resolve("a"));
        try (FileHandle file = files.open(subdirectory.resolve("c"), OpenMode.READ)) {
            assertEquals("first", read(file, 0, 9));
        }
        assertIoError(parent.resolve("a"), () -> files.link(parent.resolve("a"), parent.resolve("d")));
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void statusIsEmptyForMissingPath(FileSystem files) {
        Path parent = newDirectory(files);
        create(files, parent.resolve("file"), "12345");
        assertEquals(5, files.status(parent.resolve("file")).orElseThrow().sizeBytes());
        assertFalse(files.status(parent.resolve("file")).orElseThrow().directory());
        assertTrue(files.status(parent).orElseThrow().directory());
        assertEquals(Optional.empty(), files.status(parent.resolve("missing")));
        assertEquals(Optional.empty(), files.status(parent.resolve("missing").resolve("below")));
        assertEquals(Optional.empty(), files.status(parent.resolve("file").resolve("below")));
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void errorsIncludePath(FileSystem files) {
        Path path = newDirectory(files).resolve("file");
        for (OpenMode mode : List.of(OpenMode.READ, OpenMode.READ_WRITE)) {
            assertIoError(path, () -> files.open(path, mode));
        }
        assertIoError(path, () -> files.delete(path));
        assertFalse(files.exists(path));
        create(files, path, "x");
        assertIoError(path, () -> files.open(path, OpenMode.CREATE));
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void createsPrivateDirectoryAndDeletesItOnlyWhenEmpty(FileSystem files) {
        Path parent = newDirectory(files).resolve("private");
        assertIoError(parent.resolve("sub"), () -> files.createPrivateDirectory(parent.resolve("sub")));
        assertIoError(parent, () -> files.deleteDirectory(parent));
        files.createPrivateDirectory(parent);
        assertTrue(files.isDirectory(parent));
        assertIoError(parent, () -> files.createPrivateDirectory(parent));
        create(files, parent.resolve("file"), "x");
        assertIoError(parent, () -> files.deleteDirectory(parent));
        assertIoError(parent.resolve("file"), () -> files.deleteDirectory(parent.resolve("file")));
        files.delete(parent.resolve("file"));
        files.createPrivateDirectory(parent.resolve("sub"));
        assertIoError(parent, () -> files.deleteDirectory(parent));
        files.deleteDirectory(parent.resolve("sub"));
        files.deleteDirectory(parent);
        assertFalse(files.exists(parent));
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void lockIsExclusiveAndReportsOwner(FileSystem files) {
        Path lock = newDirectory(files).resolve("lock");
        FileLease first = files.lock(lock, "process 17 on host h");
        for (int attempt = 0; attempt < 3; attempt++) {
            TarnException e = assertThrows(TarnException.class, () -> files.lock(lock, "another"));
            assertEquals(ErrorCode.DATABASE_IN_USE, e.code());
            assertTrue(e.toString().contains("process 17 on host h"), e::toString);
            assertTrue(e.toString().contains(String.valueOf(lock.getParent())), e::toString);
        }
        first.close();
        FileLease second = files.lock(lock, "another");
        first.close();
        assertThrows(TarnException.class, () -> files.lock(lock, "a third"));
        second.close();
    }

    @ParameterizedTest
    @MethodSource("fileSystems")
    void operationsIgnoreAndPreserveInterrupt(FileSystem files) {
        Path parent = newDirectory(files);
        Thread.currentThread().interrupt();
        try (FileLease lease = files.lock(parent.resolve("lock"), "me");
                FileHandle file = files.open(parent.resolve("file"), OpenMode.CREATE)) {
            file.write(0, bytes("abc"), 0, 3);
            file.force();
            files.createDirectories(parent.resolve("sub"));
            files.syncDirectory(parent);
            create(files, parent.resolve("closed"), "x");
            files.rename(parent.resolve("closed"), parent.resolve("renamed"));
            assertEquals(3, file.size());
            assertEquals("abc", read(file, 0, 3));
            file.truncate(1);
            assertEquals(4, files.list(parent).size());
            assertThrows(TarnException.class, () -> files.lock(parent.resolve("lock"), "still held"));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    private Path newDirectory(FileSystem files) {
        Path created = directory.resolve("in").resolve("here");
        files.createDirectories(created);
        files.createDirectories(created);
        return created;
    }

    private static void create(FileSystem files, Path path, String content) {
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            file.write(0, bytes(content), 0, content.length());
        }
    }

    private static void assertIoError(Path path, org.junit.jupiter.api.function.Executable action) {
        TarnException e = assertThrows(TarnException.class, action);
        assertEquals(ErrorCode.IO_ERROR, e.code());
        assertTrue(e.toString().contains(path.toString()), e::toString);
    }

    private static String read(FileHandle file, long position, int length) {
        byte[] target = new byte[length + 2];
        int count = file.read(position, target, 1, length);
        assertArrayEquals(new byte[] {0, 0}, new byte[] {target[0], target[length + 1]});
        return new String(target, 1, count, UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
