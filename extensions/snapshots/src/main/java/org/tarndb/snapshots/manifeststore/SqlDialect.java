package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The database-specific behavior of a JDBC manifest store. */
enum SqlDialect {
    /** Standard SQL. Duplicate keys are detected by SQLSTATE 23505. */
    STANDARD,

    /** Tarn. Commits are synced regardless of the connection's durability setting. */
    TARN {
        @Override
        void beginWrite(Connection connection) throws SQLException {
            execute(connection, "SET TRANSACTION DURABILITY SYNC");
        }
    },

    /** PostgreSQL. ON CONFLICT avoids an error in the server log for each lost race. */
    POSTGRESQL {
        @Override
        String insertSuffix() {
            return " ON CONFLICT DO NOTHING";
        }

        @Override
        @Nullable
        String findUnsafeSetting(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet result = statement.executeQuery(
                            "SELECT pg_is_in_recovery(), current_setting('synchronous_commit')")) {
                result.next();
                if (result.getBoolean(1)) {
                    return "server is a standby and may return stale rows; connect to the primary"
                            + " (targetServerType=primary)";
                }
                return result.getString(2).equals("off")
                        ? "synchronous_commit is off, so acknowledged commits could be lost"
                        : null;
            }
        }

        @Override
        void setDefaults(Properties properties) {
            properties.putIfAbsent("targetServerType", "primary");
            properties.putIfAbsent("connectTimeout", "10");
            properties.putIfAbsent("socketTimeout", "60");
        }
    };

    static SqlDialect of(DatabaseMetaData metadata) throws SQLException {
        if ("Tarn JDBC driver".equals(metadata.getDriverName())) {
            return TARN;
        }
        return "PostgreSQL".equalsIgnoreCase(metadata.getDatabaseProductName()) ? POSTGRESQL : STANDARD;
    }

    static SqlDialect ofUrl(String url) {
        return url.startsWith("jdbc:postgresql:") ? POSTGRESQL : STANDARD;
    }

    /** Returns the clause to append to INSERT statements. */
    String insertSuffix() {
        return "";
    }

    /** Configures a write transaction before its first statement. */
    void beginWrite(Connection connection) throws SQLException {}

    /** Returns the reason why the server cannot guarantee consistency or durability, or null if it can. */
    @Nullable
    String findUnsafeSetting(Connection connection) throws SQLException {
        return null;
    }

    /** Adds defaults for connection properties that the user did not set. */
    void setDefaults(Properties properties) {}

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
