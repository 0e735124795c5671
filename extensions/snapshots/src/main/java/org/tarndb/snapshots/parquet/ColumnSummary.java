package org.tarndb.snapshots.parquet;

import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;

/**
 * The statistics of one column in a file.
 *
 * @param sizeBytes the compressed size
 * @param values the number of values, including NULLs
 * @param low the minimum excluding NULL and NaN, or null if there is none
 * @param high the corresponding maximum
 */
public record ColumnSummary(
        FileColumn column,
        long sizeBytes,
        long values,
        long nulls,
        long nans,
        @Nullable Object low,
        @Nullable Object high) {}
