package org.tarndb.planner.function;

/** The window functions. */
public enum WindowFunction {
    ROW_NUMBER,
    RANK,
    DENSE_RANK,
    PERCENT_RANK,
    CUME_DIST,
    /** {@code NTILE(buckets)}. */
    NTILE,
    /** {@code LAG(value [, offset [, default]])}. LEAD takes the same arguments. */
    LAG,
    LEAD,
    FIRST_VALUE,
    LAST_VALUE,
    /** {@code NTH_VALUE(value, n)}. */
    NTH_VALUE,
    /** An aggregate function applied to the frame.  */
    AGGREGATE
}
