package org.tarndb.planner.exec.join;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.ExpressionMemory;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * The probe phase of a join. It tests candidate pairs one batch at a time, and copies the columns that the condition
 * does not use only for matches.
 *
 * <p>If the table holds only part of the right input, the left rows are stored and probed once for each part. The
 * operator does not own the inputs or the table.
 */
final class JoinProbe implements Operator {
    private static final int INITIAL_PAIRS = 32;
    private static final Operator NO_ROWS = Operator.of(() -> null, () -> {});

    /** Marks the null-extended pair that is returned if the left row has no match. */
    private static final int NULL_ROW = JoinTable.NONE - 1;

    private final JoinSpec join;
    private final JoinKind kind;
    private final BatchCursor right;
    private final JoinTable table;
    private final ExecutionContext context;
    private final ExpressionMemory expressions;
    private final BitSet conditionColumns = new BitSet();

    /** The flags of the right rows, if the join preserves them. Concurrent probes only ever set them. */
    private boolean[] rightMatched;

    private int[] pairLeft = new int[INITIAL_PAIRS];
    private int[] pairRight = new int[INITIAL_PAIRS];
    private final int maxPairs;
    private int pairs;
    private boolean hasNullRows;

    private BatchCursor left;
    /** The left rows for the next pass, each with a flag for whether it has matched. Null in the last pass. */
    private @Nullable RowSpool nextPass;
    /** The source of {@link #left}, or null in the first pass. */
    private @Nullable RowSpool currentPass;

    private @Nullable Batch leftBatch;

    /** The first candidate for each position of {@link #leftBatch}. */
    private int[] firstRows = {};

    private BooleanVector leftMatched = new BooleanVector(0);
    private int leftRow;
    /** The right row at which to resume the current left row, or NONE. */
    private int candidate = JoinTable.NONE;
    /** The next right row to check when emitting unmatched right rows. */
    private int unmatchedRight;
    /** Creates the probe of a loaded table. {@code right} has the rows that did not fit. */
    JoinProbe(JoinSpec join, Operator left, BatchCursor right, JoinTable table, ExecutionContext context) {
        this(join, left, right, table, newFlags(join, table), context);
    }

    /** Creates the probe of a complete table for some of the left rows. It omits the unmatched right rows. */
    static JoinProbe ofPart(
            JoinSpec join, Operator left, JoinTable table, boolean[] rightMatched, ExecutionContext context) {
        JoinProbe probe = new JoinProbe(join, left, new BatchCursor(NO_ROWS), table, rightMatched, context);
        probe.unmatchedRight = table.size();
        return probe;
    }

    /** Returns the right rows that the probes of all parts have left unmatched. */
    static JoinProbe ofUnmatched(JoinSpec join, JoinTable table, boolean[] rightMatched, ExecutionContext context) {
        return new JoinProbe(join, NO_ROWS, new BatchCursor(NO_ROWS), table, rightMatched, context);
    }

    private static boolean[] newFlags(JoinSpec join, JoinTable table) {
        return new boolean[join.kind().preservesRight() ? table.size() : 0];
    }

    private JoinProbe(
            JoinSpec join,
            Operator left,
            BatchCursor right,
            JoinTable table,
            boolean[] rightMatched,
            ExecutionContext context) {
        this.rightMatched = rightMatched;
        this.join = join;
        this.kind = join.kind();
        this.left = new BatchCursor(left);
        this.right = right;
        this.table = table;
        this.context = context;
        CompiledExpr condition = join.condition();
        List<CompiledExpr> conditions = condition == null ? List.of() : List.of(condition);
        this.expressions = new ExpressionMemory(conditions, context);
        this.maxPairs = context.batchRows(conditions);
        if (condition != null) {
            Exprs.collectColumns(condition.source(), conditionColumns);
        }
        this.nextPass = planNextPass();
    }

    private @Nullable RowSpool planNextPass() {
        return right.hasRow()
                ? new RowSpool(
                        Stream.concat(join.leftTypes().stream(), Stream.of(SqlType.BOOLEAN))
                                .toList(),
                        context.memory())
                : null;
    }

