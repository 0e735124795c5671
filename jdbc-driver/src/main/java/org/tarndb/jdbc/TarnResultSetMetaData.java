package org.tarndb.jdbc;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** The names and types of a result's columns. */
final class TarnResultSetMetaData implements JdbcWrapper, ResultSetMetaData {
    private final TarnConnection connection;
    private final List<ResultColumn> columns;

    TarnResultSetMetaData(TarnConnection connection, List<ResultColumn> columns) {
        this.connection = connection;
        this.columns = columns;
    }

    private ResultColumn column(int number) throws SQLException {
        if (number < 1 || number > columns.size()) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_INDEX,
                    "column index " + number + " is out of range for a result with " + columns.size() + " columns");
        }
        return columns.get(number - 1);
    }

    private SqlType type(int column) throws SQLException {
        return column(column).type();
    }

    @Override
    public int getColumnCount() {
        return columns.size();
    }

    @Override
    public String getColumnLabel(int column) throws SQLException {
        return column(column).label();
    }

    @Override
    public String getColumnName(int column) throws SQLException {
        return column(column).name();
    }

    @Override
    public String getSchemaName(int column) throws SQLException {
        return column(column).schemaName();
    }

    @Override
    public String getTableName(int column) throws SQLException {
        return column(column).tableName();
    }

    @Override
    public String getCatalogName(int column) throws SQLException {
        return getTableName(column).isEmpty() ? "" : Session.CATALOG;
    }

    @Override
    public int getColumnType(int column) throws SQLException {
        // The code must match the class of getObject, as with pgjdbc. Row sets and Hibernate rely on that.
        int code = JdbcTypes.typeCode(type(column).kind());
        return code == Types.TIMESTAMP_WITH_TIMEZONE
                ? Types.TIMESTAMP
                : code == Types.TIME_WITH_TIMEZONE ? Types.TIME : code;
    }

    @Override
    public String getColumnTypeName(int column) throws SQLException {
        return connection.typeName(type(column));
    }

    @Override
    public String getColumnClassName(int column) throws SQLException {
        return JdbcTypes.javaClass(type(column)).getName();
    }

    @Override
    public int getPrecision(int column) throws SQLException {
        return JdbcTypes.precision(type(column));
    }

    @Override
    public int getScale(int column) throws SQLException {
        return JdbcTypes.scale(type(column));
    }

    @Override
    public int getColumnDisplaySize(int column) throws SQLException {
        return JdbcTypes.displaySize(type(column));
    }

    @Override
    public int isNullable(int column) throws SQLException {
        return column(column).nullable() ? columnNullable : columnNoNulls;
    }

    @Override
    public boolean isSigned(int column) throws SQLException {
        return JdbcTypes.isSigned(type(column));
    }

    @Override
    public boolean isCaseSensitive(int column) throws SQLException {
        return JdbcTypes.isCaseSensitive(type(column));
    }

    @Override
    public boolean isSearchable(int column) throws SQLException {
        return type(column).isComparable();
    }

    @Override
    public boolean isAutoIncrement(int column) throws SQLException {
        return column(column).autoIncrement();
    }

    @Override
    public boolean isCurrency(int column) throws SQLException {
        column(column);
        return false;
    }

    @Override
    public boolean isReadOnly(int column) throws SQLException {
        column(column);
        return true;
    }

    @Override
    public boolean isWritable(int column) throws SQLException {
        column(column);
        return false;
    }

    @Override
    public boolean isDefinitelyWritable(int column) throws SQLException {
        column(column);
        return false;
    }
}
