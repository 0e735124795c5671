package org.tarndb.parser.print;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tarndb.parser.Identifiers;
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
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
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
import org.tarndb.parser.ast.expression.Window;
import org.tarndb.parser.ast.expression.Window.WindowName;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.expression.WindowFrame.FrameBound;

/** Printer for expressions. It adds parentheses only where precedence requires them. */
final class ExpressionPrinter implements ExpressionVisitor<SqlBuffer> {

    /** The EXTRACT fields that are printed without quotes. Other fields are printed as strings. */
    private static final Set<String> FIELDS =
            Set.of("YEAR", "QUARTER", "MONTH", "WEEK", "DAY", "HOUR", "MINUTE", "SECOND", "DOW", "DOY", "EPOCH");

    private final SqlBuffer out;

    ExpressionPrinter(SqlBuffer out) {
        this.out = out;
    }

    @Override
    public SqlBuffer visitLiteral(Literal node) {
        return literal(out, node);
    }

    @Override
    public SqlBuffer visitParameter(Parameter node) {
        return out.add("$" + (node.index() + 1));
    }

    @Override
    public SqlBuffer visitColumnReference(ColumnReference node) {
        return out.column(node.name());
    }

    @Override
    public SqlBuffer visitNot(Not node) {
        return out.add("NOT ").expression(node.operand(), Precedence.NOT);
    }

    @Override
    public SqlBuffer visitUnaryExpression(UnaryExpression node) {
        // Adjacent symbols would form a different operator or start a comment.
        boolean separate = node.operand() instanceof UnaryExpression || node.operand() instanceof Literal;
        return out.add(escape(node.operator())).addIf(separate, " ").expression(node.operand(), Precedence.SIGN);
    }

