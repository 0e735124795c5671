package org.tarndb.desugar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesugarerTest {
    @TempDir
    Path root;

    private Path directory;

    @BeforeEach
    void copySamples() throws Exception {
        directory = Files.createDirectories(root.resolve("org/tarndb/desugar"));
        Path compiled = Path.of(Samples.class.getResource("Samples.class").toURI());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(compiled.getParent(), "Samples*")) {
            for (Path file : files) {
                Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private void rewrite() throws IOException {
        Desugarer.run(root);
    }

    private Map<String, String> classFiles() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                contents.put(file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    @Test
    void rewrittenClassesComputeWhatTheJvmComputes() throws Exception {
        rewrite();

        try (URLClassLoader loader = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
            Class<?> rewritten = loader.loadClass(Samples.class.getName());
            assertEquals(
                    new Samples().get(),
                    ((Supplier<?>) rewritten.getConstructor().newInstance()).get());
        }
        assertTrue(classFiles().containsKey("Samples$Greeter$$Lambda1.class"));
    }

    @Test
    void secondRunChangesNothing() throws IOException {
        Map<String, String> compiled = classFiles();
        rewrite();
        Map<String, String> rewritten = classFiles();
        rewrite();

        assertNotEquals(compiled, rewritten);
        assertEquals(rewritten, classFiles());
    }

    @Test
    void completesInterruptedRun() throws IOException {
        Path inner = directory.resolve("Samples$Inner.class");
        byte[] compiled = Files.readAllBytes(inner);
        rewrite();
        Map<String, String> rewritten = classFiles();
        Files.write(inner, compiled);
        Files.write(directory.resolve("Samples$Inner.tmp"), new byte[0]);
        rewrite();

        assertEquals(rewritten, classFiles());
    }

    @Test
    void recompilationLeavesNoStaleClasses() throws Exception {
        rewrite();
        Map<String, String> rewritten = classFiles();
        copySamples();
        rewrite();
        assertEquals(rewritten, classFiles());

        Files.delete(directory.resolve("Samples.class"));
        rewrite();
        assertFalse(classFiles().keySet().stream().anyMatch(name -> name.contains("$$Lambda")));
    }
}
