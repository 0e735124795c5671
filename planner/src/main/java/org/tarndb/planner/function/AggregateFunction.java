package org.tarndb.planner.function;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The aggregate algorithms of the executor. {@link AggregateFunctions} describes those that SQL can call. */
public enum AggregateFunction {
    COUNT_STAR,
    COUNT,
    SUM,
    AVG,
    MIN,
    MAX,
    STDDEV_POP,
    STDDEV_SAMP,
    VAR_POP,
    VAR_SAMP,
    COVAR_POP,
    COVAR_SAMP,
    CORR,
    REGR_COUNT,
    REGR_SLOPE,
    REGR_INTERCEPT,
    REGR_R2,
    REGR_AVGX,
    REGR_AVGY,
    REGR_SXX,
    REGR_SYY,
    REGR_SXY,
    EVERY,
    ANY,
    BIT_AND,
    BIT_OR,
    BIT_XOR,
    STRING_AGG,
    ARRAY_AGG,
    JSON_AGG,
    JSON_AGG_STRICT,
    JSON_OBJECT_AGG,
    JSON_OBJECT_AGG_STRICT,
    JSON_OBJECT_AGG_UNIQUE,
    JSON_OBJECT_AGG_UNIQUE_STRICT,
    ANY_VALUE,
    RANGE_AGG,
    RANGE_INTERSECT_AGG,
    PERCENTILE_CONT,
    PERCENTILE_DISC,
    MODE,
    HYPOTHETICAL_RANK,
    HYPOTHETICAL_DENSE_RANK,
    HYPOTHETICAL_PERCENT_RANK,
    HYPOTHETICAL_CUME_DIST,
    /** An aggregate from CREATE AGGREGATE. */
    USER_DEFINED,
    /** A bit mask of the argument columns that are not in the row's grouping set. */
    GROUPING;

    /** Returns whether the result can depend on the order in which rows arrive, other than by rounding. */
    public boolean dependsOnOrder() {
        return switch (this) {
            case STRING_AGG,
                    ARRAY_AGG,
                    JSON_AGG,
                    JSON_AGG_STRICT,
                    JSON_OBJECT_AGG,
                    JSON_OBJECT_AGG_STRICT,
                    JSON_OBJECT_AGG_UNIQUE,
                    JSON_OBJECT_AGG_UNIQUE_STRICT,
                    ANY_VALUE,
                    USER_DEFINED -> true;
            default -> false;
        };
    }

    /** Returns true for the fraction of a percentile, and throws NUMERIC_OUT_OF_RANGE for any other number. */
    public static boolean checkFraction(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new TarnException(
                    ErrorCode.NUMERIC_OUT_OF_RANGE, "percentile value " + fraction + " is not between 0 and 1");
        }
        return true;
    }
}
