package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.planner.analyzer.AggregateBinder;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/** The binder for calls of functions that are not scalar. */
final class CallBinder {
    private final QueryScope scope;
    private final BindContext context;

    CallBinder(QueryScope scope) {
        this.scope = scope;
        this.context = scope.environment().context();
    }

    BoundCall bind(FunctionCall node, CallKind kind) {
        ExpressionBinder binder = argumentScope(kind).binder();
        RoutineBinder stored = node.withinGroup().isEmpty() ? RoutineBinder.of(context, node) : null;
        List<Expression> nodes = new ArrayList<>(RoutineBinder.values(node));
        List<Expr> arguments = binder.bindOperands(nodes);
        RoutineBinder.Bound routine = stored == null ? null : stored.bind(arguments, false);
        if (routine != null && !routine.routine().definition().isAggregate()) {
            checkClauses(node, routine.call().definition().kind());
            context.recordCall(routine.routine());
            return new BoundCall(
                    kind, routine.call(), routine.arguments(), false, List.of(), null, null, false, null, 0);
        }
        List<String> names = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            // As in PostgreSQL, VARIADIC selects the overload that takes the array.
            if (argument instanceof NamedArgument named
                    && !(kind == CallKind.SET_RETURNING && named.name() == null && named.variadic())) {
                if (kind != CallKind.SET_RETURNING || named.name() == null || named.variadic()) {
                    throw StatementErrors.unsupported("a named argument of this function", named);
                }
                names.add(named.name().text());
            }
        }
        if (kind == CallKind.GROUPING) {
            BindContext.checkLimit(arguments.size(), Integer.SIZE - 1, "arguments of GROUPING");
            return new BoundCall(kind, null, arguments, false, List.of(), null, null, false, null, 0);
        }
        if (node.distinct() && routine == null && BindContext.leavesArgumentsUntyped(context.functionName(node))) {
            arguments.replaceAll(argument -> context.parameters().inferFrom(argument, SqlType.TEXT));
        }
        int directArgumentCount = arguments.size();
        for (SortItem key : node.withinGroup()) {
            nodes.add(key.expression());
            arguments.add(binder.bindOperand(key.expression()));
        }
        // A user-defined aggregate accepts the same clauses as array_agg over the row of its arguments.
        List<Expr> inputs = routine == null
                ? arguments
                : List.of(RowScope.rowOf(routine.arguments().stream()
                        .map(value -> OutputColumn.of("", value))
                        .toList()));
        ResolvedCall function =
                routine == null ? context.resolve(node.name(), inputs, names) : context.resolve("array_agg", inputs);
        checkClauses(node, function.definition().kind());
        if (routine == null) {
            binder.resolveArguments(function, nodes, arguments);
        }
        // A hypothetical-set aggregate, such as rank(5) WITHIN GROUP (...), shares its name with a window function.
        boolean hypothetical = directArgumentCount > 0
                && !node.withinGroup().isEmpty()
                && BuiltinFunctions.REGISTRY.hasKind(context.functionName(node), FunctionDefinition.Kind.WINDOW);
        List<Expr> typed = hypothetical
                ? unifyHypothetical(arguments, node)
                : context.coercer().coerce(inputs, function.argumentTypes());
        if (node.distinct() || !node.withinGroup().isEmpty()) {
            typed = Lists.map(typed, context.coercer()::ordered);
        }
        if (!node.withinGroup().isEmpty()) {
            Exprs.types(typed).forEach(context.coercer()::requireCollatable);
        }
        List<OrderKey> order = new ArrayList<>();
        for (SortItem item : node.withinGroup()) {
            order.add(sortKey(typed.get(directArgumentCount + order.size()), item));
        }
        for (SortItem item : node.orderBy()) {
            order.add(sortKey(binder.bind(item.expression()), item));
        }
        if (node.distinct()) {
            checkDistinct(node, arguments, order);
        }
        for (int i = 0; i < node.orderBy().size() && routine == null; i++) {
            // As in PostgreSQL, a key that is also an argument sorts after its cast, which matters for citext.
            int argument = arguments.indexOf(OrderKey.exprs(order).get(i));
            if (argument >= 0 && ExtensionType.isString(arguments.get(argument).type())) {
                order.set(i, sortKey(typed.get(argument), node.orderBy().get(i)));
            }
        }
        Expr filter = node.filter() == null
                ? null
                : argumentScope(kind)
                        .restrict("FILTER", CallKind.AGGREGATE)
                        .binder()
                        .bindCondition(node.filter());
        BoundWindow window = node.over() == null
                ? null
                : Objects.requireNonNull(scope.calls()).windows().bind(node.over());
        Fold.Transition transition = routine == null
                ? null
                : AggregateBinder.bind(routine.routine(), Literal.ofNull(SqlType.UNKNOWN), context)
                        .transition();
        return new BoundCall(
                kind,
                transition == null ? function : function.withResultType(transition.resultType()),
                routine == null ? typed.subList(0, directArgumentCount) : typed,
                node.distinct(),
                order,
                filter,
                window,
                node.nullTreatment() == FunctionCall.NullTreatment.IGNORE,
                transition,
                0);
    }

    private QueryScope argumentScope(CallKind kind) {
        return switch (kind) {
            case AGGREGATE, GROUPING -> scope.restrict(CallKind.AGGREGATE_ARGUMENTS);
            case WINDOW -> scope.restrict("the arguments of a window function", CallKind.AGGREGATE, CallKind.GROUPING);
            case SET_RETURNING -> scope;
        };
    }

    private OrderKey sortKey(Expr key, SortItem item) {
        return OrderKey.of(context.coercer().sortKey(context.coercer().comparable(key, item)), item);
    }

    /** Gives each value of a hypothetical row the same type as the sort key that it is compared with. */
    private List<Expr> unifyHypothetical(List<Expr> arguments, FunctionCall node) {
        int keys = node.withinGroup().size();
        if (arguments.size() != 2 * keys) {
            throw errorAt(
                    node,
                    ErrorCode.UNDEFINED_FUNCTION,
                    "function " + node.name() + " needs one argument for each sort key");
        }
        List<Expr> unified = new ArrayList<>(arguments);
        for (int i = 0; i < keys; i++) {
            List<Expr> pair =
                    context.coercer().unify("WITHIN GROUP", List.of(arguments.get(keys + i), arguments.get(i)));
            unified.set(keys + i, pair.get(0));
            unified.set(i, pair.get(1));
            ResolvedTree tree = context.tree();
            if (tree.isComplete()) {
                List<Expression> nodes = List.of(
                        node.withinGroup().get(i).expression(), node.arguments().get(i));
                ColumnDef common = ParameterTypes.declaration(pair.get(0).type())
                        .withDomain(DomainBinder.unify(
                                Arrays.asList(arguments.get(keys + i), arguments.get(i)),
                                Arrays.asList(tree.domainOf(nodes.get(0)), tree.domainOf(nodes.get(1))),
                                context));
                nodes.forEach(value -> tree.of(value).target = common);
            }
        }
        return unified;
    }

    private void checkDistinct(FunctionCall node, List<Expr> arguments, List<OrderKey> order) {
        List<Expr> compared = arguments.stream()
                .map(argument -> context.coercer().comparable(argument, node))
                .toList();
        if (!order.isEmpty() && !Lists.map(compared, context.coercer()::sortKey).containsAll(OrderKey.exprs(order))) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    "in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list");
        }
    }

    private static void checkClauses(FunctionCall node, FunctionDefinition.Kind kind) {
        boolean orderedSet = kind == FunctionDefinition.Kind.ORDERED_SET_AGGREGATE;
        if (orderedSet == node.withinGroup().isEmpty()) {
            throw wrongKind(node, orderedSet ? "requires WITHIN GROUP" : "is not an ordered-set aggregate");
        }
        if (kind == FunctionDefinition.Kind.AGGREGATE && node.arguments().isEmpty() && !node.star()) {
            throw wrongKind(node, "must be called with * or an argument");
        }
        if (node.over() == null) {
            if (kind == FunctionDefinition.Kind.SET_RETURNING) {
                CallKind.rejectAggregateClauses(node);
            }
        } else if (kind == FunctionDefinition.Kind.SCALAR || kind == FunctionDefinition.Kind.SET_RETURNING) {
            throw wrongKind(node, "is not a window function or an aggregate function");
        } else if (orderedSet || !node.orderBy().isEmpty()) {
            throw StatementErrors.unsupported("OVER with an ordered aggregate", node);
        } else if (kind == FunctionDefinition.Kind.WINDOW && (node.filter() != null || node.distinct())) {
            throw StatementErrors.unsupported("FILTER or DISTINCT with a non-aggregate window function", node);
        }
    }

    private static TarnException wrongKind(FunctionCall node, String problem) {
        return errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "function " + node.name() + " " + problem);
    }
}
