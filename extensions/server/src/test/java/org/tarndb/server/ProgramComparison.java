package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.PostgresServer;

/** The base of tests that run a program on PostgreSQL and on Tarn. */
abstract class ProgramComparison {
    @TempDir
    Path directory;

    /** A database, whose owner and password have the same name, and an empty directory for the program. */
    record Target(String name, int port, Path directory) {
        String address() {
            return "postgresql://" + name + ":" + name + "@127.0.0.1:" + port + "/" + name;
        }
    }

    interface Program {
        List<String> run(Target target) throws IOException;
    }

    /** Checks that a program prints the same lines on both servers, and that these include {@code expected}. */
    void compare(String name, String privileges, Program program, String... expected) throws IOException, SQLException {
        try (Connection postgres = DriverManager.getConnection(PostgresServer.url());
                TestServer tarn = new TestServer(directory.resolve("db") + ";listen=0")) {
            List<List<String>> outputs = new ArrayList<>();
            for (Connection server : List.of(postgres, tarn.embedded)) {
                TestServer.run(server, "CREATE USER " + name + " " + privileges + " PASSWORD '" + name + "'");
                TestServer.run(server, "CREATE DATABASE " + name + " OWNER " + name);
                int port = Integer.parseInt(TestServer.run(server, "SHOW port"));
                outputs.add(program.run(new Target(name, port, Files.createTempDirectory(directory, name))));
            }
            assertIterableEquals(outputs.get(0), outputs.get(1));
            assertTrue(outputs.get(1).containsAll(List.of(expected)), String.join("\n", outputs.get(1)));
        }
    }
}
