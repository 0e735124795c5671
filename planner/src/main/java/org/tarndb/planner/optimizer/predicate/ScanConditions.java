package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.RowAddress;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/** The conjuncts that filter a scan, analyzed for use as key bounds. Both the fast path and the optimizer use it. */
public final class ScanConditions {
    /** A scan seeks every combination of the values of its key parts, so long lists are not combined. */
    private static final long MAX_COMBINATIONS = 10_000;
    /** The assumed length of an array, whose actual length is not known during planning. */
    private static final long LONG_ARRAY = 1000;

    private static final int MAX_EXCLUSIONS = 8;

    /** The limit for the operands of an OR times the conditions, because each operand is analyzed with all others. */
    private static final int MAX_SPLIT_WORK = 50_000;

    /** A conjunct over the table's fields. {@code sargable} is null if it cannot be used as a key bound. */
    private record Condition(Expr expr, @Nullable Sargable sargable) {}

    /** A bound on one key part, and the conditions that it comes from. */
    private record Bound(Sargable sargable, List<Condition> sources) {}

    private final Condition[] conditions;
    private final List<Expr> conjuncts;
    private final TableTerms terms;

    private ScanConditions(Condition[] conditions, List<Expr> conjuncts, TableTerms terms) {
        this.conditions = conditions;
        this.conjuncts = conjuncts;
        this.terms = terms;
    }

    public static ScanConditions of(List<Expr> conjuncts, TableTerms terms) {
        Condition[] conditions = new Condition[conjuncts.size()];
        for (int i = 0; i < conditions.length; i++) {
            conditions[i] = new Condition(conjuncts.get(i), Sargable.of(conjuncts.get(i), terms));
        }
        return new ScanConditions(conditions, List.copyOf(conjuncts), terms);
    }

    public List<Expr> conjuncts() {
        return conjuncts;
    }

    /** Returns the terms that the conditions restrict to one value. */
    public BitSet fixedTerms() {
        BitSet fixed = new BitSet();
        for (Condition condition : conditions) {
            if (condition.sargable != null && condition.sargable.isPoint()) {
                fixed.set(condition.sargable.term());
            }
        }
        return fixed;
    }

    /** Returns the narrowest search of an index, or of the primary key if {@code index} is null. */
    public KeyAccess access(TableDef table, @Nullable IndexDef index) {
        KeyAccess access = access(table, index, conditions);
        if (index != null || access.isUniqueLookup()) {
            return access;
        }
        for (Condition condition : conditions) {
            Sargable addresses = condition.sargable == null ? addresses(condition.expr) : null;
            if (addresses != null) {
                // As an alternative, the search makes no claim about the values of the key parts.
                List<KeyAccess> search = List.of(
                        new KeyAccess(table, null, List.of(addresses), List.of(), List.of(), List.of(), List.of()));
                return new KeyAccess(
                        table,
                        null,
                        List.of(),
                        List.of(),
                        search,
                        conjuncts(),
                        Lists.filter(conjuncts(), other -> !other.equals(condition.expr)));
            }
        }
        return access;
    }

    /** Returns the values to which a condition restricts {@code ctid}, or null. */
    private static @Nullable Sargable addresses(Expr condition) {
        List<Expr> operands = Exprs.children(condition);
        if (Lists.noneMatch(operands, ScanConditions::isAddress)) {
            return null;
        }
        Expr address = new ColumnRef(0, SystemType.TID, false);
        Sargable found = Sargable.of(
                Exprs.mapChildren(
                        condition, operand -> isAddress(operand) ? address : Exprs.remapColumns(operand, column -> 1)),
                TableTerms.ofColumns(List.of(SystemType.TID, SqlType.BOOLEAN)));
        return found != null
                        && found.term() == 0
                        && !found.points().isEmpty()
                        && Lists.allMatch(
                                found.points(),
                                point -> point.match() != KeyBounds.Match.NOT_DISTINCT
                                        && point.value().type().baseType().equals(SystemType.TID))
                ? found
                : null;
    }

    private static boolean isAddress(Expr expr) {
        return expr instanceof RowAddress address && address.key() instanceof ColumnRef;
    }

    /** Returns a search that passes over the first key part without a bound, or null if the next part has none. */
    public @Nullable KeyAccess skipScan(TableDef table, @Nullable IndexDef index) {
        KeyAccess access = search(table, index, true);
        return access.isSkipScan() ? access : null;
    }

