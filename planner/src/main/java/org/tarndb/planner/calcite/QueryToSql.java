package org.tarndb.planner.calcite;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlInternalOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.QueryExpression.RowLimit;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.QueryVisitor;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.Select.GroupBy;
import org.tarndb.parser.ast.query.Select.NamedWindow;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.planner.analyzer.StatementErrors;

/** The translation of queries from Tarn's syntax tree to Calcite's. */
final class QueryToSql implements QueryVisitor<SqlNode> {
    private final ExpressionToSql expressions = new ExpressionToSql(this);
    private final TableToSql tables = new TableToSql(this, expressions);
    private final QueryCompilation compilation;
    private final Deque<JoinUsingColumns> joinScopes = new ArrayDeque<>();

    QueryToSql(QueryCompilation compilation) {
        this.compilation = compilation;
    }

    QueryCompilation compilation() {
        return compilation;
    }

    ExpressionToSql expressions() {
        return expressions;
    }

    TableToSql tables() {
        return tables;
    }

    SqlNode query(Query query) {
        return query.accept(this);
    }

    @Override
    public SqlNode visitQueryExpression(QueryExpression node) {
        if (!node.locks().isEmpty()) {
            throw StatementErrors.unsupported(
                    "FOR " + node.locks().get(0).strength(), node.locks().get(0));
        }
        SqlParserPos pos = SqlNodes.position(node);
        SqlNode body = query(node.body());
        if (node.with() != null) {
            body = new SqlWith(pos, commonTables(node.with()), body);
        }
        RowLimit limit = node.limit();
        if (limit != null && limit.withTies()) {
            throw StatementErrors.unsupported("FETCH ... WITH TIES", limit);
        }
        if (node.orderBy().isEmpty() && limit == null) {
            return body;
        }
        return new SqlOrderBy(
                pos,
                body,
                new SqlNodeList(node.orderBy().stream().map(this::sortKey).toList(), pos),
                limit == null ? null : rowCount(limit.offset()),
                limit == null ? null : rowCount(limit.count()));
    }

    /** Translates a LIMIT or OFFSET value. Calcite accepts only a literal or a parameter here. */
    private @Nullable SqlNode rowCount(@Nullable Expression count) {
        if (count == null
                || count instanceof Parameter
                || count instanceof Literal.ExactNumber
                || count instanceof Literal.NullLiteral) {
            return expressions.translateNullable(count);
        }
        throw StatementErrors.unsupported("LIMIT or OFFSET with anything but a numeric literal or a parameter", count);
    }

    private SqlNodeList commonTables(With with) {
        List<SqlNode> items = new ArrayList<>();
        for (CommonTable table : with.tables()) {
            SqlParserPos pos = SqlNodes.position(table);
            items.add(new SqlWithItem(
                    pos,
                    SqlNodes.identifier(table.name()),
                    table.columns().isEmpty() ? null : SqlNodes.identifiers(table.columns(), pos),
                    query(table.query()),
                    SqlLiteral.createBoolean(with.recursive(), pos)));
        }
        return new SqlNodeList(items, SqlNodes.position(with));
    }

    SqlNode sortKey(SortItem item) {
        SqlParserPos pos = SqlNodes.position(item);
        SqlNode key = expressions.translate(item.expression());
        if (item.descending()) {
            key = SqlStdOperatorTable.DESC.createCall(pos, key);
        }
        if (item.nullOrder() == NullOrder.UNSPECIFIED) {
            return key;
        }
        SqlOperator nulls =
                item.nullOrder() == NullOrder.FIRST ? SqlStdOperatorTable.NULLS_FIRST : SqlStdOperatorTable.NULLS_LAST;
        return nulls.createCall(pos, key);
    }

    /** Returns the expression for a column merged by USING or NATURAL, or null for any other name. */
    @Nullable
    SqlNode commonColumn(Identifier name) {
        JoinUsingColumns innermost = joinScopes.peek();
        return innermost == null ? null : innermost.reference(name);
    }

    @Override
    public SqlNode visitSelect(Select node) {
        joinScopes.push(JoinUsingColumns.of(node.from(), compilation::columnNames));
        try {
            return select(node);
        } finally {
            joinScopes.pop();
        }
    }

    private SqlNode select(Select node) {
        SqlParserPos pos = SqlNodes.position(node);
        return new SqlSelect(
                pos,
                node.distinct() ? SqlNodeList.of(SqlSelectKeyword.DISTINCT.symbol(pos)) : SqlNodeList.EMPTY.clone(pos),
                new SqlNodeList(node.items().stream().map(this::selectItem).toList(), pos),
                from(node.from()),
                expressions.translateNullable(node.where()),
                groupBy(node.groupBy()),
                expressions.translateNullable(node.having()),
                new SqlNodeList(node.windows().stream().map(this::namedWindow).toList(), pos),
                expressions.translateNullable(node.qualify()),
                null,
                null,
                null,
                null);
    }

