package org.tarndb.planner.exec.scan;

import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.view.RowCursor;

/**
 * The operator for table and index scans. It reads key ranges in blocks, decodes the columns that the filter needs, and
 * decodes the other columns only for rows that pass.
 *
 * <p>Blocks start small and grow, so a query with a small LIMIT reads little. When reads are tracked for SERIALIZABLE,
 * the first block is no larger than the limit, because reading ahead would cause false conflicts.
 */
final class ScanOperator implements Operator {
    private static final int FIRST_BLOCK = 32;
    private static final int GROWTH = 4;

    private final ExecutionContext context;
    private final Iterator<KeyRange> ranges;
    private final Function<KeyRange, RowCursor> cursors;
    private final ScanDecoder decoder;
    private final @Nullable CompiledExpr filter;
    private final BitSet filterColumns = new BitSet();
    private final int growth;
    private final boolean needsKeys;
    /** Empty if the decoder does not need keys. */
    private byte[][] keys;

    private byte[][] rows;
    private @Nullable RowCursor cursor;

    ScanOperator(
            ExecutionContext context,
            List<KeyRange> ranges,
            Function<KeyRange, RowCursor> cursors,
            ScanDecoder decoder,
            @Nullable CompiledExpr filter) {
        this.context = context;
        this.ranges = ranges.iterator();
        this.cursors = cursors;
        this.decoder = decoder;
        this.filter = filter;
        boolean avoidReadAhead = context.view().tracksReads() && context.rowGoal() < FIRST_BLOCK;
        int firstBlock = avoidReadAhead ? Math.max(1, (int) context.rowGoal()) : FIRST_BLOCK;
        boolean rowByRow = filter != null && Filter.runsRowByRow(filter, context);
        firstBlock = rowByRow ? 1 : firstBlock;
        this.growth = rowByRow ? 1 : avoidReadAhead ? 2 : GROWTH;
        this.needsKeys = decoder.needsKeys();
        this.keys = new byte[needsKeys ? firstBlock : 0][];
        this.rows = new byte[firstBlock][];
        if (filter != null) {
            Exprs.collectColumns(filter.source(), filterColumns);
        }
    }

    @Override
    public @Nullable Batch next() {
        while (true) {
            context.cancellation().throwIfCancelled();
            int count = read();
            if (count == 0) {
                return null;
            }
            Batch batch = decode(count);
            growBlock();
            if (batch.size() > 0) {
                return batch;
            }
        }
    }

    /** Reads the next block, advancing to the next range if necessary. Returns the row count, or 0 at the end. */
    private int read() {
        while (true) {
            if (cursor == null) {
                if (!ranges.hasNext()) {
                    return 0;
                }
                cursor = cursors.apply(ranges.next());
            }
            int count = cursor.read(needsKeys ? keys : null, rows, rows.length);
            if (count < rows.length) {
                cursor = null;
            }
            if (count > 0) {
                return count;
            }
        }
    }

    private Batch decode(int count) {
        decoder.begin(keys, rows, count);
        ColumnVector[] columns = new ColumnVector[decoder.columnCount()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = decoder.newVector(i, count);
        }
        Batch all = Batch.of(columns, count);
        Batch kept = all;
        if (filter != null) {
            decode(all, true, columns);
            int[] selection = new int[count];
            kept = all.select(selection, filter.select(all, context, selection));
        }
        decode(kept, false, columns);
        return kept;
    }

    private void decode(Batch selected, boolean usedByFilter, ColumnVector[] columns) {
        for (int i = 0; i < columns.length; i++) {
            if (filterColumns.get(i) == usedByFilter) {
                decoder.decode(i, selected, keys, rows, columns[i]);
            }
        }
    }

    private void growBlock() {
        if (rows.length < Batch.CAPACITY) {
            int size = Math.min(rows.length * growth, Batch.CAPACITY);
            keys = new byte[needsKeys ? size : 0][];
            rows = new byte[size][];
        }
    }

    @Override
    public void close() {
        cursor = null;
    }
}
