package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.setop.RecursiveUnion;
import org.tarndb.planner.exec.setop.WorkTableScan;
import org.tarndb.planner.exec.subquery.CteScan;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A common table expression. Its query is analyzed once. As in PostgreSQL, it is inlined if it is read once and has no
 * side effects. Otherwise it is materialized, unless it only selects rows and columns of a table, or is correlated and
 * deterministic. Materialized rows last until an outer row or a work table on which they depend changes.
 */
final class CommonTableDefinition {
    private static final double WORK_TABLE_ROWS = 10;
    private static final double ESTIMATED_ITERATIONS = 10;

    private final CommonTable node;
    private final @Nullable Query main;
    private final Environment environment;
    private final boolean mayRecurse;
    private final SubPlan subPlan;
    private boolean started;
    private @Nullable AnalyzedQuery result;
    /** The rows of the previous iteration, or null outside the recursive term. */
    private @Nullable AnalyzedQuery workTable;

    private @Nullable Traversal traversal;
    private boolean recursive;
    private @Nullable NamedTable selfReference;
    private boolean correlated;
    private boolean materialized;
    private int reads;

    private CommonTableDefinition(CommonTable node, @Nullable Query main, Environment environment, boolean mayRecurse) {
        this.main = main;
        this.node = node;
        this.environment = environment;
        this.mayRecurse = mayRecurse;
        this.subPlan = new SubPlan(node.name().text());
    }

    /**
     * Analyzes a WITH clause and returns the environment in which its tables are visible.
     *
     * @param main the query that follows the clause, or null for a data-modifying statement
     */
    static Environment declare(With with, @Nullable Query main, Environment outside) {
        Map<String, CommonTableDefinition> visible = new HashMap<>(outside.commonTables());
        Environment inside = outside.withCommonTables(visible);
        Map<String, CommonTableDefinition> declared = new LinkedHashMap<>();
        for (CommonTable table : with.tables()) {
            if (declared.put(table.name().text(), new CommonTableDefinition(table, main, inside, with.recursive()))
                    != null) {
                throw errorAt(
                        table,
                        ErrorCode.DUPLICATE_ALIAS,
                        "WITH query name \"" + table.name() + "\" specified more than once");
            }
        }
        if (with.recursive()) {
            visible.putAll(declared);
        }
        declared.forEach((name, table) -> {
            table.analyze();
            visible.put(name, table);
        });
        return inside;
    }

    /** Makes each run of a query evaluate the correlated, materialized tables of its WITH clause again. */
    static AnalyzedQuery scope(AnalyzedQuery query, Environment outside, Environment inside) {
        List<CommonTableDefinition> tables = inside.commonTables().values().stream()
                .filter(table -> table.correlated
                        && table.reads > 0
                        && !table.isInlined()
                        && !outside.commonTables().containsValue(table))
                .toList();
        if (tables.isEmpty()) {
            return query;
        }
        List<Expr> expressions = new ArrayList<>();
        for (CommonTableDefinition table : tables) {
            // An outer reference can also be in another table that this one reads.
            inside.compilation().forEachQuery(table.rel(), rel -> collectExpressions(rel, expressions));
        }
        List<SubPlan> subPlans =
                tables.stream().map(CommonTableDefinition::subPlan).toList();
        // The subqueries of the select list can read the tables too, so they must run inside the scope.
        List<Expr> projected = new ArrayList<>(Rels.columns(query.input()));
        List<OutputColumn> columns = new ArrayList<>();
        for (OutputColumn column : query.columns()) {
            Expr value = column.expr();
            if (Subqueries.occurIn(value)) {
                projected.add(value);
                value = new ColumnRef(projected.size() - 1, value.type(), value.nullable());
            }
            columns.add(column.withExpr(value));
        }
        RelNode input = inside.subqueries().project(query.input(), projected);
        return new AnalyzedQuery(
                new OperatorRel(
                                input.getCluster(),
                                List.of(input),
                                input.getRowType(),
                                expressions,
                                true,
                                plans -> new CteScan.Scope(plans.get(0), subPlans))
                        .withReadColumns(ImmutableBitSet.of())
                        .withPartition(ImmutableBitSet.range(projected.size()))
                        .asNonRepeatable(),
                columns);
    }

    /** Collects the expressions of a tree without their columns, which would refer to the wrong row. */
    private static void collectExpressions(RelNode rel, List<Expr> expressions) {
        for (Expr expr : Rels.expressions(rel)) {
            expressions.add(Exprs.replaceColumns(expr, column -> Literal.ofNull(column.type())));
        }
        rel.getInputs().forEach(input -> collectExpressions(input, expressions));
    }

    RelNode rel() {
        return Objects.requireNonNull(result).input();
    }

    SubPlan subPlan() {
        return subPlan;
    }

    boolean isCorrelated() {
        return correlated;
    }

    boolean isInlined() {
        // A data-modifying statement has a subplan of its own.
        return node.query() instanceof ModifyingQuery
                || (!materialized && (reads == 1 || isCheap() || hasCopyForEachReader()));
    }

