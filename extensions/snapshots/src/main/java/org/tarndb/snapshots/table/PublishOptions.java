package org.tarndb.snapshots.table;

import java.nio.file.Path;
import org.tarndb.snapshots.parquet.ParquetOptions;

/**
 * Tuning parameters for publishing.
 *
 * @param temporaryDirectory holds one data file at a time before upload; created if missing
 * @param targetFileBytes the size at which a new data file is started
 * @param sortMemoryBytes the memory for sorting one table before spilling to disk
 * @param rewriteShare the fraction of changed rows, from 0 to 1, above which a table or a file is rewritten
 * @param maxFiles the number of small data files above which a table is rewritten
 * @param maxAttempts the maximum number of attempts when commits conflict
 */
public record PublishOptions(
        Path temporaryDirectory,
        long targetFileBytes,
        ParquetOptions parquet,
        long sortMemoryBytes,
        double rewriteShare,
        int maxFiles,
        int maxAttempts) {
    private static final long DEFAULT_FILE_BYTES = 128L << 20;
    private static final long DEFAULT_SORT_BYTES = 16L << 20;

    public PublishOptions {
        if (targetFileBytes < 1
                || sortMemoryBytes < 1
                || maxFiles < 1
                || maxAttempts < 1
                || !(rewriteShare >= 0 && rewriteShare <= 1)) {
            throw new IllegalArgumentException("publish option is out of range");
        }
    }

    public static PublishOptions in(Path temporaryDirectory) {
        return new PublishOptions(
                temporaryDirectory, DEFAULT_FILE_BYTES, ParquetOptions.defaults(), DEFAULT_SORT_BYTES, 0.5, 100, 10);
    }

    public PublishOptions withFiles(long bytes, ParquetOptions format) {
        return new PublishOptions(
                temporaryDirectory, bytes, format, sortMemoryBytes, rewriteShare, maxFiles, maxAttempts);
    }

    public PublishOptions withSortMemory(long bytes) {
        return new PublishOptions(
                temporaryDirectory, targetFileBytes, parquet, bytes, rewriteShare, maxFiles, maxAttempts);
    }
}
