package org.tarndb.cli.cluster;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A database that can be reached through JDBC. */
@FunctionalInterface
public interface Endpoint {
    Connection connect() throws SQLException;

    /** Runs a statement on a new connection; see {@link #run(Connection, String, Object...)}. */
    default List<String> run(String sql, Object... parameters) throws SQLException {
        try (Connection connection = connect()) {
            return run(connection, sql, parameters);
        }
    }

    /** Runs a statement and returns its rows, if any, with the columns separated by spaces. */
    static List<String> run(Connection connection, String sql, Object... parameters) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (statement.execute()) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    List<String> values = new ArrayList<>();
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        values.add(Objects.toString(rows.getString(i), ""));
                    }
                    lines.add(String.join(" ", values).strip());
                }
            }
        }
        return lines;
    }
}
