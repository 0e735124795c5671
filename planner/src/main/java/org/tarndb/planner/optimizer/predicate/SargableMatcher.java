package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyBounds.Match;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.pattern.LikePattern;
import org.tarndb.planner.optimizer.predicate.Sargable.Interval;
import org.tarndb.planner.optimizer.predicate.Sargable.Point;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A matcher that converts conditions to {@link Sargable} form. Its methods return null if a condition does not match.
 */
final class SargableMatcher {
    private final TableTerms terms;

    SargableMatcher(TableTerms terms) {
        this.terms = terms;
    }

    /** The term that a condition restricts, and its type. */
    private record Target(int term, SqlType type) {}

    private @Nullable Target target(Expr node) {
        int term = terms.term(node);
        return term == TableTerms.NONE ? null : new Target(term, terms.type(term));
    }

    @Nullable
    Sargable match(Expr condition) {
        Sargable sargable = null;
        if (condition instanceof Call call) {
            sargable = call.function() instanceof Intrinsic operator ? ofOperator(operator, call) : prefix(call);
        } else if (condition instanceof InSet in) {
            sargable = inList(in);
        } else if (condition instanceof AnyElement any && any.isEquality()) {
            sargable = anyElement(any);
        } else if (condition instanceof Logical or && or.kind() == Logical.Kind.OR) {
            sargable = anyOf(or);
        }
        return sargable != null ? sargable : booleanTerm(condition, Literal.TRUE);
    }

    private @Nullable Sargable ofOperator(Intrinsic operator, Call call) {
        return switch (operator) {
            case EQUAL, IS_NOT_DISTINCT_FROM, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                matchComparison(operator, call);
            case NOT, IS_FALSE -> booleanTerm(call.arguments().get(0), Literal.FALSE);
            case IS_TRUE -> booleanTerm(call.arguments().get(0), Literal.TRUE);
            case IS_NULL -> isNull(call);
            case IS_NOT_NULL -> isNotNull(call);
            default -> null;
        };
    }

    private static Sargable point(Target target, Expr value, Match match) {
        return new Sargable(target.term, List.of(new Point(value, match)), List.of(), true);
    }

    private @Nullable Sargable booleanTerm(Expr operand, Expr value) {
        Target booleanTerm = target(operand);
        return booleanTerm != null && booleanTerm.type.kind() == TypeKind.BOOLEAN
                ? point(booleanTerm, value, Match.EQUAL)
                : null;
    }

    private @Nullable Sargable isNull(Call call) {
        Target target = target(call.arguments().get(0));
        return target == null ? null : point(target, Literal.ofNull(target.type), Match.NOT_DISTINCT);
    }

    private @Nullable Sargable isNotNull(Call call) {
        Target target = target(call.arguments().get(0));
        return target == null ? null : interval(target, new Interval(null, false, null, false));
    }

    private static Sargable interval(Target target, Interval interval) {
        return new Sargable(target.term, List.of(), List.of(interval), true);
    }

    /** Matches a binary comparison as if its operator were {@code kind}. */
    @Nullable
    Sargable matchComparison(Intrinsic kind, Call call) {
        Expr left = call.arguments().get(0);
        Expr right = call.arguments().get(1);
        Target target = target(left);
        if (target != null) {
            return comparison(kind, target, right);
        }
        target = target(right);
        return target == null ? null : comparison(reverse(kind), target, left);
    }

    private static Intrinsic reverse(Intrinsic comparison) {
        return switch (comparison) {
            case LESS -> Intrinsic.GREATER;
            case LESS_OR_EQUAL -> Intrinsic.GREATER_OR_EQUAL;
            case GREATER -> Intrinsic.LESS;
            case GREATER_OR_EQUAL -> Intrinsic.LESS_OR_EQUAL;
            default -> comparison;
        };
    }

    private @Nullable Sargable comparison(Intrinsic kind, Target target, Expr value) {
        Expr bound = bound(target, value);
        if (bound == null) {
            return null;
        }
        return switch (kind) {
            case EQUAL -> point(target, bound, Match.EQUAL);
            case IS_NOT_DISTINCT_FROM -> point(target, bound, Match.NOT_DISTINCT);
            case LESS -> interval(target, new Interval(null, false, bound, false));
            case LESS_OR_EQUAL -> interval(target, new Interval(null, false, bound, true));
            case GREATER -> interval(target, new Interval(bound, false, null, false));
            case GREATER_OR_EQUAL -> interval(target, new Interval(bound, true, null, false));
            default -> null;
        };
    }

