package org.tarndb.planner.exec.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * An executable statement. It is valid only for the {@link org.tarndb.storage.catalog.Catalog} instance used for
 * planning. Immutable and thread-safe.
 */
public sealed interface StatementPlan permits QueryPlan, LockingPlan, DmlPlan, ExportPlan, CommandPlan {
    /** Returns the result columns, or an empty list if the statement returns no rows. */
    default List<ResultColumn> columns() {
        return List.of();
    }

    /** Returns the inferred type of each parameter. */
    default List<SqlType> parameterTypes() {
        return List.of();
    }

    /** Returns whether execution requires a value for every parameter. */
    default boolean needsParameters() {
        return true;
    }

    /** Returns whether the statement may change or lock anything. */
    default boolean hasEffects() {
        return !(this instanceof QueryPlan);
    }

    /** Returns the operator tree, or null if the statement has none. */
    default @Nullable Plan operators() {
        return null;
    }

    /** Returns the format of a COPY statement's data, or null for any other statement. */
    default @Nullable CopyFormat copyFormat() {
        return null;
    }

    /** Returns the tree for EXPLAIN. If it is null, EXPLAIN shows the name of the command. */
    default Explainer.@Nullable Node explain() {
        Plan root = operators();
        return root == null ? null : Explainer.Node.of(root);
    }

    /** Returns the types of the fields of a binary COPY FROM, which its data does not identify, or an empty list. */
    default List<SqlType> binaryInput() {
        return List.of();
    }
}
