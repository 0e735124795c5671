package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.DatabaseOptions;

/** The times in {@code pg_stat_statements}, measured with a clock that advances only when the test reads it. */
class StatementTimesTest {
    private static final class SteppingClock implements Clock {
        private final Thread test = Thread.currentThread();
        private final AtomicLong nanos = new AtomicLong(System.nanoTime());
        long stepNanos;

        @Override
        public long nanoTime() {
            return nanos.addAndGet(Thread.currentThread().equals(test) ? stepNanos : 0);
        }

        @Override
        public Instant now() {
            return Instant.now();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT v FROM t WHERE id = 1", "SELECT v FROM t ORDER BY v", "SELECT v FROM t FOR UPDATE"})
    void recordsOneSlowCallAmongFastOnes(String query) {
        SteppingClock clock = new SteppingClock();
        Env system = Env.system();
        Env env = new Env(system.files(), clock, system.waits(), system.threads(), system.entropy());
        try (InMemoryDatabase db = new InMemoryDatabase(env, DatabaseOptions.defaults());
                Client client = db.connect()) {
            client.run("CREATE TABLE t (id int PRIMARY KEY, v int)");
            client.run("INSERT INTO t VALUES (1, 2)");
            client.run("CREATE EXTENSION pg_stat_statements");
            for (int call = 0; call < 300; call++) {
                clock.stepNanos = call == 200 ? 1_000_000 : 0;
                assertEquals("[[2]]", client.text(query));
            }
            assertEquals("[[300, true, true]]", client.text("""
                SELECT calls, max_exec_time >= 1, total_exec_time = max_exec_time
                FROM pg_stat_statements WHERE query LIKE 'SELECT v %'"""));
        }
    }
}
