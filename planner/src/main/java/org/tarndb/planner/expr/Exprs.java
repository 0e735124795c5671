package org.tarndb.planner.expr;

import org.tarndb.storage.type.Casts;
import org.tarndb.planner.function.Intrinsic;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.TypeKind;

/** Utilities for traversing and rewriting expressions. */
public final class Exprs {
    private Exprs() {}

    public static List<Expr> children(Expr expr) {
        if (expr instanceof Call call) {
            return call.arguments();
        }
        if (expr instanceof CastExpr cast) {
            return List.of(cast.operand());
        }
        if (expr instanceof Logical logical) {
            return logical.operands();
        }
        if (expr instanceof Coalesce coalesce) {
            return coalesce.operands();
        }
        if (expr instanceof InSet in) {
            List<Expr> children = new ArrayList<>(List.of(in.operand()));
            children.addAll(in.items());
            return children;
        }
        if (expr instanceof Case caseExpr) {
            List<Expr> children = new ArrayList<>();
            for (Case.When branch : caseExpr.branches()) {
                children.add(branch.condition());
                children.add(branch.result());
            }
            children.add(caseExpr.otherwise());
            return children;
        }
        return List.of();
    }

    /** Returns a copy of an expression with a function applied to each direct child. */
    public static Expr mapChildren(Expr expr, UnaryOperator<Expr> operator) {
        if (expr instanceof Call call) {
            return new Call(call.function(), map(call.arguments(), operator), call.type(), call.nullable());
        }
        if (expr instanceof CastExpr cast) {
            return new CastExpr(operator.apply(cast.operand()), cast.type());
        }
        if (expr instanceof Logical logical) {
            return new Logical(logical.kind(), map(logical.operands(), operator));
        }
        if (expr instanceof Coalesce coalesce) {
            return new Coalesce(map(coalesce.operands(), operator), coalesce.type());
        }
        if (expr instanceof InSet in) {
            return new InSet(operator.apply(in.operand()), map(in.items(), operator));
        }
        if (expr instanceof Case caseExpr) {
            List<Case.When> branches = caseExpr.branches().stream()
                    .map(branch -> new Case.When(operator.apply(branch.condition()), operator.apply(branch.result())))
                    .toList();
            return new Case(branches, operator.apply(caseExpr.otherwise()), caseExpr.type());
        }
        return expr;
    }

    private static List<Expr> map(List<Expr> exprs, UnaryOperator<Expr> operator) {
        return exprs.stream().map(operator).toList();
    }

    /** Returns a copy of an expression with its column references renumbered. */
    public static Expr remapColumns(Expr expr, IntUnaryOperator newIndex) {
        if (expr instanceof ColumnRef column) {
            return new ColumnRef(newIndex.applyAsInt(column.index()), column.type(), column.nullable());
        }
        return mapChildren(expr, child -> remapColumns(child, newIndex));
    }

    /** Collects the indexes of the columns that an expression reads. */
    public static void collectColumns(Expr expr, BitSet destination) {
        if (expr instanceof ColumnRef column) {
            destination.set(column.index());
        }
        children(expr).forEach(child -> collectColumns(child, destination));
    }

    /**
     * Returns whether an expression may depend on anything other than its input row, such as a parameter, the clock or
     * the session time zone. The check is conservative: false guarantees that it does not.
     */
    public static boolean dependsOnSession(Expr expr) {
        return nodeDependsOnSession(expr) || children(expr).stream().anyMatch(Exprs::dependsOnSession);
    }

    private static boolean nodeDependsOnSession(Expr expr) {
        if (expr instanceof ParameterRef || expr instanceof CorrelationRef) {
            return true;
        }
        if (expr instanceof CastExpr cast) {
            return Casts.dependsOnZone(cast.operand().type(), cast.type());
        }
        if (expr instanceof Call call) {
            return call.function().volatility() != Function.Volatility.IMMUTABLE || (call.function() instanceof Intrinsic && mixesZoned(call.arguments()));
        }
        if (expr instanceof Case || expr instanceof Coalesce) {
            return children(expr).stream()
                    .anyMatch(child -> child.type().kind() != TypeKind.BOOLEAN
                            && child.type().kind() != TypeKind.UNKNOWN
                            && isZoned(child) != isZoned(expr));
        }
        return expr instanceof InSet && mixesZoned(children(expr));
    }

    

    /** Returns whether a timestamp with time zone is mixed with a value that is converted using the session zone. */
    private static boolean mixesZoned(List<Expr> exprs) {
        return exprs.stream().anyMatch(Exprs::isZoned)
                && exprs.stream().anyMatch(other -> switch (other.type().kind()) {
                    case DATE, TIME, TIMESTAMP, CHAR, VARCHAR, TEXT -> true;
                    default -> false;
                });
    }

    private static boolean isZoned(Expr expr) {
        return expr.type().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }
}
