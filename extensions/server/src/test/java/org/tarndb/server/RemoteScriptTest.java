package org.tarndb.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.jdbc.SqlScriptTest;
import org.tarndb.storage.testkit.Sweep;

/** Runs the driver's SQL scripts through pgjdbc. */
@DisabledIfSystemProperty(named = "record", matches = "true", disabledReason = "only PostgreSQL may record results")
class RemoteScriptTest {
    private static final Path SCRIPTS = Path.of("../../jdbc-driver/src/test/sql");

    static List<String> scripts() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("(" + System.getProperty("scripts", ".*") + ")\\.sql"))
                    .sorted()
                    .toList();
            return System.getProperty("scripts") == null ? Sweep.sample(names, 20) : names;
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    @Tag("both-tiers")
    void returnsSameResultsAsEmbeddedDriver(String name) throws Exception {
        try (TestServer server = new TestServer()) {
            SqlScriptTest.run(SCRIPTS.resolve(name), () -> server.connect(""));
        }
    }
}