    @Override
    public @Nullable Batch next() {
        if (table.size() == 0 && !kind.emitsUnmatchedLeft()) {
            return null;
        }
        while (true) {
            context.cancellation().throwIfCancelled();
            Batch current = leftBatch == null ? nextLeft() : leftBatch;
            Batch result;
            if (current != null && leftRow == 0 && (result = joinInPlace(current)) != null) {
                leftBatch = null;
            } else if (current != null) {
                collectPairs(current);
                result = pairs > 0 ? matchPairs(current) : finish(current);
            } else {
                result = nextUnmatchedRight();
                if (result == null && !startNextPass()) {
                    return null;
                }
            }
            if (result != null && result.size() > 0) {
                return result;
            }
        }
    }

    /**
     * Joins a whole batch without copying its columns, if each row needs only its first candidate. Returns null
     * otherwise, or if the result would waste most of its positions.
     */
    private @Nullable Batch joinInPlace(Batch batch) {
        if (join.condition() != null
                || nextPass != null
                || currentPass != null
                || (kind.outputsRight() && (kind != JoinKind.INNER || !table.isUnique()))) {
            return null;
        }
        Batch kept = selectByCandidate(batch, kind.emitsUnmatchedLeft() ? 0 : 1);
        if (!kind.outputsRight() || kept.size() == 0) {
            return kept;
        } else if (kept.size() < batch.positions() / 2) {
            return null;
        }
        int width = join.leftTypes().size();
        ColumnVector[] stored = table.rows().columns();
        ColumnVector[] columns = Arrays.copyOf(batch.columns(), width + stored.length);
        for (int c = 0; c < stored.length; c++) {
            columns[width + c] = stored[c].gather(firstRows, kept);
        }
        return kept.withColumns(columns);
    }

