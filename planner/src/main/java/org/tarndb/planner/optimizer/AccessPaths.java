package org.tarndb.planner.optimizer;

/** The access paths that the optimizer may use. Tests restrict them to check that indexes do not change results. */
public enum AccessPaths {
    ALL,

    /** Only table scans and primary key lookups. */
    NO_INDEXES
}
