package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The floating-point variance, covariance and regression aggregates over {@code (y, x)}. A single argument is both y and
 * x. Like PostgreSQL, it uses the algorithm of Youngs and Cramer ("Some results relevant to choice of sum and
 * sum-of-product algorithms", Technometrics 13, 1971).
 */
final class StatisticsAccumulator extends Accumulator {
    private final AggregateFunction function;
    private final List<Moments> groups = new ArrayList<>();

    StatisticsAccumulator(AggregateFunction function) {
        this.function = function;
    }

    @Override
    void grow(int count) {
        while (groups.size() < count) {
            groups.add(new Moments());
        }
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (arguments[0].get(position) instanceof Number y
                && arguments[arguments.length - 1].get(position) instanceof Number x) {
            groups.get(group).add(y.doubleValue(), x.doubleValue());
        }
    }

    @Override
    public void clear(int group) {
        groups.set(group, new Moments());
    }

    @Override
    void merge(int target, Accumulator other, int source) {
        groups.get(target).merge(((StatisticsAccumulator) other).groups.get(source));
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        Moments moments = groups.get(group);
        destination.set(position, moments.isDefined(function) ? moments.compute(function) : null);
    }

    /** The sums of the values, and the sums of the products of their deviations from the mean. */
    private static final class Moments {
        private double count;
        private double sumX;
        private double sumY;
        private double xx;
        private double yy;
        private double xy;

        void add(double y, double x) {
            count++;
            sumX = sum(sumX, x);
            sumY = sum(sumY, y);
            double deviationX = x * count - sumX;
            double deviationY = y * count - sumY;
            double divisor = Math.max(1, count * (count - 1));
            xx += deviationX * deviationX / divisor;
            yy += deviationY * deviationY / divisor;
            xy += deviationX * deviationY / divisor;
            checkOverflow();
        }

        private static double sum(double a, double b) {
            if (Double.isInfinite(a + b) && Double.isFinite(a) && Double.isFinite(b)) {
                throw ArithmeticErrors.overflow("variance", SqlType.DOUBLE);
            }
            return a + b;
        }

        private void checkOverflow() {
            if (Double.isInfinite(xx) || Double.isInfinite(yy)) {
                throw ArithmeticErrors.overflow("variance", SqlType.DOUBLE);
            }
        }

        /**
         * Combines two sets of moments (Chan, Golub and LeVeque, "Updating Formulae and a Pairwise Algorithm for
         * Computing Sample Variances", 1979).
         */
        void merge(Moments other) {
            if (count > 0 && other.count > 0) {
                double weight = count * other.count / (count + other.count);
                double distanceX = sumX / count - other.sumX / other.count;
                double distanceY = sumY / count - other.sumY / other.count;
                xx += weight * distanceX * distanceX;
                yy += weight * distanceY * distanceY;
                xy += weight * distanceX * distanceY;
            }
            count += other.count;
            sumX = sum(sumX, other.sumX);
            sumY = sum(sumY, other.sumY);
            xx += other.xx;
            yy += other.yy;
            xy += other.xy;
            checkOverflow();
        }

        boolean isDefined(AggregateFunction function) {
            return switch (function) {
                case VAR_SAMP, STDDEV_SAMP, COVAR_SAMP -> count > 1;
                case CORR -> xx != 0 && yy != 0;
                case REGR_SLOPE, REGR_INTERCEPT, REGR_R2 -> xx != 0;
                default -> count > 0;
            };
        }

        double compute(AggregateFunction function) {
            return switch (function) {
                case VAR_POP, COVAR_POP -> xy / count;
                case VAR_SAMP, COVAR_SAMP -> xy / (count - 1);
                case STDDEV_POP -> Math.sqrt(xx / count);
                case STDDEV_SAMP -> Math.sqrt(xx / (count - 1));
                case CORR -> xy / Math.sqrt(xx * yy);
                case REGR_SLOPE -> xy / xx;
                case REGR_INTERCEPT -> (sumY - sumX * xy / xx) / count;
                case REGR_R2 -> yy == 0 ? 1 : xy * xy / (xx * yy);
                case REGR_AVGX -> sumX / count;
                case REGR_AVGY -> sumY / count;
                case REGR_SXX -> xx;
                case REGR_SYY -> yy;
                case REGR_SXY -> xy;
                default -> throw TarnException.internal(function + " is not a statistical aggregate");
            };
        }
    }
}
