package org.tarndb.planner.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.analyzer.query.CalciteLoader;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Threads;

/**
 * Short-lived threads that load the parser and Calcite before a statement needs them, once per JVM. Class loading
 * dominates the time of the first statements. Thread-safe.
 */
public final class Preloader implements AutoCloseable {
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    /**
     * The statements that remain to be planned before Calcite is loaded on two processors. The JIT compiler occupies
     * the second one, so loading at once would delay the first row.
     */
    private static final AtomicInteger UNTIL_CALCITE = new AtomicInteger(32);
    /** The wait is limited because the closing thread may hold a lock that the class loader or the logging library needs. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    @GuardedBy("this")
    private final List<Threads.Handle> threads = new ArrayList<>();

    private volatile boolean closed;

    public void beforeOpen() {
        if (!STARTED.getAndSet(true)) {
            start(() -> {
                StatementTable.tag(new SqlParser().parse("SELECT a FROM t WHERE b = 1"));
                if (!closed && Runtime.getRuntime().availableProcessors() > 2) {
                    UNTIL_CALCITE.set(0);
                    CalciteLoader.load();
                }
            });
        }
    }

    void beforePlanning() {
        if (UNTIL_CALCITE.get() > 0 && UNTIL_CALCITE.decrementAndGet() == 0) {
            start(CalciteLoader::load);
        }
    }

    /** Starts a thread, unless there is no processor for it. */
    private synchronized void start(Runnable loading) {
        if (!closed && Runtime.getRuntime().availableProcessors() > 1) {
            threads.add(Threads.daemon().start("tarn-preload", () -> {
                try {
                    loading.run();
                } catch (RuntimeException | Error e) {
                    // The first statement that needs these classes reports the error.
                }
            }));
        }
    }

    /** Waits for the threads, so that they do not outlive the database. */
    @Override
    public void close() {
        List<Threads.Handle> started;
        synchronized (this) {
            closed = true;
            started = List.copyOf(threads);
        }
        for (Threads.Handle thread : started) {
            Env env = Env.system();
            env.waits().awaitUninterruptibly(thread.ended(), env.clock().deadlineAfter(MAX_WAIT_NANOS));
        }
    }
}
