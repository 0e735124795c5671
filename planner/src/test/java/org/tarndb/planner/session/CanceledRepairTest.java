package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.DatabaseOptions;

/** Tests that a migration can continue after a statement has been canceled while it was repairing earlier stages. */
class CanceledRepairTest {
    /** A clock that runs an action at one of the readings of the test's thread. */
    private static final class Alarm implements Clock {
        private final Thread owner = Thread.currentThread();
        private int remaining = -1;
        private Runnable action = () -> {};

        @Override
        public long nanoTime() {
            onReading();
            return Env.system().clock().nanoTime();
        }

        @Override
        public Instant now() {
            onReading();
            return Env.system().clock().now();
        }

        private void onReading() {
            if (Thread.currentThread().equals(owner) && remaining-- == 0) {
                action.run();
            }
        }
    }

    /** Under require, each poll reads the clock. One of them occurs while the repair releases 300 drawn values. */
    @Test
    void stageKeepsResultAndInputsTogether() {
        int canceled = 0;
        for (boolean hasRung = true; hasRung; canceled++) {
            Alarm alarm = new Alarm();
            Env system = Env.system();
            Env env = new Env(system.files(), alarm, system.waits(), system.threads(), system.entropy());
            try (InMemoryDatabase db = new InMemoryDatabase(env, DatabaseOptions.defaults())) {
                Client migration = db.connect();
                Client writer = db.connect();
                writer.run("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t SELECT generate_series(1, 400)");
                writer.run("CREATE TABLE u (id int PRIMARY KEY, at timestamptz); CREATE SEQUENCE s");
                migration.run("SET online_ddl = require; BEGIN; ALTER TABLE u ADD n int");
                migration.run("INSERT INTO u SELECT id, clock_timestamp(), nextval('s') FROM t");
                writer.run(
                        "INSERT INTO t VALUES (401), (402); DELETE FROM t WHERE id <= 300; INSERT INTO u VALUES (0)");
                alarm.action = migration::cancel;
                alarm.remaining = canceled;
                String outcome = migration.outcome("DELETE FROM u WHERE id < 0");
                hasRung = alarm.remaining < 0;
                alarm.remaining = -1;
                assertTrue(outcome.equals("0") || outcome.equals("error 57014"), outcome);
                writer.run("INSERT INTO t VALUES (403)");
                migration.run("COMMIT");
                assertEquals("[[104, 103, 403]]", writer.outcome("SELECT count(*), count(DISTINCT n), max(id) FROM u"));
                // A replay would hide a damaged stage, but it would draw new values.
                assertEquals("[[400]]", writer.outcome("SELECT n FROM u WHERE id = 400"));
            }
        }
        assertTrue(canceled > 2);
    }
}
