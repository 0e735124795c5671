package org.tarndb.testcontainers;

import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.containers.PostgreSQLContainerProvider;

/** The service through which the driver of Testcontainers opens {@code jdbc:tc:tarn:} URLs. */
public final class TarnContainerProvider extends PostgreSQLContainerProvider {
    @Override
    public boolean supports(String databaseType) {
        return databaseType.equals("tarn");
    }

    @Override
    public JdbcDatabaseContainer<?> newInstance(String tag) {
        return new LegacyTarnContainer<>("postgres:" + tag);
    }
}
