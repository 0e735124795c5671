package org.tarndb.cli.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.ShellRun;
import org.tarndb.cli.TarnCommand;
import org.tarndb.cli.TerminalSession;
import org.tarndb.cli.shell.ShellDriver;

/** The shell against {@code tarn server} in a child JVM. */
@Tag("slow")
class RemoteShellTest {
    @TempDir
    static Path directory;

    private static Process server;
    private static String address;

    private static List<String> serverCommand(String database) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                TarnCommand.class.getName(),
                "server",
                directory.resolve(database).toString(),
                "--port=0");
    }

    @BeforeAll
    static void startServer() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(serverCommand("db"));
        builder.environment().put("TARN_PASSWORD", "p@ss+");
        server = builder.redirectErrorStream(true).start();
        String line = server.inputReader().readLine();
        assertTrue(line.startsWith("Listening on postgresql://tarn@127.0.0.1:"), line);
        address = line.substring("Listening on ".length()).replace("@", ":p%40ss+@");
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires a POSIX shell")
    void serverRejectsPasswordThatLocaleCannotDecode() throws Exception {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "LC_ALL=C TARN_PASSWORD=$(printf '\\377') exec \"$@\"", "sh"));
        command.addAll(serverCommand("rejected"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String line = process.inputReader().readLine();
            assertTrue(line.contains("TARN_PASSWORD has characters that could not be decoded"), line);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void printsSameOutputAsLocalShell() throws IOException {
        Path csv = Files.writeString(directory.resolve("in.csv"), "id,name\n1," + "😀x".repeat(50_000) + "\n");
        String script = """
                CREATE TABLE same_a (id int PRIMARY KEY, v text, b boolean DEFAULT true, j jsonb DEFAULT '{"a": 1}');
                COPY same_a (id, v) FROM STDIN;
                1\tx
                \\.
                COPY same_a (id) FROM STDIN;
                nope
                \\.
                COPY same_a TO STDOUT;
                BEGIN;
                \\import %s same_b
                COMMIT;
                SELECT md5(name) FROM same_b;
                SELECT n FROM generate_series(1, 2500) n;
                \\dt same*
                \\di same*
                \\d same_a
                SELECT 1,
                  idd FROM same_a;
                INSERT INTO same_a VALUES (1);
                CREATE INDEX ON same_a (v) ONLINE;
                TABLE same_a;
                \\format json
                SELECT *, j ? 'a' AS has, ARRAY[1, 2] AS list, B'101' AS bits, B'1' AS flag FROM same_a;
                """.formatted(csv);
        ShellRun local = ShellRun.of(script, "--continue-on-error");
        ShellRun remote = ShellRun.of(script, "--continue-on-error", address);
        assertEquals(local.err(), remote.err());
        assertLinesMatch(local.out().lines(), remote.out().lines());
    }

    @Test
    void undoesMigration() {
        String setup = """
                CREATE TABLE undone (id int PRIMARY KEY, v text NOT NULL);
                INSERT INTO undone VALUES (1, 'one');
                SET online_ddl = require;
                ALTER TABLE undone DROP v;
                INSERT INTO undone VALUES (4711);
                """;
        assertEquals(0, ShellRun.of(setup, address).exitCode());
        assertTrue(ShellRun.ofUndo(address, "--list").out().contains("ALTER TABLE undone DROP v"));
        ShellRun conflict = ShellRun.ofUndo(address, "--apply");
        assertEquals(1, conflict.exitCode());
        assertTrue(conflict.err().contains("4711"), conflict.err());
        ShellRun.of("DELETE FROM undone WHERE id = 4711", address);
        assertEquals("The undo is committed.\n", ShellRun.ofUndo(address, "--apply").err());
        assertEquals("id,v\n1,one\n", ShellRun.of("TABLE undone", "--format=csv", address).out());
    }

    @Test
    void reportsWrongPassword() {
        ShellRun run = ShellRun.of("", address.replace("ss+", ""));
        assertEquals(1, run.exitCode());
        assertTrue(run.err().contains("28P01"), run.err());
    }

    @Test
    void appliesOrRejectsEachParameter() {
        assertEquals(
                0,
                ShellRun.of("", address + "?application_name=a&connectTimeout=9")
                        .exitCode());
        for (String parameter : List.of("channel_binding=require", "sslMode=require", "ssl_mod=require")) {
            assertNotEquals(0, ShellRun.of("", address + "?" + parameter).exitCode(), parameter);
        }
    }

    @Test
    void doesNotSendPasswordToImpostor() throws Exception {
        try (ServerSocket impostor = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "postgresql://tarn:secret@127.0.0.1:" + impostor.getLocalPort() + "?sslmode=disable";
            CompletableFuture<ShellRun> run = CompletableFuture.supplyAsync(() -> ShellRun.of("", url));
            try (Socket client = impostor.accept()) {
                client.getOutputStream().write(new byte[] {'R', 0, 0, 0, 8, 0, 0, 0, 3}); // Asks for cleartext.
                client.shutdownOutput();
                assertFalse(new String(client.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
                        .contains("secret"));
            }
            assertEquals(1, run.get().exitCode());
        }
    }

    @Test
    void showsProgressAndCancels() throws Exception {
        try (TerminalSession shell = new TerminalSession(directory, address)) {
            shell.run("CREATE TABLE big AS SELECT * FROM generate_series(1, 20000) n;");
            shell.type("CREATE INDEX slow ON big (n) ONLINE WITH (max_rows_per_second = 400);\r");
            shell.expect("\\[#*\\.+] +\\d+% +[\\d,]+ rows/s +ETA \\d+:\\d\\d +scanning slow");
            shell.type("\003");
            assertTrue(shell.awaitPrompt().contains("57014"));
            assertTrue(shell.run("\\jobs").contains("slow"));
            assertTrue(shell.run("\\connections").contains("tarn shell"));
        }
    }

    @Test
    void connectsToAnotherDatabase() throws Exception {
        ShellDriver driver = new RemoteDriver.Factory().forAddress(address);
        try (Connection main = driver.connect();
                Statement statement = main.createStatement()) {
            statement.execute("CREATE DATABASE \"a/b +?\"");
            try (Connection other = driver.connectTo("a/b +?")) {
                assertEquals("a/b +?", other.getCatalog());
            }
            statement.execute("DROP DATABASE \"a/b +?\"");
        }
    }

    @Test
    void limitsMemoryOfAllSessionsTogether() throws Exception {
        ShellDriver driver = new RemoteDriver.Factory().forAddress(address);
        for (String sql : List.of(
                "SELECT 1 --" + "x".repeat(500_000), "SELECT length(set_config('a.b', repeat('x', 1500000), false))")) {
            List<Connection> connections = new ArrayList<>();
            try (Connection bystander = driver.connect();
                    Statement statement = bystander.createStatement()) {
                SQLException error = assertThrows(SQLException.class, () -> {
                    for (int i = 0; i < 40; i++) {
                        connections.add(driver.connect());
                        connections.get(i).createStatement().execute(sql);
                    }
                });
                assertTrue(error.toString().contains("out of memory for session state"), error::toString);
                statement.execute("PREPARE small AS SELECT 1");
                for (Connection connection : connections) {
                    connection.close();
                }
                while (statement
                        .executeQuery("SELECT 1 FROM pg_stat_activity OFFSET 1")
                        .next()) {
                    Thread.sleep(10);
                }
                statement.execute(sql);
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires signals")
    void stopsCleanlyOnSigtermWith500OpenTransactions() throws Exception {
        ShellDriver driver = new RemoteDriver.Factory().forAddress(address);
        List<Connection> connections = new ArrayList<>();
        try (Connection first = driver.connect();
                Statement statement = first.createStatement()) {
            statement.execute("CREATE TABLE kept (n int PRIMARY KEY); INSERT INTO kept VALUES (-1)");
            for (int i = 0; i < 500; i++) {
                connections.add(driver.connect());
                connections.get(i).createStatement().execute("BEGIN; INSERT INTO kept VALUES (" + i + ")");
            }
            server.toHandle().destroy();
            assertEquals(0, server.waitFor());
            assertEquals(
                    "57P01",
                    assertThrows(SQLException.class, () -> statement.execute("SELECT 1"))
                            .getSQLState());
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
        startServer();
        assertEquals(
                "n\n-1\n", ShellRun.of("TABLE kept", "--format=csv", address).out());
    }
}
