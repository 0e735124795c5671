package org.tarndb.planner.optimizer.predicate;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/**
 * A search of a table's primary key or of one index.
 *
 * @param index the index, or null for the primary key
 * @param bounds a bound for each of the leading key parts; only the last may have intervals
 * @param excluded parts of the bounded range in which no row satisfies the conditions
 * @param alternatives a narrower search for each operand of an OR, or an empty list
 * @param residual the conditions that must still be checked for each row
 * @param unused the residual conditions that do not narrow the search at all
 */
public record KeyAccess(
        TableDef table,
        @Nullable IndexDef index,
        List<Sargable> bounds,
        List<List<Sargable>> excluded,
        List<KeyAccess> alternatives,
        List<Expr> residual,
        List<Expr> unused) {
    /** Returns whether the bounds fix a whole unique key, so that at most one row matches. */
    public boolean isUniqueLookup() {
        return !bounds.isEmpty() && Lists.allMatch(bounds, Sargable::isPoint) && listsUniqueKeys();
    }

    public boolean isPrimaryKeyLookup() {
        return index == null && isUniqueLookup();
    }

    /** Returns whether at most one row matches each combination of the values in the bounds. */
    public boolean listsUniqueKeys() {
        int declared = index == null ? 0 : index.columns().size();
        int parts = listedParts();
        return (table.hasPrimaryKey() && parts == declared + table.primaryKey().size())
                || (index != null
                        && index.isAlwaysUnique()
                        && parts >= declared
                        && Lists.allMatch(
                                bounds,
                                bound -> Lists.allMatch(
                                        bound.points(), point -> point.match() != KeyBounds.Match.NOT_DISTINCT)));
    }

    /** Returns the number of leading key parts for which the bounds list the values. */
    public int listedParts() {
        int parts = 0;
        while (parts < bounds.size() && !bounds.get(parts).points().isEmpty()) {
            parts++;
        }
        return parts;
    }

    /** Returns whether a test holds for any value in the bounds, the exclusions or the alternatives. */
    public boolean anyValue(Predicate<Expr> test) {
        boolean found = anyValue(bounds, test);
        for (int i = 0; !found && i < excluded.size(); i++) {
            found = anyValue(excluded.get(i), test);
        }
        for (int i = 0; !found && i < alternatives.size(); i++) {
            found = alternatives.get(i).anyValue(test);
        }
        return found;
    }

    private static boolean anyValue(List<Sargable> bounds, Predicate<Expr> test) {
        for (int i = 0; i < bounds.size(); i++) {
            if (bounds.get(i).anyValue(test)) {
                return true;
            }
        }
        return false;
    }

    public boolean isSkipScan() {
        return Lists.anyMatch(bounds, Sargable::isUnrestricted);
    }

    /** Returns whether the search reads only a part of the keys. */
    public boolean isBounded() {
        return !bounds.isEmpty() || !alternatives.isEmpty();
    }

    /** Returns the same search without some conditions, which hold for every entry of a partial index. */
    public KeyAccess without(List<Expr> implied) {
        return new KeyAccess(
                table, index, bounds, excluded, alternatives, except(residual, implied), except(unused, implied));
    }

    /** Returns a value that is equal for searches that read the same keys. */
    public KeyAccess withoutConditions() {
        return new KeyAccess(table, index, bounds, excluded, alternatives, List.of(), List.of());
    }

    /** Omits the definition of the index, which is expensive to hash. */
    @Override
    public int hashCode() {
        return Long.hashCode(index == null ? table.id() : index.id()) * 31 + bounds.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyAccess that
                && table.equals(that.table)
                && (index == null ? that.index == null : that.index != null && index.id() == that.index.id())
                && bounds.equals(that.bounds)
                && excluded.equals(that.excluded)
                && alternatives.equals(that.alternatives)
                && residual.equals(that.residual)
                && unused.equals(that.unused);
    }

    private static List<Expr> except(List<Expr> conditions, List<Expr> removed) {
        return Lists.filter(conditions, expr -> !removed.contains(expr));
    }

    public KeyBounds keyBounds() {
        KeyBounds included = Sargable.keyBounds(bounds);
        return excluded.isEmpty() && alternatives.isEmpty()
                ? included
                : new KeyBounds(
                        included.points(),
                        included.intervals(),
                        Lists.map(excluded, Sargable::keyBounds),
                        Lists.map(alternatives, KeyAccess::keyBounds));
    }

    /** Creates a scan, which reads either table rows or only the entries of the index. */
    public Plan scan(
            boolean indexOnly,
            List<Integer> columns,
            ScanOrder order,
            @Nullable Expr filter,
            double estimatedRows,
            @Nullable String alias) {
        return new TableScan(
                table,
                index,
                indexOnly,
                columns,
                keyBounds(),
                order,
                ExprCompiler.compileOptional(filter),
                estimatedRows,
                alias);
    }

    /** Creates a plan that reads table rows. {@code filter} refers to the output {@code columns}. */
    public Plan plan(
            List<Integer> columns,
            ScanOrder order,
            @Nullable Expr filter,
            double estimatedRows,
            @Nullable String alias) {
        if (!isPrimaryKeyLookup()) {
            return scan(false, columns, order, filter, estimatedRows, alias);
        }
        Plan lookup = KeyLookup.of(
                table, Lists.map(bounds, bound -> bound.points().get(0).value()), columns, alias);
        return filter == null ? lookup : Filter.of(lookup, filter, estimatedRows);
    }
}
