package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.EntryColumns;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.KeyRangeEstimator;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/**
 * The enumeration of access paths for a table.
 *
 * <p>The primary key and each active index can offer a path with equality bounds on the leading key parts, a range on
 * the next part, and a scan direction. Remaining conditions become a filter. A partial index is usable only if the
 * conditions imply its predicate. An index that covers all needed columns allows an index-only scan.
 */
final class ScanPlanner {
    private final TableStatistics statistics;
    private final KeyRangeEstimator keys;
    private final RowEstimator estimator;
    private final AccessPaths allowedPaths;

    ScanPlanner(TableStatistics statistics, RowEstimator estimator, AccessPaths allowedPaths) {
        this.statistics = statistics;
        this.keys = new KeyRangeEstimator(statistics);
        this.estimator = estimator;
        this.allowedPaths = allowedPaths;
    }

    /** Returns the columns and indexed expressions of a table. */
    TableTerms terms(CatalogTable table) {
        return statistics.terms(table.table());
    }

    /** The inputs shared by all access paths for one scan. */
    private record Request(
            CatalogTable source,
            TableDef table,
            TableTerms terms,
            ImplicationProver implication,
            ScanConditions conditions,
            List<Integer> fields,
            ImmutableBitSet used,
            List<Integer> columns,

            List<SortKey> order,
            double requiredRows,
            double resultRows) {
        /** Returns the scan columns, with UNUSED in place of those that neither the filter nor the parent reads. */
        List<Integer> columnsUsed(List<Expr> filter) {
            BitSet needed = used.toBitSet();
            filter.forEach(condition -> Exprs.collectColumns(condition, needed));
            return IntStream.range(0, columns.size())
                    .map(i -> needed.get(fields.get(i)) ? columns.get(i) : TableColumns.UNUSED)
                    .boxed()
                    .toList();
        }
    }

    /** An access path and the number of bounded key parts. A primary key lookup uses the maximum count. */
    private record Path(Candidate candidate, int boundParts) {}

    /**
     * Returns a candidate for each usable access path.
     *
     * @param fields the table fields to output, in order; must include all fields used by the conjuncts
     * @param used the fields that the parent reads
     * @param required the required properties, with the order expressed in {@link TableTerms} numbers
     */
    List<Candidate> plan(
            TableScan scan,
            CatalogTable table,
            List<RexNode> conjuncts,
            List<Integer> fields,
            ImmutableBitSet used,
            RequiredProperties required) {
        TableTerms terms = statistics.terms(table.table());
        ScanConditions conditions = ScanConditions.of(Rexes.toExpr(conjuncts), terms);
        double resultRows = statistics.rows(table.table());
        for (RexNode conjunct : conjuncts) {
            resultRows *= estimator.selectivity(scan, conjunct);
        }
        Request request = new Request(
                table,
                table.table(),
                terms,
                new ImplicationProver(terms),
                conditions,
                fields,
                used,
                fields.stream().map(table::column).toList(),
                required.order(),
                required.rows(),
                resultRows);
        List<Path> paths = new ArrayList<>();
        addPath(request, null, paths);
        for (IndexDef index : table.table().indexes()) {
            if (index.isActive()) {
                addPath(request, index, paths);
            }
        }
        // Costs tie when the table is empty. The caller then takes the first path, so list the most selective first.
        return paths.stream()
                .sorted(Comparator.comparingInt(Path::boundParts).reversed())
                .map(Path::candidate)
                .filter(candidate -> allowedPaths.allows(candidate.plan()) || paths.size() == 1)
                .toList();
    }

    private void addPath(Request request, @Nullable IndexDef index, List<Path> paths) {
        List<Expr> predicate = index == null ? List.of() : request.terms.predicate(index);
        if (predicate == null
                || !(predicate.isEmpty() || request.implication.implies(request.conditions.conjuncts(), predicate))) {
            return;
        }
        KeyAccess access = request.conditions.access(request.table, index);
        if (index == null && access.isUniqueLookup()) {
            Plan lookup = access.plan(
                    request.columns, false, filter(request, access.residual()), Math.min(1, request.resultRows));
            paths.add(new Path(
                    new Candidate(
                            request.source.applyAsOf(lookup),
                            Cost.SEEK * Cost.randomAccess(statistics.rows(request.table)),
                            true),
                    Integer.MAX_VALUE));
            return;
        }
        ScanDirection order = ScanDirection.of(request.table, index, access.bounds(), request.order, request.terms);
        if (index == null || !access.bounds().isEmpty() || order != ScanDirection.NONE || !predicate.isEmpty()) {
            // Conditions that a partial index predicate implies need not be checked again.
            List<Expr> residual = access.residual().stream()
                    .filter(condition ->
                            predicate.isEmpty() || !request.implication.implies(predicate, List.of(condition)))
                    .toList();
            paths.add(new Path(
                    scan(request, access, residual, order), access.bounds().size()));
        }
    }

    private static @Nullable Expr filter(Request request, List<Expr> residual) {
        return residual.isEmpty() ? null : Exprs.remapColumns(Logical.and(residual), request.fields::indexOf);
    }

    private Candidate scan(Request request, KeyAccess access, List<Expr> residual, ScanDirection order) {
        IndexDef index = access.index();
        List<Sargable> bounds = access.bounds();
        double scanned = Math.max(keys.rows(request.table, index, bounds), 0);
        double result = Math.min(request.resultRows, scanned);
        boolean ordered = request.order.isEmpty() || order != ScanDirection.NONE;
        Expr filter = filter(request, residual);
        double read = scanned;
        if (ordered && request.requiredRows < result) {
            read = scanned * request.requiredRows / result;
        }

        boolean descending = order == ScanDirection.BACKWARD;
        List<Integer> used = request.columnsUsed(residual);
        boolean fetches = index != null && !covers(request.table, index, used);
        Plan plan = index == null || fetches
                ? access.plan(request.columns, descending, filter, result)
                : access.scan(true, used, descending, filter, result);
        double random = Cost.randomAccess(statistics.rows(request.table));
        double perRow = 1 + (fetches ? Cost.FETCH * random : 0) + (filter == null ? 0 : Cost.EVALUATE);
        double cost = seeks(bounds) * Cost.SEEK * random + read * perRow;
        return new Candidate(request.source.applyAsOf(plan), cost, ordered);
    }

    /** Returns whether an index covers all of the columns. */
    private static boolean covers(TableDef table, IndexDef index, List<Integer> columns) {
        return columns.stream()
                .allMatch(column -> column == TableColumns.UNUSED || EntryColumns.covers(table, index, column));
    }

    private static double seeks(List<Sargable> bounds) {
        double seeks = 1;
        for (Sargable bound : bounds) {
            seeks *= Math.max(
                    1, Math.max(bound.estimatedPoints(), bound.intervals().size()));
        }
        return seeks;
    }
}
