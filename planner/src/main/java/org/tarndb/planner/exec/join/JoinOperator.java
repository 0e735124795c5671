package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * The operator for hash joins and nested loop joins. It buffers the right input and streams the left input, testing
 * candidate pairs one batch at a time. Columns that the join condition does not use are copied only for matching pairs.
 */
final class JoinOperator implements Operator {
    private final Operator left;
    private final Operator right;
    private final JoinKind kind;
    private final @Nullable CompiledExpr condition;
    private final BitSet conditionColumns = new BitSet();
    private final List<SqlType> leftTypes;
    private final List<SqlType> rightTypes;
    private final CandidateRows candidates;
    private final ExecutionContext context;
    private final RowBuffer rightRows;
    private final BitSet rightMatched = new BitSet();

    private final int[] pairLeft = new int[Batch.CAPACITY];
    private final int[] pairRight = new int[Batch.CAPACITY];
    private int pairs;

    private boolean built;
    private @Nullable Batch leftBatch;
    private boolean[] leftMatched = new boolean[0];
    private int leftRow;
    private boolean rowStarted;
    private int candidate;
    /** The next right row to check when emitting unmatched right rows. */
    private int unmatchedRight;

    JoinOperator(
            Operator left,
            Operator right,
            JoinKind kind,
            @Nullable CompiledExpr condition,
            List<SqlType> leftTypes,
            List<SqlType> rightTypes,
            CandidateRows candidates,
            ExecutionContext context) {
        this.left = left;
        this.right = right;
        this.kind = kind;
        this.condition = condition;
        this.leftTypes = leftTypes;
        this.rightTypes = rightTypes;
        this.candidates = candidates;
        this.context = context;
        this.rightRows = new RowBuffer(rightTypes, context.memory(), "Join");
        if (condition != null) {
            Exprs.collectColumns(condition.source(), conditionColumns);
        }
    }

    @Override
    public @Nullable Batch next() {
        if (!built) {
            build();
        }
        if (rightRows.size() == 0 && (kind == JoinKind.INNER || kind == JoinKind.SEMI || kind == JoinKind.RIGHT)) {
            return null;
        }
        while (true) {
            context.cancellation().throwIfCancelled();
            Batch current = leftBatch == null ? nextLeft() : leftBatch;
            if (current == null) {
                return nextUnmatchedRight();
            }
            collectPairs(current);
            Batch result = pairs > 0 ? matchPairs(current) : finish(current);
            if (result != null && result.size() > 0) {
                return result;
            }
        }
    }

    private void build() {
        built = true;
        Batch batch;
        while ((batch = right.next()) != null) {
            context.cancellation().throwIfCancelled();
            rightRows.append(batch);
        }
        candidates.build(rightRows);
    }

    private @Nullable Batch nextLeft() {
        leftBatch = left.next();
        if (leftBatch != null) {
            leftMatched = new boolean[leftBatch.positions()];
            leftRow = 0;
            rowStarted = false;
            candidates.start(leftBatch);
        }
        return leftBatch;
    }

    /** Collects candidate pairs until they fill a batch or the left batch is exhausted. */
    private void collectPairs(Batch batch) {
        pairs = 0;
        while (leftRow < batch.size() && pairs < Batch.CAPACITY) {
            int position = batch.position(leftRow);
            if (!rowStarted) {
                candidate = candidates.first(position);
                rowStarted = true;
            }
            if (!kind.outputsRight()) {
                skipIfMatched(position);
            }
            while (candidate != CandidateRows.NONE && pairs < Batch.CAPACITY) {
                pairLeft[pairs] = position;
                pairRight[pairs++] = candidate;
                candidate = candidates.next(position, candidate);
            }
            if (candidate == CandidateRows.NONE) {
                leftRow++;
                rowStarted = false;
            }
        }
    }

    /** Skips the remaining candidates of a matched left row. Semi and anti joins need only one match. */
    private void skipIfMatched(int position) {
        if (condition == null && candidate != CandidateRows.NONE) {
            leftMatched[position] = true;
        }
        if (leftMatched[position]) {
            candidate = CandidateRows.NONE;
        }
    }

