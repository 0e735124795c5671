package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import java.util.Objects;
import org.tarndb.planner.vector.ColumnVector;

/**
 * The running mean and sum of squared deviations of each group (B. P. Welford, "Note on a method for calculating
 * corrected sums of squares and products", Technometrics 4, 1962).
 */
final class Moments {
    private double[] means = new double[0];
    private double[] squares = new double[0];

    void grow(int groups) {
        means = Arrays.copyOf(means, groups);
        squares = Arrays.copyOf(squares, groups);
    }

    /** Adds a value and returns its deviation from the previous mean. {@code count} includes the new value. */
    double add(double value, long count, int group) {
        double deviation = value - means[group];
        means[group] += deviation / count;
        squares[group] += deviation * (value - means[group]);
        return deviation;
    }

    double mean(int group) {
        return means[group];
    }

    double squares(int group) {
        return squares[group];
    }

    static double number(ColumnVector values, int position) {
        return Objects.requireNonNull((Number) values.get(position)).doubleValue();
    }
}
