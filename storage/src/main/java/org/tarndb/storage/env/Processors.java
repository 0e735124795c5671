package org.tarndb.storage.env;

/** A source of the CPU count and CPU load. Thread-safe. */
public interface Processors {
    /** Returns the number of processors available to this process, at least 1. */
    int count();

    /**
     * Returns the recent CPU use of this process as a fraction of all processors, or 0 if unknown. Cheap enough to call
     * every millisecond.
     */
    double load();

    static Processors system() {
        return SystemProcessors.INSTANCE;
    }

    /** Returns a stub with one processor and zero load. */
    static Processors idle() {
        return new Processors() {
            @Override
            public int count() {
                return 1;
            }

            @Override
            public double load() {
                return 0;
            }
        };
    }
}
