package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.cli.support.Commands;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests of the output and exit codes of {@code tarn check}. Only corruption may produce exit code 1. */
class CheckCommandTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final StringWriter out = new StringWriter();
    private final StringWriter errors = new StringWriter();

    private int check(Env env, String... arguments) {
        return Commands.create(new CheckCommand(env))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
    }

    private String lastLine() {
        List<String> lines = out.toString().lines().toList();
        return lines.get(lines.size() - 1);
    }

    private void createDatabase() {
        Database.open(DIRECTORY, files.env(1), DatabaseOptions.defaults()).close();
    }

    @Test
    void acceptsIntactDatabase() {
        createDatabase();
        assertEquals(0, check(files.env(2), DIRECTORY.toString()));
        assertEquals("No problems found.", lastLine());
    }

    @Test
    void countsCorruptFiles() {
        createDatabase();
        files.setContents(DIRECTORY.resolve("tarn.opens"), new byte[1024]);
        assertEquals(1, check(files.env(2), DIRECTORY.toString()));
        assertEquals("1 problem found.", lastLine());
        files.list(DIRECTORY.resolve("journal")).forEach(segment -> files.setContents(segment, new byte[88]));
        assertEquals(1, check(files.env(3), DIRECTORY.toString()));
        assertEquals("2 problems found.", lastLine());
    }

    @Test
    void checksTheOtherDatabasesOfServer() {
        createDatabase();
        Path other = DIRECTORY.resolve("databases/16385");
        Database.open(other, files.env(2), DatabaseOptions.defaults()).close();
        files.setContents(other.resolve("tarn.opens"), new byte[1024]);
        assertEquals(1, check(files.env(3), DIRECTORY.toString()));
        assertTrue(out.toString().contains("PROBLEM  database 16385: "), out::toString);
    }

    @Test
    void missingDatabaseIsNotCorruption() {
        assertEquals(2, check(files.env(2)));
        assertEquals(2, check(files.env(2), DIRECTORY.toString()));
        assertTrue(errors.toString().contains("does not exist"));
        files.createDirectories(DIRECTORY);
        files.setContents(DIRECTORY.resolve("notes.txt"), new byte[1]);
        assertEquals(2, check(files.env(2), DIRECTORY.toString()));
        assertTrue(errors.toString().contains("notes.txt"));
        assertEquals("", out.toString());
    }

    @Test
    void unsupportedFormatVersionIsNotCorruption() {
        createDatabase();
        int versionedFiles = 0;
        for (Path file : files.allFiles()) {
            byte[] bytes = files.contents(file);
            if (new String(bytes, StandardCharsets.ISO_8859_1).startsWith("TARN-")) {
                versionedFiles++;
                files.setContents(file, withVersion(bytes.clone(), 99));
                assertEquals(2, check(files.env(2), DIRECTORY.toString()), file::toString);
                String message = errors.toString();
                assertTrue(message.contains("format version 99") && message.contains(file.toString()), message);
                errors.getBuffer().setLength(0);
                files.setContents(file, bytes);
            }
        }
        assertTrue(versionedFiles >= 3, "expected identity, journal and checkpoint files: " + files.allFiles());
        assertEquals(0, check(files.env(3), DIRECTORY.toString()));
    }

    /** Overwrites the format version in a file header and recomputes the checksum. */
    private static byte[] withVersion(byte[] bytes, int version) {
        ByteBuffer section = ByteBuffer.wrap(bytes).putInt(8, version);
        int checksumOffset = section.getInt(12) - 4;
        section.putInt(checksumOffset, Crc32c.of(bytes, 0, checksumOffset));
        return bytes;
    }

    @Test
    void outOfMemoryIsNotCorruption() {
        FileSystem failingFiles = (FileSystem) Proxy.newProxyInstance(
                FileSystem.class.getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, method, arguments) -> {
                    throw new OutOfMemoryError("injected");
                });
        assertEquals(2, check(files.env(2).withFiles(failingFiles), DIRECTORY.toString()));
        assertTrue(errors.toString().contains("-Xmx"));
    }
}