    /**
     * Returns the operands of an OR if each can be searched for separately, and otherwise an empty list. A search
     * evaluates its bounds first, so it would bypass a test such as {@code outer.n <> 0} in an operand.
     */
    public static List<Expr> searchableOperands(Expr condition) {
        return condition instanceof Logical or
                        && or.kind() == Logical.Kind.OR
                        && !Exprs.isVolatile(or)
                        && !Subquery.canFailAfterFirst(or.operands())
                        && or.operands().stream()
                                .flatMap(operand -> Exprs.conjuncts(operand).stream())
                                .allMatch(Exprs::usesColumns)
                ? or.operands()
                : List.of();
    }

    /** Also tries to narrow the search with each OR among the candidates. */
    private KeyAccess access(TableDef table, @Nullable IndexDef index, Condition[] candidates) {
        KeyAccess plain = search(table, index, false);
        if (plain.isUniqueLookup()) {
            return plain;
        }
        for (Condition condition : candidates) {
            List<Expr> operands = condition.sargable == null ? searchableOperands(condition.expr) : List.of();
            if (!operands.isEmpty() && (long) operands.size() * conditions.length <= MAX_SPLIT_WORK) {
                KeyAccess split = split(plain, condition, operands);
                if (split != null) {
                    return split;
                }
            }
        }
        return plain;
    }

    /**
     * Searches one key for each operand of an OR, as for {@code a > x OR (a = x AND b > y)}. Returns null unless every
     * operand narrows the search.
     */
    private @Nullable KeyAccess split(KeyAccess plain, Condition or, List<Expr> operands) {
        List<Condition> others = Lists.filter(List.of(conditions), other -> other != or);
        List<KeyAccess> alternatives = new ArrayList<>();
        Set<Expr> residual = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<Expr> unused = Collections.newSetFromMap(new IdentityHashMap<>());
        unused.addAll(plain.unused());
        unused.remove(or.expr);
        long seeks = 0;
        for (Expr operand : operands) {
            ScanConditions own = of(Exprs.conjuncts(operand), terms);
            List<Condition> all = Lists.concat(others, List.of(own.conditions));
            KeyAccess alternative = new ScanConditions(
                            all.toArray(new Condition[0]), Lists.map(all, Condition::expr), terms)
                    .access(plain.table(), plain.index(), own.conditions);
            seeks += alternative.bounds().stream()
                    .mapToLong(ScanConditions::seeks)
                    .reduce(1, (a, b) -> a * b);
            if (alternative.unused().containsAll(own.conjuncts()) || seeks > MAX_COMBINATIONS) {
                return null;
            }
            alternatives.add(alternative);
            residual.addAll(alternative.residual());
            if (Lists.anyMatch(own.conjuncts(), residual::contains)) {
                residual.add(or.expr);
            }
        }
        return new KeyAccess(
                plain.table(),
                plain.index(),
                plain.bounds(),
                List.of(),
                alternatives,
                Lists.filter(conjuncts(), residual::contains),
                Lists.filter(conjuncts(), unused::contains));
    }

    private KeyAccess search(TableDef table, @Nullable IndexDef index, boolean maySkip) {
        List<Integer> key = terms.entryTerms(table, index);
        int declared = index == null ? key.size() : index.columns().size();
        Bound first = key.isEmpty() ? null : bound(key.get(0));
        if (!maySkip && first == null) {
            return new KeyAccess(table, index, List.of(), List.of(), List.of(), conjuncts, conjuncts);
        }
        List<Sargable> bounds = new ArrayList<>(key.size());
        List<List<Sargable>> excluded = new ArrayList<>();
        List<Expr> residual = new ArrayList<>(conjuncts());
        List<Expr> unused = new ArrayList<>(conjuncts);
        KeyAccess access = new KeyAccess(table, index, bounds, excluded, List.of(), residual, unused);
        boolean skips = false;
        long combinations = 1;
        for (int part = 0; part < key.size() && !access.listsUniqueKeys(); part++) {
            Bound bound = part == 0 ? first : bound(key.get(part));
            if (bound == null && maySkip && !skips && part + 1 < declared && bound(key.get(part + 1)) != null) {
                skips = true;
                combinations *= LONG_ARRAY;
                bounds.add(Sargable.unrestricted(key.get(part)));
                continue;
            }
            long seeks = bound == null ? 1 : seeks(bound.sargable);
            if (bound == null
                    || (combinations > 1 && seeks > 1 && combinations * seeks > MAX_COMBINATIONS)
                    || (key.indexOf(key.get(part)) < part && !bound.sargable.isPoint())) {
                break;
            }
            combinations *= seeks;
            for (Condition source : bound.sources) {
                unused.remove(source.expr);
                if (!skips && Objects.requireNonNull(source.sargable).exact()) {
                    residual.remove(source.expr);
                }
            }
            boolean isRange = !bound.sargable.intervals().isEmpty();
            if (isRange && Lists.allMatch(bounds, Sargable::isPoint)) {
                excludeRowPrefixes(key, bounds, excluded, unused);
            }
            if (isRange && !skips) {
                excludeOtherIntervals(key.get(part), bounds, excluded, unused);
            }
            bounds.add(bound.sargable);
            if (isRange) {
                break;
            }
        }
        return access;
    }

