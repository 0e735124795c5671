package org.tarndb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;

/** The example of the testing guide. */
@TarnDatabase(AccountsTest.Seed.class)
class AccountsTest {
    static class Seed implements DatabaseSetup {
        @Override
        public void setUp(DataSource dataSource) throws SQLException {
            try (Connection connection = dataSource.getConnection()) {
                connection.createStatement().execute("CREATE TABLE account AS SELECT generate_series(1, 1000) AS id");
            }
        }
    }

    @RepeatedTest(3)
    void deletesAllAccounts(Connection connection) throws SQLException {
        assertEquals(1000, connection.createStatement().executeUpdate("DELETE FROM account"));
    }
}
