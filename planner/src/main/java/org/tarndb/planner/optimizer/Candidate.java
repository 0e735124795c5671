package org.tarndb.planner.optimizer;

import org.tarndb.planner.exec.Plan;

/**
 * A possible plan for a relation, with its cost.
 *
 * @param cost the estimated cost of producing the required rows, in the units of {@link Cost}
 * @param ordered whether the plan produces the required order; true if no order is required
 */
record Candidate(Plan plan, double cost, boolean ordered) {
    double rows() {
        return plan.estimatedRows();
    }

    /** Returns how many rows must be read to get the first ones in the required order. */
    double rowsRead(double required) {
        return ordered ? Math.min(rows(), required) : rows();
    }
}
