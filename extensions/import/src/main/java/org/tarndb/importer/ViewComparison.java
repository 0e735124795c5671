package org.tarndb.importer;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects a translated view that is valid but means something else, as when a cast rounds instead of truncating. It
 * compares sums over the columns: of numbers approximately, of strings by their hashes, and of other values by count.
 */
final class ViewComparison {
    private static final int TIMEOUT_SECONDS = 10;

    private Class<?>[] kinds = {};

    private ViewComparison() {}

    /** Returns the problem, or null if the results match or take too long to compute. */
    static @Nullable String compare(Step.View view, Connection source, Connection target, Monitor monitor)
            throws SQLException {
        ViewComparison comparison = new ViewComparison();
        try {
            double[] actual = comparison.sums(target, view.name(), monitor);
            double[] expected = actual == null ? null : comparison.sums(source, view.sourceName(), monitor);
            for (int i = 0; actual != null && expected != null && i < actual.length; i++) {
                double tolerance = comparison.kinds[i] == Number.class ? 1e-7 * (1 + Math.abs(expected[i])) : 0;
                if (Math.abs(actual[i] - expected[i]) > tolerance) {
                    return "its translation returns other rows";
                }
            }
            return null;
        } catch (SQLException e) {
            monitor.check();
            return Target.reason(e);
        }
    }

    /** Returns the row count followed by the sums, or null after the timeout. The first call chooses the kinds. */
    private double @Nullable [] sums(Connection connection, String view, Monitor monitor) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // SQLite's query timeout applies only to locks.
            CompletableFuture<Boolean> timeout =
                    new CompletableFuture<Boolean>().completeOnTimeout(true, TIMEOUT_SECONDS, TimeUnit.SECONDS);
            CompletableFuture<?> stopping = timeout.thenRun(() -> Monitor.stop(statement));
            try (ResultSet rows = monitor.watch(statement).executeQuery("SELECT * FROM " + view)) {
                if (kinds.length == 0) {
                    chooseKinds(rows);
                }
                double[] sums = new double[kinds.length];
                while (rows.next()) {
                    if (timeout.isDone()) {
                        return null;
                    }
                    sums[0]++;
                    for (int i = 1; i < sums.length; i++) {
                        sums[i] += summand(rows, i);
                    }
                }
                return sums;
            } catch (SQLException e) {
                if (timeout.isDone()) {
                    return null;
                }
                throw e;
            } finally {
                if (!timeout.cancel(false)) {
                    stopping.join();
                }
            }
        }
    }

    private void chooseKinds(ResultSet rows) throws SQLException {
        kinds = new Class<?>[rows.getMetaData().getColumnCount() + 1];
        for (int i = 1; i < kinds.length; i++) {
            String type = rows.getMetaData().getColumnTypeName(i);
            kinds[i] = type.matches("int\\d|float\\d|numeric")
                    ? Number.class
                    : Set.of("text", "varchar", "bpchar").contains(type) ? String.class : Object.class;
        }
    }

    private double summand(ResultSet rows, int index) throws SQLException {
        if (kinds[index] == Number.class) {
            return rows.getDouble(index);
        }
        String text = rows.getString(index);
        return text == null
                ? 0
                : kinds[index] == String.class ? 1 + (text.stripTrailing().hashCode() & 0xFFFFF) : 1;
    }
}
