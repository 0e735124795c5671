package org.tarndb.planner.function.builtin;

import java.util.Locale;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.WindowFunction;

/** The signatures of the aggregate and window functions. The executor implements them. */
final class AggregateFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        declareGeneral(d);
        declareCollecting(d);
        declareStatistics(d);
        declareOrderedSet(d);
        declareWindow(d);
    }

    private static void declareGeneral(Declarations d) {
        d.aggregate("count() -> bigint", "Counts the rows. Written as `count(*)`.", AggregateFunction.COUNT_STAR)
                .neverNull();
        d.aggregate("count(any) -> bigint", "Counts the non-null values.", AggregateFunction.COUNT)
                .neverNull();
        d.aggregate(
                "sum(T) -> bigint for smallint, integer; sum(bigint) -> numeric;"
                        + " sum(T) -> T for numeric, real, float8, interval, money",
                "Returns the sum.",
                AggregateFunction.SUM);
        d.aggregate(statistic("avg") + "; avg(interval) -> interval", "Returns the mean.", AggregateFunction.AVG);
        d.aggregate(extremum("min"), "Returns the smallest value.", AggregateFunction.MIN);
        d.aggregate(extremum("max"), "Returns the largest value.", AggregateFunction.MAX);
        d.aggregate(
                "any_value(anyelement) -> anyelement",
                "Returns an arbitrary non-null value.",
                AggregateFunction.ANY_VALUE);
        d.aggregate(
                "bool_and every(boolean) -> boolean", "Tests whether all values are true.", AggregateFunction.EVERY);
        d.aggregate("bool_or(boolean) -> boolean", "Tests whether any value is true.", AggregateFunction.ANY);
        d.aggregate(
                "bit_and(T) -> T for smallint, integer, bigint, bit",
                "Returns the bitwise AND.",
                AggregateFunction.BIT_AND);
        d.aggregate(
                "bit_or(T) -> T for smallint, integer, bigint, bit",
                "Returns the bitwise OR.",
                AggregateFunction.BIT_OR);
        d.aggregate(
                "bit_xor(T) -> T for smallint, integer, bigint, bit",
                "Returns the bitwise XOR.",
                AggregateFunction.BIT_XOR);
    }

    /** Returns a signature for {@code json} together with the same signature for {@code jsonb}. */
    static String both(String signature) {
        return signature + "; " + signature.replace("json", "jsonb").replace("from_jsonb", "from_json");
    }

    private static void declareCollecting(Declarations d) {
        d.aggregate(
                "range_agg(T) -> anymultirange for anyrange, anymultirange",
                "Returns the union of the non-null values.",
                AggregateFunction.RANGE_AGG);
        d.aggregate(
                "range_intersect_agg(T) -> T for anyrange, anymultirange",
                "Returns the intersection of the non-null values.",
                AggregateFunction.RANGE_INTERSECT_AGG);
        d.aggregate(
                "string_agg(T, delimiter T) -> T for text, bytea",
                "Concatenates the non-null values.",
                AggregateFunction.STRING_AGG);
        d.aggregate(
                "array_agg(anynonarray) -> anyarray; array_agg(anyarray) -> anyarray",
                "Collects all values, including NULL, into an array. Arrays are stacked along a new first dimension.",
                AggregateFunction.ARRAY_AGG);
        d.aggregate(
                both("json_agg(anyelement) -> json"),
                "Collects all values into a JSON array.",
                AggregateFunction.JSON_AGG);
        d.aggregate(
                both("json_agg_strict(anyelement) -> json"),
                "Collects the non-null values into a JSON array.",
                AggregateFunction.JSON_AGG_STRICT);
        d.aggregate(
                both("json_object_agg(key any, value any) -> json"),
                "Collects all pairs into a JSON object.",
                AggregateFunction.JSON_OBJECT_AGG);
        d.aggregate(
                both("json_object_agg_strict(key any, value any) -> json"),
                "Collects the pairs with non-null values into a JSON object.",
                AggregateFunction.JSON_OBJECT_AGG_STRICT);
        d.aggregate(
                both("json_object_agg_unique(key any, value any) -> json"),
                "Collects all pairs into a JSON object, and rejects duplicate keys.",
                AggregateFunction.JSON_OBJECT_AGG_UNIQUE);
        d.aggregate(
                both("json_object_agg_unique_strict(key any, value any) -> json"),
                "Collects the pairs with non-null values into a JSON object, and rejects duplicate keys.",
                AggregateFunction.JSON_OBJECT_AGG_UNIQUE_STRICT);
    }

    private static void declareStatistics(Declarations d) {
        d.aggregate(statistic("var_pop"), "Returns the population variance.", AggregateFunction.VAR_POP);
        d.aggregate(statistic("var_samp variance"), "Returns the sample variance.", AggregateFunction.VAR_SAMP);
        d.aggregate(
                statistic("stddev_pop"), "Returns the population standard deviation.", AggregateFunction.STDDEV_POP);
        d.aggregate(
                statistic("stddev_samp stddev"),
                "Returns the sample standard deviation.",
                AggregateFunction.STDDEV_SAMP);
        d.aggregate(
                        "regr_count(y float8, x float8) -> bigint",
                        "Counts the pairs without NULL.",
                        AggregateFunction.REGR_COUNT)
                .neverNull();
        declareBivariate(d, AggregateFunction.COVAR_POP, "Returns the population covariance.");
        declareBivariate(d, AggregateFunction.COVAR_SAMP, "Returns the sample covariance.");
        declareBivariate(d, AggregateFunction.CORR, "Returns the correlation coefficient.");
        declareBivariate(d, AggregateFunction.REGR_SLOPE, "Returns the slope of the least-squares line.");
        declareBivariate(d, AggregateFunction.REGR_INTERCEPT, "Returns the intercept of the least-squares line.");
        declareBivariate(d, AggregateFunction.REGR_R2, "Returns the square of the correlation coefficient.");
        declareBivariate(d, AggregateFunction.REGR_AVGX, "Returns the mean of x.");
        declareBivariate(d, AggregateFunction.REGR_AVGY, "Returns the mean of y.");
        declareBivariate(d, AggregateFunction.REGR_SXX, "Returns the sum of squared deviations of x.");
        declareBivariate(d, AggregateFunction.REGR_SYY, "Returns the sum of squared deviations of y.");
        declareBivariate(d, AggregateFunction.REGR_SXY, "Returns the sum of the products of deviations.");
    }

    private static void declareBivariate(Declarations d, AggregateFunction function, String description) {
        d.aggregate(function.name().toLowerCase(Locale.ROOT) + "(y float8, x float8) -> float8", description, function);
    }

    private static void declareOrderedSet(Declarations d) {
        d.orderedSetAggregate(
                "mode(anyelement) -> anyelement", "Returns the most frequent value.", AggregateFunction.MODE);
        d.orderedSetAggregate(
                "percentile_cont(fraction float8, T) -> T for float8, interval;"
                        + " percentile_cont(fractions float8[], T) -> T[] for float8, interval",
                "Returns an interpolated percentile.",
                AggregateFunction.PERCENTILE_CONT);
        d.orderedSetAggregate(
                "percentile_disc(fraction float8, anyelement) -> anyelement;"
                        + " percentile_disc(fractions float8[], anyelement) -> anyarray",
                "Returns the first value at or above a percentile.",
                AggregateFunction.PERCENTILE_DISC);
        d.scalar(
                "$check_fraction(float8) -> boolean",
                "Checks the fraction of a percentile.",
                a -> AggregateFunction.checkFraction((Double) a.value(0)));
        d.orderedSetAggregate(
                        "rank(any, any...) -> bigint",
                        "Returns the `rank` that an additional row would have.",
                        AggregateFunction.HYPOTHETICAL_RANK)
                .neverNull();
        d.orderedSetAggregate(
                        "dense_rank(any, any...) -> bigint",
                        "Returns the `dense_rank` that an additional row would have.",
                        AggregateFunction.HYPOTHETICAL_DENSE_RANK)
                .neverNull();
        d.orderedSetAggregate(
                        "percent_rank(any, any...) -> float8",
                        "Returns the `percent_rank` that an additional row would have.",
                        AggregateFunction.HYPOTHETICAL_PERCENT_RANK)
                .neverNull();
        d.orderedSetAggregate(
                        "cume_dist(any, any...) -> float8",
                        "Returns the `cume_dist` that an additional row would have.",
                        AggregateFunction.HYPOTHETICAL_CUME_DIST)
                .neverNull();
    }

    private static void declareWindow(Declarations d) {
        d.window("row_number() -> bigint", "Numbers the rows of the partition from 1.", WindowFunction.ROW_NUMBER)
                .neverNull();
        d.window("rank() -> bigint", "Returns the rank, with gaps after ties.", WindowFunction.RANK)
                .neverNull();
        d.window("dense_rank() -> bigint", "Returns the rank without gaps.", WindowFunction.DENSE_RANK)
                .neverNull();
        d.window("percent_rank() -> float8", "Returns the relative rank, from 0 to 1.", WindowFunction.PERCENT_RANK)
                .neverNull();
        d.window("cume_dist() -> float8", "Returns the fraction of rows up to the last peer.", WindowFunction.CUME_DIST)
                .neverNull();
        d.window(
                "ntile(buckets integer) -> integer", "Divides the partition into equal buckets.", WindowFunction.NTILE);
        d.window(
                "lag(anycompatible [, offset integer [, default anycompatible]]) -> anycompatible",
                "Returns the value of an earlier row.",
                WindowFunction.LAG);
        d.window(
                "lead(anycompatible [, offset integer [, default anycompatible]]) -> anycompatible",
                "Returns the value of a later row.",
                WindowFunction.LEAD);
        d.window(
                "first_value(anyelement) -> anyelement",
                "Returns the first value of the frame.",
                WindowFunction.FIRST_VALUE);
        d.window(
                "last_value(anyelement) -> anyelement",
                "Returns the last value of the frame.",
                WindowFunction.LAST_VALUE);
        d.window(
                "nth_value(anyelement, n integer) -> anyelement",
                "Returns the nth value of the frame.",
                WindowFunction.NTH_VALUE);
    }

    private static String statistic(String names) {
        return names + "(T) -> numeric for smallint, integer, bigint, numeric; " + names
                + "(T) -> float8 for real, float8";
    }

    private static String extremum(String name) {
        return name
                + "(T) -> T for smallint, integer, bigint, numeric, real, float8, text, bpchar, oid, tid, bytea, date, time, timetz,"
                + " timestamp, timestamptz, interval, inet, money, pg_lsn, xid8, anyenum, anyarray, record";
    }
}
