package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.CaseExpression.WhenClause;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Comparison.ComparisonOperator;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.ExpressionVisitor;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.LiteralBinder;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.calcite.operator.InListOperator;
import org.tarndb.planner.calcite.operator.MinusOperator;
import org.tarndb.planner.calcite.operator.TypedLiteral;

/** The translation of expressions from Tarn's syntax tree to Calcite's. */
final class ExpressionToSql implements ExpressionVisitor<SqlNode> {
    private final QueryToSql queries;
    private final FunctionToSql functions = new FunctionToSql(this);

    ExpressionToSql(QueryToSql queries) {
        this.queries = queries;
    }

    SqlNode translate(Expression expression) {
        return expression.accept(this);
    }

    @Nullable
    SqlNode translateNullable(@Nullable Expression expression) {
        return expression == null ? null : translate(expression);
    }

    List<SqlNode> translateAll(List<? extends Expression> expressions) {
        List<SqlNode> nodes = new ArrayList<>();
        expressions.forEach(expression -> nodes.add(translate(expression)));
        return nodes;
    }

    QueryToSql queries() {
        return queries;
    }

    FunctionToSql functions() {
        return functions;
    }

    private SqlNode call(SqlOperator operator, Expression node, Expression... operands) {
        return operator.createCall(SqlNodes.position(node), translateAll(List.of(operands)));
    }

    @Override
    public SqlNode visitArrayConstructor(ArrayConstructor node) {
        throw StatementErrors.unsupported("ARRAY", node);
    }

    @Override
    public SqlNode visitBetween(Between node) {
        SqlOperator operator = node.symmetric()
                ? node.negated() ? SqlStdOperatorTable.SYMMETRIC_NOT_BETWEEN : SqlStdOperatorTable.SYMMETRIC_BETWEEN
                : node.negated() ? SqlStdOperatorTable.NOT_BETWEEN : SqlStdOperatorTable.BETWEEN;
        return call(operator, node, node.operand(), node.low(), node.high());
    }

    /** Translates a left-associative chain iteratively, to avoid a stack overflow on long expressions. */
    @Override
    public SqlNode visitBinaryExpression(BinaryExpression node) {
        List<BinaryExpression> chain = new ArrayList<>();
        Expression leftmost = node;
        while (leftmost instanceof BinaryExpression binary) {
            if (!List.of("+", "-", "*", "/", "%", "||").contains(binary.operator())) {
                throw StatementErrors.unsupported("operator " + binary.operator(), binary);
            }
            chain.add(binary);
            leftmost = binary.left();
        }
        SqlNode result = translate(leftmost);
        for (int i = chain.size() - 1; i >= 0; i--) {
            BinaryExpression binary = chain.get(i);
            result = operator(binary.operator())
                    .createCall(SqlNodes.position(binary), result, translate(binary.right()));
        }
        return result;
    }

    private static SqlOperator operator(String operator) {
        return switch (operator) {
            case "+" -> SqlStdOperatorTable.PLUS;
            case "-" -> MinusOperator.INSTANCE;
            case "*" -> SqlStdOperatorTable.MULTIPLY;
            case "/" -> SqlStdOperatorTable.DIVIDE;
            case "%" -> SqlStdOperatorTable.PERCENT_REMAINDER;
            default -> SqlStdOperatorTable.CONCAT;
        };
    }

    @Override
    public SqlNode visitCaseExpression(CaseExpression node) {
        SqlParserPos pos = SqlNodes.position(node);
        List<SqlNode> whens = new ArrayList<>();
        List<SqlNode> thens = new ArrayList<>();
        for (WhenClause branch : node.branches()) {
            whens.add(translate(branch.when()));
            thens.add(translate(branch.then()));
        }
        SqlNode otherwise = node.otherwise() == null ? SqlLiteral.createNull(pos) : translate(node.otherwise());
        return SqlCase.createSwitched(
                pos,
                translateNullable(node.operand()),
                new SqlNodeList(whens, pos),
                new SqlNodeList(thens, pos),
                otherwise);
    }

