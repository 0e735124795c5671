package org.tarndb.planner.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * A statement that a session keeps under a name. Its parameter and result types never change, except that the result of
 * the unnamed statement follows DDL until {@link #fixResultType} is called.
 */
public interface NamedStatement {
    String sql();

    /** Returns the command tag without its row count. */
    String command();

    /** Returns the result columns, which are empty if the statement returns no rows. */
    List<ResultColumn> columns();

    /** Records that the client relies on the result columns, so that DDL that changes them causes an error. */
    void fixResultType();

    /** Returns whether the statement returns rows. Those of {@code SELECT FROM t} have no columns. */
    boolean returnsRows();

    /** Returns the parameter types. A domain appears as its base type with modifiers; other types have none. */
    List<SqlType> parameterTypes();

    /** Returns the declared or inferred type OID of a 0-based parameter. */
    int parameterOid(int index);

    /** Returns the table column behind a result column, as {@code pg_attribute} identifies it. */
    Origin origin(ResultColumn column);

    /** Returns the format of a COPY statement's data, or null for any other statement. */
    @Nullable
    CopyFormat copyFormat();

    /** A table's OID and a 1-based column number. Both are 0 for an expression. */
    record Origin(int tableOid, int columnNumber) {}
}
