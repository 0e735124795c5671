package org.tarndb.planner.analyzer.query;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.view.ReadView;

/**
 * The data sources that planning consults. The resulting plan retains only table and index definitions from them.
 *
 * @param view the read snapshot that supplies row counts
 * @param versions the resolver for AS OF clauses and table snapshots
 * @param access the access paths that the optimizer may use
 * @param guards the values of the execution that the plan is for
 */
public record PlanContext(
        ReadView view,
        VersionResolver versions,
        Supplier<InformationSchema> systemViews,
        AccessPaths access,
        PlanGuards guards) {
    /** Returns the context for a query that is analyzed but never run. It cannot read other versions. */
    public static PlanContext forAnalysis(ReadView view, Supplier<InformationSchema> systemViews) {
        VersionResolver none = new VersionResolver() {
            @Override
            public ReadView at(PointInTime point, ReadView current) {
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "AS OF is not supported here");
            }

            @Override
            public SnapshotTable tableSnapshot(SnapshotSource source) {
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "table snapshots are not supported here");
            }
        };
        return new PlanContext(view, none, systemViews, AccessPaths.ALL, PlanGuards.withoutValues(view));
    }

    /** Returns the context for a plan that runs before any guard has been checked. */
    PlanContext withoutValues() {
        return new PlanContext(view, versions, systemViews, access, PlanGuards.withoutValues(view));
    }

    /** Returns a system view, or null. Names in other schemas do not cause the views to be created. */
    @Nullable
    VirtualTable findSystemView(ObjectName name) {
        boolean system =
                name.schema().equals(Catalog.PG_CATALOG) || name.schema().equals(Catalog.INFORMATION_SCHEMA);
        return system ? systemViews.get().find(name) : null;
    }
}
