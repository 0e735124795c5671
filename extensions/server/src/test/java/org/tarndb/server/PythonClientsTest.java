package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Runs Python libraries on Tarn and on PostgreSQL, and compares their output. */
class PythonClientsTest {
    private interface Program {
        List<String> run(String address) throws IOException;
    }

    private static void compare(String name, Program program, String expected) throws IOException, SQLException {
        try (Connection postgres = DriverManager.getConnection(PostgresServer.url());
                TestServer tarn = new TestServer()) {
            List<List<String>> outputs = new ArrayList<>();
            for (Connection server : List.of(postgres, tarn.embedded)) {
                TestServer.run(server, "CREATE USER " + name + " SUPERUSER PASSWORD '" + name + "'");
                TestServer.run(server, "CREATE DATABASE " + name + " OWNER " + name);
                String port = TestServer.run(server, "SHOW port");
                outputs.add(program.run("postgresql://" + name + ":" + name + "@127.0.0.1:" + port + "/" + name));
            }
            assertIterableEquals(outputs.get(0), outputs.get(1));
            assertTrue(outputs.get(1).contains(expected), String.join("\n", outputs.get(1)));
        }
    }

    @Test
    @Tag("interop")
    void alembicMigratesAndReflects() throws IOException, SQLException {
        compare(
                "alembic",
                address -> ExternalPrograms.run("clients-python", "src/test/python/alembic_client.py", address),
                "    pass");
    }

    @Test
    @Tag("interop")
    void asyncpgIntrospectsTypesAndRunsStatements() throws IOException, SQLException {
        compare(
                "asyncpg",
                address -> ExternalPrograms.run("clients-python", "src/test/python/asyncpg_client.py", address),
                "unlocked True");
    }

    @Test
    @Tag("application")
    void sqlAlchemyPassesItsComplianceSuite() throws IOException, SQLException {
        compare(
                "sqlalchemy",
                address -> ExternalPrograms.run(
                        ExternalPrograms.command(
                                "sqlalchemy-python", "-B", "src/test/python/sqlalchemy_suite/run.py", address),
                        Duration.ofMinutes(10)),
                "failed: 0");
    }
}
