package org.tarndb.planner.api;

import java.util.List;
import org.tarndb.storage.type.SqlType;

/**
 * A parsed and validated statement. It can be executed only by the session that prepared it, and is replanned
 * automatically after a schema change.
 */
public interface PreparedSql {
    String sql();

    StatementKind kind();

    /** Returns the result columns, which are empty unless the statement is a {@link StatementKind#QUERY}. */
    List<ResultColumn> columns();

    /** Returns the parameter types, inferred from the expressions that use the parameters. */
    List<SqlType> parameterTypes();
}
