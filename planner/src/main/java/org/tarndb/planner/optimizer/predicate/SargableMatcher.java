package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyBounds.Match;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.KeyLimit;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.Sargable.Interval;
import org.tarndb.planner.optimizer.predicate.Sargable.Point;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A matcher that converts conditions to {@link Sargable} form. Its methods return null if a condition does not match.
 */
final class SargableMatcher {
    private static final Map<String, LazyPattern> EXACT_PATTERNS =
            Map.of("~~", new LazyPattern("([^%_\\\\]*)"), "~", new LazyPattern("\\^\\((\\w+)\\)\\$"));

    private final TableTerms terms;

    SargableMatcher(TableTerms terms) {
        this.terms = terms;
    }

    /**
     * The term that a condition restricts.
     *
     * @param compared the type in the condition, which may be wider than the term's own {@code type}
     */
    private record Target(int term, SqlType type, SqlType compared) {
        /** Returns whether a search for a value of some type is equivalent to the comparison. */
        boolean accepts(SqlType value) {
            return KeyBounds.isSearchable(type, value) && KeyBounds.isSearchable(compared, value);
        }
    }

    private @Nullable Target target(Expr node) {
        int term = terms.term(node);
        if (term == TableTerms.NONE
                && node instanceof CastExpr cast
                && Casts.isIdentity(cast.operand().type(), cast.type())
                && Collation.haveSameOrder(cast.operand().type(), cast.type())) {
            Target operand = target(cast.operand());
            return operand == null ? null : new Target(operand.term, operand.type, cast.type());
        }
        if (node instanceof Call call
                && call.type().kind() == TypeKind.OID_ALIAS
                && call.function().sqlName().equals(call.type().shortName())
                && call.arguments().get(0).type().kind().isInteger()) { // A cast such as oid::regclass.
            Target oid = target(call.arguments().get(0));
            return oid == null ? null : new Target(oid.term, oid.type, call.type());
        }
        return term == TableTerms.NONE ? null : new Target(term, terms.type(term), node.type());
    }

    @Nullable
    Sargable match(Expr condition) {
        Sargable sargable = null;
        if (condition instanceof Call call) {
            sargable = call.function() instanceof Intrinsic operator ? ofOperator(operator, call) : prefix(call);
            sargable = sargable != null ? sargable : subnets(call);
        } else if (condition instanceof InSet in) {
            sargable = inList(in);
        } else if (condition instanceof AnyElement any && any.isEquality()) {
            sargable = anyElement(any);
        } else if (condition instanceof Logical or
                && or.kind() == Logical.Kind.OR
                && !Subquery.canFailAfterFirst(or.operands())) {
            sargable = union(or.operands(), this::ofConjunction);
        }
        return sargable != null ? sargable : booleanTerm(condition, Literal.TRUE);
    }

    private @Nullable Sargable ofOperator(Intrinsic operator, Call call) {
        return switch (operator) {
            case EQUAL, IS_NOT_DISTINCT_FROM, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                matchComparison(operator, call);
            case NOT -> not(call.arguments().get(0));
            case IS_FALSE -> booleanTerm(call.arguments().get(0), Literal.FALSE);
            case IS_NOT_TRUE -> orNull(booleanTerm(call.arguments().get(0), Literal.FALSE));
            case IS_NOT_FALSE -> orNull(booleanTerm(call.arguments().get(0), Literal.TRUE));
            case IS_TRUE -> booleanTerm(call.arguments().get(0), Literal.TRUE);
            case IS_NULL -> isNull(call);
            case IS_NOT_NULL -> isNotNull(call);
            default -> null;
        };
    }

    private @Nullable Sargable not(Expr operand) {
        Sargable term = booleanTerm(operand, Literal.FALSE);
        Expr opposite = Exprs.not(operand);
        return term != null || (opposite instanceof Call call && call.function() == Intrinsic.NOT)
                ? term
                : match(opposite);
    }

    private static @Nullable Sargable orNull(@Nullable Sargable value) {
        Point isNull = new Point(Literal.ofNull(SqlType.BOOLEAN), Match.NOT_DISTINCT);
        return value == null
                ? null
                : new Sargable(value.term(), List.of(value.points().get(0), isNull), List.of(), true);
    }

