package org.tarndb.hibernate;

import jakarta.persistence.CheckConstraint;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hibernate.Length;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.GeneratedColumn;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.Nationalized;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.SourceType;
import org.hibernate.annotations.TimeZoneStorage;
import org.hibernate.annotations.TimeZoneStorageType;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.hibernate.type.SqlTypes;

/** The entities of the Hibernate tests. */
@SuppressWarnings("NullAway.Init")
final class Model {
    static {
        // The tests' SLF4J provider discards the messages.
        System.setProperty("org.jboss.logging.provider", "slf4j");
    }

    private Model() {}

    static SessionFactory open(String url, String schemaAction) {
        return new HibernatePersistenceConfiguration("test")
                .jdbcUrl(url)
                .managedClasses(
                        Author.class,
                        Book.class,
                        Payment.class,
                        CardPayment.class,
                        Shape.class,
                        Circle.class,
                        Stock.class,
                        Sample.class)
                .property("hibernate.hbm2ddl.auto", schemaAction)
                .property("hibernate.hbm2ddl.halt_on_error", true)
                .property("hibernate.query.hql.json_functions_enabled", true)
                .createEntityManagerFactory();
    }

    enum Genre {
        NOVEL,
        POETRY
    }

    @Embeddable
    record Address(String city, Integer zip) {}

    @Entity(name = "Author")
    @Table(uniqueConstraints = @UniqueConstraint(name = "author_name", columnNames = "name"), comment = "Writers")
    @SecondaryTable(name = "biography")
    static class Author {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @Column(nullable = false)
        String name;

        @Column(table = "biography")
        String biography;

        @JdbcTypeCode(SqlTypes.JSON)
        Address address;

        @ElementCollection
        @OrderColumn
        List<String> awards = new ArrayList<>();

        @OneToMany(mappedBy = "author")
        Set<Book> books = new HashSet<>();

        @ManyToMany
        Set<Author> friends = new HashSet<>();

        @GeneratedColumn("upper(name)")
        String sortName;

        @CreationTimestamp(source = SourceType.DB)
        Instant created;
    }

    @Entity(name = "Book")
    @Table(
            indexes = @Index(name = "book_title", columnList = "title, pages desc"),
            check = @CheckConstraint(name = "book_pages", constraint = "pages > 0"))
    static class Book {
        @Id
        @GeneratedValue
        Long id;

        @Version
        int version;

        String title;
        int pages;
        BigDecimal price;
        LocalDateTime published;
        List<String> tags;

        @JdbcTypeCode(SqlTypes.JSON)
        Map<String, Object> details;

        @JdbcTypeCode(SqlTypes.NAMED_ENUM)
        Genre genre;

        @Lob
        String summary;

        @ManyToOne
        @JoinColumn(foreignKey = @ForeignKey(name = "book_author"))
        Author author;
    }

    @Entity(name = "Payment")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Payment {
        @Id
        @GeneratedValue
        Long id;

        int amount;
    }

    @Entity(name = "CardPayment")
    static class CardPayment extends Payment {
        String card;
        Blob signature;
        Clob receipt;
    }

    @Entity(name = "Shape")
    @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
    static class Shape {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        Long id;
    }

    @Entity(name = "Circle")
    static class Circle extends Shape {
        double radius;
    }

    @Embeddable
    record StockId(int shop, int item) {}

    @Entity(name = "Stock")
    static class Stock {
        @EmbeddedId
        StockId id;

        int quantity;
    }

    /** One attribute of each basic type. */
    @Entity(name = "Sample")
    @SoftDelete
    static class Sample {
        @Id
        @GeneratedValue
        UUID id;

        Boolean flag = true;
        Byte tiny = -3;
        Short small = 300;
        Float single = 1.5f;
        Double ratio = 0.1;
        Character letter = 'é';
        BigInteger huge = BigInteger.TEN.pow(30);
        byte[] bytes = {0, -1};

        @Lob
        byte[] largeBytes = new byte[100_000];

        @Lob
        String largeText = "x".repeat(100_000);

        @Nationalized
        String unicode = "日本語";

        @Lob
        @Nationalized
        String largeUnicode = "日本語";

        @Column(length = Length.LONG32)
        String longText = "long";

        LocalDate day = LocalDate.of(2024, 2, 29);
        LocalTime time = LocalTime.of(1, 2, 3);
        OffsetTime offsetTime = time.atOffset(ZoneOffset.UTC);
        Instant instant = Instant.parse("2024-02-29T01:02:03.456789Z");
        OffsetDateTime offsetDateTime = instant.atOffset(ZoneOffset.UTC);

        @TimeZoneStorage(TimeZoneStorageType.COLUMN)
        ZonedDateTime zoned = instant.atZone(ZoneOffset.ofHours(5));

        Timestamp timestamp = Timestamp.from(instant);
        Duration duration = Duration.ofNanos(123_456_789_012L);

        @JdbcTypeCode(SqlTypes.INTERVAL_SECOND)
        Duration span = Duration.ofMillis(90_500);

        Year year = Year.of(2024);
        InetAddress host = InetAddress.getLoopbackAddress();
        Genre ordinal = Genre.POETRY;

        @Enumerated(EnumType.STRING)
        Genre label = Genre.NOVEL;

        int[] integers = {1, 2};
        Double[] doubles = {1.5, null};
        BigDecimal[] decimals = {new BigDecimal("1.25")};
        LocalDate[] days = {day};
        Instant[] instants = {instant};
        UUID[] uuids = {new UUID(1, 2)};
        Genre[] genres = {Genre.POETRY};

        @JdbcTypeCode(SqlTypes.JSON)
        List<String> jsonList = List.of("a", "b");
    }
}
