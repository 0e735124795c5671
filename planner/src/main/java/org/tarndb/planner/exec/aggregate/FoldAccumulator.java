package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/** The accumulator for a user-defined aggregate. Its argument is the row of all arguments, and its result {@link Fold#last}. */
final class FoldAccumulator extends Accumulator {
    private final Fold.Transition transition;
    private final CompiledExpr initial;
    private final CompiledExpr step;
    private final SqlType resultType;
    private final List<SqlType.Field> fields;
    private final Reservation memory;
    private final ExecutionContext context;
    private final List<@Nullable Object> results = new ArrayList<>();

    private FoldAccumulator(Fold.Transition transition, SqlType row, Reservation memory, ExecutionContext context) {
        this.transition = transition;
        this.initial = ExprCompiler.compile(transition.initial());
        this.step = ExprCompiler.compile(transition.step());
        this.resultType = transition.resultType();
        this.fields = row.fields();
        this.memory = memory;
        this.context = context;
    }

    /** Creates an accumulator that keeps only the states, unless the call needs its input sorted. */
    static Accumulator of(AggregateCall call, List<SqlType> inputTypes, Reservation memory, ExecutionContext context) {
        FoldAccumulator fold = new FoldAccumulator(
                Objects.requireNonNull(call.transition()),
                inputTypes.get(call.arguments().get(0)),
                memory,
                context);
        if (call.order().isEmpty() && !call.distinct()) {
            return fold;
        }
        return new BufferingAccumulator(call, inputTypes, context) {
            @Override
            @Nullable
            Object result(List<@Nullable Object[]> rows) {
                Object result = null;
                for (@Nullable Object[] row : rows) {
                    result = fold.advance(result, row[0]);
                }
                return result;
            }

            @Override
            boolean ignores(ColumnVector[] row, int position) {
                return false;
            }
        };
    }

    private @Nullable Object advance(@Nullable Object result, @Nullable Object row) {
        List<@Nullable Object> arguments = SqlType.elements(Objects.requireNonNull(row));
        if (transition.strict() && arguments.stream().anyMatch(Objects::isNull)) {
            return result;
        }
        Object state = result == null
                ? initial.evaluate(Batch.of(new ColumnVector[0], 1), context).get(0)
                : SqlType.elements(result).get(0);
        if (transition.strict() && result == null && state == null) {
            return Collections.singletonList(arguments.get(0));
        }
        ColumnVector[] columns = new ColumnVector[1 + fields.size()];
        columns[0] = ColumnVector.constant(transition.initial().type().representation(), state, 1);
        for (int i = 0; i < fields.size(); i++) {
            columns[1 + i] = ColumnVector.constant(fields.get(i).type().representation(), arguments.get(i), 1);
        }
        return Collections.singletonList(
                step.evaluate(Batch.of(columns, 1), context).get(0));
    }

    @Override
    void grow(int groups) {
        results.addAll(Collections.nCopies(groups - results.size(), null));
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        context.cancellation().throwIfCancelled();
        set(group, advance(results.get(group), arguments[0].get(position)));
    }

    private void set(int group, @Nullable Object result) {
        memory.add(bytes(result) - bytes(results.set(group, result)));
    }

    private long bytes(@Nullable Object result) {
        return result == null ? 0 : resultType.heapBytes(result);
    }

    @Override
    public void clear(int group) {
        set(group, null);
    }

    @Override
    public boolean isMergeable() {
        return false;
    }

    @Override
    void merge(int target, Accumulator other, int source) {
        throw TarnException.internal(transition.name() + " cannot be merged");
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        destination.set(position, results.get(group));
    }
}