    private boolean hasCopyForEachReader() {
        QueryCompilation compilation = environment.compilation();
        boolean prefersCopies = Boolean.FALSE.equals(node.materialized())
                || (correlated && !compilation.anyQuery(rel(), Rels::dependsOnInputOrder));
        // The copies of a CteScan.Scope would discard each other's rows.
        return prefersCopies && !compilation.anyQuery(rel(), query -> !Rels.isRepeatable(query));
    }

    /** Returns whether repeating the query costs little more than storing its rows. Each reader can then use an index. */
    private boolean isCheap() {
        return Rels.isSingleTable(rel()) && !Rels.canFailForSomeRows(rel());
    }

    /** Returns the rows for a reference in FROM. */
    AnalyzedQuery read(NamedTable reference, Environment reader) {
        environment.context().tree().record(reference).commonTable = node;
        analyze();
        if (result == null) {
            return readWorkTable(reference, reader);
        }
        if (node.query() instanceof ModifyingQuery && result.columns().isEmpty()) {
            throw errorAt(
                    reference,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "WITH query \"" + node.name() + "\" does not have a RETURNING clause");
        }
        reads++;
        materialized |= recursive && reader.outer() != environment.outer();
        if (correlated) {
            markDependents(reader);
        }
        List<String> labels = Lists.map(result.columns(), OutputColumn::label);
        String alias =
                reference.alias() == null ? null : reference.alias().name().text();
        return new AnalyzedQuery(environment.compilation().scan(this, labels, alias), result.columns());
    }

    /** As in PostgreSQL, {@code *} includes the columns of SEARCH and CYCLE only at the level of the WITH clause. */
    void restrictStar(NamedTable reference, RowScope row) {
        if (traversal != null
                && !(main instanceof Select select
                        && Lists.anyMatch(select.from(), item -> contains(item, reference)))) {
            row.omitFromStar(traversal.columns().size());
        }
    }

    private static boolean contains(TableReference item, NamedTable reference) {
        return item instanceof Join join
                ? contains(join.left(), reference) || contains(join.right(), reference)
                : item == reference;
    }

    /** Returns the outputs of a SELECT in this definition. The recursive term gains those of SEARCH and CYCLE. */
    List<OutputColumn> withCarriedColumns(Select select, RowScope from, List<OutputColumn> outputs) {
        return traversal == null || selfReference == null
                ? outputs
                : traversal.carry(select, from, selfReference, outputs);
    }

    private AnalyzedQuery readWorkTable(NamedTable reference, Environment reader) {
        if (!reader.defining().contains(this)) {
            throw StatementErrors.unsupported("mutual recursion between WITH items", reference);
        }
        if (workTable == null
                && node.query() instanceof QueryExpression query
                && query.with() == null
                && query.body() instanceof SetOperation) {
            throw StatementErrors.unsupported("ORDER BY or LIMIT in a recursive query", query);
        }
        if (workTable == null) {
            throw invalidReference(reference, "outside the second operand of UNION");
        }
        if (recursive || reader.recursionBarrier() != null) {
            throw invalidReference(reference, recursive ? "more than once" : "within " + reader.recursionBarrier());
        }
        selfReference = reference;
        recursive = true;
        markDependents(reader);
        return workTable;
    }

    private TarnException invalidReference(NamedTable reference, String place) {
        return errorAt(
                reference,
                ErrorCode.INVALID_RECURSION,
                "recursive reference to query \"" + node.name() + "\" must not appear " + place);
    }

    /** Prevents the subqueries and common tables between this definition and a reader from caching their results. */
    private void markDependents(Environment reader) {
        for (OuterRow row = reader.outer(); row != null && row != environment.outer(); row = row.parent()) {
            row.addHiddenInput();
        }
        for (CommonTableDefinition table : reader.defining()) {
            table.correlated |= table != this && !environment.defining().contains(table);
        }
    }

    private void analyze() {
        if (started) {
            return;
        }
        started = true;
        int outerUses = outerUses();
        int sideEffects = environment.context().sideEffects();
        Environment outside = environment.inDefinitionOf(this);
        Environment inner = outside;
        Query body = node.query();
        if (body instanceof QueryExpression query
                && query.with() != null
                && query.orderBy().isEmpty()
                && query.limit() == null
                && query.locks().isEmpty()) {
            inner = declare(query.with(), query.body(), inner);
            body = query.body();
        }
        if (body instanceof ModifyingQuery statement) {
            environment.compilation().nameStatement(statement, node.name().text());
        }
        AnalyzedQuery query =
                mayRecurse && body instanceof SetOperation union && union.operator() == SetOperation.Operator.UNION
                        ? analyzeUnion(union, inner)
                        : new QueryAnalyzer(inner).analyzeTyped(body);
        if (!recursive && (node.search() != null || node.cycle() != null)) {
            throw notRecursive();
        }
        environment.context().tree().record(node.query()).columns = query.columns();
        AnalyzedQuery scoped = scope(query, outside, inner);
        result = AnalyzedQuery.of(
                environment.compilation().projectWithOrder(scoped.input(), OutputColumn.exprs(scoped.columns())),
                OutputColumn.columns(RowScope.rename(query.columns(), node.columns())));
        correlated |= outerUses() != outerUses;
        boolean hasSideEffects = environment.context().sideEffects() != sideEffects;
        materialized = Boolean.TRUE.equals(node.materialized()) || hasSideEffects;
    }