    /**
     * Records and returns the matching pairs. Returns null for semi and anti joins, whose rows are emitted by
     * {@link #finish}.
     */
    private @Nullable Batch matchPairs(Batch current) {
        ColumnVector[] columns = new ColumnVector[leftTypes.size() + rightTypes.size()];
        Batch all = Batch.of(columns, pairs);
        Batch matched = all;
        if (condition != null) {
            gather(current, all, true, columns);
            int[] selection = new int[pairs];
            matched = all.select(selection, condition.select(all, context, selection));
        }
        for (int row = 0; row < matched.size(); row++) {
            int pair = matched.position(row);
            leftMatched[pairLeft[pair]] = true;
            if (kind.preservesRight()) {
                rightMatched.set(pairRight[pair]);
            }
        }
        if (!kind.outputsRight()) {
            return null;
        }
        gather(current, matched, false, columns);
        return matched;
    }

    private void gather(Batch current, Batch selected, boolean usedByCondition, ColumnVector[] columns) {
        for (int c = 0; c < columns.length; c++) {
            if (conditionColumns.get(c) == usedByCondition) {
                columns[c] = c < leftTypes.size()
                        ? gatherLeft(current.column(c), selected)
                        : gatherRight(c - leftTypes.size(), selected);
            }
        }
    }

    private ColumnVector gatherLeft(ColumnVector from, Batch selected) {
        ColumnVector vector = ColumnVector.of(from.representation(), pairs);
        for (int row = 0; row < selected.size(); row++) {
            int pair = selected.position(row);
            vector.copy(pair, from, pairLeft[pair]);
        }
        return vector;
    }

    private ColumnVector gatherRight(int column, Batch selected) {
        ColumnVector vector = ColumnVector.of(rightTypes.get(column).representation(), pairs);
        for (int row = 0; row < selected.size(); row++) {
            int pair = selected.position(row);
            int rightRow = pairRight[pair];
            vector.copy(pair, rightRows.vector(rightRow, column), RowBuffer.position(rightRow));
        }
        return vector;
    }

    /**
     * Returns the rows that can be emitted only after a whole left batch is probed: the results of semi and anti joins,
     * and the unmatched rows of outer joins. Returns null for other join types.
     */
    private @Nullable Batch finish(Batch current) {
        leftBatch = null;
        return switch (kind) {
            case INNER, RIGHT -> null;
            case SEMI -> selectLeft(current, true);
            case ANTI, NULL_AWARE_ANTI -> selectLeft(current, false);
            case LEFT, FULL -> {
                ColumnVector[] columns = new ColumnVector[leftTypes.size() + rightTypes.size()];
                for (int c = 0; c < columns.length; c++) {
                    columns[c] = c < leftTypes.size()
                            ? current.column(c)
                            : nulls(rightTypes.get(c - leftTypes.size()), current.positions());
                }
                yield selectLeft(current, false).withColumns(columns);
            }
        };
    }

    private Batch selectLeft(Batch current, boolean matched) {
        int[] selection = new int[current.size()];
        int count = 0;
        for (int row = 0; row < current.size(); row++) {
            int position = current.position(row);
            if (leftMatched[position] == matched) {
                selection[count++] = position;
            }
        }
        return current.select(selection, count);
    }

    private static ColumnVector nulls(SqlType type, int positions) {
        return ColumnVector.constant(type.representation(), null, positions);
    }

    private @Nullable Batch nextUnmatchedRight() {
        if (!kind.preservesRight()) {
            return null;
        }
        int[] selection = new int[Batch.CAPACITY];
        int count = 0;
        while (count < selection.length && unmatchedRight < rightRows.size()) {
            if (!rightMatched.get(unmatchedRight)) {
                selection[count++] = unmatchedRight;
            }
            unmatchedRight++;
        }
        if (count == 0) {
            return null;
        }
        ColumnVector[] columns = new ColumnVector[leftTypes.size() + rightTypes.size()];
        Batch rightPart = rightRows.batch(selection, 0, count);
        for (int c = 0; c < columns.length; c++) {
            columns[c] = c < leftTypes.size() ? nulls(leftTypes.get(c), count) : rightPart.column(c - leftTypes.size());
        }
        return Batch.of(columns, count);
    }

