package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.server.TestServer.assertState;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** COPY in the binary format that the PostgreSQL manual specifies. */
class BinaryCopyTest {
    static final String HEADER = "5047434f50590aff0d0a000000000000000000";
    private static final String SEVEN = "00020000000400000007";
    private static final String ROWS = SEVEN + "000000026162" + SEVEN + "ffffffff";

    @Test
    void copiesValidDataAndLoadsNothingFromInvalidData() throws Exception {
        try (TestServer server = new TestServer();
                Connection connection = server.connect("")) {
            CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            server.run("CREATE TABLE t (n int, v varchar(2))");
            assertState("22P04", () -> load(copy, ROWS));
            Map.of(
                            "0001",
                            "22P04",
                            "ffff00",
                            "22P04",
                            SEVEN + "0000000261",
                            "22P04",
                            SEVEN + "fffffffe",
                            "22P04",
                            SEVEN + "7fffffff",
                            "54000",
                            SEVEN + "00000003616263",
                            "22001",
                            "0002000000050000000000",
                            "22P03")
                    .forEach((tail, state) -> assertState(state, () -> load(copy, HEADER + ROWS + tail)));
            assertEquals(HEADER + "ffff", export(copy));

            assertEquals(2, load(copy, HEADER + ROWS + "ffff"));
            assertEquals("7,ab,7,null", server.run("TABLE t"));
            assertEquals(HEADER + ROWS + "ffff", export(copy));
            assertState("0A000", () -> server.run("COPY t TO STDOUT (FORMAT binary)"));
        }
    }

    @Test
    void copiesArrayBoundsAndNonFiniteNumerics() throws Exception {
        // PostgreSQL's array_send for the value below
        String array = "0000000200000001000006a4000000020000000000000002ffffffff"
                + "0000000800000000c00000000000000800000000d00000200000000800000000f0000020ffffffff";
        String data = HEADER + "000100000044" + array + "ffff";
        try (TestServer server = new TestServer();
                Connection connection = server.connect("")) {
            CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            server.run("CREATE TABLE t (a numeric[])");
            load(copy, data);
            assertEquals("[0:1][-1:0]={{NaN,Infinity},{-Infinity,NULL}}", server.run("TABLE t"));
            assertEquals(data, export(copy));
        }
    }

    @Test
    void copiesTypesOfExtensions() throws Exception {
        try (TestServer server = new TestServer();
                Connection connection = server.connect("")) {
            CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            server.run("CREATE EXTENSION citext; CREATE EXTENSION hstore; CREATE TABLE t (c citext, h hstore)");
            String row = "0002" + "0000000141" + "0000000d" + "00000001" + "000000016b" + "ffffffff";
            assertState("22P03", () -> load(copy, HEADER + row.replace("000000016b", "7fffffff6b") + "ffff"));
            assertState("22021", () -> load(copy, HEADER + row.replace("0141", "01ff") + "ffff"));
            assertEquals(1, load(copy, HEADER + row + "ffff"));
            assertEquals(HEADER + row + "ffff", export(copy));
            try (PreparedStatement query = connection.prepareStatement("SELECT h || ? FROM t WHERE c = 'a'")) {
                query.setObject(1, Map.of("k", "v"));
                ResultSet rows = query.executeQuery();
                rows.next();
                assertEquals(Map.of("k", "v"), rows.getObject(1));
            }
        }
    }

    private static long load(CopyManager copy, String hex) throws Exception {
        return copy.copyIn(
                "COPY t FROM STDIN (FORMAT binary)",
                new ByteArrayInputStream(HexFormat.of().parseHex(hex)),
                3);
    }

    private static String export(CopyManager copy) throws Exception {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        copy.copyOut("COPY t TO STDOUT BINARY", data);
        return HexFormat.of().formatHex(data.toByteArray());
    }
}
