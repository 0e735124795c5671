package org.tarndb.storage.env;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the translation of platform-specific I/O exceptions into error messages. */
class IoErrorsTest {
    static Stream<Arguments> exceptions() {
        return Stream.of(
                Arguments.of(new FileNotFoundException("/db/f (Read-only file system)"), "read-only file system"),
                Arguments.of(new FileSystemException("/db/f", null, "Read-only file system"), "read-only file system"),
                Arguments.of(new FileNotFoundException("/db/f (Permission denied)"), "permission denied"),
                Arguments.of(new AccessDeniedException("/db/f"), "permission denied"),
                Arguments.of(new NoSuchFileException("/db/f"), "NoSuchFile"),
                Arguments.of(new IOException("Input/output error"), "Input/output error"));
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void messageIncludesReason(IOException cause, String reason) {
        TarnException e = IoErrors.of("lock", Path.of("/db/f"), cause);
        String message = String.valueOf(e.getMessage());
        assertEquals(ErrorCode.IO_ERROR, e.code());
        assertTrue(
                message.startsWith("could not lock \"" + Path.of("/db/f") + "\": ") && message.contains(reason),
                message);
        assertFalse(message.contains("FileNotFound"), message);
    }

    @Test
    void recognizesTooManyOpenFiles() {
        IOException cause = new FileNotFoundException("/db/f (Too many open files)");
        assertEquals(
                ErrorCode.TOO_MANY_OPEN_FILES,
                IoErrors.of("open", Path.of("/db/f"), cause).code());
    }

    static Stream<IOException> fullDisks() {
        return Stream.of(
                new IOException("No space left on device"),
                new FileSystemException("/db/f", null, "Disk quota exceeded"),
                new IOException("There is not enough space on the disk"));
    }

    @ParameterizedTest
    @MethodSource("fullDisks")
    void recognizesFullDisk(IOException cause) {
        assertEquals(
                ErrorCode.DISK_FULL,
                IoErrors.of("write to", Path.of("/db/f"), cause).code());
    }

    /** A database whose identity file seemed to be missing would be created again. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void failedLookupDoesNotMeanThatFileIsMissing(@TempDir Path parent) throws IOException {
        Path loop = Files.createSymbolicLink(parent.resolve("loop"), Path.of("loop"));
        assertThrows(TarnException.class, () -> FileSystem.local().exists(loop));
        assertThrows(TarnException.class, () -> FileSystem.local().isDirectory(loop));
    }
}
