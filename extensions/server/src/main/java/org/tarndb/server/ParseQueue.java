package org.tarndb.server;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.RemoteSession;

/**
 * The queue in which long statements wait to be parsed and planned. That takes hundreds of bytes per token, so a few
 * simultaneous statements could otherwise exhaust the heap. Thread-safe.
 */
final class ParseQueue {
    private static final int SHORT_CHARS = 16 << 10;
    private static final int CAPACITY_CHARS =
            (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 1024);
    private static final Semaphore AVAILABLE = new Semaphore(CAPACITY_CHARS, true);

    private ParseQueue() {}

    /** Calls {@link RemoteSession#parse} when there is room. A statement that exceeds the capacity runs alone. */
    static NamedStatement parse(RemoteSession remote, String name, String sql, int[] parameterOids) {
        if (sql.length() <= SHORT_CHARS) {
            return remote.parse(name, sql, parameterOids);
        }
        return remote.parse(name, sql, parameterOids, preparation -> admit(sql, preparation));
    }

    /** Calls {@link RemoteSession#checkSyntax} when there is room. */
    static void checkSyntax(RemoteSession remote, String sql) {
        if (sql.length() <= SHORT_CHARS) {
            remote.checkSyntax(sql);
            return;
        }
        admit(sql, () -> {
            remote.checkSyntax(sql);
            return true;
        });
    }

    private static <T> T admit(String sql, Supplier<T> work) {
        int chars = Math.min(CAPACITY_CHARS, sql.length());
        AVAILABLE.acquireUninterruptibly(chars);
        try {
            return work.get();
        } finally {
            AVAILABLE.release(chars);
        }
    }
}
