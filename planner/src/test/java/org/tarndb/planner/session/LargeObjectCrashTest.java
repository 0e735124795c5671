package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.SequenceCrashTest.withDatabase;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/** Tests large objects on a file system that simulates power loss. */
@Tag("both-tiers")
class LargeObjectCrashTest {
    /** The first transaction also creates the tables of large objects. */
    private static final List<List<String>> TRANSACTIONS = List.of(
            List.of(
                    "INSERT INTO t SELECT lo_from_bytea(0, repeat('a', 5000)::bytea)",
                    "SELECT lo_from_bytea(7, 'old')"),
            List.of("SELECT lo_put(o, 4000, repeat('b', 3000)::bytea) FROM t", "SELECT lo_unlink(7)"),
            List.of("SELECT lo_truncate(lo_open(o, 131072), 4001) FROM t", "SELECT lo_from_bytea(7, 'new')"));

    /** The contents of all objects after each number of transactions. */
    private static final List<String> STATES = List.of(
            "", "old," + "a".repeat(5000), "a".repeat(4000) + "b".repeat(3000), "new," + "a".repeat(4000) + "b");

    @Test
    void keepsWholeTransactionsAfterPowerFailureAtAnyFileChange() {
        SimulatedFileSystem initial = new SimulatedFileSystem();
        withDatabase(initial, client -> client.run("CREATE TABLE t (o oid)"));
        AtomicInteger confirmed = new AtomicInteger();
        for (long cut = 0; confirmed.get() < TRANSACTIONS.size(); cut += Sweep.stride(7)) {
            SimulatedFileSystem files = initial.kill();
            String name = "power cut at change " + cut;
            confirmed.set(0);
            files.cutPowerAt(cut);
            try {
                withDatabase(files, client -> {
                    for (List<String> statements : TRANSACTIONS) {
                        client.run("BEGIN");
                        statements.forEach(client::run);
                        client.run("COMMIT");
                        client.run(confirmed.incrementAndGet() == 1 ? "CHECKPOINT" : "SELECT 1");
                    }
                });
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), name);
            }
            withDatabase(files.crash(cut), client -> {
                int recovered = STATES.indexOf(
                        client.value(
                                "SELECT coalesce(string_agg(encode(lo_get(oid), 'escape'), ',' ORDER BY oid), '') FROM pg_largeobject_metadata"));
                assertTrue(recovered == confirmed.get() || recovered == confirmed.get() + 1, name);
                assertEquals("[[" + Math.min(1, recovered) + ", 0]]", client.text("""
                                SELECT count(*), (SELECT count(*) FROM pg_largeobject
                                    WHERE loid NOT IN (SELECT oid FROM pg_largeobject_metadata)) FROM t"""), name);
                assertEquals("[[true]]", client.text("SELECT (SELECT lo_creat(-1)) > ALL (TABLE t)"), name);
            });
        }
    }
}
