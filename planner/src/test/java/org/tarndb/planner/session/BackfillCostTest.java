package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Tests the work that a backfill needs for its planning and its rounds. */
class BackfillCostTest {
    private static void run(Client client, String... statements) {
        Stream.of(statements).forEach(client::execute);
    }

    /** Each run is forced to disk. The table is a memory table, so that only a round can write runs. */
    @Test
    void roundWritesNoRunsBecauseOfSmallMemtable(@TempDir Path directory) {
        StorageOptions storage = new StorageOptions(TableEngine.MEMORY, 256 << 10, 0);
        Database database = Database.open(
                directory, Env.system(), DatabaseOptions.defaults().withStorage(storage));
        try (InMemoryDatabase db = new InMemoryDatabase(database, SqlEngine.PlanningPath.SIMPLE_FIRST)) {
            Client migrator = db.connect();
            Client writer = db.connect();
            run(writer, "CREATE TABLE t (id int PRIMARY KEY, v int)", "INSERT INTO t SELECT generate_series(1, 3000)");
            run(migrator, "SET online_ddl = require", "BEGIN", "ALTER TABLE t ADD x int");
            run(migrator, "UPDATE t SET x = v WHERE id % 10 = 0");
            run(writer, "UPDATE t SET v = 1");
            long before = db.database().stores().directory().writtenBytes();
            run(migrator, "COMMIT");
            assertEquals(before, db.database().stores().directory().writtenBytes());
            assertEquals("[[300]]", writer.outcome("SELECT sum(x) FROM t"));
        }
    }
}
