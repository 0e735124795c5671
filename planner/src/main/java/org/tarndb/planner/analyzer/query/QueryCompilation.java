package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Union;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.algebra.AsOfVersion;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.ScanRel;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.IndexTerms;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.modify.ModifyScan;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.subquery.CteScan;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.Optimizer;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.ColumnPruner;
import org.tarndb.planner.optimizer.rewrite.ConstantConditions;
import org.tarndb.planner.optimizer.rewrite.Decorrelator;
import org.tarndb.planner.optimizer.rewrite.JoinDisjunctions;
import org.tarndb.planner.optimizer.rewrite.JoinOrder;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.OuterJoins;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;

/** The analysis and optimization of the queries in one statement. Not thread-safe. */
public final class QueryCompilation implements QueryPlanner {
    static {
        CalciteLoader.load();
    }

    private final BindContext context;
    private final PlanContext sources;
    private final RelOptCluster cluster = Rels.newCluster();
    private final Subqueries subqueries = new Subqueries(this);
    private final List<AsOfVersion> asOfVersions = new ArrayList<>();
    private final Map<RelNode, CommonTableDefinition> commonTableScans = new HashMap<>();
    private final Map<ModifyingQuery, String> statementNames = new IdentityHashMap<>(0);
    private final Map<TableDef, TableTerms> terms = new ConcurrentHashMap<>(2);
    private final Set<SubPlan> subPlans = new LinkedHashSet<>();
    private Environment environment = Environment.root(this);
    /** The latest query or source before its optimization, or null. */
    private @Nullable RelNode source;

    private @Nullable TieBreaker tieBreaker;
    private int relations;
    private int workTables;
    private boolean isCorrelated;

    public QueryCompilation(BindContext context, PlanContext sources) {
        this.context = context;
        this.sources = sources;
    }

    @Override
    public PlannedQuery plan(Query query, List<@Nullable ColumnDef> targets) {
        AnalyzedQuery analyzed = new QueryAnalyzer(environment, targets).analyzeTyped(query);
        RelNode rel = analyzed.toRel(subqueries);
        Plan plan = optimize(rel, true);
        source = rel;
        return new PlannedQuery(
                subPlans.isEmpty() ? plan : new WithSubPlans(plan, List.copyOf(subPlans)),
                OutputColumn.columns(analyzed.columns()));
    }

    @Override
    public List<ResultColumn> analyze(Query query) {
        AnalyzedQuery analyzed = new QueryAnalyzer(environment).analyzeTyped(query);
        return OutputColumn.columns(analyzed.columns());
    }

    @Override
    public Plan planSource(Select select, SourceColumns columns, boolean usesFirstMatch) {
        FromItem from = new FromAnalyzer(environment, LockClauses.forModification()).analyze(select.from());
        RelNode rows = select.where() == null
                ? from.rel()
                : subqueries.filter(
                        from.rel(),
                        from.row().where(environment.binder(from.row(), "WHERE").bindCondition(select.where())));
        List<Expr> values = columns.bind(from.row(), environment.binder(from.row(), "UPDATE"));
        if (usesFirstMatch && tieBreaker != null && !hasSingleMatches(rows, values.get(0))) {
            rows = tieBreaker.sort(rows);
        }
        RelNode rel = subqueries.project(rows, values);
        Plan plan = optimize(rel, false);
        source = rel;
        return plan;
    }

    private boolean hasSingleMatches(RelNode rows, Expr targetKey) {
        return targetKey instanceof ColumnRef key
                && ColumnFacts.isUnique(new LogicalRules(context.cancellation()).apply(rows), List.of(key.index()));
    }

    /** Makes the plans choose among equal rows in a total order, so that a repair agrees with the first run. */
    public void breakTies() {
        tieBreaker = new TieBreaker(this);
    }

    /** Returns null unless {@link #breakTies} was called. */
    @Nullable
    TieBreaker tieBreaker() {
        return tieBreaker;
    }

    /** Builds the last projection of a subquery. In a backfill, hidden columns follow, which hold its order. */
    RelNode projectWithOrder(RelNode input, List<Expr> exprs) {
        return tieBreaker == null ? subqueries.project(input, exprs) : tieBreaker.project(input, exprs);
    }

    /** Sorts the rows of a backfill's relation, whose columns keep their positions. Returns any other unchanged. */
    RelNode inOrder(RelNode rel) {
        return tieBreaker == null ? rel : tieBreaker.sort(rel);
    }

    /** Appends the positions to the rows of a function or a recursion, if the statement is a backfill. */
    RelNode numbered(RelNode rel) {
        return tieBreaker == null ? rel : tieBreaker.number(rel);
    }

    /** Returns the links in the source of the data statement that has been planned, which need not have a source. */
    public TableLinks links() {
        return new TableLinks(this, source);
    }