    private SqlNode namedWindow(NamedWindow window) {
        return expressions.functions().window(window.specification(), SqlNodes.identifier(window.name()));
    }

    SqlNode selectItem(SelectItem item) {
        SqlParserPos pos = SqlNodes.position(item);
        if (item instanceof SelectItem.AllColumns all) {
            return all.qualifier() == null
                    ? SqlIdentifier.star(pos)
                    : SqlNodes.identifier(all.qualifier()).plusStar();
        }
        SelectItem.SelectExpression selected = (SelectItem.SelectExpression) item;
        SqlNode expression = expressions.translate(selected.expression());
        if (selected.alias() != null) {
            return as(expression, selected.alias());
        }
        boolean renamed = selected.expression() instanceof ColumnReference column
                && column.name().isSimple()
                && !(expression instanceof SqlIdentifier);
        return renamed
                ? as(
                        expression,
                        ((ColumnReference) selected.expression()).name().last())
                : expression;
    }

    static SqlNode as(SqlNode node, Identifier alias) {
        return SqlStdOperatorTable.AS.createCall(node.getParserPosition(), node, SqlNodes.identifier(alias));
    }

    /** Translates a FROM list to a cross join. Returns null for an empty list. */
    @Nullable
    SqlNode from(List<TableReference> references) {
        SqlNode from = null;
        for (TableReference reference : references) {
            SqlNode next = tables.table(reference);
            from = from == null ? next : TableToSql.commaJoin(from, next);
        }
        return from;
    }

    private @Nullable SqlNodeList groupBy(@Nullable GroupBy groupBy) {
        if (groupBy == null) {
            return null;
        }
        SqlParserPos pos = SqlNodes.position(groupBy);
        List<SqlNode> elements = new ArrayList<>();
        for (GroupingElement element : groupBy.elements()) {
            elements.add(grouping(element));
        }
        SqlNodeList list = new SqlNodeList(elements, pos);
        return groupBy.distinct()
                ? SqlNodeList.of(SqlInternalOperators.GROUP_BY_DISTINCT.createCall(pos, elements))
                : list;
    }

    private SqlNode grouping(GroupingElement element) {
        SqlParserPos pos = SqlNodes.position(element);
        if (element instanceof GroupingElement.GroupingSet set) {
            return groupingSet(set);
        }
        if (element instanceof GroupingElement.Rollup rollup) {
            return SqlStdOperatorTable.ROLLUP.createCall(pos, groupingSets(rollup.sets()));
        }
        if (element instanceof GroupingElement.Cube cube) {
            return SqlStdOperatorTable.CUBE.createCall(pos, groupingSets(cube.sets()));
        }
        GroupingElement.GroupingSets sets = (GroupingElement.GroupingSets) element;
        return SqlStdOperatorTable.GROUPING_SETS.createCall(
                pos, sets.elements().stream().map(this::grouping).toList());
    }

    private List<SqlNode> groupingSets(List<GroupingElement.GroupingSet> sets) {
        return sets.stream().map(this::groupingSet).toList();
    }

    private SqlNode groupingSet(GroupingElement.GroupingSet set) {
        List<SqlNode> columns = expressions.translateAll(set.expressions());
        SqlParserPos pos = SqlNodes.position(set);
        return switch (columns.size()) {
            case 0 -> new SqlNodeList(pos);
            case 1 -> columns.get(0);
            default -> SqlStdOperatorTable.ROW.createCall(pos, columns);
        };
    }

    @Override
    public SqlNode visitSetOperation(SetOperation node) {
        SqlOperator operator = switch (node.operator()) {
            case UNION -> node.all() ? SqlStdOperatorTable.UNION_ALL : SqlStdOperatorTable.UNION;
            case INTERSECT -> node.all() ? SqlStdOperatorTable.INTERSECT_ALL : SqlStdOperatorTable.INTERSECT;
            case EXCEPT -> node.all() ? SqlStdOperatorTable.EXCEPT_ALL : SqlStdOperatorTable.EXCEPT;
        };
        return operator.createCall(SqlNodes.position(node), query(node.left()), query(node.right()));
    }

    @Override
    public SqlNode visitValues(Values node) {
        List<SqlNode> rows = new ArrayList<>();
        for (RowConstructor row : node.rows()) {
            rows.add(
                    SqlStdOperatorTable.ROW.createCall(SqlNodes.position(row), expressions.translateAll(row.values())));
        }
        return SqlStdOperatorTable.VALUES.createCall(SqlNodes.position(node), rows);
    }
}
