package org.tarndb.planner.calcite;

import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.txn.view.ReadView;

/**
 * The data sources that planning consults. The resulting plan retains only table and index definitions from them.
 *
 * @param view the read snapshot that supplies row counts
 * @param versions the resolver for AS OF clauses and table snapshots
 * @param access the access paths that the optimizer may use
 */
public record PlanContext(ReadView view, VersionResolver versions, InformationSchema systemViews, AccessPaths access) {}
