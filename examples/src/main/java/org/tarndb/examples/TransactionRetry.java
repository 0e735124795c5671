package org.tarndb.examples;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/** An example of retrying serializable transactions after a conflict. */
public final class TransactionRetry {
    private static final String URL = "jdbc:tarn:mem:bank";
    private static final int MAX_ATTEMPTS = 10;

    private TransactionRetry() {}

    public static void main(String[] args) throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(4);
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE account (id INT PRIMARY KEY, balance INT NOT NULL)");
            statement.execute("INSERT INTO account VALUES (1, 100)");

            // Four threads try to withdraw 30 each. The balance covers only three of them.
            Callable<Boolean> withdrawal = () -> inTransaction(transaction -> withdraw(transaction, 30));
            int approved = 0;
            for (Future<Boolean> result : executor.invokeAll(Collections.nCopies(4, withdrawal))) {
                approved += result.get() ? 1 : 0;
            }
            System.out.println(approved + " withdrawals approved, balance " + readBalance(connection));
        } finally {
            executor.shutdown();
        }
    }

    interface TransactionBody<T> {
        T run(Connection connection) throws SQLException;
    }

    /** Runs and commits a transaction. The body may run several times, so it must have no other side effects. */
    static <T> T inTransaction(TransactionBody<T> body) throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection(URL)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.setAutoCommit(false);
            for (int attempt = 1; ; attempt++) {
                try {
                    T result = body.run(connection);
                    connection.commit();
                    return result;
                } catch (SQLException e) {
                    connection.rollback();
                    // Retry only SQLSTATE class 40, which includes serialization failures and deadlocks.
                    if (!(e instanceof SQLTransactionRollbackException) || attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                    Thread.sleep(ThreadLocalRandom.current().nextInt(1 << attempt));
                }
            }
        }
    }

    private static boolean withdraw(Connection connection, int amount) throws SQLException {
        int balance = readBalance(connection);
        if (balance < amount) {
            return false;
        }
        try (PreparedStatement update = connection.prepareStatement("UPDATE account SET balance = ? WHERE id = 1")) {
            update.setInt(1, balance - amount);
            return update.executeUpdate() == 1;
        }
    }

    private static int readBalance(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT balance FROM account WHERE id = 1")) {
            row.next();
            return row.getInt("balance");
        }
    }
}
