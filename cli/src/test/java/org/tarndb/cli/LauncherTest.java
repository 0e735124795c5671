package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the parts of the {@code tarn} script that do not start a Maven build. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
    @TempDir
    Path javaHome;

    private void assertRun(int exitCode, String expectedText, String... args) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("../tarn").redirectErrorStream(true);
        builder.command().addAll(List.of(args));
        builder.environment().put("JAVA_HOME", javaHome.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        assertTrue(output.contains(expectedText), output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shell",
                "console",
                "migrate",
                "undo",
                "import",
                "dump",
                "backup",
                "restore",
                "salvage",
                "demo",
                "demo snapshots",
                "demo cluster",
                "demo undo",
                "cluster",
                "check",
                "classpath",
                "bench"
            })
    void helpListsCommand(String command) throws Exception {
        assertRun(0, "\n  " + command);
        assertRun(0, "\n  " + command, "help");
        assertRun(0, "\n  " + command, "--help");
    }

    @Test
    void printsDriverVersion() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            assertRun(0, "tarn " + connection.getMetaData().getDriverVersion(), "--version");
        }
    }

    @Test
    void rejectsUnknownCommand() throws Exception {
        assertRun(2, "unknown command \"dmeo\"", "dmeo");
    }

    @Test
    void rejectsUnknownExtension() throws Exception {
        assertRun(2, "unknown extension \"ftp\"", "classpath", "ftp");
    }

    @Test
    void reportsMissingJava() throws Exception {
        assertRun(1, "install JDK 17 or later", "classpath");
    }

    @Test
    void checkDoesNotReportMissingJavaAsCorruption() throws Exception {
        assertRun(2, "install JDK 17 or later", "check", "db");
    }

    @Test
    void reportsOutdatedJava() throws Exception {
        Path java = Files.createDirectories(javaHome.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"11.0.2\" 2019-01-15' >&2\n");
        assertTrue(java.toFile().setExecutable(true));
        assertRun(1, "is version 11", "classpath");
    }
}
