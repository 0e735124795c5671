package org.tarndb.liquibase;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import liquibase.Scope;
import liquibase.changelog.ChangeLogHistoryServiceFactory;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.LockException;
import liquibase.lockservice.StandardLockService;

/**
 * A change log lock that ends with its connection. A row in the lock table would block the next start after a crash.
 * Its holder has {@code online_dml}, because Liquibase ignores the update counts of change sets.
 */
public final class AdvisoryLockService extends StandardLockService {
    /** The first half of the advisory lock's key. The second half identifies the change log table. */
    private static final int LOCK_NAMESPACE = "liquibase".hashCode();

    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(Database candidate) {
        return candidate instanceof TarnDatabase && candidate.getConnection() instanceof JdbcConnection;
    }

    /** Skips the creation of the lock table. */
    @Override
    public void init() {}

    @Override
    public boolean acquireLock() throws LockException {
        if (!hasChangeLogLock) {
            // A follower grants no lock and can apply no change set, but it can confirm that none is pending.
            hasChangeLogLock = call("CASE WHEN pg_is_in_recovery() THEN true ELSE pg_try_advisory_lock(?, ?) END");
            if (hasChangeLogLock) {
                commit("SET online_dml = on");
            }
            // The previous holder may have changed the history.
            Scope.getCurrentScope()
                    .getSingleton(ChangeLogHistoryServiceFactory.class)
                    .getChangeLogService(database)
                    .reset();
        }
        return hasChangeLogLock;
    }

    @Override
    public void releaseLock() throws LockException {
        // Liquibase can replace this service during a command, so only the database knows the number of holds.
        do {
            hasChangeLogLock = call("pg_advisory_unlock(?, ?)");
        } while (hasChangeLogLock);
        commit("RESET online_dml");
    }

    private void commit(String sql) throws LockException {
        try (Statement statement = ((JdbcConnection) database.getConnection()).createStatement()) {
            statement.execute(sql);
            database.commit();
        } catch (SQLException | DatabaseException e) {
            throw new LockException(e);
        }
    }

    private boolean call(String expression) throws LockException {
        JdbcConnection connection = (JdbcConnection) database.getConnection();
        try (PreparedStatement statement = connection.prepareStatement("SELECT " + expression)) {
            statement.setInt(1, LOCK_NAMESPACE);
            statement.setInt(
                    2, Objects.hash(database.getLiquibaseSchemaName(), database.getDatabaseChangeLogTableName()));
            try (ResultSet result = statement.executeQuery()) {
                return result.next() && result.getBoolean(1);
            } finally {
                database.rollback();
            }
        } catch (SQLException | DatabaseException e) {
            throw new LockException(e);
        }
    }
}
