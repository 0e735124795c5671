package org.tarndb.snapshots.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.jdbc.CopyStreams;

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
