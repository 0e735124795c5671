package org.tarndb.planner.expr;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Utilities for traversing and rewriting expressions. */
public final class Exprs {
    private static final Set<String> LIKE_OPERATORS = Set.of("~~", "~~*", "!~~", "!~~*");

    /** The built-in functions that commonly normalize a key, and accept every value. */
    private static final Set<String> TOTAL_FUNCTIONS = Set.of("lower", "upper", "btrim");

    private static final Set<String> SUBSTRING_FUNCTIONS = Set.of("substr", "substring");

    private Exprs() {}

    public static List<Expr> children(Expr expr) {
        if (expr instanceof Call call) {
            return call.arguments();
        }
        return isLeaf(expr) ? List.of() : operands(expr);
    }

    private static List<Expr> operands(Expr expr) {
        if (expr instanceof CompositeExpr composite) {
            return composite.children();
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
            return Lists.concat(List.of(in.operand()), in.items());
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

    /** Recognizes the most common nodes without children, which saves the slower tests for other classes. */
    private static boolean isLeaf(Expr expr) {
        return expr instanceof ColumnRef
                || expr instanceof Literal
                || expr instanceof ParameterRef
                || expr instanceof CorrelationRef;
    }

    /** Returns a copy of an expression with a function applied to each direct child. */
    public static Expr mapChildren(Expr expr, UnaryOperator<Expr> operator) {
        if (expr instanceof Call call) {
            return Call.of(call.function(), call.type(), Lists.map(call.arguments(), operator));
        }
        return isLeaf(expr) ? expr : mapOperands(expr, operator);
    }

    private static Expr mapOperands(Expr expr, UnaryOperator<Expr> operator) {
        if (expr instanceof CompositeExpr composite) {
            return composite.withChildren(Lists.map(composite.children(), operator));
        }
        if (expr instanceof CastExpr cast) {
            return new CastExpr(operator.apply(cast.operand()), cast.type(), cast.assignment());
        }
        if (expr instanceof Logical logical) {
            return new Logical(logical.kind(), Lists.map(logical.operands(), operator));
        }
        if (expr instanceof Coalesce coalesce) {
            return new Coalesce(Lists.map(coalesce.operands(), operator), coalesce.type());
        }
        if (expr instanceof InSet in) {
            return new InSet(operator.apply(in.operand()), Lists.map(in.items(), operator));
        }
        if (expr instanceof Case caseExpr) {
            List<Case.When> branches = Lists.map(
                    caseExpr.branches(),
                    branch -> new Case.When(operator.apply(branch.condition()), operator.apply(branch.result())));
            return new Case(branches, operator.apply(caseExpr.otherwise()), caseExpr.type());
        }
        return expr;
    }

    /** Returns a copy of an expression with its column references renumbered. */
    public static Expr remapColumns(Expr expr, IntUnaryOperator newIndex) {
        return expr instanceof ColumnRef column
                ? new ColumnRef(newIndex.applyAsInt(column.index()), column.type(), column.nullable())
                : isLeaf(expr) ? expr : mapChildren(expr, child -> remapColumns(child, newIndex));
    }

    public static Expr replaceColumns(Expr expr, Function<ColumnRef, Expr> replacement) {
        return expr instanceof ColumnRef column
                ? replacement.apply(column)
                : isLeaf(expr) ? expr : mapChildren(expr, child -> replaceColumns(child, replacement));
    }

    /** Returns a copy of an expression in which the parameters are replaced with their values. */
    public static Expr bindParameters(Expr expr, EvaluationContext values) {
        return expr instanceof ParameterRef parameter
                ? new Literal(parameter.type(), parameter.value(values))
                : mapChildren(expr, child -> bindParameters(child, values));
    }

    /** Returns whether a test holds for an expression or any of its descendants. */
    public static boolean contains(Expr expr, Predicate<Expr> test) {
        if (test.test(expr)) {
            return true;
        }
        if (isLeaf(expr)) {
            return false;
        }
        List<Expr> children = children(expr);
        for (int i = 0, size = children.size(); i < size; i++) {
            if (contains(children.get(i), test)) {
                return true;
            }
        }
        return false;
    }

    /** Visits an expression and all of its descendants. */
    public static void forEach(Expr expr, Consumer<Expr> action) {
        action.accept(expr);
        List<Expr> children = children(expr);
        for (int i = 0; i < children.size(); i++) {
            forEach(children.get(i), action);
        }
    }

    /** Returns the number of nodes. */
    public static int size(Expr expr) {
        int size = 1;
        for (Expr child : children(expr)) {
            size += size(child);
        }
        return size;
    }

    public static boolean usesColumns(Expr expr) {
        return isLeaf(expr) ? expr instanceof ColumnRef : contains(expr, part -> part instanceof ColumnRef);
    }

    /** Returns whether a node calls a stored function that has not been inlined. */
    public static boolean isStoredCall(Expr node) {
        return node instanceof Call call
                && call.function() instanceof FunctionDefinition function
                && function.routine() != null;
    }

    /** Returns whether an expression calls a function of the time, or a stored one that could do so. */
    public static boolean mayReadTime(Expr expr) {
        return contains(
                expr,
                part -> part instanceof Call call
                        && (call.function().readsTime()
                                || (isStoredCall(call) && volatility(call) != Volatility.IMMUTABLE)));
    }

    /**
     * Returns whether an expression may combine the time with other data, or test it. That is assumed unless it only
     * passes on the time, or a value that is computed from the time and from constants by built-in functions.
     *
     * @param holdsTime tests for the other parts that may depend on the time
     */
    public static boolean mayDecideByTime(Expr expr, Predicate<Expr> holdsTime) {
        Predicate<Expr> usesTime = part -> mayReadTime(part) || contains(part, holdsTime);
        if (isLeaf(expr) || !usesTime.test(expr)) {
            return false;
        }
        if (expr instanceof CastExpr
                || expr instanceof Coalesce
                || (expr instanceof Case choice
                        && Lists.noneMatch(choice.branches(), branch -> usesTime.test(branch.condition())))) {
            return Lists.anyMatch(children(expr), child -> mayDecideByTime(child, holdsTime));
        }
        return contains(
                expr,
                part -> part.type().equals(SqlType.BOOLEAN)
                        || part instanceof Subquery
                        || (isStoredCall(part) && mayReadTime(part))
                        || (isLeaf(part) && !(part instanceof Literal)));
    }

    /** Returns whether an expression is a condition that only asks which values are equal or null. */
    public static boolean onlyTestsEquality(Expr expr) {
        return expr.type().equals(SqlType.BOOLEAN)
                && !contains(
                        expr,
                        part -> part instanceof Call call
                                && !(call.function() instanceof Intrinsic operator
                                        && switch (operator) {
                                            case EQUAL,
                                                    NOT_EQUAL,
                                                    IS_DISTINCT_FROM,
                                                    IS_NOT_DISTINCT_FROM,
                                                    IS_NULL,
                                                    IS_NOT_NULL,
                                                    NOT -> true;
                                            default -> false;
                                        }));
    }

    /** Returns whether an expression might raise an error, so that it must not be evaluated for additional rows. */
    public static boolean canFail(Expr expr) {
        return contains(expr, Exprs::nodeCanFail);
    }

    /** Applies the test of {@link #canFail} to a node, ignoring its children. */
    public static boolean nodeCanFail(Expr node) {
        if (node instanceof CastExpr cast) {
            return !cast.preservesValues();
        }
        if (!(node instanceof Call call)) {
            return node instanceof Subquery
                    || node instanceof DomainCheck
                    || node instanceof Fold
                    || (node instanceof AnyElement any && !any.isEquality());
        }
        if (call.function() instanceof FunctionDefinition function
                && function.routine() == null
                && (TOTAL_FUNCTIONS.contains(function.sqlName()) || isFixedSubstring(call))) {
            return false;
        }
        if (!(call.function() instanceof Intrinsic operator)) {
            return !(LIKE_OPERATORS.contains(call.function().sqlName())
                    && call.arguments().get(1) instanceof Literal);
        }
        // Exact arithmetic overflows only beyond 131,072 digits.
        return call.type().kind() == TypeKind.DECIMAL
                ? operator == Intrinsic.DIVIDE || operator == Intrinsic.MODULO
                : call.type().kind() != TypeKind.BOOLEAN;
    }

    /** A substring fails only for a negative length or a bad pattern. */
    private static boolean isFixedSubstring(Call call) {
        return SUBSTRING_FUNCTIONS.contains(call.function().sqlName())
                && Lists.allMatch(
                        call.arguments().subList(1, call.arguments().size()),
                        bound -> bound instanceof Literal literal && literal.value() instanceof Long n && n >= 0);
    }

    public static boolean isVolatile(Expr expr) {
        return !isLeaf(expr) && contains(expr, part -> volatility(part) == Volatility.VOLATILE);
    }

    /** Returns an upper bound for the state that an expression reads besides its row. */
    public static Input input(Expr expr) {
        Stream<Input> own = Stream.empty();
        if (expr instanceof Call call) {
            own = Stream.of(call.function().input());
        } else if (expr instanceof AnyElement any) {
            own = Stream.of(input(any.test()));
        } else if (expr instanceof DomainCheck check) { // A constraint needs the time of each write.
            own = check.constraints().stream()
                    .map(constraint ->
                            input(constraint.condition()) == Input.TIME_ZONE ? Input.TIME_ZONE : Input.SESSION);
        } else if (expr instanceof ParameterRef
                || (expr instanceof CastExpr cast
                        && Casts.dependsOnDate(cast.operand().type(), cast.type()))
                || (volatility(expr) != Volatility.IMMUTABLE && !(expr instanceof Let.Variable))) {
            return Input.SESSION;
        }
        return Stream.concat(own, children(expr).stream().map(Exprs::input))
                .max(Comparator.naturalOrder())
                .orElse(Input.TIME_ZONE);
    }

    /** Returns the volatility of a node, ignoring its children. */
    static Volatility volatility(Expr node) {
        if (node instanceof Call call) {
            return call.function().volatility();
        }
        return !isLeaf(node) && node instanceof CompositeExpr composite ? composite.volatility() : Volatility.IMMUTABLE;
    }

    public static List<SqlType> types(List<Expr> exprs) {
        return Lists.map(exprs, Expr::type);
    }

    /** Returns references to consecutive nullable columns, starting at {@code offset}. */
    public static List<Expr> columns(List<SqlType> types, int offset) {
        Expr[] columns = new Expr[types.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = new ColumnRef(offset + i, types.get(i), true);
        }
        return List.of(columns);
    }

    /** Returns whether expressions are exactly the columns of an input, in order. */
    public static boolean isIdentity(List<Expr> exprs, int inputWidth) {
        for (int i = 0; i < exprs.size(); i++) {
            if (!(exprs.get(i) instanceof ColumnRef column) || column.index() != i) {
                return false;
            }
        }
        return exprs.size() == inputWidth;
    }

    /** Splits a condition at its top-level ANDs. TRUE has no conjuncts. */
    public static List<Expr> conjuncts(Expr condition) {
        if (condition instanceof Logical and && and.kind() == Logical.Kind.AND) {
            return Lists.filter(and.operands(), operand -> !Literal.TRUE.equals(operand)); // They are never nested.
        }
        return Literal.TRUE.equals(condition) ? List.of() : List.of(condition);
    }

    /**
     * Rewrites {@code (a AND b) OR (a AND c)} to the conjuncts {@code a} and {@code b OR c}, so that a join or scan can
     * use {@code a}.
     */
    public static List<Expr> factor(Expr condition) {
        if (!(condition instanceof Logical or) || or.kind() != Logical.Kind.OR || isVolatile(or)) {
            return List.of(condition);
        }
        Set<Expr> common = new LinkedHashSet<>(conjuncts(or.operands().get(0)));
        or.operands().forEach(operand -> common.retainAll(new HashSet<>(conjuncts(operand))));
        List<Expr> factors = new ArrayList<>(common);
        factors.add(mapChildren(
                or, operand -> Logical.and(Lists.filter(conjuncts(operand), conjunct -> !common.contains(conjunct)))));
        return factors;
    }

    /** Negates a condition, using the opposite operator if there is one. */
    public static Expr not(Expr condition) {
        if (condition instanceof Call call && call.function() instanceof Intrinsic operator) {
            if (operator == Intrinsic.NOT) {
                return call.arguments().get(0);
            }
            Intrinsic opposite = NormalForm.negated(operator);
            if (opposite != null) {
                return Call.of(opposite, SqlType.BOOLEAN, call.arguments());
            }
        }
        return Call.of(Intrinsic.NOT, SqlType.BOOLEAN, condition);
    }

    /** Collects the indexes of the columns that an expression reads. */
    public static void collectColumns(Expr expr, BitSet destination) {
        if (expr instanceof ColumnRef column) {
            destination.set(column.index());
        }
        List<Expr> children = children(expr);
        for (int i = 0; i < children.size(); i++) {
            collectColumns(children.get(i), destination);
        }
    }

    /**
     * Returns whether an expression may depend on anything other than its input row, such as a parameter, the clock or
     * the session time zone. The check is conservative: false guarantees that it does not.
     */
    public static boolean dependsOnSession(Expr expr) {
        return contains(expr, Exprs::nodeDependsOnSession);
    }

    private static boolean nodeDependsOnSession(Expr expr) {
        if (expr instanceof ParameterRef
                || expr instanceof CorrelationRef
                || volatility(expr) != Volatility.IMMUTABLE) {
            return true;
        }
        if (expr instanceof CastExpr cast) {
            return Casts.dependsOnZone(cast.operand().type(), cast.type());
        }
        if (expr instanceof Call call) {
            return call.function() instanceof Intrinsic && mixesZoned(call.arguments());
        }
        if (expr instanceof Case || expr instanceof Coalesce) {
            return Lists.anyMatch(
                    children(expr),
                    child -> child.type().kind() != TypeKind.BOOLEAN
                            && child.type().kind() != TypeKind.UNKNOWN
                            && isZoned(child) != isZoned(expr));
        }
        return expr instanceof InSet && mixesZoned(children(expr));
    }

    /** Returns whether a timestamp with time zone is mixed with a value that is converted using the session zone. */
    private static boolean mixesZoned(List<Expr> exprs) {
        return Lists.anyMatch(exprs, Exprs::isZoned)
                && Lists.anyMatch(exprs, other -> switch (other.type().kind()) {
                    case DATE, TIME, TIMESTAMP, CHAR, VARCHAR, TEXT -> true;
                    default -> false;
                });
    }

    private static boolean isZoned(Expr expr) {
        return expr.type().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE
                || expr.type().kind() == TypeKind.TIME_WITH_TIME_ZONE;
    }
}
