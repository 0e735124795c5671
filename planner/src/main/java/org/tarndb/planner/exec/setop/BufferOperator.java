package org.tarndb.planner.exec.setop;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;

/** An operator that reads a buffer without taking ownership of it. */
final class BufferOperator implements Operator {
    private final RowBuffer rows;
    private int nextChunk;

    BufferOperator(RowBuffer rows) {
        this.rows = rows;
    }

    @Override
    public @Nullable Batch next() {
        return nextChunk < rows.chunkCount() ? rows.chunk(nextChunk++) : null;
    }

    @Override
    public void close() {}
}
