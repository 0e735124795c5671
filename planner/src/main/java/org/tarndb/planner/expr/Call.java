package org.tarndb.planner.expr;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.type.SqlType;

/** A function or operator applied to arguments. */
public record Call(Function function, List<Expr> arguments, SqlType type, boolean nullable) implements Expr {
    public Call {
        arguments = List.copyOf(arguments);
    }

    /** Creates a call, deriving its nullability from the function and the arguments. */
    public static Call of(Function function, SqlType type, List<Expr> arguments) {
        boolean nullable = switch (function.nullPolicy()) {
            case NEVER_NULL -> false;
            case NULLABLE, STRICT_NULLABLE -> true;
            case STRICT -> Lists.anyMatch(arguments, Expr::nullable);
        };
        return new Call(function, arguments, type, nullable);
    }

    public static Call of(Function function, SqlType type, Expr... arguments) {
        return of(function, type, List.of(arguments));
    }

    /** Creates a call to a resolved overload, adding casts and default arguments. */
    public static Call of(ResolvedCall call, List<Expr> arguments) {
        List<Expr> converted = new ArrayList<>();
        for (Expr argument : arguments) {
            SqlType type = call.argumentTypes().get(converted.size());
            converted.add(argument.type().equals(type) ? argument : new CastExpr(argument, type));
        }
        for (ResolvedCall.Default omitted : call.defaults()) {
            converted.add(new Literal(omitted.type(), omitted.value()));
        }
        List<Expr> ordered = new ArrayList<>(converted);
        for (int i = 0; i < call.positions().size(); i++) {
            ordered.set(call.positions().get(i), converted.get(i));
        }
        return of(call.function(), call.resultType(), ordered);
    }

    /** Creates a call to the function or operator that {@link FunctionRegistry#resolve} chooses. */
    public static Call of(String name, Expr... arguments) {
        return of(
                BuiltinFunctions.REGISTRY.resolve(
                        name, Stream.of(arguments).map(Expr::type).toList()),
                List.of(arguments));
    }

    /** Returns the argument that names a time zone, or null. */
    public @Nullable Expr zoneArgument() {
        int position = function instanceof FunctionDefinition definition ? definition.positionOf("zone") : -1;
        return position < 0 ? null : arguments.get(position);
    }

    /** Omits the type, which is expensive to hash. */
    @Override
    public int hashCode() {
        return 31 * function.hashCode() + arguments.hashCode();
    }

    @Override
    public String toString() {
        String name = function.sqlName();
        if (function instanceof FunctionDefinition definition && !definition.isOperator()) {
            return name + arguments.stream().map(Expr::toString).collect(Collectors.joining(", ", "(", ")"));
        }
        Expr first = arguments.get(0);
        if (arguments.size() == 2) {
            return "(" + first + " " + name + " " + arguments.get(1) + ")";
        }
        if (function == Intrinsic.NOT) {
            return "NOT " + first;
        }
        return function instanceof Intrinsic ? "(" + first + " " + name + ")" : name + first;
    }
}
