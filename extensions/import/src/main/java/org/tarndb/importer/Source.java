package org.tarndb.importer;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.importer.TarnImport.Difference;

/** A database that is being imported. The constructor starts the transaction in which everything is read. */
abstract class Source {
    final Connection connection;

    /** The differences that follow from the definitions alone. */
    final List<Difference> changes = new ArrayList<>();

    Source(Connection connection) {
        this.connection = connection;
    }

    /** Returns the steps that create what tables may depend on, such as schemas and types. */
    abstract List<Step> before() throws SQLException;

    abstract List<Table> tables() throws SQLException;

    /** Returns the steps for all other objects. It is called once the tables have their final column types. */
    abstract List<Step> after() throws SQLException;

    /** Copies the data that is not in tables. */
    void copyOtherData(Target target, Monitor monitor) throws SQLException {}

    /** Returns the rows of a catalog query, with an empty string for null. */
    final List<String[]> query(String sql, String... parameters) throws SQLException {
        List<String[]> result = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    String[] row = new String[rows.getMetaData().getColumnCount()];
                    for (int i = 0; i < row.length; i++) {
                        row[i] = Objects.requireNonNullElse(rows.getString(i + 1), "");
                    }
                    result.add(row);
                }
            }
        }
        return result;
    }

    final void execute(String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }
}
