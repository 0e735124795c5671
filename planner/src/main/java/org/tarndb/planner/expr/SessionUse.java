package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.TypeKind;

public final class SessionUse {
    private SessionUse() {}

    /**
     * Returns whether an expression may depend on anything other than its input row, such as a parameter, the clock or
     * the session time zone. The check is conservative: false guarantees that it does not.
     */
    public static boolean dependsOnSession(Expr expr) {
        return nodeDependsOnSession(expr) || Exprs.children(expr).stream().anyMatch(SessionUse::dependsOnSession);
    }

    private static boolean nodeDependsOnSession(Expr expr) {
        if (expr instanceof ParameterRef || expr instanceof CorrelationRef) {
            return true;
        }
        if (expr instanceof CastExpr cast) {
            return isZoned(cast) != isZoned(cast.operand());
        }
        if (expr instanceof Call call) {
            return call.function().volatility() != Function.Volatility.IMMUTABLE || mixesZoned(valueArguments(call));
        }
        if (expr instanceof Case || expr instanceof Coalesce) {
            return Exprs.children(expr).stream()
                    .anyMatch(child -> child.type().kind() != TypeKind.BOOLEAN
                            && child.type().kind() != TypeKind.NULL
                            && isZoned(child) != isZoned(expr));
        }
        return expr instanceof InSet && mixesZoned(Exprs.children(expr));
    }

    /** Returns the arguments of a call, excluding a leading datetime field name. */
    private static List<Expr> valueArguments(Call call) {
        return switch (call.function()) {
            case EXTRACT, DATE_TRUNC, TIMESTAMP_ADD, TIMESTAMP_DIFF ->
                call.arguments().subList(1, call.arguments().size());
            default -> call.arguments();
        };
    }

    /** Returns whether a timestamp with time zone is mixed with a value that is converted using the session zone. */
    private static boolean mixesZoned(List<Expr> exprs) {
        return exprs.stream().anyMatch(SessionUse::isZoned)
                && exprs.stream().anyMatch(other -> switch (other.type().kind()) {
                    case DATE, TIME, TIMESTAMP, CHAR, VARCHAR -> true;
                    default -> false;
                });
    }

    private static boolean isZoned(Expr expr) {
        return expr.type().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }
}
