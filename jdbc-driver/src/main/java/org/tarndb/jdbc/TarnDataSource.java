package org.tarndb.jdbc;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/**
 * A {@link DataSource} bean for one URL. It does not pool connections; connecting to a database that is already open is
 * cheap. Thread-safe.
 */
public final class TarnDataSource implements JdbcWrapper, DataSource {
    private volatile @Nullable String url;
    private volatile @Nullable String user;
    private volatile @Nullable String password;

    private volatile @Nullable PrintWriter logWriter;
    private volatile int loginTimeoutSeconds;

    /** Creates a data source whose URL must be set with {@link #setUrl}. */
    public TarnDataSource() {}

    /** Creates a data source for a JDBC URL, which may include {@code ;name=value} properties. */
    public TarnDataSource(String url) {
        this.url = url;
    }

    public @Nullable String getUrl() {
        return url;
    }

    public void setUrl(String url) {
        this.url = url;
    }

    public @Nullable String getUser() {
        return user;
    }

    public void setUser(@Nullable String user) {
        this.user = user;
    }

    public void setPassword(@Nullable String password) {
        this.password = password;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection(user, password);
    }

    @Override
    public Connection getConnection(@Nullable String userName, @Nullable String userPassword) throws SQLException {
        String target = url;
        if (target == null) {
            throw SqlErrors.of(ErrorCode.INVALID_URL, "data source URL is not set");
        }
        Properties properties = new Properties();
        if (userName != null) {
            properties.setProperty("user", userName);
        }
        if (userPassword != null) {
            properties.setProperty("password", userPassword);
        }
        return TarnDriver.open(target, properties);
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    /** Stores the writer. The driver never writes to it. */
    @Override
    public void setLogWriter(@Nullable PrintWriter out) {
        logWriter = out;
    }

    /** Stores the timeout. It has no effect because opening a database cannot be abandoned halfway. */
    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        loginTimeoutSeconds = SqlErrors.requireNotNegative(seconds, "login timeout");
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw SqlErrors.notSupported("java.util.logging");
    }
}
