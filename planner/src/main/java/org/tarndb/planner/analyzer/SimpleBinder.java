package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A binder that resolves names and types in simple expressions over at most one table, without using Calcite.
 *
 * <p>The methods return null for unsupported or invalid expressions. The caller then falls back to the Calcite planner,
 * which either binds the expression or reports the error. Not thread-safe.
 */
public final class SimpleBinder {
    private final @Nullable TableScope scope;
    private final ParameterTypes parameters;

    /**
     * Creates a binder.
     *
     * @param scope the table whose columns are visible, or null if column references are not allowed
     */
    public SimpleBinder(@Nullable TableScope scope, ParameterTypes parameters) {
        this.scope = scope;
        this.parameters = parameters;
    }

    /** Binds an expression. Returns null for a bare parameter, because its type cannot be inferred. */
    public @Nullable Expr bind(Expression node) {
        if (node instanceof ColumnReference reference) {
            return scope == null ? null : scope.column(reference.name());
        }
        if (node instanceof org.tarndb.parser.ast.expression.Literal literal) {
            return LiteralBinder.bind(literal);
        }
        if (node instanceof BinaryExpression binary) {
            return arithmetic(binary);
        }
        if (node instanceof UnaryExpression unary) {
            return unary(unary);
        }
        if (node instanceof SpecialValue special) {
            return special(special);
        }
        if (node instanceof Cast cast) {
            return cast(cast);
        }
        if (node instanceof FunctionCall call) {
            return call(call);
        }
        return condition(node);
    }

    /**
     * Binds a value that is assigned to a column. A bare parameter gets the column's type without its limits, so the
     * assignment can reject an oversized value.
     */
    public @Nullable Expr bindAssigned(Expression node, SqlType column) {
        return node instanceof Parameter parameter ? parameter(parameter, ParameterTypes.widen(column)) : bind(node);
    }

    private Expr parameter(Parameter node, SqlType type) {
        return new ParameterRef(node.index(), parameters.resolve(node.index(), type));
    }

    private @Nullable Expr arithmetic(BinaryExpression node) {
        Expr left = bind(node.left());
        Expr right = bind(node.right());
        if (left == null && right != null && node.left() instanceof Parameter parameter) {
            left = parameter(parameter, ParameterTypes.widen(right.type()));
        } else if (right == null && left != null && node.right() instanceof Parameter parameter) {
            right = parameter(parameter, ParameterTypes.widen(left.type()));
        }
        if (left == null || right == null) {
            return null;
        }
        SqlType type = arithmeticType(node.operator(), left.type(), right.type());
        return type == null ? null : Call.of(functionOf(node.operator()), type, left, right);
    }

    /**
     * Returns the result type of integer or double arithmetic, or null for other types. Calcite derives DECIMAL
     * precision.
     */
    private static @Nullable SqlType arithmeticType(String operator, SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if (!List.of("+", "-", "*", "/").contains(operator)) {
            return null;
        }
        if (a.isInteger() && b.isInteger()) {
            return a.compareTo(b) >= 0 ? left : right;
        }
        boolean doubles = (a == TypeKind.DOUBLE_PRECISION && (b.isInteger() || b == TypeKind.DOUBLE_PRECISION))
                || (b == TypeKind.DOUBLE_PRECISION && a.isInteger());
        return doubles ? SqlType.DOUBLE : null;
    }

    private static Function functionOf(String operator) {
        return switch (operator) {
            case "+" -> Intrinsic.ADD;
            case "-" -> Intrinsic.SUBTRACT;
            case "*" -> Intrinsic.MULTIPLY;
            case "/" -> Intrinsic.DIVIDE;
            case "%" -> Intrinsic.MODULO;
            default -> null;
        };
    }

    private @Nullable Expr unary(UnaryExpression node) {
        return node.operator().equals("-")
                ? negate(node.operand())
                : node.operator().equals("+") && negate(node.operand()) != null ? bind(node.operand()) : null;
    }

    private @Nullable Expr negate(Expression operand) {

        Expr bound = bind(operand);
        if (bound == null || !bound.type().kind().isNumeric()) {
            return null;
        }
        return Call.of("-", bound);
    }

    private static @Nullable Expr special(SpecialValue node) {
        if (node.precision() != null) {
            return null;
        }
        return switch (node.kind()) {
            case CURRENT_DATE -> Call.of("current_date");
            case CURRENT_TIMESTAMP -> Call.of("current_timestamp");
            case LOCALTIMESTAMP -> Call.of("localtimestamp");
            case LOCALTIME, CURRENT_TIME -> Call.of("localtime");
            case CURRENT_USER, SESSION_USER -> Call.of("current_user");
            case CURRENT_SCHEMA -> Call.of("current_schema");
            case CURRENT_CATALOG -> Call.of("current_catalog");
            case CURRENT_ROLE -> null;
        };
    }

