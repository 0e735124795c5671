package org.tarndb.vector;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PGobject;

/** Tests what the SQL scripts cannot: JDBC, the protocol, dumps and published tables. */
class VectorTest {
    /** The results of pgvector's {@code vector_send} and {@code halfvec_send} for {@code [1.5,-2]}. */
    private static final String VECTOR = "000200003fc00000c0000000";

    private static final String HALFVEC = "000200003e00c000";

    @TempDir
    Path directory;

    private Connection db;

    @BeforeEach
    void open() throws SQLException {
        db = DriverManager.getConnection("jdbc:tarn:" + directory + "/db;sync=off;allowed_locations=*;listen=0");
        run(db, "CREATE EXTENSION vector", "CREATE TABLE t (v vector(2), h halfvec(2))");
    }

    @AfterEach
    void close() throws SQLException {
        db.close();
    }

    static String run(Connection connection, String... statements) throws SQLException {
        StringJoiner values = new StringJoiner(" ");
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                if (statement.execute(sql)) {
                    for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values.toString();
    }

    static void assertState(String expected, Executable action) {
        SQLException error = assertThrows(SQLException.class, action);
        assertEquals(expected, error.getSQLState(), error.getMessage());
    }

    private static PGobject pgObject(String type, String text) throws SQLException {
        PGobject object = new PGobject();
        object.setType(type);
        object.setValue(text);
        return object;
    }

    private Connection connectRemotely() throws SQLException {
        String port = run(db, "ALTER USER tarn PASSWORD 'secret'", "SHOW port");
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/tarn", "tarn", "secret");
    }

    @Test
    void acceptsAndReturnsJavaValues() throws SQLException {
        float[] expected = {1.5f, -2};
        try (PreparedStatement insert = db.prepareStatement("INSERT INTO t VALUES (?, ?)");
                PreparedStatement select = db.prepareStatement(
                        "SELECT v, h, cosine_distance(v, ?) FROM t WHERE h = ? ORDER BY v <-> ? LIMIT 1")) {
            for (Object value : List.of(expected, new double[] {1.5, -2}, "[1.5,-2]", pgObject("vector", "[1.5,-2]"))) {
                run(db, "DELETE FROM t");
                insert.setObject(1, value);
                insert.setObject(2, value);
                insert.execute();
                for (int i = 1; i <= 3; i++) {
                    select.setObject(i, value);
                }
                ResultSet row = select.executeQuery();
                assertTrue(row.next());
                ((float[]) row.getObject(1))[0] = 9; // The caller owns the array.
                assertArrayEquals(expected, (float[]) row.getObject(1));
                assertArrayEquals(expected, row.getObject(2, float[].class));
                assertEquals(0, row.getDouble(3));
                assertEquals(float[].class.getName(), row.getMetaData().getColumnClassName(1));
                assertEquals("vector", row.getMetaData().getColumnTypeName(1));
            }
            for (Object value : List.of(new float[] {1}, new float[] {1, Float.NaN}, "[1]")) {
                insert.setObject(1, value);
                assertState("22000", insert::execute);
                insert.addBatch();
                assertState("22000", insert::executeBatch);
            }
        }
    }

    @Test
    void acceptsParametersOverProtocol() throws SQLException {
        try (Connection remote = connectRemotely();
                PreparedStatement insert = remote.prepareStatement("INSERT INTO t VALUES (?, ?) RETURNING v <+> h")) {
            insert.setObject(1, pgObject("vector", "[1,2]"));
            insert.setObject(2, new float[] {2, 4});
            ResultSet row = insert.executeQuery();
            assertTrue(row.next());
            assertEquals(3, row.getDouble(1));
            insert.setObject(1, pgObject("vector", "[1]"));
            assertState("22000", insert::executeQuery);
        }
    }

    @Test
    void usesBinaryFormatOfPgvector() throws Exception {
        try (Connection remote = connectRemotely()) {
            CopyManager copy = remote.unwrap(PGConnection.class).getCopyAPI();
            copyIn(copy, VECTOR, HALFVEC);
            assertEquals("[1.5,-2] [1.5,-2]", run(remote, "SELECT v FROM t", "SELECT h FROM t"));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            copy.copyOut("COPY t TO STDOUT (FORMAT binary)", out);
            assertArrayEquals(copyData(VECTOR, HALFVEC), out.toByteArray());
            for (String invalid :
                    List.of("000100003fc00000", "000200003fc000007fc00000", "000200013fc00000c0000000", "00000000")) {
                assertState("22000", () -> copyIn(copy, invalid, HALFVEC));
            }
            assertState("22000", () -> copyIn(copy, VECTOR, "000200003e007c00"));
            assertState("22P03", () -> copyIn(copy, VECTOR + "00", HALFVEC));
        }
    }

    private static void copyIn(CopyManager copy, String vector, String halfvec) throws Exception {
        copy.copyIn("COPY t FROM STDIN (FORMAT binary)", new ByteArrayInputStream(copyData(vector, halfvec)));
    }

    private static byte[] copyData(String vector, String halfvec) {
        return HexFormat.of()
                .parseHex("5047434f50590aff0d0a00%016x0002%08x%s%08x%sffff"
                        .formatted(0, vector.length() / 2, vector, halfvec.length() / 2, halfvec));
    }

    @Test
    void dumpRestoresModifiers() throws SQLException {
        run(
                db,
                "CREATE DOMAIN d AS vector(4)[]",
                "CREATE INDEX ON t ((v::halfvec(2)))",
                "CREATE INDEX ON t USING hnsw (h halfvec_ip_ops) WITH (m = 8)",
                "CREATE INDEX ON t USING ivfflat (v)",
                "CREATE VIEW mean AS SELECT avg(v)::vector(2) <-> '[1,2]' AS distance FROM t");
        try (Connection copy = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = db.createStatement();
                ResultSet script = statement.executeQuery("SHOW CREATE DATABASE")) {
            while (script.next()) {
                if (!script.getString(1).startsWith("COPY")) {
                    run(copy, script.getString(1));
                }
            }
            assertEquals(run(db, "SHOW CREATE DATABASE"), run(copy, "SHOW CREATE DATABASE"));
            assertEquals("1", run(copy, "INSERT INTO t VALUES ('[1,3]')", "TABLE mean"));
            assertState("22000", () -> run(copy, "INSERT INTO t (h) VALUES ('[1]')"));
            assertState("22000", () -> run(copy, "SELECT '{[1]}'::d"));
        }
    }

    @Test
    void publishesTextForm() throws SQLException {
        String location = "'" + directory.resolve("t") + "'";
        run(db, "INSERT INTO t VALUES ('[0.1,2]', '[3,4]')", "PUBLISH TABLE t TO " + location);
        assertEquals("[0.1,2,3,4]", run(db, "SELECT v::vector || h::vector FROM snapshot(" + location + ")"));
    }

    @Test
    void roundsToNearestHalfWithTiesToEven() {
        for (short bits = 0; bits < 0x7BFF; bits++) {
            float value = HalfFloats.toFloat(bits);
            float middle = (value + HalfFloats.toFloat((short) (bits + 1))) / 2;
            assertEquals(
                    bits < 1024 ? Math.scalb((float) bits, -24) : Math.scalb(1024f + bits % 1024, bits / 1024 - 25),
                    value);
            assertEquals((short) (bits | 0x8000), HalfFloats.toBits(-value));
            assertEquals(bits, HalfFloats.toBits(Math.nextDown(middle)));
            assertEquals(bits + bits % 2, HalfFloats.toBits(middle));
            assertEquals(bits + 1, HalfFloats.toBits(Math.nextUp(middle)));
        }
    }
}
