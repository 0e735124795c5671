package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.OneTimeFilter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.exec.scan.ParameterScan;
import org.tarndb.planner.exec.scan.UnpopulatedScan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.setop.DistinctOn;
import org.tarndb.planner.exec.setop.RecursiveUnion;
import org.tarndb.planner.exec.setop.WorkTableScan;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.subquery.CteScan;
import org.tarndb.planner.exec.subquery.SubqueryRunner;
import org.tarndb.planner.exec.window.Ordinality;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.migration.DataStatement.Extent;
import org.tarndb.txn.migration.DataStatement.Source;

/**
 * The equality conditions that link the table references of a query. A link from one reference to another means that a
 * row of the second can affect only the results that come from rows of the first with an equal value. That is the case
 * wherever the condition could be pushed down to the second reference. An operator that is not listed here makes the
 * statement block. Not thread-safe.
 */
public final class TableLinks {
    /** A reference to a table. Its expressions refer to the table's columns by ordinal. */
    public static final class Reference {
        public final TableDef table;
        /** The columns that the query reads, followed by a bit for the version of the row. */
        private final BitSet reads;
        /** The columns that decide about other rows or values than their own. */
        private final BitSet compares;
        /** Those of them that do so by more than their equality. */
        private final BitSet orders;
        /** The conditions that every relevant row satisfies. */
        public final List<Expr> filters = new ArrayList<>();
        /** Whether this is a second view of a reference, which only leads from a row to the others of its group. */
        public final boolean isOptional;
        /** The rows that matter among those that pass the filters. */
        public Extent extent = Extent.MATCHES;

        /** @param original the reference whose columns this one shares, or null */
        private Reference(TableDef table, @Nullable Reference original, boolean isOptional) {
            this.table = table;
            this.reads = original == null ? new BitSet() : original.reads;
            this.compares = original == null ? new BitSet() : original.compares;
            this.orders = original == null ? new BitSet() : original.orders;
            this.isOptional = isOptional;
        }

        /** Returns whether the query reads a column, or {@link Source#VERSION}. */
        public boolean reads(int ordinal) {
            return reads.get(ordinal == Source.VERSION ? table.columns().size() : ordinal);
        }

        public boolean compares(int ordinal) {
            return compares.get(ordinal);
        }

        public boolean orders(int ordinal) {
            return orders.get(ordinal);
        }
    }

    /** An expression over one row of a reference, which has the same value in every round. */
    public record Term(Reference reference, Expr expr) {}

    /** A link, of which the second term belongs to the restricted reference. */
    public record Link(Term from, Term to, boolean matchesNulls) {}

    /**
     * A column of an intermediate result.
     *
     * @param terms the origin of its values, one for each branch of a union, or nothing if it has no single origin
     * @param inputs the columns of the references from which it is computed
     * @param isOuter whether an outer join can replace the value with null
     * @param readsRows whether it depends on the data at all
     * @param isInexact whether it stands for a group of equal values that an expression can tell apart, as 1.0 and 1.00
     * @param isUnique whether each row gets a new value, from a sequence or as a random UUID
     * @param readsTime whether it may depend on the clock
     */
    public record Column(
            List<Term> terms,
            Set<Term> inputs,
            boolean isOuter,
            boolean isVolatile,
            boolean readsRows,
            boolean isInexact,
            boolean isUnique,
            boolean readsTime) {
        /** A value that no condition can restrict. */
        public static final Column OPAQUE = new Column(List.of(), Set.of(), false, false);

        private Column(List<Term> terms, Set<Term> inputs, boolean isOuter, boolean isInexact) {
            this(terms, inputs, isOuter, false, true, isInexact, false, false);
        }

        /** Returns whether any new value is as good as another, like the next value of a sequence. */
        public boolean isGenerated() {
            return isVolatile && !readsRows;
        }

        private Column withTerms(List<Term> changed) {
            return new Column(changed, inputs, isOuter, isVolatile, readsRows, isInexact, isUnique, readsTime);
        }

        /** Returns this value as one that may also depend on the time, if any of some others does. */
        private Column withTimeOf(List<Column> sources) {
            return Lists.anyMatch(sources, Column::readsTime)
                    ? new Column(terms, inputs, isOuter, isVolatile, readsRows, isInexact, isUnique, true)
                    : this;
        }

        private Column asGroupKey() {
            boolean isExact = Lists.noneMatch(terms, term -> TieBreaker.isInexact(term.expr.type()));
            return new Column(terms, inputs, isOuter, isVolatile, readsRows, !isExact, isUnique, readsTime);
        }
    }

