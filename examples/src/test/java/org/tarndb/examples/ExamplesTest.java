package org.tarndb.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that run each example, and the README's Java program, in a separate JVM. */
class ExamplesTest {
    @TempDir
    Path directory;

    @Test
    void runsConnectionPool() throws Exception {
        assertEquals(
                List.of("Registered ada@example.com", "Rejected ada@example.com with SQLSTATE 23505"),
                run(ConnectionPool.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsOnlineIndexBuild() throws Exception {
        assertEquals(
                List.of("The writer inserted 20000 rows", "OK: 40000 entries", "OK: 40000 entries"),
                run(OnlineIndexBuild.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsCurrentCache() throws Exception {
        assertEquals(List.of("Cached prices: {1=8.50}"), run(CurrentCache.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsTransactionRetry() throws Exception {
        assertEquals(List.of("3 withdrawals approved, balance 10"), run(TransactionRetry.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsPublishTable() throws Exception {
        assertLinesMatch(
                List.of("Version 1: total 30.00", "Version 2: total 42.50", "The files are in .*"),
                run(PublishTable.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsSemanticSearch() throws Exception {
        assertEquals(
                List.of(
                        "By meaning: Kittens sleep most of the day; A puppy needs a walk and a meal",
                        "By meaning and words: A puppy needs a walk and a meal; Kittens sleep most of the day"),
                run(SemanticSearch.class.getName()));
    }

    @Test
    @Tag("slow")
    void runsReadmeProgram() throws Exception {
        Path source = Files.writeString(
                directory.resolve("Library.java"),
                DocumentationTest.readmeBlocks("java").get(0));
        assertEquals(List.of("Introduction to Algorithms"), run(source.toString()));
    }

    /** Runs a main class or source file and returns its standard output. */
    private List<String> run(String program) throws IOException, InterruptedException {
        Path errors = directory.resolve("stderr");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        program)
                .redirectError(errors.toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), Files.readString(errors));
        return output.lines().toList();
    }
}