    private static long seeks(Sargable bound) {
        long seeks = bound.intervals().size();
        for (int i = 0; i < bound.points().size(); i++) {
            seeks += bound.points().get(i).match() == KeyBounds.Match.ANY_ELEMENT ? LONG_ARRAY : 1;
        }
        return seeks;
    }

    /** Narrows a range with further conditions on its term, because the tighter bound is known only at execution. */
    private void excludeOtherIntervals(
            int term, List<Sargable> prefix, List<List<Sargable>> excluded, List<Expr> unused) {
        for (Condition condition : conditions) {
            Sargable other = condition.sargable;
            Sargable outside = other == null || other.term() != term ? null : other.complement();
            if (outside != null && excluded.size() < MAX_EXCLUSIONS && unused.remove(condition.expr)) {
                excluded.add(Lists.concat(prefix, List.of(outside)));
            }
        }
    }

    /**
     * Narrows a scan for a row comparison. Given {@code a > x OR b > y}, the keys with {@code a = x AND b <= y} can be
     * skipped, and likewise for the following key parts.
     */
    private void excludeRowPrefixes(
            List<Integer> key, List<Sargable> prefix, List<List<Sargable>> excluded, List<Expr> unused) {
        int part = prefix.size();
        for (Condition condition : conditions) {
            if (part + 1 < key.size()
                    && condition.expr instanceof Logical or
                    && or.kind() == Logical.Kind.OR
                    && or.operands().size() == 2
                    && !Subquery.canFailAfterFirst(or.operands())) {
                Sargable strict = Sargable.of(or.operands().get(0), terms);
                Sargable tie = strict == null || strict.term() != key.get(part) ? null : strict.excludedEnd();
                ScanConditions rest = of(Exprs.conjuncts(or.operands().get(1)), terms);
                Bound next = rest.interval(key.get(part + 1));
                Sargable skipped = next == null ? null : next.sargable.complement();
                if (tie != null && skipped != null) {
                    excluded.add(Lists.concat(prefix, List.of(tie, skipped)));
                    unused.remove(condition.expr);
                    rest.excludeRowPrefixes(key, Lists.concat(prefix, List.of(tie)), excluded, new ArrayList<>());
                }
            }
        }
    }

    /** Returns the best bound on a term, or null. Fewer values are preferred to more, and values to intervals. */
    public @Nullable Sargable bestBound(int term) {
        Bound best = bound(term);
        return best == null ? null : best.sargable;
    }

    private @Nullable Bound bound(int term) {
        Bound best = null;
        for (Condition condition : conditions) {
            Sargable sargable = condition.sargable;
            if (sargable != null
                    && sargable.term() == term
                    && !sargable.points().isEmpty()
                    && (best == null || sargable.estimatedPoints() < best.sargable.estimatedPoints())) {
                best = new Bound(sargable, List.of(condition));
            }
        }
        return best != null ? best : interval(term);
    }

    /** Combines lower and upper bounds from separate conditions into one interval. */
    private @Nullable Bound interval(int term) {
        Sargable merged = null;
        List<Condition> sources = List.of();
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
                sources = Lists.concat(sources, List.of(condition));
            }
        }
        return merged == null ? null : new Bound(merged, sources);
    }
}
