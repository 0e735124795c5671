package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.planner.analyzer.JsonBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.jsonpath.JsonTableRows;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.JsonPath;
import org.tarndb.storage.type.SqlType;

/**
 * The single-use analyzer for JSON_TABLE. A scan of {@link JsonTableRows} yields the current item of each row path, and
 * each column is a query function of one of these items.
 */
final class JsonTableAnalyzer {
    private final Environment environment;
    private final JsonTable node;
    private final JsonBinder json;
    private final Set<String> names = new HashSet<>();
    private final List<ResolvedCall.Column> scanned = new ArrayList<>();
    private final List<OutputColumn> columns = new ArrayList<>();

    JsonTableAnalyzer(Environment environment, JsonTable node) {
        this.environment = environment;
        this.node = node;
        this.json = new JsonBinder(environment.binder(new RowScope(), "JSON_TABLE"), environment.context());
    }

    AnalyzedQuery analyze() {
        List<Expr> arguments = List.of(json.document(node.document()), json.variables(node.passing()));
        scanned.add(new ResolvedCall.Column("variables", arguments.get(1).type()));
        JsonTableRows.Level root = level(node.rows());
        boolean failsOnError = node.failsOnError(); // The plan must not retain this analyzer.
        ResolvedCall call = ResolvedCall.ofRows(
                "json_table",
                arguments.stream().map(Expr::type).toList(),
                scanned,
                a -> new JsonTableRows(root, failsOnError, a));
        return new AnalyzedQuery(
                TableFunctionAnalyzer.scan(
                        environment.compilation().cluster(),
                        List.of(new FunctionScan.SetCall(call, arguments)),
                        false,
                        false,
                        List.of()),
                columns);
    }

    /** Adds the columns of a row path, followed by those of its nested paths. */
    private JsonTableRows.Level level(JsonTable.Rows rows) {
        declare(rows.name());
        int position = scanned.size();
        scanned.add(new ResolvedCall.Column("item", SqlType.JSONB));
        scanned.add(new ResolvedCall.Column("ordinality", SqlType.INTEGER));
        boolean numbered = false;
        for (JsonTable.Column column : rows.columns()) {
            if (column instanceof JsonTable.Value value) {
                columns.add(value(value, scanned(position)));
            } else if (column instanceof JsonTable.Ordinality ordinality) {
                declare(ordinality.name());
                if (numbered) {
                    throw errorAt(
                            ordinality.name(), ErrorCode.SYNTAX_ERROR, "only one FOR ORDINALITY column is allowed");
                }
                numbered = true;
                columns.add(OutputColumn.of(ordinality.name().text(), scanned(position + 1)));
            }
        }
        List<JsonTableRows.Level> nested = new ArrayList<>();
        for (JsonTable.Column column : rows.columns()) {
            if (column instanceof JsonTable.Rows child) {
                nested.add(level(child));
            }
        }
        return new JsonTableRows.Level(JsonPath.parse(rows.path()), position, nested);
    }

    private Expr scanned(int position) {
        return new ColumnRef(position, scanned.get(position).type(), true);
    }

    private OutputColumn value(JsonTable.Value column, Expr item) {
        declare(column.name());
        ColumnDef result = json.declare(column.type());
        Expr value = json.query(
                JsonBinder.functionOf(column, result.type()),
                List.of(item, new Literal(SqlType.JSONPATH, JsonPath.parse(JsonBinder.pathOf(column))), scanned(0)),
                result,
                column.handling(),
                column.name());
        // The columns of a nested path without an item are NULL, whatever their domain allows.
        Case.When present = new Case.When(Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, item), value);
        return OutputColumn.of(
                        column.name().text(), new Case(List.of(present), Literal.ofNull(value.type()), value.type()))
                .withDomain(result.domain());
    }

    private void declare(@Nullable Identifier name) {
        if (name != null && !names.add(name.text())) {
            throw errorAt(name, ErrorCode.DUPLICATE_ALIAS, "duplicate JSON_TABLE column or path name: " + name);
        }
    }
}
