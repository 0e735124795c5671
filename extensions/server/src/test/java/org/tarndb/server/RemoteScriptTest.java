package org.tarndb.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.jdbc.SqlScriptTest;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.Sweep;

/** Runs the driver's SQL scripts through pgjdbc. */
@DisabledIfSystemProperty(named = "record", matches = "true", disabledReason = "only PostgreSQL may record results")
class RemoteScriptTest {
    private static final Path SCRIPTS = Path.of("../../jdbc-driver/src/test/sql");

    static List<Path> scripts() throws IOException {
        List<Path> scripts = SqlScriptTest.find(SCRIPTS);
        return System.getProperty("scripts") == null
                ? Sweep.nightlySample(Sweep.sample(scripts, 20), ExternalPrograms.ENABLED ? 4 : 1)
                : scripts;
    }

    @ParameterizedTest
    @MethodSource("scripts")
    @Tag("both-tiers")
    void returnsSameResultsAsEmbeddedDriver(Path script) throws Exception {
        try (TestServer server = new TestServer()) {
            SqlScriptTest.run(script, () -> server.connect(""));
        }
    }
}
