package org.tarndb.planner.algebra;

import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.txn.view.ReadView;

/** A historical database version that a statement reads with AS OF. */
public record AsOfVersion(PointInTime point, ReadView view) {
    /** Wraps a plan so that it reads this version. */
    Plan wrap(Plan plan) {
        return new AsOf(plan, point, view.catalog());
    }
}
