package org.tarndb.spring;

import java.sql.Connection;
import java.util.Optional;
import org.springframework.data.jdbc.core.dialect.DialectResolver;
import org.springframework.data.jdbc.core.dialect.JdbcPostgresDialect;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.jdbc.core.JdbcOperations;

/** The service that selects Spring Data JDBC's PostgreSQL dialect for Tarn. */
public final class TarnDialectProvider implements DialectResolver.JdbcDialectProvider {
    @Override
    public Optional<Dialect> getDialect(JdbcOperations operations) {
        String url = operations.execute(
                (Connection connection) -> connection.getMetaData().getURL());
        return DataSources.isTarn(url) ? Optional.of(JdbcPostgresDialect.INSTANCE) : Optional.empty();
    }
}
