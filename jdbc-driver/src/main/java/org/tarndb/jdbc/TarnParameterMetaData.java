package org.tarndb.jdbc;

import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.util.List;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** The inferred types of a prepared statement's parameters. */
final class TarnParameterMetaData implements JdbcWrapper, ParameterMetaData {
    private final TarnConnection connection;
    private final List<SqlType> types;
    private final List<Integer> modes;

    TarnParameterMetaData(TarnConnection connection, List<SqlType> types, List<Integer> modes) {
        this.connection = connection;
        this.modes = modes;
        this.types = types;
    }

    private SqlType type(int parameter) throws SQLException {
        if (parameter < 1 || parameter > types.size()) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_INDEX,
                    "parameter index " + parameter + " is out of range for a statement with " + types.size()
                            + " parameters");
        }
        return types.get(parameter - 1);
    }

    @Override
    public int getParameterCount() {
        return types.size();
    }

    @Override
    public int isNullable(int parameter) throws SQLException {
        type(parameter);
        return parameterNullableUnknown;
    }

    @Override
    public boolean isSigned(int parameter) throws SQLException {
        return JdbcTypes.isSigned(type(parameter));
    }

    @Override
    public int getPrecision(int parameter) throws SQLException {
        return JdbcTypes.precision(type(parameter));
    }

    @Override
    public int getScale(int parameter) throws SQLException {
        return JdbcTypes.scale(type(parameter));
    }

    @Override
    public int getParameterType(int parameter) throws SQLException {
        return JdbcTypes.typeCode(type(parameter).kind());
    }

    @Override
    public String getParameterTypeName(int parameter) throws SQLException {
        return connection.typeName(type(parameter));
    }

    @Override
    public String getParameterClassName(int parameter) throws SQLException {
        return JdbcTypes.javaClass(type(parameter)).getName();
    }

    @Override
    public int getParameterMode(int parameter) throws SQLException {
        type(parameter);
        return modes.get(parameter - 1);
    }
}
