package org.tarndb.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * A migration tool's view of a data source. A connection has the configured {@code online_ddl}, and {@code online_dml},
 * until the tool closes it, so a pool never passes the settings on. Connections to other databases are left unchanged.
 */
final class MigrationDataSource extends DelegatingDataSource {
    static final String PROPERTY = "tarn.migrations.online-ddl";

    /** The values of the property. */
    enum OnlineDdl {
        OFF,
        PREFER,
        REQUIRE
    }

    private final OnlineDdl setting;

    MigrationDataSource(DataSource target, Environment environment) {
        super(target);
        setting = Binder.get(environment).bind(PROPERTY, OnlineDdl.class).get();
    }

    @Override
    public Connection getConnection() throws SQLException {
        return borrow(super.getConnection());
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return borrow(super.getConnection(user, password));
    }

    private Connection borrow(Connection connection) throws SQLException {
        try {
            String previous = "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())
                    ? query(connection, "SELECT pg_catalog.current_setting('online_ddl', true)")
                    : null;
            if (previous == null) {
                return connection;
            }
            String previousDml = String.valueOf(query(connection, "SHOW online_dml"));
            set(connection, setting.name().toLowerCase(Locale.ROOT), "on");
            return restoringOnClose(connection, previous, previousDml);
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    private static Connection restoringOnClose(Connection connection, String previous, String previousDml) {
        return (Connection) Proxy.newProxyInstance(
                MigrationDataSource.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("close") && !connection.isClosed()) {
                        try (connection) {
                            set(connection, previous, previousDml);
                        }
                        return null;
                    }
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private static void set(Connection connection, String ddl, String dml) throws SQLException {
        query(
                connection,
                "SELECT pg_catalog.set_config('online_ddl', '" + ddl + "', false),"
                        + " pg_catalog.set_config('online_dml', '" + dml + "', false)");
    }

    /** Runs a query in a transaction of its own, because a rollback would undo a change of the setting. */
    private static @Nullable String query(Connection connection, String sql) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        if (!autoCommit) {
            connection.rollback();
            connection.setAutoCommit(true);
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getString(1) : null;
        } finally {
            connection.setAutoCommit(autoCommit);
        }
    }
}
