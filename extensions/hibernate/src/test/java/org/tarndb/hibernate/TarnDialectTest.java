package org.tarndb.hibernate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.persistence.LockModeType;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.Timeout;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Collectors;
import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.LockTimeoutException;
import org.hibernate.tool.schema.spi.SchemaManagementException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.hibernate.Model.Address;
import org.tarndb.hibernate.Model.Author;
import org.tarndb.hibernate.Model.Book;
import org.tarndb.hibernate.Model.CardPayment;
import org.tarndb.hibernate.Model.Circle;
import org.tarndb.hibernate.Model.Genre;
import org.tarndb.hibernate.Model.Sample;
import org.tarndb.hibernate.Model.Stock;
import org.tarndb.hibernate.Model.StockId;

/** Tests of Hibernate on Tarn. Each test runs in a transaction that is rolled back. */
@Tag("slow")
class TarnDialectTest {
    private static final SessionFactory FACTORY = Model.open("jdbc:tarn:mem:hibernate", "create-drop");

    private final Session session = FACTORY.openSession();

    @BeforeAll
    static void insertRows() {
        FACTORY.inTransaction(session -> {
            Author author = new Author();
            author.name = "Ada";
            author.address = new Address("Oslo", 150);
            author.awards.addAll(List.of("gold", "silver"));
            session.persist(author);
            assertEquals("ADA", author.sortName);
            assertNotNull(author.created);
            for (int i = 1; i <= 3; i++) {
                Book book = new Book();
                book.title = "Book " + i;
                book.pages = 100 * i;
                book.price = new BigDecimal("12.50");
                book.published = LocalDateTime.of(2024, 2, 29, 13, 14, 15);
                book.tags = List.of("a", "b");
                book.details = Map.of("sizes", List.of(i, 9));
                book.genre = Genre.NOVEL;
                book.summary = "Short";
                book.author = author;
                session.persist(book);
            }
            session.persist(new CardPayment());
            session.persist(new Circle());
        });
    }

    @AfterAll
    static void closeFactory() {
        FACTORY.close();
    }

    @BeforeEach
    void begin() {
        session.beginTransaction();
    }