    @Override
    public void close() {
        left.close();
        right.close();
        candidates.close();
        rightRows.close();
    }

    static Operator open(HashJoin join, ExecutionContext context) {
        List<SqlType> leftTypes = join.left().outputTypes();
        List<SqlType> rightTypes = join.right().outputTypes();
        boolean nullAware = join.kind() == JoinKind.NULL_AWARE_ANTI;
        List<CompiledExpr> leftKeys = new ArrayList<>();
        List<CompiledExpr> rightKeys = new ArrayList<>();
        List<ComparisonType> commonTypes = new ArrayList<>();
        boolean[] nullsMatch = new boolean[join.keys().size()];
        for (int i = 0; i < nullsMatch.length; i++) {
            HashJoin.Key key = join.keys().get(i);
            ComparisonType commonType = ComparisonType.of(leftTypes.get(key.left()), rightTypes.get(key.right()));
            leftKeys.add(ExprCompiler.compileForComparison(column(key.left(), leftTypes), commonType));
            rightKeys.add(ExprCompiler.compileForComparison(column(key.right(), rightTypes), commonType));
            commonTypes.add(commonType);
            nullsMatch[i] = key.nullsMatch();
        }
        KeyTable table = KeyTable.of(commonTypes, context.memory(), "HashJoin");
        CandidateRows candidates =
                new CandidateRows.HashCandidates(leftKeys, rightKeys, nullsMatch, nullAware, table, context);
        CompiledExpr condition = nullAware ? notFalse(join) : join.condition();
        return open(join.left(), join.right(), join.kind(), condition, candidates, context);
    }

    static Operator open(NestedLoopJoin join, ExecutionContext context) {
        CompiledExpr original = join.condition();
        CompiledExpr condition =
                original != null && join.kind() == JoinKind.NULL_AWARE_ANTI ? notFalse(original.source()) : original;
        return open(join.left(), join.right(), join.kind(), condition, new CandidateRows.AllCandidates(), context);
    }

    private static Operator open(
            Plan left,
            Plan right,
            JoinKind kind,
            @Nullable CompiledExpr condition,
            CandidateRows candidates,
            ExecutionContext context) {
        Operator leftInput = left.open(context);
        try {
            return new JoinOperator(
                    leftInput,
                    right.open(context),
                    kind,
                    condition,
                    left.outputTypes(),
                    right.outputTypes(),
                    candidates,
                    context);
        } catch (RuntimeException | Error e) {
            leftInput.close();
            throw e;
        }
    }

    /** Builds the match condition for NOT IN: a right row eliminates a left row unless the comparison is FALSE. */
    private static CompiledExpr notFalse(HashJoin join) {
        List<SqlType> types = JoinKind.concatTypes(join.left(), join.right());
        int leftColumns = join.left().outputTypes().size();
        List<Expr> conjuncts = new ArrayList<>();
        for (HashJoin.Key key : join.keys()) {
            Function equal = key.nullsMatch() ? Intrinsic.IS_NOT_DISTINCT_FROM : Intrinsic.EQUAL;
            conjuncts.add(Call.of(
                    equal, SqlType.BOOLEAN, column(key.left(), types), column(leftColumns + key.right(), types)));
        }
        if (join.condition() != null) {
            conjuncts.add(join.condition().source());
        }
        return notFalse(Logical.and(conjuncts));
    }

    private static CompiledExpr notFalse(Expr condition) {
        return ExprCompiler.compile(Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, condition));
    }

    private static Expr column(int index, List<SqlType> types) {
        return new ColumnRef(index, types.get(index), true);
    }
}
