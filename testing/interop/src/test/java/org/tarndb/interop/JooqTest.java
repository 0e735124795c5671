package org.tarndb.interop;

import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.table;
import static org.jooq.impl.DSL.val;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.DataType;
import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.JSON;
import org.jooq.JSONB;
import org.jooq.ResultQuery;
import org.jooq.SQLDialect;
import org.jooq.Sequence;
import org.jooq.Table;
import org.jooq.codegen.GenerationTool;
import org.jooq.conf.Settings;
import org.jooq.conf.StatementType;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.meta.jaxb.Configuration;
import org.jooq.meta.jaxb.Database;
import org.jooq.meta.jaxb.Generator;
import org.jooq.meta.jaxb.Logging;
import org.jooq.meta.jaxb.OnError;
import org.jooq.meta.jaxb.Target;
import org.jooq.types.DayToSecond;
import org.jooq.types.YearToMonth;
import org.jooq.types.YearToSecond;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.junit.DatabaseSetup;
import org.tarndb.junit.TarnDatabase;
import org.tarndb.storage.testkit.PostgresServer;

/** Runs jOOQ's PostgreSQL dialect, with bind values and with inlined values. */
@TarnDatabase(JooqTest.Library.class)
@SuppressWarnings("unchecked") // The DSL has generic varargs.
@Tag("slow")
class JooqTest {
    private static final Table<?> BOOK = table(name("book"));
    private static final Field<Integer> ID = field(name("book", "id"), SQLDataType.INTEGER.identity(true));
    private static final Field<String> TITLE =
            field(name("book", "title"), SQLDataType.VARCHAR(20).notNull());
    private static final Field<Integer> SHELF = field(name("book", "shelf"), SQLDataType.INTEGER.defaultValue(1));
    private static final Field<BigDecimal> PRICE = field(name("book", "price"), SQLDataType.NUMERIC(6, 2));

    static final class Library implements DatabaseSetup {
        @Override
        public void setUp(DataSource dataSource) {
            DSLContext sql = DSL.using(dataSource, SQLDialect.POSTGRES);
            sql.createTable(BOOK)
                    .columns(ID, TITLE, SHELF, PRICE)
                    .primaryKey(ID)
                    .unique(TITLE)
                    .execute();
            sql.insertInto(BOOK, TITLE, SHELF, PRICE)
                    .values("a", 1, BigDecimal.TEN)
                    .values("b", 1, BigDecimal.ONE)
                    .values("c", 2, null)
                    .execute();
        }
    }

    private final DSLContext sql;
    private final DSLContext inlining;
    private final List<Executable> checks = new ArrayList<>();

    JooqTest(DataSource dataSource) {
        sql = DSL.using(dataSource, SQLDialect.POSTGRES);
        inlining = DSL.using(
                dataSource, SQLDialect.POSTGRES, new Settings().withStatementType(StatementType.STATIC_STATEMENT));
    }

    @AfterEach
    void runChecks() {
        Assertions.assertAll(checks);
    }

    /** Expects rows, separated by ";", of values separated by "|". */
    private void expect(String expected, ResultQuery<?> query) {
        for (DSLContext context : List.of(sql, inlining)) {
            checks.add(() -> assertEquals(
                    expected,
                    context.fetch(query).stream()
                            .map(row -> row.intoStream()
                                    .map(value -> value instanceof Object[] array
                                            ? Arrays.toString(array)
                                            : String.valueOf(value))
                                    .collect(Collectors.joining("|")))
                            .collect(Collectors.joining(";")),
                    () -> context.render(query)));
        }
    }

    private void expect(String expected, Field<?>... fields) {
        expect(expected, select(fields));
    }

    private <T> void roundTrip(DataType<T> type, T value) {
        for (DSLContext context : List.of(sql, inlining)) {
            checks.add(() -> {
                Table<?> table = table(name("typed"));
                Field<T> column = field(name("v"), type);
                context.dropTableIfExists(table).execute();
                context.createTable(table).column(column).execute();
                context.insertInto(table, column)
                        .values(value)
                        .values(val(null, type))
                        .execute();
                assertArrayEquals(
                        new @Nullable Object[] {value, null},
                        context.select(column).from(table).fetch(column).toArray(),
                        type.toString());
            });
        }
    }

