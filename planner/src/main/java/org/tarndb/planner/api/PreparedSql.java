package org.tarndb.planner.api;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * A parsed and validated statement. It can be executed only by the session that prepared it, and is replanned
 * automatically after a schema change.
 */
public interface PreparedSql {
    String sql();

    StatementKind kind();

    /** Returns whether a successful execution may have changed something, which an error in its rows does not undo. */
    default boolean hasEffects() {
        return true;
    }

    /** Returns whether the statement is a query that modifies no rows itself. It may lock rows and call any function. */
    default boolean isSelect() {
        return false;
    }

    /** Returns the result columns, which are empty unless the statement is a {@link StatementKind#QUERY}. */
    List<ResultColumn> columns();

    /** Returns the parameter types, inferred from the expressions that use the parameters. */
    List<SqlType> parameterTypes();

    /** Returns the parameter types to show to a client: those of the target columns, which a plan may widen. */
    default List<SqlType> parameterTargets() {
        return parameterTypes();
    }

    /**
     * Returns the text of this statement with a RETURNING clause, or null unless it is an INSERT, UPDATE, DELETE or MERGE.
     * A statement that already has the clause is unchanged.
     *
     * @param chooser selects from the target's column names. If it is null, the statement returns the generated keys;
     *     the result is then null if the target has none.
     */
    default @Nullable String withReturning(@Nullable UnaryOperator<List<String>> chooser) {
        return null;
    }

    /**
     * Returns parameters with which one execution does the work of a batch, or null if the outcome could differ. Each
     * entry then inserts exactly one row. If that execution fails, it has no effect and does not identify the entry.
     */
    default @Nullable Parameters combine(List<Parameters> batch) {
        return null;
    }
}
