package org.tarndb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpringDatabaseTest {
    @ParameterizedTest
    @CsvSource({"false, 1, 1000", "false, 980, 1030", "false, 1000, 1050", "true, 1, 1050", "true, 2000, 2050"})
    void sequencePassesAllocatedBlockButNeverMovesBack(boolean isCalled, long allocated, long next)
            throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE s INCREMENT 50; SELECT setval('s', 1000, " + isCalled + ")");
            SpringDatabase.advanceSequences(connection, Map.of("public.s", allocated, "missing.s", 1L));
            ResultSet value = statement.executeQuery("SELECT nextval('s')");
            value.next();
            assertEquals(next, value.getLong(1));
        }
    }
}