    @Test
    void roundTripsTypes() {
        roundTrip(SQLDataType.BOOLEAN, true);
        roundTrip(SQLDataType.TINYINT, (byte) -1);
        roundTrip(SQLDataType.BIGINT, Long.MIN_VALUE);
        roundTrip(SQLDataType.REAL, 1.5f);
        roundTrip(SQLDataType.DOUBLE, Double.NaN);
        roundTrip(SQLDataType.DECIMAL_INTEGER, BigInteger.TEN.pow(30));
        roundTrip(SQLDataType.NVARCHAR(9), "é'{?}\\");
        roundTrip(SQLDataType.CLOB, "text");
        roundTrip(SQLDataType.BLOB, new byte[] {0, -1, 92});
        roundTrip(SQLDataType.UUID, new UUID(1, 2));
        roundTrip(SQLDataType.LOCALDATE, LocalDate.of(2024, 2, 29));
        roundTrip(SQLDataType.LOCALTIME, LocalTime.NOON);
        roundTrip(SQLDataType.LOCALDATETIME, LocalDateTime.of(2024, 2, 29, 1, 2, 3, 4000));
        roundTrip(SQLDataType.INSTANT, Instant.ofEpochMilli(1234));
        roundTrip(SQLDataType.INTERVAL, new YearToSecond(new YearToMonth(1, 2), new DayToSecond(3, 4)));
        roundTrip(SQLDataType.INTERVALDAYTOSECOND, new DayToSecond(3, 4));
        roundTrip(SQLDataType.JSON, JSON.json("[1,  2]"));
        roundTrip(SQLDataType.JSONB, JSONB.jsonb("{\"a\": 1}"));
        roundTrip(SQLDataType.INTEGER.array(), new Integer[] {1, 2});
        roundTrip(SQLDataType.VARCHAR.array(), new String[] {"a,\"b", ""});
        roundTrip(SQLDataType.UUID.array(), new UUID[] {new UUID(1, 2)});
        roundTrip(SQLDataType.LOCALDATE.array(), new LocalDate[] {LocalDate.EPOCH});
    }

    @Test
    void filtersAndPaginates() {
        expect("b", select(TITLE).from(BOOK).orderBy(ID).limit(1).offset(1));
        expect("1;1", select(SHELF).from(BOOK).orderBy(SHELF).limit(1).withTies());
        expect("b;c", select(TITLE).from(BOOK).orderBy(SHELF, ID).seek(1, 1).limit(5));
        expect(
                "b;c",
                select(TITLE)
                        .distinctOn(SHELF)
                        .from(BOOK)
                        .orderBy(SHELF, PRICE.asc().nullsFirst()));
        expect(
                "a",
                select(TITLE)
                        .from(BOOK)
                        .where(
                                TITLE.containsIgnoreCase("A"),
                                TITLE.likeRegex("^a"),
                                TITLE.similarTo("a|b"),
                                TITLE.startsWith("a")));
        expect(
                "b",
                select(TITLE)
                        .from(BOOK)
                        .where(ID.eq(DSL.any(2, 3)), ID.betweenSymmetric(2, 0), PRICE.isDistinctFrom(BigDecimal.TEN)));
        expect("c", select(TITLE).from(BOOK).where(DSL.row(ID, SHELF).in(DSL.row(3, 2), DSL.row(1, 9))));
        expect("a", select(TITLE).from(BOOK).where(TITLE.like(DSL.any("a%", "z%"))));
        expect(
                "a",
                select(TITLE)
                        .from(BOOK)
                        .orderBy(ID)
                        .limit(1)
                        .forUpdate()
                        .of(BOOK)
                        .skipLocked());
        expect("a", select(TITLE).from(BOOK).where(ID.eq(1)).forKeyShare().noWait());
        expect("a", select(TITLE).from(BOOK).where(ID.eq(1)).forUpdate().wait(1));
    }

