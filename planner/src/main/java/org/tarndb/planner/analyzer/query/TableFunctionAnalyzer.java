package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.SnapshotRelation;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.ExpressionDomains;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SnapshotArguments;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotTable;

/** The analyzer for a function call in FROM: {@code snapshot(...)}, a set-returning function or a scalar function. */
record TableFunctionAnalyzer(Environment environment, TableFunction node) {
    private static final String CLAUSE = "functions in FROM";

    /** Returns the results of the calls, in which a row is one column. See {@link #expandRows}. */
    AnalyzedQuery analyze() {
        Expression value = node.expression();
        if (value != null) {
            return scalar(value);
        }
        if (!node.columnTypes().isEmpty()) {
            return records();
        }
        if (!node.rowsFrom().isEmpty()) {
            return setReturning();
        }
        if (SnapshotArguments.isSnapshot(node)) {
            return snapshot();
        }
        FunctionCall call = callOf(node);
        ExpressionBinder binder = environment.binder(new RowScope(), CLAUSE);
        return binder.kindOf(call) == CallKind.SET_RETURNING || binder.callsStoredFunction(call)
                ? setReturning()
                : scalar(call);
    }

    /** Returns the name of the FROM item if it has no alias. */
    static QualifiedName defaultName(TableFunction node) {
        Expression value = node.expression();
        return value == null
                ? node.name()
                : QualifiedName.of(new Identifier(ColumnLabels.of(value, Map.of()), true, node.position()));
    }

    private FunctionCall callOf(TableFunction item) {
        return environment.context().parameters().withoutVoid(item.call());
    }

    private String alias() {
        return FromItem.alias(node.alias(), defaultName(node)).name().text();
    }

    private AnalyzedQuery snapshot() {
        SnapshotSource source = SnapshotArguments.source(node);
        SnapshotTable table = environment.compilation().sources().versions().tableSnapshot(source);
        AnalyzedQuery stored = AnalyzedQuery.of(
                environment.compilation().scan(new SnapshotRelation(source, table)),
                table.columns().stream()
                        .map(column -> new ResultColumn(
                                column.name(), column.name(), column.type(), column.isNullable(), null))
                        .toList());
        List<OutputColumn> columns = new ArrayList<>();
        for (SnapshotColumn column : table.columns()) {
            columns.add(stored.columns()
                    .get(columns.size())
                    .map(value -> environment.context().coercer().coerce(value, sourceType(column))));
        }
        return stored.withColumns(columns);
    }

    /** Returns the type with which a published column compares as in its table, or else cannot be compared. */
    private SqlType sourceType(SnapshotColumn column) {
        SqlType type = column.type();
        String clause = column.comparison();
        if (clause.isEmpty() || !type.baseType().kind().isCharacter()) {
            return type;
        }
        if (clause.startsWith(SnapshotColumn.COLLATE)) {
            List<String> name = Identifiers.split(clause.substring(SnapshotColumn.COLLATE.length()), '.');
            Collation found = name == null || name.size() != 2
                    ? null
                    : environment.context().findCollation(Identifiers.qualified(name));
            return Objects.requireNonNullElse(found, Collation.INDETERMINATE).applyTo(type);
        }
        return ExtensionType.all()
                .filter(added -> SnapshotColumn.comparisonOf(added).equals(clause))
                .findFirst()
                .map(added -> type.kind() == TypeKind.ARRAY ? SqlType.array(added) : added)
                .orElseGet(() -> Collation.INDETERMINATE.applyTo(type));
    }

    private AnalyzedQuery scalar(Expression value) {
        List<OutputColumn> columns = new ArrayList<>();
        columns.add(environment
                .binder(new RowScope(), CLAUSE)
                .bindItem(value, null)
                .map(environment.context().coercer()::resolve)
                .withLabel(alias()));
        if (node.withOrdinality()) {
            columns.add(OutputColumn.of("ordinality", new Literal(SqlType.BIGINT, 1L)));
        }
        requireDefined(columns.get(0).expr().type());
        return singleRow(columns);
    }

    private AnalyzedQuery singleRow(List<OutputColumn> columns) {
        return new AnalyzedQuery(
                environment.compilation().values(List.of(OutputColumn.exprs(columns))),
                OutputColumn.references(OutputColumn.columns(columns), 0));
    }

    private void requireDefined(SqlType type) {
        if (type.equals(ResolvedCall.UNDEFINED_RECORD)) {
            throw invalidDefinitions("is required for functions returning \"record\"");
        }
    }

