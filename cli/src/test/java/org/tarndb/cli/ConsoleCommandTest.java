package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.workload.Migration;

/** Tests of the commands that start a web console, in a JVM that a signal stops. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class ConsoleCommandTest {
    @TempDir
    Path directory;

    @Test
    void servesDatabaseReadOnlyUntilSignal() throws Exception {
        DriverManager.getConnection("jdbc:tarn:" + directory).close();
        String output = run("CREATE TABLE t (id int)", "console", "--read-only", directory.toString());
        assertTrue(output.contains("25006"), output);
    }

    @Test
    void copiesToAllowedLocation() throws Exception {
        Path database = directory.resolve("db");
        DriverManager.getConnection("jdbc:tarn:" + database).close();
        Path exports = Files.createDirectory(directory.resolve("exports"));
        String copy = "COPY (SELECT 1) TO '" + exports.resolve("one") + "'";
        run(copy, "console", "--allowed-locations=" + exports, database.toString());
        assertEquals("1\n", Files.readString(exports.resolve("one")));
    }

    @Test
    void doesNotCreateDatabase() throws Exception {
        Path missing = directory.resolve("missing");
        assertEquals(
                1,
                Commands.startJvm(TarnCommand.class, List.of("console", missing.toString()))
                        .waitFor());
        assertFalse(Files.exists(missing));
    }

    @Test
    void demoVerifiesWritesAfterMigrationInConsole() throws Exception {
        String script = "SET online_dml = on; SET online_ddl = require; BEGIN; " + Migration.script() + "COMMIT";
        String output = run(script, "demo", "--console", "--scale=0.001", "--seconds=0", "--rate=50");
        assertFalse(output.contains("\"error\""), output);
        assertTrue(output.contains("OK: no write was lost"), output);
    }

    /** Runs SQL in the console of a command, and stops it. Returns the reply and the rest of the command's output. */
    private static String run(String sql, String... arguments) throws Exception {
        Process process = Commands.startJvm(TarnCommand.class, List.of(arguments));
        try (BufferedReader output = process.inputReader()) {
            String line;
            do {
                line = output.readLine();
                assertNotNull(line, "the command printed no address");
            } while (!line.startsWith("Open "));
            URI address = URI.create(line.substring("Open ".length()));
            String reply =
                    post(address, "run", post(address, "open", "none", "").split("\"")[3], sql);
            process.toHandle().destroy(); // Process.destroy would close the output.
            String rest = output.lines().collect(Collectors.joining("\n"));
            assertEquals(0, process.waitFor(), rest);
            return reply + rest;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String post(URI console, String action, String session, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(console.resolve("/api/" + action))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Origin", "http://" + console.getAuthority())
                .header("Authorization", console.getFragment().replace("token=", "Bearer "))
                .header("Tarn-Session", session)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
