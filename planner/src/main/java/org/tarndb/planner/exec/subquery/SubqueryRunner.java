package org.tarndb.planner.exec.subquery;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeySet;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.AnyMatcher;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;

/**
 * The evaluation of a subquery that was not turned into a join. One that uses the current row runs for each row that
 * needs its value. Most others cache their result until a referenced outer row changes.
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
        boolean runsInRecheck,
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

    /** The column and the row from which an outer value comes. Rewrites can copy a subquery to other columns. */
    private record OuterValueSource(int column, ExecutionContext.Binding row, long rowNumber) {}

    /** The latest result, which for ANY is the {@link AnyMatcher.Candidates}. */
    private static final class Cache {
        private final OuterValueSource[] sources;
        private boolean isValid;
        private @Nullable Object result;
        private @Nullable Runnable cleanup;

        /** The result for the recheck with the number {@link #recheck}, which the other rows must not use. */
        private @Nullable Cache rechecked;

        private long recheck;

        Cache(int outerValues, ExecutionContext context) {
            sources = new OuterValueSource[outerValues];
            context.onCloseShared(this::discard);
        }

        Cache forRecheck(ExecutionContext context) {
            if (rechecked == null) {
                rechecked = new Cache(sources.length, context);
            }
            if (recheck != context.recheck()) {
                recheck = context.recheck();
                rechecked.discard();
            }
            return rechecked;
        }

        /** Discards the result if an outer value has a different source. */
        void invalidateIfChanged(int outerValue, CorrelationRef reference, ExecutionContext context) {
            ExecutionContext.Binding row = context.binding(reference.correlationId());
            OuterValueSource source = new OuterValueSource(reference.index(), row, row.rowNumber());
            if (!source.equals(sources[outerValue])) {
                sources[outerValue] = source;
                discard();
            }
        }

        private void discard() {
            isValid = false;
            if (cleanup != null) {
                cleanup.run();
                cleanup = null;
            }
        }
    }

    @Override
    public @Nullable Object evaluate(Subquery call, @Nullable Object[] values, EvaluationContext evaluation) {
        ExecutionContext context = ((ExecutionContext) evaluation).current();
        return outerValues == 0 && !hasHiddenInputs && kind != Kind.ANY
                ? context.constant(plan, own -> compute(call, values, own))
                : compute(call, values, context);
    }

    private @Nullable Object compute(Subquery call, @Nullable Object[] values, ExecutionContext context) {
        List<Expr> children = call.children();
        // Running a correlated ANY again can stop at the first match, but a volatile one must keep its rows.
        boolean runsForEachRow =
                hasHiddenInputs || (kind == Kind.ANY && outerValues > 0 && call.volatility() != Volatility.VOLATILE);
        for (int i = 0; i < outerValues; i++) {
            runsForEachRow |= !(children.get(i) instanceof CorrelationRef);
        }
        if (runsForEachRow) {
            return withOuterValues(values, context, () -> run(values, context));
        }
        Cache shared = context.shared(plan, Cache.class, () -> new Cache(outerValues, context));
        Cache cache = runsInRecheck && context.recheck() != 0 ? shared.forRecheck(context) : shared;
        for (int i = 0; i < outerValues; i++) {
            cache.invalidateIfChanged(i, (CorrelationRef) children.get(i), context);
        }
        if (!cache.isValid) {
            cache.discard(); // An earlier run may have failed.
            cache.result = withOuterValues(
                    values, context, () -> kind == Kind.ANY ? materialize(cache, context) : run(values, context));
            cache.isValid = true;
        }
        return cache.result instanceof AnyMatcher.Candidates candidates
                ? candidates.match(operands(values))
                : cache.result;
    }

    private @Nullable Object withOuterValues(
            @Nullable Object[] values, ExecutionContext context, Supplier<@Nullable Object> action) {
        context.cancellation().throwIfCancelled();
        return outerValues == 0 ? action.get() : context.withBinding(correlationId, index -> values[index], action);
    }

    private @Nullable Object[] operands(@Nullable Object[] values) {
        return outerValues == 0 ? values : Arrays.copyOfRange(values, outerValues, values.length);
    }

    private @Nullable Object run(@Nullable Object[] values, ExecutionContext context) {
        boolean mayStop = kind == Kind.EXISTS || kind == Kind.ANY;
        try (Operator rows = mayStop ? plan.openForFirstRows(context) : plan.open(context)) {
            return switch (kind) {
                case SCALAR -> singleValue(rows);
                case EXISTS -> rows.next() != null;
                case ARRAY -> array(rows);
                case ANY -> Objects.requireNonNull(matcher).scan(operands(values), rows::next, context);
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

    private AnyMatcher.Candidates materialize(Cache cache, ExecutionContext context) {
        AnyMatcher test = Objects.requireNonNull(matcher);
        ComparisonType type = test.equalityType();
        try (Operator rows = plan.open(context)) {
            if (type != null) {
                KeySet keys = new KeySet(List.of(type.target()), context);
                cache.cleanup = keys::close;
                return test.hash(
                        rows::next,
                        value -> keys.add(key(type, value), 0),
                        value -> keys.contains(key(type, value), 0),
                        context);
            }
            if (test.equatesRows()) {
                HashedRows hashed = new HashedRows(test, plan.outputTypes(), context);
                cache.cleanup = hashed::close;
                hashed.addAll(rows);
                return hashed;
            }
            RowSpool spool = new RowSpool(plan.outputTypes(), context.memory());
            cache.cleanup = spool::close;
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
