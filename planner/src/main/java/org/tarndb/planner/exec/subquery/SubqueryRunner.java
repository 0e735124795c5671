package org.tarndb.planner.exec.subquery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.expr.AnyMatcher;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The evaluation of a subquery that was not turned into a join. A correlated subquery runs for each row that needs its
 * value, and an uncorrelated one at most once per execution.
 *
 * @param correlationId the variable through which the plan reads the outer values
 * @param outerValues the number of outer values
 * @param matcher the comparison of an ANY subquery, otherwise null
 */
public record SubqueryRunner(
        Kind kind,
        SubPlan plan,
        int correlationId,
        int outerValues,
        boolean hasHiddenInputs,
        @Nullable AnyMatcher matcher)
        implements Subquery.Body {
    private static final String NAME = "SubPlan";
    private static final long HASH_ENTRY_BYTES = 64;

    /** The ways to reduce the rows of a subquery to one value. */
    public enum Kind {
        SCALAR,
        EXISTS,
        ARRAY,
        ANY
    }

    private record Cached(@Nullable Object value) {}

    @Override
    public @Nullable Object evaluate(@Nullable Object[] values, EvaluationContext evaluation) {
        ExecutionContext context = ((ExecutionContext) evaluation).current();
        if (outerValues > 0 || hasHiddenInputs) {
            context.cancellation().throwIfCancelled();
            context.bind(correlationId, values);
            return run(values, context);
        }
        return kind == Kind.ANY
                ? context.shared(plan, AnyMatcher.Candidates.class, () -> materialize(context))
                        .match(values)
                : context.shared(plan, Cached.class, () -> new Cached(run(values, context)))
                        .value();
    }

    private @Nullable Object run(@Nullable Object[] values, ExecutionContext context) {
        try (Operator rows = plan.open(context)) {
            return switch (kind) {
                case SCALAR -> singleValue(rows);
                case EXISTS -> rows.next() != null;
                case ARRAY -> array(rows, context);
                case ANY ->
                    Objects.requireNonNull(matcher)
                            .scan(Arrays.copyOfRange(values, outerValues, values.length), rows::next, context);
            };
        }
    }

    private static @Nullable Object singleValue(Operator rows) {
        Batch batch = rows.next();
        if (batch == null) {
            return null;
        }
        Object value = batch.column(0).get(batch.position(0));
        if (batch.size() > 1 || rows.next() != null) {
            throw new TarnException(
                    ErrorCode.MORE_THAN_ONE_ROW, "more than one row returned by a subquery used as an expression");
        }
        return value;
    }

    private List<@Nullable Object> array(Operator rows, ExecutionContext context) {
        try (RowBuffer buffer = readAll(rows, context)) {
            List<@Nullable Object> elements = new ArrayList<>(buffer.size());
            for (int row = 0; row < buffer.size(); row++) {
                elements.add(buffer.vector(row, 0).get(RowBuffer.position(row)));
            }
            return elements;
        }
    }

    private AnyMatcher.Candidates materialize(ExecutionContext context) {
        try (Operator rows = plan.open(context)) {
            RowBuffer buffer = readAll(rows, context);
            context.onCloseShared(buffer::close);
            buffer.reserve(HASH_ENTRY_BYTES * buffer.size());
            return Objects.requireNonNull(matcher)
                    .prepare(
                            IntStream.range(0, buffer.chunkCount())
                                    .mapToObj(buffer::chunk)
                                    .toList(),
                            context);
        }
    }

    private RowBuffer readAll(Operator rows, ExecutionContext context) {
        RowBuffer buffer = new RowBuffer(plan.outputTypes(), context.memory(), NAME);
        for (Batch batch; (batch = rows.next()) != null; ) {
            context.cancellation().throwIfCancelled();
            buffer.append(batch);
        }
        return buffer;
    }

    @Override
    public String toString() {
        return plan.name();
    }
}
