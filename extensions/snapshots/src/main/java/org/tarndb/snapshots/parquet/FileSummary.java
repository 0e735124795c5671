package org.tarndb.snapshots.parquet;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;

/**
 * The size and statistics of a written file.
 *
 * @param rowGroupOffsets the byte offset of each row group
 */
public record FileSummary(
        Path path, long sizeBytes, long rows, List<ColumnSummary> columns, List<Long> rowGroupOffsets) {
    public FileSummary {
        columns = List.copyOf(columns);
        rowGroupOffsets = List.copyOf(rowGroupOffsets);
    }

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
}
