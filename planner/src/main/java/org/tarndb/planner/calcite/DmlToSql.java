package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.calcite.schema.CatalogTable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/** The translation of INSERT, UPDATE and DELETE to Calcite queries that select the affected rows and new values. */
final class DmlToSql {
    private final QueryToSql queries;
    private final QueryCompilation compilation;
    private final TableDef table;

    private DmlToSql(TableDef table, QueryCompilation compilation) {
        this.table = table;
        this.compilation = compilation;
        this.queries = new QueryToSql(compilation);
    }

    static SqlNode insert(Insert insert, QueryCompilation compilation) {
        rejectIfPresent("RETURNING", insert.returning());
        if (insert.onConflict() != null) {
            throw StatementErrors.unsupported("ON CONFLICT", insert.onConflict());
        }
        TableDef table = compilation.target(insert.table());
        List<ColumnDef> targets = new ArrayList<>();
        for (Identifier name : insert.columns()) {
            targets.add(table.columns().get(TargetResolver.column(table, name)));
        }
        if (targets.isEmpty()) {
            targets.addAll(table.columns());
        }
        Query source = insert.source();
        if (source == null) {
            throw StatementErrors.unsupported("INSERT DEFAULT VALUES as a query", insert);
        }
        return new DmlToSql(table, compilation).source(source, targets);
    }

    private static void rejectIfPresent(String feature, List<? extends Node> nodes) {
        if (!nodes.isEmpty()) {
            throw StatementErrors.unsupported(feature, nodes.get(0));
        }
    }

    private SqlNode source(Query source, List<ColumnDef> targets) {
        typeParameters(source, targets);
        if (!(source instanceof Values values)) {
            return queries.query(source);
        }
        List<SqlNode> rows = new ArrayList<>();
        for (RowConstructor row : values.rows()) {
            checkWidth(row.values().size(), targets.size(), row);
            List<SqlNode> cells = new ArrayList<>();
            for (int i = 0; i < row.values().size(); i++) {
                cells.add(value(row.values().get(i), targets.get(i)));
            }
            rows.add(SqlStdOperatorTable.ROW.createCall(SqlNodes.position(row), cells));
        }
        return SqlStdOperatorTable.VALUES.createCall(SqlNodes.position(values), rows);
    }

    private static void checkWidth(int values, int columns, Node node) {
        if (values != columns) {
            throw ValidationErrors.error(
                    ErrorCode.SYNTAX_ERROR,
                    "number of columns (" + columns + ") does not match number of values (" + values + ")",
                    node);
        }
    }

    /**
     * Assigns each parameter the type of its target column, without length or precision limits. An oversized value then
     * fails on assignment instead of being truncated by a cast.
     */
    private void typeParameters(Query source, List<ColumnDef> targets) {
        if (source instanceof Values values) {
            values.rows().forEach(row -> typeParameters(row.values(), targets));
        } else if (source instanceof QueryExpression query) {
            typeParameters(query.body(), targets);
        } else if (source instanceof Select select) {
            for (int i = 0; i < Math.min(select.items().size(), targets.size()); i++) {
                if (!(select.items().get(i) instanceof SelectItem.SelectExpression item)) {
                    return;
                }
                typeParameter(item.expression(), targets.get(i));
            }
        }
    }

    private void typeParameters(List<Expression> values, List<ColumnDef> targets) {
        for (int i = 0; i < Math.min(values.size(), targets.size()); i++) {
            typeParameter(values.get(i), targets.get(i));
        }
    }

    private void typeParameter(Expression value, ColumnDef target) {
        if (value instanceof Parameter parameter) {
            compilation.parameters().declareIfAbsent(parameter.index(), ParameterInference.widen(target.type()));
        }
    }

    private SqlNode value(Expression value, ColumnDef target) {
        typeParameter(value, target);
        return queries.expressions().translate(value instanceof DefaultValue ? defaultOf(target, value) : value);
    }

    private static Expression defaultOf(ColumnDef column, Expression keyword) {
        return column.defaultSql() == null
                ? new Literal.NullLiteral(keyword.position())
                : new SqlParser().parseExpression(column.defaultSql());
    }

    static SqlNode update(Update update, QueryCompilation compilation) {
        rejectIfPresent("RETURNING", update.returning());
        TableDef table = compilation.target(update.table());
        return new DmlToSql(table, compilation).translateUpdate(update);
    }

