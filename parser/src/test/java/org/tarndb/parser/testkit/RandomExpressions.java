package org.tarndb.parser.testkit;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.CaseExpression.WhenClause;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Comparison.ComparisonOperator;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.IsTruth.TruthValue;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.type.TypeName;

/** A generator of random expression trees that can be written as SQL. */
public final class RandomExpressions {

    private static final Position POS = Position.NONE;

    private static final String[] OPERATORS = {"+", "-", "*", "/", "%", "^", "||", "->>", "?", "?|", "@?"};

    private final Random random;

    public RandomExpressions(Random random) {
        this.random = random;
    }

    /** Returns a random expression of at most the given height. */
    public Expression expression(int height) {
        if (height <= 1) {
            return leaf();
        }
        int childHeight = height - 1;
        List<Supplier<Expression>> kinds = List.of(
                this::leaf,
                () -> new UnaryExpression(flag() ? "+" : "~", expression(childHeight), POS),
                () -> new Not(expression(childHeight), POS),
                () -> new BinaryExpression(pick(OPERATORS), expression(childHeight), expression(childHeight), POS),
                () -> new BinaryExpression(pick(OPERATORS), expression(childHeight), expression(childHeight), POS),
                () -> logical(childHeight),
                () -> new Comparison(
                        pick(ComparisonOperator.values()), expression(childHeight), expression(childHeight), POS),
                () -> new IsNull(expression(childHeight), flag(), POS),
                () -> new IsTruth(expression(childHeight), pick(TruthValue.values()), flag(), POS),
                () -> new IsDistinctFrom(expression(childHeight), expression(childHeight), flag(), POS),
                () -> new Between(
                        expression(childHeight), expression(childHeight), expression(childHeight), flag(), flag(), POS),
                () -> new InList(expression(childHeight), list(2, childHeight), flag(), POS),
                () -> new InQuery(expression(childHeight), query(childHeight), flag(), POS),
                () -> new Like(
                        expression(childHeight), expression(childHeight), optional(childHeight), flag(), flag(), POS),
                () -> new QuantifiedComparison(
                        flag() ? "=" : "~~",
                        expression(childHeight),
                        pick(Quantifier.values()),
                        query(childHeight),
                        POS),
                () -> new Exists(query(childHeight), POS),
                () -> new CaseExpression(optional(childHeight), branches(childHeight), optional(childHeight), POS),
                () -> new Cast(expression(childHeight), type(), POS),
                () -> new Subscript(expression(childHeight), expression(childHeight), POS),
                () -> new Slice(expression(childHeight), optional(childHeight), optional(childHeight), POS),
                () -> new ArrayComparison(flag() ? "=" : "~~", expression(childHeight), Quantifier.ALL, leaf(), POS),
                () -> new FieldSelection(expression(childHeight), name(), POS),
                () -> FunctionCall.of(name(), list(0, childHeight)),
                () -> FunctionCall.of(new Identifier("position", false, POS), List.of(expression(childHeight), leaf())),
                () -> new RowConstructor(list(1, childHeight), POS),
                () -> new ArrayConstructor(list(0, childHeight), POS),
                () -> new ScalarSubquery(query(childHeight), POS));
        return kinds.get(random.nextInt(kinds.size())).get();
    }

    private Expression leaf() {
        return switch (random.nextInt(9)) {
            case 0 -> new Literal.ExactNumber(BigDecimal.valueOf(random.nextInt(1_000), random.nextInt(4)), false, POS);
            case 1 -> new Literal.ExactNumber(BigDecimal.valueOf(random.nextInt()), true, POS);
            case 2 ->
                new Literal.StringLiteral(
                        List.of("", "a", "it's", "--", "\"", "\n").get(random.nextInt(6)), POS);
            case 3 -> new Literal.BooleanLiteral(flag(), POS);
            case 4 -> new Literal.NullLiteral(POS);
            default ->
                new ColumnReference(
                        flag() ? QualifiedName.of(name()) : new QualifiedName(List.of(name(), name()), POS), POS);
        };
    }

    private Identifier name() {
        String text = List.of("a", "value", "x y", "year", "quo\"te", "SELECT").get(random.nextInt(6));
        return new Identifier(text, !text.matches("[a-z]+"), POS);
    }

    /** Returns an AND or OR without nested operands of the same operator, which the parser may flatten. */
    private Expression logical(int childHeight) {
        LogicalOperator operator = pick(LogicalOperator.values());
        List<Expression> operands = new ArrayList<>();
        while (operands.size() < 2 + random.nextInt(2)) {
            Expression operand = expression(childHeight);
            if (!(operand instanceof LogicalExpression nested && nested.operator() == operator)) {
                operands.add(operand);
            }
        }
        return new LogicalExpression(operator, operands, POS);
    }

    private Query query(int childHeight) {
        if (childHeight > 1 && random.nextInt(3) == 0) {
            return new SetOperation(
                    pick(SetOperation.Operator.values()), flag(), query(childHeight - 1), query(childHeight - 1), POS);
        }
        return new Values(
                List.of(new RowConstructor(list(1, childHeight), POS), new RowConstructor(list(1, 1), POS)), POS);
    }

    private List<WhenClause> branches(int childHeight) {
        return List.of(new WhenClause(expression(childHeight), expression(childHeight), POS));
    }

    private TypeName type() {
        return flag()
                ? TypeName.of("int4", POS)
                : new TypeName(QualifiedName.of(name()), List.of(10, -2), null, flag(), POS);
    }

    /** Returns either {@code minSize} expressions or one more. */
    private List<Expression> list(int minSize, int height) {
        List<Expression> expressions = new ArrayList<>();
        for (int i = random.nextInt(2) + minSize; i > 0; i--) {
            expressions.add(expression(height));
        }
        return expressions;
    }

    private @Nullable Expression optional(int height) {
        return flag() ? expression(height) : null;
    }

    private boolean flag() {
        return random.nextBoolean();
    }

    private <T> T pick(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
