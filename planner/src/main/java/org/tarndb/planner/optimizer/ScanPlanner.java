package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.TableScan;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.AdaptiveScan;
import org.tarndb.planner.exec.scan.EntryColumns;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.InvertedAccess;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.KeyRangeEstimator;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The choice of an access path for a table.
 *
 * <p>The primary key and each active index can offer a path with equality bounds on the leading key parts, a range on
 * the next part, and an order. Remaining conditions become a filter. A partial index is usable only if the conditions
 * imply its predicate. An index that covers all needed columns allows an index-only scan. If these paths are expensive,
 * skip scans and a separate path for each operand of an OR are considered too. All inverted indexes together offer one
 * more path.
 */
final class ScanPlanner {
    /** The cost up to which a plain path is accepted. Estimating the other kinds adds work to every execution. */
    private static final double CHEAP = 200;

    /** The number of values of a skipped part above which a skip scan is not considered. */
    private static final double MAX_SKIPPED_VALUES = 200;

    /** The cost of each value of a skipped part, which the guard and the scan both find and then search. */
    private static final double SKIP_COST = 10 * Cost.SEEK;

    /** The least cost of each group of a loose index scan. */
    static final double LOOSE_GROUP_COST = SKIP_COST / 2;

    /** The largest part of a table that a search for the value of a subquery is assumed to read. */
    private static final double SUBQUERY_FRACTION = 0.05;

    /** The size up to which scanning rows is as fast as scanning index entries. */
    private static final double NARROW_ROW_BYTES = 300;

    /** The number of cursors that a scan may keep open. */
    private static final double MAX_MERGED = 1000;

    /** Sorting smaller groups is faster than seeking to the other end of each. */
    private static final double MIN_REVERSED_GROUP_ROWS = 20;

    /** Each branch of an OR tests all earlier ones. */
    private static final int MAX_BRANCHES = 16;

    /**
     * The extra rows that a filter is assumed to reject for each row of a limit. Matches are often at the far end, as
     * in a queue, so an index that needs no filter is safer.
     */
    private static final double FILTER_RISK = 20;

    private final TableStatistics statistics;
    private final KeyRangeEstimator keys;
    private final RowEstimator estimator;
    private final AccessPaths allowedPaths;

    ScanPlanner(TableStatistics statistics, RowEstimator estimator, AccessPaths allowedPaths) {
        this.statistics = statistics;
        this.keys = estimator.keys();
        this.estimator = estimator;
        this.allowedPaths = allowedPaths;
    }

    boolean hasLargeValues(TableDef table) {
        return statistics.hasLargeValues(table);
    }

    boolean hasLargeValues(TableDef table, int ordinal) {
        return statistics.hasLargeValues(table, ordinal);
    }

    /** Returns the columns and indexed expressions of a table. */
    TableTerms terms(CatalogTable table) {
        return statistics.terms(table.table());
    }

    /**
     * An access path. Only the operators of the chosen one are built.
     *
     * @param fullCost the cost of returning all rows
     * @param rowCost the cost of reading one row
     */
    private record Path(
            double cost, double rows, boolean ordered, double fullCost, double rowCost, Supplier<Plan> operators) {
        /** Returns the cost of the first rows if the limit does not help. */
        double worstCost() {
            return fullCost + (ordered ? 0 : Cost.sort(rows));
        }

        double costWithSort(RequiredProperties required) {
            return ordered ? cost : cost + Cost.sort(rows, required.rows());
        }

        Candidate build(Request request) {
            return new Candidate(request.source.applyAsOf(operators.get()), cost, ordered);
        }
    }

