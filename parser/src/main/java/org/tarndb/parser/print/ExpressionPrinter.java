package org.tarndb.parser.print;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.CaseExpression.WhenClause;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.CurrentOf;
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
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.WholeRow;

/** Printer for expressions. It adds parentheses only where precedence requires them. */
final class ExpressionPrinter implements ExpressionVisitor<SqlPrinter> {

    /** The EXTRACT fields that are printed without quotes. Other fields are printed as strings. */
    private static final Set<String> FIELDS =
            Set.of("YEAR", "QUARTER", "MONTH", "WEEK", "DAY", "HOUR", "MINUTE", "SECOND", "DOW", "DOY", "EPOCH");

    private final SqlPrinter out;

    ExpressionPrinter(SqlPrinter out) {
        this.out = out;
    }

    @Override
    public SqlPrinter visitParameter(Parameter node) {
        return out.add("$" + (node.index() + 1));
    }

    @Override
    public SqlPrinter visitColumnReference(ColumnReference node) {
        return out.column(node.name());
    }

    @Override
    public SqlPrinter visitNot(Not node) {
        return out.add("NOT ").expression(node.operand(), Precedence.NOT);
    }

    @Override
    public SqlPrinter visitUnaryExpression(UnaryExpression node) {
        // Adjacent symbols would form a different operator or start a comment.
        boolean separate = node.operand() instanceof UnaryExpression || node.operand() instanceof Literal;
        return operator(node.operator()).addIf(separate, " ").expression(node.operand(), Precedence.SIGN);
    }

