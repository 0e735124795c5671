package org.tarndb.planner.exec.aggregate;

/** The aggregate functions. All except COUNT_STAR, SINGLE_VALUE, GROUPING and GROUP_ID ignore NULL inputs. */
public enum AggregateFunction {
    COUNT_STAR,
    COUNT,
    /** The sum, which is exact for integer and DECIMAL inputs. */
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
    /** Takes the arguments {@code (y, x)}, as do COVAR_SAMP, CORR and the REGR functions. */
    COVAR_POP,
    COVAR_SAMP,
    CORR,
    REGR_COUNT,
    REGR_SLOPE,
    REGR_INTERCEPT,
    EVERY,
    ANY,
    BIT_AND,
    BIT_OR,
    BIT_XOR,
    /** {@code LISTAGG(text [, separator])}: concatenates the values in the sort order of the call. */
    LISTAGG,
    /** The value of a scalar subquery. Fails with MORE_THAN_ONE_ROW if there is a second row. */
    SINGLE_VALUE,
    ANY_VALUE,
    /** {@code PERCENTILE_CONT(fraction)}: the interpolated percentile of the sort key. */
    PERCENTILE_CONT,
    PERCENTILE_DISC,
    /** The most frequent value of the sort key. */
    MODE,
    /** A bit mask of the argument columns that are not in the row's grouping set. */
    GROUPING,
    /** A number that distinguishes duplicate grouping sets. */
    GROUP_ID
}
