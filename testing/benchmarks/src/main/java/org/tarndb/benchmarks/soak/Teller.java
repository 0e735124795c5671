package org.tarndb.benchmarks.soak;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** The transactions of one writer. {@link Bank} describes the effect of a commit; all other changes are rolled back. */
record Teller(Bank bank, int writer, SplittableRandom random) {
    private static final int[] ISOLATION_LEVELS = {
        Connection.TRANSACTION_READ_COMMITTED,
        Connection.TRANSACTION_REPEATABLE_READ,
        Connection.TRANSACTION_SERIALIZABLE
    };

    /** Commits the transaction with the given number, and returns how often a conflict has rolled it back. */
    int commit(Connection connection, long number) throws SQLException {
        connection.setAutoCommit(false);
        for (int conflicts = 0; ; conflicts++) {
            try {
                connection.setTransactionIsolation(ISOLATION_LEVELS[random.nextInt(ISOLATION_LEVELS.length)]);
                if (random.nextInt(20) == 0) {
                    pay(connection, number + 1);
                    connection.rollback();
                }
                read(connection, number - 1);
                if (random.nextInt(10) == 0) {
                    Savepoint savepoint = connection.setSavepoint();
                    pay(connection, number + 2);
                    connection.rollback(savepoint);
                }
                pay(connection, number);
                connection.commit();
                return conflicts;
            } catch (SQLException e) {
                if (!"40001".equals(e.getSQLState()) && !"40P01".equals(e.getSQLState())) {
                    throw e;
                }
                connection.rollback();
            }
        }
    }

    private void pay(Connection connection, long number) throws SQLException {
        Payment payment = bank.payment(writer, number);
        String transfer = "UPDATE account SET balance = balance + ? WHERE id = ?";
        changeRow(connection, transfer, -payment.amount(), payment.source());
        changeRow(connection, transfer, payment.amount(), payment.target());
        try (PreparedStatement insert = connection.prepareStatement(Payment.INSERT)) {
            payment.bind(insert).executeUpdate();
        }
        changeRow(connection, "DELETE FROM payment WHERE id = ?", payment.id() - bank.paymentsPerWriter());
        changeRow(connection, "UPDATE writer SET commits = commits + 1 WHERE id = ?", writer);
    }

    private static void changeRow(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            int count = statement.executeUpdate();
            if (count != 1) {
                throw new IllegalStateException(sql + " changed " + count + " rows for " + List.of(parameters));
            }
        }
    }

    /** Sometimes runs a query. The literals make the text of each query new, which exercises the plan cache. */
    private void read(Connection connection, long commits) throws SQLException {
        long last = commits - random.nextInt(bank.paymentsPerWriter() - 20);
        Payment payment = bank.payment(writer, last);
        switch (random.nextInt(20)) {
            case 0 ->
                expect(
                        connection,
                        "SELECT sum(amount) FROM payment WHERE id BETWEEN " + (payment.id() - 20) + " AND "
                                + payment.id(),
                        LongStream.rangeClosed(last - 20, last)
                                .map(number -> bank.payment(writer, number).amount())
                                .sum());
            case 1 ->
                expect(
                        connection,
                        "SELECT max(a.branch) AS b" + payment.id() + " FROM payment p JOIN account a ON a.id = p.source"
                                + " WHERE p.source = " + payment.source() + " AND p.amount = " + payment.amount(),
                        payment.source() % Bank.BRANCHES);
            default -> {}
        }
    }

    static void expect(Connection connection, String query, long expected) throws SQLException {
        List<String> rows = Bank.execute(connection, query);
        if (!rows.equals(List.of(Long.toString(expected)))) {
            throw new IllegalStateException(query + " returned " + rows + " instead of " + expected);
        }
    }
}
