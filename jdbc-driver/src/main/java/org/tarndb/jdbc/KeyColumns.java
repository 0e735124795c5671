package org.tarndb.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The columns that an application requests as generated keys. The factory methods return null if there are none.
 *
 * @param chooser see {@link PreparedSql#withReturning}
 */
record KeyColumns(@Nullable UnaryOperator<List<String>> chooser) {

    private static final KeyColumns GENERATED = new KeyColumns(null);

    static @Nullable KeyColumns of(int flag) throws SQLException {
        return switch (flag) {
            case Statement.NO_GENERATED_KEYS -> null;
            case Statement.RETURN_GENERATED_KEYS -> GENERATED;
            default -> throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "invalid generated keys flag: " + flag);
        };
    }

    static @Nullable KeyColumns of(int @Nullable [] indexes) {
        return indexes == null || indexes.length == 0
                ? null
                : new KeyColumns(columns -> Arrays.stream(indexes)
                        .mapToObj(index -> byIndex(columns, index))
                        .toList());
    }

    static @Nullable KeyColumns of(String @Nullable [] names) {
        return names == null || names.length == 0
                ? null
                : new KeyColumns(columns ->
                        Arrays.stream(names).map(name -> byName(columns, name)).toList());
    }

    private static String byIndex(List<String> columns, int index) {
        if (index < 1 || index > columns.size()) {
            throw new TarnException(
                    ErrorCode.INVALID_INDEX, "generated key column index " + index + " is out of range");
        }
        return columns.get(index - 1);
    }

    private static String byName(List<String> columns, @Nullable String name) {
        return columns.stream()
                .filter(column -> column.equalsIgnoreCase(name))
                .max(Comparator.comparing(column -> column.equals(name)))
                .orElseThrow(() -> new TarnException(
                        ErrorCode.UNDEFINED_COLUMN, "generated key column \"" + name + "\" does not exist"));
    }

    /** A statement whose RETURNING rows are delivered as generated keys, so that it appears to have no result set. */
    record Returning(PreparedSql statement) implements PreparedSql {
        @Override
        public String sql() {
            return statement.sql();
        }

        @Override
        public StatementKind kind() {
            return StatementKind.DML;
        }

        @Override
        public List<ResultColumn> columns() {
            return List.of();
        }

        @Override
        public List<SqlType> parameterTargets() {
            return statement.parameterTargets();
        }

        @Override
        public List<SqlType> parameterTypes() {
            return statement.parameterTypes();
        }
    }

    /** Prepares a statement. As JDBC specifies, the request is ignored if the statement cannot generate keys. */
    static PreparedSql prepare(String sql, @Nullable KeyColumns keys, Function<String, PreparedSql> preparer) {
        PreparedSql prepared = preparer.apply(sql);
        String returning = keys == null ? null : prepared.withReturning(keys.chooser);
        return returning == null ? prepared : new Returning(preparer.apply(returning));
    }
}
