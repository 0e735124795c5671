package org.tarndb.planner.exec.subquery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeySet;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.AnyMatcher;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * The distinct rows of a subquery for IN on several columns. A hash table decides the comparisons of rows without NULLs.
 * Comparisons that involve a NULL are tested one by one, as in PostgreSQL's hashed subplan.
 */
final class HashedRows implements AnyMatcher.Candidates {
    private final AnyMatcher matcher;
    private final ExecutionContext context;
    private final List<CompiledExpr> operandKey = new ArrayList<>();
    private final List<CompiledExpr> rowKey = new ArrayList<>();
    private final KeySet keys;
    private final RowSpool all;
    private final RowSpool withNulls;

    HashedRows(AnyMatcher matcher, List<SqlType> columns, ExecutionContext context) {
        List<SqlType> types = new ArrayList<>();
        for (Expr equality : Exprs.conjuncts(matcher.test())) {
            Expr operand = Exprs.children(equality).get(0);
            Expr column = Exprs.remapColumns(Exprs.children(equality).get(1), index -> index - columns.size());
            ComparisonType type = ComparisonType.of(operand.type(), column.type());
            types.add(type.target());
            operandKey.add(ExprCompiler.compileForComparison(operand, type));
            rowKey.add(ExprCompiler.compileForComparison(column, type));
        }
        this.matcher = matcher;
        this.context = context;
        this.keys = new KeySet(types, context);
        this.all = new RowSpool(columns, context.memory());
        this.withNulls = new RowSpool(columns, context.memory());
    }

    void addAll(Operator rows) {
        for (Batch batch; (batch = rows.next()) != null; ) {
            context.cancellation().throwIfCancelled();
            ColumnVector[] key = CompiledExpr.evaluateAll(rowKey, batch, context);
            Batch added = batch.filter(position -> keys.add(key, position));
            all.addAll(added);
            withNulls.addAll(added.filter(position -> hasNull(key, position)));
        }
    }

    @Override
    public @Nullable Boolean match(@Nullable Object[] operands) {
        Batch row = Batch.of(matcher.toVectors(operands, 1, 0), 1);
        ColumnVector[] key = CompiledExpr.evaluateAll(operandKey, row, context);
        boolean hasNull = hasNull(key, 0);
        if (!hasNull && keys.contains(key, 0)) {
            return true;
        }
        // No row is equal, so the first one whose comparison is NULL decides the result.
        Operator candidates = (hasNull ? all : withNulls).scan(context.cancellation());
        for (Batch batch; (batch = candidates.next()) != null; ) {
            if (matcher.scan(operands, new ArrayDeque<>(List.of(batch))::poll, context) == null) {
                return null;
            }
        }
        return false;
    }

    private static boolean hasNull(ColumnVector[] key, int position) {
        return Arrays.stream(key).anyMatch(part -> part.isNull(position));
    }

    void close() {
        keys.close();
        all.close();
        withNulls.close();
    }
}
