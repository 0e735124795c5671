package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Changes a column's type after a statement's parameters are set. The extended tier runs this on PostgreSQL. */
@Tag("both-tiers")
class ParameterRetypingTest {
    private enum Timing {
        BEFORE_EXECUTION,
        BEFORE_BATCH,
        DURING_LOCK_WAIT
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        date        | timestamp   | UPDATE retyped SET c = ?                 | 2020-01-02 12:04:05
        timestamp   | timestamptz | UPDATE retyped SET c = ?                 | 2020-01-02 03:04:05+00
        timestamptz | timestamp   | INSERT INTO retyped VALUES (?)           | 2020-01-02 12:04:05
        date        | timestamptz | INSERT INTO retyped VALUES (?)           | 2020-01-02 03:04:05+00
        date        | timestamp   | UPDATE retyped SET c = ? ONLINE          | 2020-01-02 12:04:05
        numeric     | int         | UPDATE retyped SET c = 7 WHERE c = ?     | 6
        int         | numeric     | UPDATE retyped SET c = ?                 | 5.5
        numeric     | int         | UPDATE retyped SET c = (c - c + 2) * ?   | 11
        """)
    void usesTypesOfCurrentSchema(String before, String after, String sql, String expected) throws Exception {
        String url = ExternalPrograms.ENABLED ? PostgresServer.url() : "jdbc:tarn:mem:retyped";
        boolean isNumber = expected.length() < 4;
        for (Timing timing : Timing.values()) {
            try (Connection writer = DriverManager.getConnection(url);
                    Connection admin = DriverManager.getConnection(url)) {
                run(writer, "SET TIME ZONE 'UTC'");
                run(admin, "DROP TABLE IF EXISTS retyped");
                run(admin, "CREATE TABLE retyped AS SELECT " + (isNumber ? "6::" : "NULL::") + before + " AS c");
                PreparedStatement statement =
                        writer.prepareStatement(ExternalPrograms.ENABLED ? sql.replace("ONLINE", "") : sql);
                if (isNumber) {
                    statement.setBigDecimal(1, new BigDecimal("5.5"));
                } else {
                    Timestamp value = Timestamp.from(Instant.parse("2020-01-02T03:04:05Z"));
                    statement.setTimestamp(1, value, Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
                    value.setTime(0);
                }
                for (int i = 0; i < 3 && timing == Timing.BEFORE_BATCH; i++) {
                    statement.addBatch();
                }
                FutureTask<?> write =
                        new FutureTask<>(timing == Timing.BEFORE_BATCH ? statement::executeBatch : statement::execute);
                admin.setAutoCommit(false);
                run(admin, "ALTER TABLE retyped ALTER c TYPE " + after);
                if (timing == Timing.DURING_LOCK_WAIT) {
                    new Thread(write).start();
                    Sql.await(() -> !column(admin, "SELECT 1 FROM pg_locks WHERE NOT granted")
                            .isEmpty());
                }
                admin.setAutoCommit(true);
                write.run();
                write.get();
                assertValues(expected, writer, timing);
                statement.execute();
                assertValues(expected, writer, timing);
                run(admin, "DROP TABLE retyped");
            }
        }
    }

    private static void assertValues(String expected, Connection connection, Timing timing) throws SQLException {
        assertEquals(
                List.of(expected),
                column(connection, "SELECT DISTINCT c::text FROM retyped WHERE c IS NOT NULL"),
                timing.name());
    }
}
