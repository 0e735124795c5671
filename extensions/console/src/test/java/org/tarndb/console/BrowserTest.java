package org.tarndb.console;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tarndb.storage.testkit.ExternalPrograms;

/**
 * Runs the scenarios of {@code browser.mjs} in one headless Chromium, each with its own database. The property
 * {@code scenarios} selects some of them.
 */
@Tag("interop")
class BrowserTest {
    private static final String SCENARIOS =
            "query,schema,migrations,interruptions,undo,jobs,statements,hostileNames,hostileSite,readOnly";

    private final List<TarnConsole> consoles = new ArrayList<>();

    @AfterEach
    void close() throws SQLException {
        for (TarnConsole console : consoles) {
            console.close();
        }
    }

    @Test
    @Timeout(600)
    void passesScenarios() throws Exception {
        List<String> command = ExternalPrograms.command(
                "node",
                "src/test/node/browser.mjs",
                ExternalPrograms.command("chromium").get(0));
        for (String scenario : System.getProperty("scenarios", SCENARIOS).split(",", -1)) {
            boolean readOnly = scenario.equals("readOnly");
            String url = url("browser-" + scenario);
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)");
                // A scenario simulates a restart by forwarding its port to the second console.
                command.add(String.join(
                        " ", scenario, start(url, readOnly), start(readOnly ? url("other-database") : url, false)));
            }
        }
        System.out.println(ExternalPrograms.run(command, Duration.ofMinutes(10)));
    }

    private static String url(String name) {
        return "jdbc:tarn:mem:" + name + ";keep_open=false";
    }

    private String start(String url, boolean readOnly) throws SQLException {
        TarnConsole console = TarnConsole.start(() -> DriverManager.getConnection(url), 0, readOnly);
        consoles.add(console);
        return console.address().toString();
    }
}
