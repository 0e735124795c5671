package org.tarndb.planner.calcite;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * The inputs to planning. The resulting plan retains only table and index definitions from them.
 *
 * @param view the read snapshot that supplies the catalog and row counts
 * @param schema the schema for unqualified names
 * @param parameterTypes the known parameter types by index; null or missing entries are inferred
 * @param access the access paths that the optimizer may use
 * @param versions the resolver for AS OF clauses and table snapshots
 */
public record PlanContext(
        ReadView view,
        String schema,
        List<@Nullable SqlType> parameterTypes,
        AccessPaths access,
        VersionResolver versions) {
    /** Creates a context with no known parameter types and all access paths enabled. */
    public static PlanContext of(ReadView view, String schema) {
        return new PlanContext(view, schema, List.of(), AccessPaths.ALL, VersionResolver.CURRENT);
    }
}
