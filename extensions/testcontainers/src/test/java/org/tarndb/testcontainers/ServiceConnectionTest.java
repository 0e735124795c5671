package org.tarndb.testcontainers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.r2dbc.spi.ConnectionFactory;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.test.annotation.DirtiesContext;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

@Tag("slow")
@ExtendWith(NoDocker.class)
class ServiceConnectionTest {
    @Configuration
    @ImportAutoConfiguration({ServiceConnectionAutoConfiguration.class, DataSourceAutoConfiguration.class})
    static class JdbcApplication {}

    @Nested
    @Testcontainers
    @SpringBootTest(classes = JdbcApplication.class)
    @DirtiesContext
    class InField {
        @Container
        @ServiceConnection
        static PostgreSQLContainer postgres = new TarnContainer("postgres:18").withInitScript("schema.sql");

        @Test
        void configuresDataSource(@Autowired DataSource dataSource) throws SQLException {
            assertEquals(
                    "from the init script", Queries.valueAndClose(dataSource.getConnection(), "SELECT name FROM item"));
        }
    }

    @Configuration
    @ImportAutoConfiguration({ServiceConnectionAutoConfiguration.class, R2dbcAutoConfiguration.class})
    static class ReactiveApplication {
        @Bean
        @ServiceConnection
        PostgreSQLContainer postgres() {
            return new TarnContainer("postgres:18").withInitScript("schema.sql");
        }
    }

    @Nested
    @SpringBootTest(classes = ReactiveApplication.class)
    @DirtiesContext
    class AsBean {
        @Test
        void configuresR2dbc(@Autowired ConnectionFactory factory) {
            assertEquals(
                    "from the init script",
                    DatabaseClient.create(factory)
                            .sql("SELECT name FROM item WHERE id = $1")
                            .bind(0, 1)
                            .map(row -> row.get(0))
                            .one()
                            .block());
        }
    }
}
