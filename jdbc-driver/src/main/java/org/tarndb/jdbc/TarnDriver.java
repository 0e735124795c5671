package org.tarndb.jdbc;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Arrays;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;

/**
 * The JDBC driver for {@code jdbc:tarn:} URLs. {@link DriverManager} discovers it automatically. URLs and properties
 * are described in {@code docs/reference/jdbc.md}. Thread-safe.
 */
public final class TarnDriver implements Driver {
    /** The driver name in the metadata, which distinguishes Tarn from PostgreSQL. */
    public static final String NAME = "Tarn JDBC driver";

    static final String URL_PREFIX = "jdbc:tarn:";

    static final SessionFactory SESSIONS = SessionFactory.load();

    static {
        try {
            DriverManager.registerDriver(new TarnDriver());
        } catch (SQLException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /**
     * Opens a connection, opening the database first if necessary.
     *
     * @return the connection, or null if the URL belongs to another driver
     */
    @Override
    public @Nullable Connection connect(@Nullable String url, @Nullable Properties properties) throws SQLException {
        return url != null && acceptsURL(url) ? open(url, properties) : null;
    }

    static Connection open(String url, @Nullable Properties properties) throws SQLException {
        try {
            ConnectionSettings settings = parseUrl(url, properties);
            Session session = SESSIONS.open(settings);
            try {
                return new TarnConnection(settings, session);
            } catch (RuntimeException | Error e) {
                session.close();
                throw e;
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        }
    }

    /** Parses {@code jdbc:tarn:address;name=value;...} and adds the separately supplied properties. */
    static ConnectionSettings parseUrl(String url, @Nullable Properties properties) {
        if (!url.startsWith(URL_PREFIX)) {
            throw ConnectionSettings.invalidUrl("URL does not start with \"" + URL_PREFIX + "\"");
        }
        ConnectionSettings settings = ConnectionSettings.parse(url.substring(URL_PREFIX.length()));
        if (properties != null) {
            settings = settings.withKeysOf(properties);
            for (String name : properties.stringPropertyNames()) {
                settings = settings.withIfKnown(name, properties.getProperty(name));
            }
        }
        return settings;
    }

    @Override
    public boolean acceptsURL(@Nullable String url) {
        return url != null && url.startsWith(URL_PREFIX);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties properties) throws SQLException {
        if (!acceptsURL(url)) {
            return new DriverPropertyInfo[0];
        }
        try {
            ConnectionSettings settings = parseUrl(url, properties);
            return Arrays.stream(ConnectionProperty.values())
                    .map(property -> describe(property, settings))
                    .toArray(DriverPropertyInfo[]::new);
        } catch (RuntimeException e) {
            throw SqlErrors.of(e);
        }
    }

    private static DriverPropertyInfo describe(ConnectionProperty property, ConnectionSettings settings) {
        DriverPropertyInfo info =
                new DriverPropertyInfo(property.key(), property.isSecret() ? "" : settings.value(property));
        info.description = property.description();
        info.required = false;
        info.choices = property.choices().isEmpty() ? null : property.choices().toArray(String[]::new);
        return info;
    }

    @Override
    public int getMajorVersion() {
        return Version.MAJOR;
    }

    @Override
    public int getMinorVersion() {
        return Version.MINOR;
    }

    /** Returns false because the driver has not been certified by the JDBC compliance tests. */
    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw SqlErrors.notSupported("java.util.logging");
    }
}
