package org.tarndb.snapshots.parquet;

import java.nio.file.Path;
import java.util.List;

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
}
