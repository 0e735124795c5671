package org.tarndb.cli;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A row of {@code information_schema.tarn_cluster}. Null values are empty strings.
 *
 * @param lastEntry the term and the index of the last log entry, such as {@code 2:17}
 */
record NodeRow(
        String name,
        String role,
        String term,
        String lastEntry,
        String applied,
        String lag,
        String address,
        String clientAddress,
        String error,
        String clusterId) {
    /** Returns the queried node followed by the other members, or nothing if the database is not replicated. */
    static List<NodeRow> readAll(Connection connection) throws SQLException {
        List<NodeRow> nodes = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT *, log_term || ':' || log_index AS last_entry FROM information_schema.tarn_cluster")) {
            while (rows.next()) {
                nodes.add(
                        text(rows, "is_local").equals("YES") ? 0 : nodes.size(),
                        new NodeRow(
                                text(rows, "node"),
                                text(rows, "role"),
                                text(rows, "term"),
                                text(rows, "last_entry"),
                                text(rows, "applied_index"),
                                text(rows, "lag_entries"),
                                text(rows, "address"),
                                text(rows, "client_address"),
                                text(rows, "error"),
                                text(rows, "cluster_id")));
            }
        }
        return nodes;
    }

    private static String text(ResultSet rows, String column) throws SQLException {
        return Objects.requireNonNullElse(rows.getString(column), "");
    }

    boolean isLeader() {
        return role.equals("LEADER");
    }

    /** Describes the role in a line that changes only when an operator should know. */
    String describe() {
        return "Node " + name + ": " + role + (term.isEmpty() ? "" : " in term " + term)
                + (error.isEmpty() ? "" : " (" + error + ")");
    }
}
