package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.core.BaseConnection;
import org.postgresql.util.PGBinaryObject;
import org.postgresql.util.PGobject;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.TypeSamples;

/** Takes the {@link TypeSamples} through keys, both drivers, both wire formats and the formats of COPY. */
@Tag("both-tiers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TypeInterfacesTest {
    private static final Set<String> UNORDERED = Set.of("jsonpath", "point", "pg_snapshot", "txid_snapshot");

    private final TestServer server = new TestServer();
    private final Connection remote = server.connect("prepareThreshold=-1&binaryTransfer=false");

    TypeInterfacesTest() throws SQLException {}

    @AfterAll
    void close() throws SQLException {
        remote.close();
        server.close();
    }

    static List<TypeSamples> samples() {
        return Sweep.sample(TypeSamples.all(), 8);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void worksThroughProtocol(TypeSamples samples) throws Exception {
        checkProtocol(remote, samples);
    }

    @Test
    @Tag("interop")
    void samplesMatchPostgres() throws Exception {
        try (Connection connection = DriverManager.getConnection(PostgresServer.url())) {
            run(
                    connection,
                    "CREATE DATABASE samples TEMPLATE template0 LOCALE_PROVIDER builtin BUILTIN_LOCALE 'C.UTF-8'");
        }
        String url = PostgresServer.url().replace("/postgres?", "/samples?prepareThreshold=-1&binaryTransfer=false&");
        try (Connection connection = DriverManager.getConnection(url)) {
            for (TypeSamples samples : TypeSamples.all()) {
                checkProtocol(connection, samples);
                checkKeys(connection, samples);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void worksInEmbeddedDriver(TypeSamples samples) throws SQLException {
        Connection connection = server.embedded;
        insertTexts(connection, samples);
        try (PreparedStatement select = connection.prepareStatement(
                        "SELECT v, ?::regtype = '" + samples + "'::regtype FROM t WHERE id = ?");
                PreparedStatement update = connection.prepareStatement("UPDATE t SET v = ? WHERE id = ?")) {
            select.setString(1, select.getMetaData().getColumnTypeName(1));
            for (int id = 0; id < samples.texts().size(); id++) {
                select.setInt(2, id);
                ResultSet row = select.executeQuery();
                assertTrue(row.next() && row.getBoolean(2));
                // The default class for timetz, java.sql.Time, has no offset.
                update.setObject(
                        1, samples.type().equals("timetz") ? row.getObject(1, OffsetTime.class) : row.getObject(1));
                update.setInt(2, id);
                update.execute();
            }
        }
        assertContents(connection, samples);
        run(connection, "SET work_mem = '100B'");
        checkKeys(connection, samples);
        run(connection, "RESET work_mem");
    }

    @Test
    void convertsInetAddresses() throws Exception {
        try (PreparedStatement select = server.embedded.prepareStatement("SELECT ? + 1, inet_client_addr()")) {
            select.setObject(1, InetAddress.getByName("2001:db8::1"));
            ResultSet row = select.executeQuery();
            assertTrue(row.next() && row.getObject(2) == null);
            assertEquals(InetAddress.getByName("2001:db8::2"), row.getObject(1, InetAddress.class));
        }
        assertEquals(
                "127.0.0.1,127.0.0.1," + server.port,
                run(
                        remote,
                        "SELECT client_addr, inet_server_addr(), inet_server_port() FROM pg_stat_activity"
                                + " WHERE client_addr = inet_client_addr() AND client_port = inet_client_port()"));
    }

    private static void insertTexts(Connection connection, TypeSamples samples) throws SQLException {
        run(connection, "SET TIME ZONE 'UTC'");
        run(connection, TypeSamples.CREATE_EXTENSIONS);
        run(connection, "DROP TABLE IF EXISTS t");
        run(connection, "CREATE TABLE t (id int, v " + samples.type() + ")");
        insert(connection, samples.texts());
        assertContents(connection, samples);
    }

    private static void insert(Connection connection, List<?> values) throws SQLException {
        run(connection, "DELETE FROM t");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
            for (int id = values.size() - 1; id >= 0; id--) {
                insert.setInt(1, id);
                insert.setObject(2, values.get(id), Types.OTHER);
                insert.execute();
            }
        }
    }

    private static void assertContents(Connection connection, TypeSamples samples) throws SQLException {
        assertEquals(String.join(",", samples.texts()), run(connection, "SELECT v FROM t ORDER BY id"));
    }

    /** Checks sorting, hashing, a primary key, and a descending index on a domain over the type. */
    private static void checkKeys(Connection connection, TypeSamples samples) throws SQLException {
        if (UNORDERED.contains(samples.type())) {
            return;
        }
        String operator = samples.type().equals("hstore") ? " #%s# " : " %s ";
        String ascending = String.join(",", samples.texts());
        assertEquals(ascending, run(connection, "SELECT v FROM t ORDER BY v"));
        assertEquals(
                ascending, run(connection, "SELECT v FROM (TABLE t UNION TABLE t) u JOIN t USING (v) ORDER BY t.id"));
        run(connection, "CREATE DOMAIN d AS " + samples.type());
        run(connection, "CREATE TABLE k (id int, v " + samples.type() + " PRIMARY KEY, w d)");
        run(connection, "INSERT INTO k SELECT id, v, v FROM t");
        run(connection, "CREATE UNIQUE INDEX ON k (w DESC)");
        assertEquals(ascending, run(connection, "SELECT v FROM k ORDER BY v"));
        assertEquals(
                ascending,
                run(
                        connection,
                        "SELECT w FROM k WHERE w" + operator.formatted(">=") + samples.literal(0) + " ORDER BY w"));
        String second = samples.literal(1);
        assertEquals(
                "1,0",
                run(
                        connection,
                        "SELECT id, (SELECT id FROM k WHERE v" + operator.formatted("<") + second
                                + ") FROM k WHERE w = " + second));
        assertState("23505", () -> run(connection, "UPDATE k SET w = " + second + " WHERE id = 0"));
        run(connection, "DROP TABLE k");
        run(connection, "DROP DOMAIN d");
    }

    private static void checkProtocol(Connection connection, TypeSamples samples) throws Exception {
        insertTexts(connection, samples);
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        for (String format : List.of("text", "csv", "binary")) {
            ByteArrayOutputStream data = new ByteArrayOutputStream();
            copy.copyOut("COPY (SELECT * FROM t ORDER BY id) TO STDOUT (FORMAT " + format + ")", data);
            if (format.equals("binary")) {
                assertArrayEquals(binaryCopy(samples), data.toByteArray());
            }
            run(connection, "DELETE FROM t");
            copy.copyIn("COPY t FROM STDIN (FORMAT " + format + ")", new ByteArrayInputStream(data.toByteArray()));
            assertContents(connection, samples);
        }

        String name = run(connection, "SELECT typname FROM pg_type WHERE oid = '" + samples.type() + "'::regtype");
        int oid = Integer.parseInt(run(connection, "SELECT '" + name + "'::regtype::oid"));
        var executor = connection.unwrap(BaseConnection.class).getQueryExecutor();
        executor.addBinarySendOid(oid);
        executor.addBinaryReceiveOid(oid);
        insert(
                connection,
                samples.binaries().stream()
                        .map(bytes -> new BinaryValue(name, bytes))
                        .toList());
        // The driver caches the formats of a statement by its text.
        try (PreparedStatement select = connection.prepareStatement("SELECT v FROM t ORDER BY id -- " + samples)) {
            ResultSet rows = select.executeQuery();
            for (byte[] expected : samples.binaries()) {
                assertTrue(rows.next());
                assertArrayEquals(expected, rows.getBytes(1));
            }
        }
        executor.removeBinarySendOid(oid);
        executor.removeBinaryReceiveOid(oid);
        assertContents(connection, samples);
    }

    private static byte[] binaryCopy(TypeSamples samples) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(HexFormat.of().parseHex(BinaryCopyTest.HEADER));
        for (int id = 0; id < samples.binaries().size(); id++) {
            out.writeShort(2);
            out.writeInt(Integer.BYTES);
            out.writeInt(id);
            out.writeInt(samples.binaries().get(id).length);
            out.write(samples.binaries().get(id));
        }
        out.writeShort(-1);
        return bytes.toByteArray();
    }

    /** A parameter that the PostgreSQL driver sends as the given bytes. */
    @SuppressWarnings("serial")
    private static final class BinaryValue extends PGobject implements PGBinaryObject {
        private final byte[] bytes;

        BinaryValue(String type, byte[] bytes) {
            setType(type);
            this.value = "not the text form";
            this.bytes = bytes;
        }

        @Override
        public void setByteValue(byte[] value, int offset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int lengthInBytes() {
            return bytes.length;
        }

        @Override
        public void toBytes(byte[] destination, int offset) {
            System.arraycopy(bytes, 0, destination, offset, bytes.length);
        }
    }
}
