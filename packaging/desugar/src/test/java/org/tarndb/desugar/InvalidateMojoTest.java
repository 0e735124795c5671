package org.tarndb.desugar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvalidateMojoTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "library/a/A.class, 1, true",
        "library/a/A.class, 3, false",
        "library/a/a.properties, 3, true",
        "classes/Packaged.class, 1, true",
        "classes/Packaged.class, 3, false",
        "own/OlderThanPlugin.class, -10000, false"
    })
    void keepsClassesOnlyIfAllAreNewerThanTheirInputs(String file, int day, boolean kept) throws Exception {
        create("own/b/First.class", 2);
        Path last = create("own/b/Last.class", 4);
        Path resource = create("own/b/b.properties", 0);
        create("other.jar", 5);
        create(file, day);
        InvalidateMojo mojo = new InvalidateMojo();
        mojo.setClasses(root.resolve("own").toFile());
        mojo.setClasspath(List.of(root + "/own", root + "/library", root + "/other.jar"));
        mojo.execute();
        assertEquals(kept, Files.exists(last));
        assertTrue(Files.exists(resource));
    }

    private Path create(String name, int day) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(
                Files.createFile(file), FileTime.from(Instant.now().plus(Duration.ofDays(day))));
    }
}
