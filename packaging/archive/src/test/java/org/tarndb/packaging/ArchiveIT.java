package org.tarndb.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.cluster.LocalCluster;

/** Unpacks the command-line archive and runs it without the JDK's development modules. */
class ArchiveIT {
    private static final String VERSION = System.getProperty("tarn.version");

    @TempDir
    Path directory;

    @Test
    void runsShellAndToolsFromUnpackedArchive() throws Exception {
        unpack();
        assertEquals("tarn " + VERSION + "\n", tarn("--version"));
        String location = "'" + directory.resolve("published") + "'";
        String script = "CREATE TABLE t (n INT); INSERT INTO t VALUES (1), (2); PUBLISH TABLE t TO " + location
                + "; SELECT sum(n) AS total FROM snapshot(" + location + ")";
        String output = tarn("shell", "db", "--format", "csv", "-c", script);
        assertTrue(output.endsWith("total\n3\n"), output);
        assertEquals(
                "count\n2\n",
                tarn(
                        "shell",
                        "db;limbo_timeout=60s;node=a;peers=a=127.0.0.1:" + LocalCluster.freePort(),
                        "--format=csv",
                        "-c",
                        "SELECT count(*) FROM t"));
        assertTrue(tarn("demo", "cluster", "--help").contains("--rows"));
    }

    @Test
    @Tag("strict")
    void readmeWorksFromUnpackedArchive() throws Exception {
        unpack();
        String readme = Files.readString(home().resolve("README.md"));
        for (MatchResult link : findAll("]\\(([^)#]+)", readme)) {
            assertTrue(Files.exists(home().resolve(link.group(1))), link.group(1));
        }
        // The lines after a command are the end of its output.
        for (MatchResult example : findAll("\\$ (.+)\\R(?:\\.{3}\\R)?([^$`]*)", readme)) {
            String command = example.group(1).replace("demo migrate", "demo migrate --scale 0.001 --seconds 0.1");
            List<String> words = findAll("\"[^\"]*\"|\\S+", command).stream()
                    .map(word -> word.group().replace("\"", ""))
                    .toList();
            assertEquals("bin/tarn", words.get(0));
            String output = tarn(words.stream().skip(1).toArray(String[]::new));
            assertTrue(output.endsWith(example.group(2).replace("\r", "")), command + ": " + output);
        }
        assertTrue(Files.readString(home().resolve("shop.sql")).contains("CREATE TABLE"));
    }

    private static List<MatchResult> findAll(String regex, String text) {
        List<MatchResult> matches =
                Pattern.compile(regex).matcher(text).results().toList();
        assertFalse(matches.isEmpty(), regex);
        return matches;
    }

    private Path home() {
        return directory.resolve("tarn-" + VERSION);
    }

    private void unpack() throws Exception {
        Path archive = Path.of("target", "tarn-" + VERSION + "-bin.zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("enablePosixFileAttributes", true));
                Stream<Path> entries = Files.walk(zip.getPath("tarn-" + VERSION))) {
            for (Path entry : entries.toList()) {
                Path copy = Files.copy(entry, directory.resolve(entry.toString()));
                if (!OS.WINDOWS.isCurrentOs()) {
                    Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(entry));
                }
            }
        }
    }

    /** Runs the command, checks that it succeeds, and returns its standard output and error. */
    private String tarn(String... arguments) throws Exception {
        String launcher = OS.WINDOWS.isCurrentOs() ? "bin/tarn.cmd" : "bin/tarn";
        ProcessBuilder builder = new ProcessBuilder(
                directory.resolve("tarn-" + VERSION).resolve(launcher).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("TARN_CLASS_CACHE", "off");
        builder.environment()
                .put(
                        "TARN_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
                                + " --limit-modules=java.se,jdk.crypto.ec,jdk.management,jdk.unsupported");
        Process process =
                builder.directory(home().toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).replace("\r\n", "\n");
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
