package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** The startup step that validates the database configuration and creates the SQL tables. */
final class ManifestTableSetup {
    private final ManifestSql table;
    private final SqlDialect dialect;
    private final JdbcTransactions transactions;
    private final JdbcManifestStoreOptions options;

    ManifestTableSetup(
            ManifestSql table, SqlDialect dialect, JdbcTransactions transactions, JdbcManifestStoreOptions options) {
        this.table = table;
        this.dialect = dialect;
        this.transactions = transactions;
        this.options = options;
    }

    void run() throws IOException {
        Optional<String> problem = transactions.read("initialize storage", this::initialize);
        if (problem.isPresent()) {
            throw new IOException("cannot use manifest table \"" + options.table() + "\": " + problem.get());
        }
    }

    private Optional<String> initialize(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() < Connection.TRANSACTION_READ_COMMITTED) {
            return Optional.of("isolation level must be at least READ COMMITTED");
        }
        String problem = dialect.findUnsafeSetting(connection);
        if (problem == null) {
            createIfAbsent(connection);
        }
        return Optional.ofNullable(problem);
    }

    /** Creates the tables. A failure is ignored if a concurrent client has created them. */
    private void createIfAbsent(Connection connection) throws SQLException {
        if (table.exists(connection)) {
            return;
        }
        SQLException failure = null;
        for (String definition : table.definitions()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(definition);
            } catch (SQLException e) {
                failure = e;
            }
        }
        if (failure != null && !table.exists(connection)) {
            throw failure;
        }
    }
}
