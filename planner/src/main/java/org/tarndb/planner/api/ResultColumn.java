package org.tarndb.planner.api;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.SqlType;

/**
 * A column of a query result.
 *
 * @param label the alias, or the column name if there is no alias
 * @param name the name of the underlying table column, or the label for an expression
 * @param table the underlying table, or null for an expression
 * @param domain the domain of a column or cast, whose underlying type is {@code type}, or null
 */
public record ResultColumn(
        String label,
        String name,
        SqlType type,
        boolean nullable,
        @Nullable ObjectName table,
        boolean autoIncrement,
        DomainDef.@Nullable Use domain) {
    /** Creates a column whose values do not come from a sequence. */
    public ResultColumn(String label, String name, SqlType type, boolean nullable, @Nullable ObjectName table) {
        this(label, name, type, nullable, table, false, null);
    }

    public ResultColumn withDomain(DomainDef.@Nullable Use newDomain) {
        return new ResultColumn(label, name, type, nullable, table, autoIncrement, newDomain);
    }
    /** Returns a nullable column that does not come from a table. */
    public static ResultColumn of(String label, SqlType type) {
        return new ResultColumn(label, label, type, true, null);
    }

    /** Returns the schema of the underlying table, or an empty string for an expression. */
    public String schemaName() {
        return table == null ? "" : table.schema();
    }

    /** Returns the name of the underlying table, or an empty string for an expression. */
    public String tableName() {
        return table == null ? "" : table.name();
    }

    /** Returns the anonymous row type that has the columns as its fields. */
    public static SqlType rowType(List<ResultColumn> columns) {
        List<SqlType.Field> fields = new ArrayList<>(columns.size());
        columns.forEach(column -> fields.add(new SqlType.Field(column.label(), column.type(), column.domain())));
        return SqlType.row(fields);
    }
}