    /** The inputs shared by all access paths for one scan. Nothing may modify {@code used}. */
    record Request(
            ToDoubleFunction<List<Expr>> selectivity,
            CatalogTable source,
            List<Expr> conjuncts,
            List<Integer> fields,
            BitSet used,
            RequiredProperties required) {
        static BitSet fieldSet(List<Integer> fields) {
            BitSet set = new BitSet();
            fields.forEach(set::set);
            return set;
        }

        TableDef table() {
            return source.table();
        }

        Request withRequired(RequiredProperties changed) {
            return new Request(selectivity, source, conjuncts, fields, used, changed);
        }

        /** Returns the required order in terms of the output columns, or null if it involves an expression. */
        @Nullable
        List<SortKey> outputOrder() {
            List<SortKey> order = Lists.map(
                    required.order(),
                    key -> new SortKey(fields.indexOf(key.column()), key.descending(), key.nullsFirst()));
            return Lists.allMatch(order, key -> key.column() >= 0) ? order : null;
        }

        /** Returns the scan columns, with UNUSED in place of those that neither the filter nor the parent reads. */
        List<Integer> columnsUsed(List<Expr> filter) {
            BitSet needed = fieldsUsed(filter);
            return Lists.map(fields, field -> needed.get(field) ? source.column(field) : TableColumns.UNUSED);
        }

        /** Returns whether an index has all columns that the filter or the parent reads. */
        boolean isCoveredBy(IndexDef index, List<Expr> filter) {
            BitSet needed = fieldsUsed(filter);
            for (int i = 0; i < fields.size(); i++) {
                if (needed.get(fields.get(i)) && !EntryColumns.covers(table(), index, source.column(fields.get(i)))) {
                    return false;
                }
            }
            return true;
        }

        private BitSet fieldsUsed(List<Expr> filter) {
            BitSet needed = new BitSet();
            needed.or(used);
            for (Expr condition : filter) {
                Exprs.collectColumns(condition, needed);
            }
            return needed;
        }
    }

    /**
     * Describes a scan.
     *
     * @param fields the table fields to output, in order; must include all fields used by the conjuncts
     * @param used the fields that the parent reads
     * @param required the required properties, with the order expressed in {@link TableTerms} numbers
     */
    Request request(
            TableScan scan,
            CatalogTable table,
            List<Expr> conjuncts,
            List<Integer> fields,
            BitSet used,
            RequiredProperties required) {
        ToDoubleFunction<List<Expr>> selectivity = conditions -> estimator.selectivity(scan, table.table(), conditions);
        return new Request(selectivity, table, conjuncts, fields, used, required);
    }

    /** Returns a path that is nearly sorted by a distance, or null. */
    @Nullable
    Candidate nearest(Request request, Expr distance) {
        if (allowedPaths != AccessPaths.ALL || !NearestPlanner.isDistance(distance)) {
            return null;
        }
        return request.table().isPartitioned()
                ? PartitionPlanner.plan(request, statistics, allowedPaths, distance)
                : NearestPlanner.scan(request, distance, statistics, columnsToRead(request, request.conjuncts));
    }

    /** Returns the cheapest access path. */
    Candidate plan(Request request) {
        if (request.table().isPartitioned()) {
            return PartitionPlanner.plan(request, statistics, allowedPaths, null);
        }
        Candidate plain = search(request);
        return plain.cost() <= CHEAP || Lists.anyMatch(request.conjuncts, Exprs::isVolatile)
                ? plain
                : withUnions(request, plain);
    }

    private Candidate withUnions(Request request, Candidate plain) {
        List<Candidate> paths = new ArrayList<>(List.of(plain));
        for (int i = 0; i < request.conjuncts.size(); i++) {
            addUnions(request, i, branches(request.conjuncts.get(i), terms(request.source)), paths);
        }
        return JoinPlanner.cheapest(paths, request.required);
    }

    /** Returns the cheapest search of one key. */
    private Candidate search(Request request) {
        // Costs tie when the table is empty. The first path is then taken, which is the most selective.
        TableStatistics.Searches searches = statistics.searches(request.table(), request.conjuncts);
        KeyAccess first = searches.all().get(0);
        if (first.isPrimaryKeyLookup()) {
            double rows = statistics.rows(request.table());
            Plan lookup = operators(request, first, false, ScanOrder.FORWARD, Math.min(1, rows));
            return new Candidate(request.source.applyAsOf(lookup), Cost.SEEK * Cost.randomAccess(rows), true);
        }
        return first.isUniqueLookup() && allowedPaths != AccessPaths.NO_INDEXES
                ? path(request, first, ScanOrder.FORWARD, 1).build(request)
                : compare(request, searches.all(), searches.conditions());
    }

