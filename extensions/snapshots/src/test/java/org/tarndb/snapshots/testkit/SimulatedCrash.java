package org.tarndb.snapshots.testkit;

/** A simulated process crash. It is an Error so that exception handlers in the code under test do not run. */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    SimulatedCrash(String where) {
        super(where, null, false, false);
    }
}
