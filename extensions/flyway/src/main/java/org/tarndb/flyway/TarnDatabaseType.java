package org.tarndb.flyway;

import java.sql.Connection;
import java.sql.Types;
import java.util.List;
import java.util.regex.Pattern;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.sqlscript.SqlScriptFactory;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.planner.api.ConnectionSettings;

/** The plugin through which Flyway discovers Tarn. */
public final class TarnDatabaseType extends BaseDatabaseType {
    @Override
    public String getName() {
        return "Tarn";
    }

    @Override
    public int getNullType() {
        return Types.NULL;
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith("jdbc:tarn:");
    }

    @Override
    public String getDriverClass(String url, ClassLoader classLoader) {
        return TarnDriver.class.getName();
    }

    @Override
    public List<Pattern> getJDBCCredentialsPatterns() {
        return List.of(Pattern.compile(ConnectionSettings.CONFIDENTIAL_PART));
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(String name, String version, Connection connection) {
        // A connection through pgjdbc has no such version, and belongs to Flyway's PostgreSQL support.
        return version != null && version.contains("(Tarn ");
    }

    /** Takes precedence over Flyway's PostgreSQL support, which accepts the same product name. */
    @Override
    public int getPriority() {
        return 1;
    }

    @Override
    public Database<?> createDatabase(
            Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        return new TarnDatabase(configuration, connections, interceptor);
    }

    @Override
    public Parser createParser(Configuration configuration, ResourceProvider resources, ParsingContext context) {
        return new MigrationParser(configuration, context);
    }

    @Override
    public SqlScriptFactory createSqlScriptFactory(Configuration configuration, ParsingContext context) {
        return (script, mixed, resources) ->
                new MigrationScript(createParser(configuration, resources, context), script, resources, mixed);
    }
}