    private Candidate compare(Request request, List<KeyAccess> searches, ScanConditions conditions) {
        double resultRows = statistics.rows(request.table())
                * (request.conjuncts.isEmpty() ? 1 : request.selectivity.applyAsDouble(request.conjuncts));
        List<Path> paths = new ArrayList<>(searches.size());
        BitSet fixed = conditions.fixedTerms();
        double bound = Double.POSITIVE_INFINITY;
        for (KeyAccess access : searches) {
            int known = paths.size();
            if (known == 0 || minCost(request, access) < bound) {
                addPaths(request, access, fixed, resultRows, paths);
            }
            for (int i = known; i < paths.size(); i++) {
                bound = Math.min(bound, paths.get(i).costWithSort(request.required));
            }
        }
        InvertedAccess inverted = statistics.invertedSearch(request.table(), request.conjuncts);
        if (inverted != null && allowedPaths == AccessPaths.ALL) {
            paths.add(invertedPath(request, inverted, fixed, resultRows));
        }
        Path best = cheapest(paths, request);
        if (best.cost > CHEAP) {
            addSkipScans(request, searches, conditions, resultRows, paths);
            best = cheapest(paths, request);
        }
        return best.ordered && best.fullCost >= 2 * CHEAP ? withFallback(request, best, paths) : best.build(request);
    }

    private void addSkipScans(
            Request request, List<KeyAccess> searches, ScanConditions conditions, double resultRows, List<Path> paths) {
        for (KeyAccess access : searches) {
            KeyAccess skip = access.unused().isEmpty() ? null : conditions.skipScan(access.table(), access.index());
            if (skip != null && keys.prefixes(skip, skip.listedParts() + 1) <= MAX_SKIPPED_VALUES) {
                addPaths(request, skip, conditions.fixedTerms(), resultRows, paths);
            }
        }
    }

    /** Returns a lower bound for the cost of a search, which is useful if the search must read every row. */
    private double minCost(Request request, KeyAccess access) {
        IndexDef index = access.index();
        return access.isBounded()
                        || (index != null && !index.coversAllRows())
                        || request.required.rows() < Double.POSITIVE_INFINITY
                ? 0
                : Cost.SEEK + charged(access, statistics.rows(request.table())) * entryCost(request, access);
    }

    /** Returns the number of rows to charge for. Only long ranges of a table profit from its columnar blocks. */
    private double charged(KeyAccess access, double rows) {
        return rows > Cost.WARM_UP_ROWS && access.index() == null && statistics.hasBlocks(access.table())
                ? Cost.columnar(rows)
                : rows;
    }

    private static Path cheapest(List<Path> paths, Request request) {
        Path best = paths.get(0);
        for (int i = 1; i < paths.size(); i++) {
            Path path = paths.get(i);
            best = path.costWithSort(request.required) < best.costWithSort(request.required) ? path : best;
        }
        return best;
    }

    /** Bounds the cost of a path that is cheap only if its filter soon finds enough rows for a limit. */
    private static Candidate withFallback(Request request, Path best, List<Path> paths) {
        Candidate chosen = best.build(request);
        if (!(chosen.plan() instanceof org.tarndb.planner.exec.scan.TableScan scan)
                || scan.filter() == null
                || Exprs.isVolatile(scan.filter().source())) {
            return chosen;
        }
        Path safest = Collections.min(paths, Comparator.comparingDouble(Path::worstCost));
        List<SortKey> order = request.outputOrder();
        if (best.fullCost < 2 * safest.worstCost() || order == null) {
            return chosen;
        }
        Plan other = safest.build(request).plan();
        long maxRejected = Math.round(Math.max(safest.worstCost() / 4, best.cost) / best.rowCost);
        return new Candidate(
                new AdaptiveScan(scan, maxRejected, safest.ordered ? other : new Sort(other, order)), best.cost, true);
    }

