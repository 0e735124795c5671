package org.tarndb.planner.exec.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** The plan for COPY TO, which writes the result of a query to a file or stream. */
public non-sealed interface ExportPlan extends StatementPlan {
    /** Returns the query, which the session runs in the usual way. */
    StatementPlan source();

    /** Writes the query's rows and returns their number. */
    long export(Rows rows, StatementContext context);

    @Override
    default List<SqlType> parameterTypes() {
        return source().parameterTypes();
    }

    @Override
    default @Nullable Plan operators() {
        return source().operators();
    }

    @Override
    default Explainer.@Nullable Node explain() {
        return source().explain();
    }
}
