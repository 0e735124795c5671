package org.tarndb.planner.exec.window;

import java.util.function.IntUnaryOperator;
import org.tarndb.planner.exec.aggregate.Accumulator;

/**
 * The aggregate of a range of rows whose ends move forward, by the Two-Stacks algorithm (Tangwongsan, Hirzel and
 * Schneider, "Low-Latency Sliding-Window Aggregation in Worst-Case Constant Time", DEBS 2017).
 *
 * <p>A split point divides the range. One state covers the rows after it, and each row before it has a state for the
 * suffix from that row to the split. To save memory, suffix states exist only for the first row of each block and for
 * the rows of the current block.
 */
final class SlidingRange {
    private static final int BLOCK_ROWS = 256;
    private static final int BACK = 0;
    private static final int FIRST_ROW_SLOT = 1;
    private static final int FIRST_BLOCK_SLOT = FIRST_ROW_SLOT + BLOCK_ROWS;
    /** A function that adds a row to an accumulator group. */
    interface RowAdder {
        void add(int row, int group);
    }

    private final Accumulator accumulator;
    private final IntUnaryOperator groupOfSlot;
    private final RowAdder rows;
    /** The first row of block 0. */
    private int base;

    private int split;
    private int end;
    private int currentBlock;
    /** Creates a range that keeps its states in the accumulator groups that {@code groupOfSlot} assigns. */
    SlidingRange(Accumulator accumulator, IntUnaryOperator groupOfSlot, RowAdder rows) {
        this.accumulator = accumulator;
        this.groupOfSlot = groupOfSlot;
        this.rows = rows;
    }
    /** Forgets the rows of the previous partition. */
    void reset() {
        end = 0;
    }
    /** Moves the range and adds its rows to a group. */
    void mergeInto(int group, int from, int to) {
        if (from >= to) {
            return;
        }
        if (from >= end || from < base || to < end) {
            restart(from, from);
        } else if (from > split) {
            restart(from, to);
        }
        for (; end < to; end++) {
            rows.add(end, groupOfSlot.applyAsInt(BACK));
        }
        if (from < split) {
            expandBlock((from - base) / BLOCK_ROWS);
            accumulator.merge(group, groupOfSlot.applyAsInt(FIRST_ROW_SLOT + (from - base) % BLOCK_ROWS));
        }
        accumulator.merge(group, groupOfSlot.applyAsInt(BACK));
    }

    private void restart(int from, int to) {
        base = from;
        split = to;
        end = to;
        currentBlock = -1;
        clear(BACK);
        for (int block = (to - from - 1) / BLOCK_ROWS; block > 0; block--) {
            computeSuffix(
                    FIRST_BLOCK_SLOT + block, blockStart(block), blockStart(block + 1), FIRST_BLOCK_SLOT + block + 1);
        }
    }

    private void expandBlock(int block) {
        if (block == currentBlock) {
            return;
        }
        currentBlock = block;
        int rest = FIRST_BLOCK_SLOT + block + 1;
        for (int row = blockStart(block + 1) - 1; row >= blockStart(block); row--) {
            int slot = FIRST_ROW_SLOT + row - blockStart(block);
            computeSuffix(slot, row, row + 1, rest);
            rest = slot;
        }
    }

    private int blockStart(int block) {
        return (int) Math.min(split, base + (long) block * BLOCK_ROWS);
    }
    /** Computes the suffix that starts at {@code from}, using the slot of the suffix that starts at {@code to}. */
    private void computeSuffix(int slot, int from, int to, int rest) {
        int group = clear(slot);
        for (int row = from; row < to; row++) {
            rows.add(row, group);
        }
        if (to < split) {
            accumulator.merge(group, groupOfSlot.applyAsInt(rest));
        }
    }

    private int clear(int slot) {
        int group = groupOfSlot.applyAsInt(slot);
        accumulator.ensureCapacity(group + 1);
        accumulator.clear(group);
        return group;
    }
}