    /** Converts a value to a key bound. Returns null if it varies by row or has an incompatible type. */
    private static @Nullable Expr bound(Target target, Expr value) {
        return isConstant(value) && KeyBounds.isSearchable(target.type, value.type()) ? value : null;
    }

    private static boolean isConstant(Expr value) {
        return !Exprs.usesColumns(value) && !Exprs.isVolatile(value);
    }

    private @Nullable Sargable anyElement(AnyElement any) {
        Target target = target(any.operand());
        return target != null
                        && isConstant(any.array())
                        && KeyBounds.isSearchable(
                                target.type, any.array().type().element())
                ? point(target, any.array(), Match.ANY_ELEMENT)
                : null;
    }

    private @Nullable Sargable inList(InSet in) {
        Target target = target(in.operand());
        if (target == null) {
            return null;
        }
        List<Point> points = new ArrayList<>();
        for (Expr item : in.items()) {
            Expr bound = bound(target, item);
            if (bound == null) {
                return null;
            }
            points.add(new Point(bound, Match.EQUAL));
        }
        return new Sargable(target.term, points, List.of(), true);
    }

    /** Matches an OR of conditions on one term. If points and intervals are mixed, the points become intervals. */
    private @Nullable Sargable anyOf(Logical or) {
        List<Point> points = new ArrayList<>();
        List<Interval> intervals = new ArrayList<>();
        boolean exact = true;
        int term = TableTerms.NONE;
        for (Expr operand : or.operands()) {
            Sargable part = ofConjunction(operand);
            if (part == null || (term != TableTerms.NONE && part.term() != term)) {
                return null;
            }
            term = part.term();
            points.addAll(part.points());
            intervals.addAll(part.intervals());
            exact &= part.exact();
        }
        if (!points.isEmpty() && !intervals.isEmpty()) {
            if (points.stream().anyMatch(point -> point.match() != Match.EQUAL)) {
                return null;
            }
            points.forEach(point -> intervals.add(new Interval(point.value(), true, point.value(), true)));
            points.clear();
        }
        return new Sargable(term, points, intervals, exact);
    }

    /** Matches an AND of conditions on one term. */
    private @Nullable Sargable ofConjunction(Expr node) {

        Sargable result = null;
        for (Expr operand : Exprs.conjuncts(node)) {
            Sargable part = match(operand);
            if (part == null || (result != null && part.term() != result.term())) {
                return null;
            }
            result = result == null ? part : result.and(part);
            if (result == null) {
                return null;
            }
        }
        return result;
    }

    /** Matches {@code LIKE 'abc%'} as the range of strings with that prefix. The pattern must still be checked. */
    private @Nullable Sargable prefix(Call call) {
        if (!call.function().sqlName().equals("~~")) {
            return null;
        }
        Expr operand = call.arguments().get(0);
        Target target = target(
                operand instanceof CastExpr cast
                                && Casts.isIdentity(cast.operand().type(), cast.type())
                        ? cast.operand()
                        : operand);
        if (target == null
                || !KeyBounds.isSearchable(target.type, SqlType.TEXT)
                || !(call.arguments().get(1) instanceof Literal pattern)
                || !(pattern.value() instanceof String text)) {
            return null;
        }
        String prefix = LikePattern.prefix(text);
        String next = successor(prefix);
        if (next == null) {
            return null;
        }
        Interval interval =
                new Interval(new Literal(SqlType.VARCHAR, prefix), true, new Literal(SqlType.VARCHAR, next), false);
        return new Sargable(target.term, List.of(), List.of(interval), false);
    }

    /** Returns an exclusive upper bound for strings with the prefix, or null if none can be formed. */
    private static @Nullable String successor(String prefix) {
        if (prefix.isEmpty()) {
            return null;
        }
        int last = prefix.codePointBefore(prefix.length());
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        if (next > Character.MAX_CODE_POINT || (last >= Character.MIN_SURROGATE && last <= Character.MAX_SURROGATE)) {
            return null;
        }
        return prefix.substring(0, prefix.length() - Character.charCount(last)) + Character.toString(next);
    }
}
