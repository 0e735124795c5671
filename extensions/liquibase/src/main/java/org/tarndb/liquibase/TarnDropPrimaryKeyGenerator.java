package org.tarndb.liquibase;

import java.sql.ResultSet;
import java.sql.SQLException;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.DropPrimaryKeyGenerator;
import liquibase.statement.core.DropPrimaryKeyStatement;
import liquibase.structure.core.Schema;
import liquibase.structure.core.Table;

/** A generator that looks up the name of a primary key, which Liquibase does in PL/pgSQL on PostgreSQL. */
@SuppressWarnings("rawtypes")
public final class TarnDropPrimaryKeyGenerator extends DropPrimaryKeyGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(DropPrimaryKeyStatement statement, Database database) {
        return database instanceof TarnDatabase && statement.getConstraintName() == null;
    }

    @Override
    public Sql[] generateSql(DropPrimaryKeyStatement statement, Database database, SqlGeneratorChain chain) {
        DropPrimaryKeyStatement named = new DropPrimaryKeyStatement(
                statement.getCatalogName(),
                statement.getSchemaName(),
                statement.getTableName(),
                keyName(statement, database));
        return super.generateSql(named, database, chain);
    }

    private static String keyName(DropPrimaryKeyStatement statement, Database database) {
        String schema = statement.getSchemaName() == null ? database.getDefaultSchemaName() : statement.getSchemaName();
        String table = database.correctObjectName(statement.getTableName(), Table.class);
        if (database.getConnection() instanceof JdbcConnection connection) {
            try (ResultSet key = connection
                    .getMetaData()
                    .getPrimaryKeys(null, database.correctObjectName(schema, Schema.class), table)) {
                if (key.next()) {
                    return key.getString("PK_NAME");
                }
            } catch (SQLException | DatabaseException e) {
                throw new UnexpectedLiquibaseException(e);
            }
        }
        // The table does not exist yet if Liquibase is only printing the SQL.
        return database.generatePrimaryKeyName(table);
    }
}
