package org.tarndb.planner.session;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.analyzer.query.CalciteLoader;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Threads;

/**
 * A short-lived thread that loads the parser and possibly the optimizer while the first database of the JVM
 * opens. Class loading dominates the time of the first statements.
 */
final class Preloader implements AutoCloseable {
    private static final AtomicBoolean STARTED = new AtomicBoolean();
    /** The wait is limited because the closing thread may hold a lock that the class loader or the logging library needs. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private Threads.@Nullable Handle thread;
    private volatile boolean closed;

    /** Starts the thread, unless one has already run or there is no processor for it. */
    void start() {
        if (Runtime.getRuntime().availableProcessors() > 1 && !STARTED.getAndSet(true)) {
            thread = Threads.daemon().start("tarn-preload", this::load);
        }
    }

    private void load() {
        try {
            StatementTable.tag(new SqlParser().parse("SELECT a FROM t WHERE b = 1"));
            // On two processors, this would delay the first statements, whose compilation already occupies the second.
            if (!closed && Runtime.getRuntime().availableProcessors() > 2) {
                CalciteLoader.load();
            }
        } catch (RuntimeException | Error e) {
            // The first statement that needs these classes reports the error.
        }
    }

    /** Waits for the thread, so that it does not outlive the database. */
    @Override
    public void close() {
        closed = true;
        if (thread != null) {
            Env env = Env.system();
            env.waits().awaitUninterruptibly(thread.ended(), env.clock().deadlineAfter(MAX_WAIT_NANOS));
        }
    }
}
