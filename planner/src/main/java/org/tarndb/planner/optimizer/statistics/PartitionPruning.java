package org.tarndb.planner.optimizer.statistics;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyRanges;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;

/**
 * The partitions that some conditions leave, and an estimate of the work to scan them.
 *
 * @param sample the largest selected partition, which stands for all of them, or null if none is selected
 * @param count the number of partitions that an execution is expected to read
 * @param scale the size of those partitions as a multiple of the sample's
 */
public record PartitionPruning(
        PartitionScan.Selection selection, @Nullable TableDef sample, double count, double scale) {
    /** The part of the partitions that a range with unknown ends is assumed to select. */
    private static final double RANGE_FRACTION = 1 / 3.0;

    /** Prunes with the constants in some conjuncts, and leaves other values to each execution. */
    public static PartitionPruning of(
            Catalog catalog, TableDef table, List<Expr> conjuncts, TableStatistics statistics) {
        Partitions partitions = catalog.partitions(table);
        IndexEntries key = partitions.key();
        KeyAccess access = access(partitions, conjuncts, statistics);
        List<Long> constant = selectByConstants(partitions, access);
        List<Long> ids = constant == null ? partitions.ids() : constant;
        double count = ids.size();
        if (constant == null) {
            count = access.listedParts() == key.codec().parts()
                    ? Math.min(count, new KeyRangeEstimator(statistics).seeks(access))
                    : Math.ceil(count * RANGE_FRACTION);
        }
        TableDef sample = null;
        double rows = 0;
        for (long id : ids) {
            TableDef partition = catalog.requireTable(id);
            rows += statistics.rows(partition);
            sample = sample == null || statistics.rows(partition) > statistics.rows(sample) ? partition : sample;
        }
        return new PartitionPruning(
                new PartitionScan.Selection(catalog, table, ids, constant == null ? access.keyBounds() : null),
                sample,
                count,
                sample == null ? 0 : Math.max(1, rows * count / ids.size() / Math.max(1, statistics.rows(sample))));
    }

    /** Returns whether the bounds of a leaf, or of its ancestors below {@code root}, contradict its conjuncts. */
    public static boolean excludes(
            Catalog catalog, TableDef root, TableDef leaf, List<Expr> conjuncts, TableStatistics statistics) {
        for (TableDef level = leaf, parent;
                level.id() != root.id() && (parent = catalog.parentOf(level)) != null;
                level = parent) {
            Partitions partitions = catalog.partitions(parent);
            List<Long> ids =
                    selectByConstants(partitions, access(partitions, translate(conjuncts, leaf, parent), statistics));
            if (ids != null && !ids.contains(level.id())) {
                return true;
            }
        }
        return false;
    }

    private static KeyAccess access(Partitions partitions, List<Expr> conjuncts, TableStatistics statistics) {
        IndexEntries key = partitions.key();
        return ScanConditions.of(
                        partitions.mayHaveMisplacedRows() ? List.of() : conjuncts, statistics.terms(key.table()))
                .access(key.table(), key.index());
    }

    private static @Nullable List<Long> selectByConstants(Partitions partitions, KeyAccess access) {
        if (!access.isBounded()) {
            return partitions.ids();
        }
        try {
            return access.anyValue(value -> !PlanGuards.isObservable(value) || PlanGuards.usesParameters(value))
                    ? null
                    : partitions.select(KeyRanges.ofLiterals(
                            access.keyBounds(), partitions.key().codec()));
        } catch (TarnException e) {
            return null; // A value depends on the session, or the execution will report its error.
        }
    }

    /** Returns the field of one table that corresponds to a field of another in the same partition tree. */
    public static int fieldIn(TableDef table, TableDef other, int field) {
        return field < other.columns().size() ? table.ordinalOf(other, field) : field;
    }

    /** Translates conditions on one table to another in the same partition tree. */
    static List<Expr> translate(List<Expr> conjuncts, TableDef from, TableDef to) {
        return from == to
                ? conjuncts
                : Lists.map(conjuncts, conjunct -> Exprs.remapColumns(conjunct, field -> fieldIn(to, from, field)));
    }
}
