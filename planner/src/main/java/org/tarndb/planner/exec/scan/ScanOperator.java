package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.ExpressionMemory;
import org.tarndb.planner.exec.Morsel;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.view.RowCursor;

/**
 * The operator for table and index scans. It reads key ranges in blocks and tests one condition at a time, so each
 * column is decoded only for the rows that have passed so far.
 *
 * <p>Blocks start small and grow, so a query with a small LIMIT reads little. When reads are tracked for SERIALIZABLE,
 * the first block is no larger than the limit, because reading ahead would cause false conflicts.
 */
final class ScanOperator implements Operator {
    private static final int FIRST_BLOCK = 32;
    private static final int GROWTH = 4;
    /** The maximum number of rows between checks of a block's size in bytes. */
    private static final int MAX_STEP = 32;

    /** A receiver of the numbers of ranges that a scan has opened and of rows that it has read since the last call. */
    interface Listener {
        void onRead(long ranges, long rows);
    }

    private final ExecutionContext context;
    private final Listener listener;
    private final Iterator<KeyRange> ranges;
    private final Function<KeyRange, RowCursor> cursors;
    private final ScanDecoder decoder;
    private final List<CompiledExpr> conditions;
    private final List<OfferedFilter> offered = new ArrayList<>();
    private final ExpressionMemory memory;
    private @Nullable LongFunction<List<Function<ExecutionContext, ScanOperator>>> splitter;
    private int growth;
    private final long goal;
    private final byte @Nullable [][] stepKeys;
    private final byte[][] stepRows = new byte[MAX_STEP][];
    /** Empty if the decoder does not need keys. */
    private byte[][] keys = {};

    private byte[][] rows = {};
    private int blockRows;
    private long openedRanges;
    private int step = 1;
    private @Nullable RowCursor cursor;

    ScanOperator(
            ExecutionContext context,
            Iterator<KeyRange> ranges,
            Function<KeyRange, RowCursor> cursors,
            ScanDecoder decoder,
            @Nullable CompiledExpr filter,
            Listener listener) {
        this.listener = listener;
        this.context = context;
        this.ranges = ranges;
        this.cursors = cursors;
        this.decoder = decoder;
        this.goal = context.rowGoal();
        this.conditions = filter == null ? List.of() : filter.conjuncts();
        this.memory = new ExpressionMemory(conditions, context);
        this.stepKeys = decoder.needsKeys() ? new byte[MAX_STEP][] : null;
        if (context.batchRows(conditions) == 1) {
            this.blockRows = 1;
            this.growth = 1;
        } else if ((filter == null || context.view().tracksReads()) && context.rowGoal() < FIRST_BLOCK) {
            this.blockRows = Math.max(1, (int) context.rowGoal());
            this.growth = 2;
        } else {
            this.blockRows = FIRST_BLOCK;
            this.growth = GROWTH;
        }
    }

    /** Turns off reading ahead, for a cursor whose rows are expensive. */
    void readSingleRows() {
        blockRows = 1;
        growth = 1;
    }

    @Override
    public void offerFilter(int column, RuntimeFilter filter) {
        offered.add(new OfferedFilter(column, filter));
    }

    /** Sets the source of the scans for the parts of this one, given their number of rows. */
    void setSplitter(LongFunction<List<Function<ExecutionContext, ScanOperator>>> parts) {
        splitter = parts;
    }

    @Override
    public @Nullable List<Morsel> split(long morselRows) {
        List<Function<ExecutionContext, ScanOperator>> parts = splitter == null ? null : splitter.apply(morselRows);
        return parts == null
                ? null
                : Lists.map(parts, part -> worker -> {
                    ScanOperator scan = part.apply(worker);
                    offered.forEach(offer -> scan.offerFilter(offer.index, offer.filter));
                    return scan;
                });
    }

    @Override
    public long skip(long count) {
        long skipped = 0;
        while (skipped < count && conditions.isEmpty() && (cursor != null || ranges.hasNext())) {
            context.cancellation().throwIfCancelled();
            RowCursor source = cursor == null ? openRange() : cursor;
            cursor = source.next() ? source : null;
            if (cursor != null) {
                skipped++;
                context.onRowsRead(1);
            }
        }
        report(skipped);
        blockRows = skipped > 0 && goal - skipped < blockRows ? (int) Math.max(1, goal - skipped) : blockRows;
        return skipped;
    }

