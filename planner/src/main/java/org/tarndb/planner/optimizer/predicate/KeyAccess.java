package org.tarndb.planner.optimizer.predicate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyLookup;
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
 * @param residual the conditions that must still be checked for each row
 */
public record KeyAccess(
        TableDef table,
        @Nullable IndexDef index,
        List<Sargable> bounds,
        List<List<Sargable>> excluded,
        List<Expr> residual) {
    /** Returns whether the bounds fix a whole unique key, so that at most one row matches. */
    public boolean isUniqueLookup() {
        boolean complete = index == null
                ? table.hasPrimaryKey() && bounds.size() == table.primaryKey().size()
                : index.unique() && bounds.size() == index.columns().size();
        return complete
                && bounds.stream()
                        .allMatch(bound ->
                                bound.isPoint() && bound.points().get(0).match() == KeyBounds.Match.EQUAL);
    }

    public KeyBounds keyBounds() {
        KeyBounds included = Sargable.keyBounds(bounds);
        return new KeyBounds(
                included.points(),
                included.intervals(),
                excluded.stream().map(Sargable::keyBounds).toList());
    }

    /** Creates a scan, which reads either table rows or only the entries of the index. */
    public Plan scan(
            boolean indexOnly, List<Integer> columns, boolean descending, @Nullable Expr filter, double estimatedRows) {
        return new TableScan(
                table,
                index,
                indexOnly,
                columns,
                keyBounds(),
                descending,
                ExprCompiler.compileOptional(filter),
                estimatedRows);
    }

    /** Creates a plan that reads table rows. {@code filter} refers to the output {@code columns}. */
    public Plan plan(List<Integer> columns, boolean descending, @Nullable Expr filter, double estimatedRows) {
        if (index != null || !isUniqueLookup()) {
            return scan(false, columns, descending, filter, estimatedRows);
        }
        Plan lookup = KeyLookup.of(
                table,
                bounds.stream().map(bound -> bound.points().get(0).value()).toList(),
                columns);
        return filter == null ? lookup : Filter.of(lookup, filter, estimatedRows);
    }
}
