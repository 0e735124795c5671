package org.tarndb.spring3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.jdbc.core.dialect.JdbcPostgresDialect;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.transaction.support.TransactionTemplate;
import org.tarndb.junit.TarnDatabase;

/** Runs an application with the versions of Spring, Hibernate, Flyway and JUnit that Spring Boot 3.5 selects. */
@Tag("slow")
class SpringBoot3Test {
    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    @Entity(name = "Ticket")
    static class Ticket {
        @Id
        @GeneratedValue
        Long id;

        @Column(unique = true)
        String code = "a";

        Instant sold = Instant.EPOCH;
        String[] tags = {"x"};
    }

    private static void storeAndLock(EntityManager entities) {
        entities.persist(new Ticket());
        entities.flush();
        entities.clear();
        Ticket ticket = entities.createQuery("from Ticket where code = 'a'", Ticket.class)
                .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                .setMaxResults(1)
                .getSingleResult();
        assertEquals(Instant.EPOCH, ticket.sold);
        assertEquals(List.of("x"), List.of(ticket.tags));
    }

    @Nested
    @SpringBootTest(properties = "tarn.migrations.online-ddl=prefer")
    class Starter {
        @Test
        void migratesDefaultDatabase(
                @Autowired EntityManager entities,
                @Autowired TransactionTemplate template,
                @Autowired Dialect dialect) {
            assertTrue(SpringBootVersion.getVersion().startsWith("3.5."));
            assertInstanceOf(JdbcPostgresDialect.class, dialect);
            template.executeWithoutResult(status -> storeAndLock(entities));
        }
    }

    @Nested
    @DataJpaTest(
            showSql = false,
            properties = {
                "spring.datasource.url=jdbc:tarn:production;create=false",
                "spring.flyway.enabled=false",
                "spring.jpa.hibernate.ddl-auto=create-drop"
            })
    class Slice {
        @Test
        void replacesDatabase(@Autowired EntityManager entities) {
            storeAndLock(entities);
            assertEquals(
                    "ticket_code_key",
                    assertThrows(ConstraintViolationException.class, () -> storeAndLock(entities))
                            .getConstraintName());
        }
    }

    @Nested
    @SpringBootTest(
            properties = {
                "spring.datasource.url=jdbc:postgresql://localhost:1/production",
                "spring.autoconfigure.exclude=org.tarndb.spring.TarnAutoConfiguration"
            })
    @TarnDatabase(driver = TarnDatabase.Driver.POSTGRESQL)
    class ForksWithoutStarter {
        @RepeatedTest(2)
        void undoesCommittedChanges(
                @Autowired EntityManager entities, @Autowired TransactionTemplate template, Connection connection)
                throws SQLException {
            template.executeWithoutResult(status -> storeAndLock(entities));
            assertEquals(2, connection.createStatement().executeUpdate("UPDATE ticket SET sold = NULL"));
        }
    }

    @Nested
    @TarnDatabase
    class WithoutSpring {
        private static DataSource previous;

        @RepeatedTest(2)
        void closesDatabaseAfterTest(DataSource dataSource) {
            if (previous != null) {
                assertThrows(SQLException.class, previous::getConnection);
            }
            previous = dataSource;
        }
    }
}
