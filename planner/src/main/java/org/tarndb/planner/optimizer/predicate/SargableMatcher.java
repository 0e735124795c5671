package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.operator.InListOperator;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.optimizer.predicate.Sargable.Interval;
import org.tarndb.planner.optimizer.predicate.Sargable.Point;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A matcher that converts conditions to {@link Sargable} form. Its methods return null if a condition does not match.
 */
final class SargableMatcher {
    private final CorrelationScope scope;
    private final TableTerms terms;

    SargableMatcher(CorrelationScope scope, TableTerms terms) {
        this.scope = scope;
        this.terms = terms;
    }

    /** The term that a condition restricts, and its type. */
    private record Target(int term, SqlType type) {}

    private @Nullable Target target(RexNode node) {
        int term = terms.term(node);
        return term == TableTerms.NONE ? null : new Target(term, terms.type(term));
    }

    @Nullable
    Sargable match(RexNode condition) {
        if (condition instanceof RexInputRef) {
            return booleanTerm(condition, Literal.TRUE);
        }
        if (!(condition instanceof RexCall call)) {
            return null;
        }
        Sargable sargable = ofCall(call);
        return sargable != null ? sargable : booleanTerm(condition, Literal.TRUE);
    }

    private @Nullable Sargable ofCall(RexCall call) {
        return switch (call.getKind()) {
            case EQUALS, IS_NOT_DISTINCT_FROM, LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL ->
                matchComparison(call.getKind(), call);
            case NOT, IS_FALSE -> booleanTerm(call.getOperands().get(0), Literal.FALSE);
            case IS_TRUE -> booleanTerm(call.getOperands().get(0), Literal.TRUE);
            case IS_NULL -> isNull(call);
            case IS_NOT_NULL -> isNotNull(call);
            case OR -> anyOf(call);
            case LIKE -> prefix(call);
            default -> call.getOperator() instanceof InListOperator ? inList(call) : null;
        };
    }

    private static Sargable point(Target target, Expr value, boolean matchesNull) {
        return new Sargable(target.term, List.of(new Point(value, matchesNull)), List.of(), true);
    }

    private @Nullable Sargable booleanTerm(RexNode operand, Expr value) {
        Target booleanTerm = target(operand);
        return booleanTerm != null && booleanTerm.type.kind() == TypeKind.BOOLEAN
                ? point(booleanTerm, value, false)
                : null;
    }

    private @Nullable Sargable isNull(RexCall call) {
        Target target = target(call.getOperands().get(0));
        return target == null ? null : point(target, Literal.ofNull(target.type), true);
    }

    private @Nullable Sargable isNotNull(RexCall call) {
        Target target = target(call.getOperands().get(0));
        return target == null ? null : interval(target, new Interval(null, false, null, false));
    }

    private static Sargable interval(Target target, Interval interval) {
        return new Sargable(target.term, List.of(), List.of(interval), true);
    }

    /** Matches a binary comparison as if its operator were {@code kind}. */
    @Nullable
    Sargable matchComparison(SqlKind kind, RexCall call) {
        RexNode left = call.getOperands().get(0);
        RexNode right = call.getOperands().get(1);
        Target target = target(left);
        if (target != null) {
            return comparison(kind, target, right);
        }
        target = target(right);
        return target == null ? null : comparison(kind.reverse(), target, left);
    }

    private @Nullable Sargable comparison(SqlKind kind, Target target, RexNode value) {
        Expr bound = bound(target, value);
        if (bound == null) {
            return null;
        }
        return switch (kind) {
            case EQUALS -> point(target, bound, false);
            case IS_NOT_DISTINCT_FROM -> point(target, bound, true);
            case LESS_THAN -> interval(target, new Interval(null, false, bound, false));
            case LESS_THAN_OR_EQUAL -> interval(target, new Interval(null, false, bound, true));
            case GREATER_THAN -> interval(target, new Interval(bound, false, null, false));
            case GREATER_THAN_OR_EQUAL -> interval(target, new Interval(bound, true, null, false));
            default -> null;
        };
    }

    /** Converts a value to a key bound. Returns null if it varies by row or has an incompatible type. */
    private @Nullable Expr bound(Target target, RexNode value) {
        if (RexFields.usesInput(value) || !RexUtil.isDeterministic(value)) {
            return null;
        }
        Expr bound = new RexToExpr(scope).convert(value);
        if (bound instanceof CastExpr) {
            bound = NormalForm.of(bound);
        }
        return KeyBounds.isSearchable(target.type, bound.type()) ? bound : null;
    }

    private @Nullable Sargable inList(RexCall call) {
        Target target = target(call.getOperands().get(0));
        if (target == null) {
            return null;
        }
        List<Point> points = new ArrayList<>();
        for (RexNode item : call.getOperands().subList(1, call.getOperands().size())) {
            Expr bound = bound(target, item);
            if (bound == null) {
                return null;
            }
            points.add(new Point(bound, false));
        }
        return new Sargable(target.term, points, List.of(), true);
    }

    /** Matches an OR of conditions on one term. If points and intervals are mixed, the points become intervals. */
    private @Nullable Sargable anyOf(RexCall call) {
        List<Point> points = new ArrayList<>();
        List<Interval> intervals = new ArrayList<>();
        boolean exact = true;
        int term = TableTerms.NONE;
        for (RexNode operand : call.getOperands()) {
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
            if (points.stream().anyMatch(Point::matchesNull)) {
                return null;
            }
            points.forEach(point -> intervals.add(new Interval(point.value(), true, point.value(), true)));
            points.clear();
        }
        return new Sargable(term, points, intervals, exact);
    }

    /** Matches an AND of conditions on one term. */
    private @Nullable Sargable ofConjunction(RexNode node) {
        if (node.getKind() != SqlKind.AND) {
            return match(node);
        }
        Sargable result = null;
        for (RexNode operand : ((RexCall) node).getOperands()) {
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
    private @Nullable Sargable prefix(RexCall call) {
        if (call.getOperands().size() != 2 || !call.getOperator().getName().equals("LIKE")) {
            return null;
        }
        Target target = target(call.getOperands().get(0));
        if (target == null
                || !Casts.isIdentity(target.type, SqlType.TEXT)
                || RexFields.usesInput(call.getOperands().get(1))
                || !(new RexToExpr(scope).convert(call.getOperands().get(1)) instanceof Literal pattern)
                || !(pattern.value() instanceof String text)) {
            return null;
        }
        int end = 0;
        while (end < text.length() && text.charAt(end) != '%' && text.charAt(end) != '_') {
            end++;
        }
        String prefix = text.substring(0, end);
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