    private TarnException notRecursive() {
        return errorAt(node, ErrorCode.SYNTAX_ERROR, "WITH query is not recursive");
    }

    private static List<Object> declaredTypes(List<ResultColumn> columns) {
        return columns.stream()
                .<Object>map(column -> column.domain() == null ? column.type() : column.domain())
                .toList();
    }

    private int outerUses() {
        return environment.outer() == null ? 0 : environment.outer().uses();
    }

    /** Removes the modifiers and domains from the fields of a row, so that every iteration has the same type. */
    private Expr asRecord(Expr value) {
        SqlType type = value.type();
        return (type.kind() == TypeKind.ARRAY ? type.element() : type).kind() == TypeKind.ROW
                ? environment.context().coercer().coerce(value, type.unconstrained())
                : value;
    }

    private AnalyzedQuery analyzeUnion(SetOperation union, Environment inner) {
        QueryCompilation compilation = environment.compilation();
        List.of(union.left(), union.right()).forEach(QueryAnalyzer::rejectLocks);
        AnalyzedQuery left = new QueryAnalyzer(inner).analyze(union.left());
        AnalyzedQuery seed = new AnalyzedQuery(
                left.input(),
                left.columns().stream()
                        .map(column -> column.map(this::asRecord))
                        .toList());
        // The work table has the default collation of the database, even if the first rows lack it.
        Collation fallback = environment.context().names().catalog().collation();
        List<ResultColumn> declared = RowScope.rename(seed.columns(), node.columns()).stream()
                .map(column -> ResultColumn.of(
                                column.label(),
                                fallback.passTo(
                                        Coercer.isUnknown(column.expr())
                                                ? SqlType.TEXT
                                                : Collation.implicit(
                                                        column.expr().type())))
                        .withDomain(column.domain()))
                .toList();
        Traversal added = node.search() == null && node.cycle() == null
                ? null
                : new Traversal(node, union, declared, environment);
        traversal = added;
        List<ResultColumn> columns = added == null ? declared : Lists.concat(declared, added.columns());
        List<SqlType> types = columns.stream().map(ResultColumn::type).toList();
        int id = compilation.newWorkTableId();
        WorkTableScan scan = new WorkTableScan(
                id, node.name().text(), Lists.map(columns, ResultColumn::label), types, WORK_TABLE_ROWS);
        workTable = AnalyzedQuery.of(
                OperatorRel.leaf(compilation.cluster(), scan, List.of()).asNonRepeatable(), columns);
        AnalyzedQuery step = new QueryAnalyzer(inner.withRecursionBarrier(null)).analyze(union.right());
        List<OutputColumn> first = new ArrayList<>(seed.columns());
        for (int i = 0; recursive && fallback.hasLocale() && i < first.size(); i++) {
            if (Collation.of(types.get(i)).equals(fallback)) {
                Expr value = environment.context().coercer().coerce(first.get(i).expr(), types.get(i));
                first.set(
                        i, first.get(i).withExpr(value).withDomain(first.get(i).domain()));
            }
        }
        if (added != null) {
            if (!recursive) {
                throw notRecursive();
            }
            first.addAll(added.placeholders());
        }
        AnalyzedQuery combined =
                new QueryAnalyzer(inner).combine(union, List.of(seed.withColumns(first), step), recursive);
        if (!recursive) {
            return combined;
        }
        RelNode both = combined.input();
        List<Object> overall = declaredTypes(OutputColumn.columns(combined.columns()));
        if (!overall.equals(declaredTypes(columns))) {
            boolean onlyCollationsDiffer = overall.toString()
                            .equals(declaredTypes(columns).toString())
                    && Lists.anyMatch(
                            combined.columns(),
                            column -> !Collation.of(column.expr().type()).isDefault());
            throw errorAt(
                            node,
                            onlyCollationsDiffer ? ErrorCode.COLLATION_MISMATCH : ErrorCode.DATATYPE_MISMATCH,
                            "recursive query \"" + node.name() + "\" has types " + declaredTypes(columns)
                                    + " in non-recursive term but types " + overall + " overall")
                    .withHint("Cast the output of the non-recursive term to the correct type.");
        }
        return AnalyzedQuery.of(
                compilation.numbered(new OperatorRel(
                        compilation.cluster(),
                        added == null ? both.getInputs() : added.apply(both.getInput(0), both.getInput(1)),
                        both.getRowType(),
                        List.of(),
                        false,
                        plans -> new RecursiveUnion(
                                plans.get(0),
                                plans.get(1),
                                scan,
                                !union.all(),
                                plans.get(0).estimatedRows() + plans.get(1).estimatedRows() * ESTIMATED_ITERATIONS))),
                columns);
    }
}
