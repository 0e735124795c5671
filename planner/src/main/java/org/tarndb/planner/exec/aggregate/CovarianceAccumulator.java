package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** Covariance, correlation and regression over the non-NULL (y, x) pairs (ISO/IEC 9075-2, subclause 10.9). */
final class CovarianceAccumulator extends Accumulator {
    private final AggregateFunction function;
    private final SqlType type;
    private final Moments momentsY = new Moments();
    private final Moments momentsX = new Moments();
    /** For each group, the sum of {@code (x - mean(x)) * (y - mean(y))}. */
    private double[] products = new double[0];

    private long[] counts = new long[0];

    CovarianceAccumulator(AggregateFunction function, SqlType type) {
        this.function = function;
        this.type = type;
    }

    @Override
    void grow(int groups) {
        momentsY.grow(groups);
        momentsX.grow(groups);
        products = Arrays.copyOf(products, groups);
        counts = Arrays.copyOf(counts, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (arguments[0].isNull(position) || arguments[1].isNull(position)) {
            return;
        }
        double y = Moments.number(arguments[0], position);
        double x = Moments.number(arguments[1], position);
        long count = ++counts[group];
        double deviationX = momentsX.add(x, count, group);
        momentsY.add(y, count, group);
        products[group] += deviationX * (y - momentsY.mean(group));
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        if (isDefined(group)) {
            NumericResult.set(compute(group), type, destination, position);
        } else {
            destination.setNull(position);
        }
    }

    private boolean isDefined(int group) {
        return switch (function) {
            case COVAR_POP -> counts[group] > 0;
            case COVAR_SAMP -> counts[group] > 1;
            case CORR -> counts[group] > 0 && momentsX.squares(group) != 0 && momentsY.squares(group) != 0;
            default -> counts[group] > 0 && momentsX.squares(group) != 0;
        };
    }

    private double compute(int group) {
        double slope = products[group] / momentsX.squares(group);
        return switch (function) {
            case COVAR_POP -> products[group] / counts[group];
            case COVAR_SAMP -> products[group] / (counts[group] - 1);
            case CORR -> products[group] / Math.sqrt(momentsX.squares(group) * momentsY.squares(group));
            case REGR_SLOPE -> slope;
            default -> momentsY.mean(group) - slope * momentsX.mean(group);
        };
    }
}