    @Test
    void joinsAndCombinesQueries() {
        Field<Integer> n = field(name("n"), Integer.class);
        Table<?> numbers = DSL.generateSeries(3, 4).as("numbers", "n");
        expect(
                "a|null;b|null;c|3;null|4",
                select(TITLE, n).from(BOOK).fullJoin(numbers).on(ID.eq(n)).orderBy(TITLE));
        expect("4", select(n).from(numbers).leftAntiJoin(BOOK).on(ID.eq(n)));
        expect(
                "6",
                select(count())
                        .from(BOOK)
                        .crossApply(
                                select(n).from(DSL.generateSeries(val(1), ID).as("s", "n"))));
        expect("1", select(SHELF).from(BOOK).exceptAll(select(ID).from(BOOK)));
        expect("x|1;y|2", DSL.selectFrom(DSL.unnest(new String[] {"x", "y"}).withOrdinality()));
        expect("1|x", DSL.selectFrom(DSL.values(DSL.row(1, "x")).as("v", "a", "b")));
        expect(
                "10",
                DSL.withRecursive("r", "n")
                        .as(select(val(1))
                                .unionAll(select(n.plus(1)).from(name("r")).where(n.lt(4))))
                        .select(sum(n))
                        .from(name("r")));
    }

    @Test
    void aggregates() {
        expect(
                "1|2;2|1;null|3",
                select(SHELF, count()).from(BOOK).groupBy(DSL.rollup(SHELF)).orderBy(SHELF));
        expect(
                "a,b,c|[3, 2, 1]|2",
                select(
                                DSL.listAgg(TITLE, ",").withinGroupOrderBy(ID),
                                DSL.arrayAgg(ID).orderBy(ID.desc()),
                                count().filterWhere(SHELF.eq(1)))
                        .from(BOOK));
        expect(
                "2|1|true|3|3",
                select(
                                DSL.median(ID).cast(Integer.class),
                                DSL.mode(SHELF),
                                DSL.boolOr(ID.gt(2)),
                                DSL.bitOrAgg(ID),
                                DSL.countDistinct(ID, SHELF))
                        .from(BOOK));
        expect(
                "6|a",
                select(DSL.product(ID).cast(Integer.class), DSL.anyValue(TITLE).filterWhere(ID.eq(1)))
                        .from(BOOK));
        expect(
                "1|1|-;2|3|a;1|5|b",
                select(
                                DSL.rank().over().partitionBy(SHELF).orderBy(ID),
                                sum(ID).over().orderBy(ID).rowsPreceding(1),
                                DSL.lag(TITLE, 1, "-").over().orderBy(ID))
                        .from(BOOK)
                        .orderBy(ID));
    }

    @Test
    void nestsCollectionsAndJson() {
        expect(
                "[a, b, c]",
                DSL.multiset(select(TITLE, PRICE).from(BOOK).orderBy(ID)).convertFrom(rows -> rows.getValues(TITLE)));
        expect(
                "[1, 2];[3]",
                select(DSL.multisetAgg(ID).orderBy(ID).convertFrom(rows -> rows.getValues(ID)))
                        .from(BOOK)
                        .groupBy(SHELF)
                        .orderBy(SHELF));
        expect(
                "a1",
                select(DSL.row(TITLE, ID).mapping((title, id) -> title + id))
                        .from(BOOK)
                        .where(ID.eq(1)));
        expect("[1, 2, 3]|2", DSL.array(select(ID).from(BOOK).orderBy(ID)), DSL.arrayGet(DSL.array(1, 2), 2));
        expect(
                "{\"a\": [1, \"x\"]}",
                DSL.jsonbObject("a", DSL.jsonbArray(val(1), val("x"))).cast(String.class));
        expect(
                "[1, 2, 3]",
                select(DSL.jsonbArrayAgg(ID).orderBy(ID).cast(String.class)).from(BOOK));
        Field<JSONB> document = val(JSONB.jsonb("{\"a\": [7]}"));
        expect("7", DSL.jsonbGetElementAsText(DSL.jsonbGetAttribute(document, "a"), 0));
        expect("[\"a\"]", DSL.jsonbKeys(document).cast(String.class));
    }

