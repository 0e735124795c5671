package org.tarndb.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.distribution.ThirdPartyNoticesIT.SHADED_JAR;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the shaded jar has the same services on the module path as on the class path. */
class ShadedModuleIT {
    private final ModuleDescriptor module =
            ModuleFinder.of(SHADED_JAR).findAll().iterator().next().descriptor();

    @Test
    void providesEveryService() throws IOException {
        Map<String, List<String>> services = new HashMap<>();
        try (FileSystem jar = FileSystems.newFileSystem(SHADED_JAR);
                Stream<Path> files = Files.list(jar.getPath("META-INF/services"))) {
            for (Path file : files.toList()) {
                services.put(
                        file.getFileName().toString(),
                        Files.readAllLines(file).stream()
                                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                                .toList());
            }
        }
        assertEquals(
                services,
                module.provides().stream()
                        .collect(Collectors.toMap(
                                ModuleDescriptor.Provides::service, ModuleDescriptor.Provides::providers)));
    }

    @Test
    void usesEveryServiceThatEngineLoads() throws IOException {
        Pattern load = Pattern.compile("ServiceLoader\\.load\\(\\s*(?:\\w+\\.)?(\\w+)\\.class");
        List<String> loaded = new ArrayList<>();
        for (String name : List.of("storage", "txn", "planner", "jdbc-driver")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", name, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    load.matcher(Files.readString(file)).results().forEach(match -> loaded.add(match.group(1)));
                }
            }
        }
        assertEquals(
                loaded.stream().sorted().toList(),
                module.uses().stream()
                        .filter(service -> !service.contains(".shaded."))
                        .map(service -> service.replaceAll(".*[.$]", ""))
                        .sorted()
                        .toList());
    }
}
