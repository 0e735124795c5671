package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launchers' class data sharing. A small program stands in for Tarn, whose classes are not in jars yet. */
class ClassCacheTest {
    private static final Path SCRIPT = Path.of("launcher/class-cache.sh");
    private static final String SHARED = "$Program source: shared objects file";

    @TempDir
    Path directory;

    static final class Program {
        public static void main(String[] args) {
            Runtime.getRuntime().exit(3);
        }
    }

    /** The launcher discards the errors of these statements. */
    @Test
    void trainingStatementsSucceed() throws Exception {
        String statements = Files.readString(SCRIPT).replaceFirst("(?s).* shell -c \"(.*?)\".*", "$1");
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            for (String sql : statements.split(";", -1)) {
                statement.execute(sql);
            }
        }
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires a POSIX shell")
    void sharesClassesFromSecondRunUntilJarChanges() throws Exception {
        Path jar = directory.resolve("program.jar");
        String entry = Program.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(entry));
            Files.copy(Path.of("target/test-classes", entry), out);
        }
        assertFalse(run(jar, "off").contains(SHARED));
        assertFalse(Files.exists(directory.resolve("class cache")));

        assertFalse(run(jar, "on").contains(SHARED));
        awaitArchives(1);
        assertTrue(run(jar, "on").contains(SHARED));

        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertFalse(run(jar, "on").contains(SHARED));
        awaitArchives(2);
        assertTrue(run(jar, "on").contains(SHARED));
    }

    /** Runs the program, checks its exit code, and returns the classes that it loaded. */
    private String run(Path jar, String setting) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-euc",
                ". " + SCRIPT + "; exec_with_class_cache \"$@\"",
                "sh",
                directory.resolve("class cache").toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                jar.toString(),
                "program",
                Program.class.getName());
        builder.environment().put("TARN_CLASS_CACHE", setting);
        builder.environment().put("TARN_JAVA_OPTS", "-Xlog:class+load");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(3, process.waitFor(), output);
        return output;
    }

    /** Waits until the background process has written the archives and deleted its temporary files. */
    private void awaitArchives(int count) throws InterruptedException {
        while (files().filter("classes.jsa"::equals).count() < count
                || files().anyMatch(name -> Character.isDigit(name.charAt(0)))) {
            Thread.sleep(100);
        }
    }

    private Stream<String> files() {
        return Stream.of(directory.resolve("class cache").toFile().listFiles())
                .flatMap(cache -> Stream.of(cache.list()));
    }
}