    private AnalyzedQuery setReturning() {
        List<TableFunction> items =
                node.items().stream().flatMap(this::splitUnnest).toList();
        boolean zipped = items.size() > 1;
        List<FunctionCall> sources = new ArrayList<>();
        CallBinder binder = new CallBinder(new QueryScope(environment, new RowScope(), CLAUSE));
        List<FunctionScan.SetCall> calls = new ArrayList<>();
        List<ResultColumn> columns = new ArrayList<>();
        boolean anyCorrelated = false;
        boolean anyRunsOnce = false;
        for (TableFunction item : items) {
            FunctionCall call = callOf(item);
            String name = call.name().last().text();
            if (!node.rowsFrom().isEmpty()) {
                requireFunction(call);
            }
            BoundCall bound = binder.bind(call, CallKind.SET_RETURNING);
            boolean correlated = bound.arguments().stream()
                    .anyMatch(argument -> Exprs.contains(argument, CorrelationRef.class::isInstance));
            anyCorrelated |= correlated;
            anyRunsOnce |= !correlated && bound.isVolatile();
            if (anyCorrelated && anyRunsOnce) {
                // The scan would repeat the volatile call for each outer row, whereas PostgreSQL keeps its result.
                throw StatementErrors.unsupported("a volatile function beside a lateral one in ROWS FROM", call);
            }
            ResolvedCall function = item.columnTypes().isEmpty()
                    ? bound.overload()
                    : bound.overload().withResultType(definedRow(item, bound));
            requireDefined(function.resultType());
            calls.add(new FunctionScan.SetCall(function, bound.arguments()));
            Routine routine = function.definition().routine();
            for (ResolvedCall.Column column : function.columns()) {
                sources.add(call);
                columns.add(
                        ResultColumn.of(!zipped && column.name().equals(name) ? alias() : column.name(), column.type())
                                .withDomain(
                                        routine != null
                                                ? routine.result().domain()
                                                : ExpressionDomains.ofCall(
                                                        name,
                                                        call.arguments(),
                                                        column.type().kind(),
                                                        environment.context().tree())));
            }
        }
        if (node.withOrdinality()) {
            columns.add(ResultColumn.of("ordinality", SqlType.BIGINT));
        }
        List<OutputColumn> results = new ArrayList<>(OutputColumn.references(columns, 0));
        for (int i = 0; i < sources.size(); i++) {
            FunctionCall call = sources.get(i);
            results.set(i, results.get(i).map(row -> checkResult(call, row)));
        }
        return new AnalyzedQuery(
                scan(environment.compilation().cluster(), calls, node.withOrdinality(), false, aliasedNames(columns)),
                results);
    }

    /** Returns the names that the item's alias gives its columns, or none if it has no alias. */
    private List<String> aliasedNames(List<ResultColumn> columns) {
        TableAlias alias = node.alias();
        if (alias == null) {
            return List.of();
        }
        // The aliases of a row's columns apply only after it has been expanded.
        boolean renames = Lists.noneMatch(columns, column -> column.type().kind() == TypeKind.ROW);
        return Lists.map(Lists.range(columns.size()), i -> {
            String name = renames && i < alias.columns().size()
                    ? alias.columns().get(i).text()
                    : columns.get(i).label();
            return name.equals(alias()) ? name : alias() + "." + name;
        });
    }

    /** Replaces {@code unnest(a, b)} with one call for each array. */
    private Stream<TableFunction> splitUnnest(TableFunction item) {
        return item.arguments().size() > 1
                        && item.columnTypes().isEmpty()
                        && environment.context().functionName(item.call()).equals("unnest")
                ? item.arguments().stream()
                        .map(array -> new TableFunction(
                                false, item.name(), List.of(array), List.of(), false, null, List.of(), item.position()))
                : Stream.of(item);
    }

    /** Rejects a call in ROWS FROM that a function scan cannot run, such as an aggregate or COALESCE. */
    private void requireFunction(FunctionCall call) {
        ExpressionBinder binder = environment.binder(new RowScope(), CLAUSE);
        if (binder.kindOf(call) != CallKind.SET_RETURNING
                && !binder.callsStoredFunction(call)
                && !(binder.bind(call) instanceof Call bound
                        && bound.function() instanceof FunctionDefinition definition
                        && definition.sqlName().equals(environment.context().functionName(call)))) {
            throw StatementErrors.unsupported("this item of ROWS FROM", call);
        }
    }

    private Expr checkResult(FunctionCall call, Expr row) {
        BindContext context = environment.context();
        Expr checked = DomainBinder.checkResult(call.name().last().text(), call.arguments(), row, context);
        // A column definition list can give domains to the records of any function. A routine checks its own result.
        return checked.equals(row)
                        && row.type().isPseudoType()
                        && context.tree().routineOf(call.name()) == null
                ? DomainBinder.checkFields(row, SqlType.UNKNOWN, context)
                : checked;
    }

