package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * The evaluation of ANY over the elements of an array or the rows of a subquery. The result is TRUE if the test is TRUE
 * for a candidate, otherwise NULL if it is NULL for a candidate, otherwise FALSE. Immutable and thread-safe.
 */
public final class AnyMatcher {
    /** Candidate rows that are ready to be searched. */
    public interface Candidates {
        @Nullable
        Boolean match(@Nullable Object[] operands);
    }

    private final CompiledExpr test;
    private final List<SqlType> operandTypes;

    /** Creates a matcher. The columns of {@code test} are the operands, followed by the columns of a candidate. */
    public AnyMatcher(Expr test, List<SqlType> operandTypes) {
        this.test = ExprCompiler.compile(test);
        this.operandTypes = List.copyOf(operandTypes);
    }

    public Expr test() {
        return test.source();
    }

    /** Returns whether the test has one equality for each operand, which the binder always puts on the left. */
    public boolean equatesRows() {
        List<Expr> parts = Exprs.conjuncts(test());
        return parts.size() == operandTypes.size()
                && Lists.allMatch(parts, part -> part instanceof Call call && call.function() == Intrinsic.EQUAL);
    }

    static boolean isEquality(Expr test) {
        return test instanceof Call call
                && call.function() == Intrinsic.EQUAL
                && call.arguments().stream().allMatch(ColumnRef.class::isInstance);
    }

    /** Returns the type in which values are compared if the test is an equality, and otherwise null. */
    public @Nullable ComparisonType equalityType() {
        return isEquality(test.source())
                ? ComparisonType.of(
                        operandTypes.get(0),
                        Exprs.children(test.source()).get(1).type())
                : null;
    }
    /** Prepares the elements of an array for repeated searches, hashing them if the test is an equality. */
    Candidates prepare(Batch elements, EvaluationContext context) {
        ComparisonType type = equalityType();
        if (type == null) {
            return operands -> scan(operands, new ArrayDeque<>(List.of(elements))::poll, context);
        }
        Set<Object> keys = new HashSet<>();
        return hash(
                new ArrayDeque<>(List.of(elements))::poll,
                value -> keys.add(type.hashKey(value)),
                value -> keys.contains(type.hashKey(value)),
                context);
    }

    /** Loads candidates into the caller's set, which holds non-null values of the {@link #equalityType}. */
    public Candidates hash(
            Supplier<@Nullable Batch> batches,
            Consumer<Object> add,
            Predicate<Object> contains,
            EvaluationContext context) {
        SqlType right = Exprs.children(test.source()).get(1).type();
        ComparisonType type = Objects.requireNonNull(equalityType());
        ZoneId zone = Exprs.dependsOnSession(test.source()) ? context.session().zone() : ZoneOffset.UTC;
        boolean empty = true;
        boolean hasNull = false;
        for (Batch batch; (batch = batches.get()) != null; ) {
            context.cancellation().throwIfCancelled();
            for (int row = 0; row < batch.size(); row++) {
                Object value = batch.column(0).get(batch.position(row));
                empty = false;
                hasNull |= value == null;
                if (value != null) {
                    add.accept(type.convert(value, right, zone));
                }
            }
        }
        if (empty) {
            return operands -> false;
        }
        Boolean whenAbsent = hasNull ? null : Boolean.FALSE;
        return operands -> {
            Object value = operands[0];
            if (value == null) {
                return null;
            }
            return contains.test(type.convert(value, operandTypes.get(0), zone)) ? Boolean.TRUE : whenAbsent;
        };
    }

    /** Returns a constant vector for each operand, followed by room for more columns. */
    public ColumnVector[] toVectors(@Nullable Object[] operands, int positions, int moreColumns) {
        ColumnVector[] columns = new ColumnVector[operands.length + moreColumns];
        for (int i = 0; i < operands.length; i++) {
            columns[i] = ColumnVector.constant(operandTypes.get(i).representation(), operands[i], positions);
        }
        return columns;
    }

    /** Tests candidates until one matches or {@code batches} returns null. */
    public @Nullable Boolean scan(
            @Nullable Object[] operands, Supplier<@Nullable Batch> batches, EvaluationContext context) {
        boolean unknown = false;
        for (Batch batch; (batch = batches.get()) != null; ) {
            context.cancellation().throwIfCancelled();
            ColumnVector[] columns = toVectors(operands, batch.positions(), batch.columnCount());
            System.arraycopy(batch.columns(), 0, columns, operands.length, batch.columnCount());
            ColumnVector results = test.evaluate(batch.withColumns(columns), context);
            for (int row = 0; row < batch.size(); row++) {
                Object result = results.get(batch.position(row));
                if (Boolean.TRUE.equals(result)) {
                    return true;
                }
                unknown |= result == null;
            }
        }
        return unknown ? null : Boolean.FALSE;
    }
}
