package org.tarndb.planner.exec.setop;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A scan of the rows produced by the previous iteration of an enclosing {@link RecursiveUnion}. */
public record WorkTableScan(int workTableId, List<SqlType> outputTypes, double estimatedRows) implements Plan {

    @Override
    public String describe() {
        return "WorkTableScan " + workTableId;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new BufferOperator(context.workTable(workTableId));
    }

    /** An operator that reads a buffer owned by another operator. */
    private static final class BufferOperator implements Operator {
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
}
