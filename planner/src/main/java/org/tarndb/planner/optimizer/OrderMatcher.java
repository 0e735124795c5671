package org.tarndb.planner.optimizer;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.type.Collation;

/** The test of whether a search can return its rows in a required order. It considers the whole entry of an index. */
final class OrderMatcher {
    private final KeyAccess access;
    private final TableTerms terms;
    private final List<IndexColumn> columns;
    private final List<Integer> key;
    private final BitSet fixed;
    private final List<SortKey> order;

    /**
     * Returns the simplest way to scan in an order, or null if there is none.
     *
     * @param fixed the terms that have the same value in all result rows
     * @param order the required order, whose column numbers are {@link TableTerms} numbers
     */
    static @Nullable ScanOrder match(KeyAccess access, TableTerms terms, BitSet fixed, List<SortKey> order) {
        if (order.isEmpty() || access.isUniqueLookup() || isByHiddenKey(access, order.get(0))) {
            return ScanOrder.FORWARD;
        }
        OrderMatcher matcher = new OrderMatcher(access, terms, fixed, order);
        ScanOrder result = null;
        for (int parts = 0; result == null && parts <= access.listedParts(); parts++) {
            result = matcher.match(parts);
        }
        return result;
    }

    /** Returns whether a search follows the generated keys of a table without a primary key, as a sort key does. */
    private static boolean isByHiddenKey(KeyAccess access, SortKey first) {
        return access.index() == null
                && access.bounds().isEmpty()
                && !access.table().hasPrimaryKey()
                && first.column() == access.table().columns().size()
                && !first.descending();
    }

    private OrderMatcher(KeyAccess access, TableTerms terms, BitSet fixed, List<SortKey> order) {
        this.access = access;
        this.terms = terms;
        this.columns = TableTerms.entryColumns(access.table(), access.index());
        this.key = terms.entryTerms(access.table(), access.index());
        this.fixed = fixed;
        this.order = order;
    }

    private @Nullable ScanOrder match(int ignoredParts) {
        BitSet settled = new BitSet();
        settled.or(fixed);
        ScanOrder result = null;
        int part = ignoredParts;
        for (SortKey next : order) {
            if (settled.get(next.column()) || identifyRow(settled)) {
                continue;
            }
            while (part < key.size() && has(settled, key.get(part))) {
                part++;
            }
            if (part == key.size()
                    || key.get(part) != next.column()
                    || Collation.of(terms.type(next.column())).isOutdated()) {
                return null;
            }
            boolean backward = next.descending() != columns.get(part).descending();
            boolean movesNulls =
                    mayBeNull(part) && next.nullsFirst() != (columns.get(part).nullsFirst() ^ backward);
            if (result == null && (!movesNulls || part <= access.listedParts())) {
                result = new ScanOrder(backward, movesNulls ? part : ignoredParts, movesNulls, 0, 0);
            } else if (result == null || movesNulls) {
                return null;
            } else if (backward != result.descending()) {
                IndexDef index = access.index();
                if (!result.isPlain()
                        || (index != null && part > index.columns().size())) {
                    return null;
                }
                result = new ScanOrder(backward, 0, false, 0, part);
            }
            settled.set(next.column());
        }
        return result == null ? ScanOrder.FORWARD : result;
    }

    /** Returns whether no two rows agree in some terms, so that further sort keys are irrelevant. */
    private boolean identifyRow(BitSet terms) {
        IndexDef index = access.index();
        boolean unique = index != null && index.isAlwaysUnique();
        for (int part = 0; index != null && unique && part < index.columns().size(); part++) {
            unique = has(terms, key.get(part))
                    && !(mayBeNull(part) && index.shape().nullsDistinct());
        }
        return unique
                || (access.table().hasPrimaryKey()
                        && Lists.allMatch(access.table().primaryKey(), terms::get));
    }

    private static boolean has(BitSet terms, int term) {
        return term >= 0 && terms.get(term);
    }

    private boolean mayBeNull(int part) {
        IndexColumn column = columns.get(part);
        Sargable bound = part < access.bounds().size() ? access.bounds().get(part) : null;
        return (column.isExpression()
                        || access.table().columns().get(column.ordinal()).nullable())
                && (bound == null
                        || bound.isUnrestricted()
                        || Lists.anyMatch(bound.points(), point -> point.match() == KeyBounds.Match.NOT_DISTINCT));
    }
}
