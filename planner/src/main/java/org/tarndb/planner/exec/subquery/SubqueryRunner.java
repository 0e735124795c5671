package org.tarndb.planner.exec.subquery;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeySet;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.AnyMatcher;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;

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
        boolean canFail,
        @Nullable AnyMatcher matcher)
        implements Subquery.Body {

    /** Omits the other components, which are expensive to hash. */
    @Override
    public int hashCode() {
        return plan.hashCode();
    }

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
            context.bind(correlationId, index -> values[index]);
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
                case ARRAY -> array(rows);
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

    private List<@Nullable Object> array(Operator rows) {
        ArrayBuilder array = new ArrayBuilder(plan.outputTypes().get(0));
        for (BatchCursor cursor = new BatchCursor(rows); cursor.hasRow(); cursor.advance()) {
            array.add(cursor.batch().column(0).get(cursor.position()));
        }
        return array.elements();
    }

    private AnyMatcher.Candidates materialize(ExecutionContext context) {
        AnyMatcher test = Objects.requireNonNull(matcher);
        ComparisonType type = test.equalityType();
        try (Operator rows = plan.open(context)) {
            if (type != null) {
                KeySet keys = new KeySet(List.of(type.target()), context);
                context.onCloseShared(keys::close);
                return test.hash(
                        rows::next,
                        value -> keys.add(key(type, value), 0),
                        value -> keys.contains(key(type, value), 0),
                        context);
            }
            RowSpool spool = new RowSpool(plan.outputTypes(), context.memory());
            context.onCloseShared(spool::close);
            spool.addAll(rows);
            return operands -> test.scan(operands, spool.scan(context.cancellation())::next, context);
        }
    }

    private static ColumnVector[] key(ComparisonType type, Object value) {
        return new ColumnVector[] {ColumnVector.constant(type.representation(), value, 1)};
    }

    @Override
    public String toString() {
        return plan.name();
    }
}