    /** Returns the WITH query that a node reads, or null. */
    @Nullable
    CommonTableDefinition commonTableOf(RelNode scan) {
        return commonTableScans.get(scan);
    }

    @Override
    public void planRecheck(Recheck recheck) {
        Set<SubPlan> listed = Set.copyOf(subPlans);
        recheck.rewriteConditions(subqueries::forRecheck);
        recheck.expressions().forEach(subqueries::planAll);
        subPlans.retainAll(listed);
    }

    @Override
    public List<SubPlan> subPlans() {
        return List.copyOf(subPlans);
    }

    @Override
    public void with(With with) {
        environment = CommonTableDefinition.declare(with, null, environment);
    }

    /** Returns the scope for an expression that is not part of a query. Its subqueries are planned immediately. */
    public Scope scope(RowScope row, String clause) {
        return QueryScope.standalone(environment, row, clause);
    }

    @Override
    public ExpressionBinder binder(RowScope row, String clause) {
        return new ExpressionBinder(context, scope(row, clause), clause);
    }

    @Override
    public BindContext context() {
        return context;
    }

    PlanContext sources() {
        return sources;
    }

    RelOptCluster cluster() {
        return cluster;
    }

    Subqueries subqueries() {
        return subqueries;
    }

    int newWorkTableId() {
        return workTables++;
    }

    /** Returns a variable through which a subquery or a LATERAL item can read an outer row. */
    int newCorrelationId() {
        isCorrelated = true;
        return cluster.createCorrel().getId();
    }

    /** Counts a relation. The total is limited because nested views can expand exponentially. */
    void countRelation() {
        context.cancellation().throwIfCancelled();
        BindContext.checkLimit(++relations, BindContext.MAX_EXPANSION, "relational operations");
    }

    RelNode scan(ScanRel.Source table) {
        countRelation();
        return new ScanRel(cluster, table);
    }

    /** Records the name that WITH gives a data-modifying statement, before it is planned. */
    void nameStatement(ModifyingQuery node, String name) {
        statementNames.put(node, name);
    }

    /**
     * Plans a data-modifying statement in WITH. Subplans are listed in dependency order, which is the order of the
     * changes.
     */
    AnalyzedQuery modify(ModifyingQuery node, Environment inner) {
        Environment outer = environment;
        environment = inner;
        TableModify plan = DmlPlanner.plan(node.toStatement(), this);
        environment = outer;
        context.recordLocking();
        // The subplans belong to the whole statement.
        Plan input = plan.operators() instanceof WithSubPlans root ? root.input() : plan.operators();
        SubPlan subPlan = SubPlan.required(
                statementNames.getOrDefault(
                        node, node.statement().table().last().text()),
                new ModifyScan(plan, input != null ? input : new ValuesScan(List.of(List.of()), List.of())));
        subPlans.add(subPlan);
        return AnalyzedQuery.of(
                OperatorRel.leaf(
                        cluster, new CteScan(subPlan, Lists.map(plan.columns(), ResultColumn::label), null), List.of()),
                plan.columns());
    }

    RelNode values(List<List<Expr>> rows) {
        return OperatorRel.leaf(
                cluster,
                ValuesScan.of(rows, Exprs.types(rows.get(0))),
                rows.stream().flatMap(List::stream).toList());
    }

    /** Creates a scan that is replaced by the table's query if the table turns out not to need materialization. */
    RelNode scan(CommonTableDefinition table, List<String> columns, @Nullable String alias) {
        OperatorRel scan = new OperatorRel(
                cluster,
                List.of(),
                table.rel().getRowType(),
                List.of(),
                false,
                inputs -> new CteScan(plan(table.subPlan(), table.rel()), columns, alias));
        scan = table.isCorrelated() ? scan.asNonRepeatable() : scan;
        commonTableScans.put(scan, table);
        return scan;
    }

    /** Resolves an AS OF clause, whose value is planned as a query of its own. */
    AsOfVersion version(NamedTable.AsOf node) {
        PointInTime.Kind kind = node instanceof NamedTable.AsOf.AtCsn ? PointInTime.Kind.CSN : PointInTime.Kind.TIME;
        Expression value =
                node instanceof NamedTable.AsOf.AtCsn at ? at.csn() : ((NamedTable.AsOf.SystemTime) node).time();
        if (value instanceof Parameter parameter) {
            context.parameters().infer(parameter.index(), PointInTime.type(kind));
        }
        int firstUse = context.parameters().uses().size();
        Values row = new Values(List.of(new RowConstructor(List.of(value), value.position())), value.position());
        Plan plan = new QueryCompilation(context, sources.withoutValues())
                .plan(row, List.of())
                .plan();
        List<Integer> uses = context.parameters().uses();
        String text =
                (kind == PointInTime.Kind.CSN ? "AS OF CSN " : "FOR SYSTEM_TIME AS OF ") + SqlPrinter.print(value);
        PointInTime point = new PointInTime(
                plan,
                kind,
                uses.subList(firstUse, uses.size()),
                text,
                context.privileges().result()::check);
        if (context
                .isDefinition()) { // It must not depend on the history that is retained when it is created or restored.
            context.checkPrivileges();
            return AsOfVersion.of(point, sources.view(), context.names().catalog());
        }
        AsOfVersion version = AsOfVersion.of(
                point,
                sources.versions().at(point, sources.view()),
                context.names().catalog());
        asOfVersions.add(version);
        return version;
    }

