package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Window;
import org.tarndb.parser.ast.expression.Window.WindowName;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.expression.WindowFrame.FrameBound;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.calcite.operator.Operators;
import org.tarndb.planner.calcite.operator.TypedLiteral;
import org.tarndb.storage.error.ErrorCode;

/** The translation of function calls and window clauses to Calcite's syntax tree. Names are resolved later. */
final class FunctionToSql {
    /** Functions whose first argument is a datetime field name that may be written without quotes. */
    private static final Set<String> FIELD_FIRST =
            Set.of("timestampadd", "timestampdiff", "dateadd", "datediff", "date_trunc", "date_part");

    /** Window functions that are not aggregates. */
    private static final Set<String> WINDOW_ONLY = Set.of(
            "row_number",
            "rank",
            "dense_rank",
            "percent_rank",
            "cume_dist",
            "ntile",
            "lag",
            "lead",
            "first_value",
            "last_value",
            "nth_value");

    private final ExpressionToSql expressions;

    FunctionToSql(ExpressionToSql expressions) {
        this.expressions = expressions;
    }

    SqlNode call(String name, SqlParserPos pos, List<SqlNode> arguments) {
        return operator(new SqlIdentifier(name, pos)).createCall(pos, arguments);
    }

    private static SqlOperator operator(SqlIdentifier name) {
        return new SqlUnresolvedFunction(name, null, null, null, null, SqlFunctionCategory.USER_DEFINED_FUNCTION);
    }

    SqlNode function(FunctionCall node) {
        SqlParserPos pos = SqlNodes.position(node);
        String name = node.name().toString();
        if (name.equals("extract")) {
            return extract(node);
        }
        if (name.equals("btrim")) {
            return call("trim", pos, arguments(node, pos));
        }
        if (name.equals("position") || name.equals("timezone")) {
            List<SqlNode> swapped = arguments(node, pos);
            Collections.reverse(swapped);
            return call(name.equals("position") ? name : Operators.AT_TIME_ZONE, pos, swapped);
        }
        SqlNode call = operator(SqlNodes.identifier(node.name()))
                .createCall(
                        node.distinct() ? SqlSelectKeyword.DISTINCT.symbol(pos) : null,
                        pos,
                        node.over() == null || node.filter() == null
                                ? arguments(node, pos)
                                : filteredArguments(node, pos));
        List<SortItem> order = node.withinGroup().isEmpty() ? node.orderBy() : node.withinGroup();
        if (!order.isEmpty()) {
            call = SqlStdOperatorTable.WITHIN_GROUP.createCall(pos, call, sortKeys(order, pos));
        }
        if (node.filter() != null && node.over() == null) {
            call = SqlStdOperatorTable.FILTER.createCall(pos, call, expressions.translate(node.filter()));
        }
        if (node.nullTreatment() != NullTreatment.UNSPECIFIED) {
            call = (node.nullTreatment() == NullTreatment.IGNORE
                            ? SqlStdOperatorTable.IGNORE_NULLS
                            : SqlStdOperatorTable.RESPECT_NULLS)
                    .createCall(pos, call);
        }
        return node.over() == null ? call : SqlStdOperatorTable.OVER.createCall(pos, call, window(node.over()));
    }

    /**
     * Rewrites {@code agg(x) FILTER (WHERE c)} as {@code agg(CASE WHEN c THEN x END)}, because Calcite does not support
     * FILTER on window aggregates. The two are equivalent because aggregates ignore NULLs.
     */
    private List<SqlNode> filteredArguments(FunctionCall node, SqlParserPos pos) {
        if (WINDOW_ONLY.contains(node.name().last().text())) {
            throw ValidationErrors.error(
                    ErrorCode.SYNTAX_ERROR,
                    "FILTER specified, but " + node.name() + " is not an aggregate function",
                    node);
        }
        List<SqlNode> arguments = node.star() ? List.of(SqlLiteral.createExactNumeric("1", pos)) : arguments(node, pos);
        List<SqlNode> filtered = new ArrayList<>(arguments);
        if (!filtered.isEmpty()) {
            SqlNode condition = expressions.translate(Objects.requireNonNull(node.filter()));
            filtered.set(
                    0,
                    new SqlCase(
                            pos,
                            null,
                            SqlNodeList.of(condition),
                            SqlNodeList.of(filtered.get(0)),
                            SqlLiteral.createNull(pos)));
        }
        return filtered;
    }

