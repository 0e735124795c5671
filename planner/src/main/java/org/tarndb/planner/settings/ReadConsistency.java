package org.tarndb.planner.settings;

/** How current the data must be that a session reads in a cluster. */
public enum ReadConsistency {
    /** A read snapshot includes every commit that was acknowledged before it was taken. */
    LINEARIZABLE,
    /** A read snapshot is whatever this node has applied. */
    STALE
}
