package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/** The conjuncts that filter a scan, analyzed for use as key bounds. Both the fast path and the optimizer use it. */
public final class ScanConditions {
    /** A scan seeks every combination of the values of its key parts, so long lists are not combined. */
    private static final long MAX_COMBINATIONS = 10_000;
    /** The assumed length of an array, whose actual length is not known during planning. */
    private static final long LONG_ARRAY = 1000;

    /** A conjunct over the table's fields. {@code sargable} is null if it cannot be used as a key bound. */
    private record Condition(Expr expr, @Nullable Sargable sargable) {}

    /** A bound on one key part, and the conditions that it makes redundant. */
    public record Bound(Sargable sargable, List<Expr> covered) {}

    private final List<Condition> conditions;
    private final TableTerms terms;

    private ScanConditions(List<Condition> conditions, TableTerms terms) {
        this.conditions = conditions;
        this.terms = terms;
    }

    public static ScanConditions of(List<Expr> conjuncts, TableTerms terms) {
        return new ScanConditions(
                conjuncts.stream()
                        .map(conjunct -> new Condition(conjunct, Sargable.of(conjunct, terms)))
                        .toList(),
                terms);
    }

    public List<Expr> conjuncts() {
        return conditions.stream().map(Condition::expr).toList();
    }

    /** Returns the narrowest search of an index, or of the primary key if {@code index} is null. */
    public KeyAccess access(TableDef table, @Nullable IndexDef index) {
        List<Integer> key = index == null
                ? table.primaryKey()
                : IntStream.range(0, index.columns().size())
                        .mapToObj(part -> terms.term(index, part))
                        .toList();
        List<Sargable> bounds = new ArrayList<>();
        List<List<Sargable>> excluded = new ArrayList<>();
        List<Expr> residual = new ArrayList<>(conjuncts());
        long combinations = 1;
        for (int term : key) {
            Bound bound = bestBound(term);
            if (bound == null) {
                break;
            }
            long seeks = seeks(bound.sargable);
            if (combinations > 1 && seeks > 1 && combinations * seeks > MAX_COMBINATIONS) {
                break;
            }
            combinations *= seeks;
            residual.removeAll(bound.covered);
            if (!bound.sargable.intervals().isEmpty()) {
                excludeRowPrefixes(key, bounds, excluded);
                bounds.add(bound.sargable);
                break;
            }
            bounds.add(bound.sargable);
        }
        return new KeyAccess(table, index, bounds, excluded, residual);
    }

    private static long seeks(Sargable bound) {
        return bound.intervals().size()
                + bound.points().stream()
                        .mapToLong(point -> point.match() == KeyBounds.Match.ANY_ELEMENT ? LONG_ARRAY : 1)
                        .sum();
    }

    /**
     * Narrows a scan for a row comparison. Given {@code a > x OR b > y}, the keys with {@code a = x AND b <= y} can be
     * skipped, and likewise for the following key parts.
     */
    private void excludeRowPrefixes(List<Integer> key, List<Sargable> prefix, List<List<Sargable>> excluded) {
        int part = prefix.size();
        for (Condition condition : conditions) {
            if (part + 1 < key.size()
                    && prefix.stream().allMatch(Sargable::isPoint)
                    && condition.expr instanceof Logical or
                    && or.kind() == Logical.Kind.OR
                    && or.operands().size() == 2) {
                Sargable strict = Sargable.of(or.operands().get(0), terms);
                Sargable tie = strict == null || strict.term() != key.get(part) ? null : strict.excludedEnd();
                ScanConditions rest = of(Exprs.conjuncts(or.operands().get(1)), terms);
                Bound next = rest.interval(key.get(part + 1));
                Sargable skipped = next == null ? null : next.sargable.complement();
                if (tie != null && skipped != null) {
                    excluded.add(append(append(prefix, tie), skipped));
                    rest.excludeRowPrefixes(key, append(prefix, tie), excluded);
                }
            }
        }
    }

    private static List<Sargable> append(List<Sargable> bounds, Sargable last) {
        return Stream.concat(bounds.stream(), Stream.of(last)).toList();
    }

    /** Returns the best bound on a term, or null. Fewer values are preferred to more, and values to intervals. */
    public @Nullable Bound bestBound(int term) {
        Bound best = null;
        for (Condition condition : conditions) {
            Sargable sargable = condition.sargable;
            if (sargable != null
                    && sargable.term() == term
                    && !sargable.points().isEmpty()
                    && (best == null || sargable.estimatedPoints() < best.sargable.estimatedPoints())) {
                best = new Bound(sargable, sargable.exact() ? List.of(condition.expr) : List.of());
            }
        }
        return best != null ? best : interval(term);
    }

    /** Combines lower and upper bounds from separate conditions into one interval. */
    private @Nullable Bound interval(int term) {
        Sargable merged = null;
        List<Expr> covered = new ArrayList<>();
        for (Condition condition : conditions) {
            Sargable sargable = condition.sargable;
            if (sargable == null
                    || sargable.term() != term
                    || sargable.intervals().isEmpty()) {
                continue;
            }
            Sargable both = merged == null ? sargable : merged.and(sargable);
            if (both != null) {
                merged = both;
                if (sargable.exact()) {
                    covered.add(condition.expr);
                }
            }
        }
        return merged == null ? null : new Bound(merged, covered);
    }
}
