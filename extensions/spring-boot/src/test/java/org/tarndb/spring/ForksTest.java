package org.tarndb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.junit.TarnDatabase.Driver.POSTGRESQL;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.Commit;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.support.TransactionTemplate;
import org.tarndb.junit.DatabaseSetup;
import org.tarndb.junit.TarnDatabase;

/** Tests of {@link TarnDatabase} in applications that are configured for a PostgreSQL server. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ForksTest {
    private static final String PRODUCTION_URL = "spring.datasource.url=jdbc:postgresql://localhost:1/production";
    private static final String FLYWAY = "spring.flyway.enabled=true";

    static final class Seed implements DatabaseSetup {
        @Override
        public void setUp(DataSource dataSource) {
            new JdbcTemplate(dataSource).execute("INSERT INTO ticket (code) VALUES ('seed')");
        }
    }

    @Nested
    @SpringBootTest(properties = {PRODUCTION_URL, FLYWAY, "spring.flyway.url=jdbc:postgresql://localhost:1/production"})
    @TarnDatabase(value = Seed.class, driver = POSTGRESQL)
    class Application {
        @Autowired
        JdbcTemplate jdbc;

        @RepeatedTest(5)
        void undoesCommittedChanges(Connection connection, @Autowired DataSource pool) throws SQLException {
            assertEquals(3, jdbc.queryForObject("INSERT INTO ticket DEFAULT VALUES RETURNING id", Long.class));
            assertEquals(3, connection.createStatement().executeUpdate("DELETE FROM ticket"));
            jdbc.execute("DROP TABLE ticket");
            Connection leaked = pool.getConnection();
            assertEquals("PostgreSQL", leaked.getMetaData().getDatabaseProductName());
            leaked.createStatement().execute("BEGIN; LOCK TABLE seat");
        }

        @RepeatedTest(3)
        void allocatesDistinctIdentifiers(@Autowired EntityManager entities, @Autowired TransactionTemplate template) {
            for (int i = 0; i < 8; i++) {
                template.executeWithoutResult(status -> entities.persist(new Seat()));
            }
            assertEquals(8, jdbc.update("DELETE FROM seat"));
        }

        @Test
        @TarnDatabase(driver = POSTGRESQL)
        void methodOverridesSteps() {
            assertEquals(1, jdbc.update("DELETE FROM ticket"));
        }

        @Nested
        class WithClassFixture {
            @BeforeAll
            static void insertTicket(@Autowired JdbcTemplate jdbc) {
                jdbc.execute("INSERT INTO ticket (code) VALUES ('class')");
            }

            @RepeatedTest(2)
            void keepsFixture() {
                assertEquals(3, jdbc.update("DELETE FROM ticket"));
            }
        }

        @Nested
        class WithAnotherClassFixture extends WithClassFixture {}
    }

    @Nested
    @JdbcTest(properties = {PRODUCTION_URL, FLYWAY})
    @TarnDatabase(Seed.class)
    class Slice {
        @RepeatedTest(2)
        @Commit
        @Sql(statements = "INSERT INTO ticket (code) VALUES ('script')")
        void forksBeforeTransactionAndScripts(@Autowired JdbcTemplate jdbc) {
            assertEquals(3, jdbc.update("DELETE FROM ticket"));
        }

        @RepeatedTest(2)
        @DirtiesContext
        void seedsNewContext(@Autowired JdbcTemplate jdbc) {
            assertEquals(2, jdbc.update("DELETE FROM ticket"));
        }
    }

    @Nested
    @SpringBootTest(properties = {PRODUCTION_URL, FLYWAY, "spring.flyway.user=migrator"})
    @TarnDatabase(driver = POSTGRESQL)
    class WithMigrationUser {
        @Test
        void keepsMigratedRows(@Autowired JdbcTemplate jdbc) {
            assertEquals(1, jdbc.update("DELETE FROM ticket"));
        }
    }

    @Nested
    @JdbcTest(properties = {PRODUCTION_URL, FLYWAY, "spring.main.lazy-initialization=true"})
    @TarnDatabase(Seed.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Lazy {
        Lazy(@Autowired JdbcTemplate jdbc) {
            assertEquals(2, jdbc.update("DELETE FROM ticket"));
        }

        @RepeatedTest(2)
        void keepsChangesOfConstructorAfterInterrupt(@Autowired JdbcTemplate jdbc) {
            assertEquals(0, jdbc.update("DELETE FROM ticket"));
            Thread.currentThread().interrupt();
        }
    }

    @Nested
    class AlsoLazy extends Lazy {
        AlsoLazy(@Autowired JdbcTemplate jdbc) {
            super(jdbc);
        }
    }

    @Test
    void rejectsDataSourceThatIgnoresUrl() {
        Exception failure = assertThrows(
                ExtensionConfigurationException.class, new TestContextManager(OwnDataSource.class)::beforeTestClass);
        assertTrue(failure.getMessage().contains("spring.datasource.url"));
    }

    @TarnDatabase
    @ContextConfiguration(classes = OwnDataSource.Beans.class)
    static class OwnDataSource {
        @Configuration(proxyBeanMethods = false)
        static class Beans {
            @Bean
            DataSource dataSource() {
                return new DriverManagerDataSource("jdbc:tarn:mem:");
            }
        }
    }
}