    private void addPaths(Request request, KeyAccess access, BitSet fixed, double resultRows, List<Path> paths) {
        IndexDef index = access.index();
        if (index != null && allowedPaths == AccessPaths.NO_INDEXES) {
            return;
        }
        ScanOrder order = OrderMatcher.match(access, terms(request.source), fixed, request.required.order());
        if (order != null && order.reversedParts() > 0 && groupRows(access, order) < MIN_REVERSED_GROUP_ROWS) {
            order = null;
        }
        boolean narrows =
                index == null || access.isBounded() || !index.coversAllRows() || entryCost(request, access) < 1;
        if (narrows && (order == null || !order.isPlain())) {
            paths.add(path(request, access, null, resultRows));
        }
        if (order != null
                && (narrows || request.required.hasOrder())
                && keys.prefixes(access, order.ignoredParts()) <= MAX_MERGED) {
            paths.add(path(request, access, order, resultRows));
        }
    }

    private double groupRows(KeyAccess access, ScanOrder order) {
        return statistics.rowsPerValue(access.table(), access.index(), order.reversedParts());
    }

    /** Returns the path for a search. {@code order} is null if the path does not provide the required order. */
    private Path path(Request request, KeyAccess access, @Nullable ScanOrder order, double resultRows) {
        IndexDef index = access.index();
        double scanned = keys.rows(access);
        double result = Math.min(resultRows, scanned);

        // The value of a subquery is unknown, and an index loses much less by a wrong guess than a table scan does.
        boolean usesSubquery = Lists.anyMatch(
                access.bounds(),
                bound -> bound.anyValue(value -> Exprs.contains(value, node -> node instanceof Subquery)));
        double read = usesSubquery ? Math.min(scanned, SUBQUERY_FRACTION * statistics.rows(request.table())) : scanned;
        if (order != null && request.required.rows() < result) {
            double risk = access.unused().isEmpty() ? 0 : FILTER_RISK;
            read = Math.min(read, request.required.rows() * (scanned / result + risk));
        }
        ScanOrder direction = order == null ? ScanOrder.FORWARD : order;
        boolean fetches = index != null && !request.isCoveredBy(index, access.residual());
        double random = Cost.randomAccess(statistics.rows(request.table()));
        double perRow = (access.isBounded() ? 1 : entryCost(request, access))
                + (fetches ? Cost.FETCH * random : 0)
                + (access.residual().isEmpty() ? 0 : Cost.EVALUATE + matchCost(request, access.residual()))
                + (direction.merges() ? Cost.HASH_PROBE : 0)
                + (direction.reversedParts() > 0 ? SKIP_COST / 2 * random / groupRows(access, direction) : 0);
        double seek = access.isSkipScan() ? SKIP_COST : Cost.SEEK;
        double startup = keys.seeks(access) * seek * random;
        return new Path(
                startup + charged(access, read) * perRow,
                result,
                order != null,
                startup + charged(access, scanned) * perRow,
                perRow,
                () -> operators(request, access, index != null && !fetches, direction, result));
    }

    private Plan operators(Request request, KeyAccess access, boolean indexOnly, ScanOrder order, double rows) {
        Expr filter = access.residual().isEmpty()
                ? null
                : Exprs.remapColumns(
                        ProjectFilterPlanner.inEvaluationOrder(access.residual()), request.fields::indexOf);
        return indexOnly
                ? access.scan(true, request.columnsUsed(access.residual()), order, filter, rows, request.source.alias())
                : access.plan(columnsToRead(request, access.residual()), order, filter, rows, request.source.alias());
    }

    /** Returns the cost for each row of the conditions that an inverted index could answer instead. */
    private double matchCost(Request request, List<Expr> filter) {
        InvertedAccess inverted = statistics.invertedSearch(request.table(), request.conjuncts);
        return inverted == null || Collections.disjoint(filter, inverted.used()) ? 0 : Cost.MATCH;
    }