    /**
     * The input of an operator, or a subquery.
     *
     * @param onlyReference the table, if the input only filters and projects one, or else null
     */
    private record Input(List<Column> columns, @Nullable Reference onlyReference) {}

    private static final Pattern FIXED_TYPE = Pattern.compile(
            "(?i)(int[248]?|integer|smallint|bigint|numeric|decimal|bool|boolean|uuid|date|timestamp|timestamptz|jsonb?)"
                    + "(\\([\\d, ]+\\))?");

    /** The limit for the reads of WITH queries, each of which has its own links. They can double with each level. */
    private static final int MAX_EXPANSIONS = 4_096;

    /** The limit for the size of a term, which can double with each subquery. */
    private static final int MAX_TERM_NODES = 100_000;

    private final QueryCompilation compilation;
    private final List<Reference> references = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<Integer, List<Column>> outerRows = new HashMap<>();
    private final List<Column> output;
    private @Nullable String blockingReason;
    private @Nullable String changingFunction;
    private final boolean isOrdered;
    private boolean hasOrderDependentCall;
    private boolean mayReadTime;
    private boolean selectsByTime;

    /** The number of expressions so far that test the time. */
    private int timeTests;

    /** That number at the end of the first set operation. Later tests may apply to each of its branches. */
    private int timeTestsInBranches = Integer.MAX_VALUE;

    private boolean selectsInSeveralBranches;

    private boolean computesAhead;
    private boolean callsChangingFunction;
    private boolean isDistinct;
    private int expansions;
    /** Whether the query has only filtered and projected one table so far, and its filters are all known. */
    private boolean isPlain = true;

    TableLinks(QueryCompilation compilation, @Nullable RelNode query) {
        this.compilation = compilation;
        RelNode rel = query;
        List<RelNode> above = new ArrayList<>();
        for (; rel instanceof Project || (rel instanceof Sort sort && !limits(sort)); rel = rel.getInput(0)) {
            above.add(0, rel);
        }
        isOrdered = endsInSort(query);
        isDistinct =
                rel instanceof Aggregate groups && AggregateRel.calls(groups).isEmpty();
        List<Column> columns =
                rel == null ? List.of() : isDistinct ? distinct((Aggregate) rel, visit(rel.getInput(0))) : visit(rel);
        for (RelNode step : above) {
            if (step instanceof Project project) {
                // An expression over distinct rows can have duplicates again.
                isDistinct &= Rexes.toExpr(project.getProjects()).containsAll(Rels.columns(project.getInput()));
                columns = project(project, columns);
            } else {
                ((Sort) step)
                        .getCollation().getKeys().stream().map(columns::get).forEach(TableLinks::markInputs);
            }
        }
        columns.forEach(TableLinks::markInputs);
        this.output = columns;
    }

    /** Returns the references in the order in which they are written. */
    public List<Reference> references() {
        return references;
    }

    public List<Link> links() {
        return links;
    }

    public List<Column> output() {
        return output;
    }

    /** Returns why running the query again for some of its rows could change the result, or null. */
    public @Nullable String blockingReason() {
        return blockingReason;
    }

    /** Returns the name of a stable function that has kept an expression from being a term, or null. */
    public @Nullable String changingFunction() {
        return changingFunction;
    }

    /** Returns whether the query returns its rows in the order of an ORDER BY clause. */
    public boolean isOrdered() {
        return isOrdered;
    }

    private boolean endsInSort(@Nullable RelNode rel) {
        if (rel instanceof Project || rel instanceof Filter) {
            return endsInSort(rel.getInput(0));
        }
        CommonTableDefinition common = rel == null ? null : compilation.commonTableOf(rel);
        return common != null ? endsInSort(common.rel()) : rel instanceof Sort sort && !limits(sort);
    }

    /** Returns whether a built-in function, such as {@code nextval}, depends on the order of its calls. */
    public boolean hasOrderDependentCall() {
        return hasOrderDependentCall;
    }

    /** Returns whether an expression that has been analyzed so far is known to be able to read the time. */
    public boolean mayReadTime() {
        return mayReadTime;
    }

