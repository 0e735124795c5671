package org.tarndb.storage.env;

/** A factory for background threads, such as the journal writer and index builds. Thread-safe. */
public interface Threads {
    /** A stack size that holds the deepest allowed nesting of routines. Only the used part takes up memory. */
    long STACK_BYTES = 16L << 20;

    /**
     * Starts a thread.
     *
     * @param name the thread name, which should identify the database and the task
     * @param body the task; any exception goes to the thread's uncaught exception handler
     */
    Handle start(String name, Runnable body);

    /** A started thread. */
    interface Handle {
        /**
         * Returns a signal that is set when the thread has terminated. If the task throws, it is set before the
         * uncaught exception handler runs, because the handler may wait for the database to close.
         */
        Signal ended();

        /** Returns whether a simulation has suspended the thread. Other threads must not do its work meanwhile. */
        default boolean isSuspended() {
            return false;
        }
    }

    /** Returns a factory for daemon threads, so that an open database does not keep the JVM alive. */
    static Threads daemon() {
        return (name, body) -> {
            Signal ended = new Signal();
            Thread thread = new Thread(
                    null,
                    () -> {
                        try {
                            body.run();
                            ended.deferUntilExit();
                        } finally {
                            ended.set();
                        }
                    },
                    name,
                    STACK_BYTES);
            thread.setDaemon(true);
            thread.start();
            return () -> ended;
        };
    }
}
