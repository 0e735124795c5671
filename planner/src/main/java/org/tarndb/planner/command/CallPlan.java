package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/**
 * The plan for CALL. Its result is one row with the output parameters, if there are any.
 *
 * @param inputs the value of each input parameter
 * @param outputArguments the index in the statement of the argument for each result column, or -1 if it is omitted
 */
public record CallPlan(
        Routine routine,
        List<CompiledExpr> inputs,
        List<ResultColumn> columns,
        List<Integer> outputArguments,
        List<SqlType> parameterTypes)
        implements CommandPlan {

    public static CallPlan of(CallProcedure node, BindContext context) {
        FunctionCall call = node.call();
        CallKind.rejectAggregateClauses(call);
        if (call.over() != null) {
            throw StatementErrors.errorAt(call, ErrorCode.SYNTAX_ERROR, "OVER is not allowed in CALL");
        }
        List<Expr> values = new ExpressionBinder(context, new RowScope(), "CALL arguments")
                .bindOperands(RoutineBinder.values(call));
        RoutineBinder.Bound bound = RoutineBinder.procedure(context, call, values);
        Routine routine = bound.routine();
        List<ResultColumn> columns = new ArrayList<>();
        List<Integer> outputArguments = new ArrayList<>();
        for (int i = 0; i < routine.parameters().size(); i++) {
            ColumnDef parameter = routine.parameters().get(i);
            if (routine.definition().parameters().get(i).mode().isOutput()) {
                RoutineBinder.requireDefinedResult(parameter.type(), call);
                String name = parameter.name().isEmpty() ? "column" + (columns.size() + 1) : parameter.name();
                columns.add(ResultColumn.of(name, parameter.type()).withDomain(parameter.domain()));
                outputArguments.add(bound.positions().indexOf(i));
            }
        }
        return new CallPlan(
                routine,
                ExprCompiler.compileAll(bound.arguments()),
                List.copyOf(columns),
                List.copyOf(outputArguments),
                context.parameters().toList());
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        StatementContext context = session.context();
        @Nullable Object[] arguments = new @Nullable Object[inputs.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = inputs.get(i).value(context);
        }
        Object result = context.statements().call(routine, arguments, null);
        if (columns.isEmpty()) {
            return null;
        }
        @Nullable Object[] row = new @Nullable Object[columns.size()];
        if (row.length == 1) {
            row[0] = result;
        } else if (result != null) {
            row = SqlType.elements(result).toArray();
        }
        return new ListRows(columns, Collections.singletonList(row));
    }
}