    /** Returns the rows that have a candidate if {@code keepsMatches} is 1, and the others if it is 0. */
    private Batch selectByCandidate(Batch batch, int keepsMatches) {
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < selection.length; row++) {
            int position = batch.position(row);
            selection[count] = position;
            count += (firstRows[position] >>> (Integer.SIZE - 1)) ^ keepsMatches; // NONE is negative.
        }
        return batch.select(selection, count);
    }

    private boolean startNextPass() {
        if (nextPass == null) {
            return false;
        }
        if (currentPass != null) {
            currentPass.close();
        }
        currentPass = nextPass;
        left = new BatchCursor(currentPass.scan(context.cancellation()));
        table.load(right);
        nextPass = planNextPass();
        rightMatched = newFlags(join, table);
        unmatchedRight = 0;
        return true;
    }

    private @Nullable Batch nextLeft() {
        Batch batch = left.next(maxPairs == 1 ? 1 : Integer.MAX_VALUE);
        if (batch == null) {
            return null;
        }
        int flag = join.leftTypes().size();
        leftMatched = currentPass == null ? new BooleanVector(batch.positions()) : (BooleanVector) batch.column(flag);
        leftBatch = currentPass == null ? batch : batch.withoutColumn(flag);
        firstRows = table.firstRows(batch, context);
        leftRow = 0;
        return leftBatch;
    }
    /** Collects candidate pairs until they fill a batch or the left batch is exhausted. */
    private void collectPairs(Batch batch) {
        boolean[] matched = leftMatched.values();
        boolean needsOneMatch = !kind.outputsRight();
        boolean addsNullRows = kind.outputsRight() && kind.emitsUnmatchedLeft() && nextPass == null;
        hasNullRows = false;
        pairs = 0;
        while (leftRow < batch.size() && pairs < maxPairs) {
            int position = batch.position(leftRow);
            int row = candidate == JoinTable.NONE ? firstRows[position] : candidate;
            if (needsOneMatch && row != JoinTable.NONE && (matched[position] || join.condition() == null)) {
                matched[position] = true;
                row = JoinTable.NONE;
            }
            boolean needsNullRow = addsNullRows && (row < 0 || join.condition() != null);
            for (; row >= 0 && pairs < maxPairs; row = table.next(row)) {
                addPair(position, row);
            }
            if (needsNullRow && row < 0) {
                row = NULL_ROW;
                if (pairs < maxPairs) {
                    addPair(position, NULL_ROW);
                    hasNullRows = true;
                    row = JoinTable.NONE;
                }
            }
            candidate = row;
            if (row == JoinTable.NONE) {
                leftRow++;
            }
        }
    }

    private void addPair(int leftPosition, int rightRow) {
        makeRoom(pairs);
        pairLeft[pairs] = leftPosition;
        pairRight[pairs++] = rightRow;
    }

    private void makeRoom(int pair) {
        if (pair == pairLeft.length) {
            pairLeft = Arrays.copyOf(pairLeft, Batch.CAPACITY);
            pairRight = Arrays.copyOf(pairRight, Batch.CAPACITY);
        }
    }

    /**
     * Records and returns the matching pairs. Returns null for semi and anti joins, whose rows are emitted by
     * {@link #finish}.
     */
    private @Nullable Batch matchPairs(Batch current) {
        ColumnVector[] columns = newColumns();
        Batch all = Batch.of(columns, pairs);
        Batch matched = hasNullRows ? all.filter(pair -> pairRight[pair] != NULL_ROW) : all;
        CompiledExpr condition = join.condition();
        if (condition != null && matched.size() > 0) {
            gather(current, matched, true, columns);
            matched = expressions.filter(matched, condition);
        }
        setFlags(leftMatched.values(), pairLeft, matched);
        if (kind.preservesRight()) {
            setFlags(rightMatched, pairRight, matched);
        }
        if (!kind.outputsRight()) {
            return null;
        }
        if (hasNullRows) {
            return withUnmatchedRows(current, matched);
        }
        gather(current, matched, false, columns);
        return matched;
    }

    private static void setFlags(boolean[] flags, int[] rowOfPair, Batch matched) {
        for (int row = 0; row < matched.size(); row++) {
            flags[rowOfPair[matched.position(row)]] = true;
        }
    }

    /** Returns the matching pairs and the left rows that have had no match, in the order of the left input. */
    private Batch withUnmatchedRows(Batch current, Batch matched) {
        boolean[] isMatch = new boolean[pairs];
        for (int row = 0; row < matched.size(); row++) {
            isMatch[matched.position(row)] = true;
        }
        ColumnVector[] columns = newColumns();
        Batch result = Batch.of(columns, pairs)
                .filter(pair -> isMatch[pair]
                        || (pairRight[pair] == NULL_ROW && !leftMatched.values()[pairLeft[pair]]));
        Batch unmatched = result.filter(pair -> !isMatch[pair]);
        int width = join.leftTypes().size();
        for (int c = 0; c < width; c++) {
            columns[c] = current.column(c).gather(pairLeft, result);
        }
        for (int c = width; c < columns.length; c++) {
            columns[c] = table.rows().column(c - width).gather(pairRight, matched);
            for (int row = 0; row < unmatched.size(); row++) {
                columns[c].setNull(unmatched.position(row));
            }
        }
        return result;
    }

    private ColumnVector[] newColumns() {
        return new ColumnVector[join.leftTypes().size() + join.rightTypes().size()];
    }

    private void gather(Batch current, Batch selected, boolean usedByCondition, ColumnVector[] columns) {
        int width = join.leftTypes().size();
        for (int c = 0; c < columns.length; c++) {
            if (conditionColumns.get(c) == usedByCondition) {
                columns[c] = c < width
                        ? current.column(c).gather(pairLeft, selected)
                        : table.rows().column(c - width).gather(pairRight, selected);
            }
        }
    }
    /** Ends a left batch, and returns its rows in the result of a semi or anti join. */
    private @Nullable Batch finish(Batch current) {
        leftBatch = null;
        boolean[] matched = leftMatched.values();
        if (nextPass != null) {
            nextPass.addAll(current.filter(position -> kind.outputsRight() || !matched[position])
                    .withColumn(leftMatched));
        }
        if (kind == JoinKind.SEMI) {
            return current.filter(position -> matched[position]);
        }
        return nextPass != null || kind.outputsRight() ? null : current.filter(position -> !matched[position]);
    }

    private static ColumnVector nulls(SqlType type, Batch batch) {
        return ColumnVector.constant(type.representation(), null, batch.positions());
    }

    private @Nullable Batch nextUnmatchedRight() {
        Batch rows = table.rows();
        int count = 0;
        for (; kind.preservesRight() && count < Batch.CAPACITY && unmatchedRight < rows.size(); unmatchedRight++) {
            if (!rightMatched[unmatchedRight]) {
                makeRoom(count);
                pairRight[count++] = unmatchedRight;
            }
        }
        if (count == 0) {
            return null;
        }
        ColumnVector[] columns = newColumns();
        Batch batch = Batch.of(columns, count);
        int width = join.leftTypes().size();
        Arrays.setAll(
                columns,
                c -> c < width
                        ? nulls(join.leftTypes().get(c), batch)
                        : rows.column(c - width).gather(pairRight, batch));
        return batch;
    }

    @Override
    public void close() {
        if (currentPass != null) {
            currentPass.close();
        }
        if (nextPass != null) {
            nextPass.close();
        }
    }
}
