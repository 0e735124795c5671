package org.tarndb.cli.snapshots;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The demo's data: an {@code account} table that changes in numbered batches of transfers, and a {@code batch} table
 * that lists the applied batches. Batches are deterministic, so a reader can compute the expected balances.
 */
final class Bank {
    static final int ACCOUNTS = 500;
    static final long OPENING_BALANCE = 1_000;
    private static final int TRANSFERS_PER_BATCH = 8;

    private Bank() {}

    static void create(Path directory) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT NOT NULL)");
            statement.execute("CREATE TABLE batch (number INT PRIMARY KEY)");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO account VALUES (?, ?)")) {
                for (int id = 0; id < ACCOUNTS; id++) {
                    insert.setInt(1, id);
                    insert.setLong(2, OPENING_BALANCE);
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            statement.execute("SHUTDOWN");
        }
    }

    /** Applies the missing batches up to {@code lastBatch}, each in one transaction. */
    static void applyBatches(Connection connection, int lastBatch) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement lookup = connection.prepareStatement("SELECT number FROM batch WHERE number = ?");
                PreparedStatement insert = connection.prepareStatement("INSERT INTO batch VALUES (?)");
                PreparedStatement update =
                        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?")) {
            for (int batch = 1; batch <= lastBatch; batch++) {
                lookup.setInt(1, batch);
                try (ResultSet applied = lookup.executeQuery()) {
                    if (applied.next()) {
                        continue;
                    }
                }
                for (Map.Entry<Integer, Long> change : balanceChanges(batch).entrySet()) {
                    update.setLong(1, change.getValue());
                    update.setInt(2, change.getKey());
                    update.executeUpdate();
                }
                insert.setInt(1, batch);
                insert.executeUpdate();
                connection.commit();
            }
        }
        connection.setAutoCommit(true);
    }

    /** Returns the expected balances by account ID. */
    static Map<Integer, Long> balancesAfter(int lastBatch) {
        Map<Integer, Long> balances = new TreeMap<>();
        for (int id = 0; id < ACCOUNTS; id++) {
            balances.put(id, OPENING_BALANCE);
        }
        for (int batch = 1; batch <= lastBatch; batch++) {
            balanceChanges(batch).forEach((id, amount) -> balances.merge(id, amount, Long::sum));
        }
        return balances;
    }

    private static Map<Integer, Long> balanceChanges(int batch) {
        Random random = new Random(batch);
        Map<Integer, Long> changes = new TreeMap<>();
        for (int i = 0; i < TRANSFERS_PER_BATCH; i++) {
            long amount = random.nextLong(1, 50);
            changes.merge(random.nextInt(ACCOUNTS), -amount, Long::sum);
            changes.merge(random.nextInt(ACCOUNTS), amount, Long::sum);
        }
        return changes;
    }
}
