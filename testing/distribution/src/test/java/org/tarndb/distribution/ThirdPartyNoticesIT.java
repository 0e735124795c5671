package org.tarndb.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the shaded jar and the archive contain the license of every library that they bundle. */
class ThirdPartyNoticesIT {
    private static final String VERSION = System.getProperty("tarn.version");
    static final Path SHADED_JAR = Path.of("../../packaging/jdbc-all/target/tarn-jdbc-all-" + VERSION + ".jar");
    private static final Path ARCHIVE = Path.of("../../packaging/archive/target/tarn-" + VERSION + "-bin.zip");

    private record Library(String artifact, String version, String licenses) {}

    @Test
    void shadedJarContainsLicenses() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(SHADED_JAR)) {
            checkLicenses(jar.getPath("META-INF"));
        }
    }

    @Test
    void archiveContainsLicensesAndListsEveryJar() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(ARCHIVE);
                Stream<Path> files = Files.list(zip.getPath("tarn-" + VERSION, "lib"))) {
            List<String> listed = checkLicenses(zip.getPath("tarn-" + VERSION)).stream()
                    .map(library -> library.artifact() + "-" + library.version() + ".jar")
                    .toList();
            assertEquals(
                    List.of(),
                    files.map(file -> file.getFileName().toString())
                            .filter(name ->
                                    name.endsWith(".jar") && !name.startsWith("tarn-") && !listed.contains(name))
                            .toList());
        }
    }

    /** Checks the directory that contains Tarn's license, and returns the libraries that it lists. */
    private static List<Library> checkLicenses(Path root) throws IOException {
        assertTrue(Files.readString(root.resolve("LICENSE")).contains("Apache License"));
        Path licenses = root.resolve("licenses");
        assertTrue(hasLicense(licenses.resolve("snowball")));
        assertTrue(hasLicense(licenses.resolve("unicode")));
        assertTrue(Files.exists(licenses.resolve("calcite-core/NOTICE")));
        List<Library> libraries = Pattern.compile("(?m)^\\S+:(\\S+):(\\S+) \\((.*)\\)$")
                .matcher(Files.readString(licenses.resolve("THIRD-PARTY.txt")))
                .results()
                .map(match -> new Library(match.group(1), match.group(2), match.group(3)))
                .toList();
        assertFalse(libraries.isEmpty());
        for (Library library : libraries) {
            assertTrue(
                    library.licenses().matches("[^;]*Apache[^;]*2[^;]*")
                            || hasLicense(licenses.resolve(library.artifact())),
                    "add the license text of " + library + " as described in CONTRIBUTING.md");
        }
        return libraries;
    }

    private static boolean hasLicense(Path directory) {
        return Stream.of("LICENSE", "LICENSE.txt").anyMatch(name -> Files.exists(directory.resolve(name)));
    }
}
