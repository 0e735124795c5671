package org.tarndb.parser.print;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.AtTimeZone;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.CaseExpression.WhenClause;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.ExpressionVisitor;
import org.tarndb.parser.ast.expression.Extract;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.NextValue;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Trim;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.UnaryExpression.UnaryOperator;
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
        return out.add("?");
    }

    @Override
    public SqlBuffer visitColumnReference(ColumnReference node) {
        return out.column(node.name());
    }

    @Override
    public SqlBuffer visitUnaryExpression(UnaryExpression node) {
        if (node.operator() == UnaryOperator.NOT) {
            return out.add("NOT ").expression(node.operand(), Precedence.NOT);
        }
        out.add(node.operator().symbol());
        // Separate adjacent signs, because "--" would start a comment.
        return out.addIf(node.operand() instanceof UnaryExpression, " ").expression(node.operand(), Precedence.SIGN);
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
            out.add(" " + binary.operator().symbol() + " ").expression(binary.right(), precedence + 1);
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
        return out.expression(node.left(), Precedence.RANGE)
                .add(" " + node.operator().symbol() + " " + node.quantifier() + " ")
                .subquery(node.query());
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
        return out.expression(operand, Precedence.TRUTH_TEST).add(" IS ").addIf(negated, "NOT ");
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
    public SqlBuffer visitCast(Cast node) {
        return out.add("CAST(")
                .expression(node.operand())
                .add(" AS ")
                .type(node.type())
                .add(")");
    }

    @Override
    public SqlBuffer visitExtract(Extract node) {
        out.add("EXTRACT(");
        if (FIELDS.contains(node.field())) {
            out.add(node.field());
        } else {
            out.string(node.field());
        }
        return out.add(" FROM ").expression(node.source()).add(")");
    }

    @Override
    public SqlBuffer visitTrim(Trim node) {
        return out.add("TRIM(" + node.side())
                .clause(" ", node.characters())
                .add(" FROM ")
                .expression(node.source())
                .add(")");
    }

    @Override
    public SqlBuffer visitSpecialValue(SpecialValue node) {
        return out.add(node.kind().name()).addIf(node.precision() != null, "(" + node.precision() + ")");
    }

    @Override
    public SqlBuffer visitFunctionCall(FunctionCall node) {
        return call(node);
    }

    /** Prints ROW for a single value, which would otherwise parse as a parenthesized expression. */
    @Override
    public SqlBuffer visitRowConstructor(RowConstructor node) {
        return out.add(node.values().size() == 1 ? "ROW(" : "(")
                .list(node.values(), out::expression)
                .add(")");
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
    public SqlBuffer visitAtTimeZone(AtTimeZone node) {
        return out.expression(node.operand(), Precedence.SUFFIX)
                .add(" AT TIME ZONE ")
                .expression(node.zone(), Precedence.PRIMARY);
    }

    @Override
    public SqlBuffer visitDefaultValue(DefaultValue node) {
        return out.add("DEFAULT");
    }

    @Override
    public SqlBuffer visitNextValue(NextValue node) {
        return out.add("NEXT VALUE FOR ").name(node.sequence());
    }

    private SqlBuffer call(FunctionCall call) {
        out.name(call.name()).add("(").addIf(call.distinct(), "DISTINCT ").addIf(call.star(), "*");
        arguments(call).orderBy(" ORDER BY ", call.orderBy()).add(")");
        if (!call.withinGroup().isEmpty()) {
            out.add(" WITHIN GROUP (").orderBy("ORDER BY ", call.withinGroup()).add(")");
        }
        if (call.filter() != null) {
            out.add(" FILTER (WHERE ").expression(call.filter()).add(")");
        }
        out.addIf(call.nullTreatment() != NullTreatment.UNSPECIFIED, " " + call.nullTreatment() + " NULLS");
        return call.over() == null ? out : window(out.add(" OVER "), call.over());
    }

    /**
     * Prints call arguments. A predicate as the first argument of POSITION needs parentheses, because the grammar
     * allows IN after that argument.
     */
    private SqlBuffer arguments(FunctionCall call) {
        Identifier name = call.name().last();
        boolean position =
                call.name().isSimple() && !name.quoted() && name.text().equals("position");
        List<Expression> arguments = call.arguments();
        if (!position || arguments.isEmpty()) {
            return out.list(arguments, out::expression);
        }
        return out.value(arguments.get(0)).clause(", ", arguments.subList(1, arguments.size()), out::expression);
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
            return out.add(number.value().toPlainString());
        }
        if (literal instanceof Literal.ApproximateNumber number) {
            return out.add(approximate(number.value()));
        }
        if (literal instanceof Literal.StringLiteral string) {
            return out.string(string.value());
        }
        if (literal instanceof Literal.BinaryLiteral binary) {
            return out.add("X").string(HexFormat.of().withUpperCase().formatHex(binary.value()));
        }
        if (literal instanceof Literal.DateTimeLiteral dateTime) {
            return out.add(dateTime.kind().name())
                    .addIf(dateTime.withTimeZone(), " WITH TIME ZONE")
                    .add(" ")
                    .string(dateTime.text());
        }
        return literal instanceof Literal.IntervalLiteral interval ? interval(out, interval) : out.add("NULL");
    }

    /** Formats a number with an exponent, so that it parses as an approximate literal. */
    private static String approximate(double value) {
        String text = Double.toString(value);
        return text.indexOf('E') < 0 ? text + "E0" : text;
    }

    private static SqlBuffer interval(SqlBuffer out, Literal.IntervalLiteral interval) {
        out.add("INTERVAL ").addIf(interval.negative(), "-").string(interval.text());
        return interval.qualifier() == null ? out : TypePrinter.print(out.add(" "), interval.qualifier());
    }
}
