package org.tarndb.planner.optimizer;

import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.TableScan;

/** The access paths that the optimizer may use. Tests restrict them to check that indexes do not change results. */
public enum AccessPaths {
    ALL {
        @Override
        boolean allows(Plan path) {
            return true;
        }
    },
    /** Only table scans and primary key lookups. */
    NO_INDEXES {
        @Override
        boolean allows(Plan path) {
            return !(path instanceof TableScan scan && scan.index() != null)
                    && !(path instanceof InvertedScan)
                    && path.inputs().stream().allMatch(this::allows);
        }
    };

    abstract boolean allows(Plan path);
}
