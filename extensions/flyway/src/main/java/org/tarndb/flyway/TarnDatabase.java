package org.tarndb.flyway;

import java.sql.Connection;
import java.time.Instant;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.Location;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;

/** Tarn's capabilities and the definition of the schema history table. */
final class TarnDatabase extends Database<MigrationConnection> {
    TarnDatabase(Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        super(configuration, connections, interceptor);
    }

    @Override
    protected MigrationConnection doGetConnection(Connection connection) {
        return new MigrationConnection(this, connection);
    }

    /** Rejects a placeholder that Spring Boot could not resolve, because Flyway would skip the location's migrations. */
    @Override
    public void ensureSupported(Configuration configuration) {
        for (Location location : configuration.getLocations()) {
            if (location.getDescriptor().contains("{vendor}")) {
                throw new FlywayException("The placeholder in the location " + location
                        + " was not resolved. Replace {vendor} with postgresql.");
            }
        }
    }

    @Override
    public boolean supportsDdlTransactions() {
        return true;
    }

    /** Makes a migration and its history row commit together, so that a crash cannot separate them. */
    @Override
    public boolean useSingleConnection() {
        return true;
    }

    /** Flyway reads its history back within a group of migrations, which would block if a row held {@code now()}. */
    @Override
    @SuppressWarnings("rawtypes")
    public String getInsertStatement(Table table) {
        return "INSERT INTO " + table
                + " (installed_rank, version, description, type, script, checksum, installed_by, execution_time,"
                + " success, installed_on) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, timestamptz '" + Instant.now() + "')";
    }

    @Override
    public boolean catalogIsSchema() {
        return false;
    }

    @Override
    public String getBooleanTrue() {
        return "TRUE";
    }

    @Override
    public String getBooleanFalse() {
        return "FALSE";
    }

    @Override
    public String doQuote(String identifier) {
        return super.doQuote(identifier.replace("\"", "\"\""));
    }

    @Override
    @SuppressWarnings("rawtypes")
    public String getRawCreateScript(Table table, boolean baseline) {
        String columns = """
                installed_rank integer PRIMARY KEY,
                version varchar(50),
                description varchar(200) NOT NULL,
                type varchar(20) NOT NULL,
                script varchar(1000) NOT NULL,
                checksum integer,
                installed_by varchar(100) NOT NULL,
                installed_on timestamp NOT NULL DEFAULT now(),
                execution_time integer NOT NULL,
                success boolean NOT NULL""";
        return "CREATE TABLE " + table + " (" + columns + ");\n" + (baseline ? getBaselineStatement(table) : "");
    }
}
