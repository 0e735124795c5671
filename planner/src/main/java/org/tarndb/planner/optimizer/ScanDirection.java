package org.tarndb.planner.optimizer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/** The direction in which to scan a key to produce a required order, or NONE if neither direction does. */
enum ScanDirection {
    NONE,
    FORWARD,
    BACKWARD;

    /**
     * Determines the scan direction. Key parts that are fixed to one value are skipped, and sort keys that follow a
     * complete unique key are irrelevant.
     *
     * @param index the index, or null for the primary key
     * @param bounds the bounds on the leading key parts
     * @param order the required order, whose column numbers are {@link TableTerms} numbers
     */
    static ScanDirection of(
            TableDef table, @Nullable IndexDef index, List<Sargable> bounds, List<SortKey> order, TableTerms terms) {
        if (order.isEmpty()) {
            return NONE;
        }
        if (matches(table, index, bounds, order, terms, false)) {
            return FORWARD;
        }
        return matches(table, index, bounds, order, terms, true) ? BACKWARD : NONE;
    }

    private static boolean matches(
            TableDef table,
            @Nullable IndexDef index,
            List<Sargable> bounds,
            List<SortKey> order,
            TableTerms terms,
            boolean backward) {
        List<IndexColumn> key = TableStatistics.keyColumns(table, index);
        int matchedKeys = 0;
        boolean unique = index == null ? table.hasPrimaryKey() : index.unique();
        for (int part = 0; part < key.size(); part++) {
            IndexColumn column = key.get(part);
            int term = index == null ? column.ordinal() : terms.term(index, part);
            boolean nullable = column.isExpression()
                    || table.columns().get(column.ordinal()).nullable();
            unique &= !nullable || (index != null && !index.shape().nullsDistinct());
            boolean fixed = part < bounds.size() && bounds.get(part).isPoint();
            while (matchedKeys < order.size() && isFixed(order.get(matchedKeys).column(), bounds)) {
                matchedKeys++;
            }
            if (matchedKeys == order.size()) {
                return true;
            }
            if (fixed) {
                continue;
            }
            if (part < bounds.size() && bounds.get(part).estimatedPoints() > 1) {
                return false;
            }
            // A part that is bounded by intervals has no NULLs, so their position does not matter.
            SortKey next = order.get(matchedKeys);
            if (next.column() != term || !hasSameDirection(column, next, nullable && part >= bounds.size(), backward)) {
                return false;
            }
            matchedKeys++;
        }
        return matchedKeys == order.size() || unique;
    }

    /** Returns whether a term is fixed to a single value, so that sorting by it has no effect. */
    private static boolean isFixed(int term, List<Sargable> bounds) {
        return bounds.stream().anyMatch(bound -> bound.term() == term && bound.isPoint());
    }

    private static boolean hasSameDirection(IndexColumn part, SortKey sortKey, boolean nullable, boolean backward) {
        return sortKey.descending() == (part.descending() ^ backward)
                && (!nullable || sortKey.nullsFirst() == (part.nullsFirst() ^ backward));
    }
}
