package org.tarndb.snapshots.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Exchanges Parquet files with DuckDB through COPY. */
@Tag("interop")
class ParquetCopyTest {
    private static final String ROWS =
            "SELECT i, CASE WHEN i % 7 > 0 THEN md5(i::text) END s FROM generate_series(1, 30000) g (i)";
    private static final String SUMMARY = "SELECT count(*), count(s), sum(i), md5(string_agg(s, '' ORDER BY i)) FROM ";

    @TempDir
    Path directory;

    private Connection duck;
    private Connection tarn;
    private String file;

    @BeforeEach
    void connect() throws SQLException {
        file = "'" + directory.resolve("a.parquet") + "'";
        duck = DriverManager.getConnection("jdbc:duckdb:");
        tarn = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + directory);
        run(duck, "SET autoinstall_known_extensions = false");
        run(tarn, "SET TIME ZONE 'UTC'");
    }

    @AfterEach
    void close() throws SQLException {
        duck.close();
        tarn.close();
    }

    private static String run(Connection connection, String sql) throws SQLException {
        StringJoiner values = new StringJoiner(" ");
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        values.add(rows.getString(i));
                    }
                }
            }
        }
        return values.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            255::utinyint                               | smallint    | 255
            4294967295::uinteger                        | bigint      | 4294967295
            18446744073709551615::ubigint               | numeric     | 18446744073709551615
            -1.50::decimal(4,2)                         | numeric     | -1.50
            -1.5::decimal(38,3)                         | numeric     | -1.500
            0.1::float                                  | real        | 0.1
            3::double                                   | int         | 3
            '-infinity'::date                           | date        | -infinity
            '-infinity'::timestamp                      | timestamp   | -infinity
            '1969-12-31 23:59:59.123'::timestamp_ms     | timestamp   | 1969-12-31 23:59:59.123
            '1969-12-31 23:59:59.1234567'::timestamp_ns | timestamp   | 1969-12-31 23:59:59.123457
            '2024-03-04 10:00:00+02'::timestamptz       | timestamptz | 2024-03-04 08:00:00+00
            '10:00:01.5'::time                          | time        | 10:00:01.5
            interval '14 months 3 days 1.5 seconds'     | interval    | 1 year 2 mons 3 days 00:00:01.5
            '\\x00a'::blob                              | bytea       | \\x0061
            ['a b', NULL, 'NULL']                       | text[]      | {"a b",NULL,"NULL"}
            []::int[]                                   | jsonb       | []
            NULL::int[]                                 | int[]       | null
            [[1], [], NULL]                             | jsonb       | [[1], [], null]
            [{'a': 1.5, 'b': {'c': 'x'}}]               | jsonb       | [{"a": 1.5, "b": {"c": "x"}}]
            map([1, 2], [true, NULL])                   | jsonb       | {"1": true, "2": null}
            """)
    void readsValuesOfDuckDb(String value, String type, String expected) throws SQLException {
        run(duck, "COPY (SELECT " + value + " AS v) TO " + file);
        run(tarn, "CREATE TABLE t (v " + type + "); COPY t FROM " + file + " (FORMAT parquet, HEADER MATCH)");
        assertEquals(expected, run(tarn, "SELECT v::text FROM t"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            boolean        | true                                 | BOOLEAN
            bigint         | -9223372036854775808                 | BIGINT
            real           | 0.1                                  | FLOAT
            numeric(30,2)  | -1.50                                | DECIMAL(30,2)
            numeric        | 1.10                                 | VARCHAR
            text           | Größe                                | VARCHAR
            date           | -infinity                            | DATE
            time           | 10:00:01.5                           | TIME
            timestamp      | 1969-12-31 23:59:59.123456           | TIMESTAMP
            timestamp      | -infinity                            | TIMESTAMP
            uuid           | fb5e0f6e-0000-0000-0000-000000000001 | UUID
            int[]          | {1,NULL}                             | VARCHAR
            jsonb          | {"a": 1}                             | VARCHAR
            """)
    void writesValuesForDuckDb(String type, String value, String duckType) throws SQLException {
        run(tarn, "CREATE TABLE t (v " + type + "); INSERT INTO t VALUES ('" + value + "'), (NULL)");
        run(tarn, "COPY t TO " + file + " (FORMAT parquet)");
        assertEquals(
                duckType + " " + value + " " + duckType + " null", run(duck, "SELECT typeof(v), v::text FROM " + file));
        run(tarn, "TRUNCATE t; COPY t FROM " + file + " (FORMAT parquet)");
        assertEquals(value + " null", run(tarn, "SELECT v::text FROM t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"snappy", "gzip", "lz4_raw", "uncompressed", "zstd, PARQUET_VERSION v2"})
    void readsCompressedRowGroups(String compression) throws SQLException {
        run(duck, "COPY (" + ROWS + ") TO " + file + " (ROW_GROUP_SIZE 10000, COMPRESSION " + compression + ")");
        run(tarn, "CREATE TABLE t (i int, s text); COPY t FROM " + file + " (FORMAT parquet)");
        assertEquals(run(duck, SUMMARY + file), run(tarn, SUMMARY + "t"));
    }

    @Test
    void copiesOverTheNetwork() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path path = directory.resolve("a.parquet");
        run(duck, "COPY (" + ROWS + ") TO " + file);
        String expected = run(duck, SUMMARY + file);
        try (Connection host = DriverManager.getConnection("jdbc:tarn:mem:parquet;listen=127.0.0.1:" + port)) {
            run(host, "CREATE TABLE t (i int, s text); CREATE USER ann SUPERUSER PASSWORD 'secret'");
            try (Connection client = DriverManager.getConnection(
                    "jdbc:postgresql://127.0.0.1:" + port + "/" + run(host, "SELECT current_database()"),
                    "ann",
                    "secret")) {
                CopyManager copy = client.unwrap(PGConnection.class).getCopyAPI();
                String load = "COPY t FROM STDIN (FORMAT parquet)";
                byte[] bytes = Files.readAllBytes(path);
                assertEquals(
                        "22P04",
                        assertThrows(
                                        SQLException.class,
                                        () -> copy.copyIn(load, new ByteArrayInputStream(bytes, 0, 100_000)))
                                .getSQLState());
                assertEquals(30_000, copy.copyIn(load, new ByteArrayInputStream(bytes)));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                assertEquals(30_000, copy.copyOut("COPY t TO STDOUT (FORMAT parquet)", out));
                Files.write(path, out.toByteArray());
            }
        }
        assertEquals(expected, run(duck, SUMMARY + file));
    }
}