    /** Optimizes the query of a subplan unless that has been done. */
    SubPlan plan(SubPlan subPlan, RelNode query) {
        if (subPlans.add(subPlan)) {
            subPlan.setInput(optimize(query, false));
        }
        return subPlan;
    }

    public TableStatistics newStatistics() {
        // The plan of a partitioned table retains the function, which must therefore not refer to this object.
        Map<TableDef, TableTerms> known = terms;
        NameResolver names = context.names();
        return new TableStatistics(
                sources.view(),
                asOfVersions,
                table -> {
                    if (table.filledIndexes().isEmpty()) {
                        return IndexTerms.of(table, names); // The table definition caches its terms.
                    }
                    TableTerms found = known.get(table);
                    if (found == null) {
                        found = IndexTerms.of(table, names);
                        known.put(table, found);
                    }
                    return found;
                },
                sources.guards());
    }

    private Plan optimize(RelNode query, boolean isResult) {
        Cancellation cancellation = context.cancellation();
        TableStatistics statistics = newStatistics();
        LogicalRules rules = new LogicalRules(cancellation);
        // A pass is skipped if the query lacks the nodes that it rewrites. No earlier pass adds them.
        FirstPass first = new FirstPass();
        RelNode rel = rules.apply(first.apply(query));
        // A condition that has moved into a branch of a union may now compare constants.
        RelNode simplified = first.sawUnion ? first.constants.apply(rel) : rel;
        simplified = first.sawCorrelate ? Decorrelator.unnestExists(simplified) : simplified;
        boolean joins = first.sawJoin || first.sawCorrelate;
        simplified = joins ? OuterJoins.reduce(simplified) : simplified;
        simplified =
                simplified != rel || rules.sawResidualCondition() ? JoinDisjunctions.apply(simplified) : simplified;
        rel = simplified == rel ? rel : rules.apply(simplified);
        RowEstimator estimator = new RowEstimator(statistics, joins);
        rel = joins ? new JoinOrder(estimator, cancellation).apply(rel) : rel;
        rel = rules.apply(ColumnPruner.prune(rel));
        subqueries.planAll(rel);
        return new Optimizer(statistics, rules, sources.access(), isCorrelated, cancellation)
                .plan(rel, estimator, isResult, context.isCursor());
    }

    /** Returns whether a test holds for a query, or for that of a common table expression that it reads. */
    boolean anyQuery(RelNode query, Predicate<RelNode> test) {
        return test.test(query) || (!commonTableScans.isEmpty() && anyCommonTable(query, test, new HashSet<>()));
    }

    /** Visits a query, and those of the common table expressions that it reads. */
    void forEachQuery(RelNode query, Consumer<RelNode> action) {
        boolean unused = anyQuery(query, rel -> {
            action.accept(rel);
            return false;
        });
    }

    private boolean anyCommonTable(RelNode rel, Predicate<RelNode> test, Set<CommonTableDefinition> seen) {
        CommonTableDefinition table = commonTableScans.get(rel);
        return table == null
                ? Lists.anyMatch(rel.getInputs(), input -> anyCommonTable(input, test, seen))
                : seen.add(table) && (test.test(table.rel()) || anyCommonTable(table.rel(), test, seen));
    }

    /** The pass that inlines common table expressions, simplifies conditions, and notes the kinds of nodes. */
    private final class FirstPass implements Rels.Rewrite {
        final ConstantConditions constants = new ConstantConditions(sources.guards());
        boolean sawJoin;
        boolean sawCorrelate;
        boolean sawUnion;

        @Override
        public RelNode apply(RelNode rel) {
            countRelation();
            context.enter();
            sawJoin |= rel instanceof Join;
            sawCorrelate |= rel instanceof Correlate;
            sawUnion |= rel instanceof Union;
            CommonTableDefinition table = rel instanceof OperatorRel ? commonTableScans.get(rel) : null;
            RelNode result = table != null && table.isInlined()
                    ? apply(table.rel())
                    : constants.simplify(Rels.mapInputs(rel, this));
            context.exit();
            return result;
        }
    }
}
