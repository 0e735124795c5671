package org.tarndb.snapshots.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.NanoTime;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.jdbc.CopyStreams;
import org.tarndb.storage.env.FileSystem;

/** Tests of COPY in Parquet format on an embedded connection. */
class ParquetCopySqlTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void export() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:");
        statement = connection.createStatement();
        statement.unwrap(CopyStreams.class).setCopyOutputStream(output);
        statement.execute("CREATE TABLE t (n int, s text); INSERT INTO t VALUES (1, '1'), (2, 'x'), (3, NULL)");
        assertEquals(3, statement.executeUpdate("COPY t TO STDOUT (FORMAT parquet)"));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private int run(String sql, byte[] input) throws SQLException {
        statement.unwrap(CopyStreams.class).setCopyInputStream(new ByteArrayInputStream(input));
        return statement.executeUpdate(sql);
    }

    @Test
    void appliesConditionAndSkipsInvalidRows() throws SQLException {
        statement.execute("CREATE TABLE u (a int, b int)");
        assertEquals(1, run("COPY u FROM STDIN (FORMAT parquet, ON_ERROR ignore) WHERE a > 1", output.toByteArray()));
        assertEquals(1, statement.executeUpdate("DELETE FROM u WHERE a = 3 AND b IS NULL"));
    }

    /** The microseconds are those of int96_from_spark.parquet in Apache's parquet-testing, encoded as Spark does. */
    @ParameterizedTest
    @ValueSource(longs = {1704141296123456L, 253402225200000000L, 9089380393200000000L})
    void readsInt96TimestampsOfSpark(long micros, @TempDir Path directory) throws Exception {
        long microsPerDay = 86_400_000_000L;
        long julian = micros + 2_440_588 * microsPerDay;
        MessageType schema = MessageTypeParser.parseMessageType("message m { required int96 a; }");
        Path file = directory.resolve("a.parquet");
        try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(new LocalOutput(FileSystem.local(), file))
                .withConf(new PlainParquetConfiguration())
                .withType(schema)
                .withCodecFactory(new ZstdCodec(() -> {}))
                .withCompressionCodec(CompressionCodecName.ZSTD)
                .build()) {
            writer.write(new SimpleGroup(schema)
                    .append("a", new NanoTime((int) (julian / microsPerDay), julian % microsPerDay * 1000)));
        }
        statement.execute("CREATE TABLE u (a timestamp)");
        run("COPY u FROM STDIN (FORMAT parquet)", Files.readAllBytes(file));
        assertEquals(
                1,
                statement.executeUpdate(
                        "DELETE FROM u WHERE a = timestamp 'epoch' + interval '" + micros + " microseconds'"));
    }

    @Test
    void copiesEmptyResultOfAnyType() throws SQLException {
        output.reset();
        statement.execute("COPY (SELECT NULL, 't'::regclass WHERE false) TO STDOUT (FORMAT parquet)");
        assertEquals(0, run("COPY t FROM STDIN (FORMAT parquet)", output.toByteArray()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            COPY t (n) FROM STDIN (FORMAT parquet)                  | 22P04
            COPY t (s, n) FROM STDIN (FORMAT parquet, HEADER MATCH) | 22P04
            COPY t (s, n) FROM STDIN (FORMAT parquet)               | 22P02
            COPY t FROM STDIN (FORMAT parquet, NULL 'x')            | 42601
            COPY (SELECT n, n FROM t) TO STDOUT (FORMAT parquet)    | 42701
            COPY (SELECT FROM t) TO STDOUT (FORMAT parquet)         | 0A000
            COPY t TO '/t.parquet' (FORMAT parquet)                 | 42501
            """)
    void rejectsStatement(String sql, String state) {
        assertEquals(
                state,
                assertThrows(SQLException.class, () -> run(sql, output.toByteArray()))
                        .getSQLState());
    }

    @Test
    void failedExportIsNotAValidFile() {
        output.reset();
        assertThrows(
                SQLException.class,
                () -> statement.execute(
                        "COPY (SELECT 1 / (5000 - i), 'x' FROM generate_series(1, 5000) i) TO STDOUT (FORMAT parquet)"));
        assertEquals(
                "22P04",
                assertThrows(SQLException.class, () -> run("COPY t FROM STDIN (FORMAT parquet)", output.toByteArray()))
                        .getSQLState());
    }

    @Test
    void damageNeverCausesInternalError() {
        byte[] file = output.toByteArray();
        int rejected = 0;
        for (int i = 0; i < file.length; i += 3) {
            byte[] damaged = i < 12 ? Arrays.copyOf(file, i) : file.clone();
            if (i >= 12) {
                damaged[i] ^= (byte) (1 << (i % 8));
            }
            try {
                run("COPY t FROM STDIN (FORMAT parquet)", damaged);
            } catch (SQLException e) {
                assertFalse(e.getSQLState().startsWith("XX"), e.toString());
                rejected++;
            }
        }
        assertTrue(rejected > 4);
    }
}
