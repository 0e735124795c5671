package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests that ALTER JOB ... CANCEL is durable on return, so that the build never resumes after a restart. */
class CanceledBuildTest {
    private static final String BUILDS = "SELECT name, phase FROM information_schema.tarn_jobs";
    private static final String INDEXES = "SELECT index_name FROM information_schema.indexes WHERE index_name = 'i'";

    private SimulatedFileSystem files = new SimulatedFileSystem();

    private void withDatabase(Consumer<Client> action) {
        try (Database database = Database.open(Path.of("/db"), files.env(1), DatabaseOptions.defaults());
                SqlEngine engine = new SqlEngine(database, () -> {});
                Client client = new Client(engine)) {
            action.accept(client);
        }
    }

    private static void startSlowBuild(Client client, String build) {
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        client.run("INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)");
        if (build.startsWith("REINDEX")) {
            client.run("CREATE INDEX i ON t (v)");
        }
        client.run(build + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t (v)",
                "ALTER TABLE t ADD CONSTRAINT i UNIQUE (v)",
                "ALTER TABLE t ADD CONSTRAINT i FOREIGN KEY (v) REFERENCES t NOT DEFERRABLE",
                "REINDEX INDEX i"
            })
    void staysCanceledAfterCrash(String build) {
        SimulatedFileSystem[] crashed = new SimulatedFileSystem[4];
        withDatabase(client -> {
            startSlowBuild(client, build);
            client.run("ALTER JOB i CANCEL");
            assertEquals("[[i, CANCELED]]", client.text(BUILDS));
            for (int seed = 0; seed < crashed.length; seed++) {
                crashed[seed] = files.crash(seed);
            }
        });
        for (SimulatedFileSystem image : crashed) {
            files = image;
            assertGone(build);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE INDEX i ON t (v)", "REINDEX INDEX i"})
    void staysCanceledAfterClose(String build) {
        withDatabase(client -> {
            startSlowBuild(client, build);
            client.run("ALTER JOB i CANCEL");
        });
        assertGone(build);
    }

    private void assertGone(String build) {
        withDatabase(client -> {
            assertEquals("[]", client.text(BUILDS));
            assertEquals(build.startsWith("REINDEX") ? "[[i]]" : "[]", client.text(INDEXES));
            assertEquals(
                    "[]",
                    client.text("SELECT * FROM information_schema.table_constraints WHERE constraint_name = 'i'"));
        });
    }

    @Test
    void reportsThatBuildMayResumeIfJournalFails() {
        withDatabase(client -> {
            startSlowBuild(client, "CREATE INDEX i ON t (v)");
            files.fail(Operation.FORCE, "**", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
            TarnException e = client.fails(ErrorCode.DATABASE_READ_ONLY, "ALTER JOB i CANCEL");
            assertTrue(e.getMessage().contains("may resume"), e::getMessage);
            files.clearFaults();
        });
    }
}
