package org.tarndb.spring3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tarndb.testcontainers.Queries.valueAndClose;

import java.sql.DriverManager;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.test.annotation.DirtiesContext;
import org.tarndb.testcontainers.LegacyTarnContainer;
import org.tarndb.testcontainers.NoDocker;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;

@Tag("slow")
@ExtendWith(NoDocker.class)
@SpringBootTest(classes = Testcontainers1Test.Application.class)
@DirtiesContext
class Testcontainers1Test {
    /** Not a component, so that the other test's application does not scan it. */
    @ImportAutoConfiguration({ServiceConnectionAutoConfiguration.class, DataSourceAutoConfiguration.class})
    static class Application {}

    @ServiceConnection
    static PostgreSQLContainer<?> postgres = new LegacyTarnContainer<>("postgres:16")
            .withDatabaseName("shop")
            .withCopyToContainer(
                    Transferable.of("CREATE VIEW v AS SELECT current_database()"), "/docker-entrypoint-initdb.d/v.sql")
            .withInitScript("schema.sql");

    @Test
    void configuresDataSource(@Autowired DataSource dataSource) throws SQLException {
        assertEquals("shop", valueAndClose(dataSource.getConnection(), "SELECT v.* FROM v, item"));
        assertThrows(UnsupportedOperationException.class, () -> postgres.execInContainer("psql"));
    }

    @Test
    void opensUrl() throws SQLException {
        assertEquals(
                "shop",
                valueAndClose(DriverManager.getConnection("jdbc:tc:tarn:16://host/shop"), "SELECT current_database()"));
    }
}
