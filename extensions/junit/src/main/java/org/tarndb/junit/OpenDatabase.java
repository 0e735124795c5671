package org.tarndb.junit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.commons.support.ReflectionSupport;
import org.tarndb.jdbc.TarnDataSource;
import org.tarndb.junit.TarnDatabase.Driver;
import org.tarndb.server.InProcessDataSource;
import org.tarndb.server.InProcessSocketFactory;

/** A named in-memory database and the connection that shuts it down. */
@SuppressWarnings("deprecation") // The stores of JUnit 5.12 close only a CloseableResource.
record OpenDatabase(String name, Connection owner) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    private static final String URL_PREFIX = "jdbc:tarn:";

    static OpenDatabase create() {
        return open(newName(), "");
    }

    OpenDatabase fork() {
        return forkAs(newName());
    }

    OpenDatabase forkAs(String forkName) {
        return open(forkName, ";template=" + name);
    }

    private static String newName() {
        return "test-" + UUID.randomUUID();
    }

    private static OpenDatabase open(String name, String properties) {
        return new OpenDatabase(name, connect(new TarnDataSource(URL_PREFIX + "mem:" + name + properties)));
    }

    static Connection connect(DataSource dataSource) {
        try {
            return dataSource.getConnection();
        } catch (SQLException e) {
            throw new ParameterResolutionException("could not connect to the test database", e);
        }
    }

    void setUp(List<Class<? extends DatabaseSetup>> steps, Driver driver) {
        try {
            for (Class<? extends DatabaseSetup> step : steps) {
                ReflectionSupport.newInstance(step).setUp(dataSource(driver));
            }
        } catch (Exception e) {
            throw new ParameterResolutionException("could not set up the template database: " + e.getMessage(), e);
        }
    }

    String url(Driver driver) {
        requireInstalled(driver);
        return driver == Driver.EMBEDDED ? URL_PREFIX + address() : InProcessSocketFactory.url(address());
    }

    DataSource dataSource(Driver driver) {
        requireInstalled(driver);
        return driver == Driver.EMBEDDED ? new TarnDataSource(url(driver)) : new InProcessDataSource(address());
    }

    /** Returns an address that cannot recreate the database after the test. */
    private String address() {
        return "mem:" + name + ";create=false";
    }

    private static void requireInstalled(Driver driver) {
        if (driver == Driver.POSTGRESQL
                && !(isPresent("org.tarndb.server.InProcessSocketFactory") && isPresent("org.postgresql.Driver"))) {
            throw new ExtensionConfigurationException("@TarnDatabase(driver = POSTGRESQL) requires"
                    + " org.tarndb:tarn-server and org.postgresql:postgresql on the class path");
        }
    }

    static boolean isPresent(String className) {
        return ReflectionSupport.tryToLoadClass(className, OpenDatabase.class.getClassLoader())
                .toOptional()
                .isPresent();
    }

    @Override
    public void close() throws SQLException {
        try (owner) {
            if (owner.isValid(0)) {
                try (Statement statement = owner.createStatement()) {
                    statement.execute("SHUTDOWN");
                }
            }
        }
    }
}
