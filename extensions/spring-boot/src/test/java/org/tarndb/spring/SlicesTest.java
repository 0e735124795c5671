package org.tarndb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jdbc.test.autoconfigure.DataJdbcTest;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.jdbc.test.autoconfigure.AutoConfigureTestDatabase;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.domain.PageRequest;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;

/** Tests of Spring Boot's test slices, which must replace the configured database. */
@Tag("slow")
class SlicesTest {
    private static final String PRODUCTION_URL = "spring.datasource.url=jdbc:tarn:production;create=false";

    @Nested
    @DataJpaTest(properties = PRODUCTION_URL, showSql = false)
    class Jpa {
        @Test
        void createsSchema(@Autowired Tickets tickets) {
            tickets.save(new Ticket());
            assertEquals(
                    1,
                    tickets.findByCodeContainingIgnoreCase("a_", PageRequest.of(0, 1))
                            .getTotalElements());
            assertThrows(DataIntegrityViolationException.class, () -> tickets.save(new Ticket()));
        }
    }

    @Nested
    @DataJpaTest(properties = "spring.flyway.enabled=true", showSql = false)
    @AutoConfigureTestDatabase(replace = AutoConfigureTestDatabase.Replace.AUTO_CONFIGURED)
    class JpaWithFlyway {
        @Test
        void keepsMigratedSchema(@Autowired Tickets tickets) {
            assertEquals(1, tickets.count());
        }
    }

    @Nested
    @DataJdbcTest(properties = PRODUCTION_URL)
    class DataJdbc {
        @Test
        void storesAggregates(@Autowired Notes notes) {
            List<Notes.Note> saved = notes.saveAll(Stream.of("a1", "a2")
                    .map(title -> new Notes.Note(
                            null, title, List.of("x"), Instant.EPOCH, DayOfWeek.MONDAY, List.of(new Notes.Line("y"))))
                    .toList());
            assertEquals(saved, notes.findTop5ByTitleStartingWithOrderById("a"));
            notes.deleteAll(saved);
            assertEquals(1, notes.count());
        }
    }

    @Nested
    @DataJdbcTest(properties = {PRODUCTION_URL, "tarn.driver=postgresql"})
    class DataJdbcWithPostgresDriver extends DataJdbc {
        @Test
        void usesPostgresDriver(@Autowired JdbcTemplate jdbc) {
            assertEquals(true, jdbc.execute((Connection connection) -> connection.isWrapperFor(PGConnection.class)));
        }
    }

    @Nested
    @JdbcTest(properties = {PRODUCTION_URL, "spring.liquibase.enabled=true"})
    class Jdbc {
        @Test
        void insertsIntoMigratedTable(@Autowired JdbcTemplate jdbc) {
            assertEquals(
                    2L,
                    new SimpleJdbcInsert(jdbc)
                            .withTableName("ticket")
                            .usingGeneratedKeyColumns("id")
                            .executeAndReturnKey(Map.of("code", "b")));
        }

        @Test
        void translatesExceptions(@Autowired JdbcTemplate jdbc, @Autowired DataSource dataSource) throws SQLException {
            String duplicate = "INSERT INTO note (title) VALUES ('first')";
            assertThrows(DuplicateKeyException.class, () -> jdbc.execute(duplicate));
            assertThrows(DuplicateKeyException.class, () -> jdbc.batchUpdate(duplicate, duplicate));
            assertThrows(DataIntegrityViolationException.class, () -> jdbc.execute("INSERT INTO line VALUES (99)"));
            assertThrows(BadSqlGrammarException.class, () -> jdbc.execute("TABLE missing"));
            try (Connection other = dataSource.getConnection()) {
                other.createStatement().execute("BEGIN; SELECT id FROM note FOR UPDATE");
                assertThrows(
                        CannotAcquireLockException.class,
                        () -> jdbc.queryForList("SELECT id FROM note FOR UPDATE NOWAIT"));
            }
        }
    }
}
