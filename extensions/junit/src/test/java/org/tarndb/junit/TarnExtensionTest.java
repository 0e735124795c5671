package org.tarndb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.postgresql.PGConnection;
import org.tarndb.jdbc.TarnDataSource;

/** Tests the sharing and the lifetime of templates and forks, with tests that run in parallel. */
@TarnDatabase({AccountsTest.Seed.class, TarnExtensionTest.Counted.class})
@Execution(ExecutionMode.CONCURRENT)
class TarnExtensionTest {
    private static final AtomicInteger SETUPS = new AtomicInteger();
    private static final Map<DataSource, Connection> LEAKED = new ConcurrentHashMap<>();

    static class Counted implements DatabaseSetup {
        @Override
        public void setUp(DataSource dataSource) throws SQLException {
            SETUPS.incrementAndGet();
            leak(dataSource).execute("DELETE FROM account WHERE id > 10");
        }
    }

    private static Statement leak(DataSource dataSource) throws SQLException {
        Connection connection = dataSource.getConnection();
        LEAKED.put(dataSource, connection);
        return connection.createStatement();
    }

    TarnExtensionTest(DataSource dataSource) throws SQLException {
        leak(dataSource).execute("DELETE FROM account WHERE id = 1");
    }

    @BeforeEach
    void deleteAnother(Connection connection) throws SQLException {
        connection.createStatement().execute("DELETE FROM account WHERE id = 2");
    }

    @RepeatedTest(16)
    void sharesForkOnlyWithinOneTest(DataSource dataSource) throws SQLException {
        assertEquals(8, leak(dataSource).executeUpdate("DELETE FROM account"));
    }

    @Test
    @TarnDatabase(AccountsTest.Seed.class)
    void methodOverridesTemplate(DataSource dataSource) throws SQLException {
        assertEquals(998, leak(dataSource).executeUpdate("DELETE FROM account"));
    }

    @RepeatedTest(2)
    @TarnDatabase(value = AccountsTest.Seed.class, driver = TarnDatabase.Driver.POSTGRESQL)
    void connectsPostgresDriver(Connection connection, DataSource dataSource, TarnDataSource embedded)
            throws SQLException {
        assertTrue(connection.isWrapperFor(PGConnection.class));
        assertEquals(8, leak(dataSource).executeUpdate("DELETE FROM account WHERE id <= 10"));
        assertEquals(990, leak(embedded).executeUpdate("DELETE FROM account"));
    }

    @Test
    void mayShutDownItsDatabase(Connection connection) throws SQLException {
        connection.createStatement().execute("SHUTDOWN");
    }

    @Nested
    class Inner {
        @Test
        void inheritsTemplate(DataSource dataSource) throws SQLException {
            sharesForkOnlyWithinOneTest(dataSource);
        }
    }

    @AfterAll
    static void setsUpOnceAndClosesEveryDatabase() throws SQLException {
        assertEquals(1, SETUPS.get());
        for (Map.Entry<DataSource, Connection> leaked : LEAKED.entrySet()) {
            assertFalse(leaked.getValue().isValid(0));
            assertThrows(SQLException.class, leaked.getKey()::getConnection);
        }
    }
}
