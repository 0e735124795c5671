package org.tarndb.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.ChildJvm;

/** Opens a database that a JVM with other time zone rules has written. */
public class ZoneRulesTest {
    private static final String LOCAL = "(at AT TIME ZONE 'Asia/Tokyo')";
    private static final String NINE_O_CLOCK = " = timestamp '2020-01-01 09:00'";

    @TempDir
    Path directory;

    /** Rules in which Tokyo is at UTC+5 in 2019, and at UTC+6 afterward. The real ones have UTC+9. */
    public static final class OtherRules extends ZoneRulesProvider {
        @Override
        protected Set<String> provideZoneIds() {
            return Set.of(System.getProperty("zones").split(",", -1));
        }

        @Override
        protected ZoneRules provideRules(String id, boolean forCaching) {
            ZoneOffset before = ZoneOffset.ofHours(5);
            ZoneOffsetTransition change = ZoneOffsetTransition.of(
                    LocalDateTime.ofInstant(Instant.parse("2019-12-31T00:00:00Z"), before),
                    before,
                    ZoneOffset.ofHours(6));
            return id.endsWith("UTC")
                    ? ZoneOffset.UTC.getRules()
                    : ZoneRules.of(before, before, List.of(change), List.of(change), List.of());
        }

        @Override
        protected NavigableMap<String, ZoneRules> provideVersions(String id) {
            return new TreeMap<>(Map.of("1999z", provideRules(id, false)));
        }
    }

    /** Writes a row for each of 2,000 hours. A crash leaves the deletion of the second half in the journal. */
    public static void main(String[] arguments) throws SQLException {
        try (Connection db = DriverManager.getConnection(arguments[0]);
                Statement statement = db.createStatement()) {
            for (String sql : List.of(
                    "CREATE TABLE t (id int PRIMARY KEY, at timestamptz, zone text DEFAULT 'Asia/Tokyo')",
                    "INSERT INTO t SELECT i, timestamptz '2020-01-01Z' + i * interval '1h' FROM generate_series(0, 1999) i",
                    "CREATE UNIQUE INDEX by_local ON t (" + LOCAL + ")",
                    "CREATE INDEX by_own_zone ON t (date_trunc('day', at, zone))",
                    "CREATE INDEX early ON t (at) WHERE at < (timestamp '2020-01-01 12:00' AT TIME ZONE 'Asia/Tokyo')",
                    "CREATE INDEX late ON t (at) WHERE at > '2020-01-02 12:00 Japan'",
                    "CREATE TABLE quoted (id int, \"it's\" timestamptz)",
                    "INSERT INTO quoted SELECT id, at FROM t WHERE id < 50",
                    "CREATE INDEX ON quoted (id) WHERE \"it's\" > '2020-01-02 12:00 Japan'",
                    "CREATE FUNCTION seoul(at timestamptz) RETURNS timestamp IMMUTABLE LANGUAGE plpgsql AS $$BEGIN "
                            + " RETURN at AT TIME ZONE 'Asia/Seoul'; END$$",
                    "CREATE UNIQUE INDEX by_function ON t (seoul(at))",
                    "CREATE TABLE twins (id int, at timestamptz, zone text)",
                    "CREATE UNIQUE INDEX by_wall_clock ON twins ((at AT TIME ZONE zone))",
                    "INSERT INTO twins VALUES (1, '2020-01-01Z', 'Asia/Tokyo'), (2, '2020-01-01 09:00Z', 'UTC')",
                    "INSERT INTO twins SELECT 3, at + interval '1 day', 'UTC' FROM t",
                    "CREATE TABLE p (id int, at timestamptz) PARTITION BY RANGE (" + LOCAL + ")",
                    "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (MINVALUE) TO ('2020-01-01 08:00')",
                    "CREATE TABLE p2 PARTITION OF p DEFAULT",
                    "INSERT INTO p SELECT id, at FROM t WHERE id < 9",
                    "CHECKPOINT",
                    "DELETE FROM t WHERE id >= 1000")) {
                statement.execute(sql);
            }
            if (Boolean.parseBoolean(arguments[1])) {
                Runtime.getRuntime().halt(0);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"memory, false", "lsm;memtable_size=20kB, true"})
    @Tag("slow")
    void neverUsesKeysOfOtherRules(String engine, String crash) throws Exception {
        String url = "jdbc:tarn:" + directory + ";default_engine=" + engine;
        Process writer = ChildJvm.of(
                        "-Djava.time.zone.DefaultZoneRulesProvider=" + OtherRules.class.getName(),
                        "-Duser.timezone=UTC",
                        "-Dzones=" + String.join(",", ZoneId.getAvailableZoneIds()),
                        ZoneRulesTest.class.getName(),
                        url,
                        crash)
                .redirectErrorStream(true)
                .start();
        String output = new String(writer.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, writer.waitFor(), output);

        for (int open = 0; open < 2; open++) {
            try (Connection db = DriverManager.getConnection(url)) {
                assertTrue(db.getWarnings().getMessage().contains("by_function"));
                assertFinds(db, "by_local", "t WHERE " + LOCAL + NINE_O_CLOCK, "[0]");
                assertFinds(db, "by_wall_clock", "twins WHERE (at AT TIME ZONE zone)" + NINE_O_CLOCK, "[1, 2]");
                assertFinds(db, "", "t WHERE seoul(at)" + NINE_O_CLOCK, "[0]");
                assertFinds(db, "", "p WHERE " + LOCAL + NINE_O_CLOCK, "[0]");
                Sql.assertState("55000", () -> Sql.run(db, "INSERT INTO t VALUES (-1, '2010-01-01Z')"));
                assertEquals(List.of("OK"), distinct(db, "CHECK TABLE t"));
            }
        }
        try (Connection db = DriverManager.getConnection(url)) {
            assertFalse(distinct(db, "CHECK TABLE twins").equals(List.of("OK")));
            Sql.run(db, "DELETE FROM twins WHERE id = 2");
            Sql.run(db, "UPDATE p SET at = at");
            Sql.run(db, "REINDEX INDEX by_function" + (Boolean.parseBoolean(crash) ? " ONLINE" : ""));
            assertFinds(db, "by_function", "t WHERE seoul(at)" + NINE_O_CLOCK, "[0]");
            Sql.run(db, "INSERT INTO t VALUES (-1, '2010-01-01Z')");
            Sql.run(db, "DELETE FROM t WHERE id < 20");
            assertEquals(List.of(980L), Sql.column(db, "SELECT count(*) FROM t"));
            for (String table : List.of("t", "twins", "quoted", "p1", "p2")) {
                assertEquals(List.of("OK"), distinct(db, "CHECK TABLE " + table));
            }
        }
    }

    private static List<String> distinct(Connection db, String sql) throws SQLException {
        return Sql.column(db, sql).stream().map(String::valueOf).distinct().toList();
    }

    private static void assertFinds(Connection db, String index, String source, String ids) throws SQLException {
        String query = "SELECT id FROM " + source;
        assertEquals(ids, distinct(db, query).toString(), query);
        assertTrue(distinct(db, "EXPLAIN " + query).toString().contains(index), query);
    }
}