    private Sargable point(Target target, Expr value, Match match) {
        return new Sargable(terms.equalityTerm(target.term), List.of(new Point(value, match)), List.of(), true);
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
        if (!KeyBounds.hasOrderOf(target.compared, value.type())) {
            return null;
        }
        Expr bound = bound(target, value);
        if (bound == null) {
            return isConstant(value) ? approximate(kind, target, value) : null;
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
        if (!isConstant(value)) {
            return null;
        }
        TypeKind key = target.compared.kind();
        TypeKind from = value.type().kind();
        if (key == TypeKind.TIMESTAMP_WITH_TIME_ZONE && (from == TypeKind.DATE || from == TypeKind.TIMESTAMP)) {
            return new CastExpr(value, SqlType.TIMESTAMP_TZ);
        }
        if (key == TypeKind.OID_ALIAS && (from == key || from.isInteger())) {
            return new CastExpr(value, SqlType.BIGINT);
        }
        if (key == TypeKind.TEXT && from == TypeKind.CHAR) {
            return new CastExpr(value, SqlType.TEXT);
        }
        return target.accepts(value.type()) ? value : null;
    }

    /** Matches a comparison that converts the term to the value's type, with a range that may hold other keys too. */
    private static @Nullable Sargable approximate(Intrinsic kind, Target target, Expr value) {
        TypeKind key = target.compared.kind();
        TypeKind from = value.type().kind();
        if (kind == Intrinsic.EQUAL && key == TypeKind.CHAR && from == TypeKind.TEXT) {
            Point padded = new Point(new CastExpr(value, SqlType.BPCHAR), Match.EQUAL);
            return new Sargable(target.term, List.of(padded), List.of(), false);
        }
        if (kind == Intrinsic.EQUAL
                && key == TypeKind.VARCHAR
                && from == TypeKind.CHAR
                && Collation.of(target.type).sortsByCodePoint()) {
            Expr trimmed = new CastExpr(value, SqlType.TEXT); // The keys may have trailing spaces.
            Expr above = Call.of("||", trimmed, new Literal(SqlType.TEXT, "!"));
            return inexact(target, new Interval(trimmed, true, above, false));
        }
        KeyLimit.Kind conversion = key.isNumeric() && from.isApproximate()
                ? KeyLimit.Kind.FLOAT
                : key.isDateTime() && from == TypeKind.TIMESTAMP_WITH_TIME_ZONE ? KeyLimit.Kind.LOCAL_TIME : null;
        if (conversion == null || kind == Intrinsic.IS_NOT_DISTINCT_FROM) {
            return null;
        }
        boolean less = kind == Intrinsic.LESS || kind == Intrinsic.LESS_OR_EQUAL;
        boolean greater = !less && kind != Intrinsic.EQUAL;
        return inexact(
                target,
                new Interval(
                        less ? null : new KeyLimit(conversion, false, value),
                        !less,
                        greater ? null : new KeyLimit(conversion, true, value),
                        !greater));
    }

    private static Sargable inexact(Target target, Interval interval) {
        return new Sargable(target.term, List.of(), List.of(interval), false);
    }

    private static boolean isConstant(Expr value) {
        return !Exprs.usesColumns(value) && !Exprs.isVolatile(value);
    }

    private @Nullable Sargable anyElement(AnyElement any) {
        Target target = target(any.operand());
        return target != null
                        && isConstant(any.array())
                        && target.accepts(any.array().type().element())
                ? point(target, any.array(), Match.ANY_ELEMENT)
                : null;
    }

    private @Nullable Sargable inList(InSet in) {
        Target target = target(in.operand());
        if (target == null) {
            return null;
        }
        return union(in.items(), item -> comparison(Intrinsic.EQUAL, target, item));
    }

    /** Matches alternative conditions on one term. If points and intervals are mixed, the points become intervals. */
    private static @Nullable Sargable union(List<Expr> operands, Function<Expr, @Nullable Sargable> matcher) {
        List<Point> points = new ArrayList<>();
        List<Interval> intervals = new ArrayList<>();
        boolean exact = true;
        int term = TableTerms.NONE;
        for (Expr operand : operands) {
            Sargable part = matcher.apply(operand);
            if (part == null || (term != TableTerms.NONE && part.term() != term)) {
                return null;
            }
            term = part.term();
            points.addAll(part.points());
            intervals.addAll(part.intervals());
            exact &= part.exact();
        }
        if (!points.isEmpty() && !intervals.isEmpty()) {
            if (Lists.anyMatch(points, point -> point.match() != Match.EQUAL)) {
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

    /** Matches a test for the subnets of a network as the range of its addresses. The call must still be checked. */
    private @Nullable Sargable subnets(Call call) {
        int subnet = switch (call.function().sqlName()) {
            case "<<", "<<=" -> 0;
            case ">>", ">>=" -> 1;
            default -> -1;
        };
        Target target = subnet < 0 ? null : target(call.arguments().get(subnet));
        if (target == null
                || !target.type.kind().isNetwork()
                || !isConstant(call.arguments().get(1 - subnet))) {
            return null;
        }
        Expr network = NormalForm.of(call.arguments().get(1 - subnet));
        Expr first = Call.of("network", network);
        Expr last = Call.of("set_masklen", Call.of("broadcast", network), new Literal(SqlType.INTEGER, -1L));
        boolean known = network instanceof Literal;
        return inexact(target, new Interval(known ? fold(first) : first, true, known ? fold(last) : last, true));
    }

    /** Matches LIKE or {@code starts_with} as the range of strings with a prefix. The call must still be checked. */
    private @Nullable Sargable prefix(Call call) {
        if (!Collation.of(Exprs.types(call.arguments())).isDeterministic()) {
            return null;
        }
        Sargable only = onlyMatch(call);
        if (only != null) {
            return only;
        }
        KeyLimit.Kind kind = switch (call.function().sqlName()) {
            case "~~" -> KeyLimit.Kind.PATTERN;
            case "^@", "starts_with" -> KeyLimit.Kind.PREFIX;
            default -> null;
        };
        Target target = kind == null || call.arguments().size() != 2
                ? null
                : inCodePointOrder(call.arguments().get(0));
        if (kind == null
                || target == null
                || !target.accepts(SqlType.TEXT)
                || !isConstant(call.arguments().get(1))) {
            return null;
        }
        Expr pattern = NormalForm.of(call.arguments().get(1));
        Expr lower = new KeyLimit(kind, false, pattern);
        Expr upper = new KeyLimit(kind, true, pattern);
        if (pattern instanceof Literal literal && literal.value() != null) {
            lower = fold(lower);
            upper = fold(upper);
        }
        return upper instanceof Literal literal && literal.value() == null
                ? null
                : inexact(target, new Interval(lower, true, upper, false));
    }

    /** Returns the term in which the strings with a prefix are adjacent. */
    private @Nullable Target inCodePointOrder(Expr text) {
        return target(
                Collation.of(text.type()).sortsByCodePoint()
                        ? text
                        : new CastExpr(text, Collation.C.applyTo(text.type())));
    }

    /** Matches a pattern that accepts only one string, such as the {@code ~ '^(name)$'} that psql sends. */
    private @Nullable Sargable onlyMatch(Call call) {
        LazyPattern form = EXACT_PATTERNS.get(call.function().sqlName());
        Target target = form == null || call.arguments().size() != 2
                ? null
                : target(call.arguments().get(0));
        if (form == null
                || target == null
                || target.type.kind() == TypeKind.CHAR
                || !target.accepts(SqlType.TEXT)
                || !(NormalForm.of(call.arguments().get(1)) instanceof Literal literal
                        && literal.value() instanceof String text)) {
            return null;
        }
        Matcher exact = form.matcher(text);
        return exact.matches()
                ? new Sargable(
                        target.term,
                        List.of(new Point(new Literal(SqlType.TEXT, exact.group(1)), Match.EQUAL)),
                        List.of(),
                        false)
                : null;
    }

    private static Literal fold(Expr limit) {
        return new Literal(limit.type(), ExprCompiler.compile(limit).value(ConstantContext.INSTANCE));
    }
}
