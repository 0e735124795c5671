package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the path of a write short enough to follow in a debugger. */
class StatementPathTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reachesTransactionInSevenFrames(boolean autoCommit) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            connection.createStatement().execute("CREATE TABLE t (id int PRIMARY KEY)");
            connection.setAutoCommit(autoCommit);
            PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (1 / ?)");
            insert.setInt(1, 0);
            Throwable error =
                    assertThrows(SQLException.class, insert::executeUpdate).getCause();

            List<StackTraceElement> frames = Stream.of(error.getStackTrace())
                    .takeWhile(frame -> frame.getClassName().startsWith("org.tarndb."))
                    .dropWhile(frame -> !frame.toString().contains(".Transaction.execute("))
                    .skip(1)
                    .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                    .toList();
            assertTrue(!frames.isEmpty() && frames.size() <= 7, frames::toString);
        }
    }
}