    private Path invertedPath(Request request, InvertedAccess access, BitSet fixed, double resultRows) {
        TableDef table = request.table();
        TableTerms terms = terms(request.source);
        KeyAccess allRows = ScanConditions.of(List.of(), terms).access(table, null);
        ScanOrder order = OrderMatcher.match(allRows, terms, fixed, request.required.order());
        boolean ordered = order != null && order.isPlain();
        double found = statistics.rows(table, access);
        double result = Math.min(resultRows, found);
        double read = ordered && request.required.rows() < result ? request.required.rows() * found / result : found;
        double random = Cost.randomAccess(statistics.rows(table));
        // The rows are fetched in key order, so they are closer together the more there are.
        double fetch = Cost.FETCH * Math.min(random, Math.max(1, statistics.rows(table) / Math.max(1, found) / 4));
        double perRow = 1 + fetch + Cost.MATCH / 2;
        double startup = access.condition().terms().count() * Cost.SEEK * random;
        boolean descending = ordered && order != null && order.descending();
        return new Path(
                startup + read * perRow,
                result,
                ordered,
                startup + found * perRow,
                perRow,
                () -> invertedScan(request, access, descending, result));
    }

    private Plan invertedScan(Request request, InvertedAccess access, boolean descending, double rows) {
        BitSet needed = request.fieldsUsed(access.unused());
        List<Integer> columns = columnsToRead(request, request.conjuncts);
        List<Integer> exactColumns = IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i) < 0 || needed.get(request.fields.get(i))
                        ? columns.get(i)
                        : TableColumns.presenceOf(columns.get(i)))
                .toList();
        return new InvertedScan(
                request.table(),
                access.condition(),
                descending,
                new InvertedScan.Rows(columns, filter(request, request.conjuncts)),
                new InvertedScan.Rows(exactColumns, filter(request, access.unused())),
                rows,
                request.source.alias());
    }

    static @Nullable CompiledExpr filter(Request request, List<Expr> conjuncts) {
        return conjuncts.isEmpty()
                ? null
                : ExprCompiler.compile(
                        Exprs.remapColumns(ProjectFilterPlanner.inEvaluationOrder(conjuncts), request.fields::indexOf));
    }

    /**
     * Turns a plan into a loose index scan, which returns at least the first row of each group. Returns null unless
     * the plan only projects the rows of an unfiltered scan whose key includes the grouping columns.
     */
    @Nullable
    Candidate firstOfEachGroup(Plan plan, List<Integer> groupColumns) {
        if (plan instanceof Project project) {
            List<Expr> outputs = Lists.map(project.expressions(), CompiledExpr::source);
            List<Integer> columns = Lists.map(
                    groupColumns, column -> outputs.get(column) instanceof ColumnRef source ? source.index() : -1);
            Candidate input = columns.contains(-1) || Lists.anyMatch(outputs, Exprs::isVolatile)
                    ? null
                    : firstOfEachGroup(project.input(), columns);
            return input == null
                    ? null
                    : new Candidate(new Project(input.plan(), project.expressions()), input.cost(), true);
        }
        if (!(plan instanceof org.tarndb.planner.exec.scan.TableScan scan)
                || scan.filter() != null
                || scan.order().merges()) {
            return null;
        }
        IndexDef index = scan.index();
        List<Integer> key = index == null
                ? scan.table().primaryKey()
                : Lists.map(
                        index.columns(),
                        column -> scan.table().orderedColumn(column) < 0 ? TableColumns.UNUSED : column.ordinal());
        int parts = 0;
        for (int column : groupColumns) {
            int part = key.indexOf(scan.columns().get(column));
            if (part < 0) {
                return null;
            }
            parts = Math.max(parts, part + 1);
        }
        double groups = Math.max(1, scan.estimatedRows() / statistics.rowsPerValue(scan.table(), index, parts));
        double cost = groups * LOOSE_GROUP_COST * Cost.randomAccess(statistics.rows(scan.table()));
        return new Candidate(scan.withGroupParts(parts, groups), cost, true);
    }

    /** Returns the cost of reading one entry of a whole index, which is less than a row's if it replaces a wide row. */
    private double entryCost(Request request, KeyAccess access) {
        IndexDef index = access.index();
        return index != null
                        && statistics.rows(request.table()) > CHEAP
                        && request.isCoveredBy(index, access.residual())
                ? Math.min(1, NARROW_ROW_BYTES / statistics.rowBytes(request.table()))
                : 1;
    }

    /** Returns the columns for a scan of rows, without the large values that are unused or only tested for NULL. */
    private List<Integer> columnsToRead(Request request, List<Expr> filter) {
        return hasLargeValues(request.table())
                ? withoutUnusedValues(request, filter)
                : Lists.map(request.fields, request.source::column);
    }

    private List<Integer> withoutUnusedValues(Request request, List<Expr> filter) {
        BitSet needed = new BitSet();
        for (Expr condition : filter) {
            collectValues(condition, needed);
        }
        List<Integer> columns = new ArrayList<>(request.fields.size());
        for (int field : request.fields) {
            int column = request.source.column(field);
            boolean skips = column >= 0
                    && !request.used.get(field)
                    && !needed.get(field)
                    && hasLargeValues(request.table(), column);
            columns.add(skips ? TableColumns.presenceOf(column) : column);
        }
        return columns;
    }

    /** Collects the columns of which an expression needs more than whether they are NULL. */
    private static void collectValues(Expr expr, BitSet columns) {
        boolean testsNull = expr instanceof Call call
                && (call.function() == Intrinsic.IS_NULL || call.function() == Intrinsic.IS_NOT_NULL)
                && call.arguments().get(0) instanceof ColumnRef operand
                && operand.type().kind() != TypeKind.ROW;
        if (expr instanceof ColumnRef column) {
            columns.set(column.index());
        } else if (!testsNull) {
            for (Expr child : Exprs.children(expr)) {
                collectValues(child, columns);
            }
        }
    }

    /** Returns the operands of an OR, combining neighbors that one search can cover. */
    private static List<Expr> branches(Expr or, TableTerms terms) {
        List<List<Expr>> groups = new ArrayList<>();
        int previous = TableTerms.NONE;
        for (Expr operand : ScanConditions.searchableOperands(or)) {
            Sargable sargable = Sargable.of(operand, terms);
            int term = sargable == null ? TableTerms.NONE : sargable.term();
            if (term == TableTerms.NONE || term != previous) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(operand);
            previous = term;
        }
        return Lists.map(groups, Logical::or);
    }

    /**
     * Adds the paths that replace the OR at some position with a search for each branch. A branch rejects the rows of
     * the earlier ones, so no duplicates need to be removed, and no operand sees a row that it did not see before.
     */
    private void addUnions(Request request, int position, List<Expr> branches, List<Candidate> paths) {
        if (branches.size() < 2 || branches.size() > MAX_BRANCHES) {
            return;
        }
        RequiredProperties required = request.required;
        List<SortKey> order = request.outputOrder();
        List<Candidate> unordered = new ArrayList<>();
        List<Candidate> ordered = new ArrayList<>();
        boolean mayMerge = required.hasOrder() && order != null;
        double cost = 0;
        for (int i = 0; i < branches.size(); i++) {
            List<Expr> conjuncts = new ArrayList<>(request.conjuncts);
            conjuncts.remove(position);
            conjuncts.addAll(position, Exprs.conjuncts(branches.get(i)));
            conjuncts.addAll(
                    position,
                    Lists.map(
                            branches.subList(0, i),
                            earlier -> Call.of(Intrinsic.IS_NOT_TRUE, SqlType.BOOLEAN, earlier)));
            Function<RequiredProperties, Candidate> branch = properties -> search(new Request(
                    request.selectivity,
                    request.source,
                    conjuncts,
                    request.fields,
                    Request.fieldSet(request.fields),
                    properties));
            unordered.add(branch.apply(RequiredProperties.NONE));
            if (mayMerge) {
                ordered.add(branch.apply(required));
            }
            cost += unordered.get(i).cost();
        }
        paths.add(new Candidate(new UnionAll(Lists.map(unordered, Candidate::plan)), cost, !required.hasOrder()));
        if (mayMerge && order != null) {
            paths.add(SortPlanner.merge(ordered, required.withOrder(order)));
        }
    }
}
