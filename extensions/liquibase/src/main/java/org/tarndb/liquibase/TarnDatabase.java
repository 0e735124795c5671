package org.tarndb.liquibase;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import liquibase.change.AbstractSQLChange;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.DatabaseConnection;
import liquibase.database.core.PostgresDatabase;
import liquibase.exception.DatabaseException;
import liquibase.exception.LiquibaseException;
import liquibase.sql.visitor.SqlVisitor;
import liquibase.sqlgenerator.SqlGeneratorFactory;
import liquibase.statement.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.parser.OnlineStatements;

/** The Liquibase database for Tarn's driver, which change logs and SQL generators see as PostgreSQL. */
public final class TarnDatabase extends PostgresDatabase {
    private static final String URL_PREFIX = "jdbc:tarn:";
    private static final String ACTIVE_TRANSACTION = "25001";

    /**
     * Returns the name that {@code dbms} attributes match. Liquibase registers one unconnected instance for each name, so
     * that instance has a name of its own, which leaves connections to PostgreSQL servers to the built-in class.
     */
    @Override
    public String getShortName() {
        return getConnection() == null ? DbmsFilters.TARN : DbmsFilters.POSTGRESQL;
    }

    @Override
    public int getPriority() {
        return super.getPriority() + PRIORITY_DATABASE;
    }

    @Override
    protected String getDefaultDatabaseProductName() {
        return "Tarn";
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) throws DatabaseException {
        return String.valueOf(connection.getURL()).startsWith(URL_PREFIX);
    }

    @Override
    public @Nullable String getDefaultDriver(String url) {
        return url.startsWith(URL_PREFIX) ? TarnDriver.class.getName() : null;
    }

    @Override
    public boolean supportsTablespaces() {
        return false;
    }

    /** Runs a change set outside a transaction if it has only online statements, so that no other work loses atomicity. */
    @Override
    public void executeStatements(Change change, DatabaseChangeLog changeLog, List<SqlVisitor> visitors)
            throws LiquibaseException {
        ChangeSet changeSet = change.getChangeSet();
        boolean online = changeSet != null
                && !isAutoCommit()
                && changeSet.getChanges().stream().allMatch(this::isOnline);
        if (online) {
            setAutoCommit(true);
        }
        try {
            super.executeStatements(change, changeLog, visitors);
        } catch (DatabaseException e) {
            throw withRemedy(e);
        } finally {
            if (online) {
                setAutoCommit(false);
            }
        }
    }

    @Override
    public void executeRollbackStatements(SqlStatement[] statements, List<SqlVisitor> visitors)
            throws LiquibaseException {
        try {
            super.executeRollbackStatements(statements, visitors);
        } catch (DatabaseException e) {
            throw withRemedy(e);
        }
    }

    private boolean isOnline(Change change) {
        return change instanceof AbstractSQLChange
                && Arrays.stream(change.generateStatements(this))
                        .flatMap(statement ->
                                Arrays.stream(SqlGeneratorFactory.getInstance().generateSql(statement, this)))
                        .allMatch(sql -> OnlineStatements.excludesTransaction(sql.toSql()));
    }

    private static DatabaseException withRemedy(DatabaseException error) {
        if (error.getCause() instanceof SQLException cause && ACTIVE_TRANSACTION.equals(cause.getSQLState())) {
            return new DatabaseException(
                    "The change set cannot run in one transaction. Move ONLINE and CONCURRENTLY statements to a"
                            + " change set of their own, or set runInTransaction:false to commit each statement"
                            + " separately. To keep it atomic, remove these keywords and set online_ddl=prefer. "
                            + error.getMessage(),
                    cause);
        }
        return error;
    }
}
