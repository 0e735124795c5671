package org.tarndb.planner.calcite;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalValues;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.Cancellation;

/**
 * The initialization of Calcite. Its static initializers depend on each other in cycles, so they could deadlock if two
 * threads ran them concurrently. The initialization lock of this class prevents that.
 */
public final class CalciteLoader {
    static {
        RelNode rel = LogicalValues.createOneRow(Rels.newCluster());
        LogicalRules.apply(rel, Cancellation.never());
        rel.getCluster().getMetadataQuery();
    }

    private CalciteLoader() {}

    /** Returns when Calcite has been initialized. Must be called before any other use of Calcite. */
    public static void load() {}
}
