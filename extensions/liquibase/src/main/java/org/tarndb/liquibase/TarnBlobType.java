package org.tarndb.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.BlobType;

/** The mapping of {@code blob} to {@code bytea}, where Liquibase would use a large object on PostgreSQL. */
@DataTypeInfo(
        name = "blob",
        aliases = "java.sql.Types.BLOB",
        minParameters = 0,
        maxParameters = 1,
        priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class TarnBlobType extends BlobType {
    @Override
    public boolean supports(Database database) {
        return database instanceof TarnDatabase;
    }

    @Override
    public DatabaseDataType toDatabaseDataType(Database database) {
        return new DatabaseDataType("BYTEA");
    }
}
