package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ExternalPrograms;

/** psql, pgbench, psycopg 3 and node-postgres. */
@Tag("interop")
class ExternalClientsTest {
    private static final String BALANCED =
            "SELECT (SELECT sum(abalance) FROM pgbench_accounts) = sum(delta) AND (SELECT sum(bbalance) FROM pgbench_branches) = sum(delta) FROM pgbench_history";

    @TempDir
    Path directory;

    private TestServer server;
    private String address;

    @BeforeEach
    void start() throws SQLException {
        server = new TestServer(directory.resolve("db") + ";listen=0");
        address =
                "postgresql://tarn:" + TestServer.PASSWORD.replace(" ", "%20") + "@127.0.0.1:" + server.port + "/tarn";
    }

    @AfterEach
    void stop() throws SQLException {
        server.close();
    }

    private String psql(String command) throws IOException {
        return String.join("\n", ExternalPrograms.run("psql", "-XA", "-c", command, address));
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    @Test
    void psqlCopiesAndDescribes() throws IOException {
        Path file = Files.writeString(directory.resolve("rows.csv"), "1,\"a,b\"\n2,\n");
        assertEquals(
                "CREATE TABLE\nCREATE VIEW",
                psql("CREATE TABLE t (id int PRIMARY KEY, v text); CREATE VIEW w AS TABLE t"));
        assertEquals("COPY 2", psql("\\copy t FROM '" + file + "' CSV"));
        assertEquals("1\ta,b\n2\t\\N", psql("\\copy t TO STDOUT"));
        assertContains("public|t|table|tarn", psql("\\dt"));
        assertContains("public|w|view|tarn", psql("\\dv"));
        assertContains("public|t_pkey|index|tarn|t", psql("\\di"));
        assertContains("\"t_pkey\" PRIMARY KEY, btree (id)", psql("\\d t"));
    }

    @Test
    void psqlAndPgDumpTransferLargeObjects() throws IOException {
        Path file = Files.writeString(directory.resolve("in"), "large ".repeat(5000));
        Path copy = directory.resolve("out");
        String oid = psql("\\lo_import '" + file + "' 'a note'").replace("lo_import ", "");
        assertContains(oid + "|tarn|a note", psql("\\lo_list"));
        psql("\\lo_export " + oid + " '" + copy + "'");
        assertEquals(-1, Files.mismatch(file, copy));
        String dump = String.join("\n", ExternalPrograms.run("pg_dump", address));
        assertContains("COMMENT ON LARGE OBJECT " + oid + " IS 'a note'", dump);
        assertContains("lowrite(0, '\\x6c6172676520", dump);
        assertEquals(-1, dump.indexOf("pg_toast"));
    }

    @Test
    void psqlShowsNotifications() throws IOException {
        assertContains(
                "Asynchronous notification \"jobs\" with payload \"new\" received from server process with PID",
                psql("LISTEN jobs; NOTIFY jobs, 'new'"));
    }

    @Test
    void pgbenchRunsInAllModesAndDuringOnlineBuild() throws Exception {
        ExternalPrograms.run("pgbench", "-iq", "-IdtGvp", address);
        ExternalPrograms.run("pgbench", "-iq", "--foreign-keys", address);
        for (String mode : List.of("simple", "extended", "prepared")) {
            assertContains(
                    "processed: 200/200",
                    ExternalPrograms.run("pgbench", "-n", "-c4", "-t50", "-M", mode, address)
                            .toString());
        }
        Path log = directory.resolve("pgbench.log");
        Process writers = new ProcessBuilder(
                        ExternalPrograms.command("pgbench", "-n", "-c4", "-T600", "-Mprepared", address))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            awaitTransactions();
            assertEquals(
                    "CREATE INDEX", psql("CREATE UNIQUE INDEX balances ON pgbench_accounts (abalance, aid) ONLINE"));
            awaitTransactions();
            // This signal is how pgbench's own timer ends a run.
            new ProcessBuilder("sh", "-c", "kill -ALRM " + writers.pid())
                    .start()
                    .waitFor();
            assertEquals(0, writers.waitFor(), Files.readString(log));
        } finally {
            writers.destroyForcibly();
        }
        assertContains("number of failed transactions: 0 ", Files.readString(log));
        assertContains("\nt\n", psql(BALANCED));
        assertContains(
                "ok|balances|100000", psql("CHECK TABLE pgbench_accounts").toLowerCase(Locale.ROOT));
    }

    private void awaitTransactions() throws SQLException {
        server.await(
                "1",
                "SELECT 1 FROM pgbench_history HAVING count(*) > 100 + "
                        + server.run("SELECT count(*) FROM pgbench_history"));
    }

    @Test
    void psycopgWorks() throws IOException {
        assertEquals(List.of("ok"), ExternalPrograms.run("clients-python", "src/test/python/client.py", address));
    }

    @Test
    void nodePostgresWorks() throws IOException {
        assertEquals(List.of("ok"), ExternalPrograms.run("node", "src/test/node/client.mjs", address));
    }
}
