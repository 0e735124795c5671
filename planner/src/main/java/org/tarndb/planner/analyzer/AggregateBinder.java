package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.statement.AggregateBody;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Fold;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The binder for user-defined aggregates. */
public final class AggregateBinder {
    private AggregateBinder() {}

    /** Returns the aggregate's result for a value of {@link Fold#last}. */
    public static Fold bind(RoutineDef aggregate, Expr last, BindContext context) {
        AggregateBody body =
                AggregateBody.of(new SqlParser().parse(aggregate.body().text()));
        return context.inStoredSql(aggregate.body(), () -> {
            List<ColumnDef> columns = new ArrayList<>(
                    List.of(context.declare(body.initial().type()).withName("0")));
            aggregate.inputs().forEach(input -> columns.add(input.value().withName(String.valueOf(columns.size()))));
            ExpressionBinder binder = new ExpressionBinder(
                    context,
                    RowScope.of(
                            TableDef.builder(0, aggregate.name())
                                    .columns(columns)
                                    .build(),
                            null),
                    "the functions of an aggregate");
            Expr initial = binder.bind(body.initial());
            Expr step = binder.bind(withColumns(body.step(), columns));
            RoutineDef stored = context.coercer().routineOf(body.step().name());
            boolean strict = stored != null
                    ? stored.attributes().strict()
                    : step instanceof Call call && call.function().nullPolicy().isStrict();
            if (!step.type().unconstrained().equals(initial.type().unconstrained())) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "return type of transition function " + body.step().name() + " is not " + initial.type());
            }
            if (strict
                    && body.initialText() == null
                    && !columns.get(1).type().equals(initial.type().unconstrained())) {
                throw new TarnException(
                        ErrorCode.INVALID_FUNCTION_DEFINITION,
                        "a strict transition function needs INITCOND unless the state has the type of the input");
            }
            Expr finish = body.finish() == null
                    ? new ColumnRef(0, initial.type().unconstrained(), true)
                    : binder.bind(withColumns(body.finish(), columns.subList(0, 1)));
            return new Fold(last, new Fold.Transition(aggregate.name().toString(), initial, step, strict), finish);
        });
    }

    private static Expression withColumns(FunctionCall call, List<ColumnDef> columns) {
        return FunctionCall.of(
                call.name(),
                columns.stream()
                        .<Expression>map(column ->
                                new ColumnReference(Identifiers.qualified(List.of(column.name())), Position.NONE))
                        .toList());
    }
}
