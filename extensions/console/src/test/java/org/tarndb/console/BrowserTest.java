package org.tarndb.console;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.jdbc.TarnDataSource;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Runs the scenarios of {@code browser.mjs} in headless Chromium. They save screenshots in {@code target}. */
@Tag("interop")
class BrowserTest extends ConsoleFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "query",
                "schema",
                "migrations",
                "interruptions",
                "undo",
                "jobs",
                "statements",
                "hostileNames",
                "hostileSite",
                "readOnly"
            })
    void passes(String scenario) throws Exception {
        restart("", scenario.equals("readOnly"));
        String chromium = ExternalPrograms.command("chromium").get(0);
        // A scenario simulates a restart by forwarding its port to the second console.
        String secondUrl = scenario.equals("readOnly") ? "jdbc:tarn:mem:other-database;keep_open=false" : url;
        try (TarnConsole second = TarnConsole.start(new TarnDataSource(secondUrl))) {
            ExternalPrograms.run(
                    "node",
                    "src/test/node/browser.mjs",
                    chromium,
                    console.address().toString(),
                    scenario,
                    second.address().toString());
        }
    }
}