    /** Returns whether the clock may decide about rows, and not only supply values. */
    public boolean selectsByTime() {
        return selectsByTime;
    }

    /** Returns whether several branches of a set operation may select by time. A repair can reach only one of them. */
    public boolean selectsByTimeInSeveralBranches() {
        return selectsInSeveralBranches || timeTests > timeTestsInBranches;
    }

    private void markTimeTestIf(boolean testsTime) {
        selectsByTime |= testsTime;
        timeTests += testsTime ? 1 : 0;
    }

    /** Returns whether the query may compute the volatile values of several rows before it returns the first. */
    public boolean computesAhead() {
        return computesAhead;
    }

    /** Returns whether a function may have another result or an effect when the query runs again. */
    public boolean callsChangingFunction() {
        return callsChangingFunction;
    }

    /** Returns whether the query ends in DISTINCT. */
    public boolean isDistinct() {
        return isDistinct;
    }

    /** Returns whether each row that passes the filters of the only reference yields one row, apart from DISTINCT. */
    public boolean isPlain() {
        return isPlain && references.size() == 1;
    }

    private static boolean limits(Sort sort) {
        return sort.fetch != null || sort.offset != null;
    }

    /** Throws QUERY_CANCELED if the statement has been canceled or has timed out. */
    public void throwIfCancelled() {
        compilation.context().cancellation().throwIfCancelled();
    }

    private List<Column> visit(RelNode rel) {
        throwIfCancelled();
        if (rel instanceof TableScan scan) {
            return scan(scan);
        }
        if (rel instanceof Project project) {
            return project(project, visit(project.getInput()));
        }
        if (rel instanceof Filter filter) {
            List<Column> input = visit(filter.getInput());
            Rels.conjuncts(filter.getCondition()).forEach(condition -> restrict(condition, input, 0, false));
            return input;
        }
        if (rel instanceof Sort sort && !limits(sort)) {
            List<Column> input = visit(sort.getInput());
            sort.getCollation().getKeys().forEach(key -> consume(input.get(key)));
            return buffered(input);
        }
        isPlain = false;
        if (rel instanceof Join || rel instanceof Correlate) {
            return join(rel);
        }
        CommonTableDefinition common = compilation.commonTableOf(rel);
        if (common != null) {
            if (++expansions <= MAX_EXPANSIONS) {
                return buffered(visit(common.rel()));
            }
            blockingReason = "Its WITH queries read each other too often. Store one of them in a table first.";
            return Collections.nCopies(Rels.width(rel), Column.OPAQUE);
        }
        List<Input> visited = new ArrayList<>();
        int selecting = 0;
        for (RelNode input : rel.getInputs()) {
            int earlierTests = timeTests;
            visited.add(visitInput(input));
            selecting += timeTests > earlierTests ? 1 : 0;
        }
        List<List<Column>> inputs = visited.stream().map(Input::columns).toList();
        Reference only = visited.size() == 1 ? visited.get(0).onlyReference : null;
        if (only != null && needsFirstRow(rel, inputs.get(0), only)) {
            only.extent = Extent.FIRST_ROW;
        }
        if (rel instanceof SetOp operation) {
            int tests = timeTests;
            inputs.forEach(input -> input.forEach(this::consume));
            timeTests = tests; // Returning the time is not a test.
            timeTestsInBranches = Math.min(timeTestsInBranches, tests);
            selectsInSeveralBranches |= selecting > 1;
            return IntStream.range(0, Rels.width(rel))
                    .mapToObj(i ->
                            union(inputs.stream().map(input -> input.get(i)).toList()))
                    .map(column -> operation instanceof Union && operation.all ? column : column.asGroupKey())
                    .toList();
        }
        if (rel instanceof Aggregate groups) {
            return aggregate(groups, inputs.get(0));
        }
        if (!isReproducible(rel)) {
            blockingReason = rel instanceof Sort
                    ? "Its LIMIT takes any rows of a table and of a recursion or a long series. Add ORDER BY."
                    : "It has an operator whose rows a repair cannot reproduce, such as OFFSET with WITH TIES.";
        }
        List<Column> row = inputs.size() == 1 ? inputs.get(0) : List.of();
        List<Column> used = new ArrayList<>(Lists.map(Rels.expressions(rel), expr -> column(expr, row)));
        used.forEach(this::consume);
        if (rel instanceof OperatorRel operator && inputs.size() == 1) {
            if (operator.partition().isEmpty() && operator.isStreaming()) {
                return row;
            }
            if (operator.readColumns() != null) {
                return partition(operator, buffered(row), used);
            }
        }
        inputs.forEach(input -> input.forEach(this::consume));
        inputs.forEach(used::addAll);
        int width = Rels.width(rel);
        if (!(inputs.isEmpty() && rel instanceof OperatorRel leaf && leaf.implement(List.of()) instanceof ValuesScan)) {
            return Collections.nCopies(width, Column.OPAQUE.withTimeOf(used));
        }
        List<Column> columns = new ArrayList<>(Collections.nCopies(width, Column.OPAQUE));
        for (int i = 0; i < used.size(); i++) { // VALUES lists its expressions row by row.
            columns.set(i % width, columns.get(i % width).withTimeOf(used.subList(i, i + 1)));
        }
        return columns;
    }

