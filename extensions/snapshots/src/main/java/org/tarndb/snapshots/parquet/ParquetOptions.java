package org.tarndb.snapshots.parquet;

import java.util.Set;

/**
 * The settings for writing a Parquet file.
 *
 * @param rowGroupBytes the encoded bytes buffered before a row group is flushed
 * @param pageBytes the target encoded size of a page, the unit of compression and pruning
 * @param pageRows the maximum number of rows per page
 * @param constants the columns that have the same large value in every row; dictionaries and statistics are disabled
 *     for them
 */
public record ParquetOptions(int rowGroupBytes, int pageBytes, int pageRows, Set<String> constants) {
    /** The minimum that Parquet's encoders accept. */
    private static final int MIN_PAGE_BYTES = 64;

    private static final ParquetOptions DEFAULTS = new ParquetOptions(32 << 20, 1 << 20, 20_000);

    public ParquetOptions {
        if (rowGroupBytes < 1 || pageBytes < MIN_PAGE_BYTES || pageRows < 1) {
            throw new IllegalArgumentException(
                    "sizes must be positive, and pageBytes must be at least " + MIN_PAGE_BYTES);
        }
        constants = Set.copyOf(constants);
    }

    public ParquetOptions(int rowGroupBytes, int pageBytes, int pageRows) {
        this(rowGroupBytes, pageBytes, pageRows, Set.of());
    }

    public ParquetOptions withConstant(String column) {
        return new ParquetOptions(rowGroupBytes, pageBytes, pageRows, Set.of(column));
    }

    public static ParquetOptions defaults() {
        return DEFAULTS;
    }
}