    @Test
    void evaluatesFunctions() {
        expect(
                "ab|..a|bc|2|b|aXc",
                DSL.concat("a", "b"),
                DSL.lpad(val("a"), 3, '.'),
                DSL.substring(val("abc"), 2, 2),
                DSL.position("abc", "b"),
                DSL.splitPart(val("a,b"), ",", 2),
                DSL.overlay(val("abc"), "X", 2));
        expect(
                "xbx|a|ff|97|A",
                DSL.regexpReplaceAll(val("aba"), "a", "x"),
                DSL.trim("-a-", "-"),
                DSL.toHex(255),
                DSL.ascii("a"),
                DSL.chr(65));
        expect(
                "1.3|1|8|6|3",
                DSL.round(val(1.26), 1),
                val(7).mod(3),
                val(1).shl(3),
                val(5).bitXor(3),
                DSL.bitCount(val(7)));
        expect("8|3|1.2", DSL.power(2, 3).cast(Integer.class), DSL.log(8, 2).cast(Integer.class), DSL.trunc(1.26, 1));
        expect("2|y|null|b", DSL.greatest(1, 2), DSL.nvl2(val(1), "y", "n"), DSL.nullif(1, 1), DSL.choose(2, "a", "b"));
        Field<Date> day = val(Date.valueOf("2024-02-29"));
        Field<Timestamp> time = val(Timestamp.valueOf("2024-02-29 10:30:00"));
        expect(
                "2024-03-01|2025-02-28|28",
                day.plus(1),
                DSL.dateAdd(day, 1, DatePart.YEAR),
                DSL.dateDiff(day, Date.valueOf("2024-02-01")));
        expect(
                "2024|4|2024-02-29 10:00:00.0|10:30",
                DSL.year(day),
                DSL.isoDayOfWeek(day),
                DSL.trunc(time, DatePart.HOUR),
                DSL.toChar(time, "HH24:MI"));
        expect("2024-03-01 12:30:00.0", time.plus(new DayToSecond(1, 2)));
        expect(
                "public|true|true",
                DSL.currentSchema(),
                DSL.currentOffsetDateTime().isNotNull(),
                DSL.row(day, day.plus(2)).overlaps(day.plus(1), day.plus(3)));
    }

    @Test
    void modifiesRows() {
        Integer id = sql.insertInto(BOOK, TITLE, SHELF)
                .values("a", 5)
                .onConflict(TITLE)
                .doUpdate()
                .set(SHELF, DSL.excluded(SHELF))
                .returningResult(ID)
                .fetchSingle(ID);
        assertEquals(1, id);
        assertEquals(
                0,
                sql.insertInto(BOOK, TITLE).values("a").onDuplicateKeyIgnore().execute());
        assertEquals(
                1,
                sql.update(BOOK)
                        .set(DSL.row(TITLE, SHELF), DSL.row("B", 7))
                        .where(ID.eq(2))
                        .execute());
        assertEquals(
                "c",
                sql.deleteFrom(BOOK)
                        .where(PRICE.isNull())
                        .returningResult(TITLE)
                        .fetchSingle(TITLE));
        sql.mergeInto(BOOK)
                .using(DSL.selectOne())
                .on(TITLE.eq("m"))
                .whenMatchedThenUpdate()
                .set(SHELF, 0)
                .whenNotMatchedThenInsert(TITLE)
                .values("m")
                .execute();
        assertArrayEquals(
                new int[] {1, 1},
                sql.batch(sql.insertInto(BOOK, TITLE).values(""))
                        .bind("x")
                        .bind("y")
                        .execute());
        expect("a|5;B|7;m|1;x|1;y|1", select(TITLE, SHELF).from(BOOK).orderBy(ID));
    }

    @Test
    void rollsBackNestedTransaction() {
        sql.transaction(outer -> {
            outer.dsl().deleteFrom(BOOK).where(ID.eq(1)).execute();
            assertThrows(
                    IntegrityConstraintViolationException.class,
                    () -> outer.dsl().transaction(inner -> {
                        inner.dsl().deleteFrom(BOOK).execute();
                        inner.dsl().insertInto(BOOK).defaultValues().execute();
                    }));
        });
        assertEquals(2, sql.fetchCount(BOOK));
    }

    @Test
    void changesSchema() {
        Sequence<Long> sequence = DSL.sequence(name("other", "s"), Long.class);
        sql.batch(
                        DSL.createSchemaIfNotExists("other"),
                        DSL.createSequence(sequence).startWith(5).incrementBy(5),
                        sql.createType("mood").asEnum("sad", "ok"),
                        DSL.createTable("loan").as(select(ID).from(BOOK)).withNoData(),
                        DSL.alterTable("loan")
                                .add(DSL.constraint("fk")
                                        .foreignKey("id")
                                        .references("book")
                                        .onDeleteCascade()),
                        DSL.alterTable("loan").addIfNotExists("note", SQLDataType.VARCHAR(5)),
                        DSL.alterTable("loan").alter("note").set(SQLDataType.CLOB.notNull()),
                        DSL.alterTable("loan").renameColumn("note").to("remark"),
                        DSL.createUniqueIndexIfNotExists("i")
                                .on(BOOK, DSL.lower(TITLE).desc())
                                .include(PRICE)
                                .where(SHELF.gt(0)),
                        DSL.commentOnTable(BOOK).is("Books"),
                        DSL.createOrReplaceView("titles", "t").as(select(TITLE).from(BOOK)),
                        DSL.truncate(BOOK).restartIdentity().cascade(),
                        DSL.dropIndex("i"))
                .execute();
        assertEquals(List.of(5L, 10L), sql.nextvals(sequence, 2));
        assertEquals(0, sql.fetchCount(table(name("titles"))));
    }