    private SqlPrinter operator(String operator) {
        int dot = operator.lastIndexOf('.');
        String symbol = operator.substring(dot + 1);
        return dot < 0
                ? out.add(symbol.replace("?", "??"))
                : out.add("OPERATOR(")
                        .operatorSchema(operator.substring(0, dot), symbol)
                        .add("." + symbol.replace("?", "??") + ")");
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlPrinter visitBinaryExpression(BinaryExpression node) {
        int precedence = Precedence.of(node);
        Deque<BinaryExpression> chain = new ArrayDeque<>();
        Expression first = node;
        while (first instanceof BinaryExpression binary && Precedence.of(binary) == precedence) {
            chain.push(binary);
            first = binary.left();
        }
        out.expression(first, precedence + 1);
        for (BinaryExpression binary : chain) {
            out.add(" ");
            (Set.of("?", "?|", "?&", "@?").contains(binary.operator())
                            ? out.add(binary.operator())
                            : operator(binary.operator()))
                    .add(" ")
                    .expression(binary.right(), precedence + 1);
        }
        return out;
    }

    @Override
    public SqlPrinter visitLogicalExpression(LogicalExpression node) {
        int precedence = Precedence.of(node);
        return out.list(
                node.operands(), " " + node.operator() + " ", operand -> out.expression(operand, precedence + 1));
    }

    @Override
    public SqlPrinter visitComparison(Comparison node) {
        return out.expression(node.left(), Precedence.RANGE)
                .add(" " + node.operator().symbol() + " ")
                .expression(node.right(), Precedence.RANGE);
    }

    @Override
    public SqlPrinter visitQuantifiedComparison(QuantifiedComparison node) {
        return quantified(node.left(), node.operator(), node.quantifier()).subquery(node.query());
    }

    @Override
    public SqlPrinter visitArrayComparison(ArrayComparison node) {
        return quantified(node.left(), node.operator(), node.quantifier())
                .add("(")
                .expression(node.array())
                .add(")");
    }

    private SqlPrinter quantified(Expression left, String operator, QuantifiedComparison.Quantifier quantifier) {
        out.expression(left, Precedence.ofInfix(operator) + 1).add(" ");
        return operator(operator).add(" " + quantifier + " ");
    }

    @Override
    public SqlPrinter visitIsNull(IsNull node) {
        return truthTest(node.operand(), node.negated()).add("NULL");
    }

    @Override
    public SqlPrinter visitIsTruth(IsTruth node) {
        return truthTest(node.operand(), node.negated()).add(node.value().name());
    }

    @Override
    public SqlPrinter visitIsDistinctFrom(IsDistinctFrom node) {
        return truthTest(node.left(), node.negated()).add("DISTINCT FROM ").value(node.right());
    }

    private SqlPrinter truthTest(Expression operand, boolean negated) {
        return out.expression(operand, Precedence.COMPARISON).add(" IS ").addIf(negated, "NOT ");
    }

    @Override
    public SqlPrinter visitBetween(Between node) {
        return rangeTest(node.operand(), node.negated(), "BETWEEN ")
                .addIf(node.symmetric(), "SYMMETRIC ")
                .value(node.low())
                .add(" AND ")
                .value(node.high());
    }

    @Override
    public SqlPrinter visitInList(InList node) {
        return rangeTest(node.operand(), node.negated(), "IN (")
                .list(node.values(), out::expression)
                .add(")");
    }

    @Override
    public SqlPrinter visitInQuery(InQuery node) {
        return rangeTest(node.operand(), node.negated(), "IN ").subquery(node.query());
    }

    @Override
    public SqlPrinter visitLike(Like node) {
        rangeTest(node.operand(), node.negated(), node.ignoreCase() ? "ILIKE " : "LIKE ")
                .value(node.pattern());
        return node.escape() == null ? out : out.add(" ESCAPE ").value(node.escape());
    }

    private SqlPrinter rangeTest(Expression operand, boolean negated, String word) {
        return out.value(operand).add(negated ? " NOT " : " ").add(word);
    }

    @Override
    public SqlPrinter visitExists(Exists node) {
        return out.add("EXISTS ").subquery(node.query());
    }

    @Override
    public SqlPrinter visitCaseExpression(CaseExpression node) {
        out.add("CASE").clause(" ", node.operand());
        for (WhenClause branch : node.branches()) {
            out.add(" WHEN ").expression(branch.when()).add(" THEN ").expression(branch.then());
        }
        return out.clause(" ELSE ", node.otherwise()).add(" END");
    }

    @Override
    public SqlPrinter visitCollate(Collate node) {
        return out.expression(node.operand(), Precedence.COLLATE).collation(node.collation());
    }

    @Override
    public SqlPrinter visitCast(Cast node) {
        return out.add("CAST(")
                .expression(node.operand())
                .add(" AS ")
                .type(node.type())
                .add(")");
    }

    @Override
    public SqlPrinter visitSpecialValue(SpecialValue node) {
        return out.add(node.kind().name()).addIf(node.precision() != null, "(" + node.precision() + ")");
    }

    @Override
    public SqlPrinter visitFunctionCall(FunctionCall node) {
        if (node.syntax() != null) {
            node.syntax().chars().forEach(c -> {
                if (Character.isDigit(c)) {
                    out.expression(node.arguments().get(c - '0'), Precedence.PRIMARY);
                } else {
                    out.add(Character.toString(c));
                }
            });
            return out;
        }
        // These two functions cannot be called with an ordinary argument list.
        String keyword = node.name().last().quoted() ? "" : node.name().toString();
        List<Expression> arguments = node.arguments();
        if (keyword.equals("position")) {
            return out.add("POSITION(")
                    .value(arguments.get(1))
                    .add(" IN ")
                    .value(arguments.get(0))
                    .add(")");
        }
        if (keyword.equals("extract") && arguments.get(0) instanceof Literal.StringLiteral field) {
            String word = field.value().toUpperCase(Locale.ROOT);
            out.add("EXTRACT(");
            return (FIELDS.contains(word) && field.value().equals(word.toLowerCase(Locale.ROOT))
                            ? out.add(word)
                            : out.add(SqlPrinter.quoteLiteral(field.value())))
                    .add(" FROM ")
                    .expression(arguments.get(1))
                    .add(")");
        }
        return call(node);
    }

    @Override
    public SqlPrinter visitRowConstructor(RowConstructor node) {
        for (int i = 0; i < node.values().size(); i++) {
            out.delimiter(node, i).expression(node.values().get(i));
        }
        return out.delimiter(node, node.values().size());
    }

    @Override
    public SqlPrinter visitArrayConstructor(ArrayConstructor node) {
        return out.add("ARRAY[").list(node.values(), out::expression).add("]");
    }

    @Override
    public SqlPrinter visitScalarSubquery(ScalarSubquery node) {
        return out.subquery(node.query());
    }

    @Override
    public SqlPrinter visitArraySubquery(ArraySubquery node) {
        return out.add("ARRAY").subquery(node.query());
    }

    @Override
    public SqlPrinter visitSubscript(Subscript node) {
        return subscripted(node.operand(), node.chained()).subscript(node);
    }

    @Override
    public SqlPrinter visitSlice(Slice node) {
        return subscripted(node.operand(), node.chained()).subscript(node);
    }

    private SqlPrinter subscripted(Expression operand, boolean chained) {
        return out.parenthesizeIf(!chained && !(operand instanceof ColumnReference), () -> out.expression(operand));
    }

    @Override
    public SqlPrinter visitFieldSelection(FieldSelection node) {
        out.add("(").expression(node.operand()).add(").");
        return node.field() == null ? out.add("*") : out.name(node.field());
    }

    @Override
    public SqlPrinter visitWholeRow(WholeRow node) {
        return out.name(node.table()).add(".*");
    }

    @Override
    public SqlPrinter visitNamedArgument(NamedArgument node) {
        out.addIf(node.variadic(), "VARIADIC ");
        return (node.name() == null ? out : out.name(node.name()).add(" => ")).expression(node.value());
    }

    @Override
    public SqlPrinter visitJsonExpression(JsonExpression node) {
        return node instanceof JsonExpression.IsJson test
                ? truthTest(test.operand(), test.negated()).add(JsonPrinter.predicate(test))
                : new JsonPrinter(out).call(node);
    }

    @Override
    public SqlPrinter visitCurrentOf(CurrentOf node) {
        return out.add("CURRENT OF ").name(node.cursor());
    }

    @Override
    public SqlPrinter visitDefaultValue(DefaultValue node) {
        return out.add("DEFAULT");
    }

    private SqlPrinter call(FunctionCall call) {
        out.function(call.name()).add("(").addIf(call.distinct(), "DISTINCT ").addIf(call.star(), "*");
        return out.list(call.arguments(), out::expression)
                .orderBy(" ORDER BY ", call.orderBy())
                .orderBy(") WITHIN GROUP (ORDER BY ", call.withinGroup())
                .add(")")
                .aggregateClauses(call);
    }

    @Override
    public SqlPrinter visitLiteral(Literal literal) {
        if (literal instanceof Literal.BooleanLiteral value) {
            return out.add(value.value() ? "TRUE" : "FALSE");
        }
        if (literal instanceof Literal.ExactNumber number) {
            return out.add(number.value().toPlainString())
                    .addIf(!number.integer() && number.value().scale() == 0, "E0");
        }

        if (literal instanceof Literal.StringLiteral string) {
            return out.literal(string.value());
        }
        return out.addIf(((Literal.NullLiteral) literal).added(), Literal.NullLiteral.MARK)
                .add("NULL");
    }
}