    private List<SqlNode> arguments(FunctionCall node, SqlParserPos pos) {
        if (node.star()) {
            return List.of(SqlIdentifier.star(pos));
        }
        List<SqlNode> arguments = expressions.translateAll(node.arguments());
        if (!arguments.isEmpty()
                && node.name().isSimple()
                && FIELD_FIRST.contains(node.name().last().text())) {
            arguments.set(0, fieldName(node.arguments().get(0), arguments.get(0)));
        }
        return arguments;
    }

    private static SqlNode fieldName(Expression original, SqlNode translated) {
        return original instanceof ColumnReference word && word.name().isSimple()
                ? field(word.name().last().text(), SqlNodes.position(word))
                : translated;
    }

    private static SqlNode field(String name, SqlParserPos pos) {
        return new TypedLiteral(LiteralToSql.text(name.toUpperCase(Locale.ROOT))).toSql(pos);
    }

    SqlNode extract(FunctionCall node) {
        SqlParserPos pos = SqlNodes.position(node);
        String field = ((StringLiteral) node.arguments().get(0)).value().toUpperCase(Locale.ROOT);
        boolean fractional = field.equals("SECOND") || field.equals("EPOCH");
        return call(
                fractional ? Operators.EXTRACT_SECONDS : Operators.EXTRACT,
                pos,
                List.of(
                        field(field, pos),
                        expressions.translate(node.arguments().get(1))));
    }

    SqlNode specialValue(SpecialValue node) {
        String name = node.kind() == SpecialValue.Kind.CURRENT_TIME
                ? "LOCALTIME"
                : node.kind().name();
        if (node.kind() == SpecialValue.Kind.CURRENT_ROLE) {
            name = "CURRENT_USER";
        }
        return call(name, SqlNodes.position(node), List.of());
    }

    private SqlNodeList sortKeys(List<SortItem> items, SqlParserPos pos) {
        return new SqlNodeList(
                items.stream().map(expressions.queries()::sortKey).toList(), pos);
    }

    private SqlNode window(Window window) {
        return window instanceof WindowName name
                ? SqlNodes.identifier(name.name())
                : window((WindowSpecification) window, null);
    }

    /** Translates a window specification. {@code name} is null unless it is defined in a WINDOW clause. */
    SqlWindow window(WindowSpecification window, @Nullable SqlIdentifier name) {
        SqlParserPos pos = SqlNodes.position(window);
        WindowFrame frame = window.frame();
        SqlNode lower = frame == null ? null : bound(frame.start());
        SqlNode upper = frame == null || frame.end() == null ? null : bound(frame.end());
        if (frame != null && frame.unit() == WindowFrame.Unit.GROUPS) {
            throw StatementErrors.unsupported("GROUPS in a window frame", frame);
        }
        return SqlWindow.create(
                name,
                window.base() == null ? null : SqlNodes.identifier(window.base()),
                new SqlNodeList(expressions.translateAll(window.partitionBy()), pos),
                sortKeys(window.orderBy(), pos),
                SqlLiteral.createBoolean(frame != null && frame.unit() == WindowFrame.Unit.ROWS, pos),
                lower,
                upper,
                null,
                exclusion(frame, pos),
                pos);
    }

    private static SqlLiteral exclusion(@Nullable WindowFrame frame, SqlParserPos pos) {
        if (frame == null) {
            return SqlWindow.createExcludeNoOthers(pos);
        }
        return switch (frame.exclusion()) {
            case NO_OTHERS -> SqlWindow.createExcludeNoOthers(pos);
            case CURRENT_ROW -> SqlWindow.createExcludeCurrentRow(pos);
            case GROUP -> SqlWindow.createExcludeGroup(pos);
            case TIES -> SqlWindow.createExcludeTies(pos);
        };
    }

    private SqlNode bound(FrameBound bound) {
        SqlParserPos pos = SqlNodes.position(bound);
        return switch (bound.kind()) {
            case UNBOUNDED_PRECEDING -> SqlWindow.createUnboundedPreceding(pos);
            case UNBOUNDED_FOLLOWING -> SqlWindow.createUnboundedFollowing(pos);
            case CURRENT_ROW -> SqlWindow.createCurrentRow(pos);
            case PRECEDING -> SqlWindow.createPreceding(offset(bound), pos);
            case FOLLOWING -> SqlWindow.createFollowing(offset(bound), pos);
        };
    }

    private SqlNode offset(FrameBound bound) {
        Expression offset = bound.offset();
        if (offset == null) {
            throw StatementErrors.unsupported("a frame bound without an offset", bound);
        }
        return expressions.translate(offset);
    }
}
