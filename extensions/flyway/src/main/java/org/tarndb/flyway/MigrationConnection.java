package org.tarndb.flyway;

import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Connection;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.jspecify.annotations.Nullable;

/** The search path, the role and the migration lock of one connection. */
final class MigrationConnection extends Connection<TarnDatabase> {
    /** The first half of the advisory lock's key. The second half identifies the history table. */
    private static final int LOCK_NAMESPACE = "flyway".hashCode();

    /** The role that took the migration lock, which a callback may have chosen, or null outside the lock. */
    private @Nullable String lockingRole;

    /** The value of {@code online_dml} outside migrations, or null if the connection has it. */
    private @Nullable String onlineDml;

    MigrationConnection(TarnDatabase database, java.sql.Connection connection) {
        super(database, connection);
    }

    /** Undoes a migration's SET ROLE, because that role may lack the privileges on the history table. */
    @Override
    protected void doRestoreOriginalState() throws SQLException {
        if (onlineDml != null) {
            execute("SELECT pg_catalog.set_config('online_dml', ?, false)", onlineDml);
            onlineDml = null;
        }
        if (lockingRole != null && !lockingRole.equals(jdbcTemplate.queryForString("SHOW role"))) {
            execute("SELECT pg_catalog.set_config('role', ?, false)", lockingRole);
        }
    }

    @Override
    public TarnSchema getSchema(String name) {
        return new TarnSchema(jdbcTemplate, database, name);
    }

    @Override
    protected @Nullable TarnSchema doGetCurrentSchema() throws SQLException {
        String name = getJdbcConnection().getSchema();
        return name == null ? null : getSchema(name);
    }

    @Override
    protected String getCurrentSchemaNameOrSearchPath() throws SQLException {
        return jdbcTemplate.queryForString("SHOW search_path");
    }

    /** Prepares the connection for a migration or a callback, whose update counts Flyway ignores. */
    @Override
    @SuppressWarnings("rawtypes")
    public void changeCurrentSchemaTo(Schema schema) {
        try {
            onlineDml = onlineDml != null ? onlineDml : jdbcTemplate.queryForString("SHOW online_dml");
        } catch (SQLException e) {
            throw new FlywaySqlException("Unable to read online_dml", e);
        }
        execute("SELECT pg_catalog.set_config('online_dml', 'on', false)");
        doChangeCurrentSchemaOrSearchPathTo(schema + ", " + originalSchemaNameOrSearchPath);
    }

    @Override
    protected void doChangeCurrentSchemaOrSearchPathTo(String searchPath) {
        execute("SELECT pg_catalog.set_config('search_path', ?, false)", searchPath);
    }

    /** Holds a session-level lock, because an online index build cannot run inside a transaction. */
    @Override
    @SuppressWarnings("rawtypes")
    public <T> T lock(Table table, Callable<T> action) {
        int key = table.toString().hashCode();
        String outerRole = lockingRole;
        // A follower grants no lock and can apply no migration, but it can confirm that none is pending.
        execute(
                "SELECT pg_catalog.pg_advisory_lock(?, ?) WHERE NOT pg_catalog.pg_is_in_recovery()",
                LOCK_NAMESPACE,
                key);
        try (AutoCloseable unlock = () -> execute("SELECT pg_catalog.pg_advisory_unlock(?, ?)", LOCK_NAMESPACE, key)) {
            lockingRole = outerRole != null ? outerRole : jdbcTemplate.queryForString("SHOW role");
            return action.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new FlywayException(e);
        } finally {
            lockingRole = outerRole;
        }
    }

    private void execute(String query, Object... parameters) {
        try {
            jdbcTemplate.query(query, row -> row.getString(1), parameters);
        } catch (SQLException e) {
            throw new FlywaySqlException("Unable to execute " + query, e);
        }
    }
}
