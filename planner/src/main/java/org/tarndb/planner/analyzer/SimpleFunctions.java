package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.SqlType;

/** The calls of functions that the binder knows: those that defaults and simple updates are made of. */
final class SimpleFunctions {
    private SimpleFunctions() {}

    /**
     * Binds a call to one of the functions that are common in defaults and simple updates. Returns null for all others.
     */
    static @Nullable Expr bind(FunctionCall node, SimpleBinder binder) {
        if (!isScalarCall(node)) {
            return null;
        }
        List<Expr> arguments = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            Expr bound = binder.bind(argument);
            if (bound == null) {
                return null;
            }
            arguments.add(bound);
        }
        return switch (node.name().last().text().toLowerCase(Locale.ROOT)) {
            case "random_uuid", "gen_random_uuid" ->
                arguments.isEmpty() ? Call.of(Function.RANDOM_UUID, SqlType.UUID) : null;
            case "tarn_transaction_id" ->
                arguments.isEmpty() ? Call.of(Function.TARN_TRANSACTION_ID, SqlType.VARCHAR) : null;
            case "upper" -> textFunction(Function.UPPER, arguments);
            case "lower" -> textFunction(Function.LOWER, arguments);
            case "coalesce" -> coalesce(arguments);
            default -> null;
        };
    }

    private static boolean isScalarCall(FunctionCall node) {
        return node.name().isSimple()
                && !node.star()
                && !node.distinct()
                && node.orderBy().isEmpty()
                && node.withinGroup().isEmpty()
                && node.filter() == null
                && node.over() == null;
    }

    private static @Nullable Expr textFunction(Function function, List<Expr> arguments) {
        boolean text = arguments.size() == 1 && arguments.get(0).type().kind().isCharacter();
        return text ? Call.of(function, SqlType.VARCHAR, arguments) : null;
    }

    /** Binds COALESCE only if all arguments have the same type, so that no coercion is needed. */
    private static @Nullable Expr coalesce(List<Expr> arguments) {
        if (arguments.isEmpty()) {
            return null;
        }
        SqlType type = arguments.get(0).type();
        boolean sameType =
                arguments.stream().allMatch(argument -> argument.type().equals(type));
        return sameType ? new Coalesce(arguments, type) : null;
    }
}