    /**
     * Returns whether the rows of an operator depend only on its expressions and on the set of its input rows. Those
     * that choose among rows do so in the order of the {@link TieBreaker}.
     */
    private boolean isReproducible(RelNode rel) {
        if (rel instanceof Sort limit) {
            return !Objects.requireNonNull(compilation.tieBreaker()).sortsEndlessInput(limit);
        }
        if (!(rel instanceof OperatorRel operator)) {
            return false;
        }
        Plan plan =
                operator.implement(Lists.map(rel.getInputs(), input -> new ValuesScan(List.of(), Rels.types(input))));
        return plan instanceof ValuesScan // Also an operator that returns its input.
                || plan instanceof FunctionScan
                || plan instanceof ParameterScan
                || plan instanceof UnpopulatedScan
                || plan instanceof WorkTableScan
                || plan instanceof RecursiveUnion
                || plan instanceof CteScan.Scope
                || plan instanceof OneTimeFilter
                || plan instanceof Window
                || plan instanceof Ordinality
                || plan instanceof DistinctOn
                || plan instanceof org.tarndb.planner.exec.aggregate.Aggregate
                || (plan instanceof TopN withTies && withTies.offset() == null);
    }

    private List<Column> buffered(List<Column> columns) {
        computesAhead |= columns.stream().anyMatch(Column::isVolatile);
        return columns;
    }

    private Input visitInput(RelNode rel) {
        int first = references.size();
        isPlain = true;
        List<Column> columns = visit(rel);
        Reference plain = isPlain && references.size() == first + 1 ? references.get(first) : null;
        isPlain = false;
        return new Input(columns, plain);
    }

    /** Returns whether an operator selects the row with the lowest primary key, or that key. */
    private static boolean needsFirstRow(RelNode rel, List<Column> input, Reference reference) {
        List<Integer> sorted = List.of();
        if (rel instanceof Sort sort
                && sort.offset == null
                && sort.fetch != null
                && Rels.constantCount(sort.fetch) == 1
                && sort.getCollation().getFieldCollations().stream().noneMatch(key -> key.direction.isDescending())) {
            sorted = sort.getCollation().getKeys();
        } else if (rel instanceof Aggregate groups && groups.getGroupCount() == 0) {
            List<AggregateCall> calls = AggregateRel.calls(groups);
            if (calls.size() == 1 && isUnfiltered(calls.get(0), AggregateFunction.MIN)) {
                sorted = calls.get(0).arguments();
            }
        }
        return !sorted.isEmpty()
                && sorted.stream()
                        .map(input::get)
                        .map(column -> column.terms.size() == 1 && column.terms.get(0).expr instanceof ColumnRef ref
                                ? ref.index()
                                : -1)
                        .toList()
                        .equals(reference.table.primaryKey());
    }

    private static boolean isUnfiltered(AggregateCall call, AggregateFunction function) {
        return call.function() == function && call.filter() == AggregateCall.NO_FILTER;
    }

