package org.tarndb.liquibase;

import liquibase.database.DatabaseConnection;
import liquibase.database.core.PostgresDatabase;
import liquibase.exception.DatabaseException;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.TarnDriver;

/** The Liquibase database {@code tarn}, which uses Liquibase's SQL generators for PostgreSQL. */
public final class TarnDatabase extends PostgresDatabase {
    private static final String URL_PREFIX = "jdbc:tarn:";
    private static final int POSTGRESQL_VERSION = 18;

    @Override
    public String getShortName() {
        return "tarn";
    }

    @Override
    protected String getDefaultDatabaseProductName() {
        return "Tarn";
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) throws DatabaseException {
        return getDefaultDatabaseProductName().equals(connection.getDatabaseProductName());
    }

    @Override
    public @Nullable String getDefaultDriver(String url) {
        return url.startsWith(URL_PREFIX) ? TarnDriver.class.getName() : null;
    }

    /** Returns the version of the PostgreSQL dialect, from which the generators choose their syntax. */
    @Override
    public int getDatabaseMajorVersion() {
        return POSTGRESQL_VERSION;
    }

    @Override
    public boolean supportsTablespaces() {
        return false;
    }
}
