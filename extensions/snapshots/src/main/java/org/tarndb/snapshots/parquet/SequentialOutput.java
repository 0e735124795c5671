package org.tarndb.snapshots.parquet;

import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;

/** A Parquet output without blocks, which is opened once. */
@FunctionalInterface
interface SequentialOutput extends OutputFile {
    @Override
    PositionOutputStream create(long blockSizeHint);

    @Override
    default PositionOutputStream createOrOverwrite(long blockSizeHint) {
        return create(blockSizeHint);
    }

    @Override
    default boolean supportsBlockSize() {
        return false;
    }

    @Override
    default long defaultBlockSize() {
        return 0;
    }
}