    private String escape(String operator) {
        int dot = operator.lastIndexOf('.');
        String symbol = operator.substring(dot + 1).replace("?", "??");
        return dot < 0
                ? symbol
                : "OPERATOR(" + out.rewriter.operatorSchema(operator.substring(0, dot), operator.substring(dot + 1))
                        + "." + symbol + ")";
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlBuffer visitBinaryExpression(BinaryExpression node) {
        int precedence = Precedence.of(node);
        Deque<BinaryExpression> chain = new ArrayDeque<>();
        Expression first = node;
        while (first instanceof BinaryExpression binary && Precedence.of(binary) == precedence) {
            chain.push(binary);
            first = binary.left();
        }
        out.expression(first, precedence + 1);
        for (BinaryExpression binary : chain) {
            out.add(" " + (binary.operator().matches("[?][|&]?|@[?]") ? binary.operator() : escape(binary.operator()))
                            + " ")
                    .expression(binary.right(), precedence + 1);
        }
        return out;
    }

    @Override
    public SqlBuffer visitLogicalExpression(LogicalExpression node) {
        int precedence = Precedence.of(node);
        String separator = "";
        for (Expression operand : node.operands()) {
            out.add(separator).expression(operand, precedence + 1);
            separator = " " + node.operator() + " ";
        }
        return out;
    }

    @Override
    public SqlBuffer visitComparison(Comparison node) {
        return out.expression(node.left(), Precedence.RANGE)
                .add(" " + node.operator().symbol() + " ")
                .expression(node.right(), Precedence.RANGE);
    }

    @Override
    public SqlBuffer visitQuantifiedComparison(QuantifiedComparison node) {
        return quantified(node.left(), node.operator(), node.quantifier()).subquery(node.query());
    }

    @Override
    public SqlBuffer visitArrayComparison(ArrayComparison node) {
        return quantified(node.left(), node.operator(), node.quantifier())
                .add("(")
                .expression(node.array())
                .add(")");
    }

    private SqlBuffer quantified(Expression left, String operator, QuantifiedComparison.Quantifier quantifier) {
        return out.expression(left, Precedence.ofInfix(operator) + 1)
                .add(" " + escape(operator) + " " + quantifier + " ");
    }

    @Override
    public SqlBuffer visitIsNull(IsNull node) {
        return truthTest(node.operand(), node.negated()).add("NULL");
    }

    @Override
    public SqlBuffer visitIsTruth(IsTruth node) {
        return truthTest(node.operand(), node.negated()).add(node.value().name());
    }

    @Override
    public SqlBuffer visitIsDistinctFrom(IsDistinctFrom node) {
        return truthTest(node.left(), node.negated()).add("DISTINCT FROM ").value(node.right());
    }

    private SqlBuffer truthTest(Expression operand, boolean negated) {
        return out.expression(operand, Precedence.COMPARISON).add(" IS ").addIf(negated, "NOT ");
    }

    @Override
    public SqlBuffer visitBetween(Between node) {
        return rangeTest(node.operand(), node.negated(), "BETWEEN ")
                .addIf(node.symmetric(), "SYMMETRIC ")
                .value(node.low())
                .add(" AND ")
                .value(node.high());
    }

    @Override
    public SqlBuffer visitInList(InList node) {
        return rangeTest(node.operand(), node.negated(), "IN (")
                .list(node.values(), out::expression)
                .add(")");
    }

    @Override
    public SqlBuffer visitInQuery(InQuery node) {
        return rangeTest(node.operand(), node.negated(), "IN ").subquery(node.query());
    }

    @Override
    public SqlBuffer visitLike(Like node) {
        rangeTest(node.operand(), node.negated(), node.ignoreCase() ? "ILIKE " : "LIKE ")
                .value(node.pattern());
        return node.escape() == null ? out : out.add(" ESCAPE ").value(node.escape());
    }

    private SqlBuffer rangeTest(Expression operand, boolean negated, String word) {
        return out.value(operand).add(negated ? " NOT " : " ").add(word);
    }

    @Override
    public SqlBuffer visitExists(Exists node) {
        return out.add("EXISTS ").subquery(node.query());
    }

    @Override
    public SqlBuffer visitCaseExpression(CaseExpression node) {
        out.add("CASE").clause(" ", node.operand());
        for (WhenClause branch : node.branches()) {
            out.add(" WHEN ").expression(branch.when()).add(" THEN ").expression(branch.then());
        }
        return out.clause(" ELSE ", node.otherwise()).add(" END");
    }

    @Override
    public SqlBuffer visitCollate(Collate node) {
        return out.expression(node.operand(), Precedence.COLLATE)
                .add(" COLLATE " + Identifiers.quote(node.collation()));
    }

    @Override
    public SqlBuffer visitCast(Cast node) {
        return out.add("CAST(")
                .expression(node.operand())
                .add(" AS ")
                .type(node.type())
                .add(")");
    }

    @Override
    public SqlBuffer visitSpecialValue(SpecialValue node) {
        return out.add(node.kind().name()).addIf(node.precision() != null, "(" + node.precision() + ")");
    }

    @Override
    public SqlBuffer visitFunctionCall(FunctionCall node) {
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
                            : out.string(field.value()))
                    .add(" FROM ")
                    .expression(arguments.get(1))
                    .add(")");
        }
        return call(node);
    }

    @Override
    public SqlBuffer visitRowConstructor(RowConstructor node) {
        for (int i = 0; i < node.values().size(); i++) {
            out.add(out.rewriter.delimiter(node, i)).expression(node.values().get(i));
        }
        return out.add(out.rewriter.delimiter(node, node.values().size()));
    }

    @Override
    public SqlBuffer visitArrayConstructor(ArrayConstructor node) {
        return out.add("ARRAY[").list(node.values(), out::expression).add("]");
    }

    @Override
    public SqlBuffer visitScalarSubquery(ScalarSubquery node) {
        return out.subquery(node.query());
    }

    @Override
    public SqlBuffer visitArraySubquery(ArraySubquery node) {
        return out.add("ARRAY").subquery(node.query());
    }

    @Override
    public SqlBuffer visitSubscript(Subscript node) {
        return (node.chained() ? out.expression(node.operand()) : subscripted(node.operand()))
                .add("[")
                .expression(node.index())
                .add("]");
    }

    @Override
    public SqlBuffer visitSlice(Slice node) {
        return (node.chained() ? out.expression(node.operand()) : subscripted(node.operand()))
                .add("[")
                .clause("", node.lower())
                .add(":")
                .clause("", node.upper())
                .add("]");
    }

    private SqlBuffer subscripted(Expression operand) {
        return operand instanceof ColumnReference
                ? out.expression(operand)
                : out.add("(").expression(operand).add(")");
    }

    @Override
    public SqlBuffer visitFieldSelection(FieldSelection node) {
        out.add("(").expression(node.operand()).add(").");
        return node.field() == null ? out.add("*") : out.name(node.field());
    }

    @Override
    public SqlBuffer visitWholeRow(WholeRow node) {
        return out.name(node.table()).add(".*");
    }

    @Override
    public SqlBuffer visitNamedArgument(NamedArgument node) {
        out.addIf(node.variadic(), "VARIADIC ");
        return (node.name() == null ? out : out.name(node.name()).add(" => ")).expression(node.value());
    }

    @Override
    public SqlBuffer visitJsonExpression(JsonExpression node) {
        return new JsonPrinter(out).expression(node);
    }

    @Override
    public SqlBuffer visitCurrentOf(CurrentOf node) {
        return out.add("CURRENT OF ").name(node.cursor());
    }

    @Override
    public SqlBuffer visitDefaultValue(DefaultValue node) {
        return out.add("DEFAULT");
    }

    private SqlBuffer call(FunctionCall call) {
        out.function(call.name()).add("(").addIf(call.distinct(), "DISTINCT ").addIf(call.star(), "*");
        out.list(call.arguments(), out::expression)
                .orderBy(" ORDER BY ", call.orderBy())
                .add(")");
        return aggregateClauses(out, call);
    }

    /** Prints the clauses that follow the arguments of a call. */
    static SqlBuffer aggregateClauses(SqlBuffer out, FunctionCall call) {
        if (!call.withinGroup().isEmpty()) {
            out.add(" WITHIN GROUP (").orderBy("ORDER BY ", call.withinGroup()).add(")");
        }
        if (call.filter() != null) {
            out.add(" FILTER (WHERE ").expression(call.filter()).add(")");
        }
        out.addIf(call.nullTreatment() != NullTreatment.UNSPECIFIED, " " + call.nullTreatment() + " NULLS");
        return call.over() == null ? out : window(out.add(" OVER "), call.over());
    }

    private static SqlBuffer window(SqlBuffer out, Window window) {
        if (window instanceof WindowName name) {
            return out.name(name.name());
        }
        return windowSpecification(out, (WindowSpecification) window);
    }

    static SqlBuffer windowSpecification(SqlBuffer out, WindowSpecification window) {
        out.add("(");
        String separator = "";
        if (window.base() != null) {
            out.name(window.base());
            separator = " ";
        }
        if (!window.partitionBy().isEmpty()) {
            out.add(separator).clause("PARTITION BY ", window.partitionBy(), out::expression);
            separator = " ";
        }
        if (!window.orderBy().isEmpty()) {
            out.add(separator).orderBy("ORDER BY ", window.orderBy());
            separator = " ";
        }
        return window.frame() == null
                ? out.add(")")
                : frame(out.add(separator), window.frame()).add(")");
    }

    private static SqlBuffer frame(SqlBuffer out, WindowFrame frame) {
        out.add(frame.unit() + " ");
        if (frame.end() == null) {
            bound(out, frame.start());
        } else {
            bound(out.add("BETWEEN "), frame.start());
            bound(out.add(" AND "), frame.end());
        }
        return switch (frame.exclusion()) {
            case NO_OTHERS -> out;
            case CURRENT_ROW -> out.add(" EXCLUDE CURRENT ROW");
            case GROUP -> out.add(" EXCLUDE GROUP");
            case TIES -> out.add(" EXCLUDE TIES");
        };
    }

    private static SqlBuffer bound(SqlBuffer out, FrameBound bound) {
        if (bound.offset() != null) {
            out.value(bound.offset()).add(" ");
        }
        return out.add(bound.kind().name().replace('_', ' '));
    }

    private static SqlBuffer literal(SqlBuffer out, Literal literal) {
        if (literal instanceof Literal.BooleanLiteral value) {
            return out.add(value.value() ? "TRUE" : "FALSE");
        }
        if (literal instanceof Literal.ExactNumber number) {
            return out.add(number.value().toPlainString())
                    .addIf(!number.integer() && number.value().scale() == 0, "E0");
        }

        if (literal instanceof Literal.StringLiteral string) {
            return out.stringLiteral(string.value());
        }
        return out.addIf(((Literal.NullLiteral) literal).added(), Literal.NullLiteral.MARK)
                .add("NULL");
    }
}