    /** Replaces the rows that the functions return with their fields. */
    AnalyzedQuery expandRows(AnalyzedQuery results) {
        return SnapshotArguments.isSnapshot(node)
                ? results
                : new AnalyzedQuery(
                        results.input(),
                        results.columns().stream()
                                .flatMap(TableFunctionAnalyzer::expandRow)
                                .toList());
    }

    private static Stream<OutputColumn> expandRow(OutputColumn column) {
        return column.expr().type().kind() == TypeKind.ROW
                ? OutputColumn.fieldsOf(column.expr()).stream()
                : Stream.of(column);
    }

    /** Analyzes a call with a column definition list. */
    private AnalyzedQuery records() {
        BoundCall bound = new CallBinder(new QueryScope(environment, new RowScope(), CLAUSE))
                .bind(callOf(node), CallKind.SET_RETURNING);
        if (node.withOrdinality()) {
            throw invalidDefinitions("cannot be used with WITH ORDINALITY");
        }
        SqlType row = definedRow(node, bound);
        if (bound.overload().definition().kind() == FunctionDefinition.Kind.SCALAR) {
            Expr value = Call.of(bound.overload().withResultType(row), bound.arguments());
            return singleRow(List.of(OutputColumn.of(alias(), checkResult(callOf(node), value))));
        }
        List<OutputColumn> columns =
                List.of(OutputColumn.of(alias(), checkResult(callOf(node), new ColumnRef(0, row, true))));
        FunctionScan.SetCall call = new FunctionScan.SetCall(bound.overload().withResultType(row), bound.arguments());
        return new AnalyzedQuery(
                scan(environment.compilation().cluster(), List.of(call), false, false, List.of()), columns);
    }

    /** Returns the row type of a column definition list, after checking it against the function. */
    private SqlType definedRow(TableFunction item, BoundCall bound) {
        SqlType result = bound.overload().columns().get(0).type();
        Routine routine = bound.overload().definition().routine();
        if (result.kind() != TypeKind.ROW
                || !result.isPseudoType()
                || (routine != null && !routine.returnsUndefinedRecord())) {
            throw invalidDefinitions("is only allowed for functions returning \"record\"");
        }
        List<SqlType.Field> fields = new ArrayList<>();
        for (Identifier name : Objects.requireNonNull(item.alias()).columns()) {
            ColumnDef declared =
                    environment.context().declare(item.columnTypes().get(fields.size()));
            fields.add(new SqlType.Field(name.text(), declared.type(), declared.domain()));
        }
        SqlType row = SqlType.row(fields);
        if (bound.type().equals(ResolvedCall.UNDEFINED_RECORD)) {
            return row;
        }
        if (!fieldTypes(bound.type()).equals(fieldTypes(row))) {
            throw StatementErrors.errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "function return row and query-specified return row do not match");
        }
        // These functions match keys with field names, which PostgreSQL takes from the record unless it is null.
        if (bound.overload().definition().sqlName().contains("populate_record")
                && !fieldNames(bound.type()).equals(fieldNames(row))) {
            throw StatementErrors.unsupported("renaming the fields of the base record", item);
        }
        if (fields.stream().anyMatch(field -> TypeOids.modifier(field.type()) >= 0)) {
            // The function returns the records in its arguments unchanged, so the values may not fit.
            throw StatementErrors.unsupported("a length or precision in this column definition list", item);
        }
        return row;
    }

    private static List<String> fieldNames(SqlType row) {
        return row.fields().stream().map(SqlType.Field::name).toList();
    }

    private static List<SqlType> fieldTypes(SqlType row) {
        return row.fields().stream().map(field -> field.type().unconstrained()).toList();
    }

    private TarnException invalidDefinitions(String problem) {
        return StatementErrors.errorAt(node, ErrorCode.SYNTAX_ERROR, "a column definition list " + problem);
    }

    static RelNode scan(
            RelOptCluster cluster,
            List<FunctionScan.SetCall> calls,
            boolean ordinality,
            boolean inSelectList,
            List<String> labels) {
        return OperatorRel.leaf(
                cluster,
                FunctionScan.of(calls, ordinality, inSelectList, labels),
                // A stored function is listed itself, so that the optimizer sees its volatility.
                calls.stream()
                        .flatMap(call -> call.function().definition().routine() == null
                                ? call.arguments().stream()
                                : Stream.<Expr>of(Call.of(call.function(), call.arguments())))
                        .toList());
    }
}