    @AfterEach
    void rollBack() {
        session.getTransaction().rollback();
        session.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void storesEveryBasicType(boolean nulls) throws IllegalAccessException {
        Sample written = new Sample();
        for (Field field : Sample.class.getDeclaredFields()) {
            field.set(written, nulls ? null : field.get(written));
        }
        session.persist(written);
        session.flush();
        session.clear();
        Sample read = session.find(Sample.class, written.id);
        for (Field field : Sample.class.getDeclaredFields()) {
            assertArrayEquals(new Object[] {field.get(written)}, new Object[] {field.get(read)}, field.getName());
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/expressions.txt", delimiterString = "=>", quoteCharacter = '`')
    void evaluatesExpression(String expression, String expected) {
        assertEquals(expected, query("select " + expression + " from Book b where b.id = 1"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/statements.txt", delimiterString = "=>", quoteCharacter = '`')
    void executesStatements(String statements, String expected) {
        String[] hql = statements.split(";", -1);
        for (int i = 0; i < hql.length - 1; i++) {
            session.createMutationQuery(hql[i]).executeUpdate();
        }
        assertEquals(expected, query(hql[hql.length - 1]));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            s.instant + s.duration                      => 2024-02-29T01:04:06.913578Z
            s.instant - s.duration                      => 2024-02-29T01:00:00Z
            s.instant + 2 * s.duration                  => 2024-02-29T01:06:10.370367Z
            s.instant + s.span                          => 2024-02-29T01:03:33.956789Z
            s.instant + 90 second + 1 day               => 2024-03-01T01:03:33.456789Z
            s.duration by minute, s.span by minute      => 2, 1
            (s.instant + 2 hour) - s.instant            => PT2H
            s.offsetDateTime + (s.instant - s.instant)  => 2024-02-29T01:02:03.456789Z
            s.duration + 1 second, 3 second             => PT2M4.456789012S, PT3S
            s.instant + (s.day - date 2024-02-28)       => 2024-03-01T01:02:03.456789Z
            s.instant + (s.duration + 1 second)         => 2024-02-29T01:04:07.913578Z
            """)
    void computesWithDurations(String expression, String expected) {
        session.persist(new Sample());
        assertEquals(expected, query("select " + expression + " from " + Sample.class.getName() + " s"));
    }

    private String query(String hql) {
        return session.createQuery(hql, Object[].class)
                .getResultStream()
                .map(Arrays::deepToString)
                .map(row -> row.substring(1, row.length() - 1))
                .collect(Collectors.joining("; "));
    }

    /** Hibernate would bind only the city, which is valid JSON here. */
    @ParameterizedTest
    @ValueSource(strings = {"address = :a", ":a <> address", "address in (:a)"})
    void rejectsComparisonOfWholeJsonEmbeddable(String condition) {
        RuntimeException error = assertThrows(
                RuntimeException.class,
                () -> session.createSelectionQuery("from Author where " + condition, Author.class)
                        .setParameter("a", new Address("1", 150))
                        .list());
        assertTrue(String.valueOf(error.getMessage()).contains("compare its attributes"), error::toString);
    }

    @Test
    void paginatesWithOptionalParameters() {
        List<String> titles = session.createQuery("""
                        select title from Book
                        where (:title is null or lower(title) like lower(concat('%', :title, '%')))
                          and (:since is null or published > :since) and genre in :genres order by id""", String.class)
                .setParameter("title", null)
                .setParameter("since", null)
                .setParameter("genres", List.of(Genre.NOVEL))
                .setFirstResult(1)
                .setMaxResults(1)
                .getResultList();
        assertEquals(List.of("Book 2"), titles);
        assertEquals(300, session.findMultiple(Book.class, List.of(3L, 1L)).get(0).pages);
    }

    @Test
    void storesLobLocators() throws SQLException {
        CardPayment written = new CardPayment();
        written.signature = new SerialBlob(new byte[] {1, 2});
        written.receipt = new SerialClob("Paid".toCharArray());
        session.persist(written);
        session.flush();
        session.clear();
        CardPayment read = session.find(CardPayment.class, written.id);
        assertArrayEquals(new byte[] {1, 2}, read.signature.getBytes(1, 2));
        assertEquals("Paid", read.receipt.getSubString(1, 4));
    }

    @Test
    void infersTypesOfNativeQuery() {
        String sql = "select title, summary, price, tags, genre, details, pages > 0, published"
                + " from book where (:title is null or title = :title)"
                + " and (:pages is null or pages = :pages) order by id";
        Object[] row = session.createNativeQuery(sql, Object[].class)
                .setParameter("title", null)
                .setParameter("pages", null)
                .setMaxResults(1)
                .getSingleResult();
        assertEquals(
                "[Book 1, Short, 12.50, [a, b], NOVEL, {\"sizes\": [1, 9]}, true, 2024-02-29T13:14:15]",
                Arrays.deepToString(row));
    }

    @Test
    void upsertsRows() {
        Stock stock = new Stock();
        stock.id = new StockId(1, 2);
        FACTORY.inStatelessTransaction(stateless -> {
            stateless.upsert(stock);
            stock.quantity = 7;
            stateless.upsert(stock);
        });
        assertEquals(7, session.find(Stock.class, stock.id).quantity);
        Author author = session.find(Author.class, 1L);
        author.name = "Eve";
        author.biography = "Merged";
        assertEquals("Merged", query("select biography from Author"));
    }

    @Test
    void skipsLockedRows() {
        assertEquals(1, claim(session).id);
        assertEquals(2, FACTORY.fromTransaction(TarnDialectTest::claim).id);
    }

    private static Book claim(Session session) {
        return session.createQuery("from Book order by id", Book.class)
                .setHibernateLockMode(LockMode.UPGRADE_SKIPLOCKED)
                .setMaxResults(1)
                .getSingleResult();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void reportsLockTimeout(int millis) {
        session.find(Book.class, 1L, LockModeType.PESSIMISTIC_READ);
        assertThrows(
                LockTimeoutException.class,
                () -> FACTORY.inTransaction(
                        other -> other.find(Book.class, 1L, LockModeType.PESSIMISTIC_WRITE, Timeout.ms(millis))));
    }

    @Test
    void detectsStaleVersion() {
        session.find(Book.class, 3L).title = "Stale";
        FACTORY.inTransaction(other -> other.find(Book.class, 3L).summary = "Changed");
        assertThrows(OptimisticLockException.class, session::flush);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "insert into author (name, created) values ('Ada', now()) | author_name | UNIQUE",
                "update author set name = null | name | NOT_NULL",
                "update book set pages = 0 | book_pages | CHECK",
                "update book set author_id = 99 | book_author | FOREIGN_KEY",
                "create unique index by_pages on book (pages); update book set pages = 1 | by_pages | UNIQUE"
            })
    void namesViolatedConstraint(String sql, String name, ConstraintKind kind) {
        ConstraintViolationException error = assertThrows(
                ConstraintViolationException.class,
                () -> session.createNativeMutationQuery(sql).executeUpdate());
        assertEquals(name, error.getConstraintName());
        assertEquals(kind, error.getKind());
    }

    @Test
    void namesConstraintViolatedInBatch() {
        session.persist(new Book());
        session.persist(new Book());
        assertEquals(
                "book_pages",
                assertThrows(ConstraintViolationException.class, session::flush).getConstraintName());
    }

    @Test
    void updatesValidatesTruncatesAndDropsSchema() throws SQLException {
        String url = "jdbc:tarn:mem:hibernate-schema";
        try (SessionFactory factory = Model.open(url, "update");
                Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            factory.inTransaction(other -> other.persist(new CardPayment()));
            statement.execute("ALTER TABLE book DROP COLUMN title; ALTER TABLE cardpayment ALTER card TYPE varchar(3)");
            assertThrows(SchemaManagementException.class, factory.getSchemaManager()::validateMappedObjects);
            Model.open(url, "update").close();
            factory.getSchemaManager().validateMappedObjects();
            assertEquals(1, statement.executeUpdate("UPDATE cardpayment SET card = 'longer'"));
            factory.getSchemaManager().truncateMappedObjects();
            assertFalse(statement.executeQuery("TABLE payment").next());
            factory.getSchemaManager().dropMappedObjects(false);
            assertFalse(statement.executeQuery("SHOW TABLES").next());
        }
    }

    @Test
    void schemaUpdateKeepsEnumValuesAndAddsLabels() throws SQLException {
        String url = "jdbc:tarn:mem:hibernate-enum;keep_open=false";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("""
        CREATE TYPE genre AS ENUM ('POETRY'); CREATE TABLE shelf (genre genre);
        INSERT INTO shelf VALUES ('POETRY')""");
            Model.open(url, "update").close();
            assertEquals(1, statement.executeUpdate("DELETE FROM shelf WHERE genre > 'NOVEL'"));
        }
    }

    @Test
    void storesOffsetTimeInUtcWhateverTheDefaultZone() {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            Sample sample = new Sample();
            sample.offsetTime = OffsetTime.parse("10:00+02:00");
            session.persist(sample);
            assertEquals("08:00:00+00, 08:00Z", query("select str(offsetTime), offsetTime from Sample"));
        } finally {
            TimeZone.setDefault(original);
        }
    }

    @Test
    void nativeQueryReturnsSameClassesAsOnPostgreSql() {
        Object[] row = session.createNativeQuery("select now(), cast('10.0.0.1' as inet) as host", Object[].class)
                .getSingleResult();
        assertEquals(Instant.class, row[0].getClass());
        assertEquals("/10.0.0.1", row[1].toString());
    }
}