    @Test
    @Tag("interop")
    @TarnDatabase(value = Library.class, driver = TarnDatabase.Driver.POSTGRESQL)
    void generatesSameCodeAsForPostgres(Connection connection, @TempDir Path directory) throws Exception {
        try (Connection postgres = DriverManager.getConnection(PostgresServer.url())) {
            assertEquals(
                    generate(postgres, directory.resolve("postgres")), generate(connection, directory.resolve("tarn")));
        }
    }

    /** Returns the generated sources. A query that fails, even silently, aborts the transaction. */
    private static String generate(Connection connection, Path directory) throws Exception {
        connection.setAutoCommit(false);
        connection.createStatement().execute("""
                CREATE SCHEMA generated;
                SET search_path = generated;
                CREATE TYPE mood AS ENUM ('sad', 'glad');
                CREATE TYPE address AS (street varchar(20), zip numeric(5), moods mood[]);
                CREATE DOMAIN stars AS int DEFAULT 3 CHECK (VALUE BETWEEN 1 AND 5);
                CREATE DOMAIN code AS varchar(8) NOT NULL;
                CREATE SEQUENCE ticket AS int INCREMENT 5 CYCLE;
                CREATE TABLE item (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, gone int, title code UNIQUE,
                    price numeric(6, 2), gross numeric GENERATED ALWAYS AS (price * 2) STORED, seller address);
                ALTER TABLE item DROP gone;
                CREATE TABLE review (
                    id bigserial PRIMARY KEY, item int NOT NULL REFERENCES item ON DELETE CASCADE, mood mood,
                    rating stars, tags varchar(9)[], body jsonb, written timestamptz(3) DEFAULT now(),
                    words int CONSTRAINT positive CHECK (words > 0));
                COMMENT ON TABLE review IS 'An opinion';
                COMMENT ON COLUMN review.mood IS 'A feeling';
                CREATE INDEX recent ON review (item, written DESC);
                CREATE VIEW cheap AS SELECT title FROM item WHERE price < 5;
                CREATE MATERIALIZED VIEW moods AS SELECT mood, tags, written, count(*)::numeric(9, 1) FROM review GROUP BY 1, 2, 3;
                CREATE FUNCTION twice(n int DEFAULT 1) RETURNS int LANGUAGE sql AS 'SELECT 2 * n';
                CREATE FUNCTION twice(n text) RETURNS text LANGUAGE sql AS 'SELECT n || n';
                CREATE FUNCTION titles(s int) RETURNS TABLE (title text) LANGUAGE sql AS 'SELECT title FROM item';
                CREATE FUNCTION items() RETURNS SETOF item LANGUAGE sql AS 'SELECT * FROM item';
                CREATE PROCEDURE rate(m mood, INOUT n int) LANGUAGE sql AS 'SELECT n'
                """);
        GenerationTool tool = new GenerationTool();
        tool.setConnection(connection);
        tool.run(new Configuration()
                .withLogging(Logging.WARN)
                .withOnError(OnError.FAIL)
                .withGenerator(new Generator()
                        .withDatabase(new Database().withInputSchema("generated"))
                        .withTarget(new Target().withPackageName("db").withDirectory(directory.toString()))));
        connection.createStatement().execute("SELECT 1; ROLLBACK");
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }

    @Test
    void readsMetadata() {
        Table<?> book = sql.meta()
                .filterSchemas(schema -> schema.getName().equals("public"))
                .getTables("book")
                .get(0);
        assertEquals(List.of(Integer.class, String.class, Integer.class, BigDecimal.class), List.of(book.types()));
        assertEquals("book_pkey", Objects.requireNonNull(book.getPrimaryKey()).getName());
        assertEquals("book_title_key", book.getUniqueKeys().get(0).getName());
    }
}
