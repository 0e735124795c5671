package org.tarndb.planner.exec.join;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/** A strategy for finding the right rows that may match a left row. Right rows are identified by row number. */
interface CandidateRows extends AutoCloseable {
    int NONE = -1;

    /** Indexes the right rows. Called once, before any probe. */
    void build(RowBuffer right);

    /** Prepares to probe with the rows of a left batch. */
    void start(Batch left);

    /** Returns the first candidate for the left row at a batch position, or {@link #NONE}. */
    int first(int leftPosition);

    /** Returns the candidate that follows {@code candidate}, or {@link #NONE}. */
    int next(int leftPosition, int candidate);

    @Override
    void close();

    /** The candidates of a nested loop join: every right row. */
    final class AllCandidates implements CandidateRows {
        private int rightRows;

        @Override
        public void build(RowBuffer right) {
            rightRows = right.size();
        }

        @Override
        public void start(Batch left) {}

        @Override
        public int first(int leftPosition) {
            return next(leftPosition, NONE);
        }

        @Override
        public int next(int leftPosition, int candidate) {
            return candidate + 1 < rightRows ? candidate + 1 : NONE;
        }

        @Override
        public void close() {}
    }

    /**
     * A hash table over the right rows. A row with a NULL in an equality key normally matches nothing. In a null-aware anti
     * join, it is a candidate for every row of the other input.
     */
    final class HashCandidates implements CandidateRows {
        private static final String NAME = "HashJoin";

        private final List<CompiledExpr> leftKeys;
        private final List<CompiledExpr> rightKeys;
        private final boolean[] nullsMatch;
        private final boolean nullAware;
        private final ExecutionContext context;
        private final KeyTable table;
        /** The first right row for each key number. */
        private int[] heads = new int[16];
        /** For each right row, the next row with the same key, or NONE. */
        private int[] nextRows = new int[0];

        private int rightRows;
        /** The head of the chain of right rows that have a NULL key. Used by null-aware anti joins. */
        private int nullRows = NONE;

        private ColumnVector[] leftVectors = new ColumnVector[0];
        private long reservedBytes;

        HashCandidates(
                List<CompiledExpr> leftKeys,
                List<CompiledExpr> rightKeys,
                boolean[] nullsMatch,
                boolean nullAware,
                KeyTable table,
                ExecutionContext context) {
            this.leftKeys = leftKeys;
            this.rightKeys = rightKeys;
            this.nullsMatch = nullsMatch;
            this.nullAware = nullAware;
            this.table = table;
            this.context = context;
        }

        @Override
        public void build(RowBuffer right) {
            rightRows = right.size();
            reserve(4L * rightRows);
            nextRows = new int[rightRows];
            Arrays.fill(heads, NONE);
            int row = 0;
            for (int chunk = 0; chunk < right.chunkCount(); chunk++) {
                context.cancellation().throwIfCancelled();
                Batch batch = right.chunk(chunk);
                ColumnVector[] keys = evaluate(rightKeys, batch);
                for (int position = 0; position < batch.size(); position++) {
                    add(keys, position, row++);
                }
            }
            if (nullAware) {
                linkToNullRows();
            }
        }

        /** Appends the rows with a NULL key to every chain, so that every probe visits them. */
        private void linkToNullRows() {
            BitSet withNull = new BitSet();
            for (int row = nullRows; row != NONE; row = nextRows[row]) {
                withNull.set(row);
            }
            for (int row = 0; row < rightRows; row++) {
                if (nextRows[row] == NONE && !withNull.get(row)) {
                    nextRows[row] = nullRows;
                }
            }
        }

        private void add(ColumnVector[] keys, int position, int row) {
            if (hasUnmatchableNull(keys, position)) {
                nextRows[row] = nullRows;
                nullRows = row;
                return;
            }
            int key = table.add(keys, position);
            if (key >= heads.length) {
                reserve(4L * heads.length);
                int previousSize = heads.length;
                heads = Arrays.copyOf(heads, previousSize * 2);
                Arrays.fill(heads, previousSize, heads.length, NONE);
            }
            nextRows[row] = heads[key];
            heads[key] = row;
        }

        private ColumnVector[] evaluate(List<CompiledExpr> keys, Batch batch) {
            ColumnVector[] vectors = new ColumnVector[keys.size()];
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = keys.get(i).evaluate(batch, context);
            }
            return vectors;
        }

        private boolean hasUnmatchableNull(ColumnVector[] keys, int position) {
            for (int i = 0; i < keys.length; i++) {
                if (!nullsMatch[i] && keys[i].isNull(position)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void start(Batch left) {
            leftVectors = evaluate(leftKeys, left);
        }

        @Override
        public int first(int leftPosition) {
            if (hasUnmatchableNull(leftVectors, leftPosition)) {
                return nullAware && rightRows > 0 ? 0 : NONE;
            }
            int key = table.find(leftVectors, leftPosition);
            int head = key < 0 ? NONE : heads[key];
            return head == NONE && nullAware ? nullRows : head;
        }

        @Override
        public int next(int leftPosition, int candidate) {
            if (nullAware && hasUnmatchableNull(leftVectors, leftPosition)) {
                return candidate + 1 < rightRows ? candidate + 1 : NONE;
            }
            return nextRows[candidate];
        }

        private void reserve(long bytes) {
            context.memory().reserve(bytes, NAME);
            reservedBytes += bytes;
        }

        @Override
        public void close() {
            context.memory().release(reservedBytes);
            reservedBytes = 0;
            table.close();
        }
    }
}