    private List<Column> scan(TableScan scan) {
        CatalogTable stored = CatalogTable.of(scan);
        if (stored == null) {
            blockingReason = "It reads a system view or a table snapshot.";
        }
        if (stored == null || stored.isEarlierVersion()) { // An earlier version never changes, and needs no link.
            return Collections.nCopies(Rels.width(scan), Column.OPAQUE);
        }

        Reference reference = new Reference(stored.table(), null, false);
        references.add(reference);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < stored.table().columns().size(); i++) {
            ColumnDef column = stored.table().columns().get(i);
            Term term = new Term(reference, new ColumnRef(i, column.type(), column.nullable()));
            columns.add(new Column(List.of(term), Set.of(term), false, false));
        }
        Set<Term> wholeRow = new HashSet<>(inputsOf(columns));
        wholeRow.add(new Term(reference, new ColumnRef(columns.size(), SqlType.BYTEA, false)));
        columns.add(Column.OPAQUE); // A row with another key is another row.
        columns.add(new Column(List.of(), wholeRow, false, false));
        return columns;
    }

    private static Set<Term> inputsOf(List<Column> columns) {
        return columns.stream().flatMap(column -> column.inputs.stream()).collect(Collectors.toSet());
    }

    /** An outer query's value loses its origin, because a condition in a subquery removes no outer row. */
    private List<Column> project(Project project, List<Column> input) {
        return Rexes.toExpr(project.getProjects()).stream()
                .map(expr -> isRestricted(expr, 0)
                        ? column(expr, input)
                        : column(expr, input).withTerms(List.of()))
                .toList();
    }

    private List<Column> join(RelNode rel) {
        JoinRelType type = rel instanceof Join join ? join.getJoinType() : ((Correlate) rel).getJoinType();
        List<Column> left = visit(rel.getInput(0));
        if (rel instanceof Correlate lateral) {
            outerRows.put(lateral.getCorrelationId().getId(), left);
        }
        Input right = visitInput(rel.getInput(1));
        List<Column> both = Stream.concat(left.stream(), right.columns.stream()).toList();
        both.stream().filter(Column::isVolatile).forEach(this::consume);
        List<Expr> conditions = rel instanceof Join join ? Rels.conjuncts(join.getCondition()) : List.of();
        boolean needsAnyRow = right.onlyReference != null && !type.projectsRight() && conditions.size() == 1;
        for (Expr condition : conditions) {
            if (type == JoinRelType.FULL || type == JoinRelType.RIGHT) {
                consume(column(condition, both));
            } else {
                restrict(condition, both, type == JoinRelType.INNER ? 0 : left.size(), needsAnyRow);
            }
        }
        return IntStream.range(0, Rels.width(rel))
                .mapToObj(i -> (i < left.size() ? type.generatesNullsOnLeft() : type.generatesNullsOnRight())
                        ? new Column(both.get(i).terms, both.get(i).inputs, true, both.get(i).isInexact)
                                .withTimeOf(both.subList(i, i + 1))
                        : both.get(i))
                .toList();
    }

    /**
     * Records the filter or the links of a condition.
     *
     * @param first the first of the columns whose rows the condition removes
     * @param needsAnyRow whether the result depends only on the existence of a matching row in one table
     */
    private void restrict(Expr condition, List<Column> row, int first, boolean needsAnyRow) {
        Column value = column(condition, row);
        if (value.terms.size() == 1 && isNullTest(value.terms.get(0).expr)) {
            markInputs(value);
        } else {
            consumeEqual(value);
        }
        if (value.terms.size() == 1 && !value.isOuter && isRestricted(condition, first)) {
            value.terms.get(0).reference.filters.add(value.terms.get(0).expr);
            return;
        }
        isPlain = false;
        boolean acceptsNull = condition instanceof Call call && call.function() == Intrinsic.IS_NOT_FALSE;
        Expr test = acceptsNull ? Exprs.children(condition).get(0) : condition;
        if (test instanceof Call call
                && !Subqueries.occurIn(test)
                && (call.function() == Intrinsic.EQUAL || call.function() == Intrinsic.IS_NOT_DISTINCT_FROM)) {
            boolean matchesNulls = call.function() != Intrinsic.EQUAL;
            for (int i = 0; i < 2; i++) {
                Column from = column(call.arguments().get(i), row);
                Column to = column(call.arguments().get(1 - i), row);
                if (!isRestricted(call.arguments().get(1 - i), first)
                        || ((acceptsNull || matchesNulls) && (from.isOuter || to.isOuter))) {
                    continue;
                }
                if (!acceptsNull || !(isNullable(from) || isNullable(to))) {
                    link(from, to, matchesNulls);
                } else if (needsAnyRow && !matchesNulls && from.terms.size() == 1 && to.terms.size() == 1) {
                    // As in NOT IN, a null on either side matches every row of the other.
                    Term term = to.terms.get(0);
                    link(from, to, false);
                    if (isNullable(from)) {
                        addExistenceTest(term.reference);
                    }
                    if (isNullable(to)) {
                        addExistenceTest(term.reference)
                                .filters
                                .add(Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, term.expr));
                    }
                }
            }
        }
    }

    /** Returns whether a condition only asks if a column has a value, and so compares nothing. */
    private static boolean isNullTest(Expr condition) {
        return condition instanceof Call call
                && (call.function() == Intrinsic.IS_NULL || call.function() == Intrinsic.IS_NOT_NULL)
                && call.arguments().get(0) instanceof ColumnRef;
    }

    /** Adds a copy of a reference, for which it only matters whether a row passes its filters. */
    private Reference addExistenceTest(Reference reference) {
        Reference copy = new Reference(reference.table, reference, false);
        copy.filters.addAll(reference.filters);
        copy.extent = Extent.ANY_ROW;
        references.add(copy);
        return copy;
    }

    private static boolean isNullable(Column column) {
        return column.terms.stream()
                .anyMatch(term -> term.expr.nullable()
                        && term.reference.filters.stream()
                                .noneMatch(filter -> filter instanceof Call call
                                        && call.function() == Intrinsic.IS_NOT_NULL
                                        && call.arguments().equals(List.of(term.expr))));
    }

    private static boolean isRestricted(Expr expr, int first) {
        return !Exprs.contains(
                expr, part -> part instanceof CorrelationRef || (part instanceof ColumnRef ref && ref.index() < first));
    }

    private void link(Column from, Column to, boolean matchesNulls) {
        if (from.terms.size() == 1) {
            to.terms.forEach(term -> links.add(new Link(from.terms.get(0), term, matchesNulls)));
        }
    }

    private static Column union(List<Column> branches) {
        boolean hasTerms = branches.stream().noneMatch(branch -> branch.terms.isEmpty());
        return new Column(
                        hasTerms
                                ? branches.stream()
                                        .flatMap(branch -> branch.terms.stream())
                                        .toList()
                                : List.of(),
                        Set.of(),
                        branches.stream().anyMatch(Column::isOuter),
                        branches.stream().anyMatch(Column::isInexact))
                .withTimeOf(branches);
    }

    private List<Column> distinct(Aggregate groups, List<Column> input) {
        List<Column> keys = groups.getGroupSet().toList().stream()
                .map(input::get)
                .map(Column::asGroupKey)
                .toList();
        keys.forEach(this::consumeEqual);
        return keys;
    }

    private List<Column> aggregate(Aggregate groups, List<Column> input) {
        List<Column> keys = distinct(groups, input);
        List<Column> columns = new ArrayList<>(keys);
        for (int i = 0; i < input.size(); i++) { // The analyzer projects only the keys and the arguments.
            if (!groups.getGroupSet().get(i)) {
                consume(input.get(i));
            }
        }
        for (AggregateCall call : AggregateRel.calls(groups)) {
            boolean picksValue = isUnfiltered(call, AggregateFunction.MIN) || isUnfiltered(call, AggregateFunction.MAX);
            // Each call picks its own row of the group.
            columns.add(
                    picksValue
                            ? members(keys).apply(input.get(call.arguments().get(0)))
                            : Column.OPAQUE.withTimeOf(Lists.map(call.arguments(), input::get)));
        }
        return columns;
    }

    /** Returns the columns of an operator that relates each row only to the others of its partition. */
    private List<Column> partition(OperatorRel operator, List<Column> input, List<Column> expressions) {
        List<Column> read = new ArrayList<>();
        Objects.requireNonNull(operator.readColumns()).forEach(position -> read.add(input.get(position)));
        read.forEach(this::consume);
        Column computed = Column.OPAQUE.withTimeOf(read).withTimeOf(expressions);
        UnaryOperator<Column> members =
                members(operator.partition().toList().stream().map(input::get).toList());
        return IntStream.range(0, Rels.width(operator))
                .mapToObj(i -> i >= input.size()
                        ? computed
                        : operator.partition().get(i) ? input.get(i).asGroupKey() : members.apply(input.get(i)))
                .toList();
    }

    /**
     * Returns a function that moves a column to a second view of its reference. A condition on such a column selects a
     * member of a group, whose keys then select the rest of the group. All columns of a view must come from one row.
     */
    private UnaryOperator<Column> members(List<Column> keys) {
        Map<Reference, Reference> views = new HashMap<>();
        for (Column key : keys) {
            if (key.terms.size() == 1 && !key.isOuter) {
                Term term = key.terms.get(0);
                Reference view = views.computeIfAbsent(term.reference, grouped -> {
                    references.add(new Reference(grouped.table, grouped, true));
                    return references.get(references.size() - 1);
                });
                links.add(new Link(new Term(view, term.expr), term, true));
                links.add(new Link(term, new Term(view, term.expr), true));
            }
        }
        return column -> {
            Reference view = column.terms.size() == 1 ? views.get(column.terms.get(0).reference) : null;
            return column.withTerms(view == null ? List.of() : List.of(new Term(view, column.terms.get(0).expr)));
        };
    }

    /** Records that a value decides about other rows or values than its own. */
    private void consume(Column column) {
        consumeEqual(column);
        markOrdered(column);
    }

    private static void markOrdered(Column column) {
        column.inputs.forEach(input -> input.reference.orders.set(((ColumnRef) input.expr).index()));
    }

    /** Records that a value does so by its equality, or in an expression that marks what it orders. */
    private void consumeEqual(Column column) {
        markInputs(column);
        column.inputs.forEach(input -> input.reference.compares.set(((ColumnRef) input.expr).index()));
        markTimeTestIf(column.readsTime);
        if (column.isVolatile) {
            blockingReason = "A volatile function occurs in a condition, a join or a subquery.";
        }
    }

    private static void markInputs(Column column) {
        column.inputs.forEach(input -> input.reference.reads.set(((ColumnRef) input.expr).index()));
    }

    /** Returns the value of an expression over a row, and records the links of its subqueries. */
    public Column column(Expr expr, List<Column> row) {
        if (expr instanceof ColumnRef || expr instanceof CorrelationRef) {
            return columnOf(expr, row);
        }
        List<Column> used = new ArrayList<>();
        collect(expr, row, used, false);
        boolean isVolatile = Exprs.isVolatile(expr) || used.stream().anyMatch(Column::isVolatile);
        boolean isOuter = used.stream().anyMatch(Column::isOuter);
        List<Reference> origins = used.isEmpty() ? List.of() : originsOf(used.get(0));
        boolean readsTime = Exprs.mayReadTime(expr) || used.stream().anyMatch(Column::readsTime);
        mayReadTime |= readsTime;
        // A value such as "expires - now()" classifies its row just as a condition does.
        markTimeTestIf(readsTime
                && Exprs.mayDecideByTime(
                        expr,
                        part -> (part instanceof ColumnRef || part instanceof CorrelationRef)
                                && columnOf(part, row).readsTime));
        boolean hasTerms = !isVolatile
                && !Subqueries.occurIn(expr)
                && (used.isEmpty() || !Exprs.contains(expr, this::mayChange))
                && !readsTime
                && used.stream().allMatch(column -> originsOf(column).equals(origins) && !column.isInexact)
                && (!isOuter || (expr instanceof CastExpr cast && cast.operand() instanceof ColumnRef));
        List<Term> terms = IntStream.range(0, hasTerms ? origins.size() : 0)
                .mapToObj(i -> new Term(origins.get(i), substitute(expr, row, i)))
                .toList();
        int[] nodes = {0};
        boolean isHuge = Lists.anyMatch(terms, term -> Exprs.contains(term.expr, node -> ++nodes[0] > MAX_TERM_NODES));
        return new Column(
                isHuge ? List.of() : terms,
                inputsOf(used),
                isOuter,
                isVolatile,
                Lists.anyMatch(used, Column::readsRows),
                false,
                isUnique(expr, row),
                readsTime);
    }

    private boolean mayChange(Expr expr) {
        if (!(expr instanceof Call call) || call.function().isReproducible()) {
            return false;
        }
        // This is the usual guard of a cast. The catalog does not affect these types.
        if (call.function().sqlName().equals("pg_input_is_valid")
                && call.arguments().get(1) instanceof Literal type
                && FIXED_TYPE.matcher(String.valueOf(type.value())).matches()) {
            return false;
        }
        changingFunction = call.function().sqlName();
        return true;
    }

    private boolean isUnique(Expr expr, List<Column> row) {
        if (expr instanceof Call call) {
            Function function = call.function();
            return function.onlyDrawsValues()
                    || (function.input() == Function.Input.LEADER && call.type().kind() == TypeKind.UUID);
        }
        return expr instanceof CastExpr cast
                ? isUnique(cast.operand(), row)
                : expr instanceof ColumnRef && columnOf(expr, row).isUnique;
    }

    /** @param isOrdered whether the expression is part of a condition that tests more than equality */
    private void collect(Expr expr, List<Column> row, List<Column> used, boolean isOrdered) {
        if (expr instanceof ColumnRef || expr instanceof CorrelationRef) {
            used.add(columnOf(expr, row));
            if (isOrdered) {
                markOrdered(columnOf(expr, row));
            }
        } else if (expr instanceof Subquery subquery) {
            used.add(visit(subquery, row, isOrdered));
        } else if (!(expr instanceof Call failure && failure.function().alwaysFails())) {
            boolean orders = isOrdered || (expr instanceof Call && testsOrder(expr));
            if (expr instanceof Call call && !call.function().isRandom()) {
                hasOrderDependentCall |= call.function().input() == Function.Input.LEADER;
                // The round's version determines the reused keys, and a stage repairs the rows that get them.
                callsChangingFunction |= !(call.function().isReproducible()
                                || call.function().sqlName().equals("tarn_undo_reused_keys"))
                        || Exprs.isStoredCall(call)
                        || call.function().readsTime();
                if (call.function().hasSideEffects() && !call.function().onlyDrawsValues()) {
                    blockingReason = "Function " + call.function().sqlName() + " has side effects.";
                }
            }
            Exprs.children(expr).forEach(child -> collect(child, row, used, orders));
        }
    }

    private static boolean testsOrder(Expr expr) {
        return expr.type().equals(SqlType.BOOLEAN) && !Exprs.onlyTestsEquality(expr);
    }

    /** Returns the references from which the values of a column come. */
    public static List<Reference> originsOf(Column column) {
        return column.terms.stream().map(Term::reference).toList();
    }

    private Column columnOf(Expr expr, List<Column> row) {
        return expr instanceof CorrelationRef outer
                ? Objects.requireNonNull(outerRows.get(outer.correlationId())).get(outer.index())
                : row.get(((ColumnRef) expr).index());
    }

    private Expr substitute(Expr expr, List<Column> row, int branch) {
        return expr instanceof ColumnRef || expr instanceof CorrelationRef
                ? columnOf(expr, row).terms.get(branch).expr
                : Exprs.mapChildren(expr, child -> substitute(child, row, branch));
    }

    private Column visit(Subquery subquery, List<Column> row, boolean isOrdered) {
        SubqueryRunner runner = (SubqueryRunner) subquery.body();
        List<Column> values =
                subquery.children().stream().map(child -> column(child, row)).toList();
        values.forEach(this::consumeEqual);
        outerRows.put(runner.correlationId(), values);
        Input rows = visitInput(compilation.subqueries().relOf(subquery));
        if (rows.onlyReference != null && runner.kind() == SubqueryRunner.Kind.EXISTS) {
            rows.onlyReference.extent = Extent.ANY_ROW;
        }
        List<Column> result = rows.columns;
        result.forEach(this::consumeEqual);
        // The value of IN depends only on the equal rows, unless a null makes it unknown.
        List<Column> operands = values.subList(runner.outerValues(), values.size());
        List<Column> both = Stream.concat(operands.stream(), result.stream()).toList();
        if (isOrdered || testsOrder(compilation.subqueries().testOf(subquery))) {
            both.forEach(TableLinks::markOrdered);
        }
        if (both.stream().noneMatch(column -> column.isOuter || column.terms.isEmpty() || isNullable(column))) {
            Exprs.conjuncts(compilation.subqueries().testOf(subquery)).stream()
                    .filter(test -> test instanceof Call call
                            && call.arguments().stream().allMatch(part -> part instanceof ColumnRef))
                    .forEach(test -> restrict(test, both, operands.size(), false));
        }
        return Column.OPAQUE.withTimeOf(both);
    }
}