    private SqlNode translateUpdate(Update update) {
        SqlParserPos pos = SqlNodes.position(update);
        Identifier name = update.alias() == null ? update.table().last() : update.alias();
        List<SqlNode> items = rowColumns(name, pos);
        for (Assignment assignment : update.assignments()) {
            items.addAll(assignedValues(assignment));
        }
        SqlNode from = target(update.alias(), name, pos);
        for (TableReference other : update.from()) {
            from = TableToSql.commaJoin(from, queries.tables().table(other));
        }
        return select(items, from, queries.expressions().translateNullable(update.where()), pos);
    }

    private List<SqlNode> assignedValues(Assignment assignment) {
        List<ColumnDef> targets = new ArrayList<>();
        for (Identifier name : assignment.columns()) {
            targets.add(table.columns().get(TargetResolver.column(table, name)));
        }
        if (targets.size() == 1) {
            Expression value = assignment.value() instanceof RowConstructor row
                            && row.values().size() == 1
                    ? row.values().get(0)
                    : assignment.value();
            return List.of(value(value, targets.get(0)));
        }
        List<SqlNode> values = new ArrayList<>();
        if (assignment.value() instanceof RowConstructor row) {
            checkWidth(row.values().size(), targets.size(), assignment);
            for (int i = 0; i < targets.size(); i++) {
                values.add(value(row.values().get(i), targets.get(i)));
            }
            return values;
        }
        if (assignment.value() instanceof ScalarSubquery query) {
            for (int i = 0; i < targets.size(); i++) {
                values.add(columnOf(query, i, targets.size()));
            }
            return values;
        }
        throw StatementErrors.unsupported(
                "a multiple-column assignment from anything but a row or a subquery", assignment);
    }

    /** Builds a scalar subquery for one column of a multicolumn subquery. The NUL prefix avoids name collisions. */
    private SqlNode columnOf(ScalarSubquery query, int column, int columns) {
        SqlParserPos pos = SqlNodes.position(query);
        List<SqlNode> operands = new ArrayList<>();
        operands.add(queries.query(query.query()));
        operands.add(new SqlIdentifier("\u0000q", pos));
        for (int i = 0; i < columns; i++) {
            operands.add(new SqlIdentifier("\u0000" + i, pos));
        }
        SqlNode from = SqlStdOperatorTable.AS.createCall(pos, operands);
        SqlNode selectedColumn = new SqlIdentifier(List.of("\u0000q", "\u0000" + column), pos);
        return SqlStdOperatorTable.SCALAR_QUERY.createCall(pos, select(List.of(selectedColumn), from, null, pos));
    }

    static SqlNode delete(Delete delete, QueryCompilation compilation) {
        rejectIfPresent("RETURNING", delete.returning());
        TableDef table = compilation.target(delete.table());
        return new DmlToSql(table, compilation).translateDelete(delete);
    }

    /** Builds the query for DELETE. A USING clause becomes EXISTS, so each target row is selected at most once. */
    private SqlNode translateDelete(Delete delete) {
        SqlParserPos pos = SqlNodes.position(delete);
        Identifier name = delete.alias() == null ? delete.table().last() : delete.alias();
        SqlNode where = queries.expressions().translateNullable(delete.where());
        SqlNode using = queries.from(delete.using());
        if (using != null) {
            SqlNode dummyColumn = SqlLiteral.createExactNumeric("1", pos);
            where = SqlStdOperatorTable.EXISTS.createCall(pos, select(List.of(dummyColumn), using, where, pos));
        }
        return select(rowColumns(name, pos), target(delete.alias(), name, pos), where, pos);
    }

    private static List<SqlNode> rowColumns(Identifier table, SqlParserPos pos) {
        List<SqlNode> columns = new ArrayList<>();
        columns.add(new SqlIdentifier(List.of(table.text(), CatalogTable.KEY_COLUMN), pos));
        columns.add(new SqlIdentifier(List.of(table.text(), CatalogTable.ROW_COLUMN), pos));
        return columns;
    }

    private SqlNode target(@Nullable Identifier alias, Identifier name, SqlParserPos pos) {
        SqlIdentifier path = new SqlIdentifier(CatalogSchema.targetPath(table), pos);
        return alias == null && name.text().equals(table.name().name()) ? path : QueryToSql.as(path, name);
    }

    private static SqlSelect select(List<SqlNode> items, SqlNode from, @Nullable SqlNode where, SqlParserPos pos) {
        return new SqlSelect(
                pos, null, new SqlNodeList(items, pos), from, where, null, null, null, null, null, null, null, null);
    }
}
