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
import org.tarndb.planner.expr.ValueRange;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.view.RowCursor;

/**
 * The operator for table and index scans. It reads key ranges in blocks and tests one condition at a time, so each
 * column is decoded only for the rows that have passed so far. From the second block on, the cursor may skip the stored
 * blocks in which the conditions cannot hold.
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
    private int blockRows;
    private long openedRanges;
    private int step = 1;
    private @Nullable RowCursor cursor;

    /** The number of leading conditions that have been evaluated for some row. */
    private int reachedConditions;

    /** Whether {@link #columnRanges} could now be narrower. */
    private boolean areRangesStale;

    private @Nullable ColumnRanges columnRanges;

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
            RowBatch rows = read();
            if (rows == null || rows.size() == 0) {
                return null;
            }
            Batch batch = decode(rows);
            rejected += rows.size();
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

    /** Reads the next block, advancing to the next range if necessary. Returns null or no rows at the end. */
    private @Nullable RowBatch read() {
        context.cancellation().throwIfCancelled();
        if (cursor == null && !ranges.hasNext()) {
            return null;
        }
        ScanGate gate = context.scanGate();
        blockRows = gate == null ? blockRows : gate.beforeBlock(blockRows);
        RowBatch rows = new RowBatch(blockRows, Batch.MAX_BYTES, stepKeys != null);
        while (rows.room() > 0 && (cursor != null || ranges.hasNext())) {
            RowCursor source = cursor == null ? openRange() : cursor;
            boolean hasMore;
            if (source.hasBlocks() && decoder instanceof RowDecoder table && !table.readsLargeValues()) {
                if (gate == null) { // A job paces itself by the rows that it reads.
                    allowSkipping(source, table);
                }
                hasMore = source.fill(rows);
            } else {
                hasMore = readStep(source, rows);
            }
            cursor = hasMore ? source : null;
        }
        int count = rows.size();
        report(count);
        if (count > 0 && gate != null) {
            gate.afterBlock(rows.key(count - 1), count);
        } else if (count > 0) {
            context.onRowsRead(count);
        }
        if (count == blockRows) {
            blockRows = Math.min(blockRows * growth, Batch.CAPACITY);
        }
        return rows;
    }

    /** Reads a few whole rows. Returns false at the end of the range. */
    private boolean readStep(RowCursor source, RowBatch rows) {
        int wanted = Math.min(step, rows.room());
        int found = source.read(stepKeys, stepRows, wanted);
        long before = rows.bytes();
        rows.addAll(stepKeys, stepRows, found);
        if (decoder.readsLargeValues()) {
            // Any row may fill the block, so the step stays 1.
            rows.addBytes(found == 0 ? 0 : decoder.largeValueBytes(stepRows[0]));
        } else {
            step = (rows.bytes() - before) * GROWTH > Batch.MAX_BYTES ? 1 : Math.min(MAX_STEP, step * GROWTH);
        }
        return found == wanted;
    }

    private void allowSkipping(RowCursor source, RowDecoder table) {
        if (areRangesStale) {
            areRangesStale = false;
            columnRanges = table.toColumnRanges(requiredRanges());
        }
        if (columnRanges != null) {
            source.skipOutside(columnRanges);
        }
    }

    /**
     * Returns ranges that the output columns of every result lie in. Omitting other rows hides no error or effect,
     * because the ranges stem only from conditions that precede the first one that could have any.
     */
    private List<ColumnRanges.Range> requiredRanges() {
        List<ColumnRanges.Range> required = new ArrayList<>();
        for (int i = 0; i < conditions.size(); i++) {
            CompiledExpr condition = conditions.get(i);
            boolean isHarmless = !condition.canFail() && !condition.isVolatile();
            ValueRange range = isHarmless || i < reachedConditions ? condition.summaryRange(context) : null;
            if (range != null) {
                required.add(new ColumnRanges.Range(condition.inputColumns().get(0), range.min(), range.max()));
            } else if (!isHarmless) {
                return required;
            }
        }
        for (OfferedFilter filter : offered) {
            ValueRange range = filter.filter.range();
            if (range != null) {
                required.add(new ColumnRanges.Range(filter.index, range.min(), range.max()));
            }
        }
        return required;
    }

    private Batch decode(RowBatch rows) {
        ScanDecoder.Columns source = decoder.begin(rows);
        Batch batch = Batch.of(new ColumnVector[decoder.columnCount()], rows.size());
        int reached = 0;
        for (; reached < conditions.size() && batch.size() > 0; reached++) {
            for (int column : conditions.get(reached).inputColumns()) {
                column(source, batch, column);
            }
            batch = filter(batch, conditions.get(reached));
        }
        areRangesStale |= reached > reachedConditions;
        reachedConditions = Math.max(reached, reachedConditions);
        for (OfferedFilter filter : offered) {
            batch = filter.apply(source, batch);
        }
        for (int column = 0; column < batch.columnCount() && batch.size() > 0; column++) {
            column(source, batch, column);
        }
        return batch;
    }

    /** Applies a condition. One that reads a column with few distinct values is evaluated once for each of them. */
    private Batch filter(Batch batch, CompiledExpr condition) {
        List<Integer> inputs = condition.inputColumns();
        int[] firsts = inputs.size() == 1 && !condition.isVolatile()
                ? batch.firstEqualPositions(new int[] {inputs.get(0)})
                : null;
        Batch accepted = memory.filter(firsts == null ? batch : batch.firstRows(firsts), condition);
        return firsts == null ? accepted : withEqualRows(batch, firsts, accepted);
    }

    /** Returns the rows of a batch whose first equal row has been accepted. */
    private static Batch withEqualRows(Batch batch, int[] firsts, Batch accepted) {
        byte[] isAccepted = new byte[batch.positions()];
        for (int row = 0; row < accepted.size(); row++) {
            isAccepted[accepted.position(row)] = 1;
        }
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            selection[count] = batch.position(row);
            count += isAccepted[firsts[batch.position(row)]];
        }
        return batch.select(selection, count);
    }

    /** Returns a column, decoding it for the selected rows on first use. */
    private static ColumnVector column(ScanDecoder.Columns source, Batch selected, int index) {
        ColumnVector[] columns = selected.columns();
        if (columns[index] == null) {
            columns[index] = source.decode(index, selected);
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
        private boolean isNew = true;

        OfferedFilter(int index, RuntimeFilter filter) {
            this.index = index;
            this.filter = filter;
        }

        Batch apply(ScanDecoder.Columns source, Batch batch) {
            areRangesStale |= isNew;
            isNew = false;
            if (batch.size() == 0 || pause-- > 0) {
                return batch;
            }
            Batch kept = filter.apply(batch, column(source, batch, index));
            pause = kept.size() > batch.size() / 2 ? PAUSE_BLOCKS : 0;
            return kept;
        }
    }
}
