package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.WireClient.NONE;
import static org.tarndb.server.WireClient.ONE;
import static org.tarndb.server.WireClient.VERSION_3_0;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** The message flow. The extended tier runs the same exchanges against PostgreSQL, which verifies the expectations. */
@Tag("both-tiers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtocolTest {
    private static final String USER = ExternalPrograms.ENABLED ? "postgres" : "tarn";

    private TestServer server;
    private int port;
    private WireClient client;
    private WireClient other;

    @BeforeAll
    void start() throws Exception {
        server = new TestServer();
        port = ExternalPrograms.ENABLED
                ? URI.create(PostgresServer.url().substring("jdbc:".length())).getPort()
                : server.port;
        other = logIn(VERSION_3_0, "options", "");
    }

    @AfterAll
    void stop() throws Exception {
        other.close();
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        client = logIn(VERSION_3_0, "TimeZone", "UTC");
        client.query("DROP TABLE IF EXISTS t; CREATE TABLE t (id int PRIMARY KEY, v text)");
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    private WireClient logIn(int version, String name, String value) throws IOException {
        WireClient result = new WireClient(port).startup(version, "user", USER, name, value, "");
        assertEquals("Z(I)", result.authenticate(TestServer.PASSWORD));
        return result;
    }

    private void assertCommittedRows(int count) throws IOException {
        assertEquals("T(20) D(" + count + ") C(SELECT 1) Z(I)", other.query("SELECT count(*) FROM t"));
    }

    @Test
    void readsArgumentsThatDependOnCatalogOrClock() throws IOException {
        assertEquals(
                "1 2 D(t) C(SELECT 1) Z(I)",
                client.run("SELECT $1 = now() AND $2 < current_date", "now", " Yesterday")
                        .sync());
        int regclass = 2205;
        client.send('P', "named", "SELECT pg_typeof($1) || ' ' || $1", ONE, regclass)
                .sync();
        String expected = "2 D(regclass pg_class) C(SELECT 1) Z(I)";
        assertEquals(
                expected, client.bind("", "named", "PG_CLASS").execute("", 0).sync());
        assertEquals(
                expected,
                client.send('B', "", "named", ONE, ONE, ONE, 4, 1259, NONE)
                        .execute("", 0)
                        .sync());
        client.send('P', "", "SELECT 1", ONE, regclass)
                .bind("", "", "missing")
                .execute("", 0)
                .sync();
        assertEquals("42P01", client.error.get('C'));
    }

    @Test
    void describesArrayOfDomainAndRejectsDroppedDomain() throws IOException {
        client.query("CREATE DOMAIN tenths AS numeric(5, 1); ALTER TABLE t ADD n tenths");
        String oid = client.query("SELECT 'tenths[]'::regtype::oid").replaceAll(".*D\\((\\d+).*", "$1");
        assertEquals("T(" + oid + ") C(SELECT 0) Z(I)", client.query("SELECT ARRAY[n] FROM t"));
        client.parse("insert", "INSERT INTO t (id, n) VALUES (1, $1)").sync();
        other.query("ALTER TABLE t ALTER n TYPE numeric; DROP DOMAIN tenths");
        client.bind("", "insert", "1.26").execute("", 0).sync();
        assertCommittedRows(0);
    }

    @Test
    void repeatedBeginSetsModes() throws IOException {
        client.query("BEGIN");
        assertEquals("N(WARNING) C(BEGIN) Z(T)", client.query("BEGIN READ ONLY"));
        assertEquals("E(25006) Z(E)", client.query("DELETE FROM t"));
        client.query("ROLLBACK");
    }

    @Test
    void rejectsBinaryArrayOfAnotherElementType() throws IOException {
        byte[] emptyFloats = WireClient.encode(0, 0, 700);
        client.parse("", "SELECT $1::int[]").send('B', "", "", ONE, ONE, ONE, emptyFloats.length, emptyFloats, NONE);
        assertEquals("1 E(42804) Z(I)", client.sync());
    }

    @Test
    void keepsInferredTypeWhenAnotherSessionAltersColumn() throws IOException {
        client.query("ALTER TABLE t ADD n numeric; INSERT INTO t VALUES (1, 'a', 1)");
        client.parse("delete", "DELETE FROM t WHERE n = $1").sync();
        other.query("ALTER TABLE t ALTER n TYPE int");
        assertEquals(
                "2 C(DELETE 0) Z(I)",
                client.bind("", "delete", "1.2").execute("", 0).sync());
        assertEquals(
                "2 C(DELETE 1) Z(I)",
                client.bind("", "delete", "1.0").execute("", 0).sync());
    }

    @Test
    void showsClientEncoding() throws IOException {
        client.query("SET client_encoding = sql_ascii");
        assertEquals("T(25) D(SQL_ASCII) C(SELECT 1) Z(I)", client.query("SELECT pg_client_encoding()::text"));
    }

    @Test
    void describesRowsWithoutColumns() throws IOException {
        assertEquals("T() D() C(SELECT 1) Z(I)", client.query("SELECT"));
        assertEquals("T() C(SELECT 0) Z(I)", client.query("SELECT FROM t"));
    }

    @Test
    void namedStatementKeepsValuesOfLiterals() throws IOException {
        client.query(
                "CREATE TABLE times (at timestamptz, day date); INSERT INTO times VALUES ('2020-01-01 00:00+00', '2003-01-02')");
        // The repetitions let the statements with the same shape share a generic plan.
        for (int i = 0; i < 10; i++) {
            client.query("SET TIME ZONE 'UTC'; SET datestyle = 'MDY'");
            client.parse(
                            "zone" + i,
                            "SELECT count(*) FROM times WHERE at = '2020-01-01 00:00' AND day > '200" + i % 2 + "-01-1"
                                    + i + "'")
                    .parse("style" + i, "SELECT count(*) FROM times WHERE day = '01/02/2003'")
                    .parse(
                            "typed" + i,
                            "SELECT count(*) FROM times WHERE at = timestamptz '2020-01-01' AND extract(year FROM day) > "
                                    + i)
                    .sync();
            client.query("SET TIME ZONE 'Asia/Tokyo'; SET datestyle = 'DMY'");
            for (String name : List.of("zone" + i, "style" + i, "typed" + i)) {
                assertEquals(
                        "2 D(1) C(SELECT 1) Z(I)",
                        client.bind("", name).execute("", 0).sync(),
                        name);
            }
        }
    }

    @Test
    void reportsSettingsAndTheirChanges() throws IOException {
        Map.of(
                        "client_encoding",
                        "UTF8",
                        "DateStyle",
                        "ISO, MDY",
                        "TimeZone",
                        "UTC",
                        "integer_datetimes",
                        "on",
                        "standard_conforming_strings",
                        "on",
                        "in_hot_standby",
                        "off",
                        "default_transaction_read_only",
                        "off")
                .forEach((name, value) -> assertEquals(value, client.settings.get(name), name));
        assertTrue(client.settings.getOrDefault("server_version", "").startsWith("18."));
        assertEquals(
                "C(BEGIN) C(SET) C(SET) Z(T)",
                client.query("BEGIN READ ONLY; SET extra_float_digits = 3; SET application_name = 'a'"));
        assertEquals("a", client.settings.get("application_name"));
        assertEquals("off", client.settings.get("default_transaction_read_only"));
        client.query("ROLLBACK");
        assertEquals("", client.settings.get("application_name"));
    }

    @Test
    void sendsNotificationsBetweenTransactions() throws IOException {
        assertEquals("C(LISTEN) C(NOTIFY) A(c:own) Z(I)", client.query("LISTEN c; NOTIFY c, 'own'"));
        other.query("NOTIFY d; NOTIFY c, 'idle'");
        assertEquals("A(c:idle)", client.until('A'));
        client.query("BEGIN");
        other.query("NOTIFY c, 'later'");
        assertEquals("C(NOTIFY) Z(T)", client.query("NOTIFY c, 'undone'"));
        assertEquals("C(ROLLBACK) A(c:later) Z(I)", client.query("ROLLBACK"));
        assertEquals("C(NOTIFY) E(42P01) Z(I)", client.query("NOTIFY c; DELETE FROM missing"));
        assertEquals("1 2 C(NOTIFY) A(c:) Z(I)", client.run("NOTIFY c").sync());
        client.query("BEGIN; UNLISTEN c");
        other.query("NOTIFY c");
        assertEquals("C(COMMIT) Z(I)", client.query("COMMIT"));
    }

    @Test
    void resetsToStartupValues() throws IOException {
        try (WireClient second = logIn(
                VERSION_3_0,
                "options",
                "-c application_name=a\\ b --statement-timeout=1h -c client_encoding='utf-8'")) {
            second.query("SET application_name = 'c'; SET statement_timeout = 0");
            assertEquals("C(DISCARD ALL) Z(I)", second.query("DISCARD ALL"));
            assertEquals("a b", second.settings.get("application_name"));
            assertEquals("T(25) D(1h) C(SHOW) Z(I)", second.query("SHOW statement_timeout"));
        }
    }

    @Test
    void commitsImplicitTransactionAtSync() throws IOException {
        assertEquals(
                "1 2 C(INSERT 0 1)",
                client.run("INSERT INTO t VALUES (1)").send('H').until('C'));
        assertCommittedRows(0);
        assertEquals("Z(I)", client.sync());
        assertCommittedRows(1);
        assertEquals(
                "1 2 C(INSERT 0 1) 1 2 E(23505) Z(I)",
                client.run("INSERT INTO t VALUES (2)")
                        .run("INSERT INTO t VALUES (1)")
                        .sync());
        assertEquals(
                "C(INSERT 0 1) E(23505) Z(I)",
                client.query("INSERT INTO t VALUES (2); INSERT INTO t VALUES (1); SELECT 1"));
        assertCommittedRows(1);
    }

    @Test
    void parsesWithTypesThatChangedAfterReadSnapshot() throws IOException {
        client.query("CREATE DOMAIN changed AS int; ALTER TABLE t ADD n changed");
        client.query("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
        other.query("ALTER DOMAIN changed ADD CHECK (VALUE > 0)");
        assertEquals(
                "1 Z(T)",
                client.parse("", "INSERT INTO t (id, n) VALUES (1, $1)").sync());
        client.query("ROLLBACK; DROP DOMAIN changed CASCADE");
    }

    @Test
    void checksDomainsOfCursorParameters() throws IOException {
        client.query("BEGIN; CREATE DOMAIN positive AS int CHECK (VALUE > 0)");
        String replies = client.parse("", "DECLARE c CURSOR FOR SELECT $1::positive")
                .bind("", "", "-5")
                .execute("", 0)
                .sync();
        assertTrue(replies.endsWith("E(23514) Z(E)"), replies);
        client.query("ROLLBACK");
    }

    @Test
    void chainsBlocks() throws IOException {
        assertEquals("C(INSERT 0 1) E(25P01) Z(I)", client.query("INSERT INTO t VALUES (1); COMMIT AND CHAIN"));
        assertEquals(
                "C(BEGIN) C(INSERT 0 1) C(COMMIT) Z(T)",
                client.query("BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (2); COMMIT AND CHAIN"));
        assertEquals("C(INSERT 0 1) E(42P01) Z(E)", client.query("INSERT INTO t VALUES (3); DELETE FROM missing"));
        assertEquals("1 2 C(ROLLBACK) Z(T)", client.run("COMMIT AND CHAIN").sync());
        assertEquals("T(25) D(repeatable read) C(SHOW) Z(T)", client.query("SHOW transaction_isolation"));
        assertEquals("C(COMMIT) Z(I)", client.query("COMMIT AND NO CHAIN"));
        client.query("BEGIN ISOLATION LEVEL SERIALIZABLE; DELETE FROM missing");
        assertEquals(
                "C(ROLLBACK) T(25) D(read committed) C(SHOW) C(ROLLBACK) Z(I)",
                client.query("ROLLBACK AND CHAIN; SHOW transaction_isolation; ROLLBACK"));
        assertCommittedRows(1);
    }

    @Test
    void honorsCommitAndRollbackInImplicitTransaction() throws IOException {
        assertEquals(
                "1 2 C(INSERT 0 1) 1 2 N(WARNING) C(COMMIT) 1 2 C(INSERT 0 1) 1 2 N(WARNING) C(ROLLBACK) Z(I)",
                client.run("INSERT INTO t VALUES (1)")
                        .run("COMMIT")
                        .run("INSERT INTO t VALUES (2)")
                        .run("ROLLBACK")
                        .sync());
        assertEquals(
                "C(INSERT 0 1) C(BEGIN) N(WARNING) C(BEGIN) Z(T)",
                client.query("INSERT INTO t VALUES (3); BEGIN; BEGIN"));
        client.query("ROLLBACK");
        assertCommittedRows(1);
    }

    @Test
    void discardsMessagesUntilSyncAfterError() throws IOException {
        assertEquals("E(42601)", client.run("SELEC").send('H').until('E'));
        assertEquals(
                "Z(I)",
                client.send('Q', "INSERT INTO t VALUES (1)")
                        .run("INSERT INTO t VALUES (2)")
                        .sync());
        assertCommittedRows(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "ROLLBACK", "END"})
    void failsBlockUntilPreparedStatementEndsIt(String end) throws IOException {
        client.parse("end", end).parse("one", "SELECT 1").sync();
        client.query("BEGIN; INSERT INTO t VALUES (1)");
        assertEquals("E(26000) Z(E)", client.bind("", "missing").sync());
        assertEquals("E(25P02) Z(E)", client.query("SELECT * FROM missing"));
        assertEquals("E(25P02) Z(E)", client.bind("", "one").sync());
        assertEquals("C(INSERT 0 1) Z(I)", other.query("INSERT INTO t VALUES (1)"), "the lock is released");
        assertEquals("2 C(ROLLBACK) Z(I)", client.bind("", "end").execute("", 0).sync());
    }

    @Test
    void savepointRevivesFailedBlock() throws IOException {
        client.query("BEGIN; INSERT INTO t VALUES (1); SAVEPOINT s; INSERT INTO t VALUES (2)");
        assertEquals("E(42601) Z(E)", client.query("SELEC"));
        assertEquals("E(3B001) Z(E)", client.query("ROLLBACK TO missing"));
        assertEquals("C(ROLLBACK) C(RELEASE) C(COMMIT) Z(I)", client.query("ROLLBACK TO s; RELEASE s; COMMIT"));
        assertCommittedRows(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "parse", "bind", "execute", "copy"})
    void errorReleasesLocksSinceNewestSavepoint(String step) throws IOException {
        client.query("INSERT INTO t VALUES (1), (2); CREATE TABLE IF NOT EXISTS locked ()");
        List<String> probes = List.of(
                "SELECT FROM t WHERE id = 1 FOR UPDATE NOWAIT",
                "SELECT FROM t WHERE id = 2 FOR UPDATE NOWAIT",
                "LOCK locked NOWAIT",
                "SELECT 1 / pg_try_advisory_xact_lock(7)::int");
        for (String savepoint : List.of("SAVEPOINT s;", "")) {
            client.query("BEGIN; UPDATE t SET v = 'a' WHERE id = 1;" + savepoint
                    + " UPDATE t SET v = 'b' WHERE id = 2; LOCK locked; SELECT pg_advisory_xact_lock(7)");
            assertEquals(List.of(true, true, true, true), failures(probes));
            String reply = switch (step) {
                case "query" -> client.query("INSERT INTO t VALUES (1)");
                case "parse" -> client.parse("", "SELEC").sync();
                case "bind" -> client.run("SELECT $1::int", "x").sync();
                case "execute" -> client.run("SELECT 1 / (id - 2) FROM t").sync();
                default ->
                    client.send('Q', "COPY t FROM STDIN")
                            .copyData("x\ta\n")
                            .send('c')
                            .until('Z');
            };
            assertTrue(reply.endsWith("Z(E)"), reply);
            assertEquals(List.of(!savepoint.isEmpty(), false, false, false), failures(probes));
            client.query(savepoint.isEmpty() ? "ROLLBACK" : "ROLLBACK TO s; COMMIT");
            assertEquals("T(25) D(a) C(SELECT 1) Z(I)", other.query("SELECT string_agg(v, '') FROM t"));
        }
    }

    /** Returns whether each statement fails on the other connection. */
    private List<Boolean> failures(List<String> statements) throws IOException {
        List<Boolean> failed = new ArrayList<>();
        for (String sql : statements) {
            failed.add(other.query("BEGIN; " + sql).endsWith("Z(E)"));
            other.query("ROLLBACK");
        }
        return failed;
    }

    @Test
    void failedCommitLeavesSessionIdle() throws IOException {
        client.query("ALTER TABLE t ADD parent int REFERENCES t DEFERRABLE INITIALLY DEFERRED");
        String insert = "INSERT INTO t VALUES (1, '', 9)";
        assertEquals("C(BEGIN) C(INSERT 0 1) E(23503) Z(I)", client.query("BEGIN; " + insert + "; COMMIT"));
        assertEquals("C(INSERT 0 1) E(23503) Z(I)", client.query(insert + "; INSERT INTO t VALUES (2)"));
        client.run(insert).send('H').until('C');
        assertEquals("E(23503) Z(I)", client.sync());
        assertCommittedRows(0);
    }

    @Test
    void suspendsPortalsAtRowLimit() throws IOException {
        client.query("BEGIN; INSERT INTO t VALUES (1), (2), (3)");
        assertEquals(
                "1 2 D(1) s Z(T)",
                client.parse("", "SELECT id FROM t ORDER BY id")
                        .bind("p", "")
                        .execute("p", 1)
                        .sync());
        assertEquals("C(DELETE 3) Z(T)", client.query("DELETE FROM t"));
        assertEquals(
                "D(2) D(3) s C(SELECT 0) Z(T)",
                client.execute("p", 2).execute("p", 2).sync());
        client.query("COMMIT");
        assertEquals("E(34000) Z(I)", client.execute("p", 1).sync());
    }

    @Test
    void computesPortalRowsWithCurrentSettings() throws IOException {
        client.query("BEGIN; INSERT INTO t VALUES (1), (2), (3); SET app.tenant = 'a'; CREATE ROLE portal_reader");
        assertEquals(
                "1 2 D(1afalse) s Z(T)",
                client.parse("", "SELECT id || current_setting('app.tenant') || (user = 'portal_reader') FROM t")
                        .bind("p", "")
                        .execute("p", 1)
                        .sync());
        client.query("SET app.tenant = 'b'");
        assertEquals("D(2bfalse) s Z(T)", client.execute("p", 1).sync());
        client.query("SET ROLE portal_reader");
        assertEquals("D(3btrue) s Z(T)", client.execute("p", 1).sync());
        client.query("ROLLBACK");
    }

    @Test
    void runsPortalOfCommandOnlyOnce() throws IOException {
        assertEquals(
                "1 2 C(DELETE 0) E(55000) Z(I)",
                client.run("DELETE FROM t").execute("", 0).sync());
    }

    @Test
    void describesInferredAndDeclaredParameters() throws IOException {
        assertEquals(
                "1 t(23,25) n Z(I)",
                client.parse("", "INSERT INTO t VALUES ($1, $2)")
                        .send('D', 'S', "")
                        .sync());
        assertEquals(
                "1 t(21,23,16) T(21,25) Z(I)",
                client.send('P', "", "SELECT $1, v FROM t WHERE id = $2", (short) 3, 21, 0, 16)
                        .send('D', 'S', "")
                        .sync());
        assertEquals(
                "2 C(SELECT 0) Z(I)",
                client.bind("", "", "1", "2", "t").execute("", 0).sync());
        assertEquals("E(22P02) Z(I)", client.bind("", "", "1", "x", "t").sync());
        assertEquals("E(08P01) Z(I)", client.bind("", "", "1").sync());
        assertEquals("E(42725) Z(I)", client.parse("", "SELECT $1 + $2").sync());
        assertEquals("E(42P02) Z(I)", client.query("SELECT $1"));
    }

    @Test
    void takesFormatsFromEachBind() throws IOException {
        client.parse("s", "SELECT 1, 2").send('B', "", "s", NONE, NONE, (short) 2, NONE, ONE);
        assertEquals(
                "1 2 T(23,23 binary) D(1,x00000002) C(SELECT 1) Z(I)",
                client.send('D', 'P', "").execute("", 0).sync());
        assertEquals(
                "2 T(23,23) D(1,2) C(SELECT 1) Z(I)",
                client.bind("", "s").send('D', 'P', "").execute("", 0).sync());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bool        | t                      | 01
            int2        | -2                     | fffe
            int8        | 4294967296             | 0000000100000000
            float4      | 1.5                    | 3fc00000
            float8      | -Infinity              | fff0000000000000
            numeric     | 0.00                   | 0000000000000002
            numeric     | 100000000              | 00010002000000000001
            numeric     | -12345.678             | 0003000140000003000109291a7c
            numeric     | 0.00001                | 0001fffe0000000503e8
            bytea       | \\x00ff                | 00ff
            date        | 1999-12-31             | ffffffff
            date        | infinity               | 7fffffff
            time        | 00:00:01               | 00000000000f4240
            timestamp   | -infinity              | 8000000000000000
            timestamptz | 2000-01-01 00:00:01+00 | 00000000000f4240
            interval    | 3 mons 2 days 00:00:01 | 00000000000f42400000000200000003
            jsonb       | []                     | 015b5d
            tsvector    | 'a':1A,3 'b'           | 0000000261000002c001000362000000
            tsquery     | 'a':*B <2> !'b'        | 0000000402040002020101000062000104016100
            regconfig   | simple                 | 00000ea4
            regdictionary | simple               | 00000eb5
            text[]      | {}                     | 000000000000000000000019
            int2[]      | {7,NULL}               | 0000000100000001000000150000000200000001000000020007ffffffff
            uuid        | 00000000-0000-0001-0000-000000000002 | 00000000000000010000000000000002
            """)
    void convertsBinaryValues(String type, String text, String hex) throws IOException {
        assertEquals("1 2 D(" + text + ",x" + hex + ") C(SELECT 1) Z(I)", echoBinary(type, hex));
    }

    private String echoBinary(String type, String hex) throws IOException {
        byte[] value = HexFormat.of().parseHex(hex);
        return client.parse("", "SELECT $1::" + type + ", $1::" + type)
                .send('B', "", "", ONE, ONE, ONE, value.length, value, (short) 2, NONE, ONE)
                .execute("", 0)
                .sync();
    }

    @Test
    void validatesBinaryValues() throws IOException {
        assertEquals(
                "1 2 D(1.5,x000200000000000100011388) C(SELECT 1) Z(I)",
                echoBinary("numeric", "00040000000000010001138800000000"));
        assertEquals("1 E(22P03) Z(I)", echoBinary("numeric", "00010000000000002710"));
        assertEquals("1 E(22P03) Z(I)", echoBinary("int4", "0000000000"));
        assertEquals("1 E(22008) Z(I)", echoBinary("timestamp", "7ffffffffffffffe"));
        assertEquals("1 E(22021) Z(I)", echoBinary("text", "ff"));
        assertEquals("1 E(22021) Z(I)", echoBinary("text", "00"));
    }

    @Test
    void rejectsBindAfterResultTypeChanges() throws IOException {
        client.parse("all", "SELECT * FROM t").parse("id", "SELECT id FROM t").sync();
        other.query("ALTER TABLE t ADD w int");
        assertEquals("2 E(0A000) Z(I)", client.bind("", "id").bind("", "all").sync());
        assertEquals("RevalidateCachedQuery", client.error.get('R'));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statementThatIsSentOnceReturnsColumnsAddedWhileItWaits(boolean simple) throws IOException {
        String insert = "INSERT INTO t VALUES (1) RETURNING *";
        other.query("BEGIN; ALTER TABLE t ADD w int");
        (simple
                        ? client.send('Q', insert)
                        : client.parse("", insert)
                                .bind("", "")
                                .send('D', 'P', "")
                                .execute("", 0)
                                .send('S'))
                .flush();
        String waiting = "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted)";
        while (!other.query(waiting).contains("D(t)")) {
            Thread.onSpinWait();
        }
        other.query("COMMIT");
        assertEquals((simple ? "" : "1 2 ") + "T(23,25,23) D(1,NULL,NULL) C(INSERT 0 1) Z(I)", client.until('Z'));
    }

    @Test
    void errorInResultUndoesWritesOfFunction() throws IOException {
        client.query("CREATE OR REPLACE FUNCTION add_row() RETURNS int LANGUAGE sql"
                + " AS 'INSERT INTO t VALUES (1) RETURNING id'");
        client.parse("", "SELECT add_row(), acldefault('r', 10)").send('B', "", "", NONE, NONE, ONE, ONE);
        assertEquals("1 2 E(42883) Z(I)", client.execute("", 0).sync());
        assertCommittedRows(0);
    }

    @Test
    void syntaxErrorPreventsEarlierCommit() throws IOException {
        assertEquals("E(42601) Z(I)", client.query("BEGIN; INSERT INTO t VALUES (1); /* done */ commit; SELEC"));
        assertEquals("53", client.error.get('P'));
        assertCommittedRows(0);
    }

    @Test
    void keepsParameterValuesPerPortal() throws IOException {
        client.parse("s", "SELECT n FROM generate_series(1, 9) n WHERE n > $1 LIMIT $2")
                .bind("a", "s", "0", "2")
                .bind("b", "s", "5", "1");
        assertEquals(
                "1 2 2 D(6) C(SELECT 1) D(1) D(2) C(SELECT 2) Z(I)",
                client.execute("b", 0).execute("a", 0).sync());
    }

    @Test
    void keepsLiteralsOfSimilarStatements() throws IOException {
        for (int i = 0; i < 9; i++) {
            assertEquals(
                    "1 C(INSERT 0 1) Z(I)",
                    client.parse("s" + i, "SELECT v FROM t WHERE id = " + i)
                            .query("INSERT INTO t VALUES (" + i + ", 'v" + i + "')"));
        }
        assertEquals(
                "t() T(25) 2 D(v7) C(SELECT 1) Z(I)",
                client.send('D', 'S', "s7").bind("", "s7").execute("", 0).sync());
        client.query("ALTER TABLE t ADD w int");
        assertEquals(
                "2 D(v8) C(SELECT 1) Z(I)", client.bind("", "s8").execute("", 0).sync());
    }

    @Test
    @DisabledIfSystemProperty(
            named = "tarn.test.extended",
            matches = "true",
            disabledReason =
                    "PostgreSQL commits, because RunFromStore sends RETURNING rows without checking for a cancel")
    void rollsBackStatementThatIsCanceledWhileItReturnsRows() throws IOException {
        client.run("INSERT INTO t SELECT n FROM generate_series(1, 3000) n RETURNING repeat('x', 10000)")
                .send('S')
                .until('D');
        cancel(client.keyData);
        assertTrue(client.until('Z').endsWith("E(57014) Z(I)"));
        assertCommittedRows(0);
    }

    @Test
    void acceptsSplitAndLargeMessages() throws IOException {
        for (byte next : client.run("SELECT $1::text", "größe").send('S').takePending()) {
            client.raw((char) next).flush();
        }
        assertEquals("1 2 D(größe) C(SELECT 1) Z(I)", client.until('Z'));
        String large = "ä".repeat(300_000);
        assertEquals(
                "1 2 D(" + large + ") C(SELECT 1) Z(I)",
                client.run("SELECT $1::text", large).sync());
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "2, 32"})
    void cancelsWithoutReply(int minorVersion, int keyLength) throws IOException {
        try (WireClient victim = logIn(VERSION_3_0 + minorVersion, "options", "")) {
            assertEquals(4 + keyLength, victim.keyData.length);
            byte[] wrong = victim.keyData.clone();
            wrong[wrong.length - 1]++;
            client.query("BEGIN; INSERT INTO t VALUES (1)");
            victim.send('Q', "COPY t FROM STDIN").until('G');
            cancel(wrong);
            assertEquals("C(COPY 1) Z(I)", victim.copyData("2\ta\n").send('c').until('Z'));
            victim.send('Q', "COPY t FROM STDIN").until('G');
            victim.copyData("1\ta\n").send('c').flush();
            cancel(victim.keyData);
            assertEquals("E(57014) Z(I)", victim.until('Z'));
        }
    }

    private void cancel(byte[] keyData) throws IOException {
        try (WireClient request = new WireClient(port)) {
            assertEquals("closed", request.startup(80_877_102, keyData).until('Z'));
        }
    }

    @Test
    void negotiatesProtocolVersion() throws IOException {
        try (WireClient newer = new WireClient(port)) {
            assertEquals(
                    "v(2:_pq_.x)",
                    newer.startup(VERSION_3_0 + 9999, "user", USER, "_pq_.x", "1", "")
                            .until('v'));
            assertEquals("Z(I)", newer.authenticate(TestServer.PASSWORD));
        }
    }

    @Test
    void copiesInAndOut() throws IOException {
        assertEquals("1 2 G(2)", client.run("COPY t FROM STDIN").send('S').until('G'));
        assertEquals(
                "C(COPY 2) Z(I)",
                client.copyData("1\ta\n2")
                        .send('H')
                        .send('S')
                        .copyData("")
                        .copyData("\tb\\nc\n\\.\n")
                        .send('c')
                        .sync());
        assertEquals("H(2) d(1,a\n) d(2,\"b\nc\"\n) c C(COPY 2) Z(I)", client.query("COPY t TO STDOUT (FORMAT csv)"));
        assertEquals("H(1) c C(COPY 0) Z(I)", client.query("COPY (SELECT 1 WHERE false) TO STDOUT"));
    }

    @Test
    void rollsBackFailedCopy() throws IOException {
        assertEquals(
                "G(2) E(57014) Z(I)",
                client.send('Q', "COPY t FROM STDIN")
                        .copyData("1\ta\n\\.\n")
                        .send('f', "no")
                        .until('Z'));
        assertEquals(
                "G(2) E(22P02) Z(I)",
                client.send('Q', "COPY t FROM STDIN")
                        .copyData("1\ta\nx\ta\n" + "2\tb\n".repeat(9000))
                        .copyData("3")
                        .send('c')
                        .until('Z'));
        assertEquals("T(20) D(0) C(SELECT 1) Z(I)", client.query("SELECT count(*) FROM t"));
    }

    @Test
    void sharesNamesWithSql() throws IOException {
        assertEquals(
                "1 E(42P05) Z(I)",
                client.parse("s", "INSERT INTO t VALUES ($1)").parse("s", "").sync());
        assertEquals("C(INSERT 0 1) C(DEALLOCATE ALL) Z(I)", client.query("EXECUTE s (1); DEALLOCATE ALL"));
        assertEquals(
                "3 E(26000) Z(I)", client.send('C', 'S', "s").bind("", "s", "2").sync());
        assertEquals(
                "1 2 C(DECLARE CURSOR) Z(I)",
                client.run("DECLARE c CURSOR WITH HOLD FOR SELECT id + $1 FROM t", "4")
                        .sync());
        assertEquals(
                "T(23) 1 2 D(5) C(FETCH 1) Z(I)",
                client.send('D', 'P', "c").run("FETCH 9 FROM c").sync());
    }

    @Test
    void answersEmptyAndMultipleStatements() throws IOException {
        assertEquals("I Z(I)", client.query("-- ping\n;"));
        assertEquals("1 2 I n Z(I)", client.run("").send('D', 'P', "").sync());
        assertEquals("E(42601) Z(I)", client.run("SELECT 1; SELECT 2").sync());
        assertEquals("C(VACUUM) Z(I)", client.query("vacuum t"));
        assertEquals(
                "1 2 C(CREATE INDEX) Z(I)",
                client.run("CREATE INDEX CONCURRENTLY ON t (v)").sync());
        assertEquals(
                "C(START TRANSACTION) C(SELECT 1) C(TRUNCATE TABLE) C(UPDATE 0) C(RESET) C(ROLLBACK) Z(I)",
                client.query(
                        "START TRANSACTION; CREATE TABLE u AS SELECT 1 a; TRUNCATE u; UPDATE u SET a = 2; RESET ALL; ABORT"));
    }

    @Test
    void listsCascadesInNotice() throws IOException {
        client.query(
                "CREATE TABLE a (n int); CREATE VIEW b AS TABLE a; CREATE VIEW c AS TABLE b; CREATE VIEW d AS TABLE c");
        assertEquals("N(NOTICE) C(DROP VIEW) Z(I)", client.query("DROP VIEW c CASCADE"));
        assertEquals("drop cascades to view d", client.error.get('M'));
        client.query("CREATE VIEW c AS TABLE b; DROP TABLE a CASCADE");
        assertEquals("drop cascades to 2 other objects", client.error.get('M'));
        assertEquals("drop cascades to view b\ndrop cascades to view c", client.error.get('D'));
        assertEquals(
                "C(CREATE TABLE) C(DROP TABLE) Z(I)", client.query("CREATE TABLE a (n int); DROP TABLE a CASCADE"));
    }

    @Test
    void sendsNoticesAtRequestedLevel() throws IOException {
        assertEquals(
                "N(NOTICE) C(CREATE TABLE) N(NOTICE) C(DROP TABLE) Z(I)",
                client.query("CREATE TABLE IF NOT EXISTS t (n int); DROP TABLE IF EXISTS nope"));
        assertEquals("table \"nope\" does not exist, skipping", client.error.get('M'));
        assertEquals(
                "C(SET) C(DROP TABLE) Z(I)",
                client.query("SET client_min_messages = warning; DROP TABLE IF EXISTS nope"));
    }

    @Test
    void changesDefaultModesInsideTransaction() throws IOException {
        assertEquals(
                "C(BEGIN) C(SET) C(DELETE 0) C(SET) C(COMMIT) Z(I)",
                client.query(
                        "BEGIN; SET default_transaction_read_only = on; DELETE FROM t; SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE; COMMIT"));
        assertEquals(
                "T(25) D(serializable) C(SHOW) E(25006) Z(I)",
                client.query("SHOW transaction_isolation; DELETE FROM t"));
        assertEquals(
                "C(CLOSE CURSOR ALL) C(UNLISTEN) C(SET) Z(I)", client.query("CLOSE ALL; UNLISTEN *; SET NAMES 'utf8'"));
    }

    @Test
    void reportsErrorFields() throws IOException {
        client.query("SELECT 'ä'; SELECT\n nope FROM t");
        assertEquals("21", client.error.get('P'));
        client.query("INSERT INTO t VALUES (1), (1)");
        assertEquals(
                List.of("public", "t", "t_pkey"),
                Stream.of('s', 't', 'n').map(client.error::get).toList());
        client.query("INSERT INTO t VALUES (NULL)");
        assertEquals("id", client.error.get('c'));
    }

    @Test
    void enforcesTimeouts() throws IOException {
        assertTrue(client.query("SET LOCAL statement_timeout = 20; SELECT pg_sleep(600)")
                .endsWith("E(57014) Z(I)"));
        client.query("BEGIN; INSERT INTO t VALUES (1); SET idle_in_transaction_session_timeout = 1");
        assertEquals("E(FATAL 25P03) closed", client.until('Z'));
        assertEquals("C(INSERT 0 1) Z(I)", other.query("INSERT INTO t VALUES (1)"));
    }

    @Test
    void closeJoinsConnectionThread() throws Exception {
        try (TestServer closing = new TestServer();
                WireClient listening = closing.logIn()) {
            listening.query("LISTEN c");
            Thread thread = Thread.getAllStackTraces().keySet().stream()
                    .filter(candidate -> candidate.getName().startsWith("tarn server " + closing.port + " connection"))
                    .findFirst()
                    .orElseThrow();
            // A thread needs its own monitor to terminate, and only Thread.join releases the monitor here.
            synchronized (thread) {
                closing.embedded.close();
                assertFalse(thread.isAlive());
            }
        }
    }
}
