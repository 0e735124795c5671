package org.tarndb.liquibase;

import java.util.ArrayList;
import java.util.List;
import liquibase.database.Database;
import liquibase.exception.LiquibaseException;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.InsertOrUpdateGeneratorPostgres;
import liquibase.statement.core.InsertOrUpdateStatement;

/** A generator for {@code loadUpdateData} that uses {@code MERGE} instead of PL/pgSQL. */
@SuppressWarnings("rawtypes")
public final class TarnInsertOrUpdateGenerator extends InsertOrUpdateGeneratorPostgres {
    @Override
    public int getPriority() {
        return super.getPriority() + 1;
    }

    @Override
    public boolean supports(InsertOrUpdateStatement statement, Database database) {
        return database instanceof TarnDatabase;
    }

    @Override
    public Sql[] generateSql(InsertOrUpdateStatement statement, Database database, SqlGeneratorChain chain) {
        String key = getWhereClause(statement, database);
        List<String> sql = new ArrayList<>();
        try {
            sql.add(getUpdateStatement(statement, database, key, chain));
        } catch (LiquibaseException ignored) {
            // Every column belongs to the key, so there is nothing to update.
        }
        if (!statement.getOnlyUpdate()) {
            String table = database.escapeTableName(
                    statement.getCatalogName(), statement.getSchemaName(), statement.getTableName());
            String row = getInsertStatement(statement, database, chain).substring(("INSERT INTO " + table).length());
            sql.add("MERGE INTO " + table + " USING (SELECT 1) AS one_row ON " + key + " WHEN NOT MATCHED THEN INSERT"
                    + row);
        }
        return sql.stream()
                .map(text -> new UnparsedSql(text, getAffectedTable(statement)))
                .toArray(Sql[]::new);
    }
}
