package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** Tests {@code log_min_duration_statement} through the JDK's logging back end. */
class SlowStatementLogTest {
    @Test
    void logsEachStatementOnceWithoutValues() throws SQLException {
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger("org.tarndb.statement");
        logger.setFilter(entry ->
                !logged.add(entry.getMessage().replaceFirst("^duration: [\\d.]+ ms  database: mem:  statement: ", "")));
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;log_min_duration_statement=0ms");
                PreparedStatement query = connection.prepareStatement("SELECT upper(?)")) {
            column(
                    connection,
                    "SELECT 'secret', E'sec\\'ret', $x$secret$x$, N'secret', U&'secret', /* secret */\n1.5e3");
            column(connection, "SELECT $$" + "secret ".repeat(1000) + "$$");
            query.setString(1, "secret");
            query.executeQuery().close();
            assertState("42P01", () -> run(connection, "DROP TABLE missing"));
            run(connection, "SET log_min_duration_statement = '1h'");
            column(connection, "SELECT 1");
        } finally {
            logger.setFilter(null);
        }
        assertEquals(
                List.of(
                        "SELECT ?, ?, ?, ?, ?, ?",
                        "SELECT ? ...",
                        "SELECT upper(?)",
                        "DROP TABLE missing",
                        "SET log_min_duration_statement = ?"),
                logged);
    }
}
