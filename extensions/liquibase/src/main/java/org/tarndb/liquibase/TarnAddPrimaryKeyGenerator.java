package org.tarndb.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddPrimaryKeyGenerator;
import liquibase.statement.core.AddPrimaryKeyStatement;

/** A generator that omits {@code CLUSTER}, because Tarn always stores rows in primary key order. */
@SuppressWarnings("rawtypes")
public final class TarnAddPrimaryKeyGenerator extends AddPrimaryKeyGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(AddPrimaryKeyStatement statement, Database database) {
        return database instanceof TarnDatabase;
    }

    @Override
    public Sql[] generateSql(AddPrimaryKeyStatement statement, Database database, SqlGeneratorChain chain) {
        return new Sql[] {super.generateSql(statement, database, chain)[0]};
    }
}
