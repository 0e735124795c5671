package org.tarndb.benchmarks.soak;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Computes the expected rows from the writers' commit counts, and compares a copy of the tables with them. */
record Oracle(Bank bank) {
    /**
     * Verifies that the tables contain exactly the effects of some number of commits of each writer.
     *
     * @param name the name of the copy in error messages
     * @param from maps a table name to its FROM clause
     * @param required the number of commits that each writer must have at least
     * @param acknowledged the commits that each writer has reported; one more may have been in doubt
     * @return the number of commits found for each writer
     * @throws IllegalStateException if a commit is missing or a row differs
     */
    long[] verify(String name, Connection connection, UnaryOperator<String> from, long[] required, long[] acknowledged)
            throws SQLException {
        long[] commits =
                Bank.execute(connection, "SELECT commits FROM " + from.apply("writer") + " ORDER BY id").stream()
                        .mapToLong(Long::parseLong)
                        .toArray();
        long[] balances = new long[bank.accounts()];
        long[] volumes = new long[Bank.BRANCHES];
        List<String> payments = new ArrayList<>();
        for (int writer = 0; writer < Bank.WRITERS; writer++) {
            if (commits[writer] < required[writer] || commits[writer] > acknowledged[writer] + 1) {
                throw new IllegalStateException("%s has the commit counts %s; required: %s, acknowledged: %s"
                        .formatted(
                                name,
                                Arrays.toString(commits),
                                Arrays.toString(required),
                                Arrays.toString(acknowledged)));
            }
            for (long number = 1; number <= commits[writer]; number++) {
                Payment payment = bank.payment(writer, number);
                balances[payment.source()] -= payment.amount();
                balances[payment.target()] += payment.amount();
            }
            for (long number = commits[writer] - bank.paymentsPerWriter() + 1; number <= commits[writer]; number++) {
                Payment payment = bank.payment(writer, number);
                volumes[payment.source() % Bank.BRANCHES] += payment.amount();
                payments.add(payment.id() + " " + payment.source() + " " + payment.target() + " " + payment.amount()
                        + " " + payment.reference() + " " + payment.memo());
            }
        }
        compare(name, connection, "id, balance FROM " + from.apply("account"), numbered(balances));
        compare(name, connection, "id, volume FROM " + from.apply("branch"), numbered(volumes));
        compare(
                name,
                connection,
                "id, source, target, amount, reference, memo FROM " + from.apply("payment"),
                payments);
        return commits;
    }

    private static List<String> numbered(long[] values) {
        return IntStream.range(0, values.length)
                .mapToObj(id -> id + " " + values[id])
                .toList();
    }

    private static void compare(String name, Connection connection, String query, List<String> expected)
            throws SQLException {
        List<String> actual = Bank.execute(connection, "SELECT " + query + " ORDER BY id");
        int index = Arrays.mismatch(expected.toArray(), actual.toArray());
        if (index >= 0) {
            throw new IllegalStateException("%s differs in SELECT %s: expected %s, found %s"
                    .formatted(name, query, rowAt(expected, index), rowAt(actual, index)));
        }
    }

    private static String rowAt(List<String> rows, int index) {
        return index < rows.size() ? "(" + rows.get(index) + ")" : "no row";
    }
}
