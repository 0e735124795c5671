package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.DatabaseOptions;

/** Tests lock escalation while other statements wait for rows of the table. */
class EscalationTest {
    @Test
    void doesNotDeadlockWithStatementThatWaitsForItsRow() {
        DatabaseOptions options = DatabaseOptions.defaults()
                .withStorage(new StorageOptions(TableEngine.LSM, 1 << 20, 0))
                .withMemoryLimitBytes(2 << 20);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1);
                InMemoryDatabase db = new InMemoryDatabase(InMemoryDatabase.env(scheduler), options)) {
            Client holder = db.connect();
            holder.run("CREATE TABLE t (id int PRIMARY KEY, n int)");
            holder.run("INSERT INTO t SELECT i, 0 FROM generate_series(1, 6000) i");
            holder.run("BEGIN");
            holder.run("SELECT * FROM t WHERE id = 2 FOR UPDATE");
            Call<String> large =
                    scheduler.actor("large").call(() -> db.connect().outcome("UPDATE t SET n = n + 1"));
            Call<String> small =
                    scheduler.actor("small").call(() -> db.connect().outcome("UPDATE t SET n = n * 10 WHERE id = 1"));
            assertTrue(large.isBlocked() && small.isBlocked());
            holder.run("COMMIT");
            scheduler.runUntilIdle();
            assertEquals(List.of("6000", "1"), List.of(large.result(), small.result()));
            assertEquals("[[6009]]", holder.outcome("SELECT sum(n) FROM t"));
        }
    }
}
