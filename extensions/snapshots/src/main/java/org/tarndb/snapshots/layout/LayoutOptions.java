package org.tarndb.snapshots.layout;

import org.jspecify.annotations.Nullable;

/**
 * The unparsed layout options of a table.
 *
 * @param partitionBy a list such as {@code region, bucket(16, id), day(at)}, or null for no partitioning
 * @param sortBy a list such as {@code a, b DESC NULLS LAST}, or null for row key order
 */
public record LayoutOptions(
        @Nullable String partitionBy, @Nullable String sortBy) {
    public static final String PARTITION_BY = "partition_by";
    public static final String SORT_BY = "sort_by";

    /** Unpartitioned, in row key order. */
    public static final LayoutOptions NONE = new LayoutOptions(null, null);
}
