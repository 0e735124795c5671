package org.tarndb.txn.statement;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The limit on the nesting of statements, which corresponds to PostgreSQL's {@code check_stack_depth}. */
public final class StackDepth {
    private static final int MAX_DEPTH = 1000;
    private static final int UNCHECKED_DEPTH = 4;
    private static final int PROBE_CALLS = 1024;

    private StackDepth() {}

    /**
     * Throws STATEMENT_TOO_COMPLEX if a statement is nested too deeply, or the thread's stack is nearly full. An overflow
     * during the statement could leave shared state, such as the lock table, half changed.
     */
    public static void check(int depth) {
        try {
            if (depth > MAX_DEPTH || (depth > UNCHECKED_DEPTH && probe(PROBE_CALLS, depth, 2, 3, 4) == 0)) {
                throw exceeded();
            }
        } catch (StackOverflowError e) {
            throw exceeded();
        }
    }

    /** Occupies at least 48 bytes of stack per call, because the arguments stay live. Returns an odd number. */
    private static long probe(int calls, long a, long b, long c, long d) {
        return calls == 0 ? 1 : ((((probe(calls - 1, b + 1, c + 1, d + 1, a + 1) * a) ^ b) * c) ^ d) | 1;
    }

    public static TarnException exceeded() {
        return new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded")
                .withHint("Check for endless recursion, or increase the stack size of the thread.");
    }
}
