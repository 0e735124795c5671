package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Type changes between the messages of one statement. PostgreSQL's locks would delay them, so no value may change. */
class TypeChangeTest {
    private static final int VERSION_3_0 = 3 << 16;

    private TestServer server;
    private WireClient client;

    @BeforeEach
    void start() throws Exception {
        server = new TestServer();
        client = new WireClient(server.port).startup(VERSION_3_0, "user", "tarn", "TimeZone", "Asia/Tokyo", "");
        client.authenticate(TestServer.PASSWORD);
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    private void awaitReply(char type) throws IOException {
        client.send('H').until(type);
    }

    private static void assertRetryable(String reply) {
        assertTrue(reply.contains("40001"), reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timestamp | timestamptz USING v AT TIME ZONE 'UTC' | 2020-01-01 10:00+00 | true
        real      | float8                                 | 0.1                 | true
        text      | int USING v::int                       | 7                   | true
        int       | bigint                                 | 7                   | false
        int       | numeric                                | 7                   | false
        varchar   | text                                   | ab                  | false
        char(2)   | char(4)                                | ab                  | false""")
    void unnamedStatementDoesNotMisreadArgument(String from, String to, String value, boolean fails) throws Exception {
        for (boolean isBound : new boolean[] {false, true}) {
            server.run("DROP TABLE IF EXISTS t; CREATE TABLE t (v " + from + ")");
            client.parse("", "INSERT INTO t VALUES ($1)");
            if (isBound) {
                client.bind("", "", value);
            }
            awaitReply(isBound ? '2' : '1');
            server.run("ALTER TABLE t ALTER v TYPE " + to);
            String reply = (isBound ? client : client.bind("", "", value))
                    .execute("", 0)
                    .sync();
            if (fails) {
                assertRetryable(reply);
                client.run("INSERT INTO t VALUES ($1)", value).sync();
            }
            assertEquals("1,1", server.run("SELECT count(*), count(*) FILTER (WHERE v = '" + value + "') FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void binaryCopyRejectsDataForEarlierType(boolean isDescribed) throws Exception {
        String copy = "COPY t FROM STDIN (FORMAT binary)";
        server.run("CREATE TABLE t (v bigint)");
        client.query("BEGIN");
        client.parse("", isDescribed ? "SELECT v FROM t" : copy).sync();
        server.run("ALTER TABLE t ALTER v TYPE float8");
        // CopyFail ends a transfer that has started wrongly.
        assertRetryable((isDescribed ? client.parse("", copy) : client)
                .bind("", "")
                .execute("", 0)
                .send('f', "started")
                .sync());
    }

    @Test
    void automaticRetryDoesNotHideChangeAfterBind() throws Exception {
        server.run("CREATE TABLE t (v bigint)");
        client.parse("", "COPY t FROM STDIN (FORMAT binary)").bind("", "");
        awaitReply('2');
        server.run("ALTER TABLE t ALTER v TYPE float8");
        assertRetryable(client.execute("", 0).send('f', "started").sync());
    }

    /** Runs a prepared binary COPY with a header and a trailer, but no rows. */
    private String copyNothing(String statement) throws IOException {
        byte[] data = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0\377\377".getBytes(StandardCharsets.ISO_8859_1);
        return client.bind("", statement)
                .execute("", 0)
                .send('d', data)
                .send('c')
                .sync();
    }

    @ParameterizedTest
    @CsvSource({"ADD z int, false", "ALTER s TYPE text, false", "ALTER v TYPE float8, true"})
    void namedBinaryCopyFailsAtMostOnce(String change, boolean fails) throws Exception {
        server.run("CREATE TABLE t (v bigint, s varchar(9))");
        client.parse("copy", "COPY t FROM STDIN (FORMAT binary)").sync();
        server.run("ALTER TABLE t " + change);
        if (fails) {
            assertRetryable(copyNothing("copy"));
        }
        String reply = copyNothing("copy");
        assertTrue(reply.contains("COPY 0"), reply);
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "w"})
    void binaryCopyIgnoresQueryOfEarlierTransaction(String target) throws Exception {
        server.run("""
                CREATE TABLE t (v bigint);
                CREATE VIEW w AS SELECT 1 AS v;
                CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
                CREATE TRIGGER f INSTEAD OF INSERT ON w FOR EACH ROW EXECUTE FUNCTION f()""");
        client.parse("begin", "BEGIN").run("SELECT v FROM t").sync();
        server.run("ALTER TABLE t ALTER v TYPE float8");
        client.bind("", "begin").execute("", 0).parse("", "COPY " + target + " FROM STDIN (FORMAT binary)");
        String reply = copyNothing("");
        assertTrue(reply.contains("COPY 0"), reply);
    }
}
