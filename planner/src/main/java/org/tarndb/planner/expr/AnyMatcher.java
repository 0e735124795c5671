package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

    static boolean isEquality(Expr test) {
        return test instanceof Call call
                && call.function() == Intrinsic.EQUAL
                && call.arguments().stream().allMatch(ColumnRef.class::isInstance);
    }

    /** Prepares candidates for repeated searches, hashing them if the test is an equality. */
    public Candidates prepare(List<Batch> batches, EvaluationContext context) {
        if (isEquality(test.source())) {
            return hash(batches, context);
        }
        return operands -> {
            Iterator<Batch> remaining = batches.iterator();
            return scan(operands, () -> remaining.hasNext() ? remaining.next() : null, context);
        };
    }

    private Candidates hash(List<Batch> batches, EvaluationContext context) {
        SqlType left = operandTypes.get(0);
        SqlType right = Exprs.children(test.source()).get(1).type();
        ComparisonType type = ComparisonType.of(left, right);
        ZoneId zone = Exprs.dependsOnSession(test.source()) ? context.session().zone() : ZoneOffset.UTC;
        Set<@Nullable Object> keys = new HashSet<>();
        for (Batch batch : batches) {
            context.cancellation().throwIfCancelled();
            for (int row = 0; row < batch.size(); row++) {
                Object value = batch.column(0).get(batch.position(row));
                keys.add(value == null ? null : type.hashKey(type.convert(value, right, zone)));
            }
        }
        return operands -> {
            Object value = operands[0];
            if (value != null && keys.contains(type.hashKey(type.convert(value, left, zone)))) {
                return true;
            }
            return !keys.isEmpty() && (value == null || keys.contains(null)) ? null : Boolean.FALSE;
        };
    }

    /** Tests candidates until one matches or {@code batches} returns null. */
    public @Nullable Boolean scan(
            @Nullable Object[] operands, Supplier<@Nullable Batch> batches, EvaluationContext context) {
        boolean unknown = false;
        for (Batch batch; (batch = batches.get()) != null; ) {
            context.cancellation().throwIfCancelled();
            ColumnVector[] columns = new ColumnVector[operands.length + batch.columnCount()];
            for (int i = 0; i < operands.length; i++) {
                columns[i] =
                        ColumnVector.constant(operandTypes.get(i).representation(), operands[i], batch.positions());
            }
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
