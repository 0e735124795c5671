package org.tarndb.txn.snapshot;

import org.jspecify.annotations.Nullable;

/**
 * A range predicate on a column. NULL never matches.
 *
 * @param column the zero-based position in the table
 * @param low the lower bound in internal representation, or null if unbounded
 * @param high the upper bound in internal representation, or null if unbounded
 */
public record ColumnRange(
        int column,
        @Nullable Object low,
        boolean lowInclusive,
        @Nullable Object high,
        boolean highInclusive) {}
