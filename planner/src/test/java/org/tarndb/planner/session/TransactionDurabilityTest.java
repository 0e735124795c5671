package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests the DURABILITY transaction mode: when commits are forced, and which commits survive a power failure. */
class TransactionDurabilityTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();

    /** A database on simulated files. */
    private static final class SimulatedDatabase implements AutoCloseable {
        final SimulatedFileSystem files;
        final Database database;
        final SqlEngine engine;
        final Client client;

        SimulatedDatabase(SimulatedFileSystem files, SyncPolicy policy) {
            this.files = files;
            this.database = Database.open(
                    DIRECTORY, files.env(1), DatabaseOptions.defaults().withSync(policy));
            this.engine = new SqlEngine(database, () -> {}, SqlEngine.PlanningPath.SIMPLE_FIRST);
            this.client = new Client(engine);
        }

        static SimulatedDatabase create(SyncPolicy policy) {
            SimulatedDatabase db = new SimulatedDatabase(new SimulatedFileSystem(), policy);
            db.client.run("SET TRANSACTION DURABILITY SYNC");
            db.client.run("CREATE TABLE t (id INT PRIMARY KEY)");
            return db;
        }

        void insert(int id) {
            client.run("INSERT INTO t VALUES (?)", (long) id);
        }

        long forces() {
            return database.journalStatistics().forces();
        }

        @Override
        public void close() {
            client.close();
            engine.close();
            database.close();
        }
    }

    private static List<List<@Nullable Object>> recoverRows(SimulatedFileSystem files) {
        try (SimulatedDatabase db = new SimulatedDatabase(files, SyncPolicy.SYNC)) {
            return db.client.rows("SELECT id FROM t ORDER BY id");
        }
    }

    @Test
    void syncCommitMakesEarlierCommitsDurable() {
        for (long seed = 0; seed < 10; seed++) {
            try (SimulatedDatabase db = SimulatedDatabase.create(SyncPolicy.OFF)) {
                db.insert(1);
                db.insert(2);
                db.client.run("START TRANSACTION READ WRITE, DURABILITY SYNC");
                db.insert(3);
                db.client.run("COMMIT");
                db.insert(4);
                int rows = recoverRows(db.files.crash(seed)).size();
                assertTrue(rows == 3 || rows == 4, "seed " + seed + ": " + rows + " rows");
                assertEquals(4, recoverRows(db.files.kill()).size());
            }
        }
    }

    @Test
    void offCommitSkipsForce() {
        try (SimulatedDatabase db = SimulatedDatabase.create(SyncPolicy.SYNC)) {
            db.insert(1);
            long forces = db.forces();
            db.client.run("SET TRANSACTION DURABILITY OFF");
            db.insert(2);
            assertEquals(forces, db.forces());
            db.client.run("BEGIN DURABILITY OFF");
            db.insert(3);
            db.client.run("COMMIT");
            assertEquals(forces, db.forces());
            assertEquals(3, recoverRows(db.files.kill()).size());
            db.insert(4);
            assertEquals(forces + 1, db.forces(), "the mode should apply to one transaction only");
            for (long seed = 0; seed < 5; seed++) {
                assertEquals(4, recoverRows(db.files.crash(seed)).size());
            }
        }
    }

    @Test
    void sessionDurabilityAppliesToEveryTransaction() {
        try (SimulatedDatabase db = SimulatedDatabase.create(SyncPolicy.SYNC)) {
            assertEquals("[[default]]", db.client.text("SHOW TRANSACTION_DURABILITY"));
            db.client.run("SET SESSION CHARACTERISTICS AS TRANSACTION DURABILITY OFF");
            assertEquals("[[off]]", db.client.text("SHOW TRANSACTION_DURABILITY"));
            long forces = db.forces();
            db.insert(1);
            db.insert(2);
            assertEquals(forces, db.forces());
            db.client.run("SET TRANSACTION DURABILITY INTERVAL");
            assertEquals("[[interval]]", db.client.text("SHOW TRANSACTION_DURABILITY"));
            db.insert(3);
            assertEquals("[[off]]", db.client.text("SHOW TRANSACTION_DURABILITY"));
            db.client.run("SET TRANSACTION_DURABILITY = DEFAULT");
            db.insert(4);
            for (long seed = 0; seed < 5; seed++) {
                assertEquals(4, recoverRows(db.files.crash(seed)).size());
            }
            db.client.fails(ErrorCode.INVALID_PARAMETER_VALUE, "SET TRANSACTION_DURABILITY = 'sometimes'");
        }
    }

    @Test
    void rejectsChangeAfterFirstStatement() {
        try (SimulatedDatabase db = SimulatedDatabase.create(SyncPolicy.SYNC)) {
            db.client.run("BEGIN");
            db.client.run("SET TRANSACTION DURABILITY OFF");
            db.insert(1);
            db.client.fails(ErrorCode.ACTIVE_TRANSACTION, "SET TRANSACTION DURABILITY SYNC");
            db.client.fails(ErrorCode.ACTIVE_TRANSACTION, "SET TRANSACTION_DURABILITY = 'SYNC'");
            assertEquals("[[off]]", db.client.text("SHOW TRANSACTION_DURABILITY"));
            db.client.run("ROLLBACK");
            db.client.fails(ErrorCode.SYNTAX_ERROR, "SET TRANSACTION DURABILITY OFF DURABILITY SYNC");
        }
    }
}