    private @Nullable Expr cast(Cast node) {
        Expr constant = LiteralBinder.bindTyped(node);
        if (constant != null) {
            return constant;
        }
        SqlType type = TypeNames.toSqlType(node.type());
        Expr operand = node.operand() instanceof Parameter parameter
                ? parameter(parameter, ParameterTypes.widen(type))
                : bind(node.operand());
        return operand == null ? null : new CastExpr(operand, type);
    }

    /** Binds a BOOLEAN expression. */
    public @Nullable Expr condition(Expression node) {
        if (node instanceof Comparison comparison) {
            return comparison(functionOf(comparison), comparison.left(), comparison.right());
        }
        if (node instanceof LogicalExpression logical) {
            return logical(logical);
        }
        if (node instanceof Not not) {
            Expr operand = bind(not.operand());
            return operand != null && isBoolean(operand) ? Call.of(Intrinsic.NOT, SqlType.BOOLEAN, operand) : null;
        }
        if (node instanceof IsNull isNull) {
            Expr operand = bind(isNull.operand());
            Function function = isNull.negated() ? Intrinsic.IS_NOT_NULL : Intrinsic.IS_NULL;
            return operand == null ? null : Call.of(function, SqlType.BOOLEAN, operand);
        }
        if (node instanceof Between between && !between.symmetric()) {
            return between(between);
        }
        if (node instanceof ColumnReference || node instanceof UnaryExpression) {
            Expr operand = bind(node);
            return operand != null && isBoolean(operand) ? operand : null;
        }
        return null;
    }

    private @Nullable Expr logical(LogicalExpression node) {
        List<Expr> operands = new ArrayList<>();
        for (Expression operand : node.operands()) {
            Expr bound = condition(operand);
            if (bound == null) {
                return null;
            }
            operands.add(bound);
        }
        return node.operator() == LogicalOperator.AND ? Logical.and(operands) : Logical.or(operands);
    }

    private @Nullable Expr between(Between node) {
        Expr low = comparison(Intrinsic.GREATER_OR_EQUAL, node.operand(), node.low());
        Expr high = comparison(Intrinsic.LESS_OR_EQUAL, node.operand(), node.high());
        if (low == null || high == null) {
            return null;
        }
        Expr both = Logical.and(List.of(low, high));
        return node.negated() ? Call.of(Intrinsic.NOT, SqlType.BOOLEAN, both) : both;
    }

    private @Nullable Expr comparison(Function function, Expression leftNode, Expression rightNode) {
        Expr left = bind(leftNode);
        Expr right = bind(rightNode);
        if (left == null && right != null && leftNode instanceof Parameter parameter) {
            left = parameter(parameter, ParameterTypes.widen(right.type()));
        } else if (right == null && left != null && rightNode instanceof Parameter parameter) {
            right = parameter(parameter, ParameterTypes.widen(left.type()));
        }
        if (left == null || right == null || !areComparable(left.type(), right.type())) {
            return null;
        }
        return Call.of(function, SqlType.BOOLEAN, left, right);
    }

    /** Returns whether two types can be compared without a cast. */
    private static boolean areComparable(SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        return a != TypeKind.UNKNOWN
                && b != TypeKind.UNKNOWN
                && (a == b
                        || (a.isNumeric() && b.isNumeric())
                        || (a.isCharacter() && b.isCharacter())
                        || (a == TypeKind.BYTEA && b == TypeKind.BYTEA));
    }

    private static Function functionOf(Comparison node) {
        return switch (node.operator()) {
            case EQUAL -> Intrinsic.EQUAL;
            case NOT_EQUAL -> Intrinsic.NOT_EQUAL;
            case LESS -> Intrinsic.LESS;
            case LESS_OR_EQUAL -> Intrinsic.LESS_OR_EQUAL;
            case GREATER -> Intrinsic.GREATER;
            case GREATER_OR_EQUAL -> Intrinsic.GREATER_OR_EQUAL;
        };
    }

    private static boolean isBoolean(Expr expr) {
        return expr.type().kind() == TypeKind.BOOLEAN;
    }

    /**
     * Binds a call to one of the functions that are common in defaults and simple updates. Returns null for all others.
     */
    private @Nullable Expr call(FunctionCall node) {
        if (!isScalarCall(node)) {
            return null;
        }
        List<Expr> arguments = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            Expr bound = bind(argument);
            if (bound == null) {
                return null;
            }
            arguments.add(bound);
        }
        return switch (node.name().last().text().toLowerCase(Locale.ROOT)) {
            case "random_uuid", "gen_random_uuid" ->
                arguments.isEmpty() ? Call.of("random_uuid") : null;
            case "tarn_transaction_id" ->
                arguments.isEmpty() ? Call.of("tarn_transaction_id") : null;
            case "now" -> arguments.isEmpty() ? Call.of("current_timestamp") : null;
            case "upper" -> textFunction(null, arguments);
            case "lower" -> textFunction(null, arguments);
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
