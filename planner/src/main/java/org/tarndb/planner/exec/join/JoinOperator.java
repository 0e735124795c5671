package org.tarndb.planner.exec.join;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.exec.sort.ExternalSort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/**
 * The operator for hash joins and nested loop joins. It loads the right input, and chooses how to continue if that does
 * not fit in memory: a hash join partitions both inputs, and a nested loop join makes several passes.
 */
final class JoinOperator implements Operator {
    private final JoinSpec join;
    private final boolean ordered;
    private final Operator left;
    private final BatchCursor right;
    private final JoinTable table;
    private final ExecutionContext context;
    private @Nullable Operator output;
    private boolean rightHasNull;
    private long leftRows;

    private JoinOperator(
            JoinSpec join, boolean ordered, Operator left, Supplier<Operator> right, ExecutionContext context) {
        this.join = join;
        this.ordered = ordered;
        this.left = left;
        this.context = context;
        this.table = new JoinTable(join, context);
        Operator rows = right.get();
        this.right = new BatchCursor(join.kind() == JoinKind.NULL_AWARE_ANTI ? rows.map(this::detectNull) : rows);
    }
    /** Opens a join. If {@code ordered} is true, it restores the order of the left input after spilling. */
    static Operator open(
            JoinSpec join, boolean ordered, Plan left, Supplier<Operator> right, ExecutionContext context) {
        Operator leftInput = left.open(context);
        try {
            return new JoinOperator(join, ordered, leftInput, right, context);
        } catch (RuntimeException | Error e) {
            leftInput.close();
            throw e;
        }
    }

    @Override
    public @Nullable Batch next() {
        if (output == null) {
            output = start();
        }
        return output.next();
    }

    private Operator start() {
        table.load(right);
        Operator probe = join.kind() == JoinKind.NULL_AWARE_ANTI && table.rows().size() > 0
                ? left.map(this::removeUnknown)
                : left;
        if (!right.hasRow()) {
            right.close();
            offerKeyFilter();
            return new JoinProbe(join, probe, right, table, context);
        }
        if (!ordered) {
            return spill(join, probe);
        }
        JoinSpec numbered = join.withRowNumber();
        int number = join.leftTypes().size();
        return new ExternalSort(numbered.outputTypes(), SortKey.grouping(List.of(number)), context)
                .sort(spill(numbered, probe.map(this::addRowNumbers)))
                .map(batch -> batch.withoutColumn(number));
    }

    /** Lets the scans below the left input drop the rows that have no match. */
    private void offerKeyFilter() {
        if (join.keys().size() == 1 && !join.kind().emitsUnmatchedLeft()) {
            HashJoin.Key key = join.keys().get(0);
            if (join.type(key).acceptsUnchanged(join.leftTypes().get(key.left()))) {
                left.offerFilter(key.left(), table.keyFilter());
            }
        }
    }

    @Override
    public void offerFilter(int column, RuntimeFilter filter) {
        int width = join.leftTypes().size();
        if (column < width && !join.kind().preservesRight()) {
            left.offerFilter(column, filter);
        } else if (column >= width && join.kind() == JoinKind.INNER) {
            right.offerFilter(column - width, filter);
        }
    }

    private Operator spill(JoinSpec spec, Operator probe) {
        return spec.keys().isEmpty()
                ? new JoinProbe(spec, probe, right, table, context)
                : new PartitionedJoin(spec, probe, right, table, context);
    }

    private Batch addRowNumbers(Batch batch) {
        LongVector numbers = new LongVector(batch.positions());
        Arrays.setAll(numbers.values(), position -> leftRows++);
        return batch.withColumn(numbers);
    }

    private Batch detectNull(Batch batch) {
        rightHasNull |=
                batch.filter(batch.column(join.keys().get(0).right())::isNull).size() > 0;
        return batch;
    }
    /** Removes the left rows for which NOT IN cannot be TRUE because of a NULL. The whole right input has been read. */
    private Batch removeUnknown(Batch batch) {
        ColumnVector key = batch.column(join.keys().get(0).left());
        return batch.filter(position -> !rightHasNull && !key.isNull(position));
    }

    @Override
    public void close() {
        if (output != null) {
            output.close();
        }
        left.close();
        right.close();
        table.clear();
    }
}
