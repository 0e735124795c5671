package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.InterleavedProcessors;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.DatabaseOptions;

/** Tests that large writes have the results of row-by-row ones, with 16 simulated processors. */
class BulkWritesTest {
    private static final int LINES = 6000;

    private final DeterministicScheduler scheduler = new DeterministicScheduler(Sweep.seed());
    private final InterleavedProcessors processors = new InterleavedProcessors(scheduler, 16);
    private final InMemoryDatabase db = new InMemoryDatabase(
            new Env(
                    FileSystem.local(),
                    scheduler,
                    scheduler,
                    scheduler,
                    Env.system().entropy(),
                    processors),
            DatabaseOptions.defaults().withStorage(new StorageOptions(TableEngine.LSM, 1 << 20, 0)));
    private final Client client = db.connect();

    @AfterEach
    void closingEndsWorkers() {
        db.close();
        assertEquals(0, scheduler.backgroundCount());
        scheduler.close();
    }

    private void run(String... statements) {
        for (String sql : statements) {
            client.run(sql);
        }
    }

    private void setInput(IntFunction<String> line) {
        String text = IntStream.rangeClosed(1, LINES).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
        client.session().setCopyInput(new StringReader(text));
    }

    private void assertSameRows(String expected, String actual) {
        assertEquals(client.text(expected + " ORDER BY 1"), client.text(actual + " ORDER BY 1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "text"})
    void copyLoadsEveryKindOfField(String format) {
        run("CREATE TABLE t (id int PRIMARY KEY, n numeric(9, 2), s text DEFAULT 'd', omitted date)");
        String[] texts = format.equals("csv")
                ? new String[] {"plain", "", "\"\"", "\"a,\"\"\nb\"", "?"}
                : new String[] {"plain", "\\N", "", "a\\,\"\\nb", "?"};
        setInput(i -> i + "," + i + ".5," + texts[i % 5 == 4 && i % 100 != 4 ? 0 : i % 5]);

        assertEquals(
                LINES, client.run("COPY t (id, n, s) FROM STDIN (FORMAT " + format + ", DELIMITER ',', DEFAULT '?')"));
        assertTrue(processors.takeWorkerTurns() > 0);
        assertSameRows("""
                SELECT i, i + 0.50, CASE WHEN i %% 100 = 4 THEN 'd'
                    ELSE (ARRAY['plain', NULL, '', E'a,"\\nb', 'plain'])[i %% 5 + 1] END, NULL::date
                FROM generate_series(1, %d) i""".formatted(LINES), "SELECT * FROM t");
    }

    /** Most lines are plain. The others have a quote or an escape, or lie across the end of the reader's buffer. */
    @ParameterizedTest
    @CsvSource({"csv, false", "csv, true", "text, false", "text, true"})
    void copyLoadsPlainLines(String format, boolean hasReturns) {
        run("CREATE TABLE t (s varchar(5), at timestamp, id int PRIMARY KEY, n numeric(9, 2), d date, c char(3))");
        String[] texts = {"plain", "-1", "", "\u00e4\ud83d\ude00", format.equals("csv") ? "\"a,b\"" : "a\\,b"};
        setInput(i -> i + "," + (i % 7 == 0 ? "-1" : i + ".125".substring(0, i % 5)) + ",2024-02-" + (10 + i % 20)
                + ",2024-02-29 23:59:" + (10 + i % 51) + ",c," + texts[i % 5] + (hasReturns ? "\r" : ""));

        run("COPY t (id, n, d, at, c, s) FROM STDIN (FORMAT " + format + ", DELIMITER ',', NULL '-1')");
        assertSameRows("""
                SELECT i, CASE WHEN i %% 7 > 0 THEN i + (ARRAY[0.00, 0.00, 0.10, 0.12, 0.13])[i %% 5 + 1] END,
                    date '2024-02-10' + i %% 20, timestamp '2024-02-29 23:59:10' + i %% 51 * interval '1 second',
                    'c  ', (ARRAY['plain', NULL, '', '\u00e4\ud83d\ude00', 'a,b'])[i %% 5 + 1]
                FROM generate_series(1, %d) i""".formatted(LINES), "SELECT id, n, d, at, c, s FROM t");
    }

    /** The later lines have every kind of error, which workers and the reader meet first. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3000,x | INVALID_TEXT_REPRESENTATION | , column n: \"x\"",
                "3000, | NOT_NULL_VIOLATION | ''",
                "3000,-1 | CHECK_VIOLATION | ''",
                "3000,7 | UNIQUE_VIOLATION | ''",
                "7,3000 | UNIQUE_VIOLATION | ''",
                "3000 | BAD_COPY_FILE_FORMAT | ''",
                "3000,1,2 | BAD_COPY_FILE_FORMAT | ''"
            })
    void copyReportsFirstBadLine(String bad, ErrorCode code, String column) {
        run("CREATE TABLE t (id int PRIMARY KEY, n int NOT NULL UNIQUE CHECK (n > 0))");
        setInput(i -> i == 3000 ? bad : i == 3001 ? "y,1" : i == 4500 ? "1,2,3" : i + "," + i);

        TarnException error = client.fails(code, "COPY t FROM STDIN (FORMAT csv)");
        assertEquals("COPY t, line 3000" + column, error.context());
        assertEquals(0L, client.value("SELECT count(*) FROM t"));
    }

    @Test
    void copyRunsDefaultsAndTriggersInOrderWithCurrentSettings() {
        run(
                "SET TimeZone = 'UTC'",
                "CREATE TABLE t (id int, at timestamptz, ticket serial)",
                """
                CREATE FUNCTION travel() RETURNS trigger LANGUAGE plpgsql
                AS $$BEGIN PERFORM set_config('TimeZone', 'Asia/Tokyo', true); RETURN new; END$$""",
                "CREATE TRIGGER travel BEFORE INSERT ON t FOR EACH ROW WHEN (new.id = 2500) EXECUTE FUNCTION travel()");
        setInput(i -> i + (i % 1000 == 0 ? ",never" : ",2020-01-01 12:00"));

        run("COPY t (id, at) FROM STDIN (FORMAT csv, ON_ERROR ignore)");
        assertSameRows(
                "SELECT i, i - i / 1000, CASE WHEN i > 2500 THEN 3 ELSE 12 END FROM generate_series(1, " + LINES
                        + ") i WHERE i % 1000 > 0",
                "SELECT id, ticket, extract(hour FROM at)::int FROM t");
    }

    @ParameterizedTest
    @CsvSource({"lsm, ONLINE", "lsm, ''", "memory, ONLINE"})
    void buildsIndexesFromParts(String engine, String online) {
        run(
                "CREATE TABLE t (id int PRIMARY KEY, n int, a int[]) WITH (engine = '" + engine + "')",
                "INSERT INTO t SELECT i, i * 7919 % 20011, ARRAY[i % 7, i % 11] FROM generate_series(1, 20000) i",
                "DELETE FROM t WHERE id % 1000 = 1");
        for (String index : new String[] {
            "UNIQUE INDEX ON t (n) INCLUDE (a)", "INDEX ON t ((-n)) WHERE id % 3 = 0", "INDEX ON t USING gin (a)"
        }) {
            processors.takeWorkerTurns();
            run("CREATE " + index + " " + online);
            assertTrue(processors.takeWorkerTurns() > 0, index);
        }
        run("ALTER TABLE t ALTER n TYPE numeric " + online);
        assertEquals(
                List.of("OK"),
                client.rows("CHECK TABLE t").stream()
                        .map(row -> row.get(0))
                        .distinct()
                        .toList());

        TarnException error =
                client.fails(ErrorCode.DIVISION_BY_ZERO, "CREATE INDEX ON t ((1 / (id % 6000))) " + online);
        assertTrue(error.getMessage().contains("(id)=(6000)"), error.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COPY t FROM STDIN (FORMAT csv)",
                "CREATE INDEX ON t (n)",
                "CREATE INDEX ON t (n) ONLINE",
                "ALTER TABLE t ADD UNIQUE (n) ONLINE",
                "ALTER TABLE t ALTER n TYPE numeric ONLINE"
            })
    void obeysLimitOnWorkers(String sql) {
        run(
                "CREATE TABLE t (id int PRIMARY KEY, n int) WITH (engine = 'memory')",
                "SET max_parallel_workers_per_gather = 0",
                "INSERT INTO t SELECT -i, i FROM generate_series(1, 10000) i");
        setInput(i -> i + "," + i);
        processors.takeWorkerTurns();
        run(sql);
        assertEquals(0, processors.takeWorkerTurns());
    }

    @Test
    void backfillReadsItsResultInParts() {
        run(
                "CREATE TABLE t (id int PRIMARY KEY, s text, padding char(300) DEFAULT '')",
                "INSERT INTO t SELECT i, 'S' || i FROM generate_series(1, 10000) i");
        run(
                "SET online_ddl = require",
                "SET online_dml = on",
                "BEGIN",
                "ALTER TABLE t ADD slug text",
                "UPDATE t SET slug = lower(s)");
        db.connect().run("DELETE FROM t WHERE id % 100 = 0");
        processors.takeWorkerTurns();
        run("ALTER TABLE t ADD CHECK (slug <> '')");
        assertTrue(processors.takeWorkerTurns() > 0);
        run("COMMIT");

        assertEquals(9900L, client.value("SELECT count(*) FROM t"));
        assertSameRows(
                "SELECT i, 'S' || i, 's' || i FROM generate_series(1, 10000) i WHERE i % 100 > 0",
                "SELECT id, s, slug FROM t");
    }

    /** The source has rows of three schemas, NULLs, and uncommitted rows of which one has a large value. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM t",
                "SELECT *, random() < 2 AS volatile FROM t",
                "SELECT id, added, s, s AS again, n FROM t WHERE id % 3 > 0",
                "SELECT id, upper(s), s, n + 1 AS m, added FROM t"
            })
    void copiesStoredValues(String query) {
        run(
                "CREATE TABLE t (id int PRIMARY KEY, gone text, n int, s text)",
                "INSERT INTO t SELECT i, 'x', nullif(i % 5, 0), nullif(repeat('s', i), 'ss') FROM generate_series(1, 300) i",
                "ALTER TABLE t DROP gone, ALTER n TYPE bigint",
                "INSERT INTO t SELECT i, -i, '' FROM generate_series(301, 400) i",
                "ALTER TABLE t ADD added text DEFAULT 'missing'",
                "BEGIN",
                "INSERT INTO t VALUES (401, 1, 'new', NULL), (403, NULL, repeat('large', 100000), 'a')",
                "CREATE TABLE created AS " + query,
                "CREATE TABLE inserted (LIKE created, ticket serial)",
                "INSERT INTO inserted " + query,
                "COMMIT",
                "CREATE TABLE later AS " + query);

        assertSameRows(query, "SELECT * FROM created");
        assertSameRows(query, "SELECT * FROM later");
        assertSameRows("SELECT *, row_number() OVER (ORDER BY id) FROM (" + query + ") q", "SELECT * FROM inserted");
    }

    @Test
    void checksCopiedValues() {
        run(
                "CREATE TABLE t AS SELECT i AS id, nullif(i, 700)::text AS s FROM generate_series(1, 1000) i",
                "CREATE TABLE required (id int, s text NOT NULL)",
                "CREATE TABLE narrow (id int, s varchar(2))");

        TarnException error = client.fails(ErrorCode.NOT_NULL_VIOLATION, "INSERT INTO required SELECT * FROM t");
        assertEquals("Failing row contains (700, null).", error.detail());
        client.fails(ErrorCode.STRING_TOO_LONG, "INSERT INTO narrow SELECT * FROM t");
    }

    /** The changes fit on the heap, and replace so many stored rows that the commit finds those by a scan. */
    @ParameterizedTest
    @ValueSource(
            strings = {"SELECT 1", "CREATE UNIQUE INDEX ON t (n)", "UPDATE t SET s = repeat('x', 9000) WHERE id = 8"})
    void commitsDenseChanges(String preparation) {
        run(
                "CREATE TABLE t (id int PRIMARY KEY, n int, s text)",
                "INSERT INTO t SELECT i, i, repeat('x', 300) FROM generate_series(2, 4000, 2) i",
                preparation,
                "CHECKPOINT",
                "DELETE FROM t WHERE id IN (6, 16)",
                "BEGIN",
                "INSERT INTO t SELECT i, i FROM generate_series(1, 401, 2) i",
                "INSERT INTO t VALUES (6, 6)",
                "DELETE FROM t WHERE id % 8 < 2",
                "UPDATE t SET n = -n WHERE id % 8 = 2",
                "COMMIT");

        String expected = " FROM generate_series(1, 4000) i WHERE (i % 2 = 0 OR i <= 401) AND i % 8 >= 2";
        assertSameRows("SELECT i, CASE i % 8 WHEN 2 THEN -i ELSE i END" + expected, "SELECT id, n FROM t");
        assertEquals(client.value("SELECT count(*)" + expected), client.value("SELECT count(*) FROM t"));
        assertEquals("OK", client.rows("CHECK TABLE t").get(0).get(0));
    }

    @ParameterizedTest
    @CsvSource({"true, 10000", "id > 1, 19999"})
    void updateOfEveryRowDiscardsOlderRuns(String condition, long storedRows) {
        run(
                "CREATE TABLE t AS SELECT i AS id, repeat('x', 50) AS s FROM generate_series(1, 10000) i",
                "UPDATE t SET s = 'y' WHERE " + condition);

        DatabaseVersion version = db.database().confirmedVersion();
        TableDef table = Objects.requireNonNull(version.catalog().table(new ObjectName("public", "t")));
        SortedStore rows = Objects.requireNonNull(version.table(table.id())).rows();
        assertEquals(storedRows, rows.runs().stream().mapToLong(Run::entries).sum());
        assertSameRows(
                "SELECT id, CASE WHEN " + condition
                        + " THEN 'y' ELSE repeat('x', 50) END FROM generate_series(1, 10000) id",
                "SELECT * FROM t");
    }
}
