package org.tarndb.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.Sweep;

/**
 * Compares random schedules of transactions, builds, checkpoints, journal failures and crashes with a model of the
 * committed rows. A failure prints its seed. Use {@code -Dtarn.test.seed=N} to replay it, or
 * {@code -Dtarn.test.first.seed=N} to explore other seeds.
 */
class ModelCheckTest {
    private static final long SCHEDULES = Sweep.count(50, Sweep.BUDGET == 1 ? 250 : 2_000);

    private static final long FIRST_SEED = Long.getLong("tarn.test.first.seed", 0);
    private static final int EVENTS = 120;
    private static final long REPORT_EVERY = 10_000;

    /** Silenced because many checkpoints fail on purpose. The strong reference keeps the log level in effect. */
    private static final Logger CHECKPOINTER = Logger.getLogger("org.tarndb.txn.recovery.Checkpointer");

    private final AtomicLong nextSchedule = new AtomicLong();
    private final AtomicBoolean failed = new AtomicBoolean();

    @Test
    @Tag("both-tiers")
    void randomSchedulesKeepTheInvariants() throws Throwable {
        CHECKPOINTER.setLevel(Level.OFF);
        Long seed = Long.getLong("tarn.test.seed");
        if (seed != null) {
            new ModelRun(seed).run(EVENTS);
            return;
        }
        int threads = Runtime.getRuntime().availableProcessors();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                workers.add(pool.submit(this::runWorker));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause();
        } finally {
            failed.set(true);
            pool.shutdown();
        }
    }

    /** Runs schedules until none remain. Each has its own threads and clock, so workers can run in parallel. */
    private void runWorker() {
        for (long i; !failed.get() && (i = nextSchedule.getAndIncrement()) < SCHEDULES; ) {
            if (i > 0 && i % REPORT_EVERY == 0) {
                System.out.println("schedule " + i + " of " + SCHEDULES + ", seed " + (FIRST_SEED + i));
            }
            boolean passed = false;
            try {
                new ModelRun(FIRST_SEED + i).run(EVENTS);
                passed = true;
            } finally {
                if (!passed) {
                    failed.set(true);
                }
            }
        }
    }
}