    @Override
    public @Nullable Batch next() {
        return next(Long.MAX_VALUE);
    }

    /** Works like {@link #next()}, but returns an empty batch once the filter has rejected this many rows. */
    @Nullable
    Batch next(long maxRejected) {
        for (long rejected = 0; ; ) {
            int count = read();
            if (count == 0) {
                return null;
            }
            Batch batch = decode(count);
            rejected += count;
            if (batch.size() > 0 || rejected >= maxRejected) {
                return batch;
            }
        }
    }

    private RowCursor openRange() {
        openedRanges++;
        return cursors.apply(ranges.next());
    }

    private void report(long rowCount) {
        if (openedRanges > 0 || rowCount > 0) {
            listener.onRead(openedRanges, rowCount);
            openedRanges = 0;
        }
    }

    /** Reads the next block, advancing to the next range if necessary. Returns the row count, or 0 at the end. */
    private int read() {
        context.cancellation().throwIfCancelled();
        if (cursor == null && !ranges.hasNext()) {
            return 0;
        }
        ScanGate gate = context.scanGate();
        blockRows = gate == null ? blockRows : gate.beforeBlock(blockRows);
        rows = new byte[blockRows][];
        keys = stepKeys == null ? keys : new byte[blockRows][];
        int count = 0;
        for (long bytes = 0; count < blockRows && bytes < Batch.MAX_BYTES && (cursor != null || ranges.hasNext()); ) {
            RowCursor source = cursor == null ? openRange() : cursor;
            int wanted = Math.min(step, blockRows - count);
            int found = source.read(stepKeys, stepRows, wanted);
            long stepBytes = append(stepRows, rows, count, found)
                    + (stepKeys == null ? 0 : append(stepKeys, keys, count, found));
            count += found;
            cursor = found < wanted ? null : source;
            bytes += stepBytes;
            if (decoder.readsLargeValues()) {
                // Any row may fill the block, so the step stays 1.
                bytes += found == 0 ? 0 : decoder.largeValueBytes(stepRows[0]);
            } else {
                step = stepBytes * GROWTH > Batch.MAX_BYTES ? 1 : Math.min(MAX_STEP, step * GROWTH);
            }
        }
        report(count);
        if (count > 0 && gate != null) {
            gate.afterBlock(keys[count - 1], count);
        } else if (count > 0) {
            context.onRowsRead(count);
        }
        if (count == blockRows) {
            blockRows = Math.min(blockRows * growth, Batch.CAPACITY);
        }
        return count;
    }
    /** Copies entries into a block and returns their size in bytes. */
    private static long append(byte[][] entries, byte[][] block, int offset, int count) {
        System.arraycopy(entries, 0, block, offset, count);
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            bytes += entries[i].length;
        }
        return bytes;
    }

    private Batch decode(int count) {
        decoder.begin(keys, rows, count);
        Batch batch = Batch.of(new ColumnVector[decoder.columnCount()], count);
        for (int i = 0; i < conditions.size() && batch.size() > 0; i++) {
            for (int column : conditions.get(i).inputColumns()) {
                column(batch, column);
            }
            batch = memory.filter(batch, conditions.get(i));
        }
        for (OfferedFilter filter : offered) {
            batch = filter.apply(batch);
        }
        for (int column = 0; column < batch.columnCount() && batch.size() > 0; column++) {
            column(batch, column);
        }
        return batch;
    }
    /** Returns a column, decoding it for the selected rows on first use. */
    private ColumnVector column(Batch selected, int index) {
        ColumnVector[] columns = selected.columns();
        if (columns[index] == null) {
            columns[index] = decoder.decode(index, selected, keys, rows);
        }
        return columns[index];
    }

    @Override
    public void close() {
        cursor = null;
    }
    /** A runtime filter that pauses while it removes too few rows to repay its cost. */
    private final class OfferedFilter {
        private static final int PAUSE_BLOCKS = 16;

        private final int index;
        private final RuntimeFilter filter;
        private int pause;

        OfferedFilter(int index, RuntimeFilter filter) {
            this.index = index;
            this.filter = filter;
        }

        Batch apply(Batch batch) {
            if (batch.size() == 0 || pause-- > 0) {
                return batch;
            }
            Batch kept = filter.apply(batch, column(batch, index));
            pause = kept.size() > batch.size() / 2 ? PAUSE_BLOCKS : 0;
            return kept;
        }
    }
}
