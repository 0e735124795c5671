package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.SnapshotScan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.txn.view.ReadView;

/**
 * A plan and the assumptions under which it remains usable. Immutable.
 *
 * @param catalog the catalog that the plan is bound to, compared by identity
 * @param sizes the table sizes at planning time. Applications often prepare statements before loading their tables, and
 *     a plan chosen for empty tables can be very slow for full ones.
 * @param asOfNodes the AS OF nodes, each bound to the catalog of a historical version
 * @param snapshotScans the table snapshot scans, each bound to one snapshot version
 */
record PlannedStatement(
        Catalog catalog,
        StatementPlan plan,
        PlannedSizes sizes,
        List<AsOf> asOfNodes,
        List<SnapshotScan> snapshotScans) {
    static PlannedStatement of(StatementPlan plan, ReadView view) {
        List<AsOf> asOfNodes = new ArrayList<>(0);
        List<SnapshotScan> snapshotScans = new ArrayList<>(0);
        collect(plan.operators(), asOfNodes, snapshotScans);
        return new PlannedStatement(
                view.catalog(), plan, PlannedSizes.of(plan.operators(), view), asOfNodes, snapshotScans);
    }

    private static void collect(@Nullable Plan plan, List<AsOf> asOfNodes, List<SnapshotScan> snapshotScans) {
        if (plan instanceof AsOf asOf) {
            asOfNodes.add(asOf);
        } else if (plan instanceof SnapshotScan scan) {
            snapshotScans.add(scan);
        } else if (plan != null) {
            plan.inputs().forEach(input -> collect(input, asOfNodes, snapshotScans));
        }
    }

    /** Returns whether the catalog is unchanged and the tables are still roughly the same size. */
    boolean isValidFor(ReadView view) {
        return catalog == view.catalog() && sizes.stillHold(view);
    }

    /**
     * Also checks the historical versions and table snapshots that this execution reads, opening the snapshots.
     *
     * @throws org.tarndb.storage.error.TarnException if a version is unavailable or a snapshot cannot be opened
     */
    boolean isValidFor(ReadView view, StatementContext context) {
        if (!isValidFor(view)) {
            return false;
        }
        for (AsOf asOf : asOfNodes) {
            if (context.at(asOf.point(), view).catalog() != asOf.catalog()) {
                return false;
            }
        }
        return snapshotScans.stream().allMatch(scan -> scan.isFor(context.published(scan.source())));
    }
}
