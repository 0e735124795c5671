package org.tarndb.planner.function;

/** The aggregate algorithms of the executor. {@link AggregateFunctions} describes those that SQL can call. */
public enum AggregateFunction {
    COUNT_STAR,
    COUNT,
    SUM,
    /** Like SUM, but 0 instead of NULL for an empty input. */
    SUM0,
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
    /** The value of a scalar subquery. Fails with MORE_THAN_ONE_ROW if there is a second row. */
    SINGLE_VALUE,
    ANY_VALUE,
    PERCENTILE_CONT,
    PERCENTILE_DISC,
    MODE,
    HYPOTHETICAL_RANK,
    HYPOTHETICAL_DENSE_RANK,
    HYPOTHETICAL_PERCENT_RANK,
    HYPOTHETICAL_CUME_DIST,
    /** A bit mask of the argument columns that are not in the row's grouping set. */
    GROUPING,
    /** A number that distinguishes duplicate grouping sets. */
    GROUP_ID
}