    @Override
    public SqlNode visitCast(Cast node) {
        var constant = LiteralBinder.bindTyped(node);
        if (constant != null) {
            return new TypedLiteral(constant).toSql(SqlNodes.position(node));
        }
        return SqlStdOperatorTable.CAST.createCall(
                SqlNodes.position(node), translate(node.operand()), SqlNodes.typeSpec(node.type()));
    }

    @Override
    public SqlNode visitColumnReference(ColumnReference node) {
        SqlNode common =
                node.name().isSimple() ? queries.commonColumn(node.name().last()) : null;
        return common == null ? SqlNodes.identifier(node.name()) : common;
    }

    @Override
    public SqlNode visitComparison(Comparison node) {
        return call(operator(node.operator()), node, node.left(), node.right());
    }

    private static SqlOperator operator(ComparisonOperator operator) {
        return switch (operator) {
            case EQUAL -> SqlStdOperatorTable.EQUALS;
            case NOT_EQUAL -> SqlStdOperatorTable.NOT_EQUALS;
            case LESS -> SqlStdOperatorTable.LESS_THAN;
            case LESS_OR_EQUAL -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL;
            case GREATER -> SqlStdOperatorTable.GREATER_THAN;
            case GREATER_OR_EQUAL -> SqlStdOperatorTable.GREATER_THAN_OR_EQUAL;
        };
    }

    @Override
    public SqlNode visitDefaultValue(DefaultValue node) {
        throw StatementErrors.unsupported("DEFAULT in this context", node);
    }

    @Override
    public SqlNode visitExists(Exists node) {
        return SqlStdOperatorTable.EXISTS.createCall(SqlNodes.position(node), queries.query(node.query()));
    }

    @Override
    public SqlNode visitFunctionCall(FunctionCall node) {
        return functions.function(node);
    }

    @Override
    public SqlNode visitInList(InList node) {
        SqlParserPos pos = SqlNodes.position(node);
        SqlNode result;
        if (node.operand() instanceof RowConstructor || node.values().size() == 1) {
            List<SqlNode> equalities = new ArrayList<>();
            for (Expression value : node.values()) {
                equalities.add(call(SqlStdOperatorTable.EQUALS, node, node.operand(), value));
            }
            result = balanced(SqlStdOperatorTable.OR, equalities, pos);
        } else {
            List<SqlNode> operands = translateAll(node.values());
            operands.add(0, translate(node.operand()));
            result = InListOperator.INSTANCE.createCall(pos, operands);
        }
        return node.negated() ? SqlStdOperatorTable.NOT.createCall(pos, result) : result;
    }

    @Override
    public SqlNode visitInQuery(InQuery node) {
        SqlOperator operator = node.negated() ? SqlStdOperatorTable.NOT_IN : SqlStdOperatorTable.IN;
        return operator.createCall(SqlNodes.position(node), translate(node.operand()), queries.query(node.query()));
    }

    @Override
    public SqlNode visitIsDistinctFrom(IsDistinctFrom node) {
        return call(
                node.negated() ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM : SqlStdOperatorTable.IS_DISTINCT_FROM,
                node,
                node.left(),
                node.right());
    }

    @Override
    public SqlNode visitIsNull(IsNull node) {
        return call(
                node.negated() ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL, node, node.operand());
    }

    @Override
    public SqlNode visitIsTruth(IsTruth node) {
        SqlOperator operator = switch (node.value()) {
            case TRUE -> node.negated() ? SqlStdOperatorTable.IS_NOT_TRUE : SqlStdOperatorTable.IS_TRUE;
            case FALSE -> node.negated() ? SqlStdOperatorTable.IS_NOT_FALSE : SqlStdOperatorTable.IS_FALSE;
            case UNKNOWN -> node.negated() ? SqlStdOperatorTable.IS_NOT_UNKNOWN : SqlStdOperatorTable.IS_UNKNOWN;
        };
        return call(operator, node, node.operand());
    }

