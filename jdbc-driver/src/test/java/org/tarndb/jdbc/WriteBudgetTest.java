package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits on the bytes that a write allocates for each row. They hold without the JIT's escape analysis. */
class WriteBudgetTest {
    private static final int ROWS = 20_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7400 | INSERT INTO t VALUES (-?::int, 7, 0, 'name')
            4700 | UPDATE t SET balance = balance + 1 WHERE id = ?
            550  | UPDATE t SET balance = balance + ?
            """)
    void staysWithinBudget(long budgetBytes, String sql) throws SQLException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement setup = connection.createStatement()) {
            setup.execute("CREATE TABLE t (id bigint PRIMARY KEY, branch int, balance bigint, name text)");
            setup.execute("CREATE INDEX ON t (branch)");
            setup.execute("INSERT INTO t SELECT n, n % 5000, 0, 'name' FROM generate_series(1, " + ROWS + ") n");
            try (PreparedStatement write = connection.prepareStatement(sql)) {
                write.setInt(1, 0);
                write.executeUpdate(); // Loads the classes.
                long before = threads.getCurrentThreadAllocatedBytes();
                for (int rows = 0; rows < ROWS; rows += write.executeUpdate()) {
                    write.setInt(1, rows + 1);
                }
                long bytes = (threads.getCurrentThreadAllocatedBytes() - before) / ROWS;
                assertTrue(bytes <= budgetBytes, bytes + " bytes per row");
            }
        }
    }
}
