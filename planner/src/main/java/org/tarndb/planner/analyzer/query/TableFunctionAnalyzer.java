package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.SnapshotRelation;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.ColumnLabels;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SnapshotArguments;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.snapshot.SnapshotTable;

/** The analyzer for a function call in FROM: {@code snapshot(...)}, a set-returning function or a scalar function. */
record TableFunctionAnalyzer(Environment environment, TableFunction node) {
    private static final String CLAUSE = "functions in FROM";

    AnalyzedQuery analyze() {
        Expression value = node.expression();
        if (value != null) {
            return scalar(value);
        }
        if (!node.columnTypes().isEmpty()) {
            return records();
        }
        if (SnapshotArguments.isSnapshot(node)) {
            return snapshot();
        }
        FunctionCall call = call(node.arguments());
        ExpressionBinder binder = environment.binder(new RowScope(), CLAUSE);
        return binder.kindOf(call) == CallKind.SET_RETURNING || binder.callsStoredFunction(call)
                ? setReturning()
                : scalar(call);
    }

    private FunctionCall call(List<Expression> arguments) {
        return FunctionCall.of(node.name(), arguments);
    }

    /** Returns the name of the FROM item if it has no alias. */
    static QualifiedName defaultName(TableFunction node) {
        Expression value = node.expression();
        return value == null
                ? node.name()
                : QualifiedName.of(new Identifier(ColumnLabels.of(value, Map.of()), true, node.position()));
    }

    private String alias() {
        return FromItem.alias(node.alias(), defaultName(node)).name().text();
    }

    private AnalyzedQuery snapshot() {
        SnapshotSource source = SnapshotArguments.source(node);
        SnapshotTable table = environment.compilation().sources().versions().tableSnapshot(source);
        return AnalyzedQuery.of(
                environment.compilation().scan(new SnapshotRelation(source, table)),
                table.columns().stream()
                        .map(column -> new ResultColumn(
                                column.name(), column.name(), column.type(), column.isNullable(), null))
                        .toList());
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
        return expand(columns);
    }

    /** Returns a query of one row, in which row values are replaced by their fields. */
    private AnalyzedQuery expand(List<OutputColumn> columns) {
        return new AnalyzedQuery(
                environment.compilation().values(List.of(OutputColumn.exprs(columns))),
                OutputColumn.references(OutputColumn.columns(columns), 0).stream()
                        .flatMap(TableFunctionAnalyzer::expandRow)
                        .toList());
    }

    private void requireDefined(SqlType type) {
        if (type.equals(ResolvedCall.UNDEFINED_RECORD)) {
            throw invalidDefinitions("is required for functions returning \"record\"");
        }
    }

    private AnalyzedQuery setReturning() {
        String name = node.name().last().text();
        // unnest(a, b) expands several arrays side by side.
        boolean zipped = environment.context().functionName(call(List.of())).equals("unnest")
                && node.arguments().size() > 1;
        List<FunctionCall> nodes = zipped
                ? node.arguments().stream().map(array -> call(List.of(array))).toList()
                : List.of(call(node.arguments()));
        CallBinder binder = new CallBinder(new QueryScope(environment, new RowScope(), CLAUSE));
        List<FunctionScan.SetCall> calls = new ArrayList<>();
        List<ResultColumn> columns = new ArrayList<>();
        for (FunctionCall call : nodes) {
            BoundCall bound = binder.bind(call, CallKind.SET_RETURNING);
            requireDefined(bound.type());
            calls.add(new FunctionScan.SetCall(bound.overload(), bound.arguments()));
            Routine routine = bound.overload().definition().routine();
            for (ResolvedCall.Column column : bound.overload().columns()) {
                columns.add(
                        ResultColumn.of(!zipped && column.name().equals(name) ? alias() : column.name(), column.type())
                                .withDomain(
                                        routine != null
                                                ? routine.result().domain()
                                                : environment
                                                        .context()
                                                        .domains()
                                                        .ofCall(
                                                                name,
                                                                call.arguments(),
                                                                column.type().kind())));
            }
        }
        if (node.withOrdinality()) {
            columns.add(ResultColumn.of("ordinality", SqlType.BIGINT));
        }
        return new AnalyzedQuery(
                scan(environment.compilation().cluster(), calls, node.withOrdinality(), false),
                OutputColumn.references(columns, 0).stream()
                        .map(column -> column.map(this::checkResult))
                        .flatMap(TableFunctionAnalyzer::expandRow)
                        .toList());
    }

    private Expr checkResult(Expr row) {
        return DomainBinder.checkResult(node.name().last().text(), node.arguments(), row, environment.context());
    }

    private static Stream<OutputColumn> expandRow(OutputColumn column) {
        return column.expr().type().kind() == TypeKind.ROW
                ? OutputColumn.fieldsOf(column.expr()).stream()
                : Stream.of(column);
    }

    /** Analyzes a call with a column definition list. */
    private AnalyzedQuery records() {
        BoundCall bound = new CallBinder(new QueryScope(environment, new RowScope(), CLAUSE))
                .bind(call(node.arguments()), CallKind.SET_RETURNING);
        if (node.withOrdinality()) {
            throw invalidDefinitions("cannot be used with WITH ORDINALITY");
        }
        SqlType result = bound.overload().columns().get(0).type();
        Routine routine = bound.overload().definition().routine();
        if (result.kind() != TypeKind.ROW
                || !result.isPseudoType()
                || (routine != null && !routine.returnsUndefinedRecord())) {
            throw invalidDefinitions("is only allowed for functions returning \"record\"");
        }
        List<SqlType.Field> fields = new ArrayList<>();
        for (Identifier name : Objects.requireNonNull(node.alias()).columns()) {
            ColumnDef declared =
                    environment.context().declare(node.columnTypes().get(fields.size()));
            fields.add(new SqlType.Field(name.text(), declared.type(), declared.domain()));
        }
        SqlType row = SqlType.row(fields);
        if (!bound.type().equals(ResolvedCall.UNDEFINED_RECORD)
                && !fieldTypes(bound.type()).equals(fieldTypes(row))) {
            throw StatementErrors.errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "function return row and query-specified return row do not match");
        }
        if (bound.overload().definition().kind() == FunctionDefinition.Kind.SCALAR) {
            Expr value = Call.of(bound.overload().withResultType(row), bound.arguments());
            return expand(List.of(OutputColumn.of(alias(), checkResult(value))));
        }
        List<OutputColumn> columns = OutputColumn.fieldsOf(checkResult(new ColumnRef(0, row, true)));
        FunctionScan.SetCall call = new FunctionScan.SetCall(bound.overload().withResultType(row), bound.arguments());
        return new AnalyzedQuery(scan(environment.compilation().cluster(), List.of(call), false, false), columns);
    }

    private static List<SqlType> fieldTypes(SqlType row) {
        return row.fields().stream().map(field -> field.type().unconstrained()).toList();
    }

    private TarnException invalidDefinitions(String problem) {
        return StatementErrors.errorAt(node, ErrorCode.SYNTAX_ERROR, "a column definition list " + problem);
    }

    static RelNode scan(
            RelOptCluster cluster, List<FunctionScan.SetCall> calls, boolean ordinality, boolean inSelectList) {
        return OperatorRel.leaf(
                cluster,
                FunctionScan.of(calls, ordinality, inSelectList),
                // A stored function is listed itself, so that the optimizer sees its volatility.
                calls.stream()
                        .flatMap(call -> call.function().definition().routine() == null
                                ? call.arguments().stream()
                                : Stream.<Expr>of(Call.of(call.function(), call.arguments())))
                        .toList());
    }
}