    @Override
    public SqlNode visitLike(Like node) {
        SqlOperator operator = node.ignoreCase()
                ? node.negated() ? SqlLibraryOperators.NOT_ILIKE : SqlLibraryOperators.ILIKE
                : node.negated() ? SqlStdOperatorTable.NOT_LIKE : SqlStdOperatorTable.LIKE;
        return node.escape() == null
                ? call(operator, node, node.operand(), node.pattern())
                : call(operator, node, node.operand(), node.pattern(), node.escape());
    }

    @Override
    public SqlNode visitLiteral(Literal node) {
        return LiteralToSql.toSql(node);
    }

    @Override
    public SqlNode visitLogicalExpression(LogicalExpression node) {
        SqlOperator operator =
                node.operator() == LogicalOperator.AND ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR;
        return balanced(operator, translateAll(node.operands()), SqlNodes.position(node));
    }

    /** Combines operands into a balanced binary tree, which limits the depth of Calcite's recursive traversals. */
    private static SqlNode balanced(SqlOperator operator, List<SqlNode> operands, SqlParserPos pos) {
        if (operands.size() == 1) {
            return operands.get(0);
        }
        int half = operands.size() / 2;
        return operator.createCall(
                pos,
                balanced(operator, operands.subList(0, half), pos),
                balanced(operator, operands.subList(half, operands.size()), pos));
    }

    @Override
    public SqlNode visitParameter(Parameter node) {
        return new SqlDynamicParam(node.index(), SqlNodes.position(node));
    }

    @Override
    public SqlNode visitQuantifiedComparison(QuantifiedComparison node) {
        boolean any = node.quantifier() == Quantifier.ANY;
        SqlOperator operator = switch (Objects.requireNonNull(ComparisonOperator.of(node.operator()))) {
            case EQUAL -> any ? SqlStdOperatorTable.SOME_EQ : SqlStdOperatorTable.ALL_EQ;
            case NOT_EQUAL -> any ? SqlStdOperatorTable.SOME_NE : SqlStdOperatorTable.ALL_NE;
            case LESS -> any ? SqlStdOperatorTable.SOME_LT : SqlStdOperatorTable.ALL_LT;
            case LESS_OR_EQUAL -> any ? SqlStdOperatorTable.SOME_LE : SqlStdOperatorTable.ALL_LE;
            case GREATER -> any ? SqlStdOperatorTable.SOME_GT : SqlStdOperatorTable.ALL_GT;
            case GREATER_OR_EQUAL -> any ? SqlStdOperatorTable.SOME_GE : SqlStdOperatorTable.ALL_GE;
        };
        return operator.createCall(SqlNodes.position(node), translate(node.left()), queries.query(node.query()));
    }

    @Override
    public SqlNode visitRowConstructor(RowConstructor node) {
        return SqlStdOperatorTable.ROW.createCall(SqlNodes.position(node), translateAll(node.values()));
    }

    @Override
    public SqlNode visitScalarSubquery(ScalarSubquery node) {
        return SqlStdOperatorTable.SCALAR_QUERY.createCall(SqlNodes.position(node), queries.query(node.query()));
    }

    @Override
    public SqlNode visitSpecialValue(SpecialValue node) {
        return functions.specialValue(node);
    }

    @Override
    public SqlNode visitUnaryExpression(UnaryExpression node) {
        SqlOperator operator = switch (node.operator()) {
            case "+" -> SqlStdOperatorTable.UNARY_PLUS;
            case "-" -> SqlStdOperatorTable.UNARY_MINUS;
            default -> throw StatementErrors.unsupported("operator " + node.operator(), node);
        };
        return call(operator, node, node.operand());
    }

    @Override
    public SqlNode visitNot(Not node) {
        return call(SqlStdOperatorTable.NOT, node, node.operand());
    }

    @Override
    public SqlNode visitArrayComparison(ArrayComparison node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitSubscript(Subscript node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitSlice(Slice node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitArraySubquery(ArraySubquery node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitWholeRow(WholeRow node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitNamedArgument(NamedArgument node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }

    @Override
    public SqlNode visitFieldSelection(FieldSelection node) {
        throw StatementErrors.unsupported(SqlPrinter.print(node), node);
    }
}
