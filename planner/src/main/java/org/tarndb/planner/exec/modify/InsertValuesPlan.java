package org.tarndb.planner.exec.modify;

import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for {@code INSERT ... VALUES}, which assembles rows directly instead of running operators. */
public final class InsertValuesPlan implements DmlPlan {
    private static final Batch ONE_ROW = Batch.of(new ColumnVector[0], 1);
    /** The number of rows between cancellation checks. */
    private static final int CANCELLATION_CHECK_INTERVAL = 1024;

    private final RowAssembler assembler;
    private final List<ValueSource[]> rows;
    private final int[] targets;
    private final TableDefaults defaults;
    private final List<SqlType> parameterTypes;

    public InsertValuesPlan(
            RowAssembler assembler,
            List<List<Expr>> rows,
            int[] targets,
            TableDefaults defaults,
            List<SqlType> parameterTypes) {
        this.assembler = assembler;
        this.rows = rows.stream()
                .map(row -> IntStream.range(0, targets.length)
                        .mapToObj(i -> ValueSource.of(row.get(i), targets[i], assembler))
                        .toArray(ValueSource[]::new))
                .toList();
        this.targets = targets;
        this.defaults = defaults;
        this.parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public long run(StatementScope scope, StatementContext context) {
        for (int i = 0; i < rows.size(); i++) {
            if (i % CANCELLATION_CHECK_INTERVAL == CANCELLATION_CHECK_INTERVAL - 1) {
                context.cancellation().throwIfCancelled();
            }
            scope.rows().insert(assembler.table(), assembler.encode(values(rows.get(i), context)));
        }
        return rows.size();
    }

    private @Nullable Object[] values(ValueSource[] row, StatementContext context) {
        @Nullable Object[] values = defaults.evaluate(ONE_ROW, context).valuesAt(0);
        for (int i = 0; i < row.length; i++) {
            values[targets[i]] = row[i].value(context);
        }
        return values;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return List.of("Insert " + assembler.table().name(), "  Values (" + rows.size() + " rows)");
    }

    /** The source of one column value in an inserted row. Immutable and thread-safe. */
    sealed interface ValueSource {
        /** Returns the value, converted to the column's type. */
        @Nullable
        Object value(StatementContext context);

        static ValueSource of(Expr expr, int ordinal, RowAssembler assembler) {
            if (expr instanceof ParameterRef parameter) {
                return new ParameterValue(parameter.index(), ordinal, assembler);
            }
            if (expr instanceof Literal literal && assembler.isIndependentOfZone(ordinal, literal.type())) {
                try {
                    return new Constant(assembler.assign(ordinal, literal.value(), literal.type(), ZoneOffset.UTC));
                } catch (TarnException e) {
                    // Defer the conversion error until the statement is executed.
                    return new Computed(ExprCompiler.compile(expr), ordinal, assembler);
                }
            }
            return new Computed(ExprCompiler.compile(expr), ordinal, assembler);
        }

        /** A value that was converted at planning time. */
        record Constant(@Nullable Object constant) implements ValueSource {
            @Override
            public @Nullable Object value(StatementContext context) {
                return constant;
            }
        }

        /** A parameter, converted directly from the type of its bound value. */
        record ParameterValue(int index, int ordinal, RowAssembler assembler) implements ValueSource {
            @Override
            public @Nullable Object value(StatementContext context) {
                Parameters parameters = context.parameters();
                SqlType type = parameters.type(index);
                if (type == null) {
                    throw TarnException.internal("parameter " + (index + 1) + " has no type");
                }
                return assembler.assign(
                        ordinal,
                        parameters.value(index),
                        type,
                        context.session().zone());
            }
        }

        /** An expression that is evaluated on each execution. */
        record Computed(CompiledExpr expression, int ordinal, RowAssembler assembler) implements ValueSource {

            @Override
            public @Nullable Object value(StatementContext context) {
                return assembler.assign(
                        ordinal,
                        expression.evaluate(ONE_ROW, context).get(0),
                        expression.source().type(),
                        context.session().zone());
            }
        }
    }
}
